// SPDX-License-Identifier: GPL-3.0-or-later
// What a client is to ask its server for: a znode, and for a write what is to be in it.
#pragma once

#include "engine/simulator/world/command.h"

#include <QDialog>

class QCheckBox;
class QDialogButtonBox;
class QFormLayout;
class QLabel;
class QLineEdit;

namespace zab {

class DataTree;

class CallDialog : public QDialog {
    Q_OBJECT

public:
    /// `op` is Create, SetData, GetData, Exists (which leaves a watch), Delete or Sync; `path` is there at first.
    CallDialog(ClientId client, OpCode op, const std::string& path, QWidget* parent = nullptr);

    /// So that nothing has to be typed: data to begin with, the znodes of `tree` to choose from, and a box for that checkable action.
    void offer(const std::string& data, const DataTree& tree, QAction& option);

signals:
    void chosen(const zab::ClientCall& call);

private:
    static QString titleOf(OpCode op);
    void check();   ///< OK only with a path that the client library takes (§5.8); else the sentence why not

    ClientCall m_call;
    QLineEdit* m_path;
    QLineEdit* m_data;
    QCheckBox *m_ephemeral, *m_sequential;
    QLabel* m_problem;
    QDialogButtonBox* m_buttons;
    QFormLayout* m_form;
};

}  // namespace zab

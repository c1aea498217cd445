// SPDX-License-Identifier: GPL-3.0-or-later
// The fields of one request, at the znode, client or server that it is about.
#pragma once

#include "engine/zookeeper/ops/request.h"
#include "ui/widgets/sandbox/card_popover.h"

#include <functional>

class QAbstractButton;
class QBoxLayout;
class QButtonGroup;
class QComboBox;
class QLabel;
class QLineEdit;
class QSpinBox;

namespace zab {

class DataTree;
struct ClusterView;

class RequestEditor : public CardPopover {
    Q_OBJECT
public:
    struct Draft {
        Request request;  ///< its path and data are in the fields at first
        QString verb;     ///< on the button that sends it
        ClientId creator;
        bool isPathFixed = false;  ///< only the value is edited, on top of its znode
        /// Describes the client or znode that a request would add.
        std::function<QString(const Request&)> additions = {};
    };
    /// `tree` has the paths that are offered.
    RequestEditor(Shell& shell, const HitTarget& card, const Draft& draft, const DataTree& tree);

    /// Opens the editor, and selects the text that the user is most likely to replace.
    void begin();
    /// The client that is chosen for a create; 0 for a new one.
    ClientId creator() const;

signals:
    void accepted(const zab::Request& request);

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    void addFields(QBoxLayout& row, const Draft& draft);
    void addKinds(QBoxLayout& row);
    void addVersion(QBoxLayout& row, const DataTree& tree);
    void addCreators(QBoxLayout& row, const ClusterView& view, ClientId chosen);
    void offerPaths(const DataTree& tree);
    CreateMode mode() const;
    Request request() const;
    QString kindHint() const;
    void check();

    Request m_first;
    std::function<QString(const Request&)> m_additions;
    bool m_allowsTtl;
    QLineEdit *m_path, *m_data;
    QAbstractButton* m_send;
    QLabel *m_hint, *m_problem;
    QSpinBox* m_version = nullptr;  ///< A write or a delete expects this version while it is enabled.
                                    // Only for a create
    QButtonGroup* m_kinds = nullptr;
    QAbstractButton* m_sequential = nullptr;
    QSpinBox* m_ttlSeconds = nullptr;
    QComboBox* m_creator = nullptr;
};

}  // namespace zab

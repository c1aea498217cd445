// SPDX-License-Identifier: GPL-3.0-or-later
// The znode tree of one server, and whether the servers agree.
#pragma once

#include "engine/core/base/my_ids.h"
#include "ui/models/znode_tree_model.h"
#include "ui/widgets/controls/card.h"
#include "ui/widgets/shell/workbench.h"

#include <QTimer>

class QComboBox;
class QLabel;
class QMenu;
class QTreeView;

namespace zab {

class TreePanel : public Card {
    Q_OBJECT

public:
    explicit TreePanel(const Workbench& bench, QWidget* parent = nullptr);

    ZnodeTreeModel& model() { return m_model; }

signals:
    /// The menu of a znode is about to open, by a right click, Enter or the menu key.
    void menuBegun(QMenu* menu, const std::string& path);

protected:
    void contextMenuEvent(QContextMenuEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void build();
    void choose(const QModelIndex& index);
    void openMenu(const QModelIndex& index);
    void retranslate() final;
    void update(bool otherServer);
    void fillServers();
    void showAgreement();
    void showSelection();

    Workbench m_bench;
    ZnodeTreeModel m_model;
    QComboBox* m_server;
    QTreeView* m_tree;
    QLabel* m_agreement;
    QTimer* m_soon;     ///< a big tree is not compared sixty times a second
    int m_servers = -1;
    MyIds m_myIds;
    bool m_first = true;
    EventId m_shownAt = kNoEvent;   ///< so many events there were when the tree was taken; none: the run has gone back since
};

}  // namespace zab

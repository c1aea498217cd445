// SPDX-License-Identifier: GPL-3.0-or-later
// Decides which views are shown: the user's choice, the lesson's, or the one that follows the action; alone or split.
#pragma once

#include "engine/simulator/lab/view_kind.h"

#include <QObject>

namespace zab {

class Shell;
class TwinStages;

class ViewChooser : public QObject {
public:
    ViewChooser(Shell& shell, TwinStages& stages);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void addSplitActions();
    bool hasRoomFor(std::size_t panes) const;
    void followLesson();
    void showViews();

    Shell& m_shell;
    TwinStages& m_stages;
    std::size_t m_panes = 1;
    std::optional<ViewKind> m_ofLesson;
};

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
// The stage of the window, and in a comparison a second one. A is left and B is right, whichever is shown.
#pragma once

#include "engine/simulator/lab/view_kind.h"
#include "ui/models/lens/lens.h"
#include "ui/widgets/shell/workbench.h"

#include <QWidget>

#include <array>
#include <memory>
#include <vector>

class QHBoxLayout;

namespace zab {

class StageController;
class StageFrame;
class StageView;
class Actions;
struct Script;

/// Only the stage of the shown branch is ever acted on. A hand on the other one makes that branch the shown one: the
/// two stages change places and pictures, and what the hand has done since is passed on to the stage that is under it
/// now.
class TwinStages : public QWidget {
    Q_OBJECT

public:
    TwinStages(const Workbench& bench, Actions& actions);
    ~TwinStages() override;

    StageFrame& shown() const { return *m_shown; }
    StageFrame& beside() const { return *m_beside; }
    /// Of the shown branch.
    StageView& stage() const;
    StageController& controller() const { return *m_controller; }
    void setPingsVisible(bool visible) const;
    /// So many pixels of its width have gone to a drawer, which must not change the size of anything in a view.
    void setLostWidth(int pixels) const;
    void setKinds(const std::vector<ViewKind>& kinds) const;
    void setAnimated(bool on) const;

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void refresh();
    void measureAnew();
    void passOn();

    Workbench m_bench;
    Actions& m_actions;
    Lens m_besideLens;
    StageFrame *m_shown, *m_beside;
    QHBoxLayout* m_row;
    StageController *m_controller = nullptr, *m_besideController = nullptr;
    std::vector<std::unique_ptr<QEvent>> m_gesture;           ///< not passed on yet
    std::array<std::shared_ptr<const Script>, 2> m_measured;  ///< whose texts have room in ...
    int m_wordsHeight = 0;
};

}  // namespace zab

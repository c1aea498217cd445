// SPDX-License-Identifier: GPL-3.0-or-later
// This widget holds the cluster view, and a second one in a comparison. A is always on the left, and B on the right.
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

/// The user only ever acts on the view of the shown branch. A gesture on the other view makes its branch the shown one:
/// the two views swap places and contents, and the gesture is forwarded to the view that is now under the pointer.
class TwinStages : public QWidget {
    Q_OBJECT

public:
    TwinStages(const Workbench& bench, Actions& actions);
    ~TwinStages() override;

    StageFrame& shown() const { return *m_shown; }
    StageFrame& beside() const { return *m_beside; }
    /// Returns the cluster view of the shown branch.
    StageView& stage() const;
    StageController& controller() const { return *m_controller; }
    void setPingsVisible(bool visible) const;
    /// Tells the views how much width a drawer has taken, so that opening the drawer does not rescale their contents.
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
    std::vector<std::unique_ptr<QEvent>> m_gesture;           ///< These events are waiting to be forwarded.
    std::array<std::shared_ptr<const Script>, 2> m_measured;  ///< m_wordsHeight fits these scripts' captions.
    int m_wordsHeight = 0;
};

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
// Between the stage and the rest of the window: views and decisions in, clicks and commands out.
#pragma once

#include "ui/words/details/client_story.h"
#include "ui/models/lens/lens.h"
#include "ui/drawing/scene/stage_options.h"
#include "ui/widgets/shell/workbench.h"

#include <QObject>
#include <QPointer>

#include <string>
#include <utility>

namespace zab {

class StageView;
struct Scenario;

class StageController : public QObject {
    Q_OBJECT

public:
    StageController(const Workbench& bench, StageView& stage, QObject* parent = nullptr);

    /// The stage's names for things in the lens's.
    static Selection selectionOf(const HitTarget& target);

    /// `beside` shows the other future of a comparison: both stages get the same rows and places, and that one gives no commands.
    void pairWith(StageController& beside);
    /// The znode that every server shows beside those of the lesson.
    const std::string& followed() const { return m_run.followed; }
    void follow(std::string path);
    void retranslate();

signals:
    /// A person asked why: the inspector should be seen.
    void inspectorWanted();
    /// What is selected now is to be shown as a part of its recipe.
    void recipeWanted();
    /// The user has clicked what the lesson does next anyway.
    void nextWanted();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    /// The one place where the picture, its stories and the selection end. The caption waits only for a motion, so it ends too.
    void endRun();
    const Scenario& scenario() const;
    /// nullptr while nothing is compared.
    StageController* other() const;
    void showPointed();
    void showTheme();
    void showPaths();
    /// The znode of a call that a person has made is shown at every server.
    void followCall();
    void followShownClient();
    void showView();
    void showStories();
    void onClick(const HitTarget& target);
    /// Where a call of an opened client stands in the trace.
    EventId requestOf(ClientId client, std::uint64_t xid) const;
    void showVariants();

    Workbench m_bench;
    StageView& m_stage;
    QPointer<StageController> m_other;
    bool m_isBeside = false;
    int m_screenHeight = 0;  ///< The stage's theme is for a screen of this height.
    /// All that is known of the shown run. It ends with that run.
    struct OfRun {
        bool points = false;   ///< the pointer is over a thing of this stage
        ClientStories stories;
        std::string called;   ///< BranchInfo::path as it was last seen
        std::string followed;                     ///< the znode that a person has selected, read or written last
        EventId followedWatch = kNoEvent;         ///< See newestWatchedServer().
        ServerId serverOfShown;                   ///< The script's first shown client was last seen there.
        bool begins = true;                       ///< no view of this run has been shown yet
        std::pair<HitTarget, Selection> chosen;   ///< what was chosen on the stage last, and what it stands for
    } m_run;
};

}  // namespace zab

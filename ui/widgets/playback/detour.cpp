// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/playback/detour.h"

#include "ui/widgets/playback/run_actions.h"
#include "ui/widgets/shell/shell.h"
#include "ui/words/details/plain_narrator.h"
#include "ui/words/narration/narrator.h"

namespace zab {

bool isOnDetour(Shell& shell) {
    const Progress& progress = shell.progress();
    const bool hasLeftLesson = progress.branch.parent != BranchInfo::kNone && progress.branch.leftAt != kNoEvent;
    return hasLeftLesson && !progress.comparison && shell.part<RunActions>().playsToCaptions();
}

bool isAtEndOfDetour(Shell& shell) {
    const Progress& progress = shell.progress();
    return isOnDetour(shell) && !progress.playing && (!progress.branch.tells || progress.beat == progress.beats);
}

void stepBackOnDetour(Shell& shell) {
    const Progress& progress = shell.progress();
    if (shell.bench.feed.waits()) return;
    if (progress.branch.tells && (progress.beat > 1 || progress.playing)) shell.bench.client.ask(SeekToCaption{1});
    else if (progress.branch.deeds.empty()) emit shell.part<RunActions>().detourEnded();
    else shell.actions.action("undo").trigger();
}

QString detourCaption(Shell& shell) {
    if (!isOnDetour(shell)) return {};
    const TraceFeed& feed = shell.bench.feed;
    const Progress& progress = feed.progress();
    const Trace& trace = feed.trace();
    const Event* last = trace.lastMoment(progress.branch.tells ? EventKind::Say : EventKind::Command, trace.size());
    if (!last) return {};
    if (progress.branch.tells) return Narrator(trace).sentence(*last, Voice::Log);
    const PlainNarrator narrator(trace, *feed.view(), progress.details);
    const Verdict* verdict = trace.lastVerdict(trace.size());
    const bool hasVerdict = verdict && verdict->event >= last->id;
    const bool isUnderWay = progress.playing || (feed.view()->now == last->time && !hasVerdict);
    if (isUnderWay) return narrator.action(*last);
    return narrator.result(*last, progress.result.empty() && hasVerdict ? verdict->clauses : progress.result);
}

void followDetours(Shell& shell) {
    const TraceFeed& feed = shell.bench.feed;
    const auto hasActed = std::make_shared<bool>();
    QObject::connect(&feed, &TraceFeed::noticed, &shell,
                     [hasActed](const Notice& notice) { *hasActed = *hasActed || notice.kind == Notice::Kind::Done; });
    QObject::connect(&feed, &TraceFeed::runEnded, &shell, [hasActed] { *hasActed = false; });
    const auto playToResult = [&shell, &feed, hasActed] {
        if (feed.waits() || feed.progress().playing || !std::exchange(*hasActed, false)) return;
        if (isOnDetour(shell) && !feed.progress().branch.tells) shell.bench.client.post(PlayToCaption{});
    };
    // The call is queued, because a typed command first plays to its reply by itself.
    QObject::connect(&feed, &TraceFeed::batchArrived, &shell, playToResult, Qt::QueuedConnection);
    QObject::connect(&shell, &Shell::refreshed, &shell, [&shell] {
        if (!isOnDetour(shell) || shell.mode.state().isHome) return shell.messages.withdraw("path");
        shell.messages.post(
            {"path", RunActions::tr("This is an experiment. The lesson is waiting where you left it.")});
    });
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/simulated_user/replay_check.h"

#include "engine/runs/playback/shown_result.h"
#include "tests/simulated_user/computer.h"
#include "tests/simulated_user/gesture.h"
#include "ui/bridge/replay.h"
#include "ui/drawing/scene/stage_news.h"
#include "ui/views/views.h"
#include "ui/widgets/playback/caption_bar.h"
#include "ui/widgets/playback/detour.h"
#include "ui/widgets/playback/question_walk.h"
#include "ui/widgets/playback/run_actions.h"
#include "ui/widgets/stage/stage_private.h"
#include "ui/words/narration/step_caption.h"

#include <QRegularExpression>

namespace zab::tests {
namespace {

/// A result may only answer a click on Next, and then no replay brings it back.
void compareCaptions(const Computer& computer, const Batch& there, StepSize size) {
    Shell& shell = computer.shell();
    const Progress& progress = computer.progress();
    const QuestionWalk& questions = shell.part<QuestionWalk>();
    const CaptionBar::ForClass said = shell.part<CaptionBar>().forClass();
    const bool hasOwnWords = progress.comparison || !detourCaption(shell).isEmpty() || questions.isAtStart() ||
                             questions.hidesForecast() || (shell.mode.state().isRunOfGuide && !said.tone.isEmpty());
    if (hasOwnWords) return;
    Progress shown = progress;
    expectEqual("The caption is out of date", said.caption,
                stepCaptionOf(computer.feed().trace(), *computer.feed().view(), shown, size));
    // A look at another topic is not saved.
    if (shown.shownResult && there.progress.shownResult &&
        shown.shownResult->choice != there.progress.shownResult->choice)
        return;
    if (there.progress.result.empty()) shown.result.clear();
    expectEqual("The caption differs from a replay's",
                stepCaptionOf(computer.feed().trace(), *computer.feed().view(), shown, size),
                stepCaptionOf(there.trace, *there.view, there.progress, size));
}

void comparePictures(const Computer& computer, const Batch& there) {
    StageView& stage = computer.stage();
    StageOptions options = stage.options();
    ClientStories stories;
    stories.take(there.trace, there.trace.firstKept(), there.trace.size());
    options.stories.clear();
    for (const ClientId client : options.opened) options.stories[client.value] = stories.of(client, there.trace);
    options.reasons = stageReasons(*there.view, there.trace);
    options.variants = stageVariants(there.progress.branch.script->scenario);
    options.attempt = there.progress.attempt;
    options.differences = there.differences;
    if (!options.isQuiet && !there.beside) options.badge = badgeOf(there.progress, there.progress.asks);
    ClusterView cluster = *there.view;
    cluster.subject = computer.feed().view()->subject;
    const Theme theme = computer.shell().bench.appearance.theme().onScreen(stage.screenHeight());
    auto& inside = StageViewAccess::of(stage);
    const StageScene expected = buildSplit(stage.kinds(), cluster, there.trace, options, theme, inside.sceneSize());
    const QStringList labels = labelsOf(inside.shownScene());
    expectEqual("The picture differs from a replay's", labels.join('|'), labelsOf(expected).join('|'));
    if (!std::ranges::equal(inside.shownScene().things, expected.things, {}, &ShapeGroup::shapes, &ShapeGroup::shapes))
        reportFault("The picture's shapes differ from a replay's");
    checkStatements(labels, *there.view);
}

}  // namespace

QString pointOfRun(const ClusterView& view, const Trace& trace) {
    return QStringLiteral("step %1 at %2 us, digest %3").arg(view.step).arg(view.now.us).arg(trace.digest());
}

QStringList labelsOf(const StageScene& scene) {
    QStringList labels;
    for (const ShapeGroup& thing : scene.things)
        for (const Shape& shape : thing.shapes)
            if (shape.kind == ShapeKind::Label) labels << shape.text;
    return labels;
}

void checkStatements(const QStringList& texts, const ClusterView& view) {
    static const QRegularExpression claim(
        R"((?<!that |thinks |until |if |If |once )\bS(\d) (?:still )?(?:is (?:still |now )?)?)"
        R"((the (?:new )?leader|leads|(?<=is )down|(?<=is )frozen|LOOKING|FOLLOWING|LEADING)\b)");
    for (const QString& text : texts)
        for (const QRegularExpressionMatch& match : claim.globalMatch(text)) {
            const ServerView& server = view.servers.at(match.captured(1).toUInt() - 1);
            const QString what = match.captured(2);
            const bool isFrozen = server.life == ServerLife::Frozen,
                       isDown = !isFrozen && server.life != ServerLife::Up;
            const ServerState state = what == "LOOKING"     ? ServerState::Looking
                                      : what == "FOLLOWING" ? ServerState::Following
                                                            : ServerState::Leading;
            if (!(what == "down" ? isDown : what == "frozen" ? isFrozen : !isDown && server.state == state))
                reportFault("A text says of a server what is not so", text);
        }
}

void compareWithReplay(const Computer& computer) {
    const Progress& progress = computer.progress();
    const ClusterView& view = *computer.feed().view();
    const StepSize size = computer.shell().part<RunActions>().engineSize().value_or(StepSize::Normal);
    Replay replay;
    replay.ask(SetStepSize{size});
    const auto parsed = parseDocument(computer.journal().toStdString(), "saved.lab");
    const Batch& there = replay.ask(OpenDocument{1, std::get<Document>(parsed)});
    expectEqual("The run differs from a replay", pointOfRun(view, computer.feed().trace()),
                pointOfRun(*there.view, there.trace));
    if (*progress.actions != *there.progress.actions) reportFault("The actions differ from a replay's");
    if (progress.comparison.has_value() != there.progress.comparison.has_value())
        reportFault("The comparison differs from a replay's");
    compareCaptions(computer, there, size);
    if (computer.stage().isVisible()) comparePictures(computer, there);
    const bool isOwnWording =
        progress.branch.tells || (progress.shownResult && progress.shownResult->choice.isEdited());
    if (!isOwnWording && !progress.comparison) checkStatements({computer.shell().part<CaptionBar>().caption()}, view);
}

}  // namespace zab::tests

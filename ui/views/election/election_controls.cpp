// SPDX-License-Identifier: GPL-3.0-or-later
// The strip of an election's stages, and the switch for the size of its steps.
#include "engine/simulator/lab/step_topics.h"
#include "ui/views/election/election_parts.h"
#include "ui/views/kit/leadership.h"
#include "ui/words/text/stage_words.h"

namespace zab {
namespace {

constexpr double kStripIcon = 1.3;

QString electionStageName(const ViewInput& in, const ElectionProgress& progress, ElectionStage stage) {
    switch (stage) {
        case ElectionStage::Notice: return ViewText::tr("Notice");
        case ElectionStage::VoteForSelf:
            return progress.attempt > 1 ? ViewText::tr("Vote again") : ViewText::tr("Vote for self");
        case ElectionStage::Compare: return ViewText::tr("Compare");
        case ElectionStage::Quorum:
            return progress.isStalled && !progress.hasPassed(stage) ? ViewText::tr("No quorum")
                                                                    : ViewText::tr("Quorum");
        case ElectionStage::Wait:
            return ViewText::tr("Wait %1").arg(durationWord(in.cluster.servers.front().finalizeWait));
        case ElectionStage::NewEpoch: return ViewText::tr("New epoch");
        case ElectionStage::Synchronize: return ViewText::tr("Synchronize");
        case ElectionStage::Serve: return ViewText::tr("Serve");
    }
    return {};
}

/// Where other stages show only their numbers, the current one says what those mean.
QString numberedStage(ElectionStage stage, const QString& name) {
    return QStringLiteral("%1/%2 %3").arg(static_cast<int>(stage) + 1).arg(kElectionStages).arg(name);
}

/// Once the winner of a finished election is gone, the strip waits for the next one.
ElectionProgress progressOnStrip(const ViewInput& in) {
    const ElectionProgress& progress = in.cluster.subject.election;
    const auto isAtWork = [&progress](const ServerView& s) {
        return s.life == ServerLife::Up &&
               (progress.stage != ElectionStage::Serve || (s.serving && s.state == ServerState::Leading));
    };
    if (std::ranges::none_of(in.cluster.servers, isAtWork)) return {};
    // The step of the wait comes when it is over, but the wait is what happens from the quorum on.
    const auto waits = [](const ServerView& s) { return s.life == ServerLife::Up && s.finalizing; };
    ElectionProgress shown = progress;
    if (shown.stage == ElectionStage::Quorum && !shown.isJoin && std::ranges::any_of(in.cluster.servers, waits)) {
        shown.stage = ElectionStage::Wait;
        shown.isStalled = false;
    }
    // Likewise, once the wait is over and the winner leads, it is picking its epoch.
    const ServerView* winner = in.server(shown.candidate);
    const bool isAfterQuorum = shown.stage == ElectionStage::Quorum || shown.stage == ElectionStage::Wait;
    if (isAfterQuorum && !shown.isJoin && !shown.isStalled && winner && isLeading(*winner) && !winner->serving)
        shown.stage = ElectionStage::NewEpoch;
    // After a repair, the votes that had found no quorum are sent again.
    const auto isStuck = [](const ServerView& s) { return isLookingVoter(s) && !s.reachesQuorum; };
    if (shown.isStalled && (in.cluster.subject.topic == StepTopic::Action || in.cluster.leader) &&
        std::ranges::none_of(in.cluster.servers, isStuck) && std::ranges::any_of(in.cluster.servers, isLookingVoter))
        shown = {.stage = ElectionStage::VoteForSelf, .attempt = shown.attempt};
    // An observer or a late voter joins the winner of an election whose every stage the class has just seen.
    const Event* term = in.trace.lastMoment(EventKind::LeaderEstablished, in.trace.size());
    const bool endsElection = term && term->id >= in.cluster.experiment.lastActions;
    if (shown.stage == ElectionStage::Serve && endsElection && in.cluster.subject.verdict != kNoEvent)
        shown.isJoin = false;
    return shown;
}

/// A reconfiguration has named the leader, so the servers took their roles without voting.
bool followsHandover(const Trace& trace) {
    constexpr EventId kSameStep = 16;
    const Event* role = trace.newest({{EventKind::StateChanged}});
    return role && trace.newest({{EventKind::Decided}, role->actor, role->id, role->id - kSameStep},
                                [](const Event& e) { return e.rule == RuleId::DesignatedWithoutElection; });
}

/// A server that joins a leader needs no comparison, but it may still have made one with an older vote.
bool hasComparedInLastRound(const ViewInput& in) {
    constexpr std::array kRules{RuleId::VoteHigherEpochWins, RuleId::VoteNewerZxidWins, RuleId::VoteHigherIdWins};
    const Event* round = in.trace.newest({.kinds = {EventKind::RoundStarted}, .from = in.oldestEvent()});
    for (EventId id = round ? round->id : in.trace.size(); id < in.trace.size(); ++id)
        if (const Event& e = in.trace.at(id); e.actor == round->actor && std::ranges::count(kRules, e.rule) > 0)
            return true;
    return false;
}

bool isStageOfVoting(ElectionStage stage) {
    return stage != ElectionStage::NewEpoch && stage != ElectionStage::Synchronize && stage != ElectionStage::Serve;
}

Tone stripToneOf(const Canvas& canvas, bool isCurrent, bool isPassed) {
    if (isCurrent) return canvas.solid(Ink::Text, Ink::Surface);
    if (isPassed) return {canvas.color(Ink::Track), canvas.color(Ink::Track), canvas.color(Ink::Text)};
    return {canvas.color(Ink::Surface), canvas.color(Ink::LineStrong), canvas.color(Ink::TextSoft)};
}

void drawStagePill(Canvas& canvas, const ViewInput& in, const ElectionProgress& progress, ElectionStage stage,
                   const QRectF& pill, TextSize size, bool isNeedless) {
    const bool isDoneAnyway = stage == ElectionStage::Compare && progress.skips(stage) && hasComparedInLastRound(in);
    const bool isCurrent = progress.stage == stage;
    const bool isPassed = (progress.hasPassed(stage) || isDoneAnyway) && !isNeedless;
    const bool isSkipped = !isCurrent && !isPassed && (progress.skips(stage) || isNeedless);
    const bool isStuck = progress.isStalled && stage == std::max(ElectionStage::Quorum, progress.stage.value_or(stage));
    const QString name = electionStageName(in, progress, stage), number = QString::number(static_cast<int>(stage) + 1);
    const HitTarget target{.kind = HitKind::ElectionStage, .sequence = static_cast<std::uint64_t>(stage)};
    canvas.begin(keyOf("election stage", static_cast<int>(stage)), in.hasButtons() ? target : HitTarget(), pill);
    QString note = ViewText::tr("Click to go to this step.");
    if (isSkipped) note = ViewText::tr("A server that joins an existing leader skips this step.");
    if (isNeedless) note = ViewText::tr("The reconfiguration named the leader, so nobody voted.");
    canvas.describe(name, isCurrent ? ViewText::tr("The election is at this step.") : note);
    Tone tone = stripToneOf(canvas, isCurrent, isPassed);
    if (isStuck) tone = isCurrent ? canvas.solid(Ink::Down, Ink::OnDown) : canvas.tinted(Ink::Down);
    canvas.box(pill, tone, isSkipped ? Edge::Dashed : Edge::Thin, pill.height() / 2);
    const Type type{size, isCurrent ? FontRole::Strong : FontRole::Body, Qt::AlignHCenter};
    QRectF room = pill.adjusted(0.2, 0, -0.2, 0);
    const double spare = room.width() - canvas.widthOf(name, type);
    if (isPassed && spare < 0) return canvas.icon(pill.center(), 1, "check", tone.text);
    if (isPassed && spare > kStripIcon) {
        canvas.icon({room.left() + spare / 2 - 0.15, room.center().y()}, 1, "check", tone.text);
        room.setLeft(room.left() + kStripIcon);
    }
    canvas.text(room, {isCurrent && size == TextSize::Small ? numberedStage(stage, name) : name, name, number}, type);
}

}  // namespace

// In a narrow view, the stages furthest from the current one shrink to their number or a check mark.
void drawElectionStrip(Canvas& canvas, const ViewInput& in, const QRectF& line) {
    constexpr double kRoomy = 7.6, kFolded = 1.4;
    const double gap = line.width() < 40 ? 0.2 : 0.4;
    const ElectionProgress progress = progressOnStrip(in);
    if (canvas.hasWords() && progress.stage) {
        canvas.begin(keyOf("current stage"), {}, line);
        canvas.describe(ViewText::tr("Step of the election"), electionStageName(in, progress, *progress.stage));
    }
    double spare = line.width() + gap - kElectionStages * (kFolded + gap);
    const bool isRoomy = spare >= kElectionStages * (kRoomy - kFolded);
    const TextSize size = isRoomy ? TextSize::Body : TextSize::Small;
    std::array<double, kElectionStages> extras{};
    const int current = static_cast<int>(progress.stage.value_or(ElectionStage::Notice));
    for (int i = 0; !isRoomy && i < 2 * kElectionStages; ++i) {
        const int index = current + (i % 2 == 1 ? (i + 1) / 2 : -i / 2);
        if (index < 0 || index >= kElectionStages) continue;
        const auto stage = static_cast<ElectionStage>(index);
        QString name = electionStageName(in, progress, stage);
        if (progress.stage == stage && line.width() < 40 && spare >= canvas.widthOf(name) + 2.2)
            name = numberedStage(stage, name);
        const double extra = canvas.widthOf(name, {size, FontRole::Strong}) + 0.9 - kFolded;
        if (extra > spare) break;
        extras.at(index) = extra;
        spare -= extra;
    }
    const bool isHandover = followsHandover(in.trace);
    QRectF pill = line;
    for (int index = 0; index < kElectionStages; ++index) {
        pill.setWidth(kFolded + extras.at(index) + spare / kElectionStages);
        const auto stage = static_cast<ElectionStage>(index);
        drawStagePill(canvas, in, progress, stage, pill, size, isHandover && isStageOfVoting(stage));
        pill.moveLeft(pill.right() + gap);
    }
}

void drawPhaseStrip(Canvas& canvas, const ViewInput& in, const QRectF& line) {
    constexpr double kGap = 0.3, kNamed = 10;
    const std::array phases{std::pair(Phase::Election, ViewText::tr("Election")),
                            std::pair(Phase::Discovery, ViewText::tr("Discovery")),
                            std::pair(Phase::Synchronization, ViewText::tr("Synchronization")),
                            std::pair(Phase::Broadcast, ViewText::tr("Broadcast"))};
    const std::optional<Phase> current = phaseOfEnsemble(in.cluster);
    const double count = phases.size(), room = line.width() - (count - 1) * kGap;
    // In a narrow view, the other phases shrink so that the current one keeps its name.
    const double ofCurrent = std::max(room / count, current ? kNamed : 0);
    QRectF pill = line;
    int number = 0;
    for (const auto& [phase, name] : phases) {
        const bool isCurrent = phase == current;
        pill.setWidth(isCurrent ? ofCurrent : (room - ofCurrent) / (count - 1));
        canvas.begin(keyOf("phase", ++number), {}, pill);
        canvas.describe(name, isCurrent ? ViewText::tr("The election is at this step.") : QString());
        canvas.box(pill, stripToneOf(canvas, isCurrent, phase < current), Edge::Thin, pill.height() / 2);
        canvas.text(pill, {QStringLiteral("%1. %2").arg(number).arg(name), QString::number(number)},
                    {TextSize::Body, isCurrent ? FontRole::Strong : FontRole::Body, Qt::AlignHCenter});
        pill.moveLeft(pill.right() + kGap);
    }
}

double drawStepBySwitch(Canvas& canvas, const ViewInput& in, const QRectF& line) {
    const Type type{TextSize::Small, FontRole::Strong, Qt::AlignHCenter};
    const QString exchange = ViewText::tr("exchange"), vote = ViewText::tr("vote", "after Step by");
    const double pad = line.width() > 20 ? 1.8 : 0.9;
    if (!in.hasButtons() || in.cluster.isReal() || canvas.widthOf(exchange + vote, type) + 2 * pad + 0.3 > line.width())
        return 0;
    QRectF rest = line;
    for (const bool isByVote : {true, false}) {
        const QString& word = isByVote ? vote : exchange;
        const bool isChosen = isByVote == in.options.stepByVote;
        const QRectF button = rest.adjusted(rest.width() - canvas.widthOf(word, type) - pad, 0, 0, 0);
        canvas.begin(keyOf("step by", isByVote ? 1 : 0), {.kind = HitKind::StepBy, .sequence = isByVote ? 1U : 0U},
                     button);
        canvas.describe(isByVote ? ViewText::tr("Step by vote") : ViewText::tr("Step by exchange"),
                        isChosen ? ViewText::tr("selected") : QString());
        canvas.box(button, isChosen ? canvas.solid(Ink::Text, Ink::Surface) : canvas.plain(), Edge::Thin, 0.45);
        canvas.text(button, {word}, type);
        rest.setRight(button.left() - 0.3);
    }
    canvas.begin({});
    const double label = canvas.text(rest.adjusted(0, 0, -0.2, 0), {ViewText::tr("Step by"), {}},
                                     softType(canvas, TextSize::Small, Qt::AlignRight));
    return line.right() - rest.right() + label + 1;
}

}  // namespace zab

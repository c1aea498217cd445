// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/host/lab_host.h"

#include "engine/core/base/one_of.h"
#include "engine/core/base/phrases.h"
#include "engine/core/platform/process.h"
#include "engine/runs/playback/lesson_look.h"
#include "engine/runs/playback/shown_result.h"
#include "engine/runtime/host/branch_gateway.h"
#include "engine/runtime/host/loopback_network.h"
#include "engine/simulator/world/click.h"
#include "engine/script/language/lexer.h"
#include "engine/script/player/attempt_observer.h"
#include "engine/simulator/lab/step_tracker.h"
#include "engine/teaching/questions/evidence.h"

#include <algorithm>
#include <exception>
#include <utility>

namespace zab {
namespace {

constexpr std::chrono::milliseconds kSlice{16};
constexpr int kDropMs = 1000;
constexpr int kMostClientsOnStage = 300;
constexpr std::int64_t kShowEveryUs = 100000;    ///< a request that takes long shows how far it is

/// The requests that need only the playback.
struct PlaybackRequests {
    Playback& playback;
    void operator()(const StepForwardBy& r) const { playback.stepForward(r.size); }
    void operator()(const StepBackBy& r) const { playback.stepBack(r.size); }
    void operator()(const SetStepSize& r) const { playback.setStepSize(r.size); }
    void operator()(const SeekToStage& r) const { playback.seekStage(r.stage); }
    void operator()(const GoOn& r) const { playback.next(r.size); }
    void operator()(const PlayScript&) const { playback.playScript(); }
    void operator()(const NextBeat& r) const { playback.nextCaption(r.asStep); }
    void operator()(const PreviousBeat&) const { playback.previousCaption(); }
    void operator()(const SeekToCaption& r) const { playback.seekCaption(r.number); }
    void operator()(const SeekTo& r) const { playback.paused().seekStep(r.step); }
    void operator()(const SeekToEvent& r) const { playback.paused().seekEvent(r.event); }
    void operator()(const ToViolation& r) const { playback.toViolation(r.wanted); }
    void operator()(const Play& r) const { playback.play(r.toText); }
    void operator()(const PlayToCaption&) const { playback.playToCaption(); }
    void operator()(const PlayToResult& r) const { playback.playTo(r.aim); }
    void operator()(const SeekToResult& r) const { playback.seekResult(r.aim); }
    void operator()(const BeginReading& r) const { playback.beginReading(r.step, r.readingMs, r.isAnimated); }
    void operator()(const Pause&) const { playback.pause(); }
    void operator()(const Cancel&) const { playback.cancel(); }
    void operator()(const SetPacing& r) const { playback.setPacing(r.pacing, r.readingPauses); }
    void operator()(const SeekToPlace& r) const { playback.seekPlace(r.place); }
    void operator()(const SeekToTime& r) const { playback.paused().seekTime(r.time); }
};

/// These requests end with LabHost::begin(), so only the search for answers is left for a later turn.
bool onlyBegins(const EngineRequest& request) { return isOneOf<OpenScript, OpenBeside, ShowBranch, StartOver>(request); }

/// Asked again, these go on toward the same place. In a comparison, LockStep keeps the rest of the move instead.
bool canResume(const EngineRequest& request) {
    return onlyBegins(request) || isOneOf<OpenDocument, OpenMoment, Execute, RunStatement, Compare, Vary, ToParting, ToDifference>(request) ||
           isOneOf<StepForwardBy, GoOn, PlayToCaption, NextBeat, ToViolation, PlayScript, SeekTo, SeekToEvent, SeekToTime, SeekToPlace, SeekToCaption, SeekToResult>(request);
}

// What was played and then rewound lies ahead just as the rest of the script does.
void noteWhatLiesAhead(const ScriptPlayer& player, const Lab& lab, Progress& p) {
    p.awaitsVerdict = lab.awaitsVerdict();
    const auto note = [&p](const Command& command) {
        const Say* text = std::get_if<Say>(&command);
        p.actsLater = p.actsLater || !text;
        p.asksLater = p.asksLater || (text && text->asks() && p.branch.tells);
        return p.actsLater && (p.asksLater || !p.branch.tells);
    };
    for (auto later = lab.commands().rbegin(); later != lab.commands().rend() && later->step >= lab.step(); ++later)
        if (note(later->command)) return;
    const auto& statements = player.script().statements;
    for (std::size_t i = player.beat(); i < statements.size() && !player.atEnd(); ++i)
        if (const auto* command = std::get_if<Command>(&statements[i].what); command && note(*command)) return;
}

}  // namespace

LabHost::LabHost(BatchSlot& slot)
    : m_slot(slot), m_timer(new QTimer(this)),
      m_playback(m_branches, [this] { return m_clock.nsecsElapsed() / 1000; }, [this](Notice said) { hear(std::move(said)); }),
      m_journal(*this, [this] { return m_branches.empty() || m_loads ? std::nullopt : std::optional(formatDocument(m_branches.document())); },
                [this](const std::string& what) { if (!hasSimulatorFailed()) broken(what); }) {
    m_timer->setTimerType(Qt::PreciseTimer);
    m_timer->setInterval(kSlice);
    connect(m_timer, &QTimer::timeout, this, &LabHost::slice);
    m_clock.start();
}

LabHost::~LabHost() = default;

bool LabHost::admits(const EngineRequest& request) {
    if (isOneOf<OpenScript, OpenDocument, OpenMoment, OpenBeside, OpenObserved, UpdateObserved, StartOver, UndoAction, ShowBranch, SwapShown, SetPacing, SetStepSize, EndMotion, BeginReading, KeepJournal, SendCopies, SetTeaching>(request)) return true;
    if (isOneOf<FetchScript, FetchDocument>(request)) return !m_branches.empty();
    if (m_playback.hasFailed()) return false;
    if (m_playback.can().takesCommands) return !m_branches.empty();
    if (isOneOf<StepForwardBy, StepBackBy, GoOn, NextBeat, PreviousBeat, SeekTo, SeekToEvent, SeekToTime, Play, Pause, Cancel>(request)) return true;
    if (!isOneOf<FetchRun, SetGateway>(request)) notice(Notice::Kind::ReadOnly, {});   // panels send these two by themselves
    return false;
}

/// Continues what the last turn has left under way. Returns whether the request must be asked again as well.
bool LabHost::resume(const EngineRequest& request) {
    LockStep* both = m_branches.both();
    const bool wasMoving = both && both->isUnderWay();
    if (m_seeksAnswers) seekAnswers();
    if (wasMoving && !m_isSuspended) both->resume();
    return !m_isSuspended && !onlyBegins(request) && (m_loads || !wasMoving);
}

bool LabHost::handle(const EngineRequest& request, std::uint64_t number, QDeadlineTimer endOfTurn) {
    m_request = number;
    const auto* seek = std::get_if<SeekToPlace>(&request);
    m_makesSteps = isOneOf<StepForwardBy, StepBackBy, GoOn, NextBeat, PreviousBeat, SeekToStage>(request) || (seek && seek->isStep);
    m_isResumed = std::exchange(m_isSuspended, false);
    m_endOfTurn = canResume(request) ? endOfTurn : QDeadlineTimer::Forever;
    const auto carryOut = [this](const auto& r) {
        if constexpr (std::is_invocable_v<PlaybackRequests, decltype(r)>) PlaybackRequests{m_playback}(r);
        else this->carryOutRequest(r);
    };
    try {
        if ((!m_isResumed || resume(request)) && admits(request)) std::visit(carryOut, request);
        for (Notice& said : m_branches.takeNotices()) notice(said.kind, std::move(said.text));
        if (!m_isSuspended) m_branches.giveUpMove();
        if (!m_isSuspended && !m_playback.hasFailed()) m_playback.keepOutOfHistory();
    } catch (const std::exception& e) {
        broken(e.what());
    }
    m_endOfTurn = QDeadlineTimer::Forever;
    if (m_isSuspended) return false;
    m_loads = false;
    if (m_playback.isPlaying() && !m_timer->isActive()) m_timer->start();
    serveClients();
    if (isOneOf<Execute, RunStatement, UndoAction, KeepBranch, SetBookmark, SetChoice, MarkHere, OpenDocument, KeepJournal, RemoveEnsemble, RestoreEnsemble, SetOutline, DescribeStop>(request)) m_journal.writeNow();   // the next request may take long
    m_changed = true;
    m_answered = number;
    handOver();
    return true;
}

bool LabHost::interrupted() {
    if (m_answered == m_request) return false;   // play is no request
    if (m_gateway && !m_loads) m_gateway->pingForClients();
    if (m_cancelled.load(std::memory_order_relaxed) >= m_request || m_isSuspended) return true;
    if ((++m_looks & 63) != 0) return false;
    m_isSuspended = m_endOfTurn.hasExpired();
    if (m_clock.nsecsElapsed() / 1000 - m_lastHandOverUs <= kShowEveryUs) return m_isSuspended;
    if (m_branches.both()) return m_isSuspended;   // one of the two may be ahead
    if (m_slot.empty()) handOver();
    else m_journal.writeSoon();
    return m_isSuspended;
}

void LabHost::carryOutRequest(const OpenScript& r) {
    m_branches.open(r.script, r.text);
    m_playback.setAlignment(Alignment::Time);
    begin(r.run);
}

void LabHost::carryOutRequest(const OpenBeside& r) {
    if (r.replaces) m_branches.show(BranchInfo::kLesson, true);
    m_branches.openBeside(r.script);
    begin(r.run);
}

void LabHost::carryOutRequest(const OpenObserved& r) {
    carryOutRequest(SetGateway{});
    m_observed = std::make_unique<ShownEnsemble>(ShownEnsemble{{r.seen, r.grows}, r.title, hasSimulatorFailed()});
    m_run = r.run;
    m_playback.reset(&m_observed->source);
    m_playback.paused().seekTime(r.start);
    if (r.grows) m_playback.play(false);
}

void LabHost::carryOutRequest(const UpdateObserved& r) {
    if (!m_observed) return;
    const bool follows = m_playback.isPlaying() && m_playback.can().grows;
    m_observed->source = {r.seen, r.grows, m_observed->source.place()};
    m_whole = std::exchange(m_run, r.run) != r.run;
    if (follows) m_playback.catchUp();
}

void LabHost::carryOutRequest(const ShowBranch& r) {
    if (m_branches.empty()) return;
    m_branches.show(r.id, r.dropShown || hasSimulatorFailed());
    begin(r.run);
}

void LabHost::carryOutRequest(const StartOver& r) {
    if (m_observed) {
        m_run = r.run;
        return m_playback.paused().seekStep(0);
    }
    if (m_branches.empty()) return;
    m_branches.startOver();
    begin(r.run);
}

/// What is shown is another run for the window.
void LabHost::begin(std::uint64_t run) {
    m_playback.reset();
    m_observed.reset();
    m_whole = true;
    m_badges = {};
    m_beside.id = BranchInfo::kNone;
    m_run = run;
    m_notices.clear();
    QTimer::singleShot(kDropMs, this, platform::releaseFreeMemory);   // by then the window has dropped the old run as well
    attach();
    m_gateway.reset();   // a client that reconnects by itself would take the lecturer out of the lesson
    seekAnswers();
}

/// A branch is born without a host.
void LabHost::attach() {
    player().setInterrupt([this] { return interrupted(); });
    if (m_branches.both()) m_branches.run(m_branches.besideId()).player.setInterrupt([this] { return interrupted(); });
    lab().setTap([this, own = &lab()](const PendingInput& packet) {
        if (m_gateway && own == &lab()) m_gateway->deliverOnce(packet);
    });
    lab().useTransport<LoopbackNetwork>();
}

void LabHost::carryOutRequest(const Execute& r) {
    enterAction(r.action);
    Phrase problem = m_gateway ? m_gateway->refusal(r.command) : Phrase();
    if (problem.empty()) problem = m_branches.execute(r.command, true);
    attach();
    if (problem.empty()) m_playback.showAction();
    if (problem.empty()) notice(Notice::Kind::Done, formatCommand(r.command, m_branches.shown().lab.scenario().ensemble.myIds));
    else notice(Notice::Kind::Refused, std::move(problem));
}

void LabHost::carryOutRequest(const RunStatement& r) {
    if (const auto* command = std::get_if<Command>(&r.statement.what)) return carryOutRequest(Execute{*command, r.action});
    if (m_isResumed) return continueStatement(r.statement);
    enterAction(r.action);
    if (!std::holds_alternative<Expect>(r.statement.what)) {   // time that passes otherwise changes the story, too
        m_branches.leaveLesson();   // the new branch has no interrupt yet, so this takes a single turn
        if (r.atOnce && r.action != 0) m_branches.leaveActionsAhead();
        attach();
    }
    if (const auto* until = std::get_if<RunUntil>(&r.statement.what); until && !r.atOnce) return m_playback.playUntil(*until, r.statement.source, r.pace);
    m_statement = player().carryOutNowInSlices(r.statement);
    continueStatement(r.statement);
}

void LabHost::continueStatement(const Statement& statement) {
    std::optional<Phrase> outcome;
    while (!(outcome = m_statement()) && !interrupted()) {}
    if (m_isSuspended) return;
    m_statement = {};
    if (!std::holds_alternative<Expect>(statement.what)) m_playback.simulated().follow(m_branches.shown());
    if (!outcome) return;
    m_playback.afterMove(Unit::Input, [this, text = outcome->empty() ? Phrase(statement.source) : *outcome](Unit unit) {
        if (unit != Unit::Interrupted) notice(Notice::Kind::Outcome, text);
    });
}

void LabHost::carryOutRequest(const FetchRun& r) { m_answers.emplace_back([take = r.take, run = std::make_shared<const Lab>(lab())] { take(run); }); }

void LabHost::carryOutRequest(const SetGateway& r) {
    if (m_gateway && r.options && r.options->address == m_gateway->state().options.address)
        return m_gateway->setAnswersPings(r.options->answersPings);
    if (m_gateway) m_gateway->dropClients();
    serveClients();
    m_gateway.reset();
    if (!r.options) return;
    if (const Attempt* attempt = attemptOf(lab())) return notice(Notice::Kind::Refused, say::moveIsNotAllowed(attempt->challenge->allowedWords()));
    GatewayOptions options = *r.options;
    options.mostClients = kMostClientsOnStage;
    const auto execute = [this](const Command& command) {
        const int shown = m_branches.shownId();
        m_branches.execute(command);
        if (m_branches.shownId() != shown) attach();
        m_changed = true;
    };
    m_gateway = std::make_unique<BranchGateway>(std::move(options), m_branches, execute, [this] {
        serveClients();
        if (!m_playback.isPlaying() && m_changed) handOver();
    });
    Phrase why = m_gateway->open(lab().scenario().ensemble.serverCount());
    if (why.empty()) return m_gateway->dropClients();
    m_gateway.reset();
    notice(Notice::Kind::Refused, std::move(why));
}

void LabHost::serveClients() {
    try {
        if (m_gateway && !m_playback.hasFailed()) m_gateway->serve();
    } catch (const std::exception& e) {
        broken(e.what());
    }
}

void LabHost::notice(Notice::Kind kind, Phrase text) { m_notices.push_back({kind, std::move(text)}); }

void LabHost::hear(Notice said) {
    if (said.text == Phrase(say::onlyPings) && !m_observed) m_rest = {m_branches.shownId(), lab().trace().digest()};
    m_notices.push_back(std::move(said));
}

void LabHost::broken(const std::string& what) {
    m_isSuspended = m_seeksAnswers = false;
    m_playback.fail();
    notice(Notice::Kind::BrokenPromise, what);
}

void LabHost::slice() {
    if (m_isSuspended) return;   // play waits for the request, as it does in a thread
    const std::function<bool()> isGreeting = [this] { return m_gateway->isAnybodyGreeting(); };
    bool hasMoved = true;
    try {
        hasMoved = m_playback.run(m_gateway ? isGreeting : nullptr);
    } catch (const std::exception& e) {
        broken(e.what());
    }
    if (hasMoved) {
        serveClients();
        m_changed = m_isPlayMoving = true;
    }
    if (!m_playback.isPlaying() || m_playback.can().grows) m_timer->stop();
    // A window that has not taken the last batch yet gets no newer one: making it would only cost time.
    if (m_changed && (m_slot.empty() || !m_playback.isPlaying())) handOver();
    else if (!m_observed) m_journal.writeSoon();
}

Progress LabHost::progressOf(int branch) {
    m_branches.notePlannedStarts();
    const ScriptPlayer& its = m_branches.run(branch).player;
    Progress p;
    p.playing = m_playback.isPlaying();
    p.broken = m_playback.hasFailed();
    const auto& statements = its.script().statements;
    p.beat = its.saysDone();
    p.beats = its.says();
    p.title = its.script().title;
    const std::optional<ViewKind> chosen = m_branches.chosenView(branch);
    p.choosesView = chosen.has_value();
    const StepSubject& step = m_branches.run(branch).lab.subject();
    p.view = chosen.value_or(its.narrates() ? step.view : step.shownView());
    p.details = m_branches.shownDetails(branch);
    p.highlights = highlightsOfCaption(m_branches.run(branch));
    if (const Command* next = its.nextCommand(); next && its.narrates() && !m_branches.both() && canBeInvited(*next)) p.nextClick = *next;
    p.invites = p.nextClick && its.isAtInvitation() && !p.playing;
    p.keepsCaption = m_playback.keepsCaptionOf(its);
    if (its.hasGoal()) p.goal = m_playback.goal();
    if (!its.atEnd() && its.beat() < statements.size()) p.nextBeat = statements[its.beat()].source;
    if (m_gateway) p.gateway = m_gateway->state(), p.gateway->isInPast = player().isReplaying();
    p.asking = m_branches.askingOf(branch);
    if (const Attempt* attempt = attemptOf(m_branches.run(branch).lab)) p.attempt = *attempt;
    p.branches = m_branches.infos();
    p.outline = m_branches.outline(p.branches);
    p.isSealed = branch == m_branches.shownId() && m_branches.isSealed();
    if (branch == m_branches.shownId()) p.start = m_branches.start(), p.actions = m_branches.actions(), p.redoable = m_branches.redoable();
    p.branch = *std::ranges::find(p.branches, branch, &BranchInfo::id);
    const std::optional<LessonLook> kept = m_branches.both() ? std::nullopt : lookKeptBy(p.branch, p.branches);
    p.keepsLessonLook = kept && !kept->details.isEverything();
    if (p.keepsLessonLook) p.details = kept->details, p.keptView = kept->view;
    addResult(branch, p);
    p.asks = its.atQuestion() && (p.branch.tells || !m_branches.both());
    addQuestion(branch, p);
    noteWhatLiesAhead(its, m_branches.run(branch).lab, p);
    const int other = branch == m_branches.shownId() ? m_branches.besideId() : m_branches.shownId();
    if (const LockStep* both = m_branches.both()) p.comparison = {other, m_playback.alignment(), m_branches.parting(), both->meeting()};
    return p;
}

Batch LabHost::batchOf(int branch, std::uint64_t run, BadgePicker& badges) {
    PlayedRun& its = m_branches.run(branch);
    Batch batch;
    batch.run = run;
    batch.first = its.lab.takeFirstChanged();
    batch.trace = its.lab.trace();
    auto view = std::make_shared<ClusterView>(its.lab.view());
    view->playing = m_playback.isPlaying();
    view->subject = m_playback.subjectOf(its);
    view->run += run << 32U;   // each document is a run of its own, and so is what follows a change in the past
    for (Phrase& note : its.player.takeNotes()) notice(Notice::Kind::OtherWay, std::move(note));
    batch.progress = progressOf(branch);
    view->question = batch.progress.question;
    if (batch.progress.shownResult) batch.progress.shownResult->bringForward(*view);
    batch.view = std::move(view);
    const bool lessonSpeaks = its.player.tells() && batch.progress.beat < batch.progress.beats && !m_branches.both();
    // Where play rests at a step, the badge comes with the caption, as it does after Next.
    if (!lessonSpeaks) batch.progress.badge = badges.update(its.lab, *batch.view, m_playback.skipsLoad(), m_lastHandOverUs);
    batch.answered = m_answered;
    return batch;
}

Batch LabHost::observedBatch() {
    const real::ObservedSource& source = m_observed->source;
    const auto [position, now] = source.place();
    auto view = std::make_shared<ClusterView>(source.run().viewAt(position));
    Batch batch;
    batch.run = view->run = m_run;
    batch.progress.playing = view->playing = m_playback.isPlaying();
    view->now = now;
    batch.view = std::move(view);
    batch.first = std::min(std::exchange(m_observed->handedOver, position), position);
    batch.trace = source.run().traceAt(position);
    batch.progress.title = batch.progress.branch.name = m_observed->title;
    batch.progress.branch.id = BranchInfo::kNone;
    batch.progress.branch.end = source.end();
    batch.progress.branches = m_branches.infos();   // their unsaved work still counts
    batch.progress.outline = m_branches.outline(batch.progress.branches);
    batch.answered = m_answered;
    return batch;
}

void LabHost::handOver() {
    m_changed = false;
    m_lastHandOverUs = m_clock.nsecsElapsed() / 1000;
    if (m_branches.empty() && !m_observed) {   // the window still waits for its requests
        Batch none;
        none.answered = m_answered;
        if (m_slot.put(std::move(none))) emit batchReady();
        return;
    }
    Batch batch = m_observed ? observedBatch() : batchOf(m_branches.shownId(), m_run, m_badges);
    batch.progress.can = m_playback.can();
    batch.progress.myIds = m_playback.source().myIds();
    batch.progress.wallClock = m_playback.source().wallClock();
    addMovement(batch);
    if (std::exchange(m_whole, false)) batch.first = 0;
    if (!m_observed) addBeside(batch);
    if (batch.beside) batch.beside->movement = batch.movement, batch.beside->movement.keyframes.clear();
    const bool explainsWin = batch.progress.attempt && batch.progress.attempt->win && !batch.progress.playing;
    if (!m_observed && (m_sendsCopies || explainsWin)) batch.copyOfRun = std::make_shared<const Lab>(lab());
    batch.notices = std::exchange(m_notices, {});
    for (Notice& each : batch.notices) each.text = batch.progress.myIds.in(std::move(each.text));
    batch.answers = std::exchange(m_answers, {});
    if (batch.progress.asking && batch.progress.asking->stage == Asking::Stage::Revealed) QTimer::singleShot(0, this, &LabHost::seekTrials);
    if (m_slot.put(std::move(batch))) emit batchReady();
    if (!m_observed) m_journal.writeSoon();
}

}  // namespace zab

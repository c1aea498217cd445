// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/host/lab_host.h"

#include "engine/base/phrases.h"
#include "engine/lab/plot_history.h"
#include "engine/script/lexer.h"
#include "engine/serve/gateway.h"

#include <algorithm>
#include <exception>
#include <utility>

#ifdef __GLIBC__
#include <malloc.h>
#endif

namespace zab {
namespace {

/// A long run is hundreds of megabytes. What the allocator keeps of them for later goes back to the system.
void giveBackMemory() {
#ifdef __GLIBC__
    malloc_trim(0);
#endif
}

constexpr std::chrono::milliseconds kSlice{16};
constexpr std::int64_t kWorkUs = 11000;          ///< of each slice; the rest is for requests and for the hand-over
constexpr std::int64_t kMilestoneUs = 1000000;   ///< to read what has just happened
constexpr double kWatchedRate = 10;              ///< inputs a second that a person can follow
constexpr std::int64_t kLongestSliceUs = 100000;
constexpr int kDropMs = 1000;
constexpr std::int64_t kShowEveryUs = 100000;    ///< a request that takes long shows how far it is

std::int64_t readingTimeUs(const Trace& trace) {
    for (EventId id = trace.size() - 1; id >= trace.firstKept() && id >= trace.size() - 3; --id) {
        const Event& e = trace.at(id);
        if (e.kind == EventKind::Say) return std::clamp<std::int64_t>(900000 + 45000 * static_cast<std::int64_t>(trace.text(e.text).size()), 0, 7000000);
    }
    return 0;
}

template <class... Kinds>
bool isOneOf(const EngineRequest& request) { return (std::holds_alternative<Kinds>(request) || ...); }

/// Timers and pings, from that event on.
bool isAllNoise(const Trace& trace, EventId first) {
    for (EventId id = first; id < trace.size(); ++id)
        if (!isNoise(trace.at(id))) return false;
    return true;
}

}  // namespace

LabHost::LabHost(BatchSlot& slot) : m_slot(slot), m_timer(new QTimer(this)), m_journalTimer(new QTimer(this)) {
    m_journalTimer->setSingleShot(true);
    connect(m_journalTimer, &QTimer::timeout, this, [this] { writeJournal(true); });
    m_timer->setTimerType(Qt::PreciseTimer);
    m_timer->setInterval(kSlice);
    connect(m_timer, &QTimer::timeout, this, &LabHost::slice);
    m_clock.start();
}

LabHost::~LabHost() = default;

void LabHost::handle(const EngineRequest& request, std::uint64_t number) {
    m_request = number;
    try {
        const bool needsNoRun = isOneOf<OpenScript, OpenDocument, OpenMoment, OpenBeside, StartOver, ShowBranch, SwapShown, SetPacing, KeepJournal>(request);
        const bool writes = isOneOf<WriteDocument, FetchDocument>(request);
        if (needsNoRun || (!m_branches.empty() && (!m_broken || writes))) std::visit([this](const auto& r) { carryOutRequest(r); }, request);
    } catch (const std::exception& e) {
        broken(e.what());
    }
    m_loads = false;
    serveClients();
    if (isOneOf<Execute, RunStatement, KeepBranch, SetBookmark, MarkHere, OpenDocument, KeepJournal>(request)) writeJournal(true);   // the next request may take long
    m_changed = true;
    m_answered = number;
    handOver();
}

bool LabHost::interrupted() {
    if (m_answered == m_request) return false;   // play is no request
    if (!m_loads) keepClientsAlive();
    if (m_cancelled.load(std::memory_order_relaxed) >= m_request || lab().isFull()) return true;
    if ((++m_looks & 63) != 0 || m_clock.nsecsElapsed() / 1000 - m_lastHandOverUs <= kShowEveryUs) return false;
    if (!m_branches.both() && m_slot.empty()) handOver();
    else writeJournal(false);
    return false;
}

void LabHost::carryOutRequest(const OpenScript& r) {
    m_branches.open(r.script, r.text);
    m_alignment = Alignment::Time;
    begin(r.run);
}

void LabHost::carryOutRequest(const OpenBeside& r) {
    if (r.replaces) m_branches.show(BranchInfo::kLesson, true);
    m_branches.openBeside(r.script);
    begin(r.run);
}

void LabHost::carryOutRequest(const ShowBranch& r) {
    if (m_branches.empty()) return;
    m_branches.show(r.id, r.dropShown || m_broken);
    begin(r.run);
}

void LabHost::carryOutRequest(const StartOver& r) {
    if (m_branches.empty()) return;
    m_branches.startOver();
    begin(r.run);
}

/// What is shown is another run for the window.
void LabHost::begin(std::uint64_t run) {
    stopPlaying();
    player().dropGoal();
    m_broken = m_stopAtGoal = false;
    m_whole = true;
    m_captioner = {};
    m_beside.id = BranchInfo::kNone;
    m_run = run;
    m_notices.clear();
    QTimer::singleShot(kDropMs, this, giveBackMemory);   // by then the window has dropped the old run as well
    m_network = std::make_unique<LoopbackNetwork>(lab().scenario().ensemble.serverCount());
    attach();
    m_gateway.reset();
    for (Phrase& problem : m_branches.answerQuestions([this] { return m_cancelled.load(std::memory_order_relaxed) >= m_request; }))
        notice(Notice::Kind::BrokenLesson, std::move(problem));
}

/// A branch is born without a host.
void LabHost::attach() {
    player().setInterrupt([this] { return interrupted(); });
    if (m_branches.both()) m_branches.run(m_branches.besideId()).player.setInterrupt([this] { return interrupted(); });
    tapClients();
    lab().setCarrier([this](World& world, Trace& trace) {
        if (&world == &lab().world()) m_network->carryNext(world, trace);
        else world.fireNext(trace);   // it is not shown any more, and the network is that of another ensemble
    });
}

void LabHost::carryOutRequest(const Execute& r) {
    Phrase problem = m_gateway ? m_gateway->refusal(r.command) : Phrase();
    if (problem.empty()) problem = m_branches.execute(r.command);
    attach();
    m_readUntilUs = 0;
    if (problem.empty()) notice(Notice::Kind::Done, formatCommand(r.command, m_branches.shown().lab.scenario().ensemble.myIds));
    else notice(Notice::Kind::Refused, std::move(problem));
}

void LabHost::carryOutRequest(const RunStatement& r) {
    if (const auto* command = std::get_if<Command>(&r.statement.what)) return carryOutRequest(Execute{*command});
    if (!std::holds_alternative<Expect>(r.statement.what)) {   // time that passes otherwise changes the story, too
        m_branches.leaveLesson();
        attach();
    }
    if (const auto* until = std::get_if<RunUntil>(&r.statement.what); until && !r.atOnce) {
        player().setGoal(*until);
        m_stopAtGoal = true;
        m_goal = r.statement.source;
        if (r.pace) m_pacer.setPacing(*r.pace);
        startPlaying();
        return;
    }
    Phrase outcome = player().carryOutNow(r.statement);
    if (!std::holds_alternative<Expect>(r.statement.what)) takeBesideAlong();
    notice(Notice::Kind::Outcome, outcome.empty() ? Phrase(r.statement.source) : std::move(outcome));
}

void LabHost::carryOutRequest(const StepForwardBy& r) {
    stopPlaying();
    LockStep* both = m_branches.both();
    if (both && r.size == StepSize::Milestone && m_alignment == Alignment::Time && m_branches.teller().player.isPreparing()) return carryOutRequest(NextBeat{});
    const Unit unit = both ? both->stepForward(r.size, m_alignment) : player().stepForward(r.size);
    if (both && unit == Unit::Quiet && m_alignment == Alignment::Moment) notice(Notice::Kind::Stopped, say::noCommonMoment);
    else goOn(unit);
}

void LabHost::carryOutRequest(const StepBackBy& r) {
    stopPlaying();
    if (r.size == StepSize::Milestone && backToQuestion()) return;
    if (LockStep* both = m_branches.both()) both->stepBack(r.size, m_alignment);
    else player().stepBack(r.size);
}

void LabHost::carryOutRequest(const PlayScript&) {
    stopPlaying();
    if (!player().play()) goOn(Unit::Failed);
    takeBesideAlong();
}

void LabHost::carryOutRequest(const NextBeat& r) {
    stopPlaying();
    PlayedRun& run = m_branches.teller();
    if (r.asStep && (run.player.atQuestion() || (m_branches.both() && run.player.saysDone() == run.player.says()))) return carryOutRequest(StepForwardBy{StepSize::Milestone});
    goOn(run.player.nextBeat());
    if (LockStep* both = m_branches.both()) both->seek(run.lab.instant());
}

void LabHost::carryOutRequest(const PreviousBeat&) {
    stopPlaying();
    if (backToQuestion()) return;
    m_branches.teller().player.previousBeat();
    if (LockStep* both = m_branches.both()) both->seek(m_branches.teller().lab.instant());
}

void LabHost::seek(std::int64_t step) {
    stopPlaying();
    player().seek(step);
    takeBesideAlong();
}

void LabHost::carryOutRequest(const SeekTo& r) { seek(r.step); }

void LabHost::carryOutRequest(const SeekToTime& r) {
    stopPlaying();
    LockStep* both = m_branches.both();
    const SimTime end = std::max(player().frontierTime(), both ? m_branches.run(m_branches.besideId()).player.frontierTime() : SimTime());
    const Instant to{std::clamp(r.time, SimTime(), end), Instant::kAll};
    if (both) both->seek(to);
    else if (to.time == end) player().seek(player().frontier());   // and not past a question that stands there
    else player().seek(to);
}

void LabHost::carryOutRequest(const SeekToEvent& r) { seek(lab().stepOf(r.event)); }

void LabHost::carryOutRequest(const ToViolation& r) {
    stopPlaying();
    const Unit unit = player().toViolation(r.wanted);
    takeBesideAlong();
    if (unit == Unit::Ended) notice(Notice::Kind::Stopped, say::noViolationAhead);
    else goOn(unit);
}

void LabHost::carryOutRequest(const Play& r) {
    startPlaying();
    m_stopAtText = m_stopAtText || r.toText;
    if (!player().isPreparing()) return;
    goOn(player().nextBeat());
    takeBesideAlong();
}

void LabHost::carryOutRequest(const Pause&) { stopPlaying(); }

void LabHost::carryOutRequest(const Cancel&) {
    stopPlaying();
    if (m_stopAtGoal) player().dropGoal();
    m_stopAtGoal = false;
}

void LabHost::carryOutRequest(const SetPacing& r) {
    m_pacing = r.pacing;
    m_pacer.setPacing(m_pacing);
    m_restUs = 0;
    m_readingPauses = r.readingPauses;
}

void LabHost::carryOutRequest(const WriteDocument&) { notice(Notice::Kind::Document, player().document(progressOf(m_branches.shownId()).branch.name)); }

void LabHost::carryOutRequest(const SamplePlots& r) { m_samples = plotHistory(lab(), r.length); }

void LabHost::startPlaying() {
    if (m_broken || m_playing) return;
    m_playing = true;
    m_pacer.restart();
    m_readUntilUs = 0;
    m_lastSliceUs = m_clock.nsecsElapsed() / 1000;
    m_timer->start();
}

void LabHost::stopPlaying() {
    m_playing = m_stopAtText = false;
    m_restUs = 0;
    m_timer->stop();
    if (!(m_pacer.pacing() == m_pacing)) m_pacer.setPacing(m_pacing);   // a run-until with a pace of its own is over
}

void LabHost::notice(Notice::Kind kind, Phrase text) { m_notices.push_back({kind, std::move(text)}); }

void LabHost::broken(const std::string& what) {
    stopPlaying();
    m_broken = true;
    notice(Notice::Kind::BrokenPromise, what);
}

void LabHost::slice() {
    const std::int64_t nowUs = m_clock.nsecsElapsed() / 1000;
    const std::int64_t passed = nowUs - std::exchange(m_lastSliceUs, nowUs);
    if (nowUs >= m_readUntilUs) {
        try {
            playFor(passed);
        } catch (const std::exception& e) {
            broken(e.what());
        }
        serveClients();
        m_changed = true;
    }
    // A window that has not taken the last batch yet gets no newer one: making it would only cost time.
    if (m_changed && (m_slot.empty() || !m_playing)) handOver();
    else writeJournal(false);
}

void LabHost::playFor(std::int64_t wallUs) {
    hurryToReveal();
    m_pacer.pass(wallUs);
    if (lab().isFull()) {
        goOn(Unit::Interrupted);
        return;
    }
    m_wallLimit = m_gateway ? lab().world().now() + usec(std::min(wallUs, kLongestSliceUs)) : kNever;
    if (!hurryGreetings()) return;
    const Pacing& pacing = m_pacer.pacing();
    if (pacing.mode == Pacing::Mode::VirtualTime && !pacing.unlimited) playVirtualTime();
    else playEvents();
}

void LabHost::playVirtualTime() {
    QElapsedTimer work;
    work.start();
    const std::int64_t allowed = m_pacer.takeVirtual();
    const SimTime target = std::min(lab().world().now() + usec(allowed), m_wallLimit);
    for (;;) {
        const Unit unit = next(target);
        if (unit == Unit::Waiting || unit == Unit::Idle) {
            if (unit == Unit::Idle) goOn(unit);
            else if (lab().world().now() < target) advanceTo(target);
            return;
        }
        if (!goOn(unit)) return;
        if (work.nsecsElapsed() / 1000 > kWorkUs) break;  // too slow for this speed: the rest is not made up for
    }
}

/// A lesson is played so slowly that a class follows it.
bool LabHost::isWatched() const {
    const Pacing& pacing = m_restUs > 0 ? m_pacing : m_pacer.pacing();
    return m_readingPauses && !pacing.unlimited && pacing.rate <= kWatchedRate && player().tells();
}

void LabHost::playEvents() {
    QElapsedTimer work;
    work.start();
    int sinceLook = 0;
    LockStep* both = m_branches.both();
    const Trace& beside = both ? m_branches.run(m_branches.besideId()).lab.trace() : lab().trace();
    while (m_pacer.mayFire()) {
        const EventId before = lab().trace().size(), besideBefore = beside.size();
        const Unit unit = next(m_wallLimit);
        if (unit == Unit::Waiting && m_gateway) return m_pacer.waited(), advanceTo(m_wallLimit);
        if (!goOn(unit)) return;
        if (lab().trace().size() > before || beside.size() > besideBefore) m_pacer.fired(isAllNoise(lab().trace(), before) && isAllNoise(beside, besideBefore));
        if (isWatched() && endsStep(StepSize::Milestone, lab().trace(), before, lab().trace().size())) {
            m_readUntilUs = m_clock.nsecsElapsed() / 1000 + (m_restUs > 0 ? m_restUs : kMilestoneUs);
            return;
        }
        if ((++sinceLook & 15) == 0 && work.nsecsElapsed() / 1000 > kWorkUs) return;
    }
    // Between two units the clock glides towards the next one, so that packets are seen to travel.
    const SimTime due = both ? both->freeUntil() : player().freeUntil();
    if (due == kNever) return;
    const SimTime now = lab().world().now();
    const double left = 1 - m_pacer.way();
    const double share = left <= 0 ? 0 : std::min(1.0, (m_pacer.pacing().rate * 0.016) / (left + m_pacer.pacing().rate * 0.016));
    const auto glide = static_cast<std::int64_t>(static_cast<double>(due.us - now.us) * share);
    if (glide > 0 && now.us + glide < due.us) advanceTo(std::min(now + usec(glide), m_wallLimit));
}

bool LabHost::goOn(Unit unit) {
    switch (unit) {
        case Unit::Input:
        case Unit::Statement: return true;
        case Unit::Say:
            if (player().atEnd() && !player().isReplaying() && !m_branches.both()) return goOn(Unit::Ended);
            if (const std::optional<Asking> at = asking(); m_stopAtText || (at && at->stage == Asking::Stage::Revealed)) return goOn(Unit::Ask);
            if (!m_playing || !m_readingPauses) return true;
            m_readUntilUs = m_clock.nsecsElapsed() / 1000 + std::max(readingTimeUs(lab().trace()), m_branches.both() ? readingTimeUs(m_branches.run(m_branches.besideId()).lab.trace()) : 0);
            return false;
        case Unit::Ask: stopPlaying(); return false;
        case Unit::Quiet: notice(Notice::Kind::Stopped, say::onlyPings); return false;
        case Unit::GoalReached:
        case Unit::Ended:
            if (unit == Unit::Ended && m_branches.shownId() == BranchInfo::kLesson) notice(Notice::Kind::LessonEnded, {});
            if (unit == Unit::Ended || m_stopAtGoal) stopPlaying();
            m_stopAtGoal = false;
            return m_playing;
        case Unit::Waiting: return true;
        case Unit::Interrupted:
            stopPlaying();
            if (lab().isFull())
                notice(Notice::Kind::Stopped, script::fullText(lab()));
            return false;
        case Unit::Idle:
            if (m_playing) notice(Notice::Kind::Stopped, say::nothingIsPending);
            stopPlaying();
            return false;
        case Unit::Failed:
            stopPlaying();
            m_stopAtGoal = false;
            notice(Notice::Kind::Stopped, player().problem());
            return false;
    }
    return true;
}

Progress LabHost::progressOf(int branch) {
    const ScriptPlayer& its = m_branches.run(branch).player;
    Progress p;
    p.playing = m_playing;
    p.broken = m_broken;
    const auto& statements = its.script().statements;
    p.beat = its.saysDone();
    p.beats = its.says();
    p.title = its.script().title;
    if (m_stopAtGoal && its.hasGoal()) p.goal = m_goal;
    if (!its.atEnd() && its.beat() < statements.size()) p.nextBeat = statements[its.beat()].source;
    if (m_gateway) p.gateway = m_gateway->state(), p.gateway->isInPast = player().isReplaying();
    p.asking = m_branches.askingOf(branch);
    p.branches = m_branches.infos();
    p.branch = *std::ranges::find(p.branches, branch, &BranchInfo::id);
    p.asks = its.atQuestion() && (p.branch.tells || !m_branches.both());
    const int other = branch == m_branches.shownId() ? m_branches.besideId() : m_branches.shownId();
    if (const LockStep* both = m_branches.both()) p.comparison = {other, m_alignment, m_branches.parting(), both->meeting()};
    return p;
}

Batch LabHost::batchOf(int branch, std::uint64_t run, Captioner& captioner) {
    PlayedRun& its = m_branches.run(branch);
    Batch batch;
    batch.run = run;
    batch.first = its.lab.takeFirstChanged();
    batch.trace = its.lab.trace();
    auto view = std::make_shared<ClusterView>(its.lab.view());
    view->playing = m_playing;
    view->run += run << 32U;   // each document is a run of its own, and so is what follows a change in the past
    batch.view = std::move(view);
    for (Phrase& note : its.player.takeNotes()) notice(Notice::Kind::OtherWay, std::move(note));
    batch.progress = progressOf(branch);
    const bool lessonSpeaks = its.player.tells() && batch.progress.beat < batch.progress.beats && !m_branches.both();
    if (!lessonSpeaks) batch.progress.caption = captioner.update(its.lab, *batch.view, m_playing, m_lastHandOverUs);
    batch.answered = m_answered;
    return batch;
}

void LabHost::handOver() {
    m_changed = false;
    m_lastHandOverUs = m_clock.nsecsElapsed() / 1000;
    if (m_branches.empty()) return;
    Batch batch = batchOf(m_branches.shownId(), m_run, m_captioner);
    if (std::exchange(m_whole, false)) batch.first = 0;
    addBeside(batch);
    batch.samples = std::exchange(m_samples, {});
    batch.notices = std::exchange(m_notices, {});
    batch.answers = std::exchange(m_answers, {});
    if (batch.progress.asking && batch.progress.asking->stage == Asking::Stage::Revealed) QTimer::singleShot(0, this, &LabHost::seekTrials);
    if (m_slot.put(std::move(batch))) emit batchReady();
    writeJournal(false);
}

}  // namespace zab

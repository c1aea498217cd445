// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/host/lab_host.h"

#include "engine/base/phrases.h"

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
constexpr int kDropMs = 1000;
constexpr std::int64_t kShowEveryUs = 100000;    ///< a request that takes long shows how far it is

std::int64_t readingTimeUs(const Trace& trace) {
    for (EventId id = trace.size() - 1; id >= trace.firstKept() && id >= trace.size() - 3; --id) {
        const Event& e = trace.at(id);
        if (e.kind == EventKind::Say) return std::clamp<std::int64_t>(900000 + 45000 * static_cast<std::int64_t>(trace.text(e.text).size()), 0, 7000000);
    }
    return 0;
}

/// Timers and pings, from that event on.
bool isAllNoise(const Trace& trace, EventId first) {
    for (EventId id = first; id < trace.size(); ++id)
        if (!isNoise(trace.at(id))) return false;
    return true;
}

}  // namespace

LabHost::LabHost(BatchSlot& slot) : m_slot(slot), m_timer(new QTimer(this)) {
    m_timer->setTimerType(Qt::PreciseTimer);
    m_timer->setInterval(kSlice);
    connect(m_timer, &QTimer::timeout, this, &LabHost::slice);
    m_clock.start();
}

LabHost::~LabHost() = default;

void LabHost::handle(const EngineRequest& request, std::uint64_t number) {
    m_request = number;
    try {
        const bool opens = std::holds_alternative<OpenScript>(request) || std::holds_alternative<StartOver>(request) ||
                           std::holds_alternative<OpenBeside>(request) || std::holds_alternative<ShowBranch>(request);
        const bool writes = std::holds_alternative<WriteDocument>(request);
        if (opens || (!m_branches.empty() && (!m_broken || writes))) std::visit([this](const auto& r) { carryOutRequest(r); }, request);
    } catch (const std::exception& e) {
        broken(e.what());
    }
    m_changed = true;
    m_answered = number;
    handOver();
}

bool LabHost::interrupted() {
    if (m_cancelled.load(std::memory_order_relaxed) >= m_request || lab().isFull()) return true;
    if ((++m_looks & 63) == 0 && m_clock.nsecsElapsed() / 1000 - m_lastHandOverUs > kShowEveryUs && m_slot.empty()) handOver();
    return false;
}

void LabHost::carryOutRequest(const OpenScript& r) {
    m_branches.open(r.script);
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
    m_run = run;
    m_notices.clear();
    QTimer::singleShot(kDropMs, this, giveBackMemory);   // by then the window has dropped the old run as well
    m_network = std::make_unique<LoopbackNetwork>(lab().scenario().ensemble.serverCount());
    attach();
}

/// A branch is born without a host.
void LabHost::attach() {
    player().setInterrupt([this] { return interrupted(); });
    lab().setCarrier([this](World& world, Trace& trace) { m_network->carryNext(world, trace); });
}

void LabHost::carryOutRequest(const Execute& r) {
    Phrase problem = m_branches.execute(r.command);
    attach();
    m_readUntilUs = 0;
    if (problem.empty()) notice(Notice::Kind::Done, formatCommand(r.command));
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
    notice(Notice::Kind::Outcome, outcome.empty() ? Phrase(r.statement.source) : std::move(outcome));
}

void LabHost::carryOutRequest(const StepForwardBy& r) {
    stopPlaying();
    goOn(player().stepForward(r.size));
}

void LabHost::carryOutRequest(const StepBackBy& r) {
    stopPlaying();
    player().stepBack(r.size);
}

void LabHost::carryOutRequest(const PlayScript&) {
    stopPlaying();
    if (!player().play()) goOn(Unit::Failed);
}

void LabHost::carryOutRequest(const NextBeat& r) {
    stopPlaying();
    goOn(r.asStep && player().atQuestion() ? player().stepForward(StepSize::Milestone) : player().nextBeat());
}

void LabHost::carryOutRequest(const PreviousBeat&) {
    stopPlaying();
    player().previousBeat();
}

void LabHost::seek(std::int64_t step) {
    stopPlaying();
    player().seek(step);
}

void LabHost::carryOutRequest(const SeekTo& r) { seek(r.step); }

void LabHost::carryOutRequest(const SeekToEvent& r) { seek(lab().stepOf(r.event)); }

void LabHost::carryOutRequest(const ToViolation& r) {
    stopPlaying();
    const Unit unit = player().toViolation(r.wanted);
    if (unit == Unit::Ended) notice(Notice::Kind::Stopped, say::noViolationAhead);
    else goOn(unit);
}

void LabHost::carryOutRequest(const Play&) {
    startPlaying();
    if (player().isPreparing()) goOn(player().nextBeat());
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
    m_readingPauses = r.readingPauses;
}

void LabHost::carryOutRequest(const WriteDocument&) {
    notice(Notice::Kind::Document, player().document());
}

void LabHost::startPlaying() {
    if (m_broken || m_playing) return;
    m_playing = true;
    m_pacer.restart();
    m_readUntilUs = 0;
    m_lastSliceUs = m_clock.nsecsElapsed() / 1000;
    m_timer->start();
}

void LabHost::stopPlaying() {
    m_playing = false;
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
        m_changed = true;
    }
    // A window that has not taken the last batch yet gets no newer one: making it would only cost time.
    if (m_changed && (m_slot.empty() || !m_playing)) handOver();
}

void LabHost::playFor(std::int64_t wallUs) {
    m_pacer.pass(wallUs);
    if (lab().isFull()) {
        goOn(Unit::Interrupted);
        return;
    }
    const Pacing& pacing = m_pacer.pacing();
    if (pacing.mode == Pacing::Mode::VirtualTime && !pacing.unlimited) playVirtualTime();
    else playEvents();
}

void LabHost::playVirtualTime() {
    QElapsedTimer work;
    work.start();
    const std::int64_t allowed = m_pacer.takeVirtual();
    const SimTime target = lab().world().now() + usec(allowed);
    for (;;) {
        const Unit unit = player().next(target);
        if (unit == Unit::Waiting || unit == Unit::Idle) {
            if (unit == Unit::Idle) goOn(unit);
            else if (lab().world().now() < target) lab().advanceTo(target);
            return;
        }
        if (!goOn(unit)) return;
        if (work.nsecsElapsed() / 1000 > kWorkUs) break;  // too slow for this speed: the rest is not made up for
    }
}

/// A lesson is played so slowly that a class follows it.
bool LabHost::isWatched() const {
    const Pacing& pacing = m_pacer.pacing();
    return m_readingPauses && !pacing.unlimited && pacing.rate <= kWatchedRate && m_branches.isInLesson();
}

void LabHost::playEvents() {
    QElapsedTimer work;
    work.start();
    int sinceLook = 0;
    while (m_pacer.mayFire()) {
        const EventId before = lab().trace().size();
        const Unit unit = player().next();
        if (!goOn(unit)) return;
        if (lab().trace().size() > before) m_pacer.fired(isAllNoise(lab().trace(), before));
        if (isWatched() && endsStep(StepSize::Milestone, lab().trace(), before, lab().trace().size())) {
            m_readUntilUs = m_clock.nsecsElapsed() / 1000 + kMilestoneUs;
            return;
        }
        if ((++sinceLook & 15) == 0 && work.nsecsElapsed() / 1000 > kWorkUs) return;
    }
    // Between two units the clock glides towards the next one, so that packets are seen to travel.
    const SimTime due = player().freeUntil();
    if (due == kNever) return;
    const SimTime now = lab().world().now();
    const double left = 1 - m_pacer.way();
    const double share = left <= 0 ? 0 : std::min(1.0, (m_pacer.pacing().rate * 0.016) / (left + m_pacer.pacing().rate * 0.016));
    const auto glide = static_cast<std::int64_t>(static_cast<double>(due.us - now.us) * share);
    if (glide > 0 && now.us + glide < due.us) lab().advanceTo(now + usec(glide));
}

bool LabHost::goOn(Unit unit) {
    switch (unit) {
        case Unit::Input:
        case Unit::Statement: return true;
        case Unit::Say:
            if (player().atEnd() && !player().isReplaying()) return goOn(Unit::Ended);
            if (!m_playing || !m_readingPauses) return true;
            m_readUntilUs = m_clock.nsecsElapsed() / 1000 + readingTimeUs(lab().trace());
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

Progress LabHost::progress() const {
    Progress p;
    p.playing = m_playing;
    p.broken = m_broken;
    if (m_branches.empty()) return p;
    const auto& statements = player().script().statements;
    p.beat = player().saysDone();
    p.beats = player().says();
    p.title = player().script().title;
    if (m_stopAtGoal && player().hasGoal()) p.goal = m_goal;
    if (!player().atEnd() && player().beat() < statements.size()) p.nextBeat = statements[player().beat()].source;
    p.asks = player().atQuestion();
    p.branches = m_branches.infos();
    p.branch = *std::find_if(p.branches.begin(), p.branches.end(), [this](const BranchInfo& b) { return b.id == m_branches.shownId(); });
    return p;
}

void LabHost::handOver() {
    m_changed = false;
    m_lastHandOverUs = m_clock.nsecsElapsed() / 1000;
    if (m_branches.empty()) return;
    Batch batch;
    batch.run = m_run;
    batch.first = lab().takeFirstChanged();
    if (std::exchange(m_whole, false)) batch.first = 0;
    batch.trace = lab().trace();
    auto view = std::make_shared<ClusterView>(lab().view());
    view->playing = m_playing;
    view->run += m_run << 32U;   // each document is a run of its own, and so is what follows a change in the past
    batch.view = std::move(view);
    for (Phrase& note : player().takeNotes()) notice(Notice::Kind::OtherWay, std::move(note));
    batch.notices = std::exchange(m_notices, {});
    batch.progress = progress();
    const bool lessonSpeaks = m_branches.isInLesson() && batch.progress.beat < batch.progress.beats;
    if (!lessonSpeaks) batch.progress.caption = m_captioner.update(lab(), *batch.view, m_playing, m_lastHandOverUs);
    batch.answered = m_answered;
    if (m_slot.put(std::move(batch))) emit batchReady();
}

}  // namespace zab

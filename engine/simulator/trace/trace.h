// SPDX-License-Identifier: GPL-3.0-or-later
// The append-only record of a run. A cache: it can be computed again from the document.
#pragma once

#include "engine/core/base/digest.h"
#include "engine/core/base/event.h"
#include "engine/core/base/my_ids.h"
#include "engine/core/base/persistent_map.h"
#include "engine/core/base/shared_log.h"
#include "engine/simulator/trace/action_mark.h"
#include "engine/simulator/trace/event_chunk.h"

#include <algorithm>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace zab {

struct CallRecord;
struct Command;
struct ReadRecord;
struct Verdict;

/// Where a run begins for its user: at the caption that ends the history of a starting state, or else with its first event.
struct RunBeginning {
    EventId event = 0;
    std::int64_t step = 0;   ///< That caption is shown after this step.
    SimTime time = {};
    bool followsHistory() const { return step > 0; }
    bool hides(EventId id) const { return id != kNoEvent && id < event; }
};

/// A value: a copy shares all events and texts, for a few pointers. Copies may be read and go on in different threads.
class Trace {
public:
    /// keep = false: count and digest, and only the newest events can be read (benchmarks, hunts), see firstKept().
    explicit Trace(bool keep = true, MyIds myIds = {});

    /// Gives the event its id. O(1). After moveTo() the same events come again, and are only counted.
    EventId append(const Event& e) { return append(e, e.time, e.cause); }
    /// The same with this time and cause in place of the event's own.
    EventId append(const Event& e, SimTime time, EventId cause);
    std::int32_t addText(std::string_view text);   ///< index for Event::text; equal texts share one index
    /// Keeps the command that this text spells, for as long as the text. It is no part of the digest.
    void addCommand(std::int32_t text, std::shared_ptr<const Command> command) { m_commands.insertOrAssign(text, std::move(command)); }
    /// What a Command event carried out; nullptr for other events, and for a command that was given without its line.
    const Command* command(const Event& e) const;
    EventId size() const { return m_size; }
    bool keeps() const { return m_keep; }
    /// The oldest event that at() can still give: 0 unless there are more than are to be kept.
    EventId firstKept() const { return static_cast<EventId>(m_events.first()); }
    /// No caption, reason, story, result or export may tell of anything earlier, and no key leads there.
    const RunBeginning& beginning() const { return m_beginning; }
    /// Only the first caption of a run can end a history, so this does nothing for a later one.
    void markBeginning(const RunBeginning& beginning);
    /// The oldest event that is kept, and may be shown to the user.
    EventId firstShown() const { return std::max(firstKept(), m_beginning.event); }
    /// Events up to this one are known, those that were undone included.
    EventId known() const { return static_cast<EventId>(m_events.end()); }
    bool has(EventId id) const { return id >= firstKept() && id < m_size; }
    const Event& at(EventId id) const { return m_events[static_cast<std::size_t>(id)]; }
    /// An event that has happened and is kept, or is a moment that matters; else nullptr. O(log moments).
    const Event* find(EventId id) const;
    const std::string& text(std::int32_t index) const;   ///< "" for -1
    std::int32_t textCount() const { return static_cast<std::int32_t>(m_texts.end()); }
    std::uint64_t digest() const { return m_digest.value(); }
    Digest digestState() const { return m_digest; }

    /// The events were seen in a real ensemble, and time 0 was `zero` ms after 1970. See engine/real_ensemble/observed.
    void markAsObserved(std::int64_t zero) { m_observedSince = zero; }
    std::optional<std::int64_t> observedSince() const { return m_observedSince; }
    /// Events hold ranks; texts name servers by these ids.
    const MyIds& myIds() const { return m_myIds; }
    void countServers(int servers) { m_myIds = m_myIds.counted(servers); }   ///< the run has grown, or has gone back

    /// From now on nothing is appended, and texts have no index.
    void mute() { m_isMute = true; }
    /// From now on at least the newest `events` are kept, and not many more.
    void keepNewest(EventId events) { m_most = static_cast<std::size_t>(events); }
    /// To where there are `size` events; `digest` is the digest there (kept in checkpoints). What stands behind comes again, or goes with forgetUndone().
    void moveTo(EventId size, Digest digest);
    /// Events from `first` on are those of another future.
    void forgetUndone(EventId first);
    /// The chain of causes that ends at `id`, oldest first.
    std::vector<EventId> causes(EventId id) const;
    /// What the event has led to directly, oldest first, at most `most`. O(size / 4096), as the next one.
    std::vector<EventId> effects(EventId id, std::size_t most) const;
    /// The newest event before `before` that happened at that actor; kNoEvent if none is kept.
    EventId lastOf(ActorId actor, EventId before) const;
    /// What newest() looks for. No actor means any, and no kinds mean any event from firstKept() on.
    struct Search {
        std::vector<EventKind> kinds = {};
        ActorId actor = {};
        EventId before = INT64_MAX, from = 0;
    };
    /// The newest such event that `fits` accepts; nullptr if none is kept. It skips the chunks that have no candidate.
    const Event* newest(const Search& search, const std::function<bool(const Event&)>& fits = {}) const;
    /// The moments that matter, oldest first: commands, sentences, faults, leaders, violations. They are never forgotten.
    const SharedLog<Event, 8>& moments() const { return m_moments; }
    /// The newest moment of that kind before `before`; nullptr if there is none.
    const Event* lastMoment(EventKind kind, EventId before) const;
    /// When the decisive event of a violation happened, also where it has left memory.
    SimTime timeOfViolation(EventId decisive) const;
    /// Verdicts are derived from the run. They are no events and no part of the digest, and are never forgotten.
    void addVerdict(Verdict verdict);
    /// The newest verdict whose event is before `before`; nullptr if there is none. O(log verdicts).
    const Verdict* lastVerdict(EventId before) const;
    /// The verdict that was reached with this event, which is the last of its input; else nullptr.
    const Verdict* verdictAt(EventId id) const;
    /// Like the moments, these two include what was undone and may come again.
    const SharedLog<std::shared_ptr<const Verdict>, 6>& verdicts() const { return m_verdicts; }
    const SharedLog<ActionMark, 8>& actions() const { return m_actions; }
    void addAction(const ActionMark& action);
    std::size_t actionsBefore(EventId id) const;
    /// None for an event that is no action, and where steps are not tracked. O(log actions).
    CommandRole roleOf(EventId id) const;
    /// What a read returned is kept beside its events, and is no part of the digest.
    void addRead(ReadRecord read);
    /// Returns the record that was added for this event, or nullptr.
    const ReadRecord* readAt(EventId id) const;
    /// Requests, replies and commits in full are kept beside their events too. They include what was undone.
    void addCall(CallRecord record);
    const SharedLog<std::shared_ptr<const CallRecord>, 6>& calls() const { return m_calls; }
    /// The number of the first record at or after that event. O(log records).
    std::size_t callsBefore(EventId id) const;
    /// Forgets the verdicts, actions and key moments from that event on.
    void forgetDerived(EventId first);
    /// StepTracker marks the event with which a step begins. Like a verdict, that is no part of the digest.
    void markKeyMoment(EventId id);
    bool isKeyMoment(EventId id) const;

private:
    std::size_t verdictsBefore(EventId id) const;
    std::size_t keyMomentsBefore(EventId id) const;
    std::size_t momentsBefore(EventId id) const;
    void addMoment(const Event& e);
    bool comesAgain(const Event& event, EventId id, SimTime time, EventId cause);
    /// All events of the chunk that begins there are written, for good.
    bool isFull(EventId first) const { return static_cast<std::size_t>(first) + EventChunk::kSize <= m_events.end(); }

    struct Text {
        std::string text;
        std::uint64_t digest = 0;   ///< the trace's digest must not depend on the order of texts
    };
    bool m_keep, m_isMute = false;
    std::size_t m_most;
    std::optional<std::int64_t> m_observedSince;
    EventId m_size = 0;
    RunBeginning m_beginning;
    Digest m_digest;
    SharedLog<Event, EventChunk::kBits, EventChunk> m_events;   ///< also those that were undone, and may come again
    SharedLog<Event, 8> m_moments;                              ///< these, too
    SharedLog<std::shared_ptr<const Verdict>, 6> m_verdicts;    ///< and these
    SharedLog<EventId, 10> m_keyMoments;                        ///< and these
    SharedLog<ActionMark, 8> m_actions;                         ///< and these
    SharedLog<std::shared_ptr<const ReadRecord>, 6> m_reads;    ///< and these
    SharedLog<std::shared_ptr<const CallRecord>, 6> m_calls;    ///< and these
    SharedLog<Text, 8> m_texts;
    PersistentMap<std::uint64_t, std::int32_t> m_textIndex;   ///< by digest
    PersistentMap<std::int32_t, std::shared_ptr<const Command>> m_commands;   ///< by the index of their text
    std::int32_t m_lastText = -1;
    MyIds m_myIds;
};

/// One JSON object for one event, without line end: {"id":…,"cause":…,"t":…,"kind":…,…}; documented in docs/file-formats.md.
std::string toJson(const Event& e, const Trace& trace);

}  // namespace zab

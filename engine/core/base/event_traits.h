// SPDX-License-Identifier: GPL-3.0-or-later
// Whether an event matters, and to whom: one row for each kind, one column or tag for each question.
// Small steps end where the tag Noise says, and saved runs count them: keep it as it is.
#pragma once

#include "engine/core/base/event.h"

namespace zab {

namespace trait {

enum Tag : std::uint32_t {
    Noise = 1U << 0U,        ///< faint in lists, and no step ends at it
    Kept = 1U << 1U,         ///< rare, and never forgotten in a run of hours
    Outcome = 1U << 3U,      ///< a key moment that no shortening leaves out
    Refusal = 1U << 4U,      ///< a key moment that weighs as much as an error
    PerClient = 1U << 5U,    ///< a key moment at each client, where a step ends only at the first
    Lookup = 1U << 6U,       ///< a key moment if the last such lookup went differently
    Fault = 1U << 7U,        ///< counted in the summary of a run
    Answer = 1U << 8U,       ///< printed in the console
    Note = 1U << 9U,         ///< a note in a sequence diagram
    Status = 1U << 10U,      ///< a mere change of status, which explains no later event
    OfWrite = 1U << 11U,     ///< its first operand is the zxid of one write
    PathFirst = 1U << 12U,   ///< its text is a path, then a space and other words
    OnAxis = 1U << 13U,      ///< marked on the axis of two compared branches
    OnLane = 1U << 14U,      ///< marked on a lane of the timeline
    OnScrubber = 1U << 15U,  ///< marked on the scrubber
    OnRuler = 1U << 16U,     ///< flagged above the lanes of the timeline
};

/// The importance of most kinds. A rule raises it, see importance().
constexpr int kOrdinary = 30;

struct Row {
    EventKind kind{};
    int importance = kOrdinary;  ///< the most important event of an instant is shown; 0 is never chosen
    int tags = 0;
    const char* icon = "";
    int meeting = 0;  ///< above 0: two compared runs can be aligned at it; of two equally near, at the lower
};

constexpr auto kKinds = static_cast<std::size_t>(EventKind::Count_);

inline constexpr std::array<Row, kKinds> kRows{{
    {EventKind::Command, 35, Kept | OnScrubber},
    {EventKind::Say, 0, Kept | OnRuler, "lesson"},
    {EventKind::Violation, 100, Kept | Outcome | OnAxis | OnScrubber | OnRuler, "warning", 7},
    {EventKind::Demanded, kOrdinary, Kept},
    {EventKind::ServerStarted, 62, Kept | OnAxis, "restart"},
    {EventKind::ServerRefused, 85, Kept | Outcome | Fault | OnLane, "crash"},
    {EventKind::ServerCrashed, 85, Kept | Fault | OnAxis | OnLane | OnScrubber, "crash", 3},
    {EventKind::ServerExited, 85, Kept | Outcome | Fault | OnAxis | OnLane | OnScrubber, "crash"},
    {EventKind::ServerFrozen, 62, Kept | Fault | OnAxis | OnLane, "freeze"},
    {EventKind::ServerThawed, 62, Kept | OnAxis, "thaw"},
    {EventKind::PacketSent},
    {EventKind::PacketDelivered, 40},
    {EventKind::PacketLost, 40},
    {EventKind::PacketRetransmitted},
    {EventKind::ConnectionOpened},
    {EventKind::ConnectionRefused},
    {EventKind::ConnectionClosed},
    {EventKind::LinkCut, 62, Kept | Fault | OnAxis | OnLane | OnScrubber, "scissors"},
    {EventKind::LinkHealed, 62, Kept | OnAxis | OnLane, "heal"},
    {EventKind::TimerFired, kOrdinary, Noise},
    {EventKind::LogAppended, kOrdinary, OfWrite},
    {EventKind::FsyncStarted},
    {EventKind::FsyncDone, 50},
    {EventKind::SnapshotStarted},
    {EventKind::SnapshotTaken},
    {EventKind::SnapshotLoaded},
    {EventKind::LogTruncated, 75},
    {EventKind::AcceptedEpochWritten, 50},
    {EventKind::CurrentEpochWritten, 50},
    {EventKind::TxnReplayed, kOrdinary, OfWrite},
    {EventKind::StateChanged, 60, Status},
    {EventKind::RoundStarted},
    {EventKind::RoundJumped, 65},
    {EventKind::VoteChanged, 65},
    {EventKind::VoteRecorded},
    {EventKind::VoteTallied},
    {EventKind::LeaderElected, 80},
    {EventKind::PhaseChanged, 60, Status},
    {EventKind::EpochDecided, 75},
    {EventKind::EpochAcked},
    {EventKind::SyncPlanned, 75},
    {EventKind::NewLeaderAccepted},
    {EventKind::LeaderEstablished, 90, Kept | Outcome | Note | OnScrubber | OnRuler, "", 1},
    {EventKind::ServerServing, 70, Status},
    {EventKind::ProposalMade, 58, OfWrite},
    {EventKind::AckCounted, 58, OfWrite},
    {EventKind::Committed, 75, Note | OfWrite, "", 2},
    {EventKind::TxnApplied, 50, OfWrite},
    {EventKind::QuorumLost, 85, Kept | Outcome | Note | OnScrubber, "", 4},
    {EventKind::SessionOpened},
    {EventKind::SessionClosed},
    {EventKind::SessionExpired, 80, Refusal | Note, "", 5},
    {EventKind::RequestReceived},
    {EventKind::RequestForwarded},
    {EventKind::ReplySent},
    {EventKind::WatchFired},
    {EventKind::WatchSet},
    {EventKind::ClientConnecting},
    {EventKind::ClientConnected, 71, PerClient | Answer},
    {EventKind::ClientRefused, 70, Answer},
    {EventKind::ClientDisconnected, 71, PerClient},
    {EventKind::ClientRequest},
    {EventKind::ClientReply, 70, Answer},
    {EventKind::ClientWatchEvent, 70, PerClient | Answer},
    {EventKind::ClientEventQueued, kOrdinary, PathFirst},
    {EventKind::CallbackStarted, kOrdinary, PathFirst},
    {EventKind::CallbackEnded, kOrdinary, PathFirst},
    {EventKind::ClientReplyQueued},
    {EventKind::ReplyCallbackStarted},
    {EventKind::ReplyCallbackEnded},
    {EventKind::ClientSessionExpired, kOrdinary, PerClient | Answer},
    {EventKind::ClientFrozen, 62, Fault | OnAxis | OnLane, "freeze"},
    {EventKind::ClientThawed, 62, OnAxis, "thaw"},
    {EventKind::RecipeAsked},
    {EventKind::RecipeCreated},
    {EventKind::RecipeWaits, 72, PerClient},
    {EventKind::RecipeAcquired, 80, PerClient, "", 6},
    {EventKind::RecipeUnsure, 72, PerClient},
    {EventKind::RecipeReleased, 80},
    {EventKind::RecipeLost, 80, PerClient},
    {EventKind::RecipeEnded, 72},
    {EventKind::RecipeLearned, 72, PerClient},
    {EventKind::ResourceRequested},
    {EventKind::ResourceAnswered, 80, PerClient},
    {EventKind::Decided, 55},
    {EventKind::Ignored, 55},
    {EventKind::ClientStands},
    {EventKind::ServiceProvided, kOrdinary, PathFirst},
    {EventKind::ServiceEnded, kOrdinary, PathFirst},
    {EventKind::LookupStarted, kOrdinary, Lookup},
    {EventKind::LookupAnswered, kOrdinary, Lookup | PathFirst},
    {EventKind::LookupRefused, kOrdinary, Lookup},
    {EventKind::LookupJudged, kOrdinary, Lookup},
    {EventKind::InstanceCalled},
    {EventKind::LookupDone, kOrdinary, Lookup},
    {EventKind::DiskWiped, kOrdinary, Fault},
    {EventKind::DiskCopied},
    {EventKind::DiskRestored},
    {EventKind::DiskFull, kOrdinary, Fault},
    {EventKind::DiskFreed},
    {EventKind::ZooCfgChanged},
    {EventKind::ClientCut, 62, Fault | OnAxis | OnLane, "scissors"},
    {EventKind::ClientHealed, 62, OnAxis | OnLane, "heal"},
    {EventKind::Ask, 0, Kept | OnRuler, "lesson"},
    {EventKind::FaultInjected, 95, Kept | Fault | Outcome | Note | OnAxis | OnLane | OnScrubber, "scissors"},
    {EventKind::ClientClaims, 70, Note | OnLane, "key"},
    {EventKind::ClientYields, 50, Note},
}};

consteval bool rowsFollowKinds() {
    for (std::size_t i = 0; i < kRows.size(); ++i)
        if (kRows[i].kind != static_cast<EventKind>(i)) return false;
    return true;
}
static_assert(rowsFollowKinds(), "each EventKind has one row, in order");

}  // namespace trait

constexpr const trait::Row& traitsOf(EventKind kind) { return trait::kRows[static_cast<std::size_t>(kind)]; }
constexpr bool hasTrait(EventKind kind, trait::Tag tag) { return (traitsOf(kind).tags & tag) != 0; }

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
// Whether an event matters, and to whom: one row for each kind, one column or tag for each question.
// Small steps end where the tag Noise says, and saved runs count them: keep it as it is.
#pragma once

#include "engine/core/base/event.h"

namespace zab {

/// Where an event is news, which makes it a milestone.
enum class News : std::uint8_t {
    Never,
    Once,       ///< at whoever comes to it first
    OnceEach,   ///< once at each server or client
    OfAWrite,   ///< once, unless the write is only a part of connecting or of a recipe
    OfAnswers,  ///< once for each client and operation, unless a recipe has made the call
    Always,     ///< and all others are news again behind it
};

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
    int importance = kOrdinary;  ///< the highest of one instant is told; 0: never as an event
    News news = News::Never;     ///< at most: isMilestone() also looks at the operands of three kinds
    int tags = 0;
    const char* icon = "";
    int meeting = 0;  ///< above 0: two compared runs can be aligned at it; of two equally near, at the lower
};

constexpr auto kKinds = static_cast<std::size_t>(EventKind::Count_);

inline constexpr std::array<Row, kKinds> kRows{{
    {EventKind::Command, 35, News::Always, Kept | OnScrubber},
    {EventKind::Say, 0, News::Never, Kept | OnRuler, "lesson"},
    {EventKind::Violation, 100, News::Once, Kept | Outcome | OnAxis | OnScrubber | OnRuler, "warning", 7},
    {EventKind::Demanded, kOrdinary, News::Never, Kept},
    {EventKind::ServerStarted, 62, News::Never, Kept | OnAxis, "restart"},
    {EventKind::ServerRefused, 85, News::OnceEach, Kept | Outcome | Fault | OnLane, "crash"},
    {EventKind::ServerCrashed, 85, News::Never, Kept | Fault | OnAxis | OnLane | OnScrubber, "crash", 3},
    {EventKind::ServerExited, 85, News::OnceEach, Kept | Outcome | Fault | OnAxis | OnLane | OnScrubber, "crash"},
    {EventKind::ServerFrozen, 62, News::Never, Kept | Fault | OnAxis | OnLane, "freeze"},
    {EventKind::ServerThawed, 62, News::Never, Kept | OnAxis, "thaw"},
    {EventKind::PacketSent},
    {EventKind::PacketDelivered, 40},
    {EventKind::PacketLost, 40},
    {EventKind::PacketRetransmitted},
    {EventKind::ConnectionOpened},
    {EventKind::ConnectionRefused},
    {EventKind::ConnectionClosed},
    {EventKind::LinkCut, 62, News::Never, Kept | Fault | OnAxis | OnLane | OnScrubber, "scissors"},
    {EventKind::LinkHealed, 62, News::Never, Kept | OnAxis | OnLane, "heal"},
    {EventKind::TimerFired, kOrdinary, News::Never, Noise},
    {EventKind::LogAppended, kOrdinary, News::Never, OfWrite},
    {EventKind::FsyncStarted},
    {EventKind::FsyncDone, 50},
    {EventKind::SnapshotStarted},
    {EventKind::SnapshotTaken},
    {EventKind::SnapshotLoaded},
    {EventKind::LogTruncated, 75, News::OnceEach},
    {EventKind::AcceptedEpochWritten, 50},
    {EventKind::CurrentEpochWritten, 50},
    {EventKind::TxnReplayed, kOrdinary, News::Never, OfWrite},
    {EventKind::StateChanged, 60, News::Once, Status},
    {EventKind::RoundStarted},
    {EventKind::RoundJumped, 65, News::Once},
    {EventKind::VoteChanged, 65, News::Once},
    {EventKind::VoteRecorded},
    {EventKind::VoteTallied},
    {EventKind::LeaderElected, 80, News::Once},
    {EventKind::PhaseChanged, 60, News::Never, Status},
    {EventKind::EpochDecided, 75},
    {EventKind::EpochAcked},
    {EventKind::SyncPlanned, 75, News::Once},
    {EventKind::NewLeaderAccepted},
    {EventKind::LeaderEstablished, 90, News::Always, Kept | Outcome | Note | OnScrubber | OnRuler, "", 1},
    {EventKind::ServerServing, 70, News::Never, Status},
    {EventKind::ProposalMade, 58, News::OfAWrite, OfWrite},
    {EventKind::AckCounted, 58, News::Never, OfWrite},
    {EventKind::Committed, 75, News::OfAWrite, Note | OfWrite, "", 2},
    {EventKind::TxnApplied, 50, News::Never, OfWrite},
    {EventKind::QuorumLost, 85, News::Always, Kept | Outcome | Note | OnScrubber, "", 4},
    {EventKind::SessionOpened},
    {EventKind::SessionClosed},
    {EventKind::SessionExpired, 80, News::Always, Refusal | Note, "", 5},
    {EventKind::RequestReceived},
    {EventKind::RequestForwarded},
    {EventKind::ReplySent},
    {EventKind::WatchFired},
    {EventKind::WatchSet},
    {EventKind::ClientConnecting},
    {EventKind::ClientConnected, 71, News::Once, PerClient | Answer},
    {EventKind::ClientRefused, 70, News::Once, Answer},
    {EventKind::ClientDisconnected, 71, News::Once, PerClient},
    {EventKind::ClientRequest, kOrdinary, News::Always},
    {EventKind::ClientReply, 70, News::OfAnswers, Answer},
    {EventKind::ClientWatchEvent, 70, News::Once, PerClient | Answer},
    {EventKind::ClientEventQueued, kOrdinary, News::Never, PathFirst},
    {EventKind::CallbackStarted, kOrdinary, News::Never, PathFirst},
    {EventKind::CallbackEnded, kOrdinary, News::Never, PathFirst},
    {EventKind::ClientReplyQueued},
    {EventKind::ReplyCallbackStarted},
    {EventKind::ReplyCallbackEnded},
    {EventKind::ClientSessionExpired, kOrdinary, News::OnceEach, PerClient | Answer},
    {EventKind::ClientFrozen, 62, News::Never, Fault | OnAxis | OnLane, "freeze"},
    {EventKind::ClientThawed, 62, News::Never, OnAxis, "thaw"},
    {EventKind::RecipeAsked},
    {EventKind::RecipeCreated},
    {EventKind::RecipeWaits, 72, News::Once, PerClient},
    {EventKind::RecipeAcquired, 80, News::OnceEach, PerClient, "", 6},
    {EventKind::RecipeUnsure, 72, News::OnceEach, PerClient},
    {EventKind::RecipeReleased, 80},
    {EventKind::RecipeLost, 80, News::OnceEach, PerClient},
    {EventKind::RecipeEnded, 72},
    {EventKind::RecipeLearned, 72, News::Once, PerClient},
    {EventKind::ResourceRequested},
    {EventKind::ResourceAnswered, 80, News::OnceEach, PerClient},
    {EventKind::Decided, 55},
    {EventKind::Ignored, 55},
    {EventKind::ClientStands},
    {EventKind::ServiceProvided, kOrdinary, News::Never, PathFirst},
    {EventKind::ServiceEnded, kOrdinary, News::Never, PathFirst},
    {EventKind::LookupStarted, kOrdinary, News::Never, Lookup},
    {EventKind::LookupAnswered, kOrdinary, News::Never, Lookup | PathFirst},
    {EventKind::LookupRefused, kOrdinary, News::Never, Lookup},
    {EventKind::LookupJudged, kOrdinary, News::Never, Lookup},
    {EventKind::InstanceCalled},
    {EventKind::LookupDone, kOrdinary, News::Never, Lookup},
    {EventKind::DiskWiped, kOrdinary, News::Never, Fault},
    {EventKind::DiskCopied},
    {EventKind::DiskRestored},
    {EventKind::DiskFull, kOrdinary, News::Never, Fault},
    {EventKind::DiskFreed},
    {EventKind::ZooCfgChanged},
    {EventKind::ClientCut, 62, News::Never, Fault | OnAxis | OnLane, "scissors"},
    {EventKind::ClientHealed, 62, News::Never, OnAxis | OnLane, "heal"},
    {EventKind::Ask, 0, News::Never, Kept | OnRuler, "lesson"},
    {EventKind::FaultInjected, 95, News::Always, Kept | Fault | Outcome | Note | OnAxis | OnLane | OnScrubber,
     "scissors"},
    {EventKind::ClientClaims, 70, News::Always, Note | OnLane, "key"},
    {EventKind::ClientYields, 50, News::Always, Note},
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

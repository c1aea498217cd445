// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/text/kind_texts.h"

#include "engine/core/base/check.h"
#include "ui/words/text/event_text.h"

#include <QCoreApplication>

namespace zab {
namespace {

using K = EventKind;

constexpr KindTexts kTexts[] = {
    {K::Command, QT_TRANSLATE_NOOP("EventKind", "command"), "%T",
     QT_TRANSLATE_NOOP("Narration", "Command: %T")},
    {K::Say, QT_TRANSLATE_NOOP("EventKind", "caption"), "%T", "%T"},
    {K::Violation, QT_TRANSLATE_NOOP("EventKind", "violation"), QT_TRANSLATE_NOOP("Narration", "violated: %T (%V)"),
     QT_TRANSLATE_NOOP("Narration", "The property %T is violated. It requires the following: %V")},
    {K::Demanded, QT_TRANSLATE_NOOP("EventKind", "recovery required"), QT_TRANSLATE_NOOP("Narration", "healed: must recover within %2"),
     QT_TRANSLATE_NOOP("Narration", "A quorum is healthy again. Within %2, its servers must elect a leader, commit a write, and have identical trees.")},

    {K::ServerStarted, QT_TRANSLATE_NOOP("EventKind", "server started"), QT_TRANSLATE_NOOP("Narration", "starts, last zxid %1"),
     QT_TRANSLATE_NOOP("Narration", "%A starts with last zxid %1, acceptedEpoch %2, and currentEpoch %3."),
     QT_TRANSLATE_NOOP("Narration", "%A starts.")},
    {K::ServerRefused, QT_TRANSLATE_NOOP("EventKind", "start refused"), QT_TRANSLATE_NOOP("Narration", "refuses to start"),
     QT_TRANSLATE_NOOP("Narration", "%A refuses to start."),
     QT_TRANSLATE_NOOP("Narration", "%A refuses to start.")},
    {K::ServerCrashed, QT_TRANSLATE_NOOP("EventKind", "server crashed"), QT_TRANSLATE_NOOP("Narration", "crashes (unsynced entries lost: %1)"),
     QT_TRANSLATE_NOOP("Narration", "%A crashes."),
     QT_TRANSLATE_NOOP("Narration", "%A crashes."), {QT_TRANSLATE_NOOP("Narration", "Unsynced log entries lost: %1."), 1}},
    {K::ServerExited, QT_TRANSLATE_NOOP("EventKind", "exited"), QT_TRANSLATE_NOOP("Narration", "process exits"),
     QT_TRANSLATE_NOOP("Narration", "%A's process exits."),
     QT_TRANSLATE_NOOP("Narration", "%A's process exits.")},
    {K::ServerFrozen, QT_TRANSLATE_NOOP("EventKind", "server frozen"), QT_TRANSLATE_NOOP("Narration", "freezes"),
     QT_TRANSLATE_NOOP("Narration", "%A freezes. It stops responding, and nobody is notified.")},
    {K::ServerThawed, QT_TRANSLATE_NOOP("EventKind", "server thawed"), QT_TRANSLATE_NOOP("Narration", "resumes"),
     QT_TRANSLATE_NOOP("Narration", "%A thaws and resumes.")},

    {K::PacketSent, QT_TRANSLATE_NOOP("EventKind", "packet sent"), QT_TRANSLATE_NOOP("Narration", "%M → %P"),
     QT_TRANSLATE_NOOP("Narration", "%A sends %K to %P."),
     QT_TRANSLATE_NOOP("Narration", "%A sends %N to %P.")},
    {K::PacketDelivered, QT_TRANSLATE_NOOP("EventKind", "packet delivered"), QT_TRANSLATE_NOOP("Narration", "%M from %P"),
     QT_TRANSLATE_NOOP("Narration", "%A receives %K from %P."),
     QT_TRANSLATE_NOOP("Narration", "%A receives %N from %P.")},
    {K::PacketLost, QT_TRANSLATE_NOOP("EventKind", "packet lost"), QT_TRANSLATE_NOOP("Narration", "lost: %M → %P"),
     QT_TRANSLATE_NOOP("Narration", "Lost in transit from %A to %P: %K."),
     QT_TRANSLATE_NOOP("Narration", "Lost in transit from %A to %P: %N.")},
    {K::PacketRetransmitted, QT_TRANSLATE_NOOP("EventKind", "packet resent"), QT_TRANSLATE_NOOP("Narration", "resent: %M → %P"),
     QT_TRANSLATE_NOOP("Narration", "%A retransmits %K to %P."),
     QT_TRANSLATE_NOOP("Narration", "%A retransmits %N to %P.")},
    {K::ConnectionOpened, QT_TRANSLATE_NOOP("EventKind", "connection opened"), QT_TRANSLATE_NOOP("Narration", "connects to %P"),
     QT_TRANSLATE_NOOP("Narration", "%A connects to %P."),
     QT_TRANSLATE_NOOP("Narration", "%A connects to %P.")},
    {K::ConnectionRefused, QT_TRANSLATE_NOOP("EventKind", "connection refused"), QT_TRANSLATE_NOOP("Narration", "refuses %P"),
     QT_TRANSLATE_NOOP("Narration", "%A refuses a connection from %P."),
     QT_TRANSLATE_NOOP("Narration", "%A refuses a connection from %P.")},
    {K::ConnectionClosed, QT_TRANSLATE_NOOP("EventKind", "connection closed"), QT_TRANSLATE_NOOP("Narration", "connection to %P closed"),
     QT_TRANSLATE_NOOP("Narration", "%A's connection to %P is closed."),
     QT_TRANSLATE_NOOP("Narration", "%A's connection to %P is closed.")},
    {K::LinkCut, QT_TRANSLATE_NOOP("EventKind", "link cut"), QT_TRANSLATE_NOOP("Narration", "link to %P cut"),
     QT_TRANSLATE_NOOP("Narration", "The link from %A to %P is cut.")},
    {K::LinkHealed, QT_TRANSLATE_NOOP("EventKind", "link healed"), QT_TRANSLATE_NOOP("Narration", "link to %P healed"),
     QT_TRANSLATE_NOOP("Narration", "The link from %A to %P is healed.")},

    {K::TimerFired, QT_TRANSLATE_NOOP("EventKind", "timer"), QT_TRANSLATE_NOOP("Narration", "timer"),
     QT_TRANSLATE_NOOP("Narration", "A timer fires on %A.")},
    {K::LogAppended, QT_TRANSLATE_NOOP("EventKind", "logged"), QT_TRANSLATE_NOOP("Narration", "%1 appended to the log"),
     QT_TRANSLATE_NOOP("Narration", "%A appends %1 to its log. The entry is not on disk yet.")},
    {K::FsyncStarted, QT_TRANSLATE_NOOP("EventKind", "fsync started"), QT_TRANSLATE_NOOP("Narration", "fsync up to %1 begins"),
     QT_TRANSLATE_NOOP("Narration", "%A starts an fsync of its log up to %1.")},
    {K::FsyncDone, QT_TRANSLATE_NOOP("EventKind", "fsync done"), QT_TRANSLATE_NOOP("Narration", "on disk up to %1"),
     QT_TRANSLATE_NOOP("Narration", "%A's log is on disk up to %1.")},
    {K::SnapshotStarted, QT_TRANSLATE_NOOP("EventKind", "snapshot started"), QT_TRANSLATE_NOOP("Narration", "snapshot at %1 begins"),
     QT_TRANSLATE_NOOP("Narration", "%A starts writing snapshot %1 and keeps applying transactions in the meantime.")},
    {K::SnapshotTaken, QT_TRANSLATE_NOOP("EventKind", "snapshot taken"), QT_TRANSLATE_NOOP("Narration", "snapshot %1 written"),
     QT_TRANSLATE_NOOP("Narration", "%A finishes writing snapshot %1."),
     nullptr, {QT_TRANSLATE_NOOP("Narration", "The snapshot includes changes up to %3."), 3, 1}},
    {K::SnapshotLoaded, QT_TRANSLATE_NOOP("EventKind", "snapshot loaded"), QT_TRANSLATE_NOOP("Narration", "snapshot %1 loaded"),
     QT_TRANSLATE_NOOP("Narration", "%A loads snapshot %1."),
     nullptr, {QT_TRANSLATE_NOOP("Narration", "The snapshot includes changes up to %3."), 3, 1}},
    {K::LogTruncated, QT_TRANSLATE_NOOP("EventKind", "log truncated"), QT_TRANSLATE_NOOP("Narration", "log truncated to %1"),
     QT_TRANSLATE_NOOP("Narration", "%A truncates its log to %1."),
     QT_TRANSLATE_NOOP("Narration", "%A truncates its log."), {QT_TRANSLATE_NOOP("Narration", "The log now ends at %2."), 2, 1}},
    {K::AcceptedEpochWritten, QT_TRANSLATE_NOOP("EventKind", "acceptedEpoch written"), "acceptedEpoch = %1",
     QT_TRANSLATE_NOOP("Narration", "%A writes acceptedEpoch %1 to disk, promising not to follow an older epoch.")},
    {K::CurrentEpochWritten, QT_TRANSLATE_NOOP("EventKind", "currentEpoch written"), "currentEpoch = %1",
     QT_TRANSLATE_NOOP("Narration", "%A writes currentEpoch %1 to disk.")},
    {K::TxnReplayed, QT_TRANSLATE_NOOP("EventKind", "transaction replayed"), QT_TRANSLATE_NOOP("Narration", "%1 replayed"),
     QT_TRANSLATE_NOOP("Narration", "%A replays %1 into its tree.")},

    {K::StateChanged, QT_TRANSLATE_NOOP("EventKind", "state changed"), "%1",
     QT_TRANSLATE_NOOP("Narration", "%A is now %1.")},
    {K::RoundStarted, QT_TRANSLATE_NOOP("EventKind", "election round started"), QT_TRANSLATE_NOOP("Narration", "round %1 begins"),
     QT_TRANSLATE_NOOP("Narration", "%A starts election round %1.")},
    {K::RoundJumped, QT_TRANSLATE_NOOP("EventKind", "jumped to a newer round"), QT_TRANSLATE_NOOP("Narration", "jumps from round %2 to %1"),
     QT_TRANSLATE_NOOP("Narration", "%A jumps from round %2 to round %1.")},
    {K::VoteChanged, QT_TRANSLATE_NOOP("EventKind", "vote changed"), QT_TRANSLATE_NOOP("Narration", "now votes for %1 (zxid %2, epoch %3)"),
     QT_TRANSLATE_NOOP("Narration", "%A changes its vote to %1 (zxid %2, epoch %3, round %4)."),
     QT_TRANSLATE_NOOP("Narration", "%A changes its vote.")},
    {K::VoteRecorded, QT_TRANSLATE_NOOP("EventKind", "vote recorded"), QT_TRANSLATE_NOOP("Narration", "%P votes for %1"),
     QT_TRANSLATE_NOOP("Narration", "%A records %P's vote for %1 (zxid %2, round %4). %P is %5."),
     nullptr, {}, QT_TRANSLATE_NOOP("Narration", "%A records its own vote for %1 (zxid %2, round %4).")},
    {K::VoteTallied, QT_TRANSLATE_NOOP("EventKind", "votes counted"), QT_TRANSLATE_NOOP("Narration", "votes for %1: %2 so far, %3 needed"),
     QT_TRANSLATE_NOOP("Narration", "%A counts the votes for %1: %2 so far, %3 needed.")},
    {K::LeaderElected, QT_TRANSLATE_NOOP("EventKind", "leader elected"), QT_TRANSLATE_NOOP("Narration", "%1 is elected"),
     QT_TRANSLATE_NOOP("Narration", "%A concludes that %1 has won the election (zxid %2, epoch %3, round %4).")},

    {K::PhaseChanged, QT_TRANSLATE_NOOP("EventKind", "phase changed"), "%1",
     QT_TRANSLATE_NOOP("Narration", "%A enters the %1 phase.")},
    {K::EpochDecided, QT_TRANSLATE_NOOP("EventKind", "epoch decided"), QT_TRANSLATE_NOOP("Narration", "the new epoch is %1"),
     QT_TRANSLATE_NOOP("Narration", "%A sets the new epoch to %1.")},
    {K::EpochAcked, QT_TRANSLATE_NOOP("EventKind", "epoch acknowledged"), QT_TRANSLATE_NOOP("Narration", "epoch %1 acknowledged by %P"),
     QT_TRANSLATE_NOOP("Narration", "%A counts %P's ACK for epoch %1."),
     nullptr, {}, QT_TRANSLATE_NOOP("Narration", "%A counts its own ACK for epoch %1.")},
    {K::SyncPlanned, QT_TRANSLATE_NOOP("EventKind", "synchronization planned"), QT_TRANSLATE_NOOP("Narration", "%1 for %P (at %3)"),
     QT_TRANSLATE_NOOP("Narration", "%A will use %1 to synchronize %P, whose last zxid is %3."),
     QT_TRANSLATE_NOOP("Narration", "%A decides how to synchronize %P."), {QT_TRANSLATE_NOOP("Narration", "The leader's last zxid is %6."), 6, 3}},
    {K::NewLeaderAccepted, QT_TRANSLATE_NOOP("EventKind", "NEWLEADER accepted"), QT_TRANSLATE_NOOP("Narration", "accepts NEWLEADER for epoch %1"),
     QT_TRANSLATE_NOOP("Narration", "%A accepts %4 as the leader of epoch %1. %A's history ends at %5.")},
    {K::LeaderEstablished, QT_TRANSLATE_NOOP("EventKind", "leader established"), QT_TRANSLATE_NOOP("Narration", "leader of epoch %1"),
     QT_TRANSLATE_NOOP("Narration", "%A is now established as the leader of epoch %1. Its history ends at %2.")},
    {K::ServerServing, QT_TRANSLATE_NOOP("EventKind", "serving clients"), QT_TRANSLATE_NOOP("Narration", "serving clients in epoch %1"),
     QT_TRANSLATE_NOOP("Narration", "%A is up to date and starts serving clients in epoch %1.")},
    {K::ProposalMade, QT_TRANSLATE_NOOP("EventKind", "proposal made"), QT_TRANSLATE_NOOP("Narration", "proposes %1"),
     QT_TRANSLATE_NOOP("Narration", "%A proposes transaction %1.")},
    {K::AckCounted, QT_TRANSLATE_NOOP("EventKind", "ACK counted"), QT_TRANSLATE_NOOP("Narration", "ACK %1 from %P: %2 so far, %3 needed"),
     QT_TRANSLATE_NOOP("Narration", "%A counts %P's ACK for %1: %2 so far, %3 needed."),
     nullptr, {}, QT_TRANSLATE_NOOP("Narration", "%A counts its own ACK for %1: %2 so far, %3 needed.")},
    {K::Committed, QT_TRANSLATE_NOOP("EventKind", "committed"), QT_TRANSLATE_NOOP("Narration", "%1 committed"),
     QT_TRANSLATE_NOOP("Narration", "%A commits %1.")},
    {K::TxnApplied, QT_TRANSLATE_NOOP("EventKind", "transaction applied"), QT_TRANSLATE_NOOP("Narration", "%1 applied"),
     QT_TRANSLATE_NOOP("Narration", "%A applies %1 to its tree.")},
    {K::QuorumLost, QT_TRANSLATE_NOOP("EventKind", "quorum lost"), QT_TRANSLATE_NOOP("Narration", "quorum lost: %2 left, %3 needed"),
     QT_TRANSLATE_NOOP("Narration", "%A loses its quorum (voters: %2 left, %3 needed)."),
     QT_TRANSLATE_NOOP("Narration", "%A loses its quorum.")},

    {K::SessionOpened, QT_TRANSLATE_NOOP("EventKind", "session opened"), QT_TRANSLATE_NOOP("Narration", "session %1 opened"),
     QT_TRANSLATE_NOOP("Narration", "%A is now serving session %1, which has a timeout of %2 ms.")},
    {K::SessionClosed, QT_TRANSLATE_NOOP("EventKind", "session closed"), QT_TRANSLATE_NOOP("Narration", "session %1 closed"),
     QT_TRANSLATE_NOOP("Narration", "%A closes session %1 and deletes the session's ephemeral znodes.")},
    {K::SessionExpired, QT_TRANSLATE_NOOP("EventKind", "session expired"), QT_TRANSLATE_NOOP("Narration", "session %1 expires"),
     QT_TRANSLATE_NOOP("Narration", "%A expires session %1 after %2 ms of silence.")},
    {K::RequestReceived, QT_TRANSLATE_NOOP("EventKind", "request received"), QT_TRANSLATE_NOOP("Narration", "%3 %T from %P"),
     QT_TRANSLATE_NOOP("Narration", "%A starts processing a request from %P: %3 %T."),
     nullptr, {}, QT_TRANSLATE_NOOP("Narration", "%A starts processing a request of its own: %3 %T.")},
    {K::RequestForwarded, QT_TRANSLATE_NOOP("EventKind", "request forwarded"), QT_TRANSLATE_NOOP("Narration", "%3 → leader %P"),
     QT_TRANSLATE_NOOP("Narration", "%A forwards the %3 request to the leader, %P.")},
    {K::ReplySent, QT_TRANSLATE_NOOP("EventKind", "reply sent"), QT_TRANSLATE_NOOP("Narration", "reply to %3: %4"),
     QT_TRANSLATE_NOOP("Narration", "%A replies to %P's %3 request with %4 (zxid %5)."),
     QT_TRANSLATE_NOOP("Narration", "%A replies to %P.")},
    {K::WatchFired, QT_TRANSLATE_NOOP("EventKind", "watch fired"), QT_TRANSLATE_NOOP("Narration", "watch fires: %2 %T"),
     QT_TRANSLATE_NOOP("Narration", "A watch fires on %A and is removed. %P will be notified of %W.")},
    {K::WatchSet, QT_TRANSLATE_NOOP("EventKind", "watch set"), QT_TRANSLATE_NOOP("Narration", "watch on %T"),
     QT_TRANSLATE_NOOP("Narration", "%A sets a watch on %T for session %1.")},
    {K::ClientConnecting, QT_TRANSLATE_NOOP("EventKind", "client connecting"), QT_TRANSLATE_NOOP("Narration", "connects to %P"),
     QT_TRANSLATE_NOOP("Narration", "%A tries to connect to %P."),
     QT_TRANSLATE_NOOP("Narration", "%A tries to connect to %P."), {QT_TRANSLATE_NOOP("Narration", "The latest zxid that %A has seen is %2."), 2}},
    {K::ClientConnected, QT_TRANSLATE_NOOP("EventKind", "client connected"), QT_TRANSLATE_NOOP("Narration", "connected to %P, session %1"),
     QT_TRANSLATE_NOOP("Narration", "%A is connected to %P with session %1 and a timeout of %3 ms."),
     QT_TRANSLATE_NOOP("Narration", "%A is connected to %P.")},
    {K::ClientRefused, QT_TRANSLATE_NOOP("EventKind", "client refused"), QT_TRANSLATE_NOOP("Narration", "no session from %P"),
     QT_TRANSLATE_NOOP("Narration", "%A cannot connect to %P."),
     QT_TRANSLATE_NOOP("Narration", "%A cannot connect to %P.")},
    {K::ClientDisconnected, QT_TRANSLATE_NOOP("EventKind", "client disconnected"), QT_TRANSLATE_NOOP("Narration", "disconnected from %P"),
     QT_TRANSLATE_NOOP("Narration", "%A loses its connection to %P."),
     QT_TRANSLATE_NOOP("Narration", "%A loses its connection to %P.")},
    {K::ClientRequest, QT_TRANSLATE_NOOP("EventKind", "client request"), QT_TRANSLATE_NOOP("Narration", "%3 %T"),
     QT_TRANSLATE_NOOP("Narration", "%A calls %3 %T.")},
    {K::ClientReply, QT_TRANSLATE_NOOP("EventKind", "reply received"), QT_TRANSLATE_NOOP("Narration", "reply to %3 %T: %4"),
     QT_TRANSLATE_NOOP("Narration", "%A's call to %3 %T completes with %4."),
     nullptr, {QT_TRANSLATE_NOOP("Narration", "The reply carries zxid %5."), 5}},
    {K::ClientWatchEvent, QT_TRANSLATE_NOOP("EventKind", "client notified"), QT_TRANSLATE_NOOP("Narration", "watch event %2 %T"),
     QT_TRANSLATE_NOOP("Narration", "%A is notified of %W. The notification carries no data.")},
    {K::ClientEventQueued, QT_TRANSLATE_NOOP("EventKind", "event queued"), QT_TRANSLATE_NOOP("Narration", "event queued: %W"),
     QT_TRANSLATE_NOOP("Narration", "%A queues %W for its EventThread."),
     nullptr, {QT_TRANSLATE_NOOP("Narration", "Events ahead of it: %3."), 3}},
    {K::CallbackStarted, QT_TRANSLATE_NOOP("EventKind", "callback begins"), QT_TRANSLATE_NOOP("Narration", "callback begins: %W %C"),
     QT_TRANSLATE_NOOP("Narration", "%A's EventThread runs the callback %C for %W."),
     nullptr, {QT_TRANSLATE_NOOP("Narration", "The callback takes %3."), 3}},
    {K::CallbackEnded, QT_TRANSLATE_NOOP("EventKind", "callback ends"), QT_TRANSLATE_NOOP("Narration", "callback ends: %W %C"),
     QT_TRANSLATE_NOOP("Narration", "%A's callback %C for %W returns."),
     nullptr, {QT_TRANSLATE_NOOP("Narration", "Events still in the queue: %3."), 3}},
    {K::ClientReplyQueued, QT_TRANSLATE_NOOP("EventKind", "asynchronous reply queued"), QT_TRANSLATE_NOOP("Narration", "reply queued: %3 %T"),
     QT_TRANSLATE_NOOP("Narration", "%A queues the reply to %3 %T for its EventThread."),
     nullptr, {QT_TRANSLATE_NOOP("Narration", "Events ahead of it: %5."), 5}},
    {K::ReplyCallbackStarted, QT_TRANSLATE_NOOP("EventKind", "reply callback begins"), QT_TRANSLATE_NOOP("Narration", "callback begins: %3 %T"),
     QT_TRANSLATE_NOOP("Narration", "%A's EventThread runs the callback for %3 %T (result: %4)."),
     nullptr, {QT_TRANSLATE_NOOP("Narration", "The callback takes %5."), 5}},
    {K::ReplyCallbackEnded, QT_TRANSLATE_NOOP("EventKind", "reply callback ends"), QT_TRANSLATE_NOOP("Narration", "callback ends: %3 %T"),
     QT_TRANSLATE_NOOP("Narration", "%A's callback for %3 %T returns."),
     nullptr, {QT_TRANSLATE_NOOP("Narration", "Events still in the queue: %5."), 5}},
    {K::ClientSessionExpired, QT_TRANSLATE_NOOP("EventKind", "client session expired"), QT_TRANSLATE_NOOP("Narration", "session %1 has expired"),
     QT_TRANSLATE_NOOP("Narration", "%A learns that its session, %1, has expired."),
     QT_TRANSLATE_NOOP("Narration", "%A learns that its session has expired.")},
    {K::ClientFrozen, QT_TRANSLATE_NOOP("EventKind", "client frozen"), QT_TRANSLATE_NOOP("Narration", "frozen"),
     QT_TRANSLATE_NOOP("Narration", "%A freezes, as in a long garbage collection pause. Its packets wait in the socket, and nobody is notified.")},
    {K::ClientThawed, QT_TRANSLATE_NOOP("EventKind", "client thawed"), QT_TRANSLATE_NOOP("Narration", "resumes"),
     QT_TRANSLATE_NOOP("Narration", "%A resumes where it left off, as if no time had passed.")},

    {K::RecipeAsked, QT_TRANSLATE_NOOP("EventKind", "recipe begins"), QT_TRANSLATE_NOOP("Narration", "joins %T"),
     QT_TRANSLATE_NOOP("Narration", "%A starts the %2 recipe on %T.")},
    {K::RecipeCreated, QT_TRANSLATE_NOOP("EventKind", "recipe znode created"), QT_TRANSLATE_NOOP("Narration", "sequence number %2 under %T"),
     QT_TRANSLATE_NOOP("Narration", "%A gets sequence number %2 under %T. Its znode was created by transaction %3.")},
    {K::RecipeWaits, QT_TRANSLATE_NOOP("EventKind", "waiting in line"), QT_TRANSLATE_NOOP("Narration", "waiting for %T (sequence number %2, behind %3)"),
     QT_TRANSLATE_NOOP("Narration", "%A has sequence number %2 under %T and is waiting only for the znode numbered %3.")},
    {K::RecipeAcquired, QT_TRANSLATE_NOOP("EventKind", "recipe succeeds"), QT_TRANSLATE_NOOP("Narration", "acquires %T, token %3"),
     QT_TRANSLATE_NOOP("Narration", "%A acquires %T with sequence number %2 and fencing token %3.")},
    {K::RecipeUnsure, QT_TRANSLATE_NOOP("EventKind", "ownership uncertain"), QT_TRANSLATE_NOOP("Narration", "unsure whether it still holds %T"),
     QT_TRANSLATE_NOOP("Narration", "%A no longer knows whether it still holds %T.")},
    {K::RecipeReleased, QT_TRANSLATE_NOOP("EventKind", "released"), QT_TRANSLATE_NOOP("Narration", "releases %T"),
     QT_TRANSLATE_NOOP("Narration", "%A releases %T.")},
    {K::RecipeLost, QT_TRANSLATE_NOOP("EventKind", "ownership lost"), QT_TRANSLATE_NOOP("Narration", "loses %T"),
     QT_TRANSLATE_NOOP("Narration", "%A loses %T along with its session, %1.")},
    {K::RecipeEnded, QT_TRANSLATE_NOOP("EventKind", "recipe ends"), QT_TRANSLATE_NOOP("Narration", "leaves %T"),
     QT_TRANSLATE_NOOP("Narration", "%A is done with %T.")},
    {K::RecipeLearned, QT_TRANSLATE_NOOP("EventKind", "recipe updated"), QT_TRANSLATE_NOOP("Narration", "sees a change in %T: %2"),
     QT_TRANSLATE_NOOP("Narration", "%A sees a change in %T.")},
    {K::ResourceRequested, QT_TRANSLATE_NOOP("EventKind", "resource request"), QT_TRANSLATE_NOOP("Narration", "writes with token %1 to the resource protected by %T"),
     QT_TRANSLATE_NOOP("Narration", "%A uses token %1 to write to the resource that %T protects.")},
    {K::ResourceAnswered, QT_TRANSLATE_NOOP("EventKind", "resource decision"), QT_TRANSLATE_NOOP("Narration", "resource protected by %T: token %1 vs. %2"),
     QT_TRANSLATE_NOOP("Narration", "The resource protected by %T receives a write from %A with token %1. The largest token so far is %2."),
     QT_TRANSLATE_NOOP("Narration", "%A's write reaches the resource.")},

    {K::Decided, QT_TRANSLATE_NOOP("EventKind", "decision"), QT_TRANSLATE_NOOP("Narration", "decision"),
     QT_TRANSLATE_NOOP("Narration", "%A makes a decision.")},
    {K::Ignored, QT_TRANSLATE_NOOP("EventKind", "ignored"), QT_TRANSLATE_NOOP("Narration", "ignored"),
     QT_TRANSLATE_NOOP("Narration", "%A ignores an event.")},

    {K::ClientStands, QT_TRANSLATE_NOOP("EventKind", "client placed"), QT_TRANSLATE_NOOP("Narration", "placed next to %P"),
     QT_TRANSLATE_NOOP("Narration", "%A is placed next to %P. If that server is cut off, so is the client.")},
    {K::ServiceProvided, QT_TRANSLATE_NOOP("EventKind", "instance provided"), QT_TRANSLATE_NOOP("Narration", "provides %T"),
     QT_TRANSLATE_NOOP("Narration", "%A starts providing %S as instance %L.")},
    {K::ServiceEnded, QT_TRANSLATE_NOOP("EventKind", "instance gone"), QT_TRANSLATE_NOOP("Narration", "stops providing %T"),
     QT_TRANSLATE_NOOP("Narration", "Instance %L of %S is gone.")},
    {K::LookupStarted, QT_TRANSLATE_NOOP("EventKind", "lookup"), QT_TRANSLATE_NOOP("Narration", "looks up %T"),
     QT_TRANSLATE_NOOP("Narration", "%A looks up %T.")},
    {K::LookupAnswered, QT_TRANSLATE_NOOP("EventKind", "lookup answered"), QT_TRANSLATE_NOOP("Narration", "result: %T"),
     QT_TRANSLATE_NOOP("Narration", "%A gets the list of instances for %S: %L."),
     QT_TRANSLATE_NOOP("Narration", "%A gets the list of instances for %S: %L.")},
    {K::LookupRefused, QT_TRANSLATE_NOOP("EventKind", "lookup failed"), QT_TRANSLATE_NOOP("Narration", "lookup failed: %T"),
     QT_TRANSLATE_NOOP("Narration", "%A's lookup of %T fails.")},
    {K::LookupJudged, QT_TRANSLATE_NOOP("EventKind", "result checked"), QT_TRANSLATE_NOOP("Narration", "checked: %T"),
     QT_TRANSLATE_NOOP("Narration", "%A's list for %S is compared with the actual instances."),
     QT_TRANSLATE_NOOP("Narration", "%A's list for %S is compared with the actual instances.")},
    {K::InstanceCalled, QT_TRANSLATE_NOOP("EventKind", "instance called"), QT_TRANSLATE_NOOP("Narration", "called %T"),
     QT_TRANSLATE_NOOP("Narration", "%A calls instance %T.")},
    {K::LookupDone, QT_TRANSLATE_NOOP("EventKind", "lookup done"), QT_TRANSLATE_NOOP("Narration", "done: %T, failed calls: %4"),
     QT_TRANSLATE_NOOP("Narration", "%A finishes its lookup of %T after %5."),
     nullptr, {QT_TRANSLATE_NOOP("Narration", "Failed calls to instances: %4."), 4}},
    {K::DiskWiped, QT_TRANSLATE_NOOP("EventKind", "disk wiped"), QT_TRANSLATE_NOOP("Narration", "files deleted: %T"),
     QT_TRANSLATE_NOOP("Narration", "%A's files are deleted (%T). They contained data up to %1.")},
    {K::DiskCopied, QT_TRANSLATE_NOOP("EventKind", "disk backed up"), QT_TRANSLATE_NOOP("Narration", "files backed up (last zxid %1)"),
     QT_TRANSLATE_NOOP("Narration", "%A's files are backed up. The backup has data up to %1.")},
    {K::DiskRestored, QT_TRANSLATE_NOOP("EventKind", "disk restored"), QT_TRANSLATE_NOOP("Narration", "restored from %P's backup (last zxid %1)"),
     QT_TRANSLATE_NOOP("Narration", "%A's files are restored from %P's backup, which has data up to %1.")},
    {K::DiskFull, QT_TRANSLATE_NOOP("EventKind", "disk full"), QT_TRANSLATE_NOOP("Narration", "disk full: %T"),
     QT_TRANSLATE_NOOP("Narration", "%A's disk is full (%T). Nothing more can be written to it.")},
    {K::DiskFreed, QT_TRANSLATE_NOOP("EventKind", "disk space freed"), QT_TRANSLATE_NOOP("Narration", "space freed: %T"),
     QT_TRANSLATE_NOOP("Narration", "%A's disk has free space again (%T).")},
    {K::ZooCfgChanged, QT_TRANSLATE_NOOP("EventKind", "zoo.cfg changed"), QT_TRANSLATE_NOOP("Narration", "zoo.cfg: voters %T"),
     QT_TRANSLATE_NOOP("Narration", "%A's zoo.cfg now lists %T as the voters, with a quorum of %1. The change takes effect the next time %A starts.")},
    {K::ClientCut, QT_TRANSLATE_NOOP("EventKind", "client cut off"), QT_TRANSLATE_NOOP("Narration", "cut off"),
     QT_TRANSLATE_NOOP("Narration", "%A is cut off from the network. Nobody is notified: packets are held up, and both sides just stop hearing from each other.")},
    {K::ClientHealed, QT_TRANSLATE_NOOP("EventKind", "client network restored"), QT_TRANSLATE_NOOP("Narration", "network restored"),
     QT_TRANSLATE_NOOP("Narration", "%A's network connection is restored.")},
    {K::Ask, QT_TRANSLATE_NOOP("EventKind", "question"), "%T", "%T"},
    {K::FaultInjected, QT_TRANSLATE_NOOP("EventKind", "fault injected"), QT_TRANSLATE_NOOP("Narration", "fault at %3 %T"),
     QT_TRANSLATE_NOOP("Narration", "A fault hits %A's %3 of %T.")},
    {K::ClientClaims, QT_TRANSLATE_NOOP("EventKind", "lock claimed"), QT_TRANSLATE_NOOP("Narration", "says it holds %T"),
     QT_TRANSLATE_NOOP("Narration", "%A says that it holds %T.")},
    {K::ClientYields, QT_TRANSLATE_NOOP("EventKind", "lock given up"), QT_TRANSLATE_NOOP("Narration", "says it no longer holds %T"),
     QT_TRANSLATE_NOOP("Narration", "%A says that it no longer holds %T.")},
};
static_assert(std::size(kTexts) == static_cast<std::size_t>(K::Count_));

consteval bool inOrder() {
    for (std::size_t i = 0; i < std::size(kTexts); ++i)
        if (kTexts[i].kind != static_cast<K>(i)) return false;
    return true;
}
static_assert(inOrder(), "the table follows EventKind");

/// The packets that a sentence names in plain words. All others go by their names in ZooKeeper's source.
constexpr std::pair<MessageType, const char*> kPacketNouns[] = {
    {MessageType::None, QT_TRANSLATE_NOOP("Narration", "a packet")},
    {MessageType::Notification, QT_TRANSLATE_NOOP("Narration", "a vote")},
    {MessageType::ClientRequest, QT_TRANSLATE_NOOP("Narration", "a request")},
    {MessageType::ClientReply, QT_TRANSLATE_NOOP("Narration", "a reply")},
    {MessageType::ClientPing, QT_TRANSLATE_NOOP("Narration", "a ping")},
    {MessageType::ClientWatchEvent, QT_TRANSLATE_NOOP("Narration", "a watch notification")},
    {MessageType::EurekaRegister, QT_TRANSLATE_NOOP("Narration", "a registration")},
    {MessageType::EurekaRenew, QT_TRANSLATE_NOOP("Narration", "a heartbeat")},
    {MessageType::EurekaCancel, QT_TRANSLATE_NOOP("Narration", "a cancellation")},
    {MessageType::EurekaFetch, QT_TRANSLATE_NOOP("Narration", "a request for the registry")},
    {MessageType::EurekaBatch, QT_TRANSLATE_NOOP("Narration", "a batch of updates")},
    {MessageType::EurekaResponse, QT_TRANSLATE_NOOP("Narration", "a reply")},
    {MessageType::HttpReset, QT_TRANSLATE_NOOP("Narration", "a connection reset")},
    {MessageType::ServiceCall, QT_TRANSLATE_NOOP("Narration", "a service call")},
    {MessageType::ServiceAnswer, QT_TRANSLATE_NOOP("Narration", "a reply")},
};

/// Which numbers follow a packet's name.
enum class PacketNumbers : std::uint8_t { None, Vote, Epoch, Zxid };

PacketNumbers numbersOf(MessageType type) {
    switch (type) {
        case MessageType::Notification: return PacketNumbers::Vote;
        case MessageType::FollowerInfo:
        case MessageType::ObserverInfo:
        case MessageType::LeaderInfo: return PacketNumbers::Epoch;
        case MessageType::AckEpoch:
        case MessageType::Diff:
        case MessageType::Trunc:
        case MessageType::Snap:
        case MessageType::NewLeader:
        case MessageType::Proposal:
        case MessageType::Ack:
        case MessageType::Commit:
        case MessageType::CommitAndActivate:
        case MessageType::InformAndActivate:
        case MessageType::Inform: return PacketNumbers::Zxid;
        default: return PacketNumbers::None;
    }
}

QString voteText(const QString& pattern, const Event& e, const MyIds& ids) {
    return pattern.arg(operandText(e.args[2], OperandType::Server, ids), operandText(e.args[0], OperandType::Zxid)).arg(e.args[3]);
}

}  // namespace

const KindTexts& kindTexts(EventKind kind) {
    ZAB_CHECK(kind < EventKind::Count_);
    return kTexts[static_cast<std::size_t>(kind)];
}

QString packetText(const Event& e, const MyIds& ids) {
    const QString name = messageText(e.message);
    switch (numbersOf(e.message)) {
        case PacketNumbers::Vote: return voteText(QCoreApplication::translate("Narration", "vote for %1 (zxid %2, round %3)"), e, ids);
        case PacketNumbers::Epoch: return QCoreApplication::translate("Narration", "%1 epoch %2").arg(name).arg(Zxid{e.args[0]}.epoch());
        case PacketNumbers::Zxid: return QStringLiteral("%1 %2").arg(name, operandText(e.args[0], OperandType::Zxid));
        case PacketNumbers::None: break;
    }
    return e.message == MessageType::None ? packetNoun(e.message) : name;
}

QString packetNoun(MessageType type) {
    for (const auto& [known, noun] : kPacketNouns)
        if (known == type) return QCoreApplication::translate("Narration", noun);
    const QString name = messageText(type);
    const bool startsWithVowel = QStringLiteral("AEIOU").contains(name.front());
    return (startsWithVowel ? QCoreApplication::translate("Narration", "an %1 packet") : QCoreApplication::translate("Narration", "a %1 packet")).arg(name);
}

QString packetPhrase(const Event& e, const MyIds& ids) {
    switch (numbersOf(e.message)) {
        case PacketNumbers::Vote: return voteText(QCoreApplication::translate("Narration", "a vote for %1 (zxid %2, round %3)"), e, ids);
        case PacketNumbers::Epoch: return QCoreApplication::translate("Narration", "%1 (epoch %2)").arg(messageText(e.message)).arg(Zxid{e.args[0]}.epoch());
        case PacketNumbers::Zxid: return packetText(e, ids);
        case PacketNumbers::None: break;
    }
    return packetNoun(e.message);
}

}  // namespace zab

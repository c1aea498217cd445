// SPDX-License-Identifier: GPL-3.0-or-later
// The questions, by subject. A function that returns Answers answers whole questions, and one that returns Facts gives
// a chain of reasons that several questions share.
#pragma once

#include "engine/teaching/explain/explainer.h"

namespace zab::why {

// elections.cpp
/// The fault, and then how the server noticed it. `looking` is a StateChanged event.
Facts whyRoleEnded(const Explainer& q, const Event* looking);
/// The newest StateChanged to LOOKING.
const Event* lastLooking(const Explainer& q, ServerId s, const Event* before = nullptr);
/// Returns the faults that had cost the leader its quorum by `at`. If a quorum was left, returns its disk trouble
/// instead.
Facts faultsOfQuorum(const Explainer& q, ServerId leader, const Event& at);
/// What ended the term in which a leader did `inTerm`. `successor`: the next LeaderEstablished, if there is one.
Facts whyTermEnded(const Explainer& q, const Event* inTerm, const Event* successor);
Facts howLeaderWon(const Explainer& q, ServerId leader);
/// Why the winner had not counted the server's vote by `won`, its own LeaderElected event. Nothing if it had.
Facts whyVoteWasMissed(const Explainer& q, ServerId s, const Event& won);
/// Nothing unless the server had a newer history than the leader when that was elected. All facts are attached.
Facts whyNewerLogLost(const Explainer& q, ServerId s, ServerId leader);
/// The same for any server that was running and in reach. A class expects that server to win.
Facts newerLogMissedBy(const Explainer& q, ServerId leader);
/// Why the server has chosen its present leader or candidate.
Facts whyChosen(const Explainer& q, ServerId s);
Facts electionProgress(const Explainer& q, ServerId s);
/// Nothing unless the server's chosen leader, or else one of its own backers, had moved on to a better vote by `until`.
/// All facts are attached.
Facts whyChoiceFailed(const Explainer& q, ServerId s, const Event* until = nullptr);
Answers aboutVoteEvent(const Explainer& q, const Event& e, ServerId voter);
Answers aboutBallot(const Explainer& q, ServerId owner, ServerId voter);
bool isEmptySynchronization(const Event& planned);
Answers aboutSynchronization(const Explainer& q, const Event* planned);
Answers aboutSnapshot(const Explainer& q, ServerId s);
/// Nothing unless the zxid is the start of an epoch that has had a leader.
Answers aboutStartOfEpoch(const Explainer& q, Zxid zxid);

// unusual.cpp
/// What is wrong with the server's disks, clock or link to the leader. Nothing if all is as usual.
Answers aboutOddities(const Explainer& q, ServerId s);
/// Nothing unless a voter is slow.
Answers aboutSpeed(const Explainer& q);
/// Nothing if the client was granted the timeout that it asked for.
Answers aboutSessionTimeout(const Explainer& q, ClientId c);
/// Nothing unless a notification waits for the client's EventThread.
Answers aboutQueuedEvent(const Explainer& q, ClientId c);

// servers.cpp
/// What made the server look for the leader that it has now. An ensemble's first start needs no telling.
Facts triggerOf(const Explainer& q, ServerId s);
/// What ended the term before that of this leader.
Facts triggerOfElection(const Explainer& q, ServerId leader);
Facts whyNoLeader(const Explainer& q);
/// The main question only.
Answers aboutRole(const Explainer& q, ServerId s);
Answers aboutServer(const Explainer& q, ServerId s);
Answers aboutEnsemble(const Explainer& q);

// writes.cpp
/// What is known of one proposal. Its zxid alone does not identify it: zxids repeat after disks were wiped, and where
/// two leaders share an epoch.
struct Write {
    Write() = default;
    Write(const Explainer& q, const TxnRef& record);
    /// Takes the write that the event is about. The event must fit fields::Write.
    Write(const Explainer& q, const Event& about);
    /// Takes the write that `holder` has under this zxid, or else that of the reference server, or else the newest one.
    Write(const Explainer& q, Zxid zxid, ServerId holder = {});
    explicit operator bool() const { return txn || proposed; }
    bool isLost() const;
    /// Whether the write is lost, and every server that had it crashed before its fsync and before the next election.
    bool isLostInCrash(const Explainer& q) const;
    /// This is also true of a committed write that a bug or a wiped disk has lost.
    bool wasEverCommitted(const Explainer& q) const;
    /// Whether a record with this write's zxid is this write.
    bool is(const Txn& record) const;
    /// Whether the server's log has another write under this zxid.
    bool isReplacedOn(const Explainer& q, ServerId s) const;
    /// Returns the servers that had fsynced the write before that event. The proposal must be known.
    ServerSet disksBefore(const Explainer& q, EventId before) const;
    /// Returns the voters that lacked the COMMIT when the next leader took over. It is empty unless that leader was one
    /// of them, and has kept the committed write from its log.
    ServerSet votersWithoutCommit(const Explainer& q) const;
    /// Returns the command that wiped a disk with the lost write, if a quorum of disks had it. Otherwise nullptr.
    const Event* wipeOfQuorum(const Explainer& q) const;
    /// Whose request it is.
    Facts origin(const Explainer& q) const;
    /// Why it is committed, lost or still open.
    Facts fate(const Explainer& q) const;

    Zxid zxid;
    TxnRef txn;  ///< This is null if no log has the write anymore, unless a `disk` line has made it.
    const Event *proposed = nullptr, *committed = nullptr;
    /// This is the first later LeaderEstablished that lacks the write, or else the first later one.
    const Event* successor = nullptr;
    ServerId leader;  ///< The write is outstanding at this leader.
    const Outstanding* outstanding = nullptr;
    bool isCommitted = false;

private:
    /// Finds the newest proposal of the zxid that fits, and fills in all the rest.
    void identify(const Explainer& q, const Explainer::Fits& fits);
    void findRecord(const Explainer& q);
    void findSuccessor(const Explainer& q, const Event* term);
};
/// The newest committed write that `fits`, in (after, upTo]. `isComplete`: all writes in that range were looked at.
TxnRef lastCommitted(const Explainer& q, Zxid after, Zxid upTo, const std::function<bool(const Txn&)>& fits,
                     bool* isComplete = nullptr);
/// Why the server has not applied that committed write.
Facts whyBehind(const Explainer& q, ServerId s, Zxid zxid);
Answers aboutWrite(const Explainer& q, const Write& w, ServerId holder = {}, ServerId voter = {});

// sessions.cpp
/// The fault, and then how the connection ended. `lost` is a ClientDisconnected event.
Facts whyDisconnected(const Explainer& q, const Event& lost);
Facts whyNotConnected(const Explainer& q, ClientId c);
/// What keeps the client from keeping its session alive; nothing if all is well.
Facts troubleOf(const Explainer& q, ClientId c);
/// Returns troubleOf(), and how much longer the session lasts.
Facts whySessionLasts(const Explainer& q, ClientId c);
Facts whySessionEnded(const Explainer& q, ClientId c, SessionId session);
/// The client cannot keep its session alive, not even by moving to another server.
bool isSessionDoomed(const Explainer& q, ClientId c);
bool isSessionAlive(const Explainer& q, SessionId session);
/// Why the client has not heard of the end of its session.
Facts whyUnaware(const Explainer& q, ClientId c);
Answers aboutSession(const Explainer& q, ClientId c);
/// Nothing unless the client's previous session has ended.
Answers aboutNewSession(const Explainer& q, ClientId c);
Answers aboutConnection(const Explainer& q, ClientId c);

// errors.cpp
/// The reason for a ClientReply's error. `request` is its ClientRequest event, if that is still kept.
Facts whyFailed(const Explainer& q, const Event& reply, const Event* request);
/// Nothing unless a test has made the server send this error.
Facts injectedError(const Explainer& q, const Event& reply, const Event* request);
Facts whyAuthFailed(const Explainer& q, ClientId c);

// requests.cpp
const Event* requestOf(const Explainer& q, ActorId c, std::int64_t xid, const Event* before);
/// Why the client's own library has failed a request.
Facts whyUnanswered(const Explainer& q, const Event& reply);
/// The write of a ClientRequest or ClientReply event; not valid if no leader has made one.
Write writeBehind(const Explainer& q, const Event& e);
Answers aboutOpenRequest(const Explainer& q, ClientId c);
Answers aboutReply(const Explainer& q, const Event* reply);

// znodes.cpp

/// Returns the newest ClientReply that has set a watch on the path. A watch that the library restores is no new one.
const Event* registrationOf(const Explainer& q, ClientId c, const std::string& path, const Event* before = nullptr);
/// The newest command for a multi that has an operation on the znode.
const Event* lastMultiWith(const Explainer& q, const std::string& path);
/// Nothing unless the committed write `deletion` has removed the znode.
Facts whyDeleted(const Explainer& q, const TxnRef& deletion, const std::string& path);
/// The client's last read of the znode asked for a watch, and failed.
Answers aboutWatchNeverSet(const Explainer& q, ClientId c, const std::string& path);
/// The client's last watch on the znode, or on any if `path` is empty, ended with its session before it fired.
Answers aboutEndedWatch(const Explainer& q, ClientId c, const std::string& path);
Answers aboutZnode(const Explainer& q, ServerId s, const std::string& path);
Answers aboutNotification(const Explainer& q, const Event& received);
Answers aboutWatch(const Explainer& q, ClientId c, const std::string& path);
/// The watch has fired, and the znode has changed again unnoticed.
Answers aboutSpentWatch(const Explainer& q, const Event& received);
/// The client has read the znode again after this notification, and a value came and went before that read.
Answers aboutUnseenValue(const Explainer& q, const Event& received);

// recipes.cpp
/// Nothing unless the event ends a recipe in which its client was still waiting, or was a member.
Facts departureIn(const Explainer& q, const Event& e);
/// -1 if the name does not end like that of a sequential znode.
int sequenceNumberOf(std::string_view name);
Answers aboutWaiter(const Explainer& q, ClientId c, const std::string& path);
/// Whether a recipe of the client works at that path, so that the requests and watches there are not the user's own.
bool isOfRecipe(const Client& client, std::string_view path);
Answers aboutRecipeWatch(const Explainer& q, ClientId c, const std::string& path);
/// `first` names the registry whose answer comes first. If it is empty, lookups that went wrong come first.
Answers aboutLookups(const Explainer& q, ClientId c, std::string_view first = {});
Answers aboutScore(const Explainer& q, LookupShare share);
Answers aboutEureka(const Explainer& q, ServerId s);

// messages.cpp
Answers aboutLink(const Explainer& q, ServerId a, ServerId b);
Answers aboutMessage(const Explainer& q, const Event& sent);

}  // namespace zab::why

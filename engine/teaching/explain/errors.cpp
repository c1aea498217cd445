// SPDX-License-Identifier: GPL-3.0-or-later
// The reason for each of ZooKeeper's error codes, with the values that decided it.
#include "engine/teaching/explain/questions.h"
#include "engine/zookeeper/ops/check.h"
#include "engine/zookeeper/ops/create.h"
#include "engine/zookeeper/ops/delete.h"
#include "engine/zookeeper/ops/multi.h"
#include "engine/zookeeper/ops/reconfig.h"
#include "engine/zookeeper/ops/set_acl.h"
#include "engine/zookeeper/ops/set_data.h"

#include <algorithm>

namespace zab::why {
namespace {

/// The last part of the transaction that is about the znode; nullptr if none is.
const TxnBody* partAbout(const TxnBody& body, std::string_view path) {
    const auto* multi = body.as<ops::MultiTxn>();
    if (!multi) return body.path() == path ? &body : nullptr;
    const auto found = std::find_if(multi->parts.rbegin(), multi->parts.rend(), [path](const TxnBody& part) {
        return part.op() != OpCode::Check && part.path() == path;
    });
    return found == multi->parts.rend() ? nullptr : &*found;
}

std::optional<int> versionExpectedBy(const Request& request) {
    if (const auto* set = request.as<ops::SetData>(); set && set->after < 0) return set->version;
    if (const auto* removal = request.as<ops::Delete>()) return removal->version;
    if (const auto* check = request.as<ops::Check>()) return check->version;
    if (const auto* acl = request.as<ops::SetAcl>()) return acl->version;
    return {};
}

/// One failed request, or the operation of a multi that has failed.
class FailedRequest {
public:
    FailedRequest(const Explainer& q, const Event& reply, const Event* request)
        : q(q),
          m_reply(reply),
          m_sent(sendingOf(q.trace, reply)),
          m_since(request ? request->id : 0),
          m_write(writeBehind(q, reply)),
          m_client(reply.actor.client()),
          m_op(fields::Call{reply}.op()),
          m_path(q.textOf(reply)) {
        if (request) findRequest(*request);
    }

    Facts explain() {
        const ErrorCode error = fields::Call{m_reply}.error();
        const Clause rejection =
            rejectionOf(m_client, m_op, m_path, m_sent ? m_sent->actor.server() : ServerId(), error);
        const Facts part = narrowToFailedPart();
        const Facts reason = reasonFor(error);
        const bool repeatsQuestion = rejection.id == Rejected && !(part + reason).empty();
        return (repeatsQuestion ? part : Facts(&m_reply, rejection)) + reason;
    }

private:
    /// Only a command keeps its request. Of those that a recipe makes, the client remembers the last one.
    void findRequest(const Event& made) {
        const Event* cause = q.among(made, [&](const Event& e) { return e.kind == K::Command && e.time == made.time; });
        const Command* command = cause ? q.trace.command(*cause) : nullptr;
        if (const auto* call = std::get_if<ClientCall>(command)) m_request = call->request;
        if (const auto* sent = std::get_if<RealSend>(command)) m_request = sent->request;
        if (q.last(K::ClientRequest, m_client) == &made && !command) m_request = q.client(m_client).lastCall();
        if (m_request.op() != m_op) m_request = {};
    }

    Facts narrowToFailedPart() {
        const auto* logged = m_write.txn ? bodyOf(*m_write.txn).as<ops::MultiTxn>() : nullptr;
        const Request whole = m_request;
        const auto* asked = whole.as<ops::Multi>();
        m_isHistoryKnown = m_op != OpCode::Multi;
        if (!logged || !asked || logged->parts.size() != asked->parts.size()) return {};
        const auto index = std::ranges::find(logged->parts, OpCode::Error, &TxnBody::op) - logged->parts.begin();
        const auto failed = asked->parts.begin() + index;
        if (failed == asked->parts.end()) return {};
        m_request = *failed;
        m_op = failed->op();
        m_path = failed->path();
        // The log does not show what the operations before it would have done to the same znodes.
        m_isHistoryKnown = std::none_of(asked->parts.begin(), failed, [this](const Request& part) {
            const bool isNear = m_path.starts_with(part.path()) || part.path().starts_with(m_path);
            return isNear && part.op() != OpCode::Check;
        });
        return fact(m_write.proposed, MultiFailed, static_cast<int>(index + 1), static_cast<int>(asked->parts.size()),
                    std::string(opName(m_op)), m_path);
    }

    // There is no default, so a new code does not compile until it has a reason.
    Facts reasonFor(ErrorCode error) const {
        switch (error) {
            case ErrorCode::Ok:
            // A client gets these two only from an injected fault, which injectedError() tells.
            case ErrorCode::SystemError:
            case ErrorCode::RuntimeInconsistency: return {};
            case ErrorCode::ConnectionLoss: return whyUnanswered(q, m_reply);
            case ErrorCode::MarshallingError: return fact(Unreadable);
            case ErrorCode::Unimplemented: return whyUnimplemented();
            case ErrorCode::BadArguments: return whyBadArguments();
            case ErrorCode::NewConfigNoQuorum: return byRule(RuleId::NewListLacksServers) + fact(StartThemFirst);
            case ErrorCode::ReconfigInProgress: return fact(ReconfigIsOpen);
            case ErrorCode::ReconfigDisabled: return fact(ReconfigIsOff);
            case ErrorCode::NoNode: return whyNoNode();
            case ErrorCode::NoAuth: return whyNoAuth();
            case ErrorCode::BadVersion: return whyBadVersion();
            case ErrorCode::NoChildrenForEphemerals: return creationOf(parent()) + fact(EphemeralIsLeaf);
            case ErrorCode::NodeExists: return whyNodeExists();
            case ErrorCode::NotEmpty: return creationOfChild() + fact(KeepsChildren);
            case ErrorCode::SessionExpired: return whySessionEnded(q, m_client, fields::Call{m_reply}.session());
            case ErrorCode::InvalidAcl: return aclAskedFor() + fact(AclIsInvalid);
            case ErrorCode::AuthFailed: return whyAuthFailed(q, m_client);
            case ErrorCode::SessionMoved: return byRule(RuleId::SessionMovedRefused);
            case ErrorCode::NotReadOnly: return whyReadOnly();
            case ErrorCode::NoWatcher: return byRule(RuleId::NoWatchToRemove) + byRule(RuleId::ClientHasNoWatcher);
            case ErrorCode::QuotaExceeded: return quota() + fact(QuotaIsHard);
        }
        return {};
    }

    Facts byRule(RuleId rule) const {
        const EventId end = m_write.proposed ? m_write.proposed->id : m_reply.id;
        return decided(q.trace.newest({{K::Decided}, {}, end, m_since}, [&](const Event& e) {
            const ActorId client = e.actor.isClient() ? e.actor : e.peer;
            return e.rule == rule && (!client.isClient() || client == m_client);
        }));
    }
    std::string parent() const { return m_path.size() > 1 ? std::string(parentPath(m_path)) : m_path; }
    /// The newest write before the failed one that fits.
    TxnRef earlier(const std::function<bool(const Txn&)>& fits, bool* isComplete = nullptr) const {
        return m_write && m_isHistoryKnown ? lastCommitted(q, {}, m_write.zxid, fits, isComplete) : nullptr;
    }

    Facts creationOf(const std::string& path) const {
        const TxnRef txn = earlier([&](const Txn& one) {
            const TxnBody* part = changes(one, path, false) ? partAbout(bodyOf(one), path) : nullptr;
            return part && isCreate(part->op());
        });
        const ClientId creator = txn ? q.ownerOf(txn->session) : ClientId();
        if (!creator) return {};
        const Event* proposed = Write(q, txn).proposed;
        return fact(proposed, CreatedEarlier, creator, path, txn->zxid) + raceWith(creator, proposed);
    }

    /// Nothing if the rival's write was proposed before this request was made.
    Facts raceWith(ClientId rival, const Event* proposed) const {
        const bool hasRaced = proposed && m_since > 0 && proposed->id > m_since && rival != m_client;
        return hasRaced ? fact(proposed, Overtook, rival, m_client) : Facts();
    }

    Facts whyNodeExists() const {
        Facts creation = creationOf(m_path);
        if (creation.empty()) return {};
        const std::vector<Clause::Value>& values = creation.all().front().clause.values;
        const ClientId owner = std::get<ActorId>(values.front()).client();
        const Write write(q, std::get<Zxid>(values.back()));
        const auto* create = write.txn ? bodyOf(*write.txn).as<ops::CreateTxn>() : nullptr;
        const Event* crash = create && create->ephemeral ? q.crashOf(owner, &m_reply) : nullptr;
        const auto isLostReply = [&write](const Event& e) {
            const fields::Proposal proposal{{*write.proposed}};
            const fields::Call call{e};
            return call.error() == ErrorCode::ConnectionLoss && call.session() == proposal.session() &&
                   call.xid() == proposal.xid();
        };
        if (write.proposed && owner == m_client && q.last(K::ClientReply, owner, &m_reply, isLostReply))
            creation += fact(CreatedUntold, owner, m_path).attached();
        if (!crash || !write.proposed || crash->id < write.proposed->id) return creation;
        return fact(crash, ClientCrashed, owner) + fact(OutlivedOwner, m_path, owner);
    }

    Facts creationOfChild() const {
        constexpr std::size_t kMostChildren = 16;
        const ServerId s = q.reference();
        if (!s || !q.znodeNow(m_path)) return {};
        for (const std::string& child : q.server(s).tree().childPaths(m_path, kMostChildren))
            if (q.znodeNow(child)->czxid < m_write.zxid) return creationOf(child);
        return {};
    }

    Facts whyNoNode() const {
        const std::string missing = isCreate(m_op) ? parent() : m_path;
        bool isComplete = false;
        if (const TxnRef last = earlier(changing(missing), &isComplete)) return whyDeleted(q, last, missing);
        return (isComplete ? fact(NotCreatedByThen, missing) : Facts()) +
               (isCreate(m_op) ? fact(MakesNoParents) : Facts());
    }

    Facts whyBadVersion() const {
        if (const auto* reconfig = m_request.as<ops::Reconfig>())
            return fact(OtherConfiguration, m_client, Zxid{reconfig->fromVersion});
        const OpCode counted = m_op == OpCode::SetAcl ? OpCode::SetAcl : OpCode::SetData;
        const TxnRef last = earlier([&](const Txn& txn) {
            const TxnBody* part = bodyOf(txn).error() == ErrorCode::Ok ? partAbout(bodyOf(txn), m_path) : nullptr;
            return part && (part->op() == counted || isCreate(part->op()));
        });
        if (!last) return {};
        const Write write(q, last);
        const std::optional<int> expected = versionExpectedBy(m_request);
        if (!expected) return write.origin(q);
        const TxnBody& part = *partAbout(bodyOf(*last), m_path);
        int version = 0;
        if (const auto* data = part.as<ops::SetDataTxn>()) version = data->version;
        if (const auto* acl = part.as<ops::SetAclTxn>()) version = acl->version;
        const ClientId writer = q.ownerOf(last->session);
        const Facts again = *expected > version ? ifCreatedAgain() : Facts();
        if (!writer || version == 0) return fact(write.proposed, VersionWas, m_client, *expected, version) + again;
        return fact(write.proposed, VersionOvertaken, m_client, *expected, writer, last->zxid, version) + again +
               raceWith(writer, write.proposed);
    }

    /// A version never goes back, unless the znode is another one of the same name.
    Facts ifCreatedAgain() const {
        const auto createsIt = [this](std::string_view path, ZnodeEdit edit) {
            return edit == ZnodeEdit::Created && path == m_path;
        };
        const TxnRef creation = earlier([&](const Txn& txn) { return changesAny(txn, createsIt); });
        if (!creation || !lastCommitted(q, {}, creation->zxid, [this](const Txn& txn) { return deletes(txn, m_path); }))
            return {};
        return fact(Write(q, creation).proposed, CreatedAgain, m_path, creation->zxid).attached();
    }

    Facts whyNoAuth() const {
        if (m_op == OpCode::Multi) return {};
        std::string permission = "READ", guarded = m_path;
        if (isCreate(m_op) || m_op == OpCode::Delete) {
            permission = isCreate(m_op) ? "CREATE" : "DELETE";
            guarded = parent();
        }
        if (m_op == OpCode::SetData || m_op == OpCode::Reconfig) permission = "WRITE";
        if (m_op == OpCode::SetAcl) permission = "ADMIN";
        if (m_op == OpCode::Reconfig) guarded = kConfigPath;
        Facts facts = fact(NeedsPermission, m_client, permission, guarded);
        if (const Znode* znode = q.znodeNow(guarded)) facts += fact(AclIs, guarded, aclText(znode->acl));
        const Client& client = q.client(m_client);
        return client.auth().empty() && !client.isReal() ? facts + fact(HasNoCredentials, m_client) : facts;
    }

    Facts aclAskedFor() const {
        if (const auto* create = m_request.as<ops::Create>()) return fact(AskedForAcl, m_client, aclText(create->acl));
        const auto* set = m_request.as<ops::SetAcl>();
        return set ? fact(AskedForAcl, m_client, aclText(set->acl)) : Facts();
    }

    Facts quota() const {
        for (std::string_view path = m_path; path.size() > 1; path = parentPath(path)) {
            const std::string folder = "/zookeeper/quota" + std::string(path);
            const Znode *limits = q.znodeNow(folder + "/zookeeper_limits"),
                        *stats = q.znodeNow(folder + "/zookeeper_stats");
            if (limits && stats) return fact(QuotaIs, std::string(path), limits->data, stats->data);
        }
        return {};
    }

    Facts whyBadArguments() const {
        if (!m_sent) return byRule(RuleId::ClientRefusesPath) + fact(PathIsInvalid, m_path);
        if (m_op == OpCode::Reconfig) return fact(MembershipIsInvalid);
        if (m_op == OpCode::Delete && isSpecialPath(m_path)) return fact(Undeletable, m_path);
        if (m_op == OpCode::CreateTtl && isValidPath(m_path)) return fact(TtlIsInvalid);
        return isValidPath(m_path) ? Facts() : fact(PathIsInvalid, m_path);
    }

    Facts whyUnimplemented() const {
        if (m_op == OpCode::CreateTtl || hasTtl(m_request.mode())) return fact(TtlIsOff);
        return fact(m_op == OpCode::Reconfig ? IsStandalone : UnknownOperation);
    }

    Facts whyReadOnly() const {
        const Facts cause = m_sent ? whyRoleEnded(q, lastLooking(q, m_sent->actor.server(), m_sent)) : Facts();
        return cause.first(2) + byRule(RuleId::ReadOnlyRefuses);
    }

    const Explainer& q;
    const Event& m_reply;
    const Event* m_sent;  ///< nullptr if the client's own library has made the reply
    EventId m_since;
    Write m_write;
    ClientId m_client;
    OpCode m_op;
    std::string m_path;
    Request m_request;  ///< none if it is not known
    bool m_isHistoryKnown = true;
};

}  // namespace

Facts whyFailed(const Explainer& q, const Event& reply, const Event* request) {
    return FailedRequest(q, reply, request).explain();
}

Facts injectedError(const Explainer& q, const Event& reply, const Event* request) {
    const fields::Call call{reply};
    if (!request || call.error() == ErrorCode::Ok) return {};
    const Event* fault = q.trace.newest({{K::FaultInjected}, reply.actor, reply.id, request->id}, [&](const Event& e) {
        const fields::Injected injected{{e}};
        return injected.xid() == call.xid() && injected.error() == call.error() &&
               static_cast<FaultKind>(injected.fault()) == FaultKind::FailWithError;
    });
    return fault ? fact(fault, ErrorInjected, call.error()) : Facts();
}

Facts whyAuthFailed(const Explainer& q, ClientId c) {
    const Event* failed = q.lastBy(RuleId::ClientAuthFails, c);
    const auto isRefusal = [c](const Event& e) { return e.rule == RuleId::AuthRefused && e.peer == c; };
    const Event* refused = failed ? q.last(K::Decided, {}, failed, isRefusal) : nullptr;
    return decided(refused) + decided(failed);
}

}  // namespace zab::why

// SPDX-License-Identifier: GPL-3.0-or-later
// Checks the reason for an error against the request that got it. A general rule is true only where it applies.
#pragma once

#include "engine/zookeeper/ops/create.h"
#include "engine/zookeeper/ops/multi.h"
#include "engine/zookeeper/ops/reconfig.h"
#include "engine/zookeeper/ops/refused.h"
#include "engine/zookeeper/ops/set_acl.h"
#include "tests/engine/teaching/explain/run_facts.h"

namespace zab::tests {

class ErrorCheck : RunFacts {
public:
    /// If the question is about one client's error, no other reply counts.
    ErrorCheck(const Lab& lab, const ClusterView& view, const Clause& clause, const Clause& question)
        : RunFacts(lab, view, clause), m_question(question) {}

    /// Returns nothing for a clause of another kind.
    std::optional<bool> isTrue() const {
        for (const auto check : {&ErrorCheck::ofZnodes, &ErrorCheck::ofArguments, &ErrorCheck::ofReconfigurations})
            if (const std::optional<bool> result = (this->*check)()) return result;
        return {};
    }

private:
    using enum ClauseId;
    using E = ErrorCode;
    using Fits = std::function<bool(const Request&)>;

    const EnsembleConfig& config() const { return m_lab.world().config(); }
    const Event* replyWith(ErrorCode error, const Is& is) const {
        const bool isAsked = m_question.id == WhyError;
        if (isAsked && std::get<ErrorCode>(m_question.values.at(1)) != error) return nullptr;
        return find(K::ClientReply, isAsked ? std::get<ActorId>(m_question.values.front()) : ActorId(),
                    [&](const Event& e) { return fields::Call{e}.error() == error && is(e); });
    }
    static Is ofCall(const Event& reply) {
        return [&reply](const Event& e) { return fields::Call{e}.xid() == fields::Call{reply}.xid(); };
    }
    bool wasInjected(const Event& reply) const {
        return find(K::FaultInjected, reply.actor, [&](const Event& e) {
            return ofCall(reply)(e) && fields::Call{e}.session() == fields::Call{reply}.session() &&
                   static_cast<FaultKind>(fields::Injected{{e}}.fault()) == FaultKind::FailWithError;
        });
    }
    /// Only a command keeps its whole request. Of any other, the trace has the operation and the path.
    Request requestOf(const Event& reply) const {
        Request request(fields::Call{reply}.op(), m_trace.text(reply.text));
        const Event* made = find(K::ClientRequest, reply.actor, ofCall(reply), reply.id);
        if (!made) return request;
        const LoggedCommand* logged = findBy(m_lab.commands(), m_lab.stepOf(made->id) - 1, &LoggedCommand::step);
        const Command* command = logged ? &logged->command : nullptr;
        if (const auto* call = std::get_if<ClientCall>(command)) return call->request;
        if (const auto* sent = std::get_if<RealSend>(command)) return sent->request;
        return request;
    }
    /// Returns the newest reply that has rejected such a request, or a multi with one.
    const Event* rejection(ErrorCode error, const Fits& is) const {
        return replyWith(error, [&](const Event& reply) {
            const Request request = requestOf(reply);
            const auto* multi = request.as<ops::Multi>();
            return !wasInjected(reply) && (is(request) || (multi && std::ranges::any_of(multi->parts, is)));
        });
    }
    bool hasData(const std::string& path, const std::string& data) const {
        return count([&](const ServerView& s) { return s.tree.find(path) && s.tree.find(path)->data == data; }) > 0;
    }
    static const Acl* aclOf(const Request& request) {
        if (const auto* create = request.as<ops::Create>()) return &create->acl;
        return request.as<ops::SetAcl>() ? &request.as<ops::SetAcl>()->acl : nullptr;
    }
    bool needsNamedPermission(const Request& request) const {
        if (isCreate(request.op())) return text(2) == "CREATE" && text(3) == parentPath(request.path());
        switch (request.op()) {
            case OpCode::Delete: return text(2) == "DELETE" && text(3) == parentPath(request.path());
            case OpCode::Reconfig: return text(2) == "WRITE" && text(3) == "/zookeeper/config";
            case OpCode::SetData: return text(2) == "WRITE" && text(3) == request.path();
            case OpCode::SetAcl: return text(2) == "ADMIN" && text(3) == request.path();
            default: return text(2) == "READ" && text(3) == request.path();
        }
    }

    std::optional<bool> ofZnodes() const {
        const auto creates = [](const Request& r) { return isCreate(r.op()); };
        switch (m_clause.id) {
            case ErrorInjected: return replyWith(get<ErrorCode>(1), [this](const Event& e) { return wasInjected(e); });
            case OutcomeUnknown:
                return (get<ErrorCode>(1) == E::ConnectionLoss || get<ErrorCode>(1) == E::SessionExpired) &&
                       replyWith(get<ErrorCode>(1), [](const Event& e) { return isWrite(fields::Call{e}.op()); });
            case MakesNoParents: return rejection(E::NoNode, creates);
            case EphemeralIsLeaf: return rejection(E::NoChildrenForEphemerals, creates);
            case KeepsChildren:
                return rejection(E::NotEmpty, [](const Request& r) { return r.op() == OpCode::Delete; });
            case OnlyExistsWatches:
                return rejection(E::NoNode,
                                 [](const Request& r) { return r.op() != OpCode::Exists && !isWrite(r.op()); }) &&
                       find(K::Decided, {}, byRule(RuleId::ClientKeepsNoWatch));
            case NotCreatedByThen:
                return rejection(E::NoNode,
                                 [&](const Request& r) {
                                     return text(1) == (creates(r) ? parentPath(r.path()) : r.path());
                                 }) &&
                       replyWith(E::NoNode, [this](const Event& e) { return !wasCreatedBy(fields::Call{e}.zxid()); });
            case NeedsPermission:
                return rejection(E::NoAuth, [this](const Request& r) { return needsNamedPermission(r); });
            case QuotaIs:
                return hasData("/zookeeper/quota" + text(1) + "/zookeeper_limits", text(2)) &&
                       hasData("/zookeeper/quota" + text(1) + "/zookeeper_stats", text(3));
            case QuotaIsHard:
                return config().enforceQuota &&
                       rejection(E::QuotaExceeded, [](const Request& r) { return isWrite(r.op()); });
            default: return {};
        }
    }
    bool wasCreatedBy(Zxid last) const {
        return find(K::ReplySent, {}, [&](const Event& e) {
            const fields::Call call{e};
            return isCreate(call.op()) && call.error() == E::Ok && m_trace.text(e.text) == text(1) &&
                   call.zxid() <= last;
        });
    }

    std::optional<bool> ofArguments() const {
        constexpr std::int64_t kLongestTtlMs = (std::int64_t{1} << 40) - 1;
        const auto isAtPath = [this](const Request& r) { return r.path() == text(1); };
        switch (m_clause.id) {
            case AskedForAcl:
                return must(rejection(E::InvalidAcl, [this](const Request& r) {
                           return aclOf(r) && aclText(*aclOf(r)) == text(2);
                       })).actor == actor(1);
            case AclIsInvalid:
                return rejection(E::InvalidAcl, [](const Request& r) { return aclOf(r) && !aclOf(r)->isOpen(); });
            case PathIsInvalid: return !isValidPath(text(1)) && rejection(E::BadArguments, isAtPath);
            case Undeletable:
                return (text(1) == "/" || text(1).starts_with("/zookeeper")) &&
                       rejection(E::BadArguments,
                                 [&](const Request& r) { return r.op() == OpCode::Delete && isAtPath(r); });
            case TtlIsInvalid:
                return rejection(E::BadArguments, [](const Request& r) {
                    const auto* create = r.as<ops::Create>();
                    return create && hasTtl(create->mode) && (create->ttlMs <= 0 || create->ttlMs > kLongestTtlMs);
                });
            case TtlIsOff:
                return !config().extendedTypes &&
                       rejection(E::Unimplemented, [](const Request& r) { return hasTtl(r.mode()); });
            case UnknownOperation:
                return rejection(E::Unimplemented, [](const Request& r) { return r.as<ops::Unknown>() != nullptr; });
            case Unreadable:
                return rejection(E::MarshallingError,
                                 [](const Request& r) { return r.as<ops::Malformed>() != nullptr; });
            default: return {};
        }
    }

    std::optional<bool> ofReconfigurations() const {
        const auto rejected = [this](ErrorCode error) {
            return rejection(error, [](const Request& r) { return r.op() == OpCode::Reconfig; });
        };
        switch (m_clause.id) {
            case ReconfigIsOff: return !config().reconfigEnabled && rejected(E::ReconfigDisabled);
            case IsStandalone:
                return m_view.servers.size() == 1 && config().standaloneEnabled && rejected(E::Unimplemented);
            case MembershipIsInvalid: return rejected(E::BadArguments);
            case StartThemFirst:
                return find(K::Decided, {}, byRule(RuleId::NewListLacksServers),
                            must(rejected(E::NewConfigNoQuorum)).id);
            case ReconfigIsOpen: {
                const Event& reply = must(rejected(E::ReconfigInProgress));
                const EventId failed = must(find(K::ProposalMade, {}, about(fields::Call{reply}.zxid()), reply.id)).id;
                const auto isOpen = [&](const Event& e) {
                    const Txn* txn = txnOf(e);
                    return txn && bodyOf(*txn).op() == OpCode::Reconfig &&
                           !find(K::Committed, e.actor, about(txn->zxid), failed);
                };
                return find(K::ProposalMade, {}, isOpen, failed);
            }
            case OtherConfiguration:
                return must(rejection(E::BadVersion, [this](const Request& r) {
                           return r.as<ops::Reconfig>() && r.as<ops::Reconfig>()->fromVersion == zxid(2).value;
                       })).actor == actor(1);
            default: return {};
        }
    }

    const Clause& m_question;
};

}  // namespace zab::tests

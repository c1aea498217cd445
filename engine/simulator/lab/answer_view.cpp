// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/lab/answer_view.h"

#include "engine/simulator/trace/event_fields.h"
#include "engine/simulator/verdicts/replies.h"
#include "engine/zookeeper/tree/access.h"

namespace zab {
namespace {

constexpr std::size_t kAnswerBytes = 120;  // more than any stage has room for

/// It ends soon after kAnswerBytes.
std::string joinedWords(const auto& items, std::string_view between, const auto& wordOf) {
    std::string out;
    for (auto item = items.begin(); item != items.end() && out.size() <= kAnswerBytes; ++item)
        out.append(item == items.begin() ? "" : between).append(wordOf(*item));
    return out;
}

std::string whatWasRead(OpCode op, const Reply& reply) {
    const auto ofPart = [](const Reply& part) {
        if (part.error != ErrorCode::Ok) return std::string(errorName(part.error));
        return part.op == OpCode::GetData ? '"' + whatWasRead(part.op, part) + '"'
                                          : '[' + whatWasRead(part.op, part) + ']';
    };
    if (op == OpCode::MultiRead) return joinedWords(reply.parts, " | ", ofPart);
    if (reply.error != ErrorCode::Ok) return {};
    switch (op) {
        case OpCode::GetData: return reply.data.substr(0, kAnswerBytes + 1);
        case OpCode::GetAcl: return aclText(reply.acl);
        case OpCode::GetAllChildrenNumber: return std::to_string(reply.number);
        case OpCode::WhoAmI:
            return joinedWords(reply.ids, ", ", [](const AuthId& id) { return id.scheme + ":" + id.id; });
        default: return joinedWords(reply.children, ", ", [](const std::string& name) { return name; });
    }
}

}  // namespace

AnswerView answerView(OpCode op, const std::string& path, const Reply& reply) {
    std::string value = whatWasRead(op, reply);
    const bool isCut = value.size() > kAnswerBytes;
    if (isCut) value.resize(kAnswerBytes);
    while (isCut && !value.empty() && static_cast<unsigned char>(value.back()) >= 0x80) {  // no half of a letter
        const bool beginsLetter = static_cast<unsigned char>(value.back()) >= 0xc0;
        value.pop_back();
        if (beginsLetter) break;
    }
    return {op, reply.path.empty() ? path : reply.path, reply.error, std::move(value), isCut};
}

void recordRead(const Event& reply, const World& world, const SafetyChecker& checker, Trace& trace) {
    const fields::Call call{reply};
    if (isWrite(call.op()) || (call.error() != ErrorCode::Ok && call.error() != ErrorCode::NoNode)) return;
    const Event* sent = sendingOf(trace, reply);
    if (!sent) return;
    const Client& client = world.clients()[static_cast<std::size_t>(reply.actor.client().value - 1)]->client;
    const bool isLast = !trace.newest({{EventKind::ClientReply}, reply.actor, trace.size(), reply.id + 1});
    const Reply* whole = isLast ? &client.lastReply() : client.keptReplies().find(reply.time, call.xid());
    if (!whole) return;
    AnswerView answer = answerView(call.op(), {}, *whole);
    const bool isOfZnode = readsZnode(call.op());
    if (!isOfZnode && answer.value.empty()) return;
    trace.addRead({reply.id, std::move(answer.value), answer.isCut,
                   isOfZnode ? freshnessOf(*sent, trace, world, checker) : Freshness()});
}

}  // namespace zab

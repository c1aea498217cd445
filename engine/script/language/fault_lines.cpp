// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/language/fault_lines.h"

#include "engine/script/language/request_lines.h"
#include "engine/script/language/words.h"

namespace zab::script {
namespace {

SessionName parseSessionName(LineReader& line) {
    if (line.isClient()) return {.client = line.client()};
    if (!line.peek().text.starts_with("0x")) line.failExpected(say::aClientOrSession);
    return {.session = {takeHex(line)}};
}

/// ZooKeeper's name of an operation, or the word that a simulated client has for it.
OpCode parseAimedOp(LineReader& line) {
    constexpr std::pair<std::string_view, OpCode> kShort[] = {
        {"any", OpCode::None},          {"get", OpCode::GetData},    {"children", OpCode::GetChildren},
        {"set", OpCode::SetData},       {"watch", OpCode::AddWatch}, {"unwatch", OpCode::RemoveWatches},
        {"close", OpCode::CloseSession}};
    for (const auto& [word, op] : kShort)
        if (line.acceptWord(word)) return op;
    for (const OpCode op : allOps())
        if ((isProgramCall(op) || op == OpCode::CloseSession) && line.acceptWord(opName(op))) return opFamily(op);
    line.failExpected(say::anOperationOrAny);
}

ErrorCode parseInjectedError(LineReader& line) {
    line.expectWord("with");
    const std::optional<ErrorCode> error = errorByName(line.peek().text);
    if (!error || *error == ErrorCode::Ok) line.failExpected(say::anErrorToReplyWith);
    line.take();
    return *error;
}

FaultKind parseFaultKind(LineReader& line) {
    const auto isSecond = [&line](const char* first, const char* second) {
        const std::string word = line.acceptOneOf({first, second});
        if (word.empty()) line.failExpected(say::oneOfWords(first, second));
        return word == second;
    };
    if (line.acceptWord("lose")) return isSecond("request", "reply") ? FaultKind::LoseReply : FaultKind::LoseRequest;
    if (line.acceptWord("fail")) return FaultKind::FailWithError;
    if (line.acceptWord("expire")) {
        line.expectWord("session");
        if (!line.acceptWord("after")) return FaultKind::ExpireSession;
        line.expectWord("reply");
        return FaultKind::ExpireAfter;
    }
    if (line.acceptWord("disconnect")) {
        line.expectWord("after");
        line.expectWord("reply");
        return FaultKind::DisconnectAfter;
    }
    if (!line.acceptWord("crash")) line.failExpected(say::aFaultSuchAs);
    line.expectWord("leader");
    const bool isAfter = isSecond("before", "after");
    line.expectWord("commit");
    return isAfter ? FaultKind::CrashAfterCommit : FaultKind::CrashBeforeCommit;
}

RequestFault parseRequestFault(LineReader& line) {
    RequestFault fault;
    if (line.isClient()) fault.client = line.client();
    fault.op = parseAimedOp(line);
    if (line.peek().kind == Token::Kind::String || line.peek().text.starts_with('/')) fault.path = line.path();
    if (line.acceptWord("nth")) fault.nth = line.number(say::whichRequest, 1, INT32_MAX);
    fault.kind = parseFaultKind(line);
    if (fault.kind == FaultKind::FailWithError) fault.error = parseInjectedError(line);
    return fault;
}

}  // namespace

std::optional<Command> parseFaultLine(LineReader& line) {
    if (line.acceptWord("on")) return parseRequestFault(line);
    if (line.acceptWord("expire")) return ExpireSession{parseSessionName(line)};
    if (line.acceptWord("disconnect")) return DisconnectSession{parseSessionName(line)};
    if (const std::string word = line.acceptOneOf({"refuse", "accept"}); !word.empty())
        return RefuseConnections{line.servers(), word == "refuse"};
    if (!line.isWord("delay") || !line.isClient(1)) return std::nullopt;
    line.take();
    const ClientId client = line.client();
    line.expectWord("by");
    return DelayClient{client, line.time(say::aDelay)};
}

std::optional<Command> parseClaim(LineReader& line, ClientId client) {
    const std::string word = line.acceptOneOf({"claims", "yields"});
    if (word.empty()) return std::nullopt;
    return ClaimLock{client, line.validPath(), word == "claims"};
}

std::string_view faultWords(FaultKind kind) {
    switch (kind) {
        case FaultKind::LoseRequest: return "lose request";
        case FaultKind::LoseReply: return "lose reply";
        case FaultKind::FailWithError: return "fail with";
        case FaultKind::CrashBeforeCommit: return "crash leader before commit";
        case FaultKind::CrashAfterCommit: return "crash leader after commit";
        case FaultKind::ExpireSession: return "expire session";
        case FaultKind::DisconnectAfter: return "disconnect after reply";
        case FaultKind::ExpireAfter: return "expire session after reply";
    }
    return {};
}

std::string faultText(const RequestFault& fault) {
    std::string text = "on ";
    if (fault.client) text += toString(fault.client) + " ";
    text += fault.op == OpCode::None ? "any" : opName(fault.op);
    if (!fault.path.empty()) text += " " + pathText(fault.path);
    if (fault.nth > 1) text += " nth " + std::to_string(fault.nth);
    text.append(" ").append(faultWords(fault.kind));
    return fault.kind == FaultKind::FailWithError ? text.append(" ").append(errorName(fault.error)) : text;
}

}  // namespace zab::script

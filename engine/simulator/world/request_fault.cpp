// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/world/request_fault.h"

namespace zab {

OpCode opFamily(OpCode op) {
    if (isCreate(op)) return OpCode::Create;
    return isGetChildren(op) ? OpCode::GetChildren : op;
}

bool isProgramCall(OpCode op) {
    return opInfo(op).route != Route::AtOnce && op != OpCode::Ping && op != OpCode::SetWatches &&
           op != OpCode::SetWatches2 && op != OpCode::CreateSession && op != OpCode::CloseSession;
}

bool matchesPathPattern(std::string_view pattern, std::string_view path) {
    constexpr std::size_t kNone = std::string_view::npos;
    std::size_t at = 0, star = kNone, starEnd = 0;  // the newest * has taken the path up to starEnd
    for (std::size_t i = 0; i < path.size();) {
        if (at < pattern.size() && pattern[at] == '*') star = at++, starEnd = i;
        else if (at < pattern.size() && pattern[at] == path[i]) ++at, ++i;
        else if (star != kNone && path[starEnd] != '/') at = star + 1, i = ++starEnd;
        else return false;
    }
    return pattern.find_first_not_of('*', at) == kNone;
}

bool RequestFault::matches(ClientId sender, OpCode requestOp, std::string_view requestPath) const {
    const bool isItsOp = op == OpCode::None ? isProgramCall(requestOp) : op == opFamily(requestOp);
    return isItsOp && (!client || client == sender) && (path.empty() || matchesPathPattern(path, requestPath));
}

}  // namespace zab

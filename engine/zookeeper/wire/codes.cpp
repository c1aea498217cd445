// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/zookeeper/wire/codes.h"

#include <algorithm>

namespace zab {

OpInfo opInfo(OpCode op) {
    using enum OpInfo::Holds;
    switch (op) {
#define ZAB_OP(id, code, name, route, reply, ...) \
    case OpCode::id: return {name, Route::route, reply};
#include "engine/zookeeper/wire/ops_list.h"
#undef ZAB_OP
    }
    return {};
}

std::span<const OpCode> allOps() {
    static constexpr OpCode kAll[] = {
#define ZAB_OP(id, ...) OpCode::id,
#include "engine/zookeeper/wire/ops_list.h"
#undef ZAB_OP
    };
    return kAll;
}

std::span<const ErrorInfo> allErrors() {
    using enum ErrorCode;
    static constexpr ErrorInfo kAll[] = {
        {Ok, "OK"},
        {SystemError, "SYSTEMERROR"},
        {RuntimeInconsistency, "RUNTIMEINCONSISTENCY"},
        {ConnectionLoss, "CONNECTIONLOSS"},
        {MarshallingError, "MARSHALLINGERROR"},
        {Unimplemented, "UNIMPLEMENTED"},
        {BadArguments, "BADARGUMENTS"},
        {NewConfigNoQuorum, "NEWCONFIGNOQUORUM"},
        {ReconfigInProgress, "RECONFIGINPROGRESS"},
        {NoNode, "NONODE"},
        {NoAuth, "NOAUTH"},
        {BadVersion, "BADVERSION"},
        {NoChildrenForEphemerals, "NOCHILDRENFOREPHEMERALS"},
        {NodeExists, "NODEEXISTS"},
        {NotEmpty, "NOTEMPTY"},
        {SessionExpired, "SESSIONEXPIRED"},
        {InvalidAcl, "INVALIDACL"},
        {AuthFailed, "AUTHFAILED"},
        {SessionMoved, "SESSIONMOVED"},
        {NotReadOnly, "NOTREADONLY"},
        {NoWatcher, "NOWATCHER"},
        {ReconfigDisabled, "RECONFIGDISABLED"},
        {QuotaExceeded, "QUOTAEXCEEDED"},
    };
    return kAll;
}

std::string_view errorName(ErrorCode e) {
    const auto found = std::ranges::find(allErrors(), e, &ErrorInfo::code);
    return found == allErrors().end() ? "?" : found->name;
}

std::string_view watchEventName(WatchEventType t) {
    switch (t) {
        case WatchEventType::None: return "None";
        case WatchEventType::NodeCreated: return "NodeCreated";
        case WatchEventType::NodeDeleted: return "NodeDeleted";
        case WatchEventType::NodeDataChanged: return "NodeDataChanged";
        case WatchEventType::NodeChildrenChanged: return "NodeChildrenChanged";
        case WatchEventType::DataWatchRemoved: return "DataWatchRemoved";
        case WatchEventType::ChildWatchRemoved: return "ChildWatchRemoved";
        case WatchEventType::PersistentWatchRemoved: return "PersistentWatchRemoved";
    }
    return "?";
}

}  // namespace zab

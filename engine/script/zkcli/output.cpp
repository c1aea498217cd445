// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/zkcli/output.h"

#include "engine/core/base/split.h"
#include "engine/zookeeper/tree/access.h"

#include <algorithm>
#include <array>

namespace zab::zkcli {
namespace {

/// As Java's Date.toString().
std::string dateText(std::int64_t timeMs) {
    constexpr std::array kWeekdays{"Thu", "Fri", "Sat", "Sun", "Mon", "Tue", "Wed"};
    constexpr std::array kMonths{"Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"};
    constexpr std::array kLengths{31U, 28U, 31U, 30U, 31U, 30U, 31U, 31U, 30U, 31U, 30U, 31U};
    constexpr std::uint64_t kDaysIn400Years = 146097;
    const auto seconds = static_cast<std::uint64_t>(std::max<std::int64_t>(timeMs, 0) / 1000), days = seconds / 86400;
    std::uint64_t year = 1970 + days / kDaysIn400Years * 400, month = 0, day = days % kDaysIn400Years;
    const auto monthLength = [&] {
        return month == 1 && year % 4 == 0 && (year % 100 != 0 || year % 400 == 0) ? 29U : kLengths.at(month);
    };
    while (day >= monthLength()) {
        day -= monthLength();
        month = (month + 1) % 12;
        if (month == 0) ++year;
    }
    const auto two = [](std::uint64_t number) { return std::to_string(100 + number).substr(1); };
    return std::string(kWeekdays.at(days % 7)) + ' ' + kMonths.at(month) + ' ' + two(day + 1) + ' ' +
           two(seconds / 3600 % 24) + ':' + two(seconds / 60 % 60) + ':' + two(seconds % 60) + " UTC " +
           std::to_string(year);
}

std::string namesText(std::vector<std::string> names) {
    std::ranges::sort(names);
    return '[' + joinEach(names, ", ", std::identity()) + ']';
}

std::string entryText(const AclEntry& entry) {
    const std::string whole = aclText(Acl({entry}));
    return "'" + entry.who.scheme + ",'" + entry.who.id + "\n: " + whole.substr(whole.rfind(':') + 1);
}

std::string identityText(const AuthId& who) { return who.scheme + ": " + who.id; }

std::string partText(const Reply& part) { return readText(part.op, part).value_or(std::string(errorName(part.error))); }

/// As KeeperException.getCodeMessage().
std::string_view codeText(ErrorCode error) {
    switch (error) {
        case ErrorCode::SystemError: return "SystemError";
        case ErrorCode::RuntimeInconsistency: return "RuntimeInconsistency";
        case ErrorCode::ConnectionLoss: return "ConnectionLoss";
        case ErrorCode::MarshallingError: return "MarshallingError";
        case ErrorCode::Unimplemented: return "Unimplemented";
        case ErrorCode::SessionExpired: return "Session expired";
        case ErrorCode::AuthFailed: return "AuthFailed";
        case ErrorCode::SessionMoved: return "Session moved";
        case ErrorCode::NoWatcher: return "No such watcher";
        default: return errorName(error);
    }
}

}  // namespace

std::optional<std::string> readText(OpCode op, const Reply& reply) {
    if (op == OpCode::MultiRead && !reply.parts.empty()) return joinEach(reply.parts, "\n", partText);
    if (reply.error != ErrorCode::Ok) return std::nullopt;
    switch (op) {
        case OpCode::GetData: return reply.isNull ? "null" : reply.data;
        case OpCode::Exists: return statText(reply.stat);
        case OpCode::GetChildren:
        case OpCode::GetEphemerals: return namesText(reply.children);
        case OpCode::GetChildren2: return namesText(reply.children) + '\n' + statText(reply.stat);
        case OpCode::GetAcl: return joinEach(reply.acl.entries(), "\n", entryText);
        case OpCode::GetAllChildrenNumber: return std::to_string(reply.number);
        case OpCode::WhoAmI: return "Auth scheme: User\n" + joinEach(reply.ids, "\n", identityText);
        default: return std::nullopt;
    }
}

std::string statText(const Stat& stat) {
    const std::vector<std::pair<std::string, std::string>> rows{
        {"cZxid", hexLiteral(stat.czxid.value)},
        {"ctime", dateText(stat.ctime)},
        {"mZxid", hexLiteral(stat.mzxid.value)},
        {"mtime", dateText(stat.mtime)},
        {"pZxid", hexLiteral(stat.pzxid.value)},
        {"cversion", std::to_string(stat.cversion)},
        {"dataVersion", std::to_string(stat.version)},
        {"aclVersion", std::to_string(stat.aversion)},
        {"ephemeralOwner", hexLiteral(stat.ephemeralOwner.value)},
        {"dataLength", std::to_string(stat.dataLength)},
        {"numChildren", std::to_string(stat.numChildren)},
    };
    return joinEach(rows, "\n", [](const auto& row) { return row.first + " = " + row.second; });
}

std::string errorText(ErrorCode error, const std::string& path) {
    switch (error) {
        case ErrorCode::NoNode: return "Node does not exist: " + path;
        case ErrorCode::NoChildrenForEphemerals: return "Ephemerals cannot have children: " + path;
        case ErrorCode::NodeExists: return "Node already exists: " + path;
        case ErrorCode::NotEmpty: return "Node not empty: " + path;
        case ErrorCode::NotReadOnly: return "Not a read-only call: " + path;
        case ErrorCode::InvalidAcl: return "Acl is not valid : " + path;
        case ErrorCode::NoAuth: return "Insufficient permission : " + path;
        case ErrorCode::BadArguments: return "Arguments are not valid : " + path;
        case ErrorCode::BadVersion: return "version No is not valid : " + path;
        case ErrorCode::QuotaExceeded: return "Quota has exceeded : " + path;
        default: return "KeeperErrorCode = " + std::string(codeText(error)) + (path.empty() ? "" : " for " + path);
    }
}

std::string watcherText(WatchEventType type, const std::string& subject) {
    const bool isState = type == WatchEventType::None;
    return "WATCHER::\nWatchedEvent state:" + (isState ? subject : "SyncConnected") +
           " type:" + std::string(watchEventName(type)) + " path:" + (isState ? "null" : subject);
}

}  // namespace zab::zkcli

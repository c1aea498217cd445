// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/testing/sweep/fault_plan.h"

#include "engine/core/base/prng.h"

#include <QRegularExpression>

#include <algorithm>

namespace zab {
namespace {

/// The conversion uses Latin-1, because any bytes survive that round trip.
std::string starredWhere(const QRegularExpression& part, const std::string& path) {
    return QString::fromLatin1(path.data(), std::ssize(path))
        .replace(part, QStringLiteral("*"))
        .toLatin1()
        .toStdString();
}

std::vector<std::string> namesInPath(const std::string& path) {
    std::vector<std::string> names;
    for (const QByteArray& name : QByteArray::fromStdString(withoutRandomParts(path)).split('/'))
        names.push_back(name.toStdString());
    return names;
}

std::set<std::string> namesInCalls(const std::vector<ProgramCall>& calls) {
    std::set<std::string> names;
    for (const ProgramCall& call : calls)
        for (std::string& name : namesInPath(call.path)) names.insert(std::move(name));
    return names;
}

/// "job-*" for "job-x7k" if one of `others` starts with "job-". Otherwise "*".
std::string patternForRandomName(const std::string& name, const std::set<std::string>& others) {
    const std::size_t separator = name.find_first_of("-_.:");
    if (separator == std::string::npos) return "*";
    const std::string prefix = name.substr(0, separator + 1);
    const auto other = others.lower_bound(prefix);
    return other != others.end() && other->starts_with(prefix) ? prefix + "*" : "*";
}

/// A fault after a reply differs from one at the next request only if the client relies on its session in between.
bool isWorthTrying(FaultKind kind, const ProgramCall& call) {
    return !followsReply(kind) || call.setsWatch || (kind == FaultKind::ExpireAfter && call.leavesOwnerIdle);
}

}  // namespace

std::string withoutRandomParts(const std::string& path) {
    static const QRegularExpression random(
        QStringLiteral("[[:xdigit:]]{8}(-[[:xdigit:]]{4}){3}-[[:xdigit:]]{12}|[[:xdigit:]]{8,}|[0-9]{5,}"));
    return starredWhere(random, path);
}

QString shownZnode(const std::string& path) { return QString::fromStdString(withoutRandomParts(path)); }

QString shownOp(OpCode op) { return QString::fromStdString(std::string(opName(op))); }

QString sortOfPath(const std::string& path) {
    static const QRegularExpression digit(QStringLiteral("[0-9]"));
    return shownZnode(path).remove(digit);
}

bool getsFaults(const ProgramCall& call) { return call.path != kConfigPath || isWrite(call.op); }

FaultPlan::FaultPlan(const std::vector<ProgramCall>& calls, std::vector<RequestFault> kinds, std::uint64_t seed)
    : m_calls(calls), m_kinds(std::move(kinds)) {
    static const QRegularExpression number(QStringLiteral("[0-9]+"));
    constexpr std::int64_t kInOrder = 2, kShuffle = 1 << 30;
    Prng random(seed);
    std::map<std::pair<OpCode, std::string>, std::int64_t> seen;
    std::vector<std::pair<std::int64_t, std::size_t>> order;
    for (std::size_t i = 0; i < calls.size(); ++i) {
        if (!getsFaults(calls[i])) continue;
        const std::int64_t earlier = seen[{calls[i].op, starredWhere(number, withoutRandomParts(calls[i].path))}]++;
        order.emplace_back(earlier < kInOrder ? earlier : kInOrder + random.below(kShuffle), i);
    }
    std::ranges::sort(order);
    for (const auto& [rank, call] : order)
        for (std::size_t kind = 0; kind < m_kinds.size(); ++kind)
            if (isWorthTrying(m_kinds[kind].kind, calls[call])) m_sites.push_back({call, kind});
}

FaultPlan::Site FaultPlan::take() {
    const Site site = m_sites.front();
    m_sites.pop_front();
    return site;
}

std::string FaultPlan::patternOf(const std::string& path) const {
    std::string pattern;
    for (const std::string& name : namesInPath(path)) {
        const auto random = m_randomNames.find(name);
        pattern.append(random == m_randomNames.end() ? name : random->second).append("/");
    }
    pattern.pop_back();
    return pattern.starts_with('/') ? pattern : std::string();
}

RequestFault FaultPlan::faultAt(Site site) const {
    RequestFault fault = m_kinds[site.kind];
    fault.op = m_calls[site.call].op;
    fault.path = patternOf(m_calls[site.call].path);
    fault.nth = 1 + std::count_if(m_calls.begin(), m_calls.begin() + static_cast<std::ptrdiff_t>(site.call),
                                  [&fault](const ProgramCall& call) { return fault.matches({}, call.op, call.path); });
    return fault;
}

void FaultPlan::learnRandomNames(const std::vector<ProgramCall>& otherRun) {
    const std::set<std::string> ours = namesInCalls(m_calls), theirs = namesInCalls(otherRun);
    std::set<std::string> onlyTheirs;
    std::ranges::set_difference(theirs, ours, std::inserter(onlyTheirs, onlyTheirs.end()));
    if (onlyTheirs.empty()) return;  // The other run only skipped names and replaced none.
    for (const std::string& name : ours)
        if (!theirs.contains(name)) m_randomNames.emplace(name, patternForRandomName(name, onlyTheirs));
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/zookeeper/tree/access.h"

#include "engine/core/base/split.h"
#include "engine/zookeeper/wire/checksums.h"

#include <algorithm>
#include <set>
#include <tuple>

namespace zab {
namespace {

constexpr std::pair<char, std::int32_t> kPermissionLetters[] = {{'c', AclEntry::kCreate},
                                                                {'d', AclEntry::kDelete},
                                                                {'r', AclEntry::kRead},
                                                                {'w', AclEntry::kWrite},
                                                                {'a', AclEntry::kAdmin}};

struct IpRange {
    std::uint32_t address = 0, mask = 0;
};

/// "10.0.0.0/8", or one address. ZooKeeper 3.8 knows no IPv6 here.
std::optional<IpRange> ipRangeOf(std::string_view text) {
    const std::size_t slash = text.find('/');
    const std::vector<std::string_view> parts = splitAt('.', text.substr(0, slash));
    const std::int64_t bits = slash == std::string_view::npos ? 32 : wholeNumber(text.substr(slash + 1)).value_or(-1);
    if (parts.size() != 4 || bits < 0 || bits > 32) return std::nullopt;
    IpRange range{0, bits == 0 ? 0 : UINT32_MAX << (32 - bits)};
    for (const std::string_view part : parts) {
        const std::int64_t byte = wholeNumber(part).value_or(-1);
        if (byte < 0 || byte > 255) return std::nullopt;
        range.address = range.address << 8 | static_cast<std::uint32_t>(byte);
    }
    return range;
}

bool isAnyone(const AuthId& who) { return who.scheme == "world" && who.id == "anyone"; }

bool isMeant(const AuthId& entry, const AuthId& asker) {
    if (entry.scheme != asker.scheme) return false;
    if (entry.scheme != "ip") return entry.id == asker.id;
    const std::optional<IpRange> range = ipRangeOf(entry.id), from = ipRangeOf(asker.id);
    return range && from && ((range->address ^ from->address) & range->mask) == 0;
}

bool isWellFormed(const AuthId& who) {
    if (who.scheme == "ip") return ipRangeOf(who.id).has_value();
    const std::string_view id =
        std::string_view(who.id).substr(0, who.id.find_last_not_of(':') + 1);  // Java's split drops empty ends
    return isAnyone(who) || (who.scheme == "digest" && std::ranges::count(id, ':') == 1);
}

}  // namespace

bool allows(const Acl& acl, std::int32_t permissions, const AuthIds& ids) {
    if (acl.isOpen() || acl.entries().empty() ||
        std::ranges::count(ids, std::string_view("super"), &AuthId::scheme) > 0)
        return true;
    return std::ranges::any_of(acl.entries(), [&](const AclEntry& entry) {
        return (entry.permissions & permissions) != 0 &&
               (isAnyone(entry.who) ||
                std::ranges::any_of(ids, [&](const AuthId& id) { return isMeant(entry.who, id); }));
    });
}

std::optional<Acl> settledAcl(const Acl& asked, const AuthIds& ids) {
    if (asked.isOpen()) return asked;
    std::vector<AclEntry> settled;
    std::set<std::tuple<std::int32_t, std::string_view, std::string_view>> seen;
    for (const AclEntry& entry : asked.entries()) {
        if (!seen.emplace(entry.permissions, entry.who.scheme, entry.who.id).second) continue;
        const std::size_t before = settled.size();
        if (isWellFormed(entry.who)) settled.push_back(entry);
        for (const AuthId& id : ids)
            if (entry.who.scheme == "auth" && id.scheme == "digest") settled.push_back({entry.permissions, id});
        if (settled.size() == before) return std::nullopt;
    }
    return settled.empty() ? std::nullopt : std::optional(Acl(std::move(settled)));
}

Acl maskedAcl(const Acl& acl) {
    std::vector<AclEntry> entries = acl.entries();
    for (AclEntry& entry : entries)
        if (entry.who.scheme == "digest") entry.who.id = userOf(entry.who).append(":x");
    return Acl(std::move(entries));
}

std::string digestIdOf(std::string_view credentials) {
    return std::string(credentials.substr(0, credentials.find(':'))) + ':' + sha1InBase64(credentials);
}

std::string userOf(const AuthId& who) { return who.scheme == "digest" ? who.id.substr(0, who.id.find(':')) : who.id; }

std::string aclText(const Acl& acl) {
    std::string text;
    for (const AclEntry& entry : acl.entries()) {
        text.append(text.empty() ? "" : ",").append(entry.who.scheme).append(":").append(entry.who.id).append(":");
        for (const auto& [letter, permission] : kPermissionLetters)
            if (entry.permissions & permission) text += letter;
    }
    return text;
}

std::optional<Acl> aclFromText(std::string_view text) {
    std::vector<AclEntry> entries;
    for (const std::string_view one : splitAt(',', text)) {
        const std::size_t first = one.find(':'), last = one.rfind(':');
        if (first == last) return std::nullopt;
        AclEntry entry{0, {std::string(one.substr(0, first)), std::string(one.substr(first + 1, last - first - 1))}};
        for (const char letter : one.substr(last + 1)) {
            const auto* known = std::ranges::find(kPermissionLetters, letter, &std::pair<char, std::int32_t>::first);
            if (known == std::end(kPermissionLetters)) return std::nullopt;
            entry.permissions |= known->second;
        }
        entries.push_back(std::move(entry));
    }
    return Acl(std::move(entries));
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
// Who may do what (§5.6): the schemes world, auth, digest, ip and super.
#pragma once

#include "engine/zookeeper/wire/records.h"

#include <optional>

namespace zab {

/// One of the `permissions` is enough. O(entries * ids).
bool allows(const Acl& acl, std::int32_t permissions, const AuthIds& ids);

/// What is stored for the list that somebody with these ids asks for: each entry once, and `auth` spelt out. Nothing:
/// INVALIDACL. O(entries log entries).
std::optional<Acl> settledAcl(const Acl& asked, const AuthIds& ids);

/// What somebody sees of it who may not change it: no hash of a password.
Acl maskedAcl(const Acl& acl);

/// "bob:secret" is "bob:fyVm…".
std::string digestIdOf(std::string_view credentials);
/// The id as whoAmI tells it: of a digest only the user.
std::string userOf(const AuthId& who);

/// As zkCli writes it: "world:anyone:r,digest:bob:fyVm…:cdrwa".
std::string aclText(const Acl& acl);
/// Nothing where the text has another form. Whether the ids make sense is for the leader to say.
std::optional<Acl> aclFromText(std::string_view text);

}  // namespace zab

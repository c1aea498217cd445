// SPDX-License-Identifier: GPL-3.0-or-later
// The keys of a zoo.cfg and of `zab serve --set`: how ZooKeeper reads each value, and what ZabLab does with it.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace zab::script {

struct ZooSetting {
    enum class Use : std::uint8_t {
        Simulated,     ///< also a set-up line of a .lab file
        JvmOnly,       ///< simulated, but ZooKeeper reads it without "zookeeper." in front, so not from a zoo.cfg
        Serve,         ///< only real clients and real files notice it
        NotSimulated,  ///< ZabLab behaves as with the default
        Machine,       ///< about paths, ports, threads, TLS or monitoring: no run depends on it
        Members,       ///< about the list of servers
        LabOnly,       ///< ZabLab's short name for a setting, which ZooKeeper does not know
    };
    /// QuorumPeerConfig refuses a bad Role, Int or Bool. The Loose ones are system properties, which fall back
    /// silently.
    enum class Type : std::uint8_t { Text, Role, Int, Bool, LooseInt, LooseBool, LooseDecimal };

    std::string_view key;  ///< with '*' at its end: every key that begins like that
    Use use = Use::Machine;
    Type type = Type::Text;
    std::string_view byDefault = {};  ///< of LabOnly: ZooKeeper's key

    bool isLoose() const { return type == Type::LooseInt || type == Type::LooseBool || type == Type::LooseDecimal; }
    /// What ZooKeeper takes for a loose value that it cannot read.
    std::string_view fallback() const { return type == Type::LooseBool ? "false" : byDefault; }
    bool isList() const { return use == Use::Members && key.ends_with('*'); }
    bool isSetupLine() const { return use == Use::Simulated || use == Use::JvmOnly || use == Use::LabOnly; }
    bool isForSetOption() const { return use == Use::Simulated || use == Use::JvmOnly || use == Use::Serve; }
    /// Whether `written` is this key in the very case that ZooKeeper needs.
    bool isSpelled(std::string_view written) const;
    /// A trimmed value in its plain form ("+5" is "5", "TRUE" is "true"); nothing if Java does not read it as meant.
    std::optional<std::string> plainValue(std::string_view value) const;
};

std::span<const ZooSetting> zooSettings();
/// In any case; nullptr for a key that ZabLab does not know.
const ZooSetting* findZooSetting(std::string_view key);
/// Java's Long.parseLong.
std::optional<std::int64_t> javaLong(std::string_view text);

}  // namespace zab::script

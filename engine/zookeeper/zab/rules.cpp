// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/zookeeper/zab/rules.h"

#include "engine/core/base/check.h"
#include "engine/core/base/event_traits.h"

// Marks the sentences for lupdate; the engine itself knows nothing of translation.
#define QT_TRANSLATE_NOOP(context, text) text

namespace zab {
namespace {

using T = OperandType;
using Program = RuleSource::Program;

// The words of rules_list.h.
constexpr RuleSource ZooKeeper(std::string_view place) { return {Program::ZooKeeper, place}; }
constexpr RuleSource Curator(std::string_view place, std::string_view kazoo = {}) { return {Program::Curator, place, kazoo}; }
constexpr RuleSource Kazoo(std::string_view place) { return {Program::Kazoo, place}; }
constexpr RuleSource Eureka(std::string_view place) { return {Program::Eureka, place}; }
constexpr RuleSource ZabLab{Program::ZabLab};

#define ZAB_RULE(id, group, source, section, sentence, ...) constexpr Operand kOperands##id[] = {__VA_ARGS__};
#include "engine/zookeeper/zab/rules_list.h"
#undef ZAB_RULE

constexpr RuleInfo kRules[] = {
    {"None", RuleGroup::None, {}, "", "", {}},
#define ZAB_RULE(id, group, source, section, sentence, ...) {#id, RuleGroup::group, source, section, sentence, kOperands##id},
#include "engine/zookeeper/zab/rules_list.h"
#undef ZAB_RULE
};

}  // namespace

const RuleInfo& ruleInfo(RuleId rule) {
    ZAB_CHECK(rule < RuleId::Count_);
    return kRules[static_cast<std::size_t>(rule)];
}

// Declared with the event; here, because it takes the rule: a timer that only sets itself again is no decision to speak of.
bool isNoise(const Event& e) {
    if (e.rule == RuleId::PacketTriedAgain) return false;   // why a link that works again stays silent
    return hasTrait(e.kind, trait::Noise) || e.message == MessageType::Ping || e.message == MessageType::ClientPing || e.rule == RuleId::TimerHeardMeanwhile;
}

}  // namespace zab

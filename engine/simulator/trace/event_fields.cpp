// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/trace/event_fields.h"

#include "engine/core/base/check.h"

namespace zab::fields {

void refuseToRead(const Event& e) {
    const std::string rule = e.rule == RuleId::None ? std::string() : ", rule " + std::string(ruleInfo(e.rule).id);
    throw BrokenPromise("an event was read as another kind: " + std::string(eventSchema(e.kind).name) + rule);
}

}  // namespace zab::fields

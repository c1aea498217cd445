// SPDX-License-Identifier: GPL-3.0-or-later
// One event as one JSON object. The format is documented in docs/file-formats.md.
#include "engine/core/base/utf8.h"
#include "engine/simulator/trace/json.h"
#include "engine/simulator/trace/trace.h"
#include "engine/core/base/recipe_kind.h"
#include "engine/zookeeper/wire/codes.h"
#include "engine/zookeeper/zab/effects.h"
#include "engine/zookeeper/zab/rules.h"

#include <algorithm>
#include <cstdio>
#include <string>

namespace zab {

void appendJsonString(std::string& out, std::string_view s) {
    out += '"';
    while (!s.empty()) {
        const std::size_t n = utf8Length(s);
        if (n == 0) {
            out += "\\ufffd";
            s.remove_prefix(1);
            continue;
        }
        const char c = s[0];
        if (c == '"' || c == '\\') {
            out += '\\';
            out += c;
        } else if (static_cast<unsigned char>(c) < 0x20 || c == 0x7f) {
            char buffer[8];
            std::snprintf(buffer, sizeof buffer, "\\u%04x", static_cast<unsigned>(c));
            out += buffer;
        } else {
            out += s.substr(0, n);
        }
        s.remove_prefix(n);
    }
    out += '"';
}

namespace {

std::string hex(std::int64_t v) {
    char buffer[24];
    std::snprintf(buffer, sizeof buffer, "0x%016llx", static_cast<unsigned long long>(v));
    return buffer;
}

void addOperand(std::string& out, OperandType type, std::int64_t v, const Trace& trace) {
    switch (type) {
        case OperandType::Zxid: appendJsonString(out, toString(Zxid{v})); return;
        case OperandType::Server: appendJsonString(out, v == 0 ? std::string("none") : trace.myIds().name(ServerId{static_cast<std::int32_t>(v)})); return;
        case OperandType::Session:
        case OperandType::Hash: appendJsonString(out, hex(v)); return;
        case OperandType::ServerState:
            if (v >= 0 && v <= static_cast<int>(ServerState::Observing)) return appendJsonString(out, stateName(static_cast<ServerState>(v)));
            break;
        case OperandType::Phase:
            if (v >= 0 && v <= static_cast<int>(Phase::Broadcast)) return appendJsonString(out, phaseName(static_cast<Phase>(v)));
            break;
        case OperandType::SyncMode:
            if (v >= 0 && v <= static_cast<int>(SyncMode::Trunc)) return appendJsonString(out, syncName(static_cast<SyncMode>(v)));
            break;
        case OperandType::Op: return appendJsonString(out, opName(static_cast<OpCode>(v)));
        case OperandType::Error: return appendJsonString(out, errorName(static_cast<ErrorCode>(v)));
        case OperandType::Watch: return appendJsonString(out, watchEventName(static_cast<WatchEventType>(v)));
        case OperandType::Timer:
            if (v >= 0 && v < static_cast<int>(TimerKind::Count_)) return appendJsonString(out, timerName(static_cast<TimerKind>(v)));
            break;
        case OperandType::Recipe:
            if (v >= 0 && v < static_cast<int>(RecipeKind::Count_)) return appendJsonString(out, recipeKindName(static_cast<RecipeKind>(v)));
            break;
        case OperandType::Role:
            if (v >= 0 && v < static_cast<int>(RecipeRole::Count_)) return appendJsonString(out, recipeRoleName(static_cast<RecipeRole>(v)));
            break;
        case OperandType::Text: appendJsonString(out, trace.text(static_cast<std::int32_t>(v))); return;
        case OperandType::Number:
            if (v == INT64_MIN) return appendJsonString(out, "none");   // the epoch in the vote of an observer
            break;
        case OperandType::Micros: break;
    }
    out += std::to_string(v);
}

void addField(std::string& out, std::string_view name) {
    out += ",\"";
    out += name;
    out += "\":";
}

}  // namespace

std::string toJson(const Event& e, const Trace& trace) {
    const EventSchema& schema = eventSchema(e.kind);
    std::string out = "{\"id\":" + std::to_string(e.id);
    if (e.cause != kNoEvent) addField(out, "cause"), out += std::to_string(e.cause);
    addField(out, "t");
    out += std::to_string(e.time.us);
    addField(out, "kind");
    appendJsonString(out, schema.name);
    addField(out, "at");
    appendJsonString(out, trace.myIds().name(e.actor));
    if (e.peer != ActorId{}) addField(out, "peer"), appendJsonString(out, trace.myIds().name(e.peer));
    if (e.message != MessageType::None) addField(out, "message"), appendJsonString(out, messageName(e.message));
    if (e.rule != RuleId::None) addField(out, "rule"), appendJsonString(out, ruleInfo(e.rule).id);
    const std::span<const Operand> operands = e.rule != RuleId::None ? ruleInfo(e.rule).operands : operandsOf(e);
    if (!operands.empty()) {
        addField(out, "args");
        out += '{';
        bool first = true;
        for (std::size_t i = 0; i < std::min(operands.size(), e.args.size()); ++i) {
            if (operands[i].name.empty()) continue;
            if (!first) out += ',';
            first = false;
            appendJsonString(out, operands[i].name);
            out += ':';
            addOperand(out, operands[i].type, e.args[i], trace);
        }
        out += '}';
    }
    if (e.text >= 0) addField(out, "text"), appendJsonString(out, trace.text(e.text));
    out += '}';
    return out;
}

}  // namespace zab

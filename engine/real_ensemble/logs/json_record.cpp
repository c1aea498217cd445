// SPDX-License-Identifier: GPL-3.0-or-later
// The fields of a log record in JSON. No tree is built, because a general parser is too slow for gigabytes.
#include "engine/real_ensemble/logs/json_record.h"

#include "engine/core/base/utf8.h"
#include "engine/real_ensemble/logs/text_scan.h"

#include <array>
#include <vector>

namespace zab::real {

namespace {

struct JsonLogField {
    std::string_view path;
    std::string_view JsonLogRecord::*field;
};

using Json = JsonLogRecord;
constexpr JsonLogField kJsonLogFields[] = {
    {"@timestamp", &Json::time},
    {"timestamp", &Json::time},
    {"time", &Json::time},
    {"ts", &Json::time},
    {"timeMillis", &Json::time},
    {"instant.epochSecond", &Json::time},
    {"instant.nanoOfSecond", &Json::nanoseconds},
    {"log.level", &Json::level},
    {"level", &Json::level},
    {"severity", &Json::level},
    {"message", &Json::message},
    {"msg", &Json::message},
    {"log", &Json::message},
    {"MESSAGE", &Json::message},
    {"process.thread.name", &Json::thread},
    {"thread_name", &Json::thread},
    {"thread", &Json::thread},
    {"threadName", &Json::thread},
    {"log.logger", &Json::logger},
    {"logger_name", &Json::logger},
    {"loggerName", &Json::logger},
    {"logger", &Json::logger},
    {"error.stack_trace", &Json::trace},
    {"stack_trace", &Json::trace},
    {"exception", &Json::trace},
    {"exception.stacktrace", &Json::trace},
    {"service.node.name", &Json::host},
    {"kubernetes.pod.name", &Json::host},
    {"kubernetes.pod_name", &Json::host},
    {"host.name", &Json::host},
    {"hostname", &Json::host},
    {"host", &Json::host},
    {"source_host", &Json::host},
    {"HOSTNAME", &Json::host},
    {"_HOSTNAME", &Json::host},
    {"myid", &Json::id},
    {"mdc.myid", &Json::id},
};

/// `text` begins with the opening quote.
std::string_view takeJsonString(std::string_view& text) {
    for (std::size_t end = scan::findNear(text, '"', 1); end != scan::kNowhere; end = text.find('"', end + 1)) {
        std::size_t backslashes = 0;
        while (text[end - 1 - backslashes] == '\\') ++backslashes;
        if (backslashes % 2 != 0) continue;
        const std::string_view content = text.substr(1, end - 1);
        text.remove_prefix(end + 1);
        return content;
    }
    const std::string_view content = text.substr(1);
    text = {};
    return content;
}

void setJsonField(JsonLogRecord& record, std::string_view path, std::string_view value) {
    static const auto kByLength = [] {
        std::array<std::vector<JsonLogField>, 24> fields;
        for (const JsonLogField& field : kJsonLogFields) fields.at(field.path.size()).push_back(field);
        return fields;
    }();
    if (path.size() >= kByLength.size()) return;
    for (const JsonLogField& known : kByLength[path.size()])
        if (scan::begins(path, known.path) && (record.*known.field).empty()) record.*known.field = value;
}

}  // namespace

JsonLogRecord splitJsonLogRecord(std::string_view text) {
    JsonLogRecord record;
    std::string path;                      // "log." inside {"log": {...}}
    std::array<std::size_t, 8> lengths{};  // of `path` outside each open brace
    std::size_t depth = 0;
    std::string_view key;
    while (!text.empty()) {
        const char c = text.front();
        if (c == '"' || isDigit(c)) {
            const std::string_view value = c == '"' ? takeJsonString(text) : scan::takeName(text);
            scan::skipBlanks(text);
            if (scan::take(text, ":")) {
                key = value.substr(0, 64);
            } else if (!key.empty()) {
                setJsonField(record, path.empty() ? key : std::string_view(path + std::string(key)), value);
                key = {};
            }
            continue;
        }
        text.remove_prefix(1);
        if (c == '{') {
            if (depth == lengths.size()) break;
            lengths[depth] = path.size();
            if (depth++ > 0) path.append(key).append(".");
        } else if (c == '}') {
            if (depth <= 1) break;
            path.resize(lengths[--depth]);
        }
        if (c == '{' || c == ',') key = {};
    }
    return record;
}

std::string_view withoutJsonEscapes(std::string_view text, std::string& buffer) {
    std::size_t at = text.find('\\');
    if (at == scan::kNowhere) return text;
    buffer.clear();
    for (; at != scan::kNowhere && at + 1 < text.size(); at = text.find('\\')) {
        buffer.append(text.substr(0, at));
        const char c = text[at + 1];
        text.remove_prefix(at + 2);
        std::string_view digits = text.substr(0, 4);
        if (std::int64_t code = 0; c == 'u' && scan::takeNumber(digits, code, 16)) {
            appendUtf8(buffer, static_cast<char32_t>(code));
            text.remove_prefix(static_cast<std::size_t>(digits.data() - text.data()));
        } else {
            buffer += c == 'n' ? '\n' : c == 't' ? '\t' : c == 'r' ? ' ' : c;
        }
    }
    return buffer.append(text);
}

}  // namespace zab::real

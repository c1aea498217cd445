// SPDX-License-Identifier: GPL-3.0-or-later
// The fields of a log record in JSON. No tree is built, because a general parser is too slow for gigabytes.
#include "engine/real_ensemble/logs/json_record.h"

#include "engine/core/base/utf8.h"
#include "engine/real_ensemble/logs/text/text_scan.h"

#include <array>
#include <vector>

namespace zab::real {

namespace {

struct JsonLogField {
    std::string_view path;
    std::string_view JsonLogRecord::* field;
};

constexpr JsonLogField kJsonLogFields[] = {
    {"@timestamp", &JsonLogRecord::time},
    {"timestamp", &JsonLogRecord::time},
    {"time", &JsonLogRecord::time},
    {"ts", &JsonLogRecord::time},
    {"timeMillis", &JsonLogRecord::time},
    {"instant.epochSecond", &JsonLogRecord::time},
    {"instant.nanoOfSecond", &JsonLogRecord::nanoseconds},
    {"log.level", &JsonLogRecord::level},
    {"level", &JsonLogRecord::level},
    {"severity", &JsonLogRecord::level},
    {"message", &JsonLogRecord::message},
    {"msg", &JsonLogRecord::message},
    {"log", &JsonLogRecord::message},
    {"MESSAGE", &JsonLogRecord::message},
    {"process.thread.name", &JsonLogRecord::thread},
    {"thread_name", &JsonLogRecord::thread},
    {"thread", &JsonLogRecord::thread},
    {"threadName", &JsonLogRecord::thread},
    {"log.logger", &JsonLogRecord::logger},
    {"logger_name", &JsonLogRecord::logger},
    {"loggerName", &JsonLogRecord::logger},
    {"logger", &JsonLogRecord::logger},
    {"error.stack_trace", &JsonLogRecord::trace},
    {"stack_trace", &JsonLogRecord::trace},
    {"exception", &JsonLogRecord::trace},
    {"exception.stacktrace", &JsonLogRecord::trace},
    {"service.node.name", &JsonLogRecord::host},
    {"kubernetes.pod.name", &JsonLogRecord::host},
    {"kubernetes.pod_name", &JsonLogRecord::host},
    {"host.name", &JsonLogRecord::host},
    {"hostname", &JsonLogRecord::host},
    {"host", &JsonLogRecord::host},
    {"source_host", &JsonLogRecord::host},
    {"HOSTNAME", &JsonLogRecord::host},
    {"_HOSTNAME", &JsonLogRecord::host},
    {"myid", &JsonLogRecord::id},
    {"mdc.myid", &JsonLogRecord::id},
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

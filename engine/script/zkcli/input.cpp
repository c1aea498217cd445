// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/zkcli/input.h"

#include "engine/core/base/spelling.h"
#include "engine/core/base/split.h"
#include "engine/core/base/utf8.h"
#include "engine/script/zkcli/invocation.h"
#include "engine/script/zkcli/shell_line.h"

#include <algorithm>

namespace zab::zkcli {
namespace {

/// Web pages and input methods have their own forms of spaces and dashes.
char plainStart(std::string_view text) {
    const std::size_t length = utf8Length(text);
    if (length > 1) return script::plainForm(utf8Character(text, length));
    if (length == 0) return 0;
    return text[0] == '\t' || text[0] == '\r' ? ' ' : text[0];
}

std::string_view withoutIndent(std::string_view text) {
    while (plainStart(text) == ' ' || plainStart(text) == script::kUnseen) text.remove_prefix(utf8Length(text));
    return text;
}

/// "#fff" is data. Chinese comments often have no space after their sign.
bool startsComment(std::string_view text) {
    if (!text.starts_with('#') && !text.starts_with("//")) return false;
    text.remove_prefix(text[0] == '#' ? 1 : 2);
    return text.starts_with(' ') || utf8Length(text) > 1;
}

/// A listing that is copied from a web page may have a line number, such as "12." or "12", before each prompt.
std::size_t promptLength(std::string_view text) {
    const std::string_view prompt =
        withoutIndent(text.substr(std::min(text.find_first_not_of("0123456789."), text.size())));
    const auto isPrompt = [&prompt](std::string_view open) {
        const std::string_view rest = prompt.starts_with(open) ? prompt.substr(open.size()) : std::string_view();
        return rest.starts_with("zk:") || rest.starts_with("zk：") || rest.starts_with("zkshell:");
    };
    if (!isPrompt("[") && !isPrompt("［") && !isPrompt("【")) return 0;
    const std::size_t end = std::min({text.find(']'), text.find("］"), text.find("】")});
    return end == text.npos ? 0 : end + utf8Length(text.substr(end));
}

/// `names` are sorted.
Completion completeName(std::string_view typed, Words names) {
    std::erase_if(names, [typed](const std::string& name) { return !name.starts_with(typed); });
    if (names.empty()) return {};
    const std::string& first = names.front();
    auto common = static_cast<std::size_t>(std::ranges::mismatch(first, names.back()).in1 - first.begin());
    while (common > typed.size() && common < first.size() && utf8Length(first.substr(common)) == 0) --common;
    std::string addition = first.substr(typed.size(), common - typed.size());
    return {std::move(addition), names.size() > 1 ? std::move(names) : Words()};
}

}  // namespace

Words splitWords(std::string_view line) {
    Words words;
    for (line = withoutIndent(line); !line.empty() && !startsComment(line); line = withoutIndent(line)) {
        const std::size_t close = line[0] == '"' || line[0] == '\'' ? line.find(line[0], 1) : line.npos;
        if (close != line.npos) {
            words.emplace_back(line.substr(1, close - 1));
            line.remove_prefix(close + 1);
            continue;
        }
        std::size_t end = 1;
        while (end < line.size() && plainStart(line.substr(end)) != ' ') ++end;
        const bool isFlag = plainStart(line) == '-' && end == utf8Length(line) + 1;
        words.push_back(isFlag ? std::string{'-', line[end - 1]} : std::string(line.substr(0, end)));
        line.remove_prefix(end);
    }
    return words;
}

bool hasPrompt(std::string_view line) { return promptLength(withoutIndent(line)) > 0; }

std::string_view withoutPrompt(std::string_view line) {
    line = withoutIndent(line);
    while (const std::size_t length = promptLength(line)) line = withoutIndent(line.substr(length));
    return line;
}

std::string_view addressInPrompt(std::string_view line) {
    line = withoutIndent(line);
    line = line.substr(0, promptLength(line));
    const std::size_t start = line.find("[zk:");
    if (start == line.npos) return {};
    line = withoutIndent(line.substr(start + 4));
    return line.substr(0, line.find_first_of("( ]"));
}

std::optional<std::int64_t> numberInPrompt(std::string_view line) {
    line = withoutIndent(line);
    line = line.substr(0, promptLength(line));
    const std::size_t state = line.rfind(')');
    if (state == line.npos) return std::nullopt;
    line = withoutIndent(line.substr(state + 1));
    constexpr std::size_t kMostDigits = 9;
    return wholeNumber(line.substr(0, std::min(line.find_first_not_of("0123456789"), kMostDigits)));
}

bool startsZkCli(const Words& words) {
    const auto program = std::ranges::find_if(words, [](const std::string& word) {
        const std::string name = lowered(word.substr(word.find_last_of("/\\>") + 1));
        const bool isAscii = std::ranges::all_of(word, [](unsigned char c) { return c < 0x80; });
        return isAscii && (name == "zkcli.sh" || name == "zkcli.cmd");
    });
    if (program == words.end() || (program + 1 != words.end() && !program[1].starts_with('-'))) return false;
    if (program == words.begin()) return true;
    const std::string& before = program[-1];
    return before == "sh" || before.ends_with('$') || (before.ends_with('#') && !before.starts_with('#'));
}

std::vector<std::string> commandLines(std::string_view text) {
    std::vector<std::string_view> lines = splitAt('\n', text);
    // A shell's prompt alone makes no transcript, because .lab lines may follow it. The script's own output does.
    const auto isEchoed = [](std::string_view line) {
        // After a path, a quote or a comment sign, the same words are somebody's data.
        return line.find("JMX enabled") < line.find_first_of("/\"#") || line.starts_with("Using config:") ||
               line.starts_with("Zookeeper version:") || line.starts_with("Mode: ") || line.starts_with("imok");
    };
    const bool isTranscript = std::ranges::any_of(lines, hasPrompt) || std::ranges::any_of(lines, isEchoed);
    std::erase_if(
        lines, [](std::string_view line) { return splitWords(withoutPrompt(line)).empty() && !parseShellLine(line); });
    const auto starts = [&lines](std::size_t i) { return i < lines.size() && startsZkCli(splitWords(lines[i])); };
    std::vector<std::string> commands;
    for (std::size_t i = 0; i < lines.size(); ++i) {
        // Any other "quit" without a prompt may be a line of zkCli's help.
        const bool restarts = splitWords(lines[i]) == Words{"quit"} && starts(i + 1);
        if (!isTranscript || hasPrompt(lines[i]) || starts(i) || restarts || parseShellLine(lines[i]))
            commands.emplace_back(lines[i]);
    }
    return commands;
}

std::vector<std::string> skippedLines(std::string_view text) {
    const std::vector<std::string> commands = commandLines(text);
    std::vector<std::string> skipped;
    auto next = commands.begin();
    for (const std::string_view line : splitAt('\n', text)) {
        const auto has = [line](std::string_view part) { return line.find(part) != line.npos; };
        const Words words = splitWords(line);
        const bool followsPrompt =
            words.size() > 1 && (words[0] == "$" || words[0] == "➜" || (has("@") && (has("$ ") || has("# "))));
        const bool namesCommand =
            has("zkServer") || has("| nc") || has("|nc") || (has("(CONNECTED)") && !hasPrompt(line));
        if (next != commands.end() && *next == line) ++next;
        else if (followsPrompt || namesCommand) skipped.emplace_back(line);
    }
    return skipped;
}

Completion completeCommand(std::string_view beforeCursor) {
    Words names;
    for (const std::string_view usage : usageLines()) names.emplace_back(usage.substr(0, usage.find(' ')));
    std::ranges::sort(names);
    Completion completion = completeName(beforeCursor, std::move(names));
    if (completion.choices.empty() && !completion.addition.empty()) completion.addition += ' ';
    return completion;
}

Completion completePath(std::string_view beforeCursor, const DataTree& tree) {
    const bool isQuoted = std::ranges::count(beforeCursor, '"') % 2 == 1;
    const std::string_view path = beforeCursor.substr(beforeCursor.rfind(isQuoted ? '"' : ' ') + 1);
    if (!path.starts_with('/')) return {};
    const std::size_t slash = path.rfind('/');
    const std::string_view parent = path.substr(0, std::max<std::size_t>(slash, 1)), typed = path.substr(slash + 1);
    Completion completion = completeName(typed, tree.children(parent));
    if (completion.addition.empty() && completion.choices.empty() && !typed.empty() && !tree.children(path).empty())
        completion.addition = "/";
    return completion;
}

}  // namespace zab::zkcli

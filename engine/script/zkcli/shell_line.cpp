// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/zkcli/shell_line.h"

#include "engine/core/base/split.h"
#include "engine/core/base/utf8.h"
#include "engine/script/zkcli/input.h"

#include <algorithm>
#include <array>
#include <span>

namespace zab::zkcli {
namespace {

using MaybeNumber = std::optional<std::int64_t>;
constexpr std::string_view kDigits = "0123456789";

std::string programNameIn(const std::string& word) { return lowered(word.substr(word.find_last_of("/\\>$#") + 1)); }

/// The last number in a name such as "zk2/conf/zoo.cfg". Versions and IP addresses have dots, and do not count.
MaybeNumber lastNumberIn(std::string_view name) {
    MaybeNumber found;
    for (std::size_t at = name.find_first_of(kDigits); at != name.npos; at = name.find_first_of(kDigits, at)) {
        std::string_view run = name.substr(at, name.find_first_not_of("0123456789.", at) - at);
        at += run.size();
        while (run.ends_with('.')) run.remove_suffix(1);
        if (run.find('.') == run.npos) found = wholeNumber(run);
    }
    return found;
}

/// Docker names a container with at least twelve hexadecimal digits, which say nothing about its server.
std::string withoutContainerIds(std::string text) {
    constexpr std::string_view kHexDigits = "0123456789abcdef";
    constexpr std::size_t kShortestId = 12;
    for (std::size_t at = text.find_first_of(kHexDigits); at != text.npos; at = text.find_first_of(kHexDigits, at)) {
        const std::size_t length = std::min(text.find_first_not_of(kHexDigits, at), text.size()) - at;
        if (length >= kShortestId) text.replace(at, length, length, 'x');
        at += length;
    }
    return text;
}

bool isRemoteShell(const std::string& word) {
    constexpr std::array<std::string_view, 5> kPrograms{"docker", "docker-compose", "podman", "kubectl", "ssh"};
    return std::ranges::count(kPrograms, programNameIn(word)) > 0;
}

/// A command may follow a prompt such as "[root@zk2 bin]#", a "docker exec", a "sudo" or an "sh", but not a sentence.
bool isShellPrompt(Words::const_iterator first, Words::const_iterator program) {
    constexpr std::array<std::string_view, 5> kRunners{"sh", "bash", "-c", "sudo", "nohup"};
    constexpr std::array<std::string_view, 13> kSigns{"$", "#", ">", "%", "]", "】", "➜", "❯", "→", "»", "λ", "▶", "✗"};
    program = std::find_if(first, program, isRemoteShell);
    while (program != first && std::ranges::count(kRunners, program[-1]) > 0) --program;
    if (program == first || *first == "➜") return true;
    const bool isJoinedToPrompt = program->find_first_of("$#") != std::string::npos && !program->starts_with('$');
    return isJoinedToPrompt ||
           std::ranges::any_of(kSigns, [&](std::string_view sign) { return program[-1].ends_with(sign); });
}

/// Full-width signs get their ASCII forms, and quotes, as around the command of "bash -c", group nothing.
Words shellWordsOf(std::string_view line) {
    constexpr char32_t kFullWidthOffset = 0xFEE0;
    std::string plain;
    while (!line.empty()) {
        const std::size_t length = std::max<std::size_t>(1, utf8Length(line));
        const char32_t narrow = length > 1 ? utf8Character(line, length) - kFullWidthOffset : 0;
        plain += narrow > ' ' && narrow <= '~' ? std::string(1, static_cast<char>(narrow)) : line.substr(0, length);
        line.remove_prefix(length);
    }
    // A "#" before the command is root's prompt, and not a comment.
    const std::string lower = lowered(plain);
    const std::size_t command = std::min({lower.find("zkserver"), lower.find("echo "), lower.find("jps")});
    const bool hasQuotedCommand = lower.find(" -c ") < command || lower.find("ssh ") < command;
    std::string spaced;
    for (std::size_t i = 0; i < plain.size(); ++i) {
        const bool endsPrompt = plain[i] == '#' && i < command &&
                                (i == 0 || plain.find_first_of("@~") < i || plain.find_first_not_of("# \t/") > i);
        if (plain[i] == '|') spaced += " | ";
        else if (endsPrompt) spaced += "$ ";
        else if (!hasQuotedCommand || (plain[i] != '"' && plain[i] != '\'')) spaced += plain[i];
    }
    return splitWords(spaced);
}

std::string joinedWords(Words::const_iterator first, Words::const_iterator end) {
    return joinEach(std::span(first, end), " ", std::identity());
}

bool readServerScript(const Words& words, ShellLine& line) {
    using enum ShellLine::Kind;
    const std::string name = programNameIn(words.front());
    if (name != "zkserver.sh" && name != "zkserver.cmd" && name != "zkserver") return false;
    constexpr std::array<std::pair<std::string_view, ShellLine::Kind>, 6> kVerbs{{{"start", Start},
                                                                                  {"start-foreground", Start},
                                                                                  {"stop", Stop},
                                                                                  {"restart", Restart},
                                                                                  {"status", Status},
                                                                                  {"version", Version}}};
    bool hasVerb = false, hasOtherWord = false;
    line.number = lastNumberIn(withoutContainerIds(words.front()));
    for (auto word = words.begin() + 1; word != words.end() && *word != "|"; ++word) {
        const auto* verb = std::ranges::find(kVerbs, *word, [](const auto& one) { return one.first; });
        if (verb != kVerbs.end() && !std::exchange(hasVerb, true)) line.kind = verb->second;
        else if (word->ends_with(".cfg")) line.argument = *word;
        else hasOtherWord = hasOtherWord || !lastNumberIn(*word);
        if (const MaybeNumber number = lastNumberIn(*word); number && word->find('>') == std::string::npos)
            line.number = number;
    }
    if (!hasVerb && !hasOtherWord && name != "zkserver.sh") line.kind = Start;  // On Windows, it takes no verb.
    return true;
}

// On one machine the port tells the servers apart, and on several the host does.
bool readFourLetterWord(const Words& words, ShellLine& line) {
    const auto pipe = std::ranges::find(words, "|");
    if (programNameIn(words.front()) != "echo" || words.end() - pipe < 2 || pipe - words.begin() < 2) return false;
    if (pipe[1] != "nc" && pipe[1] != "netcat" && pipe[1] != "ncat") return false;
    line.kind = ShellLine::Kind::Word;
    line.argument = pipe[-1];
    const auto end = std::find(pipe + 1, words.end(), "|");
    Words address;
    for (auto word = pipe + 2; word != end; ++word) {
        if (!word->starts_with('-')) address.push_back(*word);
        else if ((*word == "-w" || *word == "-q") && word + 1 != end) ++word;
    }
    if (address.size() < 2) return true;
    const bool isLocal = address[0] == "localhost" || address[0].starts_with("127.") || address[0] == "0.0.0.0";
    const MaybeNumber port = wholeNumber(address[1]);
    line.number = isLocal || port != kFirstClientPort ? port : lastNumberIn(address[0]);
    if (address.size() > 2) line.number = wholeNumber(address.back());
    if (words.end() - end < 3 || end[1] != "grep") return true;
    for (auto word = end + 2; word != words.end() && line.filter.empty(); ++word) {
        if (word->starts_with('-')) line.ignoresCase = line.ignoresCase || *word == "-i";
        else line.filter = *word;
    }
    return true;
}

}  // namespace

std::optional<ShellLine> parseShellLine(std::string_view line) {
    if (hasPrompt(line)) return std::nullopt;
    const Words words = shellWordsOf(line);
    // The answer to "Which server?" is added at the end.
    const MaybeNumber answer = words.empty() ? std::nullopt : MyIds::idIn(words.back());
    constexpr std::ptrdiff_t kLongestPrompt = 16;
    for (auto program = words.cbegin(); program != words.cend() && program - words.cbegin() < kLongestPrompt;
         ++program) {
        ShellLine result;
        const Words command(program, words.cend());
        if (!isShellPrompt(words.cbegin(), program)) continue;
        if (command == Words{"jps"}) result.kind = ShellLine::Kind::Processes;
        else if (!readServerScript(command, result) && !readFourLetterWord(command, result)) continue;
        result.text = joinedWords(program, words.cend());
        if (answer) result.number = answer;
        // Only the container or the host counts after "docker exec". Kubernetes numbers its pods from 0, so they don't.
        const auto remote = std::find_if(words.cbegin(), program, isRemoteShell);
        const bool isRemote = remote != program;
        const bool isByPrompt =
            result.kind == ShellLine::Kind::Word ? isRemote && result.number == kFirstClientPort : !result.number;
        const std::string place = withoutContainerIds(joinedWords(isRemote ? remote : words.cbegin(), program));
        if (isByPrompt) result.number = place.starts_with("kubectl") ? std::nullopt : lastNumberIn(place);
        return result;
    }
    return std::nullopt;
}

ServerId serverOf(const ShellLine& line, const MyIds& ids, int servers) {
    if (!line.number) return servers == 1 ? ServerId{1} : ServerId();
    const std::int64_t ofPort = *line.number - kFirstClientPort + 1;
    if (ofPort >= 1 && ofPort <= servers) return {static_cast<std::int32_t>(ofPort)};
    const ServerId named = ids.find(*line.number);
    return named.value <= servers ? named : ServerId();
}

std::string filtered(const ShellLine& line, std::string_view reply) {
    const auto plain = [&line](std::string_view text) { return line.ignoresCase ? lowered(text) : std::string(text); };
    std::string kept;
    for (const std::string_view one : splitAt('\n', reply))
        if (plain(one).find(plain(line.filter)) != std::string::npos) kept.append(one).append("\n");
    kept.resize(kept.find_last_not_of('\n') + 1);
    return kept;
}

}  // namespace zab::zkcli

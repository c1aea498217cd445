// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/zkcli/typing.h"

#include "engine/core/base/split.h"
#include "engine/script/zkcli/exchange.h"
#include "engine/script/zkcli/input.h"
#include "engine/simulator/lab/cluster_view.h"
#include "engine/simulator/trace/event_fields.h"
#include "engine/simulator/world/click.h"
#include "engine/zookeeper/ops/create.h"
#include "engine/zookeeper/ops/delete.h"
#include "engine/zookeeper/ops/set_data.h"
#include "engine/zookeeper/tree/access.h"

#include <algorithm>
#include <numeric>

namespace zab::zkcli {
namespace {

/// Comparing two lines takes quadratic time, and nobody types more than this.
constexpr std::size_t kLongestCompared = 200;

std::string lineOfWords(const Words& words) {
    std::string line;
    for (const std::string& word : words) {
        std::string_view quote;
        if (splitWords(word) != Words{word}) quote = word.find('"') == word.npos ? "\"" : "'";
        line.append(line.empty() ? "" : " ").append(quote).append(word).append(quote);
    }
    return line;
}

Words wordsOfCreate(const ops::Create& create) {
    Words words{"create"};
    if (isSequential(create.mode)) words.emplace_back("-s");
    if (isEphemeral(create.mode)) words.emplace_back("-e");
    if (create.mode == CreateMode::Container) words.emplace_back("-c");
    if (create.ttlMs > 0) words.insert(words.end(), {"-t", std::to_string(create.ttlMs)});
    words.push_back(create.path);
    if (!create.isNull) words.push_back(create.data);
    if (create.acl != Acl()) words.push_back(aclText(create.acl));
    return words;
}

Words withVersionFlag(Words words, std::int32_t version) {
    if (version != -1) words.insert(words.begin() + 1, {"-v", std::to_string(version)});
    return words;
}

Words wordsOfRequest(const Request& request) {
    if (const auto* create = request.as<ops::Create>()) return wordsOfCreate(*create);
    if (const auto* set = request.as<ops::SetData>())
        return withVersionFlag({"set", set->path, set->data}, set->version);
    if (const auto* remove = request.as<ops::Delete>())
        return withVersionFlag({"delete", remove->path}, remove->version);
    Words words;
    switch (request.op()) {
        case OpCode::GetData: words.emplace_back("get"); break;
        case OpCode::Exists: words.emplace_back("stat"); break;
        case OpCode::GetChildren: words.emplace_back("ls"); break;
        case OpCode::Sync: words.emplace_back("sync"); break;
        default: return {};
    }
    if (request.watch()) words.emplace_back("-w");
    words.push_back(request.path());
    return words;
}

/// Counts the letters to add, remove or replace, and the neighbors to swap.
std::size_t editsBetween(std::string_view a, std::string_view b) {
    std::vector<std::size_t> older, old, row(b.size() + 1);
    std::iota(row.begin(), row.end(), std::size_t{0});
    for (std::size_t i = 1; i <= a.size(); ++i) {
        older = std::exchange(old, row);
        row[0] = i;
        for (std::size_t j = 1; j <= b.size(); ++j) {
            row[j] = std::min({old[j] + 1, row[j - 1] + 1, old[j - 1] + (a[i - 1] == b[j - 1] ? 0 : 1)});
            const bool isSwap = i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1];
            if (isSwap) row[j] = std::min(row[j], older[j - 2] + 1);
        }
    }
    return row.back();
}

/// Returns the command, with a flag if it needs one. There are no words if the name resembles none.
Words commandMeantBy(const std::string& name) {
    constexpr std::pair<std::string_view, std::string_view> kOtherNames[] = {
        {"getdata", "get"},  {"read", "get"},           {"setdata", "set"}, {"write", "set"},
        {"exists", "stat"},  {"check", "stat"},         {"list", "ls"},     {"getchildren", "ls"},
        {"children", "ls"},  {"getchildren2", "ls -s"}, {"rm", "delete"},   {"remove", "delete"},
        {"watch", "get -w"}, {"watches", "get -w"},     {"mkdir", "create"}};
    for (const std::size_t edits : {0U, 1U}) {
        for (const std::string_view usage : usageLines())
            if (const auto own = usage.substr(0, usage.find(' ')); editsBetween(name, lowered(own)) == edits)
                return splitWords(own);
        for (const auto& [other, own] : kOtherNames)
            if (editsBetween(name, other) == edits) return splitWords(own);
    }
    return {};
}

/// Also splits a call such as setData(/a, "x").
Words wordsOfAttempt(std::string line) {
    const std::size_t open = line.find('('), close = line.rfind(')');
    if (open < line.find(' ') && close != line.npos) {
        line[open] = line[close] = ' ';
        if (const std::size_t comma = line.find(','); comma < close) line[comma] = ' ';
    }
    return splitWords(line);
}

/// Moves the words at the end of `rest` that stand for flags to the command.
void takeSpelledFlags(Words& command, Words& rest) {
    const auto takes = [&rest](std::string_view word) {
        const bool isLast = rest.size() > 1 && rest.back() == word;
        if (isLast) rest.pop_back();
        return isLast;
    };
    const std::string name = command.front();
    while (name == "create") {
        if (takes("ephemeral")) command.emplace_back("-e");
        else if (takes("sequential")) command.emplace_back("-s");
        else return;
    }
    if (rest.size() > 2 && rest.end()[-2] == "version") {
        command.insert(command.end(), {"-v", rest.back()});
        rest.resize(rest.size() - 2);
        takes("if");
    } else if (rest.size() > 2 && rest.end()[-2] == "+" && takes("watch")) {
        command.emplace_back("-w");
        takes("+");
    }
}

const Reply* replyToCommand(const Event& command, ClientId client, const Trace& trace, const ClusterView& view) {
    const Event* request = trace.newest({.kinds = {EventKind::ClientRequest}, .actor = client, .from = command.id},
                                        [&command](const Event& e) { return e.cause == command.id; });
    const ClientView* sender = clientIn(view, client);
    if (!request || !sender) return nullptr;
    const std::int64_t xid = fields::Call{*request}.xid();
    const Event* reply = trace.newest({.kinds = {EventKind::ClientReply}, .actor = client, .from = request->id},
                                      [xid](const Event& e) { return fields::Call{e}.xid() == xid; });
    return reply ? sender->replies.find(reply->time, xid) : nullptr;
}

}  // namespace

bool invitesTyping(const Script& script) {
    bool isInvited = false;
    for (const Statement& statement : script.statements) {
        const auto* command = std::get_if<Command>(&statement.what);
        if (isInvited && command && typistOf(*command)) return true;
        isInvited = cueOf<Invitation>(statement) || (isInvited && isRemark(statement));
    }
    return false;
}

std::string lineOf(const Command& command) {
    if (!typistOf(command)) return {};
    const auto* call = std::get_if<ClientCall>(&command);
    const std::string line = call ? lineOfWords(wordsOfRequest(call->request)) : "close";
    // Since zkCli has no escapes, some data cannot be typed.
    const std::optional<Invocation> parsed = parseInvocation(line);
    return parsed && means(*parsed, command) && line.find('\n') == line.npos ? line : std::string();
}

bool means(const Invocation& invocation, const Command& command) {
    using Kind = Invocation::Kind;
    if (!typistOf(command)) return false;
    const auto* call = std::get_if<ClientCall>(&command);
    if (!call) return invocation.kind == Kind::Close || invocation.kind == Kind::Quit;
    return invocation.kind == Kind::Call && !invocation.isRecursive && !invocation.printsStat &&
           invocation.request == call->request;
}

bool isSlipOf(std::string_view typed, std::string_view wanted) {
    constexpr std::size_t kLettersOfFlag = 3;
    if (wanted.empty() || std::max(typed.size(), wanted.size()) > kLongestCompared) return false;
    return editsBetween(lineOfWords(splitWords(typed)), wanted) <= kLettersOfFlag;
}

std::string suggestionFor(std::string_view line) {
    line = withoutPrompt(line);
    if (line.size() > kLongestCompared) return {};
    Words rest = wordsOfAttempt(std::string(line));
    // Without a path, the line may be one of the .lab language, whose "start" is close to "stat".
    if (std::ranges::none_of(rest, [](const std::string& word) { return word.starts_with('/'); })) return {};
    const std::string name = lowered(rest.front());
    Words words = parseInvocation(name) ? Words{name} : commandMeantBy(name);
    if (words.empty()) return {};
    rest.erase(rest.begin());
    takeSpelledFlags(words, rest);
    if (rest.size() > 2 && rest.end()[-2] == "=") rest.erase(rest.end() - 2);
    words.insert(words.end(), rest.begin(), rest.end());
    const std::string meant = lineOfWords(words);
    return lowered(meant) == lowered(lineOfWords(splitWords(line))) ? std::string() : meant;
}

std::vector<Notification> notificationsSince(EventId first, const Trace& trace) {
    constexpr std::size_t kScreenful = 20;
    std::vector<Notification> found;
    Trace::Search search{.kinds = {EventKind::ClientEventQueued}, .from = first};
    for (const Event* e = trace.newest(search); e && found.size() < kScreenful; e = trace.newest(search)) {
        found.push_back({e->actor.client(), watcherText(fields::Watch{*e}.type(), trace.text(e->text))});
        search.before = e->id;
    }
    std::ranges::reverse(found);
    return found;
}

Transcript lastTranscript(const Trace& trace, const ClusterView& view) {
    const Event* given = trace.newest({.kinds = {EventKind::Command}}, [&trace](const Event& e) {
        return trace.command(e) && typistOf(*trace.command(e));
    });
    if (!given) return {};
    const Command& command = *trace.command(*given);
    Transcript transcript{typistOf(command), lineOf(command), {}, notificationsSince(given->id, trace)};
    const std::optional<Invocation> invocation = parseInvocation(transcript.line);
    const Reply* reply = replyToCommand(*given, transcript.client, trace, view);
    if (reply && invocation && invocation->kind == Invocation::Kind::Call)
        Exchange(*invocation).receive(*reply, transcript.reply);
    return transcript;
}

}  // namespace zab::zkcli

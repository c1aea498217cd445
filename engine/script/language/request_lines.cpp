// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/language/request_lines.h"

#include "engine/core/base/split.h"
#include "engine/script/language/words.h"
#include "engine/zookeeper/ops/auth.h"
#include "engine/zookeeper/ops/check.h"
#include "engine/zookeeper/ops/create.h"
#include "engine/zookeeper/ops/delete.h"
#include "engine/zookeeper/ops/multi.h"
#include "engine/zookeeper/ops/reconfig.h"
#include "engine/zookeeper/ops/set_acl.h"
#include "engine/zookeeper/ops/set_data.h"
#include "engine/zookeeper/ops/watches.h"

namespace zab::script {
namespace {

/// Those that take a path and nothing else, or a watch as well.
struct PlainCall {
    std::string_view word;
    OpCode op;
    bool mayWatch;
};
constexpr PlainCall kPlainCalls[] = {{"get", OpCode::GetData, true},
                                     {"exists", OpCode::Exists, true},
                                     {"children", OpCode::GetChildren, true},
                                     {"children2", OpCode::GetChildren2, true},
                                     {"getacl", OpCode::GetAcl, false},
                                     {"descendants", OpCode::GetAllChildrenNumber, false},
                                     {"ephemerals", OpCode::GetEphemerals, false}};

std::int32_t takeVersion(LineReader& line) {
    return line.acceptWord("version") ? static_cast<std::int32_t>(line.number(say::aVersion, INT32_MIN, INT32_MAX))
                                      : -1;
}

/// "after 2147483646": as if so many had been there before.
std::int32_t takeAfter(LineReader& line) {
    return line.acceptWord("after") ? static_cast<std::int32_t>(line.number(say::howManyBefore, 0, INT32_MAX)) : -1;
}

Acl takeAcl(LineReader& line) {
    const std::optional<Acl> acl =
        line.peek().kind == Token::Kind::String ? aclFromText(line.peek().text) : std::nullopt;
    if (!acl) line.failExpected(say::anAcl);
    line.take();
    return *acl;
}

Request parseCreate(LineReader& line, bool withStat) {
    ops::Create r{.path = line.path()};
    r.isNull = line.acceptWord("null");
    if (!r.isNull && line.atText()) r.data = line.take().text;
    const bool container = line.acceptWord("container");
    bool sequential = !container && line.acceptWord("sequential");
    const bool ephemeral = !container && line.acceptWord("ephemeral");
    sequential = sequential || (!container && line.acceptWord("sequential"));
    r.mode = container ? CreateMode::Container : static_cast<CreateMode>((ephemeral ? 1 : 0) + (sequential ? 2 : 0));
    if (!container && !ephemeral && line.acceptWord("ttl")) {
        r.ttlMs = line.time(say::timeToLive, msec(1)).us / 1000;
        r.mode = sequential ? CreateMode::SequentialTtl : CreateMode::Ttl;
    }
    r.op = withStat && createOp(r.mode) == OpCode::Create ? OpCode::Create2 : createOp(r.mode);
    if (line.acceptWord("acl")) r.acl = takeAcl(line);
    r.after = takeAfter(line);
    return r;
}

/// What may be a part of a multi.
std::optional<Request> parseChange(LineReader& line) {
    if (line.acceptWord("create")) return parseCreate(line, false);
    if (line.acceptWord("create2")) return parseCreate(line, true);
    if (line.acceptWord("delete")) return ops::Delete{.path = line.path(), .version = takeVersion(line)};
    if (!line.acceptWord("set")) return std::nullopt;
    ops::SetData r{.path = line.path()};
    r.isNull = line.acceptWord("null");
    if (!r.isNull) r.data = line.string(say::theData);
    r.version = takeVersion(line);
    r.after = takeAfter(line);
    return r;
}

Request parseMulti(LineReader& line, OpCode op) {
    ops::Multi multi{op};
    do {
        if (op == OpCode::MultiRead) {
            const std::string word = line.acceptOneOf({"get", "children"});
            if (word.empty()) line.failExpected(say::oneOfWords("get", "children"));
            multi.parts.emplace_back(word == "get" ? OpCode::GetData : OpCode::GetChildren, line.path());
        } else if (line.acceptWord("check")) {
            multi.parts.emplace_back(ops::Check{.path = line.path(), .version = takeVersion(line)});
        } else if (std::optional<Request> change = parseChange(line)) {
            multi.parts.push_back(std::move(*change));
        } else {
            line.failExpected(say::oneOfWords("create, set, delete", "check"));
        }
    } while (line.acceptSign('|'));
    return multi;
}

std::optional<Request> parseWatchRequest(LineReader& line) {
    if (line.acceptWord("watch")) {
        ops::AddWatch r{.path = line.validPath()};
        if (line.acceptWord("recursive")) r.mode = WatchMode::PersistentRecursive;
        else if (!line.acceptWord("persistent")) line.failExpected(say::oneOfWords("persistent", "recursive"));
        return r;
    }
    if (!line.acceptWord("unwatch")) return std::nullopt;
    ops::RemoveWatches r{.path = line.validPath()};
    if (line.acceptWord("data")) r.type = WatcherType::Data;
    else if (line.acceptWord("children")) r.type = WatcherType::Children;
    else line.acceptWord("any");
    return r;
}

/// "S4 S5 observers S6" as "4,5,6:observer".
std::string takeMembers(LineReader& line) {
    std::string text;
    const auto take = [&](const char* role) {
        for (const ServerId id : line.servers())
            text.append(text.empty() ? "" : ",").append(std::to_string(id.value)).append(role);
    };
    if (!line.isWord("observers")) take("");
    if (line.acceptWord("observers")) take(":observer");
    return text;
}

Request parseReconfig(LineReader& line) {
    ops::Reconfig r{.byNumbers = true};
    if (line.acceptWord("members")) r.members = takeMembers(line), r.isIncremental = false;
    if (r.members.empty() && line.acceptWord("add")) r.joining = takeMembers(line);
    if (r.members.empty() && line.acceptWord("remove"))
        for (const ServerId id : line.servers())
            r.leaving.append(r.leaving.empty() ? "" : ",").append(std::to_string(id.value));
    if (r.members.empty() && r.joining.empty() && r.leaving.empty())
        line.failExpected(say::oneOfWords("add, remove", "members"));
    if (line.acceptWord("version")) r.fromVersion = line.zxid().value;
    return r;
}

std::string reconfigText(const ops::Reconfig& r) {
    std::string text = "reconfig";
    for (const auto& [word, list] :
         {std::pair{" members", &r.members}, {" add", &r.joining}, {" remove", &r.leaving}}) {
        if (!list->empty()) text += word;
        bool observes = false;
        for (const std::string_view item : ops::Reconfig::items(*list))
            text.append(item.ends_with(":observer") && !std::exchange(observes, true) ? " observers S" : " S")
                .append(item.substr(0, item.find(':')));
    }
    return r.fromVersion == -1 ? text : text + " version " + toString(Zxid{r.fromVersion});
}

std::string versionText(std::int32_t version) { return version != -1 ? " version " + std::to_string(version) : ""; }
std::string afterText(std::int32_t after) { return after >= 0 ? " after " + std::to_string(after) : ""; }
std::string bytesText(const Request& r) {
    return "request " + std::to_string(static_cast<int>(r.op())) + " " + quoted(juteOf(r));
}

std::string createText(const ops::Create& r) {
    std::string text = (r.op == OpCode::Create2 ? "create2 " : "create ") + pathText(r.path);
    if (r.isNull || !r.data.empty()) text += r.isNull ? " null" : " " + quoted(r.data);
    if (isEphemeral(r.mode)) text += " ephemeral";
    if (isSequential(r.mode)) text += " sequential";
    if (r.mode == CreateMode::Container) text += " container";
    if (hasTtl(r.mode)) text += " ttl " + std::to_string(r.ttlMs) + "ms";
    if (!r.acl.isOpen()) text += " acl " + quoted(aclText(r.acl));
    return text + afterText(r.after);
}

std::string multiText(const ops::Multi& r) {
    std::string text = r.op == OpCode::Multi ? "multi" : "multiread";
    for (const Request& part : r.parts) text.append(&part == &r.parts.front() ? " " : " | ").append(requestText(part));
    return text;
}

/// A real client may send what no words can say.
bool isReadAs(std::string_view text, const Request& request) {
    static const Scenario none;
    try {
        LineReader line(takeLine(text), none);
        return parseRequest(line) == request && line.atEnd();
    } catch (const ParseFailure&) {
        return false;
    }
}

}  // namespace

std::int64_t takeHex(LineReader& line) {
    const std::string& text = line.peek().text;
    std::uint64_t bits = 0;
    const bool isHex =
        text.starts_with("0x") && text.size() > 2 && text.size() <= 18 &&
        std::from_chars(text.data() + 2, text.data() + text.size(), bits, 16).ptr == text.data() + text.size();
    if (!isHex) line.failExpected(say::aHexNumber);
    line.take();
    return static_cast<std::int64_t>(bits);
}

std::string pathText(const std::string& path) {
    const bool plain = !path.empty() && path[0] == '/' && path.back() != ',' && path.back() != ';' &&
                       std::ranges::all_of(path, [](char c) {
                           return c > 0x20 && c < 0x7f && c != '"' && c != '|' && c != '(' && c != ')';
                       });
    return plain ? path : quoted(path);
}

Request parseRequest(LineReader& line) {
    if (std::optional<Request> change = parseChange(line)) return *change;
    if (std::optional<Request> ofWatches = parseWatchRequest(line)) return *ofWatches;
    for (const auto& [word, op, mayWatch] : kPlainCalls)
        if (line.acceptWord(word)) return {op, line.path(), mayWatch && line.acceptWord("watch")};
    if (line.acceptWord("sync")) return {OpCode::Sync, line.atEnd() ? "/" : line.path()};
    if (line.acceptWord("setacl"))
        return ops::SetAcl{.path = line.path(), .acl = takeAcl(line), .version = takeVersion(line)};
    if (line.acceptWord("multi")) return parseMulti(line, OpCode::Multi);
    if (line.acceptWord("multiread")) return parseMulti(line, OpCode::MultiRead);
    if (line.acceptWord("reconfig")) return parseReconfig(line);
    if (line.acceptWord("whoami")) return {OpCode::WhoAmI};
    if (!line.acceptWord("auth"))
        line.failExpected(say::wordsOrRecipe(
            "connect, close, crash, load, callback, create, set, delete, get, exists, children, multi, getacl, setacl, reconfig, sync, watch, unwatch, auth, at, lookup"));
    if (line.peek().kind != Token::Kind::Word) line.failExpected(say::aScheme);
    return ops::Auth{.scheme = line.take().text, .data = line.string(say::whatSchemeAsksFor)};
}

std::string requestText(const Request& r) {
    const std::string path = pathText(r.path());
    if (const auto* create = r.as<ops::Create>()) return createText(*create);
    if (const auto* set = r.as<ops::SetData>())
        return "set " + path + " " + (set->isNull ? "null" : quoted(set->data)) + versionText(set->version) +
               afterText(set->after);
    if (const auto* remove = r.as<ops::Delete>()) return "delete " + path + versionText(remove->version);
    if (const auto* check = r.as<ops::Check>()) return "check " + path + versionText(check->version);
    if (const auto* set = r.as<ops::SetAcl>())
        return "setacl " + path + " " + quoted(aclText(set->acl)) + versionText(set->version);
    if (const auto* multi = r.as<ops::Multi>()) return multiText(*multi);
    if (const auto* reconfig = r.as<ops::Reconfig>(); reconfig && reconfig->byNumbers) return reconfigText(*reconfig);
    if (const auto* auth = r.as<ops::Auth>()) return "auth " + auth->scheme + " " + quoted(auth->data);
    if (const auto* add = r.as<ops::AddWatch>())
        return "watch " + path + (add->mode == WatchMode::Persistent ? " persistent" : " recursive");
    if (const auto* remove = r.as<ops::RemoveWatches>(); remove && r.op() == OpCode::RemoveWatches) {
        const bool ofData = remove->type == WatcherType::Data;
        return "unwatch " + path + (ofData ? " data" : (remove->type == WatcherType::Children ? " children" : " any"));
    }
    for (const PlainCall& call : kPlainCalls)
        if (r.op() == call.op) return std::string(call.word).append(" ").append(path).append(r.watch() ? " watch" : "");
    if (r.op() == OpCode::Sync) return "sync " + path;
    return r.op() == OpCode::WhoAmI ? "whoami" : bytesText(r);
}

std::optional<Command> parseRealClient(LineReader& line, ClientId client) {
    if (line.acceptWord("hangs")) {
        line.expectWord("up");
        return RealHangUp{client};
    }
    const auto whole = [&line](const Phrase& what) {
        return static_cast<std::int32_t>(line.number(what, INT32_MIN, INT32_MAX));
    };
    if (line.acceptWord("sends")) {
        const std::int32_t xid = whole(say::numberOfCall);
        if (const std::string word = line.acceptOneOf({"ping", "close"}); !word.empty())
            return RealSend{client, xid, Request(word == "ping" ? OpCode::Ping : OpCode::CloseSession)};
        if (!line.acceptWord("request")) return RealSend{client, xid, parseRequest(line)};
        const auto op = static_cast<OpCode>(whole(say::anOpCode));
        const std::string bytes = line.string(say::theData);
        JuteReader in(bytes);
        return RealSend{client, xid, Request::read(op, in)};
    }
    if (!line.acceptWord("opens")) return std::nullopt;
    RealOpen open{client, line.server(), {}};
    line.expectWord("from");
    open.address = line.string(say::addressOfClient);
    line.expectWord("timeout");
    open.timeoutMs = whole(say::sessionTimeout);
    if (line.acceptWord("session")) open.session = {takeHex(line)};
    if (line.acceptWord("seen")) open.seen = {takeHex(line)};
    open.wrongPassword = line.acceptWord("wrong-password");
    open.readOnly = line.acceptWord("read-only");
    open.isStrict = line.acceptWord("strict");
    return open;
}

std::string realClientText(const RealOpen& open) {
    std::string text = toString(open.client) + " opens " + toString(open.server) + " from " + quoted(open.address) +
                       " timeout " + std::to_string(open.timeoutMs);
    if (open.session) text += " session 0x" + hexText(open.session.value);
    if (open.seen != Zxid()) text += " seen 0x" + hexText(open.seen.value);
    return text + (open.wrongPassword ? " wrong-password" : "") + (open.readOnly ? " read-only" : "") +
           (open.isStrict ? " strict" : "");
}

std::string realClientText(const RealSend& send) {
    const std::string head = toString(send.client) + " sends " + std::to_string(send.xid) + " ";
    if (send.request.op() == OpCode::Ping || send.request.op() == OpCode::CloseSession)
        return head + (send.request.op() == OpCode::Ping ? "ping" : "close");
    const std::string words = requestText(send.request);
    return head + (isReadAs(words, send.request) ? words : bytesText(send.request));
}

}  // namespace zab::script

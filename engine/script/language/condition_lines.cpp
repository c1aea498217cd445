// SPDX-License-Identifier: GPL-3.0-or-later
// The words behind `expect`, `run until`, `holds` and `because`.
#include "engine/script/language/line_reader.h"
#include "engine/script/language/words.h"
#include "engine/teaching/explain/anomalies.h"

#include <optional>

namespace zab::script {
namespace {

constexpr std::int64_t kMostCounted = 1000000000;

std::string wordAt(const LineReader& line) {
    return line.peek().kind == Token::Kind::Word ? line.peek().text : std::string();
}

/// Consumes the next word and returns its value.
template <class T>
T takeNamed(LineReader& line, const std::optional<T>& value, const Phrase& expected) {
    if (!value) line.failExpected(expected);
    line.take();
    return *value;
}

std::optional<std::string> acceptText(LineReader& line) {
    return line.atText() ? std::optional(line.take().text) : std::nullopt;
}

that::Servers serversBehind(LineReader& line, std::string_view word) {
    return line.acceptWord(word) ? line.servers() : that::Servers();
}

/// What may have a "no" before it. In braces the line is read from left to right.
std::optional<Condition> parseEitherWay(LineReader& line, bool wanted) {
    if (line.acceptWord("znode")) {
        that::HasZnode c{{}, line.path(), wanted ? acceptText(line) : std::nullopt, wanted};
        c.servers = serversBehind(line, "on");
        return c;
    }
    if (line.acceptWord("session")) {
        const ClientId client = line.client();
        return that::HasSession{serversBehind(line, "on"), client, wanted};
    }
    if (line.acceptWord("holder")) {
        std::string path = line.path();
        return that::Holds{wanted ? line.client() : ClientId(), std::move(path)};
    }
    if (line.acceptWord("leader"))
        return wanted ? Condition(that::Leads{line.isServer() ? line.server() : ServerId()}) : that::NobodyLeads{};
    if (line.acceptWord("quorum")) return that::HasQuorum{wanted};
    if (line.acceptWord("rule")) return that::Decided{line.rule(), serversBehind(line, "at"), wanted};
    if (line.acceptWord("eureka")) return that::HasLease{line.servers(), takeAddress(line), wanted};
    if (line.acceptWord("self-preservation")) return that::PreservesItself{line.servers(), wanted};
    if (!line.acceptWord("violation")) return std::nullopt;
    if (!wanted) return that::Violated{};
    return that::Violated{
        takeNamed(line, byName<Property>(wordAt(line), [](Property p) { return propertyInfo(p).id; }), say::aProperty)};
}

/// "NodeDataChanged /a", a state such as "Expired", or an asynchronous call such as "getData /a"; the name of a watcher
/// behind it.
that::CalledBack parseCallback(LineReader& line, ClientId client, bool wanted) {
    const auto event = watchEventByName(wordAt(line));
    const auto state = keeperStateByName(wordAt(line));
    const auto call = callByName(wordAt(line));
    if (!state && !call && !event)
        line.failExpected(say::wordsOrOperation(
            "NodeCreated, NodeDeleted, NodeDataChanged, NodeChildrenChanged, DataWatchRemoved, ChildWatchRemoved, PersistentWatchRemoved, SyncConnected, Disconnected, AuthFailed, Expired, Closed"));
    line.take();
    that::CalledBack c{client, {}, {}, {}, {}};
    if (state) c.word = keeperStateName(*state);
    else c.word = call ? opName(*call) : watchEventName(*event), c.path = line.path();
    if (!call) c.watcher = acceptText(line).value_or("");
    if (!wanted) c.times = 0;
    else if (line.acceptWord("times")) c.times = line.number(say::howMany, 0, kMostCounted);
    return c;
}

Condition parseClientCondition(LineReader& line, bool inRun) {
    const ClientId client = line.client();
    if (line.acceptWord("reply")) {
        that::Replied c{
            client, takeNamed(line, errorByName(wordAt(line)), say::okOrError), acceptText(line), {}, kNever};
        if (line.acceptWord("after")) c.least = line.time(say::theWait);
        if (!inRun && line.acceptWord("within")) c.most = line.time(say::aLimit, c.least);
        return c;
    }
    if (line.acceptWord("no")) {
        if (line.acceptWord("reply")) return that::Unanswered{client};
        if (!line.acceptWord("callback")) line.failExpected(say::oneOfWords("callback", "reply"));
        return parseCallback(line, client, false);
    }
    if (line.acceptWord("watch"))
        return that::Notified{
            client,
            takeNamed(line, watchEventByName(wordAt(line)),
                      say::oneOfWords("NodeCreated, NodeDeleted, NodeDataChanged", "NodeChildrenChanged")),
            line.path()};
    if (line.acceptWord("callback")) return parseCallback(line, client, true);
    if (line.acceptWord("lookup")) return parseLookedUp(line, client);
    if (const auto state = acceptRecipeState(line)) return that::InRecipe{client, line.path(), *state};
    if (line.acceptWord("knows")) return that::Knows{client, line.path(), line.string(say::whatItKnows)};
    if (line.acceptWord("frozen")) return that::Frozen{client};
    if (line.acceptWord("at")) return that::ConnectedTo{client, line.server()};
    if (line.acceptWord("zxid")) return that::HasSeen{client, line.zxid()};
    if (std::string state = line.acceptOneOf(
            {"CONNECTED", "CONNECTEDREADONLY", "CONNECTING", "CLOSED", "NOT_CONNECTED", "AUTH_FAILED"});
        !state.empty())
        return that::ClientIs{client, std::move(state)};
    line.failExpected(say::wordsOrRecipeState("reply, watch, callback, lookup, at, zxid, knows",
                                              "frozen, CONNECTED, CONNECTING, CLOSED, NOT_CONNECTED, AUTH_FAILED",
                                              "no"));
}

Condition parseServerCondition(LineReader& line) {
    that::Servers servers = line.servers();
    if (line.acceptWord("zxid")) return that::HasZxid{std::move(servers), line.zxid()};
    if (line.acceptWord("epoch")) return that::HasEpoch{std::move(servers), line.number(say::anEpoch, 0, INT32_MAX)};
    const bool wanted = !line.acceptWord("not");
    if (const std::string word = line.acceptOneOf({"logged", "fsynced"}); !word.empty())
        return that::Logged{std::move(servers), line.zxid(), word == "fsynced", wanted};
    if (!wanted) line.failExpected(say::oneOfWords("logged", "fsynced"));
    return that::InState{
        std::move(servers),
        takeNamed(line, byName<ServerState>(wordAt(line), stateName, 0, 4),
                  say::oneOfWords("zxid, epoch, logged, fsynced, not, LOOKING, FOLLOWING, LEADING", "OBSERVING"))};
}

constexpr std::pair<std::string_view, Anomaly> kAnomalyWords[] = {
    {"stale-read", Anomaly::StaleRead},     {"backward-read", Anomaly::BackwardRead},
    {"missed-value", Anomaly::MissedValue}, {"unacknowledged-write", Anomaly::UnacknowledgedWrite},
    {"lost-write", Anomaly::LostWrite},     {"lost-acknowledged-write", Anomaly::LostAcknowledgedWrite},
};

Condition parseCondition(LineReader& line, bool inRun, const Phrase& otherwise) {
    const bool wanted = !line.acceptWord("no");
    if (std::optional<Condition> either = parseEitherWay(line, wanted)) return std::move(*either);
    if (!wanted)
        line.failExpected(
            say::oneOfWords("leader, quorum, znode, rule, session, violation, holder, eureka", "self-preservation"));
    if (line.acceptWord("epoch")) return that::EpochRuns{line.number(say::anEpoch, 0, INT32_MAX)};
    for (const auto& [word, anomaly] : kAnomalyWords)
        if (line.acceptWord(word)) return that::Occurred{anomaly};
    if (line.acceptWord("leaders")) return that::Leaders{line.number(say::howMany, 1, kMaxServers)};
    if (line.acceptWord("holders")) return that::Holders{line.path(), line.number(say::howMany, 1, kMostCounted)};
    if (line.acceptWord("acks")) return that::Acks{line.zxid(), line.number(say::howMany, 0, kMostCounted)};
    if (line.acceptWord("sync"))
        return that::Synchronized{line.server(), takeNamed(line, byName<SyncMode>(wordAt(line), syncName, 1, 4),
                                                           say::oneOfWords("DIFF, TRUNC", "SNAP"))};
    if (line.acceptWord("refused")) return that::Down{line.servers(), true};
    if (line.acceptWord("down")) return that::Down{line.servers(), false};
    if (line.acceptWord("same")) {
        line.expectWord("trees");
        const bool namesNone =
            line.atEnd() || line.isWord("within") || line.isWord("and") || line.isWord("or") || line.isWord("for");
        return that::SameTrees{namesNone ? that::Servers() : line.servers()};
    }
    if (line.acceptWord("children")) return that::HasChildren{line.path(), line.number(say::howMany, 0, kMostCounted)};
    if (std::string of = line.acceptOneOf({"notifications", "reads", "packets", "accepted", "rejected"}); !of.empty())
        return that::Tally{line.path(), std::move(of), line.number(say::howMany, 0, kMostCounted)};
    if (line.isClient()) return parseClientCondition(line, inRun);
    if (line.isServer() || line.isWord("all")) return parseServerCondition(line);
    line.failExpected(otherwise);
}

}  // namespace

Expect parseExpect(LineReader& line, bool inRun) {
    Expect expect(parseCondition(line, inRun, inRun ? say::whatToRunUntil(say::whatToExpect) : say::whatToExpect));
    while (line.isWord("and")) {
        if (expect.all.size() == Expect::kMost) line.fail(line.peek(), say::mostConditions(Expect::kMost));
        line.take();
        expect.all.push_back(parseCondition(line, inRun, say::whatToExpect));
    }
    return expect;
}

}  // namespace zab::script

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/teaching/recording/recording_outcomes.h"

#include "engine/core/base/phrases.h"
#include "engine/script/language/lexer.h"
#include "engine/script/language/words.h"
#include "engine/script/player/expectation.h"
#include "engine/script/player/until.h"
#include "engine/simulator/lab/lab.h"
#include "engine/zookeeper/ops/watches.h"
#include "engine/zookeeper/tree/paths.h"

#include <algorithm>

namespace zab::recording {
namespace {

template <class T>
void addUpTo(std::vector<T>& all, std::size_t most, const T& one) {
    if (all.size() < most && std::ranges::count(all, one) == 0) all.push_back(one);
}

class OutcomeFinder {
public:
    OutcomeFinder(const Lab& asked, const Lab& revealed, const Wording& wording)
        : m_asked(asked), m_revealed(revealed), m_wording(wording), m_before(asked.view()), m_after(revealed.view()) {}

    std::vector<QuestionTopic> find() {
        std::vector<std::string> paths = m_revealed.scenario().shown.paths;
        for (auto logged = m_revealed.commands().rbegin(); logged != m_revealed.commands().rend(); ++logged)
            if (const Request* write = writeOf(logged->command)) addUpTo(paths, kMost, write->path());
        leader();
        for (const std::string& path : paths) znode(path);
        for (const RecipeView& recipe : m_after.recipes) holder(recipe);
        for (const ClientView& client : m_after.clients) reply(client.id);
        for (const LoggedCommand& logged : m_revealed.commands())
            if (const auto* call = std::get_if<ClientCall>(&logged.command)) watches(*call, paths);
        for (const ClientView& client : m_after.clients) session(client.id);
        std::stable_partition(m_found.begin(), m_found.end(),
                              [](const QuestionTopic& outcome) { return outcome.changes; });
        m_found.resize(std::min(m_found.size(), kMost));
        return std::move(m_found);
    }

private:
    static constexpr std::size_t kMost = 40;

    Choice choice(const Phrase& text, std::string holds) const {
        return {m_wording(m_asked.scenario().ensemble.myIds.in(text)), std::move(holds)};
    }
    bool holds(const std::string& words, const Lab& lab) const {
        const auto condition = conditionOf(words, lab.scenario());
        const auto* expect = std::get_if<Expect>(&condition);
        return expect && !expect->all.empty() && script::check(*expect, lab, m_asked.trace().size()).empty();
    }
    std::optional<std::size_t> theOneThatHolds(const std::vector<Choice>& choices, const Lab& lab) const {
        std::vector<std::size_t> found;
        for (std::size_t i = 0; i < choices.size(); ++i)
            if (holds(choices[i].holds, lab) || (found.empty() && choices[i].holds == "otherwise")) found.push_back(i);
        return found.size() == 1 ? std::optional(found.front()) : std::nullopt;
    }
    void offer(const std::string& key, const Phrase& question, std::vector<Choice> choices, bool isNews = false) {
        if (choices.size() < Option::kLeast || std::ranges::count(m_found, key, &QuestionTopic::key) > 0) return;
        const std::optional<std::size_t> right = theOneThatHolds(choices, m_revealed);
        if (!right) return;
        const bool changes = isNews || right != theOneThatHolds(choices, m_asked);
        m_found.push_back(
            {key, m_wording(m_asked.scenario().ensemble.myIds.in(question)), std::move(choices), changes});
    }
    bool anyServerRuns() const {
        return std::ranges::any_of(m_after.servers, [](const ServerView& s) { return isRunning(s); });
    }

    void leader() {
        std::vector<ServerId> candidates;
        for (const Lab* lab : {&m_revealed, &m_asked})
            if (const ServerId leads = script::leaderOf(lab->world())) addUpTo(candidates, Option::kUsual - 1, leads);
        for (auto server = m_after.servers.rbegin(); server != m_after.servers.rend(); ++server)
            if (!server->observer) addUpTo(candidates, Option::kUsual - 1, server->id);
        std::ranges::sort(candidates, {}, &ServerId::value);
        std::vector<Choice> choices;
        choices.reserve(Option::kUsual);
        for (const ServerId server : candidates)
            choices.push_back(choice(server, "leader " + m_asked.scenario().ensemble.myIds.name(server)));
        choices.push_back(choice(say::outcomeNobody, "no leader"));
        offer("leader", say::outcomeWhoLeads, std::move(choices));
    }

    /// Two at most, those that it has at the two moments first, in the order of the alphabet.
    std::vector<std::string> valuesOf(const std::string& path, std::vector<std::string> values = {}) const {
        for (const ClusterView* view : {&m_after, &m_before})
            for (const ServerView& server : view->servers)
                if (const Znode* found = server.tree.find(path); found && isRunning(server))
                    addUpTo(values, 2, std::string(found->data));
        for (auto logged = m_revealed.commands().rbegin(); logged != m_revealed.commands().rend(); ++logged)
            if (const Request* write = writeOf(logged->command);
                write && write->path() == path && write->op() != OpCode::Delete)
                addUpTo(values, 2, write->data());
        std::ranges::sort(values);
        return values;
    }

    void znode(const std::string& path) {
        if (!anyServerRuns()) return;
        const std::string exists = "znode " + pathWords(path);
        std::vector<Choice> choices;
        if (const std::vector<std::string> values = valuesOf(path); values.size() > 1)
            for (const std::string& value : values)
                choices.push_back(
                    choice(say::outcomeHolds(value), std::string(exists).append(" ").append(script::quoted(value))));
        else choices.push_back(choice(say::outcomeExists, exists));
        choices.push_back(choice(say::outcomeIsAbsent, "no " + exists));
        choices.push_back(choice(say::outcomeDiffers, "otherwise"));
        offer(exists, say::outcomeOfZnode(path), std::move(choices));
    }

    void reply(ClientId id) {
        const Request* last = nullptr;
        bool isOpen = script::waitsForReply(m_asked.world(), id);
        for (const LoggedCommand& logged : m_revealed.commands())
            if (const auto* call = std::get_if<ClientCall>(&logged.command); call && call->client == id)
                last = &call->request, isOpen = isOpen || logged.step >= m_asked.step();
        if (!last || !isOpen) return;
        const Reply& got = m_revealed.world().clients()[static_cast<std::size_t>(id.value - 1)]->client.lastReply();
        const bool isAnswered = !script::waitsForReply(m_revealed.world(), id);
        // With a limit the reply to an earlier call does not count while this one waits.
        const auto replied = [&](const std::string& with) { return toString(id) + " reply " + with + " within 1h"; };
        std::vector<Choice> choices;
        if (last->op() == OpCode::GetData)
            for (const std::string& value :
                 valuesOf(last->path(), isAnswered && got.error == ErrorCode::Ok ? std::vector{got.data}
                                                                                 : std::vector<std::string>()))
                choices.push_back(choice(say::outcomeReads(value), replied("OK " + script::quoted(value))));
        if (choices.empty()) choices.push_back(choice(say::outcomeSucceeds, replied("OK")));
        const std::string error(
            errorName(isAnswered && got.error != ErrorCode::Ok ? got.error : ErrorCode::ConnectionLoss));
        choices.push_back(choice(say::outcomeFails(error), replied(error)));
        choices.push_back(choice(say::outcomeWaits, toString(id) + " no reply"));
        offer("reply " + toString(id), say::outcomeOfCall(id), std::move(choices), true);
    }

    void holder(const RecipeView& recipe) {
        if (!isChain(recipe.kind)) return;
        const auto isHolding = [](const RecipePartView& part) { return part.state == RecipeState::Holding; };
        const bool several = std::ranges::count_if(recipe.parts, isHolding) > 1;
        const std::size_t most = Option::kUsual - (several ? 2 : 1);
        std::vector<ClientId> candidates;
        for (const RecipePartView& part : recipe.parts)
            if (isHolding(part)) addUpTo(candidates, most, part.client);
        const auto earlier = std::ranges::find(m_before.recipes, recipe.path, &RecipeView::path);
        for (const RecipeView* view : {earlier == m_before.recipes.end() ? &recipe : &*earlier, &recipe})
            for (const RecipePartView& part : view->parts) addUpTo(candidates, most, part.client);
        std::ranges::sort(candidates, {}, &ClientId::value);
        const std::string held = "holder " + pathWords(recipe.path);
        std::vector<Choice> choices;
        choices.reserve(Option::kUsual);
        for (const ClientId client : candidates)
            choices.push_back(choice(toString(client), std::string(held).append(" ").append(toString(client))));
        choices.push_back(choice(say::quizNoClientAtAll, "no " + held));
        if (choices.size() < Option::kUsual && candidates.size() > 1)
            choices.push_back(choice(say::outcomeSeveral, "otherwise"));
        offer(
            held,
            recipe.kind == RecipeKind::Election ? say::outcomeOfElection(recipe.path) : say::outcomeOfLock(recipe.path),
            std::move(choices));
    }

    void watches(const ClientCall& call, const std::vector<std::string>& written) {
        const Request& r = call.request;
        if ((!r.watch() && r.op() != OpCode::AddWatch) || !isValidPath(r.path())) return;
        if (const auto* added = r.as<ops::AddWatch>(); !added || added->mode != WatchMode::PersistentRecursive)
            return watcher(call.client, r.path(), r.op());
        for (const std::string& path : written)
            if (path == r.path() || r.path() == "/" || path.starts_with(r.path() + "/"))
                watcher(call.client, path, r.op());
    }

    /// Of several events that came only one is an option, so that only one is right.
    void watcher(ClientId client, const std::string& path, OpCode op) {
        using enum WatchEventType;
        const auto called = [&](WatchEventType type) {
            return toString(client) + " callback " + std::string(watchEventName(type)) + " " + pathWords(path);
        };
        const auto came = [&](WatchEventType type) { return holds(called(type), m_revealed); };
        std::vector<WatchEventType> types;
        for (const WatchEventType type : {NodeCreated, NodeDeleted, NodeDataChanged, NodeChildrenChanged})
            if (came(type)) addUpTo(types, 1, type);
        for (const WatchEventType type : {isGetChildren(op) ? NodeChildrenChanged : NodeDataChanged, NodeDeleted,
                                          op == OpCode::Exists ? NodeCreated : NodeDeleted})
            if (!came(type)) addUpTo(types, Option::kUsual - 1, type);
        std::ranges::sort(types);
        std::vector<Choice> choices;
        choices.reserve(Option::kUsual);
        for (const WatchEventType type : types)
            choices.push_back(choice(say::outcomeIsCalled(watchEventName(type)), called(type)));
        choices.push_back(choice(say::outcomeIsNotCalled, "otherwise"));
        offer("watch " + toString(client) + " " + path, say::outcomeOfWatch(client, path), std::move(choices));
    }

    void session(ClientId id) {
        if (!anyServerRuns() ||
            !m_revealed.world().clients()[static_cast<std::size_t>(id.value - 1)]->client.lastSession())
            return;
        const std::string lives = "session " + toString(id);
        // The condition is about the newest session, but the question is about the one that the class sees.
        const ClientView *before = clientIn(m_before, id), *after = clientIn(m_after, id);
        if (before && before->lastSession && before->lastSession != after->lastSession) {
            const std::string expired = toString(id) + " callback Expired";
            const auto keepsIt = [before](const ServerView& s) {
                return isRunning(s) && s.tree.sessionTimeout(before->lastSession);
            };
            if (!holds(expired, m_revealed) || std::ranges::any_of(m_after.servers, keepsIt)) return;
            return offer(lives, say::outcomeOfSession(id),
                         {choice(say::outcomeHasEnded, expired), choice(say::outcomeLives, "otherwise")});
        }
        if (before && before->lastSession && holds("no " + lives, m_asked)) return;
        offer(lives, say::outcomeOfSession(id),
              {choice(say::outcomeLives, lives), choice(say::outcomeHasEnded, "no " + lives),
               choice(say::outcomeDiffers, "otherwise")});
    }

    const Lab &m_asked, &m_revealed;
    const Wording& m_wording;
    ClusterView m_before, m_after;
    std::vector<QuestionTopic> m_found;
};

}  // namespace

std::vector<QuestionTopic> outcomes(const Lab& asked, const Lab& revealed, const Wording& wording) {
    return OutcomeFinder(asked, revealed, wording).find();
}

std::variant<Expect, Phrase> conditionOf(const std::string& holds, const Scenario& scenario) {
    if (script::sameWord(typedPath(holds), "otherwise") && holds.find('"') == std::string::npos) return Expect();
    const auto parsed = parseLine("expect " + holds, scenario);
    if (const auto* error = std::get_if<ScriptError>(&parsed)) return error->message;
    return std::get<Expect>(std::get<Statement>(parsed).what);
}

const Request* writeOf(const Command& command) {
    const auto* call = std::get_if<ClientCall>(&command);
    if (!call || !isValidPath(call->request.path()) || isSequential(call->request.mode())) return nullptr;
    const OpCode op = call->request.op();
    return isCreate(op) || op == OpCode::SetData || op == OpCode::Delete ? &call->request : nullptr;
}

std::string pathWords(const std::string& path) {
    const std::string line = formatCommand(LookupService{ClientId{1}, path});
    return line.substr(line.find_first_of("/\""));
}

}  // namespace zab::recording

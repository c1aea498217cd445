// SPDX-License-Identifier: GPL-3.0-or-later
// Problems about what a client sees: a read, its session, its watches, and its turn at a lock.
#include "engine/script/language/lexer.h"
#include "engine/script/player/until.h"
#include "engine/teaching/practice/problem_writer.h"

#include <algorithm>

namespace zab::practice {
namespace {

constexpr const char* kAllServe = "start all\nrun until quiet";

std::string secondsLine(int seconds) { return "run " + std::to_string(seconds) + 's'; }

// --- Watch -----------------------------------------------------------------------------------------------------------

enum class WatchMove : std::uint8_t { Set, Watch, Read };

/// The steps are counted from 1.
struct WatchStory {
    std::vector<WatchMove> moves;
    std::vector<std::pair<std::size_t, std::size_t>>
        firings;                         ///< the step that sets a watch, and the one that fires it
    std::vector<std::size_t> unwatched;  ///< the changes that find no watch

    std::size_t changes() const { return firings.size() + unwatched.size(); }
};

/// A watch is never set twice in a row, because the path does not say what that does.
WatchStory drawWatchStory(ProblemWriter& writer) {
    WatchStory story;
    std::size_t watchedSince = 0;
    const auto steps = static_cast<std::size_t>(writer.draw(4, 7));
    for (std::size_t step = 1; step <= steps; ++step) {
        const bool mayRead = story.moves.empty() || story.moves.back() != WatchMove::Read;
        if (watchedSince == 0 && writer.chance(40)) {
            story.moves.push_back(WatchMove::Watch);
            watchedSince = step;
        } else if (mayRead && writer.chance(25)) {
            story.moves.push_back(WatchMove::Read);
        } else {
            story.moves.push_back(WatchMove::Set);
            if (watchedSince == 0) story.unwatched.push_back(step);
            else story.firings.emplace_back(std::exchange(watchedSince, 0), step);
        }
    }
    return story;
}

/// A student who expects every change to be reported, from the first watch on, must be wrong.
bool isTelling(const WatchStory& story) {
    if (story.changes() < 2 || story.unwatched.empty()) return false;
    if (story.firings.empty()) return std::ranges::count(story.moves, WatchMove::Watch) > 0;
    return story.unwatched.back() > story.firings.front().second;
}

// --- Lock ------------------------------------------------------------------------------------------------------------

enum class LockCase : std::uint8_t { HolderReleases, HolderCrashes, MiddleCrashes, LastCrashes };

constexpr const char* kPrinter = "/locks/printer";

/// Returns the client that has woken up, if any.
ClientId askWhoWakes(ProblemWriter& writer, const std::vector<ClientId>& line, std::size_t place) {
    quiz::DryRun& run = writer.run();
    const ClientId leaver = line[place], next = place + 1 < line.size() ? line[place + 1] : ClientId();
    const std::string znode = script::quoted(script::recipeOf(run.world(), leaver, kPrinter)->znode);
    const auto wakes = [&znode](ClientId client) { return lineOf(client, "watch NodeDeleted", znode); };
    const bool releases = writer.wanted<LockCase>() == LockCase::HolderReleases;
    run.act(releases ? lineOf(leaver, "release", kPrinter) : lineOf(leaver, "crash"));
    // The run stops before the client has looked at the line again, which is the next question.
    run.waitFor(next ? wakes(next) : lineOf("no session", leaver), sec(20));
    if (!next) run.act("run 50ms");

    Draft draft{releases ? say::problemAskWakesAtRelease(leaver) : say::problemAskWakesAtExpiry(leaver),
                say::quizHintHerd,
                {},
                true};
    for (const ClientId client : sortedById(line)) {
        QuizOption option{client, wakes(client), {}};
        if (place > 0 && client == line[1] && client != leaver) option.belief = say::quizBeliefOnlyNext;
        if (client == next) option.reason = say::problemWakes(client, leaver);
        if (client == leaver) option.rebuttal = say::problemLeaverSleeps(client);
        else if (client == line.front()) option.rebuttal = say::problemFirstWatchesNothing(client);
        else option.rebuttal = say::problemWatchesOther(client, *std::prev(std::ranges::find(line, client)), leaver);
        draft.answers.push_back(std::move(option));
    }
    draft.answers.push_back({say::quizNoClientAtAll, "otherwise", say::quizBeliefPolling,
                             next ? Phrase() : say::problemNobodyWakes(leaver), lineOf("no session", leaver),
                             say::problemIsRightBehind(next, leaver)});
    writer.ask(draft, {.kind = Subject::Kind::Watch, .actor = next, .path = kPrinter},
               next ? std::optional(ClauseId::WhyWatches) : std::nullopt);
    return next;
}

}  // namespace

void read(ProblemWriter& writer) {
    enum class ReadCase : std::uint8_t { Stale, Fresh, OwnSync, OthersSync };
    const auto wanted = writer.wanted<ReadCase>();
    const Servers followers = writer.serversInAnyOrder(4);
    std::vector<int> prices{10, 20, 30, 40, 50, 60, 70, 80, 90};
    writer.shuffle(prices);
    prices.resize(3);
    const auto written = [&prices](std::size_t i) { return script::quoted(std::to_string(prices[i])); };
    // The first two followers stop at the first two prices, and the others have the third.
    const bool syncs = wanted == ReadCase::OwnSync, otherSyncs = wanted == ReadCase::OthersSync;
    const auto answer = static_cast<std::size_t>(syncs || wanted == ReadCase::Fresh ? 2 : writer.draw(0, 1));
    const ServerId server = followers[syncs ? static_cast<std::size_t>(writer.draw(0, 1)) : answer];
    std::vector<std::string> lines{"servers 5",
                                   "show /price",
                                   "view writes",
                                   "details packets",
                                   kAllServe,
                                   "C1 connect S5",
                                   lineOf("C2 connect", server)};
    if (otherSyncs) lines.push_back(lineOf("C3 connect", server));
    lines.insert(lines.end(), {"run until quiet", lineOf("C1 create /price", written(0)), "run until quiet"});
    for (const std::size_t i : {0U, 1U})
        lines.insert(lines.end(), {"link S5-" + toString(followers[i]) + " latency 1s jitter 0us",
                                   lineOf("C1 set /price", written(i + 1)), "run 50ms"});
    writer.setUp(lines);
    quiz::DryRun& run = writer.run();
    if (syncs || otherSyncs) run.act(syncs ? "C2 sync /price" : "C3 sync /price");
    run.act("C2 get /price");
    run.act(syncs ? "run 3s" : "run 20ms");

    Draft draft{say::problemAskRead(server), say::problemHintRead, {}};
    Phrase reason = (answer < 2 ? say::problemReadsStale : say::problemReadsFresh)(prices[answer], server);
    if (syncs) draft.ask = say::problemAskSyncedRead(server);
    if (syncs) reason = say::problemReadsAfterSync(prices[answer], server);
    if (otherSyncs) draft.ask = say::problemAskReadBesideSync(server);
    if (otherSyncs) reason = say::problemReadsBesideSync(prices[answer], server);
    for (std::size_t i = 0; i < prices.size(); ++i) {
        QuizOption option{say::problemPrice(prices[i]), lineOf("C2 reply OK", written(i)), {}};
        if (i == 2) option.belief = otherSyncs ? say::problemBeliefSyncForAll : say::quizBeliefFresh;
        else if (syncs) option.belief = say::quizBeliefSyncIsLocal;
        if (i == answer) option.reason = reason;
        auto rebuttal = syncs ? say::problemSyncWaitsFor : say::problemPriceIsReplaced;
        if (i > answer) rebuttal = otherSyncs ? say::problemOthersSyncWaits : say::problemPriceIsOnItsWay;
        option.rebuttal = rebuttal(prices[i], server, prices[answer]);
        draft.answers.push_back(std::move(option));
    }
    writer.ask(draft, {Subject::Kind::Reply, ClientId{2}}, answer < 2 ? ClauseId::WhyOldRead : ClauseId::WhyRead);
}

void session(ProblemWriter& writer) {
    enum class Loss : std::uint8_t { CrashesBriefly, LosesServer, CrashesForLong, Closes };
    const auto loss = writer.wanted<Loss>();
    const int timeout = 2 * writer.draw(3, 8);
    // The client's last ping may be a third of the timeout ago, and the leader rounds up to its next tick.
    const bool waitsLong = loss == Loss::LosesServer || loss == Loss::CrashesForLong;
    const int wait = waitsLong ? timeout + writer.draw(4, 8) : writer.draw(2, timeout / 2);
    const ServerId server{writer.draw(1, 3)};
    writer.setUp({"servers 3", "show /job", "view tree", "details sessions timeouts", kAllServe,
                  lineOf("C1 connect", server, "timeout", std::to_string(timeout) + 's'), "run until quiet",
                  R"(C1 create /job "C1" ephemeral)", "run until quiet"});
    Draft draft{say::problemAskAfterCrash(timeout, wait), say::quizHintSession, {}, true};
    QuizOption yes{say::quizYes, "znode /job", say::quizBeliefOnlyOwnerDeletes};
    QuizOption no{say::quizNo, "no znode /job", say::problemBeliefConnection};
    yes.rebuttal = say::problemSilenceIsLonger(wait, timeout);
    no.rebuttal = say::problemSilenceIsShorter(wait, timeout);
    std::string action = "C1 crash";
    switch (loss) {
        case Loss::CrashesBriefly: yes.reason = say::quizSessionLives(ClientId{1}, timeout); break;
        case Loss::CrashesForLong: no.reason = say::quizSessionExpired(ClientId{1}, timeout); break;
        case Loss::LosesServer:
            action = lineOf("crash", server);
            draft.ask = say::problemAskAfterServerCrash(timeout, wait, server);
            yes.reason = say::problemSessionMoves(timeout);
            no.rebuttal = say::problemSessionIsShared(server, timeout);
            break;
        case Loss::Closes:
            action = "C1 close";
            draft.ask = say::problemAskAfterClose(timeout, wait);
            yes.belief = say::quizBeliefWaitsForTimeout;
            yes.rebuttal = say::problemCloseIsAtOnce(timeout, wait);
            no.reason = say::quizSessionClosed(ClientId{1});
            break;
    }
    writer.run().act(action);
    writer.run().act(secondsLine(wait));
    draft.answers = {yes, no};
    // Of a close, the explainer only says that the client asked for it.
    constexpr std::array<std::optional<ClauseId>, 4> kWhy{ClauseId::WhySessionLives, ClauseId::WhyConnected,
                                                          ClauseId::WhySessionEnded, std::nullopt};
    writer.ask(draft, {Subject::Kind::Client, ClientId{1}}, kWhy.at(static_cast<std::size_t>(loss)));
}

void watch(ProblemWriter& writer) {
    const auto wanted = writer.wanted<std::size_t>();
    WatchStory story;
    while (story.firings.size() != wanted || !isTelling(story)) story = drawWatchStory(writer);
    // Both clients use one server, because another one might not have applied a change yet.
    writer.setUp({"servers 3", "show /a", "view tree", "details none", kAllServe, "C1 connect S1", "C2 connect S1",
                  "run until quiet", R"(C1 create /a "0")", "run until quiet"});
    const std::array<Phrase, 3> words{say::problemMoveSet, say::problemMoveWatch, say::problemMoveRead};
    Phrase question = say::problemAskWatch;
    int value = 0;
    for (int step = 0; const WatchMove move : story.moves) {
        question = say::problemWithStep(question, ++step, words.at(static_cast<std::size_t>(move)));
        if (move == WatchMove::Set) writer.run().act(lineOf("C1 set /a", script::quoted(std::to_string(++value))));
        else writer.run().act(move == WatchMove::Watch ? "C2 get /a watch" : "C2 get /a");
        writer.run().act("run until quiet");
    }
    Draft draft{question, say::problemHintWatch, {}, true};
    const std::array<Phrase, 5> counts{say::quizNever, say::quizOnce, say::quizTwice, say::problemThreeTimes,
                                       say::problemFourTimes};
    for (std::size_t count = 0; const Phrase& text : counts) {
        const std::string called = "callback NodeDataChanged /a";
        QuizOption option{text, count == 0 ? lineOf("C2 no", called) : lineOf("C2", called, "times", count), {}};
        if (count > wanted) option.belief = say::quizBeliefEveryChange;
        if (count > wanted) option.rebuttal = say::problemFindsNoWatch(story.unwatched.back(), wanted, story.changes());
        if (count < wanted)
            option.rebuttal =
                say::problemFiresWatch(story.firings[count].first, story.firings[count].second, count + 1);
        if (count++ == wanted) option.reason = say::problemNotified(wanted, story.unwatched.size());
        draft.answers.push_back(std::move(option));
    }
    const auto last =
        std::find_if(story.moves.rbegin(), story.moves.rend(), [](WatchMove one) { return one != WatchMove::Read; });
    const bool endsNotified = wanted > 0 && std::cmp_equal(story.moves.rend() - last, story.firings.back().second);
    writer.ask(draft, {.kind = Subject::Kind::Watch, .actor = ClientId{2}, .path = "/a"},
               endsNotified ? ClauseId::WhyNotified : ClauseId::WhyNotNotified);
}

void lock(ProblemWriter& writer) {
    // A phone has room for four clients.
    std::vector line{ClientId{4}, ClientId{3}, ClientId{2}, ClientId{1}};
    std::vector<std::string> lines{"servers 3",      "session-timeout 6s",
                                   "view locks",     "details timeouts",
                                   kAllServe,        "C1-" + toString(line.front()) + " connect",
                                   "run until quiet"};
    writer.shuffle(line);
    for (const ClientId client : line) lines.insert(lines.end(), {lineOf(client, "lock", kPrinter), "run until quiet"});
    writer.setUp(lines);
    writer.holdBack("roles");
    const auto place =
        static_cast<std::size_t>(std::array{0, 0, writer.draw(1, 2), 3}.at(writer.wanted<std::size_t>()));
    const ClientId woken = askWhoWakes(writer, line, place), holder = line[place == 0 ? 1 : 0];
    writer.run().act("run until quiet");

    Draft draft{say::problemAskHolder, say::quizHintLock, {}, true};
    for (const ClientId client : sortedById(line)) {
        QuizOption option{client, lineOf("holder", kPrinter, client), {}};
        if (client == woken) option.belief = say::problemBeliefWokenIsNext;
        if (client == holder) option.reason = (place == 0 ? say::problemTakesLock : say::problemKeepsLock)(client);
        const auto numberOf = [&line](ClientId one) { return std::ranges::find(line, one) - line.begin(); };
        option.rebuttal = say::problemHigherNumber(client, numberOf(client), holder, numberOf(holder));
        if (client == line[place]) option.rebuttal = say::problemLeftTheLine(client);
        draft.answers.push_back(std::move(option));
    }
    draft.answers.push_back({say::quizNoClientAtAll,
                             lineOf("no holder", kPrinter),
                             say::quizBeliefAskAgain,
                             {},
                             {},
                             say::problemLowestHolds(holder)});
    writer.ask(draft, {.kind = Subject::Kind::Waiter, .actor = holder, .path = kPrinter}, ClauseId::WhyHolds);
}

}  // namespace zab::practice

// SPDX-License-Identifier: GPL-3.0-or-later
// Problems about writes: when one is committed, its number, and what becomes of it in recovery.
#include "engine/script/player/until.h"
#include "engine/teaching/practice/problem_writer.h"

#include <algorithm>
#include <sstream>

namespace zab::practice {
namespace {

constexpr int kFive = 5, kQuorumOfFive = 3;
constexpr const char* kLookOfLogs = "view logs\ndetails zxids epochs";

/// Five servers that all have the leader's last write.
Situation fiveInService(ServerId leader, Zxid last) {
    Situation situation{.servers = {kFive, {.log = {last}}}, .clients = 1};
    rowOf(situation, leader).state = Situation::State::Leads;
    return situation;
}

// --- zxid ------------------------------------------------------------------------------------------------------------

/// Returns the leader, after C1 has written through it.
ServerId afterNextWrite(quiz::DryRun& run) {
    run.waitFor("C1 CONNECTED", quiz::DryRun::kPatience);
    run.act("C1 create /next");
    run.act("run until quiet");
    return script::leaderOf(run.world());
}

/// The digits of the second half are written in that base, and filled up with zeros to that width.
std::string printedZxid(std::int64_t high, std::int64_t low, int width, bool isHexadecimal) {
    std::ostringstream text;
    text << "0x" << std::hex << high;
    text.fill('0');
    text.width(width);
    text << (isHexadecimal ? std::hex : std::dec) << low;
    return text.str();
}

void hexadecimalZxid(ProblemWriter& writer) {
    constexpr int kCounterDigits = 8;
    const Zxid last = Zxid::make(writer.draw(2, 9), writer.draw(9, 30)), next = last.next();
    if (!writer.setUp(fiveInService(ServerId{writer.draw(1, kFive)}, last), {kLookOfLogs})) return;
    const ServerId leader = afterNextWrite(writer.run());
    const auto option = [leader](const std::string& printed, Phrase belief) {
        return QuizOption{printed, lineOf(leader, "zxid", printed), std::move(belief)};
    };
    const std::string printed = printedZxid(next.epoch(), next.counter(), kCounterDigits, true);
    QuizOption right = option(printed, {});
    right.reason = say::problemIsPrinted(next, printed, next.epoch(), next.counter());
    writer.ask(
        {say::problemAskPrinted,
         say::problemHintPrinted,
         {right, option(printedZxid(next.epoch(), next.counter(), kCounterDigits, false), say::problemBeliefDecimal),
          option(printedZxid(next.epoch(), next.counter(), 0, true), say::problemBeliefNoPadding),
          option(printedZxid(next.counter(), next.epoch(), kCounterDigits, true), say::problemBeliefCounterFirst)}});
}

void zxidAfterCrash(ProblemWriter& writer) {
    const Servers servers = writer.serversInAnyOrder(kFive);
    const Zxid last = Zxid::make(writer.draw(2, 8), writer.draw(3, 8));
    if (!writer.setUp(fiveInService(servers.front(), last), {kLookOfLogs})) return;
    const int share = writer.draw(1, 100);
    const int changes = (share > 27 ? 1 : 0) + (share > 70 ? 1 : 0);
    quiz::DryRun& run = writer.run();
    if (changes == 0) run.act(lineOf("crash", servers.back()));
    for (int i = 0; i < changes; ++i) {
        run.act(lineOf("crash", script::leaderOf(run.world())));
        run.waitFor("leader", quiz::DryRun::kPatience);
        run.act("run until quiet");
    }
    run.act("run 3s");
    const ServerId leader = afterNextWrite(run);

    const auto option = [leader](Zxid zxid, Phrase belief) {
        return QuizOption{zxid, lineOf(leader, "zxid", zxid), std::move(belief)};
    };
    const Zxid restarted = Zxid::make(last.epoch() + 1, 1), twice = Zxid::make(last.epoch() + 2, 1);
    std::vector options{
        option(last.next(), say::quizBeliefCountsOn),
        option(restarted, changes == 0 ? say::problemBeliefCrashIsEpoch : say::problemBeliefEmptyEpoch),
        option(twice, {}),
        option(Zxid::make(last.epoch() + std::max(changes, 1), last.counter() + 1), say::quizBeliefCounterStays)};
    const std::array<Phrase, 3> questions{say::problemAskAfterFollower(servers.back()),
                                          say::problemAskAfterLeader(servers.front()),
                                          say::problemAskAfterTwoLeaders(servers.front())},
        reasons{say::problemSameEpoch(last.next()), say::problemNewEpoch(restarted, restarted.epoch()),
                say::problemTwoEpochs(twice)};
    const auto index = static_cast<std::size_t>(changes);
    options[index].reason = reasons.at(index);
    writer.ask({questions.at(index), say::problemHintZxid, options});
}

// --- Catching up -----------------------------------------------------------------------------------------------------

/// The leader's log has writes of two epochs. A SNAP mostly goes to a server that lacks little, and a DIFF to one that
/// lacks much, because students expect the opposite.
std::vector<Zxid> logOfReturningServer(ProblemWriter& writer, Zxid older, Zxid newer) {
    const int share = writer.draw(1, 100);
    if (share <= 28) return {older, Zxid::make(newer.epoch(), newer.counter() + writer.draw(1, 2))};
    if (share <= 62) return {Zxid::make(older.epoch(), older.counter() + writer.draw(1, 2))};
    if (share <= 66) return {};
    if (share <= 72) return {older};
    return {Zxid::make(older.epoch(), writer.draw(1, static_cast<int>(older.counter() + newer.counter()) - 3))};
}

}  // namespace

void commit(ProblemWriter& writer) {
    const Servers fastestFirst = writer.serversInAnyOrder(kFive);
    const ServerId deciding = fastestFirst[kQuorumOfFive - 1];
    // A student who counts the leader at once is wrong only if its disk is not among the first two.
    const int leadersPlace = writer.chance(15) ? writer.draw(0, 1) : writer.draw(2, 4);
    const ServerId leader = fastestFirst[static_cast<std::size_t>(leadersPlace)];
    std::vector<int> times{100, 200, 300, 400, 500, 600, 700, 800, 900};
    writer.shuffle(times);
    times.resize(kFive);
    std::ranges::sort(times);
    std::vector<std::string> lines{"view writes", "details logs packets acks"};
    for (std::size_t i = 0; i < times.size(); ++i)
        lines.push_back(lineOf("fsync", fastestFirst[i], std::to_string(times[i]) + "ms"));
    const Zxid session = Zxid::make(2, 1), write = session.next();
    if (!writer.setUp(fiveInService(leader, session), lines)) return;
    writer.run().act("C1 create /a");
    writer.run().waitFor("commit", sec(2));

    Draft draft{say::problemAskCommit, say::problemHintCommit, {}, true};
    for (const ServerId id : firstServers(kFive)) {
        const auto slower = std::ranges::find(fastestFirst, id) + 1;
        QuizOption option{id, lineOf(namesOf({fastestFirst.begin(), slower}), "fsynced", write), {}};
        if (slower == fastestFirst.end()) option.belief = say::problemBeliefAllAck;
        else option.holds += lineOf(" and", namesOf({slower, fastestFirst.end()}), "not fsynced", write);
        if (id == fastestFirst[1] && leadersPlace > 1) option.belief = say::problemBeliefLeaderAtOnce;
        if (id == deciding) option.reason = say::problemThirdAck(id, fastestFirst[0], fastestFirst[1]);
        draft.answers.push_back(std::move(option));
    }
    writer.ask(draft);
}

void nextZxid(ProblemWriter& writer) {
    if (!writer.isBasic() && writer.chance(50)) hexadecimalZxid(writer);
    else zxidAfterCrash(writer);
}

void survival(ProblemWriter& writer) {
    constexpr int kOptions = 4;
    const Servers servers = writer.serversInAnyOrder(kFive);
    const ServerId leader = servers[0], best = servers[1], other = servers[2];
    const Epoch epoch = writer.draw(2, 7);
    const int last = writer.draw(6, 8), first = last - kOptions + 1, kept = writer.draw(first, last);
    Situation situation = fiveInService(leader, Zxid::make(epoch, last));
    for (const ServerId id : std::span(servers).subspan(2))
        rowOf(situation, id).log = {Zxid::make(epoch, kept - writer.draw(1, 2))};
    rowOf(situation, best).log = {Zxid::make(epoch, kept)};
    // Only a committed write is kept if the one follower with more crashes too.
    const bool losesBestFollower = kept == first;
    if (losesBestFollower) rowOf(situation, other).log = {Zxid::make(epoch, writer.draw(kept + 1, last))};
    const std::optional<StartingState> state = writer.setUp(situation, {kLookOfLogs});
    if (!state) return;
    // Exactly a quorum is left. With one more server, a quorum could elect a leader without the best one.
    const Servers survivors{best, servers[3], servers[4]};
    quiz::DryRun& run = writer.run();
    run.act(lineOf("crash", leader, other, "drop-queued"));
    run.waitFor("leader", quiz::DryRun::kPatience);
    run.act("run until quiet");

    Draft draft{say::problemAskKept(leader, other), say::problemHintKept, {}, true};
    const std::string all = namesOf(sortedServers(survivors));
    for (int counter = first; counter <= last; ++counter) {
        const Zxid zxid = Zxid::make(epoch, counter);
        QuizOption option{zxid, lineOf(all, "logged", zxid, "and", all, "not logged", zxid.next()), {}};
        if (counter == state->loggedByQuorum()) option.belief = say::quizBeliefAlwaysLost;
        if (counter == last) option.belief = say::quizBeliefAlwaysKept;
        if (counter == kept && script::leaderOf(run.world()) == best) option.reason = say::problemIsKept(zxid, best);
        option.because = lineOf("leader", best, "and", best, "logged", zxid);
        draft.answers.push_back(std::move(option));
    }
    writer.ask(draft);
}

void catchingUp(ProblemWriter& writer) {
    const Servers servers = writer.serversInAnyOrder(kFive);
    const Zxid older = Zxid::make(writer.draw(1, 6), writer.draw(3, 4));
    const Zxid newer = Zxid::make(older.epoch() + 1, writer.draw(1, 2));
    Situation situation{.servers = {kFive, {.log = {older, newer}, .state = Situation::State::Off}}};
    const Servers running = sortedServers({servers.begin(), servers.begin() + kQuorumOfFive});
    for (const ServerId id : std::span(servers).subspan(kQuorumOfFive))
        rowOf(situation, id).log = logOfReturningServer(writer, older, newer);
    // The second question would repeat the first.
    if (rowOf(situation, servers[3]).log == rowOf(situation, servers[4]).log) return;
    if (!writer.setUp(situation, {lineOf("start", namesOf(running)), "run until quiet", "run 1500ms", kLookOfLogs,
                                  "details sync"}))
        return;
    for (int returning = 0; returning < kFive - kQuorumOfFive; ++returning) {
        std::optional<Draft> draft = quiz::sync(writer.run());
        if (!draft) return;
        writer.run().act("run until quiet");
        const ServerId back =
            writer.run().newest([](const Event& e) { return e.kind == EventKind::SyncPlanned; })->peer.server();
        const std::vector<Zxid>& log = rowOf(situation, back).log;
        QuizOption &diff = draft->answers[0], &trunc = draft->answers[1], &snap = draft->answers[2];
        if (log.empty()) snap.reason = say::problemSnapOfEmpty(back);
        else if (log.back() > newer) trunc.reason = say::problemTruncates(back, log.back(), newer);
        if (!log.empty() && log.back() > older && log.back() < newer) {
            diff.belief = say::problemBeliefSnapIsFar;
            trunc.belief = say::problemBeliefAlwaysTrunc;
        }
        if (!log.empty() && log.back() <= older) snap.belief = say::problemBeliefBehindIsSnap;
        draft->hint = say::problemHintCatchingUp;
        draft->keepsOrder = true;
        writer.ask(*draft);
    }
}

}  // namespace zab::practice

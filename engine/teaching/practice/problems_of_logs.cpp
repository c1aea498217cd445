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

/// Each of the first three values is the number of new leaders. Only the last case needs the second hour.
enum class ZxidCase : std::uint8_t { SameLeader, NewLeader, TwoNewLeaders, Hexadecimal };

/// The picture names the client's last request, so that write is a plain one and no part of the starting state.
bool setUpWithWrite(ProblemWriter& writer, ServerId leader, Zxid last) {
    return writer.setUp(fiveInService(leader, last.previous()), {"C1 create /a", "run until quiet", kLookOfLogs})
        .has_value();
}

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
    if (!setUpWithWrite(writer, ServerId{writer.draw(1, kFive)}, last)) return;
    const ServerId leader = afterNextWrite(writer.run());
    const auto option = [leader](const std::string& printed, Phrase belief, Phrase rebuttal) {
        return QuizOption{printed, lineOf(leader, "zxid", printed), std::move(belief), {}, {}, std::move(rebuttal)};
    };
    const std::string printed = printedZxid(next.epoch(), next.counter(), kCounterDigits, true),
                      decimal = printedZxid(next.epoch(), next.counter(), kCounterDigits, false),
                      unpadded = printedZxid(next.epoch(), next.counter(), 0, true),
                      swapped = printedZxid(next.counter(), next.epoch(), kCounterDigits, true);
    const std::string counter = printed.substr(printed.size() - kCounterDigits);
    QuizOption right = option(printed, {}, {});
    right.reason = say::problemIsPrinted(next, printed, next.epoch(), next.counter());
    writer.ask(
        {say::problemAskPrinted,
         say::problemHintPrinted,
         {right, option(decimal, say::problemBeliefDecimal, say::problemIsDecimal(decimal, next.counter(), counter)),
          option(unpadded, say::problemBeliefNoPadding, say::problemIsUnpadded(unpadded, next.counter(), counter)),
          option(swapped, say::problemBeliefCounterFirst,
                 say::problemIsSwapped(swapped, next.counter(), next.epoch()))}},
        {}, std::nullopt);
}

void zxidAfterCrash(ProblemWriter& writer) {
    const Servers servers = writer.serversInAnyOrder(kFive);
    const Zxid last = Zxid::make(writer.draw(2, 8), writer.draw(3, 8));
    if (!setUpWithWrite(writer, servers.front(), last)) return;
    const int changes = writer.wanted<int>();
    quiz::DryRun& run = writer.run();
    if (changes == 0) run.act(lineOf("crash", servers.back()));
    for (int i = 0; i < changes; ++i) {
        run.act(lineOf("crash", script::leaderOf(run.world())));
        run.waitFor("leader", quiz::DryRun::kPatience);
        run.act("run until quiet");
    }
    run.act("run 3s");
    const ServerId leader = afterNextWrite(run);

    const Zxid right = changes == 0 ? last.next() : Zxid::make(last.epoch() + changes, 1);
    const auto option = [leader, right](Zxid zxid, Phrase belief) {
        Phrase rebuttal = say::problemCounterRestarts(zxid, zxid.epoch());
        if (zxid.epoch() < right.epoch()) rebuttal = say::problemEpochIsOver(zxid, zxid.epoch(), right.epoch());
        if (zxid.epoch() > right.epoch()) rebuttal = say::problemEpochIsAhead(zxid, zxid.epoch(), right.epoch());
        return QuizOption{zxid, lineOf(leader, "zxid", zxid), std::move(belief), {}, {}, rebuttal};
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
    const Draft draft{questions.at(index), say::problemHintZxid, options};
    if (changes == 0) writer.ask(draft, {}, ClauseId::WhyStillServing);
    else writer.ask(draft, {.kind = Subject::Kind::Write, .zxid = Zxid::make(right.epoch(), 0)}, ClauseId::WhyZxid);
}

// --- Catching up -----------------------------------------------------------------------------------------------------

enum class CatchUpCase : std::uint8_t { LacksFew, LacksMany, HasMore, HasMoreOfOldEpoch, LacksTooMany };

/// The leader's log ends at `older` in one epoch, and at `newer` in the next.
struct CatchUp {
    Zxid older, newer;
    std::vector<Zxid> returning = {};

    std::int64_t lacks() const {
        const Zxid had = returning.back();
        return newer.counter() - had.counter() + (had.epoch() == older.epoch() ? older.counter() : 0);
    }
};

/// The numbers stay well clear of the 500 writes that a leader keeps, so that nobody has to count exactly.
CatchUp drawCatchUp(ProblemWriter& writer) {
    using enum CatchUpCase;
    const auto wanted = writer.wanted<CatchUpCase>();
    const Epoch epoch = writer.draw(1, 6);
    int written = writer.draw(1, 2);
    if (wanted == LacksMany) written = 10 * writer.draw(10, 40);
    if (wanted == LacksTooMany) written = 10 * writer.draw(60, 90);
    const int shared = writer.draw(3, 4), more = writer.draw(1, 2);
    CatchUp logs{Zxid::make(epoch, shared), Zxid::make(epoch + 1, written)};
    logs.returning = {Zxid::make(epoch, wanted == HasMoreOfOldEpoch ? shared + more : shared - more)};
    if (wanted == HasMore) logs.returning = {logs.older, Zxid::make(epoch + 1, written + more)};
    // A long log is folded, so only a zxid of its last epoch can be compared with it.
    if (wanted == LacksMany || wanted == LacksTooMany)
        logs.returning = {logs.older, Zxid::make(epoch + 1, 5 + 10 * more)};
    return logs;
}

}  // namespace

void commit(ProblemWriter& writer) {
    const Servers fastestFirst = writer.serversInAnyOrder(kFive);
    const ServerId deciding = fastestFirst[kQuorumOfFive - 1];
    // The leader's own ACK comes before the deciding one, is that one, or comes too late.
    const std::array places{writer.draw(0, 1), kQuorumOfFive - 1, writer.draw(3, 4)};
    const int leadersPlace = places.at(writer.wanted<std::size_t>());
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
        const auto place = static_cast<std::size_t>(slower - fastestFirst.begin() - 1),
                   third = std::size_t{kQuorumOfFive - 1};
        option.rebuttal =
            (place < third ? say::problemAckIsEarly : say::problemAckIsLate)(id, times[place], deciding, times[third]);
        draft.answers.push_back(std::move(option));
    }
    writer.ask(draft, {.kind = Subject::Kind::Write, .zxid = write}, ClauseId::WhyCommitted);
}

void nextZxid(ProblemWriter& writer) {
    if (writer.wanted<ZxidCase>() == ZxidCase::Hexadecimal) hexadecimalZxid(writer);
    else zxidAfterCrash(writer);
}

void survival(ProblemWriter& writer) {
    constexpr int kOptions = 4;
    const Servers servers = writer.serversInAnyOrder(kFive);
    const ServerId leader = servers[0], best = servers[1], other = servers[2];
    const Epoch epoch = writer.draw(2, 7);
    const int last = writer.draw(6, 8), first = last - kOptions + 1;
    // What is kept is only what was committed, a part of the rest, or all of it.
    const int kept = std::array{first, writer.draw(first + 1, last - 1), last}.at(writer.wanted<std::size_t>());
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
    const std::string all = namesOf(sortedById(survivors));
    for (int counter = first; counter <= last; ++counter) {
        const Zxid zxid = Zxid::make(epoch, counter);
        QuizOption option{zxid, lineOf(all, "logged", zxid, "and", all, "not logged", zxid.next()), {}};
        if (counter == state->loggedByQuorum()) option.belief = say::quizBeliefAlwaysLost;
        if (counter == last) option.belief = say::quizBeliefAlwaysKept;
        if (counter == kept && script::leaderOf(run.world()) == best) option.reason = say::problemIsKept(zxid, best);
        option.because = lineOf("leader", best, "and", best, "logged", zxid);
        option.rebuttal =
            (counter < kept ? say::problemMoreIsKept : say::problemIsLost)(zxid, best, Zxid::make(epoch, kept));
        draft.answers.push_back(std::move(option));
    }
    writer.ask(draft, {.kind = Subject::Kind::Write, .zxid = Zxid::make(epoch, kept)}, ClauseId::WhyCommitted);
}

void catchingUp(ProblemWriter& writer) {
    // Whether a leader also resends its log on disk depends on the sizes of files, which no picture shows.
    constexpr const char* kNoDiffFromDisk = "set snapshotSizeFactor -1";
    const CatchUp logs = drawCatchUp(writer);
    const Servers servers = writer.serversInAnyOrder(writer.chance(50) ? 3 : kFive);
    const ServerId back = servers.back();
    Situation situation{.servers = {servers.size(), {.log = {logs.older, logs.newer}, .state = Situation::State::Off}}};
    rowOf(situation, back).log = logs.returning;
    const std::string start = lineOf("start", namesOf(sortedById(Servers(servers.begin(), servers.end() - 1))));
    if (!writer.setUp(situation,
                      {kNoDiffFromDisk, start, "run until quiet", "run 1500ms", kLookOfLogs, "details sync"}))
        return;
    writer.run().act(lineOf("start", back));
    writer.run().waitFor(lineOf(back, "FOLLOWING"), quiz::DryRun::kPatience);
    writer.run().act("run until quiet");

    const Zxid had = logs.returning.back();
    QuizOption diff{say::quizByDiff, lineOf("sync", back, "DIFF"), say::quizBeliefAlwaysDiff},
        trunc{say::quizByTrunc, lineOf("sync", back, "TRUNC"), say::quizBeliefAlwaysTrunc},
        snap{say::quizBySnap, lineOf("sync", back, "SNAP"), say::quizBeliefAlwaysSnap};
    diff.rebuttal = say::problemDiffOnlyAdds(back, had);
    trunc.rebuttal = say::problemNothingToCut(back, had);
    switch (writer.wanted<CatchUpCase>()) {
        case CatchUpCase::LacksFew:
        case CatchUpCase::LacksMany:
            diff.reason = say::problemGetsDiff(back, had, logs.newer);
            snap.belief = say::problemBeliefBehindIsSnap;
            snap.rebuttal = say::problemLacksFew(back, logs.lacks());
            break;
        case CatchUpCase::HasMore:
            trunc.reason = say::problemTruncates(back, had, logs.newer);
            snap.rebuttal = say::problemCutIsEnough(back, had, logs.newer);
            break;
        case CatchUpCase::HasMoreOfOldEpoch:
            snap.reason = say::problemSnapAcrossEpochs(back, had);
            diff.belief = say::problemBeliefSnapIsFar;
            trunc.belief = say::problemBeliefAlwaysTrunc;
            trunc.rebuttal = say::problemCutCrossesEpochs(back, had, logs.newer.epoch());
            break;
        case CatchUpCase::LacksTooMany:
            snap.reason = say::problemSnapOfFar(back, had, logs.newer);
            diff.rebuttal = say::problemLacksTooMany(back, logs.lacks());
            break;
    }
    const Phrase question = say::problemAskCatchingUp(back, script::leaderOf(writer.run().world()));
    writer.ask({question, say::problemHintCatchingUp, {diff, trunc, snap}, true}, {Subject::Kind::Server, back},
               ClauseId::WhySynced);
}

}  // namespace zab::practice

// SPDX-License-Identifier: GPL-3.0-or-later
// An election: the candidates, the ballot boxes and their tallies, and how each server joins the winner.
#pragma once

#include "engine/simulator/lab/step_topics.h"
#include "tests/ui/views/audit/picture.h"

namespace zab::tests::pictures {

/// Returns whom each sender has voted for. A server that has decided has thrown its box away, so that one is replayed.
inline std::map<ServerId, ServerId> votesAt(const Picture& p, const ServerView& server) {
    std::map<ServerId, ServerId> votes;
    if (looks(server)) {
        for (const HeardVote& told : server.settled) votes[told.from] = told.vote.leader;
        for (const HeardVote& heard : server.heard) votes[heard.from] = heard.vote.leader;
        return votes;
    }
    votes[server.id] = server.id;
    const Event* start = p.trace.newest({{EventKind::RoundStarted}, server.id});
    for (EventId id = start ? start->id : 0; id < p.trace.size(); ++id) {
        const Event& e = p.trace.at(id);
        if (e.actor != ActorId(server.id)) continue;
        if (e.kind == EventKind::LeaderElected) break;
        if (e.kind == EventKind::RoundJumped) votes = {{server.id, votes[server.id]}};
        if (e.kind == EventKind::VoteChanged) votes[server.id] = fields::Vote{e}.candidate();
        if (e.kind == EventKind::VoteRecorded) votes[e.peer.server()] = fields::Vote{e}.candidate();
    }
    return votes;
}

inline void auditBallotBox(const Picture& p, const Item& tally) {
    const ServerView& server = p.server(tally.server());
    const std::map<ServerId, ServerId> votes = votesAt(p, server);
    double left = 0;
    for (const ServerView& voter : p.cluster.servers) {
        const Item& ballot = p.one("ballot", server.id.value, voter.id.value);
        if (p.isRoomy && p.hasPlainQuorums())
            ballot.equal<"only voters have a slot in a box">(ballot.isDrawn, voter.votes(), voter.observer);
        if (!ballot) continue;
        const bool hasVoted = votes.contains(voter.id), isCut = p.isCut(voter.id, server.id);
        ballot.holds<"ballots are in their receiver's row, by sender">(p.isInRow(server.id, ballot.bounds.center()) &&
                                                                       std::exchange(left, ballot.bounds.left()) <
                                                                           ballot.bounds.left());
        ballot.equal<"a slot is empty until its vote arrives">(ballot.isDashed(), !hasVoted, !hasVoted);
        if (hasVoted && !looks(server))
            ballot.holds<"the votes that lost fade">(
                ballot.shapes.at(0).fill != ballot.shapes.at(0).stroke || votes.at(voter.id) == server.leader,
                votes.at(voter.id) != server.leader);
        if (hasVoted)
            ballot.reads<"a ballot names its sender's candidate">(R"((\d+))", votes.at(voter.id).value,
                                                                  votes.at(voter.id) != voter.id);
        else if (p.isRoomy)
            ballot.equal<"scissors mark a vote that cannot arrive">(ballot.hasIcon("scissors"), isCut,
                                                                    isCut != p.isCut(server.id, voter.id));
    }
    if (const QString told = tally.read(R"(^S(\d+) leads$)"); !told.isEmpty())
        tally.equal<"a newcomer counts the servers that name a leader">(
            tally.read(R"(^(\d+) say)"), std::ranges::count_if(server.settled, [&told](const HeardVote& one) {
                return one.vote.leader.value == told.toInt();
            }));
    const ServerId choice{tally.read(R"(^S(\d+)$)").toInt()};
    if (!choice) return;
    const auto count = std::ranges::count_if(votes, [choice](const auto& vote) { return vote.second == choice; });
    const char* counted = R"(^(?:has )?(\d+))";
    if (!looks(server)) {
        tally.reads<"a final tally counts only the winner's votes">(counted, count, count < std::ssize(votes));
        tally.equal<"a final tally names the server's leader">(choice, server.leader);
    } else {
        tally.reads<"an open tally is the server's own count">(counted, server.tally, count < std::ssize(votes));
        tally.equal<"an open tally names the server's vote">(choice, server.vote.leader, choice != server.id);
    }
    tally.saysOnlyIf<"a tally claims only a quorum that was reached">("(quorum)", server.finalizing || !looks(server));
    tally.saysOnlyIf<"a tally needs votes only before its quorum">("(needs|/)", !server.finalizing && looks(server));
    tally.reads<"a tally needs a quorum">(R"(needs (\d+))", server.needed);
    tally.holds<"a tally has no count out of all voters">(!tally.says(R"((/\d+))"));
}

/// A rival that has lost before the deciding field has that number struck out. `rivals` has the best first.
inline void auditStrikes(const Picture& p, const std::vector<std::tuple<Epoch, Zxid, ServerId>>& rivals, int deciding) {
    for (const auto& rival : rivals) {
        int losing = std::get<Zxid>(rival) == std::get<Zxid>(rivals[0]) ? 2 : 1;
        if (std::get<Epoch>(rival) != std::get<Epoch>(rivals[0])) losing = 0;
        const auto isStrike = [&](const Shape& shape) {
            return shape.kind == ShapeKind::Polyline && p.isInRow(std::get<ServerId>(rival), shape.points.first());
        };
        for (const Item& column : p.all("field")) {
            // A server that still votes for itself has compared nothing yet.
            const ServerView& server = p.server(std::get<ServerId>(rival));
            const bool hasCompared = server.state != ServerState::Looking || server.vote.leader != server.id;
            const bool isDue = hasCompared && losing < deciding && static_cast<int>(column.first) == losing;
            column.equal<"only a number that has already lost is struck out">(
                std::ranges::any_of(column.shapes, isStrike), isDue, isDue);
        }
    }
}

/// Votes are ordered by epoch, then by zxid, and then by myid.
inline void auditCandidates(const Picture& p) {
    std::map<ServerId, std::array<QString, 3>> rows;
    for (const Item& column : p.all("field"))
        for (const Shape& label : column.shapes)
            for (const ServerView& s : p.cluster.servers)
                if (label.kind == ShapeKind::Label && !label.elided && label.text.front().isDigit() &&
                    p.isInRow(s.id, label.rect.center()))
                    rows[s.id].at(static_cast<std::size_t>(column.first)) = label.text;
    std::vector<std::tuple<Epoch, Zxid, ServerId>> rivals;
    for (const auto& [id, row] : rows) {
        const ServerView& s = p.server(id);
        if (!row[2].isEmpty()) p.card(id).equal<"a candidate has its own myid">(row[2], id.value);
        if (!looks(s) || row[0].isEmpty() || row[1].isEmpty() || p.one("comparison") || !p.hasPlainQuorums()) continue;
        p.card(id).equal<"a candidate offers its epoch and its last zxid">(
            spell(row[0], row[1]), spell(s.currentEpoch, s.lastProcessed), s.lastProcessed.counter() > 1);
        if (s.life == ServerLife::Up) rivals.emplace_back(s.currentEpoch, s.lastProcessed, id);
    }
    const bool isOneRace = std::ranges::none_of(p.cluster.links, [](const LinkView& l) { return l.cutAB || l.cutBA; });
    if (!isOneRace || rivals.size() < 2 || rivals.size() < rows.size()) return;
    std::ranges::sort(rivals, std::greater());
    const auto [epoch, zxid, best] = rivals[0];
    int deciding = zxid == std::get<1>(rivals[1]) ? 2 : 1;
    if (epoch != std::get<0>(rivals[1])) deciding = 0;
    for (const Item& column : p.all("field")) {
        if (!column.says("^(decides)$")) continue;
        auditStrikes(p, rivals, deciding);
        column.equal<"the first field that differs decides">(column.first, deciding, deciding < 2);
        for (const Shape& box : std::span(column.shapes).subspan(1))
            if (box.kind == ShapeKind::Rect)
                column.holds<"the best candidate is marked">(p.isInRow(best, box.rect.center()));
    }
}

inline void auditJoining(const Picture& p) {
    for (const Item& steps : p.all("join steps")) {
        const ServerView& s = p.server(steps.server());
        steps.reads<"a server joins its own leader">(R"(^(S\d+)$)", s.leader, s.leader != s.id);
        steps.reads<"a server has accepted the new epoch">(R"(^epoch (\d+))", s.acceptedEpoch,
                                                           s.acceptedEpoch != s.currentEpoch);
        steps.reads<"a leader picks its next epoch">(R"(^picks epoch (\d+))", s.epochCandidate);
        steps.reads<"a learner gets what its leader has planned">("(DIFF|TRUNC|SNAP)",
                                                                  syncName(s.serving ? s.sync : s.planned));
        const auto& passed = s.phase == Phase::Discovery ? s.epochReported : s.newLeaderAcked;
        steps.reads<"a leader counts who has passed its barrier">(R"(has (\d+), needs (\d+))",
                                                                  spell(passed.size(), s.needed));
        if (p.isRoomy) steps.equal<"the last step is to serve">(steps.says("^(serving)"), s.serving, !s.serving);
    }
    for (const Item& row : p.all("standing"))
        row.reads<"a bystander follows its leader">(R"(follows (S\d+))", p.server(row.server()).leader);
    for (const Item& way : p.all("way of recovery"))
        for (const Arrow& arrow : way.arrows())
            way.holds<"a recovery's arrow points at the receiver">(std::ranges::any_of(
                p.cluster.packets,
                [&](const PacketView& m) { return p.isInRow(m.from, arrow.tail) && p.isInRow(m.to, arrow.tip); }));
}

inline void auditElectionRemarks(const Picture& p) {
    const Item& remark = p.one("election remark");
    if (const Item& comparison = p.one("comparison")) {
        const Event& decision = p.trace.at(comparison.target.event);
        const fields::VoteOrder order{decision};
        remark.reads<"a comparison names who compared and who won">(
            R"(^(S\d+) compared.*: (S\d+) is better)", spell(decision.actor, order.winner()),
            order.winner() == p.server(decision.actor.server()).id);
        const std::map<RuleId, int> fieldOf{{RuleId::VoteHigherEpochWins, 0}, {RuleId::VoteNewerZxidWins, 1}};
        const bool endsInTie = remark.says(R"((won against S\d+ and))");
        for (const Item& column : p.all("field")) {
            const int deciding = fieldOf.contains(decision.rule) && !endsInTie ? fieldOf.at(decision.rule) : 2;
            column.equal<"a comparison marks the field of its rule">(column.shapes.at(0).kind == ShapeKind::Rect,
                                                                     column.first == deciding, deciding == 1);
            column.saysOnlyIf<"only the fields after the deciding one are unused">("(unused)", column.first > deciding);
        }
    }
    if (const ServerId winner{remark.read(R"(^S(\d+) has already won)").toInt()})
        remark.holds<"only a leader has already won">(leads(p.server(winner)));
    const ServerId voter{remark.read(R"(^S(\d+) reaches only)").toInt()};
    if (!voter || !p.hasPlainQuorums()) return;
    std::vector<ServerId> heard{voter};
    for (std::size_t i = 0; i < heard.size(); ++i)
        for (const ServerView& s : p.cluster.servers)
            if (s.votes() && s.life == ServerLife::Up && !has(heard, s.id) && !p.isCut(s.id, heard[i]))
                heard.push_back(s.id);
    remark.reads<"a stuck voter counts the voters that it hears">(R"(only (\d+) of (\d+))",
                                                                  spell(heard.size(), p.server(voter).voters));
}

inline void auditPhases(const Picture& p) {
    int furthest = 0;
    std::set<Round> rounds;
    for (const ServerView& s : p.cluster.servers) {
        if (isRunning(s)) rounds.insert(s.round);
        if (s.life == ServerLife::Up)
            furthest = std::max(furthest, leads(s) && !s.resigning ? 1 + static_cast<int>(s.phase) : 1);
    }
    for (const Item& pill : p.all("phase"))
        pill.equal<"the furthest leader's phase is marked">(Picture::hasInk(pill.shapes.at(0).fill, Ink::Text),
                                                            pill.first == furthest, furthest == 3);
    for (const Item& heading : p.all(""))
        if (rounds.size() == 1)
            heading.reads<"an election has the round of its servers">(R"(^round (\d+))", *rounds.begin(),
                                                                      *rounds.begin() > 1);
}

inline void auditVotes(const Picture& p) {
    auditPhases(p);
    auditElectionRemarks(p);
    for (const Item& tally : p.all("tally")) auditBallotBox(p, tally);
    for (const ServerView& s : p.cluster.servers) {
        if (!looks(s) || s.observer || !p.card(s.id)) continue;
        if (p.shows(Detail::Ballots))
            p.card(s.id).holds<"every LOOKING voter has a tally">(p.one("tally", s.id.value).isDrawn);
        if (s.settled.empty())
            p.one("choice", s.id.value)
                .reads<"a plain row names the server's vote">(R"((S\d+))", s.vote.leader, s.vote.leader != s.id);
        if (p.all("decisive").empty())
            p.one("vote sent", s.id.value)
                .reads<"a sent vote has its server's round">(R"(round (\d+))", s.round, s.round > 1);
        if (p.all("decisive").empty() && !p.one("more servers"))
            p.one("vote sent", s.id.value)
                .reads<"a server has sent its present vote">(R"((S\d+))", s.vote.leader, s.vote.leader != s.id);
    }
    for (const Item& vote : p.all("decisive")) {
        const Event& arrival = p.trace.at(vote.first);
        for (const Arrow& arrow : vote.arrows())
            vote.holds<"a decisive vote points at its receiver">(p.isInRow(arrival.peer, arrow.tail) &&
                                                                 p.isInRow(arrival.actor, arrow.tip));
        const fields::Vote sent{arrival};
        p.one("handled", vote.first).reads<"a decisive vote has its own round">(R"(round (\d+))", sent.round());
        p.one("handled", vote.first)
            .reads<"a decisive vote has its candidate's zxid">(R"((S\d+) · (?:round \d+ · )?(\d+\.\d+))",
                                                               spell(sent.candidate(), sent.zxid()));
    }
    auditCandidates(p);
    auditJoining(p);
}

inline bool hasNewcomerCompared(const Picture& p) {
    std::set<ActorId> comparing;
    for (EventId id = p.trace.size() - 1; id >= p.trace.firstKept(); --id) {
        const Event& e = p.trace.at(id);
        if (e.kind == EventKind::RoundStarted) return comparing.contains(e.actor);
        if (has(std::array{RuleId::VoteHigherEpochWins, RuleId::VoteNewerZxidWins, RuleId::VoteHigherIdWins}, e.rule))
            comparing.insert(e.actor);
    }
    return false;
}

inline void auditElectionStrip(const Picture& p) {
    const ElectionProgress& progress = p.cluster.subject.election;
    if (p.all("election stage").empty() || !p.hasPlainQuorums()) return;
    bool isAnyUp = false, isLed = false, isWaiting = false;
    for (const ServerView& s : p.cluster.servers) {
        if (s.life != ServerLife::Up) continue;
        isAnyUp = true;
        isLed = isLed || (leads(s) && s.serving);
        isWaiting = isWaiting || s.finalizing;
    }
    const QStringList names{"Notice", "Vote", "Compare", "Quorum", "Wait", "New epoch", "Synchronize", "Serve"};
    qsizetype current = progress.stage && isAnyUp ? static_cast<qsizetype>(*progress.stage) : -1;
    if (names.value(current) == "Serve" && !isLed) current = -1;
    const bool hasQuorum = names.value(current) == "Quorum" && isWaiting && !progress.isJoin;
    if (hasQuorum) ++current;
    const auto looks = [](const ServerView& s) {
        return s.life == ServerLife::Up && s.votes() && s.state == ServerState::Looking;
    };
    const auto isStuck = [&](const ServerView& s) { return looks(s) && !s.reachesQuorum; };
    const bool isRepaired = (p.cluster.leader || p.cluster.subject.topic == StepTopic::Action) &&
                            std::ranges::any_of(p.cluster.servers, looks) &&
                            std::ranges::none_of(p.cluster.servers, isStuck);
    const bool isStalled = progress.isStalled && current >= 0 && !hasQuorum && !isRepaired;
    const ServerView* winner = serverIn(p.cluster, progress.candidate);
    const bool isElected = winner && leads(*winner) && !winner->serving && !progress.isJoin;
    if (progress.isStalled && current >= 0 && !hasQuorum && isRepaired) current = names.indexOf("Vote");
    else if (isElected && !isStalled && QStringList{"Quorum", "Wait"}.contains(names.value(current)))
        current = names.indexOf("New epoch");
    // The result of actions that led to an election has passed every stage, whoever joined last.
    const Event* term = p.trace.newest({{EventKind::LeaderEstablished}});
    const bool isResultOfElection = names.value(current) == "Serve" && p.cluster.subject.verdict != kNoEvent && term &&
                                    term->id >= p.cluster.experiment.lastActions;
    double right = 0;
    for (const Item& pill : p.all("election stage")) {
        const QString& name = names.at(pill.first);
        const QColor& fill = pill.shapes.front().fill;
        const bool isSkipped = current >= 0 && pill.first != current && progress.isJoin && !isResultOfElection &&
                               (name == u"Compare" ? !hasNewcomerCompared(p) : name == u"Wait" || name == u"New epoch");
        const bool isPassed = pill.first < current && !isSkipped;
        pill.holds<"the stages run from left to right">(std::exchange(right, pill.bounds.right()) < pill.bounds.left());
        pill.reads<"a stage has its name">("(Notice|Vote|Compare|Quorum|Wait|New epoch|Synchronize|Serve)", name);
        pill.reads<"a stage has its number">(R"(^(\d)(?:/8 |$))", pill.first + 1);
        pill.reads<"the wait has its length">(R"(Wait (\d+) ms)", p.cluster.servers.front().finalizeWait.us / 1000);
        pill.equal<"only the current stage is filled">(
            Picture::hasInk(fill, Ink::Text) || Picture::hasInk(fill, Ink::Down), pill.first == current, hasQuorum);
        pill.equal<"the stages that a newcomer skips are dashed">(pill.isDashed(), isSkipped, isSkipped);
        pill.equal<"the stages that are over are gray">(Picture::hasInk(fill, Ink::Track), isPassed, isPassed);
        if (pill.hasIcon("check")) pill.holds<"only a stage that is over has a check mark">(isPassed);
        pill.reads<"only a later attempt votes again">(
            "Vote (again|for self)", current >= 0 && progress.attempt > 1 ? "again" : "for self", progress.attempt > 1);
        pill.reads<"only a stalled election has no quorum">("(No quorum|Quorum)",
                                                            isStalled && !isPassed ? "No quorum" : "Quorum", isStalled);
    }
}

}  // namespace zab::tests::pictures

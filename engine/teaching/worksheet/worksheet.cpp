// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/teaching/worksheet/worksheet.h"

#include "engine/script/player/played_run.h"
#include "engine/simulator/lab/detail.h"
#include "engine/simulator/trace/event_fields.h"
#include "engine/teaching/lesson_check/claims.h"
#include "engine/teaching/questions/options.h"
#include "engine/zookeeper/zab/quorum.h"
#include "engine/zookeeper/zab/rules.h"
#include "engine/zookeeper/zab/vote.h"

#include <algorithm>
#include <map>
#include <set>

namespace zab {
namespace {

/// The reveal of a question, or else the next sentence.
std::optional<std::size_t> answerAt(const Script& script, std::size_t askAt) {
    std::optional<std::size_t> next;
    for (std::size_t i = askAt + 1; i < script.statements.size(); ++i) {
        const Say* text = textOf(script.statements[i]);
        if (text && text->asks()) break;
        if (text && text->kind == Say::Kind::Reveal) return i;
        if (text && !next) next = i;
    }
    return next;
}

/// A script that steps back is told as the run that it leaves.
Script straightened(const Script& script) {
    const auto stepsBack = [](const Statement& s) {
        return std::holds_alternative<StepBy>(s.what) && std::get<StepBy>(s.what).back;
    };
    if (std::ranges::none_of(script.statements, stepsBack)) return script;
    PlayedRun run(script);
    while (!run.player.atEnd() && run.lab.step() < Worksheet::kMostSteps)
        if (run.player.next() == Unit::Failed && run.player.isBadInput()) return script;
    auto parsed = parseScript(run.player.document(), script.file);
    return std::holds_alternative<Script>(parsed) ? std::get<Script>(std::move(parsed)) : script;
}

class SheetWriter {
public:
    SheetWriter(const Script& script, Worksheet sheet)
        : m_run(script), m_details(script, script.statements.size()), m_sheet(std::move(sheet)) {
        m_run.lab.keepNewest();
    }

    /// Plays one step, or completes the sheet.
    std::optional<Worksheet> next() {
        auto& [lab, player] = m_run;
        const bool hasMore = !player.atEnd() && !m_sheet.isBadInput;
        const bool isFull = m_lines >= Worksheet::kMostLines * (isAsking() ? 2 : 1);
        m_sheet.isCut = hasMore && (isFull || lab.step() >= Worksheet::kMostSteps);
        if (hasMore && !m_sheet.isCut) {
            if (!player.isOnItsWay()) readStatement(player.beat());
            const EventId first = lab.trace().size();
            if (player.next() == Unit::Failed && (m_sheet.problem.empty() || player.isBadInput()))
                m_sheet.problem = player.problem(), m_sheet.isBadInput = player.isBadInput();
            lab.anyEvent(std::min(first, lab.trace().size()), [this](const Event& e) { return read(e), false; });
            return std::nullopt;
        }
        m_sheet.end = lab.world().now();
        if (m_needed > 0 && !m_sheet.isCut) m_sheet.items.resize(m_needed);
        for (const auto& [zxid, open] : m_open) settle(open, !m_sheet.isCut);
        for (const auto& [item, session] : m_sessionOfWrite) writeAt(item).client = m_clients[session];
        return m_sheet;
    }

private:
    struct ElectionVoter {
        Worksheet::Election::Voter voter;
        ServerId choice;
        EventId began = 0, decided = kNoEvent;
    };
    struct LeaderTerm {
        int election = 0;
        Zxid last;
    };
    /// A proposal on the page that is not committed yet.
    struct OpenWrite {
        std::size_t item = 0;
        std::int64_t reachable = 0;  ///< voters that could acknowledge it when it was made
        bool disturbed = false;      ///< something was done to a server or a link since
        bool needsTwoQuorums = false;
    };

    /// The blanks of elections and writes are epochs and zxids, which a lesson may never show.
    bool showsNumbers() const { return m_details.has(Detail::Zxids) && m_details.has(Detail::Epochs); }
    bool isAsking() const { return m_answerAt && m_run.player.beat() <= *m_answerAt; }
    Worksheet::Write& writeAt(std::size_t item) { return std::get<Worksheet::Write>(m_sheet.items[item]); }
    void add(Worksheet::Item item, int lines) {
        if (isAsking() ||
            !(std::holds_alternative<Worksheet::UserAction>(item) || std::holds_alternative<Worksheet::Fold>(item)))
            m_needed = m_sheet.items.size() + 1;
        m_sheet.items.push_back(std::move(item));
        m_lines += lines;
    }

    void readStatement(std::size_t at) {
        const Script& script = m_run.player.script();
        const Say* text = textOf(script.statements[at]);
        if (!text) return;
        if (!text->asks()) {
            m_context = m_answerAt == at ? std::string() : text->text;
            return;
        }
        Worksheet::Asked asked{++m_questions, std::exchange(m_context, {}), {}};
        if (questionLinesAt(script, at)) asked.question = questionAt(m_run);
        if (!asked.question.problem.empty()) asked.question.choices.clear();
        if (m_sheet.problem.empty()) m_sheet.problem = asked.question.problem;
        m_answerAt = answerAt(script, at);
        asked.question.text = text->text;
        if (m_answerAt) asked.question.reveal = textOf(script.statements[*m_answerAt])->text;
        const auto optionTells = [this](const Question::Choice& choice) { return givesAway(choice.text); };
        if (m_partAsks || givesAway(asked.context) || givesAway(text->text) ||
            std::ranges::any_of(asked.question.choices, optionTells))
            fold();
        const int lines = 6 + static_cast<int>(asked.question.choices.size());
        add(std::move(asked), lines);
        m_partAsks = true;
    }

    /// It names a leader, an epoch or a zxid that is a blank since the last fold. Steps name the losers as well, so a
    /// server says nothing there.
    bool givesAway(const std::string& text, bool butServers = false) const {
        return std::ranges::any_of(mentionsIn(text), [&](const Mention& m) {
            return !(butServers && m.kind == Mention::Kind::Server) && m_blanks.contains({m.kind, m.value});
        });
    }

    void fold() {
        add(Worksheet::Fold{}, 2);
        m_blanks.clear();
        m_partAsks = false;
    }

    void read(const Event& e) {
        if (e.kind == EventKind::Command) readCommand(e);
        const ServerId at = e.actor.server();
        if (e.rule == RuleId::RoundBegins && m_run.lab.world().configOf(at).isVoter(at)) {
            const fields::Vote own{e};
            const Epoch accepted =
                m_run.lab.world().host(at).server.replica().disk().acceptedEpoch.value_or(own.epoch());
            m_voters[at] = {{at, own.epoch(), accepted, own.zxid()}, at, e.id};
        }
        const auto looker = m_voters.find(at);
        switch (e.kind) {
            case EventKind::VoteChanged:
            case EventKind::LeaderElected:
                if (looker == m_voters.end()) break;
                looker->second.choice = fields::Vote{e}.candidate();
                if (e.kind == EventKind::LeaderElected) looker->second.decided = e.id;
                break;
            case EventKind::LeaderEstablished: readLeader(e); break;
            case EventKind::ServerServing:
            case EventKind::ServerExited:
            case EventKind::ServerCrashed: m_voters.erase(at); break;
            case EventKind::SessionOpened: m_clients[fields::Session{e}.session().value] = e.peer.client(); break;
            case EventKind::RequestReceived:
                m_request = {fields::Call{e}.session().value, fields::Call{e}.xid(), fields::Call{e}.op(),
                             m_run.lab.trace().text(e.text)};
                break;
            case EventKind::ProposalMade: readProposal(e); break;
            case EventKind::AckCounted:
            case EventKind::Committed: readAck(e); break;
            default: break;
        }
    }

    void readCommand(const Event& e) {
        const Command* command = m_run.lab.trace().command(e);
        if (isAdministratorsLogin(command)) return;
        const std::string& line = m_run.lab.trace().text(e.text);
        const bool ofClient = line.starts_with('C') || line.starts_with("client ");
        for (auto& [zxid, open] : m_open) open.disturbed = open.disturbed || !ofClient;
        m_context.clear();
        if (line.starts_with("deliver ") && !isAsking()) {
            m_sheet.skipsDeliveries = true;
            return;
        }
        if ((m_partAsks && !isAsking()) || (!ofClient && givesAway(line, true))) fold();
        m_writesInRow = 0;
        if (command) add(Worksheet::UserAction{e.time, *command}, 1);
    }

    /// Logging in as the administrator only makes a reconfig possible, and decides no blank.
    bool isAdministratorsLogin(const Command* command) const {
        const auto* call = std::get_if<ClientCall>(command);
        return call && call->request.op() == OpCode::Auth && call->request.data().starts_with("super:") &&
               !m_sheet.scenario.ensemble.superDigest.empty();
    }

    void readLeader(const Event& e) {
        const ServerId leader = e.actor.server();
        const auto own = m_voters.find(leader);
        if (own == m_voters.end()) return;  // it runs standalone
        if (!showsNumbers()) return;
        if (m_partAsks) fold();
        Worksheet::Election election{++m_elections, e.time, {}, leader, fields::Established{e}.epoch(), true, false};
        const auto voteOf = [](const Worksheet::Election::Voter& v) { return Vote{v.id, v.zxid, v.epoch}; };
        Epoch promised = 0;
        for (const auto& [id, looker] : m_voters) {
            if (looker.choice != leader || looker.began > own->second.decided) continue;  // it has only joined
            election.voters.push_back(looker.voter);
            promised = std::max(promised, looker.voter.acceptedEpoch);
            if (id != leader &&
                compareVotes(m_run.lab.world().configOf(leader), voteOf(looker.voter), voteOf(own->second.voter))
                    .firstWins)
                election.leaderFollows = false;
        }
        election.epochFollows = election.epoch == promised + 1;
        m_blanks.insert({{Mention::Kind::Server, m_sheet.scenario.ensemble.myIds.of(leader)},
                         {Mention::Kind::Epoch, election.epoch}});
        m_reigns[leader] = {election.number, Zxid::make(election.epoch, 0)};
        m_writesInRow = 0;
        const int lines = 5 + static_cast<int>(election.voters.size());
        add(std::move(election), lines);
    }

    void readProposal(const Event& e) {
        if (!showsNumbers()) return;
        if (m_partAsks) fold();
        Worksheet::Write write;
        write.time = e.time, write.zxid = fields::Write{e}.zxid();
        LeaderTerm& reign = m_reigns[e.actor.server()];
        write.zxidFollows = write.zxid == std::exchange(reign.last, write.zxid).next();
        write.olderElection = reign.election < m_elections ? reign.election : 0;
        const std::int64_t session = fields::Proposal{e}.session().value, xid = fields::Proposal{e}.xid();
        const bool isNew = session != 0 && m_sessions.insert(session).second;
        if (++m_writesInRow > Worksheet::kMostWritesInRow) {
            const auto* last = std::get_if<Worksheet::Write>(&m_sheet.items.back());
            if (!last || last->untold == 0) add(write, 1);
            ++writeAt(m_sheet.items.size() - 1).untold;
            return;
        }
        if (xid != 0 && m_request.session == session && m_request.xid == xid)
            write.op = m_request.op, write.path = m_request.path;
        else if (xid == 0)
            write.op = session == 0 ? OpCode::DeleteContainer : isNew ? OpCode::CreateSession : OpCode::CloseSession;
        write.expires = xid == 0 && write.op == OpCode::CloseSession;
        write.number = ++m_writes;
        const ServerSet reachable = reachableBy(e.actor.server());
        write.needed = quorumSize(m_run.lab.world().configOf(e.actor.server()), reachable);
        if (const auto same = m_open.find({write.zxid, e.actor.server()}); same != m_open.end())
            settle(same->second, false);
        m_open[{write.zxid, e.actor.server()}] = {m_sheet.items.size(), reachable.count()};
        m_sessionOfWrite[m_sheet.items.size()] = session;
        m_blanks.insert({Mention::Kind::Zxid, write.zxid.value});
        add(std::move(write), m_writesInRow == 1 ? 3 : 1);
    }

    /// As the page tells it: voters that run, and whose link to the leader is whole.
    ServerSet reachableBy(ServerId leader) const {
        const ClusterView view = m_run.lab.view();
        ServerSet set;
        for (const ServerView& s : view.servers)
            if (!s.observer && s.life == ServerLife::Up) set.add(s.id);
        for (const LinkView& link : view.links)
            if ((link.cutAB || link.cutBA) && (link.a == leader || link.b == leader))
                set.remove(link.a == leader ? link.b : link.a);
        return set;
    }

    void readAck(const Event& e) {
        const auto open = m_open.find({fields::Write{e}.zxid(), e.actor.server()});
        if (open == m_open.end()) return;
        Worksheet::Write& write = writeAt(open->second.item);
        write.counted = fields::Acks{e}.count(), write.needed = fields::Acks{e}.needed();
        open->second.needsTwoQuorums = fields::Acks{e}.needsTwoQuorums();
        write.committed = e.kind == EventKind::Committed;
        if (!write.committed) return;
        settle(open->second, true);
        m_open.erase(open);
    }

    /// `isOver`: no more ACKs will be counted for it in this run.
    void settle(const OpenWrite& open, bool isOver) {
        Worksheet::Write& write = writeAt(open.item);
        const bool orderMatters = m_sheet.scenario.ensemble.members.front().group != 0 || open.needsTwoQuorums;
        write.countFollows = isOver && !orderMatters && write.counted == std::min(open.reachable, write.needed) &&
                             (!open.disturbed || !write.committed);
    }

    PlayedRun m_run;
    ShownDetails m_details;  ///< at the end of the lesson
    Worksheet m_sheet;
    int m_lines = 0, m_elections = 0, m_writes = 0, m_questions = 0;
    std::int64_t m_writesInRow = 0;
    std::size_t m_needed = 0;  ///< items up to the last that has to do with a blank
    bool m_partAsks =
        false;  ///< then it takes only the steps of that question: whatever comes of them tells something of its answer
    std::string m_context;
    std::optional<std::size_t> m_answerAt;
    std::set<std::pair<Mention::Kind, std::int64_t>> m_blanks;  ///< since the last fold
    std::map<ServerId, ElectionVoter> m_voters;  ///< voters that have looked for a leader, and do not serve yet
    std::map<std::pair<Zxid, ServerId>, OpenWrite> m_open;  ///< two leaders may give out one zxid
    std::map<ServerId, LeaderTerm> m_reigns;
    /// The newest that a server has received: a leader proposes in the same step.
    struct {
        std::int64_t session = 0, xid = 0;
        OpCode op = OpCode::None;
        std::string path;
    } m_request;
    std::set<std::int64_t> m_sessions;
    std::map<std::int64_t, ClientId> m_clients;            ///< by session; known only when that is committed
    std::map<std::size_t, std::int64_t> m_sessionOfWrite;  ///< by item
};

}  // namespace

Slices<Worksheet> worksheetInSlices(const Script& script) {
    Worksheet sheet;
    sheet.file = script.file, sheet.title = script.title, sheet.branch = script.branch;
    sheet.scenario = script.scenario;
    const auto writer = std::make_shared<SheetWriter>(straightened(script), std::move(sheet));
    return [writer] { return writer->next(); };
}

Worksheet worksheetOf(const Script& script) { return finishSlices(worksheetInSlices(script)); }

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
// Tries to refute a question that the lab has made. It shares no code with the kinds: it reads their English, and holds
// it against what the views show.
#pragma once

#include "engine/script/language/words.h"
#include "engine/script/player/expectation.h"
#include "engine/script/player/played_run.h"
#include "engine/simulator/trace/event_fields.h"
#include "engine/teaching/questions/options.h"
#include "engine/teaching/questions/question.h"
#include "engine/teaching/quiz/quiz.h"
#include "tests/engine/script_of.h"

#include <QMap>
#include <QRegularExpression>

#include <map>
#include <set>
#include <stdexcept>

namespace zab::tests {

class QuizJudge {
public:
    QuizJudge(const PlayedRun& run, const std::vector<Statement>& statements, QuizKind kind)
        : m_kind(kind), m_asked(withQuestion(run, statements)), m_played(m_asked), m_statements(statements) {
        m_lines = *questionLinesAt(m_asked.player.script(), m_asked.player.beat());
        m_before = m_asked.lab.view();
        noteVotes();
        while (!m_played.player.atEnd() && m_plays) m_plays = m_played.player.next() != Unit::Failed, noteVotes();
        m_after = m_played.lab.view();
        m_holding = holding(m_played);
    }

    /// Empty if it finds nothing.
    QString objection() const {
        if (!m_plays) return QString::fromStdString(english(m_played.player.problem()));
        if (m_holding.size() != 1) return "not exactly one option holds";
        for (const auto ground :
             {&QuizJudge::ofOptions, &QuizJudge::ofActions, &QuizJudge::ofScreen, &QuizJudge::ofSaving})
            if (QString found = (this->*ground)(); !found.isEmpty()) return found;
        try {
            return isTrue(textAt(m_lines.revealAt)) ? QString() : "the reason is not true";
        } catch (const std::out_of_range&) {
            return "the reason speaks of what is not there";
        }
    }

    /// With seeds that the lab has not tried.
    bool isOverturned(int seeds) const {
        for (int i = 0; i < seeds; ++i) {
            PlayedRun other(m_asked);
            other.lab.reseed(other.lab.scenario().seed + 1000 + static_cast<std::uint64_t>(i));
            while (other.player.beat() <= m_lines.revealAt)
                if (other.player.next() == Unit::Failed) return true;
            if (holding(other) != m_holding) return true;
        }
        return false;
    }
    std::size_t right() const { return m_holding.front(); }
    std::size_t options() const { return m_lines.choices.size(); }

private:
    using Match = QRegularExpressionMatch;
    struct Claim {
        QRegularExpression words;
        std::function<bool(const QuizJudge&, const Match&)> holds;
    };

    static PlayedRun withQuestion(PlayedRun run, const std::vector<Statement>& statements) {
        return run.player.goOnWith(statements), run;
    }
    QString textAt(std::size_t at) const {
        return QString::fromStdString(textOf(m_asked.player.script().statements[at])->text);
    }

    void noteVotes() {
        const World& world = m_played.lab.world();
        for (const MemberConfig& member : world.config().members) {
            const Replica& replica = world.host(member.id).server.replica();
            if (const auto* looking = std::get_if<Looking>(&replica.role())) m_votes[member.id] = looking->initial;
            else
                m_votes.try_emplace(member.id,
                                    Vote{member.id, replica.lastProcessed(), replica.disk().currentEpoch.value_or(0)});
        }
    }

    std::vector<std::size_t> holding(const PlayedRun& run) const {
        std::vector<std::size_t> found, otherwise;
        for (std::size_t i = 0; i < m_lines.choices.size(); ++i) {
            const Expect& holds = m_lines.choices[i].option->holds;
            if (script::check(holds, run.lab, m_before.events).empty())
                (holds.all.empty() ? otherwise : found).push_back(i);
        }
        return found.empty() ? otherwise : found;
    }

    QString ofOptions() const {
        std::set<std::string> texts;
        for (std::size_t i = 0; i < options(); ++i) {
            const Option& option = *m_lines.choices[i].option;
            if (option.belief.empty() != (i == right())) return "the beliefs are not with the wrong options";
            if (!texts.insert(option.text).second || !texts.insert(option.belief).second)
                return "two options or beliefs are the same";
            if (QString::fromStdString(option.text).size() > 42 || option.belief.size() > 125)
                return "an option is too long";
        }
        if (m_lines.hint.empty()) return "there is no hint";
        return textAt(m_lines.askAt).size() > 115 || textAt(m_lines.revealAt).size() > 125 ? "a text is too long" : "";
    }

    /// The question names each thing that is done, and to whom.
    QString ofActions() const {
        const QString ask = textAt(m_lines.askAt);
        for (const Statement& statement : m_statements) {
            if (!std::holds_alternative<Command>(statement.what) || textOf(statement)) continue;
            const QStringList words = QString::fromStdString(statement.source).split(' ');
            const bool ofClient = words[0].startsWith('C');
            const QString& verb = words[ofClient ? 1 : 0];
            static const QMap<QString, QString> told{
                {"get", "read|watches it"}, {"set", "sets|updates"}, {"connect", "connects|opens a session"}};
            if (!ask.contains(QRegularExpression(told.value(verb, verb))) ||
                !ask.contains(QRegularExpression(words[ofClient ? 0 : 1] + "\\b")))
                return "the question does not tell of " + words.join(' ');
        }
        return {};
    }

    /// That things stay as they are is an answer only where the question does something that might change them.
    QString ofScreen() const {
        using enum QuizKind;
        const Expect& holds = m_lines.choices[right()].option->holds;
        const bool mayStay = std::set{Partition, Crashes, Ephemeral, Start, StaleRead, ReadAfterCut}.contains(m_kind);
        if (!mayStay && !holds.all.empty() && script::check(holds, m_asked.lab, m_before.events).empty())
            return "the answer is so already";
        ServerSet votes;
        for (const ServerView& s : m_before.servers)
            if (s.life == ServerLife::Up && s.vote.leader == m_after.leader) votes.add(s.id);
        return m_kind == Election && isQuorum(m_asked.lab.world().config(), votes) ? "a quorum names the winner already"
                                                                                   : "";
    }

    /// Saved at the question, and after its answer.
    QString ofSaving() const {
        const auto essence = [](const Question& q) {
            return std::tie(q.text, q.hint, q.reveal, q.choices, q.right, q.problem, q.askedStep, q.revealedStep);
        };
        const Question question = questionAt(m_asked, 0);
        PlayedRun open(m_asked);
        open.player.nextBeat();
        for (const PlayedRun* run : {&std::as_const(open), &m_played}) {
            const std::vector<Question> again = questionsAhead(PlayedRun(scriptOf(run->player.document())));
            if (again.empty() || essence(again.back()) != essence(question)) return "the saved run asks something else";
        }
        return {};
    }

    bool isTrue(const QString& reason) const {
        static const std::vector<Claim> claims = [] {
            std::vector<Claim> all;
            for (const auto& part : {claimsOfLeaders(), claimsOfWrites(), claimsOfClients()})
                all.insert(all.end(), part.begin(), part.end());
            return all;
        }();
        for (const Claim& claim : claims)
            if (const Match m = claim.words.match(reason); m.hasMatch()) return claim.holds(*this, m);
        return false;
    }

    // The parts of a sentence, and what the run has for them.
    static int number(const Match& m, int i) { return m.captured(i).toInt(); }
    static ServerId id(const Match& m, int i) { return ServerId{number(m, i)}; }
    static Zxid zxid(const Match& m, int i) {
        return script::parseZxid(m.captured(i).toStdString()).value_or(Zxid{-2});
    }
    const ServerView& server(ServerId s) const { return m_after.servers.at(static_cast<std::size_t>(s.value - 1)); }
    const ClientView& client(int c) const { return m_after.clients.at(static_cast<std::size_t>(c - 1)); }
    const Vote& vote(const Match& m, int i) const { return m_votes.at(id(m, i)); }
    bool isOff(Seal seal) const { return !m_asked.lab.world().config().variants.holds(seal); }
    bool won(const Match& m) const { return m_after.leader == id(m, 1) && server(id(m, 2)).leader == id(m, 1); }
    bool isCut(ServerId a, ServerId b) const {
        return std::ranges::any_of(m_after.links, [&](const LinkView& l) {
            return l.a == std::min(a, b) && l.b == std::max(a, b) && (l.cutAB || l.cutBA);
        });
    }
    ServerSet around(ServerId centre) const {
        ServerSet set;
        for (const ServerView& s : m_after.servers)
            if (server(centre).life == ServerLife::Up && !server(centre).observer && s.life == ServerLife::Up &&
                !s.observer && !isCut(centre, s.id))
                set.add(s.id);
        return set;
    }
    bool hasQuorum(ServerId s) const { return isQuorum(m_asked.lab.world().config(), around(s)); }
    int largestSide() const {
        return around(
                   std::ranges::max(m_after.servers, {}, [&](const ServerView& s) { return around(s.id).count(); }).id)
            .count();
    }
    int needed() const { return isOff(Seal::QuorumMajority) ? (m_after.voters + 1) / 2 : m_after.voters / 2 + 1; }
    int count(const std::function<bool(const Event&)>& isIt) const {
        int n = 0;
        m_played.lab.anyEvent(m_before.events, [&](const Event& e) { return n += isIt(e) ? 1 : 0, false; });
        return n;
    }
    int count(EventKind kind, ActorId at) const {
        return count([&](const Event& e) { return e.kind == kind && e.actor == at; });
    }
    bool hasLogged(ServerId s, Zxid z) const { return script::check(that::Logged{{s}, z}, m_played.lab).empty(); }
    bool sent(MessageType type, ServerId to, Zxid z) const {
        return count([&](const Event& e) {
                   return e.kind == EventKind::PacketSent && e.message == type && e.peer == ActorId(to) &&
                          (z.value < 0 || fields::Write{e}.zxid() == z);
               }) > 0;
    }
    bool reported(ServerId s, Zxid z) const {
        return count([&](const Event& e) {
                   return e.kind == EventKind::PacketDelivered && e.message == MessageType::AckEpoch &&
                          e.peer == ActorId(s) && fields::Write{e}.zxid() == z;
               }) > 0;
    }
    const ProposalView* open(Zxid z) const {
        for (const ServerView& s : m_after.servers)
            if (const auto p = std::ranges::find(s.outstanding, z, &ProposalView::zxid); p != s.outstanding.end())
                return &*p;
        return nullptr;
    }
    /// If the leader has stepped down since the question, its tree still tells.
    bool hasSession(int c) const {
        const ServerId leader = m_after.leader ? m_after.leader : m_before.leader;
        ZAB_CHECK(leader);
        return script::knowsSession(m_played.lab.world(), leader, ClientId{c});
    }
    bool hasTimeout(int c, const QString& seconds) const {
        return m_played.lab.world().clients().at(static_cast<std::size_t>(c - 1))->client.negotiated().us ==
               qRound64(seconds.toDouble() * 1e6);
    }
    /// Those with a znode at the lock that the question names, by number.
    std::vector<RecipePartView> line() const {
        std::vector<RecipePartView> parts;
        for (const RecipeView& recipe : m_before.recipes)
            for (const RecipePartView& part : recipe.parts)
                if (textAt(m_lines.askAt).contains(QString::fromStdString(recipe.path)) &&
                    (part.state == RecipeState::Holding || part.state == RecipeState::Waiting))
                    parts.push_back(part);
        return parts;
    }
    bool isAskedAbout(const Event& e) const {
        return textAt(m_lines.askAt).contains(QString::fromStdString(m_played.lab.trace().text(e.text)));
    }
    int woken() const {
        return count([](const Event& e) {
            return e.kind == EventKind::ClientWatchEvent && fields::Watch{e}.type() == WatchEventType::NodeDeleted;
        });
    }
    bool watchStays(int c) const {
        return std::ranges::any_of(client(c).watches, [&](const ClientWatchView& w) {
            return textAt(m_lines.askAt).contains(QString::fromStdString(w.path));
        });
    }

    /// S#, C# and # stand for numbers, ~ for a zxid or a time, * for anything.
    static Claim claim(QString words, std::function<bool(const QuizJudge&, const Match&)> holds) {
        words.replace('.', "\\.").replace('*', "(.*)").replace('#', "(\\d+)").replace('~', "([\\d.]*\\d)");
        return {QRegularExpression('^' + words), std::move(holds)};
    }
    using J = const QuizJudge&;
    using M = const Match&;

    static std::vector<Claim> claimsOfLeaders() {
        return {
            claim("S# outranks S#: epoch # is higher than epoch #",
                  [](J j, M m) {
                      return j.won(m) && j.vote(m, 1).peerEpoch == number(m, 3) &&
                             j.vote(m, 2).peerEpoch == number(m, 4) && number(m, 3) > number(m, 4);
                  }),
            claim("S# outranks S#: the epochs are equal, and zxid ~ is newer than zxid ~",
                  [](J j, M m) {
                      return j.won(m) && j.vote(m, 1).peerEpoch == j.vote(m, 2).peerEpoch &&
                             j.vote(m, 1).zxid == zxid(m, 3) && j.vote(m, 2).zxid == zxid(m, 4) &&
                             zxid(m, 3) > zxid(m, 4);
                  }),
            claim("S# outranks S# because its id is larger. They are tied on epoch # and zxid ~",
                  [](J j, M m) {
                      return j.won(m) && id(m, 1) > id(m, 2) && std::ranges::all_of(std::array{1, 2}, [&](int i) {
                                 return j.vote(m, i).peerEpoch == number(m, 3) && j.vote(m, i).zxid == zxid(m, 4);
                             });
                  }),
            claim("S# outranks S# on id alone",
                  [](J j, M m) { return j.won(m) && id(m, 1) > id(m, 2) && j.isOff(Seal::VoteOrder); }),
            claim("S#* cannot reach S#. *",
                  [](J j, M m) { return j.isCut(id(m, 3), id(m, 1)) && j.isTrue(m.captured(4)); }),
            claim("S# has a quorum. Its side has # of # voters and needs #",
                  [](J j, M m) {
                      return j.m_after.leader == id(m, 1) && j.around(id(m, 1)).count() == number(m, 2) &&
                             j.m_after.voters == number(m, 3) && j.needed() == number(m, 4) &&
                             number(m, 2) >= number(m, 4);
                  }),
            claim("At most # of # voters can reach each other, but a quorum is #",
                  [](J j, M m) {
                      return j.largestSide() == number(m, 1) && j.m_after.voters == number(m, 2) &&
                             j.needed() == number(m, 3) && number(m, 1) < number(m, 3);
                  }),
            claim("The voters on S#'s side have enough weight",
                  [](J j, M m) { return j.m_after.leader == id(m, 1) && j.hasQuorum(id(m, 1)); }),
            claim("No server can gather enough weight",
                  [](J j, M) {
                      return std::ranges::none_of(j.m_after.servers,
                                                  [&](const ServerView& s) { return j.hasQuorum(s.id); });
                  }),
            claim("S# steps down. *",
                  [](J j, M m) {
                      return j.m_before.leader == id(m, 1) && j.server(id(m, 1)).state == ServerState::Looking &&
                             j.isCut(id(m, 1), j.m_after.leader) && j.isTrue(m.captured(2));
                  }),
            claim("The other side elects S#, but S# also remains a leader",
                  [](J j, M m) {
                      return j.isOff(Seal::LeaderNeedsQuorum) && j.m_after.leader == id(m, 1) &&
                             j.server(id(m, 2)).state == ServerState::Leading && !j.hasQuorum(id(m, 2));
                  }),
            claim("S# and S# are both leaders",
                  [](J j, M m) {
                      return j.isOff(Seal::QuorumMajority) && std::ranges::all_of(std::array{1, 2}, [&](int i) {
                                 return j.server(id(m, i)).state == ServerState::Leading && j.hasQuorum(id(m, i));
                             });
                  }),
            claim("S# learns that a quorum is already following S#",
                  [](J j, M m) {
                      return id(m, 1) > id(m, 2) && j.m_before.leader == id(m, 2) &&
                             j.server(id(m, 1)).leader == id(m, 2) && j.m_after.epoch == j.m_before.epoch;
                  }),
        };
    }

    static std::vector<Claim> claimsOfWrites() {
        using enum MessageType;
        return {
            claim("The new leader S# has ~ in its log",
                  [](J j, M m) {
                      return j.m_after.leader == id(m, 1) && j.hasLogged(id(m, 1), zxid(m, 2)) &&
                             j.server(id(m, 1)).lastCommitted >= zxid(m, 2);
                  }),
            claim("The new leader S# does not have ~",
                  [](J j, M m) { return j.m_after.leader == id(m, 1) && j.m_votes.at(id(m, 1)).zxid < zxid(m, 2); }),
            claim("The new leader S# starts a new epoch, #",
                  [](J j, M m) {
                      return j.m_after.leader == id(m, 1) && j.m_after.epoch == number(m, 2) &&
                             j.m_before.epoch < j.m_after.epoch &&
                             j.server(id(m, 1)).lastCommitted == Zxid::make(number(m, 2), 1);
                  }),
            claim("~ is committed with ACKs from # of # voters",
                  [](J j, M m) {
                      return number(m, 2) < number(m, 3) && j.count([&](const Event& e) {
                          return e.kind == EventKind::Committed && fields::Write{e}.zxid() == zxid(m, 1) &&
                                 fields::Acks{e}.count() == number(m, 2);
                      }) == 1;
                  }),
            claim("ACKs for ~: # so far, # needed. *",
                  [](J j, M m) {
                      const ProposalView* p = j.open(zxid(m, 1));
                      return p && std::ssize(p->acks) == number(m, 2) && p->needed == number(m, 3) &&
                             number(m, 2) < number(m, 3) &&
                             !(m.captured(4).contains("fsync") && j.isOff(Seal::FsyncBeforeAck));
                  }),
            claim("S# must forward every write to the leader S#",
                  [](J j, M m) {
                      return j.isCut(id(m, 1), id(m, 2)) && j.count(EventKind::RequestForwarded, id(m, 1)) > 0;
                  }),
            claim("Here, S# applies * immediately",
                  [](J j, M m) {
                      return std::ranges::all_of(j.m_after.servers, [&](const ServerView& s) {
                          return (s.tree.find(m.captured(2).toStdString()) != nullptr) == (s.id == id(m, 1));
                      });
                  }),
            claim("S#'s log ends at ~, and it has not missed any commits",
                  [](J j, M m) {
                      return j.reported(id(m, 1), zxid(m, 2)) && j.sent(Diff, id(m, 1), Zxid{-1}) &&
                             !j.sent(Commit, id(m, 1), Zxid{-1});
                  }),
            claim("S#'s log ends at ~, and the leader can continue from there, so a DIFF sends the rest, up to ~",
                  [](J j, M m) {
                      return j.reported(id(m, 1), zxid(m, 2)) && j.sent(Diff, id(m, 1), zxid(m, 3)) &&
                             j.sent(Proposal, id(m, 1), zxid(m, 3));
                  }),
            claim("S# has ~, which the leader has not committed, so TRUNC cuts S#'s log back to ~",
                  [](J j, M m) {
                      return j.hasLogged(id(m, 1), zxid(m, 2)) &&
                             (j.open(zxid(m, 2)) || !j.hasLogged(j.m_after.leader, zxid(m, 2))) &&
                             id(m, 3) == id(m, 1) && j.sent(Trunc, id(m, 1), zxid(m, 4));
                  }),
            claim("S# has ~, but the leader lacks it",
                  [](J j, M m) {
                      return j.hasLogged(id(m, 1), zxid(m, 2)) && !j.hasLogged(j.m_after.leader, zxid(m, 2)) &&
                             j.sent(Snap, id(m, 1), Zxid{-1});
                  }),
            claim("S#'s log ends at ~, and the leader cannot fill the gap",
                  [](J j, M m) { return j.reported(id(m, 1), zxid(m, 2)) && j.sent(Snap, id(m, 1), Zxid{-1}); }),
        };
    }

    static std::vector<Claim> claimsOfClients() {
        const auto heard = [](J j, M m) {
            return j.count([&](const Event& e) {
                return e.kind == EventKind::ClientWatchEvent && e.actor == ActorId(ClientId{number(m, 1)}) &&
                       fields::Watch{e}.type() == WatchEventType::NodeDataChanged && j.isAskedAbout(e);
            });
        };
        return {
            claim("S# serves reads from its own tree and has not applied ~",
                  [](J j, M m) {
                      return j.server(id(m, 1)).lastProcessed < zxid(m, 2) &&
                             j.server(j.m_after.leader).lastProcessed >= zxid(m, 2) &&
                             j.count(EventKind::ReplySent, id(m, 1)) > 0;
                  }),
            claim("The sync request must go to the leader, which S# cannot reach",
                  [](J j, M m) {
                      return j.isCut(id(m, 1), j.m_before.leader) && j.count(EventKind::RequestForwarded, id(m, 1)) > 0;
                  }),
            claim("A crash ends C#'s connection, not its session. The leader waits for the ~ s session timeout",
                  [](J j, M m) {
                      return !j.client(number(m, 1)).alive && j.hasSession(number(m, 1)) &&
                             j.hasTimeout(number(m, 1), m.captured(2));
                  }),
            claim("Calling close ends C#'s session immediately",
                  [](J j, M m) {
                      return !j.hasSession(number(m, 1)) && j.count([](const Event& e) {
                          return e.kind == EventKind::RequestReceived && fields::Call{e}.op() == OpCode::CloseSession;
                      }) > 0;
                  }),
            claim("The leader has not heard from C# for ~ s",
                  [](J j, M m) {
                      return !j.hasSession(number(m, 1)) && j.hasTimeout(number(m, 1), m.captured(2)) &&
                             j.count(EventKind::SessionExpired, j.m_after.leader) > 0;
                  }),
            claim("The first change uses up the watch. C#",
                  [heard](J j, M m) { return heard(j, m) == 1 && !j.watchStays(number(m, 1)); }),
            claim("A persistent watch stays in place after it fires, so C#",
                  [heard](J j, M m) { return heard(j, m) == 2 && j.watchStays(number(m, 1)); }),
            claim("C#'s znode now has the lowest sequence number, #",
                  [](J j, M m) {
                      return j.line().at(1).client.value == number(m, 1) && j.line().at(1).number == number(m, 2);
                  }),
            claim("C#'s znode is still first in line",
                  [](J j, M m) {
                      return j.line().at(0).client.value == number(m, 1) &&
                             j.server(j.m_after.leader).tree.find(j.line().at(0).znode) && j.hasSession(number(m, 1));
                  }),
            claim("Only C# watches C#'s znode",
                  [](J j, M m) {
                      return j.woken() == 1 && std::ranges::all_of(j.line(), [&](const RecipePartView& p) {
                                 return (p.waitsFor.value == number(m, 2)) == (p.client.value == number(m, 1));
                             });
                  }),
            claim("With this naive lock, every waiting client watches C#'s znode",
                  [](J j, M m) {
                      return j.woken() == std::ssize(j.line()) - 1 &&
                             std::ranges::count(j.line(), ClientId{number(m, 1)}, &RecipePartView::waitsFor) ==
                                 j.woken();
                  }),
        };
    }

    QuizKind m_kind;
    PlayedRun m_asked, m_played;
    std::vector<Statement> m_statements;
    QuestionLines m_lines;
    ClusterView m_before, m_after;
    std::map<ServerId, Vote> m_votes;  ///< what each has said for itself when it looked last
    std::vector<std::size_t> m_holding;
    bool m_plays = true;
};

}  // namespace zab::tests

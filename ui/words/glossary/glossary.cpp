// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/glossary/glossary.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>

namespace zab {
namespace {

constexpr Term kTerms[] = {
    {"client", QT_TRANSLATE_NOOP("Glossary", "client"),
     QT_TRANSLATE_NOOP("Glossary", "A program that uses ZooKeeper. It talks to one server at a time."),
     "\\bclients?\\b|客户端"},
    {"znode", QT_TRANSLATE_NOOP("Glossary", "znode"),
     QT_TRANSLATE_NOOP("Glossary", "A small piece of data that ZooKeeper stores under a name, such as /job."),
     "\\bznodes?\\b"},
    {"watch", QT_TRANSLATE_NOOP("Glossary", "watch"),
     QT_TRANSLATE_NOOP("Glossary", "A client's request to be told the next time a znode changes."),
     "\\bwatch(es|ing|ed)?\\b|监听"},
    {"session", QT_TRANSLATE_NOOP("Glossary", "session"),
     QT_TRANSLATE_NOOP("Glossary",
                       "A client's standing with ZooKeeper. It expires if the client stays silent for too long."),
     "\\bsessions?\\b|会话"},
    {"ephemeral", QT_TRANSLATE_NOOP("Glossary", "ephemeral znode"),
     QT_TRANSLATE_NOOP("Glossary", "A znode that is deleted when the session that created it ends."),
     "\\bephemeral\\b|临时(顺序)?节点"},
    {"ensemble", QT_TRANSLATE_NOOP("Glossary", "ensemble"),
     QT_TRANSLATE_NOOP("Glossary",
                       "The servers that together provide one ZooKeeper service. Each has a copy of the znodes."),
     "\\bensembles?\\b|集群"},
    {"leader", QT_TRANSLATE_NOOP("Glossary", "leader"),
     QT_TRANSLATE_NOOP("Glossary", "The one server that puts all writes in order."), "\\bleaders?\\b"},
    {"follower", QT_TRANSLATE_NOOP("Glossary", "follower"),
     QT_TRANSLATE_NOOP("Glossary", "A server that copies the leader's writes, and can vote for a new leader."),
     "\\bfollowers?\\b"},
    {"quorum", QT_TRANSLATE_NOOP("Glossary", "quorum"),
     QT_TRANSLATE_NOOP("Glossary", "More than half of the voting servers, such as 2 of 3, or 3 of 5."),
     "\\bquorums?\\b|过半"},
    {"election", QT_TRANSLATE_NOOP("Glossary", "election"),
     QT_TRANSLATE_NOOP("Glossary", "How servers that have no leader choose one. The winner needs a quorum."),
     "\\belections?\\b|选举"},
    {"log", QT_TRANSLATE_NOOP("Glossary", "log"),
     QT_TRANSLATE_NOOP("Glossary", "The file on a server's disk in which it saves the writes, in order."),
     "\\blogs?\\b|日志"},
    {"proposal", QT_TRANSLATE_NOOP("Glossary", "proposal"),
     QT_TRANSLATE_NOOP("Glossary", "The leader's message that asks a follower to save a write."),
     "\\bproposals?\\b|提议"},
    {"ack", QT_TRANSLATE_NOOP("Glossary", "ACK"),
     QT_TRANSLATE_NOOP("Glossary", "Short for acknowledgment: a server's word that it has a write on its disk."),
     "\\bACKs?\\b"},
    {"commit", QT_TRANSLATE_NOOP("Glossary", "commit"),
     QT_TRANSLATE_NOOP("Glossary", "The leader makes a write final, once a quorum has confirmed that it is on disk."),
     "\\bcommit(s|ted)?\\b|提交"},
    {"fifo", QT_TRANSLATE_NOOP("Glossary", "FIFO queue"),
     QT_TRANSLATE_NOOP("Glossary", "First in, first out: messages leave the queue in the order in which they came."),
     "\\bFIFO\\b"},
    {"tree", QT_TRANSLATE_NOOP("Glossary", "tree"),
     QT_TRANSLATE_NOOP("Glossary",
                       "All the znodes that a server has, arranged like files in folders. Clients read from it."),
     "\\btrees?\\b|树"},
    {"vote", QT_TRANSLATE_NOOP("Glossary", "vote"),
     QT_TRANSLATE_NOOP("Glossary", "A message that names the server that its sender wants as the leader."),
     "\\bvot(es?|ed|ing)\\b|投票|选票"},
    {"myid", QT_TRANSLATE_NOOP("Glossary", "server id"),
     QT_TRANSLATE_NOOP("Glossary", "A server's own number, also called myid. It breaks a tie in an election."),
     "\\b(my)?ids?\\b"},
    {"zxid", QT_TRANSLATE_NOOP("Glossary", "zxid"),
     QT_TRANSLATE_NOOP("Glossary", "The number of a write, shown as epoch.counter. A later write has a higher zxid."),
     "\\bzxids?\\b"},
    {"epoch", QT_TRANSLATE_NOOP("Glossary", "epoch"),
     QT_TRANSLATE_NOOP("Glossary", "The number of a leader's term. Each new leader picks a higher one."),
     "\\bepochs?\\b"},
    {"stale", QT_TRANSLATE_NOOP("Glossary", "stale read"),
     QT_TRANSLATE_NOOP("Glossary",
                       "A read that returns an old value, because its server has not applied the newest write yet."),
     "\\bstale\\b|过时"},
    {"sync", QT_TRANSLATE_NOOP("Glossary", "sync"),
     QT_TRANSLATE_NOOP(
         "Glossary", "A request that makes a client's next read wait until its server has caught up with the leader."),
     "\\bsyncs?\\b"},
    {"lock", QT_TRANSLATE_NOOP("Glossary", "lock"),
     QT_TRANSLATE_NOOP("Glossary",
                       "A way for clients to take turns: the client with the lowest-numbered znode holds it."),
     "\\blocks?\\b|锁"},
    {"sequential", QT_TRANSLATE_NOOP("Glossary", "sequential znode"),
     QT_TRANSLATE_NOOP("Glossary", "A znode to whose name ZooKeeper adds a rising number."),
     "\\bsequential\\b|顺序节点"},
    {"herd", QT_TRANSLATE_NOOP("Glossary", "herd effect"),
     QT_TRANSLATE_NOOP("Glossary", "One change wakes many clients, although only one of them can go on."),
     "\\bherd effect\\b|羊群效应"},
    {"round", QT_TRANSLATE_NOOP("Glossary", "election round"),
     QT_TRANSLATE_NOOP("Glossary",
                       "The number that groups the votes of one election, so that older votes are ignored."),
     "\\brounds?\\b|轮次"},
};

const QRegularExpression& expressionOf(const Term& term) {
    static const std::vector<QRegularExpression> all = [] {
        std::vector<QRegularExpression> expressions;
        // A part of a path, such as /locks, is the user's text.
        for (const Term& each : kTerms)
            expressions.emplace_back(QStringLiteral("(?<!/)(?:%1)").arg(QString::fromUtf8(each.pattern)),
                                     QRegularExpression::CaseInsensitiveOption);
        return expressions;
    }();
    return all[static_cast<std::size_t>(&term - std::begin(kTerms))];
}

}  // namespace

QString Term::name() const { return QCoreApplication::translate("Glossary", untranslatedName); }

QString Term::meaning() const { return QCoreApplication::translate("Glossary", untranslatedMeaning); }

QString Term::definition() const { return QCoreApplication::translate("Glossary", "%1: %2").arg(name(), meaning()); }

std::span<const Term> glossary() { return kTerms; }

const Term* termNamed(std::string_view id) {
    const auto* found = std::ranges::find_if(kTerms, [id](const Term& term) { return term.id == id; });
    return found == std::end(kTerms) ? nullptr : found;
}

std::vector<TermUse> termsIn(const QString& text) {
    std::vector<TermUse> uses;
    for (const Term& term : kTerms)
        if (const QRegularExpressionMatch match = expressionOf(term).match(text); match.hasMatch())
            uses.push_back({&term, match.capturedStart(), match.capturedLength()});
    return uses;
}

std::vector<TermUse> termsToMarkIn(const QString& caption) {
    constexpr std::ptrdiff_t kMostMarked = 2;
    std::vector<TermUse> uses = termsIn(caption);
    uses.erase(uses.begin(), uses.end() - std::min(kMostMarked, std::ssize(uses)));
    std::ranges::sort(uses, {}, &TermUse::start);
    return uses;
}

}  // namespace zab

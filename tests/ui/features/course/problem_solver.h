// SPDX-License-Identifier: GPL-3.0-or-later
// Solves a problem as a student would: from the words in its picture and its question, by the rules as the two hours
// word them. It knows nothing of the simulator. It also says what each misconception would answer.
#pragma once

#include "engine/teaching/practice/problem.h"
#include "ui/drawing/scene/shapes.h"

#include <QMap>
#include <QRegularExpression>

#include <algorithm>

namespace zab::tests {

/// Each answer is the start of an option's text.
struct Solution {
    QString right;
    QMap<QString, QString> misconceptions = {};
};

class ProblemSolver {
public:
    /// `earlier` has the questions before this one, because a student remembers them.
    ProblemSolver(const StageScene& scene, QString question, QString earlier)
        : m_scene(scene), m_question(std::move(question)), m_earlier(std::move(earlier)) {}

    Solution solve(Skill skill) const {
        constexpr std::array kSolvers{&ProblemSolver::quorum,   &ProblemSolver::commit,     &ProblemSolver::nextZxid,
                                      &ProblemSolver::election, &ProblemSolver::read,       &ProblemSolver::watch,
                                      &ProblemSolver::lock,     &ProblemSolver::catchingUp, &ProblemSolver::vote,
                                      &ProblemSolver::survival, &ProblemSolver::session};
        static_assert(kSolvers.size() == kSkills);
        return (this->*kSolvers.at(static_cast<std::size_t>(skill)))();
    }

private:
    using Number = std::pair<int, int>;  ///< an epoch and a counter

    // --- Reading -----------------------------------------------------------------------------------------------------

    static QStringList allIn(const QString& text, const char* pattern) {
        QStringList found;
        for (const QRegularExpressionMatch& match : QRegularExpression(pattern).globalMatch(text))
            found << match.captured(match.lastCapturedIndex());
        return found;
    }
    static QString firstIn(const QString& text, const char* pattern) { return allIn(text, pattern).value(0); }
    static Number numberOf(const QString& zxid) {
        return {zxid.section('.', 0, 0).toInt(), zxid.section('.', 1).toInt()};
    }
    static QString wordOf(Number zxid) { return QStringLiteral("%1.%2").arg(zxid.first).arg(zxid.second); }
    static QString yesOrNo(bool isYes) { return isYes ? "Yes" : "No"; }

    /// Returns the labels whose middle is in the area, from left to right.
    QStringList labelsIn(const QRectF& area) const {
        std::multimap<double, QString> labels;
        for (const ShapeGroup& thing : m_scene.things)
            for (const Shape& shape : thing.shapes)
                if (shape.kind == ShapeKind::Label && !shape.text.isEmpty() && area.contains(shape.rect.center()))
                    labels.emplace(shape.rect.center().x(), shape.text);
        QStringList texts;
        for (const auto& [x, text] : labels) texts << text;
        return texts;
    }
    QMap<QString, QRectF> cards() const {
        QMap<QString, QRectF> found;
        for (const ShapeGroup& thing : m_scene.things)
            if (thing.target.kind == HitKind::Server)
                found.insert(firstIn(labelsIn(thing.bounds).join(' '), R"(S\d)"), thing.bounds);
        return found;
    }
    QString onCard(const QString& server) const { return labelsIn(cards().value(server)).join(' '); }
    QString leader() const {
        const auto wearsCrown = [](const Shape& shape) {
            return shape.kind == ShapeKind::Icon && shape.text == u"crown";
        };
        for (const ShapeGroup& thing : m_scene.things)
            if (thing.target.kind == HitKind::Server && std::ranges::any_of(thing.shapes, wearsCrown))
                return cards().key(thing.bounds);
        return {};
    }
    /// Returns the entries that are written out in the server's row. A write in flight is no entry.
    QList<Number> logOf(const QString& server) const {
        const QRectF card = cards().value(server);
        QList<Number> log;
        for (const ShapeGroup& thing : m_scene.things) {
            const double y = thing.bounds.center().y();
            if (y < card.top() || y > card.bottom()) continue;
            const char* entry = thing.target.kind == HitKind::LogCell ? R"(\d+\.\d+)" : R"(^…(\d+\.\d+)$)";
            for (const QString& zxid : allIn(labelsIn(thing.bounds).join(' '), entry)) log << numberOf(zxid);
        }
        std::ranges::sort(log);
        return log;
    }
    Number lastOf(const QString& server) const { return logOf(server).value(logOf(server).size() - 1); }
    /// The counters of an epoch begin at 1, so its last entry says how many there are.
    int lengthOf(const QString& server) const {
        QMap<int, int> ends;
        for (const auto& [epoch, counter] : logOf(server)) ends[epoch] = counter;
        return std::accumulate(ends.begin(), ends.end(), 0);
    }
    template <class Measure>
    static QString bestOf(const QStringList& servers, Measure measure) {
        return std::ranges::max(servers, {}, [&](const QString& one) { return std::pair(measure(one), one); });
    }

    // --- The rules ---------------------------------------------------------------------------------------------------

    /// A quorum is more than half of the servers that vote, and an observer never votes.
    Solution quorum() const {
        const QStringList all = cards().keys(), crashed = allIn(firstIn(m_question, R"(crash ([^.]*))"), R"(S\d)");
        QStringList side = allIn(firstIn(m_question, "cuts (.*) off"), R"(S\d)"), running = all;
        running.removeIf([&](const QString& one) { return crashed.contains(one); });
        if (side.isEmpty()) side = running;
        const auto voters = [this](const QStringList& servers) {
            return std::ranges::count_if(servers,
                                         [this](const QString& one) { return !onCard(one).contains("OBSERV"); });
        };
        return {yesOrNo(2 * voters(side) > voters(all)),
                {{"most of the reachable servers suffice", "Yes"},
                 {"most of the running servers suffice", yesOrNo(2 * voters(side) > voters(running))},
                 {"writes end with the leader", yesOrNo(2 * voters(side) > voters(all) && side.contains(leader()))},
                 {"observers count", yesOrNo(2 * side.size() > all.size())}}};
    }

    /// The leader commits once a quorum has the write on disk, and counts itself only then.
    Solution commit() const {
        QStringList servers = cards().keys();
        std::ranges::sort(servers, {},
                          [this](const QString& one) { return firstIn(onCard(one), R"((\d+) ms)").toInt(); });
        QStringList followers = servers;
        followers.removeAll(leader());
        const qsizetype quorum = servers.size() / 2 + 1;
        return {servers[quorum - 1],
                {{"the leader counts before its disk is done", followers[quorum - 2]},
                 {"all must answer", servers.last()}}};
    }

    /// Each new leader begins the next epoch, which restarts the counter. Each part is printed with 32 bits.
    Solution nextZxid() const {
        const auto [epoch, counter] = lastOf(leader());
        if (m_question.contains("hexadecimal"))
            return {QStringLiteral("0x%1%2").arg(epoch, 0, 16).arg(counter + 1, 8, 16, QLatin1Char('0'))};
        const int leaders = (m_question.startsWith(leader()) ? 1 : 0) + (m_question.contains("and so does") ? 1 : 0);
        return {wordOf({epoch + leaders, leaders > 0 ? 1 : counter + 1}),
                {{"the counter goes on in a new epoch", wordOf({epoch + leaders, counter + 1})}}};
    }

    /// A leader needs a quorum. The newest history wins, and the id breaks a tie.
    Solution election() const {
        QStringList running = allIn(m_question, R"(S\d)");
        if (running.isEmpty()) running = cards().keys();
        const QString newest = bestOf(running, [this](const QString& one) { return lastOf(one); });
        return {2 * running.size() > cards().size() ? newest : "Nobody",
                {{"the largest id wins", running.last()},
                 {"the longest log wins", bestOf(running, [this](const QString& one) { return lengthOf(one); })}}};
    }

    /// A server replies from its own tree. A sync makes only its own client wait for the leader's writes.
    Solution read() const {
        const auto priceOn = [this](const QString& server) {
            return "A price of " + firstIn(onCard(server), R"(\b(\d0)\b)");
        };
        const QString fresh = priceOn(leader()), own = priceOn(firstIn(m_question, R"(S\d)"));
        return {m_question.contains("C2 sends") ? fresh : own,
                {{"reads are fresh", fresh},
                 {"one sync is for all", m_question.contains("sync") ? fresh : own},
                 {"a sync changes nothing", own}}};
    }

    /// An ordinary watch fires once.
    Solution watch() const {
        const QStringList words{"Never", "Once", "Twice", "Three times", "Four times"};
        int fired = 0, changes = 0;
        bool isSet = false, wasSet = false;
        QMap<int, QString> steps;
        for (const QString& label : labelsIn({{}, m_scene.size}))
            if (const int number = firstIn(label, R"(^(\d)\. C\d)").toInt(); number > 0) steps.insert(number, label);
        for (const QString& step : steps) {
            if (step.contains("watches")) isSet = wasSet = true;
            if (step.contains("changes") && wasSet) ++changes;
            if (step.contains("changes") && std::exchange(isSet, false)) ++fired;
        }
        return {words.value(fired), {{"every change is reported", words.value(changes, words.last())}}};
    }

    /// The lowest number holds the lock, and each other client watches the znode ahead of its own.
    Solution lock() const {
        const bool isFirst = m_earlier.isEmpty();
        QMap<int, QString> byNumber;
        for (const ShapeGroup& thing : m_scene.things) {
            const QString words = labelsIn(thing.bounds).join(' '), owner = firstIn(words, R"(C\d)");
            if (thing.target.kind == HitKind::RecipeZnode && !owner.isEmpty())
                byNumber.insert(firstIn(words, R"((?<!C)(\d+))").toInt(), owner);
        }
        QStringList line = byNumber.values();
        const QString leaver = firstIn(isFirst ? m_question : m_earlier, R"(C\d)");
        if (isFirst) return {line.value(line.indexOf(leaver) + 1, "No client")};
        line.removeAll(leaver);
        return {line.value(0)};
    }

    /// SNAP if it is too far behind. DIFF if the leader has the server's last write. If not, TRUNC, or SNAP if the
    /// leader has a later epoch.
    Solution catchingUp() const {
        const QString server = firstIn(m_question, R"(S\d)");
        const Number last = lastOf(server);
        const QList<Number> leaders = logOf(leader());
        const bool isKnown =
            std::ranges::any_of(leaders, [&](Number one) { return one.first == last.first && one >= last; });
        const bool isFar = lastOf(leader()).second > firstIn(m_question, R"(last (\d+) writes)").toInt();
        const QString usual = isKnown ? "DIFF" : "TRUNC";
        const bool crossesEpochs = !isKnown && lastOf(leader()).first > last.first;
        const QString byEpochs = crossesEpochs ? "SNAP" : usual;
        return {isFar ? "SNAP" : byEpochs,
                {{"SNAP is only for servers that are far behind", isFar ? "SNAP" : usual},
                 {"a DIFF can be of any length", byEpochs},
                 {"whoever has missed writes needs a SNAP", isKnown ? "SNAP" : byEpochs}}};
    }

    /// Votes from older rounds are ignored. Otherwise the epoch decides, then the zxid, then myid.
    Solution vote() const {
        const QStringList two = allIn(m_question, R"(S\d)").first(2), rounds = allIn(m_question, R"(round (\d))");
        const auto zxidOf = [this](const QString& server) {
            const QRectF card = cards().value(server);
            return numberOf(firstIn(labelsIn(card.adjusted(0, 0, 10'000, 0)).join(' '), R"(\d+\.\d+)"));
        };
        const bool isIgnored = rounds[1] < rounds[0];
        return {isIgnored ? two[0] : bestOf(two, zxidOf),
                {{"an old round counts", bestOf(two, zxidOf)},
                 {"a server never changes its vote", two[0]},
                 {"a server takes any vote", two[1]},
                 {"the id comes first", isIgnored ? two[0] : std::ranges::max(two)}}};
    }

    /// The newest log that is left wins, and a new leader commits its entire log.
    Solution survival() const {
        QStringList survivors = cards().keys();
        QList<Number> ends;
        for (const QString& server : survivors) ends << lastOf(server);
        std::ranges::sort(ends);
        survivors.removeIf([this](const QString& one) { return m_question.contains(one); });
        const Number committed = ends[ends.size() / 2], firstOption{ends.last().first, ends.last().second - 3};
        return {wordOf(lastOf(bestOf(survivors, [this](const QString& one) { return lastOf(one); }))),
                {{"uncommitted means lost", wordOf(std::max(committed, firstOption))},
                 {"whatever the leader has logged is kept", wordOf(ends.last())}}};
    }

    /// A session ends when its client asks, or stays silent for the whole timeout.
    Solution session() const {
        const bool isOver = m_question.contains("closes") || (m_question.contains("stays down") &&
                                                              firstIn(m_question, R"((\d+) s later)").toInt() >
                                                                  firstIn(m_question, R"(timeout is (\d+))").toInt());
        return {yesOrNo(!isOver),
                {{"it goes with the connection", "No"},
                 {"it goes with its server", yesOrNo(!isOver && !m_question.contains("which crashes"))},
                 {"a close waits for the timeout", yesOrNo(!isOver || m_question.contains("closes"))}}};
    }

    const StageScene& m_scene;
    QString m_question, m_earlier;
};

}  // namespace zab::tests

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/plans/contest_plan.h"

#include "engine/script/language/script.h"
#include "engine/script/language/script.h"
#include "engine/zookeeper/tree/paths.h"
#include "ui/features/plans/side_plan.h"
#include "ui/words/text/engine_text.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/recipe_table.h"
#include "ui/words/text/recipe_words.h"

#include <QCoreApplication>

#include <algorithm>
#include <functional>

namespace zab {
namespace {

struct Contest {
    Q_DECLARE_TR_FUNCTIONS(Contest)
};

QString clients(int first, int count) {
    return count == 1 ? QStringLiteral("C%1").arg(first) : QStringLiteral("C%1-C%2").arg(first).arg(first + count - 1);
}

bool isThere(const QString& path, const ClusterView& view) {
    return std::any_of(view.servers.begin(), view.servers.end(), [&](const ServerView& s) { return s.serving && s.tree.find(path.toStdString()); });
}

class Lines {
public:
    Lines(const ContestPlan& plan, const ClusterView& view) : m_plan(plan), m_view(view), m_path(pathWord(plan.path)) {}

    QStringList make() {
        const int first = m_plan.first, count = m_plan.count;
        if (m_plan.kind == RecipeKind::Barrier && m_plan.prepare && !isThere(m_plan.path, m_view)) putUp();
        connectThem(first, count);
        if (m_plan.kind == RecipeKind::Config && m_plan.prepare && !isThere(m_plan.path, m_view)) create(m_plan.text, false);
        const RecipeRow& row = recipeRow(m_plan.kind);
        const int givers = row.second.word.empty() ? count : std::min(m_plan.givers, count);
        start(first, givers, row.first);
        start(first + givers, count - givers, row.second);
        if (m_plan.goOn) m_lines << QStringLiteral("run until quiet within 30s");
        return m_lines;
    }

private:
    void part(int first, int count, const QString& word, const QString& options) {
        if (count > 0) m_lines << QStringLiteral("%1 %2 %3%4").arg(clients(first, count), word, m_path, options);
    }
    void start(int first, int count, const RecipeVerb& verb) {
        const bool locks = isChain(m_plan.kind), holds = locks && m_plan.holdMs > 0;
        const QString word = QString::fromUtf8(verb.word);
        QString options;
        if (verb.operand == RecipeOperand::Count) options = QStringLiteral(" count %1").arg(m_plan.needed);
        if (verb.mayHaveText() && !m_plan.text.isEmpty()) options = QLatin1Char(' ') + quotedWord(m_plan.text);
        if (m_plan.kind == RecipeKind::Lock && m_plan.naive) options += QStringLiteral(" naive");
        if ((locks || verb.takesLibrary) && m_plan.kazoo) options += QStringLiteral(" like kazoo");
        if (locks && !m_plan.isProtected) options += QStringLiteral(" unprotected");
        if (holds) options += QStringLiteral(" hold %1ms").arg(m_plan.holdMs);
        if ((holds || verb.takesTimes) && m_plan.turns > 1) options += QStringLiteral(" times %1").arg(m_plan.turns);
        if (m_plan.kind == RecipeKind::ReadWriteLock && count > 0) return readersAndWriters(options);
        if (verb.operand != RecipeOperand::Item) return part(first, count, word, options);
        for (int c = first; c < first + count; ++c)
            for (int e = 1; e <= m_plan.elements; ++e) part(c, 1, word, QStringLiteral(" \"C%1-%2\"").arg(c).arg(e) + options);
    }

    bool isConnected(int client) const {
        return std::any_of(m_view.clients.begin(), m_view.clients.end(), [&](const ClientView& c) { return c.id.value == client && c.connected; });
    }
    /// During a partition, each client needs a side, and so a server.
    void connectRange(int first, int end) {
        if (sideAround(m_view, ServerId{1}).size() >= m_view.servers.size()) {
            m_lines << clients(first, end - first) + QStringLiteral(" connect");
            return;
        }
        const std::vector<ServerId> side = sideAround(m_view, m_view.leader ? m_view.leader : ServerId{1});
        for (int c = first; c < end; ++c) {
            const ClientView* known = clientIn(m_view, ClientId{c});
            const ServerId server = known && known->at ? known->at : side[static_cast<std::size_t>(c) % side.size()];
            m_lines << QString::fromStdString(formatCommand(connectionTo(m_view, ClientId{c}, server), m_view.myIds));
        }
    }
    void connectThem(int first, int count) {
        for (int c = first; c < first + count;) {
            int end = c;
            while (end < first + count && !isConnected(end) && !m_connecting.contains(end)) m_connecting << end++;
            if (end > c) connectRange(c, end);
            c = std::max(end, c + 1);
        }
    }
    /// The znode and what is missing above it, by the first client.
    void create(const QString& data, bool async) {
        const QString who = clients(m_plan.first, 1);
        for (qsizetype slash = m_plan.path.indexOf(QLatin1Char('/'), 1); slash > 0; slash = m_plan.path.indexOf(QLatin1Char('/'), slash + 1))
            if (const QString above = m_plan.path.left(slash); !isThere(above, m_view)) m_lines << QStringLiteral("%1 create %2").arg(who, pathWord(above));
        m_lines << QStringLiteral("%1 create %2%3%4").arg(who, m_path, data.isEmpty() ? QString() : QLatin1Char(' ') + quotedWord(data), async ? QStringLiteral(" async") : QString());
    }
    /// Whoever comes before the barrier is up would not wait.
    void putUp() {
        connectThem(m_plan.first, 1);
        create({}, true);
        m_lines << QStringLiteral("run until %1 callback create %2 within 10s").arg(clients(m_plan.first, 1), m_path);
    }
    void readersAndWriters(const QString& options) {
        const int end = m_plan.first + m_plan.count;
        for (int c = m_plan.first; c < end; c += m_plan.readers + 1) {
            part(c, std::min(m_plan.readers, end - c), QStringLiteral("lock"), QStringLiteral(" read") + options);
            if (c + m_plan.readers < end) part(c + m_plan.readers, 1, QStringLiteral("lock"), QStringLiteral(" write") + options);
        }
    }

    const ContestPlan& m_plan;
    const ClusterView& m_view;
    QString m_path;
    QStringList m_lines;
    QList<int> m_connecting;
};

bool isIn(const ContestPlan& plan, ClientId c) { return c.value >= plan.first && c.value < plan.first + plan.count; }

}  // namespace

QString quotedWord(QString text) {
    return QStringLiteral("\"%1\"").arg(text.replace(QLatin1Char('\\'), QStringLiteral("\\\\")).replace(QLatin1Char('"'), QStringLiteral("\\\"")));
}

QString pathWord(const QString& path) {
    const bool plain = std::none_of(path.begin(), path.end(), [](QChar c) { return c.isSpace() || QStringLiteral("\"|()[]#").contains(c); });
    return plain ? path : quotedWord(path);
}

QStringList contestLines(const ContestPlan& plan, const ClusterView& view) { return Lines(plan, view).make(); }

QString contestProblem(const ContestPlan& plan, const ClusterView& view, const Scenario& scenario) {
    if (plan.path.isEmpty()) return Contest::tr("Enter a path, such as %1.").arg(usualPath(plan.kind, view));
    if (!isValidPath(plan.path.toStdString()))
        return Contest::tr("%1 is not a valid ZooKeeper path. A path must start with a slash and must not end with one, and no part of it can be empty, '.', or '..'.").arg(plan.path);
    if (plan.path == QLatin1String("/")) return Contest::tr("A recipe cannot use the root znode. Enter a path such as %1.").arg(usualPath(plan.kind, view));
    for (const QString& line : contestLines(plan, view)) {
        const auto parsed = parseLine(line.toStdString(), scenario);
        if (const auto* error = std::get_if<ScriptError>(&parsed)) return Contest::tr("%1: %2").arg(line, engineSentence(error->message));
    }
    for (const ClientView& c : view.clients)
        if (isIn(plan, c.id) && c.frozen) return Contest::tr("%1 is frozen. Thaw it first, or choose other clients.").arg(actorText(c.id));
    for (const RecipeView& r : view.recipes) {
        if (r.path != plan.path.toStdString()) continue;
        const bool played = std::any_of(r.parts.begin(), r.parts.end(), [](const RecipePartView& p) { return p.state != RecipeState::Done; });
        if (played && r.kind != plan.kind) return Contest::tr("Another recipe (%2) is already using %1. Choose a different path.").arg(plan.path, recipeKindWord(r));
        for (const RecipePartView& p : r.parts)
            if (isIn(plan, p.client) && p.state != RecipeState::Done && !isDead(p)) return Contest::tr("%1 is already taking part in the recipe at %2. Choose other clients.").arg(actorText(p.client), plan.path);
    }
    return {};
}

std::optional<RecipeLibrary> libraryAt(const std::string& path, const ClusterView& view) {
    for (const RecipeView& r : view.recipes)
        for (const RecipePartView& p : r.parts)
            if (r.path == path && isChain(r.kind) && !p.znode.empty() && !isDead(p)) return p.options.like;
    return std::nullopt;
}

QString contestWarning(const ContestPlan& plan, const ClusterView& view) {
    if (const auto theirs = libraryAt(plan.path.toStdString(), view); theirs && (theirs == RecipeLibrary::Kazoo) != plan.kazoo)
        return Contest::tr("Curator and kazoo ignore each other's znodes, so these clients will not wait for the ones already in line.");
    const bool up = std::any_of(view.servers.begin(), view.servers.end(), [](const ServerView& s) { return s.life == ServerLife::Up; });
    if (!up) return Contest::tr("No server is running, so the clients will wait until you start the servers.");
    return view.leader ? QString() : Contest::tr("There is no leader, so the clients will wait until one is elected.");
}

QString usualPath(RecipeKind kind, const ClusterView& view) {
    const QString base = QString::fromLatin1(recipeSpec(kind).usualPath);
    QString path = base;
    const auto played = [&] { return std::any_of(view.recipes.begin(), view.recipes.end(), [&](const RecipeView& r) { return r.path == path.toStdString(); }); };
    for (int i = 2; played(); ++i) path = QStringLiteral("%1-%2").arg(base).arg(i);
    return path;
}

int nextClient(const std::string& path, const ClusterView& view) {
    int next = 1;
    for (const RecipeView& r : view.recipes)
        if (r.path == path)
            for (const RecipePartView& p : r.parts) next = std::max(next, isRealClient(p.client) ? 1 : p.client.value + 1);
    return std::min(next, 200);
}

}  // namespace zab

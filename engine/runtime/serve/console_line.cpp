// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/serve/console_line.h"

#include "engine/core/base/phrases.h"
#include "engine/runtime/serve/serving.h"

#include <QRegularExpression>
#include <QStringList>

#include <algorithm>

namespace zab {
namespace {

class ConsoleLineReader {
public:
    ConsoleLineReader(const QString& typed, const Serving& serving) : m_serving(serving) {
        m_line.text = inLanguage(typed);
        m_plain = m_line.text.simplified().toLower();
    }

    ConsoleLine read() && {
        m_line.kind = parse();
        return std::move(m_line);
    }

private:
    using Kind = ConsoleLine::Kind;

    QString inLanguage(QString line) const {
        constexpr auto kAnyCase = QRegularExpression::CaseInsensitiveOption;
        static const QString faults = QStringLiteral(
            "crash|start|restart|freeze|thaw|partition|cut|heal|wipe|fill|free|copy|restore|clock|processor|fsync|link|"
            "force timeout|refuse|accept");
        static const QRegularExpression fault(QStringLiteral(R"(^(?:%1)\s)").arg(faults), kAnyCase);
        static const QRegularExpression leader(QStringLiteral(R"(\bleader\b)"), kAnyCase);
        // The first number without an S among the servers of a fault, unless it is a time or a percentage.
        static const QRegularExpression bare(
            QLatin1String("^((?:") + faults +
                QLatin1String(R"()(?:\s|S\d+|[|,-])+?)(?<![S\d])(\d+)(?![\w%.]| *[mu]?s\b))"),
            kAnyCase);
        // A Chinese keyboard may type full-width characters.
        if (const QString plain = line.normalized(QString::NormalizationForm_KC); fault.match(plain).hasMatch()) {
            line = plain;
            if (const ServerId server = m_serving.leader())
                line.replace(leader, QString::fromStdString(m_serving.world().config().myIds.name(server)));
        }
        static const QRegularExpression bareClient(QStringLiteral(R"(^(expire|disconnect|delay)\s+(\d+)\b)"), kAnyCase);
        // kazoo and the C client give a session id in decimal.
        if (const auto id = bareClient.match(line); id.capturedLength(2) > 6 && id.captured(2).toULongLong() > 0)
            line.replace(id.capturedStart(2), id.capturedLength(2),
                         "0x" + QString::number(id.captured(2).toULongLong(), 16));
        line.replace(bareClient, QStringLiteral("\\1 C\\2"));
        while (line.size() < 200 && bare.match(line).hasMatch()) line.replace(bare, QStringLiteral("\\1S\\2"));
        return line.toLower() == QLatin1String("heal") ? QStringLiteral("heal all") : line;
    }

    Kind parse() {
        if (m_plain == QLatin1String("quit")) return Kind::Quit;
        if (m_plain == QLatin1String("help")) return Kind::Help;
        if (m_plain == QLatin1String("status")) return Kind::Status;
        if (m_plain == QLatin1String("clients")) return Kind::Clients;
        if (m_plain.section(QLatin1Char(' '), 0, 0) == QLatin1String("wait")) return Kind::Wait;
        const bool namesLeader = m_plain.section(QLatin1Char(' '), 1, 1) == QLatin1String("leader");
        if (namesLeader && !m_serving.leader()) return Kind::NoLeader;
        const QString text = m_line.text.mid(restarts() ? 2 : 0);  // "restart" is parsed as "start"
        const auto parsed = parseTyped(text.toStdString(), m_serving.world().scenario());
        if (const auto* error = std::get_if<ScriptError>(&parsed)) {
            m_line.error = error->message;
            const bool isUnknown = std::ranges::count(error->message.parts, Phrase(say::aCommandSuchAs)) > 0;
            return isUnknown ? Kind::NoCommand : Kind::Invalid;
        }
        for (const Statement& statement : std::get<std::vector<Statement>>(parsed)) {
            const auto* command = std::get_if<Command>(&statement.what);
            if (!command || std::holds_alternative<PassTime>(*command)) return Kind::ScriptOnly;
            add(*command);
        }
        return Kind::Commands;
    }

    void add(const Command& command) {
        if (const auto* start = std::get_if<StartServers>(&command)) {
            StartServers those;
            for (const ServerId server : start->servers) {
                if (restarts() && runs(server)) m_line.commands.emplace_back(CrashServer{server, true});
                if (!isForAll() || !runs(server)) those.servers.push_back(server);
            }
            if (!those.servers.empty()) m_line.commands.emplace_back(std::move(those));
        } else if (!isForAll() || m_serving.wouldRefuse({command}).empty()) {
            m_line.commands.push_back(command);
        }
    }

    bool restarts() const { return m_plain.startsWith(QLatin1String("restart ")); }
    bool isForAll() const { return QStringList{"crash all", "start all", "freeze all", "thaw all"}.contains(m_plain); }
    bool runs(ServerId server) const {
        const Life life = m_serving.world().host(server).life;
        return life == Life::Up || life == Life::Frozen;
    }

    const Serving& m_serving;
    ConsoleLine m_line;
    QString m_plain;  ///< the text in lowercase, with single spaces
};

}  // namespace

ConsoleLine readConsoleLine(const QString& typed, const Serving& serving) {
    return ConsoleLineReader(typed, serving).read();
}

}  // namespace zab

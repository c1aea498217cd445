// SPDX-License-Identifier: GPL-3.0-or-later
// What stands behind "zab serve".
#include "app/zab_files.h"
#include "app/zab_options.h"
#include "app/zab_serve.h"
#include "engine/script/lexer.h"
#include "ui/text/engine_text.h"

#include <QCoreApplication>
#include <QHostAddress>
#include <QSet>

namespace zab {
namespace {

/// ZooKeeper's names, without "zookeeper." in front, that are lines of a script's set-up as well.
const QStringList& ensembleSettings() {
    static const QStringList names = QStringLiteral(
                                         "tickTime initLimit syncLimit minSessionTimeout maxSessionTimeout jute.maxbuffer extendedTypesEnabled enforceQuota znode.container.checkIntervalMs "
                                         "znode.container.maxPerMinute DigestAuthenticationProvider.superDigest readonlymode.enabled reconfigEnabled standaloneEnabled snapCount globalOutstandingLimit")
                                         .split(QLatin1Char(' '));
    return names;
}

class ServeWords {
    Q_DECLARE_TR_FUNCTIONS(zab)
public:
    ServeWords(const QStringList& words, QString& problem) : m_reader(words, problem), m_problem(problem) {}

    ServingOptions read() {
        while (m_reader.hasMore()) option(m_reader.take());
        if (m_servers + m_observers > kMaxServers) m_reader.fail(tr("There may be %1 servers at most, observers included.").arg(kMaxServers));
        if (!m_options.record.isEmpty() && isSameFile(m_options.record, m_script)) m_reader.fail(tr("'%1' would be overwritten: it is the file to be played.").arg(m_script));
        if (m_problem.isEmpty()) readScript(usualScenario());
        if (m_problem.isEmpty()) takeFromZooCfg();
        if (m_problem.isEmpty()) letOptionsCount();
        if (m_options.gateway.firstPort + m_options.script.scenario.ensemble.serverCount() - 1 > UINT16_MAX) m_reader.fail(tr("The port of the last server would be above 65535."));
        return std::move(m_options);
    }

private:
    void option(const QString& word) {
        m_given.insert(word);
        if (word == QLatin1String("--servers")) m_servers = static_cast<int>(m_reader.number(word, 1, kMaxServers));
        else if (word == QLatin1String("--observers")) m_observers = static_cast<int>(m_reader.number(word, 0, kMaxServers - 1));
        else if (word == QLatin1String("--client-port")) m_options.gateway.firstPort = static_cast<int>(m_reader.number(word, 0, UINT16_MAX));
        else if (word == QLatin1String("--listen")) address(m_reader.value(word));
        else if (word == QLatin1String("--speed")) speed(m_reader.value(word));
        else if (word == QLatin1String("--data-dir")) m_options.gateway.dataDir = fileName(word).toStdString();
        else if (word == QLatin1String("--script")) m_script = fileName(word);
        else if (word == QLatin1String("--record")) m_options.record = fileName(word);
        else if (word == QLatin1String("--set")) setting(m_reader.value(word));
        else m_reader.unknown(word);
    }
    QString fileName(const QString& option) {
        QString name = m_reader.value(option);
        if (name.isEmpty() || name == QLatin1String("-")) m_reader.fail(tr("The option %1 needs a value.").arg(option));
        return name;
    }
    void address(const QString& text) {
        if (QHostAddress(text).protocol() != QAbstractSocket::IPv4Protocol) m_reader.fail(tr("--listen takes an IPv4 address of this machine, or 0.0.0.0, not '%1'.").arg(text.left(40)));
        m_options.gateway.address = QHostAddress(text).toString().toStdString();
    }
    void speed(const QString& text) {
        m_options.skipsWaits = text == QLatin1String("max");
        if (!m_options.skipsWaits && text != QLatin1String("real")) m_reader.fail(tr("--speed takes real or max, not '%1'.").arg(text.left(40)));
    }
    void setting(const QString& text) {
        const QString given = text.section(QLatin1Char('='), 0, 0), value = text.section(QLatin1Char('='), 1).trimmed();
        const QString name = given.startsWith(QLatin1String("zookeeper.")) ? given.section(QLatin1Char('.'), 1) : given;
        if (!text.contains(QLatin1Char('='))) return m_reader.fail(tr("--set takes NAME=VALUE, not '%1'.").arg(text.left(40)));
        m_given.insert(name);
        take(name, value, QStringLiteral("--set"));
    }
    void take(const QString& name, const QString& value, const QString& where) {
        bool isGood = true;
        if (name == QLatin1String("maxClientCnxns")) {
            m_options.gateway.maxClientCnxns = value.toInt(&isGood);
            isGood = isGood && m_options.gateway.maxClientCnxns >= 0;
        } else if (name == QLatin1String("4lw.commands.whitelist")) {
            m_options.gateway.words.clear();
            for (const QString& one : value.normalized(QString::NormalizationForm_KC).split(QLatin1Char(','))) m_options.gateway.words.push_back(one.trimmed().toStdString());
        } else if (name == QLatin1String("forceSync")) {
            m_options.forceSync = value == QLatin1String("yes");
            if (!m_options.forceSync && value != QLatin1String("no")) m_reader.fail(tr("--set forceSync takes yes or no, not '%1'.").arg(value.left(40)));
        } else if (ensembleSettings().contains(name)) {
            m_settings[name] = name.endsWith(QLatin1String("superDigest")) ? script::quoted(value.toStdString()) : value.toStdString();
            if (const qint64 number = value.startsWith(QLatin1String("0x")) ? value.toLongLong(nullptr, 16) : 0) m_settings[name] = std::to_string(number);  // as Java's Integer.getInteger
            isGood = !value.contains(QLatin1Char('\n'));
        } else {
            m_reader.fail(tr("--set does not know '%1'. It knows: %2.").arg(name.left(60), (ensembleSettings() + QStringList{"maxClientCnxns", "4lw.commands.whitelist", "forceSync"}).join(QLatin1String(", "))));
        }
        if (!isGood) m_reader.fail(tr("%1: '%2' is no value for %3.").arg(where, value.left(40), name));
    }
    /// A run reads over these lines, but a real client would notice them.
    void takeFromZooCfg() {
        const auto& lines = m_options.script.serveSettings;
        for (const QString& name : {QStringLiteral("maxClientCnxns"), QStringLiteral("4lw.commands.whitelist")})
            if (const auto line = lines.find(name.toLower().toStdString()); line != lines.end() && !m_given.contains(name)) take(name, fromStd(line->second), m_script);
        for (const auto& [name, off] : {std::pair{"skipACL", "no"}, {"maxCnxns", "0"}, {"client.portUnification", "false"}, {"secureClientPort", ""}, {"requireClientAuthScheme", ""}})
            if (const auto line = lines.find(QByteArray(name).toLower().toStdString()); line != lines.end() && line->second != off)
                m_reader.fail(tr("%1: zab serve does not play %2; take that line out.").arg(m_script, QLatin1String(name)));
    }
    /// What is said on the command line counts before a script.
    void letOptionsCount() {
        Scenario& scenario = m_options.script.scenario;
        const auto observers = std::ranges::count_if(scenario.ensemble.members, [](const MemberConfig& m) { return m.listed && m.observer; });
        const auto voters = std::ranges::count_if(scenario.ensemble.members, [](const MemberConfig& m) { return !m.observer; });
        if ((m_given.contains(QStringLiteral("--servers")) && voters != m_servers) || (m_given.contains(QStringLiteral("--observers")) && observers != m_observers))
            return m_reader.fail(tr("%1 has other servers than the options say; name them in one place.").arg(m_script));
        if (!m_script.isEmpty() && !m_settings.empty()) scenario = withSettings({}, scenario);
    }
    /// ZooKeeper 3.8 on a network and disks that take no time. Old files are purged, so that memory stays flat.
    Scenario usualScenario() {
        std::string lines = "servers " + std::to_string(m_servers + m_observers) + "\nlatency 0s jitter 0s\npacket-time 0s\nfsync 0s jitter 0s\nset snapRetainCount 3\nas in 3.8.0 ZOOKEEPER-2590 ZOOKEEPER-4466\n";
        if (m_observers > 0) lines += "observers";
        for (int i = 1; i <= m_observers; ++i) lines.append(" S").append(std::to_string(m_servers + i));
        return withSettings(std::move(lines), {});
    }
    Scenario withSettings(std::string lines, const Scenario& base) {
        for (const auto& [name, value] : m_settings) lines.append("\n").append(name.toStdString()).append(" ").append(value);
        const auto parsed = parseScript(lines, {}, base);
        const auto* error = std::get_if<ScriptError>(&parsed);
        if (!error) return std::get<Script>(parsed).scenario;
        m_reader.fail(QStringLiteral("--set %1: %2").arg(fromStd(lines).section(QLatin1Char('\n'), error->line - 1, error->line - 1).section(QLatin1Char(' '), 0, 0), engineSentence(error->message)));
        return {};
    }
    void readScript(const Scenario& usual) {
        m_options.script.scenario = usual;
        QByteArray content;
        if (m_script.isEmpty() || !m_problem.isEmpty() || !readFile(m_script, content, m_problem)) return;
        auto parsed = parseScript(content.toStdString(), m_script.toStdString(), usual);
        if (const auto* error = std::get_if<ScriptError>(&parsed)) return m_reader.fail(engineSentence(error->phrase()));
        m_options.script = std::get<Script>(std::move(parsed));
        for (const Statement& statement : m_options.script.statements)
            if (std::holds_alternative<StepBy>(statement.what)) m_reader.fail(QStringLiteral("%1:%2: %3").arg(m_script).arg(statement.line).arg(tr("With real clients time only runs: there is no step.")));
        if (!m_options.script.others.empty()) m_reader.fail(tr("zab serve plays a script without branches."));
    }

    WordReader m_reader;
    QString& m_problem;
    ServingOptions m_options;
    int m_servers = 3, m_observers = 0;
    QString m_script;
    QSet<QString> m_given;  ///< options, and names of settings
    std::map<QString, std::string> m_settings;
};

}  // namespace

ServingOptions parseServeOptions(const QStringList& words, QString& problem) { return ServeWords(words, problem).read(); }

QString serveHelp() {
    return QCoreApplication::translate("zab",
                                       "  zab serve [--servers N] [--observers N] [--client-port P] [--listen ADDRESS] [--speed real|max]\n"
                                       "            [--data-dir DIR] [--set NAME=VALUE]... [--script FILE] [--record OUT]\n"
                                       "      an ensemble for real ZooKeeper clients; prints 'serving' and the connect string when it is ready\n"
                                       "      --client-port P   S1 listens on P (2181), the others on the next ones; 0: any that are free\n"
                                       "      --speed max       latencies, disks and elections take no time; timeouts do\n"
                                       "      --data-dir DIR    logs and snapshots on disk, in ZooKeeper's formats\n"
                                       "      --set NAME=VALUE  a setting by ZooKeeper's name, such as tickTime=200\n"
                                       "      --record OUT      writes what happened as a .lab file\n"
                                       "      Standard input takes commands: crash 2, crash leader, restart 2, partition 1 | 2 3, heal, quit.\n"
                                       "      More in resources/REAL_CLIENTS.md.\n");
}

}  // namespace zab

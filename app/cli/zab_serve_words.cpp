// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the arguments of "zab serve".
#include "app/cli/common/zab_encoding.h"
#include "app/cli/common/zab_files.h"
#include "app/cli/common/zab_syntax.h"
#include "app/cli/common/zab_warnings.h"
#include "app/cli/zab_serve.h"
#include "engine/runtime/serve/data_dir.h"
#include "engine/runtime/serve/served_scenario.h"
#include "engine/script/language/zoo_cfg.h"
#include "ui/features/files/files_beside.h"
#include "ui/features/files/lab_file.h"
#include "ui/words/text/engine_text.h"

#include <QCoreApplication>
#include <QHostAddress>
#include <QSet>

namespace zab {
namespace {

QString namesForSetOption() {
    QStringList names;
    for (const script::ZooSetting& setting : script::zooSettings())
        if (setting.isForSetOption()) names << fromStd(setting.key);
    return names.join(QLatin1String(", "));
}

class ServeWords {
    Q_DECLARE_TR_FUNCTIONS(zab)
public:
    ServeWords(const QStringList& words, QString& problem) : m_reader(words, problem), m_problem(problem) {}

    static const Syntax<ServeWords>& syntax();

    ServeOptions read() {
        readWords(syntax(), m_reader, *this);
        if (m_servers + m_observers > kMaxServers)
            m_reader.fail(tr("There can be at most %1 servers, including observers.").arg(kMaxServers));
        if (!m_options.record.isEmpty() && isSameFile(m_options.record, m_script))
            m_reader.fail(tr("Cannot overwrite '%1': it is the input file.").arg(m_script));
        if (m_problem.isEmpty()) readScript(usualScenario());
        if (m_problem.isEmpty()) takeFromZooCfg();
        if (m_problem.isEmpty()) letOptionsCount();
        if (m_options.gateway.firstPort + m_options.script.scenario.ensemble.serverCount() - 1 > UINT16_MAX)
            m_reader.fail(tr("The last server's port would be above 65535."));
        if (m_problem.isEmpty()) tellWarnings(m_options.script);
        return {std::move(m_options), m_controlPort, m_exitsWithParent};
    }

private:
    int serverCount(int least, int most) {
        m_given.insert(m_reader.word());
        return m_reader.integer(least, most);
    }
    void release(const QString& name) {
        m_release = servedReleaseByName(name.toStdString());
        if (!m_release)
            m_reader.fail(tr("Unknown release '%1' for --as-in. Supported releases: %2.")
                              .arg(name.left(40), fromStd(servedReleaseNames())));
    }
    QString fileName() {
        QString name = m_reader.value();
        if (name.isEmpty() || name == QLatin1String("-"))
            m_reader.fail(tr("Option %1 requires a value.").arg(m_reader.word()));
        return name;
    }
    void address(const QString& text) {
        if (QHostAddress(text).protocol() != QAbstractSocket::IPv4Protocol)
            m_reader.fail(
                tr("--listen takes one of this machine's IPv4 addresses or 0.0.0.0, not '%1'.").arg(text.left(40)));
        m_options.gateway.address = QHostAddress(text).toString().toStdString();
    }
    void speed(const QString& text) {
        m_options.skipsWaits = text == QLatin1String("max");
        if (!m_options.skipsWaits && text != QLatin1String("real"))
            m_reader.fail(tr("--speed takes real or max, not '%1'.").arg(text.left(40)));
    }
    void setting(const QString& text) {
        const QString given = text.section(QLatin1Char('='), 0, 0), value = text.section(QLatin1Char('='), 1).trimmed();
        const QString name = given.startsWith(QLatin1String("zookeeper.")) ? given.section(QLatin1Char('.'), 1) : given;
        if (!text.contains(QLatin1Char('=')))
            return m_reader.fail(tr("--set takes NAME=VALUE, not '%1'.").arg(text.left(40)));
        const script::ZooSetting* known = script::findZooSetting(name.toStdString());
        if (!known || !known->isForSetOption() || !known->isSpelled(name.toStdString()))
            return m_reader.fail(
                tr("Unknown setting '%1' for --set. Supported settings: %2.").arg(name.left(60), namesForSetOption()));
        m_given.insert(name);
        if (known->isSetupLine()) m_settings[known] = value.toStdString();
        else take(name, value, QStringLiteral("--set"));
    }
    void take(const QString& name, const QString& value, const QString& where) {
        bool isGood = true;
        if (name == QLatin1String("maxClientCnxns")) {
            m_options.gateway.maxClientCnxns = value.toInt(&isGood);
            isGood = isGood && m_options.gateway.maxClientCnxns >= 0;
        } else if (name == QLatin1String("4lw.commands.whitelist")) {
            m_options.gateway.words.clear();
            for (const QString& one : value.normalized(QString::NormalizationForm_KC).split(QLatin1Char(',')))
                m_options.gateway.words.push_back(one.trimmed().toStdString());
        } else if (name == QLatin1String("forceSync")) {
            m_options.forceSync = value == QLatin1String("yes");
            if (!m_options.forceSync && value != QLatin1String("no"))
                m_reader.fail(tr("--set forceSync takes yes or no, not '%1'.").arg(value.left(40)));
        } else if (name == QLatin1String("snapshot.trust.empty")) {
            m_options.trustsEmptySnapshot = value.toLower() == QLatin1String("true");
            isGood = m_options.trustsEmptySnapshot || value.toLower() == QLatin1String("false");
        }
        if (!isGood) m_reader.fail(tr("%1: '%2' is not a valid value for %3.").arg(where, value.left(40), name));
    }
    /// A run ignores these settings, but a real client or a real disk notices them.
    void takeFromZooCfg() {
        for (const auto& [name, value] : m_options.script.serveSettings)
            if (!m_given.contains(fromStd(name))) take(fromStd(name), fromStd(value), m_script);
        std::erase_if(m_options.script.warnings, [this](const ScriptError& warning) {
            const bool isDone = warning.message.id == say::settingIsJvmOnly.id &&
                                m_given.contains(fromStd(warning.message.parts.front().text));
            return isDone || warning.message.id == say::settingIsForServe.id;
        });
    }
    /// Command-line settings override the script's, but the numbers of servers must agree.
    void letOptionsCount() {
        Scenario& scenario = m_options.script.scenario;
        const auto observers = std::ranges::count_if(scenario.ensemble.members,
                                                     [](const MemberConfig& m) { return m.listed && m.observer; });
        const auto voters =
            std::ranges::count_if(scenario.ensemble.members, [](const MemberConfig& m) { return !m.observer; });
        if ((m_given.contains(QStringLiteral("--servers")) && voters != m_servers) ||
            (m_given.contains(QStringLiteral("--observers")) && observers != m_observers))
            return m_reader.fail(
                tr("The servers in %1 do not match the command-line options. Specify them in only one place.")
                    .arg(m_script));
        applySettings(scenario);
        if (!m_settings.empty()) checkSettings();
        if (m_release) scenario.ensemble.variants.playRelease(*m_release);
    }
    Scenario usualScenario() {
        Scenario scenario = servedScenario(m_servers, m_observers);
        applySettings(scenario);
        return scenario;
    }
    void applySettings(Scenario& scenario) {
        for (const auto& [setting, value] : m_settings)
            if (const Phrase why = script::applySetOption(*setting, value, scenario); !why.empty())
                m_reader.fail(QStringLiteral("--set %1: %2").arg(fromStd(setting->key), engineSentence(why)));
    }
    /// The settings must also fit each other.
    void checkSettings() {
        const auto parsed = parseScript({}, {}, m_options.script.scenario);
        if (const auto* error = std::get_if<ScriptError>(&parsed))
            m_reader.fail(QStringLiteral("--set: %1").arg(engineSentence(error->message)));
    }
    /// The standalone server is only a default, so it gives way to the ensemble whose data is in the directory.
    void keepStoredVoters() {
        const std::string& folder = m_options.gateway.dataDir;
        const int voters = folder.empty() ? 0 : DataDir::storedVoterCount(folder);
        if (voters < 2 || voters > kMaxServers) return;
        m_options.script.scenario.ensemble.members = servedScenario(voters, 0).ensemble.members;
        badInput(
            tr("%1 lists no servers, so the %2 voters that '%3' was created for are kept. Add --servers %2 to hide this warning.")
                .arg(m_script, QString::number(voters), fromStd(folder)));
    }
    void readScript(const Scenario& usual) {
        m_options.script.scenario = usual;
        if (m_script.isEmpty() || !m_problem.isEmpty()) return;
        const std::optional<std::string> content = readLabFile(m_script, inputEncoding(), m_problem);
        if (!content) return;
        auto parsed = parseScript(*content, m_script.toStdString(), usual, filesBeside(m_script));
        if (const auto* error = std::get_if<ScriptError>(&parsed)) return m_reader.fail(errorSentence(*error));
        m_options.script = std::get<Script>(std::move(parsed));
        const bool hasCounts =
            m_given.contains(QStringLiteral("--servers")) || m_given.contains(QStringLiteral("--observers"));
        if (m_options.script.isStandaloneByDefault && hasCounts)
            m_options.script.scenario.ensemble.members = usual.ensemble.members;
        else if (m_options.script.isStandaloneByDefault) keepStoredVoters();
        if (hasCounts)
            std::erase_if(m_options.script.warnings, [](const ScriptError& warning) {
                return warning.message.id == say::optionsDecideServers.id;
            });
        for (const Statement& statement : m_options.script.statements)
            if (std::holds_alternative<StepBy>(statement.what))
                m_reader.fail(
                    QStringLiteral("%1:%2: %3")
                        .arg(m_script)
                        .arg(statement.line)
                        .arg(tr("'step' is not available with real clients, because time runs continuously.")));
        if (!m_options.script.others.empty()) m_reader.fail(tr("zab serve cannot run a script that has branches."));
    }

    WordReader m_reader;
    QString& m_problem;
    ServingOptions m_options;
    std::optional<int> m_controlPort;
    bool m_exitsWithParent = false;
    int m_servers = 3, m_observers = 0;
    QString m_script;
    QSet<QString> m_given;                                        ///< --servers, --observers, and names of settings
    std::map<const script::ZooSetting*, std::string> m_settings;  ///< those that are set-up lines
    std::optional<Release> m_release;
};

const Syntax<ServeWords>& ServeWords::syntax() {
    static const Syntax<ServeWords> syntax{
        .usage = "zab serve [OPTION]...",
        .summary = QT_TRANSLATE_NOOP("zab",
                                     "Runs an ensemble for real ZooKeeper clients.\n"
                                     "Prints 'serving' and the connect string when it is ready."),
        .options =
            {
                {"--servers", "N", QT_TRANSLATE_NOOP("zab", "Number of voting servers (default: 3)"),
                 [](auto& o, auto&) { o.m_servers = o.serverCount(1, kMaxServers); }},
                {"--observers", "N", QT_TRANSLATE_NOOP("zab", "Number of observers (default: 0)"),
                 [](auto& o, auto&) { o.m_observers = o.serverCount(0, kMaxServers - 1); }},
                {"--client-port", "P",
                 QT_TRANSLATE_NOOP("zab",
                                   "S1's client port. The other servers use the ports that follow\n"
                                   "(default: 2181). Use 0 to pick any free ports"),
                 [](auto& o, auto& in) { o.m_options.gateway.firstPort = in.integer(0, UINT16_MAX); }},
                {"--listen", "ADDRESS",
                 QT_TRANSLATE_NOOP("zab", "A local IPv4 address, or 0.0.0.0 (default: 127.0.0.1)"),
                 [](auto& o, auto& in) { o.address(in.value()); }},
                {"--control-port", "P",
                 QT_TRANSLATE_NOOP("zab",
                                   "Also take commands over HTTP on 127.0.0.1, and print 'control'\n"
                                   "and the URL. Use 0 to pick any free port (default: off)"),
                 [](auto& o, auto& in) { o.m_controlPort = in.integer(0, UINT16_MAX); }},
                {"--exit-with-parent", "", QT_TRANSLATE_NOOP("zab", "Stop when the process that started zab exits"),
                 [](auto& o, auto&) { o.m_exitsWithParent = true; }},
                {"--speed", "real|max",
                 QT_TRANSLATE_NOOP("zab",
                                   "With max, the network, disks, and elections take no time,\n"
                                   "but timeouts still run in real time (default: real)"),
                 [](auto& o, auto& in) { o.speed(in.value()); }},
                {"--data-dir", "DIR",
                 QT_TRANSLATE_NOOP("zab", "Keep logs and snapshots on disk, in ZooKeeper's formats"),
                 [](auto& o, auto&) { o.m_options.gateway.dataDir = o.fileName().toStdString(); }},
                {"--set", "NAME=VALUE",
                 QT_TRANSLATE_NOOP("zab", "Change a ZooKeeper setting, such as tickTime=200. Can be repeated"),
                 [](auto& o, auto& in) { o.setting(in.value()); }},
                {"--script", "FILE", QT_TRANSLATE_NOOP("zab", "Run this .lab file in real time, or read this zoo.cfg"),
                 [](auto& o, auto&) { o.m_script = o.fileName(); }},
                {"--record", "OUT", QT_TRANSLATE_NOOP("zab", "Record what happens as a .lab file"),
                 [](auto& o, auto&) { o.m_options.record = o.fileName(); }},
                {"--as-in", "RELEASE",
                 QT_TRANSLATE_NOOP("zab", "Behave like this ZooKeeper release, bugs included (3.8.0 to 3.8.6)"),
                 [](auto& o, auto& in) { o.release(in.value()); }},
            },
        .notes = QT_TRANSLATE_NOOP("zab",
                                   "Type commands on standard input: crash 2, crash leader, restart 2,\n"
                                   "partition 1 | 2 3, heal, expire C201, on create /jobs/* lose reply,\n"
                                   "wait leader, status, clients, quit. See docs/real-clients.md for more."),
    };
    return syntax;
}

}  // namespace

ServeOptions parseServeOptions(const QStringList& words, QString& problem) { return ServeWords(words, problem).read(); }

QString serveHelp() { return helpOf(ServeWords::syntax()); }

}  // namespace zab

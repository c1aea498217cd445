// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/zab_serve.h"

#include "app/cli/zab_options.h"
#include "engine/platform/console.h"
#include "engine/platform/process.h"
#include "engine/platform/signals.h"
#include "engine/serve/console_line.h"
#include "engine/zab/rules.h"
#include "ui/text/engine_text.h"

#include <QCoreApplication>
#include <QHostAddress>
#include <QScopedValueRollback>

namespace zab {
namespace {

/// Lines of the command language on standard input. Each is answered with one line on standard error, when it has taken
/// effect.
class ServeConsole : public QObject {
    Q_DECLARE_TR_FUNCTIONS(zab)
public:
    explicit ServeConsole(Serving& serving) : m_serving(serving) {}

    void open() {
        // The end of the input also ends its last line.
        platform::watchStandardInput(*this, [this](const QByteArray& bytes) { take(bytes.isEmpty() ? "\n" : bytes); });
    }

    /// While a line is carried out it becomes the answer: a line has one.
    void warn(const Phrase& what) {
        if (m_trouble) m_trouble = engineSentence(what);
        else badInput(engineSentence(what));
    }

private:
    void take(const QByteArray& bytes) {
        constexpr qsizetype kLongestLine = qsizetype{8} << 20;
        m_pending += bytes;
        if (!bytes.contains('\n') && m_pending.size() < kLongestLine) return;
        QByteArrayList lines = m_pending.split('\n');
        m_pending = lines.size() > 1 ? lines.takeLast() : QByteArray();
        for (const QByteArray& line : std::as_const(lines))
            if (const QString text = QString::fromUtf8(line).trimmed();
                !m_hasQuit && !text.isEmpty() && !text.startsWith(QLatin1Char('#')))
                carryOut(text);
    }
    void carryOut(const QString& typed) {
        using Kind = ConsoleLine::Kind;
        const ConsoleLine line = readConsoleLine(typed, m_serving);
        switch (line.kind) {
            case Kind::Quit: m_hasQuit = true; return QCoreApplication::quit();
            case Kind::Help:
                return answer(
                    tr("For example: crash 2, crash leader, restart 2, freeze 2, thaw all, partition 1 | 2 3, heal, "
                       "fsync all 2s, cut C201, quit."));
            case Kind::NoLeader: return refuse(typed, tr("There is no leader right now."));
            case Kind::NoCommand: return refuse(typed, tr("Unknown command. Type 'help' for examples."));
            case Kind::ScriptOnly:
                return refuse(typed, tr("Commands on standard input run in real time, so 'run', 'pass', and "
                                        "'expect' work only in a script."));
            case Kind::Invalid: return refuse(typed, engineSentence(line.error));
            case Kind::Commands: break;
        }
        const QString why = execute(line.commands);
        why.isEmpty() ? answer(printable(line.text.left(200))) : refuse(typed, why);
    }
    /// All or none of them. Empty, or what has gone wrong.
    QString execute(const std::vector<Command>& commands) {
        if (const Phrase why = commands.size() > 1 ? m_serving.wouldRefuse(commands) : Phrase(); !why.empty())
            return engineSentence(why);
        const QScopedValueRollback<std::optional<QString>> answering(m_trouble, QString());
        for (const Command& command : commands) {
            if (const Phrase why = m_serving.execute(command); !why.empty()) return engineSentence(why);
            if (const ServerId server = refusingOne(command))
                return tr("S%1 refuses to start from the data on its disk: %2.")
                    .arg(m_serving.world().config().myIds.of(server))
                    .arg(fromStd(std::string(ruleInfo(m_serving.world().host(server).refusal).id)));
        }
        return *m_trouble;
    }
    static void answer(const QString& text) { platform::ConsoleStream(stderr) << "ok " << text << '\n'; }
    ServerId refusingOne(const Command& command) const {
        if (const auto* start = std::get_if<StartServers>(&command))
            for (const ServerId server : start->servers)
                if (m_serving.world().host(server).life == Life::Refused) return server;
        return {};
    }
    static void refuse(const QString& line, const QString& why) {
        badInput(QStringLiteral("'%1': %2").arg(line.left(60), why));
    }

    Serving& m_serving;
    QByteArray m_pending;
    std::optional<QString> m_trouble;
    bool m_hasQuit = false;
};

}  // namespace

int serve(const QStringList& words) {
    QString problem;
    ServingOptions options = parseServeOptions(words, problem);
    if (!problem.isEmpty()) return badInput(problem);
    const QString address = fromStd(options.gateway.address);
    platform::raiseDescriptorLimit();
    platform::outliveTerminal();
    platform::deferSignals();
    Serving serving(std::move(options));
    ServeConsole console(serving);
    int code = kAllGood;
    QObject::connect(&serving, &Serving::serves, [](const QString& connectString) {
        platform::ConsoleStream(stdout) << "serving " << connectString << Qt::endl;
    });
    QObject::connect(&serving, &Serving::complains,
                     [&code](const Phrase& what) { badInput(engineSentence(what)), code = kExpectationFailed; });
    QObject::connect(&serving, &Serving::warns, &console, &ServeConsole::warn);
    QObject::connect(&serving, &Serving::fails, qApp, &QCoreApplication::quit, Qt::QueuedConnection);
    if (const Phrase why = serving.start(); !why.empty()) return badInput(engineSentence(why));
    if (!QHostAddress(address).isLoopback())
        platform::ConsoleStream(stderr)
            << "zab: "
            << QCoreApplication::translate(
                   "zab", "Anyone who can reach %1 can read and change all znodes: there is no login or encryption.")
                   .arg(address)
            << '\n';
    QTimer::singleShot(0, &console, &ServeConsole::open);
    QTimer signalLook;
    QObject::connect(&signalLook, &QTimer::timeout, [] {
        if (platform::isInterrupted()) QCoreApplication::quit();
    });
    signalLook.start(100);
    QCoreApplication::exec();
    const Phrase why = serving.finish();
    if (const int line = serving.uncheckedLine(); line > 0 && why.empty()) {
        badInput(QCoreApplication::translate(
                     "zab", "The script was stopped early, so the expectations from line %1 onward were not checked.")
                     .arg(line));
        return kExpectationFailed;
    }
    return why.empty() ? code : badInput(engineSentence(why));
}

}  // namespace zab

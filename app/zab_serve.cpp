// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/zab_serve.h"

#include "app/zab_options.h"
#include "app/zab_signals.h"
#include "engine/zab/rules.h"
#include "ui/text/engine_text.h"

#include <QCoreApplication>
#include <QHostAddress>
#include <QRegularExpression>
#include <QSocketNotifier>
#include <QTextStream>

#include <csignal>

#ifdef Q_OS_UNIX
#include <sys/resource.h>
#include <unistd.h>
#endif

namespace zab {
namespace {

/// Lines of the command language on standard input. Each is answered with one line on standard error, when it has taken effect.
class ServeConsole : public QObject {
    Q_DECLARE_TR_FUNCTIONS(zab)
public:
    explicit ServeConsole(Serving& serving) : m_serving(serving) {}

    void open() {
#ifdef Q_OS_UNIX
        std::signal(SIGTTIN, SIG_IGN);  // a job in the background has no input, and goes on
        auto* input = new QSocketNotifier(STDIN_FILENO, QSocketNotifier::Read, this);
        connect(input, &QSocketNotifier::activated, this, [this, input] {
            char bytes[4096];
            const ssize_t count = ::read(STDIN_FILENO, bytes, sizeof bytes);
            if (count <= 0) input->setEnabled(false);
            take(count > 0 ? QByteArray(bytes, count) : QByteArray("\n"));
        });
#endif
    }

private:
    void take(const QByteArray& bytes) {
        constexpr qsizetype kLongestLine = qsizetype{8} << 20;
        m_pending += bytes;
        if (!bytes.contains('\n') && m_pending.size() < kLongestLine) return;
        QByteArrayList lines = m_pending.split('\n');
        m_pending = lines.size() > 1 ? lines.takeLast() : QByteArray();
        for (const QByteArray& line : std::as_const(lines))
            if (const QString text = QString::fromUtf8(line).trimmed(); !m_hasQuit && !text.isEmpty() && !text.startsWith(QLatin1Char('#'))) carryOut(text);
    }
    /// "crash 2" is "crash S2", "heal" is "heal all".
    static QString inLanguage(QString line) {
        static const QString faults = QStringLiteral("crash|start|restart|freeze|thaw|partition|cut|heal|wipe|fill|free|copy|restore|clock|processor|fsync|link|force timeout");
        static const QRegularExpression fault(QStringLiteral(R"(^(?:%1)\s)").arg(faults)), bare(QLatin1String("^((?:") + faults + QLatin1String(R"()(?:\s|S\d+|[|,-])+?)(?<![S\d])(\d+)(?![\w%.]| *[mu]?s\b))"));
        if (const QString plain = line.normalized(QString::NormalizationForm_KC); fault.match(plain).hasMatch()) line = plain;  // typed on a Chinese keyboard
        while (line.size() < 200 && bare.match(line).hasMatch()) line.replace(bare, QStringLiteral("\\1S\\2"));
        return line == QLatin1String("heal") ? QStringLiteral("heal all") : line;
    }
    void carryOut(const QString& typed) {
        m_hasQuit = typed == QLatin1String("quit");
        if (m_hasQuit) return QCoreApplication::quit();
        const QString line = inLanguage(typed);
        const bool restarts = line.startsWith(QLatin1String("restart "));
        const auto parsed = parseTyped(line.mid(restarts ? 2 : 0).toStdString(), m_serving.world().scenario());
        if (const auto* error = std::get_if<ScriptError>(&parsed)) return refuse(typed, engineSentence(error->message));
        for (const Statement& statement : std::get<std::vector<Statement>>(parsed)) {
            const auto* command = std::get_if<Command>(&statement.what);
            if (!command) return refuse(typed, tr("Standard input takes commands only; run, step and expect belong in a script."));
            if (const auto* start = restarts ? std::get_if<StartServers>(command) : nullptr)
                for (const ServerId server : start->servers) m_serving.execute(CrashServer{server, true});  // unless it is down already
            if (const Phrase why = m_serving.execute(*command); !why.empty() && !statement.ifRunning) return refuse(typed, engineSentence(why));
            if (const ServerId server = refusingOne(*command)) return refuse(typed, tr("S%1 refuses to start from its files: %2.").arg(server.value).arg(fromStd(std::string(ruleInfo(m_serving.world().host(server).refusal).id))));
        }
        QTextStream(stderr) << "ok " << printable(line.left(200)) << '\n';
    }
    ServerId refusingOne(const Command& command) const {
        if (const auto* start = std::get_if<StartServers>(&command))
            for (const ServerId server : start->servers)
                if (m_serving.world().host(server).life == Life::Refused) return server;
        return {};
    }
    static void refuse(const QString& line, const QString& why) { badInput(QStringLiteral("'%1': %2").arg(line.left(60), why)); }

    Serving& m_serving;
    QByteArray m_pending;
    bool m_hasQuit = false;
};

void makeRoomForSockets() {
#ifdef Q_OS_UNIX
    std::signal(SIGPIPE, SIG_IGN);  // whoever started it may have gone
    if (rlimit files{}; getrlimit(RLIMIT_NOFILE, &files) == 0) files.rlim_cur = files.rlim_max, setrlimit(RLIMIT_NOFILE, &files);
#endif
}

}  // namespace

int serve(const QStringList& words) {
    QString problem;
    ServingOptions options = parseServeOptions(words, problem);
    if (!problem.isEmpty()) return badInput(problem);
    const QString address = fromStd(options.gateway.address);
    makeRoomForSockets();
    deferSignals();
    Serving serving(std::move(options));
    ServeConsole console(serving);
    int code = kAllGood;
    QObject::connect(&serving, &Serving::serves, [](const QString& connectString) { QTextStream(stdout) << "serving " << connectString << Qt::endl; });
    QObject::connect(&serving, &Serving::complains, [&code](const Phrase& what) { badInput(engineSentence(what)), code = kExpectationFailed; });
    QObject::connect(&serving, &Serving::fails, qApp, &QCoreApplication::quit, Qt::QueuedConnection);
    if (const Phrase why = serving.start(); !why.empty()) return badInput(engineSentence(why));
    if (!QHostAddress(address).isLoopback())
        QTextStream(stderr) << "zab: " << QCoreApplication::translate("zab", "Anybody who reaches %1 can read and change all znodes: there is no login and no encryption.").arg(address) << '\n';
    QTimer::singleShot(0, &console, &ServeConsole::open);
    QTimer signalLook;
    QObject::connect(&signalLook, &QTimer::timeout, [] {
        if (isInterrupted()) QCoreApplication::quit();
    });
    signalLook.start(100);
    QCoreApplication::exec();
    const Phrase why = serving.finish();
    if (const int line = serving.uncheckedLine(); line > 0 && why.empty()) {
        badInput(QCoreApplication::translate("zab", "The script was ended early: its expectations from line %1 on are not checked.").arg(line));
        return kExpectationFailed;
    }
    return why.empty() ? code : badInput(engineSentence(why));
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/zab_serve.h"

#include "app/zab_options.h"
#include "app/zab_signals.h"
#include "engine/base/phrases.h"
#include "engine/zab/rules.h"
#include "ui/text/engine_text.h"

#include <QCoreApplication>
#include <QHostAddress>
#include <QRegularExpression>
#include <QScopedValueRollback>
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
            if (const QString text = QString::fromUtf8(line).trimmed(); !m_hasQuit && !text.isEmpty() && !text.startsWith(QLatin1Char('#'))) carryOut(text);
    }
    /// "crash 2" is "crash S2", "crash leader" too while S2 leads, and "heal" is "heal all".
    QString inLanguage(QString line) const {
        constexpr auto kAnyCase = QRegularExpression::CaseInsensitiveOption;
        static const QString faults = QStringLiteral("crash|start|restart|freeze|thaw|partition|cut|heal|wipe|fill|free|copy|restore|clock|processor|fsync|link|force timeout");
        static const QRegularExpression fault(QStringLiteral(R"(^(?:%1)\s)").arg(faults), kAnyCase), leader(QStringLiteral(R"(\bleader\b)"), kAnyCase),
            bare(QLatin1String("^((?:") + faults + QLatin1String(R"()(?:\s|S\d+|[|,-])+?)(?<![S\d])(\d+)(?![\w%.]| *[mu]?s\b))"), kAnyCase);
        if (QString plain = line.normalized(QString::NormalizationForm_KC); fault.match(plain).hasMatch())  // perhaps typed on a Chinese keyboard
            line = m_serving.leader() ? plain.replace(leader, fromStd(m_serving.world().config().myIds.name(m_serving.leader()))) : plain;
        while (line.size() < 200 && bare.match(line).hasMatch()) line.replace(bare, QStringLiteral("\\1S\\2"));
        return line.toLower() == QLatin1String("heal") ? QStringLiteral("heal all") : line;
    }
    void carryOut(const QString& typed) {
        const QString line = inLanguage(typed), plain = line.simplified().toLower();
        m_hasQuit = plain == QLatin1String("quit");
        if (m_hasQuit) return QCoreApplication::quit();
        if (plain == QLatin1String("help")) return answer(tr("For example: crash 2, crash leader, restart 2, freeze 2, thaw all, partition 1 | 2 3, heal, fsync all 2s, cut C201, quit."));
        if (!m_serving.leader() && plain.section(QLatin1Char(' '), 1, 1) == QLatin1String("leader")) return refuse(typed, tr("No server leads at the moment."));
        const bool restarts = plain.startsWith(QLatin1String("restart "));
        const auto parsed = parseTyped(line.mid(restarts ? 2 : 0).toStdString(), m_serving.world().scenario());
        if (const auto* error = std::get_if<ScriptError>(&parsed))
            return refuse(typed, std::ranges::count(error->message.parts, Phrase(say::aCommandSuchAs)) > 0 ? tr("That is no command. Type help for examples.") : engineSentence(error->message));
        const bool isForAll = QStringList{"crash all", "start all", "freeze all", "thaw all"}.contains(plain);
        std::vector<Command> commands;
        for (const Statement& statement : std::get<std::vector<Statement>>(parsed)) {
            const auto* command = std::get_if<Command>(&statement.what);
            if (!command || std::holds_alternative<PassTime>(*command)) return refuse(typed, tr("Standard input takes commands only, and time is real; run, pass and expect belong in a script."));
            add(commands, *command, restarts, isForAll);
        }
        const QString why = execute(commands);
        why.isEmpty() ? answer(printable(line.left(200))) : refuse(typed, why);
    }
    /// `isForAll`: for all that need it.
    void add(std::vector<Command>& commands, const Command& command, bool restarts, bool isForAll) const {
        if (const auto* start = std::get_if<StartServers>(&command)) {
            StartServers those;
            for (const ServerId server : start->servers) {
                if (restarts && runs(server)) commands.emplace_back(CrashServer{server, true});
                if (restarts || !isForAll || !runs(server)) those.servers.push_back(server);
            }
            if (!those.servers.empty()) commands.emplace_back(std::move(those));
        } else if (!isForAll || m_serving.wouldRefuse({command}).empty()) {
            commands.push_back(command);
        }
    }
    /// All or none of them. Empty, or what has gone wrong.
    QString execute(const std::vector<Command>& commands) {
        if (const Phrase why = commands.size() > 1 ? m_serving.wouldRefuse(commands) : Phrase(); !why.empty()) return engineSentence(why);
        const QScopedValueRollback<std::optional<QString>> answering(m_trouble, QString());
        for (const Command& command : commands) {
            if (const Phrase why = m_serving.execute(command); !why.empty()) return engineSentence(why);
            if (const ServerId server = refusingOne(command)) return tr("S%1 refuses to start from its files: %2.").arg(m_serving.world().config().myIds.of(server)).arg(fromStd(std::string(ruleInfo(m_serving.world().host(server).refusal).id)));
        }
        return *m_trouble;
    }
    bool runs(ServerId server) const { return m_serving.world().host(server).life == Life::Up || m_serving.world().host(server).life == Life::Frozen; }
    static void answer(const QString& text) { QTextStream(stderr) << "ok " << text << '\n'; }
    ServerId refusingOne(const Command& command) const {
        if (const auto* start = std::get_if<StartServers>(&command))
            for (const ServerId server : start->servers)
                if (m_serving.world().host(server).life == Life::Refused) return server;
        return {};
    }
    static void refuse(const QString& line, const QString& why) { badInput(QStringLiteral("'%1': %2").arg(line.left(60), why)); }

    Serving& m_serving;
    QByteArray m_pending;
    std::optional<QString> m_trouble;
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
    QObject::connect(&serving, &Serving::warns, &console, &ServeConsole::warn);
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

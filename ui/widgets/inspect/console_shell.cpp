// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/inspect/console_shell.h"

#include "engine/script/zkcli/input.h"
#include "engine/simulator/world/click.h"
#include "ui/bridge/trace_feed.h"
#include "ui/words/details/terminal_words.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace zab {
namespace {

using ShellKind = zkcli::ShellLine::Kind;
using PrintedKind = zkcli::Printed::Kind;

constexpr int kFirstProcess = 4200;
constexpr const char* kNoService = "Error contacting service. It is probably not running.";

class ShellPlanner {
    Q_DECLARE_TR_FUNCTIONS(ConsoleShell)

public:
    ShellPlanner(const zkcli::ShellLine& line, ServerId server, const ClusterView& view, const Trace& trace)
        : m_line(line),
          m_trace(trace),
          m_id(server),
          m_server(serverIn(view, server)),
          m_name(QString::fromStdString(view.myIds.name(server))),
          m_runs(m_server && isRunning(*m_server)) {}

    ShellPlan plan() {
        if (m_line.kind == ShellKind::Word) {
            sendWord();
            return m_plan;
        }
        print("ZooKeeper JMX enabled by default");
        print("Using config: " + (m_line.argument.empty() ? "conf/zoo.cfg" : m_line.argument));
        if (m_line.kind == ShellKind::Stop || m_line.kind == ShellKind::Restart) stop();
        if (m_line.kind == ShellKind::Start || m_line.kind == ShellKind::Restart) start();
        if (m_line.kind == ShellKind::Status) askForStatus();
        return m_plan;
    }

private:
    void print(const std::string& text, PrintedKind kind = {}) { m_plan.output.push_back({text, kind}); }
    void note(const QString& text) { print(text.arg(m_name).toStdString(), PrintedKind::Note); }
    void sleep(SimTime time) {
        RunUntil run;
        run.time = time;
        m_plan.steps.emplace_back(run);
    }

    /// Only zkServer.sh removes the PID file, so the file survives a crash.
    bool hasPidFile() const {
        using enum EventKind;
        const Event* end = m_trace.newest({{ServerCrashed, ServerExited, ServerRefused}, m_id});
        const Event* cause = end ? m_trace.find(end->cause) : nullptr;
        const zab::Command* command = cause ? m_trace.command(*cause) : nullptr;
        return m_runs || (end && !(command && *command == kill()));
    }
    // The script kills only the process, so what the kernel has not written yet survives.
    Command kill() const { return CrashServer{.server = m_id, .keepUnsynced = true}; }

    void stop() {
        if (!hasPidFile())
            return print("Stopping zookeeper ... no zookeeper to stop (could not find file zookeeper_server.pid)");
        print("Stopping zookeeper ... STOPPED");
        if (!std::exchange(m_runs, false)) return;
        m_plan.steps.emplace_back(kill());
        // A leader counts its quorum only once per tick, and a reader takes longer than that to type the next line.
        sleep(sec(m_line.kind == ShellKind::Restart ? 4 : 3));
    }

    // The script sleeps for a second, which is why a tutorial's servers start one after the other.
    void start() {
        if (m_runs) {
            print("Starting zookeeper ... already running as process " + std::to_string(kFirstProcess + m_id.value) +
                  ".");
            return note(
                tr("%1 is already running. To follow a tutorial from its start, press Ctrl+N and choose "
                   "'All servers down'."));
        }
        print("Starting zookeeper ... STARTED");
        m_plan.steps.emplace_back(m_server ? Command(StartServers{{m_id}}) : Command(AddServer{m_id}));
        sleep(sec(1));
        if (!m_server) note(tr("%1 is a new server. It becomes a member only through a reconfig."));
        else if (!m_server->member)
            note(tr(
                "%1 is not a member. A removed server would refuse to start, so ZabLab has put it into its own configuration file."));
    }

    void askForStatus() {
        print("Client port found: " + std::to_string(zkcli::kFirstClientPort + m_id.value - 1) +
              ". Client address: localhost. Client SSL: false.");
        if (!isAnswering()) return print(kNoService, PrintedKind::Error);
        m_plan.word = "srvr";
        if (!m_server->serving && m_server->state == ServerState::Looking)
            note(tr("%1 is running, but it is still looking for a leader."));
    }

    void sendWord() {
        if (!m_runs) note(tr("%1 is not running, so the connection is refused."));
        if (isAnswering()) m_plan.word = m_line.argument.substr(0, 4);
    }

    bool isAnswering() {
        if (m_runs && m_server->life == ServerLife::Frozen) note(tr("%1 is frozen, so it does not reply."));
        return m_runs && m_server->life == ServerLife::Up;
    }

    const zkcli::ShellLine& m_line;
    const Trace& m_trace;
    ServerId m_id;
    const ServerView* m_server;
    QString m_name;
    bool m_runs;
    ShellPlan m_plan;
};

QString echoOfCommand(const Command* command) {
    constexpr std::size_t kLongestEcho = 1000;
    if (!command) return {};
    const std::string line = zkcli::lineOf(*command);
    if (line.empty() || line.size() > kLongestEcho) return {};
    return promptOf(typistOf(*command)) + u' ' + QString::fromStdString(line);
}

}  // namespace

QStringList consoleLinesOf(QString text) {
    static const QRegularExpression lineEnds(QStringLiteral("[\\n\\r\\v\\f\\x{85}\\x{2028}\\x{2029}]+"));
    QStringList lines;
    for (const std::string& line : zkcli::commandLines(text.replace(lineEnds, QStringLiteral("\n")).toStdString()))
        lines << QString::fromStdString(line);
    return lines;
}

QString echoOf(const Event& e, const Trace& trace) { return echoOfCommand(trace.command(e)); }

QString echoOfLastAction(const TraceFeed& feed) {
    const TakenActions& actions = feed.progress().actions;
    return actions && !actions->empty() ? echoOfCommand(actions->back().last.command.get()) : QString();
}

ShellPlan planOfShellLine(const zkcli::ShellLine& line, ServerId server, const TraceFeed& feed) {
    const ClusterView& view = *feed.view();
    if (line.needsServer()) return ShellPlanner(line, server, view, feed.trace()).plan();
    ShellPlan plan;
    if (line.kind == ShellKind::Version) {
        plan.output.push_back({"Apache ZooKeeper, version " + versionText(view.variants.answersAsIn)});
        return plan;
    }
    for (const ServerView& one : view.servers)
        if (isRunning(one)) plan.output.push_back({std::to_string(kFirstProcess + one.id.value) + " QuorumPeerMain"});
    plan.output.push_back({std::to_string(kFirstProcess) + " Jps"});
    return plan;
}

zkcli::Output notesOnSkippedLines(QString text) {
    zkcli::Output notes;
    const QString form = QCoreApplication::translate("ConsoleShell", "Skipped, because the console cannot run it: %1");
    for (const std::string& line : zkcli::skippedLines(text.replace(u'\r', u'\n').toStdString()))
        notes.push_back({form.arg(QString::fromStdString(line).trimmed()).toStdString(), PrintedKind::Note});
    return notes;
}

Scenario withAddedServers(Scenario scenario, const ClusterView& view) {
    for (const ServerView& server : view.servers)
        if (scenario.maxServers > 0 && !scenario.ensemble.has(server.id))
            scenario.ensemble.members.push_back({.id = server.id, .listed = false});
    return scenario;
}

zkcli::Printed shellOutputOf(const zkcli::ShellLine& line, const std::string& reply) {
    if (line.kind == ShellKind::Word && reply.empty()) {
        const QString why = QCoreApplication::translate(
            "ConsoleShell",
            "The server closed the connection without a reply. Try stat, srvr, ruok, mntr, conf or cons.");
        return {why.toStdString(), PrintedKind::Note};
    }
    if (line.kind == ShellKind::Word) return {zkcli::filtered(line, reply)};
    const std::string mode = zkcli::filtered({.filter = "Mode: "}, reply);
    return mode.empty() ? zkcli::Printed{kNoService, PrintedKind::Error} : zkcli::Printed{mode};
}

// Quick clicks can undo several actions within one batch.
QString undoneOrRedone(const Progress& before, const Progress& after) {
    const auto missingLines = [](const Progress& longer, const Progress& shorter) {
        if (!longer.actions || !shorter.redoable) return QString();
        QStringList lines;
        for (const TakenAction& action : *longer.actions)
            if (!lines.isEmpty() || action == *shorter.redoable) lines << QString::fromStdString(action.last.line);
        return lines.join(QLatin1String("; "));
    };
    if (const QString undone = missingLines(before, after); !undone.isEmpty())
        return QCoreApplication::translate("ConsoleShell", "Undone: %1").arg(undone);
    const QString redone = missingLines(after, before);
    return redone.isEmpty() ? redone : QCoreApplication::translate("ConsoleShell", "Redone: %1").arg(redone);
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/testing/control/controller.h"

#include "app/testing/control/ensemble_facts.h"
#include "engine/runtime/serve/console_line.h"
#include "engine/runtime/serve/serving.h"
#include "engine/script/language/words.h"
#include "engine/zookeeper/zab/rules.h"
#include "ui/words/text/engine_text.h"

namespace zab {
namespace {

ServerId serverThatRefuses(const Command& command, const World& world) {
    if (const auto* start = std::get_if<StartServers>(&command))
        for (const ServerId server : start->servers)
            if (world.host(server).life == Life::Refused) return server;
    return {};
}

}  // namespace

Controller::Controller(Serving& serving) : m_serving(serving) {
    connect(&serving, &Serving::advanced, this, &Controller::lookAtWaits);
}

void Controller::carryOut(const QString& typed, const Done& done) {
    using Kind = ConsoleLine::Kind;
    const ConsoleLine line = readConsoleLine(typed, m_serving);
    switch (line.kind) {
        case Kind::Commands: return done(execute(line.text, line.commands));
        case Kind::Wait: return beginWait(line.text, done);
        case Kind::Quit: return done({.command = QStringLiteral("quit"), .quits = true});
        case Kind::Status:
            m_serving.recordMoment();
            return done({.command = QStringLiteral("status"), .facts = statusOf(m_serving)});
        case Kind::Clients: return done({.command = QStringLiteral("clients"), .facts = clientsOf(m_serving.world())});
        case Kind::Help: {
            const QString help =
                tr("For example: crash 2, crash leader, restart 2, freeze 2, thaw all, partition 1 | 2 3, heal, "
                   "expire C201, disconnect C201, refuse all, accept all, delay C201 by 500ms, "
                   "on create /jobs/* lose reply, wait leader, status, clients, quit.");
            return done({.command = QStringLiteral("help"), .facts = {{QStringLiteral("help"), help}}});
        }
        case Kind::NoLeader: return done({.error = tr("There is no leader right now.")});
        case Kind::NoCommand: return done({.error = tr("Unknown command. Type 'help' for examples.")});
        case Kind::ScriptOnly:
            return done({.error = tr("Commands run in real time here, so 'run', 'pass', and 'expect' work only in a "
                                     "script. Use 'wait' instead.")});
        case Kind::Invalid: return done({.error = engineSentence(line.error)});
    }
}

// Executes none of the commands if one would be refused. A line gets only one reply, so a warning becomes that reply.
ControlAnswer Controller::execute(const QString& text, const std::vector<Command>& commands) {
    const World& world = m_serving.world();
    if (const Phrase why = commands.size() > 1 ? m_serving.wouldRefuse(commands) : Phrase(); !why.empty())
        return {.error = engineSentence(world.config().myIds.in(why))};
    Phrase warning;
    for (const Command& command : commands) {
        if (const Phrase why = m_serving.execute(command, &warning); !why.empty())
            return {.error = engineSentence(world.config().myIds.in(why))};
        if (const ServerId server = serverThatRefuses(command, world))
            return {.error = tr("S%1 refuses to start from the data on its disk: %2.")
                                 .arg(world.config().myIds.of(server))
                                 .arg(QString::fromStdString(std::string(ruleInfo(world.host(server).refusal).id)))};
    }
    if (!warning.empty()) return {.error = engineSentence(world.config().myIds.in(warning))};
    return {.command = text};
}

void Controller::beginWait(const QString& text, const Done& done) {
    WaitGoal goal;
    if (const QString mistake = goal.read(text, m_serving.world().scenario()); !mistake.isEmpty())
        return done({.error = mistake});
    if (goal.missing(m_serving).isEmpty()) return done({.command = text});
    const auto wait = m_waits.emplace(m_waits.end());
    wait->goal = std::move(goal), wait->command = text, wait->done = done;
    wait->limit.setSingleShot(true);
    wait->limit.setTimerType(Qt::PreciseTimer);
    connect(&wait->limit, &QTimer::timeout, this, [this, wait] {
        const QString missing = wait->goal.missing(m_serving);
        const QString limit = QString::fromStdString(script::timeText(wait->goal.limit()));
        endWait(wait, missing.isEmpty() ? QString() : tr("Timed out after %1: %2.").arg(limit, missing));
    });
    wait->limit.start(std::chrono::milliseconds((wait->goal.limit().us + 999) / 1000));
}

void Controller::lookAtWaits() {
    for (auto next = m_waits.begin(); next != m_waits.end();)
        if (const auto wait = next++; wait->goal.missing(m_serving).isEmpty()) endWait(wait, {});
}

void Controller::giveUp(const QString& why) {
    while (!m_waits.empty()) endWait(m_waits.begin(), why);
}

// The answer may lead to the next command, which must not run in the middle of the ensemble's turn.
void Controller::endWait(Waits::iterator wait, const QString& error) {
    const ControlAnswer answer{.error = error, .command = wait->command};
    QMetaObject::invokeMethod(this, [done = std::move(wait->done), answer] { done(answer); }, Qt::QueuedConnection);
    m_waits.erase(wait);
}

}  // namespace zab

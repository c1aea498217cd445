// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/testing/control/wait_goal.h"

#include "app/testing/control/ensemble_facts.h"
#include "engine/core/base/one_of.h"
#include "engine/core/base/phrases.h"
#include "engine/runtime/serve/serving.h"
#include "engine/script/language/fault_lines.h"
#include "engine/script/language/line_reader.h"
#include "ui/words/text/engine_text.h"

#include <algorithm>

namespace zab {
namespace {

constexpr SimTime kLongestWait = sec(3600);

/// A serving ensemble keeps no trace, and does not see into a real client's recipes.
bool isAboutPresentState(const Condition& condition) {
    using namespace that;
    return isOneOf<Leads, NobodyLeads, InState, EpochRuns, HasEpoch, HasZxid, Logged, Down, HasZnode, HasChildren,
                   HasSession, SameTrees, Unanswered, ClientIs, ConnectedTo, HasSeen>(condition);
}

}  // namespace

QString WaitGoal::read(const QString& text, const Scenario& scenario) {
    const std::string bytes = text.toStdString();
    std::string_view rest = bytes;
    int conditionColumn = 0;
    try {
        script::LineReader line(script::takeLine(rest), scenario);
        if (!rest.empty()) return engineSentence(say::oneLineOnly);
        line.expectWord("wait");
        conditionColumn = line.peek().column;
        if (line.acceptWord("serving")) m_kind = Kind::Serving;
        else if (line.acceptWord("fault")) m_kind = Kind::Fault;
        else m_state = script::parseExpect(line, true);
        if (line.acceptWord("within")) m_limit = line.time(say::aLimit);
        line.expectEnd();
    } catch (const script::ParseFailure& failure) {
        // At the first word, the parser would list the conditions of a script, many of which do not work here.
        if (failure.column != conditionColumn) return engineSentence(scenario.ensemble.myIds.in(failure.message));
    }
    if (m_kind == Kind::State && (m_state.all.empty() || !std::ranges::all_of(m_state.all, isAboutPresentState)))
        return tr(
            "'wait' takes a state of the servers, znodes, or sessions, such as 'leader', 'serving', 'fault', or "
            "'no znode /lock'.");
    return m_limit > kLongestWait ? tr("'wait' can wait for at most one hour.") : QString();
}

QString WaitGoal::missing(const Serving& serving) const {
    const World& world = serving.world();
    if (m_kind == Kind::State) {
        const Phrase instead = serving.check(m_state);
        return instead.empty() ? QString() : engineSentence(world.config().myIds.in(instead));
    }
    if (m_kind == Kind::Fault) {
        const std::vector<RequestFault> faults = faultsToCome(world);
        if (faults.empty()) return {};
        return tr("'%1' has not hit yet").arg(QString::fromStdString(script::faultText(faults.front())));
    }
    if (!world.leader()) return engineSentence(say::nobodyLeads);
    for (const MemberConfig& m : world.config().members)
        if (world.host(m.id).life == Life::Up && !world.host(m.id).server.replica().serving())
            return tr("%1 is not serving clients").arg(QString::fromStdString(world.config().myIds.name(m.id)));
    return {};
}

}  // namespace zab

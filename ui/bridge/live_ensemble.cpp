// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/bridge/live_ensemble.h"

#include "engine/runs/document/sandbox.h"
#include "engine/simulator/lab/lab.h"
#include "ui/bridge/sandbox_setup.h"

#include <algorithm>

namespace zab {
namespace {

constexpr std::int64_t kFlightUs = 420'000;  ///< of real time, for one packet
constexpr std::int64_t kWaitUs = 120'000;    ///< of real time, for a timer or a disk
constexpr SimTime kStartUp = msec(500);

Script sandboxScript(const std::string& lines) { return std::get<Script>(parseScript(lines, LiveEnsemble::kFile)); }

std::string runToLine(SimTime time) { return "run to " + std::to_string(time.us) + "us\n"; }

}  // namespace

LiveEnsemble::LiveEnsemble() { reset(); }

void LiveEnsemble::reset() {
    m_waitedUs = 0;
    m_lines = std::string("title \"") + kSandboxTitle + "\"\nservers 5\nextendedTypesEnabled true\n" + kReconfigSetup +
              "start all\n" + runToLine(kStartUp);
    const Script script = sandboxScript(m_lines);
    m_lab = std::make_unique<Lab>(script.scenario, false);
    m_lab->execute(std::get<Command>(script.statements.front().what));
    while (m_lab->stepInput(kStartUp)) {}
    m_lab->advanceTo(kStartUp);
    m_view = m_lab->view();
}

LiveEnsemble::~LiveEnsemble() = default;

void LiveEnsemble::advance(std::int64_t realUs) {
    SimTime target = m_view.now;
    if (m_view.packets.empty()) m_waitedUs += realUs;
    if (!m_view.packets.empty()) {
        target += usec(std::max<std::int64_t>(1, m_view.links.front().latency.us * realUs / kFlightUs));
    } else if (m_waitedUs >= kWaitUs && m_lab->nextDue() != kNever) {
        m_waitedUs = 0;
        target = m_lab->nextDue();
    }
    if (target == m_view.now) return;
    while (m_lab->stepInput(target)) {}
    m_lab->advanceTo(target);
    m_view = m_lab->view();
}

void LiveEnsemble::togglePower(ServerId server) {
    const bool isUp = m_view.servers.at(static_cast<std::size_t>(server.value - 1)).life == ServerLife::Up;
    const Command command = isUp ? Command{powerOff(server)} : Command{StartServers{{server}}};
    if (!m_lab->execute(command).empty()) return;
    while (m_lab->stepInput(m_view.now)) {}
    m_lines += runToLine(m_view.now) + formatCommand(command, m_view.myIds) + "\n";
    m_view = m_lab->view();
}

// Without a command the ensemble has only exchanged pings, so those are left out.
Script LiveEnsemble::script() const {
    const bool isUntouched = m_lines.ends_with(runToLine(kStartUp));
    return sandboxScript(isUntouched ? m_lines : m_lines + runToLine(m_view.now));
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/host/branch_gateway.h"

#include <QTimer>

namespace zab {

BranchGateway::BranchGateway(GatewayOptions options, Branches& branches, std::function<void(const Command&)> execute,
                             const std::function<void()>& wake)
    : Gateway(std::move(options), {[&branches]() -> const World& { return branches.shown().lab.world(); },
                                   std::move(execute), [] { return true; }}),
      m_branches(branches) {
    connect(this, &Gateway::arrived, this, [this, wake] {
        if (std::exchange(m_isWaking, true)) return;
        QTimer::singleShot(0, this, [this, wake] {
            m_isWaking = false;
            wake();
        });
    });
}

void BranchGateway::serve() {
    const bool wasInPast = isInPast();
    if (!wasInPast && lab().step() < m_toldStep) leaveTheirBranch();
    // Real clients wait while a record, which may have real clients of its own, is playing, and during a comparison.
    const ScriptPlayer& player = m_branches.shown().player;
    const bool isRecord = !player.atEnd() && player.script().version > 0;
    feed(!wasInPast && !isRecord && !m_branches.both());
    if (!isInPast()) m_toldStep = lab().step();
    flush(!wasInPast);
}

void BranchGateway::deliverOnce(const PendingInput& packet) {
    if (lab().step() >= m_toldStep) deliver(packet);
}

void BranchGateway::pingForClients() {
    if (!m_branches.both() && !isInPast() && lab().step() >= m_toldStep)
        keepAlive([this](const Command& ping) { lab().execute(ping); });
}

}  // namespace zab

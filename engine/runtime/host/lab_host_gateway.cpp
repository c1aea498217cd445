// SPDX-License-Identifier: GPL-3.0-or-later
// Real clients in the window. They cannot go back in time: while the run stands in its past they wait, and in another
// future they come again. Showing another run closes the gateway: a client that comes back by itself would take the
// lecturer out of the lesson.
#include "engine/runtime/host/lab_host.h"
#include "engine/runtime/serve/gateway.h"

namespace zab {

void LabHost::carryOutRequest(const SetGateway& r) {
    if (r.options && m_gateway) return m_gateway->setAnswersPings(r.options->answersPings);
    if (r.options) return openGateway(*r.options);
    if (m_gateway) m_gateway->dropClients();
    serveClients();
    m_gateway.reset();
}

void LabHost::openGateway(GatewayOptions options) {
    constexpr int kMostOnStage = 300;
    options.mostClients = kMostOnStage;
    const auto execute = [this](const Command& command) {
        const int shown = m_branches.shownId();
        m_branches.execute(command);
        if (m_branches.shownId() != shown) attach();
        m_changed = true;
    };
    m_gateway = std::make_unique<Gateway>(
        std::move(options), Gateway::Run{[this]() -> const World& { return lab().world(); }, execute, [] {}});
    if (Phrase why = m_gateway->open(lab().scenario().ensemble.serverCount()); !why.empty()) {
        m_gateway.reset();
        return notice(Notice::Kind::Refused, std::move(why));
    }
    connect(m_gateway.get(), &Gateway::arrived, this, [this] {
        if (std::exchange(m_isServingDue, true)) return;
        QTimer::singleShot(0, this, [this] {
            m_isServingDue = false;
            serveClients();
            if (!m_playback.isPlaying() && m_changed) handOver();
        });
    });
    m_toldStep = 0;
    m_gateway->dropClients();
}

void LabHost::tapClients() {
    lab().setTap([this, own = &lab()](const PendingInput& packet) {
        if (m_gateway && own == &lab() && own->step() >= m_toldStep) m_gateway->deliver(packet);
    });
}

void LabHost::keepClientsAlive() {
    if (m_gateway && !m_branches.both() && !player().isReplaying() && lab().step() >= m_toldStep)
        m_gateway->keepAlive([this](const Command& ping) { lab().execute(ping); });
}

void LabHost::serveClients() {
    if (!m_gateway || m_playback.hasFailed()) return;
    const bool isInPast = player().isReplaying();
    if (!isInPast && lab().step() < m_toldStep) m_gateway->leaveTheirBranch();
    try {
        // A script that has a real client of its own, such as a record, goes first; so does a comparison.
        const bool isRecord = !player().atEnd() && player().script().version > 0;
        m_gateway->feed(!isInPast && !isRecord && !m_branches.both());
    } catch (const std::exception& e) {
        return broken(e.what());
    }
    if (!player().isReplaying()) m_toldStep = lab().step();
    m_gateway->flush(!isInPast);
}

}  // namespace zab

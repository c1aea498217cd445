// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/bridge/replay.h"

#include "engine/runtime/host/lab_host.h"

namespace zab {

Replay::Replay() : m_host(std::make_unique<LabHost>(m_slot)) { m_host->askWhileComparing(); }

Replay::~Replay() = default;

const Batch& Replay::ask(const EngineRequest& request) {
    m_host->handle(request, ++m_asked);
    m_now = m_slot.take().value_or(Batch());
    for (const auto& answer : std::exchange(m_now.answers, {})) answer();
    return m_now;
}

}  // namespace zab

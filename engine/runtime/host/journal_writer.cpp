// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/host/journal_writer.h"

namespace zab {

JournalWriter::JournalWriter(QObject& owner, Read read, Take fail)
    : m_read(std::move(read)), m_fail(std::move(fail)), m_timer(&owner) {
    constexpr int kEveryMs = 300;
    m_timer.setInterval(kEveryMs);
    m_timer.callOnTimeout(&owner, [this] { writeNow(); });
}

void JournalWriter::writeNow() {
    m_timer.stop();
    if (!m_write) return;
    m_rest.setRemainingTime(m_timer.interval());
    try {
        if (const std::optional<std::string> text = m_read()) m_write(*text);
    } catch (const std::exception& e) {
        m_fail(e.what());
    }
}

void JournalWriter::writeSoon() {
    if (m_rest.hasExpired()) writeNow();
    else if (!m_timer.isActive()) m_timer.start();
}

}  // namespace zab

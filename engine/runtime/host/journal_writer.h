// SPDX-License-Identifier: GPL-3.0-or-later
// Decides when the document goes to the crash journal: at once, or a few times a second while the run moves.
#pragma once

#include <QDeadlineTimer>
#include <QTimer>

#include <functional>
#include <optional>
#include <string>

namespace zab {

class JournalWriter {
public:
    /// The document's text; none while there is nothing to write.
    using Read = std::function<std::optional<std::string>()>;
    using Take = std::function<void(const std::string&)>;

    /// Works in the thread of `owner`. `fail` gets the reason why a write has failed; the last good one then stays.
    JournalWriter(QObject& owner, Read read, Take fail);

    void writeTo(Take write) { m_write = std::move(write); }
    void writeNow();
    void writeSoon();

private:
    Read m_read;
    Take m_write, m_fail;
    QTimer m_timer;
    QDeadlineTimer m_rest;  ///< A deadline is needed too, because m_timer cannot fire during a long request.
};

}  // namespace zab

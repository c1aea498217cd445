// SPDX-License-Identifier: GPL-3.0-or-later
// The short answer to "why?" about the selected thing, and what comes next for it.
#pragma once

#include "ui/details/inspection.h"

#include <QCoreApplication>

namespace zab {

struct Explanation {
    static constexpr std::size_t kMaxSteps = 4;

    struct Step {
        EventId event = kNoEvent;
        QString sentence;
        bool operator==(const Step&) const = default;
    };
    QString question;
    std::vector<Step> steps;  ///< oldest first
    QString next;             ///< empty if nothing but pings is coming

    bool operator==(const Explanation&) const = default;
    Q_DECLARE_TR_FUNCTIONS(Explanation)
};

/// `inspection` is that of `selection`.
Explanation explain(const Selection& selection, const Inspection& inspection, const Trace& trace,
                    const ClusterView& view);
/// The events that led to the answer of a question.
Explanation explainAnswer(const std::vector<EventId>& story, const Trace& trace);

}  // namespace zab

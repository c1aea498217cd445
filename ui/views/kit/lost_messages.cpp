// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/kit/lost_messages.h"

#include "engine/simulator/trace/event_fields.h"

#include <set>

namespace zab {

std::vector<const Event*> lossesOfStep(const ViewInput& in) {
    std::vector<const Event*> losses;
    for (EventId id = std::max(in.oldestEvent(), in.cluster.subject.first); id < in.trace.size(); ++id)
        if (const Event& e = in.trace.at(id); e.kind == EventKind::PacketLost) losses.push_back(&e);
    return losses;
}

void markLostMessages(Canvas& canvas, const ViewInput& in) {
    std::set<std::int64_t> numbers;
    for (const Event* loss : lossesOfStep(in)) numbers.insert(fields::Packet{*loss}.number());
    for (const std::int64_t number : numbers) canvas.begin(keyOfLoss(keyOf("message", number)));
}

QString keyOfLoss(const QString& messageKey) { return QStringLiteral("lost ") + messageKey; }

}  // namespace zab

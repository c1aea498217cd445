// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/real_ensemble/observed/observed_source.h"

namespace zab::real {

Unit ObservedSource::next(SimTime limit) {
    const EventId position = m_place.step + 1;
    return position <= m_run->size() && m_run->timeAt(position) > limit ? Unit::Waiting : moveTo(position);
}

Unit ObservedSource::moveTo(EventId position) {
    m_place.step = std::clamp<EventId>(position, 0, m_run->size());
    m_place.time = m_run->timeAt(m_place.step);
    return m_place.step == m_run->size() ? Unit::Ended : Unit::Input;
}

}  // namespace zab::real

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/poll.h"

#include "ui/bridge/lab_client.h"
#include "ui/bridge/trace_feed.h"

#include <numeric>

namespace zab {

Poll::Poll(const LabClient& client, const TraceFeed& feed, QObject* parent) : QObject(parent) {
    static_assert(kMostOptions == Option::kMost);
    connect(&feed, &TraceFeed::batchArrived, this, [this, &feed] { follow(feed.progress().asking); });
    connect(&client, &LabClient::runOpened, this, [this] { follow({}); });
    connect(&client, &LabClient::startedOver, this, [this] { m_tallies.clear(); });
}

void Poll::follow(const std::optional<Asking>& asking) {
    if (asking == m_asking) return;
    m_asking = asking;
    std::erase_if(m_tallies, [](const auto& each) { return each.first.expired(); });
    m_tally = asking ? &m_tallies[asking->question] : &m_none;
    if (asking && m_tally->round == 0) m_tally->round = ++m_rounds;
    if (asking && asking->stage == Asking::Stage::Revealed) m_tally->revealed = true;
    emit changed();
}

int Poll::total() const { return std::accumulate(m_tally->hands.begin(), m_tally->hands.end(), 0) + std::accumulate(m_tally->phones.begin(), m_tally->phones.end(), 0); }

void Poll::setHands(std::size_t option, int count) {
    count = std::clamp(count, 0, kMostHands);
    if (!takesVotes() || option >= question()->choices.size() || count == hands(option)) return;
    m_tally->hands[option] = count;
    emit changed();
}

void Poll::setPhones(quint64 round, const std::vector<int>& counts) {
    if (!question() || round != m_tally->round || isRevealed()) return;  // a tap of the last moment is told when the run has gone on
    std::copy_n(counts.begin(), std::min(counts.size(), question()->choices.size()), m_tally->phones.begin());
    emit changed();
}

void Poll::voteAgain() {
    if (!question()) return;
    *m_tally = {++m_rounds};
    emit changed();
}

}  // namespace zab

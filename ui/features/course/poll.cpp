// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/course/poll.h"

#include "engine/core/base/find.h"
#include "ui/bridge/lab_client.h"
#include "ui/bridge/trace_feed.h"
#include "ui/words/text/engine_text.h"

#include <numeric>

namespace zab {

Poll::Poll(LabClient& client, const TraceFeed& feed, QObject* parent)
    : QObject(parent), m_client(client), m_feed(feed) {
    static_assert(kMostOptions == Option::kMost);
    connect(&feed, &TraceFeed::batchArrived, this, [this] { follow(asked()); });
    connect(&client, &LabClient::runOpened, this, [this] {
        m_claim.reset();
        m_own.reset();
        follow({});
    });
    connect(&client, &LabClient::startedOver, this, [this] {
        // The document keeps the votes on a lesson in a branch, but a claim has no such branch.
        std::erase_if(m_tallies, [](const auto& each) { return !each.second.isOfClaim || each.second.total() == 0; });
    });
}

void Poll::setClaim(const std::optional<Claim>& claim) {
    if (!claim && !m_claim) return;
    m_claim = claim;
    follow(asked());
}

void Poll::setOwnQuestion(const std::optional<Asking>& asking) {
    if (std::exchange(m_own, asking) != asking) follow(asked());
}

QString Poll::words(const std::string& text) const { return m_own ? QString::fromStdString(text) : lessonText(text); }

std::optional<Asking> Poll::asked() const {
    if (m_claim) return m_claim->asking;
    return m_own ? m_own : m_feed.progress().asking;
}

const Problem::Asked* Poll::ofProblem() const {
    if (!m_problem || !question()) return nullptr;
    const Problem::Asked* asked = findBy(m_problem->questions, question()->text, &Problem::Asked::text);
    return asked && asked->rebuttals.size() == question()->choices.size() ? asked : nullptr;
}

void Poll::follow(const std::optional<Asking>& asking) {
    if (asking == m_asking) return;
    // A late "Try it" result repeats the stage. It must not close a vote that has been reopened since.
    const bool isSameStage =
        asking && m_asking && asking->question == m_asking->question && asking->stage == m_asking->stage;
    m_asking = asking;
    std::erase_if(m_tallies, [](const auto& each) { return each.first.expired(); });
    m_tally = asking ? &m_tallies[asking->question] : &m_none;
    if (asking && m_tally->round == 0) {
        m_tally->round = ++m_rounds;
        m_tally->isOfClaim = isOfClaim();
        StopVotes earlier = m_claim ? m_claim->earlier : StopVotes();
        const auto& kept = m_feed.progress().branch.votes;
        if (const auto saved = kept.find(asking->question->askedStep); !m_claim && saved != kept.end())
            earlier.counts = saved->second;
        for (std::size_t i = 0; i < std::min(earlier.counts.size(), asking->question->choices.size()); ++i)
            m_tally->hands.at(i) = std::max(0, earlier.counts[i]);
        m_tally->revealed = earlier.isClosed;
    }
    if (asking && !isSameStage && asking->stage == Asking::Stage::Revealed) m_tally->revealed = true;
    emit changed();
}

int Poll::Tally::total() const {
    return std::accumulate(hands.begin(), hands.end(), 0) + std::accumulate(phones.begin(), phones.end(), 0);
}

StopVotes Poll::allVotes() const {
    StopVotes all{.isClosed = isRevealed()};
    for (std::size_t i = 0; i < question()->choices.size(); ++i) all.counts.push_back(votes(i));
    return all;
}

void Poll::setHands(std::size_t option, int count) {
    count = std::clamp(count, 0, kMostHands);
    if (!takesVotes() || option >= question()->choices.size() || count == hands(option)) return;
    m_tally->hands[option] = count;
    noteVotes();
}

void Poll::setPhones(quint64 round, const std::vector<int>& counts) {
    if (!question() || round != m_tally->round || isRevealed())
        return;  // A late tap still counts after the run has moved on, until the reveal.
    std::copy_n(counts.begin(), std::min(counts.size(), question()->choices.size()), m_tally->phones.begin());
    noteVotes();
}

void Poll::voteAgain() {
    if (!question()) return;
    const bool hadVotes = total() > 0;
    *m_tally = {.round = ++m_rounds, .isOfClaim = isOfClaim()};
    if (hadVotes) noteVotes();
    else emit changed();
}

void Poll::noteVotes() {
    if (!m_claim) m_client.post(SetVotes{m_feed.progress().branch.id, question()->askedStep, allVotes().counts});
    emit changed();
}

}  // namespace zab

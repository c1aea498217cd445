// SPDX-License-Identifier: GPL-3.0-or-later
// The votes of the class for each question. They are kept when the run steps back. A lesson that starts over asks
// again.
#pragma once

#include "engine/runtime/host/batch.h"
#include "ui/features/course/course.h"

#include <QObject>

#include <array>
#include <map>

namespace zab {

class LabClient;
class TraceFeed;

class Poll : public QObject {
    Q_OBJECT

public:
    static constexpr int kMostHands = 9999;
    static constexpr std::size_t kMostOptions = 6;

    /// A claim of the study note is a question that its run does not ask. Its votes are kept in the course.
    struct Claim {
        Asking asking;
        std::optional<std::size_t> alsoAccepted = {};
        StopVotes earlier = {};
    };

    Poll(LabClient& client, const TraceFeed& feed, QObject* parent = nullptr);

    void setClaim(const std::optional<Claim>& claim);
    bool isOfClaim() const { return m_claim.has_value(); }
    /// The option is not the right one, but it can be defended.
    bool isAlsoAccepted(std::size_t option) const { return m_claim && m_claim->alsoAccepted == option; }

    /// A question of the lecturer's is not asked by its run either. Its votes are kept in the document.
    void setOwnQuestion(const std::optional<Asking>& asking);
    /// Only a question that its run asks knows the event that has decided it.
    bool hasEvidence() const { return question() && !m_claim && !m_own; }

    /// Returns a text of the current question in the reader's language. The lecturer's words stay as they were typed.
    QString words(const std::string& text) const;

    /// Says which problem the document is, if any.
    void setProblem(std::optional<Problem> problem) { m_problem = std::move(problem); }
    const Problem* problem() const { return m_problem ? &*m_problem : nullptr; }
    /// Returns what the problem knows about the current question, or nullptr if that is none of its own.
    const Problem::Asked* ofProblem() const;

    /// Returns the current question, from its `ask` to its reveal. Otherwise it is nullptr, and the functions below
    /// mean nothing.
    const Question* question() const { return m_asking ? m_asking->question.get() : nullptr; }
    /// Whether the run is at the `ask` itself.
    bool isAtQuestion() const { return m_asking && m_asking->stage == Asking::Stage::Open; }
    bool isOnItsWay() const { return m_asking && m_asking->stage == Asking::Stage::Playing; }
    /// The class has seen the answer, also if the run has gone back since.
    bool isRevealed() const { return m_asking && m_tally->revealed; }
    bool takesVotes() const { return isAtQuestion() && !isRevealed(); }
    /// The answer was seen, that option is wrong, and a change is known that makes it right.
    bool canBeTried(std::size_t option) const { return isRevealed() && m_asking && m_asking->canBeTried.test(option); }
    /// Returns a number that is unique to each question and each vote on it, or 0 without a question.
    quint64 round() const { return m_asking ? m_tally->round : 0; }

    int hands(std::size_t option) const { return m_tally->hands.at(option); }
    /// Hands and phones.
    int votes(std::size_t option) const { return hands(option) + m_tally->phones.at(option); }
    int total() const { return m_tally->total(); }
    StopVotes allVotes() const;

    /// Hands count only while takesVotes() is true. Phones count until the reveal, so that a late tap is not lost.
    void setHands(std::size_t option, int count);
    void setPhones(quint64 round, const std::vector<int>& counts);
    /// Clears the votes, and forgets that the answer was seen. The caller must move the run back to the question.
    void voteAgain();

signals:
    void changed();

private:
    struct Tally {
        quint64 round = 0;
        std::array<int, kMostOptions> hands{}, phones{};
        bool revealed = false, isOfClaim = false;

        int total() const;
    };
    std::optional<Asking> asked() const;
    void follow(const std::optional<Asking>& asking);
    /// Stores the changed votes in the document.
    void noteVotes();

    LabClient& m_client;
    const TraceFeed& m_feed;
    std::optional<Asking> m_asking, m_own;
    std::optional<Claim> m_claim;
    std::optional<Problem> m_problem;
    std::map<std::weak_ptr<const Question>, Tally, std::owner_less<>> m_tallies;
    Tally m_none;
    Tally* m_tally = &m_none;
    quint64 m_rounds = 0;
};

}  // namespace zab

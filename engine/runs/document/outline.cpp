// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runs/document/outline.h"

#include "engine/runs/document/bookmark_texts.h"

#include <list>
#include <tuple>

namespace zab {
namespace {

/// Finds for each stored stop the question that it stands for now.
class OutlineMerger {
public:
    OutlineMerger(const LectureOutline& stored, const std::vector<BranchInfo>& all)
        : m_stored(stored), m_all(all), m_found(stored.size()) {
        for (const auto& [root, run] : preparedRunsOf(all))
            for (StoredQuestion& question : storedQuestionsOf(*run))
                m_questions.push_back({{.ensemble = root, .run = run->id, .question = std::move(question)}});
    }

    LectureOutline merge() {
        // A question keeps its step when it is reworded, and its text when its run goes another way or loses its root.
        matchBy([](const LectureStop& s) { return std::tuple(s.ensemble, s.question.at.step, s.question.isTitle); });
        matchBy([](const LectureStop& s) { return std::pair(s.ensemble, s.question.text); });
        matchBy([](const LectureStop& s) { return std::pair(s.question.at.step, s.question.text); });
        for (std::size_t i = 0; i < m_stored.size(); ++i) keep(m_stored[i], m_found[i]);
        for (std::size_t i = 0; i < m_questions.size(); ++i)
            if (!m_questions[i].place) add(i);
        return {m_stops.begin(), m_stops.end()};
    }

private:
    struct Asked {
        LectureStop stop;
        bool isMatched = false;
        std::optional<std::list<LectureStop>::iterator> place = {};
    };

    template <class KeyOf>
    void matchBy(const KeyOf& keyOf) {
        std::map<decltype(keyOf(LectureStop())), Asked*> free;
        for (Asked& asked : m_questions)
            if (!asked.isMatched) free.try_emplace(keyOf(asked.stop), &asked);
        for (std::size_t i = 0; i < m_stored.size() && !free.empty(); ++i) {
            if (m_found[i] || !m_stored[i].builtIn.empty()) continue;
            if (const auto same = free.extract(keyOf(m_stored[i]))) (m_found[i] = same.mapped())->isMatched = true;
        }
    }

    void keep(const LectureStop& stored, Asked* found) {
        if (found) {
            found->stop.details = stored.details;
            found->place = m_stops.insert(m_stops.end(), found->stop);
        } else if (!stored.builtIn.empty()) {
            m_stops.push_back(stored);
        } else if (const BranchInfo* run = stored.details == StopDetails() ? nullptr : otherRunThatAsks(stored)) {
            m_stops.push_back({{}, ensembleOf(*run, m_all).id, run->id, stored.question, stored.details});
        }
    }

    /// The options and the note of a question in a what-if must not be lost, so such a question is a stop too.
    const BranchInfo* otherRunThatAsks(const LectureStop& stored) const {
        const auto asks = [&](const BranchInfo& run) {
            return std::ranges::contains(storedQuestionsOf(run), stored.question) &&
                   (run.id == stored.run || ensembleOf(run, m_all).id == stored.ensemble);
        };
        const auto found = std::find_if(m_all.rbegin(), m_all.rend(), asks);
        return found == m_all.rend() ? nullptr : &*found;
    }

    /// A question that was typed after all others of its ensemble goes after whichever of them is asked last.
    void add(std::size_t index) {
        Asked& asked = m_questions[index];
        const auto isOfItsRun = [&asked](const LectureStop& other) { return other.run == asked.stop.run; };
        auto place = m_stops.end();
        std::size_t later = index + 1;
        while (later < m_questions.size() && isOfItsRun(m_questions[later].stop) && !m_questions[later].place) ++later;
        if (later < m_questions.size() && isOfItsRun(m_questions[later].stop))
            place = m_questions[later].place.value_or(place);
        else if (index > 0 && isOfItsRun(m_questions[index - 1].stop)) place = placeAfterRun(isOfItsRun);
        asked.place = m_stops.insert(place, asked.stop);
    }

    /// The lecturer has added the built-in stops at the end before typing this question, so it follows those too.
    template <class IsOfRun>
    std::list<LectureStop>::iterator placeAfterRun(const IsOfRun& isOfRun) {
        const auto last = std::find_if(m_stops.rbegin(), m_stops.rend(), isOfRun).base();
        const bool isFollowed = std::any_of(last, m_stops.end(), [](const auto& one) { return one.builtIn.empty(); });
        return isFollowed ? last : m_stops.end();
    }

    const LectureOutline& m_stored;
    const std::vector<BranchInfo>& m_all;
    std::vector<Asked> m_questions;
    std::vector<Asked*> m_found;  ///< This is parallel to m_stored.
    std::list<LectureStop> m_stops;
};

}  // namespace

bool LectureStop::isSameStop(const LectureStop& other) const {
    return builtIn == other.builtIn && ensemble == other.ensemble && question.at.step == other.question.at.step &&
           question.isTitle == other.question.isTitle;
}

LectureOutline outlineOf(const LectureOutline& stored, const std::vector<BranchInfo>& all) {
    if (stored.empty() && std::ranges::none_of(all, hasOwnQuestions)) return {};
    return OutlineMerger(stored, all).merge();
}

bool isSameLecture(const LectureOutline& a, const LectureOutline& b) {
    const auto content = [](const LectureStop& stop) { return std::tie(stop.builtIn, stop.question, stop.details); };
    return std::ranges::equal(a, b, {}, content, content);
}

}  // namespace zab

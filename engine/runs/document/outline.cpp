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
    OutlineMerger(LectureOutline stored, const std::vector<BranchInfo>& all)
        : m_roots(ensembleIdsOf(all)), m_prepared(preparedRunsOf(all)) {
        for (const BranchInfo& branch : all) m_branches[branch.id] = &branch;
        for (const auto& [root, run] : m_prepared)
            for (StoredQuestion& question : storedQuestionsOf(*run))
                m_questions.push_back({{.ensemble = root, .run = run->id, .question = std::move(question)}});
        for (LectureStop& stop : stored) {
            const bool stays = !stop.builtIn.empty() || staysInItsRun(stop);
            m_stored.push_back({std::move(stop), stays});
        }
    }

    LectureOutline merge() {
        // A question keeps its step when it is reworded, and its text when its run goes another way or loses its root.
        matchBy(false,
                [](const LectureStop& s) { return std::tuple(s.ensemble, s.question.at.step, s.question.isTitle); });
        matchBy(true, [](const LectureStop& s) { return std::pair(s.ensemble, s.question.text); });
        matchBy(false, [](const LectureStop& s) { return std::pair(s.question.at.step, s.question.text); });
        for (const Stored& stored : m_stored) keep(stored);
        for (std::size_t i = 0; i < m_questions.size(); ++i)
            if (!m_questions[i].place) add(i);
        return {m_stops.begin(), m_stops.end()};
    }

private:
    /// This is a question of an ensemble's prepared run.
    struct Asked {
        LectureStop stop;
        bool isMatched = false;
        std::optional<std::list<LectureStop>::iterator> place = {};
    };
    struct Stored {
        LectureStop stop;
        bool stays = false;  ///< It does not follow the prepared run.
        Asked* match = nullptr;
    };

    /// A what-if with further questions must not take over a stop whose own run answers it. Nor may the options and the
    /// note of a question in a what-if be lost. This also brings the text of such a stop up to date.
    bool staysInItsRun(LectureStop& stop) const {
        const auto own = m_branches.find(stop.run);
        const auto prepared = own == m_branches.end() ? m_prepared.end() : m_prepared.find(m_roots.at(stop.run));
        if (prepared == m_prepared.end() || prepared->second == own->second) return false;
        const BranchInfo& run = *own->second;
        const auto isIt = [&stop](const StoredQuestion& one) {
            return one.at.step == stop.question.at.step && one.isTitle == stop.question.isTitle;
        };
        const std::vector<StoredQuestion> questions = storedQuestionsOf(run);
        const auto question = std::ranges::find_if(questions, isIt);
        if (question == questions.end() || isRepeatedBy(run, *prepared->second)) return false;
        const bool isAnswered = question->isTitle || (!run.deeds.empty() && run.deeds.back().step >= question->at.step);
        const bool isOnlyHere = std::ranges::count(storedQuestionsOf(*prepared->second), *question) == 0;
        if (!isAnswered && (!isOnlyHere || stop.details == StopDetails())) return false;
        stop.ensemble = prepared->first;
        stop.question = *question;
        return true;
    }

    bool isRepeatedBy(const BranchInfo& run, const BranchInfo& other) const {
        if (other.parent == run.id) return other.repeatsParent;
        const auto parent = m_branches.find(other.parent);
        return parent != m_branches.end() && isRepeatedBy(run, *parent->second);
    }

    /// A stop that stays is matched only so that its copy in the prepared run is not added once more.
    template <class KeyOf>
    void matchBy(bool withThoseThatStay, const KeyOf& keyOf) {
        std::map<decltype(keyOf(LectureStop())), Asked*> free;
        for (Asked& asked : m_questions)
            if (!asked.isMatched) free.try_emplace(keyOf(asked.stop), &asked);
        for (Stored& stored : m_stored) {
            if (free.empty() || stored.match || (stored.stays && !withThoseThatStay)) continue;
            if (const auto same = free.extract(keyOf(stored.stop))) (stored.match = same.mapped())->isMatched = true;
        }
    }

    void keep(const Stored& stored) {
        if (!stored.stays && !stored.match) return;
        const auto place = m_stops.insert(m_stops.end(), stored.stays ? stored.stop : stored.match->stop);
        place->details = stored.stop.details;
        if (stored.match) stored.match->place = place;
    }

    /// A question that was typed after all others of its ensemble goes after whichever of them is asked last.
    void add(std::size_t index) {
        Asked& asked = m_questions[index];
        const auto isOfItsRun = [&asked](const LectureStop& other) { return other.ensemble == asked.stop.ensemble; };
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

    std::map<int, int> m_roots;
    std::map<int, const BranchInfo*> m_prepared, m_branches;
    std::vector<Asked> m_questions;
    std::vector<Stored> m_stored;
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

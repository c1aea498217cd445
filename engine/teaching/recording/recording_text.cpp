// SPDX-License-Identifier: GPL-3.0-or-later
// From actions and entries to the text of a lesson, and what its run says of them.
#include "engine/core/base/check.h"
#include "engine/core/base/phrases.h"
#include "engine/script/language/lexer.h"
#include "engine/script/language/shown_details.h"
#include "engine/script/language/words.h"
#include "engine/script/player/expectation.h"
#include "engine/script/player/played_run.h"
#include "engine/simulator/trace/verdict.h"
#include "engine/simulator/world/click.h"
#include "engine/teaching/lesson_check/claim_judge.h"
#include "engine/teaching/questions/question.h"
#include "engine/teaching/recording/recording_outcomes.h"
#include "engine/teaching/recording/recording_waits.h"

#include <algorithm>
#include <utility>

namespace zab::recording {
namespace {

std::vector<std::string> linesIn(const std::string& text) {
    std::vector<std::string> lines;
    for (std::size_t at = 0, end = 0; (end = text.find('\n', at)) != std::string::npos; at = end + 1)
        lines.push_back(text.substr(at, end + 1 - at));
    return lines;
}

std::string asComment(const std::string& text) {
    std::string out;
    for (const std::string& line : linesIn(text)) out.append("# ").append(line);
    return out;
}

/// The lines of a saved run that one with nothing but defaults does not have.
std::string setupOf(const RecordedRun& recordedRun, const std::string& title) {
    constexpr std::size_t kMostShown = 3;  // the card of a server has room for so many
    Scenario scenario = recordedRun.scenario;
    std::vector<std::string>& shown = scenario.shown.paths;
    for (const RecordedRun::UserAction& deed : recordedRun.deeds)
        if (const Request* write = writeOf(deed.command);
            write && recordedRun.passes(deed.at) && recordedRun.scenario.shown.paths.empty() &&
            shown.size() < kMostShown && std::ranges::count(shown, write->path()) == 0)
            shown.push_back(write->path());
    const std::vector<std::string> usual = linesIn(formatScript(Scenario(), {}, {}));
    std::string out;
    for (const std::string& line : linesIn(formatScript(scenario, {}, title)))
        if (std::ranges::count(usual, line) == 0) out += line;
    return out;
}

bool isBlank(const std::string& text) { return text.find_first_not_of(" \t\r\n") == std::string::npos; }

std::string lineIf(const char* word, const std::string& text) {
    return isBlank(text) ? std::string() : word + script::quoted(text) + "\n";
}

std::string optionLines(const std::vector<Choice>& choices) {
    std::string out;
    for (const Choice& choice : choices) {
        std::string holds = choice.holds;
        std::ranges::replace_if(holds, [](char c) { return static_cast<unsigned char>(c) < ' '; }, ' ');
        out.append("option ")
            .append(script::quoted(choice.text))
            .append(isBlank(choice.belief) ? "" : " believes " + script::quoted(choice.belief))
            .append(" holds ")
            .append(holds)
            .append("\n");
        for (const std::string& line : choice.tries) out.append(line).append("\n");
    }
    return out;
}

std::string entryLines(const Entry& entry, Say::Kind kind, bool withOptions) {
    const std::string options = optionLines(entry.choices);
    return formatCommand(Say{entry.text, kind, entry.isAside && kind == Say::Kind::Sentence}) + "\n" +
           (withOptions ? options : asComment(options)) +
           (kind == Say::Kind::Question ? lineIf("hint ", entry.hint) : "") +
           (kind != Say::Kind::Question && !entry.because.empty() ? entry.because + "\n" : "") +
           lineIf("note ", entry.note);
}

/// Why the lines of these options would not be read.
Phrase problemOfChoices(const std::vector<Choice>& choices, const Scenario& scenario) {
    if (!choices.empty() && (choices.size() < Option::kLeast || choices.size() > Option::kMost))
        return say::draftOptionCount(Option::kLeast, Option::kMost);
    std::vector<std::optional<Expect>> conditions;  // An option that is never right has none.
    for (std::size_t i = 0; i < choices.size(); ++i) {
        if (isBlank(choices[i].text)) return say::draftOptionIsEmpty(i + 1);
        if (isBlank(choices[i].holds)) return say::draftHasNoCondition(choices[i].text);
        conditions.emplace_back();
        if (!script::sameWord(choices[i].holds, "never")) {
            auto condition = conditionOf(choices[i].holds, scenario);
            if (const auto* why = std::get_if<Phrase>(&condition)) return say::draftBadCondition(choices[i].text, *why);
            conditions.back() = std::move(std::get<Expect>(condition));
        }
        for (std::size_t j = 0; j < i; ++j)
            if (choices[j].text == choices[i].text || (conditions[i] && conditions[j] == conditions[i]))
                return say::draftSameOptions(j + 1, i + 1);
    }
    return {};
}

/// Question::problem speaks of a file, of lines and of seeds, none of which the author has seen.
Phrase forTheAuthor(Phrase why) {
    while (why.id == say::at.id || why.id == say::questionIsBroken.id) why = Phrase(why.parts.back());
    if (why.id == say::optionsHoldTogether.id) return say::draftTwoAreRight(why.parts[0], why.parts[1]);
    if (why.id == say::noOptionHolds.id) return say::draftNoneIsRight(why.parts[0]);
    if (why.id == say::rightOptionIsBelief.id) return say::draftBeliefIsRight(why.parts[0]);
    return why.id == say::withAnotherSeed.id ? Phrase(say::draftByChance) : why;
}

class LessonWriter {
public:
    LessonWriter(const RecordedRun& recordedRun, const std::vector<Entry>& entries, const Wording& wording)
        : m_recordedRun(recordedRun),
          m_entries(entries),
          m_wording(wording),
          m_lab(recordedRun.scenario),
          m_claims(recordedRun.scenario),
          m_verdicts(entries.size()),
          m_isPaired(entries.size()) {
        m_lab.keepNewest();
    }

    Slices<Lesson> write(const std::string& title) {
        pairUp();
        m_text = setupOf(m_recordedRun, title) + "\n";
        if (m_recordedRun.opening) co_await addOpening(*m_recordedRun.opening);
        for (std::size_t i = 0; i < m_entries.size(); ++i)
            if (m_recordedRun.passes(m_entries[i].at)) co_await addEntry(i);
        const bool endsOnAction = m_action < m_recordedRun.deeds.size();
        co_await addActionsBefore(m_recordedRun.end.steps);
        if (endsOnAction) m_text += co_await waitUntil(m_lab, m_recordedRun.end);
        else if (m_asked) co_await waitUntil(m_lab, m_recordedRun.end);
        closeQuestion();
        addRest();
        co_await judge();
        judgeClaims();
        Lesson lesson{std::move(m_text), std::move(m_verdicts)};
        co_return lesson;
    }

private:
    bool hasOptions(std::size_t i) const {
        return m_isPaired[i] && !m_entries[i].choices.empty() &&
               problemOfChoices(m_entries[i].choices, m_recordedRun.scenario).empty();
    }

    /// An answer belongs to the newest question before it. Finds all problems that need no play.
    void pairUp() {
        std::optional<std::size_t> open;
        for (std::size_t i = 0; i < m_entries.size(); ++i) {
            const Entry& entry = m_entries[i];
            Phrase& problem = m_verdicts[i].problem;
            if (!m_recordedRun.passes(entry.at)) {
                problem = say::draftIsElsewhere;
                continue;
            }
            if (entry.kind == Say::Kind::Question)
                open = i, problem = problemOfChoices(entry.choices, m_recordedRun.scenario);
            if (entry.kind == Say::Kind::Reveal && !open) problem = say::draftHasNoQuestion;
            if (entry.kind == Say::Kind::Reveal && open) {
                m_isPaired[i] = m_isPaired[*open] = true;
                if (m_entries[*open].at.steps == entry.at.steps) problem = say::draftAnswersAtOnce;
                open.reset();
            }
            if (problem.empty() && isBlank(entry.text)) problem = say::draftHasNoWords;
        }
        for (std::size_t i = 0; i < m_entries.size(); ++i)
            if (!m_isPaired[i] && !m_entries[i].choices.empty() && m_verdicts[i].problem.empty())
                m_verdicts[i].problem = say::draftHasNoAnswer;
    }

    /// The author's own caption at that point takes the place of the opening.
    Slices<> addOpening(const Entry& opening) {
        std::optional<ViewKind>
            view;  // Without a view of its own, the opening would be in that of the last experiment.
        for (std::size_t i = 0; i < m_entries.size(); ++i) {
            if (!m_recordedRun.passes(m_entries[i].at)) continue;
            view = m_entries[i].view;
            if (m_entries[i].at.steps > opening.at.steps || m_entries[i].kind != Say::Kind::Sentence) break;
            m_ownOpening = i;
            co_return;
        }
        co_await addActionsBefore(opening.at.steps);
        m_text += co_await waitUntil(m_lab, opening.at);
        m_text += "\n" + switchTo(view) + entryLines(opening, opening.kind, false) + "\n";
    }

    Slices<> addActionsBefore(std::int64_t steps) {
        for (; m_action < m_recordedRun.deeds.size() && m_recordedRun.deeds[m_action].at.steps < steps; ++m_action) {
            const RecordedRun::UserAction& deed = m_recordedRun.deeds[m_action];
            m_text += co_await waitUntil(m_lab, deed.at);
            closeQuestionAtResult();
            const std::string line = formatCommand(deed.command, m_recordedRun.scenario.ensemble.myIds);
            ZAB_CHECK(m_lab.execute(deed.command, line).empty());
            m_claims.look(m_lab);
            const auto* start = std::get_if<StartServers>(&deed.command);
            const bool startsAll = start &&
                                   std::ssize(start->servers) == m_recordedRun.scenario.ensemble.serverCount() &&
                                   std::ranges::is_sorted(start->servers, {}, &ServerId::value);
            m_text.append(startsAll ? "start all" : line).append("\n");
        }
    }

    Slices<> addEntry(std::size_t i) {
        const Entry& entry = m_entries[i];
        if (!entry.releasesView) m_text += switchTo(entry.view);  // A chosen view also shows what leads to the entry.
        co_await addActionsBefore(entry.at.steps);
        Moment at = entry.at;
        const bool asks = entry.kind == Say::Kind::Question;
        // Between two steps only the clock moves. It must not pass an action, and the action that a question is about
        // comes right behind it.
        if (m_action < m_recordedRun.deeds.size())
            if (const Moment& next = m_recordedRun.deeds[m_action].at;
                next.steps == at.steps && (asks || next.time <= at.time + usec(1)))
                at.time = next.time;
        m_text += co_await waitUntil(m_lab, at);
        if (entry.kind != Say::Kind::Sentence) closeQuestion();
        if (asks) m_asked.emplace(i, m_lab);
        if (asks && hasOptions(i)) m_judged.push_back(i);
        m_claims.nextText(m_lab);
        m_claims.hear(claimsIn(entry.text, m_recordedRun.scenario.ensemble.myIds), i, m_lab);
        Entry told = entry;
        told.isAside = told.isAside || m_ownOpening == i;
        if (!holdsNow(told.because))
            told.because.clear();  // the answer was moved, and a false expectation would stop the class
        std::string lines = switchTo(entry.view);
        if (entry.details) lines += detailsLine(*entry.details) + "\n";
        lines += entryLines(told, asks || m_isPaired[i] ? entry.kind : Say::Kind::Sentence, hasOptions(i));
        if (entry.invites && !asks && isClickAfter(i, at)) lines += "invite\n";
        if (entry.releasesView) lines += switchTo(std::nullopt);
        m_text += (asks && !m_text.ends_with("\n\n") ? "\n" : "") + lines + (asks ? "" : "\n");
    }

    bool isClickAfter(std::size_t entry, const Moment& at) const {
        if (m_action == m_recordedRun.deeds.size()) return false;
        const RecordedRun::UserAction& next = m_recordedRun.deeds[m_action];
        const bool isLastHere = entry + 1 == m_entries.size() || m_entries[entry + 1].at.steps > at.steps;
        return isLastHere && next.at.steps == at.steps && next.at.time == at.time && canBeInvited(next.command);
    }

    /// Returns the line for that, or nothing if the lesson is in that view already.
    std::string switchTo(std::optional<ViewKind> view) {
        if (std::exchange(m_view, view) == view) return {};
        return "view " + std::string(view ? viewName(*view) : "auto") + "\n";
    }

    bool holdsNow(const std::string& expectation) const {
        const auto parsed = parseLine(expectation, m_recordedRun.scenario);
        const auto* statement = std::get_if<Statement>(&parsed);
        const auto* expect = statement ? std::get_if<Expect>(&statement->what) : nullptr;
        return expect && script::check(*expect, m_lab).empty();
    }

    void closeQuestion() {
        if (m_asked) m_verdicts[m_asked->first].outcomes = outcomes(m_asked->second, m_lab, m_wording);
        m_asked.reset();
    }

    /// A question without an answer is about the next result, and not about the experiments after that.
    void closeQuestionAtResult() {
        if (!m_asked || m_isPaired[m_asked->first]) return;
        const Verdict* last = m_lab.trace().lastVerdict(m_lab.trace().size());
        if (!last || !last->isResult || last->step <= std::max(m_asked->second.step(), m_lab.commands().back().step))
            return;
        if (std::ranges::any_of(outcomes(m_asked->second, m_lab, m_wording), &QuestionTopic::changes)) closeQuestion();
    }

    void addRest() {
        std::string translations, elsewhere;
        for (const Translation& t : m_recordedRun.translations)
            if (m_text.find(script::quoted(t.english)) != std::string::npos)
                translations.append("translate ")
                    .append(script::quoted(t.english))
                    .append(" ")
                    .append(script::quoted(t.chinese))
                    .append("\n");
        for (const Entry& entry : m_entries)
            if (!m_recordedRun.passes(entry.at)) elsewhere += entryLines(entry, entry.kind, true);
        m_text += translations + (elsewhere.empty() ? "" : asComment(m_wording(say::draftLeftOut) + "\n" + elsewhere));
        while (m_text.ends_with("\n\n")) m_text.pop_back();
    }

    /// The text itself is played, as a class will play it.
    Slices<> judge() {
        auto parsed = parseScript(m_text, {});
        ZAB_CHECK(std::holds_alternative<Script>(parsed));
        if (m_judged.empty()) co_return;
        PlayedRun run(std::move(std::get<Script>(parsed)));
        run.lab.keepNewest();
        const std::vector<Question> questions = co_await questionsAheadInSlices(run);
        for (std::size_t q = 0; q < questions.size(); ++q) {
            EntryCheck& verdict = m_verdicts[m_judged[q]];
            if (!questions[q].problem.empty()) verdict.problem = forTheAuthor(questions[q].problem);
            else if (verdict.problem.empty()) verdict.right = questions[q].right;
        }
    }

    /// What is only announced may still be done: the author is in the middle of the work.
    void judgeClaims() {
        for (const auto& [claim, entry, seen] : m_claims.refuted())
            if (claim.due == Claim::Due::Now && m_verdicts[entry].problem.empty())
                m_verdicts[entry].problem = say::claimIsFalse(claim.words, seen);
    }

    const RecordedRun& m_recordedRun;
    const std::vector<Entry>& m_entries;
    const Wording& m_wording;
    Lab m_lab;  ///< where the text ends; it has no texts, so its steps are those of a Moment
    ClaimJudge m_claims;
    std::string m_text;
    std::vector<EntryCheck> m_verdicts;
    std::vector<bool> m_isPaired;                        ///< a question that has an answer, or that answer
    std::vector<std::size_t> m_judged;                   ///< the questions that are written with options
    std::optional<std::pair<std::size_t, Lab>> m_asked;  ///< This is the question whose topics are not known yet.
    std::optional<std::size_t> m_ownOpening;
    std::optional<ViewKind> m_view;
    std::size_t m_action = 0;
};

}  // namespace

Slices<Lesson> lessonOf(const RecordedRun& recordedRun, std::string title, std::vector<Entry> entries,
                        Wording wording) {
    LessonWriter writer(recordedRun, entries, wording);
    co_return co_await writer.write(title);
}

}  // namespace zab::recording

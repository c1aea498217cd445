// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/teaching/lesson_check/lesson_check.h"

#include "engine/core/base/phrases.h"
#include "engine/core/base/spelling.h"
#include "engine/script/language/lexer.h"
#include "engine/script/language/shown_details.h"
#include "engine/script/player/played_branches.h"
#include "engine/simulator/lab/detail.h"
#include "engine/teaching/lesson_check/challenge_check.h"
#include "engine/teaching/lesson_check/claim_judge.h"
#include "engine/teaching/questions/options.h"
#include "engine/teaching/questions/trial.h"

#include <algorithm>
#include <climits>

namespace zab {
namespace {

/// ZabLab wrote it. Its captions and `try` lines were written for the lesson, which it may have left at any point, and
/// its commands have fixed times instead of goals. So only its expectations and answers are checked.
bool isRecording(const Script& script) { return script.version > 0; }

/// SNAPSHOT does not have the name SNAP.
bool hasName(std::string_view text, std::string_view name) {
    const auto isCapital = [text](std::size_t at) { return at < text.size() && text[at] >= 'A' && text[at] <= 'Z'; };
    for (std::size_t at = text.find(name); at != std::string_view::npos; at = text.find(name, at + 1))
        if ((at == 0 || !isCapital(at - 1)) && !isCapital(at + name.size())) return true;
    return false;
}

struct HiddenDetail {
    std::string words;
    Detail detail = Detail::Zxids;
};

/// Finds words that speak of a detail which the picture leaves out. It knows zxids, epochs, and the capitalized names
/// of states and packets, which are the same in both languages.
std::optional<HiddenDetail> hiddenDetailIn(std::string_view text, const ShownDetails& shown) {
    for (const Claim& claim : claimsIn(std::string(text), {})) {
        const Mention& named = claim.named;
        if (named.kind == Mention::Kind::Zxid && !shown.has(Detail::Zxids)) return {{named.name(), Detail::Zxids}};
        if (named.kind == Mention::Kind::Epoch && !shown.has(Detail::Epochs)) return {{named.name(), Detail::Epochs}};
    }
    constexpr std::pair<std::string_view, Detail> kNames[] = {
        {"LOOKING", Detail::States},   {"FOLLOWING", Detail::States}, {"LEADING", Detail::States},
        {"PROPOSAL", Detail::Packets}, {"COMMIT", Detail::Packets},   {"DIFF", Detail::Sync},
        {"TRUNC", Detail::Sync},       {"SNAP", Detail::Sync},        {"NEWLEADER", Detail::Sync},
    };
    for (const auto& [name, detail] : kNames)
        if (!shown.has(detail) && hasName(text, name)) return {{std::string(name), detail}};
    return std::nullopt;
}

/// What a person gets to see of a statement.
std::vector<std::string> shownTextsOf(const Statement& statement) {
    std::vector<std::string> texts;
    if (const Say* said = textOf(statement)) texts = {said->text};
    if (const auto* option = cueOf<Option>(statement)) texts = {option->text, option->belief};
    if (const auto* change = cueOf<Try>(statement)) texts = {change->words};
    if (const auto* hint = cueOf<Hint>(statement)) texts = {hint->text};
    if (const auto* note = cueOf<LecturerNote>(statement)) texts = {note->text};
    if (const auto* goal = cueOf<GoalLine>(statement)) texts = {goal->text};
    if (const auto* remember = cueOf<RememberLine>(statement)) texts = {remember->text};
    if (const auto* impossible = cueOf<ImpossibleLine>(statement)) texts = {impossible->reason};
    std::erase(texts, std::string());
    return texts;
}

/// Options, beliefs, hints and notes speak of what is not so, too: only who they name has to exist. A line `try` may
/// add servers.
std::vector<Claim> claimsOfStatement(const Statement& statement, const MyIds& myIds) {
    if (const Say* said = textOf(statement)) return claimsIn(said->text, myIds);
    std::vector<Claim> claims;
    if (cueOf<Try>(statement)) return claims;
    for (const std::string& text : shownTextsOf(statement))
        for (const Mention& named : mentionsIn(text))
            if (named.kind == Mention::Kind::Server || named.kind == Mention::Kind::Client)
                claims.push_back({Claim::Predicate::Exists, Claim::Due::Ever, named.name(), named});
    return claims;
}

bool hasChineseLetters(std::string_view text) {
    return std::ranges::any_of(
        text, [](unsigned char c) { return c >= 0xe4 && c <= 0xe9; });  // UTF-8 of U+4000 to U+9FFF begins so
}

/// "S3", "2.1" and "NONODE" are the same in both languages.
bool hasEnglishWords(std::string_view text) {
    return std::ranges::adjacent_find(text, [](char a, char b) {
               return b >= 'a' && b <= 'z' && (a | 0x20) >= 'a' && (a | 0x20) <= 'z';
           }) != text.end();
}

std::string beginningOf(const std::string& text) {
    std::size_t end = std::min<std::size_t>(text.size(), 60);
    while (end < text.size() && (static_cast<unsigned char>(text[end]) & 0xc0U) == 0x80U) ++end;
    return script::quoted(end < text.size() ? text.substr(0, end) + "…" : text);
}

class LessonChecker {
public:
    LessonChecker(const Script& script, std::string_view source) : m_file(script.file), m_branches(branchesOf(script)) {
        findTexts(source);
    }

    LessonCheck check(const ChineseOf& chineseOf) {
        if (!playsSetup(m_branches.front())) return std::move(m_result);
        for (const Script& branch : m_branches)
            play(m_runs.emplace_back(branch), m_judges.emplace_back(branch.scenario));
        for (std::size_t i = 0; i < m_branches.size(); ++i) addRefuted(m_branches[i], m_judges[i]);
        for (const Script& branch : m_branches) m_result.expectations += static_cast<int>(branch.comparisons.size());
        if (!m_result.isBadInput)
            for (const auto& [why, branch] : failedComparisons(m_runs)) add(INT_MAX, why);
        if (!isRecording(m_branches.front())) checkGoal(m_branches.front());
        if (chineseOf && !isRecording(m_branches.front())) checkLanguages(chineseOf);
        for (LessonCheck::Problem& finding : m_result.findings)
            if (finding.branches.size() == m_branches.size()) finding.branches.clear();
        std::ranges::stable_sort(m_result.findings, {}, &LessonCheck::Problem::line);
        return std::move(m_result);
    }

private:
    /// The script keeps no place of a title, and none within a line.
    void findTexts(std::string_view source) {
        try {
            std::string_view rest = script::withoutPadding(source);
            for (int line = 1; !rest.empty(); ++line)
                for (const script::Token& token : script::takeLine(rest))
                    if (token.kind == script::Token::Kind::String)
                        m_places.emplace(token.text, std::pair(line, token.column));
        } catch (const script::ParseFailure&) {
            return;  // Later texts are reported with a line but no column.
        }
    }

    void add(int line, const Phrase& byRank, const Script* branch = nullptr) {
        const Phrase text = (branch ? *branch : m_branches.front()).scenario.ensemble.myIds.in(byRank);
        std::vector<LessonCheck::Problem>& all = m_result.findings;
        auto same =
            std::ranges::find_if(all, [&](const LessonCheck::Problem& f) { return f.line == line && f.text == text; });
        if (same == all.end()) same = all.insert(same, {line, text, {}});
        if (branch && std::ranges::count(same->branches, branch->branch) == 0) same->branches.push_back(branch->branch);
    }

    /// `line` 0: the first that has the text.
    void addAtText(int line, const std::string& text, const Phrase& what, const Script* branch = nullptr) {
        const auto [first, end] = m_places.equal_range(text);
        const auto place = std::find_if(first, end, [&](const auto& p) { return line == 0 || p.second.first == line; });
        const auto [row, column] = place == end ? std::pair(std::max(line, 1), 1) : place->second;
        add(row, ScriptError{m_file, row, column, what}.phrase(), branch);
    }

    /// A challenge's setup has a limit, which playing its statements one by one would not notice.
    bool playsSetup(const Script& script) {
        PlayedRun run(script);
        run.lab.keepNewest();
        if (run.player.playSetup() || !run.player.isBadInput()) return true;
        add(0, run.player.problem());
        m_result.isBadInput = true;
        return false;
    }

    void play(PlayedRun& run, ClaimJudge& judge) {
        auto& [lab, player] = run;
        const Script& script = player.script();
        lab.keepNewest();
        std::vector<Question> questions;
        while (!player.atEnd()) {
            const std::size_t at = player.beat();
            const Statement& statement = script.statements[at];
            if (questionLinesAt(script, at)) questions.push_back(questionAt(run));
            if (textOf(statement)) judge.nextText(lab);
            const std::vector<Claim> claims = isRecording(script)
                                                  ? std::vector<Claim>()
                                                  : claimsOfStatement(statement, script.scenario.ensemble.myIds);
            judge.hear(claims, at, lab);
            if (!isRecording(script)) checkDetails(script, at);
            m_result.claims += static_cast<int>(claims.size());
            m_result.expectations += std::holds_alternative<Expect>(statement.what) ? 1 : 0;
            if (!player.playStatement()) add(statement.line, player.problem(), &script);
            if (player.isBadInput()) break;
            judge.look(lab);
        }
        if (player.isBadInput()) m_result.isBadInput = true;
        else judge.finish();
        for (const Question& question : questions) checkQuestion(run, question);
    }

    void checkDetails(const Script& script, std::size_t at) {
        const Statement& statement = script.statements[at];
        if (!textOf(statement) && !cueOf<Option>(statement)) return;
        const std::string text = shownTextsOf(statement).empty() ? std::string() : shownTextsOf(statement).front();
        if (const std::optional<HiddenDetail> hidden = hiddenDetailIn(text, ShownDetails(script, at)))
            addAtText(statement.line, text, say::captionNeedsDetail(hidden->words, detailName(hidden->detail)),
                      &script);
    }

    void checkGoal(const Script& script) {
        if (std::ranges::none_of(script.statements, cueOf<GoalLine>) || !m_runs.front().player.problem().empty())
            return;
        ++m_result.challenges;
        for (const ScriptError& problem : checkChallenge(script)) add(problem.line, problem.phrase());
    }

    void checkQuestion(const PlayedRun& run, const Question& question) {
        const Script& script = run.player.script();
        const std::optional<QuestionLines> lines = questionLinesAt(script, question.askAt);
        ++m_result.questions;
        if (!lines || !question.problem.empty())
            return add(script.statements[question.askAt].line, question.problem, &script);
        for (std::size_t i = 0; i < lines->choices.size() && !isRecording(script); ++i) {
            if (lines->choices[i].tries.empty()) continue;
            ++m_result.trials;
            const Statement& first = *lines->choices[i].tries.front();
            const std::variant<Script, Phrase> trial = trialOf(run, question, i, english);
            if (const auto* why = std::get_if<Phrase>(&trial))
                add(first.line,
                    why->id == say::at.id ? *why : ScriptError{m_file, first.line, first.column, *why}.phrase(),
                    &script);
        }
    }

    /// Branches are shown side by side, so a text may name something that exists only in another branch.
    void addRefuted(const Script& branch, const ClaimJudge& judge) {
        for (const auto& [claim, at, seen] : judge.refuted()) {
            const auto isElsewhere = [&judge, named = claim.named](const ClaimJudge& other) {
                return &other != &judge && other.knows(named) && !judge.knows(named);
            };
            if (claim.fact == Claim::Predicate::Exists && std::ranges::any_of(m_judges, isElsewhere)) continue;
            const Statement& statement = branch.statements[at];
            const std::vector<std::string> texts = shownTextsOf(statement);
            const bool inFirst = texts.front().find(claim.words) != std::string::npos;
            addAtText(statement.line, inFirst ? texts.front() : texts.back(), say::claimIsFalse(claim.words, seen),
                      &branch);
        }
    }

    void checkLanguages(const ChineseOf& chineseOf) {
        std::map<std::string, int> texts{{m_branches.front().title, 0}};  // with their first lines
        std::map<std::string, const Statement*> own;
        for (const Script& branch : m_branches) {
            texts.emplace(branch.branch, 0);
            for (const Statement& statement : branch.statements) {
                for (const std::string& text : shownTextsOf(statement)) texts.emplace(text, statement.line);
                if (const auto* translation = cueOf<Translation>(statement)) own[translation->english] = &statement;
            }
        }
        texts.erase("");
        m_result.texts = static_cast<int>(texts.size());
        for (const auto& [text, line] : texts)
            checkText(line, text, own.contains(text) ? cueOf<Translation>(*own[text])->chinese : chineseOf(text));
        for (const auto& [text, statement] : own)
            if (!texts.contains(text)) addAtText(statement->line, text, say::translatesNothing(beginningOf(text)));
    }

    void checkText(int line, const std::string& text, const std::string& chinese) {
        if (chinese.empty()) {
            if (hasChineseLetters(text)) addAtText(line, text, say::lacksEnglish(beginningOf(text)));
            else if (hasEnglishWords(text)) addAtText(line, text, say::lacksChinese(beginningOf(text)));
            return;
        }
        for (const Mention& named : mentionsMissing(text, chinese))
            addAtText(line, text, say::onlyEnglishNames(named.name(), script::quoted(chinese)));
        for (const Mention& named : mentionsMissing(chinese, text))
            addAtText(line, text, say::onlyChineseNames(named.name(), script::quoted(chinese)));
    }

    std::string m_file;
    std::vector<Script> m_branches;
    std::multimap<std::string, std::pair<int, int>> m_places;  ///< The line and column of each quoted text.
    std::deque<PlayedRun> m_runs;
    std::deque<ClaimJudge> m_judges;
    LessonCheck m_result;
};

}  // namespace

LessonCheck checkLesson(const Script& script, std::string_view source, const ChineseOf& chineseOf) {
    return LessonChecker(script, source).check(chineseOf);
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
// zab check --codes: the share codes that a class has handed in for challenges.
#include "app/cli/code_list.h"
#include "app/cli/common/zab_encoding.h"
#include "app/cli/common/zab_files.h"
#include "app/cli/zab_commands.h"
#include "app/testing/assignments/grade_table.h"
#include "engine/core/platform/console.h"
#include "engine/script/language/challenge.h"
#include "engine/teaching/lesson_check/challenge_check.h"
#include "ui/bridge/share_code.h"
#include "ui/features/course/challenges.h"
#include "ui/features/files/lab_file.h"
#include "ui/words/text/engine_text.h"

#include <QCoreApplication>

namespace zab {
namespace {

class CodeChecker {
    Q_DECLARE_TR_FUNCTIONS(zab::CodeChecker)
public:
    /// Returns why one of the files cannot be used as a challenge, or an empty string on success.
    QString readChallenges(const QStringList& files) {
        if (files.isEmpty())
            for (const CourseChallenge& each : courseChallenges()) m_challenges.push_back(*each.script);
        for (const QString& file : files) {
            QString problem;
            std::optional<Script> script = readOneScript(file, {}, problem);
            if (!script) return problem;
            if (!challengeOf(*script)) return tr("'%1' is not a challenge, because it has no 'goal' line.").arg(file);
            if (std::ranges::count(m_challenges, script->title, &Script::title) > 0)
                return tr("'%1' has the same title as another challenge, so their share codes cannot be told apart.")
                    .arg(file);
            m_challenges.push_back(std::move(*script));
        }
        return {};
    }

    int check(const QString& file, const QString& text) {
        if (!hasMoment(text)) return badInput(tr("'%1' has no share codes. Share codes start with 'zab1:'.").arg(file));
        const CodeList list = readCodeList(text);
        for (const HandedInCodes& row : list.header) {
            const QString note =
                tr("Line %1 was taken for a header and skipped: '%2'. If it is a student's, "
                   "add a header above it.");
            platform::ConsoleStream(stderr)
                << "zab: " << printable(note.arg(QString::number(row.line), row.student.left(80))) << '\n';
        }
        for (const HandedInCodes& record : list.rows) {
            if (record.codes.isEmpty()) addRow(record, {tr("not checked"), {}, tr("this line has no share code")});
            for (const QString& code : record.codes) addRow(record, resultOf(code));
        }
        const auto won = std::ranges::count_if(m_attempts, [](const auto& attempt) { return attempt.second; });
        platform::ConsoleStream(stdout) << tr("Won: %1 of %2.").arg(won).arg(m_attempts.size()) << '\n';
        return m_areAllWins ? kAllGood : kExpectationFailed;
    }

private:
    struct Result {
        QString word, challenge, details;
        bool isWin = false;
    };

    void addRow(const HandedInCodes& record, const Result& result) {
        QStringList cells{QString::number(record.line)};
        for (const QString& cell : {record.student, result.word, result.challenge, result.details})
            cells << guardedForSpreadsheet(printable(cell));
        platform::ConsoleStream(stdout) << cells.join(u'\t') << '\n';
        // Unnamed students and unknown challenges get unique keys, so that unrelated attempts are not merged.
        const QString student = record.identity.isEmpty() ? u'\n' + QString::number(record.line) : record.identity;
        const QString challenge =
            result.challenge.isEmpty() ? u'\n' + QString::number(m_attempts.size()) : result.challenge;
        m_attempts[{student, challenge}] |= result.isWin;
        m_areAllWins = m_areAllWins && result.isWin;
    }

    Result resultOf(const QString& code) {
        const auto read = readMoment(code);
        const auto* moment = std::get_if<SharedMoment>(&read);
        if (!moment) return {tr("not checked"), {}, engineSentence(std::get<Phrase>(read))};
        const SolutionCheck check = checkSolution(moment->runs.at(moment->shown), m_challenges);
        const QString title = lessonText(moment->runs.at(moment->shown).script().title);
        if (!check.problem.empty())
            return {check.isChecked ? tr("not won") : tr("not checked"), title, engineSentence(check.problem)};
        return {tr("won"), title,
                (check.isRuleDisabled ? tr("moves: %1, with the rule disabled") : tr("moves: %1")).arg(check.moves),
                true};
    }

    std::vector<Script> m_challenges;
    std::map<std::pair<QString, QString>, bool> m_attempts;  ///< whether a student has won a challenge
    bool m_areAllWins = true;
};

}  // namespace

int checkCodes(const QString& list, const QStringList& challengeFiles) {
    CodeChecker checker;
    QString problem = checker.readChallenges(challengeFiles);
    const std::optional<std::string> text =
        problem.isEmpty() ? readTextFile(list, inputEncoding(), problem) : std::nullopt;
    return text ? checker.check(list, fromStd(*text)) : badInput(problem);
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/zab_check_codes.h"

#include "app/cli/common/zab_files.h"
#include "engine/core/platform/console.h"
#include "engine/script/language/challenge.h"
#include "engine/script/language/spelling.h"
#include "engine/teaching/lesson_check/challenge_check.h"
#include "ui/bridge/share_code.h"
#include "ui/features/course/challenges.h"
#include "ui/features/files/lab_file.h"
#include "ui/words/text/engine_text.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace zab {
namespace {

class CodeChecker {
    Q_DECLARE_TR_FUNCTIONS(zab::CodeChecker)
public:
    /// Empty, or why a file is no challenge.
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
        static const QRegularExpression lineEnd(QStringLiteral("\r\n|[\r\n]"));
        if (!hasMoment(text)) return badInput(tr("'%1' has no share codes. Share codes start with 'zab1:'.").arg(file));
        int number = 0;
        for (const QString& line : text.split(lineEnd)) checkLine(++number, line);
        platform::ConsoleStream(stdout) << tr("Won: %1 of %2.").arg(m_won).arg(m_rows) << '\n';
        return m_won == m_rows ? kAllGood : kExpectationFailed;
    }

private:
    void checkLine(int number, const QString& line) {
        static const QRegularExpression code(QStringLiteral("zab1[:\uff1a] *[-\\w]*"),
                                             QRegularExpression::CaseInsensitiveOption);
        static const QRegularExpression separator(QStringLiteral("[,;:\"\uff0c\uff1a]"));
        if (line.startsWith(u'#') && !hasMoment(line)) return;
        const QString name = QString(line).remove(code).replace(separator, QStringLiteral(" ")).simplified();
        const auto print = [&](const QStringList& result) {
            ++m_rows;
            QStringList cells{QString::number(number), printable(name)};
            for (const QString& cell : result) cells << printable(cell);
            platform::ConsoleStream(stdout) << cells.join(u'\t') << '\n';
        };
        if (!hasMoment(line) && !name.isEmpty()) print({tr("not checked"), {}, tr("this line has no share code")});
        for (const QRegularExpressionMatch& match : code.globalMatch(line))
            print(resultOf(line.mid(match.capturedStart())));
    }

    /// The result, the challenge and the details.
    QStringList resultOf(const QString& code) {
        const auto read = readMoment(code);
        const auto* moment = std::get_if<SharedMoment>(&read);
        if (!moment) return {tr("not checked"), {}, engineSentence(std::get<Phrase>(read))};
        const SolutionCheck check = checkSolution(moment->runs.at(moment->shown), m_challenges);
        const QString title = lessonText(moment->runs.at(moment->shown).script().title);
        if (!check.problem.empty())
            return {check.isChecked ? tr("not won") : tr("not checked"), title, engineSentence(check.problem)};
        ++m_won;
        return {tr("won"), title,
                (check.isRuleDisabled ? tr("moves: %1, with the rule disabled") : tr("moves: %1")).arg(check.moves)};
    }

    std::vector<Script> m_challenges;
    int m_rows = 0, m_won = 0;
};

}  // namespace

int checkCodes(const QString& list, const QStringList& challengeFiles) {
    CodeChecker checker;
    QString problem = checker.readChallenges(challengeFiles);
    const std::optional<std::string> bytes = problem.isEmpty() ? readLabFile(list, problem) : std::nullopt;
    if (!bytes) return badInput(problem);
    std::string converted;
    return checker.check(list, fromStd(script::asUtf8(*bytes, converted)));
}

}  // namespace zab

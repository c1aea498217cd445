// SPDX-License-Identifier: GPL-3.0-or-later
// The command line of "zab assignment".
#include "app/cli/common/zab_encoding.h"
#include "app/cli/common/zab_syntax.h"
#include "app/cli/zab_assignment.h"
#include "app/cli/zab_test.h"
#include "app/testing/assignments/grading.h"
#include "ui/words/text/language.h"

#include <QCoreApplication>
#include <QThread>

namespace zab {
namespace {

class AssignmentWords {
    Q_DECLARE_TR_FUNCTIONS(zab)
public:
    AssignmentWords(const QStringList& words, QString& problem) : m_reader(words, problem), m_problem(problem) {}

    static const Syntax<AssignmentWords>& syntax();

    AssignmentOptions read() {
        m_options.language = Language::ofSystem();
        m_options.python = qEnvironmentVariable("ZAB_PYTHON");
        m_options.repeatWords = encodingWords();
        readWords(syntax(), m_reader, *this);
        if (!m_options.operands.isEmpty()) m_options.action = m_options.operands.takeFirst();
        if (m_options.startsInJava && m_options.action != u"start")
            m_reader.fail(tr("--java works only with 'zab assignment start'. Grading finds the language by itself."));
        if (m_options.action == u"grade" || m_options.action == QLatin1String(kSweepAction)) checkGrading();
        else checkOtherAction();
        return std::move(m_options);
    }

private:
    void checkOtherAction() {
        const QString& action = m_options.action;
        const qsizetype count = m_options.operands.size();
        const bool fits = (action == u"list" && count == 0) || (action == u"start" && (count == 1 || count == 2)) ||
                          (action == u"copy" && count == 2);
        if (!fits || m_options.operands.contains(QString()))
            m_reader.fail(tr("Usage: zab assignment list | start NAME [DIR] | grade [PATH]... | copy NAME DIR"));
        if (!m_gradingOption.isEmpty())
            m_reader.fail(tr("%1 works only with 'zab assignment grade'.").arg(m_gradingOption));
    }

    void checkGrading() {
        if (!m_options.csvFile.isEmpty() && (m_options.assignment.isEmpty() || m_options.operands.size() != 1))
            m_reader.fail(tr("Usage: zab assignment grade FOLDER --assignment NAME --csv OUT"));
        if (!m_problem.isEmpty()) return;
        // A run mostly waits. The grader notices by itself when a solution is stuck, so the timeout is a last resort.
        const QString jobs = QString::number(std::clamp(2 * QThread::idealThreadCount(), 2, 16));
        // Each table has its own records, so that grading again leaves those of an earlier table alone.
        const QString& table = m_options.csvFile;
        const QString records = table.isEmpty() ? "records" : table.chopped(std::ssize(".csv") - 1) + "-records";
        const QStringList defaults{"--jobs", jobs, "--timeout", "60s", "--budget", "5m", "--out", records};
        m_options.sweep =
            parseTestOptions(defaults + m_options.sweepWords + QStringList{"--", "grader"}, m_problem).sweep;
    }

    QString gradingValue() {
        m_gradingOption = m_reader.word();
        return m_reader.value();
    }
    QString repeated(const QString& value) {
        m_options.repeatWords << m_reader.word() << value;
        return value;
    }
    void forSweep() { m_options.sweepWords << QStringList{m_reader.word(), gradingValue()}; }
    void csv() {
        m_options.csvFile = gradingValue();
        if (!m_options.csvFile.endsWith(QLatin1String(".csv"), Qt::CaseInsensitive))
            m_reader.fail(tr("--csv takes a file name ending in .csv."));
    }
    void language() {
        m_options.language = repeated(m_reader.value());
        checkLanguage(m_options.language, m_reader);
    }

    WordReader m_reader;
    QString& m_problem;
    AssignmentOptions m_options;
    QString m_gradingOption;
};

const Syntax<AssignmentWords>& AssignmentWords::syntax() {
    const auto forSweep = [](AssignmentWords& o, WordReader&) { o.forSweep(); };
    static const Syntax<AssignmentWords> syntax{
        .usage =
            "zab assignment list\n"
            "zab assignment start NAME [DIR] [--java]\n"
            "zab assignment grade [PATH]... [OPTION]...\n"
            "zab assignment copy NAME DIR",
        .summary = QT_TRANSLATE_NOOP("zab",
                                     "Programming assignments in Python or Java. 'start' writes the task and the\n"
                                     "starter code. 'grade' tries every fault on the solution in PATH (default: the\n"
                                     "current folder). 'copy' writes all files of an assignment, so that you can make\n"
                                     "your own. NAME is a built-in assignment, or the folder of your own."),
        .options =
            {
                {"--lang", "en|zh_CN", kLanguageHelp, [](auto& o, auto&) { o.language(); }},
                {"--java", "", QT_TRANSLATE_NOOP("zab", "Start the assignment in Java (default: Python)"),
                 [](auto& o, auto&) { o.m_options.startsInJava = true; }},
                {"--assignment", "NAME",
                 QT_TRANSLATE_NOOP("zab", "The assignment to grade (default: the one started in PATH)"),
                 [](auto& o, auto&) { o.m_options.assignment = o.repeated(o.gradingValue()); }},
                {"--csv", "OUT",
                 QT_TRANSLATE_NOOP("zab", "Grade each submission in the folder or archive PATH into a table"),
                 [](auto& o, auto&) { o.csv(); }},
                {"--no-sandbox", "",
                 QT_TRANSLATE_NOOP("zab", "Grade a class without bubblewrap, and so with your own rights"),
                 [](auto& o, auto& in) { o.m_gradingOption = in.word(), o.m_options.usesSandbox = false; }},
                {"--python", "PROGRAM",
                 QT_TRANSLATE_NOOP("zab", "The Python to use (default: ZAB_PYTHON, or the first with kazoo)"),
                 [](auto& o, auto&) { o.m_options.python = o.repeated(o.gradingValue()); }},
                {"--only", "FAULT", QT_TRANSLATE_NOOP("zab", "Try just this fault, and show what the solution prints"),
                 forSweep},
                {"--jobs", "N", QT_TRANSLATE_NOOP("zab", "Number of runs at the same time (default: two per core)"),
                 forSweep},
                {"--budget", "T|N",
                 QT_TRANSLATE_NOOP("zab", "Time, or number of faults, for each solution (default: 5m)"), forSweep},
                {"--out", "DIR",
                 QT_TRANSLATE_NOOP("zab", "Folder for records (default: records, or named after the table)"), forSweep},
            },
        .operand = [](auto& o, auto& in) { o.m_options.operands << in.word(); },
        .notes = QT_TRANSLATE_NOOP("zab",
                                   "With --csv, each submission runs in a sandbox, and otherwise with your rights.\n"
                                   "Exit code: 0 if it passes or the table is complete, 1 if it fails, 3 if the\n"
                                   "grading is incomplete. See docs/assignments.md for more."),
    };
    return syntax;
}

}  // namespace

AssignmentOptions parseAssignmentOptions(const QStringList& words, QString& problem) {
    return AssignmentWords(words, problem).read();
}

QString assignmentHelp() { return helpOf(AssignmentWords::syntax()); }

}  // namespace zab

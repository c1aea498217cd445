// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/zab_assignment.h"

#include "app/cli/common/zab_options.h"
#include "app/testing/assignments/assignment.h"
#include "app/testing/assignments/grading.h"
#include "engine/core/platform/console.h"
#include "ui/words/text/language.h"

#include <QDir>

namespace zab {
namespace {

class AssignmentFiles {
    Q_DECLARE_TR_FUNCTIONS(zab)
public:
    explicit AssignmentFiles(const AssignmentOptions& options) : m_options(options), m_out(stdout) {}

    int list() {
        constexpr int kTitleColumn = 16;
        for (const QString& name : Assignment::builtInNames()) {
            QString problem;
            const std::optional<Assignment> assignment = Assignment::open(name, problem);
            if (!assignment) return badInput(problem);
            line(name.leftJustified(kTitleColumn) + assignment->title(m_options.language));
        }
        m_out << '\n';
        line(tr("To begin: %1").arg(QLatin1String("zab assignment start lock")));
        line(tr("To begin in Java: %1").arg(QLatin1String("zab assignment start lock --java")));
        return kAllGood;
    }

    int start(const Assignment& assignment) {
        const QString folder = m_options.operands.value(1, assignment.name());
        const bool inJava = m_options.startsInJava;
        if (const QString why = assignment.start(folder, m_options.language, inJava); !why.isEmpty())
            return badInput(why);
        const auto path = [&folder](const QString& name) {
            return QDir::toNativeSeparators(QDir::cleanPath(QDir(folder).filePath(name)));
        };
        line(assignment.title(m_options.language));
        line(tr("Read %1, and write your solution in %2. To grade it:")
                 .arg(path(QStringLiteral("task.md")),
                      path(inJava ? assignment.javaFile() : assignment.solutionFile())));
        if (QDir(folder) != QDir::current()) line("  " + platform::commandLine({"cd", folder}));
        line("  " + platform::commandLine(QStringList{"zab", "assignment", "grade"} + m_options.repeatWords));
        return kAllGood;
    }

    int copy(const Assignment& assignment) {
        QString folder = m_options.operands.last();
        if (const QString why = assignment.copyTo(folder); !why.isEmpty()) return badInput(why);
        line(tr("Edit the files in %1. Students start your assignment with:").arg(folder));
        if (Assignment::builtInNames().contains(folder)) folder.prepend(QLatin1String("./"));
        line("  " + platform::commandLine({"zab", "assignment", "start", folder, "my-solution"}));
        return kAllGood;
    }

private:
    void line(const QString& text) { m_out << printable(text) << '\n'; }

    const AssignmentOptions& m_options;
    platform::ConsoleStream m_out;
};

}  // namespace

int runAssignmentCommand(const QStringList& words, Language& texts) {
    QString problem;
    const AssignmentOptions options = parseAssignmentOptions(words, problem);
    if (!problem.isEmpty()) return badInput(problem);
    texts.use(options.language);
    if (options.action == u"grade") return gradeAssignment(options);
    if (options.action == QLatin1String(kSweepAction)) return sweepForSandbox(options);
    AssignmentFiles files(options);
    if (options.action == u"list") return files.list();
    const std::optional<Assignment> assignment = Assignment::open(options.operands.first(), problem);
    if (!assignment) return badInput(problem);
    return options.action == u"start" ? files.start(*assignment) : files.copy(*assignment);
}

}  // namespace zab

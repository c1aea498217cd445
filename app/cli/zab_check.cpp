// SPDX-License-Identifier: GPL-3.0-or-later
// zab check plays lessons unattended and reports every problem in them.
#include "app/cli/common/zab_files.h"
#include "app/cli/common/zab_syntax.h"
#include "app/cli/zab_commands.h"
#include "engine/core/base/phrases.h"
#include "engine/core/platform/console.h"
#include "engine/teaching/lesson_check/lesson_check.h"
#include "engine/teaching/lesson_check/pace.h"
#include "ui/words/text/engine_text.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/text_ids.h"

#include <QCoreApplication>
#include <QDir>
#include <QTranslator>

namespace zab {
namespace {

/// Returns the .lab files in `path` if it is a folder, and otherwise `path` itself.
QStringList labFilesAt(const QString& path, QString& problem) {
    if (!QFileInfo(path).isDir()) return {path};
    const QDir folder(path);
    QStringList files = folder.entryList({QStringLiteral("*.lab")}, QDir::Files, QDir::Name);
    if (files.isEmpty()) problem = QCoreApplication::translate("zab", "The folder '%1' has no .lab files.").arg(path);
    for (QString& file : files) file = folder.filePath(file);
    return files;
}

bool stopsRealServer(const Phrase& warning) {
    if (warning.id == PhraseId::zooKeeperWouldRefuse || warning.id == PhraseId::portIsShared) return true;
    return std::ranges::any_of(warning.parts, stopsRealServer);
}

class FileChecker {
public:
    explicit FileChecker(bool oneLanguage) {
        if (oneLanguage || !m_chinese.load(QStringLiteral(":/i18n/zablab_zh_CN"))) return;
        m_chineseOf = [this](const std::string& text) {
            const QString chinese = m_chinese.translate("Lesson", text.c_str());
            if (!chinese.isEmpty()) return chinese.toStdString();
            // An older caption maps to the current one's translation, which may name other things, so skip the check.
            const std::string current = TextIds::shipped().currentWording(QString::fromStdString(text)).toStdString();
            return current.empty() || current == text ? std::string() : text;
        };
    }

    void checkPath(const QString& path) {
        QString problem;
        for (const QString& file : labFilesAt(path, problem)) checkFile(file);
        if (!problem.isEmpty()) refuse(problem);
    }

    int tellCounts() {
        if (m_sum.challenges > 0)
            platform::ConsoleStream(stdout)
                << QCoreApplication::translate("zab",
                                               "Challenges: %1. Only their solutions and doing nothing were tried.")
                       .arg(m_sum.challenges)
                << '\n';
        QStringList counts;
        for (const int count :
             {m_files, m_sum.expectations, m_sum.questions, m_sum.trials, m_sum.claims, m_findings + m_fatalLines})
            counts << QString::number(count);
        counts << (m_chineseOf ? QString::number(m_sum.texts)
                               : QCoreApplication::translate("zab", "not checked (--one-language)"));
        platform::ConsoleStream(stdout)
            << filled(
                   QCoreApplication::translate(
                       "zab",
                       "Files: %1. Expectations: %2. Questions: %3. Options tried: %4. Claims in captions (for Chinese, only names and numbers): %5. Texts in both languages: %7. Problems: %6."),
                   counts)
            << '\n';
        return m_sum.isBadInput ? kBadInput : m_findings > 0 ? kExpectationFailed : kAllGood;
    }

private:
    void refuse(const QString& sentence) {
        badInput(sentence);
        m_sum.isBadInput = true;
        ++m_findings;
    }

    void checkFile(const QString& file) {
        ++m_files;
        QString problem;
        const std::optional<Document> document = readDocument(file, problem);
        if (!document) return refuse(problem);
        if (document->damage) return refuse(engineSentence(document->damage->phrase()));
        for (const SavedFuture& future : document->futures) {
            if (future.fileBranch != 0) continue;
            m_fatalLines += static_cast<int>(
                std::ranges::count_if(future.info.script->warnings, stopsRealServer, &ScriptError::message));
            const LessonCheck check =
                checkLesson(*future.info.script, document->isScript ? future.text : std::string(), m_chineseOf);
            tell(check);
            if (document->isScript && check.challenges == 0) warnOfPace(file, *future.info.script);
        }
    }

    // Pacing only causes warnings, so that it cannot fail a lesson that is otherwise correct.
    static void warnOfPace(const QString& file, const Script& script) {
        const auto warn = [&file](int line, const QString& what) {
            platform::ConsoleStream(stderr)
                << printable(
                       QCoreApplication::translate("zab", "%1:%2: Warning: %3").arg(file, QString::number(line), what))
                << '\n';
        };
        for (const int line : linesOfLateTexts(script))
            warn(
                line,
                QCoreApplication::translate(
                    "zab",
                    "Next takes more than %1 presses to reach this caption. Add a 'say' line on the way, or choose a 'view' that shows fewer steps.")
                    .arg(kMostPressesWithoutText));
        if (const int line = lineAfterLastText(script.others.empty() ? script : script.others.back()))
            warn(line, QCoreApplication::translate(
                           "zab", "the run goes on after its last caption. Add a 'say' line that tells how it ends."));
    }

    void tell(const LessonCheck& check) {
        platform::ConsoleStream out(stdout);
        for (const LessonCheck::Problem& finding : check.findings) {
            QStringList branches;
            for (const std::string& name : finding.branches) branches << lessonText(name);
            const QString sentence = engineSentence(finding.text);
            out << printable(branches.isEmpty() ? sentence
                                                : QStringLiteral("%1 (%2)").arg(sentence, listText(branches)))
                << '\n';
            ++m_findings;
        }
        m_sum.isBadInput = m_sum.isBadInput || check.isBadInput;
        for (const auto count : {&LessonCheck::expectations, &LessonCheck::questions, &LessonCheck::trials,
                                 &LessonCheck::claims, &LessonCheck::texts, &LessonCheck::challenges})
            m_sum.*count += check.*count;
    }

    QTranslator m_chinese;  ///< This translator is not installed, because findings use the system language.
    ChineseOf m_chineseOf;
    LessonCheck m_sum;
    int m_files = 0, m_findings = 0;
    /// A real server can fail on these lines. ZabLab plays such a file, so they leave the exit code as it is.
    int m_fatalLines = 0;
};

struct CheckWords {
    QStringList paths;
    std::optional<QString> codes;
    bool oneLanguage = false;
};

const Syntax<CheckWords>& checkSyntax() {
    static const Syntax<CheckWords> syntax{
        .usage = "zab check FILE... [OPTION]...",
        .summary = QT_TRANSLATE_NOOP("zab",
                                     "Runs every branch of these lessons. For a folder, runs all its .lab files.\n"
                                     "Reports each expectation, question, 'try' line, or caption that does not "
                                     "match\n"
                                     "the run, and each missing or mismatched translation.\n"
                                     "For a challenge, checks that its solution wins and that doing nothing does not."),
        .options =
            {
                {"--one-language", "",
                 QT_TRANSLATE_NOOP("zab", "Do not check translations. Use this for your own files"),
                 [](auto& o, auto&) { o.oneLanguage = true; }},
                {"--codes", "LIST",
                 QT_TRANSLATE_NOOP(
                     "zab",
                     "Check which share codes in this file win their challenge. Without FILE, uses the built-in challenges"),
                 [](auto& o, auto& in) { o.codes = in.value(); }},
            },
        .operand = [](auto& o, auto& in) { o.paths << in.word(); },
    };
    return syntax;
}

}  // namespace

QString checkHelp() { return helpOf(checkSyntax()); }

int checkFiles(const QStringList& words) {
    QString problem;
    WordReader reader(words, problem);
    CheckWords read;
    readWords(checkSyntax(), reader, read);
    if (read.codes) {
        QStringList files;
        for (const QString& path : std::as_const(read.paths)) files << labFilesAt(path, problem);
        return problem.isEmpty() ? checkCodes(*read.codes, files) : badInput(problem);
    }
    if (read.paths.isEmpty())
        reader.fail(QCoreApplication::translate("zab", "No files given. Usage: zab check FILE..."));
    if (!problem.isEmpty()) return badInput(problem);
    FileChecker checker(read.oneLanguage);
    for (const QString& path : std::as_const(read.paths)) checker.checkPath(path);
    return checker.tellCounts();
}

}  // namespace zab

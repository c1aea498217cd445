// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/zab_check.h"

#include "app/zab_files.h"
#include "engine/lesson/lesson_check.h"
#include "ui/text/engine_text.h"
#include "ui/text/event_text.h"

#include <QCoreApplication>
#include <QDir>
#include <QTextStream>
#include <QTranslator>

namespace zab {
namespace {

class FileChecker {
public:
    explicit FileChecker(bool oneLanguage) {
        if (oneLanguage || !m_chinese.load(QStringLiteral(":/i18n/zablab_zh_CN"))) return;
        m_chineseOf = [this](const std::string& text) { return m_chinese.translate("Lesson", text.c_str()).toStdString(); };
    }

    void checkPath(const QString& path) {
        if (!QFileInfo(path).isDir()) return checkFile(path);
        const QDir folder(path);
        const QStringList names = folder.entryList({QStringLiteral("*.lab")}, QDir::Files, QDir::Name);
        if (names.isEmpty()) refuse(QCoreApplication::translate("zab", "The folder '%1' has no .lab files.").arg(path));
        for (const QString& name : names) checkFile(folder.filePath(name));
    }

    int tellCounts() {
        QStringList counts;
        for (const int count : {m_files, m_sum.expectations, m_sum.questions, m_sum.trials, m_sum.claims, m_findings}) counts << QString::number(count);
        counts << (m_chineseOf ? QString::number(m_sum.texts) : QCoreApplication::translate("zab", "not checked (--one-language)"));
        QTextStream(stdout) << filled(QCoreApplication::translate("zab", "Files: %1. Expectations: %2. Questions: %3. Options tried: %4. Claims in sentences (of Chinese ones only names and numbers): %5. Texts in both languages: %7. Findings: %6."), counts) << '\n';
        return m_sum.isBadInput ? kBadInput : m_findings > 0 ? kExpectationFailed
                                                             : kAllGood;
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
        for (const SavedFuture& future : document->futures)
            if (future.fileBranch == 0) tell(checkLesson(*future.info.script, document->isScript ? future.text : std::string(), m_chineseOf));
    }

    void tell(const LessonCheck& check) {
        QTextStream out(stdout);
        for (const LessonCheck::Finding& finding : check.findings) {
            QStringList branches;
            for (const std::string& name : finding.branches) branches << lessonText(name);
            const QString sentence = engineSentence(finding.text);
            out << printable(branches.isEmpty() ? sentence : QStringLiteral("%1 (%2)").arg(sentence, listText(branches))) << '\n';
            ++m_findings;
        }
        m_sum.isBadInput = m_sum.isBadInput || check.isBadInput;
        for (const auto count : {&LessonCheck::expectations, &LessonCheck::questions, &LessonCheck::trials, &LessonCheck::claims, &LessonCheck::texts}) m_sum.*count += check.*count;
    }

    QTranslator m_chinese;  ///< not installed: the findings are told in the language of the system
    ChineseOf m_chineseOf;
    LessonCheck m_sum;
    int m_files = 0, m_findings = 0;
};

}  // namespace

QString checkHelp() {
    return QCoreApplication::translate("zab",
                                       "  zab check FILE... [--one-language]\n"
                                       "      plays every branch of these lessons (a folder: its .lab files), and tells each expectation, question, line 'try'\n"
                                       "      and sentence that does not hold, and each text that is missing or differs in English or Chinese\n"
                                       "      --one-language   for a file of your own: translations are not checked\n");
}

int checkFiles(const QStringList& words) {
    QStringList paths = words;
    const bool oneLanguage = paths.removeAll(QLatin1String("--one-language")) > 0;
    for (const QString& path : paths)
        if (path.startsWith(QLatin1Char('-')) && path.size() > 1) return badInput(WordReader::unknownOption(path));
    if (paths.isEmpty()) return badInput(QCoreApplication::translate("zab", "Which files? zab check FILE... checks them."));
    FileChecker checker(oneLanguage);
    for (const QString& path : paths) checker.checkPath(path);
    return checker.tellCounts();
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
// In lectures that draw every command, what people read is true: the results, the stories, and the answers after their
// replays. ZAB_SEED=N repeats one lecture, and -v1 prints it.
#include "tests/engine/simulator/verdicts/random_lecture.h"
#include "tests/engine/teaching/explain/explanation_audit.h"
#include "tests/engine/teaching/explain/told.h"
#include "tests/sample.h"

using namespace zab;
using namespace zab::tests;

class TestPrintedAnswers : public QObject {
    Q_OBJECT

    void attend(std::uint64_t seed) {
        RandomLecture run(seed, RandomLecture::Draws::Everything);
        for (int i = 0; i < 8; ++i) {
            const std::string line = run.act();
            if (QCoreApplication::arguments().contains("-v1")) qInfo("%s: > %s", qPrintable(run.place()), line.c_str());
            const bool waitsLong = run.random.below(3) == 0 && !run.own.world().traffic().isOn;
            const SimTime end = run.own.world().now() + (waitsLong ? sec(15) : run.pause());
            do m_audit.hear(run.own, run.place());
            while (run.own.stepInput(end));
            if (i % 4 == 3) m_audit.look(run.own, run.place());
            m_audit.read(run.own, {}, run.place());
            m_audit.read(run.own, {Subject::Kind::Client, ClientId{1 + i % 3}}, run.place());
        }
    }

    void attend(const std::string& script, const QString& name) {
        OwnPlayer run(scriptOf(script));
        while (!run.atEnd() && run.next() != Unit::Failed) m_audit.hear(run.own, name);
        m_audit.look(run.own, name);
        for (const char* subject : {"", "C1", "C2"}) m_audit.read(run.own, subjectNamed(subject), name);
    }

    static QString contentOf(const QString& path) {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
    }

    /// tst_badges demands every badge. A question states nothing, apart from the premises that AnswerLaws checks.
    static bool needsAudit(ClauseId id) {
        using enum ClauseId;
        const bool isBadge = ViolatesLeadership1 <= id && id <= OnlyServer,
                   isQuestion = WhyLeads <= id && id <= WhyHappened;
        return !isBadge && !isQuestion;
    }

    ExplanationAudit m_audit;

private slots:
    void holdInLecturesWithEveryCommand() {
        for (const std::uint64_t seed : seedsToTry(60, 300)) attend(seed);
        m_audit.report(150);
    }

    void holdInSituationsThatChanceRarelyMeets() {
        for (const QString& block : contentOf(ZAB_SOURCE_DIR "/tests/app/cli/true_answers.txt").split("\n\n").mid(1)) {
            const QStringList lines = block.split('\n');
            attend(onFiveServers(lines.at(1)), lines.first());
        }
        for (const QFileInfo& file : QDir(ZAB_SOURCE_DIR "/resources/lessons").entryInfoList({"*.lab"}))
            if (file.fileName() != "20-rolling-change.lab")  // Its two leaders use the same zxids.
                attend(contentOf(file.filePath()).toStdString(), file.fileName());
        m_audit.report(150);
    }

    // This must come last. Another sample reaches other ids, so only the usual one is held against the list.
    void everyIdHasBeenAudited() {
        constexpr qsizetype kMostUnaudited = 110;  // Lower this number when the list shrinks, and never raise it.
        const QStringList listed = contentOf(ZAB_SOURCE_DIR "/tests/engine/teaching/explain/unaudited_ids.txt")
                                       .section('\n', 1)
                                       .split('\n', Qt::SkipEmptyParts);
        QVERIFY(listed.size() <= kMostUnaudited);
        if (seedsToTry(60, 300).size() != 60 || sampleNumber() > 0) return;
        static const QStringList names{
#define ZAB_CLAUSE(id, ...) #id,
#include "engine/simulator/verdicts/clauses_list.h"
#undef ZAB_CLAUSE
        };
        for (qsizetype i = 0; i < names.size(); ++i) {
            const auto id = static_cast<ClauseId>(i);
            const bool isMissing = needsAudit(id) && !m_audit.audited().contains(id);
            if (isMissing != listed.contains(names[i]))
                QTest::qFail(
                    qPrintable((isMissing ? "never audited: " : "audited, so remove it from the list: ") + names[i]),
                    __FILE__, __LINE__);
        }
    }
};

QTEST_GUILESS_MAIN(TestPrintedAnswers)
#include "tst_printed_answers.moc"

// SPDX-License-Identifier: GPL-3.0-or-later
// Every result that a lecture stopped at is in its exports, under a title that names only the actions behind it.
#include "engine/runs/document/bookmark_texts.h"
#include "engine/runs/document/document.h"
#include "engine/teaching/explain/what_changed.h"
#include "tests/app/cli/export_fixture.h"
#include "tests/engine/simulator/verdicts/random_lecture.h"
#include "tests/sample.h"
#include "ui/features/export/handout_pages.h"
#include "ui/words/text/verdict_words.h"

#include <QtTest>

using namespace zab;
using namespace zab::tests;

class TestHandout : public ExportFixture {
    Q_OBJECT

    /// What the class saw when Play stopped, and what the lecturer had done since the stop before.
    struct Seen {
        Verdict verdict;
        std::vector<EventId> actions;
        QString answer;
    };

    static std::vector<Seen> giveLecture(RandomLecture& run) {
        const Trace& trace = run.own.trace();
        std::vector<Seen> stops;
        std::vector<EventId> actions{
            trace.actions()[trace.actionsBefore(trace.lastVerdict(trace.size())->event)].event};
        for (int i = 0; i < 12; ++i) {
            const EventId action = trace.size();
            run.act();
            if (trace.roleOf(action) != CommandRole::None) actions.push_back(action);
            const bool playsOut = run.random.below(4) > 0;
            for (int steps = 0; steps < 2 || (playsOut && run.own.awaitsVerdict()); ++steps) {
                if (steps > 0 && !run.own.stepInput()) return stops;
                const Verdict* verdict = trace.verdictAt(trace.size() - 1);
                const bool isStop =
                    verdict && verdict->step == run.own.step() && (verdict->isResult || verdict->isStuck);
                if (isStop)
                    stops.push_back({*verdict, std::exchange(actions, {}),
                                     clauseText(resultOf(run.own).clauses.front(), trace.myIds())});
            }
        }
        return stops;
    }

    static QString textOn(const std::vector<Picture>& pages) {
        QString text;
        for (const Picture& page : pages)
            for (const ShapeGroup& group : page.groups)
                for (const Shape& shape : group.shapes) text += shape.text;
        return text;
    }

    static QString withoutSpaces(QString text) { return text.remove(QRegularExpression("[\\s\\x{a0}]")); }

    /// A title may name an earlier action only if a verdict has followed that action's effects, or if it is a
    /// fault after which a client has merely connected, or a full disk that nobody has noticed.
    static void checkTitle(const std::map<EventId, KeptResult>& lines, const Seen& seen, EventId previousStop,
                           const Trace& trace) {
        const KeptResult& kept = lines.at(seen.verdict.event);
        const EventId since = seen.actions.empty() ? kNoEvent : seen.actions.front();
        if (!seen.actions.empty() && kept.actions.back() != seen.actions.back()) {
            const Verdict* own = &seen.verdict;
            while (own && std::ranges::count(own->actions, seen.actions.back()) == 0)
                own = trace.lastVerdict(own->event);
            // The title omits the newest action only if that action has its own line.
            QVERIFY(own && own != &seen.verdict && lines.contains(own->event));
            QVERIFY(std::ranges::count(lines.at(own->event).actions, seen.actions.back()) == 1);
        }
        for (const EventId action : kept.actions) {
            bool isBehindIt = since <= action;
            for (const Verdict* v = &seen.verdict; v && v->event > previousStop; v = trace.lastVerdict(v->event))
                isBehindIt = isBehindIt || std::ranges::count(v->actions, action) > 0;
            const Verdict* previous = trace.verdictAt(previousStop);
            const bool isPassedOn = previous &&
                                    (previous->clauses.front().id == ClauseId::Connected ||
                                     previous->clauses.front().id == ClauseId::FullUnnoticed) &&
                                    trace.roleOf(action) == CommandRole::Fault;
            QVERIFY(action <= seen.verdict.event && (isBehindIt || isPassedOn));
        }
    }

    QString lecture() {
        return fileWith(
            m_folder,
            "servers 5\nstart all\nrun 1s\nC1 connect S1\nC1 create /e ephemeral\nrun 1s\ncrash S1\nrun 5s\n"
            "C1 create /e/x\nrun 1s\nstart S1\nrun 3s\ncrash S5\nrun 5s\n");
    }

    /// Each experiment has two results, and the first of them has that answer, followed by its number.
    QString editedLecture(int experiments, const QString& answer) {
        QString head = "version 5\nfuture 1\n";
        QString script = "servers 5\nstart all\nrun 1s\nC1 connect S1 timeout 30s\nC1 create /a\nrun 1s\n";
        for (int i = 0; i < experiments; ++i) {
            head +=
                QString("  result %1s after %2 answer \"%3%4.\"\n").arg(4 + 6 * i).arg(900000 + i).arg(answer).arg(i);
            script += QString("crash S%1\nrun 3s\nC1 set /a \"%2\"\nrun 1s\nstart S%1\nrun 2s\n").arg(5 - i % 4).arg(i);
        }
        return fileWith(m_folder, (head + script + "end\n").toUtf8());
    }

    static std::vector<Picture> handoutOf(const Document& document) {
        ExportedRun exported(OpenDocument{1, document});
        return handoutPages(lectureOf(exported, {}, Prelude::InWords), {}, QPageSize(QPageSize::A4),
                            [](double) { return true; });
    }

    /// Counts the frames around the pictures.
    static std::ptrdiff_t picturesOn(const std::vector<Picture>& pages) {
        std::ptrdiff_t count = 0;
        for (const Picture& page : pages)
            for (const ShapeGroup& group : page.groups)
                count += std::ranges::any_of(group.shapes, [](const Shape& shape) {
                    return shape.text.isEmpty() && shape.rect.size() == QSizeF(1100, 520);
                });
        return count;
    }

private slots:
    void aChosenAnswerHasThePictureAndOtherResultsAreLines() {
        const QByteArray text = contentOf(ZAB_SOURCE_DIR "/tests/compat/78a8a5af/choices.lab");
        Document document = std::get<Document>(parseDocument(text.toStdString(), "choices.lab"));
        const QString titled = withoutSpaces(textOn(handoutOf(document)));
        for (const char* part : {"2 questions about ZooKeeper", "Question 1: Who counts <b>ACKs</b>?", "Three of five",
                                 "S5 crashed", "Question 2: Back again"})
            QVERIFY2(titled.contains(withoutSpaces(part)), part);
        QVERIFY(!titled.contains("Experiment"));
        QCOMPARE(picturesOn(handoutOf(document)), 2);

        BranchInfo& sandbox = document.futures.back().info;
        for (ResultChoice& choice : sandbox.choices) choice.title.clear();
        QCOMPARE(picturesOn(handoutOf(document)), 4);
        QVERIFY(!textOn(handoutOf(document)).contains("Question"));

        sandbox.bookmarks.push_back(bookmarkWith(document.futures.back().start, {"My note", "What %1 survives?"}));
        const QString asked = withoutSpaces(textOn(handoutOf(document)));
        QVERIFY(asked.contains("Question1:What%1survives?Mynote") && !asked.contains("[question]"));
        QCOMPARE(picturesOn(handoutOf(document)), 3);  // One has an answer of the lecturer's, and two have topics.
    }

    void resultsHaveTheSameWeightUntilOneIsChosen() {
        const QByteArray text = contentOf(ZAB_SOURCE_DIR "/tests/ui/widgets/results/lectures/follower-then-leader.lab");
        const std::vector<Picture> pages = handoutOf(std::get<Document>(parseDocument(text.toStdString(), "a.lab")));
        QString bold;
        for (const Picture& page : pages)
            for (const ShapeGroup& group : page.groups)
                for (const Shape& shape : group.shapes)
                    if (shape.font == FontRole::Strong) bold += shape.text;
        QVERIFY2(bold.contains("S5 keeps leading") && bold.contains("S1 took over"), qPrintable(bold));
        QCOMPARE(picturesOn(pages), 3);  // The second question has the third.
    }

    void anOwnExampleGivesItsNumbersAndAnAbandonedOneIsLeftOut() {
        const QByteArray text = contentOf(ZAB_SOURCE_DIR "/tests/ui/features/export/own_example.lab");
        const std::vector<Picture> pages = handoutOf(std::get<Document>(parseDocument(text.toStdString(), "a.lab")));
        QCOMPARE(picturesOn(pages), 1);
        const QString start =
            "A question about ZooKeeper Question 1: S3 and S5 fail. Who leads? "
            "Last zxids at the start: S1 1.8, S2 1.8, S3 1.8 (leader), S4 1.7, S5 1.7.";
        QVERIFY2(withoutSpaces(textOn(pages)).startsWith(withoutSpaces(start)), qPrintable(textOn(pages)));
    }

    void theCaptionOfTheStartingStateMayBeReworded() {
        const auto handoutWith = [&](const QByteArray& caption) {
            QByteArray text = contentOf(ZAB_SOURCE_DIR "/tests/ui/features/export/own_example.lab");
            text.replace("This is the starting state.", caption);
            return textOn(handoutOf(std::get<Document>(parseDocument(text.toStdString(), "a.lab"))));
        };
        for (const char* caption : {"Here we begin.", "This is the\u00a0starting state."})
            QCOMPARE(handoutWith(caption), handoutWith("This is the starting state."));
    }

    void aClosingQuestionIsPrintedWithoutAnAnswer() {
        const QByteArray text = contentOf(ZAB_SOURCE_DIR "/tests/ui/features/export/own_example.lab");
        Document document = std::get<Document>(parseDocument(text.toStdString(), "a.lab"));
        const RunPlace end = ExportedRun(OpenDocument{1, document}).whole().to;
        document.futures.back().info.bookmarks.push_back(bookmarkWith(end, {.question = "Homework: and S1?"}));
        const std::vector<Picture> pages = handoutOf(document);
        QVERIFY2(withoutSpaces(textOn(pages)).contains("Question2:Homework:andS1?"), qPrintable(textOn(pages)));
        QCOMPARE(picturesOn(pages), 1);
    }

    void hasEveryResultOfARandomLecture_data() {
        QTest::addColumn<quint64>("seed");
        for (const std::uint64_t seed : seedsToTry(14, 200))
            if (seed % 10 != 5)
                QTest::addRow("ZAB_SEED=%d", static_cast<int>(seed))
                    << quint64{seed};  // Play does not stop under traffic.
    }

    void hasEveryResultOfARandomLecture() {
        QFETCH(quint64, seed);
        RandomLecture run(seed, RandomLecture::Draws::Everything);
        const std::vector<Seen> stops = giveLecture(run);
        QVERIFY(run.own.execute(PassTime{msec(1)}).empty());  // A script ends with its last command.
        ExportedRun exported(
            OpenDocument{1, documentOf(scriptOf(formatScript(run.own.scenario(), run.own.commands(), {})))});
        const std::vector<Picture> pages = handoutPages(lectureOf(exported, {}, Prelude::InWords), {},
                                                        QPageSize(QPageSize::Letter), [](double) { return true; });
        for (const Picture& page : pages) QCOMPARE(qRound(100 * page.size.height() / page.size.width()), 129);
        const QString printed = withoutSpaces(textOn(pages));
        std::map<EventId, KeptResult> kept;
        for (const ResultSpan& span : resultsOf(run.own.trace(), 0, {}))
            for (const KeptResult& one : span.results)
                if (one.verdict) kept[one.verdict->event] = one;
        QVERIFY(!stops.empty());
        qsizetype place = 0;
        EventId previousStop = 0;
        for (const Seen& seen : stops) {
            const QString& answer = seen.answer;
            place = printed.indexOf(withoutSpaces(answer), place);
            QVERIFY2(place >= 0, qPrintable(answer));
            QVERIFY2(seen.actions.empty() || kept.contains(seen.verdict.event), qPrintable(answer));
            if (kept.contains(seen.verdict.event))
                checkTitle(kept, seen, std::exchange(previousStop, seen.verdict.event), run.own.trace());
        }
    }

    void aLaterResultDoesNotReplaceAnEarlierOne() {
        const QString text = exported(lecture(), "markdown");
        for (const char* pattern :
             {R"(### Experiment 1a: S1 crashed\n\nC1 creates /e: C1 created.*\n\n\*\*/e is still there)",
              R"(### Experiment 1b: C1 creates /e/x\n\n\*\*C1 got NOCHILDRENFOREPHEMERALS)", R"(\nS1 started: S1 )",
              R"(### Experiment 2: S5 crashed\n\n\*\*S4 took over)"})
            QVERIFY2(text.contains(QRegularExpression(pattern)), qPrintable(pattern + text));
        QVERIFY(!text.contains(QRegularExpression(R"(\d\.\d{4})")));
    }

    void aFaultStaysInTheTitleWhenANewClientConnects() {
        for (const QByteArray login : {"", "C1 auth digest \"a:b\"\n"}) {
            const QString file =
                fileWith(m_folder, "servers 5\nstart all\nrun 1s\npartition S1 S2 | S3 S4 S5\nC1 connect S3\n" + login +
                                       "run 150ms\nC1 create /a\nrun 1s\n");
            const QString text = exported(file, "markdown");
            QVERIFY2(text.contains("### Experiment 1: S1 and S2 cut off, C1 creates /a\n"), qPrintable(text));
        }
    }

    void aHarmlessFaultStaysOutOfTheTitle() {
        const QString file = fileWith(m_folder,
                                      "servers 5\nstart all\nrun 1s\nC1 connect S2\nC1 create /e ephemeral\nrun 1s\n"
                                      "freeze C1\nrun 1s\ncrash S1\nrun 30s\n");
        const QString text = exported(file, "markdown");
        QVERIFY2(text.contains(": C1 frozen\n") && text.contains("\nS1 crashed: "), qPrintable(text));
    }

    void aRequestForALocksZnodeLacksItsRandomId() {
        const QString file = fileWith(m_folder,
                                      "servers 3\nstart all\nrun 1s\nC1 connect S2\nrun 1s\n"
                                      "C1 delete /_c_0a1b2c3d-0a1b-0a1b-0a1b-0a1b2c3d4e5f-lock-0000000000\nrun 1s\n");
        const QString text = exported(file, "markdown");
        QVERIFY2(text.contains("asks to delete /…lock-0000000000") && !text.contains("0a1b"), qPrintable(text));
    }

    void aFailoverStaysOutOfTheTitleOfAStoppedClient() {
        const QString file = fileWith(m_folder,
                                      "servers 5\nstart all\nrun 1s\nC1 connect S2\nC1 create /e ephemeral\nrun 1s\n"
                                      "C1 crash\nrun 1s\ncrash S5\nrun 30s\n");
        const QString text = exported(file, "markdown");
        QVERIFY2(text.contains(": C1 crashed\n") && text.contains("\nS5 crashed: S4 took over"), qPrintable(text));
    }

    void theStepsOfACleanUpStayAboveTheNextTitle() {
        const QString file =
            fileWith(m_folder, "servers 5\nstart all\nrun 1s\ncrash S1\nrun 1s\nstart S1\nrun 1s\ncrash S5\nrun 1s\n");
        const QString text = exported(file, "markdown");
        const qsizetype restart = text.indexOf("`2.000 s` S1");
        QVERIFY2(restart > 0 && restart < text.indexOf("Experiment 2: S5 crashed"), qPrintable(text));
    }

    void textCopiedFromAPdfKeepsItsSigns() {
        if (QStandardPaths::findExecutable("pdftotext").isEmpty()) QSKIP("the package poppler-utils is not installed");
        const QByteArray words = "10.0.0.1:8080, S1-S3 (A) -> 0x100000002";
        const QString file = fileWith(m_folder, "title \"" + words + "\"\nservers 3\nstart all\nrun 1s\n");
        const QString pdf = m_folder.filePath("signs.pdf"), text = m_folder.filePath("signs.txt");
        for (const QStringList& call : {QStringList{"export", file, "--handout", pdf},

                                        QStringList{"worksheet", file, "--out", pdf}}) {
            QCOMPARE(callZab(call).code, 0);
            QCOMPARE(QProcess::execute("pdftotext", {pdf, text}), 0);
            // A worksheet repeats its title in the footer, which is drawn in another way.
            QVERIFY2(contentOf(text).simplified().left(100).contains(words), contentOf(text).constData());
        }
    }

    void aSheetAndItsKeyNameTheVersion() {
        if (QStandardPaths::findExecutable("pdftotext").isEmpty()) QSKIP("the package poppler-utils is not installed");
        const QString pdf = m_folder.filePath("sheet.pdf"), text = m_folder.filePath("sheet.txt");
        const QStringList call{"worksheet", "--problems", "election", "--out", pdf};
        for (const QStringList& side : {call, call + QStringList("--key")}) {
            QCOMPARE(callZab(side).code, 0);
            QCOMPARE(QProcess::execute("pdftotext", {pdf, text}), 0);
            QVERIFY2(contentOf(text).contains("ZabLab " ZAB_VERSION), contentOf(text).constData());
        }
    }

    void theEndRepeatsNoResult() {
        const QString text = exported(
            fileWith(m_folder,
                     "servers 3\nstart all\nrun 1s\nC1 connect S1\nrun 1s\nC1 create /a\nrun 1s\ncrash S2\nrun 1s\n"
                     "C1 delete /a\nrun 1s\n"),
            "markdown");
        QVERIFY2(text.count("C1 deleted /a through S1") == 1, qPrintable(text));
    }

    void aCatchUpHasAPictureButNoNumber() {
        for (const std::string next : {"crash S5", "C1 create /a"}) {
            const std::string script =
                "servers 5\nstart all\nrun 1s\nC1 connect S2\nrun 1s\ncrash S1\nrun 1s\nC1 create /a\nrun 1s\n"
                "start S1\nrun 1s\n" +
                next + "\nrun 2s\n";
            ExportedRun run(OpenDocument{1, documentOf(scriptOf(script))});
            const QString printed = withoutSpaces(textOn(handoutPages(
                lectureOf(run, {}, Prelude::InWords), {}, QPageSize(QPageSize::A4), [](double) { return true; })));
            const QRegularExpression catchUp("Experiment1b.*S1started.*DIFFfromS5.*S1joinedS5.*Experiment(1c|2):");
            QVERIFY2(printed.contains(catchUp) && printed.count("Experiment") == 3, qPrintable(printed));
        }
    }

    void aLongNoteContinuesOnTheNextPages() {
        QString note;
        for (int i = 0; i < 1500; ++i) note += QStringLiteral("word%1 ").arg(i);
        const std::string text =
            "version 3\nfuture 1\n bookmark 0s after 0 \"" + note.toStdString() + "\"\nservers 3\nend\n";
        ExportedRun run(OpenDocument{1, std::get<Document>(parseDocument(text, "a.lab"))});
        const std::vector<Picture> pages = handoutPages(lectureOf(run, {}, Prelude::InWords), {},
                                                        QPageSize(QPageSize::Letter), [](double) { return true; });
        for (const Picture& page : pages) QCOMPARE(qRound(100 * page.size.height() / page.size.width()), 129);
        QCOMPARE(textOn(pages).count("word"), 1500);
    }

    void aFileWithATooLongQuestionWarns() {
        for (const std::size_t length : {500U, 501U}) {
            const std::string text = "version 4\nfuture 1\n bookmark 0s after 0 \"[question] " +
                                     std::string(length, 'x') + "\"\nservers 3\nend\n";
            const auto document = std::get<Document>(parseDocument(text, "a.lab"));
            QCOMPARE(document.futures.front().info.script->warnings.size(), length - 500);
        }
    }

    void aFileWithATooLongAnswerWarnsAndKeepsIt() {
        for (const int length : {498, 499, 100'000}) {
            const QString answer(length, QChar(0x9501)), file = editedLecture(1, answer);
            const Called called = callZab({"export", file, "--markdown", "-"});
            QCOMPARE(called.code, 0);
            QCOMPARE(called.err.contains(QRegularExpression("own.lab:3:.*up to 500 characters")), length > 498);
            QCOMPARE(called.out.count(answer.front()), std::min(length, 500));
            const auto document = std::get<Document>(parseDocument(contentOf(file).toStdString(), "a.lab"));
            QVERIFY(QString::fromStdString(formatDocument(document)).contains(answer));
        }
    }

#ifdef Q_OS_UNIX
    // The pages of this note take many minutes.
    void aSignalEndsAHandoutAtOnce() {
        const QByteArray note = QByteArray("word ").repeated(400'000);
        const QString file =
            fileWith(m_folder, "version 3\nfuture 1\n bookmark 0s after 0 \"" + note + "\"\nservers 3\nend\n");
        QProcess zab;
        zab.setReadChannel(QProcess::StandardError);
        zab.start(ZAB_BINARY_DIR "/zab", {"export", file, "--handout", m_folder.filePath("never.pdf"), "--progress"});
        QVERIFY(zab.waitForReadyRead(kHangMs) && zab.readAll().startsWith("0%"));
        zab.terminate();
        QVERIFY(zab.waitForFinished(kHangMs) && zab.exitStatus() == QProcess::CrashExit);
        QVERIFY(!QFileInfo::exists(m_folder.filePath("never.pdf")));
    }
#endif

    void aVeryLongLectureKeepsItsEditedResults() {
        for (const int experiments : {60, 70}) {
            const QString text = exported(editedLecture(experiments, "Answer "), "markdown");
            QCOMPARE(text.count("\n### Experiment"), 120);
            QCOMPARE(text.count("**Answer "), experiments);
            QCOMPARE(text.contains("results are omitted"), experiments > 60);
        }
    }

    void aResultCanBeLeftOut() {
        const QString page = exported(lecture(), "html", {"--omit", "1B"});
        QVERIFY(page.contains("\">Experiment 1a: S1 crashed</a>") && page.contains("\">Experiment 2: S5 crashed</a>"));
        QVERIFY(!page.contains("Experiment 1b"));
        QVERIFY(exported(lecture(), "handout", {"--omit", "1a,1b,2"}).startsWith("%PDF"));
        const Called refused = callZab({"export", lecture(), "--handout", "-", "--omit", "7"});
        QVERIFY(refused.code == 2 && refused.err.contains("no result '7'"));
    }

    void aNumberWithoutALetterLeavesOutTheWholeExperiment() {
        for (const char* names : {"1", "1,1b"}) {
            const QString text = exported(lecture(), "markdown", {"--omit", names});
            QVERIFY2(!text.contains("Experiment 1") && text.contains("Experiment 2"), qPrintable(text));
        }
    }

    void thePagesAreA4OrLetter() {
        for (const auto& [paper, box] :
             {std::pair("a4", R"(MediaBox \[0 0 595\S* 842)"), std::pair("Letter", R"(MediaBox \[0 0 612\S* 792)")})
            QCOMPARE(
                QString::fromLatin1(exported(lecture(), "handout", {"--paper", paper})).count(QRegularExpression(box)),
                2);
        QCOMPARE(callZab({"export", lecture(), "--handout", "-", "--paper", "a0"}).code, 2);
    }
};

QTEST_MAIN(TestHandout)
#include "tst_handout.moc"

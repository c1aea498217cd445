// SPDX-License-Identifier: GPL-3.0-or-later
// Every claim and question of the study guide has its caption in a run that holds, and the page leads there in both
// languages.
#include "engine/teaching/questions/trial.h"
#include "tests/ui/widgets/window_fixture.h"
#include "ui/features/course/corrections.h"
#include "ui/features/course/study_record.h"
#include "ui/widgets/files/share_codes.h"
#include "ui/widgets/guide/corrections_dialog.h"
#include "ui/widgets/guide/guide_page.h"
#include "ui/widgets/help/search_dialog.h"
#include "ui/widgets/questions/study_map.h"

#include <QCheckBox>
#include <QClipboard>
#include <QDir>
#include <QProcess>
#include <QStandardPaths>
#include <QTextBrowser>
#include <QtTest>

using namespace zab;

class TestGuide : public WindowFixture {
    Q_OBJECT

private slots:
    void cleanup() { dropWindow(); }

    void everyRunHoldsAndChecksTheFactAtItsCaption() {
        QCOMPARE(guideClaims().size(), 50U);
        QVERIFY(std::ranges::is_sorted(guideEntries(), {}, &GuideEntry::topic));
        QSet<QString> played;
        QStringList unchecked;
        for (const GuideEntry& entry : guideEntries()) {
            const std::optional<Script> script = guideScript(entry);
            if (!script) QFAIL(entry.run);
            const std::optional<GuidePlace> place = guidePlaceIn(*script, entry);
            if (!place) QFAIL(entry.id);
            if (!isChecked(*script, place->answer)) unchecked << entry.id;
            const bool needsCorrection = entry.grade && entry.grade->truth != Truth::Right;
            QCOMPARE(!QString(entry.grade.value_or(ClaimGrade()).correction).isEmpty(), needsCorrection);
            QCOMPARE(QString(entry.usual).isEmpty(), entry.verdict == UsualAnswer::Unremarkable);
            if (played.contains(entry.path())) continue;
            played << entry.path();
            PlayedRun run(*script);
            for (const Question& question : questionsAhead(run))
                QVERIFY2(question.problem.empty(), english(question.problem).c_str());
            const bool holds = run.player.play();
            QVERIFY2(holds, english(run.player.problem()).c_str());
        }
        QCOMPARE(unchecked.join(' '), QString());
        played << ":/claims/no-majority.lab" << ":/claims/lock-handover.lab" << ":/claims/server-keeps-connection.lab"
               << ":/claims/reconnect-smaller.lab";  // Old share codes name these.
        for (const QFileInfo& file : QDir(":/questions").entryInfoList() + QDir(":/claims").entryInfoList())
            QVERIFY2(played.contains(file.filePath()), qPrintable(file.filePath()));
    }

    void itsOwnRunsAskWithOptionsAndEveryTryWorks() {
        for (const GuideEntry& entry : guideEntries()) {
            if (!entry.path().startsWith(":/questions/")) continue;
            PlayedRun run(guideScript(entry).value_or(Script()));
            const std::vector<Question> questions = questionsAhead(run);
            QVERIFY2(!questions.empty() && run.player.play(), entry.run);
            for (const Question& question : questions) {
                QVERIFY2(!question.hint.empty(), question.text.c_str());
                for (std::size_t i = 0; i < question.choices.size(); ++i)
                    QCOMPARE(question.choices[i].belief.empty(), i == question.right);
                QCOMPARE(problemsOfTries(run, question), QString());
            }
        }
    }

    void noRunOpensOnAnAnswer() {
        for (const GuideEntry& entry : guideEntries()) {
            const Script script = guideScript(entry).value_or(Script());
            const int start = guidePlaceIn(script, entry).value_or(GuidePlace()).start;
            int number = 0;
            for (const Statement& statement : script.statements)
                if (const Say* text = textOf(statement); text && ++number == start)
                    QVERIFY2(text->kind != Say::Kind::Reveal, entry.id);
        }
    }

    void anInsertedCaptionDoesNotMoveAnEntry() {
        const GuideEntry& entry = *guideEntryNamed("zxid");
        Script script = guideScript(entry).value_or(Script());
        const GuidePlace before = guidePlaceIn(script, entry).value_or(GuidePlace());
        script.statements.insert(script.statements.begin(),
                                 std::get<Statement>(parseLine("say \"New\"", script.scenario)));
        const GuidePlace after = guidePlaceIn(script, entry).value_or(GuidePlace());
        QCOMPARE(after.answer, before.answer + 1);
        QCOMPARE(after.caption, before.caption);
    }

    void enterShowsTheAnswerInTheRun() {
        begin();
        for (const bool inEnglish : {true, false}) {
            m_look.setLanguage(inEnglish ? "en" : "zh_CN");
            QVERIFY(openByKey());
            field()->setText(inEnglish ? "持有锁的客户端挂了，锁马上释放吗"
                                       : "is the lock free at once if its holder dies?");
            QVERIFY(answer().contains(inEnglish ? "The usual answer is wrong" : "常见的回答是错的"));
            QCOMPARE(list()->currentItem()->text(1), inEnglish ? "often missed" : "容易答错");
            QTest::keyClick(field(), Qt::Key_Return);
            playTo(3);
            QVERIFY2(caption().contains(inEnglish ? "C1's znode lasts" : "只要 C1 的会话还在"), qPrintable(caption()));
            QVERIFY(m_page->isHidden());
        }
        QVERIFY(progress().branch.id != BranchInfo::kLesson);  // that waits for L
    }

    void everyClaimShowsItsEvidenceWithinSixSteps() {
        constexpr int kMostSteps = 6;
        begin();
        QStringList problems;
        for (const GuideEntry& claim : guideClaims()) {
            m_page->open(guideEntryNamed(claim.id));
            pageButton("guess0")->click();
            rest();
            QVERIFY2(progress().beat == 1 && progress().beats == 2 && !progress().asksLater, claim.id);
            for (int steps = 0; steps < kMostSteps && progress().beat < 2; ++steps) trigger("run.step");
            if (!caption().contains(truthSentence(claim.grade.value_or(ClaimGrade()).truth)))
                problems << QStringLiteral("%1 has no verdict").arg(claim.id);
            for (const QString& words : evidenceOf(claim))
                if (!labelsInView().contains(words)) problems << QStringLiteral("%1 lacks '%2'").arg(claim.id, words);
        }
        QVERIFY2(problems.isEmpty(), qPrintable(problems.join('\n')));
    }

    void everyQuestionWaitsBeforeItsAnswer() {
        begin();
        for (const GuideEntry& question : guideQuestions()) {
            const GuidePlace place =
                guidePlaceIn(guideScript(question).value_or(Script()), question).value_or(GuidePlace());
            m_page->open(guideEntryNamed(question.id));
            pageButton("guideShow")->click();
            rest();
            QVERIFY2(progress().beat == place.start && place.start < place.answer && !progress().playing, question.id);
            QVERIFY2(message("guide").contains("Click Next or Play"), question.id);
        }
    }

    void aVerdictHasTheColorOfTheStudentsResult() {
        begin();
        QVERIFY(part<ShareCodes>().open("https://example.org/lab/#guide=old-leader-never"));
        pageButton("guess2")->click();
        playTo(2);
        QVERIFY2(caption().startsWith("You got it. This claim is wrong."), qPrintable(caption()));
        QCOMPARE(m_window->findChild<QLabel*>("caption")->property("verdict"), "right");
    }

    void aClaimKeepsItsVerdictUntilItIsJudged() {
        begin();
        const GuideEntry& claim = *guideEntryNamed("old-leader-never");
        QVERIFY(part<ShareCodes>().open("https://example.org/lab/#guide=old-leader-never"));
        QVERIFY(m_page->isVisible() && m_page->chosen() == &claim);
        QVERIFY(answer().contains(gradingRule()) && !answer().contains("can win again"));
        QVERIFY(!pageButton("guideShow")->isVisible());
        pageButton("guess0")->click();
        playTo(2);
        QVERIFY2(caption().startsWith("You chose “Right”. This claim is wrong. Examiners expect it"),
                 qPrintable(caption()));
        QCOMPARE(m_window->findChild<QLabel*>("caption")->property("verdict"), "wrong");
        QVERIFY(message("guide").startsWith("S3 leads again"));
        trigger("run.next");
        QCOMPARE(part<GuideRun>().shown()->id, "uncommitted-cleared");
        QCOMPARE(m_window->findChild<QLabel*>("caption")->property("verdict"), "");
        m_page->open(&claim);
        QVERIFY(answer().contains("Your answer: Right") && list()->currentItem()->font(0).strikeOut());
        QVERIFY(!part<ShareCodes>().open("#guide=nothing"));
    }

    void aShareCodeBringsBackTheClaimOfItsRun() {
        begin();
        m_page->open(guideEntryNamed("old-leader-never"));
        pageButton("guess0")->click();
        playTo(2);
        trigger("share.copy");
        const QString code = QGuiApplication::clipboard()->text();
        dropWindow();
        begin();
        QVERIFY(part<ShareCodes>().open(code));
        rest();
        QVERIFY2(caption().startsWith("This claim is wrong.") && caption().contains("Write instead:"),
                 qPrintable(caption()));
    }

    void aStudentCanActOnTheEvidence() {
        begin();
        m_page->open(guideEntryNamed("others-follow"));
        pageButton("guess0")->click();
        playTo(2);
        clickPower(3);
        trigger("run.play");
        QCOMPARE(view().leader, ServerId{2});
        QVERIFY(shell().mode.layout().actionStrip && !caption().contains("This claim"));
    }

    void aDefensibleAnswerCounts() {
        begin();
        m_page->open(guideEntryNamed("myid-weight"));
        pageButton("guess1")->click();
        playTo(2);
        QVERIFY2(caption().startsWith("Your answer counts too. This claim is right."), qPrintable(caption()));
        QCOMPARE(StudyRecord::countClaims(StudyRecord::Result::Right), 1);
    }

    void aChangedClaimIsAskedAgainAndKeepsTheOldAnswer() {
        begin();
        QCOMPARE(
            StudyRecord::addFile(R"({"zablabProgress": 1, "entries": {"guide/leader-newest": {"said": "right"}}})"),
            QString());
        const GuideEntry& claim = *guideEntryNamed("leader-newest");
        m_page->open(&claim);
        QVERIFY(answer().contains("changed since you answered “Right”"));
        pageButton("guess2")->click();
        QCOMPARE(StudyRecord::judgmentOf(claim), Truth::Wrong);
        QCOMPARE(StudyRecord::earlierJudgmentOf(claim), Truth::Right);
    }

    void myProgressRetriesTheMissedClaims() {
        begin();
        for (const char* id : {"read-local", "reconnect-smaller", "vote-order"})
            StudyRecord::noteJudged(*guideEntryNamed(id), Truth::Wrong);
        trigger("study.progress");
        const auto* map = m_window->findChild<StudyMap*>();
        QVERIFY(
            map->findChild<QLabel*>()->text().contains("study guide · Correct: 1. Incorrect: 2. Not asked yet: 47."));
        m_window->findChild<StudyMap*>()->reject();
        trigger("guide.retry");
        QCOMPARE(part<GuideRun>().shown()->id, "read-local");
        trigger("question.option1");
        trigger("run.next");
        QCOMPARE(part<GuideRun>().shown()->id, "vote-order");
        QCOMPARE(StudyRecord::countClaims(StudyRecord::Result::Wrong), 1);
    }

    void theCorrectionsCanBeCopiedSavedAndFollowed() {
        begin();
        trigger("guide.corrections");
        auto* dialog = m_window->findChild<CorrectionsDialog*>();
        const auto copied = [dialog] {
            dialog->findChild<QAbstractButton*>("copyCorrections")->click();
            return QGuiApplication::clipboard()->text();
        };
        const QString faults = copied();
        dialog->findChild<QCheckBox*>()->setChecked(true);
        const QString summary = copied();
        for (const GuideEntry& claim : guideClaims()) {
            const ClaimGrade grade = claim.grade.value_or(ClaimGrade());
            const bool isListed = grade.truth != Truth::Right || grade.lacksCondition;
            const char* line = grade.truth == Truth::Right ? claim.question : grade.marked;
            QCOMPARE(faults.contains(line), isListed);
            QCOMPARE(faults.contains(QStringLiteral("[See the run](#guide=%1&run)").arg(claim.id)), isListed);
            QVERIFY2(summary.contains(line) && summary.contains(grade.correction), claim.id);
        }
        QVERIFY(faults.contains("watches only the znode just before its own") && !summary.contains("both count"));
        const QTemporaryDir folder;
        dialog->savePdf(folder.filePath("note.pdf"));
        QFile pdf(folder.filePath("note.pdf"));
        QVERIFY(pdf.open(QIODevice::ReadOnly));
        const qsizetype pages = pdf.readAll().count("/Type /Page\n");
        QCOMPARE(pages, 2);
        emit dialog->findChild<QTextBrowser*>()->anchorClicked(QUrl("#guide=read-newest"));
        rest();
        QCOMPARE(shell().documents.name(), "read-newest.lab");
        m_page->open();
        QGuiApplication::clipboard()->setText("#guide=epoch-is-clock&run");
        field()->paste();
        rest();
        QVERIFY(m_page->isHidden() && shell().documents.name() == "epoch-is-clock.lab");
        m_page->open();
        QGuiApplication::clipboard()->setText("#guide=cap-letters");
        field()->paste();
        rest();
        QCOMPARE(m_page->chosen()->id, "cap-letters");
    }

    void theCorrectionsStrikeOutOnlyTheFaultyWords() {
        begin();
        for (const char* language : {"zh_CN", "en"}) {
            m_look.setLanguage(language);
            QTextDocument page;
            page.setMarkdown(correctionsMarkdown({}));
            QVERIFY(!page.toPlainText().contains('~') && !page.toPlainText().contains("#guide"));
            for (const GuideEntry& claim : guideClaims()) {
                const ClaimGrade grade = claim.grade.value_or(ClaimGrade());
                if (grade.truth == Truth::Right) continue;
                const QStringList parts = guideWords(grade.marked).split("~~");
                QVERIFY2(parts.size() >= 3 && parts.size() % 2 == 1 && parts[1].size() < parts.join("").size() * 0.7,
                         claim.id);
                // That claim joins two lines of the note, of which the second is right.
                QCOMPARE(parts.join("") == guideWords(claim.question), QString(claim.id) != "epoch-is-clock");
            }
        }
    }

    void everyLinkOfThePdfIsWholeAndOpensItsRun() {
        if (QStandardPaths::findExecutable("pdftotext").isEmpty()) QSKIP("the package poppler-utils is not installed");
        begin();
        const QTemporaryDir folder;
        const auto restore = qScopeGuard([before = qgetenv("LC_ALL")] { qputenv("LC_ALL", before); });
        for (const auto& [language, region, width] :
             {std::tuple("zh_CN", "zh_CN.UTF-8", "595"), std::tuple("en", "en_GB.UTF-8", "595"),
              std::tuple("en", "en_US.UTF-8", "612")}) {
            m_look.setLanguage(language);
            qputenv("LC_ALL", region);
            trigger("guide.corrections");
            auto* dialog = m_window->findChildren<CorrectionsDialog*>().back();
            dialog->savePdf(folder.filePath("note.pdf"));
            dialog->reject();
            QFile pdf(folder.filePath("note.pdf"));
            QVERIFY(pdf.open(QIODevice::ReadOnly) && !pdf.readAll().contains("/URI"));
            QVERIFY(pdf.seek(0) && pdf.readAll().contains(QByteArray("/MediaBox [0 0 ") + width));
            QProcess reader;
            reader.start("pdftotext", {"-layout", folder.filePath("note.pdf"), "-"});
            QVERIFY(reader.waitForFinished());
            const QString text = QString::fromUtf8(reader.readAllStandardOutput());
            QCOMPARE(text.count('\f'), 1);
            const QStringList links = text.simplified().split(' ').filter("#guide");
            QCOMPARE(links.size(), 12);
            for (const QString& link : links) {
                QVERIFY2(link.endsWith("&run") && part<ShareCodes>().open(link), qPrintable(link));
                rest();
                QVERIFY2(m_page->isHidden() && progress().beat == 1, qPrintable(link));
            }
        }
    }

    void theChineseOfTheRunsIsNotAssembledWordByWord() {
        begin();
        m_look.setLanguage("zh_CN");
        QString seen;
        for (const char* id :
             {"vote-majority", "starts-looking", "others-follow", "read-newest", "write-forwarded", "watch-stages"}) {
            m_page->open(guideEntryNamed(id));
            pageButton("guess0")->click();
            rest();
            for (int steps = 0; steps < 6; ++steps) {
                trigger("run.step");
                seen += labelsInView() + u'\n' + caption() + u'\n';
            }
        }
        for (const char* words : {"一批选票", "一张选票", "的应答", "已发给 S", "都发现"})
            QVERIFY2(seen.contains(words), words);
        for (const char* words : {"步长", "的 应答", "请求 至", "的 断开", "的票数已够，于是"})
            QVERIFY2(!seen.contains(words), words);
    }

    void predictingStopsAtTheQuestion() {
        begin();
        QVERIFY(openByKey());
        field()->setText("observer stand in");  // its scenario asks nothing
        QVERIFY(m_page->chosen() && !pageButton("guidePredict")->isVisible());
        QTest::keyClick(field(), Qt::Key_Return, Qt::ShiftModifier);
        QVERIFY(m_page->isVisible());
        field()->setText("BADVERSION");
        QVERIFY(pageButton("guidePredict")->isVisible());
        QTest::keyClick(list(), Qt::Key_Return, Qt::ShiftModifier);
        rest();
        QVERIFY(caption().contains("What will the count be?"));
        QVERIFY(progress().asking.value_or(Asking{{}, Asking::Stage::Revealed}).stage == Asking::Stage::Open);
    }

    void keysAndNothingFound() {
        begin();
        QVERIFY(!field());  // nothing is built before it is wanted
        QVERIFY(openByKey());
        for (const GuideEntry& entry : guideEntries()) {  // past the headings
            QCOMPARE(m_page->chosen(), &entry);
            QTest::keyClick(field(), Qt::Key_Down);
        }
        m_look.setLanguage("zh_CN");
        QCOMPARE(m_page->chosen(), &guideEntries().back());
        QVERIFY(answer().contains("组提交"));
        m_look.setLanguage("en");
        field()->setText("<b>zebra");
        QCOMPARE(answer(), "Nothing matches. Try different words.");
        QTest::keyClick(field(), Qt::Key_Return);
        QVERIFY(m_page->isVisible() && !m_page->chosen());
        QTest::keyClick(field(), Qt::Key_Escape);
        QVERIFY(m_page->isHidden());
    }

    void theProjectorShowsEveryAnswerWhole() {
        begin();
        trigger("present");
        m_window->resize(1366, 768);  // the offscreen platform has a smaller screen than any projector
        rest();
        QCOMPARE(m_window->size(), QSize(1366, 768));
        for (const char* language : {"en", "zh_CN"}) {
            m_look.setLanguage(language);
            QVERIFY(openByKey());
            const auto* text = m_page->findChild<QTextBrowser*>();
            QVERIFY(QFontInfo(text->font()).pixelSize() * 40 >= m_window->height());
            for (const GuideEntry& entry : guideEntries()) {
                m_page->open(&entry);
                QVERIFY2(text->document()->size().height() <= text->viewport()->height(), entry.question);
            }
        }
    }

    void theSearchOfTheWindowLeadsToThePage() {
        begin();
        trigger("search");
        auto* input = part<SearchDialog>().findChild<QLineEdit*>();
        input->setText("question 惊群");
        QTest::keyClick(input, Qt::Key_Return);
        QVERIFY(m_page->isVisible());
        QVERIFY(answer().contains("herd effect"));
    }

    void theSearchOfTheWindowAnswersASentenceWithQuestionsAndLessons() {
        begin();
        trigger("search");
        auto* input = part<SearchDialog>().findChild<QLineEdit*>();
        const auto* rows = part<SearchDialog>().findChild<QTreeWidget*>();
        input->setText("为什么zk集群的机器要是单数？");
        QCOMPARE(rows->findItems("7. ", Qt::MatchStartsWith, 1).size(), 1);
        QTest::keyClick(input, Qt::Key_Return);
        QVERIFY(m_page->isVisible() && m_page->chosen());
        QCOMPARE(m_page->chosen()->id, "odd-number");
    }

    void theSearchOfTheWindowRanksTeachingAboveCommands() {
        begin();
        trigger("search");
        part<SearchDialog>().findChild<QLineEdit*>()->setText("CAP");
        const auto* rows = part<SearchDialog>().findChild<QTreeWidget*>();
        QVERIFY(rows->topLevelItem(0)->text(0) != "Action");
    }

private:
    static QString problemsOfTries(const PlayedRun& run, const Question& question) {
        std::string problems;
        std::size_t options = 0;
        const auto& statements = run.player.script().statements;
        for (std::size_t at = question.askAt; at < question.revealAt; ++at) {
            if (!cueOf<Option>(statements[at])) continue;
            const std::size_t option = options++;
            if (!cueOf<Try>(statements[at + 1])) continue;
            const auto trial = trialOf(run, question, option, [](const Phrase& phrase) { return english(phrase); });
            if (const auto* why = std::get_if<Phrase>(&trial)) problems.append(question.text).append(english(*why));
        }
        return QString::fromStdString(problems);
    }
    /// Whether an expectation, or the options of its question, directly precede or follow that caption.
    static bool isChecked(const Script& script, int caption) {
        const auto& all = script.statements;
        auto at = std::ranges::find_if(all, [&caption](const Statement& one) { return textOf(one) && --caption == 0; });
        if (textOf(*at)->kind == Say::Kind::Reveal) return true;
        const auto keepsTheMoment = [](const Statement& one) { return isRemark(one) || textOf(one); };
        const auto first = std::find_if_not(std::reverse_iterator(at), all.rend(), keepsTheMoment).base();
        return std::any_of(first, std::find_if_not(at, all.end(), keepsTheMoment),
                           [](const Statement& one) { return std::holds_alternative<Expect>(one.what); });
    }
    /// The labels that the script's "# Shows:" line asks of its last picture.
    static QStringList evidenceOf(const GuideEntry& claim) {
        QFile file(claim.path());
        const QString script = file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
        const QString shown = script.section("# Shows: ", 1).trimmed();
        return shown.isEmpty() ? QStringList{"a Shows line"} : shown.split(" | ");
    }
    QString labelsInView() const {
        QStringList labels;
        for (const ShapeGroup& thing : stage().scene().things)
            for (const Shape& shape : thing.shapes) labels << shape.text;
        return labels.join(' ').simplified();
    }
    void playTo(int caption) {
        rest();
        for (int presses = 0; presses < caption && progress().beat < caption; ++presses) trigger("run.play");
        QCOMPARE(progress().beat, caption);
    }
    QAbstractButton* pageButton(const char* name) const { return m_page->findChild<QAbstractButton*>(name); }
    void begin() {
        StudyRecord::erase();
        makeWindow();
        playAtFullSpeed();
        m_page = &part<GuidePage>();
    }
    bool openByKey() {
        m_window->activateWindow();
        if (!QTest::qWaitFor([this] { return QApplication::activeWindow() == m_window.get(); })) return false;
        QTest::keyClick(m_window.get(), Qt::Key_F4);
        rest();
        return m_page->isVisible();
    }
    QLineEdit* field() const { return m_page->findChild<QLineEdit*>(); }
    QTreeWidget* list() const { return m_page->findChild<QTreeWidget*>(); }
    QString answer() const { return m_page->findChild<QTextBrowser*>()->toPlainText(); }

    GuidePage* m_page = nullptr;
};

QTEST_MAIN(TestGuide)
#include "tst_guide.moc"
#include "ui/widgets/guide/guide_run.h"

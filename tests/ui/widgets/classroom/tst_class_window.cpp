// SPDX-License-Identifier: GPL-3.0-or-later
// The class window shows what the lecturer teaches with, and nothing that is the lecturer's own. These tests present in
// a window, and tests/desktop uses real screens. ZAB_SEED=N runs one seed, and ZAB_ALL=1 runs many.
#include "tests/sample.h"
#include "tests/ui/widgets/classroom/seen_parts.h"
#include "tests/ui/widgets/questions/question_window.h"
#include "ui/features/course/curriculum.h"
#include "ui/widgets/classroom/class_picture.h"
#include "ui/widgets/classroom/class_screens.h"
#include "ui/widgets/classroom/class_window.h"
#include "ui/widgets/classroom/presenter_notes.h"
#include "ui/widgets/classroom/widget_mirror.h"
#include "ui/widgets/shell/term_message.h"
#include "ui/widgets/stage/stage_frame.h"
#include "ui/words/glossary/glossary.h"

#include <QDialog>
#include <QInputDialog>
#include <QLabel>
#include <QLineEdit>
#include <QSettings>
#include <QTemporaryDir>

#include <random>

using namespace zab;

class TestClassWindow : public QuestionWindow {
    Q_OBJECT

    ClassWindow& wall() const { return *part<ClassScreens>().classWindow(); }
    ClassPicture& picture() const { return *wall().findChild<ClassPicture*>(); }
    tests::PaintedText seen() const { return tests::PaintedText(wall()); }

    void present(QSize projector = {1024, 768}, Qt::Key key = Qt::Key_F5) {
        part<ClassScreens>().choose({ScreenChoice::Kind::Window});
        press(key);
        QVERIFY(part<ClassScreens>().classWindow());
        wall().resize(projector);
        focus(*m_window);
    }
    void focus(QWidget& window) {
        rest();
        window.activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&window));
        rest();
    }
    void type(const QString& text) {
        for (const QChar letter : text)
            QTest::keyClick(QApplication::activeWindow()->windowHandle(), letter.toLatin1());
        rest();
    }
    QPointF centerOf(const HitTarget& target) const {
        const ShapeGroup* thing = stage().scene().find(target);
        ZAB_CHECK(thing != nullptr);
        return thing->bounds.center();
    }
    void clickOnLaptop(QPointF inScene) {
        QTest::mouseClick(&stage(), Qt::LeftButton, {}, stage().sceneTransform().map(inScene).toPoint());
        rest();
    }
    void closeDialogs() {
        for (QWidget* window : QApplication::topLevelWidgets())
            if (window != m_window.get() && window != &wall() && window->isVisible()) window->close();
        focus(*m_window);
    }
    /// Returns the size at which the class sees the first text that contains these words.
    double pixelsOf(const QString& words) const {
        const tests::PaintedText text = seen();
        for (const tests::PaintedText::Piece& piece : text.pieces())
            if (piece.text.contains(words)) return piece.pixels;
        return 0;
    }

    /// The run has no title, so its file's name stands in for one. Every private text has the word "secret".
    void openSecretLesson(const QTemporaryDir& folder) {
        QFile file(folder.filePath("secret-exam.lab"));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(QByteArray(kLesson)
                       .replace("Wait a minute.", "A secret note.")
                       .replace("say \"The end.\"", "say \"The end.\"\nnote \"Another secret.\""));
        file.close();
        // With unsaved changes to a saved document, the window asks first.
        QVERIFY(m_window->documents().open(file.fileName()) || QApplication::activeModalWidget());
        rest();
    }
    void actAtRandom(std::mt19937& random, const QTemporaryDir& folder);
    void checkThatNothingPrivateIsSeen(bool wasRevealed);
    void checkThatBothWindowsAgree();

    QStringList m_log;

private slots:
    void init() { makeWindow(); }
    void cleanup() {
        if (QTest::currentTestFailed()) qInfo().noquote() << m_log.join(", ");
        m_log.clear();
        dropWindow();
        QSettings().clear();
    }

    void theLaptopKeepsTheRealWindow() {
        trigger("sandbox.open");
        present();
        QVERIFY(!m_window->isFullScreen() && button("write") && button("present.stop") && !button("present"));
        QCOMPARE(stage().scene().size, QSizeF(picture().size()));
        click("write");
        QVERIFY(seen().contains(caption()) && !seen().contains("Partition"));
        click("present.stop");
        QVERIFY(!part<ClassScreens>().classWindow() && !m_look.projector());
        QCOMPARE(stage().scene().size, QSizeF(stage().size()));
    }

    void theOrderOfKeysMakesNoDifference() {
        toTheQuestion();
        for (const auto& [first, second] : {std::pair(Qt::Key_F5, Qt::Key_F7), std::pair(Qt::Key_F7, Qt::Key_F5)}) {
            present({1024, 768}, first);
            press(second);
            QVERIFY(wall().isVisible() && part<PresenterNotes>().isVisible());
            press(Qt::Key_Escape);
            QVERIFY(!part<ClassScreens>().classWindow() && !part<PresenterNotes>().isVisible());
            focus(*m_window);
        }
    }

    void aClickInEitherWindowCrashesTheServer() {
        trigger("sandbox.open");
        present({1920, 1080});
        QVERIFY(stage().sceneTransform().m11() < 0.7);
        clickOnLaptop(centerOf({HitKind::Power, ServerId{5}}));
        QCOMPARE(view().servers.at(4).life, ServerLife::Down);
        QTest::mouseClick(&picture(), Qt::LeftButton, {}, centerOf({HitKind::Power, ServerId{1}}).toPoint());
        rest();
        QCOMPARE(view().servers.at(0).life, ServerLife::Down);
    }

    void aRingFollowsThePointerAndFades() {
        trigger("sandbox.open");
        present();
        const QPointF server = centerOf({HitKind::Server, ServerId{2}});
        clickOnLaptop(server);
        QVERIFY(QLineF(picture().ring().center().value(), server).length() < 2);
        QVERIFY(fastForwardUntil([this] { return !picture().ring().center(); }));
    }

    void theRingAlsoPointsAtPanels() {
        trigger("sandbox.open");
        present();
        trigger("details");
        const QWidget& panel = shell().frame.sidePanels();
        QTest::mouseMove(m_window->windowHandle(), panel.mapTo(m_window.get(), QPoint(100, 200)));
        auto* mirror = wall().findChild<WidgetMirror*>();
        QCOMPARE(mirror->source(), &panel);
        QCOMPARE(mirror->ring().center(), mirror->sourceTransform().map(QPointF(100, 200)));
    }

    void escapeClosesAMeaningAndLeavesAPanelBeforeItStopsPresenting() {
        trigger("sandbox.open");
        present();
        showMeaning(shell().messages, termsToMarkIn("a quorum").at(0).term);
        rest();
        QVERIFY(seen().contains(message("term")));
        press(Qt::Key_Escape);
        QVERIFY(message("term").isEmpty());
        trigger("show.event");
        press(Qt::Key_Escape);
        QVERIFY(part<ClassScreens>().classWindow());
        press(Qt::Key_Escape);
        QVERIFY(!part<ClassScreens>().classWindow());
    }

    void theClassSeesTheQuestionAndTheLecturerTheAnswer() {
        toTheQuestion();
        present({1024, 768}, Qt::Key_F7);
        const QRect place = picture().geometry();
        for (const Qt::Key key : {Qt::Key_Return, Qt::Key_7, Qt::Key_Escape}) press(key);
        const tests::PaintedText own(*m_window);
        for (const char* words : {"Wait a minute.", "Equal logs, larger id.", "Correct answer", "elapsed"})
            QVERIFY2(own.contains(words) && !seen().contains(words), words);
        QVERIFY(seen().contains("Who leads then?") && seen().contains("The first 7") &&
                seen().contains("<b>Nobody</b>"));
        QVERIFY(pixelsOf("The second") >= 768 / 40.0);
        press(Qt::Key_PageDown);
        QVERIFY(seen().contains("Equal logs, larger id.") && seen().contains("Small ids win."));
        QCOMPARE(picture().geometry(), place);
    }

    void keysWorkWhileTheClassWindowHasTheFocus() {
        toTheQuestion();
        present();
        for (const Qt::Key key : {Qt::Key_2, Qt::Key_PageDown, Qt::Key_Escape}) {
            focus(wall());
            QTest::keyClick(wall().windowHandle(), key);
            rest();
        }
        QVERIFY(poll().isRevealed() && poll().votes(1) == 1);
        QVERIFY(!part<ClassScreens>().classWindow());
    }

    void panelsAreLegible_data() {
        QTest::addColumn<QSize>("projector");
        for (const QSize size : {QSize(1024, 768), QSize(1920, 1080)}) QTest::addRow("%d", size.width()) << size;
    }
    void panelsAreLegible() {
        QFETCH(QSize, projector);
        const double least = projector.height() / 42.0;
        trigger("sandbox.open");
        present(projector);
        trigger("show.console");
        type("create /b typed");
        QVERIFY(!shell().mode.state().isBlank && !poll().question());
        QCOMPARE_GE(pixelsOf("create /b typed"), least);
        press(Qt::Key_Return);
        clickOnLaptop(centerOf({HitKind::Server, ServerId{5}}));
        QCOMPARE_GE(pixelsOf("Created /b"), least);
        QCOMPARE_GE(pixelsOf("Why"), least);
        trigger("help.legend");
        QCOMPARE_GE(pixelsOf("Server states"), least);
        closeDialogs();
        QVERIFY(!seen().contains("Server states"));
    }

    // At a quarter of its width, a picture looks as it does from the back of a room.
    void optionsAndTheDrawerAreLegibleFromTheBack() {
        const QSize projector(1280, 720);
        const double least = projector.width() / 56.0;
        toTheQuestion();
        present(projector);
        QCOMPARE_GE(pixelsOf("The second"), least);
        trigger("sandbox.open");
        trigger("write");
        clickOnLaptop(centerOf({HitKind::Server, ServerId{5}}));
        QTRY_VERIFY(seen().contains("Why is S5 the leader"));
        QCOMPARE_GE(pixelsOf("largest"), least);
    }

    void theStudyGuideShowsItsEntryButNotTheSearch() {
        toTheQuestion();
        present();
        press(Qt::Key_F4);
        type("Why do we need an odd number of servers?");
        QVERIFY(shell().mode.layout().guide && !shell().mode.state().isBlank);
        QVERIFY(!seen().contains("2n+1") && message("class") == "The class still sees the last picture.");
        clickText("Show this entry");
        QVERIFY(seen().contains("2n+1"));
        type(" xyzzy");
        QVERIFY(tests::PaintedText(*m_window).contains("xyzzy") && !seen().contains("xyzzy"));
    }

    void theClassGetsNoInstructionFromTheStudyGuide() {
        toTheQuestion();
        present();
        press(Qt::Key_F4);
        type("Why do we need an odd number of servers?");
        press(Qt::Key_Return, Qt::ShiftModifier);
        QVERIFY(tests::PaintedText(*m_window).contains("Click Next or Play"));
        QVERIFY(seen().contains(caption()) && !seen().contains("Click Next or Play"));
    }

    void theClassKeepsItsPictureWhileTheLecturerIsOnHome() {
        trigger("sandbox.open");
        present();
        trigger("details");
        QVERIFY(fastForwardUntil([this] { return seen().contains("Ensemble"); }));
        const QImage before = wall().grab().toImage();
        action("home").trigger();
        QVERIFY(shell().mode.layout().home);
        QCOMPARE(wall().grab().toImage(), before);
        trigger("lesson.0");
        QVERIFY(wall().grab().toImage() != before && seen().contains(caption()));
    }

    void aBlankScreenLeavesTheLaptopWorking() {
        trigger("sandbox.open");
        present();
        press(Qt::Key_B);
        click("write");
        QImage black(wall().size(), QImage::Format_RGB32);
        black.fill(Qt::black);
        QCOMPARE(wall().grab().toImage().convertToFormat(black.format()), black);
        QCOMPARE(message("class"), "The class sees a blank screen.");
        QVERIFY(m_window->grab().toImage().pixelColor(5, 5) != Qt::black);
        click("present.stop");
        QVERIFY(!shell().mode.state().isBlank && message("class").isEmpty());
    }

    void aComparisonShowsBothBranches() {
        toTheQuestion();
        present({1920, 1080});
        for (const Qt::Key key : {Qt::Key_1, Qt::Key_PageDown, Qt::Key_T}) press(key);
        if (!progress().comparison) trigger("branch.compare");
        const TwinStages& stages = part<TwinStages>();
        for (const StageFrame* frame : {&stages.shown(), &stages.beside()}) {
            QVERIFY(frame->stage().isProjected() && !frame->heading().isEmpty());
            QVERIFY(seen().contains(frame->heading()) && seen().contains(frame->sentence()));
        }
        // The newer branch is the shown one, and stands on the right.
        QVERIFY(stages.shown().x() > stages.beside().x());
        checkThatBothWindowsAgree();
    }

    void bothWindowsAgreeThroughALesson() {
        for (const CourseLesson& lesson : tests::sampleOf(courseLessons(), 10)) {
            m_log = {lesson.path};
            QVERIFY(m_window->documents().open(lesson.path));
            if (!part<ClassScreens>().classWindow()) present();
            while (progress().beat < progress().beats && !QTest::currentTestFailed()) {
                press(Qt::Key_PageDown);
                if (poll().takesVotes())
                    for (const Qt::Key key : {Qt::Key_1, Qt::Key_2, Qt::Key_2}) press(key);
                checkThatBothWindowsAgree();
                QVERIFY2(seen().contains(caption()), qPrintable(caption()));
            }
        }
    }

    void theChoiceIsRemembered() {
        trigger("present.inWindow");
        dropWindow();
        makeWindow();
        toTheQuestion();
        emit shell().restoringSettings();
        press(Qt::Key_F5);
        QVERIFY(part<ClassScreens>().classWindow());
    }

    void theProjectorFlagFillsTheMainWindowOnce() {
        toTheQuestion();
        part<ClassScreens>().choose({ScreenChoice::Kind::Window});
        part<ClassScreens>().presentHere();
        QVERIFY(m_window->isFullScreen() && !part<ClassScreens>().classWindow());
        for (int i = 0; i < 2; ++i) trigger("present");
        QVERIFY(!m_window->isFullScreen() && part<ClassScreens>().classWindow());
    }

    void nothingPrivateReachesTheClass_data() {
        QTest::addColumn<int>("seed");
        for (const std::uint64_t seed : tests::seedsToTry(2, 60)) QTest::addRow("ZAB_SEED=%d", int(seed)) << int(seed);
    }
    void nothingPrivateReachesTheClass() {
        QFETCH(int, seed);
        std::mt19937 random(seed);
        const QTemporaryDir folder;
        openSecretLesson(folder);
        present(seed % 2 == 0 ? QSize(1024, 768) : QSize(1920, 1080), Qt::Key_F7);
        press(Qt::Key_Space);
        QVERIFY(tests::PaintedText(*m_window).contains("A secret note."));
        bool wasRevealed = false;
        for (int step = 0; step < 45 && !QTest::currentTestFailed(); ++step) {
            actAtRandom(random, folder);
            wasRevealed =
                wasRevealed || poll().isRevealed() || caption().contains("Equal logs") || caption() == "The end.";
            checkThatNothingPrivateIsSeen(wasRevealed);
            closeDialogs();
            checkThatBothWindowsAgree();
        }
    }
};

void TestClassWindow::actAtRandom(std::mt19937& random, const QTemporaryDir& folder) {
    // These end the presentation, start work in the background, or open a socket.
    static const QRegularExpression avoided(
        "^(present|quit|phones|gateway|attach|run\\.play|traffic|language|lesson\\.\\d|blank|help\\.(manual|reference))");
    static const QRegularExpression common(
        "^(show\\.|branch|compare|question|run\\.(next|back)$|file\\.|bookmark|mark)");
    const auto below = [&random](std::size_t count) { return random() % count; };
    const std::size_t kind = below(12);
    m_log << QString::number(kind);
    if (kind == 0) return openSecretLesson(folder);
    if (kind == 1) m_window->documents().save(folder.filePath(below(2) == 0 ? "secret.lab" : "no/secret.lab"));
    if (kind == 2) m_window->documents().open(folder.filePath("missing-secret.lab"));
    if (kind == 3 && !stage().scene().things.empty()) {
        const std::vector<ShapeGroup>& things = stage().scene().things;
        clickOnLaptop(things.at(below(things.size())).bounds.center());
    }
    if (kind > 3) {
        std::vector<std::string> ids;
        for (const ActionSpec& spec : shell().actions.specs()) {
            const QString id = QString::fromStdString(spec.id);
            if (action(spec.id).isEnabled() && !id.contains(avoided) && (kind == 4 || id.contains(common)))
                ids.push_back(spec.id);
        }
        const std::string id = ids.at(below(ids.size()));
        m_log.last() = QString::fromStdString(id);
        action(id).trigger();
    }
    m_window->client().pause();
    rest();
    // A dialog that asks for a note gets a secret one.
    auto* dialog = qobject_cast<QDialog*>(QApplication::activeModalWidget());
    if (!dialog || dialog->inherits("QFileDialog")) return;
    const QList<QLineEdit*> fields = dialog->findChildren<QLineEdit*>();
    if (auto* input = qobject_cast<QInputDialog*>(dialog); input && m_log.last().contains("mark"))
        input->setTextValue("secret");
    else if (m_log.last().startsWith("branch") && fields.size() == 2) fields.last()->setText("secret");
    else return;
    dialog->accept();
    rest();
}

void TestClassWindow::checkThatNothingPrivateIsSeen(bool wasRevealed) {
    QString text = seen().joined() + wall().windowTitle();
    const TwinStages& stages = part<TwinStages>();
    for (const StageFrame* frame : {&stages.shown(), &stages.beside()})
        for (const ShapeGroup& thing : frame->stage().scene().things)
            for (const Shape& shape : thing.shapes) text += shape.text;
    QVERIFY2(!text.contains("secret", Qt::CaseInsensitive), qPrintable(text));
    QVERIFY2(wasRevealed || !text.contains("Equallogs"), qPrintable(text));
    for (const OptionTile* option : wall().findChildren<OptionTile*>())
        QVERIFY(!option->isVisible() || poll().isRevealed() || option->face().verdict == OptionTile::Face::Mark::None);
}

void TestClassWindow::checkThatBothWindowsAgree() {
    if (shell().mode.layout().home || shell().mode.layout().holdsClassPicture) return;
    QCOMPARE(tests::optionsOn(wall()), tests::optionsOn(*m_window));
    for (QLabel* label : tests::inReadingOrder<QLabel>(wall(), "caption")) {
        // The lecturer's caption may go on with advice, or give way to a prompt. A long one is cut on the wall.
        const QString due = part<CaptionBar>().forClass().caption;
        QVERIFY2(tests::PaintedText(*label).contains(due) || label->toolTip() == due, qPrintable(due));
    }

    const TwinStages& stages = part<TwinStages>();
    std::vector<const StageFrame*> frames{&stages.shown()};
    if (progress().comparison) frames.push_back(&stages.beside());
    std::ranges::sort(frames, {}, &QWidget::x);
    QCOMPARE(tests::inReadingOrder<ClassPicture>(wall()).size(), frames.size());
    if (!progress().comparison) return;
    const std::vector<QLabel*> headings = tests::inReadingOrder<QLabel>(wall(), "classHeading"),
                               sentences = tests::inReadingOrder<QLabel>(wall(), "branchCaption");
    for (std::size_t side = 0; side < frames.size(); ++side) {
        QCOMPARE(headings.at(side)->text(), frames[side]->heading());
        QVERIFY(tests::PaintedText(*sentences.at(side)).contains(frames[side]->sentence().left(20)));
    }
}

QTEST_MAIN(TestClassWindow)
#include "tst_class_window.moc"

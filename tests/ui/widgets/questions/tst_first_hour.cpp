// SPDX-License-Identifier: GPL-3.0-or-later
// A newcomer's first hour in the real window: what is on each screen, and how the student gets from one to the next.
#include "tests/ui/views/legibility.h"
#include "tests/ui/widgets/questions/question_window.h"
#include "tests/ui/widgets/questions/term_order.h"
#include "ui/features/course/study_record.h"
#include "ui/widgets/files/document_actions.h"
#include "ui/widgets/playback/caption_label.h"

#include <QAbstractSlider>
#include <QComboBox>
#include <QSettings>
#include <QTabBar>
#include <QTemporaryDir>

using namespace zab;
using tests::Screen;

class TestFirstHour : public QuestionWindow {
    Q_OBJECT

    const WindowState& state() const { return shell().mode.state(); }
    QString lesson() const { return m_window->documents().name(); }
    CaptionLabel& captionLabel() const { return *m_window->findChild<CaptionLabel*>(); }

    QStringList pictureTexts() const {
        QStringList texts;
        for (const Shape* shape : tests::shapesOf(stage().scene()))
            if (shape->kind == ShapeKind::Label && !shape->text.isEmpty()) texts << shape->text;
        return texts;
    }
    /// Menus, options, terms and power buttons do not count.
    QStringList controls() const {
        QStringList names;
        for (QWidget* widget : m_window->findChildren<QWidget*>()) {
            if (!widget->isVisible() || qobject_cast<OptionTile*>(widget)) continue;
            if (qobject_cast<QAbstractButton*>(widget) || qobject_cast<QAbstractSlider*>(widget) ||
                qobject_cast<QComboBox*>(widget) || qobject_cast<QTabBar*>(widget))
                names << widget->objectName() + widget->accessibleName();
        }
        for (const ShapeGroup& thing : stage().scene().things) {
            const bool isButton = isAmong(thing.target.kind, HitKind::ElectionStage, HitKind::StepBy, HitKind::Menu,
                                          HitKind::AllPower, HitKind::Moment, HitKind::Scroll, HitKind::Scissors,
                                          HitKind::Toggle, HitKind::ViewLink, HitKind::Button);
            if (isButton) names << thing.name;
        }
        return names;
    }
    static bool isAmong(HitKind kind, auto... kinds) { return ((kind == kinds) || ...); }

    Screen screen(QStringList motion) const {
        Screen seen{QStringLiteral("%1, caption %2").arg(lesson()).arg(progress().beat),
                    caption(),
                    {},
                    pictureTexts(),
                    std::move(motion),
                    controls()};
        for (const OptionTile* option : m_window->findChildren<OptionTile*>())
            if (option->isVisible()) seen.options << option->face().text << option->face().belief;
        return seen;
    }
    /// Presses the key, and returns what the pictures say while the caption stays.
    QStringList watchMotion(Qt::Key key) {
        const int before = progress().beat;
        const QString lessonBefore = lesson();
        QSet<QString> texts;
        QTest::keyClick(m_window->windowHandle(), key);
        const bool hasEnded = fastForwardUntil([&] {
            if (progress().beat == before && lesson() == lessonBefore)
                for (const QString& text : pictureTexts()) texts << text;
            return !m_window->feed().waits() && !progress().playing;
        });
        if (hasEnded) rest();
        return texts.values();
    }
    Qt::Key keyToGoOn() const {
        const bool mustAnswer = poll().takesVotes() && action("study").isChecked() && !state().presents;
        return mustAnswer ? static_cast<Qt::Key>(Qt::Key_1 + poll().question()->right) : Qt::Key_Right;
    }
    /// Goes to the end of the path with the keyboard alone, and looks at each caption.
    QList<Screen> walk(const std::function<void()>& look = [] {}) {
        constexpr int kMostPresses = 2000;
        QList<Screen> screens;
        QStringList motion;
        for (int presses = 0; !state().isPathEnd && presses < kMostPresses; ++presses) {
            if (Screen seen = screen(motion); screens.isEmpty() || screens.back().where != seen.where) {
                screens << std::move(seen);
                look();
            }
            motion = watchMotion(keyToGoOn());
        }
        return screens;
    }
    void goTo(const QString& words) {
        for (int presses = 0; presses < 200 && !caption().contains(words); ++presses) press(keyToGoOn());
        QVERIFY2(caption().contains(words), qPrintable(words));
    }
    static qsizetype medianWords(const QList<Screen>& screens, const std::function<QString(const Screen&)>& textOf) {
        static const QRegularExpression word(QStringLiteral(R"(\S*\w\S*)"));
        std::vector<qsizetype> counts;
        for (const Screen& each : screens) {
            qsizetype count = 0;
            for (auto matches = word.globalMatch(textOf(each)); matches.hasNext(); matches.next()) ++count;
            counts.push_back(count);
        }
        std::ranges::sort(counts);
        return counts.at(counts.size() / 2);
    }
    static void expectNone(const QStringList& faults) {
        for (const QString& fault : faults) qWarning("%s", qPrintable(fault));
        QCOMPARE(faults.size(), 0);
    }
    void beginPath(const QSize& size = {1366, 768}) {
        WindowFixture::makeWindow(size);
        emit shell().restoringSettings();
        trigger("home");
        click("path");
        QCOMPARE(lesson(), "story-purpose.lab");
    }

    QTemporaryDir m_settings;

private slots:
    void initTestCase() {
        QSettings::setDefaultFormat(QSettings::IniFormat);
        QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, m_settings.path());
    }
    void init() { QSettings().clear(); }
    void cleanup() { dropWindow(); }

    void noTermComesBeforeItsIntroduction() {
        beginPath();
        const QList<Screen> english = walk();
        QVERIFY(state().isPathEnd);
        const tests::Introduced introduced = tests::introducedOn(english);
        QCOMPARE(introduced.keys(), tests::introductions().keys());
        expectNone(tests::faultsOfOrder(english, introduced));

        const Screen& busiest = *std::ranges::max_element(english, {}, [](auto& s) { return s.controls.size(); });
        const qsizetype picture = medianWords(english, [](const Screen& s) { return s.picture.join(' '); });
        const qsizetype sentence = medianWords(english, [](const Screen& s) { return s.caption; });
        qInfo("%lld screens; at most %lld controls; median picture %lld words; median caption %lld words",
              qlonglong{english.size()}, qlonglong{busiest.controls.size()}, qlonglong{picture}, qlonglong{sentence});
        QVERIFY2(busiest.controls.size() <= 12, qPrintable(busiest.where + ": " + busiest.controls.join(", ")));
        QVERIFY(picture <= 50);
        QVERIFY(sentence <= 16);

        m_look.setLanguage("zh_CN");
        clickText(QCoreApplication::translate("zab::PathEndPage", "Start again"));
        const QList<Screen> chinese = walk();
        QCOMPARE(chinese.size(), english.size());
        expectNone(tests::faultsOfOrder(chinese, introduced));
    }

    void theSameJudgeFailsTheTour() {
        makeWindow();
        QVERIFY(m_window->documents().open(courseTour().path));
        rest();
        const QList<Screen> first{screen({})};
        const QString faults = tests::faultsOfOrder(first, tests::introducedOn(first)).join('\n');
        for (const char* term : {"'zxid'", "'epoch'", "'leader'"}) QVERIFY2(faults.contains(term), term);
        QVERIFY(first.front().controls.size() > 12);
    }

    void everyPictureIsLegibleAndNothingMovesIt_data() {
        QTest::addColumn<QSize>("size");
        QTest::addColumn<QString>("language");
        QTest::addColumn<bool>("presents");
        QTest::newRow("laptop") << QSize(1366, 768) << "en" << false;
        QTest::newRow("phone") << QSize(390, 780) << "en" << false;
        QTest::newRow("Chinese phone") << QSize(390, 780) << "zh_CN" << false;
        QTest::newRow("Present") << QSize(1366, 768) << "en" << true;
        QTest::newRow("Chinese Present") << QSize(1920, 1080) << "zh_CN" << true;
    }
    void everyPictureIsLegibleAndNothingMovesIt() {
        const QFETCH(QSize, size);
        const QFETCH(QString, language);
        const QFETCH(bool, presents);
        m_look.setLanguage(language);
        beginPath(size);
        playAtFullSpeed();
        if (presents) {
            trigger("present");
            m_window->showNormal();  // The test's screen is smaller than a projector's.
            m_window->resize(size);
            rest();
        }
        const QPoint corner = stage().mapTo(m_window.get(), QPoint());
        QStringList faults;
        walk([&] {
            const QString where = QStringLiteral("%1, caption %2: ").arg(lesson()).arg(progress().beat);
            for (const QString& fault : tests::faultsOf(stage().scene(), m_look.theme())) faults << where + fault;
            if (stage().mapTo(m_window.get(), QPoint()) != corner) faults << where + "the picture has moved";
        });
        QVERIFY(state().isPathEnd);
        expectNone(faults);
    }

    void aClickOnWhatGlowsIsNext() {
        beginPath();
        goTo("Turn S1 off");
        QVERIFY(stage().options().invited);
        clickPower(1);
        QVERIFY(caption().contains("one server is not enough"));
        QCOMPARE(progress().branch.id, BranchInfo::kLesson);
        QVERIFY(state().isOnPath && !stage().options().invited);
    }

    void anyOtherCrashStartsABranchThatShowsEverything() {
        beginPath();
        goTo("Now each server has a row");
        QVERIFY(!stage().options().details.isEverything());
        clickPower(2);
        QVERIFY(progress().branch.id != BranchInfo::kLesson);
        QVERIFY(stage().options().details.isEverything() && !shell().mode.layout().isQuiet);
        shell().messages.takeOffer("path", 0);
        rest();
        QVERIFY(shell().mode.layout().isQuiet && message("path").isEmpty());
        QVERIFY(caption().startsWith("Now each server has a row"));
    }

    void aMoveInAChallengeHasNotLeftThePath() {
        beginPath();
        trigger("challenge.continue");
        clickPower(3);
        QCOMPARE(progress().branch.parent, BranchInfo::kLesson);
        QCOMPARE(message("path"), QString());
    }

    void aCaptionComesWithItsMotionButAnAnswerAfterIt() {
        beginPath();
        const auto captionWhilePlaying = [this](Qt::Key key) {
            run().setPacing({Pacing::Mode::VirtualTime, 0.000001});
            QTest::keyClick(m_window->windowHandle(), key);
            const bool plays = QTest::qWaitFor([this] { return progress().playing; }, tests::kHangMs);
            tests::finishDeferredWork(*m_window);
            QString during = plays ? caption() : QString();
            run().setPacing({.unlimited = true});
            rest();
            return during;
        };
        goTo("are its clients");
        QVERIFY(captionWhilePlaying(Qt::Key_Right).startsWith("C1 claims the job"));
        press(Qt::Key_Right);
        press(Qt::Key_2);
        QCOMPARE(tile(2).face().verdict, OptionTile::Face::Mark::Wrong);
        QVERIFY(captionWhilePlaying(Qt::Key_1).endsWith("What will happen?"));
    }

    void showEverythingIsRemembered() {
        beginPath();
        const qsizetype few = controls().size();
        click("view.everything");
        QVERIFY(stage().options().details.isEverything() && controls().size() > few);
        dropWindow();
        beginPath();
        QVERIFY(stage().options().details.isEverything());
    }

    void thePlaceIsKeptInTheSettingsAndInAProgressFile() {
        beginPath();
        goTo("That many is a quorum");
        const QString sentence = caption();
        const QByteArray file = StudyRecord::toFile();
        for (const bool isFromFile : {false, true}) {
            dropWindow();
            if (isFromFile) {
                QSettings().clear();
                QCOMPARE(StudyRecord::addFile(file), QString());
            }
            makeWindow();
            trigger("home");
            click("path");
            QCOMPARE(caption(), sentence);
            QVERIFY(state().isOnPath);
        }
    }

    void aRecoveredLessonIsStillOnThePath() {
        for (const int number : {6, 5}) {
            dropWindow();
            StudyRecord::notePlace({2, 1});
            const QTemporaryDir folder;
            QFile lesson(courseLessons().at(number - 1).path), journal(folder.filePath("left.lab"));
            QVERIFY(lesson.open(QIODevice::ReadOnly) && journal.open(QIODevice::WriteOnly));
            journal.write("# \nversion 3\nfuture 1\n bookmark 0s after 0\n" + lesson.readAll() + "end\n");
            journal.close();
            makeWindow();
            trigger("home");
            part<DocumentActions>().keepJournal(folder.path());
            rest();
            clickText("Recover");
            QCOMPARE(state().isOnPath, number == 5);
            QCOMPARE(action("study").isChecked(), number == 5);
        }
        press(Qt::Key_PageDown), press(Qt::Key_PageDown);
        QCOMPARE(StudyRecord::place().value_or(StudyRecord::Place()).caption, 2);
    }

    void thePathStudiesAloneUnlessTheUserHasTurnedThatOff() {
        beginPath();
        QVERIFY(action("study").isChecked());
        trigger("study");
        dropWindow();
        beginPath();
        QVERIFY(!action("study").isChecked());
    }

    void aTermSaysWhatItMeansToThePointerAndToTheKeyboard() {
        beginPath();
        goTo("is a znode");
        const QString meaning = termNamed("znode")->definition();
        const QRect before = stage().geometry();
        const QPoint word = captionLabel().placeOf(captionLabel().terms().front()).center().toPoint();
        QTest::mouseClick(&captionLabel(), Qt::LeftButton, {}, word);
        rest();
        QCOMPARE(message("term"), meaning);
        QCOMPARE(stage().geometry(), before);
        press(Qt::Key_Left);
        QCOMPARE(message("term"), QString());

        goTo("is a znode");
        for (int presses = 0; presses < 20 && !captionLabel().hasFocus(); ++presses) press(Qt::Key_Tab);
        QCOMPARE(message("term"), meaning);
    }
};

QTEST_MAIN(TestFirstHour)
#include "tst_first_hour.moc"

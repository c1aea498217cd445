// SPDX-License-Identifier: GPL-3.0-or-later
// The frame's promises, in the real window at 1366x768: a large view that keeps its size, few controls, and messages
// that are seen in every mode.
#include "tests/sample.h"
#include "tests/ui/widgets/window_fixture.h"
#include "ui/widgets/playback/scrubber.h"

#include <QAbstractScrollArea>
#include <QDir>
#include <QLabel>
#include <QMenu>
#include <QMenuBar>
#include <QShortcut>

using namespace zab;

namespace {

constexpr QSize kDesignSize(1366, 768);

/// The window-wide keys of the window with docks. Lecturers know them by heart.
constexpr const char* kEarlierKeys =
    "Space Right PgDown Left PgUp Alt+1 Alt+2 Alt+3 Alt+4 Alt+5 Alt+6 Alt+7 Home + - L Shift+L 1 2 3 4 Y T V A H F7 Q "
    "Ctrl+Shift+N F4 F2 F3 F5 B . Ctrl+0 Ctrl+1 Ctrl+2 Ctrl+3 Ctrl+4 Ctrl+5 Ctrl+6 Ctrl+7 Ctrl+8 Ctrl+9 Ctrl+PgDown "
    "Ctrl+PgUp Ctrl+N Ctrl+F Ctrl+O Ctrl+S Ctrl+E Ctrl+C Ctrl+V M Shift+M J Shift+J C W R Ctrl+Return Ctrl+Enter "
    "Ctrl+K Ctrl+R Ctrl+L Ctrl+P Ctrl+H Ctrl+Shift+P Ctrl+D Ctrl+G Ctrl+Shift+F Ctrl+J Ctrl++ Ctrl+- Alt+T Alt+W Alt+E "
    "Alt+P Alt+C Alt+O Alt+I Alt+B Alt+M Alt+K K D N X Shift+Right Shift+Left Shift+D Shift+A Shift+B F6 Shift+F6 F1";

bool countsAsControl(const QWidget& widget) {
    if (widget.parent()->inherits("QTabBar")) return false;  // its scroll buttons
    const auto kinds = {"QAbstractButton", "QTabBar", "QAbstractSlider", "QComboBox", "QLineEdit", "QProgressBar"};
    return std::ranges::any_of(kinds, [&widget](const char* kind) { return widget.inherits(kind); });
}

/// Returns the entries at all levels, as they are when the menu opens.
QStringList pathsIn(QMenu& menu, const QString& above) {
    emit menu.aboutToShow();
    QStringList paths;
    for (const QAction* entry : menu.actions()) {
        if (entry->isSeparator()) continue;
        const QString path = above + " › " + entry->text();
        paths << path;
        if (entry->menu()) paths << pathsIn(*entry->menu(), path);
    }
    return paths;
}

}  // namespace

class TestFrame : public WindowFixture {
    Q_OBJECT

    QStringList pathsOfMenuBar() const {
        QStringList paths;
        for (const QAction* title : m_window->menuBar()->actions())
            paths << pathsIn(*title->menu(), title->text().remove('&'));
        return paths;
    }

private slots:
    void init() { makeWindow(kDesignSize); }
    void cleanup() { dropWindow(); }

    void theViewOwnsTheWindow_data() { addPlaces({"lesson", "question", "sandbox", "branch"}); }
    void theViewOwnsTheWindow() {
        QFETCH(QString, place);
        goTo(place);
        QCOMPARE(m_window->size(), kDesignSize);
        const QSize area = viewArea().size();
        const int percent = 100 * area.width() * area.height() / (kDesignSize.width() * kDesignSize.height());
        QVERIFY2(percent >= 65, qPrintable(QString::number(percent)));
        QVERIFY(viewArea().isVisible() && stage().isVisible());
    }

    void aPhoneHasRoomForTheLabelsOfTheStrip() {
        goTo("sandbox");
        m_window->resize(390, 780);
        rest();
        int shown = 0;
        for (const auto* one : m_window->findChild<QWidget*>("actionStrip")->findChildren<QAbstractButton*>()) {
            if (!one->isVisible()) continue;
            QVERIFY2(one->width() > one->fontMetrics().horizontalAdvance(one->text()), qPrintable(one->text()));
            ++shown;
        }
        QVERIFY(shown >= 7);
    }

    void fewControlsSurroundTheView_data() { theViewOwnsTheWindow_data(); }
    void fewControlsSurroundTheView() {
        QFETCH(QString, place);
        goTo(place);
        QStringList controls;
        for (const QAction* menu : m_window->menuBar()->actions()) controls << menu->text();
        for (const QWidget* widget : m_window->findChildren<QWidget*>())
            if (widget->isVisible() && countsAsControl(*widget) && !viewArea().isAncestorOf(widget))
                controls << widget->metaObject()->className() + (':' + widget->objectName());
        QVERIFY2(controls.size() > 10 && controls.size() <= 31, qPrintable(controls.join(' ')));
    }

    void theViewKeepsItsSizeThroughALesson_data() {
        QTest::addColumn<int>("lesson");
        QTest::addColumn<bool>("presents");
        for (const int lesson : tests::sampleOf(std::array{16, 0, 2, 10, 18}, 5)) {
            QTest::addRow("lesson %d", lesson) << lesson << false;
            QTest::addRow("lesson %d, presenting", lesson) << lesson << true;
        }
    }
    void theViewKeepsItsSizeThroughALesson() {
        QFETCH(int, lesson);
        QFETCH(bool, presents);
        playAtFullSpeed();
        trigger("lesson." + std::to_string(lesson));
        if (presents) present();
        trigger("step.size6");  // by captions
        const QRect place = placeOf(viewArea());
        QVERIFY(progress().beats > 3);
        for (int presses = 0; progress().beat < progress().beats; ++presses) {
            QVERIFY(presses < 100);
            trigger("run.next");
            QVERIFY2(placeOf(viewArea()) == place, qPrintable(caption()));
        }
        QCOMPARE(m_window->size(), kDesignSize);
    }

    void thereAreSixShortMenusWithTwoLevels() {
        goTo("branch");
        QCOMPARE(m_window->menuBar()->actions().size(), 6);
        const QStringList paths = pathsOfMenuBar();
        QVERIFY2(paths.size() <= 120, qPrintable(QString::number(paths.size())));
        QMap<QString, int> entries;
        for (const QString& path : paths) {
            QVERIFY2(path.count(" › ") <= 2, qPrintable(path));
            QVERIFY2(++entries[path.section(" › ", 0, -2)] <= 15, qPrintable(path));
        }
    }

    void theManualAndSearchNameOnlyPathsThatTheMenusHave() {
        goTo("sandbox");
        QStringList named;
        for (const Actions::Command& command : shell().actions.commands()) named << command.path;
        const QRegularExpression italicPath(R"(\*(\w+ › [^*]+)\*)");
        QFileInfoList pages = QDir(ZAB_SOURCE_DIR "/docs").entryInfoList({"*.md"});
        pages << QFileInfo(ZAB_SOURCE_DIR "/README.md");
        for (const QFileInfo& page : pages) {
            QFile file(page.filePath());
            QVERIFY(file.open(QIODevice::ReadOnly));
            for (const auto& match : italicPath.globalMatch(QString::fromUtf8(file.readAll()).simplified()))
                named << match.captured(1);
        }
        named.removeAll("File › Copy link");  // Only the browser has it.
        named = named.filter(QRegularExpression("^(File|View|Simulate|Lessons|Tools|Help) › "));
        QVERIFY(named.size() > 100);
        for (const QString& path : pathsOfMenuBar()) named.removeAll(path);
        QCOMPARE(named.join('\n'), QString());
    }

    void aTurnedPhoneClosesItsMenuAndKeepsASlider() {
        goTo("sandbox");
        m_window->resize(375, 667);
        rest();
        QMenu& menu = shell().actions.menu("simulate");
        menu.popup(m_window->mapToGlobal(QPoint(10, 10)));
        m_window->resize(667, 375);
        rest();
        QVERIFY(!menu.isVisible());
        QVERIFY(part<Scrubber>().isVisible() && part<Scrubber>().width() > 1.5 * part<Scrubber>().height());
    }

    void noKeyIsBoundTwice() {
        for (const char* language : {"en", "zh_CN"}) {
            m_look.setLanguage(language);
            const QList<QKeySequence> keys = boundKeys();
            for (const QKeySequence& key : keys) QVERIFY2(keys.count(key) == 1, qPrintable(key.toString()));
        }
    }

    void theListOfKeysHasEachKeyOnce() {
        const std::vector<Actions::KeyHelp> rows = shell().actions.keyHelp();
        QCOMPARE(std::ranges::count(rows, "Ctrl+N", &Actions::KeyHelp::keys), 1);
    }

    void everyEarlierKeyIsStillBound() {
        QList<QKeySequence> keys;
        for (const QAction* action : m_window->actions()) keys << action->shortcuts();
        QStringList lost = QString(kEarlierKeys).split(' ');
        lost.removeIf([&keys](const QString& key) { return keys.contains(QKeySequence(key)); });
        QCOMPARE(lost.join(' '), QString());
    }

    void aMessageOfEveryLevelIsSeen_data() { addPlaces({"home", "lesson", "presenting"}); }
    void aMessageOfEveryLevelIsSeen() {
        QFETCH(QString, place);
        goTo(place);
        const QRect before = placeOf(viewArea());
        using Level = UserMessage::Level;
        QStringList texts;
        for (const Level level : {Level::Hint, Level::Done, Level::Problem, Level::Fatal}) {
            texts << QStringLiteral("A message of level %1").arg(static_cast<int>(level));
            shell().messages.post({texts.last().toStdString(), texts.last(), level});
            rest();
            for (const QString& text : texts) QVERIFY2(isSeen(text), qPrintable(text));
        }
        QCOMPARE(placeOf(viewArea()), before);
    }

    void anInternalErrorIsSeenWhilePresenting() {
        goTo("presenting");
        Batch batch;
        batch.run = m_window->client().run();
        batch.trace = m_window->feed().trace();
        batch.first = batch.trace.size();
        batch.progress = progress();
        batch.progress.broken = true;
        batch.notices = {{Notice::Kind::BrokenPromise, std::string("a log has a hole")}};
        QVERIFY(m_window->feed().receive(batch, batch.run));
        rest();
        QVERIFY2(message("engine").contains("a log has a hole"), qPrintable(message("engine")));
        QVERIFY(isSeen(message("engine")));
        QVERIFY(shell().mode.state().presents);
    }

    void theMouseLeadsBackToTheLessonWhilePresenting() {
        goTo("branch");
        present();
        const auto* bar = m_window->findChild<QWidget*>("presentingControls");
        QVERIFY(!placeOf(*bar).intersects(placeOf(*button("fault.partition"))));
        click("branch.back", bar);
        QCOMPARE(progress().branch.id, BranchInfo::kLesson);
    }

    void listsGetTheirTextSizeBackAfterPresenting() {
        goTo("branch");
        trigger("show.future");
        const QWidget& list = *shell().frame.panel("future")->widget->findChild<QAbstractScrollArea*>()->viewport();
        const int pixels = QFontInfo(list.font()).pixelSize();
        present();
        QVERIFY(QFontInfo(list.font()).pixelSize() > pixels);
        trigger("present");
        QCOMPARE(QFontInfo(list.font()).pixelSize(), pixels);
    }

    void theMouseLeadsOutOfPresenting() {
        goTo("presenting");
        const auto* bar = m_window->findChild<QWidget*>("presentingControls");
        const QAbstractButton& exit = *button("present", bar);
        QCOMPARE(exit.text(), "Exit");
        QTest::mouseClick(m_window->windowHandle(), Qt::LeftButton, {}, placeOf(exit).center());
        rest();
        QVERIFY(!shell().mode.state().presents && !m_look.projector());
        QVERIFY(m_window->menuBar()->isVisible() && !bar->isVisible());
    }

    void whilePresentingTheControlsCoverNothing_data() { addSizes(); }
    void whilePresentingTheControlsCoverNothing() {
        QFETCH(QSize, size);
        goTo("branch");
        present(size);
        const QRect next = placeOf(*button("run.next"));
        shell().show("details");
        rest();
        QCOMPARE(placeOf(*button("run.next")), next);
        for (const char* id : {"run.back", "run.play", "speed", "view.auto", "view.split", "undo", "write", "present"})
            QVERIFY2(button(id) && !placeOf(*button(id)).intersects(placeOf(viewArea())), id);
        QCOMPARE(crampedControls(), QString());
        const QWidget& whatIf = *part<CaptionBar>().findChild<QWidget*>("captionHeading");
        QVERIFY(whatIf.isVisible());
        QVERIFY(part<CaptionBar>().height() - whatIf.height() - 2 <= size.height() / 8);
    }

    void onASmallProjectorTheControlsFold() {
        constexpr QSize kEnlargedProjector(683, 512);  // This is 1024x768 at 150%.
        goTo("question");
        present(kEnlargedProjector);
        QCOMPARE(crampedControls(), QString());
        QVERIFY(placeOf(*button("present")).top() > placeOf(*button("run.next")).bottom());
        QCOMPARE(button("present")->font().pixelSize(), button("run.next")->font().pixelSize());
        m_window->resize(kDesignSize);
        rest();
        QCOMPARE(placeOf(*button("present")).top(), placeOf(*button("run.next")).top());
        QCOMPARE(crampedControls(), QString());
    }

    void whilePresentingTheMouseChoosesAndSplitsViews() {
        goTo("sandbox");
        const auto choose = [this](const char* name, int entry) {
            QTimer poll;  // the menu of a button runs an event loop of its own
            connect(&poll, &QTimer::timeout, this, [entry] {
                if (auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget()))
                    clickInMenu(*menu, menu->actions().at(entry));
            });
            poll.start();
            click(name);
        };
        present({1024, 768});
        choose("viewList", 3);  // Auto-switch and a separator come first.
        QVERIFY(shell().isShown("election"));
        m_window->resize(1920, 1080);
        rest();
        choose("view.split", 2);
        QCOMPARE(stage().kinds().size(), 4U);
    }

    void theTopBarFits_data() { addSizes(); }
    void theTopBarFits() {
        QFETCH(QSize, size);
        m_window->resize(size);
        goTo("sandbox");
        QVERIFY(!button("viewList"));
        QVERIFY(shell().documents.open(QStringLiteral(ZAB_SOURCE_DIR "/tests/incidents/cold-start")));
        QTRY_VERIFY_WITH_TIMEOUT(shell().showsReal(), tests::kHangMs);
        const auto* title = m_window->findChild<QWidget*>("topBar")->findChild<QLabel*>("title");
        QCOMPARE(title->text(), "Incident: cold-start");
        m_look.setLanguage("zh_CN");
        rest();
        QVERIFY(title->text().endsWith("cold-start") && !title->text().contains("Incident"));
        trigger("real.leave");
        trigger("view.everything");
        goTo("branch");
        for (const char* language : {"zh_CN", "en"}) {
            m_look.setLanguage(language);
            rest();
            QVERIFY(button("incident.back"));
            QCOMPARE(crampedControls(), QString());
        }
        QCOMPARE(button("viewList") != nullptr, size.width() <= kDesignSize.width());
    }

    void aLongMessageMovesTheViewDown() {
        goTo("sandbox");
        const QRect before = placeOf(stage());
        shell().messages.post({.owner = "long", .text = QString("word ").repeated(80), .takesRoom = true});
        rest();
        QVERIFY(isSeen(message("long")));
        QVERIFY(!placeOf(*m_window->findChild<QWidget*>("message")).intersects(placeOf(stage())));
        shell().messages.close("long");
        rest();
        QCOMPARE(placeOf(stage()), before);
    }

    void aRunWithoutCaptionsIsNotCalledALesson() {
        shell().documents.open(std::get<Script>(parseScript("servers 3\nstart all\nrun 1s\n", "zoo.cfg")));
        m_window->client().playScript();
        rest();
        clickPower(1);
        QCOMPARE(button("branch.back")->text(), "Back to the original");
    }

    void theScrubberSeeksInALesson() {
        constexpr const char* kLesson =
            "servers 3\nsay \"One\"\nstart all\nrun 1s\nsay \"Two\"\ncrash S3\nrun 1s\nsay \"Three\"\n";
        shell().documents.open(std::get<Script>(parseScript(kLesson, "three.lab")));
        rest();
        clickScrubber(1);
        QCOMPARE(caption(), "Three");
        QCOMPARE(view().leader, ServerId{2});
        clickScrubber(0.3);
        QCOMPARE(caption(), "One");
        QVERIFY(!view().leader);
        clickScrubber(0.7);
        QCOMPARE(caption(), "Two");
        QCOMPARE(view().leader, ServerId{3});
        QCOMPARE(part<Scrubber>().value(), 2 * Scrubber::kPerStop);
        QCOMPARE(progress().branches.size(), std::size_t{1});
    }

    void theScrubberIsDraggedPastQuestions() {
        goTo("lesson");
        auto& scrubber = part<Scrubber>();
        const QRect place = placeOf(scrubber);
        const int last = progress().beats;
        const auto pointOf = [&](int beat) {
            return QPoint(place.left() + (place.width() - 1) * beat / last, place.center().y());
        };
        QTest::mousePress(m_window->windowHandle(), Qt::LeftButton, {}, pointOf(progress().beat));
        for (int beat = progress().beat + 1; beat <= last; ++beat) {
            QTest::mouseMove(m_window->windowHandle(), pointOf(beat));
            rest();
        }
        QTest::mouseRelease(m_window->windowHandle(), Qt::LeftButton, {}, pointOf(last));
        rest();
        QCOMPARE(progress().beat, last);
        QVERIFY(!scrubber.isSliderDown());
    }

    void theScrubberSeeksInTheSandbox() {
        goTo("sandbox");
        const SimTime crash = view().now;
        clickPower(5);
        for (int i = 0; i < 80 && view().leader != ServerId{4}; ++i) click("run.next");
        QCOMPARE(view().leader, ServerId{4});
        const SimTime end = view().now;
        const EventId events = m_window->feed().trace().size();
        clickScrubber(0);
        QCOMPARE(view().now, SimTime());
        QVERIFY(!view().leader);
        clickScrubber(0.4);
        QCOMPARE(view().leader, ServerId{4});
        clickScrubber(0.4);
        QCOMPARE(view().now, crash);
        QVERIFY(!view().leader);
        clickScrubber(1);
        QCOMPARE(view().now, end);
        QCOMPARE(view().leader, ServerId{4});
        QCOMPARE(m_window->feed().trace().size(), events);
    }

private:
    static void addPlaces(std::initializer_list<const char*> places) {
        QTest::addColumn<QString>("place");
        for (const char* place : places) QTest::newRow(place) << place;
    }
    static void addSizes() {
        QTest::addColumn<QSize>("size");
        for (const QSize size : tests::sampleOf(std::array{QSize(1024, 768), QSize(1920, 1080), kDesignSize}, 2))
            QTest::addRow("%d", size.width()) << size;
    }
    /// Those that are too narrow for their text, cut off, or on top of another one.
    QString crampedControls() const {
        QStringList cramped;
        QRegion taken;
        for (const QWidget* widget : m_window->findChildren<QWidget*>()) {
            if (!widget->isVisible() || !countsAsControl(*widget) || viewArea().isAncestorOf(widget)) continue;
            if (widget->width() < widget->minimumSizeHint().width() || widget->visibleRegion() != widget->rect() ||
                taken.intersects(placeOf(*widget)))
                cramped << widget->metaObject()->className() + (':' + widget->objectName());
            taken += placeOf(*widget);
        }
        return cramped.join(' ');
    }
    void goTo(const QString& place) {
        playAtFullSpeed();
        trigger(place == "sandbox" ? "sandbox.open" : "lesson.0");
        for (int i = 0; i < 80 && place == "lesson" && progress().asking; ++i) trigger("run.next");
        if (place == "home") trigger("home");
        if (place == "presenting") present();
        if (place == "question") {
            for (int i = 0; i < 80 && !progress().asking; ++i) trigger("run.next");
            QVERIFY(shell().mode.layout().options);
        }
        if (place == "branch") {
            while (!view().leader && progress().beat < progress().beats) trigger("run.next");
            clickPower(1);
            QVERIFY(button("branch.back") && button("branch.compare") && button("write"));
        }
    }
    /// The offscreen platform's full screen has another size than the one that the design is for.
    void present(QSize size = kDesignSize) {
        trigger("present");
        m_window->showNormal();
        m_window->resize(size);
        rest();
        QTRY_COMPARE(part<CaptionBar>().height(), part<CaptionBar>().sizeHint().height());  // the layout has followed
        QVERIFY(shell().mode.state().presents);
    }

    QWidget& viewArea() const { return shell().frame.viewArea(); }
    QRect placeOf(const QWidget& widget) const { return {widget.mapTo(m_window.get(), QPoint()), widget.size()}; }
    /// In full, inside the window, and with nothing on top of it.
    bool isSeen(const QString& text) const {
        const QLabel* label = nullptr;
        for (const QLabel* each : m_window->findChildren<QLabel*>())
            if (each->isVisible() && each->text() == text) label = each;
        return label && m_window->rect().contains(placeOf(*label)) &&
               label->heightForWidth(label->width()) <= label->height() &&
               m_window->childAt(placeOf(*label).center()) == label;
    }
    QList<QKeySequence> boundKeys() const {
        QList<QKeySequence> keys;
        for (const QAction* menu : m_window->menuBar()->actions()) keys << QKeySequence::mnemonic(menu->text());
        for (const QAction* action : m_window->findChildren<QAction*>()) keys << action->shortcuts();
        for (const QShortcut* shortcut : m_window->findChildren<QShortcut*>())
            if (qobject_cast<QWidget*>(shortcut->parent())->window() == m_window.get()) keys << shortcut->keys();
        return keys;
    }
    /// `share` of the way from its start to its end.
    void clickScrubber(double share) {
        auto& scrubber = part<Scrubber>();
        QVERIFY(scrubber.isVisible());
        const QPoint at(std::max(1, qRound(share * (scrubber.width() - 1))), scrubber.height() / 2);
        QTest::mouseClick(&scrubber, Qt::LeftButton, {}, at);
        rest();
    }
};

QTEST_MAIN(TestFrame)
#include "tst_frame.moc"

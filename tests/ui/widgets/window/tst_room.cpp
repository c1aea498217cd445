// SPDX-License-Identifier: GPL-3.0-or-later
// Whatever is clicked and however long its name: nothing takes room from the view, the keys stay the lecturer's, lists follow.
#include "tests/ui/widgets/window_fixture.h"
#include "ui/widgets/controls/elided_label.h"
#include "ui/widgets/inspect/event_panel.h"
#include "ui/widgets/inspect/tree_panel.h"

#include <QHeaderView>
#include <QScreen>
#include <QScrollBar>
#include <QSettings>
#include <QTableView>
#include <QTreeView>

using namespace zab;

namespace {

const std::string kLong = "/" + std::string(190, 'a') + "-lock-0000000007";
const char* const kPanels[] = {"event", "console", "plot", "znodes"};

}  // namespace

class TestRoom : public WindowFixture {
    Q_OBJECT

private slots:
    void init();
    void cleanup() { dropWindow(); }
    void itFitsASmallScreen_data();
    void itFitsASmallScreen();
    void helpDialogsFitTheScreen();
    void longNamesTakeNoRoom_data();
    void longNamesTakeNoRoom();
    void aLongProblemTakesNoRoom();
    void aClickersKeysStepFromEveryList();
    void escapeAndOpeningGiveTheKeysBack();
    void theEventListFollowsAgain();
    void theNumberOfAZnodeIsSeen();
    void theCaptionIsNotOld();
    void aCaptionThatIsTooLongIsCutWithDots();
    void noCaptionOfALessonIsCut();
    void theWindowsSizeComesBack();
    void theCaptionKeepsItsSizeWhenQtRestyles();
    void noBlanksBetweenChineseWords();
    void oneSessionIsOne();

private:
    bool open(const QByteArray& script, int beats);
    bool openScenario(const char* name, int beats);
    bool openFile(const QString& path, int beats);
    std::map<QString, QRect> places() const;
    QLabel& captionLabel() const;
    void checkFit(const QSize& screen, const QString& where);

    QTemporaryDir m_folder;
};

void TestRoom::init() { makeWindow(); }

bool TestRoom::openFile(const QString& path, int beats) {
    if (!shell().documents.open(path)) return false;
    for (int i = 0; i < beats; ++i) m_window->client().nextBeat();
    rest();
    return true;
}

bool TestRoom::open(const QByteArray& script, int beats) {
    QFile file(m_folder.filePath(QStringLiteral("room.lab")));
    if (!file.open(QIODevice::WriteOnly)) return false;
    file.write(script);
    file.close();
    return openFile(file.fileName(), beats);
}

bool TestRoom::openScenario(const char* name, int beats) {
    return openFile(QStringLiteral(ZAB_SOURCE_DIR "/resources/scenarios/") + QLatin1String(name), beats);
}

std::map<QString, QRect> TestRoom::places() const {
    std::map<QString, QRect> all;
    for (const char* name : {"viewArea", "sideDrawer", "bottomPanels", "caption"})
        if (const auto* area = shell().frame.findChild<QWidget*>(QLatin1String(name)); area->isVisible())
            all[area->objectName()] = QRect(area->mapTo(m_window.get(), QPoint()), area->size());
    all[QStringLiteral("window")] = m_window->rect();
    return all;
}

QLabel& TestRoom::captionLabel() const { return *part<CaptionBar>().findChild<QLabel*>(QStringLiteral("caption")); }

/// The window has not grown, its parts are inside it, and no button or caption is squeezed.
void TestRoom::checkFit(const QSize& screen, const QString& where) {
    const QSize least = m_window->minimumSizeHint();
    QVERIFY2(least.width() <= screen.width() && least.height() <= screen.height(), qPrintable(QStringLiteral("%1: %2x%3").arg(where).arg(least.width()).arg(least.height())));
    QVERIFY2(m_window->size() == screen, qPrintable(where));
    for (const auto& [name, place] : places()) QVERIFY2(m_window->rect().contains(place), qPrintable(where + ": " + name));
    QVERIFY2(captionLabel().heightForWidth(captionLabel().width()) <= captionLabel().height(), qPrintable(where));
    for (const char* name : {"home", "panels", "present", "run.back", "run.play", "run.next", "write", "lock", "client.target", "fault.partition"})
        if (const QWidget* found = button(name))
            QVERIFY2(found->visibleRegion().boundingRect().width() >= found->minimumSizeHint().width(), qPrintable(where + ": " + name));
}

void TestRoom::itFitsASmallScreen_data() {
    QTest::addColumn<QSize>("screen");
    QTest::addColumn<int>("textPercent");
    QTest::newRow("1920x1080 at twice the size") << QSize(960, 540) << int{Appearance::kNormalText};
    QTest::newRow("the largest text") << QSize(1366, 768) << int{Appearance::kLargestText};
}

/// Every view and drawer, the longest captions, both languages.
void TestRoom::itFitsASmallScreen() {
    QFETCH(QSize, screen);
    QFETCH(int, textPercent);
    makeWindow(screen);
    m_look.setTextPercent(textPercent);
    for (const char* language : {"en", "zh_CN"}) {
        m_look.setLanguage(QLatin1String(language));
        for (const auto& [file, panel] : {std::pair(":/exhibits/rule-fsync-before-ack.lab", ""), std::pair(":/exhibits/rule-leader-needs-quorum.lab", "property"),
                                          std::pair(":/lessons/16-lock-chain.lab", "locks"), std::pair(":/scenarios/cap-partition.lab", "cap")}) {
            QVERIFY(openFile(QLatin1String(file), 3));
            if (!*panel) QVERIFY(stage().height() > screen.height() / 2 && stage().width() > screen.width() / 2);
            QVERIFY(!*panel || shell().show(panel));
            rest();
            checkFit(screen, QStringLiteral("%1 %2").arg(language, file));
        }
        trigger("sandbox.open");
        for (const PanelSpec& panel : shell().frame.panels()) {
            shell().show(panel.id);
            rest();
            checkFit(screen, QStringLiteral("%1 %2").arg(language, panel.id.c_str()));
        }
        for (const PanelSpec& panel : shell().frame.panels()) shell().hide(panel.id);
        trigger("home");
        QCOMPARE(m_window->size(), screen);
    }
}

void TestRoom::helpDialogsFitTheScreen() {
    for (const char* id : {"help.keys", "help.about", "help.legend"}) {
        trigger(id);
        auto* dialog = QApplication::activeModalWidget();
        QVERIFY(dialog);
        const QSize room = m_window->screen()->availableSize();   // not a small one, but what is higher than it scrolls
        QVERIFY2(dialog->width() <= room.width() && dialog->height() <= room.height() && !dialog->findChildren<QAbstractScrollArea*>().isEmpty(), id);
        dialog->close();
    }
}

void TestRoom::longNamesTakeNoRoom_data() {
    QTest::addColumn<QSize>("size");
    QTest::newRow("1366x768") << QSize(1366, 768);
    QTest::newRow("1920x1080") << QSize(1920, 1080);
}

void TestRoom::longNamesTakeNoRoom() {
    QFETCH(QSize, size);
    m_window->resize(size);
    const QByteArray path = QByteArray::fromStdString(kLong);
    QVERIFY(open("servers 3\nstart all\nrun until leader\nrun until quiet\nC1-C3 connect\nrun until quiet\nC1 create " + path +
                 "\nrun until quiet\nC1 get " + path + " watch\nC1-C3 lock " + path + "\nrun until quiet\nC3 create " + path + "/" +
                 QByteArray(200, 'b') + "\nrun until quiet\n", 1));
    QVERIFY(!view().recipes.empty());
    shell().show("details");
    for (const char* panel : kPanels) {
        QVERIFY(shell().show(panel));
        m_window->lens().select({});
        rest();
        const auto before = places();
        std::vector<Selection> things{Selection::ofZnode(ServerId{1}, kLong), Selection::ofRecipePart(ClientId{1}, kLong), Selection::ofClient(ClientId{1}),
                                      Selection::ofServer(ServerId{2}), Selection::ofLink(ServerId{1}, ServerId{2})};
        for (EventId id = m_window->feed().trace().size() - 40; id < m_window->feed().trace().size(); id += 3) things.push_back(Selection::ofEvent(id));
        for (const Selection& thing : things) {
            m_window->lens().select(thing);
            rest();
            if (!shell().isShown(panel)) {   // a part of a recipe brings up the Locks view
                shell().show(panel);
                rest();
            }
            for (const auto& [name, place] : places())
                QVERIFY2(!before.count(name) || before.at(name) == place,
                         qPrintable(QStringLiteral("%1 is %2x%3 with %4 and %5").arg(name).arg(place.width()).arg(place.height()).arg(panel, details().inspection().badge.left(30))));
            QVERIFY2(m_window->minimumSizeHint().width() <= 1366, qPrintable(QString::number(m_window->minimumSizeHint().width())));
        }
    }
    // What is cut is cut in the middle, and told in full.
    m_window->lens().select(Selection::ofZnode(ServerId{1}, kLong));
    rest();
    const auto* badge = details().findChild<ElidedLabel*>(QStringLiteral("title"));
    QVERIFY(badge);
    QCOMPARE(badge->text(), QString::fromStdString(kLong));
    QTRY_VERIFY2(badge->shownText().startsWith(QLatin1String("/aaa")) && badge->shownText().endsWith(QLatin1String("0007")), qPrintable(badge->shownText()));
    QVERIFY(badge->geometry().right() <= details().contentsRect().right());
}

void TestRoom::aLongProblemTakesNoRoom() {
    const int least = m_window->minimumSizeHint().width();
    m_window->resize(1920, 1080);
    QVERIFY(!shell().documents.open(QStringLiteral("/nowhere/") + QString(200, QLatin1Char('x'))));
    rest();
    // A few letters of it, and dots.
    QVERIFY2(m_window->minimumSizeHint().width() <= least + 60, qPrintable(QString::number(m_window->minimumSizeHint().width())));
}

void TestRoom::aClickersKeysStepFromEveryList() {
    QVERIFY(openScenario("lock-dead-waiter.lab", 2));
    run().setStepSize(RunActions::Step::Event);
    int lists = 0;
    for (auto* view : m_window->findChildren<QAbstractItemView*>()) {
        if (qobject_cast<QHeaderView*>(view) || !view->window()->isActiveWindow()) continue;
        for (const PanelSpec& panel : shell().frame.panels())
            if (panel.widget->isAncestorOf(view)) shell().show(panel.id);
        rest();
        view->setFocus();
        if (!view->hasFocus() || !view->isVisible()) continue;
        ++lists;
        const EventId at = m_window->feed().trace().size();
        QTest::keyClick(view, Qt::Key_PageDown);
        rest();
        QVERIFY2(m_window->feed().trace().size() > at, view->metaObject()->className());
        QTest::keyClick(view, Qt::Key_PageUp);
        rest();
        QCOMPARE(m_window->feed().trace().size(), at);
    }
    QVERIFY(lists >= 3);
}

void TestRoom::escapeAndOpeningGiveTheKeysBack() {
    QVERIFY(openScenario("lock-dead-waiter.lab", 1));
    QVERIFY(shell().show("event"));
    rest();
    QTableView* list = part<EventPanel>().table();
    list->setFocus();
    QTest::mouseClick(list->viewport(), Qt::LeftButton, {}, list->visualRect(list->model()->index(part<EventPanel>().model().rowCount() - 1, 2)).center());
    QVERIFY(list->hasFocus());
    QTest::keyClick(list, Qt::Key_Escape);
    QVERIFY(shell().frame.viewArea().isAncestorOf(QApplication::focusWidget()));
    list->setFocus();
    QVERIFY(openScenario("server-list.lab", 1));
    QVERIFY(stage().hasFocus());
    QTest::keyClick(m_window->focusWidget(), Qt::Key_Home);
    QTRY_COMPARE(m_window->feed().trace().size(), EventId{0});
}

void TestRoom::theEventListFollowsAgain() {
    QVERIFY(openScenario("lock-dead-waiter.lab", 1));
    QVERIFY(shell().show("event"));
    rest();
    QScrollBar* bar = part<EventPanel>().table()->verticalScrollBar();
    QVERIFY(bar->maximum() > 20);
    QCOMPARE(bar->value(), bar->maximum());
    const auto wheel = [&](int delta) {
        QWidget* view = part<EventPanel>().table()->viewport();
        const QPointF at = view->rect().center();
        QWheelEvent event(at, view->mapToGlobal(at), {}, {0, delta}, Qt::NoButton, Qt::NoModifier, Qt::NoScrollPhase, false);
        QCoreApplication::sendEvent(view, &event);
    };
    wheel(120 * 5);
    const int away = bar->value();
    QVERIFY(away < bar->maximum());
    m_window->client().nextBeat();
    rest();
    QCOMPARE(bar->value(), away);   // somebody reads there
    QVERIFY(openScenario("server-list.lab", 1));
    QCOMPARE(bar->value(), bar->maximum());
    wheel(120 * 5);
    QTest::keyClick(part<EventPanel>().table(), Qt::Key_End, Qt::ControlModifier);   // back at the end without the wheel
    m_window->client().nextBeat();
    rest();
    QCOMPARE(bar->value(), bar->maximum());
}

void TestRoom::theNumberOfAZnodeIsSeen() {
    QVERIFY(openScenario("lock-dead-waiter.lab", 1));
    shell().show("event");
    rest();
    shell().show("znodes");
    const std::vector<RecipePartView>& parts = view().recipes.front().parts;
    m_window->lens().select(Selection::ofZnode(ServerId{1}, parts.back().znode));
    rest();
    auto* tree = part<TreePanel>().findChild<QTreeView*>();
    QVERIFY(tree);
    const QModelIndex index = tree->currentIndex().siblingAtColumn(0);
    const QString name = index.data().toString();
    QVERIFY2(name.size() > 40, qPrintable(name));
    const QString shown = tree->fontMetrics().elidedText(name, tree->textElideMode(), tree->visualRect(index).width() - 8);
    QVERIFY2(shown.endsWith(name.right(3)), qPrintable(shown));
    QVERIFY(tree->horizontalScrollBar()->maximum() == 0);
    // The same in the list of events.
    int names = 0;
    for (int row = 0; row < part<EventPanel>().model().rowCount(); ++row) {
        const QString text = part<EventPanel>().model().index(row, EventListModel::What).data().toString();
        if (!text.contains(QLatin1String("_c_"))) continue;
        ++names;
        QVERIFY2(!text.contains(name) && text.contains(QChar(0x2026)) && text.contains(QLatin1String("-lock-")), qPrintable(text));
    }
    QVERIFY(names > 0);
}

void TestRoom::theCaptionIsNotOld() {
    // Without its closing caption, the run goes on after the last one.
    QFile file(QStringLiteral(ZAB_SOURCE_DIR "/resources/scenarios/server-list.lab"));
    QVERIFY(file.open(QIODevice::ReadOnly));
    QByteArray script = file.readAll();
    script.truncate(script.lastIndexOf("\nsay ") + 1);
    QVERIFY(open(script, 5));
    const QString told = caption();
    QVERIFY2(told.contains(QLatin1String("S2 took over from S3,")), qPrintable(told));
    const EventId end = m_window->feed().trace().size();
    // Asked for all at once, as above, or one by one.
    QVERIFY(open(script, 0));
    for (int i = 0; i < 5; ++i) {
        m_window->client().nextBeat();
        rest();
    }
    QCOMPARE(m_window->feed().trace().size(), end);
    QCOMPARE(caption(), told);
}

void TestRoom::aCaptionThatIsTooLongIsCutWithDots() {
    const QByteArray text = QByteArray("The leader waits for a quorum. ").repeated(15).trimmed();
    QVERIFY(open("servers 3\nsay \"" + text + "\"\nstart all\n", 1));
    const QLabel& label = captionLabel();
    for (const int width : {1366, 1100, 800}) {
        m_window->resize(width, 768);
        rest();
        QVERIFY(label.heightForWidth(label.width()) <= label.height());
        QVERIFY(label.font().pixelSize() >= 14);
    }
    QVERIFY2(label.text().endsWith(QChar(0x2026)), qPrintable(label.text()));
    QCOMPARE(label.toolTip(), QString::fromLatin1(text));
}

/// At the smallest size that the design is for, every caption of every lesson is shown in full.
void TestRoom::noCaptionOfALessonIsCut() {
    for (const bool presents : {false, true}) {
        shell().mode.set(&WindowState::presents, presents);
        rest();
        m_window->showNormal();   // the test's screen has another size
        m_window->resize(1366, 768);
        for (const Documents::Lesson& lesson : shell().documents.lessons()) {
            QVERIFY(shell().documents.open(lesson.path));
            rest();
            for (int number = 1; number <= progress().beats; ++number) {
                m_window->client().ask(SeekToCaption{number});
                rest();
                QVERIFY2(captionLabel().toolTip().isEmpty(), qPrintable(lesson.path + ": " + caption()));
                QVERIFY(captionLabel().font().pixelSize() >= (presents ? 768 / 40 : 14));
            }
        }
    }
}

void TestRoom::theWindowsSizeComesBack() {
    QSettings().clear();
    const QSize size = m_window->screen()->availableSize() * 0.9;
    m_window->resize(size);
    rest();
    m_window->close();
    m_window = std::make_unique<MainWindow>(m_look);
    m_window->restoreSettings();
    QCOMPARE(m_window->size(), size);
    QSettings().clear();
}

void TestRoom::theCaptionKeepsItsSizeWhenQtRestyles() {
    trigger("present");
    const auto* caption = m_window->findChild<QLabel*>("caption");
    const int pixels = caption->font().pixelSize();
    qApp->setStyleSheet(qApp->styleSheet());
    QVERIFY(pixels > 24);
    QCOMPARE(caption->font().pixelSize(), pixels);
}

void TestRoom::noBlanksBetweenChineseWords() {
    m_look.setLanguage(QStringLiteral("zh_CN"));
    rest();
    const QRegularExpression blank(QStringLiteral("(?!·)\\p{Han} +(?!·)\\p{Han}"));  // · is Han from Unicode 16 on
    int chinese = 0;
    for (const QAction* action : m_window->findChildren<QAction*>()) {
        if (!action->isEnabled()) continue;   // some are about nobody yet
        for (const QString& text : {action->text(), action->statusTip(), action->toolTip()}) {
            chinese += text.contains(QRegularExpression(QStringLiteral("\\p{Han}"))) ? 1 : 0;
            if (text.contains(blank)) QFAIL(qPrintable(text));
        }
    }
    m_look.setLanguage(QStringLiteral("en"));
    QVERIFY(chinese > 30);
}

/// From the start, and again after another language.
void TestRoom::oneSessionIsOne() {
    QVERIFY(openScenario("server-list.lab", 5));
    const auto servers = [this] {
        QStringList states;
        for (int id = 1; id <= 3; ++id) {
            HitTarget server;
            server.kind = HitKind::Server;
            server.server = ServerId{id};
            if (const ShapeGroup* g = stage().scene().find(server)) states << g->state;
        }
        return states.join(QLatin1Char('\n'));
    };
    QVERIFY2(servers().contains(QRegularExpression(QStringLiteral("\\b1 client\\b"))), qPrintable(servers()));
    QVERIFY(!servers().contains(QLatin1String("1 clients")));
    m_look.setLanguage(QStringLiteral("zh_CN"));
    m_look.setLanguage(QStringLiteral("en"));
    rest();
    QVERIFY2(!servers().contains(QLatin1String("1 clients")), qPrintable(servers()));
}

QTEST_MAIN(TestRoom)
#include "tst_room.moc"

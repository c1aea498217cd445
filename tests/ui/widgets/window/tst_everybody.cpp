// SPDX-License-Identifier: GPL-3.0-or-later
// For everybody in the room: the real window without a mouse, by ear, in large letters, and on the projector.
#include "tests/ui/widgets/shown_window.h"
#include "ui/widgets/inspect/event_panel.h"
#include "ui/widgets/playback/announcer.h"
#include "ui/widgets/playback/narration_strip.h"
#include "ui/widgets/playback/run_actions.h"
#include "ui/widgets/recipes/recipe_panel.h"
#include "ui/widgets/shell/documents.h"
#include "ui/widgets/window/main_menu.h"

#include <QAccessible>
#include <QCheckBox>
#include <QDockWidget>
#include <QLineEdit>
#include <QMenu>
#include <QMenuBar>
#include <QSlider>
#include <QTabBar>
#include <QTableView>
#include <QToolButton>

using namespace zab;

namespace {

const std::string kServing = "servers 5\nstart all\nrun until leader\nrun until quiet\nC1-C2 connect\nrun until quiet\n";
const std::string kTwoRecipes = kServing + "say \"none\"\nC1-C2 lock /z\nrun until quiet\nsay \"one\"\nC1-C2 elect /zz\nrun until quiet\nsay \"two\"\n";
const std::pair<const char*, const char*> kPanelKeys[] = {{"Alt+T", "treeDock"}, {"Alt+W", "inspectorDock"}, {"Alt+M", "timelineDock"}, {"Alt+K", "futureDock"}, {"Alt+E", "eventDock"}, {"Alt+P", "propertyDock"}, {"Alt+C", "consoleDock"}, {"Alt+O", "plotDock"}, {"Alt+I", "recipeDock"}, {"Alt+B", "capDock"}};

QWidget* focused() { return QApplication::focusWidget(); }
QString spokenName(QWidget* w) { return QAccessible::queryAccessibleInterface(w)->text(QAccessible::Name); }
QByteArray told(QWidget* w) { return QStringLiteral("%1 '%2' in %3").arg(w->metaObject()->className(), spokenName(w), w->parent()->metaObject()->className()).toUtf8(); }

bool isControl(const QWidget* w) {
    if (w->inherits("QHeaderView") || w->inherits("QTableCornerButton") || w->inherits("zab::LampButton") || w->parent()->inherits("QTabBar") || w->objectName().startsWith("qt_")) return false;  // parts of one
    const auto kinds = {"QAbstractButton", "QAbstractItemView", "QAbstractSpinBox", "QComboBox", "QLineEdit", "QSlider", "QTabBar", "QTextBrowser"};
    return std::any_of(kinds.begin(), kinds.end(), [w](const char* kind) { return w->inherits(kind); });
}

}  // namespace

class TestEverybody : public QObject {
    Q_OBJECT

private slots:
    void init() {
        m_window = shownWindow(m_look);
        QVERIFY(m_window && QTest::qWaitForWindowActive(m_window.get()));
        m_window->runActions().setStepSize(RunActions::Step::Event);
    }
    void cleanup() {
        m_window.reset();
        m_look.setProjector(false);
        m_look.setTextPercent(100);
        QSettings().clear();
    }

    void theFramedThingIsTheChosenOne() {
        play(kServing);
        m_window->lens().select(Selection::ofServer(ServerId{3}));
        QTRY_COMPARE(m_window->stage().selection().server, ServerId{3});
        press("Tab, Ctrl+K");
        QCOMPARE(life(3), ServerLife::Up);
        QCOMPARE(life(4), ServerLife::Down);
        press("Shift+F6, Shift+F6, Tab");
        QCOMPARE(focused()->objectName(), "restart");
        press("Space");
        QCOMPARE(life(4), ServerLife::Up);
        press("Shift+Backtab, Return");
        QCOMPARE(life(4), ServerLife::Down);
        QVERIFY(!m_window->feed().progress().playing);
        press("F6, F6, Esc, Ctrl+K");  // nothing is chosen: it asks
        QVERIFY(QApplication::activePopupWidget());
        press("Down, Return");
        QCOMPARE(life(1), ServerLife::Down);
    }

    void theFrameGoesThroughAnOpenedClient() {
        play(kServing + "C1 create /a\n");
        m_window->stage().openClient(ClientId{1});
        for (int i = 0; i < 80 && m_window->stage().hasFocus(); ++i) {
            press("Tab");
            const HitTarget framed = m_window->stage().selection();
            QTest::qWait(25);  // the rest of the window has heard of it
            QVERIFY(m_window->stage().selection() == framed);
        }
        QVERIFY(!m_window->stage().hasFocus());
    }

    void tabReachesAllThatIsSeenAndNothingElse() {
        QVERIFY(m_window->documents().open(":/scenarios/cap-partition.lab"));
        for (int i = 0; i < 2; ++i) nextText();
        for (const auto& [keys, name] : kPanelKeys) {
            press(keys);
            QTest::qWait(60);
            QVERIFY2(DockLayout::isInFront(dock(name)), name);
            QVERIFY2(dock(name)->isAncestorOf(focused()) || name == QLatin1String("plotDock"), name);
            walk(*m_window, *dock(name));
        }
        QVERIFY(m_framed.size() > 30);
    }

    void everyDialogIsWalkedAndLeft() {
        play(kServing);
        for (const char* entry : {"Start a recipe…", "New run with rules switched off…", "Look for a violation…", "Partition by sides…", "Keys", "Legend", "How ZooKeeper works"}) {
            QVERIFY2(chooseInMenu(entry), entry);
            QTRY_VERIFY2(QApplication::activeWindow() && QApplication::activeWindow() != m_window.get(), entry);
            const QPointer<QWidget> dialog = QApplication::activeWindow();
            walk(*dialog, *dialog);
            press("Esc");
            QVERIFY2(!dialog || !dialog->isVisible(), entry);
            m_window->activateWindow();
            QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        }
    }

    void aClickLeavesSpaceToTheRun() {
        play(kServing);
        m_window->showPanel("event");
        QTRY_VERIFY(DockLayout::isInFront(dock("eventDock")));
        auto* box = m_window->events().findChild<QCheckBox*>();
        const bool before = box->isChecked();
        QTest::mouseClick(m_window->windowHandle(), Qt::LeftButton, {}, box->mapTo(m_window.get(), QPoint(8, box->height() / 2)));
        press("Space");
        QVERIFY(m_window->feed().progress().playing && box->isChecked() != before);
        press("Space, Alt+E, Shift+Backtab, Space");
        QVERIFY(!m_window->feed().progress().playing && box->isChecked() == before);
        press("Return");
        QVERIFY(box->isChecked() != before);
        QCOMPARE(m_window->lens().selection().kind, Selection::Kind::None);  // passing through a list chooses nothing
        press("Tab, Down");
        QCOMPARE(m_window->lens().selection().kind, Selection::Kind::Event);
    }

    void aPanelThatGoesBehindGivesTheKeysBack() {
        open(kServing);
        press("Alt+C");
        QVERIFY(qobject_cast<QLineEdit*>(focused()));
        dock("eventDock")->raise();
        QTRY_VERIFY(m_window->stage().hasFocus());
    }

    void noKeyHasTwoMeanings() {
        QSet<QKeySequence> taken;
        QList<QAction*> actions = m_window->findChildren<QAction*>();
        for (const QAction* menu : m_window->menuBar()->actions()) taken << QKeySequence::mnemonic(menu->text());
        for (const QAction* action : actions)
            for (const QKeySequence& key : action->shortcuts()) {
                QVERIFY2(!taken.contains(key), qPrintable(key.toString()));
                taken << key;
            }
    }

    void aTextADecisionAndAViolationAreAnnounced() {
        auto* announcer = m_window->findChild<Announcer*>();
        QCOMPARE(QAccessible::queryAccessibleInterface(announcer)->role(), QAccessible::Notification);
        press("Ctrl+0, Alt+7, Right");
        QVERIFY(m_window->feed().progress().asks);
        QVERIFY2(spokenName(announcer).startsWith(m_window->narration().headline() + "\n1. "), qPrintable(spokenName(announcer)));
        press("Right, Alt+3, Right");
        QVERIFY2(spokenName(announcer).contains(QRegularExpression("(^|\n)S\\d: .+")), qPrintable(spokenName(announcer)));
        QVERIFY(m_window->documents().open(":/exhibits/rule-fsync-before-ack.lab"));
        press("Ctrl+G");
        QVERIFY2(spokenName(announcer).startsWith("Violated"), qPrintable(spokenName(announcer)));
    }

    void theTextSizeIsRemembered() {
        play(kServing);
        const auto letters = [this] { return m_window->events().table()->fontMetrics().height(); };
        const int normal = letters();
        press("Ctrl+=, Ctrl++, Ctrl++, Ctrl++");
        QCOMPARE(panels(), QStringList{"inspectorDock"});  // the others have made room
        QCOMPARE(m_window->size(), QSize(1366, 768));
        press("Ctrl+-, Ctrl+-, Alt+E");
        QVERIFY(letters() > normal * 1.35);
        QVERIFY(m_window->events().table()->rowHeight(0) > letters());
        press("F5");
        QCOMPARE(m_look.theme().textScale(), 1.0);
        m_window->close();
        m_look.setTextPercent(100);
        m_window = std::make_unique<MainWindow>(m_look);
        m_window->restoreLayout();
        QCOMPARE(m_look.theme().textScale(), 1.5);
    }

    void theProjectorShowsWhatTheLessonNeeds() {
        open(kTwoRecipes);
        dock("recipeDock")->close();
        press("Alt+B");
        const QStringList desk = panels();
        press("F5");
        QCOMPARE(panels(), QStringList{"recipeDock"});
        QTRY_COMPARE(dock("recipeDock")->height(), m_window->height() * 36 / 100);
        const QSize stage = m_window->stage().size();
        for (int i = 0; i < 3; ++i) {
            nextText();
            QCOMPARE(panels(), QStringList{"recipeDock"});
            QCOMPARE(m_window->stage().size(), stage);
        }
        QCOMPARE(m_window->recipes().path(), "/zz");
        m_window->client().previousBeat();
        QTRY_COMPARE(m_window->recipes().path(), "/z");
        press("Esc");
        QCOMPARE(panels(), desk);
        QVERIFY(m_window->findChild<QSlider*>()->isVisible());
    }

    void thePictureFollowsTheRunOnTheProjector() {
        play(kServing + "say \"a lesson\"\n");
        press("Alt+I, F5");
        QCOMPARE(panels(), QStringList());
        m_window->client().runStatement(std::get<Statement>(parseLine("C1 lock /a", m_window->client().scenario())));
        QTRY_COMPARE(panels(), QStringList{"recipeDock"});
        press("L");
        QCOMPARE(panels(), QStringList());
        press("Shift+L");
        QCOMPARE(panels(), QStringList{"recipeDock"});
        press("Ctrl+2");
        QVERIFY(m_window->documents().name().startsWith("02-"));
        QCOMPARE(panels(), QStringList());
        for (std::size_t i = 0; i < m_window->documents().lessons().size(); ++i) press("Ctrl+PgDown");  // the last one stays
        QVERIFY(m_window->documents().name().startsWith("20-"));
        press("Ctrl+PgUp, Ctrl+PgUp");
        QCOMPARE(panels(), QStringList{"capDock"});
        press("Ctrl+PgUp");
        QCOMPARE(panels(), QStringList{"recipeDock"});
        press("Ctrl+0, Ctrl+PgUp");
        QCOMPARE(m_window->documents().name(), "01-first-election.lab");
    }

private:
    void rest() {
        QVERIFY(QTest::qWaitFor([this] { return !m_window->feed().waits(); }, 30000));
    }
    /// To wherever the focus is.
    void press(const QString& keys) {
        for (const QString& name : keys.split(", ")) {
            const QKeyCombination key = QKeySequence(name)[0];
            QTest::keyClick(QApplication::activePopupWidget() ? QApplication::activePopupWidget() : focused(), key.key(), key.keyboardModifiers());
            rest();
        }
    }
    void open(const std::string& script) {
        m_window->documents().open(std::get<Script>(parseScript(script, "room.lab")));
        rest();
    }
    void play(const std::string& script) {
        open(script);
        m_window->client().playScript();
        rest();
    }
    void nextText() {
        m_window->client().nextBeat();
        rest();
    }
    ServerLife life(std::size_t server) const { return m_window->feed().view()->servers[server - 1].life; }
    QDockWidget* dock(const char* name) const { return m_window->findChild<QDockWidget*>(name); }
    QStringList panels() const {
        QTest::qWait(60);
        QStringList seen;
        for (const QDockWidget* each : m_window->findChildren<QDockWidget*>())
            if (DockLayout::isInFront(each)) seen << each->objectName();
        seen.sort();
        return seen;
    }

    bool chooseInMenu(const QString& text) {
        for (const QAction* title : m_window->menuBar()->actions())
            for (const QAction* entry : title->menu()->actions()) {
                if (entry->text() != text) continue;
                press(QKeySequence::mnemonic(title->text()).toString());
                for (int i = 0; i < 30 && title->menu()->activeAction() != entry; ++i) press("Down");
                press("Return");
                return true;
            }
        return false;
    }

    /// Through the window, once for each page of `part`.
    void walk(QWidget& window, const QWidget& part) {
        walkOnce(window);
        for (QTabBar* pages : part.findChildren<QTabBar*>())
            for (int page = 1; pages->isVisible() && page < pages->count(); ++page) {
                pages->setFocus();
                press("Right");
                QCOMPARE(pages->currentIndex(), page);
                walkOnce(window);
            }
    }

    void walkOnce(QWidget& window) {
        QCoreApplication::processEvents();
        QSet<QWidget*> reached{focused()};
        for (int i = 0; i < 300; ++i) {
            const QWidget* before = focused();
            press("Tab");
            if (focused() == before) continue;  // the things of the stage, the links of a text
            QVERIFY2(!focused()->visibleRegion().isEmpty(), told(focused()));
            if (!m_framed.contains(focused())) checkControl(*focused());
            if (reached.contains(focused())) break;
            reached << focused();
        }
        for (QWidget* w : window.findChildren<QWidget*>())
            if (isControl(w) && w->window() == &window && w->isEnabled() && !w->visibleRegion().isEmpty()) QVERIFY2(reached.contains(w), told(w));
    }

    /// It has a name and a frame, and leaves the clicker its keys.
    void checkControl(QWidget& control) {
        m_framed << &control;
        QVERIFY2(!spokenName(&control).isEmpty(), told(&control));
        if (&control == &m_window->stage()) return;
        QVERIFY2(control.grab().toImage().pixelColor(control.width() / 2, 1) == m_look.theme().color(Ink::Accent), told(&control));
        if (control.window() != m_window.get() && !control.window()->inherits("zab::HuntDialog")) return;
        const QSignalSpy forward(m_window->runActions().goOn, &QAction::triggered), back(m_window->runActions().stepBack, &QAction::triggered);
        press("PgDown, PgUp");
        QVERIFY2(forward.size() == 1 && back.size() == 1, told(&control));
    }

    Appearance m_look;
    std::unique_ptr<MainWindow> m_window;
    QList<QPointer<QWidget>> m_framed;
};

QTEST_MAIN(TestEverybody)
#include "tst_everybody.moc"

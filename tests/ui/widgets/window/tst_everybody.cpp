// SPDX-License-Identifier: GPL-3.0-or-later
// For everybody in the room: the real window without a mouse, by ear, in large letters, and on the projector.
#include "tests/ui/widgets/window_fixture.h"
#include "ui/widgets/inspect/event_panel.h"
#include "ui/widgets/playback/announcer.h"
#include "ui/widgets/window/preferences.h"

#include <QAccessible>
#include <QCheckBox>
#include <QFocusFrame>
#include <QLineEdit>
#include <QMenu>
#include <QMenuBar>
#include <QScreen>
#include <QSlider>
#include <QTabBar>
#include <QTableView>
#include <QTextBrowser>
#include <QToolButton>

using namespace zab;

namespace {

const std::string kServing =
    "servers 5\nstart all\nrun until leader\nrun until quiet\nC1-C2 connect\nrun until quiet\n";
const std::string kTwoRecipes =
    kServing +
    "say \"none\"\nC1-C2 lock /z\nrun until quiet\nsay \"one\"\nC1-C2 elect /zz\nrun until quiet\nsay \"two\"\n";
const std::pair<const char*, const char*> kPanelKeys[] = {
    {"Alt+T", "tree"},     {"Alt+W", "details"}, {"Alt+M", "timeline"}, {"Alt+K", "future"}, {"Alt+E", "event"},
    {"Alt+P", "property"}, {"Alt+C", "console"}, {"Alt+O", "plot"},     {"Alt+I", "locks"},  {"Alt+B", "cap"},
};

QWidget* focused() { return QApplication::focusWidget(); }
QString spokenName(QWidget* w) { return QAccessible::queryAccessibleInterface(w)->text(QAccessible::Name); }
QByteArray told(QWidget* w) {
    return QStringLiteral("%1 '%2' in %3")
        .arg(w->metaObject()->className(), spokenName(w), w->parent()->metaObject()->className())
        .toUtf8();
}

/// Its own children may cover it, as the content of a scroll area does.
bool isOnScreen(const QWidget& w) {
    const auto shows = [](const QWidget* part) { return !part->visibleRegion().isEmpty(); };
    return shows(&w) || std::ranges::any_of(w.findChildren<QWidget*>(), shows);
}

bool isControl(const QWidget* w) {
    if (w->inherits("QHeaderView") || w->inherits("QTableCornerButton") || w->parent()->inherits("QTabBar") ||
        w->objectName().startsWith("qt_"))
        return false;  // parts of one
    const auto kinds = {"QAbstractButton", "QAbstractItemView", "QAbstractSpinBox", "QComboBox",
                        "QLineEdit",       "QSlider",           "QTabBar",          "QTextBrowser"};
    return std::any_of(kinds.begin(), kinds.end(), [w](const char* kind) { return w->inherits(kind); });
}

}  // namespace

class TestEverybody : public WindowFixture {
    Q_OBJECT

private slots:
    void init() {
        makeWindow();
        run().setStepSize(RunActions::Step::Event);
    }
    void cleanup() {
        dropWindow();
        QSettings().clear();
    }

    void theFramedThingIsTheChosenOne() {
        play(kServing);
        m_window->lens().select(Selection::ofServer(ServerId{3}));
        QTRY_COMPARE(stage().selection().server, ServerId{3});
        type("Tab, Ctrl+K");
        QCOMPARE(life(3), ServerLife::Up);
        QCOMPARE(life(4), ServerLife::Down);
        type("Shift+F6, Shift+F6");
        for (int i = 0; i < 5 && focused()->objectName() != "panels"; ++i) type("Tab");
        QCOMPARE(focused()->objectName(), "panels");
        trigger("details");
        QCOMPARE(details().inspection().badge, "S4");
        trigger("details");
        QVERIFY(!details().isVisible());
        type("Ctrl+R");
        QCOMPARE(life(4), ServerLife::Up);
        QVERIFY(!progress().playing);
        type("F6, F6, Esc, Ctrl+K");  // nothing is chosen: it asks
        QVERIFY(QApplication::activePopupWidget());
        type("Down, Return");
        QCOMPARE(life(1), ServerLife::Down);
    }

    void theFrameGoesThroughAnOpenedClient() {
        play(kServing + "C1 create /a\n");
        stage().openClient(ClientId{1});
        for (int i = 0; i < 80 && stage().hasFocus(); ++i) {
            type("Tab");
            const HitTarget framed = stage().selection();
            rest();  // the rest of the window has heard of it
            QVERIFY(stage().selection() == framed);
        }
        QVERIFY(!stage().hasFocus());
    }

    void tabReachesAllThatIsSeenAndNothingElse() {
        QVERIFY(shell().documents.open(":/scenarios/cap-partition.lab"));
        for (int i = 0; i < 2; ++i) nextText();
        for (const auto& [keys, name] : kPanelKeys) {
            type(keys);
            rest();
            const QWidget& panel = *shell().frame.panel(name)->widget;
            QVERIFY2(panel.isVisible(), name);
            QVERIFY2(panel.isAncestorOf(focused()), name);
            walk(*m_window, panel);
        }
        QVERIFY(m_framed.size() > 30);
    }

    void tabReachesAllOfHome() {
        play(kServing);
        type("Alt+Home");
        QVERIFY(shell().mode.layout().home);
        walkOnce(*m_window);
    }

    void everyDialogIsWalkedAndLeft() {
        play(kServing);
        for (const char* entry :
             {"Start a recipe…", "New run with rules disabled…", "Find a violation…", "Partition by choosing sides…",
              "Keyboard shortcuts", "Legend", "How ZooKeeper works"}) {
            QVERIFY2(chooseInMenu(entry), entry);
            QTRY_VERIFY2(QApplication::activeWindow() && QApplication::activeWindow() != m_window.get(), entry);
            const QPointer<QWidget> dialog = QApplication::activeWindow();
            walk(*dialog, *dialog);
            type("Esc");
            QVERIFY2(!dialog || !dialog->isVisible(), entry);
            m_window->activateWindow();
            QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        }
    }

    void aClickLeavesSpaceToTheRun() {
        play(kServing);
        shell().show("event");
        rest();
        auto* box = part<EventPanel>().findChild<QCheckBox*>();
        const bool before = box->isChecked();
        QTest::mouseClick(m_window->windowHandle(), Qt::LeftButton, {},
                          box->mapTo(m_window.get(), QPoint(8, box->height() / 2)));
        type("Space");
        QVERIFY(progress().playing && box->isChecked() != before);
        type("Space, Alt+E, Shift+Backtab, Space");
        QVERIFY(!progress().playing && box->isChecked() == before);
        type("Return");
        QVERIFY(box->isChecked() != before);
        QCOMPARE(m_window->lens().selection().kind, Selection::Kind::None);  // passing through a list chooses nothing
        type("Tab, Down");
        QCOMPARE(m_window->lens().selection().kind, Selection::Kind::Event);
    }

    void aPanelThatGoesBehindGivesTheKeysBack() {
        open(kServing);
        type("Alt+C");
        QVERIFY(qobject_cast<QLineEdit*>(focused()));
        shell().show("event");
        QTRY_VERIFY(stage().hasFocus());
    }

    void aTextADecisionAndAViolationAreAnnounced() {
        auto* announcer = m_window->findChild<Announcer*>();
        QCOMPARE(QAccessible::queryAccessibleInterface(announcer)->role(), QAccessible::Notification);
        const auto typeAndListen = [this](std::initializer_list<const char*> keys) {
            for (const char* key : keys) {
                type(key);
                tests::finishDeferredWork(*m_window);
            }
        };
        typeAndListen({"Ctrl+0", "Alt+7"});
        QVERIFY(progress().asks);
        QVERIFY2(spokenName(announcer).contains(caption() + "\n1. "), qPrintable(spokenName(announcer)));
        typeAndListen({"Right", "Alt+3", "Right"});
        QVERIFY2(spokenName(announcer).contains(QRegularExpression("(^|\n)S\\d: .+")),
                 qPrintable(spokenName(announcer)));
        QVERIFY(shell().documents.open(":/exhibits/rule-fsync-before-ack.lab"));
        typeAndListen({"Ctrl+G"});
        QVERIFY2(spokenName(announcer).contains(QRegularExpression("^The property \\S+ is violated")),
                 qPrintable(spokenName(announcer)));
    }

    void theTextSizeIsRemembered() {
        m_window->restoreSettings();
        m_window->showNormal();
        m_window->resize(1366, 768);
        play(kServing);
        const auto letters = [this] { return part<EventPanel>().table()->fontMetrics().height(); };
        const int normal = letters();
        type("Ctrl+=, Ctrl++, Ctrl++, Ctrl++");
        QCOMPARE(m_window->size(), QSize(1366, 768));
        type("Ctrl+-, Ctrl+-, Alt+E");
        QVERIFY(letters() > normal * 1.35);
        QVERIFY(part<EventPanel>().table()->rowHeight(0) > letters());
        type("F5");
        QCOMPARE(m_look.theme().textScale(), 1.0);
        m_window->close();
        m_window.reset();
        m_look.setTextPercent(100);
        m_window = std::make_unique<MainWindow>(m_look);
        m_window->restoreSettings();
        QCOMPARE(m_look.theme().textScale(), 1.5);
    }

    void theSystemsFontSetsTheFirstTextSize() {
        for (const auto& [pixels, percent] :
             {std::pair(9, 100), {15, 100}, {16, 100}, {19, 125}, {24, 175}, {48, 200}}) {
            QFont font;
            font.setPixelSize(pixels);
            QCOMPARE(textPercentFor(font), percent);
        }
        QSettings().remove("window/textPercent");
        m_window->restoreSettings();
        type("F5, F5");
        QVERIFY(!QSettings().contains("window/textPercent"));  // A later change of the system's font still counts.
    }

    void theFocusRingCoversNoLetterOfTheDetails() {
        play(kServing);
        type("Alt+W");
        const auto* page = qobject_cast<QTextBrowser*>(focused());
        QVERIFY(page && page->findChild<QFocusFrame*>());
        constexpr int kRingPixels = 3;
        const QPoint firstLetter =
            page->viewport()->mapTo(page, page->cursorRect(QTextCursor(page->document())).topLeft());
        QVERIFY(firstLetter.x() > kRingPixels && firstLetter.y() > kRingPixels);
    }

    void theProjectorShowsWhatTheLessonNeeds() {
        open(kTwoRecipes);
        type("F5");
        QTRY_COMPARE(m_window->size(), m_window->screen()->size());
        QTRY_COMPARE(part<CaptionBar>().height(), part<CaptionBar>().sizeHint().height());  // the layout has followed
        const QSize area = shell().frame.viewArea().size();
        for (const char* needed : {"overview", "locks", "locks"}) {
            nextText();
            QCOMPARE(shownView(), needed);
            QCOMPARE(shell().frame.viewArea().size(), area);
        }
        const auto draws = [this](const char* path) {
            return stage().scene().find({.kind = HitKind::RecipePart, .client = ClientId{1}, .path = path}) != nullptr;
        };
        QVERIFY(draws("/zz"));
        m_window->client().ask(PreviousBeat{});
        QTRY_VERIFY(draws("/z") && !draws("/zz"));
        type("Esc");
        QVERIFY(!shell().mode.state().presents);
        QCOMPARE(shownView(), "locks");
        QVERIFY(part<CaptionBar>().findChild<QSlider*>()->isVisible());
    }

    void theViewFollowsTheBranchOnTheProjector() {
        play(kServing + "say \"a lesson\"\n");
        playAtFullSpeed();
        type("F5");
        QCOMPARE(shownView(), "overview");
        trigger("lock");
        QCOMPARE(shownView(), "locks");
        type("L");
        QCOMPARE(shownView(), "overview");
        type("Shift+L");
        QCOMPARE(shownView(), "locks");
    }

    void theViewFollowsTheLessonOnTheProjector() {
        type("Ctrl+1, Alt+I, F5, Ctrl+2");
        QVERIFY(shell().documents.name().startsWith("02-"));
        QVERIFY(shownView() != "locks");
        for (std::size_t i = 0; i < shell().documents.lessons().size(); ++i) type("Ctrl+PgDown");  // the last one stays
        QVERIFY(shell().documents.name().startsWith("20-"));
        type("Ctrl+PgUp, Ctrl+PgUp");
        QCOMPARE(shownView(), "cap");
        type("Ctrl+PgUp");
        QCOMPARE(shownView(), "locks");
        type("Ctrl+0, Ctrl+PgUp");
        QCOMPARE(shell().documents.name(), "01-first-election.lab");
    }

private:
    /// To wherever the focus is. It waits for the engine's answer, but not for play to end.
    void type(const QString& keys) {
        for (const QString& name : keys.split(", ")) {
            const QKeyCombination key = QKeySequence(name)[0];
            QTest::keyClick(QApplication::activePopupWidget() ? QApplication::activePopupWidget() : focused(),
                            key.key(), key.keyboardModifiers());
            QVERIFY(QTest::qWaitFor([this] { return !m_window->feed().waits(); }, 30000));
        }
    }
    void open(const std::string& script) {
        shell().documents.open(std::get<Script>(parseScript(script, "room.lab")));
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
    ServerLife life(std::size_t server) const { return view().servers[server - 1].life; }
    QString shownView() const { return QString::fromStdString(shell().mode.layout().view); }

    /// The entries that lead from `menu` to the one with this text; empty if there is none.
    static QList<QAction*> wayTo(const QWidget& menu, const QString& text) {
        for (QAction* entry : menu.actions()) {
            if (entry->text() == text) return {entry};
            if (!entry->menu()) continue;
            if (const QList<QAction*> way = wayTo(*entry->menu(), text); !way.isEmpty()) return QList{entry} + way;
        }
        return {};
    }
    bool chooseInMenu(const QString& text) {
        const QList<QAction*> way = wayTo(*m_window->menuBar(), text);
        if (way.isEmpty()) return false;
        type(QKeySequence::mnemonic(way.front()->text()).toString());
        for (qsizetype depth = 1; depth < way.size(); ++depth) {
            for (int i = 0; i < 30 && way[depth - 1]->menu()->activeAction() != way[depth]; ++i) type("Down");
            type("Return");
        }
        return true;
    }

    /// Through the window, once for each page of `part`.
    void walk(QWidget& window, const QWidget& part) {
        walkOnce(window);
        for (QTabBar* pages : part.findChildren<QTabBar*>())
            for (int page = 1; pages->isVisible() && page < pages->count(); ++page) {
                pages->setFocus();
                type("Right");
                QCOMPARE(pages->currentIndex(), page);
                walkOnce(window);
            }
    }

    void walkOnce(QWidget& window) {
        QCoreApplication::processEvents();
        QSet<QWidget*> reached{focused()};
        for (int i = 0; i < 300; ++i) {
            const QWidget* before = focused();
            type("Tab");
            if (focused() == before) continue;  // the things of the stage, the links of a text
            QVERIFY2(isOnScreen(*focused()), told(focused()));
            if (!m_framed.contains(focused())) checkControl(*focused());
            if (reached.contains(focused())) break;
            reached << focused();
        }
        for (QWidget* w : window.findChildren<QWidget*>())
            if (isControl(w) && w->window() == &window && w->isEnabled() && isOnScreen(*w))
                QVERIFY2(reached.contains(w), told(w));
    }

    /// It has a name and a frame, and leaves the clicker its keys.
    void checkControl(QWidget& control) {
        m_framed << &control;
        QVERIFY2(!spokenName(&control).isEmpty(), told(&control));
        if (&control == &stage()) return;
        QVERIFY2(control.grab().toImage().pixelColor(control.width() / 2, 1) == m_look.theme().color(Ink::Accent),
                 told(&control));
        if (control.window() != m_window.get() && !control.window()->inherits("zab::HuntDialog")) return;
        const QSignalSpy forward(&action("run.next"), &QAction::triggered),
            back(&action("run.back"), &QAction::triggered);
        type("PgDown, PgUp");
        QVERIFY2(forward.size() == 1 && back.size() == 1, told(&control));
    }

    QList<QPointer<QWidget>> m_framed;
};

QTEST_MAIN(TestEverybody)
#include "tst_everybody.moc"

// SPDX-License-Identifier: GPL-3.0-or-later
// The actions of the menus File, View and Help, and a reminder to test each new action.
#include "tests/ui/widgets/controls_fixture.h"
#include "ui/features/course/skills.h"
#include "ui/widgets/files/export_dialog.h"
#include "ui/widgets/help/manual_pages.h"
#include "ui/widgets/help/manual_window.h"

#include <QDirIterator>
#include <QFileDialog>
#include <QListWidget>
#include <QScrollBar>
#include <QTextBrowser>
#include <QTreeWidget>

using namespace zab;

class TestActions : public ControlsFixture {
    Q_OBJECT

    /// Comments are left out, because they test nothing.
    static QString testSources() {
        QString all;
        QDirIterator files(ZAB_SOURCE_DIR "/tests/ui/widgets", {"tst_*.cpp"}, QDir::Files,
                           QDirIterator::Subdirectories);
        while (files.hasNext()) {
            QFile file(files.next());
            if (file.open(QIODevice::ReadOnly)) all += QString::fromUtf8(file.readAll());
        }
        return all.remove(QRegularExpression(R"((^|\s)//.*$)", QRegularExpression::MultilineOption));
    }
    QListWidget& kinds() const { return control<QListWidget>("What to export"); }
    void clickKind(const QString& name) {
        clickRow(kinds(), kinds().indexFromItem(kinds().findItems(name, Qt::MatchStartsWith).value(0)));
    }
    static void setField(const char* name, const QString& item) {
        auto* box = dialog().findChild<QComboBox*>(name);
        QVERIFY2(box && box->isVisible(), name);
        QTest::keyClick(box, Qt::Key_Home);
        for (int left = box->findText(item, Qt::MatchStartsWith); left > 0; --left) QTest::keyClick(box, Qt::Key_Down);
        QVERIFY2(box->currentText().startsWith(item), qPrintable(item));
    }
    /// Answers the file dialog, and returns what is written.
    QByteArray exported(const QString& name) {
        QFile file(m_folder.filePath(name));
        chooseFile(file.fileName());
        const bool hasEnded = QTest::qWaitFor([this] { return action("file.export").isEnabled(); }, tests::kHangMs);
        return hasEnded && file.open(QIODevice::ReadOnly) ? file.readAll() : message("export").toUtf8();
    }

private slots:
    void init() {
        useOwnSettings();
        openThree();
    }
    void cleanup() {
        dropWindow();
        m_look.setMode(Appearance::Mode::Light);
    }

    /// This finds an action that was forgotten. It cannot tell whether a test that names one checks its effect.
    void everyActionIsNamedByATest() {
        // Other tests go through these families by number or by label.
        const QRegularExpression family(R"(^(lesson\.story-.+|(lesson\.|step\.size|question\.option)\d+)$)");
        // Only tests/desktop has two screens to swap.
        QStringList exempt{"presenter.swap"};
        // tst_practice goes through the skills.
        for (const Skill skill : allSkills()) exempt << QString("problem.") + skillId(skill).data();
        const QString sources = testSources();
        QStringList unnamed;
        for (const ActionSpec& spec : shell().actions.specs()) {
            const QString id = QString::fromStdString(spec.id);
            if (!id.contains(family) && !exempt.contains(id) && !sources.contains('"' + id + '"')) unnamed << id;
        }
        QVERIFY2(unnamed.isEmpty(), qPrintable("Test the effect of: " + unnamed.join(", ")));
    }

    void eachViewHasItsAction() {
        using enum ViewKind;
        const std::pair<const char*, ViewKind> views[] = {
            {"show.election", Election}, {"show.writes", Writes}, {"show.logs", Logs},
            {"show.tree", Tree},         {"show.locks", Locks},   {"show.sequence", Sequence},
            {"show.all", All},           {"show.cap", Cap},       {"show.overview", Overview}};
        for (const auto& [id, kind] : views) {
            trigger(id);
            QVERIFY2(stage().kinds() == std::vector{kind}, id);
        }
        trigger("show.details");
        QVERIFY(details().isVisible());
        for (const bool isOpen : {true, false}) {
            trigger("console");
            QCOMPARE(shell().isShown("console"), isOpen);
        }
    }

    void theLookIsChosen() {
        for (const bool isDark : {true, false}) {
            trigger(isDark ? "theme.dark" : "theme.light");
            QCOMPARE(m_window->palette().color(QPalette::Window).lightness() < 128, isDark);
            QVERIFY(action("theme.dark").isChecked() == isDark && action("theme.light").isChecked() != isDark);
        }
        trigger("theme.system");
        QCOMPARE(m_look.mode(), Appearance::Mode::System);
        trigger("language.zh_CN");
        QCOMPARE(action("run.next").text(), "下一步");
        QVERIFY(!action("language.en").isChecked());
        trigger("language.en");
        QCOMPARE(action("run.next").text(), "Next");
        trigger("text.larger");
        QCOMPARE(m_look.textPercent(), 125);
    }

    void reducedMotionIsRemembered() {
        for (const bool isReduced : {true, false}) {
            trigger("view.reduceMotion");
            QCOMPARE(stage().isAnimated(), !isReduced);
            QCOMPARE(action("view.reduceMotion").isChecked(), isReduced);
            part<TwinStages>().setAnimated(true);
            emit shell().restoringSettings();
            QCOMPARE(stage().isAnimated(), !isReduced);
        }
    }

    void theClassGetsAWindowOnlyIfThatIsChosen() {
        const std::array<std::string, 3> choices{"present.inWindow", "present.here", "present.elsewhere"};
        for (const std::string& id : choices) {
            trigger(id);
            for (const std::string& other : choices) QCOMPARE(action(other).isChecked(), other == id);
            trigger("present");
            QCOMPARE(shell().mode.state().hasClassWindow(), id == "present.inWindow");
            trigger("present.stop");
        }
    }

    void aFileIsSavedUnderAnotherNameAndOpenedAgain() {
        const QString first = m_folder.filePath("first.lab"), second = m_folder.filePath("second.lab");
        for (const QString& path : {first, second}) {
            clickPower(2);
            trigger("file.saveAs");
            chooseFile(path);
            QTRY_COMPARE(shell().documents.path(), path);
        }
        trigger("file.open");
        chooseFile(first);
        QVERIFY(shell().documents.path() == first && !isRunning(server(2)));
        chooseIn("file.recent", "second.lab");
        QVERIFY(shell().documents.path() == second && isRunning(server(2)));
        action("quit").trigger();
        QVERIFY(!m_window->isVisible());
    }

    void eachKindOfExportOffersItsOwnFields() {
        using enum ExportDialog::Choice::Kind;
        const std::tuple<const char*, ExportDialog::Choice::Kind, const char*, const char*> rows[] = {
            {"Handout", Handout, "Pages to print", "Format Paper: PDF"},
            {"The lecture", Lecture, "A single file", "Format: HTML"},
            {"Image of the view", Stage, "The view exactly", "Format: SVG PNG PDF"},
            {"Image of the Sequence", Sequence, "The current experiment", "Format: SVG PNG PDF"},
            {"Image of the timeline", Timeline, "The visible range", "Format: SVG PNG PDF"},
            {"Storyboard", Strip, "One captioned image", "Format From To: PDF SVG PNG"},
            {"Video", Video, "A captioned animation", "Format From To: GIF"},
            {"Packets", Messages, "The packets sent", "Format From To: Mermaid ShiViz"},
            {"Narration", Narration, "The lecture's captions", "Format: Markdown"},
            {"All lessons", Site, "A folder with", "Format: HTML"}};
        trigger("file.export");
        for (const auto& [name, kind, meaning, fields] : rows) {
            clickKind(name);
            QCOMPARE(part<ExportDialog>().choice().kind, kind);
            QStringList labels = labelsOf(dialog()), formats;
            QVERIFY2(labels.takeFirst().startsWith(meaning), name);
            const auto* box = dialog().findChild<QComboBox*>("format");
            for (int row = 0; row < box->count(); ++row) formats << box->itemText(row);
            formats.removeOne("WebM");  // WebM is offered only where ffmpeg is installed.
            QCOMPARE(labels.join(' ') + ": " + formats.join(' '), fields);
        }
    }

    void anExportHasTheChosenFormatAndRange() {
        dropWindow();
        openPlayed(
            "servers 3\nstart all\nrun 1s\nC1 connect S1\nrun 1s\nC1 create /early\nrun 1s\nsay \"One.\"\n"
            "C1 create /middle\nrun 1s\nsay \"Two.\"\nC1 create /late\nrun 1s\n");
        shell().bench.client.ask(SeekToTime{msec(3500)});
        press(Qt::Key_M);
        const std::array<QString, 4> ranges[] = {{"Mermaid", "Step 1", "Bookmark 1", "/middle"},
                                                 {"ShiViz", "Beginning", "Step 2", "/early/middle"},
                                                 {"Mermaid", "Current position", "End", "/late"}};
        for (const auto& [format, from, to, paths] : ranges) {
            trigger("file.export");
            clickKind("Packets");
            setField("format", format);
            setField("from", from);
            setField("to", to);
            answerDialog("Export…");
            const QByteArray text = exported(from + (format == "Mermaid" ? ".mmd" : ".log"));
            for (const char* path : {"/early", "/middle", "/late"})
                QVERIFY2(text.contains(path) == paths.contains(path), text.constData());
            QCOMPARE(text.contains("sequenceDiagram"), format == "Mermaid");
        }
    }

    void aHandoutIsOnTheChosenPaper() {
        click("write");
        for (const auto& [paper, points] : {std::pair("Letter", "792"), {"A4", "842"}}) {
            trigger("file.export");
            clickKind("Handout");
            setField("paper", paper);
            answerDialog("Export…");
            const QByteArray pdf = exported(QString(paper) + ".pdf");
            QVERIFY2(pdf.mid(pdf.indexOf("/MediaBox"), 40).contains(points), paper);
        }
    }

    void aDoubleClickOnAKindExportsIt() {
        trigger("file.export");
        clickKind("Image of the view");
        QTest::mouseDClick(kinds().viewport(), Qt::LeftButton, {}, kinds().visualRect(kinds().currentIndex()).center());
        rest();
        QVERIFY(qobject_cast<QFileDialog*>(&dialog()));
        QVERIFY(exported("view.svg").contains("<svg"));
    }

    void cancelClosesADialogAndChangesNothing() {
        const auto opened = shell().bench.client.run();
        for (const char* id :
             {"file.export", "file.open", "file.saveAs", "worksheet", "sandbox.rules", "attach", "phones"}) {
            trigger(id);
            answerDialog("Cancel");
            QVERIFY2(!QApplication::activeModalWidget() && action(id).isEnabled() && !action(id).isChecked(), id);
            QVERIFY2(shell().bench.client.run() == opened && progress().branches.size() == 1, id);
        }
        QVERIFY(shell().documents.path().isEmpty());
        QVERIFY(!action("attach.detach").isEnabled() && !action("phones.code").isEnabled());
    }

    void theKeyTakesTheNewestOfferAndAButtonItsOwn() {
        QString taken;
        const auto offer = [&taken](const QString& name) {
            return UserMessage::Offer{name, [&taken, name] { taken += name; }};
        };
        shell().messages.post({.owner = "older", .text = "Older", .offers = {offer("a")}});
        shell().messages.post({.owner = "newer", .text = "Newer", .offers = {offer("b"), offer("c")}});
        trigger("message.accept");
        QCOMPARE(taken, "b");
        shell().messages.post({.owner = "older", .text = "Again", .offers = {offer("d"), offer("e")}});
        clickText("e");
        QCOMPARE(taken, "be");
    }

    void theFocusGoesToTheNextPartAndBack() {
        showView("event");
        stage().setFocus();
        const auto height = [this] { return m_window->focusWidget()->mapTo(m_window.get(), QPoint()).y(); };
        const int ofView = height();
        trigger("focus.next");
        QVERIFY(height() > ofView);
        trigger("focus.previous");
        QVERIFY(stage().hasFocus());
    }

    void helpListsEachKeyBesideItsAction() {
        trigger("help.keys");
        const QString keys = dialog().findChild<QTextBrowser*>()->toPlainText();
        QVERIFY2(keys.contains("\nJ\nNext bookmark\n"), qPrintable(keys));
        answerDialog("Close");
        QVERIFY(!QApplication::activeModalWidget());
        trigger("help.about");
        QVERIFY(dialog().findChild<QTextBrowser*>()->toPlainText().contains("GNU General Public License"));
    }

    void theManualGoesToTheChosenPageAndSection() {
        trigger("help.real");
        auto& manual = part<ManualWindow>();
        QCOMPARE(manual.pageName(), "real-zookeeper.md");
        const std::vector<ManualPage> pages = manualPages("en");
        const ManualPage& before = pages.at(control<QComboBox>("Page").currentIndex() - 1);
        pick("Page", before.title);
        QCOMPARE(manual.pageName(), before.name);
        trigger("help.reference");
        QCOMPARE(manual.pageName(), "zookeeper.md");
        pick("Contents", "    2.4");
        QCOMPARE(manual.section(), "2.4");
        enter("Find", "leader");
        press(Qt::Key_Return);
        const int firstHit = manual.page().textCursor().position();
        press(Qt::Key_Return);
        QVERIFY(manual.page().textCursor().position() > firstHit);
        press(Qt::Key_Return, Qt::ShiftModifier);
        QCOMPARE(manual.page().textCursor().position(), firstHit);
        const auto letters = [&manual] { return QFontInfo(manual.page().document()->defaultFont()).pixelSize(); };
        const int normal = letters();
        const QString section = manual.section();
        press(Qt::Key_Plus, Qt::ControlModifier);
        QVERIFY(letters() > normal);
        QCOMPARE(manual.section(), section);
        press(Qt::Key_Minus, Qt::ControlModifier);
        QCOMPARE(letters(), normal);
        press(Qt::Key_Escape);
        QVERIFY(!manual.isVisible());
    }

    void theWheelZoomsTheManualOnlyWithCtrl() {
        trigger("help.reference");
        pick("Contents", "    2.4");
        const QTextBrowser& page = part<ManualWindow>().page();
        const auto letters = [&page] { return QFontInfo(page.document()->defaultFont()).pixelSize(); };
        const auto turn = [&page](int angle, Qt::KeyboardModifiers with) {
            QWheelEvent event({9, 9}, {9, 9}, {}, {0, angle}, Qt::NoButton, with, Qt::NoScrollPhase, false);
            QApplication::sendEvent(page.viewport(), &event);
        };
        const int normal = letters();
        turn(120, Qt::ControlModifier);
        QVERIFY(letters() > normal);
        QCOMPARE(part<ManualWindow>().section(), "2.4");
        for (int i = 0; i < 4; ++i) turn(-30, Qt::ControlModifier);  // A touchpad sends parts of a notch.
        QCOMPARE(letters(), normal);
        const int scrolled = page.verticalScrollBar()->value();
        turn(-120, {});
        QVERIFY(letters() == normal && page.verticalScrollBar()->value() > scrolled);
    }

    void searchNamesEachServersStateAndAClickGoesThere() {
        perform("freeze S1");
        trigger("search");
        enter("Search", "server S");
        auto& results = control<QTreeWidget>("Search results");
        const QStringList expected{"S1 frozen", "S2 follower (FOLLOWING)", "S3 leader (LEADING)"};
        for (int row = 0; row < 3; ++row) QCOMPARE(results.model()->index(row, 1).data().toString(), expected.at(row));
        clickRow(results, results.model()->index(2, 1));
        QCOMPARE(selection(), Selection::ofServer({3}));
        QVERIFY(details().isVisible() && m_window->lens().treeServer() == ServerId{3});
    }
};

QTEST_MAIN(TestActions)
#include "tst_actions.moc"

// SPDX-License-Identifier: GPL-3.0-or-later
// What macOS expects of the window, as far as any system can check it: keys, menu roles, and files from Finder.
#include "tests/ui/widgets/window_fixture.h"
#include "ui/widgets/shell/system_keys.h"

#include <QDialog>
#include <QFileOpenEvent>
#include <QMenu>
#include <QMenuBar>

using namespace zab;

class TestMacOS : public WindowFixture {
    Q_OBJECT

    static QString keysOf(const ActionSpec& spec, QOperatingSystemVersion::OSType system) {
        return QKeySequence::listToString(keysOnSystem(spec, system));
    }
    static void collectRoles(const QList<QAction*>& entries, QStringList& moved) {
        for (const QAction* entry : entries) {
            if (entry->isSeparator()) continue;
            if (entry->menuRole() != QAction::NoRole) moved << entry->text();
            if (!entry->menu()) continue;
            emit entry->menu()->aboutToShow();
            collectRoles(entry->menu()->actions(), moved);
        }
    }
    static void doubleClickInFinder(const QString& path) {
        QFileOpenEvent event(path);
        QCoreApplication::sendEvent(qApp, &event);
    }
    QString titled(const QString& title) const {
        QFile file(m_folder.filePath(title + ".lab"));
        if (file.open(QIODevice::WriteOnly)) file.write("title \"" + title.toUtf8() + "\"\nservers 3\nstart all\n");
        return file.fileName();
    }

    QTemporaryDir m_folder;

private slots:
    void init() { makeWindow(); }
    void cleanup() { dropWindow(); }

    void theSystemsKeysMoveToControl() {
        const ActionSpec spec{.id = "any",
                              .label = "Any",
                              .keys = "Ctrl+H; Ctrl+Shift+Q; Ctrl+M; Ctrl+Space; Ctrl+Tab; Ctrl+`; Ctrl+K; H"};
        QCOMPARE(keysOf(spec, QOperatingSystemVersion::MacOS),
                 "Meta+H; Meta+Shift+Q; Meta+M; Meta+Space; Meta+Tab; Meta+`; Ctrl+K; H");
        for (const auto system : {QOperatingSystemVersion::Windows, QOperatingSystemVersion::Unknown})
            QCOMPARE(keysOf(spec, system), QString::fromStdString(spec.keys));
    }

    void onlyHealingHasAnotherKeyAndNoneIsTakenTwice() {
        QStringList changed;
        QList<QKeySequence> taken;
        for (const ActionSpec& spec : shell().actions.specs()) {
            const QString onMac = keysOf(spec, QOperatingSystemVersion::MacOS);
            if (onMac == keysOf(spec, QOperatingSystemVersion::Unknown))
                taken << keysOnSystem(spec, QOperatingSystemVersion::MacOS);
            else changed << spec.label() + ": " + onMac;
        }
        QCOMPARE(changed, QStringList{"Heal all links: Meta+H"});
        QVERIFY(!taken.contains(QKeySequence("Meta+H")));
        QVERIFY(taken.contains(QKeySequence("Ctrl+Q")));
    }

    void onlyQuitAndAboutGoToTheApplicationMenu() {
        QStringList moved;
        collectRoles(m_window->menuBar()->actions(), moved);
        QCOMPARE(moved, (QStringList{"Quit", "About ZabLab"}));
        QCOMPARE(action("quit").menuRole(), QAction::QuitRole);
        QCOMPARE(action("help.about").menuRole(), QAction::AboutRole);
    }

    void aFileFromFinderOpensAndLeavesHome() {
        QVERIFY(m_window->documents().openReadyLesson());
        action("home").trigger();  // without waiting: the event arrives while the program starts
        doubleClickInFinder(titled("第一课 one"));
        rest();
        QCOMPARE(m_window->documents().title(), "第一课 one");
        QVERIFY(!shell().mode.layout().home);
    }

    void aFileFromFinderWaitsForAnOpenDialog() {
        QVERIFY(m_window->documents().open(titled("Before")));
        rest();
        QDialog dialog(m_window.get());
        dialog.open();
        doubleClickInFinder(titled("After"));
        rest();
        QCOMPARE(m_window->documents().title(), "Before");
        dialog.reject();
        QTRY_COMPARE(m_window->documents().title(), "After");
    }

    void aMissingFileFromFinderIsReported() {
        doubleClickInFinder(m_folder.filePath("gone.lab"));
        QVERIFY2(message("document").contains("gone.lab"), qPrintable(message("document")));
    }
};

QTEST_MAIN(TestMacOS)
#include "tst_macos.moc"

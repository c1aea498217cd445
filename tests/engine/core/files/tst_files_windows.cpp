// SPDX-License-Identifier: GPL-3.0-or-later
// Drives, backslashes, and files that another program holds open.
#include "tests/engine/core/files/folder_fixture.h"

#include <chrono>
#include <thread>

using namespace zab;

namespace {

class TestFilesWindows : public QObject {
    Q_OBJECT

private slots:
    void aPathSplitsAtEitherSeparatorAndAfterADrive() {
        using Parts = std::pair<std::string, std::string>;
        QCOMPARE(platform::splitPath(R"(C:\a/b\c.lab)"), Parts(R"(C:\a/b\)", "c.lab"));
        QCOMPARE(platform::splitPath("C:c.lab"), Parts("C:", "c.lab"));
        QCOMPARE(platform::splitPath(R"(C:\)"), Parts(R"(C:\)", ""));
        QCOMPARE(platform::splitPath(R"(\\server\share\a\)"), Parts(R"(\\server\share\)", "a"));
    }

    void savingWaitsForAVirusScanner() {
        const tests::EmptyFolder folder;
        QVERIFY(!files::writeFile(folder.path("a"), "old"));
        QFile scanned(QString::fromStdString(folder.path("a")));
        QVERIFY(scanned.open(QIODevice::ReadOnly));
        std::thread scanner([&scanned] {
            std::this_thread::sleep_for(std::chrono::milliseconds(50));
            scanned.close();
        });
        const std::error_code error = files::writeFile(folder.path("a"), "new");
        scanner.join();
        QVERIFY(!error);
        QCOMPARE(folder.content("a"), "new");
    }

    void aFileThatStaysOpenElsewhereKeepsItsContent() {
        const tests::EmptyFolder folder;
        QVERIFY(!files::writeFile(folder.path("a"), "old"));
        QFile held(QString::fromStdString(folder.path("a")));
        QVERIFY(held.open(QIODevice::ReadOnly));
        QVERIFY(files::writeFile(folder.path("a"), "new"));
        QCOMPARE(folder.content("a"), "old");
        QCOMPARE(folder.names(), QStringList{"a"});
    }

    void nobodyCanDeleteALockThatIsHeld() {
        const tests::EmptyFolder folder;
        files::FileLock lock;
        QVERIFY(!lock.acquire(folder.path("lock")));
        QVERIFY(!QFile::remove(QString::fromStdString(folder.path("lock"))));
    }

    void aNameThatWindowsForbidsHasAReason() {
        const tests::EmptyFolder folder;
        const std::error_code error = files::writeFile(folder.path("what?.lab"), "");
        QVERIFY(error && error.message().size() > 10 && !error.message().ends_with('.'));
        QCOMPARE(folder.names(), QStringList());
    }

    void theNullDeviceIsWrittenToAndNotReplaced() { QVERIFY(!files::writeFile("NUL", "gone")); }
};

}  // namespace

QTEST_APPLESS_MAIN(TestFilesWindows)
#include "tst_files_windows.moc"

// SPDX-License-Identifier: GPL-3.0-or-later
// What users rely on when a file is written, on every system.
#include "tests/engine/core/files/folder_fixture.h"

using namespace zab;

namespace {

class TestFiles : public QObject {
    Q_OBJECT

private slots:
    void unusualNamesWorkOrHaveAReason() {
        const tests::EmptyFolder folder;
        QVERIFY(!files::writeFile(folder.path(std::string(255, 'n')), "long"));
        QVERIFY(!files::makeFolder(folder.path("a/b/../c/")) && !files::writeFile(folder.path("a/c/课"), ""));
        QVERIFY(files::writeFile(folder.path("a"), "") == std::errc::is_a_directory);
        QVERIFY(files::writeFile(folder.path("none/a"), "") == std::errc::no_such_file_or_directory);
        QVERIFY(files::makeFolder(folder.path("a/c/课")) == std::errc::not_a_directory);
        QVERIFY(files::writeFile("", "") && files::makeFolder("") && !files::removeFile(folder.path("none")));
    }

    void aFileIsReplacedWholeAndLeavesNothingElse() {
        const tests::EmptyFolder folder;
        QVERIFY(!files::writeFile(folder.path("第 1 课.lab"), "a long old text\n"));
        QVERIFY(!files::writeFile(folder.path("第 1 课.lab"), "new\n\x1a\r\n"));
        QCOMPARE(folder.content("第 1 课.lab"), "new\n\x1a\r\n");
        std::vector<std::string> names;
        QVERIFY(!files::listFolder(folder.path(""), names));
        QCOMPARE(names, std::vector<std::string>{"第 1 课.lab"});
        QVERIFY(!files::syncExisting(folder.path("第 1 课.lab")) && !files::syncExisting(folder.path("")));
    }

    void aPathMayBeLongerThan260Characters() {
        const tests::EmptyFolder folder;
        const std::string deep = folder.path(std::string(150, 'a') + "/" + std::string(150, 'b'));
        std::vector<std::string> names;
        QVERIFY(!files::makeFolder(deep) && !files::writeFile(deep + "/c", "deep") && !files::listFolder(deep, names));
        QCOMPARE(names, std::vector<std::string>{"c"});
    }

    void twoNamesOfOneFileAreRecognized() {
        const tests::EmptyFolder folder;
        QVERIFY(!files::writeFile(folder.path("课"), "") && !files::writeFile(folder.path("b"), ""));
        QVERIFY(files::isSameFile(folder.path("课"), folder.path("./课")));
        QVERIFY(!files::isSameFile(folder.path("课"), folder.path("b")));
        QVERIFY(!files::isSameFile(folder.path("none"), folder.path("none")));
    }

    void aLockedFileCanBeReadCutAndContinued() {
        const tests::EmptyFolder folder;
        files::AppendFile file, other;
        QVERIFY(!file.create(folder.path("a")) && !file.lock() && !file.append("one two", 100));
        QVERIFY(!other.open(folder.path("a")) && files::isLockTaken(other.lock()));
        QVERIFY(!file.truncate(4) && !file.append("three") && !file.sync());
        QCOMPARE(folder.content("a"), "one three");
    }

    void aLockExcludesOthersUntilItEnds() {
        const tests::EmptyFolder folder;
        auto first = std::make_unique<files::FileLock>();
        QVERIFY(!first->acquire(folder.path("lock")));
        QVERIFY(files::isLockTaken(files::FileLock().acquire(folder.path("lock"))));
        QCOMPARE(folder.names(), QStringList{"lock"});
        first.reset();
        QCOMPARE(folder.names(), QStringList());
        QVERIFY(!files::FileLock().acquire(folder.path("lock")));
    }
};

}  // namespace

QTEST_APPLESS_MAIN(TestFiles)
#include "tst_files.moc"

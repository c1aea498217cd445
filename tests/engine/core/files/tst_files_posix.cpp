// SPDX-License-Identifier: GPL-3.0-or-later
// Links, permissions, pipes, and size limits. tests/clients/tst_data_dir_faults.py makes the system calls fail.
#include "tests/engine/core/files/folder_fixture.h"
#include "tests/size_limit.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <stdexcept>

using namespace zab;

namespace {

class TestFilesPosix : public QObject {
    Q_OBJECT

private slots:
    void aFailedWriteLeavesTheOldFileAndNothingElse() {
        const tests::EmptyFolder folder;
        QVERIFY(!files::writeFile(folder.path("a"), "old"));
        const auto writeTooMuch = [&folder] {
            const tests::SizeLimit limit(10);
            return files::writeFile(folder.path("a"), std::string(11, 'x'), {.mayOverwriteInPlace = true});
        };
        QVERIFY(writeTooMuch() == std::errc::file_too_large);
        const auto throwing = [](const files::Sink&) { throw std::runtime_error("no content"); };
        QVERIFY_THROWS_EXCEPTION(std::runtime_error, QVERIFY(files::writeFile(folder.path("a"), throwing)));
        QCOMPARE(folder.content("a"), "old");
        QCOMPARE(folder.names(), QStringList{"a"});
    }

    void symbolicLinksStay() {
        const tests::EmptyFolder folder;
        QVERIFY(symlink("second", folder.path("first").c_str()) == 0);
        QVERIFY(symlink(folder.path("a").c_str(), folder.path("second").c_str()) == 0);
        for (const char* content : {"to a file that is missing", "to one that exists"}) {
            QVERIFY(!files::writeFile(folder.path("first"), content));
            QCOMPARE(folder.content("a"), content);
        }
        QVERIFY(QFileInfo(QString::fromStdString(folder.path("first"))).isSymLink());
        QVERIFY(QFileInfo(QString::fromStdString(folder.path("second"))).isSymLink());
    }

    void permissionsStayAndANewFileObeysTheUmask() {
        const tests::EmptyFolder folder;
        const mode_t usual = umask(027);
        struct stat made = {}, replaced = {};
        const bool works = !files::writeFile(folder.path("a"), "1") && stat(folder.path("a").c_str(), &made) == 0 &&
                           chmod(folder.path("a").c_str(), 0706) == 0 && !files::writeFile(folder.path("a"), "2") &&
                           stat(folder.path("a").c_str(), &replaced) == 0;
        umask(usual);
        QVERIFY(works);
        QCOMPARE(made.st_mode & 0777U, 0640U);
        QCOMPARE(replaced.st_mode & 0777U, 0706U);
    }

    void writeProtectionCounts() {
        const tests::EmptyFolder folder;
        if (geteuid() == 0) QSKIP("root may write everything");
        QVERIFY(!files::writeFile(folder.path("a"), "old") && !files::writeFile(folder.path("b"), "old"));
        QVERIFY(chmod(folder.path("a").c_str(), 0444) == 0);
        QVERIFY(files::writeFile(folder.path("a"), "new", {.mayOverwriteInPlace = true}) ==
                std::errc::permission_denied);
        QVERIFY(chmod(folder.path("").c_str(), 0555) == 0);
        const std::error_code replacing = files::writeFile(folder.path("b"), "new");
        const std::error_code overwriting = files::writeFile(folder.path("b"), "n", {.mayOverwriteInPlace = true});
        QVERIFY(chmod(folder.path("").c_str(), 0700) == 0 && replacing == std::errc::permission_denied && !overwriting);
        QCOMPARE(folder.content("a") + folder.content("b"), "oldn");
    }

    void aPipeAndAnOpenDescriptorAreWrittenToAndNotReplaced() {
        const tests::EmptyFolder folder;
        QVERIFY(mkfifo(folder.path("pipe").c_str(), 0600) == 0);
        const int pipe = open(folder.path("pipe").c_str(), O_RDONLY | O_NONBLOCK);
        const int file = open(folder.path("file").c_str(), O_RDWR | O_CREAT, 0600);
        QVERIFY(!files::writeFile(folder.path("pipe"), "one") &&
                !files::writeFile("/dev/fd/" + std::to_string(file), "two"));
        char bytes[7] = {};
        QVERIFY(read(pipe, bytes, 3) == 3 && pread(file, bytes + 3, 3, 0) == 3 && close(pipe) == 0 && close(file) == 0);
        QCOMPARE(QByteArray(bytes), "onetwo");
    }

    void aFailedAppendIsCutOff() {
        const tests::EmptyFolder folder;
        files::AppendFile file;
        QVERIFY(!file.create(folder.path("a")) && !file.append("one\n"));
        const auto appendTooMuch = [&file] {
            const tests::SizeLimit limit(6);
            return file.append("two\n");
        };
        QVERIFY(appendTooMuch() == std::errc::file_too_large);
        QVERIFY(!file.append("3") && !file.close() && !file.open(folder.path("a")));
        QVERIFY(!file.append("4", 3) && !file.append("5", 3) && !file.close());
        QCOMPARE(folder.content("a"), QByteArray("one\n345\0\0", 9));
    }
};

}  // namespace

QTEST_APPLESS_MAIN(TestFilesPosix)
#include "tst_files_posix.moc"

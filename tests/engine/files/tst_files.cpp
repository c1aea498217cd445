// SPDX-License-Identifier: GPL-3.0-or-later
// What users rely on when a file is written. tests/clients/tst_data_dir_faults.py makes the system calls fail.
#include "engine/files/files.h"

#include <QDir>
#include <QTemporaryDir>
#include <QTest>

#include <fcntl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

#include <csignal>
#include <stdexcept>

using namespace zab;

namespace {

QByteArray contentOf(const std::string& path) {
    QFile file(QString::fromStdString(path));
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray("unreadable");
}

/// While this lives, no file can grow beyond `bytes`.
class SizeLimit {
public:
    explicit SizeLimit(rlim_t bytes) {
        std::signal(SIGXFSZ, SIG_IGN);
        getrlimit(RLIMIT_FSIZE, &m_usual);
        const rlimit limit{bytes, m_usual.rlim_max};
        setrlimit(RLIMIT_FSIZE, &limit);
    }
    ~SizeLimit() { setrlimit(RLIMIT_FSIZE, &m_usual); }

private:
    rlimit m_usual{};
};

class TestFiles : public QObject {
    Q_OBJECT

    std::string path(const std::string& name) const { return m_folder->path().toStdString() + "/" + name; }
    QStringList names() const {
        return QDir(m_folder->path()).entryList(QDir::AllEntries | QDir::Hidden | QDir::System | QDir::NoDotAndDotDot);
    }

    std::unique_ptr<QTemporaryDir> m_folder;

private slots:
    void init() { m_folder = std::make_unique<QTemporaryDir>(); }

    void aFailedWriteLeavesTheOldFileAndNothingElse() {
        QVERIFY(!files::writeFile(path("a"), "old"));
        const auto writeTooMuch = [this] {
            const SizeLimit limit(10);
            return files::writeFile(path("a"), std::string(11, 'x'), {.mayOverwriteInPlace = true});
        };
        QVERIFY(writeTooMuch() == std::errc::file_too_large);
        const auto throwing = [](const files::Sink&) { throw std::runtime_error("no content"); };
        QVERIFY_THROWS_EXCEPTION(std::runtime_error, QVERIFY(files::writeFile(path("a"), throwing)));
        QCOMPARE(contentOf(path("a")), "old");
        QCOMPARE(names(), QStringList{"a"});
    }

    void symbolicLinksStay() {
        QVERIFY(symlink("second", path("first").c_str()) == 0);
        QVERIFY(symlink(path("a").c_str(), path("second").c_str()) == 0);
        for (const char* content : {"to a file that is missing", "to one that exists"}) {
            QVERIFY(!files::writeFile(path("first"), content));
            QCOMPARE(contentOf(path("a")), content);
        }
        QVERIFY(QFileInfo(m_folder->filePath("first")).isSymLink());
        QVERIFY(QFileInfo(m_folder->filePath("second")).isSymLink());
    }

    void permissionsStayAndANewFileObeysTheUmask() {
        const mode_t usual = umask(027);
        struct stat made = {}, replaced = {};
        const bool works = !files::writeFile(path("a"), "1") && stat(path("a").c_str(), &made) == 0 &&
                           chmod(path("a").c_str(), 0706) == 0 && !files::writeFile(path("a"), "2") &&
                           stat(path("a").c_str(), &replaced) == 0;
        umask(usual);
        QVERIFY(works);
        QCOMPARE(made.st_mode & 0777U, 0640U);
        QCOMPARE(replaced.st_mode & 0777U, 0706U);
    }

    void writeProtectionCounts() {
        if (geteuid() == 0) QSKIP("root may write everything");
        QVERIFY(!files::writeFile(path("a"), "old") && !files::writeFile(path("b"), "old"));
        QVERIFY(chmod(path("a").c_str(), 0444) == 0);
        QVERIFY(files::writeFile(path("a"), "new", {.mayOverwriteInPlace = true}) == std::errc::permission_denied);
        QVERIFY(chmod(path("").c_str(), 0555) == 0);
        const std::error_code replacing = files::writeFile(path("b"), "new");
        const std::error_code overwriting = files::writeFile(path("b"), "n", {.mayOverwriteInPlace = true});
        QVERIFY(chmod(path("").c_str(), 0700) == 0 && replacing == std::errc::permission_denied && !overwriting);
        QCOMPARE(contentOf(path("a")) + contentOf(path("b")), "oldn");
    }

    void aPipeAndAnOpenDescriptorAreWrittenToAndNotReplaced() {
        QVERIFY(mkfifo(path("pipe").c_str(), 0600) == 0);
        const int pipe = open(path("pipe").c_str(), O_RDONLY | O_NONBLOCK);
        const int file = open(path("file").c_str(), O_RDWR | O_CREAT, 0600);
        QVERIFY(!files::writeFile(path("pipe"), "one") && !files::writeFile("/dev/fd/" + std::to_string(file), "two"));
        char bytes[7] = {};
        QVERIFY(read(pipe, bytes, 3) == 3 && pread(file, bytes + 3, 3, 0) == 3 && close(pipe) == 0 && close(file) == 0);
        QCOMPARE(QByteArray(bytes), "onetwo");
    }

    void unusualNamesWorkOrHaveAReason() {
        QVERIFY(!files::writeFile(path(std::string(255, 'n')), "long"));
        QVERIFY(!files::makeFolder(path("a/b/../c/")) && !files::writeFile(path("a/c/课"), ""));
        QVERIFY(files::writeFile(path("a"), "") == std::errc::is_a_directory);
        QVERIFY(files::writeFile(path("none/a"), "") == std::errc::no_such_file_or_directory);
        QVERIFY(files::makeFolder(path("a/c/课")) == std::errc::not_a_directory);
        QVERIFY(files::writeFile("", "") && files::makeFolder("") && !files::removeFile(path("none")));
    }

    void aFailedAppendIsCutOff() {
        files::AppendFile file;
        QVERIFY(!file.create(path("a")) && !file.append("one\n"));
        const auto appendTooMuch = [&file] {
            const SizeLimit limit(6);
            return file.append("two\n");
        };
        QVERIFY(appendTooMuch() == std::errc::file_too_large);
        QVERIFY(!file.append("3") && !file.close() && !file.open(path("a")));
        QVERIFY(!file.append("4", 3) && !file.append("5", 3) && !file.close());
        QCOMPARE(contentOf(path("a")), QByteArray("one\n345\0\0", 9));
    }

    void aLockExcludesOthersUntilItEnds() {
        auto first = std::make_unique<files::FileLock>();
        QVERIFY(!first->acquire(path("lock")));
        QVERIFY(files::isLockTaken(files::FileLock().acquire(path("lock"))));
        QCOMPARE(names(), QStringList{"lock"});
        first.reset();
        QCOMPARE(names(), QStringList());
        QVERIFY(!files::FileLock().acquire(path("lock")));
    }
};

}  // namespace

QTEST_APPLESS_MAIN(TestFiles)
#include "tst_files.moc"

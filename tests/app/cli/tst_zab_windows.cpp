// SPDX-License-Identifier: GPL-3.0-or-later
// What a shell, Explorer, and the C library do differently on Windows.
#include "tests/app/zab_process.h"

#include <QDir>
#include <QImage>
#include <QTest>
#include <QtEndian>

using namespace zab;

class TestZabWindows : public QObject {
    Q_OBJECT

    static QByteArray inUtf16(QStringView text) {
        return {reinterpret_cast<const char*>(text.data()), text.size() * 2};
    }
    /// From the header of a PE file: 2 is a program with windows, 3 is one with a console.
    static int subsystemOf(const QByteArray& program) {
        const auto header = qFromLittleEndian<quint32>(program.constData() + 0x3c);
        return qFromLittleEndian<quint16>(program.constData() + header + 0x5c);
    }

private slots:
    void onlyZabOpensAConsoleAndBothNameTheirVersion() {
        const QByteArray zab = tests::contentOf(ZAB_BINARY_DIR "/zab.exe");
        const QByteArray zablab = tests::contentOf(ZAB_BINARY_DIR "/zablab.exe");
        QVERIFY(!zab.isEmpty() && !zablab.isEmpty());
        QCOMPARE(subsystemOf(zab), 3);
        QCOMPARE(subsystemOf(zablab), 2);
        QVERIFY(zab.contains(inUtf16(u"ProductVersion")) && zablab.contains(inUtf16(u"ProductVersion")));
    }

    void wildcardsAreExpandedInAFolderWithAChineseName() {
        const QTemporaryDir folder(QDir::temp().filePath("第 1 讲-XXXXXX"));
        tests::fileWith(folder, "servers 3\r\nstart all\r\nrun until leader\r\nexpect leader S3\r\n", "甲.lab");
        tests::fileWith(folder, "servers 3\r\nnonsense\r\n", "乙.lab");
        const tests::Called both = tests::callZab({"check", QDir::toNativeSeparators(folder.filePath("*.lab"))});
        QVERIFY2((both.out + both.err).contains("乙.lab:2"), qPrintable(both.out + both.err));
        QCOMPARE(tests::callZab({"run", QDir::toNativeSeparators(folder.filePath("甲.l?b"))}).code, 0);
        const tests::Called none = tests::callZab({"run", folder.filePath("none.lab")});
        QVERIFY2(none.code == 2 && none.err.endsWith(".\n") && !none.err.contains(".."), qPrintable(none.err));
    }

    void aWildcardNeverPicksAFileToWrite() {
        const QTemporaryDir folder;
        const QString script = tests::fileWith(folder, "servers 3\nstart all\nrun until leader\n", "run.lab");
        const QString notes = tests::fileWith(folder, "my notes", "notes.txt");
        QCOMPARE(tests::callZab({"run", script, "--trace", folder.filePath("*.txt")}).code, 2);
        QCOMPARE(tests::contentOf(notes), "my notes");
    }

    void aBatchFileIsTestedByItsName() {
        const QTemporaryDir folder(QDir::temp().filePath("my tools XXXXXX"));
        tests::fileWith(folder, "@echo FAIL: %1\r\n", "build.cmd");
        const tests::Called test =
            tests::callZab({"test", "--out", folder.path(), "--", folder.filePath("build"), "a & b"});
        QVERIFY2(test.out.contains("Fails without any fault: \"a & b\"."), qPrintable(test.out + test.err));
    }

    void anImageOnStandardOutputArrivesUnchanged() {
        QProcess zab;
        zab.start(ZAB_BINARY_DIR "/zab", {"export", ZAB_SOURCE_DIR "/resources/lessons/04-zxid.lab", "--png", "-"});
        QVERIFY(zab.waitForFinished(600'000));
        QVERIFY(!QImage::fromData(zab.readAllStandardOutput(), "PNG").isNull());
    }

    /// The end of the input and the end of the process come at the same time.
    void aServerThatIsToldToQuitAlwaysEnds() {
        for (int run = 0; run < (qEnvironmentVariableIsSet("ZAB_ALL") ? 300 : 20); ++run) {
            QProcess zab;
            zab.start(ZAB_BINARY_DIR "/zab", {"serve", "--client-port", "0"});
            zab.write("quit\n");
            zab.closeWriteChannel();
            QVERIFY(zab.waitForFinished(120'000));
            QCOMPARE(zab.exitCode(), 0);
        }
    }

    void aServerTakesCommandsAndStopsInOrderWhenAskedToClose() {
        const QTemporaryDir folder(QDir::temp().filePath("数据 XXXXXX"));
        QProcess zab;
        zab.start(ZAB_BINARY_DIR "/zab", {"serve", "--client-port", "0", "--data-dir", folder.path()});
        QVERIFY(zab.waitForReadyRead(600'000) && zab.readLine().startsWith("serving "));
        QVERIFY(QFile::exists(folder.filePath("zab.lock")));
        zab.setReadChannel(QProcess::StandardError);
        zab.write("crash 2\r\n");
        QVERIFY(zab.waitForReadyRead(600'000));
        QCOMPARE(zab.readLine(), "ok crash S2\n");
        zab.terminate();
        QVERIFY(zab.waitForFinished(600'000));
        QCOMPARE(zab.exitCode(), 0);
        QVERIFY(!QFile::exists(folder.filePath("zab.lock")));
    }
};

QTEST_GUILESS_MAIN(TestZabWindows)
#include "tst_zab_windows.moc"

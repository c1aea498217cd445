// SPDX-License-Identifier: GPL-3.0-or-later
// Which commands are batch files on Windows, and how their arguments reach cmd.exe.
#include "engine/core/platform/batch_file.h"

#include <QTemporaryDir>
#include <QTest>

using namespace zab;

class TestBatchFile : public QObject {
    Q_OBJECT

private slots:
    void aCommandIsFoundAsTheShellFindsIt() {
        const QTemporaryDir current, tools;
        for (const QString& path :
             {current.filePath("gradlew.bat"), current.filePath("java.exe"), tools.filePath("java.cmd"),
              tools.filePath("mvn"), tools.filePath("mvn.cmd"), tools.filePath("go.exe"), tools.filePath("go.bat")})
            QVERIFY(QFile(path).open(QIODevice::WriteOnly));
        const QStringList folders{current.path(), tools.path()};
        for (const QString& command : QStringList{"mvn", "mvn.cmd", tools.filePath("mvn")})
            QCOMPARE(platform::batchFileFor(command, folders), tools.filePath("mvn.cmd"));
        QCOMPARE(platform::batchFileFor("./gradlew", folders), current.filePath("gradlew.bat"));
        for (const char* command : {"java", "go", "./mvn", "mvn.exe", "missing"})
            QCOMPARE(platform::batchFileFor(command, folders), QString());
    }

    void argumentsStayText() {
        const QString line =
            platform::cmdArgumentsFor("C:\\My Tools\\mvn.cmd", {"test", "", "a&b", "a\"b", "5%", "a b\\"});
        QCOMPARE(QString(line).replace(u'"', u'\''),
                 "/d /e:on /v:off /s /c ''C:\\My Tools\\mvn.cmd' test '' 'a&b' 'a''b' '5%%cd:~,%' 'a b\\\\''");
    }
};

QTEST_GUILESS_MAIN(TestBatchFile)
#include "tst_batch_file.moc"

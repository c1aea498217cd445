// SPDX-License-Identifier: GPL-3.0-or-later
// What is installed works outside the checkout: both programs play a lesson from an empty folder.
#include <QDir>
#include <QFile>
#include <QProcess>
#include <QTemporaryDir>
#include <QtTest>

namespace {

#ifdef Q_OS_MACOS
const QString kPrograms = "zablab.app/Contents/MacOS/", kLessons = "zablab.app/Contents/Resources/resources/lessons/";
#else
const QString kPrograms = "bin/", kLessons = "share/zablab/lessons/";
#endif

}  // namespace

class TestInstall : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() {
        QVERIFY(m_dir.isValid());
        run(QStringLiteral(ZAB_CMAKE), {"--install", ZAB_BINARY_DIR, "--prefix", m_dir.path()});
        QVERIFY2(m_exitCode == 0, qPrintable(m_said));
    }

    void theCommandLinePlaysALesson() {
        run(m_dir.filePath(kPrograms + "zab"), {"run", kLessons + "01-first-election.lab", "--digest"});
        QVERIFY2(m_exitCode == 0, qPrintable(m_said));
        QVERIFY2(m_said.contains("S5"), qPrintable(m_said));  // who leads
    }

    void theWindowPlaysALesson() {
        run(m_dir.filePath(kPrograms + "zablab"), {"--headless", "pictures", kLessons + "01-first-election.lab"});
        QVERIFY2(m_exitCode == 0, qPrintable(m_said));
        QVERIFY(QDir(m_dir.filePath("pictures")).entryList({"*.png"}).size() > 3);
    }

#ifdef Q_OS_LINUX
    void theDesktopKnowsItsFiles() {
        const auto text = [this](const char* name) {
            QFile file(m_dir.filePath(name));
            return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
        };
        QVERIFY(text("share/mime/packages/zablab.xml").contains("type=\"application/x-zablab\""));
        QVERIFY(text("share/applications/zablab.desktop").contains("MimeType=application/x-zablab;"));
        for (const char* name :
             {"share/man/man1/zab.1.gz", "share/man/man1/zablab.1.gz", "share/icons/hicolor/scalable/apps/zablab.svg"})
            QVERIFY2(!text(name).isEmpty(), name);
    }

    void theManPagesHaveEveryOption() {
        for (const QString program : {"zab", "zablab"}) {
            run(m_dir.filePath("bin/" + program), {"--help"});
            const QString help = m_said;
            run("gzip", {"-dc", "share/man/man1/" + program + ".1.gz"});
            const QString page = QString(m_said).remove('\\');
            const QRegularExpression option(R"(^ {2,6}(--[-a-z]+))", QRegularExpression::MultilineOption);
            QVERIFY(help.count(option) > 10);
            for (const QRegularExpressionMatch& match : option.globalMatch(help))
                QVERIFY2(page.contains(".TP\n.B " + match.captured(1)), qPrintable(match.captured(1)));
        }
    }
#endif

private:
    /// From the installed folder; what it says and its exit code are kept.
    void run(const QString& program, const QStringList& words) {
        QProcess process;
        process.setProcessChannelMode(QProcess::MergedChannels);
        process.setWorkingDirectory(m_dir.path());
        process.start(program, words);
        const bool ended = process.waitForFinished(300000) && process.exitStatus() == QProcess::NormalExit;
        m_exitCode = ended ? process.exitCode() : -1;
        m_said = QString::fromUtf8(process.readAll()) + process.errorString();
    }

    QTemporaryDir m_dir;
    int m_exitCode = -1;
    QString m_said;
};

QTEST_GUILESS_MAIN(TestInstall)
#include "tst_install.moc"

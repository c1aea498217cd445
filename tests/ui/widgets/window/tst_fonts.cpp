// SPDX-License-Identifier: GPL-3.0-or-later
// On a computer without fonts: a package's own are found, a missing one is reported, and every widget gets ours.
#include "tests/app/zab_process.h"
#include "tests/systems.h"
#include "tests/ui/widgets/window_fixture.h"
#include "ui/drawing/theme/fonts.h"
#include "ui/widgets/help/manual_pages.h"
#include "ui/widgets/help/manual_window.h"

#include <QDirIterator>
#include <QFontDatabase>
#include <QMenu>
#include <QTextBlock>
#include <QTextBrowser>
#include <QToolTip>

using namespace zab;

/// As Qt does on Windows and macOS, it gives some classes the system's font whenever the application gets a style.
class SystemFontsByClass : public QWidget {
    void changeEvent(QEvent*) override {
        if (std::exchange(m_style, QApplication::style()) == QApplication::style()) return;
        for (const char* name : {"QMenu", "QTipLabel"}) QApplication::setFont(QFont("System"), name);
    }
    const QStyle* m_style = nullptr;
};

class TestFonts : public WindowFixture {
    Q_OBJECT

    /// Empty if it is not where Linux keeps it.
    static QString fontFile(const QString& pattern) {
        QDirIterator files("/usr/share/fonts", {pattern}, QDir::Files, QDirIterator::Subdirectories);
        return files.hasNext() ? files.next() : QString();
    }
    bool canHideFonts() const {
        return tests::isLinux() && !m_inter.isEmpty() && !m_symbols.isEmpty() && !m_chinese.isEmpty();
    }

    const QString m_inter = fontFile("Inter-Regular.*"), m_symbols = fontFile("DejaVuSans.ttf"),
                  m_chinese = fontFile("wqy-microhei.ttc");

public:
    static void initMain() {
        static const QTemporaryDir folder;
        qputenv("FONTCONFIG_FILE", QFile::encodeName(tests::fileWith(folder, "<fontconfig/>", "fonts.conf")));
    }

private slots:
    void cleanup() { dropWindow(); }

    void theWindowSaysWhatToInstall() {
        if (!canHideFonts()) QSKIP("needs fontconfig and the fonts of the packages");
        QTest::ignoreMessage(QtWarningMsg, QRegularExpression("^No fonts were found"));
        makeWindow();
        QFontDatabase::addApplicationFont(m_inter);
        makeWindow();
        QVERIFY2(message("fonts").contains("Install the font DejaVu Sans"), qPrintable(message("fonts")));
        QFontDatabase::addApplicationFont(m_symbols);
        makeWindow();
        QCOMPARE(message("fonts"), QString());
        trigger("language.zh_CN");
        QVERIFY(message("fonts").startsWith("No Chinese font was found"));
        m_window->shell().messages.takeOffer("fonts", 0);
        QCOMPARE(m_look.language(), "en");
        QCOMPARE(message("fonts"), QString());
        QFontDatabase::addApplicationFont(m_chinese);
        trigger("language.zh_CN");
        QCOMPARE(message("fonts"), QString());
    }

    void zabUsesTheFontsOfItsPackage() {
        if (!canHideFonts()) QSKIP("needs fontconfig and the fonts of the packages");
        const QTemporaryDir folder;
        const QDir package(folder.filePath("课 程"));
        QVERIFY(package.mkpath("bin") && QFile::copy(ZAB_BINARY_DIR "/zab", package.filePath("bin/zab")));
        const QString lab = tests::fileWith(folder, "servers 3\nstart all\n"), out = folder.filePath("out.pdf");
        const auto remarks = [&](const QString& command, const QString& language) {
            QProcess zab;
            zab.start(package.filePath("bin/zab"),
                      {command, lab, command == "export" ? "--pdf" : "--out", out, "--lang", language});
            return zab.waitForFinished() && zab.exitCode() == 0 ? zab.readAllStandardError() : "failed";
        };
        QVERIFY(remarks("export", "en").startsWith("No fonts were found"));
        QVERIFY(package.mkpath("bin/fonts") && QFile::copy(m_inter, package.filePath("bin/fonts/a.otf")) &&
                QFile::copy(m_symbols, package.filePath("bin/fonts/b.ttf")));
        for (const char* command : {"export", "worksheet"}) {
            QCOMPARE(remarks(command, "en"), "");
            QVERIFY(tests::contentOf(out).contains("Inter"));
            const QByteArray said = remarks(command, "zh_CN");
            QVERIFY2(said.startsWith("No Chinese font was found") && said.count('\n') == 1, said);
        }
        QVERIFY(QFile::copy(m_chinese, package.filePath("bin/fonts/c.ttc")));
        for (const char* command : {"export", "worksheet"}) {
            QCOMPARE(remarks(command, "zh_CN"), "");
            QVERIFY(tests::contentOf(out).contains("WenQuanYi"));
        }
    }

    void theFirstFolderOfFontsCounts() {
        const QTemporaryDir folder;
        const QDir package(folder.path());
        QVERIFY(package.mkpath("bin"));
        QCOMPARE(packagedFontFolder(package.filePath("bin")), QString());
        for (const char* fonts : {"Resources/fonts", "share/zablab/fonts", "bin/fonts"}) {
            QVERIFY(package.mkpath(fonts));
            QCOMPARE(packagedFontFolder(package.filePath("bin")), package.filePath(fonts));
        }
    }

    void codeInTheManualHasOurFont() {
        ManualWindow manual(m_look);
        manual.open(kManualReference, {});
        const QTextCursor code = manual.findChild<QTextBrowser*>()->document()->find("tickTime");
        QCOMPARE(code.charFormat().font().families(), fontWith(Typeface::Mono).families());
    }

    void menusAndTooltipsHaveOurFont() {
        qApp->setStyleSheet({});
        SystemFontsByClass system;
        system.ensurePolished();
        Appearance look;
        for (const int percent : {100, 150}) {
            look.setTextPercent(percent);
            const QFont ours = look.theme().font(FontRole::Body);
            for (const bool presents : {false, true, false}) {
                look.setProjector(presents);
                for (const QFont& font : {QFont(QMenu().font()), QToolTip::font()}) {
                    QCOMPARE(font.families(), ours.families());
                    QCOMPARE(font.pixelSize(), ours.pixelSize());
                }
            }
        }
    }
};

QTEST_MAIN(TestFonts)
#include "tst_fonts.moc"

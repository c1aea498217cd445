// SPDX-License-Identifier: GPL-3.0-or-later
// The manual opens at the page and the section that was asked for, its links lead on and back, and what is looked for is found.
#include "tests/ui/widgets/window_fixture.h"
#include "tests/waiting.h"
#include "ui/widgets/help/manual_pages.h"
#include "ui/widgets/help/manual_window.h"

#include <QAbstractTextDocumentLayout>
#include <QFile>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QRegularExpression>
#include <QScreen>
#include <QScrollBar>
#include <QTextBrowser>
#include <QtTest>

using namespace zab;

class TestManualWindow : public WindowFixture {
    Q_OBJECT

private slots:
    void cleanup() { dropWindow(); }

    void opensAtASection_data() {
        QTest::addColumn<QString>("section");
        for (const char* section : {"1", "2.4", "3.4", "3.10", "14.8"}) QTest::newRow(section) << QString(section);
    }
    void opensAtASection() {
        QFETCH(QString, section);
        ManualWindow window(m_look);
        window.open(kManualReference, section);   // at once, and again when it is seen already
        QCOMPARE(window.section(), section);
        window.open(kManualReference, "2");
        QCOMPARE(window.section(), QString("2"));
        window.open(kManualReference, section);
        QCOMPARE(window.section(), section);
    }

    void aLinkLeadsOnAndBack() {
        ManualWindow window(m_look);
        window.open(kManualReference, "3.3");
        emit window.findChild<QTextBrowser*>()->anchorClicked(QUrl("section:12"));
        QCOMPARE(window.section(), QString("12"));
        QVERIFY(QTest::qWaitForWindowActive(&window));   // a shortcut is of the active window
        QTest::keyClick(&window, Qt::Key_Left, Qt::AltModifier);
        QTRY_COMPARE(window.section(), QString("3.3"));
    }

    void aLongPageIsNotLaidOutOncePerParagraph() {
        ManualWindow window(m_look);
        window.open(kManualContents);
        const QSignalSpy layouts(window.page().document()->documentLayout(), &QAbstractTextDocumentLayout::update);
        window.open(kManualReference);
        QVERIFY(window.page().document()->blockCount() > 500);
        QVERIFY2(layouts.size() < 50, qPrintable(QString::number(layouts.size())));
    }

    void findGoesRound() {
        ManualWindow window(m_look);
        window.open(kManualReference, "14.8");
        auto* field = window.findChild<QLineEdit*>();
        field->setText("acceptedepoch");   // stands in chapter 15, and then in the first ones
        int last = -1;
        bool round = false;
        for (int i = 0; i < 12 && !round; ++i) {
            QTest::keyClick(field, Qt::Key_Return);
            const QTextCursor found = window.page().textCursor();
            QCOMPARE(found.selectedText().toLower(), field->text());
            round = found.position() < last;
            last = found.position();
        }
        QVERIFY(round);
    }

    void itFitsItsScreen() {
        const MainWindow styled(m_look);
        ManualWindow window(m_look);
        const QSize room = window.screen()->availableSize();
        QVERIFY(window.width() < room.width() && window.height() < room.height());
        window.resize(860, 700);
        for (const char* language : {"en", "zh_CN"}) {
            m_look.setLanguage(language);
            window.open(kManualReference, "1");
            tests::finishDeferredWork(window);
            QVERIFY(!window.page().horizontalScrollBar()->isVisible());
        }
        m_look.setLanguage("en");
    }

    void aHitStandsInTheUpperThird() {
        ManualWindow window(m_look);
        window.open(kManualReference, "1");
        auto* field = window.findChild<QLineEdit*>();
        for (const char* word : {"herd", "fencing", "QuorumMaj", "Curator"}) {
            field->setText(word);
            QTest::keyClick(field, Qt::Key_Return);
            QVERIFY(window.page().textCursor().hasSelection());
            const int top = window.page().cursorRect().top();
            QVERIFY2(top >= 0 && top <= window.page().viewport()->height() / 3, qPrintable(QString("%1 at %2").arg(word).arg(top)));
        }
    }

    void nothingFoundIsSaid() {
        ManualWindow window(m_look);
        window.open(kManualReference, "2");
        auto* field = window.findChild<QLineEdit*>();
        auto* nothing = window.findChild<QLabel*>("problem");
        field->setText("leader");
        QTest::keyClick(field, Qt::Key_Return);
        QVERIFY(window.page().textCursor().hasSelection() && nothing->isHidden());
        const int scrolled = window.page().verticalScrollBar()->value();
        field->setText("no such word");
        QTest::keyClick(field, Qt::Key_Return);
        QCOMPARE(window.page().verticalScrollBar()->value(), scrolled);
        QVERIFY(!window.page().textCursor().hasSelection() && nothing->isVisible());
        QTest::keyClick(field, Qt::Key_Backspace);
        QVERIFY(nothing->isHidden());
    }

    void aSectionIsFoundByItsNumber() {
        ManualWindow window(m_look);
        auto* field = window.findChild<QLineEdit*>();
        for (const char* number : {"3.4", "\u00a710.1", "12"}) {
            window.open(kManualReference, "1");
            field->setText(QString::fromUtf8(number));
            QTest::keyClick(field, Qt::Key_Return);
            QCOMPARE(window.section(), QString::fromUtf8(number).remove(QChar(0xa7)));
        }
        QTest::keyClick(field, Qt::Key_Return);   // and then wherever else it stands
        QCOMPARE(window.page().textCursor().selectedText(), QString("12"));
    }

    /// "1. … 2. …" in one line is one item.
    void listsAreLists() {
        for (const char* page : {":/docs/zookeeper.md", ":/docs/zh_CN/zookeeper.md"}) {
            QFile file(page);
            QVERIFY(file.open(QIODevice::ReadOnly));
            const auto runOn = QRegularExpression("^1\\. .*[.\\x{3002}] ?2\\. .*$", QRegularExpression::MultilineOption).match(QString::fromUtf8(file.readAll()));
            QVERIFY2(!runOn.hasMatch(), qPrintable(runOn.captured()));
        }
    }

    void everySectionIsALink() {
        ManualWindow window(m_look);
        window.open(kManualReference);
        const QString html = window.page().toHtml();
        QVERIFY(html.contains("section:15"));
        QVERIFY(!window.page().toPlainText().contains("](section"));
    }

    void helpOpensTheContentsAndLinksLeadToPagesAndLessons() {
        makeWindow();
        trigger("help.manual");
        auto& manual = *m_window->findChild<ManualWindow*>();
        auto& page = *manual.findChild<QTextBrowser*>();
        QCOMPARE(manual.pageName(), QString(kManualContents));
        emit page.anchorClicked(QUrl("language.md#branches"));
        QCOMPARE(manual.pageName(), QString("language.md"));
        QCOMPARE(manual.section(), QString("branches"));
        QTest::mouseClick(manual.findChild<QPushButton*>(), Qt::LeftButton);
        QCOMPARE(manual.pageName(), QString(kManualContents));
        emit page.anchorClicked(QUrl("../resources/lessons/04-zxid.lab"));
        rest();
        QVERIFY(m_window->documents().name().contains("04-zxid"));
    }

    void everyPageShowsItsImagesAndFitsTheWindow() {
        ManualWindow window(m_look);
        int images = 0;
        for (const char* language : {"zh_CN", "en"}) {
            m_look.setLanguage(language);
            for (const ManualPage& page : manualPages(language)) {
                window.open(page.name);
                const QTextDocument& document = *window.page().document();
                QVERIFY2(document.characterCount() > 300 && !document.toPlainText().contains("<!-- "), qPrintable(page.name));
                for (const QTextFormat& format : document.allFormats()) {
                    if (!format.isImageFormat()) continue;
                    const auto image = document.resource(QTextDocument::ImageResource, QUrl(format.toImageFormat().name())).value<QImage>();
                    QVERIFY2(!image.isNull() && image.width() < window.page().viewport()->width(), qPrintable(format.toImageFormat().name()));
                    ++images;
                }
            }
        }
        QVERIFY(images > 20);
    }

    /// As a click on the section beside a rule's source does.
    void theDetailsOpenIt() {
        makeWindow();
        QVERIFY(!m_window->findChild<ManualWindow*>());
        for (const char* section : {"3.4", "2.4"}) {
            emit details().findChild<QTextBrowser*>()->anchorClicked(QUrl(QString("section:%1").arg(section)));
            const auto pages = m_window->findChildren<ManualWindow*>();
            QCOMPARE(pages.size(), 1);
            QVERIFY(pages.front()->isVisible());
            QCOMPARE(pages.front()->section(), QString(section));
        }
    }
};

QTEST_MAIN(TestManualWindow)
#include "tst_manual_window.moc"

// SPDX-License-Identifier: GPL-3.0-or-later
// A user's text that looks like HTML appears as it was typed, in every label and tooltip of the window.
#include "tests/ui/widgets/window_fixture.h"

#include <QLabel>
#include <QTextDocument>
#include <QToolTip>

using namespace zab;

class TestPlainText : public WindowFixture {
    Q_OBJECT

private slots:
    void init() { makeWindow(); }
    void cleanup() { dropWindow(); }

    void aTooltipShowsMarkupAsText() {
        const QString typed = QStringLiteral("/<u>p<h1>q");
        QToolTip::showText(m_window->mapToGlobal(QPoint(100, 100)), typed, &stage());
        const QLabel* tip = nullptr;
        for (const QWidget* window : QApplication::topLevelWidgets())
            if (window->windowType() == Qt::ToolTip) tip = qobject_cast<const QLabel*>(window);
        if (!tip) QFAIL("no tooltip is shown");
        QCOMPARE(tip->text(), typed);
        QCOMPARE(tip->textFormat(), Qt::PlainText);
        QToolTip::hideText();
    }

    void noLabelGuessesWhetherItsTextIsHtml() {
        const QList<QLabel*> labels = m_window->findChildren<QLabel*>();
        QVERIFY(labels.size() > 20);
        for (const QLabel* label : labels) {
            label->ensurePolished();
            QVERIFY2(label->textFormat() != Qt::AutoText, qPrintable(label->text()));
        }
    }

    void noTooltipIsWrittenAsHtml() {
        for (const QWidget* widget : m_window->findChildren<QWidget*>())
            QVERIFY2(!Qt::mightBeRichText(widget->toolTip()), qPrintable(widget->toolTip()));
    }
};

QTEST_MAIN(TestPlainText)
#include "tst_plain_text.moc"

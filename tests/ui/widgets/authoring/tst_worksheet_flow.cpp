// SPDX-License-Identifier: GPL-3.0-or-later
// A lecturer's own file in the real window: its lines `translate` count, and it becomes a worksheet with its key.
#include "tests/ui/widgets/window_fixture.h"
#include "ui/widgets/authoring/worksheet_action.h"
#include "ui/words/text/engine_text.h"

#include <QAction>
#include <QFileDialog>
#include <QMessageBox>
#include <QPushButton>

#include <atomic>

using namespace zab;

class TestWorksheetFlow : public WindowFixture {
    Q_OBJECT

private slots:
    void init() {
        makeWindow();
        QFile file(m_dir.filePath("own.lab"));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(
            "title \"Mine\"\nservers 3\nask \"Who?\"\noption \"One\" holds leader S1\noption \"Three\" holds leader S3\nstart all\nrun until leader\nreveal \"By its id.\"\n"
            "translate \"Mine\" \"我的\"\ntranslate \"Custom ensemble\" \"另一种说法\"\n");
        file.close();
        QVERIFY(m_window->documents().open(file.fileName()));
    }
    void cleanup() { dropWindow(); }

    void ownTranslationsFollowLanguageAndFile() {
        QCOMPARE(m_window->documents().title(), "Mine");
        std::atomic<bool> done = false, torn = false;
        const std::unique_ptr<QThread> reader(QThread::create([&] {
            while (!done) {
                if (const QString text = lessonText("Mine"); text != "Mine" && text != "我的") torn = true;
                QThread::usleep(100);
            }
        }));
        reader->start();
        m_look.setLanguage("zh_CN");
        const QString title = m_window->documents().title(), preferred = lessonText("Custom ensemble");
        const bool opened = m_window->documents().openReadyLesson();
        done = true;
        reader->wait();
        QVERIFY(opened && !torn);
        QCOMPARE(title, "我的");
        QCOMPARE(preferred, "另一种说法");
        QCOMPARE(lessonText("Mine"), "Mine");
    }

    void sheetAndKeyAreWrittenAndNotReplacedUnasked() {
        trigger("worksheet");
        auto* dialog = m_window->findChild<QFileDialog*>();
        QVERIFY(dialog);
        dialog->selectNameFilter(dialog->nameFilters().last());
        emit dialog->fileSelected(m_dir.filePath("sheet"));
        dialog->close();
        QVERIFY(!action("worksheet").isEnabled());
        QTRY_VERIFY(message("done").contains("sheet-key.html"));
        QVERIFY(action("worksheet").isEnabled() && content("sheet.html").contains("Three") &&
                !content("sheet.html").contains("By its id.") && content("sheet-key.html").contains("By its id."));

        QVERIFY(QFile::remove(m_dir.filePath("sheet.html")));
        shell().messages.close("done");
        m_look.setLanguage("zh_CN");
        for (const auto button : {QMessageBox::Cancel, QMessageBox::Yes}) {
            part<WorksheetAction>().writeTo(m_dir.filePath("sheet.html"));
            const QPointer<QMessageBox> box = m_window->findChild<QMessageBox*>();
            QVERIFY(box && box->text().contains("sheet-key.html") && action("worksheet").isEnabled());
            box->button(button)->click();
            QTRY_VERIFY(!box);
        }
        QTRY_VERIFY(message("done").contains("sheet-key.html"));
        QVERIFY(content("sheet-key.html").contains("我的") && action("worksheet").text().contains("练习"));
    }

    void quittingCompletesTheWorksheet() {
        part<WorksheetAction>().writeTo(m_dir.filePath("last.html"));
        QVERIFY(!m_window->close());
        QTRY_VERIFY(!m_window->isVisible());
        QVERIFY(content("last.html").contains("Who?") && content("last-key.html").contains("Who?"));
    }

    void aCanceledQuitLeavesTheWindowOpenAfterTheSave() {
        part<WorksheetAction>().writeTo(m_dir.filePath("kept.html"));
        QVERIFY(!m_window->close());
        part<QMessageBox>().button(QMessageBox::Cancel)->click();
        QTRY_VERIFY(message("done").contains("kept-key.html"));
        rest();
        QVERIFY(m_window->isVisible() && !QApplication::activeModalWidget());
    }

    void aFailureIsASentence() {
        part<WorksheetAction>().writeTo(m_dir.filePath("no/folder.pdf"));
        QVERIFY(!m_window->close());
        QTRY_VERIFY(!message("worksheet").isEmpty());
        QVERIFY(m_window->isVisible() && !QApplication::activeModalWidget());
        QVERIFY(message("worksheet").contains("folder.pdf") && action("worksheet").isEnabled());
    }

private:
    QByteArray content(const QString& name) const {
        QFile file(m_dir.filePath(name));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

    QTemporaryDir m_dir;
};

QTEST_MAIN(TestWorksheetFlow)
#include "tst_worksheet_flow.moc"

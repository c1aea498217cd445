// SPDX-License-Identifier: GPL-3.0-or-later
// A lecturer's own file in the real window: its lines `translate` count, and it becomes a worksheet with its key.
#include "tests/ui/widgets/shown_window.h"
#include "ui/text/engine_text.h"
#include "ui/widgets/authoring/worksheet_action.h"
#include "ui/widgets/shell/documents.h"

#include <QAction>
#include <QFileDialog>
#include <QMessageBox>
#include <QPushButton>

#include <atomic>

using namespace zab;

class TestWorksheetFlow : public QObject {
    Q_OBJECT

private slots:
    void init() {
        m_window = shownWindow(m_look);
        QFile file(m_dir.filePath("own.lab"));
        QVERIFY(m_window && file.open(QIODevice::WriteOnly));
        file.write(
            "title \"Mine\"\nservers 3\nask \"Who?\"\noption \"One\" holds leader S1\noption \"Three\" holds leader S3\nstart all\nrun until leader\nreveal \"By its id.\"\n"
            "translate \"Mine\" \"我的\"\ntranslate \"Your own ensemble\" \"另一种说法\"\n");
        file.close();
        QVERIFY(m_window->documents().open(file.fileName()));
    }
    void cleanup() {
        m_window.reset();
        m_look.setLanguage("en");
    }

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
        const QString title = m_window->documents().title(), preferred = lessonText("Your own ensemble");
        const bool opened = m_window->documents().openReadyLesson();
        done = true;
        reader->wait();
        QVERIFY(opened && !torn);
        QCOMPARE(title, "我的");
        QCOMPARE(preferred, "另一种说法");
        QCOMPARE(lessonText("Mine"), "Mine");
    }

    void sheetAndKeyAreWrittenAndNotReplacedUnasked() {
        WorksheetAction maker(m_window->bench(), *m_window);
        QSignalSpy written(&maker, &WorksheetAction::written);
        maker.action->trigger();
        auto* dialog = m_window->findChild<QFileDialog*>();
        QVERIFY(dialog);
        dialog->selectNameFilter(dialog->nameFilters().last());
        emit dialog->fileSelected(m_dir.filePath("sheet"));
        dialog->close();
        QVERIFY(!maker.action->isEnabled());
        QTRY_COMPARE_WITH_TIMEOUT(written.size(), 1, 60000);
        QVERIFY(maker.action->isEnabled() && content("sheet.html").contains("Three") && !content("sheet.html").contains("By its id.") && content("sheet-key.html").contains("By its id."));

        QVERIFY(QFile::remove(m_dir.filePath("sheet.html")));
        m_look.setLanguage("zh_CN");
        for (const auto button : {QMessageBox::Cancel, QMessageBox::Yes}) {
            maker.writeTo(m_dir.filePath("sheet.html"));
            const QPointer<QMessageBox> box = m_window->findChild<QMessageBox*>();
            QVERIFY(box && box->text().contains("sheet-key.html") && maker.action->isEnabled());
            box->button(button)->click();
            QTRY_VERIFY(!box);
        }
        QTRY_COMPARE_WITH_TIMEOUT(written.size(), 2, 60000);
        QVERIFY(content("sheet-key.html").contains("我的") && maker.action->text().contains("练习"));
    }

    void aFailureIsASentence() {
        WorksheetAction maker(m_window->bench(), *m_window);
        QSignalSpy failed(&maker, &WorksheetAction::failed);
        maker.writeTo(m_dir.filePath("no/folder.pdf"));
        QTRY_COMPARE_WITH_TIMEOUT(failed.size(), 1, 60000);
        QVERIFY(failed[0][0].toString().contains("folder.pdf") && maker.action->isEnabled());
    }

private:
    QByteArray content(const QString& name) const {
        QFile file(m_dir.filePath(name));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

    QTemporaryDir m_dir;
    Appearance m_look;
    std::unique_ptr<MainWindow> m_window;
};

QTEST_MAIN(TestWorksheetFlow)
#include "tst_worksheet_flow.moc"

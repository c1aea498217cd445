// SPDX-License-Identifier: GPL-3.0-or-later
// A lecturer who types questions, saves the lecture, and presents it.
#pragma once

#include "engine/runs/document/sandbox.h"
#include "tests/ui/widgets/classroom/painted_text.h"
#include "tests/ui/widgets/lecture/lecture_fixture.h"
#include "ui/widgets/classroom/class_screens.h"
#include "ui/widgets/classroom/class_window.h"

#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QTemporaryDir>

namespace zab {

class OwnQuestionsFixture : public LectureFixture {
protected:
    struct Screen {
        QString question, caption;
        bool operator==(const Screen&) const = default;
    };

    ClassWindow& wall() const { return *part<ClassScreens>().classWindow(); }
    QString heading() const { return part<CaptionBar>().findChild<QLabel*>("captionHeading")->accessibleName(); }
    Screen onWall() const {
        const CaptionBar::ForClass words = part<CaptionBar>().forClass();
        return {words.heading, words.caption};
    }
    void focusWindow() {
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        rest();
    }
    void present() {
        part<ClassScreens>().choose({ScreenChoice::Kind::Window});
        press(Qt::Key_F5);
        wall().resize(1280, 720);
        focusWindow();
    }
    void typeInDialog(const QString& text) {
        QDialog* dialog = qobject_cast<QDialog*>(QApplication::activeModalWidget());
        QVERIFY(dialog);
        dialog->findChild<QLineEdit*>()->setText(text);
        QTest::keyClick(dialog->findChild<QLineEdit*>(), Qt::Key_Return);
        focusWindow();
    }
    void ask(const QString& question) {
        press(Qt::Key_Q, Qt::ShiftModifier);
        typeInDialog(question);
    }
    void askAfterward(const QString& question) {
        press(Qt::Key_E);
        typeInDialog(question);
    }
    void crash(int server) {
        execute({qPrintable(QString("crash S%1").arg(server))});
        click("run.play");
    }
    void execute(std::initializer_list<const char*> lines) {
        LabClient& client = shell().bench.client;
        for (const char* line : lines) client.execute(*parseCommand(line, client.scenario()));
        rest();
    }
    void slowDisksDown() { execute({"fsync S1 500ms", "fsync S2 500ms", "fsync S3 500ms"}); }
    /// Opens an ensemble as version 1.2.0 set it up. Its servers are down unless `lines` start them before the caption.
    void setUp(const std::string& lines) {
        const std::string text = std::string("title \"") + kCustomEnsembleTitle + "\"\n" + lines;
        shell().documents.openBeside(std::get<Script>(parseScript(text, "ensemble.lab")));
        shell().bench.client.nextBeat();
        shell().bench.client.post(MarkStart{});
        rest();
    }
    void saveAndReopen() {
        shell().documents.save(file());
        rest();
        dropWindow();
        makeWindow();
        QVERIFY(shell().documents.open(file()));
        rest();
    }
    QString file() const { return m_files.filePath("lecture.lab"); }

    QTemporaryDir m_files;
};

}  // namespace zab

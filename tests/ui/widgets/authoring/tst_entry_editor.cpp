// SPDX-License-Identifier: GPL-3.0-or-later
// Each field of the lesson recorder's editor changes its own part of the entry.
#include "engine/simulator/lab/detail.h"
#include "tests/ui/widgets/controls_fixture.h"
#include "ui/widgets/authoring/lesson_recorder.h"

#include <QListWidget>
#include <QPushButton>

using namespace zab;

class TestEntryEditor : public ControlsFixture {
    Q_OBJECT

    LessonDraft& draft() const { return part<LessonRecorder>().draft(); }
    const recording::Entry& entry() const { return draft().items().at(0).entry; }
    void settle() {
        rest();
        QTRY_VERIFY(draft().isSettled());
    }
    void fill(const char* name, const QString& text) {
        auto* field = part<LessonRecorder>().findChild<QLineEdit*>(name);
        QVERIFY2(field && field->isVisible(), name);
        typeOver(*field, text);
        settle();
    }

private slots:
    void init() {
        openThree();
        trigger("lesson.record");
        settle();
        press(Qt::Key_F9);
        perform("crash S3\nrun 1s");
        settle();
        press(Qt::Key_F9, Qt::ShiftModifier);
        settle();
        QCOMPARE(draft().items().size(), 2U);
        QCOMPARE(entry().kind, Say::Kind::Question);
        QCOMPARE(draft().items().back().entry.kind, Say::Kind::Reveal);
        auto& list = *part<LessonRecorder>().findChild<QListWidget*>();
        clickRow(list, list.indexFromItem(list.findItems("Question", Qt::MatchContains).value(0)));
        settle();
    }
    void cleanup() { dropWindow(); }

    void theHintAndTheNoteAreKeptApart() {
        fill("hint", "Compare the ids.");
        fill("note", "Wait here.");
        QCOMPARE(entry().hint, "Compare the ids.");
        QCOMPARE(entry().note, "Wait here.");
    }

    void optionsAreAddedJudgedAndRemoved() {
        pick("What the question is about", "Open-ended");
        settle();
        QVERIFY(entry().choices.empty());
        for (int i = 0; i < 3; ++i) click("addOption");
        for (const auto& [name, text] : {std::pair("option1", "One"),
                                         {"option2", "Nobody"},
                                         {"option3", "Two"},
                                         {"holds1", "leader S1"},
                                         {"holds3", "leader S2"}})
            fill(name, text);
        const auto marks = [this] {
            return labelsOf(part<LessonRecorder>()).filter(QRegularExpression("^[1-9✓]$")).join(' ');
        };
        QCOMPARE(entry().choices.at(1).holds, "otherwise");
        QCOMPARE(marks(), "1 2 ✓");
        QTest::mouseClick(&control<QPushButton>("Remove option 2"), Qt::LeftButton);
        settle();
        QCOMPARE(marks(), "1 ✓");
        QCOMPARE(entry().choices.at(0).text + entry().choices.at(1).text, "OneTwo");
        toggle("Conditions (advanced)");
        QVERIFY(!part<LessonRecorder>().findChild<QLineEdit*>("holds1")->isVisible());
    }

    void aDetailIsNamedAndTakenBack() {
        const auto choose = [this](const QString& text) {
            qobject_cast<QPushButton*>(button("lessonDetails"))->menu()->popup({100, 100});
            chooseFromOpenMenu(text);
        };
        const auto detail = static_cast<Detail>(1);
        EnumSet<Detail> named;
        named.add(detail);
        choose(QString::fromUtf8(detailName(detail)));
        QVERIFY(entry().details == named);
        choose(QString::fromUtf8(detailName(detail)));
        QVERIFY(entry().details == EnumSet<Detail>());
        choose("Show only the details");
        QVERIFY(!entry().details);
    }
};

QTEST_MAIN(TestEntryEditor)
#include "tst_entry_editor.moc"

// SPDX-License-Identifier: GPL-3.0-or-later
// The questions of the lessons that ship keep the rules of translations/README.md, and the run answers each of them.
#include "engine/script/player/expectation.h"
#include "engine/simulator/trace/event_fields.h"
#include "engine/teaching/questions/options.h"
#include "engine/teaching/questions/trial.h"
#include "tests/engine/script_of.h"

#include <QtTest>

#include <algorithm>
#include <array>
#include <map>

using namespace zab;
using zab::tests::scriptOf;

class TestLessons : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() {
        const QDir folder(ZAB_SOURCE_DIR "/resources/lessons");
        for (const QString& name : folder.entryList({"*.lab"})) {
            QFile file(folder.filePath(name));
            QVERIFY(file.open(QIODevice::ReadOnly));
            Script script = scriptOf(file.readAll().toStdString(), name.toStdString());
            std::vector<Question> questions = questionsAhead(PlayedRun(script));
            m_lessons[name] = {std::move(script), std::move(questions)};
        }
        QVERIFY(m_lessons.size() >= 19);
    }

    void theRunAnswersEveryQuestionWithEverySeed_data() { addLessons(); }
    void theRunAnswersEveryQuestionWithEverySeed() {
        const auto& [script, questions] = lessonOfRow();
        QVERIFY(!questions.empty());
        QCOMPARE(std::ssize(questions), std::ranges::count_if(script.statements, [](const Statement& s) {
                     return textOf(s) && textOf(s)->asks();
                 }));
        for (const Question& q : questions) QVERIFY2(q.problem.empty(), english(q.problem).c_str());
    }

    void aQuestionHasAllItsParts_data() { addLessons(); }
    void aQuestionHasAllItsParts() {
        const auto& [script, questions] = lessonOfRow();
        for (const Question& q : questions) {
            QVERIFY2(std::ranges::count(q.choices, std::string(), &Question::Choice::belief) == 1, q.text.c_str());
            QVERIFY2(!q.hint.empty() && linesOf(script, q).because && !q.evidence.spots.empty(), q.text.c_str());
            const auto first = script.statements.begin();
            const auto isNote = [](const Statement& s) { return cueOf<LecturerNote>(s) != nullptr; };
            QVERIFY2(std::any_of(first + static_cast<std::ptrdiff_t>(q.askAt),
                                 first + static_cast<std::ptrdiff_t>(q.revealAt), isNote),
                     q.text.c_str());
        }
    }

    void theLastRowCanReadIt_data() { addLessons(); }
    void theLastRowCanReadIt() {
        for (const Question& q : lessonOfRow().questions) {
            QVERIFY2(q.text.size() <= 115, q.text.c_str());
            QVERIFY2(q.hint.size() <= 100, q.hint.c_str());
            QVERIFY2(q.reveal.size() <= 125, q.reveal.c_str());
            for (const char* bare : {"Yes", "No.", "No,"})
                QVERIFY2(!q.reveal.starts_with(bare),
                         q.reveal.c_str());  // it is also read by who came with another question
            for (const Question::Choice& choice : q.choices) {
                QVERIFY2(choice.text.size() <= 42, choice.text.c_str());
                QVERIFY2(choice.belief.size() <= 60, choice.belief.c_str());
            }
        }
    }

    void theLengthOfAnOptionTellsNothing_data() { addLessons(); }
    void theLengthOfAnOptionTellsNothing() {
        for (const Question& q : lessonOfRow().questions) {
            std::vector<std::size_t> lengths;
            lengths.reserve(q.choices.size());
            for (const Question::Choice& choice : q.choices) lengths.push_back(choice.text.size());
            const auto [shortest, longest] = std::ranges::minmax(lengths);
            QVERIFY2(lengths[q.right] < longest || std::ranges::count(lengths, longest) > 1, q.text.c_str());
            QVERIFY2(longest - shortest <= (lengths.size() == 2 ? 3U : 6U),
                     q.text.c_str());  // of two, "not the longest" would give it away
        }
    }

    /// An option without `try` is one that no run makes right: what a search finds for it would be told in words that
    /// nobody has read.
    void aWrongOptionIsRightInItsTrialOrInNone_data() { addLessons(); }
    void aWrongOptionIsRightInItsTrialOrInNone() {
        const auto& [script, questions] = lessonOfRow();
        PlayedRun run(script);
        QVERIFY2(run.player.play(), english(run.player.problem()).c_str());
        for (const Question& q : questions) {
            const QuestionLines lines = linesOf(script, q);
            for (std::size_t i = 0; i < lines.choices.size(); ++i) {
                const std::vector<const Statement*>& tries = lines.choices[i].tries;
                if (q.choices[i].belief.empty()) continue;
                const auto trial = trialOf(run, q, i, english);
                const auto* why = std::get_if<Phrase>(&trial);
                QVERIFY2((why != nullptr) == tries.empty(), why ? english(*why).c_str() : q.choices[i].text.c_str());
                QVERIFY2(tries.empty() || !cueOf<Try>(*tries.front())->words.empty(), q.choices[i].text.c_str());
            }
        }
    }

    /// Two sessions expire in the partition, and the customer's is the later one.
    void whyTellsOfTheSessionThatIsAskedAbout() {
        const auto& [script, questions] = m_lessons.at("18-consistent-or-available.lab");
        PlayedRun run(script);
        run.player.seek(questions.back().revealedStep);
        QCOMPARE(fields::Session{run.lab.trace().at(questions.back().evidence.event)}.session().value,
                 run.lab.world().clients().front()->client.lastSession().value);
    }

    void whyTellsOfACutThatStillHolds() {
        const auto& [script, questions] = m_lessons.at("09-no-answer.lab");
        PlayedRun run(script);
        run.player.seek(questions.back().revealedStep);
        QCOMPARE(run.lab.trace().text(run.lab.trace().at(questions.back().evidence.story.front()).text), "cut S2");
    }

    void thePlaceOfAnOptionTellsNothing() {
        std::array<int, Option::kUsual> rightAt{};
        QString places;
        int yes = 0, no = 0;
        for (const auto& [name, lesson] : m_lessons)
            for (const Question& q : lesson.questions) {
                ++rightAt.at(q.right);
                places += QString::number(q.right + 1);
                yes += q.choices[q.right].text.starts_with("Yes, ") ? 1 : 0;
                no += q.choices[q.right].text.starts_with("No, ") ? 1 : 0;
            }
        for (std::size_t i = 0; i < 3; ++i)
            QVERIFY2(rightAt.at(i) * 6LL >= places.size() && rightAt.at(i) * 2LL < places.size(), qPrintable(places));
        QVERIFY2(!places.contains(QRegularExpression("(.)\\1{3}")), qPrintable(places));
        QVERIFY2(yes > 0 && std::abs(yes - no) <= 1, qPrintable(QString("yes %1, no %2").arg(yes).arg(no)));
    }

    /// The table of docs/lessons.md: the number of a lesson first, the numbers of its beliefs last. Their
    /// sentences are the list below it.
    void everyWrongBeliefIsInTheLessonsThatTheLecturerIsTold() {
        QFile file(ZAB_SOURCE_DIR "/docs/lessons.md");
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QString page = QString::fromUtf8(file.readAll());
        const QString list = page.section("## Misconceptions\n", 1).section("\n## ", 0, 0);
        std::map<int, QSet<int>> told;
        for (const auto& row :
             QRegularExpression("^\\| (\\d+) \\|.*\\|.*\\| ([\\d, ]+) \\|$", QRegularExpression::MultilineOption)
                 .globalMatch(page))
            for (const QString& belief : row.captured(2).split(", ")) told[belief.toInt()] << row.captured(1).toInt();
        int beliefs = 0;
        for (const auto& item :
             QRegularExpression("^(\\d+)\\. (.*)$", QRegularExpression::MultilineOption).globalMatch(list)) {
            const QSet<int> lessons = lessonsWith(item.captured(2).toStdString());
            QVERIFY2(!lessons.isEmpty() && lessons == told[item.captured(1).toInt()], qPrintable(item.captured()));
            ++beliefs;
        }
        QCOMPARE(beliefs, 17);
    }

private:
    struct Lesson {
        Script script;
        std::vector<Question> questions;
    };

    void addLessons() const {
        QTest::addColumn<QString>("name");
        for (const auto& [name, lesson] : m_lessons) QTest::newRow(qPrintable(name)) << name;
    }
    const Lesson& lessonOfRow() const {
        QFETCH(QString, name);
        return m_lessons.at(name);
    }
    static QuestionLines linesOf(const Script& script, const Question& question) {
        return questionLinesAt(script, question.askAt).value_or(QuestionLines());
    }

    /// By their numbers; the introduction has none.
    QSet<int> lessonsWith(const std::string& belief) const {
        QSet<int> numbers;
        for (const auto& [name, lesson] : m_lessons)
            for (const Question& q : lesson.questions)
                if (name != "01-first-election.lab" &&
                    std::ranges::count(q.choices, belief, &Question::Choice::belief) > 0)
                    numbers << name.left(2).toInt();
        return numbers;
    }

    std::map<QString, Lesson> m_lessons;
};

QTEST_GUILESS_MAIN(TestLessons)
#include "tst_lessons.moc"

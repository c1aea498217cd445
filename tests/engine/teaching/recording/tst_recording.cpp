// SPDX-License-Identifier: GPL-3.0-or-later
// A run and texts at its moments become a lesson: what it looks like, that it plays the same, and what the run says of
// its questions.
#include "engine/core/base/phrases.h"
#include "engine/core/base/prng.h"
#include "engine/script/player/played_run.h"
#include "engine/simulator/trace/event_fields.h"
#include "engine/teaching/recording/recording.h"
#include "tests/sample.h"

#include <QDir>
#include <QtTest>

using namespace zab;
using namespace zab::recording;

namespace {

using Kind = Say::Kind;

Script scriptOf(const std::string& text) {
    auto parsed = parseScript(text, "t.lab");
    if (const auto* error = std::get_if<ScriptError>(&parsed)) qFatal("%s\n%s", error->text().c_str(), text.c_str());
    return std::get<Script>(std::move(parsed));
}

/// A person at the window.
struct Demonstration {
    explicit Demonstration(const std::string& text) : run(scriptOf(text)) { run.player.play(); }
    void type(const std::vector<std::string>& lines) {
        for (const std::string& line : lines) {
            const auto statement = std::get<Statement>(parseLine(line, run.lab.scenario()));
            const auto* command = std::get_if<Command>(&statement.what);
            refused += (command ? run.player.execute(*command) : run.player.carryOutNow(statement)).empty() ? 0 : 1;
        }
    }
    Entry& add(Kind kind, std::string text, std::vector<Choice> choices = {}) {
        return entries.emplace_back(
            Entry{kind,
                  momentOf(run.lab.scenario(), run.lab.trace(), run.lab.step(), run.lab.world().now()),
                  std::move(text),
                  {},
                  std::move(choices)});
    }
    Lesson lesson() const {
        return finishSlices(
            lessonOf(std::get<RecordedRun>(recordedRunOf(run.player.document())), "T", entries, english));
    }

    PlayedRun run;
    std::vector<Entry> entries;
    int refused = 0;
};

constexpr const char* kThree =
    "servers 3\nstart all\nrun until quiet\nsay \"Old\"\nC1 connect S1\nC2 connect S2\nrun until quiet\nC1 create /a \"x\"\nrun until quiet\n";

/// All that has happened but texts and commands, without the numbers of events.
std::uint64_t historyOf(const Lab& lab) {
    Digest digest;
    lab.anyEvent(0, [&](const Event& e) {
        if (isLessonText(e.kind) || e.kind == EventKind::Command) return false;
        for (const std::int64_t value :
             {e.time.us, static_cast<std::int64_t>(e.kind), static_cast<std::int64_t>(e.rule)})
            digest.add(value);
        for (const std::int64_t operand : std::span(fields::all(e)).first(2)) digest.add(operand);
        digest.add(std::string_view(toString(e.actor)));
        return false;
    });
    return digest.value();
}

void improvise(Demonstration& d, Prng& dice) {
    const std::string s = "S" + std::to_string(1 + dice.below(3)), c = "C" + std::to_string(1 + dice.below(2));
    const std::vector<std::string> lines{"crash " + s,
                                         "start " + s,
                                         "start " + s,
                                         "cut " + s,
                                         "heal all",
                                         "freeze " + s,
                                         "thaw " + s,
                                         c + " set /a \"y\"",
                                         c + " get /a watch",
                                         c + " lock /l",
                                         "pass 3ms",
                                         "step event",
                                         "step packet 3",
                                         "step phase",
                                         "run until commit within 1s",
                                         "run until quiet",
                                         "run until leader within 3s",
                                         "run 7 events",
                                         "run 1234us",
                                         "run 2s",
                                         "deliver " + s + " fsync"};
    d.type({lines[static_cast<std::size_t>(dice.below(std::ssize(lines)))]});
    if (dice.below(8) == 0 && d.run.lab.nextDue() != kNever)
        d.run.lab.advanceTo(d.run.lab.nextDue());  // paused while something is due
}

/// "leader: S2", for what changes.
QStringList changesIn(Demonstration& d) {
    QStringList found;
    const std::vector<recording::QuestionTopic> outcomes = d.lesson().verdicts.front().outcomes;
    for (const recording::QuestionTopic& outcome : outcomes) {
        d.entries.front().choices = outcome.choices;
        const recording::EntryCheck verdict = outcome.changes ? d.lesson().verdicts.front() : recording::EntryCheck();
        if (outcome.changes)
            found << QString::fromStdString(
                outcome.key + ": " + (verdict.right ? outcome.choices[*verdict.right].text : english(verdict.problem)));
    }
    return std::ranges::is_partitioned(outcomes, &recording::QuestionTopic::changes) ? found : QStringList();
}

}  // namespace

class TestRecording : public QObject {
    Q_OBJECT

private slots:
    void itIsWrittenAsAPersonWould() {
        Demonstration d(
            "servers 3\nseed 7\nlatency 2ms jitter 500us\nstart S1 S2 S3\nrun until quiet\nC1 connect S1\nrun until quiet\nrun 1500ms\n");
        d.type({"C1 create /a \"x\"", "step commit"});
        d.add(Kind::Sentence, "Committed.").note = "Point at S3.";
        d.type({"run until quiet"});
        d.add(Kind::Question, "Who leads?",
              {{"S1", "leader S1", "The first id wins."}, {"S2", "leader S2"}, {"Nobody", "otherwise"}})
            .hint = "Compare.";
        d.type({"crash S3", "run until leader"});
        d.add(Kind::Reveal, "S2.");
        d.type({"run 5s"});
        const Lesson lesson = d.lesson();
        QCOMPARE(
            QString::fromStdString(lesson.text),
            "title \"T\"\nservers 3\nseed 7\nshow /a\n\nstart all\nrun until quiet\nC1 connect S1\nrun until quiet\nrun 1.5s\nC1 create /a \"x\"\nrun until commit\n"
            "say \"Committed.\"\nnote \"Point at S3.\"\n\nrun until quiet\n\nask \"Who leads?\"\noption \"S1\" believes \"The first id wins.\" holds leader S1\noption \"S2\" holds leader S2\n"
            "option \"Nobody\" holds otherwise\nhint \"Compare.\"\ncrash S3\nrun until leader\nreveal \"S2.\"\n");
        QCOMPARE(lesson.verdicts[1].right, std::optional<std::size_t>(1));
    }

    void detailsAsidesAndInvitationsAreKept() {
        const Demonstration played(
            "servers 3\ndetails none\nstart all\nrun until quiet\nsay \"One\"\n"
            "details zxids\naside \"Two\"\ninvite\ncrash S1\nsay \"Three\"\n");
        const auto run = std::get<RecordedRun>(recordedRunOf(played.run.player.document()));
        const QString text = QString::fromStdString(finishSlices(lessonOf(run, "T", run.texts, english)).text);
        QVERIFY2(text.contains("details none\nsay \"One\"\n"), qPrintable(text));
        QVERIFY2(text.contains("details zxids\naside \"Two\"\ninvite\n"), qPrintable(text));
    }

    void anInvitationToTypeIsKept() {
        const Demonstration played(
            "servers 3\nstart all\nC1 connect S1\nrun 3s\nsay \"One\"\ninvite\nC1 get /a\nrun 1s\nsay \"Two\"\n");
        const auto run = std::get<RecordedRun>(recordedRunOf(played.run.player.document()));
        const QString text = QString::fromStdString(finishSlices(lessonOf(run, "T", run.texts, english)).text);
        QVERIFY2(text.simplified().contains("invite C1 get /a"), qPrintable(text));
    }

    void everyTextComesAtTheStateAtWhichItWasWritten() {
        std::string all;
        for (const std::uint64_t seed : tests::seedsToTry(60, 500)) {
            Prng dice(seed);
            Demonstration d("seed " + std::to_string(seed) +
                            (seed % 2 == 0 ? "\nlatency 1ms jitter 0ms\npacket-time 0us\n" : "\n") + kThree);
            std::vector<std::pair<std::uint64_t, SimTime>> written, shown;
            for (int i = 0; i < 25; ++i) {
                improvise(d, dice);
                if (dice.below(3) != 0) continue;
                d.add(Kind::Sentence, "text");
                written.emplace_back(historyOf(d.run.lab), d.run.lab.world().now());
            }
            d.type({"heal all"});
            const Lesson lesson = d.lesson();
            PlayedRun played(scriptOf(lesson.text));
            while (!played.player.atEnd()) {
                const Unit unit = played.player.next();
                QVERIFY2(unit != Unit::Failed, lesson.text.c_str());
                if (unit == Unit::Say) shown.emplace_back(historyOf(played.lab), played.lab.world().now());
            }
            QVERIFY2(shown == written && historyOf(played.lab) == historyOf(d.run.lab), lesson.text.c_str());
            QCOMPARE(played.player.script().version, 0);
            all += lesson.text;
        }
        for (const char* form : {"until leader\n", "until no leader", "until quiet", " events\n", "pass 1us", "ms\n"})
            QVERIFY2(all.find(form) != std::string::npos, form);
    }

    void theLessonsThatShipKeepTheirTextsAndTheirRuns() {
        const QFileInfoList files = QDir(ZAB_SOURCE_DIR "/resources/lessons").entryInfoList({"*.lab"});
        QVERIFY(!files.isEmpty());
        for (const QFileInfo& info : files) {
            QFile file(info.filePath());
            QVERIFY(file.open(QIODevice::ReadOnly));
            const Demonstration d(file.readAll().toStdString());
            const RecordedRun recordedRun = std::get<RecordedRun>(recordedRunOf(d.run.player.document()));
            QCOMPARE(std::ssize(recordedRun.texts), d.run.player.says());
            const Lesson lesson = finishSlices(lessonOf(recordedRun, recordedRun.title, recordedRun.texts, english));
            const RecordedRun again = std::get<RecordedRun>(recordedRunOf(lesson.text));
            const auto isSame = [](Entry a, const Entry& b) { return a.at.time = b.at.time, a == b; };
            QVERIFY2(std::ranges::equal(again.texts, recordedRun.texts, isSame), qPrintable(info.fileName()));
            for (std::size_t i = 0; i < recordedRun.texts.size(); ++i)
                QVERIFY2(recordedRun.texts[i].choices.empty() || lesson.verdicts[i].right,
                         (info.fileName().toStdString() + english(lesson.verdicts[i].problem)).c_str());
        }
    }

    void textsStayText() {
        const std::string odd = "a \"b\" \\n\\\ncrash S1 # 领导 “x”\r\t holds \xff";
        Demonstration d(kThree);
        Entry& question = d.add(Kind::Question, odd, {{odd, "leader", odd}, {"b", "no leader"}});
        question.hint = question.note = odd;
        d.type({"crash S3"});
        d.add(Kind::Reveal, odd);
        const RecordedRun recordedRun = std::get<RecordedRun>(recordedRunOf(d.lesson().text));
        QVERIFY(recordedRun.texts.size() == 2 && recordedRun.texts[0].choices == d.entries[0].choices &&
                recordedRun.deeds.size() == 5);
        QVERIFY(recordedRun.texts[0].text == odd && recordedRun.texts[0].hint == odd &&
                recordedRun.texts[0].note == odd && recordedRun.texts[1].text == odd);
    }

    void aBrokenQuestionIsToldAndTheFileStillPlays_data() {
        QTest::addColumn<QString>("first");
        QTest::addColumn<QString>("second");
        QTest::addColumn<QString>("problem");
        QTest::newRow("two") << "leader"
                             << "leader S2"
                             << "Both \"a\" and \"b\" are correct";
        QTest::newRow("none") << "leader S1"
                              << "no leader"
                              << "No option is correct";
        QTest::newRow("chance") << "C1 reply OK within 14600us"
                                << "otherwise"
                                << "depends on chance";
        QTest::newRow("belief") << "leader S1"
                                << "leader S2"
                                << "misconception";
        QTest::newRow("same") << "leader S1"
                              << "LEADER  s1"
                              << "the same condition";
        QTest::newRow("unread") << "leader S9"
                                << "leader"
                                << "is invalid";
        QTest::newRow("two lines") << "leader\ncrash S1"
                                   << "leader"
                                   << "is invalid";
        QTest::newRow("empty") << " "
                               << "leader"
                               << "no condition";
    }
    void aBrokenQuestionIsToldAndTheFileStillPlays() {
        QFETCH(QString, first);
        QFETCH(QString, second);
        QFETCH(QString, problem);
        Demonstration d(kThree);
        d.add(Kind::Question, "?",
              {{"a", first.toStdString()}, {"b", second.toStdString(), problem == "misconception" ? "So." : ""}});
        d.type({"C2 set /a \"y\"", "run until quiet", "crash S3", "run until leader", "run until quiet", "run 3s",
                "C1 set /a \"z\"", "run until quiet"});
        d.add(Kind::Reveal, "!").because = "because leader S3";  // moved from its earlier place
        const Lesson lesson = d.lesson();
        const std::string told = english(lesson.verdicts[0].problem);
        QVERIFY2(!lesson.verdicts[0].right && told.find(problem.toStdString()) != std::string::npos, told.c_str());
        QVERIFY(PlayedRun(scriptOf(lesson.text)).player.play() &&
                lesson.text.find("option \"a\"") != std::string::npos);
    }

    void questionsAndAnswersWithoutEachOther() {
        Demonstration d(kThree);
        d.add(Kind::Reveal, "Alone");
        d.add(Kind::Question, "Open end", {{"a", "leader"}, {"b", "no leader"}});
        d.type({"crash S3", "run until leader"});
        const Lesson lesson = d.lesson();
        QVERIFY(english(lesson.verdicts[0].problem).starts_with("This answer has no question") &&
                english(lesson.verdicts[1].problem).starts_with("This question has no answer yet"));
        QVERIFY(lesson.verdicts[1].outcomes.front().changes && lesson.text.find("say \"Alone\"") != std::string::npos);
        d.add(Kind::Question, "Next");
        const Entry answer{Kind::Reveal, d.entries.back().at, "S2"}, sentence{Kind::Sentence, d.entries[1].at, "So"};
        QVERIFY(placeFor(d.entries, answer) == 2 && placeFor(d.entries, sentence) == 1 &&
                placeFor(d.entries, d.entries.back()) == 3);
    }

    void anotherBranchKeepsWhatCameBefore() {
        Demonstration d(kThree);
        const std::int64_t fork = d.run.lab.step();
        d.add(Kind::Sentence, "Before");
        d.type({"crash S3", "run 1s"});
        d.add(Kind::Sentence, "After");
        d.run.player.seek(fork);
        d.type({"crash S2", "run 1s"});
        const Lesson lesson = d.lesson();
        QVERIFY(lesson.verdicts[0].problem.empty() &&
                english(lesson.verdicts[1].problem).starts_with("The run no longer"));
        QVERIFY(lesson.text.find("\nsay \"Before\"") != std::string::npos &&
                lesson.text.ends_with("\n# say \"After\"\n"));
        const RecordedRun recordedRun = std::get<RecordedRun>(recordedRunOf(d.run.player.document()));
        QCOMPARE(recordedRun.stepOf(d.entries[0].at), fork);
        QVERIFY(!std::get<RecordedRun>(recordedRunOf(std::string("seed 2\n") + kThree)).passes(d.entries[0].at));
    }

    void outcomesAreAnsweredByTheRun_data() {
        QTest::addColumn<QString>("before");
        QTest::addColumn<QString>("between");
        QTest::addColumn<QStringList>("changes");
        QTest::newRow("election") << "run 1s"
                                  << "crash S3;run until leader" << QStringList{"leader: S2"};
        QTest::newRow("no quorum") << "run 1s"
                                   << "cut S1;C1 set /a \"y\";run 1s"
                                   << QStringList{"reply C1: None: it is still waiting"};
        QTest::newRow("watch") << "C2 get /a watch;run until quiet"
                               << "C1 set /a \"y\";run 1s"
                               << QStringList{"znode /a: It contains “y”", "reply C1: Success (OK)",
                                              "watch C2 /a: Yes, with NodeDataChanged"};
        QTest::newRow("stale read") << "cut S1;C2 set /a \"y\";run 1s"
                                    << "C1 get /a;C2 create /a;run 1s"
                                    << QStringList{"reply C1: The value “x”", "reply C2: The error NODEEXISTS"};
        QTest::newRow("session") << "C1 lock /l;run 1s;C2 lock /l;C1 create \"/e f\" ephemeral;run 1s"
                                 << "C1 crash;run 20s"
                                 << QStringList{"znode \"/e f\": It does not exist on any running server",
                                                "holder /l: C2", "session C1: No, it will have ended"};
    }
    void outcomesAreAnsweredByTheRun() {
        QFETCH(QString, before);
        QFETCH(QString, between);
        QFETCH(QStringList, changes);
        Demonstration d(kThree);
        for (const QString& line : before.split(';')) d.type({line.toStdString()});
        d.add(Kind::Question, "?");
        for (const QString& line : between.split(';')) d.type({line.toStdString()});
        d.add(Kind::Reveal, "!");
        QCOMPARE(d.refused, 0);
        QCOMPARE(changesIn(d), changes);
    }

    void anExcerptSkipsEarlierExperimentsAndDropsLaterOnes() {
        Demonstration d(kThree);
        d.add(Kind::Sentence, "Too early.");
        d.type({"crash S3", "run 3s", "start S3", "run 1s"});
        const std::int64_t first = d.run.lab.step();
        const std::uint64_t setUp = historyOf(d.run.lab);
        d.add(Kind::Sentence, "My opening.");
        d.type({"C1 create /b", "run 1s"});
        d.add(Kind::Sentence, "Created.");
        const std::int64_t end = d.run.lab.step();
        const std::uint64_t result = historyOf(d.run.lab);
        d.type({"crash S1", "run 1s"});
        const RecordedRun excerpt =
            excerptOf(std::get<RecordedRun>(recordedRunOf(d.run.player.document())), first, end, "Start.");
        for (const char* opening : {"aside \"My opening.\"", "aside \"Start.\""}) {
            const Lesson lesson = finishSlices(lessonOf(excerpt, "T", d.entries, english));
            const QString text = QString::fromStdString(lesson.text);
            QVERIFY2(text.contains(opening) && text.contains("show /b\n"), qPrintable(text));
            QVERIFY(!lesson.verdicts.front().problem.empty() && lesson.verdicts.back().problem.empty());
            PlayedRun played(scriptOf(lesson.text));
            played.player.stepForward(StepSize::Normal);
            QCOMPARE(historyOf(played.lab), setUp);
            played.player.play();
            QCOMPARE(historyOf(played.lab), result);
            QCOMPARE(played.player.says(), 2);
            d.entries.erase(d.entries.begin() + 1);
        }
    }

    void aQuestionIsAboutItsOwnResultAndItsOwnSession() {
        Demonstration d(kThree);
        d.type({"C1 elect /e", "run 1s", "C2 elect /e", "run 1s", "freeze C1"});
        d.add(Kind::Question, "?");
        d.type({"run 15s", "thaw C1", "run 5s", "crash S3", "run 5s"});
        const std::vector<QuestionTopic> topics = d.lesson().verdicts.front().outcomes;
        QCOMPARE(topics.at(0).key, "holder /e");
        QVERIFY(std::ranges::count(topics.at(0).choices, "No client", &Choice::text) == 1);
        QVERIFY(topics.at(1).key == "session C1" && topics.at(1).changes && !topics.at(2).changes);
        d.add(Kind::Reveal, "C1 has a new session by now.");
        const QStringList changes = changesIn(d);
        QVERIFY2(changes.contains(QString::fromStdString("session C1: " + english(say::outcomeHasEnded))),
                 qPrintable(changes.join('\n')));
    }
};

QTEST_APPLESS_MAIN(TestRecording)
#include "tst_recording.moc"

// SPDX-License-Identifier: GPL-3.0-or-later
// Every problem can be solved from its picture by the rules of the two hours, and not by guessing. ZAB_SHOW=1 prints
// them.
#include "engine/script/player/played_run.h"
#include "engine/teaching/questions/options.h"
#include "engine/teaching/questions/question.h"
#include "tests/sample.h"
#include "tests/ui/features/course/problem_solver.h"
#include "tests/ui/views/view_fixture.h"
#include "tests/ui/widgets/questions/term_order.h"
#include "ui/features/course/skills.h"
#include "ui/words/text/engine_text.h"

using namespace zab;

class TestProblems : public ViewFixture {
    Q_OBJECT

    struct Asked {
        Question question;
        tests::Moment moment;
    };
    /// How often each way of guessing would be right at one of a skill's questions.
    struct Guesses {
        QMap<QString, int> right;
        double byChance = 0;
        int asked = 0;
    };

    static QString text(const std::string& words) { return QString::fromStdString(words); }

    static std::vector<Asked> questionsOf(const ProblemName& name) {
        PlayedRun run(problemScript(name));
        std::vector<Asked> all;
        while (!run.player.atEnd()) {
            std::optional<Question> question;
            if (questionLinesAt(run.player.script(), run.player.beat())) question = questionAt(run);
            if (!run.player.playStatement()) return {};
            if (!question) continue;
            tests::Moment moment = tests::momentOf(run.lab, "problem");
            moment.options.details = run.player.shownDetails();
            moment.options.isQuiet = moment.options.words = true;
            moment.ownView = *run.player.chosenView();
            all.push_back({*question, std::move(moment)});
        }
        return all;
    }
    /// Returns the zxids, times, prices and places in line that are drawn, and that a screen reader would not hear.
    static QStringList unspokenNumbersIn(const StageScene& scene) {
        static const QRegularExpression number(R"(\d+\.\d+|\d+ ms|(?<== )\d0|\d{4})");
        QString spoken;
        for (const ShapeGroup& thing : scene.things) spoken += thing.name + '\n' + thing.state + '\n';
        QStringList unspoken;
        for (const QRegularExpressionMatch& match : number.globalMatch(textOf(scene)))
            if (!spoken.contains(match.captured())) unspoken << match.captured();
        return unspoken;
    }
    static QByteArray repeatBy(const ProblemName& name) {
        return QStringLiteral("ZAB_SEED=%1 ZAB_SHOW=1 ./lab test tst_problems, or #problem=%2&seed=%1")
            .arg(name.seed)
            .arg(skillId(name.skill).data())
            .toUtf8();
    }
    static void count(Guesses& guesses, const Question& question, const tests::Solution& solution) {
        const QString right = text(question.choices[question.right].text);
        ++guesses.asked;
        guesses.byChance += 1.0 / static_cast<double>(question.choices.size());
        ++guesses.right[QStringLiteral("always option %1").arg(question.right + 1)];
        const auto longest = std::ranges::max(question.choices, {}, [](const auto& one) { return one.text.size(); });
        guesses.right["the longest option"] += text(longest.text) == right ? 1 : 0;
        for (const auto& [belief, answer] : solution.misconceptions.asKeyValueRange())
            guesses.right[belief] += right.startsWith(answer) ? 1 : 0;
    }
    /// A sample gets the leeway of its own size, and the full count gets none.
    static void expectNoGoodGuess(const Guesses& guesses) {
        const double chance = guesses.byChance / guesses.asked;
        const double leeway = guesses.asked >= 1000 ? 0 : 1.5 / std::sqrt(guesses.asked);
        for (const auto& [guess, right] : guesses.right.asKeyValueRange()) {
            const double share = static_cast<double>(right) / guesses.asked;
            qInfo("%4.1f%% (chance %4.1f%%): %s", 100 * share, 100 * chance, qPrintable(guess));
            QVERIFY2(share <= chance + 0.1 + leeway, qPrintable(guess));
        }
    }
    /// Two problems that differ only in the servers' names have the same sorted rows.
    static QString withoutNames(const Asked& asked, const StageScene& scene) {
        static const QRegularExpression name(QStringLiteral(R"(S\d)"));
        QMap<int, QStringList> rows;
        for (const ShapeGroup& thing : scene.things)
            rows[thing.target.server.value] << textOf(thing).replace(name, "S");
        QStringList all;
        for (QStringList& row : rows) all << (row.sort(), row.join(' '));
        all.sort();
        return text(asked.question.text).replace(name, "S") + all.join('|');
    }

private slots:
    void theRulesSolveItAndGuessingDoesNot_data() {
        QTest::addColumn<int>("skill");
        QTest::addColumn<bool>("isBasic");
        for (const Skill skill : allSkills()) QTest::newRow(skillId(skill).data()) << static_cast<int>(skill) << false;
        for (const Skill skill : {Skill::Quorum, Skill::Zxid})
            QTest::addRow("basic %s", skillId(skill).data()) << static_cast<int>(skill) << true;
    }
    void theRulesSolveItAndGuessingDoesNot() {
        const QFETCH(int, skill);
        const QFETCH(bool, isBasic);
        std::map<std::size_t, Guesses> guesses;
        QSet<QString> different;
        const std::vector<std::uint64_t> seeds = tests::seedsToTry(12, 1000);
        for (const std::uint64_t seed : seeds) {
            const ProblemName name{static_cast<Skill>(skill), static_cast<std::int64_t>(seed), isBasic};
            if (qEnvironmentVariableIsSet("ZAB_SHOW")) std::puts(problemText(name, english).c_str());
            const std::vector<Asked> all = questionsOf(name);
            QVERIFY2(!all.empty(), repeatBy(name));
            QString earlier, woken;
            for (std::size_t i = 0; i < all.size(); ++i) {
                const auto& [question, moment] = all[i];
                QVERIFY2(question.problem.empty(), english(question.problem).c_str() + repeatBy(name));
                QVERIFY2(text(question.text).size() <= 125 && text(question.reveal).size() <= 130, repeatBy(name));
                const QString right = text(question.choices[question.right].text);
                const StageScene phone = sceneOf(moment.ownView, moment, kPhoneSize),
                                 usual = sceneOf(moment.ownView, moment);
                tests::Solution solution;
                for (const StageScene* scene : {&phone, &usual}) {
                    solution = tests::ProblemSolver(*scene, text(question.text), earlier).solve(name.skill);
                    QVERIFY2(!solution.right.isEmpty() && right.section(':', 0, 0) == solution.right,
                             qPrintable(solution.right + " in " + textOf(*scene) + "; " + repeatBy(name)));
                }
                QVERIFY2(unspokenNumbersIn(usual).isEmpty(),
                         unspokenNumbersIn(usual).join(' ').toUtf8() + "; " + repeatBy(name));
                if (name.skill == Skill::Lock && i > 0) solution.misconceptions["who wakes up is next"] = woken;
                if (isBasic) solution.misconceptions.remove("observers count");
                count(guesses[i], question, solution);
                if (i == 0) different << withoutNames(all[i], usual);
                earlier = text(question.text);
                woken = right;
            }
        }
        qInfo("%lld of %zu are different", qlonglong{different.size()}, seeds.size());
        QVERIFY(isBasic || different.size() >= std::min<qsizetype>(50, std::ssize(seeds) / 2));
        for (const auto& [index, ofQuestion] : guesses) expectNoGoodGuess(ofQuestion);
    }

    void aProblemUsesOnlyTheTermsOfItsStop_data() {
        QTest::addColumn<QString>("language");
        QTest::newRow("en") << "en";
        QTest::newRow("zh_CN") << "zh_CN";
    }
    void aProblemUsesOnlyTheTermsOfItsStop() {
        const QFETCH(QString, language);
        Language texts;
        texts.use(language);
        QStringList stops, faults;
        for (const Plan& path : coursePaths())
            for (const CourseLesson* stop : path.stops()) {
                stops << QFileInfo(stop->path).fileName();
                if (const std::optional<Exercise> exercise = exerciseOf(*stop))
                    faults << tests::faultsOfOrder(screensOf(*exercise, stops.last()), tests::introducedOn({}, stops));
            }
        texts.use("en");
        QCOMPARE(faults.join('\n'), QString());
    }

    void inChineseOnlyAnElectionOffersNoLeader() {
        Language texts;
        texts.use("zh_CN");
        const QString lock = text(problemText({Skill::Lock, 7}, inPresentLanguage));
        const QString election = text(problemText({Skill::Election, 7}, inPresentLanguage));
        texts.use("en");
        QCOMPARE(lock.count("option \"没有客户端\""), 2);
        QVERIFY2(!lock.contains("没有 leader"), qPrintable(lock));
        QVERIFY2(election.contains("option \"没有 leader\""), qPrintable(election));
    }

    void theSameNameGivesTheSameProblem() {
        for (const Skill skill : allSkills()) {
            QCOMPARE(problemText({skill, 7}, english), problemText({skill, 7}, english));
            QVERIFY(!problemText({skill, ProblemName::kMostSeed}, english).empty());
            QVERIFY(skillNamed(skillId(skill)) == skill && challengeFor(skill).number > 0);
        }
    }

private:
    static QList<tests::Screen> screensOf(const Exercise& exercise, const QString& stop) {
        QList<tests::Screen> screens;
        for (const std::uint64_t seed : tests::seedsToTry(4, 40)) {
            for (const auto& [question, moment] :
                 questionsOf({exercise.skill, static_cast<std::int64_t>(seed), exercise.isBasic})) {
                QStringList words{text(question.hint), text(question.reveal)};
                for (const Question::Choice& choice : question.choices)
                    words << text(choice.text) << text(choice.belief);
                screens.push_back(
                    {stop, text(question.text), words, {textOf(sceneOf(moment.ownView, moment))}, {}, {}});
            }
        }
        return screens;
    }
};

QTEST_MAIN(TestProblems)
#include "tst_problems.moc"

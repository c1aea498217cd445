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
#include "ui/features/course/study_record.h"
#include "ui/words/narration/step_caption.h"
#include "ui/words/text/engine_text.h"

#include <QSettings>
#include <QTemporaryDir>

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
        PlayedRun run(scriptOfProblem(problemOf(name, inPresentLanguage)));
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
    static void count(Guesses& guesses, const Question& question) {
        const QString right = text(question.choices[question.right].text);
        ++guesses.asked;
        guesses.byChance += 1.0 / static_cast<double>(question.choices.size());
        ++guesses.right[QStringLiteral("always option %1").arg(question.right + 1)];
        const auto longest = std::ranges::max(question.choices, {}, [](const auto& one) { return one.text.size(); });
        guesses.right["the longest option"] += text(longest.text) == right ? 1 : 0;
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
    /// A rebuttal speaks of this very problem, so it has a number or a name such as S1.
    static bool rebutsEachWrongOption(const Problem::Asked& asked, const Question& question) {
        QSet<QString> rebuttals;
        for (std::size_t i = 0; i < asked.rebuttals.size(); ++i)
            if (i != question.right && text(asked.rebuttals[i]).contains(QRegularExpression(R"(\d)")))
                rebuttals << text(asked.rebuttals[i]);
        const bool mayRepeat =
            text(question.text).contains("notified");  // Every count that is too high has one reason.
        return asked.text == question.text && asked.right == question.right &&
               (mayRepeat ? !rebuttals.isEmpty() : rebuttals.size() + 1 == std::ssize(question.choices));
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

    // --- Students ----------------------------------------------------------------------------------------------------

    /// For each question of a problem, this has the ways of guessing that are right there, and those that are wrong.
    struct Judged {
        Problem problem;
        std::vector<QMap<QString, bool>> isRightBy;
    };
    const Judged& judged(const ProblemName& name) {
        const auto [found, isNew] = m_judged.try_emplace({name.skill, name.seed});
        if (!isNew) return found->second;
        Judged& one = found->second = {problemOf(name, english), {}};
        QString earlier, woken;
        for (const auto& [question, moment] : questionsOf(name)) {
            const QString right = text(question.choices[question.right].text);
            const StageScene scene = sceneOf(moment.ownView, moment);
            tests::Solution solution = tests::ProblemSolver(scene, text(question.text), earlier).solve(name.skill);
            if (!earlier.isEmpty()) solution.misconceptions["who wakes up is next"] = woken;
            QMap<QString, bool>& isRightBy = one.isRightBy.emplace_back();
            for (const auto& [belief, answer] : solution.misconceptions.asKeyValueRange())
                isRightBy["believes that " + belief] = right.startsWith(answer);
            isRightBy[QStringLiteral("always option %1").arg(question.right + 1)] = true;
            isRightBy["always " + right] = true;
            earlier = text(question.text);
            woken = right;
        }
        return one;
    }
    /// Every student draws the same seeds, so that each problem has to be judged only once. The first few
    /// numbers are skipped, or every tie between two cases would end the same way.
    ProblemName draw(const Exercise& exercise) {
        Prng random(tests::seedsToTry(1, 1).front());
        for (auto skipped = m_skips.below(20); skipped > 0; --skipped) random.next();
        return nextProblem(exercise, random);
    }
    /// A belief leads to the right answer where it does not apply.
    void answer(const ProblemName& name, const QString& guess) {
        const Judged& one = judged(name);
        for (int i = 0; const QMap<QString, bool>& isRightBy : one.isRightBy)
            StudyRecord::noteProblem(one.problem, i++, isRightBy.value(guess, guess.startsWith("believes")));
    }
    /// Returns every misconception, every place, and the words that are right most often.
    QStringList guessesAt(Skill skill) {
        constexpr int kWords = 5;
        StudyRecord::erase();
        QMap<QString, int> seen;
        for (int i = 0; i < problemsOfStudent(); ++i) {
            const ProblemName name = draw({skill});
            answer(name, "never");
            for (const QMap<QString, bool>& isRightBy : judged(name).isRightBy)
                for (const QString& guess : isRightBy.keys()) ++seen[guess];
        }
        QStringList guesses = seen.keys();
        std::ranges::stable_sort(guesses, std::greater(), [&seen](const QString& one) { return seen[one]; });
        int words = 0;
        guesses.removeIf([&words](const QString& one) {
            return !one.startsWith("believes") && !one.startsWith("always option") && ++words > kWords;
        });
        return guesses;
    }
    static int problemsOfStudent() { return static_cast<int>(tests::seedsToTry(12, 200).size()); }

    QTemporaryDir m_settings;
    Prng m_skips;
    std::map<std::pair<Skill, std::int64_t>, Judged> m_judged;

private slots:
    void aStudentsFirstProblemOnQuorumsIsSmall() {
        for (std::uint64_t seed = 1; seed <= 20; ++seed) {
            StudyRecord::erase();
            Prng random(seed);
            const Problem first = problemOf(nextProblem({Skill::Quorum, true}, random), english);
            QVERIFY2(scriptOfProblem(first).scenario.ensemble.members.size() <= 5, first.text.c_str());
        }
    }

    void init() {
        QSettings::setDefaultFormat(QSettings::IniFormat);
        QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, m_settings.path());
        StudyRecord::erase();
    }

    void noWayOfGuessingMastersASkillInItsDrill() {
        for (const Skill skill : allSkills())
            for (const QString& guess : guessesAt(skill)) {
                StudyRecord::erase();
                std::map<int, int> cases;
                for (int i = 0; i < problemsOfStudent(); ++i) {
                    const ProblemName name = draw({skill});
                    answer(name, guess);
                    QVERIFY2(!levelOf(skill).isMastered(), qPrintable(guess + "; " + repeatBy(name)));
                    QVERIFY2(++cases[caseOf(name)] <= 2 + problemsOfStudent() * 5 / 4 / casesOf(skill),
                             qPrintable(guess));
                }
            }
    }

    void noWayOfGuessingMastersASkillInRounds() {
        std::map<Skill, QStringList> guesses;
        qsizetype students = 0;
        for (const Skill skill : allSkills()) students = std::max(students, (guesses[skill] = guessesAt(skill)).size());
        Prng random;
        for (qsizetype student = 0; student < students; ++student) {
            StudyRecord::erase();
            std::map<Skill, int> played;
            const auto needsMore = [&played](Skill skill) { return played[skill] < problemsOfStudent(); };
            while (std::ranges::any_of(allSkills(), needsMore))
                for (const Exercise& exercise : roundOfExercises(random)) {
                    const QString guess = guesses[exercise.skill].value(student, "never");
                    const ProblemName name = draw(exercise);
                    // A skill that has had its share is answered right, which makes room in the rounds for the others.
                    const bool isGuessing = played[exercise.skill]++ < problemsOfStudent();
                    answer(name, isGuessing ? guess : "believes only what is true");
                    QVERIFY2(!isGuessing || !levelOf(name.skill).isMastered(),
                             qPrintable(guess + "; " + repeatBy(name)));
                }
        }
    }

    void aStudentWhoIsAlwaysRightMastersEachSkillWithinSixProblems() {
        Prng random(tests::seedsToTry(1, 1).front());
        std::map<Skill, int> played;
        for (int rounds = 0; rounds < 6; ++rounds)
            for (const Exercise& exercise : roundOfExercises(random)) {
                if (!levelOf(exercise.skill).isMastered()) ++played[exercise.skill];
                const Problem problem = problemOf(nextProblem(exercise, random), english);
                for (int i = 0; i < std::ssize(problem.questions); ++i) StudyRecord::noteProblem(problem, i, true);
            }
        for (const Skill skill : allSkills())
            QVERIFY2(levelOf(skill).isMastered() && played[skill] >= 3 && played[skill] <= 6, skillId(skill).data());
    }

    // A link's problem depends on the skill's id and the seed, and on nothing that a new skill would change.
    void aLinkKeepsItsCase() {
        QString cases;
        for (std::int64_t seed = 1; seed <= 12; ++seed) cases += QString::number(caseOf({Skill::Election, seed}));
        QCOMPARE(cases, "312013021230");
    }

    void theRulesSolveItAndGuessingDoesNot_data() {
        QTest::addColumn<int>("skill");
        for (const Skill skill : allSkills()) QTest::newRow(skillId(skill).data()) << static_cast<int>(skill);
    }
    void theRulesSolveItAndGuessingDoesNot() {
        const QFETCH(int, skill);
        std::map<std::size_t, Guesses> guesses;
        QSet<QString> different;
        const std::vector<std::uint64_t> seeds = tests::seedsToTry(12, 1000);
        for (const std::uint64_t seed : seeds) {
            const ProblemName name{static_cast<Skill>(skill), static_cast<std::int64_t>(seed)};
            const Problem problem = problemOf(name, english);
            if (qEnvironmentVariableIsSet("ZAB_SHOW")) std::puts(problem.text.c_str());
            const std::vector<Asked> all = questionsOf(name);
            QVERIFY2(!all.empty(), repeatBy(name));
            QString earlier;
            for (std::size_t i = 0; i < all.size(); ++i) {
                const auto& [question, moment] = all[i];
                QVERIFY2(question.problem.empty(), english(question.problem).c_str() + repeatBy(name));
                QVERIFY2(withoutSteps(text(question.text)).size() <= 125 && text(question.reveal).size() <= 130,
                         repeatBy(name));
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
                QVERIFY2(rebutsEachWrongOption(problem.questions.at(i), question), repeatBy(name));
                QVERIFY2(!textOf(usual).contains(QRegularExpression("HOLDS|first in line|ahead of it")),
                         repeatBy(name));
                count(guesses[i], question);
                if (i == 0) different << withoutNames(all[i], usual);
                earlier = text(question.text);
            }
        }
        qInfo("%lld of %zu are different", qlonglong{different.size()}, seeds.size());
        QVERIFY(different.size() >= std::min<qsizetype>(50, std::ssize(seeds) / 2));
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
        const QString lock = text(problemOf({Skill::Lock, 7}, inPresentLanguage).text);
        const QString election = text(problemOf({Skill::Election, 7}, inPresentLanguage).text);
        texts.use("en");
        QCOMPARE(lock.count("option \"没有客户端\""), 2);
        QVERIFY2(!lock.contains("没有 leader"), qPrintable(lock));
        QVERIFY2(election.contains("option \"没有 leader\""), qPrintable(election));
    }

    void theSameNameGivesTheSameProblem() {
        for (const Skill skill : allSkills()) {
            QCOMPARE(problemOf({skill, 7}, english).text, problemOf({skill, 7}, english).text);
            QVERIFY(!problemOf({skill, ProblemName::kMostSeed}, english).text.empty());
            QVERIFY(skillNamed(skillId(skill)) == skill && challengeFor(skill).number > 0);
        }
    }

private:
    static QList<tests::Screen> screensOf(const Exercise& exercise, const QString& stop) {
        QList<tests::Screen> screens;
        for (const std::uint64_t seed : tests::seedsToTry(5, 40)) {
            const ProblemName name{exercise.skill, static_cast<std::int64_t>(seed)};
            if (exercise.isBasic && caseOf(name) + 1 == casesOf(name.skill)) continue;
            const Problem problem = problemOf(name, inPresentLanguage);
            for (std::size_t i = 0; const auto& [question, moment] : questionsOf(name)) {
                QStringList words{text(question.hint), text(question.reveal)};
                for (const std::string& rebuttal : problem.questions.at(i++).rebuttals) words << text(rebuttal);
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

// SPDX-License-Identifier: GPL-3.0-or-later
// The length that each hour states is computed from its words and its motion, on a clock that the test moves.
#include "engine/runs/playback/keyframes.h"
#include "engine/runs/playback/playback.h"
#include "tests/engine/script_of.h"
#include "ui/features/course/skills.h"
#include "ui/views/motion/motion.h"
#include "ui/views/views.h"
#include "ui/words/narration/reading_time.h"

#include <QtTest>

using namespace zab;

class TestPathLength : public QObject {
    Q_OBJECT

    static constexpr double kSecondsPerPicture = 5, kSecondsPerTask = 15;

    static double secondsToRead(const std::string& text) {
        constexpr double kOfNewcomer = 2.5;  // A newcomer reads this much more slowly than Play expects.
        return kOfNewcomer * readingTimeMs(QString::fromStdString(text)) / 1000;
    }
    static double secondsAtRest(const Script& script) {
        double seconds = 0;
        std::string words;
        for (const Statement& statement : script.statements) {
            const Say* caption = textOf(statement);
            if (caption) seconds += kSecondsPerPicture;
            if (caption) words += caption->text + ' ';
            if (const auto* option = cueOf<Option>(statement)) words += option->text + ' ';
            if ((caption && caption->asks()) || cueOf<Invitation>(statement)) seconds += kSecondsPerTask;
        }
        return seconds + secondsToRead(words);
    }
    /// Returns how long the window moves its picture from `before` to the run's present step.
    static std::int64_t motionUs(const Keyframe& before, const Branches& branches) {
        const PlayedRun& run = branches.shown();
        StageOptions options;
        options.words = false;
        options.details = branches.shownDetails(branches.shownId());
        const ViewKind kind = branches.chosenView(branches.shownId()).value_or(run.lab.subject().view);
        const auto build = [&](const Keyframe& point) {
            return buildView(kind, *point.view, point.trace, options, Theme::light(), {1342, 520});
        };
        const Still first(before, build(before)), last(pointOf(run.lab), build(pointOf(run.lab)));
        options = optionsInsideStep(options, options);
        const Movement step{.isStep = true, .keyframes = keyframesSince(run.lab, before.view->step, first.events())};
        return static_cast<std::int64_t>(Motion(first, last, step, build).durationMs() * 1000);
    }
    static Keyframe pointOf(const Lab& lab) { return {std::make_shared<const ClusterView>(lab.view()), lab.trace()}; }

    static double secondsOfMotion(const Script& script) {
        Branches branches;
        std::int64_t nowUs = 0;
        Playback playback(branches, [&nowUs] { return nowUs; }, [](const Notice&) {});
        branches.open(script);
        playback.seekCaption(1);
        const ScriptPlayer& player = branches.shown().player;
        const Lab& lab = branches.shown().lab;
        for (int caption = 1; caption < player.says(); ++caption) {
            std::int64_t restsAtUs = INT64_MAX;
            Keyframe before = pointOf(lab);
            for (playback.playToCaption(); playback.isPlaying(); nowUs += 16'000) {
                if (nowUs >= restsAtUs) playback.endMotion(lab.step());
                if (!playback.run()) continue;
                const auto atNormalSpeedUs = static_cast<double>(playback.flows() ? 0 : motionUs(before, branches));
                restsAtUs = nowUs + static_cast<std::int64_t>(atNormalSpeedUs / playback.speed());
                before = pointOf(lab);
            }
        }
        ZAB_CHECK(player.saysDone() == player.says());
        return static_cast<double>(nowUs) / 1e6;
    }

private slots:
    void eachHourStatesItsLengthToFiveMinutes() {
        QList<int> stated, computed;
        for (const Plan& path : coursePaths()) {
            double rest = 0, motion = 0;
            for (const CourseLesson* stop : path.stops()) {
                QFile file(stop->path);
                QVERIFY(file.open(QIODevice::ReadOnly));
                const Script script = tests::scriptOf(file.readAll().toStdString());
                rest += secondsAtRest(script) / 60;
                motion += secondsOfMotion(script) / 60;
                if (const std::optional<Exercise> exercise = exerciseOf(*stop)) {
                    const Script problem = scriptOfProblem(problemOf({exercise->skill, 1}, english));
                    rest += secondsAtRest(problem) / 60;
                    motion += secondsOfMotion(problem) / 60;
                }
            }
            qInfo("%s: %.1f minutes at rest, and %.1f in motion", path.pathId, rest, motion);
            stated << path.minutes;
            computed << 5 * qCeil((rest + motion) / 5);
        }
        QCOMPARE(stated, computed);
    }
};

QTEST_MAIN(TestPathLength)
#include "tst_path_length.moc"

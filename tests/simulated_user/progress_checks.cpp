// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/simulated_user/progress_checks.h"

#include "tests/simulated_user/computer.h"
#include "ui/features/course/answer_history.h"
#include "ui/features/course/challenges.h"
#include "ui/features/course/poll.h"
#include "ui/widgets/guide/guide_run.h"
#include "ui/widgets/playback/caption_bar.h"
#include "ui/widgets/questions/lesson_menus.h"

#include <QAbstractButton>
#include <QSettings>

namespace zab::tests {
namespace {

std::optional<std::size_t> stopOf(const BranchInfo& branch, const Plan& path) {
    if (branch.id != BranchInfo::kLesson || !branch.script) return std::nullopt;
    const std::vector<const CourseLesson*> stops = path.stops();
    const auto stop = std::ranges::find(stops, courseLessonOf(branch.script->file));
    return stop == stops.end() ? std::nullopt : std::optional<std::size_t>(stop - stops.begin());
}

bool isAnsweredToday(const GuideEntry& claim) { return StudyRecord::judgmentOf(claim) && !StudyRecord::isDue(claim); }

}  // namespace

void ProgressChecks::watchNewWindow() {
    Shell& shell = m_computer.shell();
    const auto forgetRun = [this] {
        m_known.clear();
        m_isRetry = m_hasMoved = false;
    };
    forgetRun();
    connect(&shell.documents, &Documents::opened, this, forgetRun);
    m_isOnTrack = false;
    for (const auto& [id, path] : {std::pair("path", &firstHour()), std::pair("path.second", &secondHour())})
        connect(&shell.actions.action(id), &QAction::triggered, this, [this, path] { m_resumed = path; });
    connect(&shell.actions.action("study.retry"), &QAction::triggered, this, [this] { m_isRetry = true; });
    for (std::size_t option = 0; option < Poll::kMostOptions; ++option)
        connect(&shell.actions.action("question.option" + std::to_string(option + 1)), &QAction::triggered, this,
                [this, option] { m_answer = option; });
    const Poll& poll = shell.part<Poll>();
    connect(&poll, &Poll::changed, this, [this, &poll] {
        if (poll.isRevealed()) m_known.insert(poll.question()->text);
    });
    connect(&shell.bench.feed, &TraceFeed::noticed, this, [this](const Notice& notice) {
        const std::optional<Attempt>& attempt = m_computer.progress().attempt;
        m_hasMoved = m_hasMoved || (notice.kind == Notice::Kind::Done && attempt && !attempt->win);
    });
    connect(&shell, &Shell::savingSettings, this, [this] { m_settingsAtQuit = settings(); });
}

std::optional<ProgressChecks::Waiting> ProgressChecks::waiting() const {
    Shell& shell = m_computer.shell();
    const Poll& poll = shell.part<Poll>();
    if (!m_computer.isAnswered() || !shell.mode.state().studies() || !poll.takesVotes()) return std::nullopt;
    return Waiting{poll.question()->text, poll.question()->right,
                   poll.isOfClaim() ? shell.part<GuideRun>().shown() : nullptr,
                   poll.ofProblem() ? std::optional(poll.problem()->name) : std::nullopt};
}

void ProgressChecks::noteGesture(const Gesture& gesture) {
    // A link on the command line may change a setting.
    if (gesture.verb == "launch" && !gesture.target.isEmpty()) m_settingsAtQuit.reset();
    if (!m_computer.runs()) return;
    m_gestures += gesture.countOfPresses();
    m_waiting = waiting();
    m_isOnTrack = m_isOnTrack && gesture.verb == "key" && QStringList{"PgDown", "1", "2", "3"}.contains(gesture.target);
    if (const auto* erase = m_computer.front().findChild<QAbstractButton*>("reallyErase"))
        connect(erase, &QAbstractButton::clicked, this, [this] { m_hasErased = true; });
}

void ProgressChecks::look(bool hasRested) {
    checkNothingIsLost();
    checkAnswer();
    if (m_settingsAtQuit && m_computer.window().isVisible())
        expectEqual("A setting has not come back", settings(), *std::exchange(m_settingsAtQuit, std::nullopt));
    checkPlace(hasRested);
    if (hasRested) checkVerdict(), checkWin();
    m_gestures = 0;
    m_answer.reset();
}

void ProgressChecks::checkNothingIsLost() {
    QSettings settings;
    settings.beginGroup("answers");
    std::map<QString, QString> now;
    for (const QString& key : settings.allKeys()) now[key] = settings.value(key).toString();
    if (std::exchange(m_hasErased, false)) m_stored.clear(), m_answeredOn.clear(), m_places.clear();
    for (const auto& [key, before] : m_stored) {
        const auto found = now.find(key);
        if (found != now.end() && found->second == before) continue;
        const bool isKept = found != now.end() && (!key.endsWith("/moves") || found->second.toInt() < before.toInt()) &&
                            (!key.endsWith("/history") ||
                             std::ranges::includes(AnswerHistory(found->second).all(), AnswerHistory(before).all()));
        if (!isKept) reportFault("Study progress has disappeared", key);
    }
    m_stored = std::move(now);
}

// Only a day's first answer counts, unless the student has asked to retry the question.
void ProgressChecks::checkAnswer() {
    if (!m_waiting) return;
    const auto& [text, right, claim, problem] = *m_waiting;
    const bool isSure = m_gestures == 1 && m_answer;
    if (!isSure && m_computer.shell().part<Poll>().takesVotes() && !m_computer.progress().playing && !m_answer) return;
    const bool isFirstOfDay = std::exchange(m_answeredOn[text], StudyRecord::today()) != StudyRecord::today();
    const bool isRetry = std::exchange(m_isRetry, false);
    if (!m_known.insert(text).second || !isSure) return;
    if (problem) {
        const auto isThisAnswer = [&](const GivenAnswer& one) {
            return one.seed == problem->seed && one.isRight == (*m_answer == right);
        };
        if (isFirstOfDay && std::ranges::none_of(StudyRecord::historyOf(problem->skill).all(), isThisAnswer))
            reportFault("The answer to a problem is not recorded", text.c_str());
        return;
    }
    const auto result = *m_answer == right ? StudyRecord::Result::Right : StudyRecord::Result::Wrong;
    const bool isRecorded =
        claim ? isAnsweredToday(*claim) : (!isFirstOfDay && !isRetry) || StudyRecord::resultOf(text) == result;
    if (!isRecorded) reportFault("An answer is not recorded", text.c_str());
}

// Whoever comes to a stop in another way than through its path may or may not have moved on that path.
void ProgressChecks::checkPlace(bool hasRested) {
    const Plan *resumed = std::exchange(m_resumed, nullptr), *path = m_computer.shell().part<LessonMenus>().path();
    m_isOnTrack = m_isOnTrack || resumed;
    if (!path) return;
    const std::optional<std::size_t> stop = stopOf(m_computer.progress().branch, *path);
    if (hasRested && !stop && !m_isOnTrack) return;
    const std::map<const Plan*, StudyRecord::Place>::node_type left = m_places.extract(path);
    if (!hasRested || !stop || !m_isOnTrack || StudyRecord::isFinished(*path)) return;
    const StudyRecord::Place place = m_places[path] = {*stop, m_computer.progress().beat};
    if (resumed && left && left.mapped() != place)
        reportFault("A path does not go on where the student has left it", path->pathId);
}

void ProgressChecks::checkVerdict() const {
    const GuideEntry* claim = m_computer.shell().part<GuideRun>().shown();
    if (!claim || !claim->grade) return;
    const QString caption = m_computer.shell().part<CaptionBar>().caption();
    // A later answer of the same day is graded too, although the record keeps the first.
    const bool grades = caption.startsWith(GuideRun::tr("You got it.")) ||
                        caption.startsWith(GuideRun::tr("You chose “%1”.").section("%1", 0, 0));
    if (grades && !StudyRecord::judgmentOf(*claim))
        reportFault("A verdict grades what the student has not said", caption);
}

void ProgressChecks::checkWin() {
    const Progress& progress = m_computer.progress();
    if (!progress.attempt || !progress.attempt->win || !std::exchange(m_hasMoved, false)) return;
    const CourseChallenge* challenge = courseChallengeOf(*progress.branch.script);
    if (!challenge) return;
    reportLine("win", QString::number(challenge->number));
    const int best = StudyRecord::fewestMoves(*challenge);
    if (best == 0 || best > progress.attempt->moves || StudyRecord::codeOfWin(*challenge).isEmpty())
        reportFault("A win is not recorded", challenge->path);
}

QString ProgressChecks::settings() const {
    QStringList chosen;
    for (const char* id : {"study", "view.reduceMotion", "view.everything", "present.here", "present.inWindow"})
        if (m_computer.shell().actions.action(id).isChecked()) chosen << id;
    return chosen.join(' ');
}

}  // namespace zab::tests

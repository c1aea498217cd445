// SPDX-License-Identifier: GPL-3.0-or-later
// A routine stays with one subject for several steps, and waits after each. Single gestures in any order would hardly
// ever edit, undo, edit again and redo, or save twice and recover.
#include "tests/simulated_user/computer.h"
#include "tests/simulated_user/habits.h"
#include "tests/simulated_user/hands.h"
#include "tests/simulated_user/repetition_checks.h"
#include "ui/features/course/challenges.h"
#include "ui/features/course/guide.h"
#include "ui/widgets/files/document_actions.h"
#include "ui/widgets/stage/stage_view.h"

#include <QAbstractButton>
#include <QFile>

namespace zab::tests {

void Habits::mix(int count, const std::vector<Step>& steps) {
    for (int i = 0; i < count; ++i) m_steps.push_back(steps[static_cast<std::size_t>(below(std::ssize(steps)))]);
}

Habits::Step Habits::stepOf(const QStringList& lines) {
    return [this, lines](const Computer&) { plan(lines); };
}

Habits::Step Habits::stepOfAny(const QStringList& lines) {
    return [this, lines](const Computer&) { plan({anyOf(lines)}); };
}

void Habits::planDrag(const Computer& computer) {
    const StageView& stage = computer.stage();
    QList<QPoint> servers;
    for (const ShapeGroup& thing : stage.scene().things)
        if (thing.target.kind == HitKind::Server) servers << thousandthsOf(stage, thing.middle());
    if (servers.isEmpty()) return plan({"menu show.overview."});
    const QPoint at = servers[below(servers.size())];
    plan({"drag " + Aim{"StageView", at, at + QPoint(below(2) == 0 ? -70 : 70, 40)}.text() + '.'});
}

void Habits::planRow(const Computer& computer) {
    if (!computer.shell().isShown("future")) plan({"key Alt+K."});
    plan({"click " + Aim{"QListWidget", {200, below(700)}}.text() + '.'});
}

Habits::Step Habits::anyEdit() {
    const auto text = [this](const QString& opening) {
        return [this, opening](const Computer&) { plan({opening, "type " + newText() + '.', "key Return."}); };
    };
    const auto inList = [this](const QStringList& edits) {
        return [this, edits](const Computer& computer) {
            planRow(computer);
            plan({"menu lecture." + anyOf(edits) + '.'});
        };
    };
    const std::vector<Step> edits{
        stepOfAny({"menu write.", "menu read.", "menu client.add.", "menu lock."}),
        text("key Shift+M."),
        text("key Shift+Q."),
        text("key E."),
        [this](const Computer& computer) { planDrag(computer); },
        inList({"earlier", "later"}),
        inList({"delete", "remove"}),
        stepOfAny({"key M.", "menu branch.pin.", "menu result.topic.", "key 1."}),
    };
    return edits[static_cast<std::size_t>(below(std::ssize(edits)))];
}

void Habits::planOwnWork() {
    if (below(2) == 0) plan({"launch tests/simulated_user/three-examples.lab.", "key Ctrl+Home.", "key PgDown."});
    else plan({"launch.", "menu sandbox.open.", "menu write."});
}

void Habits::planUndoRoutine() {
    planOwnWork();
    const Step edit = anyEdit(), undo = stepOf({"key Ctrl+Z."}), redo = stepOf({"key Ctrl+Y."});
    const Step leave = [this](const Computer& computer) {
        below(2) == 0 ? planRow(computer) : plan({anyOf({"key PgDown.", "key PgUp."})});
    };
    for (int round = 0; round < 3; ++round) {
        mix(1 + below(2), {edit, edit, edit, anyEdit()});
        mix(below(2), {leave});
        const int count = 1 + below(3);
        mix(count, {undo});
        mix(below(2) * count, {redo});
    }
}

void Habits::planFileRoutine() {
    planOwnWork();
    const Step save = stepOf({"key Ctrl+S."});
    const Step recover = stepOf({"launch.", "click " + DocumentActions::tr("Recover") + '.'});
    for (int round = 0; round < 3; ++round) {
        mix(1, {save, save, save, stepOf({"key Ctrl+Shift+S."})});
        mix(1, {anyEdit()});
        mix(below(2), {recover, recover, stepOf({"key Ctrl+O."}), stepOf({"key Ctrl+Z."}), stepOf({"key Ctrl+Q."})});
    }
    mix(1, {save});
}

QString Habits::anyLink() {
    const auto claims = guideClaims();
    return anyOf({"#lesson=" + QString::number(below(21)), "#guide=note&section=" + QString::number(1 + below(9)),
                  QString("#guide=") + claims[static_cast<std::size_t>(below(std::ssize(claims)))].id + "&run"});
}

void Habits::planAnswerOrNext(const Computer& computer) {
    const bool asks = computer.shell().actions.action("question.option1").isEnabled();
    plan({asks && computer.shell().mode.state().studies() ? anyOf({"key 1.", "key 2."}) : "key PgDown."});
}

void Habits::planStudyRoutine() {
    const QString link = anyLink();
    const Step answer = [this](const Computer& computer) { planAnswerOrNext(computer); };
    plan({"menu language." + anyOf({"en.", "zh_CN."}), "paste " + link + '.'});
    for (int round = 0; round < 3; ++round) {
        mix(3 + below(3), {answer});
        mix(1, {stepOf({"menu study."}), stepOf({"menu study.retry."}), stepOf({"days 3.", "paste " + link + '.'}),
                stepOf({"days 3.", "menu study.review."}), stepOf({"key Ctrl+Q."}), stepOf({"menu language.en."})});
    }
}

// The solution is tried twice, and a restart of a server sometimes adds to its moves.
void Habits::planChallengeRoutine() {
    const CourseChallenge& challenge = courseChallenges().at(static_cast<std::size_t>(below(4)));
    QFile file(challenge.path);
    ZAB_CHECK(file.open(QIODevice::ReadOnly));
    const QStringList lines = QString::fromUtf8(file.readAll()).split('\n');
    for (int round = 0, longer = below(2); round < 2; ++round) {
        plan({"paste #challenge=" + QString::number(challenge.number) + '.', "key Alt+C."});
        QStringList moves = round == longer ? QStringList{"crash S1", "start S1"} : QStringList();
        for (const QString& line : lines)
            if (line.startsWith("solution ")) moves << line.section(' ', 1);
        for (const QString& move : moves) plan({"type " + move + '.', "key Return."});
        plan({"type run 60s.", "key Return.", "key Alt+C."});
    }
}

// Half of the visits go where the user has just been, because a part that keeps too much shows it there.
QString Habits::anyOpening(const Computer& computer) {
    const bool isAlike = below(2) == 0;
    QString challenge = "paste #challenge=" + QString::number(1 + below(17));
    if (isAlike && computer.progress().attempt) return challenge;
    if (isAlike && computer.shell().isSandbox()) return "menu sandbox.open";
    return isAlike ? "paste " + anyLink() : anyOf({"menu sandbox.open", challenge, "paste " + anyLink()});
}

void Habits::addVisit(const std::shared_ptr<QStringList>& visit) {
    m_steps.push_back([this, visit](const Computer& computer) { *visit << anyOpening(computer) + '.'; });
    m_steps.insert(m_steps.end(), {stepOf({"menu file.new."}), [this, visit](const Computer&) { plan(*visit); }});
    const Step goOn = [this, visit](const Computer& computer) {
        QStringList buttons{"key Right"};
        // The buttons below the picture belong to the run.
        for (const Control& control : controlsIn(computer.window()))
            if (qobject_cast<QAbstractButton*>(control.widget) && !control.name.startsWith("run.") &&
                computer.stage().mapFromGlobal(control.widget->mapToGlobal(QPoint())).y() > 0)
                buttons << "click " + control.name;
        const QString panel =
            "menu show." + anyOf({"details", "event", "znodes", "timeline", "plot", "future", "property"});
        *visit << anyOf({"key PgDown", "key PgDown", anyOf(buttons), anyOf(buttons), panel}) + '.';
        plan({visit->last()});
    };
    mix(4, {goOn});
}

// RepetitionChecks compares the two visits.
void Habits::planSecondVisit() {
    const auto visit = std::make_shared<QStringList>();
    plan({"launch."});
    addVisit(visit);
    mix(2 + below(3), {anyEdit(), stepOfAny({"key 1.", "key 2.", "key PgDown.", "key Home.", "key Ctrl+Z.", "key H."}),
                       stepOf({"paste " + anyLink() + '.', "key PgDown."}), stepOfAny({"menu practice.", "menu path."}),
                       [this](const Computer& computer) { planOnPicture(computer); }});
    m_steps.insert(m_steps.end(),
                   {stepOf({"wait."}), stepOf({"menu file.new."}), [this, visit](const Computer&) { plan(*visit); }});
}

// The first visit has all that the user has done so far behind it, and the second is made in a new window.
void Habits::planVisitInNewWindow() {
    const auto visit = std::make_shared<QStringList>(), choices = std::make_shared<QStringList>();
    const Step discardOffer = [this](const Computer& computer) {
        if (computer.shell().messages.find("recovery")) plan({"click " + DocumentActions::tr("Discard") + '.'});
    };
    const Step chooseAgain = [this, choices](const Computer& computer) {
        const QStringList now = lastingChoices(computer);
        for (const QString& id : std::as_const(*choices))
            if (!now.contains(id)) plan({"menu " + id + '.'});
    };
    m_steps.insert(m_steps.end(), {stepOf({"wait."}), discardOffer,
                                   [choices](const Computer& computer) { *choices = lastingChoices(computer); }});
    addVisit(visit);
    m_steps.insert(m_steps.end(), {stepOf({"launch."}), discardOffer, stepOf({"menu file.new."}), chooseAgain,
                                   [this, visit](const Computer&) { plan(*visit); }});
}

// ProgressChecks expects the path to go on where the student has left it.
void Habits::planPathRoutine() {
    const QString path = anyOf({"menu path.", "menu path.second."});
    plan({path});
    mix(2 + below(6), {[this](const Computer& computer) { planAnswerOrNext(computer); }});
    mix(1, {stepOf({"launch.", path}), stepOf({"paste " + anyLink() + '.', "key PgDown.", path})});
}

void Habits::planThereAndBack(const Computer& computer) {
    const QSize size = computer.window().size();
    const bool isEnglish = computer.shell().bench.appearance.language() == "en";
    const std::vector<std::pair<QString, QString>> ways{
        {"key F5.", "key F5."},
        {"key F7.", "key F7."},
        {isEnglish ? "menu language.zh_CN." : "menu language.en.",
         isEnglish ? "menu language.en." : "menu language.zh_CN."},
        {"resize " + anyOf({"375x553", "667x331", "1920x1080"}) + '.',
         QStringLiteral("resize %1x%2.").arg(size.width()).arg(size.height())},
        {"menu study.", "menu study."},
    };
    const auto& [there, back] = ways[static_cast<std::size_t>(below(std::ssize(ways)))];
    plan({"wait.", there});
    for (int i = below(4); i > 0; --i) plan({anyOf({"key PgDown.", "key PgDown.", "key B."})});
    plan({back});
}

void Habits::planRoutine() {
    if (!std::exchange(m_hasBegunRoutines, true)) return planVisitInNewWindow();
    const int share = below(17);
    if (share < 5) planUndoRoutine();
    else if (share < 9) planFileRoutine();
    else if (share < 12) planStudyRoutine();
    else if (share < 13) planChallengeRoutine();
    else if (share < 14) planPathRoutine();
    else planSecondVisit();
}

}  // namespace zab::tests

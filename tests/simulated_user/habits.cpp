// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/simulated_user/habits.h"

#include "tests/simulated_user/computer.h"
#include "tests/simulated_user/hands.h"
#include "ui/features/course/guide.h"
#include "ui/widgets/files/document_actions.h"
#include "ui/widgets/stage/stage_view.h"

#include <QAbstractButton>
#include <QApplication>
#include <QFileDialog>
#include <QLineEdit>
#include <QMenu>
#include <QMessageBox>

namespace zab::tests {
namespace {

enum class Place : std::uint8_t {
    Note,
    Lecture,
    Sandbox,
    FirstHour,
    Lesson,
    OwnLecture,
    Traffic,
    Guide,
    Table,
    Practice,
    SecondHour,
    Challenge,
    OtherWayIn,
    Count_,
};

QString number(int value) { return QString::number(value); }

}  // namespace

Habits::Habits(std::uint64_t seed)
    : m_dice(seed), m_place(seed % static_cast<int>(Place::Count_)), m_hasProjector(seed % 2 == 0) {
    if (m_hasProjector) plan({"projector"});
    planOpening();
}

QString Habits::newText() { return QStringLiteral("Text %1?").arg(++m_texts); }

void Habits::plan(const QStringList& lines) { m_planned.insert(m_planned.end(), lines.begin(), lines.end()); }

void Habits::planOpening() {
    const auto place = static_cast<Place>(m_place);
    const bool launches = m_gestures == 0;
    if (place == Place::Sandbox || place == Place::Traffic || place == Place::Challenge) m_role = Role::Experimenter;
    if (place == Place::Lecture || place == Place::OwnLecture || place == Place::Table) m_role = Role::Lecturer;
    const QString link = launches ? "launch " : "paste ";
    const QString lecture = anyOf({"simulated_user/three-examples.lab", "compat/lecture-format-6.lab",
                                   "ui/widgets/results/lectures/two-tables.lab"});
    const auto entries = below(2) == 0 ? guideClaims() : guideQuestions();
    const QString entry = entries[static_cast<std::size_t>(below(std::ssize(entries)))].id;
    switch (place) {
        case Place::Note: return plan({link + "#guide=note&section=" + number(1 + below(9))});
        case Place::Lesson: return plan({link + "#lesson=" + number(below(21))});
        case Place::Guide: return plan({link + "#guide=" + entry + anyOf({"", "&run"})});
        case Place::Challenge: return plan({link + "#challenge=" + number(1 + below(17))});
        case Place::Lecture: return plan({launches ? "launch tests/" + lecture : "key Ctrl+Home"});
        case Place::OtherWayIn: return planWayIn();
        default: break;
    }
    if (launches) plan({"launch"});
    switch (place) {
        case Place::FirstHour: return plan({"menu path"});
        case Place::SecondHour: return plan({"menu path.second"});
        case Place::Practice: return plan({"menu practice"});
        case Place::Traffic: return plan({"menu sandbox.traffic"});
        case Place::Table:
            return plan({"key Ctrl+N.", "key " + anyOf({"3", "5"}), "key Down",
                         "paste " + anyOf({R"(9\n9\n9\n8\n8)", R"((1,123)\n(2,123)\n(3,122))", R"(2.0\n1.9\n2.1)",
                                           R"(S1\t5.3\tdown\nS2\t5.2\tleader\nS3\t5.2\tfollower)"})});
        default: plan({"menu sandbox.open."});
    }
    if (place == Place::OwnLecture) plan({"key Shift+Q", "type " + newText(), "key Return", "menu write."});
}

// Opening another run would hide that a way in has left none, so an action comes first.
void Habits::planWayIn() {
    QFile code(ZAB_SOURCE_DIR "/tests/compat/99cb5843/sandbox-code.txt");
    if (!code.open(QIODevice::ReadOnly)) giveUp("The share code cannot be read", code.fileName());
    m_role = Role::Experimenter;
    plan({"launch " + anyOf({"", "resources/lessons/06-one-queue-each.lab", "tests/compat/99cb5843/sandbox.lab",
                             "tests/compat/format-3/zoo.cfg", "tests/compat/99cb5843/study.zabprogress",
                             "tests/compat/c357f677/ensemble.zabwatch", "#lesson=9&step=3&view=logs",
                             "tests/incidents/cold-start/logs", QString::fromUtf8(code.readAll()).trimmed()}),
          "menu " + anyOf({"client.add", "write", "read", "watch", "lock"}) + '.'});
}

int Habits::drawWaitMs() {
    const int share = below(100);
    if (share < 14) return below(2) * 20;
    if (share < 70) return Computer::kFrameMs * (2 + below(16));
    return share < 80 ? 1500 : Gesture::kUntilRest;
}

Gesture Habits::next(const Computer& computer) {
    if (computer.runs() && !computer.window().isVisible()) m_planned = {"launch"};
    while (m_planned.empty()) {
        QWidget& front = computer.front();
        if (const auto* menu = qobject_cast<QMenu*>(&front)) planInMenu(*menu);
        else if (&front != &computer.window()) planInDialog(front);
        else if (m_steps.empty()) planInMainWindow(computer);
        else m_steps.front()(computer), m_steps.pop_front();
    }
    QString line = m_planned.front();
    m_planned.pop_front();
    const bool rests =
        line.endsWith('.') && !line.startsWith("choose") && !line.startsWith("search") && line != "key .";
    if (rests) line.chop(1);
    ++m_gestures;
    return {line.section(' ', 0, 0), line.section(' ', 1).trimmed(), rests ? Gesture::kUntilRest : drawWaitMs(),
            1 + static_cast<std::uint64_t>(below(9999))};
}

void Habits::planInMainWindow(const Computer& computer) {
    struct Intention {
        std::array<int, 3> weights;  ///< by Role
        std::function<void()> plan;
    };
    const auto key = [this](const QStringList& keys) { return [this, keys] { plan({"key " + anyOf(keys)}); }; };
    const bool asks = computer.shell().actions.action("question.option1").isEnabled();
    // A routine leaves the place where the seed has begun.
    constexpr int kGesturesInPlace = 100;
    const int ofRoutine = m_gestures > kGesturesInPlace ? 200 : 0;
    const std::vector<Intention> intentions{
        {{90, 24, 40}, key({"PgDown"})},
        {{16, 20, 14}, key({"PgUp", "PgUp", "Right", "Left", "Space", "Space"})},
        {{asks ? 50 : 0, asks ? 20 : 0, asks ? 20 : 0}, key({"1", "2", "1", "2", "3"})},
        {{5, 5, 6}, key({"Home", "L", "Esc", "Esc", "V", "Return", "Tab", "Menu", "D"})},
        {{3, 24, 14}, [this] { planExperiment(); }},
        {{8, 30, 14}, [&] { planOnPicture(computer); }},
        {{16, 22, 10}, [&] { planControl(computer.window()); }},
        {{8, 14, 8}, [&] { planAction(computer, true); }},
        {{4, 8, 3}, [&] { planAction(computer, false); }},
        {{1, 3, 24}, [&] { planLectureEdit(computer); }},
        {{2, 12, 12}, [this] { planUndo(); }},
        {{1, 4, 2}, [this] { planComparison(); }},
        {{2, 4, 5}, [this] { planFiles(); }},
        {{6, 5, 6}, [&] { planSetting(computer); }},
        {{4, 2, 1}, [this] { planOpening(); }},
        {{8, 5, 5}, [&] { planThereAndBack(computer); }},
        {{ofRoutine, ofRoutine, ofRoutine}, [this] { planRoutine(); }},
    };
    if (computer.shell().messages.find("recovery") && below(3) > 0)
        return plan({"click " + DocumentActions::tr("Recover") + '.'});
    if (hasTextFieldFocus() && below(2) == 0)
        return plan(
            {"type " + anyOf({"ls /", "create /a 1", "set /a 2", "crash S1", "watch", "锁"}), "key Return", "key Esc"});
    const auto weightOf = [this](const Intention& one) { return one.weights.at(static_cast<std::size_t>(m_role)); };
    int sum = 0;
    for (const Intention& one : intentions) sum += weightOf(one);
    for (int left = below(sum); const Intention& one : intentions) {
        left -= weightOf(one);
        if (left < 0) return one.plan();
    }
}

void Habits::planInMenu(const QMenu& menu) {
    const QList<QAction*> entries = usableEntriesOf(menu);
    if (entries.isEmpty() || below(8) == 0) return plan({"key Esc"});
    plan({"choose " + entries[below(entries.size())]->text().simplified()});
}

void Habits::planInDialog(QWidget& dialog) {
    const int share = below(10);
    const auto* box = qobject_cast<QMessageBox*>(&dialog);
    const QAbstractButton* discard = box ? box->button(QMessageBox::Discard) : nullptr;
    if (qobject_cast<QFileDialog*>(&dialog)) plan({share == 0 ? "key Esc" : anyOf({"file one.lab.", "file two.lab."})});
    else if (discard && !m_steps.empty() && share > 2) plan({"click " + discard->text().remove('&') + '.'});
    else if (box || share >= 7) planControl(dialog);
    else if (share < 3) plan({"key Esc"});
    else if (share < 6 && hasTextFieldFocus()) planTyping(dialog);
    else plan({"key " + anyOf({"Return", "Down", "Tab", "PgDown"})});
}

void Habits::planTyping(const QWidget& dialog) {
    plan({"type " + newText()});
    if (dialog.findChildren<QLineEdit*>().size() > 1) plan({"key Tab", "type " + newText()});
    plan({"key Return"});
}

void Habits::planControl(QWidget& window) {
    const QList<Control> controls = controlsIn(window);
    if (controls.isEmpty()) return plan({"key Esc"});
    const Control& control = controls[below(controls.size())];
    if (qobject_cast<QAbstractButton*>(control.widget) && below(12) > 0) return plan({"click " + control.name});
    const QString verb =
        anyOf({"click", "click", "click", "right-click", "double-click", "drag", "wheel-up", "wheel-down"});
    const Aim aim{
        control.name, {below(1000), below(1000)}, verb == "drag" ? QPoint(1 + below(999), below(1000)) : QPoint()};
    plan({verb + ' ' + aim.text()});
}

// Each kind of thing is equally likely, however many of them are drawn.
void Habits::planOnPicture(const Computer& computer) {
    const StageView& stage = computer.stage();
    const QList<Control> controls = controlsIn(computer.window());
    const auto control = std::ranges::find(controls, &stage, &Control::widget);
    if (control == controls.end()) return planControl(computer.window());
    std::map<HitKind, std::vector<QPoint>> kinds;
    for (const ShapeGroup& thing : stage.scene().things) {
        const QPoint at = thousandthsOf(stage, thing.middle());
        if (thing.target && QRect(0, 0, 1000, 1000).contains(at)) kinds[thing.target.kind].push_back(at);
    }
    if (kinds.empty()) return;
    const auto anyPoint = [&] {
        const auto kind = kinds.contains(HitKind::Power) && below(4) == 0
                              ? kinds.find(HitKind::Power)
                              : std::next(kinds.begin(), below(std::ssize(kinds)));
        return kind->second[static_cast<std::size_t>(below(std::ssize(kind->second)))];
    };
    const QString verb = anyOf(
        {"click", "click", "click", "click", "click", "right-click", "right-click", "drag", "point", "double-click"});
    const QPoint at = anyPoint();
    plan({verb + ' ' + Aim{control->name, at, verb == "drag" ? anyPoint() : QPoint()}.text()});
}

void Habits::planAction(const Computer& computer, bool byKey) {
    Actions& actions = computer.shell().actions;
    QStringList choices;
    if (!byKey && below(4) == 0) {
        for (const Actions::Command& command : actions.commands())
            if (command.run) choices << "search " + command.path.simplified();
    } else {
        for (const ActionSpec& spec : actions.specs()) {
            const QAction& action = actions.action(spec.id);
            if (!action.isEnabled() || byKey == action.shortcut().isEmpty() || action.shortcut().count() > 1) continue;
            choices << (byKey ? "key " + action.shortcut().toString() : "menu " + action.objectName());
        }
    }
    plan({anyOf(choices)});
}

void Habits::planExperiment() {
    plan({"menu " + anyOf({"write", "write", "read", "watch", "lock", "race", "client.add", "release", "fault.split",
                           "fault.heal", "traffic", "sandbox.newExperiment", "question.ask"})});
    if (below(4) == 0) plan({"key Ctrl+Z.", "key Ctrl+Y."});
}

// Only a branch can be compared, and an action after a step back makes one.
void Habits::planComparison() {
    plan({"key Right", "key Right.", "key Left.", "menu " + anyOf({"write", "read", "fault.split"}) + '.', "key D."});
    for (int i = 2 + below(4); i > 0; --i)
        plan({"key " + anyOf({"Right.", "Right.", "Right", "Left.", "X.", "Shift+Right."})});
    if (below(4) > 0) plan({"key " + anyOf({"D", "Shift+A", "Shift+B"})});
}

void Habits::planLectureEdit(const Computer& computer) {
    const int share = below(10);
    if (share < 3)
        return plan({"key " + anyOf({"Shift+Q", "Shift+Q", "E", "Shift+M"}), "type " + newText(), "key Return"});
    if (share < 5) return plan({"key " + anyOf({"Shift+X", "Shift+X", "Ctrl+Home", "Ctrl+Home", "M", "K"})});
    if (!computer.shell().isShown("future")) return plan({"key Alt+K"});
    const QString row = Aim{"QListWidget", {200, below(700)}}.text();
    if (share < 7) return plan({"right-click " + row});
    if (share < 8)
        return plan({"key Alt+K", "key " + anyOf({"Down", "Up"}), "key " + anyOf({"Down", "Up"}), "key Menu"});
    plan({"click " + row, "menu lecture." + anyOf({"earlier", "later", "delete", "remove"})});
}

void Habits::planUndo() {
    const int count = 1 + below(3);
    const QString ending = below(4) == 0 ? "" : ".";
    for (int i = 0; i < count; ++i) plan({"key Ctrl+Z" + ending});
    for (int i = below(count + 2); i > 0; --i) plan({"key Ctrl+Y" + ending});
}

void Habits::planFiles() {
    const QString file = anyOf({"file one.lab.", "file two.lab."});
    switch (below(10)) {
        case 0:
        case 8: return plan({"wait.", "launch."});
        case 9: return plan({"key Ctrl+S.", file, "touch" + file.mid(4), "key Ctrl+S."});
        case 1: return plan({"key " + anyOf({"Ctrl+O", "Ctrl+C"}), file, "key Ctrl+V"});
        case 2: return plan({anyOf({"menu file.new", "menu file.new", "key Ctrl+Q"})});
        case 3:
        case 4: return plan({"key Ctrl+S.", file});
        default:
            return plan(
                {"wait.", "key Ctrl+Shift+S", file, anyOf({"key PgDown", "key Home", "wait"}), "key Ctrl+O", file});
    }
}

// A user who has left the usual setting mostly goes back to it.
void Habits::planSetting(const Computer& computer) {
    const bool isUsualSize = computer.window().size() == QSize(1366, 768);
    const QString size = anyOf({"375x553", "667x331", "390x780", "900x420", "1024x700", "1920x1080", "2560x1440"});
    switch (below(10)) {
        case 0:
        case 1: return plan({"resize " + (isUsualSize || below(4) == 0 ? size : "1366x768")});
        case 2:
        case 3:
        case 4: return plan({"menu language." + anyOf({"en", "zh_CN"})});
        case 5: return plan({"key F5"});
        case 6:
        case 7: return plan({"menu study"});
        case 8: return plan({"days " + anyOf({"1", "3", "30"})});
        default: break;
    }
    // A dialog is opened on one screen, and again on another.
    if (const QString key = "key " + anyOf({"F1", "F2", "F3", "Ctrl+N"}); below(3) == 0) {
        plan({"resize " + size, key, "key Esc", "resize 1366x768", key + '.', "key Esc"});
    }
}

}  // namespace zab::tests

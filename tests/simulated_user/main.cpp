// SPDX-License-Identifier: GPL-3.0-or-later
// simulated_user SEED COUNT makes so many gestures, and simulated_user FILE repeats those in the file. Either works in
// the current folder, and prints each gesture and each fault. tst_simulated_user.py runs it.
#include "engine/core/platform/desktop.h"
#include "tests/simulated_user/clock.h"
#include "tests/simulated_user/computer.h"
#include "tests/simulated_user/course_checks.h"
#include "tests/simulated_user/file_checks.h"
#include "tests/simulated_user/habits.h"
#include "tests/simulated_user/hands.h"
#include "tests/simulated_user/progress_checks.h"
#include "tests/simulated_user/repetition_checks.h"
#include "tests/simulated_user/replay_check.h"
#include "tests/simulated_user/screen_checks.h"
#include "tests/simulated_user/work_checks.h"
#include "ui/features/course/guide.h"
#include "ui/widgets/stage/stage_view.h"

#include <QAbstractEventDispatcher>
#include <QApplication>
#include <QDir>
#include <QSettings>

using namespace zab;
using namespace zab::tests;

namespace {

using Source = std::function<std::optional<Gesture>(const Computer&)>;

class User {
public:
    explicit User(Source source) : m_source(std::move(source)) {
        m_computer.onLaunch = [this] { watchNewWindow(); };
        // A button waits for its menu in an event loop of its own, so the user has to go on from inside that.
        QAbstractEventDispatcher* events = QAbstractEventDispatcher::instance();
        QObject::connect(events, &QAbstractEventDispatcher::aboutToBlock, &m_computer, [this, events] {
            while (QWidget* menu = QApplication::activePopupWidget())
                if (!goOn(true)) menu->close();
            events->interrupt();
        });
    }

    void work() {
        while (goOn(false)) {}
        if (qEnvironmentVariableIsSet("ZAB_PICTURE"))
            m_computer.window().grab().save(qEnvironmentVariable("ZAB_PICTURE"));
        reportLine("milliseconds", QString::number(clock::elapsed().count()));
        reportLine("digest", QString::number(m_screen.digest()));
    }

private:
    void watchNewWindow() {
        m_screen.watchNewWindow();
        m_work.watchNewWindow();
        m_files.watchNewWindow();
        m_progress.watchNewWindow();
        m_course.watchNewWindow();
        Actions& actions = m_computer.shell().actions;
        QStringList known;
        for (const ActionSpec& spec : actions.specs()) {
            known << "action/" + QString::fromStdString(spec.id);
            QObject::connect(&actions.action(spec.id), &QAction::triggered, &m_computer,
                             [id = QString::fromStdString(spec.id)] { reportLine("action", id); });
        }
        for (const GuideEntry& claim : guideClaims()) known << QString("claim/") + claim.id;
        reportLine("known", known.join(' '));
    }

    void passFrames(int ms) {
        for (int left = ms; left > 0; left -= Computer::kFrameMs) {
            m_computer.pass(std::min(left, Computer::kFrameMs));
            m_screen.seeFrame();
        }
    }
    /// Returns false if the run plays on.
    bool waitForRest() {
        constexpr int kPatienceMs = 4000, kHangMs = 120'000, kPutOffMs = 400;
        for (int ms = 0; !m_computer.isAtRest(); ms += Computer::kFrameMs) {
            if (ms > kPatienceMs && m_computer.progress().playing) return false;
            if (ms > kPatienceMs) m_computer.drawLuck(0);
            if (ms > kHangMs) giveUp("The window does not come to rest");
            passFrames(Computer::kFrameMs);
        }
        m_computer.drawLuck(0);
        passFrames(kPutOffMs);
        return m_computer.isAtRest();
    }
    void waitAndLook(const Gesture& gesture) {
        constexpr EventId kLongestReplayed = 20'000;
        m_computer.pass(0);
        passFrames(gesture.waitMs);
        const bool hasRested = gesture.waitMs == Gesture::kUntilRest && waitForRest();
        reportLine("window", m_computer.front().metaObject()->className());
        reportLine("document", QFileInfo(m_computer.shell().documents.path()).fileName());
        m_work.look(hasRested);
        m_files.look(hasRested);
        m_progress.look(hasRested);
        m_course.look(hasRested);
        m_repetitions.look(hasRested);
        if (!hasRested || !m_computer.window().isVisible()) return;
        // A replay or a painting costs as much as several gestures, so only some of the rests get one.
        const bool isCheap = m_computer.feed().trace().size() < kLongestReplayed;
        if (!m_computer.shell().showsReal() && isCheap && gesture.luck % 3 == 0) compareWithReplay(m_computer);
        if (gesture.luck % 3 == 1 && m_computer.stage().isVisible() && !m_computer.showsPicture())
            reportFault("The screen shows an earlier picture");
        m_screen.seeRest();
    }
    /// Finishes the last gesture, and begins the next. Returns false if there is none.
    bool goOn(bool isInMenu) {
        if (const std::optional<Gesture> last = std::exchange(m_last, std::nullopt); last && m_computer.runs())
            waitAndLook(*last);
        if (!m_next) m_next = m_source(m_computer);
        // The window cannot be destroyed while one of its buttons waits.
        if (!m_next || (isInMenu && m_next->verb == "launch")) return false;
        const Gesture gesture = *(m_last = std::exchange(m_next, std::nullopt));
        reportLine("gesture", gesture.text());
        m_screen.noteGesture();
        m_work.noteGesture(gesture);
        m_files.noteGesture(gesture);
        m_progress.noteGesture(gesture);
        m_course.noteGesture(gesture);
        m_repetitions.noteGesture(gesture);
        m_computer.drawLuck(gesture.luck);
        perform(gesture, m_computer);
        return true;
    }

    Source m_source;
    Computer m_computer;
    ScreenChecks m_screen{m_computer};
    WorkChecks m_work{m_computer};
    FileChecks m_files{m_computer};
    ProgressChecks m_progress{m_computer};
    CourseChecks m_course{m_computer};
    RepetitionChecks m_repetitions{m_computer};
    std::optional<Gesture> m_last, m_next;
};

std::deque<Gesture> gesturesIn(const QString& path) {
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly)) giveUp("The list of gestures cannot be read", path);
    std::deque<Gesture> gestures;
    for (const QString& line : QString::fromUtf8(file.readAll()).split('\n', Qt::SkipEmptyParts)) {
        if (const std::optional<Gesture> gesture = Gesture::parse(line)) gestures.push_back(*gesture);
        else if (!line.startsWith('#')) giveUp("This line is no gesture", line);
    }
    return gestures;
}

void setUpSystem(bool hasProjector) {
    QByteArray screens = R"({"name": "laptop", "x": 0, "y": 0, "width": 1366, "height": 768})";
    if (hasProjector) screens += R"(, {"name": "projector", "x": 1366, "y": 0, "width": 1280, "height": 720})";
    if (QFile file("screens.json"); file.open(QIODevice::WriteOnly)) file.write(R"({"screens": [)" + screens + "]}");
    qputenv("QT_QPA_PLATFORM", "offscreen:configfile=screens.json");
    qputenv("QT_NO_GLIB", "1");
    qputenv("DBUS_SESSION_BUS_ADDRESS", "disabled:");
    for (const char* name : {"XDG_CONFIG_HOME", "XDG_DATA_HOME", "XDG_RUNTIME_DIR"})
        qputenv(name, QDir::currentPath().toUtf8());
    QHashSeed::setDeterministicGlobalSeed();
    platform::keepSettingsInFile();
    QCoreApplication::setOrganizationName("ZabLab");
    clock::takeOver();
}

}  // namespace

int main(int argc, char** argv) {
    if (argc != 2 && argc != 3) giveUp("Usage: simulated_user SEED COUNT, or simulated_user FILE");
    std::deque<Gesture> listed = argc == 2 ? gesturesIn(argv[1]) : std::deque<Gesture>();
    Habits habits(QString(argv[1]).toULongLong());
    int left = argc == 3 ? QString(argv[2]).toInt() : 0;
    setUpSystem(left > 0 ? habits.hasProjector() : std::ranges::count(listed, "projector", &Gesture::verb) > 0);
    const QApplication application(argc, argv);
    QSettings().setValue("practice/draw", 1);
    User user([&](const Computer& computer) -> std::optional<Gesture> {
        if (left-- > 0) return habits.next(computer);
        if (listed.empty()) return std::nullopt;
        Gesture first = listed.front();
        listed.pop_front();
        return first;
    });
    try {
        user.work();
    } catch (const std::exception& error) {
        giveUp("A check has failed in the window", error.what());
    }
    return 0;
}

// SPDX-License-Identifier: GPL-3.0-or-later
// Play and step, the caption bar, and bookmarks.
#include "ui/bridge/observed_client.h"
#include "ui/widgets/playback/announcer.h"
#include "ui/widgets/playback/bookmark_actions.h"
#include "ui/widgets/playback/caption_bar.h"
#include "ui/widgets/playback/course_lead.h"
#include "ui/widgets/playback/detour.h"
#include "ui/widgets/playback/lecture_lead.h"
#include "ui/widgets/playback/question_walk.h"
#include "ui/widgets/playback/run_actions.h"
#include "ui/widgets/playback/undo_actions.h"
#include "ui/widgets/shell/features.h"
#include "ui/widgets/stage/stage_controller.h"
#include "ui/widgets/stage/twin_stages.h"

#include <QTimer>

namespace zab {
namespace {

/// Says that a request takes long, and offers to stop it.
void addBusyMessage(Shell& shell) {
    constexpr int kPatienceMs = 300;
    LabClient& client = shell.bench.client;
    const auto isBusy = [&shell] { return shell.messages.find("busy") != nullptr; };
    shell.actions.add({.id = "run.stop",
                       .label = QT_TRANSLATE_NOOP("Shell", "Stop a long-running command"),
                       .keys = "Esc",
                       .isEnabled = isBusy},
                      [&client] { client.cancel(); });
    const auto say = [&shell, &client](const QString& goal) {
        const QString text = goal.isEmpty() ? RunActions::tr("Working…") : goal.left(80);
        shell.messages.post({.owner = "busy",
                             .text = text,
                             .offers = {{RunActions::tr("Stop"), [&client] { client.cancel(); }}},
                             .percent = -1});
    };
    auto* patience = new QTimer(&shell);
    patience->setSingleShot(true);
    patience->setInterval(kPatienceMs);
    QObject::connect(patience, &QTimer::timeout, &shell, [&shell, say] {
        if (shell.bench.feed.waits()) say({});
        shell.actions.refresh();
    });
    QObject::connect(&client, &LabClient::asked, patience, [patience, isBusy] {
        if (!isBusy() && !patience->isActive()) patience->start();
    });
    QObject::connect(&shell.bench.feed, &TraceFeed::batchArrived, patience, [&shell, patience, say] {
        const Progress& progress = shell.progress();
        if (progress.playing && !progress.goal.empty()) return say(QString::fromStdString(progress.goal));
        if (shell.bench.feed.waits()) return;
        patience->stop();
        shell.messages.withdraw("busy");
    });
}

void addObservedClient(Shell& shell) {
    auto* observed = new ObservedClient(shell.bench.client, shell.bench.feed, &shell);
    QObject::connect(observed, &ObservedClient::opened, &shell.documents, &Documents::noteReal);
    QObject::connect(&shell.bench.appearance, &Appearance::languageChanged, observed, &ObservedClient::retranslate);
    QObject::connect(&shell.bench.feed, &TraceFeed::noticed, observed, [&shell](const Notice& notice) {
        if (notice.kind != Notice::Kind::ReadOnly) return;
        shell.messages.post({"run",
                             RunActions::tr("This is a real ensemble. ZabLab only shows it and cannot change it."),
                             UserMessage::Level::Hint, UserMessage::Until::Timeout});
    });
    const auto showsReal = [&shell] { return shell.showsReal(); };
    // An incident and a running watch have buttons of their own.
    const auto showsOldWatch = [&shell] {
        return shell.bench.feed.view()->source == ViewSource::Live && !shell.progress().can.grows;
    };
    shell.actions.add({.id = "real.leave",
                       .label = QT_TRANSLATE_NOOP("Shell", "Back to the simulator"),
                       .menu = {"advanced", 12},
                       .button = {ButtonPlace::Bar::Strip, 40, {}, showsOldWatch},
                       .isEnabled = showsReal},
                      [&shell, observed] {
                          const BranchInfo left = observed->leftBranch();
                          if (left.script) shell.documents.show(left);
                          else shell.documents.openReadyLesson();
                      });
}

}  // namespace

void installPlayback(Shell& shell) {
    addObservedClient(shell);
    auto* questions = new QuestionWalk(shell);
    auto* course = new CourseLead(shell);
    new LectureLead(shell, *course, *questions);
    auto* run = new RunActions(shell, *course, *questions);
    QObject::connect(&shell.part<TwinStages>().controller(), &StageController::nextWanted,
                     &shell.actions.action("run.next"), &QAction::trigger);
    auto* bar = new CaptionBar(shell, *run);
    shell.frame.setCaptionBar(bar);
    new Announcer(shell, *bar);
    addUndoActions(shell);
    followDetours(shell);
    shell.addForSimulator([&shell] { new BookmarkActions(shell); });
    addBusyMessage(shell);
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/questions/ask_action.h"

#include "engine/lesson/quiz.h"
#include "ui/bridge/lab_client.h"
#include "ui/text/engine_text.h"
#include "ui/widgets/controls/appearance.h"

#include <QAction>
#include <QWidget>

#include <memory>

namespace zab {

AskAction::AskAction(const Workbench& bench, QWidget& window) : QObject(&window), action(new QAction(this)) {
    action->setShortcuts({QKeySequence(Qt::Key_A), QKeySequence(Qt::Key_Question)});
    action->setAutoRepeat(false);
    window.addAction(action);
    // Only the engine's thread uses it, and a request that is on its way keeps it alive.
    const auto master = std::make_shared<Quizmaster>();
    connect(action, &QAction::triggered, this, [&client = bench.client, master] {
        client.ask(BranchOff{[master](const PlayedRun& run) { return master->ask(run, inPresentLanguage); }});
    });
    connect(&bench.appearance, &Appearance::languageChanged, this, &AskAction::retranslate);
    retranslate();
}

void AskAction::retranslate() {
    action->setText(tr("Ask about this moment"));
    action->setStatusTip(tr("Let the class predict what happens next; again for another question"));
}

}  // namespace zab

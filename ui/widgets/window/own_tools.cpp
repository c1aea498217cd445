// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/window/own_tools.h"

#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/help/search_dialog.h"
#include "ui/widgets/inspect/tree_panel.h"
#include "ui/widgets/sandbox/answer_bar.h"
#include "ui/widgets/sandbox/call_actions.h"
#include "ui/widgets/sandbox/ensemble_panel.h"
#include "ui/widgets/stage/stage_view.h"
#include "ui/widgets/window/main_window.h"

namespace zab {

OwnTools::OwnTools(MainWindow& window, TreePanel& tree)
    : QObject(&window), newEnsemble((new EnsemblePanel(window.bench(), window.documents(), window))->action), search(new QAction(this)), answers(new AnswerBar(window.bench(), &window)), calls(new CallActions(window.bench(), *answers, window.stage())) {
    search->setShortcut(QKeySequence(Qt::CTRL | Qt::Key_F));
    window.addAction(search);
    connect(search, &QAction::triggered, this, [&window] {
        auto* dialog = new SearchDialog(window);
        connect(dialog, &SearchDialog::panelWanted, &window, &MainWindow::showPanel);
        dialog->open();
    });
    connect(&window.stage(), &StageView::menuBegun, this, [this](QMenu* menu, ActorId of) {  // the projector has no menu bar
        if (of != ActorId()) return;
        menu->addActions({newEnsemble, search});
        menu->addSeparator();
    });
    connect(&tree, &TreePanel::menuBegun, calls, &CallActions::fillForZnode);
    connect(&window.bench().appearance, &Appearance::languageChanged, this, &OwnTools::retranslate);
    retranslate();
}

void OwnTools::retranslate() {
    search->setText(tr("Search…"));
    search->setStatusTip(tr("Finds lessons, scenarios, exhibits, actions, servers, znodes and events (Ctrl+F)"));
}

}  // namespace zab

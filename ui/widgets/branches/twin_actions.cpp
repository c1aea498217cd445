// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/branches/twin_actions.h"

#include "ui/bridge/lab_client.h"
#include "ui/bridge/trace_feed.h"
#include "ui/models/twin_words.h"
#include "ui/widgets/controls/appearance.h"

#include <QActionGroup>
#include <QMenu>

namespace zab {

TwinActions::TwinActions(const Workbench& bench, QWidget& window)
    : QObject(&window), toDifference(new QAction(this)), toParting(new QAction(this)), allDifferences(new QAction(this)), swap(new QAction(this)), only{new QAction(this), new QAction(this)}, alignments(new QMenu(&window)), m_bench(bench) {
    toDifference->setShortcut(QKeySequence(Qt::SHIFT | Qt::Key_Right));
    toParting->setShortcut(QKeySequence(Qt::SHIFT | Qt::Key_Left));
    allDifferences->setShortcut(QKeySequence(Qt::SHIFT | Qt::Key_D));
    swap->setShortcut(Qt::Key_X);
    for (QAction* action : all()) action->setAutoRepeat(false);
    window.addActions(all());
    connect(toDifference, &QAction::triggered, this, [this] { m_bench.client.ask(ToDifference{}); });
    connect(toParting, &QAction::triggered, this, [this] { m_bench.client.ask(ToParting{}); });
    connect(swap, &QAction::triggered, this, [this] { m_bench.client.swapShown(m_bench.feed.beside().progress().branch); });
    for (std::size_t side = 0; side < 2; ++side) {
        only[side]->setShortcut(QKeySequence(Qt::SHIFT | (side == 0 ? Qt::Key_A : Qt::Key_B)));
        connect(only[side], &QAction::triggered, this, [this, side] {
            if (side != twinSideOf(m_bench.feed)) swap->trigger();
            m_bench.client.ask(Compare{BranchInfo::kNone});
        });
    }
    auto* group = new QActionGroup(this);
    for (const Alignment alignment : {Alignment::Time, Alignment::Event, Alignment::Moment})
        group->addAction(alignments->addAction(QString(), this, [this, alignment] { m_bench.client.ask(Align{alignment}); }))->setCheckable(true);
    connect(&bench.client, &LabClient::runOpened, this, [this] {  // until the engine has told which is shown now
        for (QAction* action : {swap, only[0], only[1]}) action->setEnabled(false);
    });
    connect(&bench.feed, &TraceFeed::batchArrived, this, &TwinActions::showState);
    connect(&bench.appearance, &Appearance::languageChanged, this, &TwinActions::retranslate);
    retranslate();
    showState();
}

void TwinActions::addTo(QMenu& menu) const {
    menu.addSeparator();
    menu.addActions(all());
    menu.insertMenu(swap, alignments);
}

void TwinActions::showState() {
    const std::optional<SideBySide>& comparison = m_bench.feed.progress().comparison;
    for (QAction* action : all() + alignments->actions() + QList{alignments->menuAction()}) action->setEnabled(comparison && (action != toParting || comparison->parting));
    if (comparison) alignments->actions().at(static_cast<int>(comparison->alignment))->setChecked(true);
}

void TwinActions::retranslate() {
    const auto name = [](QAction* action, const QString& text, const QString& tip) {
        action->setText(text);
        action->setStatusTip(tip);
        action->setToolTip(tip);
    };
    name(toDifference, tr("To the next difference"), tr("Plays both futures on to where something new differs"));
    name(toParting, tr("To where the futures part"), tr("Goes to the first event that is not the same in both futures"));
    name(allDifferences, tr("All differences…"), tr("Lists everything that differs between the two futures now"));
    name(swap, tr("Act in the other future"), tr("Faults, calls and the panels belong to the future with the frame"));
    for (std::size_t side = 0; side < 2; ++side) name(only[side], tr("Only %1").arg(TwinWords::letter(side)), tr("Ends the comparison. The other future is not lost"));
    toDifference->setIconText(tr("Next difference (Shift+→)"));
    toParting->setIconText(tr("Where they part (Shift+←)"));
    alignments->setTitle(tr("How both futures step"));
    name(alignments->actions().at(0), tr("Step by one clock"), tr("A step goes to the next thing in either future"));
    name(alignments->actions().at(1), tr("One step in each"), tr("Each future makes a step of its own, and has its own clock"));
    name(alignments->actions().at(2), tr("Step to matching moments"), tr("A step goes to the same kind of moment: both have a leader, both have committed"));
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
// This panel (Ctrl+N) sets up a custom ensemble. It previews each choice at once, and can restore the previous run.
#pragma once

#include "engine/runtime/host/batch.h"
#include "ui/features/plans/ensemble_plan.h"
#include "ui/widgets/controls/card.h"
#include "ui/widgets/shell/workbench.h"

#include <QScrollArea>

#include <optional>

namespace zab {

class Shell;
class EnsembleForm;

/// The panel appears in the side drawer. Any other action on the run accepts the ensemble, unless the table is refused.
class EnsemblePanel : public Card {
    Q_OBJECT

public:
    explicit EnsemblePanel(Shell& shell);

    /// Opens the panel on a new plan.
    void begin();
    /// Opens the panel on the table of the shown ensemble.
    void reopenTable();
    /// Closes the table, and returns to the run that was shown before it.
    void cancel();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    void beginWithOneMore(int EnsemblePlan::* number);
    void finish();
    void makeForm();
    void applyTheme();
    void build();
    void buildWhenFree();

    Workbench m_bench;
    Shell& m_shell;
    QWidget& m_window;
    QScrollArea* m_scroll;
    EnsembleForm* m_form = nullptr;
    EnsemblePlan m_plan;
    std::optional<EnsemblePlan> m_built;     ///< what is on the stage
    std::optional<EnsemblePlan> m_previous;  ///< the table as it was last closed
    BranchInfo m_before;
    bool m_building = false, m_isOpen = false;
};

/// Says what to do first with a new ensemble. It is empty anywhere else, and if actions lie ahead.
QString invitationAtStartingState(const TraceFeed& feed);

}  // namespace zab

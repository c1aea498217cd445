// SPDX-License-Identifier: GPL-3.0-or-later
// Ctrl+N: puts each choice for an ensemble of one's own on the stage at once, and knows the way back.
#pragma once

#include "engine/host/batch.h"
#include "ui/models/ensemble_plan.h"
#include "ui/widgets/controls/card.h"
#include "ui/widgets/shell/workbench.h"

#include <QMainWindow>
#include <QPointer>
#include <QScrollArea>

#include <optional>

namespace zab {

class Documents;
class EnsembleForm;

/// It lies over the right dock, and the stage makes room where that is too narrow: no layout of docks has to be restored, on the projector either.
/// Anything else that is done to the run takes the ensemble as it is.
class EnsemblePanel : public Card {
    Q_OBJECT

public:
    /// `window` has its central widget already.
    EnsemblePanel(const Workbench& bench, Documents& documents, QMainWindow& window);

    QAction* action;  ///< opens it

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void changeEvent(QEvent* event) override;
    bool focusNextPrevChild(bool next) override;

private:
    void begin();
    void finish();
    void makeForm();
    void place();
    void build();
    void buildWhenFree();
    void retranslate();

    Workbench m_bench;
    Documents& m_documents;
    QMainWindow& m_window;
    QScrollArea* m_scroll;
    EnsembleForm* m_form = nullptr;
    EnsemblePlan m_plan;
    std::optional<EnsemblePlan> m_built;  ///< what is on the stage
    BranchInfo m_before;
    QPointer<QWidget> m_focusAfter;
    bool m_building = false;
};

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
// This form sets up a new ensemble. The same fields are shown whatever the user chooses.
#pragma once

#include "ui/features/plans/ensemble_plan.h"

#include <QGridLayout>
#include <QKeyEvent>
#include <QPushButton>

#include <functional>

namespace zab {

class Theme;

/// The form keeps the language that was active when it was created.
class EnsembleForm : public QWidget {
    Q_OBJECT

public:
    /// The form edits `plan` in place. `plan` and `theme` must outlive the form.
    EnsembleForm(EnsemblePlan& plan, const Theme& theme);

    /// The button that this key stands for; nullptr if there is none.
    QPushButton* buttonFor(const QKeyEvent& key) const;

    /// Create and Cancel. The panel puts them where they never scroll out of view.
    QWidget* footer() const { return m_footer; }

signals:
    void edited();
    void accepted();
    void rejected();

private:
    using Edit = std::function<void(EnsemblePlan&)>;
    void addServers();
    void addCounter(int row, int column, const QString& name, int EnsemblePlan::* number);
    void addDisks();
    void addBeginning();
    void addFooter();
    void addHeading(int row, int column, int span, const QString& words);
    QPushButton* choice(QPushButton* button, const QString& name, const Edit& edit,
                        const std::function<bool()>& isChosen = {});
    /// Calls `show` now and after each edit.
    void follow(const std::function<void()>& show);

    EnsemblePlan& m_plan;
    const Theme& m_theme;
    QGridLayout* m_grid;
    QWidget* m_footer = nullptr;
};

}  // namespace zab

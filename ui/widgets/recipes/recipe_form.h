// SPDX-License-Identifier: GPL-3.0-or-later
// The form that starts a recipe: which one, where, how many clients take part, and its options.
#pragma once

#include "ui/features/plans/contest_plan.h"
#include "ui/widgets/shell/workbench.h"

#include <QWidget>

class QAbstractButton;
class QCheckBox;
class QComboBox;
class QFormLayout;
class QLabel;
class QLineEdit;
class QSpinBox;

namespace zab {

class RecipeForm : public QWidget {
    Q_OBJECT

public:
    /// The form suggests more clients for `shown`, the recipe on screen, which may be nullptr.
    RecipeForm(const Workbench& bench, const RecipeView* shown, QWidget* parent = nullptr);
    ContestPlan plan() const;

signals:
    void chosen(const zab::ContestPlan& plan);
    void canceled();

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    QSpinBox* number(int from, int to, int value);
    void arrange();
    void addRows();
    void follow();
    void takeKind();
    void joinThoseThere();
    void check();

    Workbench m_bench;
    QFormLayout* m_form;
    QComboBox *m_kind, *m_watches, *m_library;
    QLineEdit *m_path, *m_text;
    QSpinBox *m_first, *m_count, *m_readers, *m_givers, *m_elements, *m_needed, *m_hold, *m_turns;
    QCheckBox *m_protected, *m_prepare, *m_goOn;
    QLabel *m_countLabel, *m_giversLabel, *m_turnsLabel, *m_textLabel, *m_problem;
    QAbstractButton* m_start;
    bool m_ownPath = false, m_ownFirst = false;  ///< typed by a person: not replaced by a suggestion
};

}  // namespace zab

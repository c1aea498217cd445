// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/recipes/recipe_form.h"

#include "engine/script/language/script.h"
#include "ui/bridge/lab_client.h"
#include "ui/bridge/trace_feed.h"
#include "ui/widgets/controls/frame_button.h"
#include "ui/widgets/controls/row_folding.h"
#include "ui/words/text/recipe_table.h"

#include <QCheckBox>
#include <QComboBox>
#include <QFormLayout>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QScrollArea>
#include <QSpinBox>
#include <QVBoxLayout>

namespace zab {
namespace {

constexpr int kUsualClients = 4;  ///< the Locks view shows them all, in full

}  // namespace

RecipeForm::RecipeForm(const Workbench& bench, const RecipeView* shown, QWidget* parent)
    : QWidget(parent),
      m_bench(bench),
      m_form(new QFormLayout),
      m_kind(new QComboBox),
      m_watches(new QComboBox),
      m_library(new QComboBox),
      m_path(new QLineEdit),
      m_text(new QLineEdit),
      m_first(number(1, kMostOwnClients, 1)),
      m_count(number(1, kMostOwnClients, kUsualClients)),
      m_readers(number(0, 50, 3)),
      m_givers(number(0, kMostOwnClients, 1)),
      m_elements(number(1, 20, 3)),
      m_needed(number(1, kMostOwnClients, kUsualClients)),
      m_hold(number(0, 3600000, 0)),
      m_turns(number(1, 1000, 1)),
      m_protected(new QCheckBox),
      m_prepare(new QCheckBox),
      m_goOn(new QCheckBox),
      m_countLabel(new QLabel),
      m_giversLabel(new QLabel),
      m_turnsLabel(new QLabel),
      m_textLabel(new QLabel),
      m_problem(new QLabel),
      m_start((new FrameButton)->asPrimary()) {
    setAccessibleName(tr("Start a recipe"));
    addRows();
    arrange();
    setFocusProxy(m_kind);
    m_goOn->setChecked(!m_bench.feed.progress().playing);
    follow();
    if (shown) {
        m_kind->setCurrentIndex(static_cast<int>(shown->kind));
        m_path->setText(QString::fromStdString(shown->path));
        m_ownPath = true;
        m_watches->setCurrentIndex(shown->naive ? 1 : 0);
    }
    takeKind();
}

void RecipeForm::arrange() {
    auto* title = new QLabel(accessibleName());
    title->setObjectName(QStringLiteral("title"));
    FrameButton* cancel = FrameButton::closer();
    auto* head = new QHBoxLayout;
    head->addWidget(title, 1);
    head->addWidget(cancel);

    auto* rows = new QWidget;
    rows->setObjectName(QStringLiteral("rows"));
    rows->setLayout(m_form);
    m_form->setContentsMargins({});
    m_form->setVerticalSpacing(10);
    // Fields shrink instead of wrapping, because Qt 6.4 misplaces wrapped rows in a form that has hidden ones.
    for (QWidget* field : std::initializer_list<QWidget*>{m_kind, m_watches, m_library, m_count, m_first})
        field->setMinimumWidth(3 * fontMetrics().height());
    QScrollArea* scroll = scrollingArea(rows);
    scroll->setStyleSheet(QStringLiteral("QScrollArea, QScrollArea > QWidget, #rows { background: transparent; }"));

    m_problem->setObjectName(QStringLiteral("problem"));
    m_problem->setTextFormat(Qt::PlainText);
    m_problem->setWordWrap(true);
    m_start->setObjectName(QStringLiteral("recipe.begin"));
    m_start->setText(tr("Start"));
    m_start->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(12, 6, 12, 12);
    column->addLayout(head);
    column->addWidget(scroll, 1);
    column->addWidget(m_problem);
    column->addWidget(m_start);
    connect(cancel, &QAbstractButton::clicked, this, &RecipeForm::canceled);
    connect(m_start, &QAbstractButton::clicked, this, [this] { emit chosen(plan()); });
}

void RecipeForm::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) m_start->click();
    else QWidget::keyPressEvent(event);
}

QSpinBox* RecipeForm::number(int from, int to, int value) {
    auto* box = new QSpinBox;
    box->setRange(from, to);
    box->setValue(value);
    return box;
}

void RecipeForm::addRows() {
    for (const RecipeRow& recipe : kRecipeRows) m_kind->addItem(tr(recipeSpec(recipe.kind).title));
    m_watches->addItems({tr("the previous client"), tr("the holder (naive)")});
    m_library->addItems({tr("Curator style"), tr("kazoo style")});
    m_first->setPrefix(QStringLiteral("C"));
    m_hold->setSuffix(tr(" ms"));
    m_hold->setSpecialValueText(tr("until released"));
    m_hold->setSingleStep(50);
    m_protected->setText(tr("Find the znode after a lost reply"));
    m_protected->setChecked(true);
    m_prepare->setChecked(true);
    m_goOn->setText(tr("Fast-forward through the start"));
    auto* who = new QHBoxLayout;
    who->addWidget(m_count, 1);
    auto* from = new QLabel(tr("from"));
    from->setBuddy(m_first);
    who->addWidget(from);
    who->addWidget(m_first, 1);
    const auto row = [this](const QString& label, QWidget* widget) {
        m_form->addRow(label, widget);
        widget->setAccessibleName(label);
    };
    row(tr("Recipe"), m_kind);
    row(tr("Path"), m_path);
    m_form->addRow(m_countLabel, who);
    m_first->setAccessibleName(tr("First client"));
    m_form->addRow(m_giversLabel, m_givers);
    row(tr("Items per producer"), m_elements);
    row(tr("Waiters watch"), m_watches);
    row(tr("Readers per writer"), m_readers);
    row(tr("Clients needed"), m_needed);
    m_form->addRow(m_textLabel, m_text);
    row(tr("Znodes"), m_library);
    m_form->addRow(m_protected);
    row(tr("Hold for"), m_hold);
    m_form->addRow(m_turnsLabel, m_turns);
    m_form->addRow(m_prepare);
    m_form->addRow(m_goOn);
    for (QCheckBox* box : {m_protected, m_prepare, m_goOn}) box->setAccessibleName(box->text());
}

void RecipeForm::follow() {
    for (QSpinBox* box : {m_first, m_count, m_readers, m_givers, m_elements, m_needed, m_hold, m_turns})
        connect(box, &QSpinBox::valueChanged, this, &RecipeForm::check);
    for (QCheckBox* box : {m_protected, m_prepare, m_goOn}) connect(box, &QCheckBox::toggled, this, &RecipeForm::check);
    for (QComboBox* box : {m_watches, m_library})
        connect(box, &QComboBox::currentIndexChanged, this, &RecipeForm::check);
    connect(m_path, &QLineEdit::textChanged, this, [this] { joinThoseThere(); });
    for (QLineEdit* line : {m_path, m_text}) connect(line, &QLineEdit::textChanged, this, &RecipeForm::check);
    connect(m_kind, &QComboBox::currentIndexChanged, this, [this] {
        m_ownPath = false;
        takeKind();
    });
    connect(m_path, &QLineEdit::textEdited, this, [this] { m_ownPath = true; });
    connect(m_first, &QSpinBox::valueChanged, this, [this] { m_ownFirst = m_ownFirst || m_first->hasFocus(); });
    connect(&m_bench.feed, &TraceFeed::viewChanged, this, &RecipeForm::check);  // The run may keep playing.
}

/// New clients wait for those already in line only if they name their znodes the same way.
void RecipeForm::joinThoseThere() {
    if (const auto theirs = libraryAt(plan().path.toStdString(), *m_bench.feed.view()))
        m_library->setCurrentIndex(theirs == RecipeLibrary::Kazoo ? 1 : 0);
}

/// Shows only the fields that apply to the chosen recipe.
void RecipeForm::takeKind() {
    const auto kind = static_cast<RecipeKind>(m_kind->currentIndex());
    const ClusterView& view = *m_bench.feed.view();
    if (!m_ownPath) m_path->setText(usualPath(kind, view));
    joinThoseThere();
    if (!m_ownFirst) m_first->setValue(nextClient(m_path->text().toStdString(), view));
    const RecipeRow& row = recipeRow(kind);
    const bool queue = row.first.operand == RecipeOperand::Item, service = row.first.operand == RecipeOperand::Address;
    const bool config = kind == RecipeKind::Config, barrier = kind == RecipeKind::Barrier;
    m_form->setRowVisible(m_giversLabel, !row.second.word.empty());
    m_form->setRowVisible(m_elements, queue);
    m_form->setRowVisible(m_watches, kind == RecipeKind::Lock);
    m_form->setRowVisible(m_readers, kind == RecipeKind::ReadWriteLock);
    m_form->setRowVisible(m_needed, row.first.operand == RecipeOperand::Count);
    m_form->setRowVisible(m_textLabel, config || row.first.mayHaveText());
    m_form->setRowVisible(m_library, isChain(kind) || row.first.takesLibrary);
    m_form->setRowVisible(m_protected, isChain(kind));
    m_form->setRowVisible(m_hold, isChain(kind));
    m_form->setRowVisible(m_turnsLabel, isChain(kind) || row.first.takesTimes || row.second.takesTimes);
    m_form->setRowVisible(m_prepare, barrier || config);
    m_countLabel->setText(isChain(kind) ? tr("Contenders") : kind == RecipeKind::Group ? tr("Members") : tr("Clients"));
    m_giversLabel->setText(queue ? tr("Producers") : tr("Service providers"));
    m_turnsLabel->setText(queue ? tr("Items per consumer") : tr("Turns per client"));
    m_textLabel->setText(config ? tr("Initial data") : service ? tr("Address") : tr("Name"));
    m_text->setText(config ? QStringLiteral("timeout=30") : QString());
    m_text->setPlaceholderText(config    ? QString()
                               : service ? tr("each client's own host")
                                         : tr("each client's own name"));
    m_prepare->setText(barrier ? tr("First client sets the barrier") : tr("First client creates the znode"));
    m_prepare->setAccessibleName(m_prepare->text());
    m_count->setAccessibleName(m_countLabel->text());
    m_givers->setAccessibleName(m_giversLabel->text());
    m_turns->setAccessibleName(m_turnsLabel->text());
    m_text->setAccessibleName(m_textLabel->text());
    if (service) m_givers->setValue(std::max(1, m_count->value() / 2));
    else if (queue) m_givers->setValue(1);
    check();
}

ContestPlan RecipeForm::plan() const {
    ContestPlan p;
    p.kind = static_cast<RecipeKind>(m_kind->currentIndex());
    p.path = QString::fromStdString(typedPath(m_path->text().toStdString()));
    p.first = m_first->value();
    p.count = m_count->value();
    p.naive = m_watches->currentIndex() == 1;
    p.kazoo = m_library->currentIndex() == 1;
    p.isProtected = m_protected->isChecked();
    p.readers = m_readers->value();
    p.givers = m_givers->value();
    p.elements = m_elements->value();
    p.needed = m_needed->value();
    p.holdMs = m_hold->value();
    p.turns = m_turns->value();
    p.prepare = m_prepare->isChecked();
    p.text = m_text->text();
    p.goOn = m_goOn->isChecked();
    return p;
}

void RecipeForm::check() {
    m_count->setMaximum(kMostOwnClients - m_first->value() + 1);
    m_givers->setMaximum(m_count->value());
    m_turns->setEnabled(m_hold->value() > 0 || !isChain(plan().kind));
    m_text->setEnabled(m_kind->currentIndex() != static_cast<int>(RecipeKind::Config) || m_prepare->isChecked());
    const ClusterView& view = *m_bench.feed.view();
    const ContestPlan wanted = plan();
    const QString problem = contestProblem(wanted, view, m_bench.client.scenario());
    m_problem->setText(problem.isEmpty() ? contestWarning(wanted, view) : problem);
    m_start->setEnabled(problem.isEmpty());
}

}  // namespace zab

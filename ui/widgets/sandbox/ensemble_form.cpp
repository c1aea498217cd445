// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/sandbox/ensemble_form.h"

#include "engine/script/player/history_length.h"
#include "engine/simulator/lab/view_voting.h"
#include "engine/teaching/situation/stored_situation.h"
#include "ui/features/plans/situation_words.h"
#include "ui/widgets/sandbox/ensemble_table.h"
#include "ui/words/text/event_text.h"

#include <QCheckBox>
#include <QLabel>
#include <QMenu>

#include <algorithm>

namespace zab {
namespace {

constexpr int kDigitKeys = 9;

QLabel* formHeading(const QString& words) {
    auto* heading = new QLabel(words);
    heading->setObjectName(QStringLiteral("heading"));
    return heading;
}

}  // namespace

EnsembleForm::EnsembleForm(EnsemblePlan& plan, const std::optional<EnsemblePlan>& previous,
                           const std::shared_ptr<const Script>& open)
    : m_plan(plan), m_column(new QVBoxLayout(this)), m_table(new EnsembleTable(plan)) {
    m_column->setContentsMargins({});
    m_column->setSpacing(5);
    setPlan(plan);
    addTitle(previous, open);
    addServers();
    addCounters();
    addBeginning();
    m_column->addWidget(m_table);
    m_column->addStretch(1);
    addFooter();
    for (QAbstractButton* button : findChildren<QAbstractButton*>()) button->setFocusPolicy(Qt::TabFocus);
    connect(m_table, &EnsembleTable::edited, this, &EnsembleForm::showEdit);
    // A new preview takes the focus and gives it back, which finishes no entry.
    connect(m_table, &EnsembleTable::attentionMoved, this, [this](const QWidget* cell) {
        if (std::exchange(m_editedCell, cell) != cell) finishEntry();
    });
    connect(m_table, &EnsembleTable::attentionMoved, this, &EnsembleForm::attentionMoved);
    connect(m_table, &EnsembleTable::finished, m_footer->findChild<QPushButton*>(QStringLiteral("use")),
            &QPushButton::click);
    follow([this] { m_table->refresh(m_outcome); });
}

void EnsembleForm::setPlan(const EnsemblePlan& plan) {
    m_plan = plan;
    showEdit();
    finishEntry();
}

void EnsembleForm::showEdit() {
    m_outcome = m_plan.outcome();
    m_clients = state() ? state()->clients : m_plan.clients.value_or(m_clients);
    emit edited();
}

void EnsembleForm::finishEntry() {
    if (state()) m_finished = m_plan;
}

QString EnsembleForm::remark() const {
    const StartingState* shown = state();
    if (!shown) return problemSentence(std::get<SituationProblem>(m_outcome), m_plan);
    QStringList sentences = notationSentences(m_plan, *shown) << epochChoiceSentence(m_plan, *shown);
    if (m_example && m_example->plan == m_plan) sentences.back() = m_example->note;
    sentences.removeAll(QString());
    if (!sentences.isEmpty()) return paragraphText(sentences);
    return tr("To begin from a book's example, type each server's last zxid, such as 9, 2.9 or 0x200000009.");
}

void EnsembleForm::follow(const std::function<void()>& show) {
    connect(this, &EnsembleForm::edited, this, show);
    show();
}

QPushButton* EnsembleForm::choice(QPushButton* button, const QString& name, const Edit& edit,
                                  const std::function<bool()>& isChosen) {
    const auto result = [this, edit] {
        EnsemblePlan plan = m_plan;
        edit(plan);
        return plan.bounded();
    };
    button->setObjectName(name);
    button->setCheckable(isChosen != nullptr);
    connect(button, &QPushButton::clicked, this, [this, result] { setPlan(result()); });
    follow([this, button, isChosen, result] {
        isChosen ? button->setChecked(isChosen()) : button->setEnabled(result() != m_plan);
    });
    return button;
}

/// Choosing the same pattern again moves its odd server on.
void EnsembleForm::takePattern(DiskPattern pattern) {
    const bool isSame = m_odd.value <= m_plan.voters && withPattern(m_plan, pattern, m_odd) == m_plan;
    m_odd.value = isSame ? m_odd.value % m_plan.voters + 1 : std::min(m_odd.value, m_plan.voters);
    m_pattern = pattern;
    setPlan(withPattern(m_plan, pattern, m_odd));
}

void EnsembleForm::addTitle(const std::optional<EnsemblePlan>& previous, const std::shared_ptr<const Script>& open) {
    auto* title = new QLabel(tr("New ensemble"));
    title->setObjectName(QStringLiteral("title"));
    auto* examples = new QPushButton(tr("Start from an example…"));
    examples->setObjectName(QStringLiteral("examples"));
    examples->setToolTip(tr("Or press %1").arg('E'));
    auto* menu = new QMenu(examples);
    if (previous) menu->addAction(tr("Your previous table"), this, [this, plan = *previous] { setPlan(plan); });
    if (open && historyLengthOf(*open) > 0)
        menu->addAction(tr("The open ensemble's table"), this, [this, open] {
            if (const std::optional<Situation> stored = situationAtStartOf(*open)) setPlan(ensemblePlanOf(*stored));
        });
    menu->addSeparator();
    for (const EnsembleExample& example : textbookExamples())
        menu->addAction(example.title, this, [this, example] {
            m_example = example;
            setPlan(example.plan);
        });
    menu->addSeparator();
    for (int i = 0; i < kDiskPatterns; ++i) {
        const auto pattern = static_cast<DiskPattern>(i);
        menu->addAction(titleOf(pattern), this, [this, pattern] { takePattern(pattern); });
    }
    connect(examples, &QPushButton::clicked, menu,
            [examples, menu] { menu->popup(examples->mapToGlobal(examples->rect().bottomLeft())); });
    auto* line = new QHBoxLayout;
    line->addWidget(title);
    line->addWidget(examples, 1);
    line->setSpacing(12);
    m_column->addLayout(line);
}

void EnsembleForm::addServers() {
    auto *headings = new QHBoxLayout, *line = new QHBoxLayout;
    line->setSpacing(3);
    for (int n = 1; n <= kDigitKeys; ++n) {
        const auto take = [n](EnsemblePlan& p) { p.voters = n; };
        QPushButton* button = choice(new QPushButton(QString::number(n)), QStringLiteral("servers%1").arg(n), take,
                                     [this, n] { return m_plan.voters == n; });
        button->setAccessibleName(tr("Servers: %1").arg(n));
        button->setToolTip(tr("Or press %1").arg(n));
        button->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
        line->addWidget(button, 1);
    }
    const auto grow = [](EnsemblePlan& p) { p.voters = std::max(p.voters % kMaxServers, kDigitKeys) + 1; };
    QPushButton* more =
        choice(new QPushButton, QStringLiteral("servers0"), grow, [this] { return m_plan.voters > kDigitKeys; });
    more->setToolTip(tr("Each click adds a server, up to %1 (or press 0)").arg(kMaxServers));
    more->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    line->addWidget(more, 2);
    auto* quorum = new QLabel;
    quorum->setObjectName(QStringLiteral("quorum"));
    quorum->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    quorum->setWordWrap(true);
    headings->addWidget(formHeading(tr("Servers")));
    headings->addWidget(quorum, 1);
    m_column->addLayout(headings);
    m_column->addLayout(line);
    follow([this, more, quorum] {
        const int voters = m_plan.voters, needed = quorumOfVoters(voters);
        more->setText(voters > kDigitKeys ? QString::number(voters) : tr("more"));
        if (voters == 1) quorum->setText(tr("Standalone: cannot tolerate any failures."));
        else if (voters == needed) quorum->setText(tr("Quorum = %1 of %1. Failures tolerated: 0").arg(voters));
        else
            quorum->setText(
                tr("Quorum = %1 of %2. Failures tolerated: %3").arg(needed).arg(voters).arg(voters - needed));
    });
}

QLayout* EnsembleForm::counter(const QString& name, const std::function<int()>& count,
                               const std::function<void(EnsemblePlan&, int)>& setCount) {
    const auto changing = [count, setCount](int by) { return [=](EnsemblePlan& p) { setCount(p, count() + by); }; };
    QPushButton* fewer = choice(new QPushButton(QChar(0x2212)), name + QLatin1Char('-'), changing(-1));
    QPushButton* more = choice(new QPushButton(QChar(u'+')), name + QLatin1Char('+'), changing(1));
    const bool ofClients = name == QLatin1String("clients");
    fewer->setToolTip(ofClients ? tr("Remove a client (Shift+C)") : tr("Remove an observer (Shift+O)"));
    more->setToolTip(ofClients ? tr("Add a client (C)") : tr("Add an observer (O)"));
    for (QPushButton* button : {fewer, more}) button->setAccessibleName(button->toolTip());
    auto* number = new QLabel;
    number->setAlignment(Qt::AlignCenter);
    follow([number, count] { number->setNum(count()); });
    auto* line = new QHBoxLayout;
    line->addWidget(formHeading(ofClients ? tr("Clients") : tr("Observers")));
    for (QWidget* part : std::initializer_list<QWidget*>{fewer, number, more}) {
        part->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
        line->addWidget(part, 1);
    }
    return line;
}

void EnsembleForm::addCounters() {
    const auto observers = [this] { return m_plan.observers; };
    const auto clients = [this] { return m_clients; };
    auto* line = new QHBoxLayout;
    line->addLayout(counter(QStringLiteral("observers"), observers, [](EnsemblePlan& p, int n) { p.observers = n; }),
                    1);
    line->addSpacing(12);
    line->addLayout(counter(QStringLiteral("clients"), clients, [](EnsemblePlan& p, int n) { p.clients = n; }), 1);
    m_column->addLayout(line);
}

void EnsembleForm::addBeginning() {
    auto* line = new QHBoxLayout;
    for (const bool runs : {true, false}) {
        auto* button = new QPushButton(runs ? tr("Running") : tr("All servers down"));
        button->setToolTip(tr("Or press %1").arg('P'));
        const auto take = [runs](EnsemblePlan& p) {
            if (p.hasLeader() != runs) p.setRunning(runs);
        };
        choice(button, QLatin1String(runs ? "running" : "paused"), take,
               [this, runs] { return m_plan.hasLeader() == runs; });
        line->addWidget(button, 1);
    }
    m_column->addLayout(line);
    auto* inTurn = new QCheckBox(tr("Start them one after another"));
    inTurn->setObjectName(QStringLiteral("inTurn"));
    connect(inTurn, &QCheckBox::clicked, this, [this](bool isChecked) {
        m_plan.startsInTurn = isChecked;
        setPlan(m_plan);
    });
    m_column->addWidget(inTurn);
    follow([this, inTurn] {
        const auto starting = std::ranges::count(m_plan.voterRows, Situation::State::Starts, &EnsemblePlan::Row::state);
        inTurn->setChecked(m_plan.startsInTurn);
        inTurn->setEnabled(starting > 1);
    });
}

void EnsembleForm::addFooter() {
    auto *use = new QPushButton(tr("Create")), *back = new QPushButton(tr("Cancel"));
    use->setObjectName(QStringLiteral("use"));
    back->setObjectName(QStringLiteral("back"));
    connect(use, &QPushButton::clicked, this, &EnsembleForm::accepted);
    connect(back, &QPushButton::clicked, this, &EnsembleForm::rejected);
    follow([this, use] { use->setEnabled(state() != nullptr); });
    auto* line = new QHBoxLayout(m_footer = new QWidget(this));
    line->setContentsMargins({});
    line->addWidget(back, 1);
    line->addWidget(use, 1);
}

/// In the table, only Esc is the form's key, and Enter on a state. The other keys are typed, or choose a state.
std::function<void()> EnsembleForm::actionFor(const QKeyEvent& key) {
    if (key.modifiers() & (Qt::ControlModifier | Qt::AltModifier | Qt::MetaModifier)) return {};
    const bool shift = key.modifiers().testFlag(Qt::ShiftModifier);
    const auto clicking = [](QAbstractButton* button) {
        return button ? [button] { button->click(); } : std::function<void()>();
    };
    const auto named = [&](const QString& name) {
        auto* button = findChild<QPushButton*>(name);
        return clicking(button ? button : m_footer->findChild<QPushButton*>(name));
    };
    QWidget* focus = window()->focusWidget();
    const bool isInForm = isAncestorOf(focus) || m_footer->isAncestorOf(focus);
    const bool isTyping = focus && focus->testAttribute(Qt::WA_InputMethodEnabled) && !qobject_cast<QComboBox*>(focus);
    if (key.key() == Qt::Key_Escape && (isInForm || !isTyping)) return named(QStringLiteral("back"));
    if (isTyping) return {};
    if (key.key() == Qt::Key_Enter || key.key() == Qt::Key_Return) {
        auto* button = qobject_cast<QAbstractButton*>(focus);
        return button && isInForm ? clicking(button) : named(QStringLiteral("use"));
    }
    if (m_table->isAncestorOf(focus)) return {};
    const auto nextPattern = static_cast<DiskPattern>((static_cast<int>(m_pattern) + (shift ? 0 : 1)) % kDiskPatterns);
    switch (key.key()) {
        case Qt::Key_O: return named(QLatin1String(shift ? "observers-" : "observers+"));
        case Qt::Key_C: return named(QLatin1String(shift ? "clients-" : "clients+"));
        case Qt::Key_D: return [this, nextPattern] { takePattern(nextPattern); };
        case Qt::Key_E: return named(QStringLiteral("examples"));
        case Qt::Key_P: return named(QLatin1String(m_plan.hasLeader() ? "paused" : "running"));
        case Qt::Key_Down: return [this] { m_table->focusFirstCell(); };
        default: return named(QStringLiteral("servers%1").arg(key.key() - Qt::Key_0));
    }
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/sandbox/ensemble_table.h"

#include "ui/features/plans/pasted_block.h"
#include "ui/features/plans/situation_words.h"
#include "ui/widgets/controls/frame_button.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QKeyEvent>

namespace zab {
namespace {

QString shownZxids(const std::vector<Zxid>& log) {
    QStringList words;
    for (const Zxid zxid : log) words << QString::fromStdString(toString(zxid));
    return words.join(QLatin1Char(' '));
}

/// Setting the same text again would move the cursor, and end what an input method is composing.
void showTyped(QLineEdit& cell, const QString& text) {
    if (cell.text() != text) cell.setText(text);
}

bool isAboutApplied(SituationProblem::Kind kind) {
    using enum SituationProblem::Kind;
    constexpr std::array kKinds{UnreadableApplied, TooManyUnapplied,     AppliedBeyondLog,    AppliedBeforeEpoch,
                                AppliesAtOnce,     AppliedWithoutQuorum, AppliedBeforeLeader, QueueOrder};
    return std::ranges::count(kKinds, kind) > 0;
}

/// The font would otherwise draw the x of 0x1 as a multiplication sign.
void keepHexAsTyped(QWidget& part) {
    QFont font = part.font();
    font.setStyleStrategy(QFont::PreferNoShaping);
    part.setFont(font);
}

}  // namespace

EnsembleTable::EnsembleTable(EnsemblePlan& plan) : m_plan(plan), m_grid(new QGridLayout), m_problem(new QLabel) {
    m_problem->setObjectName(QStringLiteral("problem"));
    m_problem->setWordWrap(true);
    auto* parts = new QVBoxLayout(this);
    parts->setContentsMargins({});
    parts->addLayout(m_grid);
    parts->addWidget(m_problem);
    m_grid->setHorizontalSpacing(5);
    m_grid->setVerticalSpacing(3);
    const std::pair<QString, int> columns[] = {{tr("Last zxid"), 4}, {tr("Applied"), 3}, {tr("State"), 3}};
    for (int column = 1; const auto& [title, stretch] : columns) {
        auto* heading = new QLabel(title);
        heading->setObjectName(QStringLiteral("heading"));
        m_grid->addWidget(heading, 0, column);
        m_grid->setColumnStretch(column++, stretch);
    }
}

QLineEdit* EnsembleTable::addCell(ServerId server, QString EnsemblePlan::Row::* text, const QString& name) {
    constexpr int kLongestEntry = 200, kLongestBlock = 10'000;
    auto* cell = new QLineEdit;
    cell->setObjectName(name + QString::number(server.value));
    cell->setMaxLength(kLongestBlock);
    cell->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    cell->installEventFilter(this);
    keepHexAsTyped(*cell);
    connect(cell, &QLineEdit::textEdited, this, [this, server, text](const QString& typed) {
        if (isBlockOfCells(typed)) return paste(server, text, typed);
        m_plan.row(server).*text = typed.left(kLongestEntry);
        emit edited();
    });
    return cell;
}

void EnsembleTable::paste(ServerId server, QString EnsemblePlan::Row::* column, const QString& typed) {
    // As in a spreadsheet, the block replaces what the cell had.
    const QString copied = QGuiApplication::clipboard()->text();
    const QString block = isBlockOfCells(copied) && typed.contains(copied.trimmed()) ? copied : typed;
    const std::variant<EnsemblePlan, QString> pasted = withPastedBlock(m_plan, server, column, block);
    const auto* filled = std::get_if<EnsemblePlan>(&pasted);
    if (filled) m_plan = *filled;
    emit edited();
    if (filled) return;
    m_problem->setText(std::get<QString>(pasted));
    m_problem->show();
}

void EnsembleTable::addRow(ServerId server) {
    const QString name = QString::fromStdString(toString(server));
    const Row row{new QLabel(name), addCell(server, &EnsemblePlan::Row::last, QStringLiteral("last")),
                  addCell(server, &EnsemblePlan::Row::applied, QStringLiteral("applied")), new QComboBox};
    row.name->setObjectName(QStringLiteral("heading"));
    row.last->setAccessibleName(tr("%1's last zxid").arg(name));
    row.last->setToolTip(tr("Type 9, 2.9 or 0x200000009. A list such as 5.2 6.2 gives the last write of each epoch."));
    row.applied->setAccessibleName(tr("%1's last applied write").arg(name));
    row.applied->setToolTip(tr("The last write that this server knows to be committed, and has in its tree"));
    row.state->setObjectName(QStringLiteral("state%1").arg(server.value));
    row.state->setAccessibleName(tr("%1's state").arg(name));
    row.state->setToolTip(tr("A server set to “starts” stays off until you click Next."));
    row.state->addItems({tr("leads"), tr("follows"), tr("starts"), tr("off")});
    row.state->setFocusPolicy(Qt::StrongFocus);
    row.state->installEventFilter(this);
    connect(row.state, &QComboBox::activated, this, [this, server](int index) {
        m_plan.setState(server, static_cast<Situation::State>(index));
        emit edited();
    });
    for (int column = 0; QWidget* part : std::initializer_list<QWidget*>{row.name, row.last, row.applied, row.state})
        m_grid->addWidget(part, server.value, column++);
    m_rows.push_back(row);
}

void EnsembleTable::showRow(ServerId server, const StartingState* state) {
    const Row& row = m_rows[static_cast<std::size_t>(server.value - 1)];
    const EnsemblePlan::Row& typed = m_plan.row(server);
    const bool runs = isInService(typed.state);
    showTyped(*row.last, typed.last);
    showTyped(*row.applied, runs ? typed.applied : QString());
    row.applied->setEnabled(runs);
    row.state->setItemText(static_cast<int>(Situation::State::Follows),
                           server.value > m_plan.voters ? tr("observes") : tr("follows"));
    row.state->setCurrentIndex(static_cast<int>(typed.state));
    QString last, applied;
    if (state) {
        const StartingState::Server& chosen = state->server(server);
        last = chosen.log.empty() ? tr("empty") : shownZxids(chosen.log);
        if (runs && chosen.logged > 0) applied = shownZxids({Zxid::make(state->epoch, chosen.applied)});
    }
    row.last->setPlaceholderText(last);
    row.applied->setPlaceholderText(applied);
}

void EnsembleTable::refresh(const std::variant<StartingState, SituationProblem>& outcome) {
    while (std::ssize(m_rows) < m_plan.servers()) addRow(ServerId{static_cast<int>(m_rows.size()) + 1});
    const auto* problem = std::get_if<SituationProblem>(&outcome);
    m_problem->hide();  // The caption says why a table is refused.
    for (ServerId id{1}; const Row& row : m_rows) {
        const bool exists = id.value <= m_plan.servers(), isAtFault = problem && problem->server == id;
        for (QWidget* part : std::initializer_list<QWidget*>{row.name, row.last, row.applied, row.state})
            part->setVisible(exists);
        if (exists) showRow(id, std::get_if<StartingState>(&outcome));
        setStyleProperty(*row.name, "isFaulty", isAtFault);
        for (QLineEdit* cell : {row.last, row.applied}) {
            const bool isFaulty = isAtFault && isAboutApplied(problem->kind) == (cell == row.applied);
            cell->setAccessibleDescription(isFaulty ? problemSentence(*problem, m_plan) : QString());
            setStyleProperty(*cell, "isFaulty", isFaulty);
        }
        ++id.value;
    }
}

void EnsembleTable::focusFirstCell() { m_rows.front().last->setFocus(Qt::TabFocusReason); }

/// The arrows and Enter move through a column, as in a spreadsheet. The wheel scrolls the form, and changes no state.
bool EnsembleTable::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::FocusIn) emit attentionMoved(static_cast<QWidget*>(watched));
    if (event->type() == QEvent::Wheel) {
        event->ignore();
        return true;
    }
    if (event->type() != QEvent::KeyPress && event->type() != QEvent::ShortcutOverride) return false;
    const int key = static_cast<QKeyEvent*>(event)->key();
    const bool isEnter = key == Qt::Key_Return || key == Qt::Key_Enter;
    const auto* cell = qobject_cast<QLineEdit*>(watched);
    if (!cell || (!isEnter && key != Qt::Key_Up && key != Qt::Key_Down)) return false;
    event->accept();
    if (event->type() == QEvent::ShortcutOverride) return true;
    const bool isLast = std::ranges::count(m_rows, cell, &Row::last) > 0;
    const auto column = isLast ? &Row::last : &Row::applied;
    const int step = key == Qt::Key_Up ? -1 : 1;
    auto index = static_cast<int>(std::ranges::find(m_rows, cell, column) - m_rows.begin());
    for (index += step; index >= 0 && index < m_plan.servers(); index += step) {
        QLineEdit* next = m_rows[static_cast<std::size_t>(index)].*column;
        if (!next->isEnabled()) continue;
        next->setFocus(Qt::TabFocusReason);
        return true;
    }
    if (isEnter) emit finished();
    return true;
}

}  // namespace zab

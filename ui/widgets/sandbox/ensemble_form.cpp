// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/sandbox/ensemble_form.h"

#include "engine/simulator/lab/view_voting.h"
#include "ui/drawing/theme/theme.h"

#include <QLabel>
#include <QPainter>

#include <algorithm>

namespace zab {
namespace {

constexpr int kFormColumns = 10, kFormHalf = kFormColumns / 2, kDigitKeys = 9;

/// A bar for the log of each voter, above two lines of text.
class DisksButton : public QPushButton {
public:
    DisksButton(const EnsemblePlan& plan, EnsemblePlan::Disks disks, const Theme& theme)
        : m_plan(plan), m_disks(disks), m_theme(theme) {
        setProperty("picture", true);
    }
    QSize sizeHint() const override {
        return {fontMetrics().height() * 7, QPushButton::sizeHint().height() + fontMetrics().height() * 7 / 4};
    }

protected:
    void paintEvent(QPaintEvent* event) override {
        QPushButton::paintEvent(event);
        EnsemblePlan plan = m_plan;
        plan.disks = m_disks;
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(m_theme.color(Ink::LineStrong));
        const double line = fontMetrics().height(), pitch = std::min(line, (width() - line) / plan.voters);
        for (int s = 1; s <= plan.voters; ++s) {
            const QRectF disk((width() - pitch * plan.voters) / 2 + pitch * (s - 0.85), line * 0.4, pitch * 0.7,
                              line * 1.4);
            const double empty =
                disk.height() * (EnsemblePlan::kMostWrites - plan.writesOf(s)) / EnsemblePlan::kMostWrites;
            painter.fillRect(
                disk.adjusted(0, empty, 0, 0),
                m_theme.color(s == plan.odd && m_disks != EnsemblePlan::Disks::Equal ? Ink::Looking : Ink::LogCell));
            painter.drawRoundedRect(disk, 2, 2);
        }
    }

private:
    const EnsemblePlan& m_plan;
    EnsemblePlan::Disks m_disks;
    const Theme& m_theme;
};

}  // namespace

EnsembleForm::EnsembleForm(EnsemblePlan& plan, const Theme& theme)
    : m_plan(plan), m_theme(theme), m_grid(new QGridLayout(this)) {
    m_grid->setContentsMargins({});
    m_grid->setSpacing(5);
    for (int column = 0; column < kFormColumns; ++column) m_grid->setColumnStretch(column, 1);
    auto* title = new QLabel(tr("New ensemble"));
    title->setObjectName(QStringLiteral("title"));
    m_grid->addWidget(title, 0, 0, 1, kFormColumns);
    addServers();
    const int row = m_grid->rowCount();
    m_grid->setRowStretch(row, 1);
    addHeading(row + 1, 0, kFormHalf, tr("Observers"));
    addCounter(row + 1, kFormHalf, QStringLiteral("observers"), &EnsemblePlan::observers);
    addHeading(row + 2, 0, kFormHalf, tr("Clients"));
    addCounter(row + 2, kFormHalf, QStringLiteral("clients"), &EnsemblePlan::clients);
    addDisks();
    addBeginning();
    addFooter();
    for (QPushButton* button : findChildren<QPushButton*>()) button->setFocusPolicy(Qt::TabFocus);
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
    connect(button, &QPushButton::clicked, this, [this, result] {
        m_plan = result();
        emit edited();
        update();
    });
    follow([this, button, isChosen, result] {
        isChosen ? button->setChecked(isChosen()) : button->setEnabled(result() != m_plan);
    });
    return button;
}

void EnsembleForm::addHeading(int row, int column, int span, const QString& words) {
    auto* heading = new QLabel(words);
    heading->setObjectName(QStringLiteral("heading"));
    const bool isAbove = span == kFormColumns;
    m_grid->addWidget(heading, row, column, 1, span, Qt::AlignLeft | (isAbove ? Qt::AlignBottom : Qt::AlignVCenter));
    m_grid->setRowStretch(row, isAbove ? 3 : 0);
}

void EnsembleForm::addServers() {
    addHeading(m_grid->rowCount(), 0, kFormColumns, tr("Servers"));
    const int row = m_grid->rowCount();
    for (int n = 1; n <= kDigitKeys; ++n) {
        const auto take = [n](EnsemblePlan& p) { p.voters = n; };
        QPushButton* button = choice(new QPushButton(QString::number(n)), QStringLiteral("servers%1").arg(n), take,
                                     [this, n] { return m_plan.voters == n; });
        button->setAccessibleName(tr("Servers: %1").arg(n));
        button->setToolTip(tr("Or press %1").arg(n));
        m_grid->addWidget(button, row + (n - 1) / kFormHalf, (n - 1) % kFormHalf * 2, 1, 2);
    }
    const auto grow = [](EnsemblePlan& p) { p.voters = std::max(p.voters % kMaxServers, kDigitKeys) + 1; };
    QPushButton* more =
        choice(new QPushButton, QStringLiteral("servers0"), grow, [this] { return m_plan.voters > kDigitKeys; });
    more->setToolTip(tr("Each click adds a server, up to %1 (or press 0)").arg(kMaxServers));
    more->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_grid->addWidget(more, row + 1, kFormColumns - 2, 1, 2);
    auto* quorum = new QLabel;
    quorum->setObjectName(QStringLiteral("quorum"));
    m_grid->addWidget(quorum, row + 2, 0, 1, kFormColumns);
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

void EnsembleForm::addCounter(int row, int column, const QString& name, int EnsemblePlan::* number) {
    QPushButton* fewer =
        choice(new QPushButton(QChar(0x2212)), name + QLatin1Char('-'), [number](EnsemblePlan& p) { --(p.*number); });
    QPushButton* more =
        choice(new QPushButton(QChar(u'+')), name + QLatin1Char('+'), [number](EnsemblePlan& p) { ++(p.*number); });
    const bool ofClients = number == &EnsemblePlan::clients;
    fewer->setToolTip(ofClients ? tr("Remove a client (Shift+C)") : tr("Remove an observer (Shift+O)"));
    more->setToolTip(ofClients ? tr("Add a client (C)") : tr("Add an observer (O)"));
    for (QPushButton* button : {fewer, more}) button->setAccessibleName(button->toolTip());
    auto* count = new QLabel;
    count->setAlignment(Qt::AlignCenter);
    follow([this, count, number] { count->setNum(m_plan.*number); });
    auto* line = new QHBoxLayout;
    for (QWidget* part : std::initializer_list<QWidget*>{fewer, count, more}) line->addWidget(part, 1);
    m_grid->addLayout(line, row, column, 1, kFormHalf);
}

void EnsembleForm::addDisks() {
    addHeading(m_grid->rowCount(), 0, kFormColumns, tr("Disk contents"));
    const int row = m_grid->rowCount();
    const QString texts[] = {tr("Empty\nfirst start"), tr("Identical\nfive writes each"),
                             tr("One is behind\nS%1: −2 writes"), tr("One is ahead\nS%1: +1 write")};
    for (int i = 0; i < EnsemblePlan::kKindsOfDisks; ++i) {
        const auto disks = static_cast<EnsemblePlan::Disks>(i);
        const bool hasOdd = disks == EnsemblePlan::Disks::OneBehind || disks == EnsemblePlan::Disks::OneAhead;
        const auto take = [disks, hasOdd](EnsemblePlan& p) {
            if (hasOdd && p.disks == disks) p.odd = p.odd % p.voters + 1;
            p.disks = disks;
        };
        QPushButton* button = choice(new DisksButton(m_plan, disks, m_theme), QStringLiteral("disks%1").arg(i), take,
                                     [this, disks] { return m_plan.disks == disks; });
        button->setToolTip(hasOdd ? tr("Click again for the next server (Shift+D)") : tr("Or press %1").arg('D'));
        follow([this, button, hasOdd, text = texts[i]] { button->setText(hasOdd ? text.arg(m_plan.odd) : text); });
        m_grid->addWidget(button, row + i / 2, i % 2 * kFormHalf, 1, kFormHalf);
    }
}

void EnsembleForm::addBeginning() {
    addHeading(m_grid->rowCount(), 0, kFormColumns, tr("Initial state"));
    const int row = m_grid->rowCount();
    for (const bool running : {true, false}) {
        auto* button = new QPushButton(running ? tr("Running") : tr("All servers down"));
        button->setToolTip(tr("Or press %1").arg('P'));
        const auto take = [running](EnsemblePlan& p) { p.running = running; };
        choice(button, QLatin1String(running ? "running" : "paused"), take,
               [this, running] { return m_plan.running == running; });
        m_grid->addWidget(button, row, running ? 0 : kFormHalf, 1, kFormHalf);
    }
    m_grid->setRowStretch(row + 1, 1);
}

void EnsembleForm::addFooter() {
    auto *use = new QPushButton(tr("Create (Enter)")), *back = new QPushButton(tr("Cancel (Esc)"));
    use->setObjectName(QStringLiteral("use"));
    back->setObjectName(QStringLiteral("back"));
    connect(use, &QPushButton::clicked, this, &EnsembleForm::accepted);
    connect(back, &QPushButton::clicked, this, &EnsembleForm::rejected);
    auto* line = new QHBoxLayout(m_footer = new QWidget(this));
    line->setContentsMargins({});
    line->addWidget(back, 1);
    line->addWidget(use, 1);
}

QPushButton* EnsembleForm::buttonFor(const QKeyEvent& key) const {
    if (key.modifiers() & (Qt::ControlModifier | Qt::AltModifier | Qt::MetaModifier)) return nullptr;
    const bool shift = key.modifiers().testFlag(Qt::ShiftModifier);
    const auto named = [this](const QString& name) { return findChild<QPushButton*>(name); };
    switch (key.key()) {
        case Qt::Key_O: return named(QLatin1String(shift ? "observers-" : "observers+"));
        case Qt::Key_C: return named(QLatin1String(shift ? "clients-" : "clients+"));
        case Qt::Key_D:
            return named(QStringLiteral("disks%1").arg((static_cast<int>(m_plan.disks) + (shift ? 0 : 1)) %
                                                       EnsemblePlan::kKindsOfDisks));
        case Qt::Key_P: return named(QLatin1String(m_plan.running ? "paused" : "running"));
        case Qt::Key_Escape: return m_footer->findChild<QPushButton*>(QStringLiteral("back"));
        case Qt::Key_Enter:
        case Qt::Key_Return:
            return isAncestorOf(window()->focusWidget()) || m_footer->isAncestorOf(window()->focusWidget())
                       ? qobject_cast<QPushButton*>(window()->focusWidget())
                       : m_footer->findChild<QPushButton*>(QStringLiteral("use"));
        default: return named(QStringLiteral("servers%1").arg(key.key() - Qt::Key_0));
    }
}

}  // namespace zab

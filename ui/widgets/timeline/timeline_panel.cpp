// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/timeline/timeline_panel.h"

#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/controls/elided_label.h"
#include "ui/widgets/controls/tick_menu.h"
#include "ui/widgets/timeline/timeline_view.h"

#include <QAbstractButton>
#include <QActionGroup>
#include <QButtonGroup>
#include <QScrollBar>
#include <QWheelEvent>

namespace zab {
namespace {

constexpr int kChipGap = 3, kChipGroupGap = 10;

/// A chip is a compact toggle button. Its optional dot is the legend for its lines on the timeline, and is filled while
/// those lines are shown.
class TimelineChip : public QAbstractButton {
public:
    TimelineChip(const Appearance& appearance, std::optional<Ink> dot, bool on) : m_appearance(appearance), m_dot(dot) {
        setCheckable(true);
        setChecked(on);
        setAttribute(Qt::WA_Hover);
        setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    }
    QSize sizeHint() const override {
        return {QFontMetrics(letters()).horizontalAdvance(text()) + (m_dot ? 25 : 16),
                QFontMetrics(letters()).height() + 6};
    }

protected:
    void focusInEvent(QFocusEvent*) override { update(); }  // a button would take Tab from all others of its group
    void paintEvent(QPaintEvent*) override {
        const Theme& theme = m_appearance.theme();
        const bool filled = isChecked() && !m_dot;
        const double radius = m_dot ? height() / 2.0 : 5;
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(theme.color(filled || underMouse() ? Ink::Accent : isChecked() ? Ink::LineStrong : Ink::Border));
        painter.setBrush(theme.color(filled ? Ink::Accent : isChecked() ? Ink::Surface : Ink::Raised));
        painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), radius, radius);
        if (m_dot) {
            painter.setPen(theme.color(*m_dot));
            if (isChecked()) painter.setBrush(theme.color(*m_dot));
            painter.drawEllipse(QPointF(10, height() / 2.0), 3, 3);
        }
        const QRect box = rect().adjusted(m_dot ? 15 : 3, 0, -3, 0);
        painter.setFont(letters());
        painter.setPen(theme.color(filled ? Ink::OnAccent : isChecked() ? Ink::Text : Ink::TextSoft));
        painter.drawText(box, Qt::AlignCenter, text());
    }

private:
    QFont letters() const { return m_appearance.theme().font(FontRole::Small); }

    const Appearance& m_appearance;
    std::optional<Ink> m_dot;
};

}  // namespace

TimelinePanel::TimelinePanel(const Workbench& bench)
    : m_appearance(bench.appearance),
      m_row(new QWidget),
      m_more(new TimelineChip(bench.appearance, {}, false)),
      m_all(new TimelineChip(bench.appearance, {}, false)),
      m_view(new TimelineView(bench)),
      m_measures(new QButtonGroup(this)),
      m_kinds(new QButtonGroup(this)),
      m_summary(new ElidedLabel),
      m_lanes(new QScrollBar) {
    auto* chips = new QHBoxLayout(m_row);
    chips->setContentsMargins({});
    chips->setSpacing(kChipGap);
    m_row->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    const auto add = [&](QButtonGroup* group, std::optional<Ink> dot, bool on) {
        auto* chip = new TimelineChip(bench.appearance, dot, on);
        group->addButton(chip, static_cast<int>(group->buttons().size()));
        chips->addWidget(chip);
        connect(&bench.appearance, &Appearance::themeChanged, chip, &QWidget::updateGeometry);
    };
    m_measures->setExclusive(false);  // Tab must reach every chip, because the arrow keys step the run.
    m_kinds->setExclusive(false);
    for (const AxisMeasure measure : {AxisMeasure::Time, AxisMeasure::Events, AxisMeasure::Compressed})
        add(m_measures, {}, measure == m_view->options().measure);
    chips->addSpacing(kChipGroupGap);
    for (std::size_t kind = 0; kind < kTrafficKinds; ++kind)
        add(m_kinds, trafficInk(static_cast<TrafficKind>(kind)), m_view->options().shown[kind]);
    m_summary->setObjectName(QStringLiteral("soft"));
    m_summary->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    m_summary->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    chips->addWidget(m_more);
    chips->addWidget(m_summary, 1);
    auto* picture = new QHBoxLayout;
    picture->setSpacing(0);
    picture->addWidget(m_view, 1);
    picture->addWidget(m_lanes);
    picture->addWidget(m_all, 0, Qt::AlignTop);
    column()->setContentsMargins(6, 3, 6, 2);
    column()->setSpacing(4);
    column()->addWidget(m_row);
    column()->addLayout(picture, 1);

    for (QAbstractButton* opener : {m_more, m_all}) {
        opener->setCheckable(false);
        opener->setText(QStringLiteral("»"));
        connect(opener, &QAbstractButton::clicked, this, [this, opener] { showHiddenChips(*opener); });
        connect(&bench.appearance, &Appearance::themeChanged, opener, &QWidget::updateGeometry);
    }
    connect(&bench.appearance, &Appearance::themeChanged, this, &TimelinePanel::fitChips);
    connect(m_measures, &QButtonGroup::idToggled, this, [this](int id, bool on) {
        if (on) m_view->setMeasure(static_cast<AxisMeasure>(id));
        showState();
    });
    connect(m_kinds, &QButtonGroup::idToggled, this,
            [this](int id, bool on) { m_view->setShown(static_cast<TrafficKind>(id), on); });
    connect(m_lanes, &QScrollBar::valueChanged, m_view, &TimelineView::setFirstLane);
    connect(m_view, &TimelineView::changed, this, &TimelinePanel::showState,
            Qt::QueuedConnection);  // The signal may be emitted while the view paints.
    retranslate();
}

void TimelinePanel::showState() {
    if (std::exchange(m_showsReal, m_view->showsReal()) != m_view->showsReal()) fitChips();
    for (QAbstractButton* chip : m_measures->buttons())
        chip->setChecked(m_measures->id(chip) == static_cast<int>(m_view->options().measure));
    const QString summary = m_view->summary();
    m_summary->setText(m_summary->fontMetrics().horizontalAdvance(summary) < m_summary->width() ? summary : QString());
    const TimelineFrame frame = m_view->frame();
    m_lanes->setRange(0, m_view->line().lanes() - frame.shownLanes);
    m_lanes->setPageStep(frame.shownLanes);
    m_lanes->setValue(frame.firstLane);
    m_lanes->setVisible(m_lanes->maximum() > 0);
}

void TimelinePanel::fitChips() {
    const QSize room = contentsRect().marginsRemoved(column()->contentsMargins()).size();
    TimelineOptions below;
    below.size = room - QSize(0, m_more->sizeHint().height() + column()->spacing());
    const bool hasRow = !m_appearance.projector() && !m_view->showsReal() &&
                        !TimelineFrame(below, 0, m_appearance.theme()).overview.isEmpty();
    QList<QAbstractButton*> chips = m_measures->buttons();
    if (m_view->showsReal())  // no packets are known
        for (QAbstractButton* chip : m_kinds->buttons()) chip->hide();
    else chips += m_kinds->buttons();
    int free = room.width() - kChipGroupGap, wanted = 0;
    for (const QAbstractButton* chip : chips) wanted += chip->sizeHint().width() + kChipGap;
    m_more->setVisible(wanted > free);
    if (wanted > free) free -= m_more->sizeHint().width() + kChipGap;
    for (QAbstractButton* chip : chips) {
        free -= chip->sizeHint().width() + kChipGap;
        chip->setVisible(free >= 0);
    }
    m_row->setVisible(hasRow);
    m_all->setVisible(!hasRow);
}

void TimelinePanel::showHiddenChips(const QWidget& below) {
    auto* menu = new TickMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    for (const QButtonGroup* group : {m_measures, m_kinds}) {
        auto* ticks = new QActionGroup(menu);
        ticks->setExclusive(group == m_measures);
        menu->addSeparator();
        for (QAbstractButton* chip : group->buttons()) {
            if (chip->isVisible() || (group == m_kinds && m_view->showsReal())) continue;
            QAction* tick = ticks->addAction(menu->addAction(chip->text()));
            tick->setCheckable(true);
            tick->setChecked(chip->isChecked());
            connect(tick, &QAction::triggered, chip, &QAbstractButton::setChecked);
        }
    }
    menu->popup(below.mapToGlobal(below.rect().bottomLeft()));
}

void TimelinePanel::retranslate() {
    const auto name = [](QAbstractButton* chip, const QString& word, const QString& meaning) {
        chip->setText(word);
        chip->setToolTip(meaning);
        chip->setAccessibleDescription(meaning);
    };
    name(m_measures->button(0), tr("time"), tr("Scales the axis by time"));
    name(m_measures->button(1), tr("events"), tr("Scales the axis by event count"));
    name(m_measures->button(2), tr("compressed"), tr("Scales the axis by time, skipping idle periods"));
    const QStringList kinds{tr("votes"),   tr("sync"),    tr("proposals"),       tr("ACKs"),
                            tr("commits"), tr("clients"), QStringLiteral("TCP"), QStringLiteral("fsync"),
                            tr("pings"),   tr("timers")};
    for (int i = 0; i < kinds.size(); ++i) name(m_kinds->button(i), kinds[i], tr("Show or hide: %1").arg(kinds[i]));
    m_lanes->setAccessibleName(tr("Lanes"));
    for (QAbstractButton* opener : {m_more, m_all}) {
        opener->setAccessibleName(tr("Timeline display options"));
        opener->setToolTip(opener->accessibleName());
    }
    fitChips();
}

void TimelinePanel::wheelEvent(QWheelEvent* event) { static_cast<QObject*>(m_lanes)->event(event); }

bool TimelinePanel::event(QEvent* event) {
    if (event->type() == QEvent::Resize) fitChips();
    return Card::event(event);
}

}  // namespace zab

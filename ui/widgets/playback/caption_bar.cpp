// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/playback/caption_bar.h"

#include "ui/comparison/comparison_words.h"
#include "ui/narration/step_caption.h"
#include "ui/widgets/controls/frame_button.h"
#include "ui/widgets/controls/room_font.h"
#include "ui/widgets/playback/run_actions.h"
#include "ui/widgets/playback/scrubber.h"
#include "ui/widgets/shell/shell.h"

#include <QBoxLayout>
#include <QEvent>
#include <QLabel>

namespace zab {
namespace {

QHBoxLayout* captionRow(QWidget* holder) {
    auto* row = new QHBoxLayout(holder);
    row->setContentsMargins({});
    row->setSpacing(8);
    return row;
}

}  // namespace

CaptionBar::CaptionBar(Shell& shell, const RunActions& run)
    : m_shell(shell),
      m_run(run),
      m_caption(new QLabel),
      m_row(new QWidget),
      m_buttons(new QWidget),
      m_position(new QWidget) {
    setObjectName(QStringLiteral("surface"));
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_caption->setObjectName(QStringLiteral("caption"));
    m_caption->setTextFormat(Qt::PlainText);
    m_caption->setWordWrap(true);
    m_caption->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_caption->installEventFilter(this);

    // Next keeps its place at a question: a lecturer who keeps clicking must not vote by accident.
    QHBoxLayout* buttons = captionRow(m_buttons);
    buttons->addWidget((new FrameButton(shell.actions.action("run.back")))->withWidth(5));
    buttons->addWidget((new FrameButton(shell.actions.action("run.play")))->withWidth(5));
    buttons->addWidget((new FrameButton(shell.actions.action("run.next")))->asPrimary()->withWidth(7));
    QHBoxLayout* position = captionRow(m_position);
    position->addWidget(m_speed = (new FrameButton)->withWidth(4.5));
    m_speed->setObjectName(QStringLiteral("speed"));
    m_speed->setMenu(&shell.actions.menu("speed"));
    position->addWidget(new Scrubber(shell), 1);
    position->addWidget(m_drawer = new FrameButton(shell.actions.action("drawer")));
    captionRow(m_row)->addWidget(m_buttons);
    m_row->layout()->addWidget(m_position);
    m_buttons->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Preferred);
    position->setAlignment(Qt::AlignVCenter);

    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(16, 6, 16, 8);
    column->setSpacing(2);
    column->addWidget(m_caption);
    column->addWidget(m_row);
    connect(&shell, &Shell::refreshed, this, &CaptionBar::refresh);
}

void CaptionBar::setOptions(QWidget* options) { m_row->layout()->addWidget(m_options = options); }

void CaptionBar::setOutcome(const QString& outcome) {
    if (std::exchange(m_outcome, outcome) != outcome) refresh();
}

QString CaptionBar::currentCaption() const {
    if (!m_outcome.isEmpty()) return m_outcome;
    const TraceFeed& feed = m_shell.bench.feed;
    if (!feed.progress().comparison)
        return stepCaptionOf(feed.trace(), feed.view()->now, feed.progress(),
                             m_run.engineSize().value_or(StepSize::Milestone));
    const QString clocks = ComparisonWords::clocks(feed);  // each branch has its own caption below its picture
    return clocks.isEmpty() ? ComparisonWords::mainDifference(feed) : clocks;
}

void CaptionBar::refresh() {
    const WindowLayout& layout = m_shell.mode.layout();
    for (QWidget* part : std::initializer_list<QWidget*>{m_buttons, m_speed, m_drawer})
        part->setVisible(layout.playButtons);
    if (m_options && !layout.options) m_options->hide();
    m_position->setVisible(!layout.options);
    if (m_options && layout.options) m_options->show();
    m_speed->setText(m_run.speedText());
    m_speed->setToolTip(tr("Speed and step size"));
    m_speed->setAccessibleDescription(m_speed->toolTip());

    const bool isResized = std::exchange(m_textPixels, layout.textPixels) != layout.textPixels;
    if (isResized) {
        setTextPixels(*m_row, m_textPixels);
        m_caption->setFixedHeight(m_textPixels * 16 / 5);
        m_row->setFixedHeight(m_textPixels * 16 / 5);
        findChild<Scrubber*>()->setFixedHeight(m_textPixels * 12 / 5);
    }
    const QString text = currentCaption();
    const bool isNew = std::exchange(m_text, text) != text;
    if (isNew || isResized) fitCaption();
    if (isNew) emit captionChanged(text);
}

// The largest text that fits. What does not fit at the frame's own size is cut, and is in the tooltip.
void CaptionBar::fitCaption() {
    constexpr qsizetype kLongestShown = 600;
    constexpr QChar kWordJoiner(0x2060);  // keeps a path with its slash
    QString shown = m_text.left(kLongestShown).replace(QLatin1String(" /"), QStringLiteral(" /") + kWordJoiner);
    shown.replace(QLatin1String("0x"), QStringLiteral("0\u200cx"));  // or the font draws 0×
    QFont font = m_shell.bench.appearance.theme().font(FontRole::Title);
    font.setPixelSize(std::max(1, m_textPixels * 8 / 5));
    const auto overflows = [&] {
        const QRect room(0, 0, std::max(200, m_caption->width()), 10000);
        return QFontMetrics(font).boundingRect(room, Qt::TextWordWrap, shown).height() > m_caption->maximumHeight();
    };
    while (font.pixelSize() > std::max(1, m_textPixels) && overflows()) font.setPixelSize(font.pixelSize() - 1);
    m_caption->setToolTip(overflows() ? m_text : QString());
    while (shown.size() > 10 && overflows()) shown = shown.left(shown.size() * 19 / 20 - 1) + QChar(0x2026);
    m_captionPixels = font.pixelSize();
    m_caption->setFont(font);
    m_caption->setText(shown);
}

bool CaptionBar::eventFilter(QObject*, QEvent* event) {
    // When Qt applies the style sheet again, it puts back the font that the label had the time before.
    const bool hasLostFont = event->type() == QEvent::FontChange && m_caption->font().pixelSize() != m_captionPixels;
    if (event->type() == QEvent::Resize || hasLostFont) fitCaption();
    return false;
}

}  // namespace zab

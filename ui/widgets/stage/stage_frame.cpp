// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/stage/stage_frame.h"

#include "engine/script/language/script.h"
#include "ui/bridge/trace_feed.h"
#include "ui/drawing/scene/quantities.h"
#include "ui/widgets/controls/elided_label.h"
#include "ui/widgets/controls/frame_button.h"
#include "ui/widgets/controls/room_font.h"
#include "ui/widgets/shell/actions.h"
#include "ui/widgets/stage/stage_view.h"
#include "ui/words/comparison/comparison_words.h"
#include "ui/words/narration/step_caption.h"
#include "ui/words/text/branch_words.h"
#include "ui/words/text/event_text.h"

#include <QAction>
#include <QToolButton>

namespace zab {
namespace {

constexpr int kFrameEdge = 3, kFrameIndent = 10;

int heightInFrame(const QString& text, const QFont& font, int frameWidth) {
    return QFontMetrics(font)
               .boundingRect(QRect(0, 0, std::max(200, frameWidth - 2 * (kFrameEdge + kFrameIndent + 1)), 10000),
                             Qt::TextWordWrap, withUnbrokenQuantities(text))
               .height() +
           4;
}

}  // namespace

StageFrame::StageFrame(const TraceFeed& feed, Actions& actions, bool isShown)
    : m_feed(feed),
      m_actions(actions),
      m_isShown(isShown),
      m_stage(new StageView),
      m_head(new QWidget),
      m_letter(new QLabel),
      m_name(new ElidedLabel),
      m_origin(new ElidedLabel),
      m_words(new QLabel),
      m_act(new QToolButton),
      m_only(new QToolButton) {
    m_head->setObjectName(QStringLiteral("twinHead"));
    m_name->setObjectName(QStringLiteral("twinName"));
    m_origin->setObjectName(QStringLiteral("soft"));
    m_words->setObjectName(QStringLiteral("twinWords"));
    m_words->setWordWrap(true);
    m_words->setIndent(0);
    m_letter->setAlignment(Qt::AlignCenter);
    for (QLabel* label : {m_name, m_origin, m_words}) label->setTextFormat(Qt::PlainText);
    for (QWidget* part : std::initializer_list<QWidget*>{m_head, m_origin, m_words})
        part->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    auto* row = new QHBoxLayout(m_head);
    row->setContentsMargins(6, 2, 2, 2);
    row->addWidget(m_letter, 0, Qt::AlignVCenter);
    row->addWidget(m_name);
    row->addWidget(m_origin, 1);
    for (QToolButton* button : {m_act, m_only}) {
        button->setProperty("plain", true);
        row->addWidget(button);
    }
    m_act->setEnabled(!isShown);
    column()->setContentsMargins(kFrameEdge, kFrameEdge, kFrameEdge, kFrameEdge);
    column()->setSpacing(0);
    column()->addWidget(m_head);
    column()->addWidget(m_stage, 1);
    column()->addWidget(m_words);
    connect(m_act, &QToolButton::clicked, &actions.action("compare.swap"), &QAction::trigger);
    connect(m_only, &QToolButton::clicked, this, [this] { onlyAction().trigger(); });
    for (const char* id : {"compare.swap", "compare.onlyA", "compare.onlyB"})
        connect(&actions.action(id), &QAction::changed, this, &StageFrame::refreshButtons);
}

QAction& StageFrame::onlyAction() const {
    return m_actions.action(comparisonSideOf(m_feed) == 0 ? "compare.onlyA" : "compare.onlyB");
}

QString StageFrame::heading() const {
    const bool hasOwnClock = m_feed.progress().comparison.value_or(SideBySide()).alignment != Alignment::Time;
    return hasOwnClock ? accessibleName() + QStringLiteral(" · ") + m_origin->text() : accessibleName();
}

QString StageFrame::sentence() const { return m_sentence; }

QFont StageFrame::wordsFont(const Theme& theme) const {
    QFont font = theme.font(FontRole::Title);
    font.setPixelSize(
        std::max(theme.font(FontRole::Body, 1.1).pixelSize(), window()->height() / (theme.projector() ? 37 : 54)));
    return font;
}

int StageFrame::heightForWords(const Theme& theme, int width) const {
    const QFont font = wordsFont(theme);
    int height = heightInFrame(QStringLiteral("x\nx"), font, width);
    if (const BranchInfo& branch = m_feed.progress().branch; branch.tells)
        for (const Statement& statement : branch.script->statements)
            if (const Say* text = textOf(statement))
                height = std::max(
                    height, heightInFrame(QCoreApplication::translate("Lesson", text->text.c_str()), font, width));
    return std::min(height, heightInFrame(QStringLiteral("x\nx\nx\nx"), font, width));
}

bool StageFrame::isWide() const { return width() > 44 * m_name->fontInfo().pixelSize(); }

void StageFrame::refreshButtons() {
    const QString letter = ComparisonWords::letter(comparisonSideOf(m_feed));
    m_act->setText(m_isShown ? tr("Active") : tr("Activate (X)"));
    m_act->setToolTip(m_actions.action("compare.swap").toolTip());
    m_only->setText(isWide() ? tr("Only %1 (Shift+%1)").arg(letter) : onlyAction().text());
    m_only->setToolTip(onlyAction().toolTip());
}

void StageFrame::refresh(const Theme& theme, int wordsHeight, bool asked) {
    const Progress& progress = m_feed.progress();
    const std::size_t side = comparisonSideOf(m_feed);
    const QString letter = ComparisonWords::letter(side);
    refreshButtons();
    m_head->setVisible(progress.comparison.has_value());
    m_words->setVisible(progress.comparison.has_value());
    setStyleProperty(*this, "twin", progress.comparison && m_isShown ? letter : QString());
    if (const QString name =
            progress.comparison ? ComparisonWords::of(side, publicBranchName(progress.branch)) : QString();
        name != accessibleName())
        setAccessibleName(name);
    if (!progress.comparison) return;
    setRoomFont(*m_head, theme, *window());
    setStyleProperty(*m_letter, "twin", letter);
    m_letter->setText(letter);
    m_letter->setFixedSize(QSize(3, 3) * m_name->fontInfo().pixelSize() / 2);
    m_name->setText(publicBranchName(progress.branch));
    if (progress.comparison->alignment != Alignment::Time)
        m_origin->setText(timeText(m_feed.view()->now, m_feed.trace()));
    else m_origin->setText(isWide() ? branchOrigin(progress.branch) : QString());
    showWords(theme, wordsHeight);
    if (asked && !progress.asks) m_sentence.clear();
    m_words->setText(withUnbrokenQuantities(m_sentence));
}

void StageFrame::showWords(const Theme& theme, int height) {
    if (!m_stage->isBehind())
        m_sentence = headlineOf(narrationOf(m_feed.trace()), m_feed.trace(), *m_feed.view(), m_feed.progress());
    QFont font = wordsFont(theme);
    const auto overflows = [&] { return heightInFrame(m_sentence, font, width()) > height; };
    while (font.pixelSize() > m_name->fontInfo().pixelSize() && overflows()) font.setPixelSize(font.pixelSize() - 1);
    setStyleProperty(*m_words, "asks", m_feed.progress().asks ? QStringLiteral("true") : QString());
    m_words->setAlignment(Qt::AlignLeft | (overflows() ? Qt::AlignTop : Qt::AlignVCenter));
    m_words->setFixedHeight(height);
    m_words->setFont(font);
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/results/topic_buttons.h"

#include "ui/widgets/controls/room_font.h"
#include "ui/widgets/playback/caption_bar.h"
#include "ui/widgets/results/result_chooser.h"
#include "ui/widgets/shell/shell.h"
#include "ui/words/narration/topic_words.h"

#include <QMenu>

#include <algorithm>

namespace zab {

TopicButtons::TopicButtons(Shell& shell, ResultChooser& chooser, const CaptionBar& bar)
    : m_shell(shell), m_chooser(chooser), m_bar(bar), m_menu(new QMenu(this)), m_folded(new FrameButton) {
    m_folded->setParent(this);
    m_folded->setObjectName(QStringLiteral("topics"));
    m_folded->withLook(FrameButton::Look::Choice)->setMenu(m_menu);
    m_ownAnswer = addButton(QStringLiteral("own"));
    connect(m_ownAnswer, &QAction::triggered, &chooser, &ResultChooser::showOwnAnswer);
    for (const ResultTopic topic : kResultTopics)
        connect(addButton(QString::fromUtf8(nameOf(topic))), &QAction::triggered, this,
                [&chooser, topic] { chooser.toggleTopic(topic); });
    m_edit = addButton(QStringLiteral("edit"));
    m_edit->setCheckable(false);
    connect(m_edit, &QAction::triggered, &shell.actions.action("result.edit"), &QAction::trigger);
    connect(&shell, &Shell::refreshed, this, &TopicButtons::refresh);
}

QAction* TopicButtons::addButton(const QString& name) {
    QAction* action = m_menu->addAction(QString());
    action->setObjectName(QLatin1String("topic.") + name);
    action->setCheckable(true);
    m_buttons.emplace_back(new FrameButton(*action))->setParent(this);
    return action;
}

void TopicButtons::refresh() {
    const ShownResult* result = m_shell.picture.isBehind() ? nullptr : m_chooser.result();
    if (!result && isAncestorOf(QApplication::focusWidget())) m_shell.frame.focusView();
    setVisible(result != nullptr);
    const ResultChoice choice = result ? result->choice : ResultChoice();
    const bool hasSeveral = result && result->topics().size() > 1;
    for (std::size_t i = 0; i < kResultTopics.size(); ++i) {
        const ResultTopic topic = kResultTopics.at(i);
        const std::vector<ChangeLine> lines = hasSeveral ? result->linesOf(topic) : std::vector<ChangeLine>();
        QAction& action = *m_buttons[i + 1]->defaultAction();
        action.setText(topicButtonText(topic));
        action.setToolTip(topicAnswer(lines, m_shell.progress().myIds));
        action.setVisible(!lines.empty());
        action.setChecked(choice.topic == nameOf(topic) && !choice.hasOwnAnswer());
    }
    m_ownAnswer->setText(tr("Your answer"));
    m_ownAnswer->setVisible(m_chooser.stored().hasOwnAnswer());
    m_ownAnswer->setChecked(choice.hasOwnAnswer());
    m_edit->setText(choice.title.empty() ? tr("Edit") : tr("Edited"));
    m_edit->setToolTip(m_shell.actions.action("result.edit").toolTip());
    m_folded->setText(tr("Topics"));
    for (const QAction* action : m_menu->actions())
        if (action->isChecked()) m_folded->setText(action->text());
    if (result) arrange();
}

void TopicButtons::arrange() {
    constexpr double kLargestShare = 0.5;
    setTextPixels(*this, m_shell.mode.layout().controlTextPixels);
    std::vector<FrameButton*> offered = m_buttons;
    std::erase_if(offered, [](const FrameButton* button) { return !button->defaultAction()->isVisible(); });
    const QSize size = placeInRows(offered);
    const bool needsAllRoom = m_shell.mode.layout().isSmall || m_shell.mode.layout().fullScreen;
    const bool folds =
        offered.size() > 1 && (needsAllRoom || size.width() > kLargestShare * m_shell.mode.state().size.width());
    setFixedSize(folds ? placeInRows({m_folded}) : size);
    m_folded->setVisible(folds);
    for (FrameButton* button : m_buttons) button->setVisible(!folds && button->defaultAction()->isVisible());
}

QSize TopicButtons::placeInRows(const std::vector<FrameButton*>& buttons) {
    constexpr int kGap = 4;
    const int height = 2 * m_shell.mode.layout().controlTextPixels;
    const int rows = std::max(1, (m_bar.captionHeight() + kGap) / (height + kGap));
    const int inEachRow = (static_cast<int>(buttons.size()) + rows - 1) / rows;
    QRect all;
    int placed = 0, left = 0;
    for (FrameButton* button : buttons) {
        if (placed % inEachRow == 0) left = 0;
        button->ensurePolished();
        button->setGeometry(left, placed / inEachRow * (height + kGap), button->minimumSizeHint().width() + kGap,
                            height);
        all |= button->geometry();
        left += button->width() + kGap;
        ++placed;
    }
    return all.size();
}

}  // namespace zab

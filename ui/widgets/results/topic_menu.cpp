// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/results/topic_menu.h"

#include "ui/widgets/controls/room_font.h"
#include "ui/widgets/results/result_chooser.h"
#include "ui/widgets/shell/shell.h"
#include "ui/words/narration/topic_words.h"

#include <QMenu>

namespace zab {

TopicMenu::TopicMenu(Shell& shell, ResultChooser& chooser) : m_shell(shell), m_chooser(chooser) {
    setObjectName(QStringLiteral("topics"));
    withLook(Look::Choice)->setMenu(new QMenu(this));
    m_ownAnswer = addEntry(QStringLiteral("own"));
    connect(m_ownAnswer, &QAction::triggered, &chooser, &ResultChooser::showOwnAnswer);
    for (const ResultTopic topic : kResultTopics)
        connect(m_topics.emplace_back(addEntry(QString::fromUtf8(nameOf(topic)))), &QAction::triggered, this,
                [&chooser, topic] { chooser.toggleTopic(topic); });
    m_edit = addEntry(QStringLiteral("edit"));
    m_edit->setCheckable(false);
    connect(m_edit, &QAction::triggered, &shell.actions.action("result.edit"), &QAction::trigger);
    connect(&shell, &Shell::refreshed, this, &TopicMenu::refresh);
}

QAction* TopicMenu::addEntry(const QString& name) {
    QAction* action = menu()->addAction(QString());
    action->setObjectName(QLatin1String("topic.") + name);
    action->setCheckable(true);
    return action;
}

void TopicMenu::refresh() {
    const ShownResult* result = m_shell.picture.isBehind() ? nullptr : m_chooser.result();
    if (!result && hasFocus()) m_shell.frame.focusView();
    setVisible(result != nullptr);
    const ResultChoice choice = result ? result->choice : ResultChoice();
    const bool hasSeveral = result && result->topics().size() > 1;
    for (std::size_t i = 0; i < kResultTopics.size(); ++i) {
        const ResultTopic topic = kResultTopics.at(i);
        const std::vector<ChangeLine> lines = hasSeveral ? result->linesOf(topic) : std::vector<ChangeLine>();
        QAction& action = *m_topics[i];
        action.setText(topicTitle(topic));
        action.setToolTip(topicAnswer(lines, m_shell.progress().myIds));
        action.setVisible(!lines.empty());
        action.setChecked(choice.topic == nameOf(topic) && !choice.hasOwnAnswer());
    }
    m_ownAnswer->setText(tr("Your answer"));
    m_ownAnswer->setVisible(m_chooser.stored().hasOwnAnswer());
    m_ownAnswer->setChecked(choice.hasOwnAnswer());
    m_edit->setText(choice.title.empty() ? tr("Edit") : tr("Edited"));
    m_edit->setToolTip(m_shell.actions.action("result.edit").toolTip());
    const QList<QAction*> entries = menu()->actions();
    const auto chosen = std::ranges::find_if(entries, &QAction::isChecked);
    setText(chosen == entries.end() ? tr("Topics") : (*chosen)->text());
    if (!result) return;
    setTextPixels(*this, m_shell.mode.layout().controlTextPixels);
    ensurePolished();
    setFixedSize(minimumSizeHint().width() + 4, 2 * m_shell.mode.layout().controlTextPixels);
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/controls/message_bar.h"

#include <QEvent>
#include <QHBoxLayout>

namespace zab {

MessageBar::MessageBar(QWidget* parent) : Card(parent), m_text(new QLabel), m_close(new QToolButton) {
    auto* row = new QHBoxLayout;
    m_text->setObjectName(QStringLiteral("problem"));
    m_text->setTextFormat(Qt::PlainText);
    m_text->setWordWrap(true);
    m_text->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_text->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);   // a long path makes no window wider
    m_close->setProperty("plain", true);
    row->addWidget(m_text, 1);
    row->addWidget(m_close, 0, Qt::AlignTop);
    column()->addLayout(row);
    connect(m_close, &QToolButton::clicked, this, &MessageBar::clear);
    retranslate();
    hide();
}

void MessageBar::say(const QString& sentence) {
    const QString said = text();
    if (!said.split(QLatin1Char('\n')).contains(sentence)) m_text->setText(said.isEmpty() ? sentence : said + QLatin1Char('\n') + sentence);
    m_text->setToolTip(text());
    show();
}

void MessageBar::clear() {
    m_text->clear();
    hide();
}

void MessageBar::retranslate() { m_close->setText(tr("Close")); }

void MessageBar::changeEvent(QEvent* event) {
    if (event->type() == QEvent::LanguageChange) retranslate();
    Card::changeEvent(event);
}

}  // namespace zab

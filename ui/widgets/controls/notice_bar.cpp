// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/controls/notice_bar.h"

#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/controls/room_font.h"

#include <QLabel>
#include <QProgressBar>
#include <QToolButton>

namespace zab {

NoticeBar::NoticeBar(const Appearance& appearance, const QString& name) : m_appearance(appearance), m_text(new QLabel), m_progress(new QProgressBar) {
    m_text->setObjectName(name);
    m_text->setTextFormat(Qt::PlainText);
    m_text->setWordWrap(true);
    m_text->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_progress->setTextVisible(false);
    m_progress->setFixedSize(140, 8);
    auto* row = new QHBoxLayout;
    row->addWidget(m_text, 1);
    row->addWidget(m_progress);
    for (std::size_t i = 0; i < m_buttons.size(); ++i) {
        row->addWidget(m_buttons.at(i) = new QToolButton);
        m_buttons.at(i)->setObjectName(name + QString::number(i + 1));
        m_buttons.at(i)->setProperty("plain", true);
        connect(m_buttons.at(i), &QToolButton::clicked, this, [this, i] { std::function(m_offers.at(i).deed)(); });  // a copy: it may change the offers
    }
    column()->setContentsMargins(10, 4, 6, 4);
    column()->addLayout(row);
    connect(&appearance, &Appearance::themeChanged, this, [this] { setRoomFont(*this, m_appearance.theme(), *window()); });
    hide();
}

void NoticeBar::say(const QString& sentence, std::vector<Offer> offers) {
    m_offers = std::move(offers);
    m_text->setText(sentence);
    m_progress->setAccessibleName(sentence);
    m_progress->hide();
    for (std::size_t i = 0; i < m_buttons.size(); ++i) {
        if (i < m_offers.size()) m_buttons.at(i)->setText(m_offers[i].words);
        m_buttons.at(i)->setVisible(i < m_offers.size());
    }
    setRoomFont(*this, m_appearance.theme(), *window());
    show();
}

void NoticeBar::setPercent(int percent) {
    m_progress->setRange(0, percent < 0 ? 0 : 100);
    m_progress->setValue(percent);
    m_progress->show();
}

void NoticeBar::takeFocus() { m_buttons.front()->setFocus(Qt::TabFocusReason); }

QString NoticeBar::text() const { return isHidden() ? QString() : m_text->text(); }

}  // namespace zab

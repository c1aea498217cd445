// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/shell/message_overlay.h"

#include "ui/widgets/controls/frame_button.h"
#include "ui/widgets/controls/room_font.h"

#include <QEvent>
#include <QFrame>
#include <QHBoxLayout>
#include <QLabel>
#include <QProgressBar>
#include <QTimer>

#include <QStyle>
#include <algorithm>
#include <array>

namespace zab {

constexpr QMargins kMessageMargins(8, 8, 8, 8);

class MessageOverlay::Box : public QFrame {
public:
    Box(Messages& messages, const std::string& owner, QWidget& parent)
        : QFrame(&parent), m_text(new QLabel), m_progress(new QProgressBar), m_close(FrameButton::closer()) {
        setObjectName(QStringLiteral("message"));
        setProperty("keyboardPart", true);
        setAttribute(Qt::WA_NoMousePropagation);
        m_text->setWordWrap(true);
        m_text->setTextFormat(Qt::PlainText);
        m_text->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
        m_progress->setTextVisible(false);
        m_progress->setFixedWidth(100);
        m_parts->setContentsMargins(14, 5, 5, 5);
        m_parts->addWidget(m_text, 1);
        auto* row = new QHBoxLayout;
        m_parts->addLayout(row);
        row->setAlignment(Qt::AlignRight);
        row->addWidget(m_progress);
        for (std::size_t i = 0; i < m_offers.size(); ++i) {
            row->addWidget(m_offers.at(i) = new FrameButton);
            connect(m_offers.at(i), &QToolButton::clicked, &messages,
                    [&messages, owner, i] { messages.takeOffer(owner, i); });
        }
        row->addWidget(m_close);
        connect(m_close, &QToolButton::clicked, &messages, [&messages, owner] { messages.close(owner); });
    }

    void display(const UserMessage& message) {
        constexpr qsizetype kLongestShown = 900;
        const bool isNew = m_text->text() != message.text.left(kLongestShown);
        m_text->setText(message.text.left(kLongestShown));
        setStyleProperty(*this, "problem", message.level >= UserMessage::Level::Problem);
        m_progress->setVisible(message.percent.has_value());
        m_progress->setRange(0, message.percent.value_or(0) < 0 ? 0 : 100);
        m_progress->setValue(message.percent.value_or(0));
        m_progress->setAccessibleName(message.text);
        m_close->setVisible(message.isClosable && !message.percent);
        for (std::size_t i = 0; i < m_offers.size(); ++i) {
            if (i < message.offers.size()) m_offers.at(i)->setText(message.offers[i].label);
            m_offers.at(i)->setVisible(i < message.offers.size());
        }
        if (isNew && message.takesFocus)  // later, because the window may not be shown yet
            QTimer::singleShot(0, this, [this] { m_offers.front()->setFocus(Qt::TabFocusReason); });
    }

    QSize sizeWithin(const QSize& most) {
        constexpr int kLeastLettersBeside = 18;
        ensurePolished();
        layout()->invalidate();
        const int beside = most.width() - m_parts->itemAt(1)->minimumSize().width();
        const bool isStacked =
            m_offers.front()->isVisibleTo(this) && beside < kLeastLettersBeside * m_text->fontInfo().pixelSize();
        m_parts->setDirection(isStacked ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
        const int text = m_text->fontMetrics().size(0, m_text->text()).width() + 3 * m_text->fontInfo().pixelSize();
        const int width = std::min(most.width(), layout()->minimumSize().width() + text);
        return {width, std::min(most.height(), std::max(heightForWidth(width), minimumSizeHint().height()))};
    }

private:
    QHBoxLayout* m_parts = new QHBoxLayout(this);
    QLabel* m_text;
    QProgressBar* m_progress;
    std::array<FrameButton*, 3> m_offers{};
    FrameButton* m_close;
};

MessageOverlay::MessageOverlay(Messages& messages, QWidget& parent)
    : QObject(&parent), m_messages(messages), m_parent(parent) {
    connect(&messages, &Messages::changed, this, &MessageOverlay::showMessages);
}

void MessageOverlay::setAnchor(QWidget& anchor, const WindowLayout& layout) {
    if (m_anchor) m_anchor->removeEventFilter(this);
    if (m_anchor && m_anchor != &anchor) m_anchor->setContentsMargins({});
    m_anchor = &anchor;
    anchor.installEventFilter(this);
    m_textPixels = layout.textPixels;
    m_isOverPanel = !layout.hasPicture && !layout.home;
    m_hasRow = layout.hasMessageRow;
    m_rowHeight = layout.messageRowPixels;
    showMessages();
}

void MessageOverlay::showMessages() {
    std::erase_if(m_boxes, [this](const auto& box) {
        if (m_messages.find(box.first)) return false;
        box.second->hide();
        box.second->deleteLater();  // one of its buttons may be in the middle of a click
        return true;
    });
    for (const UserMessage& message : m_messages.all()) {
        Box*& box = m_boxes[message.owner];
        if (!box && m_boxes.size() == 1) {
            m_inset = 0;
            m_takesRoom = false;
            // Later, because the view may not have seen the same batch yet.
            QTimer::singleShot(0, this, &MessageOverlay::chooseCorner);
        }
        if (!box) QTimer::singleShot(0, this, &MessageOverlay::uncoverPicture);
        if (!box) box = new Box(m_messages, message.owner, m_parent);
        setTextPixels(*box, message.isLarge ? m_textPixels * 4 / 3 : m_textPixels);
        box->display(message);
    }
    placeBoxes();
}

// The corner is kept while any message is shown, so that its buttons do not move away from the pointer.
void MessageOverlay::chooseCorner() {
    if (!m_anchor || !m_coverage || m_messages.all().empty() || m_takesRoom || m_hasRow) return;
    QSize box(0, -kMessageMargins.top());
    for (const auto& [owner, one] : m_boxes)
        box = {std::max(box.width(), one->width()), box.height() + one->height() + kMessageMargins.top()};
    const QRect area = QRect(m_anchor->mapToGlobal(QPoint()), m_anchor->size()) - kMessageMargins;
    for (int inset = 0; inset <= area.height() / 4; inset += std::max(1, box.height() / 2))
        for (const Qt::AlignmentFlag edge : {Qt::AlignBottom, Qt::AlignTop})
            for (const Qt::AlignmentFlag side : {Qt::AlignHCenter, Qt::AlignRight, Qt::AlignLeft}) {
                const QRect room = area - QMargins(0, inset, 0, inset);
                if (m_coverage(QStyle::alignedRect(Qt::LeftToRight, edge | side, box, room))) continue;
                m_corner = edge | side;
                m_inset = inset;
                return placeBoxes();
            }
    m_takesRoom = true;
    placeBoxes();
}

void MessageOverlay::uncoverPicture() {
    const auto coversSomething = [this](const auto& box) {
        return m_coverage({box.second->mapToGlobal(QPoint()), box.second->size()});
    };
    if (m_coverage && std::ranges::any_of(m_boxes, coversSomething)) chooseCorner();
}

bool MessageOverlay::isHidden(const UserMessage& message) const {
    return message.level == UserMessage::Level::Hint && !message.hidesHints &&
           std::ranges::any_of(m_messages.all(), &UserMessage::hidesHints);
}

// Messages that need more than the row take it from the view, which they never cover.
void MessageOverlay::placeBoxesInRow() {
    constexpr int kGap = 4;
    const QRect area = QRect(m_anchor->mapTo(&m_parent, QPoint()), m_anchor->size()) - QMargins(8, 0, 8, kGap);
    QRect room = area - QMargins(0, area.height() / 3, 0, 0);
    for (auto message = m_messages.all().rbegin(); message != m_messages.all().rend(); ++message) {
        Box& box = *m_boxes.at(message->owner);
        const QSize size = box.sizeWithin(area.size());
        const bool isShown = !isHidden(*message) && (size.height() <= room.height() || room.bottom() == area.bottom());
        box.setGeometry(QStyle::alignedRect(Qt::LeftToRight, Qt::AlignBottom | Qt::AlignHCenter, size, room));
        box.setVisible(isShown);
        box.raise();
        if (isShown) room -= QMargins(0, 0, 0, size.height() + kGap);
    }
    m_anchor->setContentsMargins(0, 0, 0, std::max(m_rowHeight, area.bottom() - room.bottom()));
}

// From the edge inward, the most severe first: whatever finds no room is the least important.
void MessageOverlay::placeBoxes() {
    if (!m_anchor) return;
    if (m_hasRow) return placeBoxesInRow();
    const QRect area = QRect(m_anchor->mapTo(&m_parent, QPoint()), m_anchor->size()) - kMessageMargins;
    const bool allTakeRoom = m_takesRoom || m_isOverPanel;
    const bool isRoomTaken = allTakeRoom || std::ranges::any_of(m_messages.all(), &UserMessage::takesRoom);
    const int inset = isRoomTaken ? 0 : std::min(m_inset, area.height() / 4);
    QRect room = area - (m_corner & Qt::AlignTop ? QMargins(0, inset, 0, 0) : QMargins(0, 0, 0, inset));
    int taken = 0;
    for (auto message = m_messages.all().rbegin(); message != m_messages.all().rend(); ++message) {
        Box& box = *m_boxes.at(message->owner);
        if (isHidden(*message)) {
            box.hide();
            continue;
        }
        const QSize size = box.sizeWithin(area.size());
        const bool takesRoom = allTakeRoom || message->takesRoom;
        const Qt::Alignment corner = takesRoom ? Qt::AlignTop | Qt::AlignHCenter : m_corner;
        box.setGeometry(QStyle::alignedRect(Qt::LeftToRight, corner, size, room));
        box.setVisible(size.height() <= room.height());
        box.raise();
        const int used = size.height() + kMessageMargins.top();
        room -= corner & Qt::AlignTop ? QMargins(0, used, 0, 0) : QMargins(0, 0, 0, used);
        if (takesRoom) taken = room.top() - area.top();
    }
    m_anchor->setContentsMargins(0, taken, 0, 0);
}

bool MessageOverlay::eventFilter(QObject*, QEvent* event) {
    if (event->type() == QEvent::Resize || event->type() == QEvent::Show)
        QTimer::singleShot(0, this, &MessageOverlay::placeBoxes);  // after the layout has placed the anchor
    return false;
}

}  // namespace zab

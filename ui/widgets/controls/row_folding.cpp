// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/controls/row_folding.h"

#include <QBoxLayout>
#include <QEvent>
#include <QLabel>
#include <QScrollArea>
#include <QVariant>
#include <QWidget>

#include <algorithm>

namespace zab {
namespace {

class RowFolder : public QObject {
public:
    RowFolder(QWidget& part, QWidget& row, QBoxLayout& column)
        : QObject(&part),
          m_part(part),
          m_row(row),
          m_column(column),
          m_home(*static_cast<QBoxLayout*>(part.parentWidget()->layout())),
          m_place(m_home.indexOf(&part)) {
        row.installEventFilter(this);
        part.installEventFilter(this);
    }

protected:
    bool eventFilter(QObject*, QEvent* event) override {
        // The next turn is soon enough, and no widget may move while Qt is arranging it.
        const bool mayMatter = event->type() == QEvent::Resize || event->type() == QEvent::LayoutRequest;
        if (mayMatter && !m_part.isHidden()) QMetaObject::invokeMethod(this, &RowFolder::arrange, Qt::QueuedConnection);
        return false;
    }

private:
    void arrange() {
        if (!m_part.isVisible()) return;
        // The row's minimum is out of date until the layouts inside it have run, the innermost first.
        const QList<QLayout*> inner = m_part.findChildren<QLayout*>();
        std::for_each(inner.rbegin(), inner.rend(), [](QLayout* layout) { layout->activate(); });
        m_home.activate();
        const bool isFolded = m_home.indexOf(&m_part) < 0;
        if (isFolded && m_part.styleSheet() != m_row.styleSheet()) m_part.setStyleSheet(m_row.styleSheet());
        const int outside = isFolded ? m_home.spacing() + m_part.minimumSizeHint().width() : 0;
        const bool isCrowded = m_row.minimumSizeHint().width() + outside > m_row.width();
        if (isCrowded == isFolded) return;
        if (isCrowded) m_column.addWidget(&m_part, 0, Qt::AlignRight);
        else m_home.insertWidget(m_place, &m_part);
        m_part.setStyleSheet(isCrowded ? m_row.styleSheet() : QString());
        m_part.show();
    }

    QWidget &m_part, &m_row;
    QBoxLayout &m_column, &m_home;
    int m_place;
};

}  // namespace

void foldWhenCrowded(QWidget& part, QWidget& row, QBoxLayout& column) { new RowFolder(part, row, column); }

void stackWideRows(QWidget& content, int width) {
    static constexpr const char* kIsStacked = "isStacked";
    constexpr int kMostParts = 6;  // A column of more would fill the screen.
    // A row's minimum depends on those inside it, so the innermost come first.
    const QList<QBoxLayout*> rows = content.findChildren<QBoxLayout*>();
    std::for_each(rows.rbegin(), rows.rend(), [width](QBoxLayout* row) {
        if (row->direction() != QBoxLayout::LeftToRight && !row->property(kIsStacked).toBool()) return;
        row->setDirection(QBoxLayout::LeftToRight);
        row->setProperty(kIsStacked, row->minimumSize().width() > width && row->count() <= kMostParts);
        if (row->property(kIsStacked).toBool()) row->setDirection(QBoxLayout::TopToBottom);
    });
}

QLabel* wrappingLabel(const char* name, Qt::TextFormat format) {
    auto* label = new QLabel;
    label->setObjectName(QLatin1String(name));
    label->setTextFormat(format);
    label->setWordWrap(true);
    label->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    return label;
}

QScrollArea* scrollingArea(QWidget* content) {
    auto* area = new QScrollArea;
    area->setFrameShape(QFrame::NoFrame);
    area->setFocusPolicy(Qt::NoFocus);
    area->setWidgetResizable(true);
    area->setWidget(content);
    return area;
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/shell/dialog_pages.h"

#include "ui/widgets/controls/elided_label.h"
#include "ui/widgets/controls/frame_button.h"
#include "ui/widgets/controls/row_folding.h"
#include "ui/widgets/shell/window_mode.h"

#include <QApplication>
#include <QComboBox>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QMessageBox>
#include <QPushButton>
#include <QScrollArea>
#include <QTextBoundaryFinder>
#include <QWindow>

#include <map>

namespace zab {
namespace {

constexpr const char *kPageName = "dialogPage", *kOwnSize = "sizeBeforePage";

bool isDialog(const QWidget& widget) {
    const Qt::WindowType type = widget.windowType();
    return widget.parent() && (type == Qt::Dialog || type == Qt::Window || type == Qt::Tool);
}

/// A button cannot wrap its text, so the text gets a line break near its middle.
void breakText(QAbstractButton& button) {
    QString text = button.text();
    QTextBoundaryFinder breaks(QTextBoundaryFinder::Line, text);
    breaks.setPosition(text.size() / 2);
    button.setText(text.insert(breaks.toNextBoundary(), u'\n').trimmed());
}

void makeNarrow(QWidget& part, int width) {
    constexpr int kLettersOfList = 8;
    auto* label = qobject_cast<QLabel*>(&part);
    if (label || part.minimumWidth() > width) part.setMinimumWidth(0);
    if (label && label->sizeHint().width() > width / 3) label->setWordWrap(true);
    if (auto* button = qobject_cast<QAbstractButton*>(&part); button && button->sizeHint().width() > width)
        breakText(*button);
    if (auto* list = qobject_cast<QComboBox*>(&part)) {
        list->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
        list->setMinimumContentsLength(kLettersOfList);
    }
    if (auto* form = qobject_cast<QFormLayout*>(part.layout())) form->setRowWrapPolicy(QFormLayout::WrapAllRows);
    if (auto* buttons = qobject_cast<QDialogButtonBox*>(&part); buttons && buttons->sizeHint().width() > width)
        buttons->setOrientation(Qt::Vertical);
}

/// Puts all cells into one column, in the order of reading.
void stackCells(QGridLayout& grid) {
    std::map<std::pair<int, int>, QLayoutItem*> cells;
    while (grid.count() > 0) {
        int row = 0, column = 0, span = 0;
        grid.getItemPosition(0, &row, &column, &span, &span);
        cells[{row, column}] = grid.takeAt(0);
        grid.setColumnStretch(column, 0);
    }
    for (int row = 0; const auto& [place, cell] : cells) {
        grid.setRowStretch(row, 0);
        if (QLayout* inner = cell->layout()) grid.addLayout(inner, row++, 0);
        else grid.addItem(cell, row++, 0);
    }
    if (!grid.expandingDirections().testFlag(Qt::Vertical)) grid.setRowStretch(grid.count(), 1);
}

QScrollArea* turnIntoPage(QWidget& dialog) {
    QWidget* focus = dialog.focusWidget();
    auto* content = new QWidget;
    content->setLayout(dialog.layout());
    content->layout()->setSizeConstraint(QLayout::SetDefaultConstraint);
    // If no part has a use for more height, the parts stay together at the top.
    if (!content->layout()->expandingDirections().testFlag(Qt::Vertical)) content->layout()->setAlignment(Qt::AlignTop);
    QScrollArea* page = scrollingArea(content);
    page->setObjectName(QLatin1String(kPageName));
    auto* title = new ElidedLabel;
    title->setObjectName(QStringLiteral("title"));
    title->setText(dialog.windowTitle().remove(QLatin1String("[*]")));
    title->setContentsMargins(10, 0, 0, 0);
    FrameButton* close = FrameButton::closer();
    close->setFocusPolicy(Qt::NoFocus);  // Otherwise, it would take the focus from the dialog's first field.
    QObject::connect(close, &QToolButton::clicked, &dialog, &QWidget::close);
    auto* grid = new QGridLayout(&dialog);
    grid->setContentsMargins({});
    grid->setSpacing(0);
    grid->addWidget(title, 0, 0);
    grid->addWidget(close, 0, 1);
    grid->addWidget(page, 1, 0, 1, 2);
    page->show();
    if (focus) focus->setFocus();
    return page;
}

void setTitleRowVisible(QWidget& dialog, bool isVisible) {
    for (const int column : {0, 1})
        static_cast<QGridLayout*>(dialog.layout())->itemAtPosition(0, column)->widget()->setVisible(isVisible);
    for (const QDialogButtonBox* buttons : dialog.findChildren<QDialogButtonBox*>())
        if (QPushButton* close = buttons->button(QDialogButtonBox::Close)) close->setVisible(!isVisible);
}

/// A page becomes a window of its earlier size again. Rows that were stacked stay so.
void leaveScreen(QWidget& dialog) {
    const QSize size = dialog.property(kOwnSize).toSize();
    if (!size.isValid()) return;
    dialog.setProperty(kOwnSize, {});
    setTitleRowVisible(dialog, false);
    dialog.windowHandle()->setFlag(Qt::FramelessWindowHint, false);
    dialog.setMinimumSize(0, 0);
    dialog.setMaximumSize(QWIDGETSIZE_MAX, QWIDGETSIZE_MAX);
    dialog.resize(size);
}

}  // namespace

DialogPages::DialogPages(QWidget& window, const WindowMode& mode, QObject* parent)
    : QObject(parent), m_window(window), m_mode(mode) {
    qApp->installEventFilter(this);
    connect(&mode, &WindowMode::changed, this, [this, size = QSize()]() mutable {
        if (std::exchange(size, m_mode.state().size) == m_mode.state().size) return;
        for (QWidget* dialog : openDialogsOf(m_window)) fit(*dialog);
    });
}

bool DialogPages::eventFilter(QObject* watched, QEvent* event) {
    auto* widget = event->type() == QEvent::Show ? qobject_cast<QWidget*>(watched) : nullptr;
    if (widget && widget->isWindow() && openDialogsOf(m_window).contains(widget)) fit(*widget);
    return false;
}

void DialogPages::fit(QWidget& dialog) const {
    if (m_mode.layout().isSmall) fillScreen(dialog);
    else leaveScreen(dialog);
}

// A message box keeps to the screen on its own, and the system draws some dialogs, which have no layout.
void DialogPages::fillScreen(QWidget& dialog) const {
    if (qobject_cast<QMessageBox*>(&dialog) || !dialog.layout() || !dialog.windowHandle()) return;
    auto* page = dialog.findChild<QScrollArea*>(QLatin1String(kPageName), Qt::FindDirectChildrenOnly);
    if (!dialog.property(kOwnSize).isValid()) dialog.setProperty(kOwnSize, dialog.size());
    if (!page) page = turnIntoPage(dialog);
    setTitleRowVisible(dialog, true);
    constexpr int kMargins = 40;
    const int width = m_window.width() - kMargins;
    for (QWidget* part : page->findChildren<QWidget*>()) makeNarrow(*part, width);
    for (QGridLayout* grid : page->findChildren<QGridLayout*>())
        if (grid->minimumSize().width() > width) stackCells(*grid);
    stackWideRows(*page->widget(), width);
    dialog.windowHandle()->setFlag(Qt::FramelessWindowHint);
    dialog.setFixedSize(m_window.size());
    dialog.setGeometry(m_window.geometry());
}

QList<QWidget*> openDialogsOf(const QWidget& window) {
    QList<QWidget*> dialogs = window.findChildren<QWidget*>();
    dialogs.removeIf([](const QWidget* widget) { return !isDialog(*widget) || !widget->isVisible(); });
    return dialogs;
}

}  // namespace zab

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

constexpr const char* kPageName = "dialogPage";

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
    if (auto* buttons = qobject_cast<QDialogButtonBox*>(&part)) {
        if (QPushButton* close = buttons->button(QDialogButtonBox::Close)) close->hide();  // The title row has one.
        if (buttons->sizeHint().width() > width) buttons->setOrientation(Qt::Vertical);
    }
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
    for (QWidget* part : std::initializer_list<QWidget*>{title, close, page}) part->show();
    if (focus) focus->setFocus();
    return page;
}

}  // namespace

DialogPages::DialogPages(QWidget& window, const WindowMode& mode, QObject* parent)
    : QObject(parent), m_window(window), m_mode(mode) {
    qApp->installEventFilter(this);
}

bool DialogPages::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() != QEvent::Show && event->type() != QEvent::Resize) return false;
    auto* widget = qobject_cast<QWidget*>(watched);
    if (!widget || !widget->isWindow()) return false;
    const QList<QWidget*> dialogs = m_mode.layout().isSmall ? openDialogsOf(m_window) : QList<QWidget*>();
    for (QWidget* dialog : dialogs)
        if (widget == &m_window || (widget == dialog && event->type() == QEvent::Show)) fillScreen(*dialog);
    return false;
}

// A message box keeps to the screen on its own, and the system draws some dialogs, which have no layout.
void DialogPages::fillScreen(QWidget& dialog) const {
    if (qobject_cast<QMessageBox*>(&dialog) || !dialog.layout() || !dialog.windowHandle()) return;
    auto* page = dialog.findChild<QScrollArea*>(QLatin1String(kPageName), Qt::FindDirectChildrenOnly);
    if (!page) page = turnIntoPage(dialog);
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

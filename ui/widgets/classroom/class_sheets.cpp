// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/classroom/class_sheets.h"

#include "ui/widgets/controls/for_class.h"
#include "ui/widgets/shell/shell.h"

#include <QApplication>
#include <QDialog>

namespace zab {
namespace {

QWidget* partForClassIn(QWidget& holder) {
    if (isForClass(holder)) return &holder;
    for (QWidget* part : holder.findChildren<QWidget*>())
        if (isForClass(*part) && part->window() == holder.window() && part->isVisibleTo(&holder)) return part;
    return nullptr;
}

/// Shrinks the dialog until the class window can enlarge its text for the last row.
void fitDialogForClass(QWidget& part, const WindowLayout& layout) {
    constexpr double kWithinMargins = 0.97;
    const QSize room = layout.classRoom * (kWithinMargins * part.fontInfo().pixelSize() / layout.panelTextPixels);
    QWidget& dialog = *part.window();
    dialog.resize(dialog.size().boundedTo(room + dialog.size() - part.size()));
}

}  // namespace

// A dialog that stays open gives the class window back as soon as the lecturer turns to the run.
ClassSheets::ClassSheets(Shell& shell) : m_shell(shell) {
    qApp->installEventFilter(this);
    connect(&shell.bench.client, &LabClient::asked, this, [this] { setDialogPart(nullptr); });
    if (QWidget* active = QApplication::activeWindow()) turnTo(*active);
}

QWidget* ClassSheets::shown() const {
    if (m_ofDialog) return m_ofDialog;
    const WindowLayout& layout = m_shell.mode.layout();
    return layout.home && !layout.holdsClassPicture ? partForClassIn(m_shell.frame) : nullptr;
}

bool ClassSheets::eventFilter(QObject* watched, QEvent* event) {
    if (!watched->isWidgetType()) return false;
    auto& widget = static_cast<QWidget&>(*watched);
    switch (event->type()) {
        case QEvent::Show:
            if (widget.isWindow() && !event->spontaneous()) turnTo(widget);
            break;
        case QEvent::MouseButtonPress: turnTo(*widget.window()); break;
        case QEvent::Hide:
            if (&widget == m_ofDialog && !event->spontaneous()) setDialogPart(nullptr);
            break;
        default: break;
    }
    return false;
}

// A private dialog, such as a file chooser, changes nothing for the class.
void ClassSheets::turnTo(QWidget& window) {
    if (&window == &m_shell.window) return setDialogPart(nullptr);
    QWidget* part = qobject_cast<QDialog*>(&window) ? partForClassIn(window) : nullptr;
    if (!part || part == m_ofDialog || !m_shell.mode.layout().hasClassWindow) return;
    fitDialogForClass(*part, m_shell.mode.layout());
    setDialogPart(part);
}

void ClassSheets::setDialogPart(QWidget* part) {
    if (std::exchange(m_ofDialog, part) != part) emit changed();
}

}  // namespace zab

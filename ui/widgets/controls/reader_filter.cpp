// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/controls/reader_filter.h"

#include <QAccessible>
#include <QWidget>

namespace zab {
namespace {

// A reader keeps copies of a widget's texts and states. These properties of the widget track how current they are.
constexpr const char* kToldName = "readerName";
constexpr const char* kToldDescription = "readerDescription";
constexpr const char* kMissedChanges = "readerMissed";

enum MissedChange : std::uint8_t {
    MissedName = 1,
    MissedDescription = 2,
    MissedChecked = 4,
    MissedDisabled = 8,
    MissedFocus = 16
};

/// Null stands for the platform's own handler.
QAccessible::UpdateHandler nextReaderHandler = nullptr;

/// Qt offers no other way to reach the platform's handler than to send the event again without this filter.
void passToReader(QAccessibleEvent& event) {
    // Qt has already shifted the cells that it keeps for the table, and must not do that twice.
    if (event.type() == QAccessible::TableModelChanged)
        static_cast<QAccessibleTableModelChangeEvent&>(event).setModelChangeType(
            QAccessibleTableModelChangeEvent::DataChanged);
    const QAccessible::UpdateHandler filter = QAccessible::installUpdateHandler(nextReaderHandler);
    QAccessible::updateAccessibility(&event);
    QAccessible::installUpdateHandler(filter);
}

QAccessible::State changedStatesOf(const QAccessibleEvent& event) {
    if (event.type() != QAccessible::StateChanged) return {};
    return static_cast<const QAccessibleStateChangeEvent&>(event).changedStates();
}

/// A widget is already hidden when Qt reports that it has gone.
bool reportsDeparture(const QAccessibleEvent& event) {
    switch (event.type()) {
        case QAccessible::ObjectHide:
        case QAccessible::ObjectDestroyed:
        case QAccessible::DialogEnd:
        case QAccessible::MenuEnd:
        case QAccessible::PopupMenuEnd: return true;
        default: return changedStatesOf(event).active;
    }
}

void noteMissedChange(QWidget& widget, const QAccessibleEvent& event) {
    const int before = widget.property(kMissedChanges).toInt();
    int missed = before;
    if (event.type() == QAccessible::NameChanged) missed |= MissedName;
    if (event.type() == QAccessible::DescriptionChanged) missed |= MissedDescription;
    if (event.type() == QAccessible::Focus) missed |= MissedFocus;
    if (changedStatesOf(event).checked) missed |= MissedChecked;
    if (changedStatesOf(event).disabled) missed |= MissedDisabled;
    if (missed != before) widget.setProperty(kMissedChanges, missed);
}

/// Returns false for a text that the reader has already been told.
bool noteToldText(QWidget& widget, const QAccessibleEvent& event) {
    const bool isName = event.type() == QAccessible::NameChanged;
    if ((!isName && event.type() != QAccessible::DescriptionChanged) || event.child() >= 0) return true;
    const QAccessibleInterface* access = event.accessibleInterface();
    if (!access) return true;
    const QVariant text = access->text(isName ? QAccessible::Name : QAccessible::Description);
    const char* told = isName ? kToldName : kToldDescription;
    if (widget.property(told) == text) return false;
    widget.setProperty(told, text);
    return true;
}

void reportMissedChanges(QWidget& widget) {
    const int missed = widget.property(kMissedChanges).toInt();
    if (missed == 0) return;
    widget.setProperty(kMissedChanges, 0);
    const auto report = [&widget](QAccessible::Event kind) {
        QAccessibleEvent event(&widget, kind);
        if (noteToldText(widget, event)) passToReader(event);
    };
    if (missed & MissedName) report(QAccessible::NameChanged);
    if (missed & MissedDescription) report(QAccessible::DescriptionChanged);
    for (const MissedChange change : {MissedChecked, MissedDisabled}) {  // On Linux, Qt reports one state per event.
        QAccessible::State changed;
        changed.checked = change == MissedChecked;
        changed.disabled = change == MissedDisabled;
        QAccessibleStateChangeEvent event(&widget, changed);
        if (missed & change) passToReader(event);
    }
    if ((missed & MissedFocus) && widget.hasFocus()) report(QAccessible::Focus);
}

void filterReaderEvent(QAccessibleEvent* event) {
    auto* widget = qobject_cast<QWidget*>(event->object());
    if (!widget || reportsDeparture(*event)) return passToReader(*event);
    if (!widget->isVisible()) return noteMissedChange(*widget, *event);
    if (event->type() == QAccessible::ObjectShow) reportMissedChanges(*widget);
    if (noteToldText(*widget, *event)) passToReader(*event);
}

}  // namespace

void filterReaderEvents() {
    const QAccessible::UpdateHandler earlier = QAccessible::installUpdateHandler(filterReaderEvent);
    if (earlier != filterReaderEvent) nextReaderHandler = earlier;
}

}  // namespace zab

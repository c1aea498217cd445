// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/simulated_user/hands.h"

#include "tests/simulated_user/clock.h"
#include "tests/simulated_user/computer.h"
#include "ui/widgets/stage/stage_view.h"

#include <QAbstractButton>
#include <QAbstractScrollArea>
#include <QApplication>
#include <QClipboard>
#include <QFileDialog>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QScrollArea>
#include <QTest>

namespace zab::tests {
namespace {

QString classOf(const QObject& object) { return QString(object.metaObject()->className()).section("::", -1); }

/// Labels and the widgets that only hold others take no input.
bool takesInput(const QWidget& widget) {
    const QString kind = classOf(widget);
    if (qobject_cast<const QScrollArea*>(&widget) || kind == "QLabel" || kind == "QScrollBar") return false;
    return widget.focusPolicy() != Qt::NoFocus || widget.hasMouseTracking() || kind == "QTabBar" ||
           qobject_cast<const QAbstractButton*>(&widget);
}

void addControls(QList<Control>& controls, QHash<QString, int>& counts, QWidget& parent) {
    for (QObject* child : parent.children()) {
        auto* widget = qobject_cast<QWidget*>(child);
        if (!widget || !widget->isVisible() || !widget->isEnabled() || widget->isWindow()) continue;
        if (takesInput(*widget) && !widget->size().isEmpty() && !widget->objectName().startsWith("qt_scrollarea")) {
            const auto* button = qobject_cast<QAbstractButton*>(widget);
            QString name = widget->objectName();
            if (name.isEmpty()) name = button ? button->text().simplified().remove('&').left(40) : QString();
            if (name.isEmpty()) name = classOf(*widget);
            const int count = ++counts[name];
            auto* area = qobject_cast<QAbstractScrollArea*>(widget);
            controls.push_back(
                {count == 1 ? name : name + '#' + QString::number(count), area ? area->viewport() : widget});
        }
        addControls(controls, counts, *widget);
    }
}

void usePointer(const Gesture& gesture, Computer& computer) {
    const Aim aim = Aim::parse(gesture.target);
    const QWidget* widget = controlNamed(computer, aim.widget);
    if (!widget) return;
    QWidget* top = widget->window();
    const QPoint at = widget->mapTo(top, pointIn(*widget, aim.at)), to = widget->mapTo(top, pointIn(*widget, aim.to));
    if (!top->rect().contains(at)) return;
    const QPointer<QWindow> window = top->windowHandle();
    if (!top->isActiveWindow() && top->windowType() != Qt::Popup) top->activateWindow();
    const auto send = [&window](QTest::MouseAction action, Qt::MouseButton button, QPoint point) {
        if (window && QRect({}, window->size()).contains(point))
            QTest::mouseEvent(action, window.data(), button, {}, point);
    };
    send(QTest::MouseMove, Qt::NoButton, at);
    if (gesture.verb.startsWith("wheel") && window) {
        QWheelEvent turn(at, window->mapToGlobal(at), {}, {0, gesture.verb == "wheel-up" ? 360 : -360}, Qt::NoButton,
                         {}, Qt::NoScrollPhase, false);
        QCoreApplication::sendEvent(window, &turn);
    } else if (gesture.verb == "double-click") {
        send(QTest::MouseDClick, Qt::LeftButton, at);
    } else if (gesture.verb != "point") {
        const Qt::MouseButton button = gesture.verb == "right-click" ? Qt::RightButton : Qt::LeftButton;
        send(QTest::MousePress, button, at);
        if (gesture.verb == "drag")
            for (const QPoint on : {(at + to) / 2, to}) send(QTest::MouseMove, Qt::NoButton, on);
        send(QTest::MouseRelease, button, gesture.verb == "drag" && top->rect().contains(to) ? to : at);
    }
}

void pressKey(const QString& name, QWidget& front) {
    QWidget* focus = QApplication::focusWidget();
    if (name == "Menu" && focus) {
        // The window system makes this event out of the key.
        QContextMenuEvent menu(QContextMenuEvent::Keyboard, focus->rect().center(),
                               focus->mapToGlobal(focus->rect().center()));
        QCoreApplication::sendEvent(focus, &menu);
        return;
    }
    const QKeyCombination key = QKeySequence(name)[0];
    QTest::keyClick(front.windowHandle(), key.key(), key.keyboardModifiers());
}

void chooseEntry(const QString& text, QWidget& front) {
    auto* menu = qobject_cast<QMenu*>(&front);
    for (QAction* entry : menu ? usableEntriesOf(*menu) : QList<QAction*>()) {
        if (entry->text().simplified() != text) continue;
        menu->setActiveAction(entry);
        return QTest::keyClick(menu->windowHandle(), Qt::Key_Return);
    }
}

// A file dialog lists its folder in a thread, so the user only ever types a name there.
void nameFile(const QString& name, QWidget& front) {
    auto* dialog = qobject_cast<QFileDialog*>(&front);
    if (!dialog) return;
    if (dialog->acceptMode() == QFileDialog::AcceptOpen && !QFile::exists(name)) return dialog->reject();
    dialog->setOption(QFileDialog::DontConfirmOverwrite);
    dialog->findChild<QLineEdit*>("fileNameEdit")->setText(QDir().absoluteFilePath(name));
    static_cast<QDialog*>(dialog)->accept();
}

void useMenuOrSearch(const Gesture& gesture, Computer& computer) {
    if (QApplication::activePopupWidget() || QApplication::activeModalWidget()) return;
    Actions& actions = computer.shell().actions;
    if (gesture.verb == "menu") {
        if (auto* action = actions.findChild<QAction*>(gesture.target)) action->trigger();
        else reportFault("No action has that id", gesture.target);
        return;
    }
    for (const Actions::Command& command : actions.commands())
        if (command.path.simplified() == gesture.target && command.run) return command.run();
}

}  // namespace

QList<Control> controlsIn(QWidget& window) {
    QList<Control> controls;
    QHash<QString, int> counts;
    addControls(controls, counts, window);
    return controls;
}

QWidget* controlNamed(const Computer& computer, const QString& name) {
    if (qobject_cast<QFileDialog*>(&computer.front())) return nullptr;
    for (const Control& control : controlsIn(computer.front()))
        if (control.name == name) return control.widget;
    return nullptr;
}

QPoint pointIn(const QWidget& widget, QPoint thousandths) {
    return {widget.width() * thousandths.x() / 1000, widget.height() * thousandths.y() / 1000};
}

QPoint thousandthsOf(const StageView& stage, QPointF inScene) {
    const QPointF at = stage.sceneTransform().map(inScene);
    return {qRound(at.x() * 1000 / stage.width()), qRound(at.y() * 1000 / stage.height())};
}

QList<QAction*> usableEntriesOf(const QMenu& menu) {
    QList<QAction*> entries = menu.actions();
    entries.removeIf(
        [](const QAction* entry) { return entry->isSeparator() || !entry->isEnabled() || !entry->isVisible(); });
    return entries;
}

bool hasTextFieldFocus() {
    const QWidget* focus = QApplication::focusWidget();
    return focus && focus->testAttribute(Qt::WA_InputMethodEnabled);
}

void perform(const Gesture& gesture, Computer& computer) {
    const QString &verb = gesture.verb, &target = gesture.target;
    if (verb == "projector") return;  // The screens are set up before the application.
    if (verb == "launch") return computer.launch(target);
    if (!computer.runs()) return computer.launch({});
    QWidget& front = computer.front();
    if (verb == "key") {
        if (target == "Esc" || !qobject_cast<QFileDialog*>(&front)) pressKey(target, front);
    } else if (verb == "type" || verb == "paste") {
        if (verb == "type" && !hasTextFieldFocus()) return;
        if (qobject_cast<QFileDialog*>(&front)) return;
        QApplication::clipboard()->setText(QString(target).replace("\\n", "\n").replace("\\t", "\t"));
        if (verb == "type") pressKey("Ctrl+A", front);
        pressKey("Ctrl+V", front);
    } else if (verb == "choose") {
        chooseEntry(target, front);
    } else if (verb == "file") {
        nameFile(target, front);
    } else if (verb == "menu" || verb == "search") {
        useMenuOrSearch(gesture, computer);
    } else if (verb == "resize") {
        computer.window().resize(target.section('x', 0, 0).toInt(), target.section('x', 1).toInt());
    } else if (verb == "touch") {
        if (QFile file(target); file.exists() && file.open(QIODevice::Append))
            file.setFileTime(QFileInfo(file).lastModified().addSecs(60), QFile::FileModificationTime);
    } else if (verb == "days") {
        clock::skipDays(target.toInt());
    } else if (verb != "wait") {
        usePointer(gesture, computer);
    }
}

}  // namespace zab::tests

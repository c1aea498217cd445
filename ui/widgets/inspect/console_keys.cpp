// SPDX-License-Identifier: GPL-3.0-or-later
// The console's input takes the keys of a terminal.
#include "ui/widgets/inspect/console_panel.h"

#include "ui/bridge/lab_client.h"
#include "ui/widgets/inspect/console_shell.h"

#include <QKeyEvent>
#include <QLineEdit>
#include <QPlainTextEdit>

#include <algorithm>

namespace zab {
namespace {

bool clearsTerminal(const QKeyEvent& event) {
    return event.key() == Qt::Key_L && event.modifiers() == Qt::ControlModifier;
}

}  // namespace

bool ConsolePanel::takesKey(const QKeyEvent& event, bool isInLines) {
    const int key = event.key();
    const bool isEnter = key == Qt::Key_Return || key == Qt::Key_Enter;
    // In a begun line, Tab never moves on: the rest of the line would be taken as shortcuts.
    if (key == Qt::Key_Tab && event.modifiers() == Qt::NoModifier && !m_input->text().isEmpty() && !isInLines) {
        complete();
    } else if (isEnter && event.modifiers().testFlag(Qt::ShiftModifier)) {
        enterNextLine();
    } else if (isEnter && isInLines) {
        enter(m_input->text());
    } else if (clearsTerminal(event)) {
        m_output->clear();
    } else if (key == Qt::Key_Escape && isBusy()) {
        m_bench.client.cancel();
        returnWaiting();
    } else if ((key == Qt::Key_Up || key == Qt::Key_Down) && !isInLines) {
        recall(key == Qt::Key_Up ? -1 : 1);
    } else {
        return false;
    }
    return true;
}

void ConsolePanel::recall(int direction) {
    if (m_history.isEmpty()) return;
    const int size = static_cast<int>(m_history.size());
    if (m_recalled == size) m_typed = m_input->text();
    m_recalled = std::clamp(m_recalled + direction, 0, size);
    m_input->setText(m_recalled == size ? m_typed : m_history[m_recalled]);
}

bool ConsolePanel::eventFilter(QObject* watched, QEvent* event) {
    if (watched == m_input && event->type() == QEvent::Show && m_output->document()->isEmpty())
        print(echoOfLastAction(m_bench.feed), Tone::Input);
    const bool isInput = watched == m_input || watched == m_lines;
    // Outside the console, the same keys open the menu of links.
    if (isInput && event->type() == QEvent::ShortcutOverride && clearsTerminal(*static_cast<QKeyEvent*>(event))) {
        event->accept();
        return true;
    }
    const bool isKey = isInput && event->type() == QEvent::KeyPress;
    return (isKey && takesKey(*static_cast<QKeyEvent*>(event), watched == m_lines)) ||
           Card::eventFilter(watched, event);
}

}  // namespace zab

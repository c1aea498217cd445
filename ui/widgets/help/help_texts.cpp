// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/help/help_texts.h"

#include <QCoreApplication>

namespace zab {
namespace {

/// The context is the one under which lupdate files a free tr(): its namespace.
QString tr(const char* text) { return QCoreApplication::translate("zab", text); }

}  // namespace

QString keysText() {
    const std::pair<QString, QString> rows[] = {
        {tr("Space"), tr("play, pause")},
        {QStringLiteral("→"), tr("one step forward")},
        {tr("Page Down"), tr("the same; at a question it shows what happens")},
        {tr("← or Page Up"), tr("one step back, exactly")},
        {tr("Alt+1 … Alt+7"), tr("step size: event, packet, vote change, phase, commit, lesson text, key moment")},
        {tr("Home"), tr("back to the beginning")},
        {tr("+ and −"), tr("faster, slower")},
        {tr("L, Shift+L"), tr("back to the lesson, back to your own run")},
        {tr("1 … 4, Enter"), tr("at a question: vote, count hands")},
        {tr("Y, T, V"), tr("after the answer: why, try the wrong answer, vote again")},
        {QStringLiteral("A"), tr("ask a question about this moment")},
        {QStringLiteral("H"), tr("studying alone: a hint")},
        {QStringLiteral("F7"), tr("the lecturer's own screen")},
        {QStringLiteral("I"), tr("held down: the answer and the notes in the lecturer's strip")},
        {QStringLiteral("Q"), tr("the QR code, while phones are on")},
        {QStringLiteral("Ctrl+Shift+N"), tr("make a lesson of this run")},
        {tr("F8, F9, Shift+F9"), tr("while making one: a sentence, a question, its answer here")},
        {QStringLiteral("F4"), tr("questions people ask")},
        {tr("F2"), tr("what colours and signs mean")},
        {tr("F3"), tr("how ZooKeeper works")},
        {tr("F5"), tr("projector mode; Esc leaves it")},
        {tr("B or ."), tr("blank the screen")},
        {tr("Ctrl+0, Ctrl+1 … Ctrl+9"), tr("open the introduction, or the lesson with that number")},
        {tr("Ctrl+Page Down, Ctrl+Page Up"), tr("next lesson, previous lesson")},
        {tr("Ctrl+N"), tr("a new ensemble of your own")},
        {tr("Ctrl+F"), tr("search lessons, scenarios, actions, servers, znodes and events")},
        {tr("Ctrl+O, Ctrl+S"), tr("open a file, save the document")},
        {QStringLiteral("Ctrl+E"), tr("export a web page, a picture, a film or text")},
        {tr("Ctrl+C, Ctrl+V"), tr("copy this moment as a short text, show a copied one")},
        {tr("M, Shift+M"), tr("mark this moment, write a note on it")},
        {tr("J, Shift+J"), tr("next mark, previous mark")},
        {tr("C, W, R"), tr("connect a client, write, read at what is selected")},
        {tr("Ctrl+Enter"), tr("accept the offer below the stage")},
        {tr("Enter on a znode"), tr("open its menu")},
        {tr("Ctrl+K, Ctrl+R"), tr("crash, restart the selected server")},
        {tr("Ctrl+L, Ctrl+P, Ctrl+H"), tr("cut a link, partition, heal all links")},
        {tr("Ctrl+Shift+P"), tr("partition without a mouse")},
        {tr("Ctrl+D"), tr("drop the selected packet")},
        {tr("Ctrl+G"), tr("on to where a property is violated")},
        {tr("Ctrl+Shift+F"), tr("look for a violation, in many runs or in all of a small ensemble")},
        {tr("Ctrl+J"), tr("from what is selected to its part in a recipe")},
        {tr("Ctrl++ and Ctrl+−"), tr("larger text, smaller text")},
        {tr("Alt+T, Alt+W, Alt+E, Alt+P"), tr("go to a panel: znode tree, why did this happen, events, properties")},
        {tr("Alt+C, Alt+O, Alt+I, Alt+B"), tr("go to a panel: console, live plots, recipes, CAP bench")},
        {tr("Alt+M"), tr("go to the time line. There: ↑ and ↓ walk through its lines, with Ctrl they zoom, 0 shows all, [ and ] measure")},
        {QStringLiteral("Alt+K"), tr("go to the tree of futures")},
        {QStringLiteral("K"), tr("keep this future, or rename it")},
        {QStringLiteral("D"), tr("compare two futures, or end that")},
        {QStringLiteral("N"), tr("two futures: the next one as B")},
        {QStringLiteral("X"), tr("two futures: act in the other one")},
        {tr("Shift+→, Shift+←"), tr("two futures: to the next difference, to where they part")},
        {QStringLiteral("Shift+D"), tr("two futures: all differences")},
        {tr("Shift+A, Shift+B"), tr("two futures: only A, only B")},
        {tr("F6, Shift+F6"), tr("next bar or panel, previous one")},
        {tr("Tab, Shift+Tab"), tr("next control, previous one; Space or Enter presses a button")},
        {tr("Esc"), tr("back to the stage, with nothing selected")},
        {tr("Tab and arrow keys on the stage"), tr("select one thing after another; Enter opens its menu, or opens a client")},
        {tr("Arrow keys in the picture of a recipe"), tr("go from waiter to waiter")},
        {tr("Ctrl+wheel in the picture of a recipe"), tr("larger or smaller")},
    };
    QString out = QStringLiteral("<table cellspacing='0' cellpadding='4'>");
    for (const auto& [key, what] : rows) out += QStringLiteral("<tr><td><b>%1</b></td><td>%2</td></tr>").arg(key.toHtmlEscaped(), what.toHtmlEscaped());
    return out + QStringLiteral("</table>");
}

QString aboutText() {
    return QStringLiteral("<h3>ZabLab %1</h3><p>%2</p><p>%3</p>")
        .arg(QCoreApplication::applicationVersion(),
             tr("A whole ZooKeeper ensemble in slow motion: every vote, packet, fsync, ACK and commit can be seen, stepped through, broken and taken back.").toHtmlEscaped(),
             tr("Free software under the GNU General Public License, version 3 or later.").toHtmlEscaped());
}

}  // namespace zab

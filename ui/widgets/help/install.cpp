// SPDX-License-Identifier: GPL-3.0-or-later
// Search, the reference and the key list.
#include "ui/widgets/help/legend_dialog.h"
#include "ui/widgets/help/manual_pages.h"
#include "ui/widgets/help/manual_window.h"
#include "ui/widgets/help/search_dialog.h"
#include "ui/widgets/inspect/details_panel.h"
#include "ui/widgets/shell/features.h"

#include <QDialogButtonBox>
#include <QPushButton>
#include <QScreen>
#include <QScrollBar>
#include <QTextBrowser>
#include <QVBoxLayout>

namespace zab {
namespace {

QString keysHtml(Actions& actions) {
    QString rows, section;
    for (const Actions::KeyHelp& help : actions.keyHelp()) {
        if (std::exchange(section, help.section) != help.section)
            rows += QStringLiteral("<tr><td colspan='2'><h3>%1</h3></td></tr>").arg(section.toHtmlEscaped());
        rows += QStringLiteral("<tr><td><b>%1</b></td><td>%2</td></tr>")
                    .arg(help.keys.toHtmlEscaped(), help.what.toHtmlEscaped());
    }
    return QStringLiteral("<table cellspacing='0' cellpadding='4'>%1</table>").arg(rows);
}

QString aboutHtml() {
    const Text purpose(QT_TRANSLATE_NOOP("Shell", "See how ZooKeeper works, one message at a time."));
    const Text license(
        QT_TRANSLATE_NOOP("Shell", "Free software under the GNU General Public License, version 3 or later."));
    return QStringLiteral("<h3>ZabLab %1</h3><p>%2</p><p>%3</p>")
        .arg(QCoreApplication::applicationVersion(), purpose().toHtmlEscaped(), license().toHtmlEscaped());
}

/// Opens a dialog that is as tall as its text, or that scrolls if the screen is too small.
void showHelpText(QWidget& window, const QString& title, const QString& html) {
    auto* dialog = new QDialog(&window);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(title);
    auto* text = new QTextBrowser;
    text->setHtml(html);
    text->setAccessibleName(title);
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Close);
    QObject::connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    auto* column = new QVBoxLayout(dialog);
    column->addWidget(text);
    column->addWidget(buttons);
    text->document()->setTextWidth(window.fontMetrics().averageCharWidth() * 80);
    const QSize around(text->verticalScrollBar()->sizeHint().width() + 30, buttons->sizeHint().height() + 40),
        frame(16, 48);
    dialog->resize((text->document()->size().toSize() + around).boundedTo(window.screen()->availableSize() - frame));
    dialog->open();
    buttons->button(QDialogButtonBox::Close)->setDefault(true);
    text->setFocus();  // the arrow keys scroll
}

void openManual(Shell& shell, const char* page, const QString& section = {}) {
    auto* manual = shell.window.findChild<ManualWindow*>();
    if (!manual) {
        manual = new ManualWindow(shell.bench.appearance, &shell.window);
        QObject::connect(manual, &ManualWindow::scriptWanted, &shell, [&shell](const QString& resource) {
            if (shell.documents.open(resource)) shell.window.activateWindow();
        });
    }
    manual->open(QLatin1String(page), section);
}

}  // namespace

void installHelp(Shell& shell) {
    Actions& actions = shell.actions;
    actions.add({.id = "search",
                 .label = QT_TRANSLATE_NOOP("Shell", "Search…"),
                 .tip = QT_TRANSLATE_NOOP("Shell", "Finds lessons, questions, actions, servers, znodes, and events"),
                 .keys = "Ctrl+F",
                 .menu = {"help", 1},
                 .isOnViewMenu = true},
                [&shell] { (new SearchDialog(shell))->open(); });
    actions.add({.id = "help.manual", .label = QT_TRANSLATE_NOOP("Shell", "Manual"), .menu = {"help", 9}},
                [&shell] { openManual(shell, kManualContents); });
    actions.add({.id = "help.reference",
                 .label = QT_TRANSLATE_NOOP("Shell", "How ZooKeeper works"),
                 .keys = "F3",
                 .menu = {"help", 10}},
                [&shell] { openManual(shell, kManualReference); });
    actions.add({.id = "help.real", .label = QT_TRANSLATE_NOOP("Shell", "Try a real ZooKeeper"), .menu = {"help", 10}},
                [&shell] { openManual(shell, "real-zookeeper.md"); });
    actions.add({.id = "help.legend",
                 .label = QT_TRANSLATE_NOOP("Shell", "Legend"),
                 .tip = QT_TRANSLATE_NOOP("Shell", "What the colors and symbols mean"),
                 .keys = "F2",
                 .menu = {"help", 11}},
                [&shell] {
                    const bool hasOneColumn = shell.mode.layout().hasClassWindow || shell.mode.layout().isSmall;
                    (new LegendDialog(shell.bench.appearance.theme(), &shell.window, hasOneColumn))->open();
                });
    actions.add(
        {.id = "help.keys",
         .label = QT_TRANSLATE_NOOP("Shell", "Keyboard shortcuts"),
         .keys = "F1",
         .menu = {"help", 12}},
        [&shell] { showHelpText(shell.window, shell.actions.action("help.keys").text(), keysHtml(shell.actions)); });
    QAction* about =
        actions.add({.id = "help.about", .label = QT_TRANSLATE_NOOP("Shell", "About ZabLab"), .menu = {"help", 20}},
                    [&shell] { showHelpText(shell.window, shell.actions.action("help.about").text(), aboutHtml()); });
    about->setMenuRole(QAction::AboutRole);
    QObject::connect(&shell.part<DetailsPanel>(), &DetailsPanel::sectionWanted, &shell,
                     [&shell](const QString& section) { openManual(shell, kManualReference, section); });
}

}  // namespace zab

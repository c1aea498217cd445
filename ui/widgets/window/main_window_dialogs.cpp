// SPDX-License-Identifier: GPL-3.0-or-later
// The dialogs and the other windows that the main window opens.
#include "ui/widgets/authoring/lesson_recorder.h"
#include "ui/widgets/files/document_actions.h"
#include "ui/widgets/help/help_texts.h"
#include "ui/widgets/help/reference_window.h"
#include "ui/widgets/hunt/hunt_dialog.h"
#include "ui/widgets/playback/run_actions.h"
#include "ui/widgets/sandbox/seal_dialog.h"
#include "ui/widgets/shell/documents.h"
#include "ui/widgets/window/main_window.h"
#include "ui/widgets/window/teaching_tools.h"

#include <QDialogButtonBox>
#include <QMessageBox>
#include <QPushButton>
#include <QScreen>
#include <QScrollBar>
#include <QShortcut>
#include <QStatusBar>
#include <QTextBrowser>
#include <QVBoxLayout>

namespace zab {

bool MainWindow::mayQuit() {
    if (m_teaching->recorder->hasUnsavedWork() && !m_discardsLesson) return askAboutLesson(), false;
    if (!m_documents->isModified() || m_discardsDocument) return true;
    m_files->askToSave([this, discardsLesson = std::exchange(m_discardsLesson, false)] {  // if the program goes on, so may the work on the lesson
        m_discardsDocument = true, m_discardsLesson = discardsLesson;
        close();
    });
    return false;
}

void MainWindow::askAboutLesson() {
    auto* box = new QMessageBox(QMessageBox::Warning, QStringLiteral("ZabLab"), tr("Your lesson is not saved yet. Save it now?"), QMessageBox::Save | QMessageBox::Discard | QMessageBox::Cancel, this);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->button(QMessageBox::Discard)->setText(tr("Quit without saving it"));
    const auto answered = [this](int answer) {
        m_discardsLesson = answer == QMessageBox::Discard;
        if (m_discardsLesson) close();
        if (answer == QMessageBox::Save) m_teaching->recorder->saveByDialog();
    };
    connect(box, &QDialog::finished, this, answered, Qt::QueuedConnection);
    box->open();
}

void MainWindow::breakSeals() {
    auto* dialog = new SealDialog(m_client.script(), m_documents->title(), this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &SealDialog::chosen, this, [this](const SealPlan& plan) { m_documents->open(scriptWithout(plan, m_client.script())); });
    dialog->open();
}

/// One for as long as the window lives: what was found stays, and a hunt goes on while the dialog is closed.
void MainWindow::openHunt() {
    if (!m_hunt) {
        m_hunt = new HuntDialog(this);
        // It stays open beside what it has found, and keeps the focus.
        new QShortcut(Qt::Key_PageDown, m_hunt, m_run->goOn, &QAction::trigger);
        new QShortcut(Qt::Key_PageUp, m_hunt, m_run->stepBack, &QAction::trigger);
        connect(m_hunt, &HuntDialog::wanted, this, [this](const Script& script) {
            m_documents->open(script);
            toExpectedViolation();
        });
        connect(&m_hunt->client(), &HuntClient::ended, this, [this] {
            if (!m_hunt->isVisible()) statusBar()->showMessage(tr("Look for a violation (Ctrl+Shift+F): %1").arg(m_hunt->endText()), 15000);
        });
    }
    if (!m_hunt->client().isOn()) {
        m_hunt->setPresent(m_client.script(), m_documents->title());
        m_hunt->setBroken(m_client.scenario().ensemble.variants.broken);
    }
    m_hunt->show();
    m_hunt->raise();
    m_hunt->activateWindow();
}

void MainWindow::showKeys() { showText(tr("Keys"), keysText()); }
void MainWindow::showAbout() { showText(tr("About ZabLab"), aboutText()); }

void MainWindow::openReference(const QString& section) {
    if (!m_reference) m_reference = new ReferenceWindow(m_appearance, this);
    m_reference->open(section);
}

/// As high as the text where the screen is; else it scrolls.
void MainWindow::showText(const QString& title, const QString& html) {
    auto* dialog = new QDialog(this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(title);
    auto* text = new QTextBrowser;
    text->setOpenExternalLinks(true);
    text->setHtml(html);
    text->setAccessibleName(title);
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Close);
    connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    auto* column = new QVBoxLayout(dialog);
    column->addWidget(text);
    column->addWidget(buttons);
    text->document()->setTextWidth(fontMetrics().averageCharWidth() * 80);
    const QSize wanted = text->document()->size().toSize() + QSize(text->verticalScrollBar()->sizeHint().width() + 30, buttons->sizeHint().height() + 40);
    dialog->resize(wanted.boundedTo(screen()->availableSize() - QSize(16, 48)));  // for the frame
    dialog->open();
    buttons->button(QDialogButtonBox::Close)->setDefault(true);
    text->setFocus();  // the arrows scroll
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/simulated_user/file_checks.h"

#include "tests/simulated_user/computer.h"
#include "ui/widgets/files/document_actions.h"

#include <QAbstractButton>
#include <QApplication>
#include <QFileDialog>
#include <QMessageBox>

namespace zab::tests {
namespace {

QDateTime dateOf(const QString& path) { return QFileInfo(path).lastModified(); }

}  // namespace

void FileChecks::watchNewWindow() {
    Shell& shell = m_computer.shell();
    m_done = {};
    m_own = {};
    m_mustGoOn = m_hasRecovered = false;
    connect(&shell.actions.action("file.save"), &QAction::triggered, this, [this] { m_done.wantsSave = true; });
    connect(&shell.actions.action("file.saveAs"), &QAction::triggered, this, [this] { m_done.wantsSaveAs = true; });
    // A document that takes the place of another gets its file just before it opens.
    connect(&shell.documents, &Documents::stateChanged, this, [this] { m_hasNewFileState = true; });
    connect(&shell.bench.feed, &TraceFeed::batchArrived, this, [this] { m_hasNewFileState = false; });
    connect(&shell.documents, &Documents::opened, this, [this, &shell] {
        m_mustGoOn = false;
        m_hasGoneOnMeanwhile = qobject_cast<QMessageBox*>(QApplication::activeModalWidget()) != nullptr;
        if (!std::exchange(m_hasNewFileState, false)) return;
        m_done.hasReplaced = true;
        m_own = {shell.documents.path(), dateOf(shell.documents.path())};
    });
    connect(&shell.documents, &Documents::saved, this, [this](const QString& path) {
        m_done.savedTo = path;
        m_own = {path, dateOf(path)};
        m_dates.erase(path);
    });
}

void FileChecks::noteGesture(const Gesture& gesture) {
    if (!m_computer.runs() || gesture.verb == "wait") return;
    if (gesture.verb == "launch") m_ofKilled = m_done.gestures == 0 ? std::optional(m_own) : std::nullopt;
    if (gesture.verb == "touch") m_dates.clear();
    m_done.gestures += gesture.countOfPresses();
    m_hasNewFileState = false;
    m_done.ownPath = m_own.path;
    if (m_own.date) m_done.wasChangedElsewhere = *m_own.date != dateOf(m_own.path);
    m_done.hadOffer |= m_computer.shell().messages.find("recovery") != nullptr;
    if (auto* dialog = qobject_cast<QDialog*>(QApplication::activeModalWidget())) watchDialog(*dialog);
}

void FileChecks::watchDialog(QDialog& dialog) {
    dialog.disconnect(this);
    if (auto* files = qobject_cast<QFileDialog*>(&dialog)) {
        connect(files, &QDialog::rejected, this, [this] { m_mustGoOn = false; });
        const bool saves = files->acceptMode() == QFileDialog::AcceptSave;
        connect(files, &QFileDialog::fileSelected, this, [this, saves](const QString& path) {
            if (path.endsWith(".lab")) (saves ? m_done.namedToSave : m_done.namedToOpen) = path;
            if (saves) m_dates.erase(path);
        });
    } else if (auto* box = qobject_cast<QMessageBox*>(&dialog)) {
        const QAbstractButton* discard = box->button(QMessageBox::Discard);
        const bool isOfDocument = discard && discard->text() == DocumentActions::tr("Do&n't save");
        connect(box, &QDialog::finished, this, [this, isOfDocument](int answer) {
            const bool isDue = !std::exchange(m_hasGoneOnMeanwhile, false) && (m_mustGoOn || isOfDocument);
            m_mustGoOn = answer != QMessageBox::Cancel && isDue;
        });
    }
}

void FileChecks::look(bool hasRested) {
    if (!m_computer.isAnswered()) return;
    checkOthersUnchanged();
    if (m_done.gestures == 1) checkSave();
    checkOwnFile();
    if (hasRested) checkJournals();
    const bool isAsking = QApplication::activeModalWidget() != nullptr;
    if (hasRested && !isAsking && std::exchange(m_mustGoOn, false) && m_computer.window().isVisible())
        reportFault("ZabLab has asked to save, and has not gone on");
    m_done = {};
}

void FileChecks::checkOthersUnchanged() {
    for (const char* name : {"one.lab", "two.lab"}) {
        const QString path = QDir().absoluteFilePath(name);
        const auto known = m_dates.find(path);
        if (known != m_dates.end() && known->second != dateOf(path) && known->second.isValid())
            reportFault("A file has changed without being saved", name);
        m_dates[path] = dateOf(path);
    }
}

void FileChecks::checkSave() const {
    const bool isAsking = QApplication::activeModalWidget() != nullptr;
    if (m_done.wantsSaveAs && !isAsking) reportFault("Save as does not ask for a name");
    if (m_done.wantsSave && m_done.savedTo.isEmpty() && !isAsking) reportFault("Save does nothing");
    if (!m_done.savedTo.isEmpty())
        expectEqual("Another file was saved", m_done.savedTo,
                    m_done.namedToSave.isEmpty() ? m_done.ownPath : m_done.namedToSave);
    if (m_done.wantsSave && !m_done.ownPath.isEmpty() && m_done.wasChangedElsewhere == !isAsking)
        reportFault(isAsking ? "Save asks about a file that nobody has changed"
                             : "Save has replaced the changes of another program");
}

void FileChecks::checkOwnFile() {
    const QString path = m_computer.shell().documents.path();
    const bool isSingle = m_done.gestures == 1;
    if (m_done.hadOffer && m_done.hasReplaced && !m_computer.shell().messages.find("recovery")) {
        m_hasRecovered = isSingle;
        m_own = isSingle && m_ofKilled ? *m_ofKilled : OwnFile{path, std::nullopt};
    }
    if (isSingle && m_done.hasReplaced && !m_done.namedToOpen.isEmpty()) m_own.path = m_done.namedToOpen;
    expectEqual("The document has the wrong file", path, m_own.path);
}

void FileChecks::checkJournals() {
    const bool hasOrphan = m_computer.journalCount() > 1;
    if (m_computer.shell().messages.find("recovery") && !hasOrphan)
        reportFault("Work is offered, but its journal is gone");
    if (std::exchange(m_hasRecovered, false) && hasOrphan) reportFault("Recovered work would be offered again");
}

}  // namespace zab::tests

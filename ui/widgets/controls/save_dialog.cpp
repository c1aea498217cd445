// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/controls/save_dialog.h"

#include "engine/core/platform/browser.h"
#include "ui/words/text/event_text.h"

#include <QAbstractButton>
#include <QCoreApplication>
#include <QFileDialog>
#include <QMessageBox>

namespace zab {

void askWhereToSave(QWidget& window, const QString& title, const QString& proposal, const QString& ending,
                    const std::function<void(const QString&)>& then) {
    if constexpr (platform::kIsBrowser)
        return platform::page::ask("chooseName", {QFileInfo(proposal).fileName(), ending}, window,
                                   [then](const QJsonValue& path) {
                                       if (path.isString()) then(path.toString());
                                   });
    auto* dialog = new QFileDialog(&window, title);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->setDefaultSuffix(ending);
    if (!ending.isEmpty()) dialog->setNameFilter(QStringLiteral("*.") + ending);
    dialog->selectFile(proposal);
    QObject::connect(dialog, &QFileDialog::fileSelected, &window, [&window, ending, then](const QString& typed) {
        const QString end = QLatin1Char('.') + ending, path = typed + end;
        if (ending.isEmpty() || typed.endsWith(end, Qt::CaseInsensitive)) return then(typed);
        askToReplace(window, {path}, [then, path] { then(path); });  // Qt takes the "2" of "week 3.2" for an ending
    });
    dialog->open();
}

void askWhetherToSave(QWidget& window, const QString& question, const QString& discardLabel,
                      const std::function<void()>& save, const std::function<void()>& discard) {
    auto* box = new QMessageBox(QMessageBox::Warning, QStringLiteral("ZabLab"), question,
                                QMessageBox::Save | QMessageBox::Discard | QMessageBox::Cancel, &window);
    box->setTextFormat(Qt::PlainText);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->button(QMessageBox::Discard)->setText(discardLabel);
    const auto answered = [save, discard](int answer) {
        if (answer == QMessageBox::Discard) discard();
        if (answer == QMessageBox::Save) save();
    };
    QObject::connect(box, &QDialog::finished, &window, answered, Qt::QueuedConnection);
    box->open();
}

void askToReplace(QWidget& window, const QStringList& paths, const std::function<void()>& then) {
    QStringList there;
    for (const QString& path : paths)
        if (QFileInfo::exists(path)) there << QFileInfo(path).fileName();
    if (there.isEmpty()) return then();
    const QString question =
        QCoreApplication::translate("File", "This folder already contains %1. Do you want to replace it?")
            .arg(listText(there));
    auto* box = new QMessageBox(QMessageBox::Warning, QStringLiteral("ZabLab"), question,
                                QMessageBox::Yes | QMessageBox::Cancel, &window);
    box->setTextFormat(Qt::PlainText);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->button(QMessageBox::Yes)->setText(QCoreApplication::translate("File", "Replace"));
    box->setDefaultButton(QMessageBox::Cancel);
    QObject::connect(box, &QDialog::finished, &window, [then](int answer) {
        if (answer == QMessageBox::Yes) then();
    });
    box->open();
}

}  // namespace zab

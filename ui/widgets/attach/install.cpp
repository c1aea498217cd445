// SPDX-License-Identifier: GPL-3.0-or-later
// Watching a live ensemble: attach, detach, save and replay.
#include "engine/real_ensemble/live/hosts.h"
#include "engine/real_ensemble/live/watch_file.h"
#include "ui/widgets/attach/attachment.h"
#include "ui/widgets/controls/room_font.h"
#include "ui/widgets/shell/features.h"

#include <QDialog>
#include <QDialogButtonBox>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSettings>
#include <QVBoxLayout>

namespace zab {
namespace {

/// The dialog stays open, and says why, until the text is a connect string.
void askForHosts(Shell& shell, const std::function<void(const real::live::Hosts&)>& then) {
    const QString key = QStringLiteral("attach/hosts");
    auto* dialog = new QDialog(&shell.window);
    dialog->setObjectName(QStringLiteral("attachDialog"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(Attachment::tr("Attach to an ensemble"));
    auto* label = new QLabel(Attachment::tr("Hosts, such as zk1:2181,zk2:2181,zk3:2181"));
    auto* hosts = new QLineEdit(QSettings().value(key).toString());
    hosts->selectAll();
    label->setBuddy(hosts);
    auto* remark = new QLabel(Attachment::tr("ZabLab contacts only these hosts, and never writes a znode."));
    remark->setTextFormat(Qt::PlainText);
    remark->setWordWrap(true);
    auto* buttons = new QDialogButtonBox;
    buttons->addButton(Attachment::tr("Attach"), QDialogButtonBox::AcceptRole)->setDefault(true);
    buttons->addButton(Attachment::tr("Cancel"), QDialogButtonBox::RejectRole);
    auto* column = new QVBoxLayout(dialog);
    for (QWidget* widget : std::initializer_list<QWidget*>{label, hosts, remark, buttons}) column->addWidget(widget);
    QObject::connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    QObject::connect(buttons, &QDialogButtonBox::accepted, dialog, [=, &shell] {
        QString problem;
        const std::optional<real::live::Hosts> parsed = real::live::parseHosts(hosts->text(), problem);
        if (!parsed) return remark->setText(problem), shell.messages.announce(problem);
        QSettings().setValue(key, parsed->text());
        dialog->accept();
        then(*parsed);
    });
    setRoomFont(*dialog, shell.bench.appearance.theme(), shell.window);
    dialog->open();
    dialog->resize(shell.window.width() / 2, dialog->height());
}

}  // namespace

void installAttach(Shell& shell) {
    auto* attachment = new Attachment(shell);
    const auto isAttached = [attachment] { return attachment->isAttached(); };
    shell.actions.add(
        {.id = "attach",
         .label = QT_TRANSLATE_NOOP("Shell", "Attach…"),
         .tip = QT_TRANSLATE_NOOP("Shell", "Watches a running ZooKeeper ensemble, and never writes a znode"),
         .menu = {"advanced", 10}},
        [&shell, attachment] {
            askForHosts(shell, [attachment](const real::live::Hosts& hosts) {
                const auto attach = [attachment, hosts] { attachment->attach(hosts); };
                if (attachment->hasUnsaved()) attachment->askToSave(attach);
                else attach();
            });
        });
    shell.actions.add({.id = "attach.detach",
                       .label = QT_TRANSLATE_NOOP("Shell", "Detach"),
                       .tip = QT_TRANSLATE_NOOP("Shell", "Stops watching the ensemble, and keeps what was seen"),
                       .button = {ButtonPlace::Bar::Strip, 35, {}, isAttached},
                       .isEnabled = isAttached},
                      [attachment] { attachment->detach(); });
    shell.actions.add({.id = "attach.save",
                       .label = QT_TRANSLATE_NOOP("Shell", "Save what was seen…"),
                       .tip = QT_TRANSLATE_NOOP("Shell", "Saves what was seen of a live ensemble, to replay it later"),
                       .menu = {"advanced", 11},
                       .button = {ButtonPlace::Bar::Strip, 36, {}, [attachment] { return attachment->isShown(); }},
                       .isEnabled = [attachment] { return attachment->hasSeen(); }},
                      [attachment] { attachment->saveByDialog(); });
    shell.addQuitGuard([attachment](const std::function<void()>& quit) {
        if (attachment->hasUnsaved()) attachment->askToSave(quit);
        return !attachment->hasUnsaved();
    });
    shell.documents.addReader({.open = [attachment](const QStringList& paths) {
        if (paths.size() != 1 || !real::live::isWatchFile(paths.front())) return false;
        attachment->replay(paths.front());
        return true;
    }});
}

}  // namespace zab

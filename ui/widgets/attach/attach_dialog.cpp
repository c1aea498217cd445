// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/attach/attach_dialog.h"

#include "ui/widgets/attach/attachment.h"
#include "ui/widgets/controls/room_font.h"
#include "ui/widgets/shell/shell.h"

#include <QDialog>
#include <QDialogButtonBox>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSettings>
#include <QVBoxLayout>

namespace zab {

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

}  // namespace zab

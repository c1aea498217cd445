// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/shell/encoding_offer.h"

#include "engine/core/files/text_encoding.h"
#include "ui/widgets/shell/shell.h"

#include <QInputDialog>
#include <QMainWindow>

namespace zab {

void offerEncodings(Shell& shell, const QString& sentence, const std::function<void(const QString&)>& open) {
    const auto ask = [&shell, open] {
        auto* dialog = new QInputDialog(&shell.window);
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        dialog->setLabelText(QCoreApplication::translate("Shell", "Read the file in this encoding:"));
        dialog->setComboBoxItems(files::offeredEncodings());
        QObject::connect(dialog, &QInputDialog::textValueSelected, &shell, [&shell, open](const QString& encoding) {
            shell.messages.withdraw("document");
            open(encoding);
        });
        dialog->open();
    };
    shell.messages.post({.owner = "document",
                         .text = sentence,
                         .level = UserMessage::Level::Problem,
                         .offers = {{QCoreApplication::translate("Shell", "Choose an encoding…"), ask}}});
}

}  // namespace zab

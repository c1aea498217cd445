// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/attach/install.h"

#include "engine/live/watch_file.h"
#include "ui/widgets/attach/attach_dialog.h"
#include "ui/widgets/attach/attachment.h"
#include "ui/widgets/controls/save_dialog.h"
#include "ui/widgets/shell/shell.h"

#include <QDateTime>

namespace zab {

void installAttach(Shell& shell) {
    auto* attachment = new Attachment(shell);
    shell.actions.add(
        {.id = "attach",
         .label = QT_TRANSLATE_NOOP("Shell", "Attach…"),
         .tip = QT_TRANSLATE_NOOP("Shell", "Watches a running ZooKeeper ensemble, and never writes a znode"),
         .menu = {"file", 15}},
        [&shell, attachment] {
            askForHosts(shell, [attachment](const real::live::Hosts& hosts) { attachment->attach(hosts); });
        });
    shell.actions.add({.id = "attach.detach",
                       .label = QT_TRANSLATE_NOOP("Shell", "Detach"),
                       .tip = QT_TRANSLATE_NOOP("Shell", "Stops watching the ensemble, and keeps what was seen"),
                       .menu = {"file", 16},
                       .isEnabled = [attachment] { return attachment->isAttached(); }},
                      [attachment] { attachment->detach(); });
    const auto askAndSave = [&shell, attachment] {
        const QString ending = QLatin1String(real::live::kWatchFileEnding);
        const QString name = QDateTime::currentDateTime().toString(QStringLiteral("yyyy-MM-dd-HHmm.")) + ending;
        askWhereToSave(shell.window, Attachment::tr("Save what was seen"), name, ending,
                       [attachment](const QString& path) { attachment->save(path); });
    };
    shell.actions.add({.id = "attach.save",
                       .label = QT_TRANSLATE_NOOP("Shell", "Save what was seen…"),
                       .tip = QT_TRANSLATE_NOOP("Shell", "Saves what was seen of a live ensemble, to replay it later"),
                       .menu = {"file", 17},
                       .isEnabled = [attachment] { return attachment->hasSeen(); }},
                      askAndSave);
    shell.documents.addReader({.open = [attachment](const QStringList& paths) {
        if (paths.size() != 1 || !real::live::isWatchFile(paths.front())) return false;
        attachment->replay(paths.front());
        return true;
    }});
}

}  // namespace zab

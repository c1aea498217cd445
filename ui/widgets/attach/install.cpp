// SPDX-License-Identifier: GPL-3.0-or-later
// Watching a live ensemble: attach, detach, save and replay.
#include "engine/real_ensemble/live/watch_file.h"
#include "ui/widgets/attach/attach_dialog.h"
#include "ui/widgets/attach/attachment.h"
#include "ui/widgets/shell/features.h"

namespace zab {

void installAttach(Shell& shell) {
    auto* attachment = new Attachment(shell);
    const auto isAttached = [attachment] { return attachment->isAttached(); };
    shell.actions.add(
        {.id = "attach",
         .label = QT_TRANSLATE_NOOP("Shell", "Attach…"),
         .tip = QT_TRANSLATE_NOOP("Shell", "Watches a running ZooKeeper ensemble, and never writes a znode"),
         .menu = {"file", 15}},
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
                       .menu = {"file", 17},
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

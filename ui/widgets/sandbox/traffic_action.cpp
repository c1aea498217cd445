// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/sandbox/traffic_action.h"

#include "ui/widgets/shell/shell.h"

namespace zab {

void addTrafficAction(Shell& shell) {
    const auto isOn = [&shell] { return shell.bench.feed.view()->traffic.isOn; };
    shell.actions.add(
        {.id = "traffic",
         .label = QT_TRANSLATE_NOOP("Shell", "Traffic (keep writing, steady load)"),
         .tip = QT_TRANSLATE_NOOP(
             "Shell",
             "Three clients keep writing through any fault. The network is slowed down so that you can watch."),
         .menu = {"clients", 21},
         .button = {ButtonPlace::Bar::Strip, 10, QT_TRANSLATE_NOOP("Shell", "Traffic")},
         .isChecked = isOn},
        [&shell, isOn] {
            shell.bench.client.execute(SetTraffic{!isOn()});
            shell.bench.client.play();
        });
}

}  // namespace zab

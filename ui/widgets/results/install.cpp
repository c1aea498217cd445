// SPDX-License-Identifier: GPL-3.0-or-later
// The topics of a result, and the lecturer's own question and answer.
#include "ui/widgets/controls/frame_button.h"
#include "ui/widgets/playback/caption_bar.h"
#include "ui/widgets/results/result_chooser.h"
#include "ui/widgets/results/topic_menu.h"
#include "ui/widgets/shell/features.h"

namespace zab {

void installResults(Shell& shell) {
    auto& bar = shell.part<CaptionBar>();
    bar.setTopics(new TopicMenu(shell, *new ResultChooser(shell)));
    QAction& ask = shell.actions.action("lecture.ask");
    auto* button = new FrameButton(ask);
    bar.addButton(button);
    QObject::connect(&shell, &Shell::refreshed, button, [&shell, &ask, button] {
        const WindowLayout& layout = shell.mode.layout();
        const bool isSandbox = shell.progress().start != RunPlace();
        button->setVisible(isSandbox && ask.isEnabled() && !layout.fullScreen && !layout.isUpright && !layout.isSmall);
    });
}

}  // namespace zab

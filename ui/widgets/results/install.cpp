// SPDX-License-Identifier: GPL-3.0-or-later
// The topics of a result, and the lecturer's own title and answer.
#include "ui/widgets/playback/caption_bar.h"
#include "ui/widgets/results/result_chooser.h"
#include "ui/widgets/results/topic_buttons.h"
#include "ui/widgets/shell/features.h"

namespace zab {

void installResults(Shell& shell) {
    auto& bar = shell.part<CaptionBar>();
    bar.setTopics(new TopicButtons(shell, *new ResultChooser(shell), bar));
}

}  // namespace zab

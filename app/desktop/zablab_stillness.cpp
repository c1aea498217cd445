// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/desktop/zablab_stillness.h"

#include "ui/widgets/home/live_picture.h"
#include "ui/widgets/stage/twin_stages.h"
#include "ui/widgets/window/main_window.h"

#include <QApplication>

#include <algorithm>

namespace zab {
namespace {

/// Posting a message again cancels its timeout.
void keepTimedMessages(Messages& messages) {
    for (;;) {
        const auto timed = std::ranges::find(messages.all(), UserMessage::Until::Timeout, &UserMessage::until);
        if (timed == messages.all().end()) return;
        UserMessage kept = *timed;
        kept.until = UserMessage::Until::NextRequest;
        messages.post(std::move(kept));
    }
}

}  // namespace

void holdStill(MainWindow& window) {
    QApplication::setCursorFlashTime(0);
    window.part<TwinStages>().setAnimated(false);
    for (LivePicture* picture : window.findChildren<LivePicture*>()) picture->holdStill();
    Messages& messages = window.shell().messages;
    keepTimedMessages(messages);
    QObject::connect(
        &messages, &Messages::changed, &messages, [&messages] { keepTimedMessages(messages); }, Qt::QueuedConnection);
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/desktop/zablab_stillness.h"

#include "ui/bridge/trace_feed.h"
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

SettleTimer::SettleTimer(const TraceFeed& feed, int quietMs, std::function<void()> onSettled) {
    constexpr int kTicks = 20;
    m_tick.setInterval(quietMs / kTicks);
    QObject::connect(&feed, &TraceFeed::batchArrived, &m_tick, [this] {
        m_quietTicks = 0;
        m_tick.start();
    });
    QObject::connect(&m_tick, &QTimer::timeout, &m_tick, [this, &feed, onSettled = std::move(onSettled)] {
        m_quietTicks = feed.waits() ? 0 : m_quietTicks + 1;
        if (m_quietTicks < kTicks) return;
        m_tick.stop();
        onSettled();
    });
}

}  // namespace zab

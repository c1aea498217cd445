// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/shell/messages.h"

#include "engine/core/base/find.h"

#include <QTimer>

#include <algorithm>

namespace zab {

const UserMessage* Messages::find(const std::string& owner) const { return findBy(m_all, owner, &UserMessage::owner); }

void Messages::post(UserMessage message) {
    if (message.text.isEmpty()) return withdraw(message.owner);
    const bool followsState = message.until == UserMessage::Until::Withdrawn;
    if (const auto closed = m_closed.find(message.owner); closed != m_closed.end()) {
        if (followsState && closed->second == message.text) return;
        m_closed.erase(closed);
    }
    const auto old = std::ranges::find(m_all, message.owner, &UserMessage::owner);
    const bool isRepeated = followsState && old != m_all.end() && old->text == message.text;
    if (isRepeated) {
        const bool looksSame =
            old->percent == message.percent &&
            std::ranges::equal(old->offers, message.offers, {}, &UserMessage::Offer::label, &UserMessage::Offer::label);
        *old = std::move(message);
        if (!looksSame) emit changed();
        return;
    }
    if (old != m_all.end()) m_all.erase(old);
    const std::uint64_t number = ++m_posts[message.owner];
    const QString text = message.text;
    if (message.until == UserMessage::Until::Timeout) {
        constexpr int kShortestMs = 3000, kMsPerLetter = 60;
        QTimer::singleShot(kShortestMs + kMsPerLetter * static_cast<int>(text.size()), this,
                           [this, number, owner = message.owner] {
                               if (m_posts[owner] == number) withdraw(owner);
                           });
    }
    const auto place = std::ranges::upper_bound(m_all, message.level, {}, &UserMessage::level);
    m_all.insert(place, std::move(message));
    emit changed();
    announce(text);
}

void Messages::confirm(const QString& text) {
    post({"done", text, UserMessage::Level::Done, UserMessage::Until::Timeout});
}

void Messages::complain(const std::string& owner, const QString& text) {
    post({owner, text, UserMessage::Level::Problem, UserMessage::Until::NextRun});
}

void Messages::withdraw(const std::string& owner) {
    m_closed.erase(owner);
    if (std::erase_if(m_all, [&](const UserMessage& message) { return message.owner == owner; }) > 0) emit changed();
}

void Messages::close(const std::string& owner) {
    const UserMessage* message = find(owner);
    if (!message) return;
    const QString text = message->text;
    withdraw(owner);
    m_closed[owner] = text;
}

void Messages::expire(UserMessage::Until until) {
    if (std::erase_if(m_all, [until](const UserMessage& message) { return message.until == until; }) > 0)
        emit changed();
}

void Messages::dropHints() {
    const auto isHint = [](const UserMessage& message) {
        return message.level < UserMessage::Level::Problem && message.until != UserMessage::Until::Withdrawn;
    };
    if (std::erase_if(m_all, isHint) > 0) emit changed();
}

void Messages::takeOffer(const std::string& owner, std::size_t offer) const {
    const UserMessage* message = find(owner);
    if (!message || offer >= message->offers.size()) return;
    const std::function<void()> run = message->offers[offer].run;  // a copy, because it may withdraw the message
    run();
}

}  // namespace zab

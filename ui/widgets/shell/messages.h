// SPDX-License-Identifier: GPL-3.0-or-later
// The one channel for everything that the app has to tell its user. Features post here and never choose a surface.
#pragma once

#include <QObject>

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace zab {

struct UserMessage {
    /// The values rank the levels, from the least to the most serious.
    enum class Level : std::uint8_t {
        Hint = 0,
        Done = 1,
        Problem = 2,
        Fatal = 3,
    };
    enum class Until : std::uint8_t {
        Withdrawn,
        Timeout,
        NextRequest,  ///< the user steps, or does anything else to the run
        NextRun,
    };
    struct Offer {
        QString label;
        std::function<void()> run;
    };

    std::string owner;  ///< each owner has one message at a time
    QString text;
    Level level = Level::Hint;
    Until until = Until::Withdrawn;
    std::vector<Offer> offers = {};   ///< the recommended one first
    std::optional<int> percent = {};  ///< shows a progress bar; below 0 if the end is unknown
    bool takesFocus = false;
    bool takesRoom = false;   ///< The view makes room for the message instead of being covered by it.
    bool hidesHints = false;  ///< The message responds to a gesture, and replaces other hints while it lasts.
    bool isForClass = false;  ///< The class window shows the text too. All other messages stay with the lecturer.
    bool isClosable = true;
    bool isLarge = false;  ///< It says why an answer is wrong, which matters as much as the caption.
};

class Messages : public QObject {
    Q_OBJECT
public:
    /// Replaces the owner's message; an empty text withdraws it. A message that lasts until it is withdrawn may be
    /// posted again at every change of state: it is spoken once, and it stays closed if the user has closed it.
    void post(UserMessage message);
    /// A confirmation that disappears on its own.
    void confirm(const QString& text);
    /// A problem that stays until another run is shown.
    void complain(const std::string& owner, const QString& text);
    void withdraw(const std::string& owner);
    /// Closes the owner's message at the user's request.
    void close(const std::string& owner);
    void expire(UserMessage::Until until);
    /// A text cannot be translated once it is posted, so the hints go when the language changes. Those that follow from
    /// the state come back with the next refresh.
    void dropHints();
    /// For a screen reader only.
    void announce(const QString& text) { emit announced(text); }

    /// The most severe one last.
    const std::vector<UserMessage>& all() const { return m_all; }
    /// nullptr if the owner has none.
    const UserMessage* find(const std::string& owner) const;
    void takeOffer(const std::string& owner, std::size_t offer) const;

signals:
    void changed();
    void announced(const QString& text);

private:
    std::vector<UserMessage> m_all;
    std::map<std::string, QString> m_closed;
    std::map<std::string, std::uint64_t> m_posts;  ///< counted, so that an old timeout spares a newer message
};

}  // namespace zab

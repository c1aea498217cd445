// SPDX-License-Identifier: GPL-3.0-or-later
// What a phone can ask for and what it gets: the page, the picture, a ticket, the question, a vote. Knows no socket and
// no clock.
#pragma once

#include "ui/features/phones/phone_question.h"

#include <QByteArray>
#include <QCoreApplication>
#include <QJsonObject>

#include <chrono>
#include <map>
#include <mutex>
#include <optional>
#include <vector>

namespace zab {

/// All that a phone shows but the picture.
struct PhoneContent {
    PhoneQuestion question;
    QString sentence;
    bool blank = false;  ///< nothing is handed out: no text, no picture
    QString language;    ///< "en" or "zh_CN": what tr() gives at this moment
    bool operator==(const PhoneContent&) const = default;
};

struct PhoneTally {
    quint64 question = 0;
    std::vector<int> counts;  ///< one for each option
    int phones = 0;           ///< pages that have been heard of lately
    /// This grows with every vote and every new page, so it reveals even a change that was undone.
    quint64 revision = 0;
    bool operator==(const PhoneTally&) const = default;
};

struct PhoneRequest {
    QByteArray method, path, host;
    std::optional<QByteArray> origin;
    bool hasBody = false;
    QByteArray ticket, seen, round, option;  ///< of the query
};

struct PhoneReply {
    unsigned status = 200;
    QByteArray body;
    const char* type = "text/plain; charset=utf-8";
    QByteArray location = {};
};

/// Serves the paths below a random first segment: GET for the page, page.css, page.js, picture and state, and POST for
/// ticket and vote. Every function may be called from any thread.
class PhoneSite {
    Q_DECLARE_TR_FUNCTIONS(zab::PhoneSite)

public:
    using Time = std::chrono::steady_clock::time_point;
    /// At most this many pages are counted and have their votes kept. A ticket alone takes no memory, because it
    /// carries its own signature.
    static constexpr std::size_t kMostPages = 5000;
    /// A page asks once a second. One that has been silent for so long is closed, or its phone is locked; its vote
    /// stays.
    static constexpr std::chrono::seconds kSilence{8};

    /// `host` is the address and port, as a browser writes them. Each site has a new random path and signing key.
    explicit PhoneSite(QByteArray host);

    QString url() const;
    void show(const PhoneContent& content);
    void showPicture(const QByteArray& png);
    /// How long to wait between two pictures: a second, and up to four where all phones together would fetch more than
    /// 5 MB a second, for the votes need the same wireless network.
    std::chrono::milliseconds picturePause();

    /// A refusal is a status of 400 or more with a few words, and changes no vote. O(log pages).
    PhoneReply answer(const PhoneRequest& request, Time now);
    /// Also forgets the pages that are silent. O(pages).
    PhoneTally tally(Time now);

private:
    QByteArray ticketOf(quint64 page) const;
    std::optional<quint64> pageOf(const QByteArray& ticket) const;
    PhoneReply answerPage(const PhoneRequest& request, bool votes, Time now);
    static QJsonObject words();
    /// A question that the lecturer has left comes back with its votes.
    void turnTo(quint64 question);

    const QByteArray m_host, m_root, m_secret;
    std::mutex m_mutex;
    PhoneContent m_content;
    QByteArray m_page, m_shown, m_picture;
    int m_version = 0, m_pictureVersion = 0;
    /// Phones send the round in place of the question's id, so a late tap cannot count for another question.
    int m_round = 0, m_rounds = 0;
    quint64 m_revision = 0;
    std::map<quint64, Time> m_heard;
    std::map<quint64, int> m_votes;
    struct Ballots {
        int round = 0;
        std::map<quint64, int> votes;
    };
    std::map<quint64, Ballots> m_earlier;  ///< by the ids of questions
};

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/phones/phone_site.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QMessageAuthenticationCode>
#include <QRandomGenerator>

#include <algorithm>
#include <utility>

namespace zab {
namespace {

constexpr int kPhoneWordLength = 6, kPhoneSecretLength = 32, kPhoneTicketHalf = 16;

/// Of letters that nobody takes for others when typing them from the wall.
QByteArray phoneWord(int length) {
    static const QByteArray letters = "abcdefghjkmnpqrstuvwxyz23456789";
    QByteArray word;
    while (word.size() < length) word += letters[QRandomGenerator::system()->bounded(int(letters.size()))];
    return word;
}

QByteArray phoneFile(const char* name) {
    QFile file(QStringLiteral(":/phone/") + QLatin1String(name));
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

bool isRevealedToPhones(const PhoneQuestion& question) {
    return question.right >= 0 && question.right < question.options.size();
}
bool takesPhoneVotes(const PhoneQuestion& question) {
    return question.id != 0 && question.open && !isRevealedToPhones(question);
}

QJsonObject phoneJsonOf(const PhoneQuestion& question, int round) {
    QJsonObject json{{"round", round},
                     {"text", question.text},
                     {"options", QJsonArray::fromStringList(question.options)},
                     {"open", takesPhoneVotes(question)}};
    if (isRevealedToPhones(question)) {
        json["right"] = question.right;
        json["why"] = question.why;
    }
    return json;
}

}  // namespace

PhoneSite::PhoneSite(QByteArray host)
    : m_host(std::move(host)),
      m_root('/' + phoneWord(kPhoneWordLength) + '/'),
      m_secret(phoneWord(kPhoneSecretLength)) {
    show({});
}

QString PhoneSite::url() const { return QString::fromLatin1("http://" + m_host + m_root); }

QJsonObject PhoneSite::words() {
    return {
        {"picture", tr("The view shown on the projector")},
        {"enlarge", tr("Enlarge image")},
        {"shrink", tr("Show entire image")},
        {"blank", tr("Nothing is being shown right now.")},
        {"choose", tr("Tap an option.")},
        {"sending", tr("Sending your vote…")},
        {"counted", tr("Your vote was counted. Tap another option to change it.")},
        {"closed", tr("Voting is closed.")},
        {"late", tr("Your last vote was not counted.")},
        {"yours", tr("Your vote")},
        {"right", tr("Correct answer")},
        {"wasRight", tr("You were right.")},
        {"rightIs", tr("Option %1 is correct.")},
        {"lost", tr("Connection lost. Reconnecting…")},
        {"gone", tr("This link has expired. Scan the QR code again.")},
        {"noScript", tr("This page requires JavaScript.")},
    };
}

void PhoneSite::show(const PhoneContent& content) {
    const QJsonObject texts = words();
    const QString language = QString(content.language).replace('_', '-');
    // What the page has to say before it has heard anything else.
    static const QString form = QString::fromUtf8(phoneFile("page.html"));
    const QString page = form.arg(language.toHtmlEscaped(), texts["lost"].toString().toHtmlEscaped(),
                                  texts["noScript"].toString().toHtmlEscaped());

    const std::scoped_lock lock(m_mutex);
    if (m_version > 0 && content == m_content) return;
    if (content.question.id != m_content.question.id) turnTo(content.question.id);
    std::erase_if(m_votes, [&](const auto& vote) { return vote.second >= content.question.options.size(); });
    m_content = content;
    QJsonObject shown{{"language", language}, {"words", texts}, {"blank", content.blank}};
    if (!content.blank) shown["sentence"] = content.sentence;
    if (!content.blank && content.question.id != 0) shown["question"] = phoneJsonOf(content.question, m_round);
    m_shown = QJsonDocument(shown).toJson(QJsonDocument::Compact);
    m_page = page.toUtf8();
    ++m_version;
}

void PhoneSite::turnTo(quint64 question) {
    constexpr std::size_t kMostKept = 16;
    if (m_content.question.id != 0) m_earlier[m_content.question.id] = {m_round, std::move(m_votes)};
    auto earlier = m_earlier.extract(question);
    m_round = earlier ? earlier.mapped().round : ++m_rounds;
    m_votes = earlier ? std::move(earlier.mapped().votes) : std::map<quint64, int>();
    if (m_earlier.size() > kMostKept) m_earlier.erase(m_earlier.begin());
}

void PhoneSite::showPicture(const QByteArray& png) {
    const std::scoped_lock lock(m_mutex);
    if (png == m_picture) return;  // or a whole class would fetch what it has
    m_picture = png;
    ++m_pictureVersion;
}

std::chrono::milliseconds PhoneSite::picturePause() {
    constexpr qint64 kBytesPerMs = 5000;
    const std::scoped_lock lock(m_mutex);
    return std::chrono::milliseconds(
        std::clamp<qint64>(m_picture.size() * std::ssize(m_heard) / kBytesPerMs, 1000, 4000));
}

QByteArray PhoneSite::ticketOf(quint64 page) const {
    const QByteArray name = QByteArray::number(page, 16).rightJustified(kPhoneTicketHalf, '0');
    return name +
           QMessageAuthenticationCode::hash(name, m_secret, QCryptographicHash::Sha256).toHex().left(kPhoneTicketHalf);
}

std::optional<quint64> PhoneSite::pageOf(const QByteArray& ticket) const {
    const quint64 page = ticket.left(kPhoneTicketHalf).toULongLong(nullptr, 16);
    return ticket == ticketOf(page) ? std::optional(page) : std::nullopt;
}

PhoneReply PhoneSite::answer(const PhoneRequest& request, Time now) {
    // A page from elsewhere may send a browser here, under its own name or with its own origin.
    if (request.host != m_host || (request.origin && *request.origin != "http://" + m_host))
        return {403, "Forbidden\n"};
    if (request.hasBody) return {413, "Too large\n"};
    if (request.method != "GET" && request.method != "POST") return {405, "Method not allowed\n"};
    if (request.path == m_root.chopped(1))
        return {.status = 303, .body = {}, .location = m_root};  // typed without its last stroke
    if (!request.path.startsWith(m_root)) return {404, "Not found\n"};
    const QByteArray name = request.path.mid(m_root.size());
    const bool posted = name == "ticket" || name == "vote";
    if (!posted && !name.isEmpty() && name != "page.css" && name != "page.js" && name != "picture" && name != "state")
        return {404, "Not found\n"};
    if (posted != (request.method == "POST")) return {405, "Method not allowed\n"};

    static const QByteArray style = phoneFile("page.css"), script = phoneFile("page.js");
    if (name == "page.css") return {200, style, "text/css; charset=utf-8"};
    if (name == "page.js") return {200, script, "text/javascript; charset=utf-8"};
    if (name == "ticket") return {200, ticketOf(QRandomGenerator::system()->generate64())};
    const std::scoped_lock lock(m_mutex);
    if (name.isEmpty()) return {200, m_page, "text/html; charset=utf-8"};
    if (name != "picture") return answerPage(request, name == "vote", now);
    if (m_content.blank || m_picture.isEmpty()) return {404, "Not found\n"};
    return {200, m_picture, "image/png"};
}

PhoneReply PhoneSite::answerPage(const PhoneRequest& request, bool votes, Time now) {
    const std::optional<quint64> page = pageOf(request.ticket);
    if (!page) return {403, "Unknown ticket\n"};
    if ((m_heard.size() < kMostPages || m_heard.contains(*page)) && m_heard.insert_or_assign(*page, now).second)
        ++m_revision;
    if (votes) {
        if (!takesPhoneVotes(m_content.question) || request.round != QByteArray::number(m_round))
            return {409, "Voting is closed\n"};
        bool isNumber = false;
        const int option = request.option.toInt(&isNumber);
        if (!isNumber || option < 0 || option >= m_content.question.options.size()) return {400, "No such option\n"};
        if (m_votes.size() >= kMostPages && !m_votes.contains(*page)) return {429, "Too many votes\n"};
        m_votes[*page] = option;
        ++m_revision;
    }
    const auto mine = m_votes.find(*page);
    QByteArray state = "{\"version\":" + QByteArray::number(m_version) +
                       ",\"picture\":" + QByteArray::number(m_content.blank ? 0 : m_pictureVersion) +
                       ",\"mine\":" + QByteArray::number(mine == m_votes.end() ? -1 : mine->second);
    if (request.seen.toInt() != m_version) state += ",\"shown\":" + m_shown;
    return {200, state + '}', "application/json"};
}

PhoneTally PhoneSite::tally(Time now) {
    const std::scoped_lock lock(m_mutex);
    std::erase_if(m_heard, [&](const auto& page) { return now - page.second > kSilence; });
    PhoneTally tally{m_content.question.id, std::vector<int>(m_content.question.options.size()), int(m_heard.size()),
                     m_revision};
    for (const auto& vote : m_votes) ++tally.counts[vote.second];
    return tally;
}

}  // namespace zab

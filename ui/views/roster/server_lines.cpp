// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/roster/server_lines.h"

#include "engine/zookeeper/client/traffic_job.h"
#include "engine/zookeeper/zab/rules.h"
#include "ui/views/kit/countdown.h"
#include "ui/views/kit/leadership.h"
#include "ui/views/kit/leftovers.h"
#include "ui/views/kit/owner_countdown.h"
#include "ui/views/kit/server_conditions.h"
#include "ui/views/kit/session_time.h"
#include "ui/views/kit/znode_facts.h"
#include "ui/views/roster/write_at_stake.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/stage_words.h"

namespace zab {
namespace {

constexpr double kCardLine = 1.15;

struct CardLine {
    enum class Kind : std::uint8_t { Countdown, Wait, Words, Value };
    Kind kind = Kind::Words;
    ServerCondition words = {};
    std::vector<std::string> paths = {};
};

double headHeightOf(const QRectF& card) {
    if (card.height() < 2.4) return card.height();
    return card.height() < 3 ? card.height() - kCardLine - 0.05 : std::min(2.3, card.height() - kCardLine - 0.1);
}

std::size_t linesOn(const QRectF& card) {
    return static_cast<std::size_t>((card.height() - headHeightOf(card)) / kCardLine);
}

/// A write that synchronization has removed is in no log, but its absence is worth showing.
bool wasRequestedBeforeRemoval(const ViewInput& in, const std::string& path) {
    const Event* removal =
        in.trace.newest({.kinds = {EventKind::LogTruncated, EventKind::SnapshotLoaded}, .from = in.oldestEvent()});
    const auto namesPath = [&](const Event& e) { return in.trace.text(e.text) == path; };
    return removal && in.trace.newest({{EventKind::ClientRequest}, {}, removal->id, in.oldestEvent()}, namesPath);
}

/// What the user follows, or else what the traffic keeps changing.
std::vector<std::string> followedPathsOf(const ViewInput& in) {
    std::vector<std::string> paths = in.options.paths;
    if (paths.empty() && in.cluster.traffic.isOn) paths.emplace_back(TrafficJob::kConfig);
    // A lesson's znode means nothing to a newcomer before somebody has written it.
    const auto isUnwritten = [&in](const std::string& path) {
        const auto hasIt = [&path](const ServerView& server) {
            return server.tree.find(path) || std::ranges::count(server.log, path, &LogCell::path) > 0;
        };
        return std::ranges::none_of(in.cluster.servers, hasIt) && !wasRequestedBeforeRemoval(in, path);
    };
    if (in.isPlain() || in.cluster.clients.empty()) std::erase_if(paths, isUnwritten);
    std::erase_if(paths,
                  [&in](const std::string& path) { return isLeftOver(in, path) && path != in.options.selected.path; });
    return paths;
}

/// A plain picture has no other place for values, so two short ones share a line.
void addValueLines(std::vector<CardLine>& lines, const ViewInput& in) {
    constexpr std::size_t kLongestShared = 3;
    const std::vector<std::string> paths = followedPathsOf(in);
    const bool areShort = std::ranges::all_of(paths, [](const auto& path) { return path.size() <= kLongestShared; });
    const bool sharesLines = in.isPlain() && areShort && paths.size() > 1;
    for (std::size_t i = 0; i < paths.size(); ++i) {
        if (!sharesLines || i % 2 == 0) lines.push_back({CardLine::Kind::Value});
        lines.back().paths.push_back(paths[i]);
    }
}

/// Its links that are cut, if it has any.
std::optional<ServerCondition> cutLinksOf(const ViewInput& in, const ServerView& server) {
    QStringList cut, open;
    for (const LinkView& link : in.cluster.links) {
        if (link.a != server.id && link.b != server.id) continue;
        (link.cutAB || link.cutBA ? cut : open) << serverWord(link.a == server.id ? link.b : link.a, in.cluster.myIds);
    }
    if (cut.isEmpty()) return std::nullopt;
    QString text = ViewText::tr("no link to %1").arg(listText(cut));
    if (open.size() < cut.size()) text = ViewText::tr("reaches only %1").arg(listText(open));
    if (open.isEmpty()) text = ViewText::tr("cut off");
    return ServerCondition{text, Ink::Down, ViewText::tr("links cut: %1").arg(cut.size()), "scissors"};
}

/// The tag beside a card tells of a partition, so there the cut links are no trouble of one server.
bool isPartitioned(const ViewInput& in, const ServerView& server) {
    std::vector<ServerId> reached{server.id};
    for (const LinkView& link : in.cluster.links)
        if (!(link.cutAB && link.cutBA) && (link.a == server.id || link.b == server.id))
            reached.push_back(link.a == server.id ? link.b : link.a);
    return std::ranges::all_of(in.cluster.links, [&reached](const LinkView& link) {
        const auto ends = std::ranges::count(reached, link.a) + std::ranges::count(reached, link.b);
        return ends == 0 || (ends == 1 ? link.cutAB && link.cutBA : !link.cutAB && !link.cutBA);
    });
}

ServerCondition progressOf(const ViewInput& in, const ServerView& server) {
    const QString zxid = zxidWord(historyZxidOf(in.cluster, server)), brief = ViewText::tr("zxid %1").arg(zxid);
    if (!server.known.hasZxid || in.isPlain()) return {};
    if (!isRunning(server)) return {ViewText::tr("zxid %1 on disk").arg(zxid), Ink::LineStrong, brief};
    if (!server.known.hasEpoch) return {brief, Ink::LineStrong};
    return {ViewText::tr("epoch %1, zxid %2").arg(server.currentEpoch).arg(zxid), Ink::LineStrong, brief};
}

/// The most telling first. A card has room for the first few.
std::vector<CardLine> cardLinesOf(const ViewInput& in, const ServerView& server, bool listsDiffer) {
    using Kind = CardLine::Kind;
    std::vector<CardLine> lines, lesser;
    const bool waits = server.finalizing && server.finalizeWait.us > 0 && server.life == ServerLife::Up;
    if (shownCountdown(in, server.id)) lines.push_back({Kind::Countdown});
    else if (waits && !server.observer && !isQuestionOpen(in) && in.shows(Detail::Timeouts))
        lines.push_back({Kind::Wait});
    std::optional<ServerCondition> cut = cutLinksOf(in, server);
    for (const ServerCondition& condition : conditionsOf(in, server, listsDiffer)) {
        // Under traffic, a server that still catches up would pass for one that serves an old value.
        const bool catchesUp = in.cluster.traffic.isOn && isRunning(server) && !server.serving && server.leader;
        const bool isUrgent =
            condition.icon != nullptr || catchesUp || server.life == ServerLife::Frozen || !server.votes();
        (isUrgent ? lines : lesser).push_back({Kind::Words, condition});
    }
    if (cut && isPartitioned(in, server)) {
        cut->icon = nullptr;
        cut->ink = Ink::LineStrong;
        lesser.insert(lesser.begin(), {Kind::Words, *cut});
    } else if (cut) {
        // A newcomer takes the card for the whole tree, so a cut, which has a sign of its own, yields to the values.
        const bool yields = in.isPlain() && followedPathsOf(in).size() > 2;
        (yields ? lesser : lines).push_back({Kind::Words, *cut});
    }
    const bool hasValues = isRunning(server) && server.known.hasTree && !in.cluster.isReal();
    const auto isOpen = [&server](const std::string& path) { return isUncommitted(server, path); };
    const bool isLooking =
        isRunning(server) && !server.observer && server.state == ServerState::Looking && server.known.hasVote;
    if (isLooking && in.shows(Detail::Rounds) && !(hasValues && std::ranges::any_of(in.options.paths, isOpen)))
        lines.push_back({Kind::Words, {ViewText::tr("round %1").arg(server.round), Ink::LineStrong}});
    if (hasValues) addValueLines(lines, in);
    lines.insert(lines.end(), lesser.begin(), lesser.end());
    lines.push_back({Kind::Words, progressOf(in, server)});
    return lines;
}

void drawCardWords(Canvas& canvas, const ServerCondition& words, const QRectF& line) {
    Type type{TextSize::Small};
    if (words.icon) type = {TextSize::Small, FontRole::Strong, Qt::AlignLeft, canvas.color(Ink::DownText)};
    if (canvas.text(line, {words.text, words.shortText, {}}, type) == 0)
        canvas.userText(line, words.shortText.isEmpty() ? words.text : words.shortText, type);
}

void drawWaitForBetterVote(Canvas& canvas, const ViewInput& in, const ServerView& server, const QRectF& line) {
    const SimTime left = std::max(SimTime(), server.finalizeDeadline - in.cluster.now);
    const QString words = line.height() >= 1 ? ViewText::tr("waits %1 ms").arg((left.us + 999) / 1000) : QString();
    drawCountdown(canvas, in, line, {words, {}},
                  static_cast<double>(left.us) / static_cast<double>(server.finalizeWait.us), Ink::Leading);
}

/// On the card's right edge, for trouble that has no line.
void drawTroubleSign(Canvas& canvas, const ServerRow& row, const ServerCondition& trouble) {
    constexpr double kRadius = 0.58;
    const QPointF center(row.card.right() + 0.3, row.card.center().y());
    canvas.begin(keyOf("trouble", row.server->id.value), {},
                 {center - QPointF(1, 1) * kRadius, QSizeF(2, 2) * kRadius});
    canvas.describe(trouble.text);
    canvas.circle(center, kRadius, canvas.solid(Ink::Down, Ink::OnDown), Edge::Thin);
    canvas.icon(center, 0.9, trouble.icon, canvas.color(Ink::OnDown));
}

}  // namespace

void drawServerWithLines(Canvas& canvas, const ViewInput& in, const ServerRow& row, bool listsDiffer,
                         const std::vector<Zxid>& atStake) {
    using Kind = CardLine::Kind;
    const ServerView& server = *row.server;
    const std::vector<CardLine> lines = cardLinesOf(in, server, listsDiffer);
    const std::size_t room = linesOn(row.card), shown = std::min(lines.size(), room);
    const double head = headHeightOf(row.card), margin = row.card.width() < 11.5 ? 0.45 : 0.7;
    const double pitch =
        std::min(1.45, (row.card.height() - head - 0.05) / std::max<double>(1, static_cast<double>(room)));
    const auto wholeLine = [&](std::size_t index) {
        const bool isBesideButton = head < 1.8 && in.options.powerButtons;
        return lineOf(row.card, head - 0.12 + pitch * static_cast<double>(index), pitch, margin)
            .adjusted(0, 0, isBesideButton ? -2 * kButtonRadius : 0.2, 0);
    };
    // The entries get the card's last line, or share it.
    const QRectF lastLine = room > 0 ? wholeLine(room - 1) : QRectF();
    std::vector<Zxid> writes = atStake;
    // Beside a value, an older entry would pass for the write that has made it.
    for (const std::string& path : shown == room && room > 0 ? lines[room - 1].paths : std::vector<std::string>())
        if (const Znode* znode = server.tree.find(path))
            std::erase_if(writes, [znode](Zxid write) { return write < znode->mzxid; });
    const std::vector<WriteAtStake> entries =
        placeWritesAtStake(canvas, server, writes, lastLine, shown < room ? 1 : 0.4);
    const auto placeOf = [&](std::size_t index) {
        QRectF line = wholeLine(index);
        if (index + 1 == room && !entries.empty()) line.setRight(entries.front().cell.left() - 0.2);
        return line;
    };
    const auto drawWords = [&](const QRectF&) {
        QStringList all{serverSentence(in, server)};
        for (std::size_t i = 0; i < lines.size(); ++i) {
            if (canvas.hasWords() && lines[i].words.icon) all << lines[i].words.text;
            if (i < shown && lines[i].kind == Kind::Words) drawCardWords(canvas, lines[i].words, placeOf(i));
            if (lines[i].kind == Kind::Wait)
                drawWaitForBetterVote(canvas, in, server, i < shown ? placeOf(i) : barAtFootOf(in, row.card));
        }
        if (canvas.hasWords())
            canvas.describe(ViewText::tr("Server %1").arg(serverWord(server.id, in.cluster.myIds)),
                            all.join(QLatin1Char('\n')));
    };
    drawServerCard(canvas, in, server, row.card, drawWords, head);
    drawCountdownOn(canvas, in, server.id, row.card, shown > 0 ? placeOf(0) : QRectF());
    for (std::size_t i = 0; i < shown; ++i) {
        QRectF part = placeOf(i);
        part.setWidth(part.width() / static_cast<double>(std::max<std::size_t>(1, lines[i].paths.size())));
        for (const std::string& path : lines[i].paths) {
            drawHeldValue(canvas, in, server, path, part);
            part.translate(part.width(), 0);
        }
    }
    for (const WriteAtStake& entry : entries) drawWriteAtStake(canvas, in, server, entry);
    const auto isTrouble = [](const CardLine& line) { return line.words.icon != nullptr; };
    const auto hidden = std::find_if(lines.begin() + static_cast<std::ptrdiff_t>(shown), lines.end(), isTrouble);
    if (hidden != lines.end()) drawTroubleSign(canvas, row, hidden->words);
}

std::vector<std::string> valuesLeftOff(const ViewInput& in, const ServerRow& row) {
    std::vector<std::string> paths;
    const std::vector<CardLine> lines = cardLinesOf(in, *row.server, false);
    for (std::size_t i = linesOn(row.card); i < lines.size(); ++i)
        paths.insert(paths.end(), lines[i].paths.begin(), lines[i].paths.end());
    return paths;
}

double drawHeldValue(Canvas& canvas, const ViewInput& in, const ServerView& server, const std::string& path,
                     const QRectF& line) {
    const Znode* znode = server.tree.find(path);
    const QString name = QString::fromStdString(path);
    const QString value = znode ? holdingWord(path, znode->data) : StageText::tr("no %1", "a znode").arg(name);
    const bool isOpen = isUncommitted(server, path);
    Type type{TextSize::Body, znode && server.serving && !isOpen ? FontRole::Strong : FontRole::Body};
    QString words = value;
    if (isOpen) {  // the warning stays even where the value has no room
        type = {TextSize::Small, FontRole::Body, Qt::AlignLeft, canvas.color(Ink::DownText)};
        words = joinedByDot(value, uncommittedWords(server));
        // With one znode on the cards, its name alone would say that the znode itself is not committed.
        const bool namesValue = znode && !znode->data.empty() && in.options.paths.size() <= 1;
        for (const QString& shorter :
             {joinedByDot(value, ViewText::tr("not committed")),
              ViewText::tr("%1: not committed").arg(namesValue ? quotedData(znode->data, 8) : name),
              ViewText::tr("not committed")})
            if (canvas.widthOf(words, type) > line.width()) words = shorter;
    }
    if (canvas.widthOf(words, type) > line.width()) type.size = TextSize::Small;
    // With one znode on the cards, its value tells more than its name.
    if (znode && !isOpen && in.options.paths.size() == 1 && !znode->data.empty())
        for (const QString& shorter : {holdingWord("…", znode->data), quotedData(znode->data, 24)})
            if (canvas.widthOf(words, type) > line.width()) words = shorter;
    const double width = std::min(line.width(), canvas.widthOf(words, type) + 0.1);
    canvas.begin(keyOf("value", path, server.id.value), {.kind = HitKind::Value, .server = server.id, .path = path},
                 {line.left() - 0.15, line.top(), width + 0.3, line.height()});
    if (canvas.hasWords())
        canvas.describe(StageText::tr("znode %1 on %2").arg(name, serverWord(server.id, in.cluster.myIds)),
                        isOpen ? value + QLatin1Char('\n') + uncommittedWords(server) : value);
    const bool isRead =
        in.isFocus(server.id) && in.subject.event->rule == RuleId::ReadLocal && !in.cluster.traffic.isOn;
    if (znode && isRead && in.options.paths.size() == 1) canvas.focus();
    canvas.userText(line, words, type);
    return width;
}

}  // namespace zab

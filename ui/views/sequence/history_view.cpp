// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/sequence/history_view.h"

#include "ui/views/kit/room.h"
#include "ui/views/kit/session_time.h"
#include "ui/views/sequence/history_figure.h"
#include "ui/views/sequence/sequence_controls.h"
#include "ui/words/narration/history_words.h"
#include "ui/words/text/stage_words.h"

#include <cmath>
#include <deque>
#include <mutex>

namespace zab {
namespace {

constexpr double kStartLine = 1.7;

/// Each frame needs the verdict, and the calls change far less often. So the last searches are kept, one for each of
/// two compared branches.
HistoryVerdict searchForOrderOnce(const CallHistory& history) {
    static std::mutex guard;  // Exports draw in other threads.
    static std::deque<std::pair<CallHistory, HistoryVerdict>> kept;
    const auto inputOf = [](const CallHistory& one) {
        return std::tie(one.calls, one.start, one.hasStart, one.isWhole);
    };
    std::unique_lock lock(guard);
    for (const auto& [searched, verdict] : kept)
        if (inputOf(searched) == inputOf(history)) return verdict;
    lock.unlock();
    HistoryVerdict verdict = searchForOrder(history);
    lock.lock();
    if (kept.size() == 2) kept.pop_front();
    kept.emplace_back(history, verdict);
    return verdict;
}

HistoryContent historyContentOf(const ViewInput& in) {
    const RunAhead* ahead = in.options.isFile ? nullptr : in.options.ahead.get();
    const ViewInput whole = ahead ? ViewInput{*ahead->cluster, ahead->trace, in.options} : in;
    HistoryContent content{callHistoryOf(whole.trace, whole.cluster.question.first), {}, {}};
    if (content.history.calls.empty()) return content;
    const bool hasReply =
        std::ranges::count(content.history.calls, HistoryCall::Outcome::Known, &HistoryCall::outcome) > 0;
    if (hasReply && !whole.cluster.question.isOpen && !isQuestionOpen(whole))
        content.verdict =
            withCause(searchForOrderOnce(content.history), content.history, whole.trace, whole.cluster.variants);
    content.faults = faultBandsOf(whole, content.history.first);
    return content;
}

/// The box has one height for every verdict, so that the figure stays where it is as the verdict changes.
double heightOfVerdict(const Canvas& canvas, const QRectF& area) {
    if (canvas.isNarrow()) return area.height() < 25 ? 3.1 : 7.4;
    return area.height() < 22 ? 4 : area.width() < 70 ? 6 : 4.7;
}

void drawHistoryVerdict(Canvas& canvas, const ViewInput& in, const HistoryContent& content, const QRectF& box) {
    using enum HistoryVerdict::Kind;
    if (!content.verdict) return;
    const HistoryVerdict& verdict = *content.verdict;
    const Trace& trace = in.options.ahead && !in.options.isFile ? in.options.ahead->trace : in.trace;
    QStringList sentences = historyVerdictSentences(verdict, content.history, trace);
    const auto hasLostReply = [&content](std::size_t call) {
        return content.history.calls[call].outcome == HistoryCall::Outcome::Unknown;
    };
    if (std::ranges::any_of(verdict.order, hasLostReply))
        sentences << ViewText::tr(
            "Each call seems to take effect at its green point. Without a reply, that may be after its bar.");
    else if (!verdict.order.empty())
        sentences << ViewText::tr(
            "Each call seems to take effect at its green point, between its request and its reply.");
    canvas.begin(keyOf("verdict"), {}, box);
    canvas.backdrop();
    canvas.describe(sentences.front(), sentences.value(1));
    const Ink ink = verdict.kind == Linearizable ? Ink::Leading : Ink::Down;
    canvas.box(box, verdict.kind == NotChecked ? canvas.plain() : canvas.tinted(ink), Edge::Thin);
    QRectF room = box.adjusted(0.6, 0.2, -0.6, -0.1);
    const auto typeOf = [](TextSize size, qsizetype sentence) {
        return Type{size, sentence == 0 ? FontRole::Strong : FontRole::Body};
    };
    const auto heightOf = [&](TextSize size, qsizetype count) {
        double height = 0;
        for (qsizetype i = 0; i < count; ++i)
            height += canvas.heightOfParagraph(room.width(), sentences[i], typeOf(size, i));
        return height;
    };
    TextSize size = TextSize::Small;
    for (const TextSize larger : {TextSize::Body, TextSize::Large})
        if (heightOf(larger, sentences.size()) <= room.height()) size = larger;
    if (heightOf(size, sentences.size()) > room.height()) sentences.resize(1);
    if (verdict.kind == NotLinearizable && heightOf(size, 1) > room.height())
        sentences = {ViewText::tr("Not linearizable: no order explains the red calls.")};
    room.setTop(room.center().y() - heightOf(size, sentences.size()) / 2);
    for (qsizetype i = 0; i < sentences.size(); ++i)
        room.setTop(room.top() + canvas.paragraph(room.adjusted(0, 0, 0, 0.1), sentences[i], typeOf(size, i)));
}

/// Returns the width of the chips. Those of servers that the caption names get room first, and then the leader's.
double drawFoldedServers(Canvas& canvas, const ViewInput& in, const QRectF& line) {
    constexpr Type kChipType{TextSize::Small, FontRole::Strong, Qt::AlignHCenter};
    const auto widthOf = [&](const ServerView* one) {
        return canvas.widthOf(serverWord(one->id, in.cluster.myIds), kChipType) + 1;
    };
    std::vector<const ServerView*> servers;
    servers.reserve(in.cluster.servers.size());
    for (const ServerView& server : in.cluster.servers) servers.push_back(&server);
    std::ranges::stable_partition(servers, [&in](const ServerView* server) { return server->id == in.cluster.leader; });
    sortByNeed(servers, in, [](const ServerView* server) { return ActorId(server->id); });
    double width = 0;
    std::erase_if(servers, [&](const ServerView* server) { return (width += widthOf(server) + 0.25) > line.width(); });
    std::ranges::sort(servers, {}, &ServerView::id);
    QRectF chip(line.topLeft(), QSizeF(0, line.height()));
    for (const ServerView* server : servers) {
        const QString name = serverWord(server->id, in.cluster.myIds);
        chip.setWidth(widthOf(server));
        canvas.begin(keys::card(server->id), {HitKind::Server, server->id}, chip);
        canvas.backdrop();
        if (canvas.hasWords()) canvas.describe(ViewText::tr("Server %1").arg(name), serverSentence(in, *server));
        canvas.box(chip, toneOf(canvas, *server), Edge::Thin, 0.4);
        canvas.text(chip, {name}, kChipType);
        chip.moveLeft(chip.right() + 0.25);
    }
    return chip.left() - line.left();
}

void drawHistoryCards(Canvas& canvas, const ViewInput& in, const HistoryLayout& layout, const QRectF& column) {
    for (const HistoryLayout::Row& row : layout.rows) {
        const ClientView* client = clientIn(in.cluster, row.client);
        if (row.rect.height() < 1.2) continue;
        const double height = std::min(2.6, row.rect.height() - 0.15);
        const QRectF card(column.left(), row.rect.center().y() - height / 2, column.width(), height);
        // A real client that has left is no longer in the cluster, but its calls stay.
        if (client) {
            drawClientCard(canvas, in, *client, card, {});
        } else {
            canvas.begin(keys::card(row.client));
            canvas.box(card, canvas.crashed());
            canvas.userText(card.adjusted(0.4, 0, -0.2, 0), clientWord(row.client), {TextSize::Body, FontRole::Strong});
        }
        canvas.backdrop();
    }
    canvas.begin(keyOf("ensemble line"));
    canvas.text({column.left(), layout.lineY - 0.7, column.width() + 0.3, 1.4},
                {QStringLiteral("ZooKeeper"), QStringLiteral("ZK")}, kHistoryNoteType);
}

QString remarkOnHistory(const HistoryContent& content, const HistoryLayout& layout) {
    if (layout.hiddenClients > 0) return ViewText::tr("%n more clients", nullptr, layout.hiddenClients);
    for (const HistoryCall& call : content.history.calls)
        if (!layout.look.hasPaths && !call.ops.empty() && call.op != OpCode::Sync)
            return QString::fromStdString(call.ops.front().path);
    return {};
}

}  // namespace

void drawHistory(Canvas& canvas, const ViewInput& in, const QRectF& area) {
    const HistoryContent content = historyContentOf(in);
    const double verdictHeight = heightOfVerdict(canvas, area), cardWidth = canvas.isNarrow() ? 3 : 6.2;
    const QRectF heading = lineOf(area, 0, kHeadingHeight - 0.2);
    const QRectF verdict = lineOf(area, area.height() - verdictHeight - 0.3, verdictHeight);
    QRectF start = lineOf(area, verdict.top() - area.top() - kStartLine - 0.1, kStartLine - 0.2);
    const QRectF page(QPointF(area.left() + cardWidth + 0.5, heading.bottom() + 0.2), start.topRight());
    const HistoryLayout layout = historyLayoutOf(canvas, in, content, page);

    drawHeading(canvas, heading.adjusted(0, 0, -kScrollButtonsWidth, 0), ViewText::tr("What the clients saw"),
                remarkOnHistory(content, layout));
    if (layout.isCutOff) markAsCutOff(canvas);
    if (layout.earlier && !in.options.isFile) drawScrollButton(canvas, heading, false, *layout.earlier, true);
    if (layout.later && !in.options.isFile) drawScrollButton(canvas, heading, true, *layout.later, true);
    drawHistoryCards(canvas, in, layout, {area.topLeft(), QSizeF(cardWidth, area.height())});
    drawHistoryFigure(canvas, in, content, layout);

    start.adjust(0, 0, -drawFoldButton(canvas, in, start, ViewKind::Sequence), 0);
    start.adjust(drawFoldedServers(canvas, in, start.adjusted(0, 0, -start.width() * 0.55, 0)) + 0.5, 0, 0, 0);
    const QString values = historyStartWords(content.history);
    canvas.begin(keyOf("starting values"), {}, start);
    canvas.describe(values);
    canvas.userText(start, values, {TextSize::Small});
    drawHistoryVerdict(canvas, in, content, verdict);
    if (!content.history.calls.empty()) return;
    canvas.begin(keyOf("no calls"));
    canvas.paragraph(verdict, ViewText::tr("Each call of a client will be a bar here, from its request to its reply."),
                     softType(canvas, TextSize::Body, Qt::AlignHCenter));
}

}  // namespace zab

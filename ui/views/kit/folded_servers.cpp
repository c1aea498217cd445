// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/kit/folded_servers.h"

#include "engine/simulator/world/command.h"
#include "ui/words/text/stage_words.h"

namespace zab {
namespace {

constexpr double kFoldedGap = 0.4, kFoldedMargin = 0.6;
constexpr Type kFoldedNamesType{TextSize::Body, FontRole::Strong}, kFoldedSmallType{TextSize::Small};

struct FoldedGroup {
    QString state;
    std::vector<const ServerView*> servers;
    double words = 0;         ///< the width of its names and its state, with margins
    std::size_t buttons = 0;  ///< that many of its first servers have a power button
};

/// At most `most`: the last group takes all that are left.
std::vector<FoldedGroup> foldedGroupsOf(const std::vector<const ServerView*>& servers,
                                        const std::function<QString(const ServerView&)>& stateOf, std::size_t most) {
    std::vector<FoldedGroup> groups;
    bool isMixed = false;
    for (const ServerView* server : servers) {
        const QString state = stateOf(*server);
        const auto same = std::ranges::find(groups, state, &FoldedGroup::state);
        if (same != groups.end()) {
            same->servers.push_back(server);
        } else if (groups.size() < most) {
            groups.push_back({state, {server}});
        } else {
            groups.back().servers.push_back(server);
            isMixed = true;
        }
    }
    if (isMixed) groups.back().state.clear();
    return groups;
}

QString foldedStateOf(const FoldedGroup& group) {
    return group.state.isEmpty() ? ViewText::tr("in different states") : group.state;
}

/// Each card gets one button and the room for its words. The width that is left goes to more buttons, in turn.
void shareFoldedLine(const Canvas& canvas, std::vector<FoldedGroup>& groups, double width, double button,
                     const MyIds& ids) {
    const auto count = static_cast<double>(groups.size());
    double spare = width + kFoldedGap - count * (kFoldedGap + button), open = count;
    std::vector<FoldedGroup*> byNeed;
    for (FoldedGroup& group : groups) {
        group.words = 2 * kFoldedMargin + 0.1 +
                      std::max(canvas.widthOf(serverRangeWords(group.servers, ids), kFoldedNamesType),
                               canvas.widthOf(foldedStateOf(group), kFoldedSmallType));
        group.buttons = button > 0 ? 1 : 0;
        byNeed.push_back(&group);
    }
    std::ranges::stable_sort(byNeed, {}, &FoldedGroup::words);
    for (FoldedGroup* group : byNeed) {
        group->words = std::min(group->words, spare / open--);
        spare -= group->words;
    }
    for (std::size_t round = 1; button > 0 && round < static_cast<std::size_t>(kMaxServers); ++round)
        for (FoldedGroup& group : groups)
            if (round < group.servers.size() && spare >= button) ++group.buttons, spare -= button;
}

/// The id above the button says which server it acts on.
void drawFoldedPower(Canvas& canvas, const ServerView& server, const QRectF& place, const MyIds& ids) {
    constexpr double kRadius = 0.72;
    const bool isOn = isRunning(server);
    const QString id = serverWord(server.id, ids);
    canvas.begin(keyOf("folded power", server.id.value), {HitKind::Power, server.id}, place);
    canvas.describe((isOn ? ViewText::tr("Crash %1") : ViewText::tr("Restart %1")).arg(id));
    canvas.onClick(isOn ? Command(powerOff(server.id)) : Command(StartServers{{server.id}}));
    canvas.userText(lineOf(place, 0, 1.05), id, {TextSize::Small, FontRole::Body, Qt::AlignHCenter});
    const QPointF center(place.center().x(), place.bottom() - kRadius);
    const Tone tone = isOn ? canvas.plain() : canvas.solid(Ink::Text, Ink::Surface);
    canvas.circle(center, kRadius, tone, Edge::Thin);
    canvas.icon(center, 1, "power", tone.text);
}

}  // namespace

QString serverRangeWords(const std::vector<const ServerView*>& servers, const MyIds& ids) {
    const auto myIdAt = [&](std::size_t i) { return ids.of(servers[i]->id); };
    QStringList ranges;
    for (std::size_t first = 0, last = 0; first < servers.size(); first = ++last) {
        while (last + 1 < servers.size() && myIdAt(last + 1) == myIdAt(last) + 1) ++last;
        ranges << serverWord(servers[first]->id, ids);
        if (last > first) ranges.back() += QStringLiteral("–") + serverWord(servers[last]->id, ids);
    }
    return ranges.join(QStringLiteral(", "));
}

void drawFoldedServers(Canvas& canvas, const ViewInput& in, const std::vector<const ServerView*>& servers,
                       const std::function<QString(const ServerView&)>& stateOf, const QRectF& line) {
    constexpr double kNarrowest = 9, kWidestId = 3.5;
    double button = 0;
    if (in.options.powerButtons)
        for (const ServerView* server : servers)
            button = std::max(
                button, std::clamp(canvas.widthOf(serverWord(server->id, in.cluster.myIds), kFoldedSmallType) + 0.5,
                                   2.0, kWidestId));
    std::vector<FoldedGroup> groups =
        foldedGroupsOf(servers, stateOf, static_cast<std::size_t>(std::max(1.0, line.width() / (kNarrowest + button))));
    shareFoldedLine(canvas, groups, line.width(), button, in.cluster.myIds);
    double left = line.left();
    for (const FoldedGroup& group : groups) {
        const QString names = serverRangeWords(group.servers, in.cluster.myIds), state = foldedStateOf(group);
        const QRectF words(left, line.top(), group.words, line.height());
        const QRectF card = words.adjusted(0, 0, button * static_cast<double>(group.buttons), 0);
        const bool isFocus =
            std::ranges::any_of(group.servers, [&in](const ServerView* s) { return in.isFocus(s->id); });
        canvas.begin(keyOf("folded", group.servers.front()->id.value), {}, card);
        canvas.describe(names, state);
        canvas.box(card, group.state.isEmpty() ? canvas.plain() : toneOf(canvas, *group.servers.front()),
                   isFocus ? Edge::Bold : Edge::Thin);
        canvas.userText(lineOf(words, 0.2, 1.3, kFoldedMargin), names, kFoldedNamesType);
        canvas.userText(lineOf(words, 1.5, 1.2, kFoldedMargin), state, kFoldedSmallType);
        QRectF place(words.right() - 0.25, line.top() + 0.15, button, line.height() - 0.35);
        for (std::size_t i = 0; i < group.buttons; ++i, place.translate(button, 0))
            drawFoldedPower(canvas, *group.servers[i], place, in.cluster.myIds);
        left = card.right() + kFoldedGap;
    }
}

}  // namespace zab

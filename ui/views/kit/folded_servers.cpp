// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/kit/folded_servers.h"

#include "ui/scene/stage_words.h"
#include "ui/text/server_names.h"

namespace zab {
namespace {

struct FoldedGroup {
    QString state;
    std::vector<const ServerView*> servers;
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

}  // namespace

QString serverRangeWords(const std::vector<const ServerView*>& servers) {
    const auto myIdAt = [&servers](std::size_t i) { return shownMyIds()->of(servers[i]->id); };
    QStringList ranges;
    for (std::size_t first = 0, last = 0; first < servers.size(); first = ++last) {
        while (last + 1 < servers.size() && myIdAt(last + 1) == myIdAt(last) + 1) ++last;
        ranges << serverWord(servers[first]->id);
        if (last > first) ranges.back() += QStringLiteral("–") + serverWord(servers[last]->id);
    }
    return ranges.join(QStringLiteral(", "));
}

void drawFoldedServers(Canvas& canvas, const ViewInput& in, const std::vector<const ServerView*>& servers,
                       const std::function<QString(const ServerView&)>& stateOf, const QRectF& line) {
    constexpr double kNarrowest = 9, kWidest = 30, kGap = 0.4;
    const std::vector<FoldedGroup> groups =
        foldedGroupsOf(servers, stateOf, static_cast<std::size_t>(std::max(1.0, line.width() / kNarrowest)));
    const double pitch = std::min(kWidest, (line.width() + kGap) / std::max<double>(1, std::ssize(groups)));
    QRectF card(line.topLeft(), QSizeF(pitch - kGap, line.height()));
    for (const FoldedGroup& group : groups) {
        const QString names = serverRangeWords(group.servers);
        const QString state = group.state.isEmpty() ? ViewText::tr("in different states") : group.state;
        const bool isFocus =
            std::ranges::any_of(group.servers, [&in](const ServerView* s) { return in.isFocus(s->id); });
        canvas.begin(keyOf("folded", group.servers.front()->id.value), {}, card);
        canvas.describe(names, state);
        canvas.box(card, group.state.isEmpty() ? canvas.plain() : toneOf(canvas, *group.servers.front()),
                   isFocus ? Edge::Bold : Edge::Thin);
        canvas.userText(lineOf(card, 0.2, 1.3, 0.6), names, {TextSize::Body, FontRole::Strong});
        canvas.userText(lineOf(card, 1.5, 1.2, 0.6), state, {TextSize::Small, FontRole::Body});
        card.translate(pitch, 0);
    }
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/names_left_out.h"

#include "engine/simulator/lab/log_entry.h"
#include "ui/views/kit/leftovers.h"
#include "ui/views/kit/znode_facts.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/stage_words.h"

namespace zab {
namespace {

constexpr Type kNameTagType{TextSize::Small, FontRole::Strong, Qt::AlignHCenter};

/// It is null if there is none.
QRectF blankPlaceIn(const Canvas& canvas, std::initializer_list<QRectF> lines, double width) {
    constexpr double kHeight = 1.3;
    constexpr QMarginsF kClearance(0.15, -0.1, 0.15, -0.1);
    for (const QRectF& line : lines) {
        const QRectF strip = lineOf(line, (line.height() - kHeight) / 2, kHeight) + kClearance;
        if (const QRectF place = canvas.blankPlaceInFrame(strip, width + 0.3); !place.isNull())
            return place - kClearance;
    }
    return {};
}

/// Returns the name alone and with the servers that have the thing, the longer first.
QStringList nameWithHolders(const ViewInput& in, const QString& name,
                            const std::function<bool(const ServerView&)>& has) {
    QStringList holders;
    for (const ServerView& server : in.cluster.servers)
        if (has(server)) holders << serverWord(server.id, in.cluster.myIds);
    if (holders.size() == std::ssize(in.cluster.servers)) return {ViewText::tr("%1 on every server").arg(name), name};
    return {ViewText::tr("%1 on %2").arg(name, holders.join(u' ')), name};
}

void drawNameTag(Canvas& canvas, const QString& key, const QStringList& wordings, std::initializer_list<QRectF> lines) {
    for (const QString& words : wordings) {
        const QRectF tag = blankPlaceIn(canvas, lines, canvas.widthOf(words, kNameTagType) + 0.8);
        if (tag.isNull()) continue;
        canvas.begin(key, {}, tag);
        canvas.describe(wordings.front());
        canvas.box(tag, {canvas.color(Ink::Highlight), {}, canvas.color(Ink::Text)}, Edge::Thin, 0.3);
        canvas.text(tag, {words}, kNameTagType);
        return;
    }
}

}  // namespace

void drawNamesLeftOut(Canvas& canvas, const ViewInput& in, std::initializer_list<QRectF> lines) {
    // While the run moves on, one caption stays for several steps, and the tags would be those of another.
    const bool isOfVideo = in.options.isFile && in.cluster.subject.verdict == kNoEvent && !isNarrated(in.trace);
    if (in.isPassing() || isOfVideo) return;
    for (const Zxid zxid : in.subject.writes) {
        if (!in.shows(Detail::Zxids) || canvas.hasLabel(zxidWord(zxid))) continue;
        const auto hasIt = [zxid](const ServerView& server) { return entryAt(server.log, zxid) != nullptr; };
        drawNameTag(canvas, keyOf("named write", zxid.value), nameWithHolders(in, zxidWord(zxid), hasIt), lines);
    }
    for (const std::string& path : in.subject.paths) {
        // The Locks view shortens the names of its znodes in its own way.
        const auto isOfIt = [&path](const RecipeView& recipe) { return path.starts_with(recipe.path + '/'); };
        const bool isDrawn = canvas.hasLabel(shortPathWord(path)) || canvas.hasKey(keys::znode(path));
        if (isDrawn || std::ranges::any_of(in.cluster.recipes, isOfIt)) continue;
        const auto hasIt = [&path](const ServerView& server) { return isRunning(server) && server.tree.find(path); };
        drawNameTag(canvas, keyOf("named znode", path), nameWithHolders(in, shortPathWord(path), hasIt), lines);
    }
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/motion/handovers.h"

#include "ui/drawing/scene/keys.h"
#include "ui/views/motion/tokens.h"

#include <algorithm>

namespace zab {
namespace {

constexpr double kHandoverMs = 400;

/// Whether the thing says or shows something else now, apart from the step's highlight.
bool saysSomethingNew(const ShapeGroup* before, const ShapeGroup& after) {
    return !before || !std::ranges::equal(before->shapes, after.shapes, {}, &Shape::text, &Shape::text);
}

std::vector<const ShapeGroup*> resultsOfHandover(const Handover& handover, const Still& still) {
    std::vector<const ShapeGroup*> results;
    for (const Anchor& anchor : handover.results) {
        results.push_back(still.find(anchor.key));
        for (std::size_t pane = 0; pane < keys::kMostPanes; ++pane)
            results.push_back(still.find(anchor.key + keys::pane(pane)));
    }
    std::erase(results, nullptr);
    const HitTarget& like = handover.resultsLike;
    for (const ShapeGroup& thing : still.scene().things)
        if (like && thing.target.kind == like.kind && thing.target.server == like.server &&
            thing.target.client == like.client)
            results.push_back(&thing);
    return results;
}

/// Returns the still in which a new entry gets onto its disk, or else the end of the motion.
std::size_t stillOfSaving(const ShapeGroup& result, std::span<const Still> stills, std::size_t still) {
    if (result.target.kind != HitKind::LogCell) return stills.size();
    const ServerId owner = result.target.server;
    while (++still < stills.size())
        if (serverIn(stills[still].view(), owner)->lastSynced >= result.target.zxid) break;
    return still;
}

bool followsOtherWrite(const Still& still, Zxid write) {
    const auto isOfOther = [own = keys::followed(write)](const ShapeGroup& thing) {
        return keys::isOfFollowed(thing.key) && !thing.key.startsWith(own);
    };
    return write != Zxid() && still.view().traffic.isOn && std::ranges::any_of(still.scene().things, isOfOther);
}

/// What is drawn on a znode changes with it, and a watch fires because its znode has changed.
QStringList keysThatFollow(const ShapeGroup& znode, const Still& before, const Still& after) {
    QStringList followers;
    for (const Still* still : {&before, &after})
        for (const ShapeGroup& thing : still->scene().things)
            if (keys::isOfWatch(thing.key) || thing.parent == znode.key) followers << thing.key;
    return followers;
}

}  // namespace

Handovers::Handovers(std::span<const Still> stills, const Trace& trace) {
    constexpr std::size_t kMostAtOnce = 40;
    for (std::size_t i = 1; i < stills.size(); ++i) {
        std::vector<Handover> handovers = handoversAmong(trace, stills[i - 1].events(), stills[i].events());
        if (handovers.size() > kMostAtOnce) continue;
        std::erase_if(handovers, [&](const Handover& one) { return followsOtherWrite(stills[i - 1], one.write); });
        std::ranges::reverse(handovers);  // Of several that lead to one thing, the newest has made it what it is.
        for (const Handover& handover : handovers)
            for (const ShapeGroup* result : resultsOfHandover(handover, stills[i]))
                if (!result->shapes.empty() && saysSomethingNew(stills[i - 1].find(result->key), *result) &&
                    !resultsAt(i).contains(result->key))
                    add(handover, *result, stills, i);
    }
}

void Handovers::add(const Handover& handover, const ShapeGroup& result, std::span<const Still> stills,
                    std::size_t still) {
    using Kind = FlightEnd::Kind;
    const Still &before = stills[still - 1], &after = stills[still];
    const auto endAt = [&handover](const ShapeGroup& thing, bool isContainer) {
        if (isContainer && handover.way == Handover::Way::Straight) return FlightEnd();
        return FlightEnd{isContainer ? Kind::Container : Kind::Same, &thing};
    };
    for (const Anchor& anchor : handover.origins) {
        const QString key = anchor.key + keys::paneOf(result.key);
        const ShapeGroup* origin = after.find(key) ? after.find(key) : before.find(key);
        if (!origin || origin->shapes.empty()) continue;
        if (bodyOf(*origin).intersects(bodyOf(result))) return;
        const bool isValue = result.target.kind == HitKind::Value;
        const bool isWords = isValue && result.shapes.front().kind == ShapeKind::Label;
        const ShapeGroup token =
            isWords ? valueTagOf(*origin, result, after.em()) : tokenOf(handover, *origin, result, after.em());
        const FlightEnd to = isWords ? FlightEnd{Kind::Place, &token} : endAt(result, isValue);
        return m_tokens.push_back({Flight(token, endAt(*origin, anchor.isContainer), to, after), still, result.key,
                                   result.target,
                                   isValue && !isWords ? keysThatFollow(result, before, after) : QStringList(),
                                   stillOfSaving(result, stills, still)});
    }
}

void Handovers::askForTime(Schedule& schedule) const {
    for (const Token& token : m_tokens) schedule.require(token.still, token.landsBy, kHandoverMs);
}

double Handovers::msOfValues(std::size_t still, ServerId server) const {
    const auto isValue = [&](const Token& token) {
        return token.still == still && token.target.kind == HitKind::Value && token.target.server == server;
    };
    return std::ranges::any_of(m_tokens, isValue) ? kHandoverMs : 0;
}

double Handovers::msUntilTold(std::size_t still) const {
    const auto isAwaited = [still](const Token& token) {
        const bool isConsequence = token.target.kind == HitKind::Value || token.target.kind == HitKind::LogCell;
        return token.still == still && !isConsequence;
    };
    return std::ranges::any_of(m_tokens, isAwaited) ? kHandoverMs : 0;
}

QSet<QString> Handovers::resultsAt(std::size_t still) const {
    QSet<QString> results;
    for (const Token& token : m_tokens)
        if (token.still == still) results.insert(token.result);
    return results;
}

QHash<QString, std::size_t> Handovers::awaitedAt(const Schedule& schedule, double ms) const {
    QHash<QString, std::size_t> awaited;
    for (const Token& token : m_tokens) {
        const double sinceMs = ms - schedule.msOf(token.still);
        if (sinceMs < 0 || sinceMs >= kHandoverMs) continue;
        for (const QString& key : token.followers + QStringList(token.result))
            if (!awaited.contains(key)) awaited[key] = token.still - 1;
    }
    return awaited;
}

void Handovers::addTo(StageScene& frame, const Schedule& schedule, double ms) const {
    for (const Token& token : m_tokens) {
        const double startMs = schedule.msOf(token.still);
        if (ms >= startMs && ms < startMs + kHandoverMs)
            frame.things.push_back(token.flight.at(softShareOf(ms, startMs, kHandoverMs) * token.flight.length()));
    }
}

}  // namespace zab

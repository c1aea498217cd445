// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/drawing/scene/stage_news.h"

#include "engine/script/language/script.h"
#include "engine/zookeeper/zab/rules.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/property_words.h"
#include "ui/words/text/stage_words.h"

#include <algorithm>

namespace zab {
namespace {

constexpr std::ptrdiff_t kMostShownPaths = 4;  ///< each is a row of every card

}  // namespace

std::map<int, QString> stageReasons(const ClusterView& view, const Trace& trace) {
    std::map<int, QString> reasons;
    for (const ServerView& s : view.servers) {
        if (s.refusal == RuleId::None) continue;
        const EventId id = s.lastDecision;
        if (trace.has(id) && trace.at(id).rule == s.refusal)
            reasons[s.id.value] = ruleSentence(trace.at(id), trace.myIds());
    }
    return reasons;
}

std::vector<StageVariant> stageVariants(const Scenario& scenario) {
    const Variants& v = scenario.ensemble.variants;
    std::vector<StageVariant> shown;
    for (std::size_t i = 0; i < static_cast<std::size_t>(Seal::Count_); ++i) {
        const std::string name(sealInfo(static_cast<Seal>(i)).id);
        if (!v.holds(static_cast<Seal>(i)))
            shown.push_back({name, StageText::tr("disabled: %1").arg(QString::fromStdString(name))});
    }
    for (std::size_t i = 0; i < static_cast<std::size_t>(Defect::Count_); ++i) {
        const std::string name = toString(static_cast<Defect>(i));
        if (v.has(static_cast<Defect>(i)))
            shown.push_back(
                {name, v.release
                           ? StageText::tr("as in %1: %2").arg(releaseText(*v.release), QString::fromStdString(name))
                           : QString::fromStdString(name)});
    }
    return shown;
}

std::string calledPath(const BranchInfo& branch, const Trace& trace) {
    constexpr std::size_t kMostActions = 512;
    if (branch.path.empty()) return {};
    const std::size_t end = trace.actionsBefore(trace.size());
    for (std::size_t i = end; i-- > 0;) {
        if (end - i > kMostActions) return branch.path;
        const Event* action = trace.find(trace.actions()[i].event);
        if (action && std::get_if<StartRecipe>(trace.command(*action))) return {};
        const auto* call = action ? std::get_if<ClientCall>(trace.command(*action)) : nullptr;
        if (call && isValidPath(call->request.path()) && !isSequential(call->request.mode()))
            return call->request.path();
    }
    return {};
}

std::vector<std::string> stagePaths(const Scenario& scenario, const std::string& followed) {
    const std::vector<std::string>& shown = scenario.shown.paths;
    std::vector<std::string> paths(shown.begin(), shown.begin() + std::min(std::ssize(shown), kMostShownPaths));
    if (!followed.empty() && std::ranges::count(paths, followed) == 0) paths.push_back(followed);
    return paths;
}

HitTarget targetOf(const Selection& s) {
    HitTarget t;
    t.server = s.server;
    switch (s.kind) {
        case Selection::Kind::Server: t.kind = HitKind::Server; break;
        case Selection::Kind::Client: t = {.kind = HitKind::Client, .client = s.client}; break;
        case Selection::Kind::RecipePart:
            t = {.kind = s.client ? HitKind::RecipePart : HitKind::RecipeTitle, .client = s.client, .path = s.path};
            break;
        case Selection::Kind::Link:
            t.kind = HitKind::Link;
            t.server = std::min(s.server, s.other);
            t.other = std::max(s.server, s.other);
            break;
        case Selection::Kind::Packet:
            t.kind = HitKind::Packet;
            t.sequence = s.packet;
            t.event = s.event;
            break;
        case Selection::Kind::Proposal:
            t.kind = HitKind::Proposal;
            t.zxid = s.zxid;
            break;
        case Selection::Kind::Event:
            t.kind = HitKind::Decision;
            t.event = s.event;
            break;
        case Selection::Kind::Property:
        case Selection::Kind::Variant:
            t.kind = s.kind == Selection::Kind::Property ? HitKind::Property : HitKind::Variant;
            t.path = s.path;
            break;
        case Selection::Kind::Znode:
            t.kind = HitKind::Value;
            t.path = s.path;
            break;
        case Selection::Kind::None: return {};
    }
    return t;
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/scene/stage_news.h"

#include "engine/script/script.h"
#include "engine/zab/rules.h"
#include "ui/scene/stage_words.h"
#include "ui/text/eureka_words.h"
#include "ui/text/event_text.h"
#include "ui/text/property_words.h"

#include <algorithm>

namespace zab {
namespace {

/// A decision is shown while it is news: for this long in virtual time, or while hardly anything happened since.
constexpr SimTime kDecisionNews = msec(60);
constexpr EventId kDecisionNewsEvents = 40;
constexpr std::size_t kMostNewsBubbles = 3;
constexpr std::ptrdiff_t kMostShownPaths = 4;  ///< each is a row of every card
constexpr EventId kStepEvents = 300;           ///< hardly any step has more

/// Something reaches a server: a step of it begins.
bool isInputOfServer(EventKind kind) {
    return kind == EventKind::PacketDelivered || kind == EventKind::TimerFired || kind == EventKind::FsyncDone ||
           kind == EventKind::ServerStarted || kind == EventKind::Command;
}

/// A class reads one thing at a time: no callback for a change of state, and beside a lesson's text nothing older than
/// it.
bool distracts(const Event& decision, const Trace& trace) {
    if (decision.kind == EventKind::CallbackStarted &&
        decision.args[1] == static_cast<std::int64_t>(WatchEventType::None))
        return true;
    const Event& newest = trace.at(trace.size() - 1);
    return newest.kind == EventKind::Say && decision.time < newest.time && !isOfVariant(decision.rule);
}

EventId ifNews(EventId id, const ClusterView& view, const Trace& trace) {
    if (!trace.has(id) || trace.at(id).rule == RuleId::None) return kNoEvent;
    const bool old = trace.at(id).time + kDecisionNews < view.now && id + kDecisionNewsEvents < trace.size();
    return old ? kNoEvent : id;
}

EventId decisionOf(const ServerView& server, const ClusterView& view, const Trace& trace) {
    // What a broken rule or a defect has decided stands until the next input of that server: what the same step decides
    // after it is what the protocol does anyway, and would hide the one thing that the run is about.
    for (EventId id = trace.size() - 1; id >= trace.firstKept() && id > server.lastDecision - kStepEvents; --id) {
        const Event& e = trace.at(id);
        if (e.actor != ActorId(server.id)) continue;
        if (isOfVariant(e.rule)) return ifNews(id, view, trace);
        if (id <= server.lastDecision && isInputOfServer(e.kind)) break;
    }
    return ifNews(server.lastDecision, view, trace);
}

}  // namespace

std::vector<StageDecision> stageDecisions(const ClusterView& view, const Trace& trace, const Progress& progress,
                                          const ClientStories& stories, bool projector) {
    std::vector<EventId> news;
    for (const ServerView& s : view.servers)
        if (const EventId id = decisionOf(s, view, trace); id != kNoEvent) news.push_back(id);
    for (const ClientView& c : view.clients)
        if (const EventId id = ifNews(stories.lastDecision(c.id), view, trace); id != kNoEvent) news.push_back(id);
    const std::optional<Asking>& asking = progress.asking;
    if (progress.asks || (asking && asking->stage == Asking::Stage::Revealed))
        news.clear();  // nothing gives the answer away, or hides its rings
    if (const Event* command = trace.lastMoment(EventKind::Command, trace.size()))  // it may have made them false
        std::erase_if(news, [&](EventId id) { return id < command->id && !isOfVariant(trace.at(id).rule); });
    if (projector) std::erase_if(news, [&](EventId id) { return distracts(trace.at(id), trace); });
    std::sort(news.rbegin(), news.rend());
    if (news.size() > kMostNewsBubbles) news.resize(kMostNewsBubbles);
    std::vector<StageDecision> decisions;
    for (const EventId id : news) {
        const Event& e = trace.at(id);
        const QString title = isOfEureka(e)                  ? deciderText(e)
                              : e.kind == EventKind::Decided ? StageText::tr("%1 decides").arg(actorText(e.actor))
                              : e.kind == EventKind::Ignored
                                  ? StageText::tr("%1: ignored").arg(actorText(e.actor))
                                  : StageText::tr("%1: %2").arg(actorText(e.actor), kindName(e.kind));
        decisions.push_back({e.actor.server(), id, title, ruleSentence(e), e.actor.client()});
    }
    return decisions;
}

std::map<int, QString> stageReasons(const ClusterView& view, const Trace& trace) {
    std::map<int, QString> reasons;
    for (const ServerView& s : view.servers) {
        if (s.refusal == RuleId::None) continue;
        const EventId id = s.lastDecision;
        if (trace.has(id) && trace.at(id).rule == s.refusal) reasons[s.id.value] = ruleSentence(trace.at(id));
    }
    return reasons;
}

std::vector<StageVariant> stageVariants(const Scenario& scenario) {
    const Variants& v = scenario.ensemble.variants;
    std::vector<StageVariant> shown;
    for (std::size_t i = 0; i < static_cast<std::size_t>(Seal::Count_); ++i) {
        const std::string name(sealInfo(static_cast<Seal>(i)).id);
        if (!v.holds(static_cast<Seal>(i)))
            shown.push_back({name, StageText::tr("switched off: %1").arg(QString::fromStdString(name))});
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
        case Selection::Kind::Client:
        case Selection::Kind::RecipePart:
            t.kind = HitKind::Client;
            t.client = s.client;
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
        case Selection::Kind::None: return {};
    }
    return t;
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/details/explanation.h"

#include "engine/core/base/event_traits.h"
#include "engine/simulator/trace/event_fields.h"
#include "ui/narration/narrator.h"
#include "ui/text/event_text.h"

#include <algorithm>

namespace zab {
namespace {

constexpr int kMaxSearched = 5000;

std::vector<Explanation::Step> stepsOf(const std::vector<EventId>& story, const Trace& trace) {
    std::vector<Explanation::Step> steps;
    std::size_t index = 0;
    for (const QString& sentence : Narrator(trace).story(story)) {
        if (steps.empty() || steps.back().sentence != sentence) steps.push_back({story[index], sentence});
        ++index;
    }
    return steps;
}

/// The event with the most telling of its causes. A decision is a result of the same input as the packet that it sends,
/// so the results of each cause count too.
std::vector<EventId> storyOf(EventId last, const Trace& trace) {
    constexpr int kLongestChain = 60;
    constexpr std::size_t kMaxResults = 16;
    std::vector<const Event*> told;
    const auto consider = [&](const Event& e) {
        const auto isAlike = [&e](const Event* other) { return other->kind == e.kind; };
        const bool isRepeated = e.kind == trace.at(last).kind || std::ranges::any_of(told, isAlike);
        const bool isWorthTelling = importance(e) >= kProtocolStep && !hasTrait(e.kind, trait::Status);
        if (!isRepeated && isWorthTelling) told.push_back(&e);
    };
    EventId root = last;
    for (int links = 0; links < kLongestChain && trace.has(trace.at(root).cause); ++links) {
        const EventId result = std::exchange(root, trace.at(root).cause);
        if (trace.at(root).kind == EventKind::Command || isNoise(trace.at(result))) break;
        consider(trace.at(root));
        for (const EventId sibling : trace.effects(root, kMaxResults))
            if (sibling < result) consider(trace.at(sibling));
    }
    const bool hasCommand = root != last && trace.at(root).kind == EventKind::Command;
    std::ranges::stable_sort(told, std::greater(), [](const Event* e) { return importance(*e); });
    told.resize(std::min(told.size(), Explanation::kMaxSteps - (hasCommand ? 2 : 1)));
    std::vector<EventId> story{last};
    if (hasCommand) story.push_back(root);
    for (const Event* e : told) story.push_back(e->id);
    std::ranges::sort(story);
    return story;
}

/// The command that this event follows from; kNoEvent if it follows from a timeout or a ping.
EventId commandBehind(EventId id, const Trace& trace) {
    for (int links = 0; links < kMaxSearched && trace.has(id) && !isNoise(trace.at(id));
         ++links, id = trace.at(id).cause)
        if (trace.at(id).kind == EventKind::Command) return id;
    return kNoEvent;
}

/// How the server came to its present state, from its own events: why it last looked for a leader, its last vote, and
/// the result.
std::vector<EventId> storyOfState(const ServerView& server, const Trace& trace) {
    using enum EventKind;
    std::vector<EventId> story;
    const auto has = [&](EventKind kind) {
        return std::ranges::any_of(story, [&](EventId id) { return trace.at(id).kind == kind; });
    };
    EventId id = trace.lastOf(server.id, trace.size());
    for (int searched = 0; id != kNoEvent && searched < kMaxSearched; ++searched, id = trace.lastOf(server.id, id)) {
        const Event& e = trace.at(id);
        const bool hasStopped = e.kind == ServerCrashed || e.kind == ServerExited || e.kind == ServerRefused;
        if (server.life != ServerLife::Up) {
            if (!hasStopped && e.kind != ServerFrozen) continue;
            const bool isByCommand = trace.has(e.cause) && trace.at(e.cause).kind == Command;
            return isByCommand && e.kind != ServerRefused ? std::vector{e.cause} : storyOf(id, trace);
        }
        const bool isResult = e.kind == LeaderEstablished || e.kind == LeaderElected || e.kind == VoteChanged;
        if (isResult && !has(e.kind)) story.push_back(id);
        if (e.kind != StateChanged || fields::State{e}.state() != ServerState::Looking) continue;
        const EventId command = commandBehind(id, trace);
        if (command == kNoEvent || story.size() + 2 <= Explanation::kMaxSteps) story.push_back(id);
        if (command != kNoEvent) story.push_back(command);
        break;
    }
    std::ranges::reverse(story);
    return story;
}

QString nextFor(ActorId actor, const ClusterView& view) {
    const auto isComing = [actor](const PacketView& p) {
        return p.to == actor && !p.held && p.type != MessageType::Ping && p.type != MessageType::ClientPing;
    };
    const PacketView* packet = nullptr;
    for (const PacketView& p : view.packets)
        if (isComing(p) && (!packet || p.due < packet->due)) packet = &p;
    for (const PendingView& pending : view.pending) {
        if (packet && pending.due >= packet->due) break;
        if (pending.actor != actor) continue;
        const QString wait = durationText(pending.due - view.now);
        if (pending.what == PendingView::What::Disk)
            return Explanation::tr("Its disk will finish writing in %1.").arg(wait);
        if (pending.what == PendingView::What::Timer && pending.detail == static_cast<int>(TimerKind::FinalizeWait))
            return Explanation::tr("It will accept the election result in %1, unless a better vote arrives.").arg(wait);
    }
    if (!packet) return {};
    return filled(
        Explanation::tr("%1 from %2 will arrive in %3."),
        {messageText(packet->type), actorText(packet->from, view.myIds), durationText(packet->due - view.now)});
}

Explanation explainServer(const ServerView& server, const Trace& trace, const ClusterView& view) {
    const QString name = actorText(server.id, trace);
    Explanation said;
    std::vector<EventId> story = storyOfState(server, trace);
    if (server.life != ServerLife::Up) {
        const bool isFrozen = server.life == ServerLife::Frozen;
        said.question =
            (isFrozen ? Explanation::tr("Why is %1 frozen?") : Explanation::tr("Why is %1 down?")).arg(name);
        said.next = isFrozen ? Explanation::tr("It does nothing until it is thawed.")
                             : Explanation::tr("It stays down until it is started.");
    } else if (!server.outstanding.empty()) {
        const ProposalView& oldest = server.outstanding.front();
        said.question =
            Explanation::tr("Why is %1 not committed yet?").arg(operandText(oldest.zxid.value, OperandType::Zxid));
        story = trace.has(oldest.reason) ? storyOf(oldest.reason, trace) : std::vector<EventId>();
    } else {
        said.question = Explanation::tr("Why is %1 %2?").arg(name, QString::fromUtf8(stateName(server.state)));
    }
    said.steps = stepsOf(story, trace);
    if (server.life == ServerLife::Up) said.next = nextFor(server.id, view);
    return said;
}

}  // namespace

Explanation explain(const Selection& selection, const Inspection& inspection, const Trace& trace,
                    const ClusterView& view) {
    const auto server = std::ranges::find(view.servers, selection.server, &ServerView::id);
    if (selection.kind == Selection::Kind::Server && server != view.servers.end())
        return explainServer(*server, trace, view);
    Explanation said;
    said.question = Explanation::tr("Why did this happen?");
    const bool speaksForItself = selection.kind == Selection::Kind::Property ||
                                 selection.kind == Selection::Kind::Variant ||
                                 selection.kind == Selection::Kind::RecipePart || !trace.has(inspection.event);
    if (!speaksForItself) said.steps = stepsOf(storyOf(inspection.event, trace), trace);
    else if (!inspection.why.isEmpty()) said.steps.push_back({kNoEvent, inspection.why});
    if (selection.kind == Selection::Kind::Variant || selection.kind == Selection::Kind::Property)
        said.question = Explanation::tr("What does this mean?");
    if (selection.client) said.next = nextFor(selection.client, view);
    return said;
}

Explanation explainAnswer(const std::vector<EventId>& story, const Trace& trace) {
    return {Explanation::tr("Why is that the answer?"), stepsOf(story, trace), {}};
}

}  // namespace zab

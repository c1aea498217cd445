// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/sequence/history_faults.h"

#include "engine/simulator/facts/reach.h"
#include "engine/simulator/world/command_traits.h"
#include "engine/simulator/world/scenario.h"
#include "engine/zookeeper/zab/rules.h"
#include "ui/views/kit/parts.h"
#include "ui/views/sequence/sequence_story.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/fault_words.h"
#include "ui/words/text/stage_words.h"

#include <map>

namespace zab {
namespace {

struct OpenFault {
    const Event* event = nullptr;
    CommandTraits traits = {};
    EventId to = kNoEvent;
};

/// A link has two ends, and a repair need not name both.
void repair(OpenFault& fault, const CommandTraits& by, EventId event) {
    using Part = CommandTraits::Part;
    CommandTraits& broken = fault.traits;
    const bool isOfClient = broken.client && broken.servers.count() == 0;
    const bool namesClient = by.client <= broken.client && broken.client <= std::max(by.client, by.lastClient);
    const bool restartsClient = broken.part == Part::Process && by.kind == CommandTraits::Kind::Connect;
    if (fault.to != kNoEvent || (by.part != broken.part && !(isOfClient && restartsClient))) return;
    const ServerSet left = broken.servers - by.servers;
    const bool isOfLink = broken.part == Part::Links || broken.part == Part::LinkQuality;
    const bool isOver = isOfClient ? namesClient || (isOfLink && !by.client && by.servers.count() > 2)
                                   : left.count() == 0 || (isOfLink && left.count() < broken.servers.count());
    if (isOver) fault.to = event;
    broken.servers = left;
}

/// A slow link is the usual reason for a stale read, so its band says how slow it is.
QString wordsOfFault(const Command& command, const MyIds& ids) {
    QString words = sequenceActionWords(command, ids);
    const auto* link = std::get_if<SetLink>(&command);
    if (!link || link->lossPpm > 0 || link->duplicatePpm > 0) return words;
    const QString ends = serverWord(link->a, ids) + (link->b ? QChar(u'–') + serverWord(link->b, ids) : QString());
    return ViewText::tr("link %1 takes %2").arg(ends, durationWord(link->latency));
}

/// A refusal is how ZooKeeper keeps a session from going back in time. Of a client's retries, the first stands for all.
void addRefusals(std::vector<FaultBand>& bands, const ViewInput& in, EventId first) {
    std::map<std::pair<ActorId, ActorId>, EventId> refusals;
    in.trace.newest({.kinds = {EventKind::Decided}, .from = std::max(first, in.oldestEvent())}, [&](const Event& e) {
        if (e.rule == RuleId::ClientAheadRefused) refusals[{e.actor, e.peer}] = e.id;
        return false;
    });
    for (const auto& [ends, event] : refusals)
        bands.push_back({ViewText::tr("%1 refuses %2, which is ahead")
                             .arg(actorText(ends.first, in.trace), actorText(ends.second, in.trace)),
                         event, event});
}

}  // namespace

std::vector<FaultBand> faultBandsOf(const ViewInput& in, EventId first) {
    constexpr std::size_t kMostActions = 512;
    Scenario ensemble;  // Only its size matters, because the trace has the roles.
    ensemble.ensemble.members.resize(in.cluster.servers.size());
    std::vector<OpenFault> faults;
    const std::size_t end = in.trace.actionsBefore(in.trace.size());
    for (std::size_t i = end - std::min(end, kMostActions); i < end; ++i) {
        const ActionMark& action = in.trace.actions()[i];
        const bool matters = action.role == CommandRole::Fault || !faults.empty();
        const Event* e = matters && !in.trace.beginning().hides(action.event) ? in.trace.find(action.event) : nullptr;
        const Command* command = e ? in.trace.command(*e) : nullptr;
        if (!command) continue;
        const CommandTraits traits = traitsOf(*command, ensemble);
        if (traits.kind == CommandTraits::Kind::Armed) continue;  // It is drawn where it hits.
        if (action.role == CommandRole::Fault) {
            faults.push_back({e, traits, traits.part == CommandTraits::Part::Nothing ? e->id : kNoEvent});
        } else if (action.role == CommandRole::Repair || traits.kind == CommandTraits::Kind::Connect) {
            for (OpenFault& fault : faults) repair(fault, traits, e->id);
        }
    }
    std::vector<FaultBand> bands;
    for (const OpenFault& fault : faults)
        if (fault.to == kNoEvent || fault.to >= first)
            bands.push_back(
                {wordsOfFault(*in.trace.command(*fault.event), in.cluster.myIds), fault.event->id, fault.to});
    for (const Event* hit = in.trace.newest({.kinds = {EventKind::FaultInjected}, .from = first}); hit;
         hit = in.trace.newest({.kinds = {EventKind::FaultInjected}, .before = hit->id, .from = first}))
        bands.push_back(
            {ViewText::tr("%1: %2").arg(actorText(hit->actor, in.trace), faultLabel(*hit)), hit->id, hit->id});
    addRefusals(bands, in, first);
    std::ranges::sort(bands, {}, &FaultBand::from);
    return bands;
}

}  // namespace zab

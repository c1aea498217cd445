// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/timeline/lane_bands.h"

#include "engine/real_ensemble/observed/observed_events.h"
#include "engine/simulator/trace/event_fields.h"

namespace zab {

LaneBand::State laneStateOf(ServerState state) {
    switch (state) {
        case ServerState::Looking: return LaneBand::State::Looking;
        case ServerState::Following: return LaneBand::State::Following;
        case ServerState::Leading: return LaneBand::State::Leading;
        case ServerState::Observing: return LaneBand::State::Observing;
    }
    return LaneBand::State::Unknown;
}

const char* leadingWord(bool isStandalone) { return isStandalone ? "STANDALONE" : "LEADING"; }

Ink bandInk(const LaneBand& band) {
    using S = LaneBand::State;
    if (band.frozen) return Ink::Track;
    switch (band.state) {
        case S::Looking: return Ink::Looking;
        case S::Following: return Ink::Following;
        case S::Leading: return band.isStandalone ? Ink::Following : Ink::Leading;
        case S::Observing: return Ink::Observing;
        case S::Connected: return Ink::Client;
        case S::Down:
        case S::Expired: return Ink::DownSurface;
        case S::Unconnected:
        case S::NotServing: return Ink::Raised;
        case S::Unknown: break;
    }
    return band.certainty == Certainty::Unknown ? Ink::Surface : Ink::Track;
}

void LaneBands::take(const Event& e, const Trace& trace, int servers) {
    if (trace.observedSince()) takeObservedState(e, trace);
    else takeState(e, trace);
    if (e.kind == EventKind::LinkCut || e.kind == EventKind::LinkHealed) takeCut(e, servers);
}

void LaneBands::takeState(const Event& e, const Trace& trace) {
    using K = EventKind;
    using S = LaneBand::State;
    const auto become = [&](S state) {
        LaneBand band{{}, state, state == S::Connected ? e.peer.server() : ServerId(), false, lastBand(e.actor).cutOff};
        band.isStandalone =
            state == S::Leading && trace.has(e.id - 1) && trace.at(e.id - 1).rule == RuleId::StandaloneServes;
        setBand(e.actor, band, RunSpot::after(e));
    };
    const auto turn = [&](bool LaneBand::* flag, bool on) {
        LaneBand band = lastBand(e.actor);
        band.*flag = on;
        setBand(e.actor, band, RunSpot::after(e));
    };
    switch (e.kind) {
        case K::ServerStarted: return become(trace.has(e.id) ? S::Looking : S::Unknown);
        case K::StateChanged: return become(laneStateOf(fields::State{e}.state()));
        case K::ServerCrashed:
        case K::ServerExited:
        case K::ServerRefused: return become(S::Down);
        case K::ClientConnected: return become(S::Connected);
        case K::ClientConnecting:
        case K::ClientDisconnected:
        case K::ClientRefused: return become(S::Unconnected);
        case K::ClientReply:  // A client whose close got its reply sends no Disconnect.
            if (fields::Call{e}.op() == OpCode::CloseSession && lastBand(e.actor).state == S::Connected)
                become(S::Unconnected);
            return;
        case K::PacketSent:  // all that tells of a client that crashes
            if (e.message == MessageType::Disconnect && e.actor.isClient() &&
                ActorId(lastBand(e.actor).server) == e.peer)
                become(S::Unconnected);
            return;
        case K::ClientSessionExpired: return become(S::Expired);
        case K::ServerFrozen:
        case K::ClientFrozen: return turn(&LaneBand::frozen, true);
        case K::ServerThawed:
        case K::ClientThawed: return turn(&LaneBand::frozen, false);
        case K::ClientCut:
        case K::ClientHealed: return turn(&LaneBand::cutOff, e.kind == K::ClientCut);
        default: return;
    }
}

void LaneBands::takeObservedState(const Event& e, const Trace& trace) {
    using S = LaneBand::State;
    if (!e.actor.isServer()) return;
    LaneBand band = lastBand(e.actor);
    const auto become = [&](S state) {
        band.certainty = real::certaintyOf(e, trace);
        band.state = band.certainty == Certainty::Unknown ? S::Unknown : state;
        band.frozen = false;
    };
    switch (e.kind) {
        case EventKind::ServerStarted:
        case EventKind::PhaseChanged: become(S::NotServing); break;
        case EventKind::StateChanged:
            become(laneStateOf(fields::State{e}.state()));
            band.isPreparing = band.state != S::Looking;
            break;
        case EventKind::LeaderEstablished:
        case EventKind::ServerServing: band.isPreparing = false; break;
        case EventKind::ServerCrashed: become(S::Down); break;
        case EventKind::ServerFrozen:
        case EventKind::ServerThawed:
            become(band.state);
            band.frozen = e.kind == EventKind::ServerFrozen;
            break;
        case EventKind::FsyncStarted:
        case EventKind::FsyncDone: band.waitsForDisk = e.kind == EventKind::FsyncStarted; break;
        default: return;
    }
    band.isPreparing = band.isPreparing && band.hasServerState();
    if (of(e.actor).empty() && band.state == S::Down && e.kind != EventKind::ServerCrashed) {
        band.state = S::Unknown;
        band.certainty = Certainty::Unknown;
    }
    setBand(e.actor, band, RunSpot::after(e));
}

void LaneBands::takeCut(const Event& e, int servers) {
    for (const auto& [one, other] : {std::pair(e.actor, e.peer), std::pair(e.peer, e.actor)}) {
        if (!other.isServer()) continue;
        LaneBand band = lastBand(one);
        if (one.isServer()) {
            if (e.kind == EventKind::LinkCut) m_cuts[one].insert(other);
            else m_cuts[one].erase(other);
            band.cutOff = 2 * std::ssize(m_cuts[one]) >= servers;
        } else if (e.kind == EventKind::LinkHealed) {
            band.cutOff = false;
        }
        setBand(one, band, RunSpot::after(e));
    }
}

LaneBand LaneBands::lastBand(ActorId actor) const {
    const std::span<const LaneBand> all = of(actor);
    return all.empty()
               ? LaneBand{{}, actor.isServer() ? LaneBand::State::Down : LaneBand::State::Unconnected, {}, false, false}
               : all.back();
}

void LaneBands::setBand(ActorId actor, LaneBand band, RunSpot from) {
    std::vector<LaneBand>& all = m_bands[actor];
    if (!all.empty()) band.from = all.back().from;
    if (!all.empty() && band == all.back()) return;
    band.from = from;
    all.push_back(band);
}

std::span<const LaneBand> LaneBands::of(ActorId actor) const {
    const auto found = m_bands.find(actor);
    return found == m_bands.end() ? std::span<const LaneBand>() : std::span<const LaneBand>(found->second);
}

}  // namespace zab

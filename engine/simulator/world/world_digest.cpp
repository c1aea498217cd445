// SPDX-License-Identifier: GPL-3.0-or-later
// One number for the state of a world. A newer part counts only where it is in use, so that older runs keep theirs.
#include "engine/core/base/digest.h"
#include "engine/simulator/world/fault_commands.h"

namespace zab {

std::uint64_t World::digest() const {
    Digest d;
    d.add(m_now.us);
    d.add(m_sequence);
    for (const auto& host : m_hosts) {
        const Replica& r = host->server.replica();
        d.add(static_cast<int>(host->life));
        d.add(static_cast<int>(r.state()));
        d.add(static_cast<int>(r.phase()));
        d.add(r.leader().value);
        d.add(r.lastProcessed().value);
        d.add(r.history());
        d.add(r.round());
        d.add(r.disk().acceptedEpoch.value_or(-1));
        d.add(r.disk().currentEpoch.value_or(-1));
        d.add(r.disk().log.last().value);
        d.add(static_cast<std::uint64_t>(r.disk().log.unsynced()));
        d.add(static_cast<std::uint64_t>(r.disk().log.claimed()));
        d.add(host->clock.percent);
        d.add(host->server.tree().digest());
        d.add(static_cast<std::uint64_t>(host->server.emptyContainers()));
    }
    for (const auto& c : m_clients) {
        d.add(static_cast<int>(c->client.state()));
        d.add(c->client.session().value);
        d.add(c->client.lastZxid().value);
        d.add(c->client.outstanding());
        d.add(static_cast<std::uint64_t>(c->client.events().waiting().size()));
        d.add(c->client.events().running() ? c->client.events().until().us : 0);
        d.add(c->client.events().callbackTime().us);
        d.add(c->client.watches().size());
        d.add(c->client.next().value);
        d.add(c->client.retryAt().us);
        d.add(c->client.lastXid());
        d.add(static_cast<std::uint64_t>(c->client.auth().size()));
        d.add(static_cast<std::uint64_t>(c->client.oldEvents().size()));
        d.add(c->frozen);
        d.add(static_cast<std::uint64_t>(c->arrived.size()));
        d.add(static_cast<std::uint64_t>(c->told.size()));
        if (c->cutUp | c->cutDown) d.add(std::uint64_t{c->cutUp} << 32 | c->cutDown);
        if (!c->client.recipes().empty()) d.add(c->client.recipes().digest());
        if (c->client.traffic().state() != TrafficJob::State::Off) c->client.traffic().addTo(d);
    }
    for (const auto& [path, resource] : *m_resources) {
        d.add(std::string_view(path));
        d.add(resource.highest.value);
        d.add(resource.accepted);
        d.add(resource.rejected);
    }
    digestServices(d);
    addFaultsTo(d, m_faults);
    std::uint64_t pending = 0;  // void timers are forgotten at some time or other: they do not count
    m_pending.forEach([&](const PendingInput& in) { pending += !isVoid(in); });
    d.add(pending);
    return d.value();
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
// What of a server above its replica, and of the packets that it speaks in, can matter later. Every member is named.
#include "engine/zookeeper/server/server.h"

namespace zab {
namespace {

void addPaths(StateDigest& d, const std::vector<std::string>& paths) {
    d.add(paths.size());
    for (const std::string& path : paths) d.add(std::string_view(path));
}

void addIds(StateDigest& d, const std::shared_ptr<const AuthIds>& ids) { d.add(std::string_view(ids ? juteOf(*ids) : std::string())); }

void addReply(StateDigest& d, const Reply& r) {
    const auto& [error, op, zxid, path, data, isNull, number, children, stat, acl, ids, parts] = r;
    d.add(error, op, zxid, std::string_view(path), std::string_view(data), isNull, number, parts.size());
    addPaths(d, children);
    if (!acl.isOpen() || !ids.empty()) d.add(std::string_view(juteOf(acl, ids)));
    for (const Reply& part : parts) addReply(d, part);
    const auto& [czxid, mzxid, pzxid, ctime, mtime, version, cversion, aversion, owner, length, count] = stat;
    d.add(czxid, mzxid, pzxid, version, cversion, aversion, owner, length, count);
    (void)ctime, (void)mtime;   // time
}

}  // namespace

void ConnectRequest::addTo(StateDigest& d) const { d.add(lastZxidSeen, timeoutMs, session, std::string_view(password), readOnly, std::string_view(address)); }
void ConnectResponse::addTo(StateDigest& d) const { d.add(timeoutMs, session, readOnly); }
void ClientCallBody::addTo(StateDigest& d) const { d.add(xid, request.op(), std::string_view(juteOf(request))); }
void ClientReplyBody::addTo(StateDigest& d) const {
    d.add(xid, op);
    addReply(d, reply);
}
void WatcherEventBody::addTo(StateDigest& d) const { d.add(type, std::string_view(path)); }
void ForwardedCall::addTo(StateDigest& d) const {
    d.add(session, *call);
    addIds(d, ids);
}
void Revalidation::addTo(StateDigest& d) const { d.add(session, timeoutMs, valid); }
void TouchedSessions::addTo(StateDigest& d) const {
    d.add(sessions.size());
    for (const auto& [session, timeout] : sessions) d.add(session, timeout);
}

void Server::addTo(StateDigest& d) const {
    const auto& [zab, znodes, prep, watchTable, connections, bySession, pending, submitted, committed, applied, processorTimes, inProcess, unread, tracked, touched, nextSession, firstLocalSession, leadsSince, containerCheck, emptyContainers] = *this;
    d.add(zab, znodes, prep, watchTable, connections.size());
    for (const auto& [client, c] : connections) {
        const auto& [owner, id, session, timeoutMs, ready, ids, used, outstanding, paused, arrived] = c;
        d.add(client, owner, id, session, timeoutMs, ready, outstanding, paused, arrived.size());
        addIds(d, ids);
        (void)used;   // time
        for (const Message& m : arrived) addMessage(d, m);
    }
    d.add(bySession.size());
    for (const auto& [session, client] : bySession) d.add(session, client);
    d.add(pending.size());
    for (const auto& [queue, requests] : pending) {
        d.add(queue, requests.size());
        for (const auto& [session, connection, call] : requests) d.add(session, connection, *call);
    }
    for (const auto& [request, owner, ids] : submitted) {
        d.add(request.session, request.connection, *request.call, owner);
        addIds(d, ids);
    }
    for (const Committed& c : committed) {
        if (const auto* sync = std::get_if<Waiting>(&c)) d.add(sync->session, *sync->call, applied);
        else d.add(std::get<output::Apply>(c).txn->zxid, applied);
    }
    for (const SimTime time : processorTimes) d.add(time.us);
    (void)inProcess, (void)unread;            // counted from what stands above
    d.add(tracked.size());
    for (const auto& [session, t] : tracked) {
        const auto& [timeoutMs, expires, owner, closing] = t;
        d.add(session, timeoutMs, owner, closing);
        (void)expires;   // time
    }
    d.add(touched.size());
    for (const auto& [session, timeout] : touched) d.add(session, timeout);
    d.add(firstLocalSession != 0, emptyContainers.size());
    for (const auto& [path, cversion] : emptyContainers) d.add(std::string_view(path), cversion);
    (void)leadsSince, (void)containerCheck;   // time
    (void)nextSession;                        // begins with the clock (§6.1), and only ever names somebody new
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
// What of a client can matter later. Every member is named; a client that plays recipes is in no state that is explored.
#include "engine/core/base/check.h"
#include "engine/zookeeper/client/client.h"

namespace zab {
namespace {

void addEvent(StateDigest& d, const ClientEvent& e) {
    const auto& [session, type, state, path] = e;
    d.add(session, type, state, std::string_view(path));
}

void addWaiting(StateDigest& d, const WaitingEvent& w) {
    const auto& [event, watchers, reply] = w;
    addEvent(d, event);
    d.add(watchers.size());
    for (const std::string& name : watchers) d.add(std::string_view(name));
    d.add(reply.has_value());
    if (reply) d.add(reply->xid, reply->op, reply->error);
}

void addCalls(StateDigest& d, const std::deque<Client::Call>& calls) {
    d.add(calls.size());
    for (const auto& [body, manner, keepsReply] : calls) d.add(*body, manner.async, std::string_view(manner.watcher));
}

}  // namespace

void EventThread::addTo(StateDigest& d) const {
    const auto& [callbackTime, waiting, running, watcher, until, called, told] = *this;
    d.add(callbackTime.us, waiting.size());
    for (const WaitingEvent& w : waiting) addWaiting(d, w);
    d.add(running.has_value(), watcher, called.size(), told);
    if (running) addWaiting(d, *running);
    for (const ClientEvent& e : called) addEvent(d, e);
    (void)until;   // time
}

void ClientWatches::addTo(StateDigest& d) const {
    const auto& [maps] = *this;
    for (const Map& map : maps) {
        d.add(map.size());
        for (const auto& [path, watchers] : map) {
            d.add(std::string_view(path), watchers.size());
            for (const std::string& name : watchers) d.add(std::string_view(name));
        }
    }
}

void Client::addTo(StateDigest& d) const {
    const auto& [id, servers, addresses, only, myIds, state, random, hosts, primed, server, next, connection, session, usual, wanted, negotiated, lastZxid, lastHeard, lastSend,
                 due, wakeAt, callbackAt, cleanups, nextXid, lastXid, writtenXid, outgoing, pending, closing, auth, defects, watches, events, oldEvents, recipes, recipeTimer, stopped, lacksPassword, pingOutstanding, retryDelay, suspended, load, traffic, done,
                 lastCall, lastReply, lastRead, keptReplies, answered, lastSession, tracksList, canBeReadOnly, isReadOnly, hasSeenWriter, address, isStrict] = *this;
    if (isStrict) d.add(isStrict);   // so the marks of a run without it stay as they were saved
    ZAB_CHECK(recipes.empty() || d.isBrief());
    if (d.isBrief()) d.add(id, state, recipes.digest(), stopped);   // the seed and the size of the ensemble are no state
    else d.add(id, servers, state, random);
    d.add(hosts, primed, server, next, connection, session, usual.us, wanted.us, negotiated.us, lastZxid);
    d.add(cleanups, nextXid, lastXid, writtenXid);
    addCalls(d, outgoing);
    addCalls(d, pending);
    d.add(closing, auth.size());
    for (const Request& r : auth) d.add(std::string_view(juteOf(r)));
    d.add(watches, events, oldEvents);
    const auto& [outstanding, bytes, total, sent] = load;
    d.add(outstanding, bytes, total, sent, done, lastSession, tracksList, canBeReadOnly, isReadOnly, hasSeenWriter, lacksPassword, std::string_view(address));
    (void)addresses, (void)only;   // its list of hosts shows both
    (void)pingOutstanding;   // only with recipes
    (void)lastHeard, (void)lastSend, (void)due, (void)wakeAt, (void)callbackAt, (void)recipeTimer, (void)retryDelay, (void)suspended;   // time
    (void)defects, (void)myIds;   // the same in all states
    (void)lastCall, (void)lastReply, (void)lastRead, (void)keptReplies, (void)answered;              // for those who look on
}

}  // namespace zab

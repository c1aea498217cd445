// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/drawing/scene/keys.h"

namespace zab {

QString keyOf(const char* kind, std::int64_t a, std::int64_t b) {
    return QLatin1String(kind) + QLatin1Char(' ') + QString::number(a) + QLatin1Char(' ') + QString::number(b);
}

QString keyOf(const char* kind, const std::string& path, std::int64_t a) {
    return keyOf(kind, a) + QString::fromStdString(path);
}

namespace keys {

QString card(ActorId actor) {
    return actor.isServer() ? keyOf("server", actor.server().value) : keyOf("client", actor.client().value);
}

QString entry(ServerId server, Zxid zxid) { return keyOf("entry", server.value, zxid.value); }

QString followed(Zxid zxid) { return keyOf("followed entries", zxid.value); }

bool isOfFollowed(const QString& key) { return key.startsWith(u"followed entries "); }

QString proposal(ServerId leader, Zxid zxid) { return keyOf("proposal", zxid.value, leader.value); }

QString ack(ServerId leader, Zxid zxid, ServerId voter) {
    return keyOf("ack", zxid.value, voter.value) + keyOf(" to", leader.value);
}

QString ballot(ServerId owner, ServerId voter) { return keyOf("ballot", owner.value, voter.value); }

QString tally(ServerId server) { return keyOf("tally", server.value); }

QString sentVote(ServerId server) { return keyOf("vote sent", server.value); }

QString znode(const std::string& path) { return keyOf("znode", path); }

QString watches(const std::string& path, WatchBand band) { return keyOf("watches", path, static_cast<int>(band)); }

QString notificationWay(ClientId client) { return keyOf("notification way", client.value); }

bool isOfWatch(const QString& key) { return key.startsWith(u"watches ") || key.startsWith(u"notification way "); }

QString received(ClientId client) { return keyOf("received", client.value); }

QString lockWake() { return keyOf("lock wake"); }

QString lockZnode(const std::string& path) { return keyOf("lock znode", path); }

QString queue(ServerId learner) { return keyOf("queue", learner.value); }

bool isOfQueue(const QString& key) { return key.startsWith(u"queue "); }

QString mark(const char* why, const QString& marked) {
    return marked.isEmpty() ? QString() : QLatin1String(why) + u' ' + marked;
}

QString marked(const QString& key) { return key.mid(key.indexOf(u' ') + 1); }

QString pane(std::size_t number) { return u'@' + QString::number(number); }

QString paneOf(const QString& key) { return key.size() > 2 && key[key.size() - 2] == u'@' ? key.right(2) : QString(); }

}  // namespace keys
}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/subject_of.h"

#include "engine/simulator/lab/log_entry.h"
#include "ui/views/kit/followed_write.h"
#include "ui/views/kit/session_time.h"
#include "ui/words/narration/step_caption.h"

#include <QRegularExpression>

namespace zab {
namespace {

template <class Name>
void addOnce(std::vector<Name>& names, const Name& name) {
    if (std::ranges::count(names, name) == 0) names.push_back(name);
}

void addNamesIn(const QString& caption, const ClusterView& cluster, ViewSubject& subject) {
    enum Group : std::uint8_t { Server = 1, Client, Epoch, Counter, Path };
    // A number with a unit is a duration, and no zxid.
    static const QRegularExpression name(QStringLiteral(
        R"((?<![A-Za-z\d./])(?:S(\d{1,18})|C(\d{1,9})|(\d{1,9})\.(\d{1,9})(?!\d|\s?(?:m?s|seconds)\b)|((?:/[\w-]+)+)))"));
    for (const QRegularExpressionMatch& match : name.globalMatch(caption)) {
        const Zxid zxid = Zxid::make(match.capturedView(Epoch).toInt(), match.capturedView(Counter).toUInt());
        const std::string path = match.captured(Path).toStdString();
        if (const ClientView* client = clientIn(cluster, ClientId{match.capturedView(Client).toInt()}))
            addOnce(subject.actors, ActorId(client->id));
        for (const ServerView& server : cluster.servers) {
            if (match.hasCaptured(Server) && cluster.myIds.of(server.id) == match.capturedView(Server).toLongLong())
                addOnce(subject.actors, ActorId(server.id));
            if (entryAt(server.log, zxid)) addOnce(subject.writes, zxid);
            if (!path.empty() && isRunning(server) && server.tree.find(path)) addOnce(subject.paths, path);
        }
    }
}

}  // namespace

ViewSubject subjectOf(const ViewInput& in, ViewKind kind) {
    const ClusterView& cluster = in.cluster;
    // In a motion, a subject that jumps at every step would only flicker.
    const bool isRoutine = cluster.traffic.isOn && cluster.subject.isOfLoad && (cluster.playing || in.options.isFile);
    ViewInput told = in;
    if (!isRoutine && !(in.isPlain() && cluster.playing)) told.subject.event = focusOf(cluster, in.trace, kind);
    const QString& result = in.options.result;
    if (!isRoutine && !cluster.isReal())
        addNamesIn(result.isEmpty() ? wordsOfMoment(in.trace, cluster) : result, cluster, told.subject);
    // A question may say "the payment" for a znode that the cards follow, and small cards have no line for it.
    for (const std::string& path : in.options.paths)
        if (kind == ViewKind::Overview && isQuestionOpen(in))
            addNamesIn(QString::fromStdString(path), cluster, told.subject);
    told.subject.followed = followedWriteOf(told);
    return told.subject;
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/text/observation_words.h"

#include "ui/words/text/event_text.h"
#include "ui/words/text/real_words.h"

#include <QCoreApplication>

namespace zab::real {
namespace {

struct ObservedText {
    Q_DECLARE_TR_FUNCTIONS(ObservedText)
};

/// As the views show it, and as the logs have it.
QString bothZxidForms(const std::optional<Zxid>& zxid) {
    if (!zxid) return ObservedText::tr("an unknown zxid");
    return QStringLiteral("%1 (%2)").arg(QString::fromStdString(toString(*zxid)), hexText(zxid->value));
}

QString peerText(MyId id) { return id == kNoServer ? ObservedText::tr("an unknown server") : serverText(id); }

QString withLoggedReason(const QString& sentence, const std::string& reason) {
    if (reason.empty()) return sentence;
    return paragraphText({sentence, ObservedText::tr("It logged: “%1”").arg(QString::fromStdString(reason))});
}

QString syncSentence(const Observation& seen) {
    const QString pattern = seen.had && seen.zxid ? ObservedText::tr("%1 synchronizes with %2 by %3, from %4 to %5.")
                                                  : ObservedText::tr("%1 synchronizes with %2 by %3.");
    return filled(pattern, {serverText(seen.server), peerText(seen.peer), QString::fromUtf8(syncName(seen.sync)),
                            bothZxidForms(seen.had), bothZxidForms(seen.zxid)});
}

QString transactionSentence(const Observation& seen) {
    const QString write =
        seen.op == OpCode::None
            ? ObservedText::tr("a failed write")
            : (QString::fromUtf8(opName(seen.op)) + ' ' + QString::fromStdString(seen.text)).trimmed();
    if (seen.evidence.certainty == Certainty::Unknown)
        return filled(ObservedText::tr("Transaction %1 is logged, and may be committed: %2."),
                      {bothZxidForms(seen.zxid), write});
    return filled(seen.committed ? ObservedText::tr("Transaction %1 is committed: %2.")
                                 : ObservedText::tr("Transaction %1 is logged but never committed: %2."),
                  {bothZxidForms(seen.zxid), write});
}

QString sessionSentence(const Observation& seen) {
    const QString session = hexText(seen.session.value);
    if (seen.what == Observed::SessionOpened) return ObservedText::tr("Session %1 begins.").arg(session);
    if (seen.what == Observed::SessionClosed) return ObservedText::tr("Session %1 ends.").arg(session);
    if (seen.committed) return ObservedText::tr("Session %1 expires.").arg(session);
    return ObservedText::tr("%1 tries to expire session %2, but it has no quorum, so the session lives on.")
        .arg(serverText(seen.server), session);
}

}  // namespace

QString bareSentence(const Observation& seen) {
    const QString server = serverText(seen.server), peer = peerText(seen.peer), candidate = peerText(seen.candidate);
    const QString text = QString::fromStdString(seen.text), duration = durationText(msec(seen.number));
    switch (seen.what) {
        case Observed::Started: return ObservedText::tr("%1 starts.").arg(server);
        case Observed::Down: return ObservedText::tr("%1 is down.").arg(server);
        case Observed::Paused:
            return ObservedText::tr("%1 is frozen for about %2.")
                .arg(server, durationText(msec((seen.number + 50) / 100 * 100)));
        case Observed::Resumed: return ObservedText::tr("%1 runs again.").arg(server);
        case Observed::OutOfSight:
            return paragraphText({ObservedText::tr("%1's state is unknown.").arg(server), text}).trimmed();
        case Observed::Role:
            if (seen.state == ServerState::Following && seen.peer != kNoServer)
                return ObservedText::tr("%1 is FOLLOWING %2.").arg(server, peer);
            return ObservedText::tr("%1 is %2.", "a server and its state")
                .arg(server, QString::fromUtf8(stateName(seen.state)));
        case Observed::Serving:
            return seen.epoch > 0 ? ObservedText::tr("%1 serves clients in epoch %2.").arg(server).arg(seen.epoch)
                                  : ObservedText::tr("%1 serves clients.").arg(server);
        case Observed::NotServing: return ObservedText::tr("%1 is running, but it does not serve clients.").arg(server);
        case Observed::Voted:
            return ObservedText::tr("%1 votes for %2 in round %3, with zxid %4.")
                .arg(server, candidate, QString::number(seen.round), bothZxidForms(seen.zxid));
        case Observed::HeardVote:
            return (seen.state == ServerState::Looking ? ObservedText::tr("%1 receives %2's vote for %3.")
                                                       : ObservedText::tr("%1 hears from %2 that %3 is the leader."))
                .arg(server, peer, candidate);
        case Observed::Synchronized: return syncSentence(seen);
        case Observed::LostPeer:
            return withLoggedReason(ObservedText::tr("%1 loses its connection to %2.").arg(server, peer), seen.text);
        case Observed::LostQuorum: return withLoggedReason(ObservedText::tr("%1 steps down.").arg(server), seen.text);
        case Observed::Position: return ObservedText::tr("%1 is at %2.").arg(server, bothZxidForms(seen.zxid));
        case Observed::Transaction: return transactionSentence(seen);
        case Observed::Uncommitted:
            return ObservedText::tr("%1 has logged transactions up to %2 that are never committed.")
                .arg(server, bothZxidForms(seen.zxid));
        case Observed::SlowFsyncBegan:
            return ObservedText::tr("%1 begins an fsync that will take %2.").arg(server, duration);
        case Observed::SlowFsync: return ObservedText::tr("%1's fsync ends after %2.").arg(server, duration);
        case Observed::SessionOpened:
        case Observed::SessionClosed:
        case Observed::SessionExpired: return sessionSentence(seen);
        case Observed::ClientRefused:
            return ObservedText::tr("The client at %1 is refused, because it has already seen %2.")
                .arg(text, bothZxidForms(seen.zxid));
        case Observed::Tree: return ObservedText::tr("ZabLab reads the tree.");
        case Observed::LogsEnd: return ObservedText::tr("The logs end here.");
        case Observed::Note: break;
    }
    return QString::fromStdString(seen.text);
}

QString observationSentence(const Observation& seen) {
    const QString sentence = bareSentence(seen);
    return seen.evidence.certainty == Certainty::Inferred ? ObservedText::tr("Inferred: %1").arg(sentence) : sentence;
}

}  // namespace zab::real

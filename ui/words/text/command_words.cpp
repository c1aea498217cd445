// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/text/command_words.h"

#include "engine/script/language/request_lines.h"
#include "engine/simulator/trace/trace.h"
#include "engine/zookeeper/ops/create.h"
#include "engine/zookeeper/ops/delete.h"
#include "engine/zookeeper/ops/multi.h"
#include "engine/zookeeper/ops/reconfig.h"
#include "engine/zookeeper/ops/set_data.h"
#include "engine/zookeeper/ops/watches.h"
#include "engine/zookeeper/tree/access.h"
#include "ui/words/text/command_text.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/verdict_words.h"

#include <QRegularExpression>
#include <QStringList>

namespace zab {
namespace {

QString namesInWords(const std::vector<ServerId>& servers, const MyIds& ids) {
    return actorsText({servers.begin(), servers.end()}, ids);
}

QString partitionSentence(const Partition& partition, const MyIds& ids) {
    std::vector<std::vector<ActorId>> sides;
    for (std::size_t side = 0; side < partition.sides.size(); ++side) {
        sides.emplace_back(partition.sides[side].begin(), partition.sides[side].end());
        for (const ClientId client : partition.clientsOn(side)) sides.back().emplace_back(client);
    }
    const auto smallest = std::ranges::min_element(sides, {}, [](const auto& side) {
        return std::pair(std::ranges::count_if(side, &ActorId::isServer), side.size());
    });
    constexpr std::size_t kMostNamed = 6;
    if (sides.size() != 2 || smallest->empty() || smallest->size() > kMostNamed)
        return CommandText::tr("The network split into these sides: %1.").arg(partitionWords(partition, ids));
    return CommandText::tr("A partition cut %1 off from the rest.").arg(actorsText(*smallest, ids));
}

QString partText(DiskPart part) { return QString::fromUtf8(diskPartName(part)); }

/// Of a create, with its data and an ACL of its own.
QString znodeOf(const Request& r) {
    QString words = withoutRecipeId(r.path());
    const auto* create = r.as<ops::Create>();
    if (create && !create->data.empty()) words += QStringLiteral(" = “%1”").arg(QString::fromStdString(create->data));
    if (create && !create->acl.isOpen())
        words += QStringLiteral(" (ACL %1)").arg(QString::fromStdString(aclText(create->acl)));
    return words;
}

QString partsOf(const Request& multi) {
    QStringList parts;
    for (const Request& part : multi.as<ops::Multi>()->parts)
        parts << QString::fromStdString(script::requestText(part));
    return parts.join(QStringLiteral(" | "));
}

QString multiWords(const QString& client, const Request& multi) {
    QStringList deleted;
    const std::vector<Request>& parts = multi.as<ops::Multi>()->parts;
    for (const Request& part : parts)
        if (part.op() == OpCode::Delete) deleted << QString::fromStdString(part.path());
    if (parts.empty() || deleted.size() < std::ssize(parts))
        return filled(CommandText::tr("%1 sends an all-or-nothing multi request: %2."), {client, partsOf(multi)});
    return filled(CommandText::tr("%1 asks to delete %2 in one request, as deleteall does."),
                  {client, deleted.join(QStringLiteral(", "))});
}

/// "the next create request for /a sent by C1", "request number 3"
QString awaitedRequest(const RequestFault& fault) {
    const QString op = operandText(static_cast<std::int64_t>(fault.op), OperandType::Op);
    const bool isAny = fault.op == OpCode::None;
    QString words = isAny ? CommandText::tr("the next request") : CommandText::tr("the next %1 request").arg(op);
    if (fault.nth > 1)
        words = (isAny ? CommandText::tr("request number %1") : CommandText::tr("%1 request number %2").arg(op))
                    .arg(fault.nth);
    if (!fault.path.empty()) words = CommandText::tr("%1 for %2").arg(words, QString::fromStdString(fault.path));
    return fault.client ? CommandText::tr("%1 sent by %2").arg(words, actorText(fault.client)) : words;
}

QString patternOfFault(FaultKind kind) {
    switch (kind) {
        case FaultKind::LoseRequest: return CommandText::tr("The network was set to lose %1.");
        case FaultKind::LoseReply: return CommandText::tr("The network was set to lose the reply to %1.");
        case FaultKind::FailWithError: return CommandText::tr("A fault was set to make %1 fail with %2.");
        case FaultKind::CrashBeforeCommit: return CommandText::tr("The leader was set to crash before committing %1.");
        case FaultKind::CrashAfterCommit: return CommandText::tr("The leader was set to crash after committing %1.");
        case FaultKind::ExpireSession:
            return CommandText::tr("The network was set to lose %1, and its session to expire.");
        case FaultKind::DisconnectAfter:
            return CommandText::tr("The connection was set to break after the reply to %1.");
        case FaultKind::ExpireAfter: return CommandText::tr("The session was set to expire after the reply to %1.");
    }
    return {};
}

QString patternOfCall(const Request& r) {
    switch (r.op()) {
        case OpCode::Create:
            if (isSequential(r.mode()))
                return isEphemeral(r.mode()) ? CommandText::tr("%1 asks to create %2 (ephemeral, sequential).")
                                             : CommandText::tr("%1 asks to create %2 (sequential).");
            return isEphemeral(r.mode()) ? CommandText::tr("%1 asks to create %2 (ephemeral).")
                                         : CommandText::tr("%1 asks to create %2.");
        case OpCode::SetData:
            return expectedVersion(r) == -1 ? CommandText::tr("%1 asks to set %2 to “%3”.")
                                            : CommandText::tr("%1 asks to set %2 to “%3” if its version is %4.");
        case OpCode::Delete:
            return expectedVersion(r) == -1 ? CommandText::tr("%1 asks to delete %2.")
                                            : CommandText::tr("%1 asks to delete %2 if its version is %4.");
        case OpCode::GetData:
            return r.watch() ? CommandText::tr("%1 reads %2 and sets a watch.") : CommandText::tr("%1 reads %2.");
        case OpCode::Exists:
            return r.watch() ? CommandText::tr("%1 checks whether %2 exists and sets a watch.")
                             : CommandText::tr("%1 checks whether %2 exists.");
        case OpCode::Sync: return CommandText::tr("%1 sends a sync request.");
        case OpCode::Auth: return CommandText::tr("%1 sends its credentials.");
        case OpCode::GetChildren:
        case OpCode::GetChildren2:
            return r.watch() ? CommandText::tr("%1 lists the children of %2 and sets a watch.")
                             : CommandText::tr("%1 lists the children of %2.");
        case OpCode::AddWatch:
            return r.as<ops::AddWatch>()->mode == WatchMode::Persistent
                       ? CommandText::tr("%1 sets a persistent watch on %2.")
                       : CommandText::tr("%1 sets a persistent watch on %2 and everything below it.");
        default: return r.path().empty() ? CommandText::tr("%1 calls %5.") : CommandText::tr("%1 calls %5 on %2.");
    }
}

struct Sentence {
    const MyIds& ids;

    // Servers
    QString operator()(const StartServers& c) const {
        return sentenceWith(CommandText::tr("%1 started."), {namesInWords(c.servers, ids)});
    }
    QString operator()(const AddServer& c) const {
        return CommandText::tr("%1 started as a new server with an empty disk.").arg(actorText(c.server, ids));
    }
    QString operator()(const CrashServer& c) const {
        return (c.keepUnsynced ? CommandText::tr("Only %1's process ended, so its disk lost nothing.")
                               : CommandText::tr("%1 crashed."))
            .arg(actorText(c.server, ids));
    }
    QString operator()(const FreezeServer& c) const {
        return (c.frozen ? CommandText::tr("%1 froze.") : CommandText::tr("%1 thawed.")).arg(actorText(c.server, ids));
    }
    QString operator()(const ForceTimeout& c) const {
        return CommandText::tr("%1 was forced to time out.").arg(actorText(c.server, ids));
    }
    QString diskOwner(ServerId server) const {
        return server ? actorText(server, ids) : CommandText::tr("every server");
    }
    QString operator()(const SetFsync& c) const {
        return sentenceWith(c.part == DiskPart::DataDir
                                ? CommandText::tr("Writing an epoch or a snapshot was set to take %2 on %1.")
                                : CommandText::tr("An fsync on %1 was set to take %2."),
                            {diskOwner(c.server), durationText(c.latency)});
    }
    QString operator()(const SetLying& c) const {
        return sentenceWith(
            c.lies ? CommandText::tr("%1's disk began to lie, reporting each fsync as done without writing anything.")
                   : CommandText::tr("%1's disk stopped lying."),
            {diskOwner(c.server)});
    }
    QString operator()(const SetProcessorTime& c) const {
        return (c.processor == Processor::Prepare
                    ? CommandText::tr("%1 was set to take %2 to check each write as the leader.")
                    : CommandText::tr("%1 was set to take %2 to apply each write."))
            .arg(actorText(c.server, ids), durationText(c.time));
    }
    QString operator()(const SetClock& c) const {
        return CommandText::tr("%1's clock was set to %2% of normal speed.")
            .arg(actorText(c.server, ids))
            .arg(c.percent);
    }
    QString operator()(const WipeDisk& c) const {
        if (c.part == DiskPart::All)
            return CommandText::tr("All of %1's files were deleted.").arg(actorText(c.server, ids));
        return CommandText::tr("%1's %2 was deleted.", "%2 is dataDir or dataLogDir")
            .arg(actorText(c.server, ids), partText(c.part));
    }
    QString operator()(const CopyDisk& c) const {
        return CommandText::tr("%1's files were backed up.").arg(actorText(c.server, ids));
    }
    QString operator()(const RestoreDisk& c) const {
        if (c.from == c.server)
            return CommandText::tr("%1's files were restored from its backup.").arg(actorText(c.server, ids));
        return CommandText::tr("%1 was restored from %2's backup.")
            .arg(actorText(c.server, ids), actorText(c.from, ids));
    }
    QString operator()(const FillDisk& c) const {
        if (c.part == DiskPart::All)
            return (c.full ? CommandText::tr("%1's disk filled up.")
                           : CommandText::tr("%1's disk got free space again."))
                .arg(actorText(c.server, ids));
        return (c.full ? CommandText::tr("%1's %2 filled up.", "%2 is dataDir or dataLogDir")
                       : CommandText::tr("%1's %2 got free space again.", "%2 is dataDir or dataLogDir"))
            .arg(actorText(c.server, ids), partText(c.part));
    }
    QString operator()(const ChangeZooCfg& c) const {
        if (c.voters.empty())
            return CommandText::tr("The zoo.cfg on %1 was changed.").arg(commandServersText(c.servers, ids));
        return CommandText::tr("The zoo.cfg on %1 was changed. Voters: %2.")
            .arg(commandServersText(c.servers, ids), commandServersText(c.voters, ids));
    }
    // Links
    QString operator()(const CutLink& c) const {
        if (c.b == ActorId())
            return (c.a.isServer() ? CommandText::tr("%1 was cut off from the other servers.")
                                   : CommandText::tr("%1 was cut off from all servers."))
                .arg(actorText(c.a, ids));
        return (c.oneWay ? CommandText::tr("The link from %1 to %2 was cut, in that direction only.")
                         : CommandText::tr("The link between %1 and %2 was cut."))
            .arg(actorText(c.a, ids), actorText(c.b, ids));
    }
    QString operator()(const HealLink& c) const {
        return c.b != ActorId() ? CommandText::tr("The link between %1 and %2 was healed.")
                                      .arg(actorText(c.a, ids), actorText(c.b, ids))
                                : CommandText::tr("All of %1's links were healed.").arg(actorText(c.a, ids));
    }
    QString operator()(const HealAll&) const { return CommandText::tr("All links were healed."); }
    QString operator()(const Partition& c) const { return partitionSentence(c, ids); }
    QString operator()(const SetLink& c) const {
        const auto percent = [](std::int64_t ppm) { return static_cast<double>(ppm) / 10000; };
        QStringList said(c.b ? CommandText::tr("The latency between %1 and %2 was set to %3.")
                                   .arg(actorText(c.a, ids), actorText(c.b, ids), durationText(c.latency))
                             : CommandText::tr("The latency on all of %1's links was set to %2.")
                                   .arg(actorText(c.a, ids), durationText(c.latency)));
        if (c.jitter >= msec(1)) said << CommandText::tr("Jitter: %1.").arg(durationText(c.jitter));
        if (c.lossPpm > 0) said << CommandText::tr("Loss: %1%.").arg(percent(c.lossPpm));
        if (c.duplicatePpm > 0) said << CommandText::tr("Duplicated votes: %1%.").arg(percent(c.duplicatePpm));
        return paragraphText(said);
    }
    // Packets
    QString operator()(const DropPacket&) const { return CommandText::tr("A packet was dropped."); }
    QString operator()(const DuplicatePacket&) const { return CommandText::tr("A packet was duplicated."); }
    QString operator()(const DelayPacket& c) const {
        return CommandText::tr("A packet was delayed by %1.").arg(durationText(c.by));
    }
    QString operator()(const DeliverNext&) const {
        return CommandText::tr("One packet was delivered ahead of the others.");
    }
    QString operator()(const DeliverInput& c) const {
        if (c.input.message != MessageType::None) return (*this)(DeliverNext{});
        return CommandText::tr("%1 went next, ahead of everything else that was due.").arg(actorText(c.input.to, ids));
    }
    QString operator()(const DropInput&) const { return (*this)(DropPacket{}); }
    QString operator()(const DuplicateInput&) const { return (*this)(DuplicatePacket{}); }
    // Clients
    QString operator()(const ConnectClient& c) const {
        return c.server ? CommandText::tr("%1 began to connect to %2.")
                              .arg(clientRangeText(c.client, c.last), actorText(c.server, ids))
                        : CommandText::tr("%1 began to connect.").arg(clientRangeText(c.client, c.last));
    }
    QString operator()(const CloseClient& c) const {
        return CommandText::tr("%1 asked to close the session.").arg(clientRangeText(c.client, c.last));
    }
    QString operator()(const CrashClient& c) const {
        return CommandText::tr("%1 crashed.").arg(clientRangeText(c.client, c.last));
    }
    QString operator()(const FreezeClient& c) const {
        return (c.frozen ? CommandText::tr("%1 froze.") : CommandText::tr("%1 thawed.")).arg(actorText(c.client));
    }
    QString operator()(const ExpireSession& c) const {
        return (c.who.client ? CommandText::tr("%1's session was forced to expire.")
                             : CommandText::tr("Session %1 was forced to expire."))
            .arg(sessionOwner(c.who));
    }
    QString operator()(const DisconnectSession& c) const {
        return (c.who.client ? CommandText::tr("%1's connection broke, which did not end its session.")
                             : CommandText::tr("The connection of session %1 broke, which did not end the session."))
            .arg(sessionOwner(c.who));
    }
    QString operator()(const RefuseConnections& c) const {
        return sentenceWith((c.refuses ? CommandText::tr("%1 began to refuse new client connections.")
                                       : CommandText::tr("%1 began to accept client connections again.")),
                            {namesInWords(c.servers, ids)});
    }
    QString operator()(const DelayClient& c) const {
        return filled(c.by.us > 0 ? CommandText::tr("The delay of every packet to or from %1 was set to %2.")
                                  : CommandText::tr("The delay of %1's packets was removed."),
                      {actorText(c.client), durationText(c.by)});
    }
    QString operator()(const RequestFault& c) const {
        return filled(patternOfFault(c.kind),
                      {awaitedRequest(c), operandText(static_cast<std::int64_t>(c.error), OperandType::Error)});
    }
    QString operator()(const StartRecipe& c) const {
        const QStringList words{clientRangeText(c.client, c.last), QString::fromStdString(c.options.path)};
        if (c.options.role == RecipeRole::Provide)
            return filled(CommandText::tr("%1 began to register as a provider of %2."), words);
        if (c.options.kind == RecipeKind::Election)
            return filled(CommandText::tr("%1 joined the election for %2."), words);
        const bool isLock = isChain(c.options.kind);
        return filled(
            isLock ? CommandText::tr("%1 requested the lock on %2.") : CommandText::tr("%1 started using %2."), words);
    }
    QString operator()(const LeaveRecipe& c) const {
        const bool releases = c.end == RecipeEnd::Release;
        return (releases ? CommandText::tr("%1 began to release the lock on %2.")
                         : CommandText::tr("%1 stopped using %2."))
            .arg(clientRangeText(c.client, c.last), QString::fromStdString(c.path));
    }
    QString operator()(const StandAt& c) const {
        return c.server
                   ? CommandText::tr("%1 was placed next to %2.").arg(actorText(c.client), actorText(c.server, ids))
                   : CommandText::tr("%1 is no longer next to any server.").arg(actorText(c.client));
    }
    QString operator()(const UseResource& c) const {
        return CommandText::tr("%1 tries to use the resource protected by the lock on %2.")
            .arg(clientRangeText(c.client, c.last), QString::fromStdString(c.path));
    }
    QString operator()(const StartEureka&) const {
        return CommandText::tr("A Eureka server started beside each running ZooKeeper server.");
    }
    QString operator()(const LookupService& c) const {
        return (c.every.us == 0 ? CommandText::tr("%1 stops looking up %2.") : CommandText::tr("%1 looks up %2."))
            .arg(actorText(c.client), QString::fromStdString(c.path));
    }
    QString operator()(const SetTraffic& c) const {
        return c.isOn ? CommandText::tr("Three clients keep writing: a configuration, a list of workers and a lock.")
                      : CommandText::tr("The traffic stopped. Its clients are closing their sessions.");
    }
    QString operator()(const ClientLoad& c) const {
        const QStringList words{actorText(c.client), QString::number(c.outstanding), QString::number(c.total)};
        if (c.outstanding == 0) return filled(CommandText::tr("%1 stops writing."), words);
        return filled(c.total > 0 ? CommandText::tr("%1 starts sending writes: %2 at a time, %3 in total.")
                                  : CommandText::tr("%1 starts sending writes continuously, %2 at a time."),
                      words);
    }
    QString operator()(const SetCallbackTime& c) const {
        return CommandText::tr("Each of %1's callbacks was set to take %2.")
            .arg(actorText(c.client), durationText(c.takes));
    }
    QString namesOfRanks(const std::string& numbers) const {
        QStringList names = QString::fromStdString(numbers).split(QLatin1Char(','));
        for (QString& name : names) name = actorText(ServerId{name.toInt()}, ids);
        return listText(names);
    }
    QString reconfigWords(const QString& who, const ops::Reconfig& r) const {
        if (const std::size_t colon = r.joining.find(':');
            r.byNumbers && r.leaving.empty() && colon != std::string::npos && r.joining.find(',') == std::string::npos)
            return CommandText::tr("%1 asks to add %2 as an observer.")
                .arg(who, namesOfRanks(r.joining.substr(0, colon)));
        if (!r.byNumbers || r.joining.empty() == r.leaving.empty() || r.joining.find(':') != std::string::npos)
            return CommandText::tr("%1 asks to change the membership of the ensemble.").arg(who);
        return r.leaving.empty()
                   ? CommandText::tr("%1 asks to add %2 to the ensemble.").arg(who, namesOfRanks(r.joining))
                   : CommandText::tr("%1 asks to remove %2 from the ensemble.").arg(who, namesOfRanks(r.leaving));
    }
    QString operator()(const ClientCall& c) const {
        const Request& r = c.request;
        const QStringList words{actorText(c.client), znodeOf(r), QString::fromStdString(r.data()),
                                QString::number(expectedVersion(r)),
                                operandText(static_cast<std::int64_t>(r.op()), OperandType::Op)};
        if (r.op() == OpCode::Reconfig) return reconfigWords(words.front(), *r.as<ops::Reconfig>());
        if (r.op() == OpCode::Multi) return multiWords(words.front(), r);
        if (r.op() == OpCode::MultiRead)
            return filled(CommandText::tr("%1 sends a multiRead request: %2."), {words.front(), partsOf(r)});
        return filled(patternOfCall(r), words);
    }
    QString operator()(const Demand& c) const {
        return sentenceWith(CommandText::tr("%1 must now recover within %2."),
                            {namesInWords(c.servers, ids), durationText(c.within)});
    }
    QString operator()(const PassTime& c) const {
        return CommandText::tr("%1 passed, and nothing was delivered.").arg(durationText(c.time));
    }
    // The caption tells these by their events. There is no default, so a new command does not compile without words.
    QString operator()(const Say&) const { return {}; }
    QString operator()(const RealOpen&) const { return {}; }
    QString operator()(const RealSend&) const { return {}; }
    QString operator()(const RealHangUp&) const { return {}; }
    QString operator()(const ClaimLock&) const { return {}; }
};

}  // namespace

QString crashSentence(const std::vector<ServerId>& servers, const MyIds& ids) {
    return sentenceWith(CommandText::tr("%1 crashed."), {namesInWords(servers, ids)});
}

QString partitionWords(const Partition& partition, const MyIds& ids) {
    constexpr std::size_t kMostClientsNamed = 5;
    QStringList sides;
    for (std::size_t side = 0; side < partition.sides.size(); ++side) {
        QStringList members;
        for (const ServerId server : partition.sides[side]) members << actorText(server, ids);
        const std::vector<ClientId> clients = partition.clientsOn(side);
        for (std::size_t i = 0; i < clients.size() && i <= kMostClientsNamed; ++i)
            members << (i < kMostClientsNamed ? actorText(clients[i]) : QString(QChar(0x2026)));
        sides << listText(members);
    }
    return sides.join(QStringLiteral(" | "));
}

bool endsWaitForLock(const Event& action, const Trace& trace) {
    const auto* leave = std::get_if<LeaveRecipe>(trace.command(action));
    if (!leave || leave->end != RecipeEnd::Release || leave->last > leave->client) return false;
    const Event* turn = trace.newest(
        {{EventKind::RecipeAsked, EventKind::RecipeWaits, EventKind::RecipeAcquired}, leave->client, action.id},
        [&](const Event& e) { return trace.text(e.text) == leave->path; });
    return turn && turn->kind != EventKind::RecipeAcquired;
}

QString commandSentence(const Event& action, const Trace& trace) {
    if (!endsWaitForLock(action, trace)) return commandSentence(trace.command(action), trace.myIds());
    const auto& leave = std::get<LeaveRecipe>(*trace.command(action));
    return CommandText::tr("%1 stopped waiting for the lock on %2.")
        .arg(actorText(leave.client), QString::fromStdString(leave.path));
}

QString commandSentence(const Command* command, const MyIds& ids) {
    return command ? std::visit(Sentence{ids}, *command) : QString();
}

QString withoutRecipeId(const std::string& path) {
    static const QRegularExpression id(QStringLiteral("_c_[0-9a-f-]{36}-|\\b[0-9a-f]{32}(?=__)"));
    return QString::fromStdString(path).replace(id, QStringLiteral("…"));
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
// A command in a few words, for a button, a chart or a diagram.
#include "engine/zookeeper/ops/reconfig.h"
#include "ui/words/text/command_text.h"
#include "ui/words/text/command_words.h"
#include "ui/words/text/markup.h"

namespace zab {
namespace {

template <class T, class... Types>
constexpr bool kIsAmong = (std::is_same_v<T, Types> || ...);

struct UserAction {
    const MyIds& ids;

    QString ends(ActorId a, ActorId b) const {
        return b == ActorId() ? actorText(a, ids) : QStringLiteral("%1–%2").arg(actorText(a, ids), actorText(b, ids));
    }
    QString operator()(const StartServers& c) const {
        return CommandText::tr("%1 started").arg(commandServersText(c.servers, ids));
    }
    QString operator()(const AddServer& c) const { return (*this)(StartServers{{c.server}}); }
    QString operator()(const CrashServer& c) const {
        return (c.keepUnsynced ? CommandText::tr("%1 stopped") : CommandText::tr("%1 crashed"))
            .arg(actorText(c.server, ids));
    }
    QString operator()(const CrashClient& c) const {
        return CommandText::tr("%1 crashed").arg(clientRangeText(c.client, c.last));
    }
    QString operator()(const FreezeServer& c) const {
        return (c.frozen ? CommandText::tr("%1 frozen") : CommandText::tr("%1 thawed")).arg(actorText(c.server, ids));
    }
    QString operator()(const FreezeClient& c) const {
        return (c.frozen ? CommandText::tr("%1 frozen") : CommandText::tr("%1 thawed")).arg(actorText(c.client));
    }
    QString operator()(const WipeDisk& c) const { return CommandText::tr("%1 wiped").arg(actorText(c.server, ids)); }
    QString operator()(const SetLink& c) const { return CommandText::tr("link %1 changed").arg(ends(c.a, c.b)); }
    QString operator()(const CutLink& c) const { return CommandText::tr("%1 cut off").arg(ends(c.a, c.b)); }
    QString operator()(const HealLink& c) const { return CommandText::tr("%1 healed").arg(ends(c.a, c.b)); }
    QString operator()(const ConnectClient& c) const {
        return CommandText::tr("%1 connects").arg(clientRangeText(c.client, c.last));
    }
    QString operator()(const ClientCall& c) const {
        const OpCode op = c.request.op();
        if (const auto* change = c.request.as<ops::Reconfig>(); change && change->byNumbers) {
            const std::string both = change->joining + change->leaving;
            const ServerId server{static_cast<std::int32_t>(wholeNumber(both.substr(0, both.find(':'))).value_or(0))};
            if (!server || change->joining.empty() == change->leaving.empty() || both.find(',') != std::string::npos)
                return {};
            return (change->leaving.empty() ? CommandText::tr("add %1") : CommandText::tr("remove %1"))
                .arg(actorText(server, ids));
        }
        if (c.request.watch() || op == OpCode::AddWatch) return CommandText::tr("%1 watches").arg(actorText(c.client));
        if (isCreate(op) || op == OpCode::SetData || op == OpCode::Delete || op == OpCode::Multi)
            return CommandText::tr("%1 writes").arg(actorText(c.client));
        return op == OpCode::GetData || op == OpCode::Exists || isGetChildren(op) || op == OpCode::MultiRead
                   ? CommandText::tr("%1 reads").arg(actorText(c.client))
                   : QString();
    }
    QString operator()(const StartRecipe& c) const {
        const bool isLock = isChain(c.options.kind) && c.options.kind != RecipeKind::Election;
        return (isLock ? CommandText::tr("%1 locks %2") : CommandText::tr("%1 joins %2"))
            .arg(clientRangeText(c.client, c.last), QString::fromStdString(c.options.path));
    }
    QString operator()(const LeaveRecipe& c) const {
        return (c.end == RecipeEnd::Release ? CommandText::tr("%1 releases %2") : CommandText::tr("%1 leaves %2"))
            .arg(clientRangeText(c.client, c.last), QString::fromStdString(c.path));
    }
    QString operator()(const LookupService& c) const {
        return CommandText::tr("%1's lookups").arg(actorText(c.client));
    }
    QString operator()(const RealSend& c) const {
        return CommandText::tr("%1 sends %2")
            .arg(actorText(c.client), operandText(static_cast<std::int64_t>(c.request.op()), OperandType::Op));
    }
    QString operator()(const RealOpen& c) const { return CommandText::tr("%1 connects").arg(actorText(c.client)); }
    QString operator()(const RealHangUp& c) const { return CommandText::tr("%1 disconnects").arg(actorText(c.client)); }
    QString operator()(const ExpireSession& c) const { return CommandText::tr("%1 expired").arg(sessionOwner(c.who)); }
    QString operator()(const DisconnectSession& c) const {
        return CommandText::tr("%1 disconnected").arg(sessionOwner(c.who));
    }
    QString operator()(const SetFsync& c) const {
        return c.server ? CommandText::tr("%1's disk: %2").arg(actorText(c.server, ids), durationText(c.latency))
                        : CommandText::tr("all disks: %1").arg(durationText(c.latency));
    }
    QString operator()(const HealAll&) const { return CommandText::tr("all links healed"); }
    QString operator()(const SetTraffic& c) const {
        return c.isOn ? CommandText::tr("traffic started") : CommandText::tr("traffic stopped");
    }
    QString operator()(const StartEureka&) const { return CommandText::tr("Eureka added"); }
    QString operator()(const Partition&) const { return CommandText::tr("network partitioned"); }
    QString operator()(const DropPacket&) const { return CommandText::tr("packet dropped"); }
    QString operator()(const DelayPacket&) const { return CommandText::tr("packet delayed"); }
    QString operator()(const DuplicatePacket&) const { return CommandText::tr("packet duplicated"); }
    QString operator()(const DeliverNext&) const { return CommandText::tr("packet delivered first"); }
    QString operator()(const DropInput& c) const {
        return CommandText::tr("%1 to %2 dropped").arg(messageText(c.input.message), actorText(c.input.to, ids));
    }
    QString operator()(const ForceTimeout& c) const {
        return CommandText::tr("%1 timed out").arg(actorText(c.server, ids));
    }
    QString operator()(const SetLying& c) const {
        if (!c.server) return c.lies ? CommandText::tr("all disks lie") : CommandText::tr("all disks honest");
        return (c.lies ? CommandText::tr("%1's disk lies") : CommandText::tr("%1's disk honest"))
            .arg(actorText(c.server, ids));
    }
    QString operator()(const FillDisk& c) const {
        return (c.full ? CommandText::tr("%1's disk full") : CommandText::tr("%1's disk freed"))
            .arg(actorText(c.server, ids));
    }
    QString operator()(const CopyDisk& c) const {
        return CommandText::tr("%1 backed up").arg(actorText(c.server, ids));
    }
    QString operator()(const RestoreDisk& c) const {
        return CommandText::tr("%1 restored").arg(actorText(c.server, ids));
    }
    QString operator()(const SetClock& c) const {
        return CommandText::tr("%1's clock: %2%").arg(actorText(c.server, ids)).arg(c.percent);
    }
    QString operator()(const SetProcessorTime& c) const {
        return CommandText::tr("%1: %2 per write").arg(actorText(c.server, ids), durationText(c.time));
    }
    QString operator()(const ChangeZooCfg& c) const {
        return CommandText::tr("new zoo.cfg on %1").arg(commandServersText(c.servers, ids));
    }
    QString operator()(const RefuseConnections& c) const {
        return (c.refuses ? CommandText::tr("%1 closed to clients") : CommandText::tr("%1 open to clients"))
            .arg(commandServersText(c.servers, ids));
    }
    QString operator()(const DelayClient& c) const {
        return CommandText::tr("%1's delay: %2").arg(actorText(c.client), durationText(c.by));
    }
    QString operator()(const SetCallbackTime& c) const {
        return CommandText::tr("%1's callbacks: %2").arg(actorText(c.client), durationText(c.takes));
    }
    QString operator()(const CloseClient& c) const {
        return CommandText::tr("%1 closed").arg(clientRangeText(c.client, c.last));
    }
    QString operator()(const ClientLoad& c) const {
        return (c.outstanding > 0 ? CommandText::tr("%1 keeps writing") : CommandText::tr("%1 stops writing"))
            .arg(actorText(c.client));
    }
    QString operator()(const RequestFault&) const { return CommandText::tr("fault set for a request"); }
    QString operator()(const DuplicateInput&) const { return (*this)(DuplicatePacket{}); }
    /// These are never a fault or a repair. A new command does not compile without a label or a place here.
    template <class Other>
        requires kIsAmong<Other, DeliverInput, PassTime, UseResource, StandAt, Demand, Say, ClaimLock>
    QString operator()(const Other&) const {
        return {};
    }
};

}  // namespace

QString commandWords(const Command& command, const MyIds& ids) { return std::visit(UserAction{ids}, command); }

QString lineWords(const std::string& line) {
    QString plain = QString::fromStdString(line);
    if (line.starts_with("without "))
        return CommandText::tr("rule %1 disabled").arg(plain.section(QLatin1Char(' '), 1));
    return plain;
}

QString actionWords(const std::shared_ptr<const Command>& command, const std::string& line, const MyIds& ids) {
    constexpr qsizetype kLongest = 28;
    const QString words = command ? commandWords(*command, ids) : QString();
    return cutShort(words.isEmpty() ? QString::fromStdString(line) : words, kLongest);
}

}  // namespace zab

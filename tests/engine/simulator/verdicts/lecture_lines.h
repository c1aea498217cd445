// SPDX-License-Identifier: GPL-3.0-or-later
// The lines from which a random lecture draws every command and every recipe. RandomLecture::pick() fills in the marks.
#pragma once

#include "engine/simulator/world/command.h"

#include <string>
#include <vector>

namespace zab::tests {

using Lines = std::vector<std::string>;

/// The switch has no default, so a new recipe does not compile without its lines.
inline Lines linesToStart(RecipeKind kind) {
    switch (kind) {
        case RecipeKind::Lock: return {"C? lock /l", "C? lock /k like kazoo", "C? lock /l naive"};
        case RecipeKind::ReadWriteLock: return {"C? lock /r read", "C? lock /r write"};
        case RecipeKind::Election: return {"C? elect /j"};
        case RecipeKind::Barrier: return {"C? barrier /e"};
        case RecipeKind::DoubleBarrier: return {"C? enter /b count 3"};
        case RecipeKind::Queue: return {"C? offer /q \"x\"", "C? take /q"};
        case RecipeKind::Group: return {"C? join /g"};
        case RecipeKind::Config: return {"C? configure /c"};
        case RecipeKind::Service: return {"C1 provide /s \"a:1\"", "C2 discover /s"};
        case RecipeKind::Count_: break;
    }
    return {};
}

/// The table has no default row, so a new command does not compile without its lines.
struct LectureLines {
    static Lines of(const StartServers&) { return {"start S?"}; }
    static Lines of(const AddServer&) { return {"add S+"}; }
    static Lines of(const CrashServer&) { return {"crash S? keep", "crash S! drop-queued"}; }
    static Lines of(const FreezeServer&) { return {"freeze S?", "thaw S?"}; }
    static Lines of(const ForceTimeout&) { return {"force timeout S?"}; }
    static Lines of(const SetClock&) { return {"clock S? 50%", "clock S? 100%"}; }
    static Lines of(const SetProcessorTime&) {
        return {"processor S! prepare 300ms", "processor S? final 300ms", "processor S! prepare 0ms"};
    }
    static Lines of(const ChangeZooCfg&) { return {"zoo.cfg S? sync-limit 4"}; }
    static Lines of(const RefuseConnections&) { return {"refuse S?", "refuse all", "accept all"}; }
    static Lines of(const SetFsync&) {
        return {"fsync S? 300ms", "fsync all 300ms", "fsync all 5ms jitter 1s", "fsync S? dataDir 300ms",
                "fsync all 5ms"};
    }
    static Lines of(const SetLying&) { return {"fsync S? lies", "fsync all honest"}; }
    static Lines of(const FillDisk&) { return {"fill S?", "free S?"}; }
    static Lines of(const WipeDisk&) { return {"wipe S?"}; }
    static Lines of(const CopyDisk&) { return {"copy S?"}; }
    static Lines of(const RestoreDisk&) { return {"restore S?"}; }
    static Lines of(const CutLink&) { return {"cut S?", "cut C?-S?"}; }
    static Lines of(const HealLink&) { return {"heal S?", "heal C?"}; }
    static Lines of(const Partition&) { return {"partition S1 C1 | S2 S3 C2"}; }
    static Lines of(const HealAll&) { return {"heal all"}; }
    static Lines of(const SetLink&) {
        return {"link S?-S! latency 300ms", "link S! latency 100ms", "link S?-S! loss 20%", "link S! latency 2ms"};
    }
    static Lines of(const DropPacket&) { return {"drop packet #"}; }
    static Lines of(const DelayPacket&) { return {"delay packet # by 300ms"}; }
    static Lines of(const DuplicatePacket&) { return {"duplicate packet #"}; }
    static Lines of(const DeliverNext&) { return {"deliver packet #"}; }
    static Lines of(const DropInput&) { return {"drop @"}; }
    static Lines of(const DuplicateInput&) { return {"duplicate @"}; }
    static Lines of(const DeliverInput&) { return {"deliver @"}; }
    static Lines of(const PassTime&) { return {"pass 1ms"}; }
    static Lines of(const CrashClient&) { return {"C? crash"}; }
    static Lines of(const FreezeClient&) { return {"freeze C?", "thaw C?"}; }
    static Lines of(const ExpireSession&) { return {"expire C?"}; }
    static Lines of(const DisconnectSession&) { return {"disconnect C?"}; }
    static Lines of(const DelayClient&) { return {"delay C? by 300ms", "delay C? by 0ms"}; }
    static Lines of(const SetCallbackTime&) { return {"C? callback 2s", "C? callback 0s"}; }
    static Lines of(const RequestFault&) {
        return {"on C? set lose reply", "on C? create lose request", "on C? set fail with NONODE"};
    }
    static Lines of(const ConnectClient&) {
        return {"C? connect S? only", "C? connect timeout 1s", "C? connect S? read-only"};
    }
    static Lines of(const StandAt&) { return {"C? at S?"}; }
    static Lines of(const CloseClient&) { return {"C? close"}; }
    static Lines of(const ClientCall&) {
        return {"C? multi create /m | set /a \"m\"",
                "C? create /t ttl 2s",
                "C? create /c container",
                "C? create /c/x ephemeral",
                "C? watch /a persistent",
                "C? watch /a recursive",
                "C? set /a \"x\" version 1",
                "C? delete /a",
                "C? exists /a",
                "C? reconfig remove S?",
                "C? reconfig add S?",
                "C? reconfig add observers S?"};
    }
    static Lines of(const ClientLoad&) { return {"C? load outstanding 2 total 6"}; }
    static Lines of(const StartRecipe&) {
        Lines all;
        for (int kind = 0; kind < static_cast<int>(RecipeKind::Count_); ++kind)
            std::ranges::copy(linesToStart(static_cast<RecipeKind>(kind)), std::back_inserter(all));
        return all;
    }
    static Lines of(const LeaveRecipe&) {
        return {"C? release /k", "C? release /r", "C? resign /j", "C? leave /b", "C? leave /g", "C? stop /c"};
    }
    static Lines of(const UseResource&) { return {"C? use /l \"x\""}; }
    static Lines of(const LookupService&) { return {"C? lookup /s"}; }
    static Lines of(const SetTraffic&) { return {"traffic off"}; }  // Some lectures begin with it on.
    static Lines of(const StartEureka&) { return {"start eureka"}; }

    // These come from a program outside or from a lesson's author, and never from a lecturer.
    static Lines of(const RealOpen&) { return {}; }
    static Lines of(const RealSend&) { return {}; }
    static Lines of(const RealHangUp&) { return {}; }
    static Lines of(const ClaimLock&) { return {}; }
    static Lines of(const Say&) { return {}; }
    static Lines of(const Demand&) { return {}; }

    template <class... Commands>
    static Lines ofEach(const std::variant<Commands...>&) {
        Lines all;
        (std::ranges::copy(of(Commands{}), std::back_inserter(all)), ...);
        return all;
    }
};

inline const Lines& linesOfEveryCommand() {
    static const Lines all = LectureLines::ofEach(AnyCommand());
    return all;
}

}  // namespace zab::tests

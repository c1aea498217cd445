// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/language/challenge.h"

#include "engine/core/base/one_of.h"
#include "engine/core/base/phrases.h"

#include <algorithm>
#include <array>

namespace zab {
namespace {

constexpr auto kMoveWords = std::to_array<MoveWords>({
    {ChallengeMove::Crash, "crash", say::mayCrash.id},
    {ChallengeMove::Start, "start", say::mayStart.id},
    {ChallengeMove::Freeze, "freeze", say::mayFreeze.id},
    {ChallengeMove::Cut, "cut", say::mayCut.id},
    {ChallengeMove::SlowLink, "slow-link", say::maySlowLinks.id},
    {ChallengeMove::SlowDisk, "slow-disk", say::maySlowDisks.id},
    {ChallengeMove::Drop, "drop", say::mayDrop.id},
    {ChallengeMove::Wipe, "wipe", say::mayWipe.id},
    {ChallengeMove::Write, "write", say::mayWrite.id},
    {ChallengeMove::Read, "read", say::mayRead.id},
    {ChallengeMove::Watch, "watch", say::mayWatch.id},
    {ChallengeMove::Lock, "lock", say::mayLock.id},
    {ChallengeMove::Connect, "connect", say::mayConnect.id},
    {ChallengeMove::CrashClient, "crash-client", say::mayCrashClients.id},
    {ChallengeMove::FreezeClient, "freeze-client", say::mayFreezeClients.id},
    {ChallengeMove::Expire, "expire", say::mayExpire.id},
});

std::optional<ChallengeMove> moveKindOfRequest(const Request& request) {
    const OpCode op = request.op();
    if (op == OpCode::Reconfig) return std::nullopt;
    if (op == OpCode::CloseSession) return ChallengeMove::Expire;
    if (isWrite(op)) return ChallengeMove::Write;
    return request.watch() || op == OpCode::AddWatch || op == OpCode::RemoveWatches ? ChallengeMove::Watch
                                                                                    : ChallengeMove::Read;
}

template <class OneCommand>
concept HasClientRange = requires(OneCommand command) { command.last; };

void addSolutionLine(Challenge& challenge, const Statement& line, const Scenario& scenario) {
    auto parsed = parseTyped(cueOf<SolutionLine>(line)->line, scenario);
    auto* statements = std::get_if<std::vector<Statement>>(&parsed);
    if (!statements) return;
    for (Statement& statement : *statements) challenge.solution.emplace_back(std::move(statement)).line = line.line;
}

}  // namespace

std::span<const MoveWords> allMoveWords() { return kMoveWords; }

static_assert(std::variant_size_v<AnyCommand> == 52,
              "Decide below whether a challenge can allow the new command, and then update this count.");

std::optional<ChallengeMove> moveKindOf(const Command& command) {
    if (const auto* call = std::get_if<ClientCall>(&command)) return moveKindOfRequest(call->request);
    if (isOneOf<CrashServer>(command)) return ChallengeMove::Crash;
    if (isOneOf<StartServers>(command)) return ChallengeMove::Start;
    if (isOneOf<FreezeServer>(command)) return ChallengeMove::Freeze;
    if (isOneOf<CutLink, HealLink, Partition, HealAll>(command)) return ChallengeMove::Cut;
    if (isOneOf<SetLink, DelayClient>(command)) return ChallengeMove::SlowLink;
    if (isOneOf<SetFsync>(command)) return ChallengeMove::SlowDisk;
    if (isOneOf<DropPacket, DropInput, DelayPacket>(command)) return ChallengeMove::Drop;
    if (isOneOf<WipeDisk, CopyDisk, RestoreDisk>(command)) return ChallengeMove::Wipe;
    if (isOneOf<StartRecipe, LeaveRecipe, UseResource>(command)) return ChallengeMove::Lock;
    if (isOneOf<LookupService>(command)) return ChallengeMove::Read;
    if (isOneOf<ConnectClient>(command)) return ChallengeMove::Connect;
    if (isOneOf<CrashClient>(command)) return ChallengeMove::CrashClient;
    if (isOneOf<FreezeClient>(command)) return ChallengeMove::FreezeClient;
    if (isOneOf<ExpireSession, CloseClient>(command)) return ChallengeMove::Expire;
    return std::nullopt;
}

int movesIn(const Command& command) {
    if (isOneOf<Say>(command)) return 0;
    if (const auto* start = std::get_if<StartServers>(&command)) return static_cast<int>(start->servers.size());
    const auto clientsOf = []<class OneCommand>(const OneCommand& one) -> int {
        if constexpr (HasClientRange<OneCommand>) return std::max(1, one.last.value - one.client.value + 1);
        else return 1;
    };
    return std::visit(clientsOf, command);
}

Phrase Challenge::allowedWords() const {
    Phrase list;
    for (const MoveWords& move : kMoveWords)
        if (const Phrase label(move.label, {}); allowed.has(move.kind))
            list = list.empty() ? label : say::listGoesOn(list, label);
    return list;
}

int Challenge::solutionMoves() const {
    int moves = 0;
    for (const Statement& statement : solution)
        if (const auto* command = std::get_if<Command>(&statement.what)) moves += movesIn(*command);
    return moves;
}

std::shared_ptr<const Challenge> challengeOf(const Script& script) {
    const std::vector<Statement>& all = script.statements;
    const auto goal = std::ranges::find_if(all, cueOf<GoalLine>);
    if (goal == all.end()) return nullptr;
    auto challenge = std::make_shared<Challenge>();
    challenge->goal = *cueOf<GoalLine>(*goal);
    challenge->line = goal->line;
    // In a saved run, each line has its `at`, and the user's moves follow.
    for (auto at = goal; at != all.end() && (isRemark(*at) || script::momentOf(*at)); ++at) {
        if (isRemark(*at)) challenge->end = static_cast<std::size_t>(at - all.begin()) + 1;
        if (const auto* allow = cueOf<AllowLine>(*at)) challenge->allowed.bits |= allow->kinds.bits;
        if (const auto* moves = cueOf<MovesLine>(*at)) challenge->mostMoves = moves->most;
        if (const auto* hint = cueOf<Hint>(*at)) challenge->hints.push_back(hint->text);
        if (const auto* remember = cueOf<RememberLine>(*at)) challenge->remember = remember->text;
        if (cueOf<SolutionLine>(*at)) addSolutionLine(*challenge, *at, script.scenario);
        if (const auto* impossible = cueOf<ImpossibleLine>(*at)) {
            challenge->impossible = *impossible;
            challenge->isRuleDisabled = script.scenario.ensemble.variants.broken.has(impossible->rule);
        }
    }
    return challenge;
}

std::optional<Script> withRuleDisabled(const Script& script) {
    const std::shared_ptr<const Challenge> challenge = challengeOf(script);
    if (!challenge || !challenge->isImpossible()) return std::nullopt;
    Script changed = script;
    changed.statements.resize(challenge->end);
    changed.scenario.ensemble.variants.broken.add(challenge->impossible->rule);
    changed.portableText.clear();
    return changed;
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/lab/detail.h"

#include "engine/core/base/kind_table.h"

namespace zab {
namespace {

struct DetailRow {
    std::string_view name;
    Detail kind;
    bool isBasic = false;
};

constexpr DetailRow kDetailRows[] = {
    {"servers", Detail::Servers, true},
    {"roles", Detail::Roles, true},
    {"power", Detail::Power, true},
    {"states", Detail::States},
    {"zxids", Detail::Zxids},
    {"epochs", Detail::Epochs},
    {"rounds", Detail::Rounds},
    {"sync", Detail::Sync},
    {"packets", Detail::Packets},
    {"calls", Detail::Calls},
    {"acks", Detail::Acks},
    {"queues", Detail::Queues},
    {"logs", Detail::Logs},
    {"sessions", Detail::Sessions},
    {"timeouts", Detail::Timeouts},
    {"threads", Detail::Threads},
    {"versions", Detail::Versions},
    {"ballots", Detail::Ballots, true},
    {"phases", Detail::Phases},
    {"tokens", Detail::Tokens, true},
    {"eureka", Detail::Eureka, true},
    {"scores", Detail::Scores, true},
};
static_assert(hasRowForEachKind(kDetailRows));

}  // namespace

std::string_view detailName(Detail detail) { return kDetailRows[static_cast<int>(detail)].name; }

bool isBasic(Detail detail) { return kDetailRows[static_cast<int>(detail)].isBasic; }

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/text/doer.h"

namespace zab {
namespace {

struct DoerOf {
    Doer operator()(const ClientCall&) const { return Doer::Caller; }
    template <class C>
    Doer operator()(const C&) const {
        const bool isFate = std::is_same_v<C, CrashClient> || std::is_same_v<C, CloseClient> ||
                            std::is_same_v<C, FreezeClient> || std::is_same_v<C, StandAt> ||
                            std::is_same_v<C, DelayClient> || std::is_same_v<C, RequestFault>;
        return requires(C c) { c.client; }
        &&!isFate ? Doer::Client : Doer::Lecturer;
    }
};

}  // namespace

Doer doerOf(const Command* command) { return command ? std::visit(DoerOf{}, *command) : Doer::Lecturer; }

}  // namespace zab

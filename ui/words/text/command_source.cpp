// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/text/command_source.h"

namespace zab {
namespace {

struct SourceOfCommand {
    CommandSource operator()(const ClientCall&) const { return CommandSource::Caller; }
    template <class C>
    CommandSource operator()(const C&) const {
        const bool isFate = std::is_same_v<C, CrashClient> || std::is_same_v<C, CloseClient> ||
                            std::is_same_v<C, FreezeClient> || std::is_same_v<C, StandAt> ||
                            std::is_same_v<C, DelayClient> || std::is_same_v<C, RequestFault>;
        return requires(C c) { c.client; } && !isFate ? CommandSource::Client : CommandSource::Lecturer;
    }
};

}  // namespace

CommandSource sourceOfCommand(const Command* command) {
    return command ? std::visit(SourceOfCommand{}, *command) : CommandSource::Lecturer;
}

}  // namespace zab

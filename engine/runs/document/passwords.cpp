// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runs/document/passwords.h"

#include <algorithm>

namespace zab {

bool holdsPassword(const Command& command) {
    if (const auto* send = std::get_if<RealSend>(&command)) return send->request.op() == OpCode::Auth;
    const auto* call = std::get_if<ClientCall>(&command);
    return call && call->request.op() == OpCode::Auth;
}

bool holdsRealPassword(const Document& document) {
    // The text is searched, because the script of a branch lacks the commands that were given while it played.
    return std::ranges::any_of(document.futures, [](const SavedFuture& branch) {
        return branch.text.contains(" opens S") && branch.text.contains(" auth ");
    });
}

}  // namespace zab

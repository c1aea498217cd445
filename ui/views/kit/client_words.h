// SPDX-License-Identifier: GPL-3.0-or-later
// What the views say about a client: its trouble, and its last call.
#pragma once

#include "ui/views/kit/parts.h"

namespace zab {

struct LastCall {
    QString call, outcome;  ///< Both are empty if the client has made no call.
    bool hasFailed = false, isOpen = false;
    /// The call is an earlier write that succeeded, and other writes have been committed since.
    bool isOld = false;
    bool isOfRecipe = false;  ///< The words describe the client's state in a recipe, rather than a call.
};

LastCall lastCallOf(const ViewInput& in, const ClientView& client);
/// Describes what is wrong with the client. The text is empty if nothing is.
QString troubleOf(const ViewInput& in, const ClientView& client);
/// Returns `create /a` if that works in zkCli, and otherwise a call that nobody takes for a command: `setData(/a)`.
QString callWords(std::string_view op, const std::string& path);
/// Returns a short label, such as `setData(/a, "new")`.
QString requestWords(const Request& request);
/// Whether the views show the client. They don't before it is first used, or after it has closed its session.
bool isOnStage(const ClientView& client);

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
// How an application makes a call. Commands need this without the rest of the client.
#pragma once

#include <string>

namespace zab {

struct CallManner {
    bool async = false;   ///< the reply goes to a callback, through the EventThread
    std::string watcher;  ///< the watcher, if the call sets a watch; empty for the default watcher
    bool operator==(const CallManner&) const = default;
};

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
// The ids by which all texts name servers. Like the language, they are those of the moment: of the run that is shown.
#pragma once

#include "engine/core/base/my_ids.h"

#include <memory>
#include <optional>

namespace zab {

/// Call it whenever another run is shown. Any thread may write texts at the same time.
void useMyIds(const MyIds& myIds);
/// Never null.
std::shared_ptr<const MyIds> shownMyIds();

/// While a real ensemble is shown, times are told by the clock on the wall: time 0 is `zero` ms after 1970.
void useWallClock(std::optional<std::int64_t> zero);
std::optional<std::int64_t> shownWallClock();

/// While it lives, this thread names the servers of another run, such as the one that is drawn beside the shown one.
class MyIdsScope {
public:
    explicit MyIdsScope(const MyIds& myIds);
    MyIdsScope(const MyIdsScope&) = delete;
    MyIdsScope& operator=(const MyIdsScope&) = delete;
    ~MyIdsScope();

private:
    std::shared_ptr<const MyIds> m_ids;
    const std::shared_ptr<const MyIds>* m_outer;
};

}  // namespace zab

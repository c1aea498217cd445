// SPDX-License-Identifier: GPL-3.0-or-later
// The ids by which all texts name servers. Like the language, they are those of the moment: of the run that is shown.
#pragma once

#include "engine/base/my_ids.h"

#include <memory>

namespace zab {

/// Call it whenever another run is shown. Any thread may write texts at the same time.
void useMyIds(const MyIds& myIds);
/// Never null.
std::shared_ptr<const MyIds> shownMyIds();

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

// SPDX-License-Identifier: GPL-3.0-or-later
// The result to which a lecturer's key leads.
#pragma once

#include <cstdint>

namespace zab {

struct ResultAim {
    std::int64_t step = 0;  ///< The result is reached at this step. If it is not known yet, it is the first from here.
    bool isKnown = true;
    std::int64_t preparedAt = 0;          ///< What happens before this step is preparation, and plays quickly.
    std::int64_t latestStep = INT64_MAX;  ///< The way ends here even if the caption has not told the result yet.
};

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/base/optimization.h"

namespace zab {

bool isOptimizedBuild() {
#if defined(ZAB_FIRST_PASS) || !defined(NDEBUG)
    return false;
#else
    return true;
#endif
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/bridge/safety_net.h"

namespace zab {

SafetyNet& SafetyNet::shared() {
    static SafetyNet instance;
    return instance;
}

}  // namespace zab

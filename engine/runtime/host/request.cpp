// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/host/request.h"

namespace zab {

EngineRequest::EngineRequest() = default;
ZAB_DEFINE_OUT_OF_LINE(EngineRequest);

}  // namespace zab

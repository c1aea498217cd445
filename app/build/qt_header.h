// SPDX-License-Identifier: GPL-3.0-or-later
// Nearly every unity batch with Qt needs these headers, so the build precompiles them. No source includes this file.
#pragma once

#include "app/build/engine_header.h"
#include "engine/runtime/host/batch.h"
#include "engine/runtime/host/request.h"

#include <QtCore>

#ifdef __clang__
namespace zab::precompiled {

inline void instantiate(EngineRequest& request, Batch& batch) {
    instantiate<EngineRequest>(request, request);
    instantiate<Batch>(batch, batch);
}

}  // namespace zab::precompiled
#endif

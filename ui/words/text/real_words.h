// SPDX-License-Identifier: GPL-3.0-or-later
// Words and numbers for what is known about a real ensemble, shared by the summary and the window.
#pragma once

#include "engine/real_ensemble/observed/observation.h"

#include <QString>

namespace zab::real {

/// "logged", "inferred" or "unknown".
QString certaintyWord(Certainty certainty);
/// "logs/zk1.log:214"
QString citationOf(const SourceLine& line);
/// "02:47:20.003"
QString clockText(WallTime time);
/// "2026-12-18"
QString dateText(WallTime time);
/// "0x100000026", as ZooKeeper logs zxids and sessions.
QString hexText(std::int64_t value);
/// "S2"
QString serverText(MyId server);

}  // namespace zab::real

// SPDX-License-Identifier: GPL-3.0-or-later
// Hands the parser the dynamicConfigFile that a zoo.cfg names.
#pragma once

#include "engine/script/language/script.h"

#include <QString>

namespace zab {

/// Looks where ZooKeeper does (a relative path starts at the working directory), then relative to `zooCfg`, then for
/// a copy of that name beside it. Takes regular files up to 1 MB.
FileReader filesBeside(const QString& zooCfg);

}  // namespace zab

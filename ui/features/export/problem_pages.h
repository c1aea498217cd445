// SPDX-License-Identifier: GPL-3.0-or-later
// Problems on paper: a sheet to fill in, or its key.
#pragma once

#include "engine/teaching/practice/problem.h"
#include "ui/drawing/paint/picture.h"
#include "ui/features/worksheet/worksheet_html.h"

#include <set>

namespace zab {

/// Returns the pages of one sheet in the current language. `seed` names the sheet, and its problems too,
/// unless they are among those `printed` on the earlier sheets.
std::vector<Picture> problemPages(const std::vector<Skill>& skills, std::int64_t seed, SheetSide side,
                                  const QPageSize& paper, std::set<std::string>& printed);

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
// Tells what a person wrote from what a program printed. A sentence about an error is no evidence of that error.
#pragma once

#include <string_view>

namespace zab::real {

/// Expects a line without a time or a level. Source code counts as prose.
bool isProse(std::string_view line);

}  // namespace zab::real

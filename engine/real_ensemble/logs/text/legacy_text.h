// SPDX-License-Identifier: GPL-3.0-or-later
// Chinese Windows and older Chinese Linux systems write file names and error texts in GBK.
#pragma once

#include <string>
#include <string_view>

namespace zab::real {

/// UTF-8 stays as it is, and GBK is converted where Qt can. Any other byte becomes U+FFFD.
std::string asValidUtf8(std::string_view bytes);
/// For a whole file that a person has saved: it has one code page, GBK or Windows-1252, but pasted lines may be UTF-8.
std::string fromAnyCodePage(std::string_view bytes);

}  // namespace zab::real

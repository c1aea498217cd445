// SPDX-License-Identifier: GPL-3.0-or-later
// The checksums and the hash that ZooKeeper's formats ask for; libdeflate and Nettle compute them. All are O(bytes).
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace zab {

/// `before`: that of the bytes in front of these.
std::uint32_t crc32Of(std::string_view bytes, std::uint32_t before = 0);
std::uint32_t adler32Of(std::string_view bytes, std::uint32_t before = 1);
/// SHA-1 in base64, as in a digest id.
std::string sha1InBase64(std::string_view bytes);

}  // namespace zab

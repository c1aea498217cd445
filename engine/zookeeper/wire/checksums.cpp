// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/zookeeper/wire/checksums.h"

#include <libdeflate.h>
#include <nettle/base64.h>
#include <nettle/sha1.h>

#include <array>

namespace zab {
namespace {

const std::uint8_t* unsignedBytes(std::string_view bytes) {
    return reinterpret_cast<const std::uint8_t*>(bytes.data());
}

/// Nettle 3 asks how much of the hash to write. Nettle 4 always writes all of it.
template <typename State>
void finishSha1(State& state, std::uint8_t* hash) {
    if constexpr (requires { sha1_digest(&state, hash); }) sha1_digest(&state, hash);
    else sha1_digest(&state, SHA1_DIGEST_SIZE, hash);
}

}  // namespace

// To libdeflate a null pointer asks for the first value.
std::uint32_t crc32Of(std::string_view bytes, std::uint32_t before) {
    return bytes.empty() ? before : libdeflate_crc32(before, bytes.data(), bytes.size());
}

std::uint32_t adler32Of(std::string_view bytes, std::uint32_t before) {
    return bytes.empty() ? before : libdeflate_adler32(before, bytes.data(), bytes.size());
}

std::string sha1InBase64(std::string_view bytes) {
    sha1_ctx state{};
    std::array<std::uint8_t, SHA1_DIGEST_SIZE> hash{};
    sha1_init(&state);
    sha1_update(&state, bytes.size(), unsignedBytes(bytes));
    finishSha1(state, hash.data());
    std::string text(BASE64_ENCODE_RAW_LENGTH(hash.size()), '\0');
    base64_encode_raw(text.data(), hash.size(), hash.data());
    return text;
}

}  // namespace zab

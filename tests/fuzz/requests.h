// SPDX-License-Identifier: GPL-3.0-or-later
// A fuzzer's bytes as what a client sends.
#pragma once

#include "engine/zookeeper/ops/request.h"
#include "tests/fuzz/readers.h"

namespace zab::fuzz {

/// Frames without an xid, each behind one byte of length.
inline std::vector<Request> requestsOf(std::string_view bytes) {
    std::vector<Request> requests;
    while (bytes.size() > 1) {
        const std::string_view frame = bytes.substr(1, static_cast<unsigned char>(bytes[0]));
        bytes.remove_prefix(1 + frame.size());
        JuteReader in(frame);
        OpCode op{};
        in(op);
        if (in.isGood()) requests.push_back(Request::read(op, in));
    }
    return requests;
}

}  // namespace zab::fuzz

// SPDX-License-Identifier: GPL-3.0-or-later
// What is refused: a request that cannot be read, one that nobody knows, and the transaction of a write that has
// failed.
#pragma once

#include "engine/zookeeper/ops/stages.h"

namespace zab::ops {

struct ErrorTxn {
    OpCode op = OpCode::Error;
    ErrorCode error = ErrorCode::SystemError;  ///< what the client is told
    bool operator==(const ErrorTxn&) const = default;

    static void fields(auto& r, auto& io) { io(r.error); }
    Reply apply(Applying&) const { return error; }
};

/// It takes the way of its op code: as a write it gets a zxid.
struct Malformed {
    OpCode op = OpCode::None;
    bool operator==(const Malformed&) const = default;

    static void fields(auto&, auto&) {}
    static TxnBody prepare(Preparing&) { return ErrorCode::MarshallingError; }
    static Reply answer(Answering&) { return ErrorCode::MarshallingError; }
};

/// UNIMPLEMENTED, at once, and the connection is closed.
struct Unknown {
    OpCode op = OpCode::None;
    bool operator==(const Unknown&) const = default;

    static void fields(auto&, auto&) {}
};

/// Stands in the list for what is never logged.
struct NoTxn {
    OpCode op = OpCode::None;
    bool operator==(const NoTxn&) const = default;

    static void fields(const NoTxn&, JuteWriter&) {}
    static void fields(NoTxn&, JuteReader& in) { in.fail(); }
};

}  // namespace zab::ops

// SPDX-License-Identifier: GPL-3.0-or-later
// multi, which is one transaction or none, and multiRead (§5.4, §8.4).
#pragma once

#include "engine/zookeeper/ops/create.h"
#include "engine/zookeeper/ops/stages.h"
#include "engine/zookeeper/wire/client_protocol.h"

#include <algorithm>

namespace zab::ops {

struct MultiTxn {
    OpCode op = OpCode::Multi;
    std::vector<TxnBody> parts = {};  ///< from the one that fails on, all are errors
    bool operator==(const MultiTxn&) const = default;

    static void fields(const MultiTxn& r, JuteWriter& out) {
        out(static_cast<std::int32_t>(r.parts.size()));
        for (const TxnBody& part : r.parts) out(part.op(), static_cast<std::int32_t>(juteSize(part)), part);
    }
    static void fields(MultiTxn& r, JuteReader& in) {
        std::int32_t count = 0;
        for (in(count); count > 0 && in.isGood(); --count) {
            OpCode type{};
            std::string bytes;
            in(type, bytes);
            JuteReader part(bytes);
            if (type != OpCode::Multi) r.parts.push_back(TxnBody::read(type, part));
            if (type == OpCode::Multi || !part.isGood()) in.fail();
        }
    }
    ErrorCode error() const {
        const auto failed = std::ranges::find(parts, OpCode::Error, &TxnBody::op);
        return failed == parts.end() ? ErrorCode::Ok : failed->error();
    }
    Reply apply(Applying& a) const {
        const bool fails = error() != ErrorCode::Ok;
        Reply reply;
        for (const TxnBody& part : parts) {
            const OpCode answeredAs = isCreate(part.op()) && part.op() != OpCode::Create ? OpCode::Create2 : part.op();
            reply.parts.push_back(fails ? Reply(part.error()) : part.apply(a));
            reply.parts.back().op = fails ? OpCode::Error : answeredAs;
        }
        return reply;
    }
};

struct Multi {
    OpCode op = OpCode::Multi;
    std::vector<Request> parts = {};
    bool operator==(const Multi&) const = default;

    static bool isRead(OpCode part) { return part == OpCode::GetData || part == OpCode::GetChildren; }
    static bool isChange(OpCode part) {
        return isCreate(part) || part == OpCode::Delete || part == OpCode::SetData || part == OpCode::Check;
    }

    static void fields(const Multi& r, JuteWriter& out) {
        for (const Request& part : r.parts) out(MultiHeader{part.op(), false}, part);
        out(MultiHeader());
    }
    static void fields(Multi& r, JuteReader& in) {
        MultiHeader header;
        for (in(header); in.isGood() && !header.isEnd; in(header)) {
            if (r.op == OpCode::Multi ? isChange(header.op) : isRead(header.op))
                r.parts.push_back(Request::read(header.op, in));
            else in.fail();
        }
    }
    /// ZooKeeper takes the kind of a create in a multi from its flags. The op code counts only since 3.8.2
    /// (ZOOKEEPER-4026), so create2 gets no Stat before. Nothing: its record does not fit its flags.
    static std::optional<Request> asReadByRelease(const Request& part, Release release) {
        const auto* asked = part.as<Create>();
        if (!asked) return part;
        const bool keepsOp = asked->op != OpCode::CreateTtl && release >= Release{3, 8, 2};
        const bool isKnown = asked->mode >= CreateMode::Persistent && asked->mode <= CreateMode::SequentialTtl;
        if ((hasTtl(asked->mode) && asked->op != OpCode::CreateTtl) || (keepsOp && !isKnown)) return std::nullopt;
        Create read = *asked;
        if (!keepsOp || read.mode == CreateMode::Container) read.op = createOp(read.mode);
        return read;
    }
    TxnBody prepare(Preparing& p) const {
        const std::optional<Release> release = p.config.variants.repliesAsIn(p.isStrict);
        const auto isUnreadable = [&](const Request& part) { return release && !asReadByRelease(part, *release); };
        // Since 3.8.2 such a part is found while the multi is read, and before that when its turn comes.
        if (release >= Release{3, 8, 2} && std::ranges::any_of(parts, isUnreadable)) return ErrorCode::MarshallingError;
        MultiTxn txn;
        p.prep.allOrNothing([&] {
            bool isGood = true;
            for (const Request& part : parts) {
                const auto read = isGood && release ? asReadByRelease(part, *release) : part;
                if (!read) return false;
                txn.parts.push_back(isGood ? read->prepare(p) : ErrorCode::RuntimeInconsistency);
                isGood = txn.parts.back().op() != OpCode::Error;
            }
            return isGood;
        });
        if (txn.parts.size() < parts.size()) return ErrorCode::MarshallingError;
        return txn;
    }
    /// Each part fails by itself, and none leaves a watch.
    Reply answer(Answering& a) const {
        Reply reply;
        for (const Request& part : parts) {
            Reply& one = reply.parts.emplace_back(Request(part.op(), part.path()).answer(a));
            one.op = one.error == ErrorCode::Ok ? part.op() : OpCode::Error;
        }
        return reply;
    }
};

}  // namespace zab::ops

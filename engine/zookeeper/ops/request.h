// SPDX-License-Identifier: GPL-3.0-or-later
// What a client asks of a server, and what the leader makes of it: each is one of the records of this folder
// (engine/zookeeper/wire/ops_list.h).
//
// A record is a plain value with `op`, its `fields` for the codec, and what applies to it of:
//     TxnBody prepare(Preparing&) const    a write: its checks at the leader, in ZooKeeper's order (§5.3)
//     Reply answer(Answering&) const       any other request
//     Reply apply(Applying&) const         a transaction: its effect
#pragma once

#include "engine/zookeeper/wire/records.h"

#include <concepts>

namespace zab {

struct Preparing;
struct Applying;
class Answering;
class TxnBody;

template <class R>
concept OpRecord = std::is_aggregate_v<R> && std::same_as<decltype(R::op), OpCode>;

/// Any record, unchanging; copies share it. What a record does not have is empty, false or UNIMPLEMENTED.
class AnyRecord {
public:
    OpCode op() const { return m_held ? m_held->op : OpCode::None; }
    const std::string& path() const;  ///< of a multi, that of its first part
    const std::string& data() const;
    /// nullptr if it is another.
    template <OpRecord R>
    const R* as() const {
        const auto* held = dynamic_cast<const Holding<R>*>(m_held.get());
        return held ? &held->record : nullptr;
    }
    static void fields(const AnyRecord& r, JuteWriter& out);
    bool operator==(const AnyRecord& other) const;

protected:
    struct Held {
        explicit Held(OpCode code) : op(code) {}
        virtual ~Held() = default;
        virtual bool equals(const Held& other) const = 0;
        virtual void write(JuteWriter& out) const = 0;
        virtual TxnBody prepare(Preparing& p) const = 0;
        virtual Reply answer(Answering& a) const = 0;
        virtual Reply apply(Applying& a) const = 0;
        OpCode op;
        const std::string *path = nullptr, *data = nullptr;
        bool watch = false;
    };
    template <OpRecord R>
    struct Holding;

    AnyRecord() = default;
    template <OpRecord R>
    explicit AnyRecord(R record) : m_held(std::make_shared<const Holding<R>>(std::move(record))) {}

    std::shared_ptr<const Held> m_held;
};

/// What a transaction does to the tree, after the leader has settled every question. Always idempotent: names, versions
/// and paths are final.
class TxnBody : public AnyRecord {
public:
    template <OpRecord R>
    TxnBody(R record) : AnyRecord(std::move(record)) {}
    TxnBody(ErrorCode error);  ///< a check has failed: that takes a zxid all the same
    /// Why it changes nothing; Ok if it does.
    ErrorCode error() const;
    Reply apply(Applying& a) const { return m_held->apply(a); }
    /// Leaves `in` bad where the bytes are no such transaction.
    static TxnBody read(OpCode type, JuteReader& in);
};

class Request : public AnyRecord {
public:
    Request() = default;  ///< none
    template <OpRecord R>
    Request(R record) : AnyRecord(std::move(record)) {}
    /// That operation with what it takes of these, and all else as usual.
    Request(OpCode op, std::string path = {}, bool watch = false, std::string data = {});
    bool watch() const { return m_held && m_held->watch; }  ///< it leaves a one-shot watch
    CreateMode mode() const;                                ///< Persistent unless it creates
    TxnBody prepare(Preparing& p) const { return m_held->prepare(p); }
    Reply answer(Answering& a) const { return m_held->answer(a); }
    /// Whatever the bytes are: ops::Malformed or ops::Unknown if nothing else. O(bytes).
    static Request read(OpCode op, JuteReader& in);
};

/// With the op code that a client library takes for that mode.
Request createRequest(std::string path, CreateMode mode = CreateMode::Persistent, std::string data = {});

template <OpRecord R>
struct AnyRecord::Holding final : Held {
    explicit Holding(R r) : Held(r.op), record(std::move(r)) {
        if constexpr (requires { record.path; }) path = &record.path;
        if constexpr (requires { record.parts; }) path = record.parts.empty() ? nullptr : &record.parts.front().path();
        if constexpr (requires { record.data; }) data = &record.data;
        if constexpr (requires { record.watch; }) watch = record.watch;
    }
    bool equals(const Held& other) const override {
        const auto* same = dynamic_cast<const Holding*>(&other);
        return same && same->record == record;
    }
    void write(JuteWriter& out) const override { out(record); }
    TxnBody prepare([[maybe_unused]] Preparing& p) const override {
        if constexpr (requires { record.prepare(p); }) return record.prepare(p);
        else return ErrorCode::Unimplemented;
    }
    Reply answer([[maybe_unused]] Answering& a) const override {
        if constexpr (requires { record.answer(a); }) return record.answer(a);
        else return ErrorCode::Unimplemented;
    }
    Reply apply([[maybe_unused]] Applying& a) const override {
        if constexpr (requires { record.apply(a); }) return record.apply(a);
        else return ErrorCode::Unimplemented;
    }
    const R record;
};

/// The version that a setData or a delete expects; -1 for any, and for other requests.
std::int32_t expectedVersion(const Request& request);

}  // namespace zab

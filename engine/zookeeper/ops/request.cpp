// SPDX-License-Identifier: GPL-3.0-or-later
// From an op code to its record: the only place that knows them all.
#include "engine/zookeeper/ops/request.h"

#include "engine/zookeeper/ops/auth.h"
#include "engine/zookeeper/ops/check.h"
#include "engine/zookeeper/ops/create.h"
#include "engine/zookeeper/ops/delete.h"
#include "engine/zookeeper/ops/multi.h"
#include "engine/zookeeper/ops/reads.h"
#include "engine/zookeeper/ops/reconfig.h"
#include "engine/zookeeper/ops/refused.h"
#include "engine/zookeeper/ops/sessions.h"
#include "engine/zookeeper/ops/set_acl.h"
#include "engine/zookeeper/ops/set_data.h"
#include "engine/zookeeper/ops/watches.h"

namespace zab {
namespace {

const std::string kNoText;

// A record that lacked what its route needs would compile, and answer UNIMPLEMENTED.
template <class R>
constexpr bool servesRoute(Route route) {
    if (route == Route::Write) return requires(const R& r, Preparing& p) { r.prepare(p); };
    return route == Route::AtOnce || requires(const R& r, Answering& a) { r.answer(a); };
}
template <class T>
constexpr bool kApplies = requires(const T& t, Applying& a) { t.apply(a); };
#define ZAB_OP(id, code, name, route, reply, Record, Txn)                                        \
    static_assert(OpCode::id == OpCode::CreateSession || servesRoute<ops::Record>(Route::route), \
                  name ": prepare() or answer()");                                               \
    static_assert(Route::route != Route::Write || kApplies<ops::Txn>, name ": apply()");
#include "engine/zookeeper/wire/ops_list.h"
#undef ZAB_OP

/// Gives `use` the record of that request, with nothing in it but its op code.
template <class Use>
Request withRequestRecord(OpCode op, Use use) {
    switch (op) {
#define ZAB_OP(id, code, name, route, reply, Record, Txn) \
    case OpCode::id: return use(ops::Record{OpCode::id});
#include "engine/zookeeper/wire/ops_list.h"
#undef ZAB_OP
    }
    return ops::Unknown{op};
}

}  // namespace

const std::string& AnyRecord::path() const { return m_held && m_held->path ? *m_held->path : kNoText; }

const std::string& AnyRecord::data() const { return m_held && m_held->data ? *m_held->data : kNoText; }

void AnyRecord::fields(const AnyRecord& r, JuteWriter& out) {
    if (r.m_held) r.m_held->write(out);
}

bool AnyRecord::operator==(const AnyRecord& other) const {
    return m_held == other.m_held || (m_held && other.m_held && m_held->equals(*other.m_held));
}

TxnBody::TxnBody(ErrorCode error) : TxnBody(ops::ErrorTxn{.error = error}) {}

ErrorCode TxnBody::error() const {
    if (const auto* failed = op() == OpCode::Error ? as<ops::ErrorTxn>() : nullptr) return failed->error;
    const auto* multi = op() == OpCode::Multi ? as<ops::MultiTxn>() : nullptr;
    return multi ? multi->error() : ErrorCode::Ok;
}

TxnBody TxnBody::read(OpCode type, JuteReader& in) {
    const auto filled = [&in](auto record) -> TxnBody {
        in(record);
        return record;
    };
    switch (type) {
#define ZAB_OP(id, code, name, route, reply, Record, Txn) \
    case OpCode::id: return filled(ops::Txn{OpCode::id});
#include "engine/zookeeper/wire/ops_list.h"
#undef ZAB_OP
    }
    return filled(ops::NoTxn{type});
}

Request::Request(OpCode op, std::string path, bool watch, std::string data) {
    *this = withRequestRecord(op, [&](auto record) -> Request {
        if constexpr (requires { record.path; }) record.path = std::move(path);
        if constexpr (requires { record.watch; }) record.watch = watch;
        if constexpr (requires { record.data; }) record.data = std::move(data);
        if constexpr (requires { record.mode = CreateMode::Container; })
            record.mode = op == OpCode::CreateContainer ? CreateMode::Container : CreateMode::Persistent;
        return record;
    });
}

Request createRequest(std::string path, CreateMode mode, std::string data) {
    return ops::Create{.op = createOp(mode), .path = std::move(path), .data = std::move(data), .mode = mode};
}

CreateMode Request::mode() const {
    const auto* create = isCreate(op()) ? as<ops::Create>() : nullptr;
    return create ? create->mode : CreateMode::Persistent;
}

Request Request::read(OpCode op, JuteReader& in) {
    return withRequestRecord(op, [&](auto record) -> Request {
        in(record);
        if (in.isGood()) return record;
        return ops::Malformed{op};
    });
}

std::int32_t expectedVersion(const Request& request) {
    if (const auto* set = request.as<ops::SetData>()) return set->version;
    const auto* deletion = request.as<ops::Delete>();
    return deletion ? deletion->version : -1;
}

}  // namespace zab

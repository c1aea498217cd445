// SPDX-License-Identifier: GPL-3.0-or-later
// One input for the decoders of ZooKeeper's formats: libFuzzer calls this, and corpus_main.cpp. The bytes are taken for
// a greeting, a log's entry, a snapshot, and for frames of a client. What is read can be written and read again as the
// same.
//   fuzz_wire -entropic=0 -max_len=256 -runs=10000000 FOLDER tests/fuzz/wire_corpus
#include "engine/zookeeper/server/payloads.h"
#include "engine/zookeeper/wire/client_protocol.h"
#include "tests/engine/zookeeper/tree/tree_of_snapshot.h"
#include "tests/fuzz/requests.h"

using namespace zab;
using namespace zab::fuzz;

void zab::fuzz::readWire(std::string_view bytes) {
    readHandshake(bytes);
    tests::treeOfSnapshot(bytes);
    if (const TxnRef txn = txnOfLogEntry(bytes))
        demand(txnOfLogEntry(logEntryOf(*txn)) != nullptr, "an entry of a log cannot be read again", "");
    for (const Request& request : requestsOf(bytes)) {
        const std::string written = juteOf(request);
        JuteReader in(written);
        demand(Request::read(request.op(), in) == request, "a request is read again as another one",
               std::string(opName(request.op())));
    }
}

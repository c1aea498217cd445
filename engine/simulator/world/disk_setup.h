// SPDX-License-Identifier: GPL-3.0-or-later
// From a scenario's DiskImage to a server's disk.
#pragma once

#include "engine/simulator/world/scenario.h"
#include "engine/zookeeper/zab/txn_log.h"

#include <unordered_map>

namespace zab {

/// The transaction e.c of a hand-made disk creates the empty persistent znode /t-e-c.
TxnRef madeTxn(Zxid z);
/// The disks of an ensemble mostly have the same transactions, so they share them through `made`.
using MadeTxns = std::unordered_map<std::int64_t, TxnRef>;  // never iterated
void setUpDisk(const DiskImage& image, Durable& disk, MadeTxns& made);

}  // namespace zab

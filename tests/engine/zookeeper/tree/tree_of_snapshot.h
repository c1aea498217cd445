// SPDX-License-Identifier: GPL-3.0-or-later
// Reads a snapshot that is in memory as a whole. The product reads its files piece by piece.
#pragma once

#include "engine/zookeeper/tree/data_tree.h"
#include "engine/zookeeper/wire/jute_stream.h"

#include <algorithm>

namespace zab::tests {

inline std::optional<DataTree> treeOfSnapshot(std::string_view bytes) {
    JuteStream in([&bytes](std::string& buffer, std::size_t count) {
        buffer.append(bytes.substr(0, count));
        bytes.remove_prefix(std::min(count, bytes.size()));
    });
    return finishSlices(DataTree::readSnapshot(in));
}

}  // namespace zab::tests

// SPDX-License-Identifier: GPL-3.0-or-later
// A reply, as far as a person is shown it.
#pragma once

#include "engine/simulator/lab/cluster_view.h"
#include "engine/zookeeper/wire/records.h"

namespace zab {

/// `path`: of the call, unless the reply names one. Of what was read, the first 120 bytes; the cost does not grow with
/// the reply.
AnswerView answerView(OpCode op, const std::string& path, const Reply& reply);

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
// All that the views need to show a real ensemble.
#pragma once

#include "engine/real_ensemble/observed/observation.h"
#include "engine/simulator/lab/cluster_view.h"

#include <functional>

namespace zab::real {

struct ObservedInput {
    ViewSource source = ViewSource::Logs;
    std::vector<ObservedServer> servers;    ///< by id; the views show the first kMaxServers
    std::vector<Observation> observations;  ///< in order of time
    /// The committed tree after that transaction, if data directories tell it.
    std::function<std::optional<DataTree>(Zxid)> treeAt = {};
    bool knowsVoters = true;  ///< false: the ensemble may have other voters than `servers`
};

}  // namespace zab::real

// SPDX-License-Identifier: GPL-3.0-or-later
// From paths or pasted text to an incident: reads the logs, reconstructs the events, and adds the data directories.
#pragma once

#include "engine/real_ensemble/incident/incident.h"
#include "engine/real_ensemble/logs/log_reader.h"

namespace zab::real {

struct LoadedIncident {
    Incident incident;
    std::optional<ReadProblem> problem;
    std::vector<ReadProblem> warnings;

    /// False if the input has neither ZooKeeper's log lines nor a data directory.
    [[nodiscard]] bool hasContent() const { return incident.counts.hasContent() || incident.stored != nullptr; }
};

LoadedIncident loadIncident(const std::vector<std::string>& paths, const ReadProgress& progress = {},
                            const QString& encoding = {});
Slices<LoadedIncident> loadIncidentInSlices(std::vector<std::string> paths, ReadProgress progress,
                                            QString encoding = {});
Slices<LoadedIncident> loadIncidentFromText(std::string text, std::string name);

}  // namespace zab::real

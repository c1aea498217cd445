// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the input and hands it to the reconstruction.
#include "engine/real_ensemble/incident/load_incident.h"

#include "engine/real_ensemble/incident/reconstruct.h"
#include "engine/real_ensemble/incident/stored_directories.h"

namespace zab::real {

LoadedIncident loadIncident(const std::vector<std::string>& paths, const ReadProgress& progress) {
    LogReading reading = readLogs(paths, progress);
    LoadedIncident loaded{{}, std::move(reading.problem), std::move(reading.warnings)};
    if (loaded.problem) return loaded;
    const std::vector<std::string> folders = std::move(reading.facts.dataDirectories);
    loaded.incident = reconstruct(std::move(reading.facts));
    if (!folders.empty()) addDataDirectories(loaded.incident, folders, progress, loaded.warnings);
    if (!loaded.warnings.empty() && loaded.warnings.back().kind == ReadProblem::Kind::Canceled) {
        loaded.problem = std::move(loaded.warnings.back());
        loaded.warnings.pop_back();
    }
    return loaded;
}

LoadedIncident loadIncidentFromText(std::string_view text, const std::string& name) {
    return {reconstruct(readLogText(text, name)), std::nullopt, {}};
}

}  // namespace zab::real

// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the input and hands it to the reconstruction.
#include "engine/real_ensemble/incident/load_incident.h"

#include "engine/real_ensemble/incident/steps.h"
#include "engine/real_ensemble/incident/stored_directories.h"

namespace zab::real {

Slices<LoadedIncident> loadIncidentInSlices(std::vector<std::string> paths, ReadProgress progress, QString encoding) {
    LogReading reading = co_await readLogsInSlices(paths, progress, encoding);
    LoadedIncident loaded{{}, std::move(reading.problem), std::move(reading.warnings)};
    if (loaded.problem) co_return loaded;
    const std::vector<std::string> folders = std::move(reading.facts.dataDirectories);
    loaded.incident = reconstruct(std::move(reading.facts));
    if (!folders.empty()) co_await addDataDirectories(loaded.incident, folders, progress, loaded.warnings);
    if (!loaded.warnings.empty() && loaded.warnings.back().kind == ReadProblem::Kind::Canceled) {
        loaded.problem = std::move(loaded.warnings.back());
        loaded.warnings.pop_back();
    }
    co_return loaded;
}

LoadedIncident loadIncident(const std::vector<std::string>& paths, const ReadProgress& progress,
                            const QString& encoding) {
    return finishSlices(loadIncidentInSlices(paths, progress, encoding));
}

Slices<LoadedIncident> loadIncidentFromText(std::string text, std::string name) {
    LoadedIncident loaded;
    loaded.incident = reconstruct(co_await readLogTextInSlices(text, name));
    co_return loaded;
}

}  // namespace zab::real

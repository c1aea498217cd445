// SPDX-License-Identifier: GPL-3.0-or-later
// Opens logs and data directories, and keeps the incident while the user visits a lesson or its recreation.
#pragma once

#include "engine/real_ensemble/incident/incident_observations.h"
#include "engine/real_ensemble/incident/load_incident.h"
#include "engine/runtime/host/job.h"

#include <QDeadlineTimer>

namespace zab {

class Shell;
class SummaryPanel;

class IncidentViewer : public QObject {
    Q_OBJECT
public:
    IncidentViewer(Shell& shell, SummaryPanel& panel);

    /// Some server has a timeline. The lines of a client or a start script give none.
    [[nodiscard]] bool hasHistory() const;
    bool hasIncident() const { return m_opened != nullptr; }
    [[nodiscard]] bool isShown() const { return m_isShown; }
    /// Shows the incident again, where the user left it.
    void show();
    void recreate();
    /// Blocks until the logs are shown, for at most that long.
    void waitForLogs(int ms) { m_job.wait(ms); }

private:
    struct Opened {
        real::LoadedIncident loaded;
        real::IncidentObservations observations;
        std::string pasted;  ///< empty if it was read from files
    };
    using Load = std::function<Slices<real::LoadedIncident>(const real::ReadProgress&)>;

    void startJob(const QString& doing, Job::Work work);
    void endJob();
    bool openPaths(const QStringList& paths, const QString& encoding = {});
    void openPasted(const QString& text);
    void read(const QString& name, Load load, const std::string& pasted = {});
    void offerEncodings();
    void take(std::shared_ptr<const Opened> opened, const QString& name);
    void makeRoom();
    void frameTimeline();

    Shell& m_shell;
    SummaryPanel& m_panel;
    Job m_job;
    QString m_doing;
    QDeadlineTimer m_quiet;  ///< a job that ends before this shows no progress
    std::shared_ptr<const Opened> m_opened;
    QString m_name;
    QStringList m_paths;  ///< These were opened last.
    real::WallTime m_time = 0;
    bool m_isShown = false;
    std::optional<std::string> m_firstView;  ///< while the drawers are open only because the incident was opened
};

}  // namespace zab

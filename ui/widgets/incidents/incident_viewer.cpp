// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/incidents/incident_viewer.h"

#include "engine/zookeeper/storage/data_file_name.h"
#include "ui/bridge/observed_client.h"
#include "ui/widgets/incidents/summary_panel.h"
#include "ui/widgets/shell/shell.h"
#include "ui/widgets/timeline/timeline_view.h"
#include "ui/words/incidents/recreation.h"
#include "ui/words/text/engine_text.h"

#include <QDir>
#include <QFileInfo>

namespace zab {
namespace {

constexpr int kIncidentProgressMs = 250;
constexpr qsizetype kSniffedBytes = qsizetype{256} * 1024;

bool hasLogLines(const QByteArray& start) {
    return real::readLogText({start.constData(), static_cast<std::size_t>(start.size())}, {}).counts.hasContent();
}

/// Any other file is left to the reader of documents, which says what is wrong with it.
bool looksLikeLogs(const QString& path) {
    const QFileInfo info(path);
    const QString suffix = info.suffix().toLower();
    if (info.isDir()) return true;
    if (!info.isFile() || QStringList{"lab", "cfg", "properties"}.contains(suffix)) return false;
    if (parseDataFileName(info.fileName().toStdString())) return true;
    if (QStringList{"log", "out", "gz", "zip", "tar", "tgz", "bz2", "xz", "zst"}.contains(suffix) ||
        info.fileName().contains(QLatin1String(".log.")))
        return true;
    QFile file(path);
    return file.open(QIODevice::ReadOnly) && hasLogLines(file.read(kSniffedBytes));
}

QString nameOfPaths(const QStringList& paths) {
    const QString first = QDir::cleanPath(QFileInfo(paths.first()).absoluteFilePath());
    const QString whole = paths.size() == 1 ? first : first.section('/', 0, -2);
    const bool saysLittle = QStringList{"log", "logs", "data"}.contains(whole.section('/', -1));
    return QDir::toNativeSeparators(whole.section('/', saysLittle ? -2 : -1));
}

}  // namespace

IncidentViewer::IncidentViewer(Shell& shell, SummaryPanel& panel) : QObject(&shell), m_shell(shell), m_panel(panel) {
    connect(&m_job, &Job::progressed, this, [this](int percent) {
        if (!m_quiet.hasExpired()) return;
        m_quiet.setRemainingTime(kIncidentProgressMs);
        m_shell.messages.post({.owner = "incident",
                               .text = m_doing,
                               .offers = {{tr("Cancel"), [this] { endJob(); }}},
                               .percent = percent});
    });
    shell.documents.addReader({[this](const QStringList& paths) { return openPaths(paths); },
                               [](const QString& text) { return hasLogLines(text.left(kSniffedBytes).toUtf8()); },
                               [this](const QString& text) { openPasted(text); }});
    const auto& observed = shell.part<ObservedClient>();
    connect(&observed, &ObservedClient::closed, this, [this] {
        m_isShown = false;
        m_shell.mode.set(&WindowState::hasOnlySummary, false);
    });
    connect(&shell.bench.feed, &TraceFeed::viewChanged, this, [this, &observed] {
        if (m_isShown && observed.run()) m_time = observed.run()->zero() + m_shell.bench.feed.view()->now.us / 1000;
    });
    connect(&shell.mode, &WindowMode::changed, this, &IncidentViewer::makeRoom);
    connect(&shell.bench.appearance, &Appearance::languageChanged, this, [this] {
        if (m_opened) m_panel.setSummary(real::summarize(m_opened->loaded), m_opened->observations.omitted);
        if (m_isShown) m_shell.documents.renameReal(tr("Incident: %1").arg(m_name));
    });
}

void IncidentViewer::startJob(const QString& doing, Job::Work work) {
    endJob();
    m_doing = doing;
    m_quiet.setRemainingTime(kIncidentProgressMs);
    m_job.start(std::move(work));
}

void IncidentViewer::endJob() {
    m_job.cancel();
    m_shell.messages.withdraw("incident");
}

bool IncidentViewer::openPaths(const QStringList& paths, const QString& encoding) {
    if (std::ranges::none_of(paths, looksLikeLogs)) return false;
    m_paths = paths;
    std::vector<std::string> names;
    for (const QString& path : paths) names.push_back(path.toStdString());
    read(nameOfPaths(paths), [names, encoding](const real::ReadProgress& progress) {
        return real::loadIncidentInSlices(names, progress, encoding);
    });
    return true;
}

// People paste the log of one server after another.
void IncidentViewer::openPasted(const QString& text) {
    const std::string before = m_isShown ? m_opened->pasted : std::string(), added = text.toStdString();
    const bool isNew = before.find(added) == std::string::npos;
    const std::string all = before.empty() ? added : isNew ? before + "\n==> more <==\n" + added : before;
    const QString name = tr("pasted text");
    read(
        name, [all, name](const real::ReadProgress&) { return real::loadIncidentFromText(all, name.toStdString()); },
        all);
    if (!before.empty() && isNew)
        m_shell.messages.confirm(
            tr("Added to the lines that you pasted before. To start over, go back to the simulator first."));
}

void IncidentViewer::read(const QString& name, Load load, const std::string& pasted) {
    if (m_shell.bench.client.run() == 0) m_shell.documents.openReadyLesson();  // the window always has a run
    Slices<real::LoadedIncident> next;
    startJob(tr("Reading %1…").arg(name),
             [this, name, pasted, load = std::move(load), next](Job::Control& control) mutable -> Job::Then {
                 if (control.shouldStop) return [] {};
                 if (!next)
                     next = load([&control](std::int64_t done, std::int64_t total) {
                         control.percent = total > 0 ? static_cast<int>(std::min(done, total) * 100 / total) : -1;
                         return !control.shouldStop;
                     });
                 std::optional<real::LoadedIncident> loaded = next();
                 if (!loaded) return {};
                 auto opened = std::make_shared<Opened>();
                 opened->pasted = pasted;
                 opened->loaded = std::move(*loaded);
                 if (!opened->loaded.problem) opened->observations = real::observationsOf(opened->loaded.incident);
                 return [this, name, opened] { take(opened, name); };
             });
    constexpr int kStartupPatienceMs = 3000;  // so that `zablab PATH` can report bad input and exit
    if (!m_shell.window.isVisible()) waitForLogs(kStartupPatienceMs);
}

void IncidentViewer::take(std::shared_ptr<const Opened> opened, const QString& name) {
    endJob();
    const real::LoadedIncident& loaded = opened->loaded;
    if (loaded.problem || !loaded.hasContent()) {
        emit m_shell.documents.failed(loaded.problem ? real::problemText(*loaded.problem)
                                                     : real::noContentText(loaded.incident));
        return;
    }
    m_panel.setSummary(real::summarize(loaded), opened->observations.omitted);
    m_time = real::mostTellingTime(loaded.incident);
    m_name = name;
    m_opened = std::move(opened);
    show();
    offerEncodings();
}

void IncidentViewer::offerEncodings() {
    const std::vector<real::ReadProblem>& warnings = m_opened->loaded.warnings;
    const auto first = std::ranges::find(warnings, real::ReadProblem::Kind::Undecoded, &real::ReadProblem::kind);
    if (first == warnings.end()) return;
    emit m_shell.documents.encodingWanted(
        tr("Some bytes of the logs could not be decoded, so a cause may be missed."),
        [this, paths = m_paths](const QString& encoding) { openPaths(paths, encoding); });
}

bool IncidentViewer::hasHistory() const { return m_opened && !m_opened->loaded.incident.servers.empty(); }

void IncidentViewer::show() {
    if (!m_opened) return;
    m_shell.part<ObservedClient>().open(m_opened->observations.input, tr("Incident: %1").arg(m_name), m_time);
    m_isShown = true;
    m_firstView.reset();
    for (const char* panel : {kDefaultView, "timeline", "summary"}) m_shell.show(panel);
    m_shell.mode.set(&WindowState::hasOnlySummary, !hasHistory());
    if (!m_shell.mode.state().isPresenting()) m_firstView = m_shell.mode.layout().view;
    connect(&m_shell.bench.feed, &TraceFeed::batchArrived, this, &IncidentViewer::frameTimeline,
            Qt::SingleShotConnection);
    m_shell.refresh();
}

// The drawers belong to the first look at an incident. Another view, or a class, gets the whole window.
void IncidentViewer::makeRoom() {
    if (!m_isShown || !m_firstView ||
        (m_shell.mode.layout().view == m_firstView && !m_shell.mode.state().isPresenting()))
        return;
    m_firstView.reset();
    for (const char* drawer : {"timeline", "summary"}) m_shell.hide(drawer);
}

// In the logs of a month, an outage of seconds would be less than a pixel wide.
void IncidentViewer::frameTimeline() {
    constexpr double kLongestWholeUs = 600e6, kLeastSpanUs = 60e6;
    const real::ObservedRun* run = m_shell.part<ObservedClient>().run();
    if (!m_isShown || !run || static_cast<double>(run->timeAt(run->size()).us) <= kLongestWholeUs) return;
    double span = kLeastSpanUs;
    for (const real::LeaderlessPeriod& gap : m_opened->loaded.incident.withoutLeader)
        if (gap.from == m_time) span = std::max(span, 2000.0 * static_cast<double>(gap.to - gap.from));
    const double now = 1000.0 * static_cast<double>(m_time - run->zero());
    m_shell.part<TimelineView>().showAxis(AxisMeasure::Time, now - span / 4, span);
}

void IncidentViewer::recreate() {
    if (!m_opened) return;
    const Slices<real::Recreation> next = real::recreateInSlices(m_opened->loaded.incident);
    startJob(tr("Recreating the incident…"), [this, keptAlive = m_opened, next](Job::Control& control) -> Job::Then {
        if (control.shouldStop) return [] {};
        std::optional<real::Recreation> done = next();
        if (!done) return {};
        return [this, recreation = std::move(*done)] {
            endJob();
            const std::string text = recreation.script.toStdString();
            if (text.empty()) return m_shell.messages.complain("document", recreation.problem);
            auto parsed = parseScript(text, "incident.lab");
            if (const auto* error = std::get_if<ScriptError>(&parsed))
                return m_shell.messages.complain("document", placedSentence(error->phrase()));
            for (const char* drawer : {"timeline", "details"}) m_shell.hide(drawer);
            m_shell.documents.open(std::get<Script>(std::move(parsed)), text);
            m_shell.show("overview");
            m_shell.bench.client.ask(SeekToCaption{recreation.captionOfFault});
            m_shell.messages.post({.owner = "recreation",
                                   .text = recreation.verdict,
                                   .until = UserMessage::Until::NextRequest,
                                   .takesRoom = true});
        };
    });
}

}  // namespace zab

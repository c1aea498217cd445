// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/attach/attachment.h"

#include "engine/real_ensemble/live/watch_file.h"
#include "engine/real_ensemble/live/watcher.h"
#include "engine/runtime/host/job.h"
#include "ui/bridge/observed_client.h"
#include "ui/widgets/controls/save_dialog.h"
#include "ui/widgets/inspect/tree_panel.h"
#include "ui/widgets/shell/shell.h"
#include "ui/widgets/stage/stage_view.h"
#include "ui/widgets/stage/twin_stages.h"

#include <QDateTime>
#include <QDir>
#include <QPointer>
#include <QScopedValueRollback>
#include <QTreeView>

namespace zab {
namespace {

constexpr int kLookingMs = 200;
constexpr const char *kAttachOwner = "attach", *kAttachSaveOwner = "attach.save";

}  // namespace

Attachment::Attachment(Shell& shell) : QObject(&shell), m_shell(shell), m_observed(shell.part<ObservedClient>()) {
    connect(&m_observed, &ObservedClient::closed, this, [this] {
        if (m_isReopening) return;
        m_isShown = false;
        if (isAttached())
            m_shell.messages.confirm(tr("Detached. You can still save what was seen from the File menu."));
        stop();
    });
    connect(&m_looking, &QTimer::timeout, this, [this] { followUser(), showWarnings(); });
    connect(&shell.bench.lens, &Lens::changed, this, [this](Lens::Changes what) {
        if (m_watcher && (what & Lens::SelectionChange)) m_watcher->want(m_shell.bench.lens.selection().path);
    });
    connect(shell.part<TreePanel>().findChild<QTreeView*>(), &QTreeView::expanded, this,
            [this](const QModelIndex& row) {
                if (m_watcher) m_watcher->want(row.data(ZnodeTreeModel::PathRole).toString().toStdString());
            });
}

Attachment::~Attachment() = default;

bool Attachment::isAttached() const { return m_watcher && m_watcher->isWatching(); }

void Attachment::attach(const real::live::Hosts& hosts) {
    using real::live::Watcher;
    stop();
    m_watcher = std::make_unique<Watcher>(hosts);
    m_savedSize = 0;
    m_isShown = true;
    connect(m_watcher.get(), &Watcher::began, this, &Attachment::showFromStart);
    connect(m_watcher.get(), &Watcher::grew, &m_observed, &ObservedClient::grow);
    connect(m_watcher.get(), &Watcher::filled, this, [this] {
        detach();
        m_shell.messages.complain(
            kAttachOwner,
            tr("ZabLab has detached, because its history is full. Save what was seen, and attach again."));
    });
    real::ObservedInput waiting = m_watcher->seen();
    waiting.observations = {{.at = waiting.observations.front().at, .text = tr("Connecting…").toStdString()}};
    const QScopedValueRollback reopening(m_isReopening, true);
    m_observed.open(std::move(waiting), title());
}

QString Attachment::title() const { return tr("Live (UTC): %1").arg(m_watcher->hosts().text()); }

void Attachment::showFromStart() {
    const QScopedValueRollback reopening(m_isReopening, true);
    m_observed.open(m_watcher->seen(), title());
    m_looking.start(kLookingMs);
}

void Attachment::detach() {
    stop();
    m_observed.endGrowth();
    m_shell.messages.post({.owner = kAttachOwner,
                           .text = tr("Detached. The views show what was seen, not the ensemble as it is now."),
                           .until = UserMessage::Until::NextRun});
    m_shell.refresh();
}

void Attachment::stop() {
    if (m_watcher) m_watcher->stop();
    m_looking.stop();
    m_toggled.clear(), m_warned.clear();
    m_shell.messages.withdraw(kAttachOwner);
}

/// A toggle of the Tree view is "tree open PATH", "tree all PATH" or "tree fold PATH".
void Attachment::followUser() {
    const std::set<std::string>& toggled = m_shell.part<TwinStages>().stage().options().toggled;
    for (const std::string& toggle : toggled)
        if (!m_toggled.contains(toggle) && (toggle.starts_with("tree open /") || toggle.starts_with("tree all /")))
            m_watcher->want(toggle.substr(toggle.find('/')));
    m_toggled = toggled;
}

/// Once the user has closed the message, only a new warning opens it again.
void Attachment::showWarnings() {
    QStringList warnings = m_watcher->warnings();
    if (!m_shell.isOpening() && !m_shell.progress().playing)
        warnings.prepend(tr("Paused. The ensemble may have changed since. Click Play to catch up."));
    const bool hasNew = std::ranges::any_of(warnings, [this](const QString& one) { return !m_warned.contains(one); });
    m_warned = warnings;
    const UserMessage* shown = m_shell.messages.find(kAttachOwner);
    const QString text = warnings.join(QLatin1Char('\n'));
    if (shown ? shown->text != text : hasNew) m_shell.messages.post({.owner = kAttachOwner, .text = text});
}

bool Attachment::hasUnsaved() const {
    return m_watcher && m_watcher->hasReachedAServer() && m_watcher->size() > m_savedSize;
}

void Attachment::askToSave(const std::function<void()>& then) {
    askWhetherToSave(
        m_shell.window, tr("What ZabLab saw of the live ensemble has not been saved. Save it now?"), tr("Discard"),
        [this, then] { saveByDialog(then); }, then);
}

void Attachment::saveByDialog(const std::function<void()>& then) {
    const QString ending = QLatin1String(real::live::kWatchFileEnding);
    const QString name = QDateTime::currentDateTime().toString(QStringLiteral("yyyy-MM-dd-HHmm.")) + ending;
    askWhereToSave(m_shell.window, tr("Save what was seen"), name, ending,
                   [this, then](const QString& path) { save(path, then); });
}

void Attachment::save(const QString& path, const std::function<void()>& then) {
    auto* job = new Job(this);  // one per save, so that a second save cannot hide the failure of the first
    const QPointer watcher = m_watcher.get();
    const auto report = [this, job, path, then, watcher, size = m_watcher->size()](const QString& problem) {
        job->deleteLater();
        m_shell.messages.complain(kAttachSaveOwner, problem);
        if (!problem.isEmpty()) return;
        if (watcher) m_savedSize = size;
        m_shell.messages.confirm(tr("Saved as %1").arg(QDir::toNativeSeparators(path)));
        if (then) then();
    };
    real::live::SavedWatch watch{m_watcher->hosts().text(), m_watcher->seen()};
    job->start([path, report, watch = std::move(watch)](Job::Control&) {
        return std::bind_front(report, real::live::writeWatchFile(path, watch));
    });
}

void Attachment::replay(const QString& path) {
    QString problem;
    std::optional<real::live::SavedWatch> watch = real::live::readWatchFile(path, problem);
    if (!watch) return emit m_shell.documents.failed(problem);
    // The first observations only introduce the servers, so the replay starts after all have reported their state.
    constexpr real::WallTime kIntroductionMs = 1500;
    const real::WallTime start = watch->seen.observations.front().at + kIntroductionMs;
    m_observed.open(std::move(watch->seen), QFileInfo(path).fileName(), start);
    if (!problem.isEmpty()) emit m_shell.documents.warned(problem);
}

}  // namespace zab

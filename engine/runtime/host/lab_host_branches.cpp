// SPDX-License-Identifier: GPL-3.0-or-later
// LabHost handles the requests that change the tree of branches or compare two branches.
#include "engine/core/base/phrases.h"
#include "engine/runs/compare/difference.h"
#include "engine/runs/compare/varied.h"
#include "engine/runtime/host/branch_gateway.h"
#include "engine/runtime/host/lab_host.h"

namespace zab {

void LabHost::carryOutRequest(const MarkStart&) { m_branches.markStart(); }

void LabHost::carryOutRequest(const BeginAction& r) { enterAction(r.action); }

void LabHost::enterAction(std::uint64_t action) {
    if (std::exchange(m_action, action) != action || action == 0) m_branches.beginAction();
}

void LabHost::carryOutRequest(const UndoAction& r) {
    m_run = r.run;
    m_whole = true;
    if (m_branches.empty() || m_observed || m_playback.hasFailed()) return;
    // The ports stay open. The gateway finds by itself that its clients' past has changed.
    std::unique_ptr<BranchGateway> gateway = std::move(m_gateway);
    if (r.redoes) m_branches.redo();
    else m_branches.undo();
    m_action = 0;
    begin(r.run);
    m_gateway = std::move(gateway);
}

void LabHost::carryOutRequest(const KeepBranch& r) {
    m_branches.keep(r.id == BranchInfo::kNone ? m_branches.shownId() : r.id, r.name, r.note);
}

void LabHost::carryOutRequest(const PruneBranch& r) { m_branches.prune(r.id); }

void LabHost::carryOutRequest(const RemoveEnsemble& r) { m_branches.removeEnsemble(r.id); }

void LabHost::carryOutRequest(const RestoreEnsemble& r) { m_branches.restoreEnsemble(r.id); }

void LabHost::carryOutRequest(const SetTeaching& r) { m_branches.setTeaching(r.isTeaching); }

void LabHost::carryOutRequest(const SetOutline& r) { m_branches.setOutline(r.outline); }

void LabHost::carryOutRequest(const DescribeStop& r) { m_branches.describeStop(r.stop); }

void LabHost::carryOutRequest(const Compare& r) {
    m_playback.pause();
    m_branches.compare(r.id);
    attach();
}

void LabHost::carryOutRequest(const Vary& r) {
    m_playback.pause();
    auto script = varied(m_branches.shown(), r.variation);
    if (auto* why = std::get_if<Phrase>(&script)) return notice(Notice::Kind::Refused, std::move(*why));
    m_branches.compareWith(std::get<Script>(std::move(script)), r.variation);
    attach();
}

void LabHost::carryOutRequest(const SwapShown& r) {
    if (m_branches.empty()) return;
    m_branches.swapShown();
    begin(r.run);
}

void LabHost::carryOutRequest(const Align& r) {
    m_playback.setAlignment(r.alignment);
    if (m_branches.both() && r.alignment == Alignment::Time) m_branches.both()->join();
}

void LabHost::carryOutRequest(const ToParting&) {
    m_playback.pause();
    if (const std::optional<Parting>& parting = m_branches.parting(); parting && m_branches.both())
        m_branches.both()->seek({parting->time, parting->steps});
}

void LabHost::carryOutRequest(const ToDifference&) {
    m_playback.pause();
    LockStep* both = m_branches.both();
    if (!both) return;
    both->seekFirst([before = Differences()](const Lab& shown, const Lab& beside) mutable {
        Differences now = differencesOf(shown, beside);
        const bool isNews = hasNews(before, now);
        before = std::move(now);
        return isNews;
    });
    both->whenDone([this](Unit outcome) {
        if (outcome == Unit::Quiet) notice(Notice::Kind::Stopped, say::noNewDifference);
    });
}

void LabHost::addBeside(Batch& batch) {
    const bool isAnother = m_beside.id != m_branches.besideId();
    if (isAnother) m_beside = {m_branches.besideId(), m_beside.run + 1, {}};
    if (!m_branches.both()) return;
    batch.beside = std::make_shared<Batch>(batchOf(m_beside.id, m_beside.run, m_beside.badges));
    batch.beside->progress.myIds = m_branches.run(m_beside.id).lab.trace().myIds();
    if (isAnother) batch.beside->first = 0;
    const auto [a, b] = std::minmax({m_branches.shownId(), m_beside.id});
    auto differences = std::make_shared<Differences>(differencesOf(m_branches.run(a).lab, m_branches.run(b).lab));
    const SimTime parted = m_branches.parting().value_or(Parting()).time;
    for (std::size_t side = 0; side < differences->views.size(); ++side) {
        ClusterView& view = differences->views.at(side);
        view.commits = m_branches.run(side == 0 ? a : b).lab.commits();
        differences->stops.at(side) = view.commits.outagesSince(parted, view.now);
    }
    batch.differences = batch.beside->differences = std::move(differences);
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/host/branches.h"

#include "engine/tree/paths.h"

#include <algorithm>
#include <utility>

namespace zab {
namespace {

std::unique_ptr<PlayedRun> runOf(Script script) {
    auto run = std::make_unique<PlayedRun>(std::move(script));
    run->lab.keepNewest();
    return run;
}

}  // namespace

void Branches::add(std::unique_ptr<PlayedRun> run) {
    BranchInfo info;
    info.id = m_nextId++;
    info.script = run->player.sharedScript();
    m_shown = m_all.insert(m_all.end(), {std::move(info), std::move(run)});
    if (m_all.size() > kMost + 1) m_all.erase(std::next(m_all.begin()));
}

void Branches::open(Script script) {
    m_all.remove_if([](const Branch& b) { return b.info.id == BranchInfo::kLesson || b.run->player.frontier() > kShortRun; });
    m_shown = m_all.insert(m_all.begin(), {BranchInfo(), runOf(std::move(script))});
    m_shown->info.script = shown().player.sharedScript();
}

void Branches::openBeside(Script script) {
    if (empty()) open(std::move(script));
    else add(runOf(std::move(script)));
}

void Branches::startOver() {
    if (shownId() != BranchInfo::kLesson) return shown().player.seek(0);
    m_shown->run = runOf(*m_shown->info.script);
    m_shown->info.deeds.clear();
    m_shown->info.path.clear();
}

bool Branches::show(int id, bool dropShown) {
    const auto wanted = std::find_if(m_all.begin(), m_all.end(), [id](const Branch& b) { return b.info.id == id; });
    if (wanted == m_all.end()) return false;
    if (dropShown && wanted != m_shown && shownId() != BranchInfo::kLesson) m_all.erase(m_shown);
    m_shown = wanted;
    return true;
}

void Branches::leaveLesson() {
    if (!isInLesson()) return;
    add(std::make_unique<PlayedRun>(shown()));
    shown().player.leave();
    m_shown->info.leftAt = shown().lab.trace().size();
    m_shown->info.text = shown().player.saysDone();
}

Phrase Branches::execute(const Command& command) {
    if (isInLesson())  // what is refused changes nothing
        if (Phrase why = Lab(shown().lab).execute(command); !why.empty()) return why;
    leaveLesson();
    const std::int64_t step = shown().lab.step();
    const EventId events = shown().lab.trace().size();
    if (Phrase why = shown().player.execute(command); !why.empty()) return why;
    BranchInfo& info = m_shown->info;
    if (events < info.leftAt) info.leftAt = events, info.text = shown().player.saysDone();
    // A sequential znode gets another name.
    if (const auto* call = std::get_if<ClientCall>(&command); call && isValidPath(call->request.path) && !isSequential(call->request.mode)) info.path = call->request.path;
    std::erase_if(info.deeds, [step](const BranchInfo::Deed& d) { return d.step >= step; });
    info.deeds.push_back({step, shown().lab.commands().back().line});
    if (info.deeds.size() > BranchInfo::kMostDeeds) info.deeds.erase(info.deeds.begin());
    return {};
}

std::vector<BranchInfo> Branches::infos() const {
    std::vector<BranchInfo> all;
    all.reserve(m_all.size());
    for (const Branch& b : m_all) all.push_back(b.info);
    return all;
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
// The user's actions in a branch, and taking them back. Undo replays from a checkpoint: a copy of the run for each
// action would keep alive all the events that a long run lets go.
#include "engine/runs/branches/branches.h"
#include "engine/runs/document/bookmark_texts.h"
#include "engine/runs/document/result_choices.h"
#include "engine/runs/document/run_place.h"
#include "engine/runs/document/sandbox.h"

#include <algorithm>
#include <set>

namespace zab {
namespace {

BranchInfo::UserAction asUserAction(const LoggedCommand& logged) {
    return {logged.step, logged.line, std::make_shared<const Command>(logged.command), logged.time};
}

/// A dropped packet's number tells the user nothing, so the name has the command that says what the packet was.
LoggedCommand withPacketNamed(LoggedCommand logged, const Lab& lab) {
    if (!std::holds_alternative<DropPacket>(logged.command)) return logged;
    const Trace& trace = lab.trace();
    const Event* drop = trace.lastMoment(EventKind::Command, trace.size());
    while (drop && trace.text(drop->text) != logged.line) drop = trace.lastMoment(EventKind::Command, drop->id);
    if (!drop || !trace.has(drop->id + 1)) return logged;
    const Event& lost = trace.at(drop->id + 1);
    logged.command = DropInput{{InputKind::Packet, lost.message, {}, lost.actor, lost.peer}};
    logged.line = formatCommand(logged.command, lab.scenario().ensemble.myIds);
    return logged;
}

void addToName(BranchInfo& info, const LoggedCommand& logged) {
    const auto* sent = std::get_if<RealSend>(&logged.command);  // a ping is nobody's action
    if (!sent || sent->xid != kPingXid || info.deeds.empty()) info.deeds.push_back(asUserAction(logged));
    if (info.deeds.size() > BranchInfo::kMostActions) info.deeds.erase(info.deeds.begin() + 1);
}

std::span<const LoggedCommand> commandsFromStep(const Lab& lab, std::int64_t step) {
    return {std::ranges::lower_bound(lab.commands(), step, {}, &LoggedCommand::step), lab.commands().end()};
}

/// The referee does not count it as an action when the administrator's client leaves.
bool endsLastAction(const LoggedCommand& logged, const Lab& lab) {
    const auto& marks = lab.trace().actions();
    const std::size_t upToIt = marks.partitionPoint([&](const ActionMark& mark) { return mark.step <= logged.step; });
    return std::holds_alternative<CloseClient>(logged.command) && upToIt > 0 && marks[upToIt - 1].step < logged.step;
}

/// The command that ends an action gives it its place. If that only closes the administrator's client, an earlier
/// command gives it its name.
BranchInfo::UserAction asEndOfAction(const LoggedCommand& last, RunPlace before, const Lab& lab) {
    const LoggedCommand* naming = &last;
    for (const LoggedCommand& logged : commandsFromStep(lab, before.step)) {
        if (logged.step > last.step) break;
        if (!endsLastAction(logged, lab) && !logged.command.isOfRealClient()) naming = &logged;
    }
    BranchInfo::UserAction end = asUserAction(*naming);
    end.step = last.step;
    end.time = last.time;
    return end;
}

/// Older files do not group commands, so each one is an action.
std::vector<TakenAction> actionsOfOlderFile(const Lab& lab, const BranchInfo& info) {
    std::vector<TakenAction> actions;
    if (info.deeds.empty()) return actions;
    for (const LoggedCommand& logged : commandsFromStep(lab, info.deeds.front().step))
        if (logged.step <= info.deeds.back().step && !logged.command.isOfRealClient())
            actions.push_back(
                {{logged.step, logged.time}, actions.empty() && info.leftAt != kNoEvent, asUserAction(logged)});
    return actions;
}

/// Returns the texts of the bookmarks and the edited results after that place.
std::multiset<std::string> notesAfter(RunPlace place, const BranchInfo& info) {
    std::multiset<std::string> notes;
    for (const Bookmark& mark : info.bookmarks)
        if (mark.at > place) notes.insert(mark.note);
    for (const ResultChoice& choice : info.choices)
        if (choice.at.step > place.step && choice.isEdited()) notes.insert(choice.title + '\n' + choice.answer);
    return notes;
}

bool hasRealRequestAfter(RunPlace place, const Lab& lab) {
    const auto isRealRequest = [](const LoggedCommand& logged) {
        const auto* sent = std::get_if<RealSend>(&logged.command);
        return sent && sent->xid != kPingXid;
    };
    return std::ranges::any_of(commandsFromStep(lab, place.step), isRealRequest);
}

}  // namespace

void Branches::beginAction() {
    notePlannedStarts();
    m_begun.emplace(m_shownId, placeOf(shown()));
}

bool Branches::hasBookmarkAhead() const {
    const Branch& branch = m_all.at(m_shownId);
    return !branch.info.bookmarks.empty() && branch.info.bookmarks.back().at > placeOf(*branch.run);
}

bool Branches::hasOnlyTimeAhead() const {
    const Branch& branch = m_all.at(m_shownId);
    const auto& [lab, player] = *branch.run;
    const RunPlace here = placeOf(*branch.run);
    if (branch.start == RunPlace() || here < branch.start || lab.goal() || m_both || !player.atEnd()) return false;
    const auto hasLeftLater = [&](const auto& other) {
        return other.second.info.parent == m_shownId && other.second.info.leftAt > branch.run->lab.trace().size();
    };
    // The rest of the run is the prepared answer to a question.
    return !hasOwnQuestions(branch.info) && commandsFromStep(lab, here.step).empty() &&
           notesAfter(here, branch.info).empty() && std::ranges::none_of(m_all, hasLeftLater);
}

void Branches::leaveActionsAhead() {
    const bool hasActionAhead = !actions()->empty() && actions()->back().last.step >= shown().lab.step();
    if (!hasActionAhead && !hasBookmarkAhead()) return;
    fork();
    shown().player.forgetFuture();
    if (m_both) pairUp();
}

void Branches::noteCommand(const LoggedCommand& logged) {
    Branch& branch = m_all.at(m_shownId);
    m_undone.clear();
    if (endsLastAction(logged, shown().lab) && !branch.actions->empty()) {
        std::vector<TakenAction> longer = *branch.actions;
        std::tie(longer.back().last.step, longer.back().last.time) = std::pair(logged.step, logged.time);
        branch.actions = std::make_shared<const std::vector<TakenAction>>(std::move(longer));
        return;
    }
    notePath(branch.info, &logged.command);
    addToName(branch.info, withPacketNamed(logged, shown().lab));
    if (logged.command.isOfRealClient()) return;
    std::vector<TakenAction> all = *branch.actions;
    const RunPlace given{logged.step, logged.time};
    if (m_begun) {
        // The time that the action let pass may have replayed earlier ones.
        const bool isInOrder = m_begun->second <= given && (all.empty() || all.back().last.step < m_begun->second.step);
        all.push_back({isInOrder ? m_begun->second : given, m_begun->first != m_shownId});
        if (all.back().startsBranch && given < m_begun->second) branch.info.rewoundFrom = m_begun->second;
    } else if (all.empty()) {
        all.push_back({given});
    }
    m_begun.reset();
    all.back().last = asUserAction(logged);
    branch.actions = std::make_shared<const std::vector<TakenAction>>(std::move(all));
    if (branch.info.rewoundFrom && branch.actions->back().startsBranch) noteRepetition(branch, true);
}

// Of an action that is under way, the commands so far are left.
void Branches::keepPastActions(Branch& branch) {
    const Lab& lab = branch.run->lab;
    const std::size_t given = lab.commands().size() - commandsFromStep(lab, lab.step()).size();
    std::vector<TakenAction> past;
    for (const TakenAction& action : *branch.actions) {
        if (given == 0 || action.before.step > lab.commands()[given - 1].step) break;
        past.push_back(action);
        if (action.last.step >= lab.step()) past.back().last = asUserAction(lab.commands()[given - 1]);
    }
    branch.actions = std::make_shared<const std::vector<TakenAction>>(std::move(past));
}

// A file may have been edited or cut off, so only the actions whose commands are there count.
void Branches::loadActions(Branch& branch, const SavedFuture& saved) {
    const Lab& lab = branch.run->lab;
    std::vector<TakenAction> found;
    for (const TakenAction& action : saved.actions) {
        const std::span<const LoggedCommand> rest = commandsFromStep(lab, action.last.step);
        if (rest.empty() || rest.front().step != action.last.step || rest.front().time < action.before.time) continue;
        if (found.empty() ||
            (found.back().last.step < action.before.step && found.back().before.time <= action.before.time))
            found.push_back({action.before, action.startsBranch, asEndOfAction(rest.front(), action.before, lab)});
    }
    branch.start = std::min(saved.start, placeOf(*branch.run));
    if (saved.actions.empty()) {
        found = actionsOfOlderFile(lab, branch.info);
        if (!found.empty() && branch.info.leftAt == kNoEvent && branch.info.parent == BranchInfo::kNone)
            branch.start = found.front().before;
    }
    branch.hasActionsInScript = !found.empty();
    branch.actions = std::make_shared<const std::vector<TakenAction>>(std::move(found));
}

// The setup is the start of the servers or, for a custom ensemble, everything up to its only caption.
void Branches::adoptAsSandbox() {
    Branch& branch = m_all.at(m_shownId);
    shown().player.leave();
    const Lab& lab = shown().lab;
    std::int64_t firstStep = 1;
    for (const LoggedCommand& logged : lab.commands())
        if (firstStep == 1 && branch.info.script->title == kCustomEnsembleTitle &&
            std::holds_alternative<Say>(logged.command))
            firstStep = logged.step + 1;
    for (const LoggedCommand& logged : commandsFromStep(lab, firstStep)) {
        notePath(branch.info, &logged.command);
        addToName(branch.info, withPacketNamed(logged, lab));
    }
    branch.actions = std::make_shared<const std::vector<TakenAction>>(actionsOfOlderFile(lab, branch.info));
    branch.start = branch.actions->empty() ? placeOf(shown()) : branch.actions->front().before;
    planStartsAgain(shown());
}

/// The branch ends where its run is now, and its script goes on without the undone action.
void Branches::cutOff(Branch& branch, const TakenAction& undone) {
    auto& [lab, player] = *branch.run;
    const std::vector<Statement> rest =
        branch.hasActionsInScript ? player.statementsAfter(undone.last.step) : std::vector<Statement>();
    if (!branch.hasActionsInScript) player.forgetFuture();
    else if (rest.empty()) player.leave();
    else player.goOnWith(rest);
    if (rest.empty()) planStartsAgain(*branch.run);
    keepPastActions(branch);
    branch.written.clear();
    BranchInfo& info = branch.info;
    const RunPlace end = placeOf(*branch.run);
    branch.start = std::min(branch.start, end);
    std::erase_if(info.bookmarks, [end](const Bookmark& mark) { return mark.at > end; });
    std::erase_if(info.choices, [end](const ResultChoice& choice) { return choice.at.step > end.step; });
    const std::int64_t firstOwn = info.deeds.empty() ? end.step : info.deeds.front().step;
    info.deeds.clear();
    info.path.clear();
    for (const LoggedCommand& logged : commandsFromStep(lab, firstOwn))
        if (!endsLastAction(logged, lab)) addToName(info, withPacketNamed(logged, lab));
    for (const TakenAction& action : *branch.actions) notePath(info, action.last.command.get());
    for (auto& each : m_all) {
        BranchInfo& other = each.second.info;
        if (other.id != info.id && other.parent != info.id) continue;
        if (other.leftAt != kNoEvent) other.leftAt = std::min(other.leftAt, lab.trace().size());
        other.leftTime = std::min(other.leftTime, end.time);
    }
}

/// False if the parent no longer has the moment at which that branch is.
bool Branches::returnToParent(const Branch& branch) {
    const auto parent = m_all.find(branch.info.parent);
    if (parent == m_all.end() || parent->second.lesson != branch.lesson) return false;
    auto there = std::make_unique<PlayedRun>(*parent->second.run);
    goTo(*there, placeOf(*branch.run));
    if (there->lab.trace().digest() != branch.run->lab.trace().digest()) return false;
    if (branch.info.rewoundFrom) {
        const RunPlace played{there->player.frontier(), there->player.frontierTime()};
        goTo(*there, std::min(*branch.info.rewoundFrom, played));
    }
    parent->second.run = std::move(there);
    show(parent->first, false);
    return true;
}

// The copy leaves the shown branch here, so that an export does not tell their common past twice.
const BranchInfo& Branches::pinUndone(Branch copy) {
    std::vector<TakenAction> actions = *copy.actions;
    for (TakenAction& action : actions) action.startsBranch = &action == &actions.back();
    copy.actions = std::make_shared<const std::vector<TakenAction>>(std::move(actions));
    BranchInfo& info = (m_all[m_nextId] = std::move(copy)).info;
    info.id = m_nextId++;
    info.kept = true;
    info.parent = m_shownId;
    info.leftAt = shown().lab.trace().size();
    info.leftTime = shown().lab.world().now();
    info.rewoundFrom.reset();
    info.repeatsParent = false;
    // The copy dismisses the earlier questions. Otherwise, it would inherit them again at their next edit, and bring
    // the undone action back into the lecture.
    const auto isEarlier = [this](const Bookmark& mark) { return mark.at <= placeOf(shown()); };
    std::erase_if(info.bookmarks, [&](const Bookmark& mark) { return isEarlier(mark) && !textsOf(mark).asks(); });
    for (Bookmark& mark : info.bookmarks)
        if (isEarlier(mark)) mark = bookmarkWith(mark.at, {.question = kNoQuestion});
    return info;
}

void Branches::undo() {
    if (actions()->empty() || shown().player.tells()) return;
    const int id = m_shownId, beside = m_besideId;
    endComparison();
    Branch& branch = m_all.at(id);
    const TakenAction action = branch.actions->back();
    shown().player.dropGoal();
    const auto copyOf = [](const Branch& original) {
        return Branch{.info = original.info,
                      .run = std::make_unique<PlayedRun>(*original.run),
                      .lesson = original.lesson,
                      .isSaved = original.isSaved,
                      .start = original.start,
                      .actions = original.actions,
                      .hasActionsInScript = original.hasActionsInScript};
    };
    Branch asItWas = copyOf(branch);
    // Notes, edits and the requests of real clients are not part of an action, so Undo must not destroy them.
    const std::multiset<std::string> notes = notesAfter(action.before, branch.info);
    const bool areOfParent = action.startsBranch && branch.info.repeatsParent &&
                             notes == notesAfter(action.before, m_all.at(branch.info.parent).info);
    const bool hasOtherWork = (!notes.empty() && !areOfParent) || hasRealRequestAfter(action.before, shown().lab);
    // A branch that has left this one still has the action, and Redo could not give it its parent back.
    const auto hasLeftIt = [id](const auto& other) { return other.second.info.parent == id; };
    std::optional<BranchInfo> pinned;
    goTo(shown(), action.before);
    if (!action.startsBranch || !returnToParent(branch)) {
        if (hasOtherWork) pinned = pinUndone(copyOf(asItWas));
        cutOff(branch, action);
        applyBookmarks(id);
    } else if (branch.info.kept || hasOtherWork || std::ranges::any_of(m_all, hasLeftIt)) {
        branch.info.kept = branch.info.kept || hasOtherWork;
        branch.run = std::make_unique<PlayedRun>(*asItWas.run);
    } else {
        prune(id);
    }
    if (const RunPlace cursor = placeOf(*asItWas.run); cursor < action.before) goTo(shown(), cursor);  // it lay ahead
    if (m_undone.size() == kMost) m_undone.erase(m_undone.begin());
    m_undone.push_back({std::move(asItWas), m_shownId, std::move(pinned)});
    if (beside != BranchInfo::kNone) compare(beside);
}

std::optional<TakenAction> Branches::redoable() const {
    if (m_undone.empty() || m_undone.back().shownId != m_shownId) return std::nullopt;
    return m_undone.back().branch.actions->back();
}

void Branches::redo() {
    if (!redoable()) return;
    Branch branch = std::move(m_undone.back().branch);
    std::optional<BranchInfo> pinned = std::move(m_undone.back().pinned);
    m_undone.pop_back();
    BranchInfo& info = branch.info;
    const int id = info.id, beside = id == m_shownId ? m_besideId : std::min(m_besideId, m_shownId);
    endComparison();
    std::vector<Bookmark> marks;
    if (const auto since = m_all.find(id); since != m_all.end()) {  // what the user has added since then stays
        const BranchInfo& now = since->second.info;
        info.name = now.name, info.note = now.note, info.kept = now.kept, info.parent = now.parent;
        marks = now.bookmarks;
        if (id != m_shownId) info.choices = now.choices;
    }
    const RunPlace shared = branch.actions->back().before;
    const auto isLost = [&](const Bookmark& mark) { return id == m_shownId && mark.at > shared; };
    std::erase_if(marks, isLost);
    std::erase_if(info.choices, [shared](const ResultChoice& choice) { return choice.at.step <= shared.step; });
    for (const ResultChoice& choice : m_all.at(m_shownId).info.choices)
        if (choice.at.step <= shared.step) putChoice(info.choices, choice);
    // The restored run lacks the moments of later notes and edits, so their run stays beside it.
    if (id == m_shownId && !notesAfter(shared, m_all.at(id).info).empty()) {
        Branch& marked = m_all[m_nextId] = std::move(m_all.at(id));
        marked.info.id = m_nextId++;
    }
    m_all[id] = std::move(branch);
    setShown(id);
    for (Bookmark& mark : marks) setBookmark(std::move(mark));
    if (pinned && m_all.contains(pinned->id)) {
        const BranchInfo& kept = m_all.at(pinned->id).info;
        pinned->leftAt = kept.leftAt, pinned->leftTime = kept.leftTime;  // A further Undo has moved these.
        if (kept == *pinned) prune(pinned->id);
    }
    if (beside != BranchInfo::kNone) compare(beside);
}

}  // namespace zab

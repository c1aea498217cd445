// SPDX-License-Identifier: GPL-3.0-or-later
// The lecturer's choices and notes stay with their actions, in whichever branches those are.
#include "engine/core/base/one_of.h"
#include "engine/runs/branches/branches.h"
#include "engine/runs/document/result_choices.h"
#include "engine/runs/document/run_place.h"

#include <algorithm>

namespace zab {
namespace {

std::span<const LoggedCommand> commandsWithin(const Lab& lab, std::int64_t first, std::int64_t end) {
    const auto from = [&lab](std::int64_t step) {
        return std::ranges::lower_bound(lab.commands(), step, {}, &LoggedCommand::step);
    };
    return {from(first), from(std::max(first, end))};
}

/// A partition is repeated with the new client on one of its sides.
bool isSameAction(const LoggedCommand& a, const LoggedCommand& b) {
    return a.line == b.line || (isOneOf<Partition>(a.command) && isOneOf<Partition>(b.command));
}

/// A request through a server that is cut off connects its client before the cut, and then repeats all that followed.
struct Repetition {
    std::span<const LoggedCommand> original, repeated;  ///< `repeated` goes on with the request.

    bool isComplete() const {
        return !original.empty() && repeated.size() > original.size() &&
               std::ranges::equal(original, repeated.first(original.size()), isSameAction);
    }

    /// Returns the place that is as long after the repeated action as `place` was after the original one.
    RunPlace placeFor(RunPlace place, PlayedRun& run) const {
        const auto next = static_cast<std::size_t>(
            std::ranges::lower_bound(original, place.step, {}, &LoggedCommand::step) - original.begin());
        if (next == 0) return place;
        const LoggedCommand &action = repeated[next - 1], &following = repeated[next];
        run.player.seek(
            Instant{std::min(following.time, action.time + (place.time - original[next - 1].time)), Instant::kAll});
        run.player.seek(std::clamp(run.lab.step(), action.step + 1, following.step));
        return placeOf(run);
    }
};

Repetition repetitionOf(const TakenAction& action, const Lab& lab, const Lab& parent, RunPlace clicked) {
    const auto own = commandsWithin(lab, action.before.step, action.last.step + 1);
    if (own.empty() || !isOneOf<ConnectClient>(own.front().command)) return {};
    return {commandsWithin(parent, action.before.step, clicked.step), own.subspan(1)};
}

/// The actions of a repetition as one of its two branches has them.
struct RepeatedActions {
    int branch = BranchInfo::kNone;
    std::span<const LoggedCommand> commands;
    std::int64_t lastStep = 0;
    const Trace& trace;

    /// Returns the stop of `other` that follows the same action, and is nearest to the same time after it.
    const Verdict* stopIn(const RepeatedActions& other, const Verdict& stop) const {
        const auto next = static_cast<std::size_t>(
            std::ranges::lower_bound(commands, stop.step, {}, &LoggedCommand::step) - commands.begin());
        if (next == 0 || stop.step > lastStep) return nullptr;
        const LoggedCommand& action = other.commands[next - 1];
        return stopNear({action.step + 1, action.time + (stop.time - commands[next - 1].time)}, other.trace);
    }

    /// Two stops are the same result only if each is the nearest to the other.
    const Verdict* sameResultIn(const RepeatedActions& other, const Verdict& stop) const {
        const Verdict* there = stopIn(other, stop);
        const Verdict* back = there ? other.stopIn(*this, *there) : nullptr;
        return back && back->step == stop.step ? there : nullptr;
    }
};

}  // namespace

void Branches::setChoice(int id, const ResultChoice& choice) {
    if (!m_all.contains(id)) return;
    playPutOff(id);
    BranchInfo& info = m_all.at(id).info;
    if (choice.isEdited() && id != BranchInfo::kLesson) info.kept = true;
    const Trace& trace = run(id).lab.trace();
    const Verdict* stop = stopNear(choice.at, trace);
    if (!stop || stop->step != choice.at.step) return adoptChoice(info, choice, trace);
    for (auto& [other, branch] : m_all)
        if (stop->event < sharedPast(id, other).events) putChoice(branch.info.choices, choice);

    // A repeated action has the same result in both branches, although they do not share that part of their past.
    const auto passOn = [&](const RepeatedActions& from, const RepeatedActions& to) {
        const Verdict* same = stop->event < sharedPast(id, from.branch).events ? from.sameResultIn(to, *stop) : nullptr;
        if (!same) return;
        ResultChoice moved = choice;
        moved.at = placeOf(*same);
        if (choiceAt(moved.at, m_all.at(to.branch).info.choices) != moved) setChoice(to.branch, moved);
    };
    for (const auto& [child, branch] : m_all) {
        const auto first = std::ranges::find_if(*branch.actions, &TakenAction::startsBranch);
        if (!branch.info.repeatsParent || first == branch.actions->end()) continue;
        const Lab &lab = branch.run->lab, &parent = run(branch.info.parent).lab;
        const Repetition both = repetitionOf(*first, lab, parent, *branch.info.rewoundFrom);
        if (!both.isComplete()) continue;
        const std::size_t count = both.original.size();
        const RepeatedActions original{branch.info.parent, both.original, branch.info.rewoundFrom->step,
                                       parent.trace()},
            repeated{child, both.repeated.first(count), both.repeated[count].step, lab.trace()};
        passOn(original, repeated);
        passOn(repeated, original);
    }
}

bool Branches::findChoicesAgain(int id) {
    BranchInfo& info = m_all.at(id).info;
    if (info.choices.empty()) return true;
    PlayedRun probe(run(id));
    goTo(probe, std::max(placeOf(probe), info.choices.back().at), [&probe] { return probe.player.atEnd(); });
    const RunPlace end = placeOf(probe);
    std::vector<ResultChoice> lost;
    for (ResultChoice& choice : std::exchange(info.choices, {})) {
        const Verdict* stop = stopNear(choice.at, probe.lab.trace());
        (stop && stop->step == choice.at.step ? info.choices : lost).push_back(std::move(choice));
    }
    // Actions keep their times in a run that goes another way, but not their steps.
    for (ResultChoice& choice : lost) {
        probe.player.seek(Instant{std::min(choice.at.time, end.time), 0});
        choice.at = placeOf(probe);
        adoptChoice(info, choice, probe.lab.trace());
    }
    applyBookmarks(id);
    return lost.empty();
}

void Branches::noteRepetition(Branch& branch, bool takesWork) {
    BranchInfo& info = branch.info;
    const auto first = std::ranges::find_if(*branch.actions, &TakenAction::startsBranch);
    if (info.repeatsParent || first == branch.actions->end() || !m_all.contains(info.parent)) return;
    const Branch& parent = m_all.at(info.parent);
    // Version 1.1.0 did not save the place of the click, which is usually the end of the parent.
    const RunPlace clicked =
        info.rewoundFrom.value_or(RunPlace{parent.run->player.frontier(), parent.run->player.frontierTime()});
    const Repetition repetition = repetitionOf(*first, branch.run->lab, parent.run->lab, clicked);
    if (!repetition.isComplete() || !isOneOf<CutLink, Partition>(repetition.original.front().command)) return;
    info.rewoundFrom = clicked;
    info.repeatsParent = true;
    if (!takesWork) return;

    PlayedRun probe(*branch.run);
    for (const Bookmark& mark : parent.info.bookmarks) {
        if (mark.at.step > clicked.step) break;
        RunPlace place = repetition.placeFor(mark.at, probe);
        const Verdict *was = stopNear(mark.at, parent.run->lab.trace()), *is = stopNear(place, probe.lab.trace());
        // If the request came too soon for that result, the two actions share one.
        if (!is) is = stopNear({place.step + 1, place.time}, probe.lab.trace());
        if (was && is && was->step == mark.at.step) place = {is->step, is->time};
        joinBookmark(info.bookmarks, {place, mark.note});
    }
    for (ResultChoice choice : parent.info.choices) {
        if (choice.at.step <= first->before.step || choice.at.step > clicked.step) continue;
        choice.at = repetition.placeFor(choice.at, probe);
        adoptChoice(info, std::move(choice), probe.lab.trace());
    }
    applyBookmarks(info.id);
}

}  // namespace zab

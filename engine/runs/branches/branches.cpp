// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runs/branches/branches.h"

#include "engine/core/base/phrases.h"
#include "engine/runs/document/bookmark_texts.h"
#include "engine/runs/document/run_place.h"
#include "engine/script/player/attempt_observer.h"
#include "engine/teaching/questions/trial.h"
#include "engine/zookeeper/tree/paths.h"

#include <algorithm>
#include <utility>

namespace zab {
namespace {

constexpr int kLesson = BranchInfo::kLesson, kNone = BranchInfo::kNone;

}  // namespace

/// A sequential znode gets another name.
void Branches::notePath(BranchInfo& info, const Command* command) {
    if (const auto* call = std::get_if<ClientCall>(command);
        call && isValidPath(call->request.path()) && !isSequential(call->request.mode()))
        info.path = call->request.path();
}

std::unique_ptr<PlayedRun> Branches::runOf(Script script) {
    auto run = std::make_unique<PlayedRun>(std::move(script));
    run->lab.keepNewest();
    run->player.playSetup();
    return run;
}

bool Branches::isOfFile(const BranchInfo& info) {
    return info.parent != kNone && info.leftAt == kNoEvent && !info.variation && info.deeds.empty();
}

BranchInfo& Branches::add(std::unique_ptr<PlayedRun> run, int parent) {
    const auto mayGo = [this, parent](const auto& b) {
        return b.first != kLesson && b.first != parent && b.first != m_shownId && b.first != m_besideId &&
               !b.second.info.hasWork() && !b.second.isSaved && !isOfFile(b.second.info);
    };
    if (static_cast<std::size_t>(std::ranges::count_if(m_all, mayGo)) >= kMost)
        prune(std::ranges::find_if(m_all, mayGo)->first);
    Branch& branch = m_all[m_nextId];
    branch.info.id = m_nextId++;
    branch.info.parent = parent;
    branch.info.script = run->player.sharedScript();
    branch.lesson = m_all.at(parent == kNone ? kLesson : parent).lesson;
    branch.run = std::move(run);
    return branch.info;
}

void Branches::setShown(int id) {
    playPutOff(id);
    m_shownId = id;
    m_shown = &run(id);
    applyBookmarks(id);
}

void Branches::open(Script script, std::string text) {
    endComparison();
    m_shownId = kLesson;
    m_undone.clear();
    for (const BranchInfo& b : infos()) {
        const bool isBurden = !b.hasWork() && !m_all.at(b.id).isSaved && run(b.id).player.frontier() > kShortRun;
        if (isBurden || (!b.kept && isOfFile(b))) prune(b.id);
    }
    std::vector<Bookmark> bookmarks = retireLesson(script);
    Branch& lesson = m_all[kLesson] = {BranchInfo(), runOf(std::move(script)), nullptr};
    lesson.source = std::move(text);
    lesson.info.bookmarks = std::move(bookmarks);
    lesson.lesson = lesson.info.script = lesson.run->player.sharedScript();
    for (auto& [id, branch] : m_all)  // its branches of an earlier time are its own again
        if (isSameScript(*branch.lesson, *lesson.lesson)) branch.lesson = lesson.lesson;
    setShown(kLesson);
    const int second = m_nextId;
    for (const Script& other : lesson.info.script->others) add(runOf(other), kLesson);
    if (m_nextId > second) compare(second);
}

void Branches::openBeside(Script script) {
    if (empty()) open(std::move(script));
    else show(add(runOf(std::move(script)), kNone).id, false);
}

void Branches::startOver() {
    const bool isChallenge = shown().lab.goal() != nullptr;
    if (m_shownId == kLesson && !m_both && !isChallenge) {  // again, so that nothing shows what is to come
        Branch& lesson = m_all.at(kLesson);
        std::unique_ptr<PlayedRun> before = std::exchange(lesson.run, runOf(shown().player.script()));
        if (!lesson.info.votes.empty()) {  // the next class votes again, and what this one has answered stays
            keepAsEarlier(
                {.info = lesson.info, .run = std::move(before), .lesson = lesson.lesson, .source = lesson.source});
            lesson.info.votes.clear();
        }
        return setShown(kLesson);
    }
    if (start() != RunPlace() || isChallenge) {
        const std::vector<LoggedCommand>& commands = shown().lab.commands();
        const bool hasMoves = isChallenge && !commands.empty() && commands.back().step >= start().step;
        if (!m_both && (hasMoves || !actions()->empty() || !m_all.at(m_shownId).info.deeds.empty())) {
            const RunPlace ready = start();
            auto fresh = std::make_unique<PlayedRun>(shown());
            goTo(*fresh, ready);
            fresh->player.leave();
            planStartsAgain(*fresh);
            setShown(add(std::move(fresh), kNone).id);
            return markStart();
        }
        goTo(shown(), start());
        if (m_both) m_both->seek(shown().lab.instant());
        return;
    }
    shown().player.seek(0);
    if (!m_both) return;
    run(m_besideId).player.seek(0);
    m_both->follow();
}

RunPlace Branches::start() const {
    const Attempt* attempt = attemptOf(shown().lab);
    return attempt ? RunPlace{attempt->startStep, attempt->startTime} : m_all.at(m_shownId).start;
}

void Branches::markStart() { m_all.at(m_shownId).start = placeOf(shown()); }

void Branches::show(int id, bool dropShown) {
    if (!m_all.contains(id)) return;
    endComparison();
    const int before = m_shownId;
    setShown(id);
    if (dropShown || m_all.at(before).isReplaced) prune(before);
    if (id == kLesson) compare(partner());
}

int Branches::partner() const {
    const Branch& lesson = m_all.at(kLesson);
    if (lesson.info.script->others.empty()) return kNone;
    for (const auto& [id, branch] : m_all)
        if (isOfFile(branch.info) && branch.lesson == lesson.lesson &&
            branch.info.script->branch == lesson.info.script->others.front().branch)
            return id;
    return kNone;
}

void Branches::keep(int id, std::string name, std::string note) {
    if (!m_all.contains(id) || id == kLesson) return;
    BranchInfo& info = m_all.at(id).info;
    if (std::exchange(info.kept, true) || !name.empty()) info.name = std::move(name);  // a trial has come with a name
    info.note = std::move(note);
}

void Branches::prune(int id) {
    if (!m_all.contains(id) || id == kLesson || id == m_shownId) return;
    if (id == m_besideId) compare(kNone);
    playPutOff(id);  // Its branches must know how they have left it.
    const BranchInfo gone = std::move(m_all.extract(id).mapped().info);
    for (auto& each : m_all) {
        BranchInfo& info = each.second.info;
        if (info.parent != id) continue;
        info.parent = gone.parent;
        info.repeatsParent = false;
        if (info.leftAt == kNoEvent || info.leftAt <= gone.leftAt) continue;
        // It has left its new parent where the pruned one did, and by the same action.
        if (!gone.deeds.empty() && !info.deeds.empty() && gone.deeds.front().step < info.deeds.front().step)
            info.deeds.insert(info.deeds.begin(), gone.deeds.front());
        if (info.deeds.size() > BranchInfo::kMostActions) info.deeds.erase(info.deeds.begin() + 1);
        info.leftAt = gone.leftAt, info.leftTime = gone.leftTime, info.text = gone.text,
        info.variation = gone.variation;
    }
    applyBookmarksInSight();
}

BranchInfo& Branches::addCopy(int of) {
    BranchInfo& info = add(std::make_unique<PlayedRun>(run(of)), of);
    info.leftAt = run(of).lab.trace().size();
    info.leftTime = run(of).lab.world().now();
    info.text = run(of).player.saysDone();
    info.path = m_all.at(of).info.path;
    info.choices = m_all.at(of).info.choices;
    std::erase_if(info.choices, [&](const ResultChoice& choice) { return choice.at.step > run(of).lab.step(); });
    for (const Bookmark& mark : m_all.at(of).info.bookmarks)
        if (std::string question = textsOf(mark).question; !question.empty() && mark.at.step <= run(of).lab.step())
            info.bookmarks.push_back(
                bookmarkWith(std::min(mark.at, placeOf(run(of))), {.question = std::move(question)}));
    Branch& copy = m_all.at(info.id);
    const Branch& original = m_all.at(of);
    copy.start = std::min(original.start, placeOf(*copy.run));
    copy.hasActionsInScript = original.hasActionsInScript;
    std::vector<TakenAction> inherited = *original.actions;
    for (TakenAction& action : inherited) action.startsBranch = false;
    copy.actions = std::make_shared<const std::vector<TakenAction>>(std::move(inherited));
    keepPastActions(copy);
    run(of).player.dropGoal();
    return info;
}

void Branches::addTrial(Script script) {
    for (const BranchInfo& b : infos())  // the same one once more takes its place
        if (b.parent == m_shownId && !b.kept && b.leftAt == 0 && b.name == script.branch &&
            b.text == shown().player.saysDone())
            prune(b.id);
    BranchInfo& info = add(runOf(std::move(script)), m_shownId);
    run(info.id).player.nextBeat();
    info.name = info.script->branch;
    info.path = m_all.at(m_shownId).info.path;
    info.leftAt = 0;  // its set-up may be another one
    info.text = shown().player.saysDone();
}

void Branches::addSequel(const std::vector<Statement>& statements) {
    const int origin = originOfSequel();
    m_all.at(m_shownId).isReplaced = origin != m_shownId;
    BranchInfo& info = addCopy(origin);
    m_all.at(info.id).isSequel = true;
    for (const Statement& statement : statements) notePath(info, std::get_if<Command>(&statement.what));
    run(info.id).player.goOnWith(statements);
    info.script = run(info.id).player.sharedScript();
    if (const auto text = std::ranges::find_if(statements, textOf); text != statements.end())
        info.name = textOf(*text)->text;
    answerQuestions({});
    run(info.id).player.nextBeat();
}

int Branches::originOfSequel() const {
    const Branch& branch = m_all.at(m_shownId);
    const std::optional<Asking> at = askingOf(m_shownId);
    const bool isOpen = branch.isSequel && !branch.info.kept && at && at->stage == Asking::Stage::Open;
    return isOpen && branch.info.parent != kNone && run(branch.info.parent).lab.trace().size() == branch.info.leftAt
               ? branch.info.parent
               : m_shownId;
}

std::vector<Phrase> Branches::answerQuestions(const std::function<bool()>& givesUp) {
    std::vector<Phrase> problems;
    if (const ScriptPlayer& player = shown().player;
        !shown().lab.goal() && !player.problem().empty() && challengeOf(player.script()))
        problems.push_back(player.problem());
    for (auto& [id, branch] : m_all)
        if (!branch.questions && !branch.answering && branch.run->player.tells())
            branch.answering = questionsAheadInSlices(*branch.run);
    for (auto& [id, branch] : m_all) {
        if (branch.questions || !branch.answering) continue;
        std::optional<std::vector<Question>> found;
        while (!(found = branch.answering()))
            if (givesUp && givesUp()) return {say::answersNotSought};
        branch.answering = {};
        branch.questions.emplace();
        for (Question& question : *found) {
            std::bitset<Option::kMost> written;
            for (std::size_t i = 0; i < question.choices.size(); ++i)
                written[i] = question.choices[i].hasTry && i != question.right;
            if (question.problem.empty())
                branch.questions->push_back({std::make_shared<const Question>(std::move(question)), written});
            else branch.info.broken.push_back(std::move(question.problem));
        }
        problems.insert(problems.end(), branch.info.broken.begin(), branch.info.broken.end());
    }
    return problems;
}

std::optional<Asking> Branches::askingOf(int id) const {
    const Branch& branch = m_all.at(id);
    if (!branch.questions || (m_both && !m_asksWhileComparing)) return std::nullopt;
    const std::int64_t step = branch.run->lab.step();
    for (const auto& [question, canBeTried, sought] : *branch.questions) {
        if (step == question->askedStep) return Asking{question, Asking::Stage::Open, canBeTried};
        if (step == question->revealedStep) return Asking{question, Asking::Stage::Revealed, canBeTried};
        if (step > question->askedStep && step < question->revealedStep)
            return Asking{question, Asking::Stage::Playing, canBeTried};
    }
    return std::nullopt;
}

std::optional<ViewKind> Branches::chosenView(int id) const {
    if (!m_both) return run(id).player.chosenView();
    const auto [a, b] = std::minmax(m_shownId, m_besideId);
    return run(run(b).player.tells() && !run(a).player.tells() ? b : a).player.chosenView();
}

ShownDetails Branches::shownDetails(int id) const {
    const auto detailsOf = [this](int branch) {
        return m_all.at(branch).isSequel ? ShownDetails() : run(branch).player.shownDetails();
    };
    return m_both && detailsOf(m_shownId) != detailsOf(m_besideId) ? ShownDetails() : detailsOf(id);
}

bool Branches::seekTrial() {
    const std::optional<Asking> at = empty() ? std::nullopt : askingOf(m_shownId);
    if (!at || at->stage != Asking::Stage::Revealed) return false;
    auto& [question, canBeTried, sought] =
        *std::ranges::find(*m_all.at(m_shownId).questions, at->question, &Answered::question);
    while (sought < question->choices.size() && (canBeTried[sought] || sought == question->right)) ++sought;
    if (sought == question->choices.size()) return false;
    canBeTried[sought] = std::holds_alternative<Script>(trialOf(shown(), *question, sought, english));
    ++sought;
    return true;
}

/// The new future is B, and A stays A.
void Branches::fork() {
    const int parent = m_shownId;
    setShown(addCopy(parent).id);
    m_all.at(m_shownId).isOfThisClass = true;
    // Reopened or not, the actions that lay ahead do not come again.
    const Branch& from = m_all.at(parent);
    const bool isUsersRun =
        shown().lab.goal() || from.hasActionsInScript || (!from.info.deeds.empty() && shown().player.atEnd());
    if (shown().player.tells() || isUsersRun) shown().player.leave();
    if (!m_both) return;
    m_besideId = std::min(m_besideId, parent);
    if (parent == kLesson || !m_lessonAsLeft) m_lessonAsLeft = std::make_unique<PlayedRun>(run(kLesson));
}

void Branches::leaveLesson() {
    if (!shown().player.tells()) return;
    fork();
    if (m_both) pairUp();
}

Phrase Branches::execute(const Command& command, bool continues) {
    if (Phrase why = refusalOfMove(shown().lab, command); !why.empty()) return why;
    if (!continues && !command.isOfRealClient()) beginAction();
    BranchInfo& info = m_all.at(m_shownId).info;
    const bool staysAsItIs = m_shownId == kLesson || info.wasLesson || isOfFile(info) || shown().player.tells() ||
                             isSealed() || (!continues && hasBookmarkAhead());
    if (staysAsItIs || shown().player.isReplaying()) {
        if (Phrase why = Lab(shown().lab).execute(command); !why.empty())
            return why;  // what is refused changes nothing
        if (staysAsItIs || command.isOfRealClient() || !hasOnlyTimeAhead()) {
            fork();
        } else {
            shown().player.leave();
            std::erase_if(info.choices, [this](const ResultChoice& one) { return one.at.step > shown().lab.step(); });
        }
    }
    if (Phrase why = shown().player.execute(command); !why.empty()) return why;
    m_all.at(m_shownId).isOfThisClass = true;
    if (!shown().player.atEnd() && hasPlannedStarts()) shown().player.leave();  // The user takes over the starts too.
    noteCommand(shown().lab.commands().back());
    if (m_both) pairUp();
    return {};
}

std::vector<BranchInfo> Branches::infos() const {
    std::vector<BranchInfo> all;
    all.reserve(m_all.size());
    for (const auto& [id, branch] : m_all) {
        BranchInfo& info = all.emplace_back(branch.info);
        info.end = branch.unplayed ? branch.unplayed->played.time : branch.run->player.frontierTime();
        // The texts of a file with branches speak of its first two: beside any other they would be wrong.
        const bool isOutOfPlace =
            id == kLesson && m_both && !info.script->others.empty() && std::max(m_shownId, m_besideId) != partner();
        info.tells = !branch.unplayed && branch.run->player.tells() && !isOutOfPlace;
        if (info.parent == kLesson && branch.lesson != m_all.at(kLesson).lesson) info.parent = kNone;
    }
    return all;
}

Branches::SharedPast Branches::sharedPast(int a, int b) const {
    if (m_all.at(a).lesson != m_all.at(b).lesson) return {};
    SharedPast shared{INT64_MAX, kNever};
    while (a != b && std::min(a, b) != kNone) {
        int& younger = a > b ? a : b;
        const BranchInfo& info = m_all.at(younger).info;
        shared = {std::min(shared.events, info.leftAt), std::min(shared.until, info.leftTime)};
        younger = info.parent;
    }
    return a == b ? shared : SharedPast();
}

void Branches::pairUp() {
    applyBookmarks(m_besideId);
    m_seeksParting = true;
    m_both.emplace(shown(), run(m_besideId)).followAfter(findParting());
}

Slices<> Branches::findParting() {
    m_parting = co_await partingOf(shown(), run(m_besideId), sharedPast(m_shownId, m_besideId).until);
    m_seeksParting = false;
}

void Branches::giveUpMove() {
    if (m_both && m_seeksParting) compare(kNone);
    else if (m_both && m_both->isUnderWay()) m_both->giveUp();
}

void Branches::endComparison() {
    m_both.reset();
    m_besideId = kNone;
    if (!m_lessonAsLeft) return;
    m_all.at(kLesson).run = std::move(m_lessonAsLeft);
    setShown(m_shownId);
}

// Joining the other branch may have taken the lesson past a question. Unless the user has moved on, that is undone.
void Branches::stayInLesson() {
    const std::unique_ptr<PlayedRun> asLeft = std::move(m_lessonAsLeft);
    if (asLeft && shown().lab.step() == m_lessonPairedAt && asLeft->lab.step() < m_lessonPairedAt)
        shown().player.seek(asLeft->lab.step());
}

void Branches::compare(int id) {
    if (id == kNone) {
        if (m_shownId == kLesson) stayInLesson();
        return endComparison();
    }
    if (!m_all.contains(id) || id == m_shownId) return;
    playPutOff(id);
    if (isOfFile(m_all.at(std::max(id, m_shownId)).info)) m_lessonAsLeft.reset();  // this pair is the lesson
    else if (!m_lessonAsLeft) m_lessonAsLeft = std::make_unique<PlayedRun>(run(kLesson));
    m_besideId = id;
    pairUp();
    notePairing();
}

void Branches::notePairing() {
    m_both->whenDone([this](Unit) { m_lessonPairedAt = run(kLesson).lab.step(); });
}

void Branches::compareWith(Script varied, const Variation& variation) {
    BranchInfo& info = add(runOf(std::move(varied)), m_shownId);
    info.variation = variation;
    compare(info.id);
    m_both->whenDone([this, &info](Unit outcome) {
        if (m_parting) info.text = m_parting->text, info.leftTime = m_parting->time;
        if (m_parting && outcome != Unit::Interrupted)
            m_both->seek(std::max(shown().lab.instant(), Instant{m_parting->time, m_parting->steps}));
        notePairing();
    });
}

void Branches::swapShown() {
    if (!m_both) return;
    shown().player.dropGoal();
    setShown(std::exchange(m_besideId, m_shownId));
    m_both->swap();
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
// The tree of branches as a document, and a moment of it.
#include "engine/core/base/phrases.h"
#include "engine/runs/branches/branches.h"
#include "engine/runs/document/bookmark_texts.h"
#include "engine/runs/document/fingerprint.h"
#include "engine/runs/document/run_place.h"
#include "engine/runs/document/sandbox.h"

#include <algorithm>
#include <set>
#include <utility>

namespace zab {
namespace {

/// Finds each bookmark in the replayed run, even beyond the part that has been played. Notes that land on the same
/// step are joined.
std::vector<Bookmark> marksFoundAgain(PlayedRun run, const std::vector<Bookmark>& marks,
                                      const std::function<bool()>& givesUp) {
    std::map<std::int64_t, Bookmark> found;
    for (const Bookmark& mark : marks) {
        if (!goTo(run, mark.at, givesUp)) return marks;
        Bookmark& there = found[run.lab.step()];
        there = {placeOf(run), there.note + (there.note.empty() || mark.note.empty() ? "" : "\n") + mark.note};
    }
    std::vector<Bookmark> inOrder;
    inOrder.reserve(found.size());
    for (auto& [step, mark] : found) inOrder.push_back(std::move(mark));
    return inOrder;
}

/// A branch has copies of the questions in the past that it shares, and they follow an edit of the original.
void rewordQuestion(std::vector<Bookmark>& marks, const std::string& oldQuestion, const Bookmark& edited) {
    const BookmarkTexts copy = textsAt(edited.at.step, marks), texts{copy.note, textsOf(edited).question};
    if (copy.question != oldQuestion || copy.question == texts.question) return;
    std::erase_if(marks, [&edited](const Bookmark& mark) { return mark.at.step == edited.at.step; });
    if (!texts.isEmpty())
        marks.insert(std::ranges::upper_bound(marks, edited.at, {}, &Bookmark::at), bookmarkWith(edited.at, texts));
}

/// False if it was given up.
bool playToEnd(PlayedRun& run, const SavedFuture& future, const std::function<bool()>& givesUp) {
    // To its last command by its lines, not by `played`: in a later release it may need other steps.
    while (future.unscripted && !run.player.atEnd() && !run.lab.isFull()) {
        if (givesUp && givesUp()) return false;
        run.player.next();
    }
    return placeOf(run) >= future.played || goTo(run, future.played, givesUp);
}

/// A saved run closes with a line that says how far it was played. Left pending, that line would stop the next Play.
void passClosingLine(PlayedRun& run) {
    const RunPlace here = placeOf(run);
    PlayedRun ahead(run);
    while (!ahead.player.atEnd()) {
        const Unit unit = ahead.player.next(here.time);
        if (placeOf(ahead) != here || unit == Unit::Waiting || unit == Unit::Idle || unit == Unit::Failed) return;
    }
    run.player.play();
}

}  // namespace

void Branches::keepAsEarlier(Branch lesson) {
    lesson.info.id = m_nextId++;
    lesson.info.kept = lesson.info.wasLesson = true;
    m_all.emplace(lesson.info.id, std::move(lesson));
}

std::vector<Bookmark> Branches::retireLesson(const Script& next) {
    if (empty()) return {};
    if (Branch& lesson = m_all.at(BranchInfo::kLesson); lesson.info.hasWork() || lesson.isSaved)
        keepAsEarlier(std::exchange(lesson, {}));
    const auto earlier = std::ranges::find_if(
        m_all, [&](const auto& b) { return b.second.info.wasLesson && isSameScript(*b.second.info.script, next); });
    if (earlier == m_all.end()) return {};
    BranchInfo& info = earlier->second.info;
    if (!info.votes.empty() || !info.name.empty() || !info.note.empty() || !info.choices.empty())
        return info.bookmarks;  // the next class votes again
    std::vector<Bookmark> bookmarks = std::move(info.bookmarks);
    prune(info.id);
    return bookmarks;
}

void Branches::load(const Document& document) {
    endComparison();
    m_all.clear();
    m_removed.clear();
    m_outline.clear();
    m_loaded.clear();
    open(*document.futures.front().info.script, document.futures.front().text);
    if (document.isScript) return;
    endComparison();
    m_all.erase(std::next(m_all.begin()),
                m_all.end());  // the branches of its file: the document says which are left, and in which order
    for (const SavedFuture& future : document.futures) {
        const int parent = future.info.parent == BranchInfo::kNone
                               ? BranchInfo::kNone
                               : m_loaded.at(static_cast<std::size_t>(future.info.parent));
        const int id = m_loaded.empty() ? BranchInfo::kLesson : add(runOf(*future.info.script), parent).id;
        Branch& branch = m_all.at(m_loaded.emplace_back(id));
        BranchInfo info = future.info;
        info.id = id, info.parent = branch.info.parent, info.script = branch.info.script;
        if (id != BranchInfo::kLesson) info.rewoundFrom = future.resumes;
        branch.info = std::move(info);
        branch.isSaved = true;
        applyBookmarks(id);
        if (future.info.wasLesson) branch.source = future.text;
        if (future.unscripted) branch.questions.emplace();
    }
    m_outline = document.outline;
    for (LectureStop& stop : m_outline)
        for (int* id : {&stop.ensemble, &stop.run})
            if (*id != BranchInfo::kNone) *id = m_loaded.at(static_cast<std::size_t>(*id));
    putOffExamples(document);
    setShown(m_loaded.at(static_cast<std::size_t>(document.shown)));
}

// A lecturer shows one example at a time, so those of a long lecture need not all be played before the first.
void Branches::putOffExamples(const Document& document) {
    std::set<int> needed;
    for (std::size_t i = 0; i < m_loaded.size(); ++i) {
        const SavedFuture& future = document.futures[i];
        const bool isSeen = std::cmp_equal(i, document.shown) || std::cmp_equal(i, document.beside);
        const bool tells = !future.unscripted && run(m_loaded[i]).player.tells();
        if (i < kPlayedAtOnce || isSeen || tells || future.played.step > kShortRun) needed.insert(rootOf(m_loaded[i]));
    }
    for (std::size_t i = 0; i < m_loaded.size(); ++i)
        if (!needed.contains(rootOf(m_loaded[i])))
            m_all.at(m_loaded[i]).unplayed = std::make_shared<const SavedFuture>(document.futures[i]);
}

void Branches::playPutOff(int id) {
    if (!m_all.at(id).unplayed) return;
    for (const int root = rootOf(id); auto& [member, branch] : m_all)
        if (branch.unplayed && rootOf(member) == root)
            playAsSaved(member, *std::exchange(branch.unplayed, nullptr), {});
}

void Branches::playToEnds(const Document& document, const std::function<bool()>& givesUp) {
    for (std::size_t i = 0; i < m_loaded.size(); ++i)
        if (!m_all.at(m_loaded[i]).unplayed && !playToEnd(run(m_loaded[i]), document.futures[i], givesUp)) return;
}

bool Branches::playAsSaved(int id, const SavedFuture& future, const std::function<bool()>& givesUp) {
    PlayedRun& its = run(id);
    if (!playToEnd(its, future, givesUp)) return false;
    if (!its.player.problem().empty()) m_notices.push_back({Notice::Kind::Stopped, its.player.problem()});
    std::vector<Bookmark>& marks = m_all.at(id).info.bookmarks;
    std::vector<Bookmark> found = marksFoundAgain(its, marks, givesUp);
    const auto stepOf = [](const Bookmark& mark) { return mark.at.step; };
    const bool differs = (!future.unscripted && future.played.step > 0 && its.lab.step() != future.played.step) ||
                         !std::ranges::equal(found, marks, {}, stepOf, stepOf);
    if (differs) {
        marks = std::move(found);
        applyBookmarks(id);
    }
    if (!findChoicesAgain(id) || differs)
        m_notices.push_back({Notice::Kind::OtherWay, say::futureDiffers(future.info.id + 1)});
    if (future.unscripted && id != BranchInfo::kLesson) its.player.leave();
    if (!its.player.tells() && (!future.info.deeds.empty() || future.start != RunPlace())) passClosingLine(its);
    loadActions(m_all.at(id), future);
    noteRepetition(m_all.at(id), !future.resumes);
    return goTo(its, future.cursor, givesUp);
}

void Branches::playSaved(const Document& document, const std::function<bool()>& givesUp) {
    for (std::size_t i = 0; i < m_loaded.size(); ++i)
        if (!m_all.at(m_loaded[i]).unplayed && !playAsSaved(m_loaded[i], document.futures[i], givesUp)) return;
    if (m_loaded.empty() || document.beside == BranchInfo::kNone) return;
    if (const std::optional<RunPlace>& resumes = document.futures.front().resumes) {
        auto asLeft = std::make_unique<PlayedRun>(run(BranchInfo::kLesson));
        if (goTo(*asLeft, *resumes, givesUp)) m_lessonAsLeft = std::move(asLeft);
    }
    const auto beside = static_cast<std::size_t>(document.beside);
    compare(m_loaded.at(beside));
    // Within one instant, it may have been ahead.
    goTo(run(m_loaded.at(beside)), document.futures.at(beside).cursor, givesUp);
}

const std::string& Branches::linesOf(Branch& branch) {
    if (!branch.source.empty()) return branch.source;
    const ScriptPlayer& player = branch.run->player;
    const std::tuple at(branch.run->lab.commands().size(), RunPlace{player.frontier(), player.frontierTime()},
                        player.isLeft());
    if (std::exchange(branch.writtenAt, at) != at || branch.written.empty()) branch.written = player.document();
    return branch.written;
}

Document Branches::document() {
    Document document;
    std::map<int, int> places{{BranchInfo::kNone, BranchInfo::kNone}};
    const Branch& lesson = m_all.at(BranchInfo::kLesson);
    const std::vector<Script>& ofFile = lesson.info.script->others;
    std::vector<BranchInfo> all = infos();
    document.outline = outline(all);
    for (BranchInfo& info : all) {
        Branch& branch = m_all.at(info.id);
        const ScriptPlayer& player = branch.run->player;
        const auto same =
            std::ranges::find_if(ofFile, [&](const Script& other) { return isSameScript(other, *info.script); });
        const bool isInFile =
            isOfFile(info) && info.parent == BranchInfo::kLesson && same != ofFile.end() && !lesson.source.empty();
        const int id = places[info.id] = static_cast<int>(document.futures.size());
        info.id = id, info.parent = places.at(info.parent);
        if (branch.unplayed) {
            document.futures.emplace_back(*branch.unplayed).info = std::move(info);
            continue;
        }
        document.futures.push_back({std::move(info),
                                    isInFile ? std::string() : linesOf(branch),
                                    isInFile ? static_cast<int>(same - ofFile.begin()) + 2 : 0,
                                    player.isLeft(),
                                    placeOf(*branch.run),
                                    {player.frontier(), player.frontierTime()},
                                    branch.info.rewoundFrom,
                                    branch.start,
                                    *branch.actions});
    }
    if (m_lessonAsLeft) {
        // A user who has moved on during the comparison stays there when it ends, also after reopening.
        const bool hasMovedOn = m_shownId == BranchInfo::kLesson && lesson.run->lab.step() != m_lessonPairedAt;
        document.futures.front().resumes = placeOf(hasMovedOn ? *lesson.run : *m_lessonAsLeft);
    }
    for (LectureStop& stop : document.outline) stop.ensemble = places.at(stop.ensemble), stop.run = places.at(stop.run);
    document.shown = places.at(m_shownId);
    document.beside = places.at(m_besideId);
    return document;
}

void Branches::noteSaved() {
    for (auto& each : m_all) each.second.isSaved = true;
}

// A branch has the same experiments as its ancestors in the past that it shares with them.
void Branches::applyBookmarks(int id) {
    const auto own = m_all.find(id);
    if (own == m_all.end() || !own->second.run) return;
    std::set<std::int64_t> steps;
    SimTime until = kNever;
    for (auto at = own; at != m_all.end() && at->second.lesson == own->second.lesson;) {
        const BranchInfo& info = at->second.info;
        for (const Bookmark& mark : info.bookmarks)
            if (mark.at.time <= until && textsOf(mark).note) steps.insert(mark.at.step);
        until = std::min(until, info.leftTime);
        at = info.leftAt > 0 ? m_all.find(info.parent) : m_all.end();
    }
    own->second.run->lab.setBookmarks({steps.begin(), steps.end()});
}

void Branches::applyBookmarksInSight() {
    for (const int id : {m_shownId, m_besideId}) applyBookmarks(id);
}

void Branches::setBookmark(Bookmark bookmark) {
    BranchInfo& info = m_all.at(m_shownId).info;
    const std::string oldQuestion = textsAt(bookmark.at.step, info.bookmarks).question;
    std::set<int> heirs{m_shownId};
    for (auto& [id, branch] : m_all) {
        const BranchInfo& other = branch.info;
        if (id == m_shownId || sharedPast(id, m_shownId).events == 0) continue;
        const bool inherits = heirs.contains(other.parent) && bookmark.at.time <= other.leftTime &&
                              !other.deeds.empty() && bookmark.at.step <= other.deeds.front().step;
        if (inherits) heirs.insert(id);
        if (inherits || !oldQuestion.empty()) rewordQuestion(branch.info.bookmarks, oldQuestion, bookmark);
    }
    std::erase_if(info.bookmarks, [&](const Bookmark& mark) { return mark.at.step == bookmark.at.step; });
    info.bookmarks.insert(std::ranges::upper_bound(info.bookmarks, bookmark.at, {}, &Bookmark::at),
                          std::move(bookmark));
    info.kept = info.id != BranchInfo::kLesson;
    applyBookmarksInSight();
}

void Branches::markHere() {
    const RunPlace here = placeOf(shown());
    if (std::ranges::none_of(m_all.at(m_shownId).info.bookmarks,
                             [&](const Bookmark& mark) { return mark.at.step == here.step; }))
        setBookmark({here, {}});
}

void Branches::dropBookmark(std::int64_t step) {
    // The copies of its question in other branches go too.
    if (!textsAt(step, m_all.at(m_shownId).info.bookmarks).question.empty()) setBookmark({{step, {}}, {}});
    std::erase_if(m_all.at(m_shownId).info.bookmarks, [step](const Bookmark& mark) { return mark.at.step == step; });
    applyBookmarksInSight();
}

void Branches::setVotes(int id, std::int64_t step, std::vector<int> counts) {
    if (!m_all.contains(id)) return;
    BranchInfo& info = m_all.at(id).info;
    info.votes.erase(step);
    if (std::ranges::all_of(counts, [](int count) { return count == 0; })) return;
    info.votes[step] = std::move(counts);
    info.kept = id != BranchInfo::kLesson;
}

SharedMoment Branches::moment(std::span<const ShippedScript> shipped, std::optional<RunPlace> until) const {
    SharedMoment moment;
    if (until) {
        PlayedRun ahead(shown());
        goTo(ahead, *until);
        moment.runs.push_back(toldRun(ahead, shipped));
        return moment;
    }
    for (const auto& [id, branch] : m_all) {
        if (id == m_shownId) moment.shown = moment.runs.size();
        if (id == m_shownId || id == m_besideId) moment.runs.push_back(toldRun(*branch.run, shipped));
    }
    return moment;
}

void Branches::beginReplayOf(const ToldRun& told) {
    const auto isItsScript = [&](const auto& b) {
        const bool isOfLesson = b.first == BranchInfo::kLesson ||
                                (isOfFile(b.second.info) && b.second.lesson == m_all.at(BranchInfo::kLesson).lesson);
        return isOfLesson && isSameScript(*b.second.info.script, told.script());
    };
    const auto found = std::ranges::find_if(m_all, isItsScript);
    setShown(found != m_all.end() ? found->first : add(runOf(told.script()), BranchInfo::kNone).id);
    if (told.leftAt) m_all.at(m_shownId).questions = m_all.at(m_shownId).questions.value_or(std::vector<Answered>());
}

bool Branches::continueReplayOf(const ToldRun& told, Replay& replay, const std::function<bool()>& givesUp) {
    const auto beginLeg = [&] {
        ++replay.legs;
        replay.legStart = shown().lab.step();
    };
    if (replay.legs == 0) {
        beginReplayOf(told);
        beginLeg();
    }
    if (replay.legs == 1) {
        answerQuestions(givesUp);
        if (givesUp()) return false;
        const bool isSandbox = replay.isSandbox && m_shownId != BranchInfo::kLesson;
        const std::int64_t readyStep = isSandbox ? readyStepOf(told).value_or(0) : 0;
        if (!goToStep(shown(), told.leftAt.value_or(readyStep), givesUp)) return false;
        if (isSandbox && (told.leftAt || !shown().player.tells())) {
            adoptAsSandbox();
        } else if (isSandbox) {
            markStart();  // The script goes on, because it may still have to start the servers.
        } else if (told.leftAt) {
            fork();
            shown().player.leave();
        }
        beginLeg();
        if (!told.leftAt) replay.legStart = 0;  // The way to the cursor then counts from the beginning.
    }
    for (;; beginLeg()) {
        const std::size_t action = replay.legs - 2;
        ToldRun::Way rest = action < told.deeds.size() ? told.deeds[action].way : told.cursor;
        rest.steps -= shown().lab.step() - replay.legStart;
        if (!follow(shown(), rest, givesUp)) return false;
        if (action == told.deeds.size()) return true;
        execute(told.deeds[action].command);
    }
}

void Branches::noteReplayed(const ToldRun& told, Replay& replay) {
    if (!replay.places.empty() && m_shownId == replay.places.front().first)
        setShown(addCopy(m_shownId).id);  // a lesson beside an earlier time of itself
    replay.places.emplace_back(m_shownId, placeOf(shown()));
    replay.isSame = replay.isSame && isAsTold(told, shown());
    replay.legs = 0;
}

void Branches::continueReplay(const SharedMoment& moment, Replay& replay, const std::function<bool()>& givesUp) {
    if (!replay.lessonWasAt) {
        endComparison();
        replay.lessonWasAt = placeOf(run(BranchInfo::kLesson));
        replay.isSandbox = isOfSandbox(moment);
    }
    for (const ToldRun& told : std::span(moment.runs).subspan(replay.places.size())) {
        if (!continueReplayOf(told, replay, givesUp)) return;
        noteReplayed(told, replay);
    }
}

bool Branches::finishReplay(const SharedMoment& moment, const Replay& replay, const std::function<bool()>& givesUp) {
    const auto& places = replay.places;
    if (places.size() < moment.runs.size()) return true;  // given up: it stays where it is
    const RunPlace lessonWasAt = replay.lessonWasAt.value_or(RunPlace());
    if (lessonWasAt.step > 0 && std::ranges::count(places, BranchInfo::kLesson, &std::pair<int, RunPlace>::first) == 0)
        goTo(run(BranchInfo::kLesson), lessonWasAt, givesUp);
    const auto [id, place] = places.at(moment.shown);
    setShown(id);
    goTo(shown(), place, givesUp);  // B has left it somewhere else
    if (places.size() > 1) {
        const auto [beside, itsPlace] = places[1 - moment.shown];
        compare(beside);
        goTo(run(beside), itsPlace, givesUp);
    }
    return replay.isSame || givesUp();
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
// The opened lesson, and the branches that a person has made beside it, as a tree. One of them is shown, and another
// may be shown beside it.
#pragma once

#include "engine/runs/branches/asking.h"
#include "engine/runs/branches/notice.h"
#include "engine/runs/compare/lock_step.h"
#include "engine/runs/document/document.h"
#include "engine/runs/document/moment.h"
#include "engine/script/player/played_run.h"

#include <map>
#include <memory>
#include <utility>
#include <vector>

namespace zab {

class Branches {
public:
    static constexpr std::size_t kMost = 100;          ///< without the user's work; the oldest goes
    static constexpr std::int64_t kShortRun = 50'000;  ///< steps: about 200,000 events, 20 MB
    static constexpr std::size_t kPlayedAtOnce = 50;

    bool empty() const { return m_all.empty(); }
    /// Not while it is empty().
    PlayedRun& shown() const { return *m_shown; }
    int shownId() const { return m_shownId; }
    PlayedRun& run(int id) const { return *m_all.at(id).run; }

    /// Another lesson in the place of the last one, and the second branch of its file beside it. Only long runs without
    /// the user's work go. A lesson stays if it has marks or votes, or is saved. `text`: what the script was read from.
    void open(Script script, std::string text = {});
    /// An ensemble of one's own; all else stays.
    void openBeside(Script script);
    /// To start() of what is shown. A sandbox begins again in a branch without the user's actions, and the old one
    /// stays.
    void startOver();
    /// Where the shown ensemble was handed to the user, set up and running; the very beginning for any other run.
    RunPlace start() const;
    void markStart();
    /// Makes the starts that a starting state has played since the last call actions of the user.
    void notePlannedStarts();
    /// Whether the shown script only sets up a sandbox's starting state and starts its servers. Its end ends nothing.
    bool hasPlannedStarts() const;
    /// See ShowBranch, KeepBranch and PruneBranch. An id that is not there changes nothing.
    void show(int id, bool dropShown);
    void keep(int id, std::string name, std::string note);
    void prune(int id);
    /// A command of a person; empty = done. Done in the past, or in a script that tells something, it begins a new
    /// future, and the old one stays.
    /// `continues`: it belongs to the action that was begun last.
    Phrase execute(const Command& command, bool continues = false);
    /// The same for time that a person is about to let pass in a script that tells something.
    void leaveLesson();
    /// The same before time is skipped, so that no action that lies ahead happens unseen.
    void leaveActionsAhead();
    /// A branch of the shown one that plays this script, up to its first text.
    void addTrial(Script script);
    /// A branch that leaves originOfSequel() and goes on with these statements, up to the first text among them.
    void addSequel(const std::vector<Statement>& statements);
    /// What a sequel leaves: the shown one. If that is a sequel whose question is still open, the one that it has left:
    /// the new one takes its place.
    int originOfSequel() const;
    /// Finds the answers of the scripts that were opened or added since; says which questions have none (see
    /// questionsAhead), and why the setup of a shown challenge has failed. After `givesUp`, the next call continues.
    std::vector<Phrase> answerQuestions(const std::function<bool()>& givesUp);
    std::optional<Asking> askingOf(int id) const;
    /// The view that its script asks for. In a comparison, the script that tells decides for both.
    std::optional<ViewKind> chosenView(int id) const;
    /// The details that its script asks for. A generated question may speak of any of them, and two compared branches
    /// must show the same.
    ShownDetails shownDetails(int id) const;
    /// A class cannot vote or try an option while two branches are compared, so askingOf() then reports no question. An
    /// export needs them all.
    void askWhileComparing() { m_asksWhileComparing = true; }
    /// At a reveal of the shown one: looks for a change that makes one more of the wrong options right. False if none
    /// was left. Costs a trialOf().
    bool seekTrial();
    /// The lesson first. O(branches).
    std::vector<BranchInfo> infos() const;

    // The examples of a lecture (branches_ensembles.cpp). Each is a branch without a parent, with all of its own.
    /// The lesson and the shown ensemble stay. Any other is put aside until another document is loaded.
    void removeEnsemble(int id);
    void restoreEnsemble(int id);
    /// `all` is infos(). O(n log n).
    LectureOutline outline(const std::vector<BranchInfo>& all) const { return outlineOf(m_outline, all); }
    void setOutline(LectureOutline outline) { m_outline = std::move(outline); }
    /// While a class is watching, an action in a run that was prepared before is a what-if, also at its very end.
    void setTeaching(bool isTeaching);
    bool isSealed() const;
    /// Gives the stop of that question its details. A question of a what-if becomes a stop by having any.
    void describeStop(const LectureStop& described);

    // Undo and Redo (branches_undo.cpp).
    /// Undo will return to this moment, even if time passes before the action's first command.
    void beginAction();
    /// Of the shown branch, also those that lie ahead. Never null.
    const TakenActions& actions() const { return m_all.at(m_shownId).actions; }
    /// Removes the last action and shows the moment before it. If the action started the branch, that is in the parent.
    void undo();
    /// Restores the run as it was at the last undo().
    void redo();
    std::optional<TakenAction> redoable() const;

    // What is kept in a file (branches_document.cpp).
    /// Instead of all that there is. No run is played yet: playSaved() brings each to where it was, or as far as
    /// `givesUp` lets it.
    void load(const Document& document);
    /// The long part of playSaved(), which does it too. After giving up, another call continues.
    void playToEnds(const Document& document, const std::function<bool()>& givesUp);
    /// Beyond the first kPlayedAtOnce branches, an ensemble without captions is played only when it is needed.
    void playSaved(const Document& document, const std::function<bool()>& givesUp);
    /// What is to be said of the saved runs that were played since the last call: lines that fail, and branches that go
    /// another way now.
    std::vector<Notice> takeNotices() { return std::exchange(m_notices, {}); }
    /// O(commands of the runs that have changed since the last call).
    Document document();
    /// No branch that there is now goes by itself.
    void noteSaved();
    /// Of the shown one; the note of a bookmark at that step is replaced.
    void setBookmark(Bookmark bookmark);
    void markHere();
    void dropBookmark(std::int64_t step);
    /// Every branch that shares that result with this one gets the choice too.
    void setChoice(int id, const ResultChoice& choice);
    /// Without any the question has none.
    void setVotes(int id, std::int64_t step, std::vector<int> counts);
    /// The shown run, and the one beside it.
    /// With `until`, the shown run is told as far as that place.
    SharedMoment moment(std::span<const ShippedScript> shipped, std::optional<RunPlace> until = {}) const;
    /// How far the replay of a moment has come.
    struct Replay {
        std::optional<RunPlace> lessonWasAt;
        std::vector<std::pair<int, RunPlace>> places;  ///< of the runs that are done, with their ids
        bool isSame = true, isSandbox = false;
        std::size_t legs = 0;       ///< begun in the present run: its script, each action, and the way to its cursor
        std::int64_t legStart = 0;  ///< a step
    };
    /// Replays a moment, in branches of the lesson if it came from that one. After giving up, another call continues.
    void continueReplay(const SharedMoment& moment, Replay& replay, const std::function<bool()>& givesUp);
    /// Shows the replayed moment. False if a run went another way than when it was shared.
    bool finishReplay(const SharedMoment& moment, const Replay& replay, const std::function<bool()>& givesUp);

    /// See Compare, Vary and SwapShown.
    void compare(int id);
    void compareWith(Script varied, const Variation& variation);
    void swapShown();
    /// Gives up a move that is under way in the comparison. If the parting is not found yet, the comparison ends.
    void giveUpMove();
    /// BranchInfo::kNone and nullptr while nothing is compared.
    int besideId() const { return m_besideId; }
    LockStep* both() { return m_both ? &*m_both : nullptr; }
    const std::optional<Parting>& parting() const { return m_parting; }

private:
    struct Answered {
        std::shared_ptr<const Question> question;
        std::bitset<Option::kMost> canBeTried{};
        std::size_t sought = 0;  ///< so many of its options
    };
    struct Branch {
        BranchInfo info;
        std::unique_ptr<PlayedRun> run;
        std::shared_ptr<const Script> lesson;              ///< that was open when it began
        std::optional<std::vector<Answered>> questions{};  ///< none: nobody has looked yet
        Slices<std::vector<Question>> answering{};         ///< the search for them, while it is interrupted
        bool isSequel = false, isReplaced = false;         ///< one that is replaced goes when another one is shown
        bool isSaved = false;
        bool isOfThisClass = false;  ///< It was begun or continued in front of the class.
        std::string source{};        ///< what its script was read from, if its run is nothing but that script's
        /// Its run as it was written last, and how far that had come.
        std::string written{};
        std::tuple<std::size_t, RunPlace, bool> writtenAt{};
        std::shared_ptr<const SavedFuture> unplayed{};  ///< While this is set, `run` is still at its beginning.
        RunPlace start{};
        TakenActions actions = std::make_shared<const std::vector<TakenAction>>();
        bool hasActionsInScript =
            false;  ///< it was read from a file, which does not tell them from the script's own lines
    };
    struct Undone {
        Branch branch;                          ///< as it was
        int shownId = BranchInfo::kNone;        ///< after the undo
        std::optional<BranchInfo> pinned = {};  ///< This copy keeps the notes and edits of the undone action.
    };
    void noteCommand(const LoggedCommand& logged);
    int rootOf(int id) const;
    // The starts that wait after a starting state (branches_starting_state.cpp).
    /// Does nothing unless the run ends at its starting state.
    static void planStartsAgain(PlayedRun& run);
    const BranchInfo& pinUndone(Branch copy);
    // The lecturer's work in several branches (branches_choices.cpp).
    /// Returns false if a choice no longer had its result, and was moved.
    bool findChoicesAgain(int id);
    /// Finds out whether the branch's first action has repeated those of its parent. With `takesWork`, the parent's
    /// bookmarks and choices then come along.
    void noteRepetition(Branch& branch, bool takesWork);
    static void notePath(BranchInfo& info, const Command* command);
    static void loadActions(Branch& branch, const SavedFuture& saved);
    void cutOff(Branch& branch, const TakenAction& undone);
    bool returnToParent(const Branch& branch);
    static void keepPastActions(Branch& branch);
    BranchInfo& add(std::unique_ptr<PlayedRun> run, int parent);
    BranchInfo& addCopy(int of);
    void fork();
    /// A question or a note that lies ahead belongs to the run as it goes on without a new action.
    bool hasBookmarkAhead() const;
    /// Whether the shown run is a sandbox in which only time has passed since the present moment.
    bool hasOnlyTimeAhead() const;
    /// As a branch of its own, under a new id.
    void keepAsEarlier(Branch lesson);
    /// The lesson is about to be replaced by `next`; gives the marks that go over to that.
    std::vector<Bookmark> retireLesson(const Script& next);
    void putOffExamples(const Document& document);
    /// Plays the ensemble of that branch, if it was put off.
    void playPutOff(int id);
    /// Returns false if it was given up.
    bool playAsSaved(int id, const SavedFuture& future, const std::function<bool()>& givesUp);
    static const std::string& linesOf(Branch& branch);
    void beginReplayOf(const ToldRun& told);
    /// False if it was given up.
    bool continueReplayOf(const ToldRun& told, Replay& replay, const std::function<bool()>& givesUp);
    /// The commands that follow the setup become the actions of the shown run, which is a sandbox from then on.
    void adoptAsSandbox();
    void noteReplayed(const ToldRun& told, Replay& replay);
    static std::unique_ptr<PlayedRun> runOf(Script script);
    /// A branch of a file, as the file has it.
    static bool isOfFile(const BranchInfo& info);
    void setShown(int id);
    /// Tells its lab where bookmarks separate experiments. A hidden branch catches up when it is shown or compared.
    void applyBookmarks(int id);
    void applyBookmarksInSight();
    void pairUp();
    Slices<> findParting();
    void notePairing();
    void endComparison();
    void stayInLesson();
    /// The second branch of the lesson's file; kNone if it has none.
    int partner() const;
    struct SharedPast {
        EventId events = 0;
        SimTime until{};
    };
    /// Returns what two branches have in common, as far as the tree tells.
    SharedPast sharedPast(int a, int b) const;

    std::map<int, Branch> m_all;
    std::map<int, std::map<int, Branch>> m_removed;  ///< by the root of each ensemble
    LectureOutline m_outline;  ///< It also keeps the stops whose questions are gone, because Undo may bring those back.
    int m_shownId = BranchInfo::kLesson, m_besideId = BranchInfo::kNone;
    PlayedRun* m_shown = nullptr;  ///< asked for at every input
    std::optional<LockStep> m_both;
    std::optional<Parting> m_parting;
    bool m_seeksParting = false;
    std::unique_ptr<PlayedRun> m_lessonAsLeft;  ///< while a comparison moves the lesson
    std::int64_t m_lessonPairedAt = 0;          ///< the step to which the start of the comparison has moved it
    bool m_asksWhileComparing = false, m_isTeaching = false;
    int m_nextId = BranchInfo::kLesson + 1;
    std::optional<std::pair<int, RunPlace>> m_begun;  ///< the branch and place of an action without a command so far
    std::vector<Undone> m_undone;
    std::vector<Notice> m_notices;
    std::vector<int> m_loaded;  ///< the ids of the branches of the document that was loaded last
};

}  // namespace zab

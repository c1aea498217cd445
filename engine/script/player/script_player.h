// SPDX-License-Identifier: GPL-3.0-or-later
// Carries out the statements of a script on a Lab: each at once, or in small units, forward and back.
#pragma once

#include "engine/core/base/slices.h"
#include "engine/script/language/script.h"
#include "engine/script/language/shown_details.h"
#include "engine/script/player/event_index.h"
#include "engine/script/player/saved_run.h"
#include "engine/script/player/until.h"
#include "engine/simulator/lab/lab.h"

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace zab {

struct Challenge;

/// What one unit of play did.
enum class Unit : std::uint8_t {
    Input,        ///< an input was carried out
    Statement,    ///< a statement of the script was carried out
    Say,          ///< a sentence of the script: time to read
    Ask,          ///< a question of the script: play stops
    GoalReached,  ///< a run-until came to its end
    Waiting,      ///< nothing is due before the limit
    Idle,         ///< nothing is pending at all
    Quiet,        ///< no step was made, for nothing but pings would come
    Ended,        ///< the last statement of the script was carried out just now
    Interrupted,  ///< whoever asked for this does not want the rest of it any more
    Failed,       ///< see problem()
};

class ScriptPlayer {
public:
    /// On a lab of the script's scenario, at its beginning; it outlives the player.
    ScriptPlayer(Script script, Lab& lab);
    /// Where the other one is, on a copy of its lab. Nobody interrupts it.
    ScriptPlayer(const ScriptPlayer& other, Lab& lab);
    ScriptPlayer& operator=(const ScriptPlayer&) = delete;

    const Script& script() const { return *m_script; }
    const std::shared_ptr<const Script>& sharedScript() const { return m_script; }
    /// How many statements were begun: this one comes next.
    std::size_t beat() const { return m_marks.size(); }
    /// The step and the time at which one of them was begun.
    std::pair<std::int64_t, SimTime> begunAt(std::size_t statement) const { return {m_marks[statement].step, m_marks[statement].time}; }
    /// Something else comes before the next statement: the rest of a run, or what was undone.
    bool isOnItsWay() const { return m_goal || m_goalOfPerson || isReplaying(); }
    bool atEnd() const { return (m_left || beat() >= m_script->statements.size()) && !m_goal && !m_goalOfPerson; }

    /// Carries out the next statement, if the script is not atEnd(), at once and to its end. False if it failed; the one behind it can be carried out all
    /// the same. Copies nothing but the run-until that it is on.
    bool playStatement();
    /// All statements that are left, up to the first one that fails: then false.
    bool play();
    /// Of a challenge: plays on to where it is the user's turn. False if the setup fails; see problem().
    bool playSetup();
    /// What has failed last, as a sentence with its place in the script; empty if nothing has.
    const Phrase& problem() const { return m_problem; }
    /// It was no expectation that does not hold, but something that cannot be done.
    bool isBadInput() const { return m_isBadInput; }
    /// Of a saved run: what is to be said where it goes another way than when it was saved, and how many of its commands made no sense then.
    std::vector<Phrase> takeNotes() { return m_saved.takeNotes(); }
    int leftOut() const { return m_saved.leftOut(); }

    /// Asked between the units of stepForward, nextBeat, seek and toViolation; true ends them where they are. With an interrupt, a full run ends them too.
    void setInterrupt(std::function<bool()> wanted) { m_interrupt = std::move(wanted); }
    const std::function<bool()>& interrupt() const { return m_interrupt; }
    bool interrupted() const { return m_interrupt && m_interrupt(); }
    /// One unit: the next statement if its time has come, else the next input that is due up to `limit`.
    Unit next(SimTime limit = kNever);
    /// How far the clock may go by itself before the next unit without delaying it; kNever if there is none.
    SimTime freeUntil();
    /// Forward to the end of the present step. Statements on the way are carried out; a command that changes the world is
    /// a step of its own, so that a lecturer sees what it does before anything moves. So is a question, and a sentence,
    /// unless it tells of the step that has just ended.
    Unit stepForward(StepSize size);
    /// Back to the start of the present or previous step; statements come again when their place is reached again.
    bool stepBack(StepSize size);
    /// Whether Next stops here for the step itself, and not for a caption. A lesson passes the steps that its view
    /// does not show, and tells its commands in a row as one.
    bool isAtStop(StepSize size) const;
    /// It has captions still to come.
    bool narrates() const { return tells() && saysDone() < m_says; }
    /// A script with questions has been played to its end.
    bool isLessonOver() const { return m_asks && !m_left && atEnd() && !isReplaying(); }
    /// To the next sentence of the script, carried out at once. It ends right behind the sentence: a question is read while
    /// the stage does not show its answer yet.
    Unit nextBeat();
    bool previousBeat();
    /// To the state after `step` steps; forward of what was played, the script is played on.
    void seek(std::int64_t step);
    /// The same to an instant. What fails on the way is passed over.
    void seek(Instant instant);
    /// When the next unit moves the world or ends a wait; kNever if none does.
    SimTime nextDue();
    /// Forward to where a further property is violated, or this one: GoalReached. Ended: the script has no such violation.
    Unit toViolation(std::optional<Property> wanted = {});
    /// A command of a person; empty = done, else why not. Done, it drops what was undone: the run that the script was on goes on, and the statements behind
    /// it come again.
    Phrase execute(const Command& command);
    /// Drops what lies ahead in the same way, without a command.
    void forgetFuture();
    /// A run-until of a person: becomes the goal that play runs to before anything else.
    void setGoal(const RunUntil& until);
    bool hasGoal() const { return m_goalOfPerson.has_value(); }
    void dropGoal() { m_goalOfPerson.reset(); }
    /// An expectation, a step or a run of a person, to its end. Empty = fine.
    Phrase carryOutNow(const Statement& statement) { return finishSlices(carryOutNowInSlices(statement)); }
    Slices<Phrase> carryOutNowInSlices(Statement statement);

    /// Sentences of the script: how many, and how many were said up to the present step.
    int says() const { return m_says; }
    int saysDone() const;
    /// What the script's last `view` line before the present step asks for; none if the view follows the action.
    std::optional<ViewKind> chosenView() const;
    /// What the script's `details` lines ask for at the present step. A run that has left its script shows everything.
    ShownDetails shownDetails() const;
    /// The command that the script gives next, before any time passes; nullptr if there is none, or if it is a caption.
    const Command* nextCommand() const;
    /// The last step was a caption that asks the user to click nextCommand().
    bool isAtInvitation() const;
    /// The script has questions.
    bool asksQuestions() const { return m_asks; }
    /// The last step was a question.
    bool atQuestion() const;
    /// Before the first text of a lesson that asks, or that opens with an aside: what happens here only sets the stage.
    bool isPreparing() const;
    /// The script ends here for good; what was undone does not come again.
    void leave();
    /// The same, and these statements come instead. O(statements of the script).
    void goOnWith(const std::vector<Statement>& statements);
    /// What is left to do after that step, by time and not by step: the commands that were played, and the lines that were not. Empty if none is a command.
    std::vector<Statement> statementsAfter(std::int64_t step) const;
    /// The furthest step that has been played.
    std::int64_t frontier() const { return m_frontier; }
    SimTime frontierTime() const { return std::max(m_frontierTime, m_lab->world().now()); }
    /// It has texts, and nobody has left it.
    bool tells() const { return m_says > 0 && !m_left; }
    bool isLeft() const { return m_left; }
    /// Behind what was already played: going forward repeats it.
    bool isReplaying() const { return m_lab->step() < m_frontier; }
    /// The whole document: what was done so far at its exact steps, and what the script still has to do. `title`: in place of its own.
    std::string document(const std::string& title = {}) const;

private:
    /// Where a statement was begun.
    struct Mark {
        std::int64_t step;
        SimTime time;
        EventId events;  ///< there were so many
        bool says;
        bool kept;  ///< a remark, or a command that was left out: it stands in no log
    };
    ScriptPlayer(const ScriptPlayer&) = default;
    void countTexts();
    Unit fire(SimTime limit);
    Unit runStatement();
    void setOut();
    void resumeAfter(std::int64_t step);
    Unit goOn(std::optional<script::Until>& goal, SimTime limit);
    Unit fail(const Phrase& why, bool expectation);
    void moveFrontier();
    std::vector<Statement> rest() const;
    bool mustStop() const { return m_interrupt && (m_lab->isFull() || m_interrupt()); }
    void replayTo(std::int64_t step);
    const LoggedCommand* commandAt(std::int64_t step) const;
    const Say* textAt(std::int64_t step) const;
    std::int64_t textBefore(std::int64_t step) const;
    Unit settle();
    std::size_t statementsDone() const;
    bool actsBeforeNextText() const;
    bool sentenceFollows() const;
    Unit restAtText(Unit text);

    std::shared_ptr<const Script> m_script;
    std::shared_ptr<const Challenge> m_challenge;
    Lab* m_lab;
    script::SavedRun m_saved;
    std::shared_ptr<script::EventIndex> m_index;  ///< made by the first expectation; a copy of the player makes its own
    std::vector<Mark> m_marks;                    ///< of each statement that was begun
    std::optional<script::Until> m_goal;          ///< the run-until of the script that is not done yet: its last statement
    std::optional<script::Until> m_goalOfPerson;  ///< comes before it
    std::int64_t m_frontier = 0;                  ///< the furthest step so far, and when it was
    SimTime m_frontierTime;
    int m_says = 0;
    bool m_asks = false, m_left = false;
    Phrase m_problem;
    bool m_isBadInput = false;
    std::function<bool()> m_interrupt;
    /// A step that was interrupted keeps its time limit if it is continued from the same place.
    struct UnfinishedStep {
        std::int64_t at;
        SimTime furthest;
        StepSize size;
    };
    std::optional<UnfinishedStep> m_unfinished;
};

}  // namespace zab

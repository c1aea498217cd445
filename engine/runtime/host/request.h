// SPDX-License-Identifier: GPL-3.0-or-later
// What the window may ask of the engine thread: values, queued, never waited for.
#pragma once

#include "engine/runs/compare/alignment.h"
#include "engine/runs/compare/variation.h"
#include "engine/runs/document/document.h"
#include "engine/runs/document/moment.h"
#include "engine/runs/playback/pacing.h"
#include "engine/runs/playback/result_aim.h"
#include "engine/runtime/serve/gateway_options.h"
#include "engine/script/language/script.h"
#include "engine/simulator/lab/step_subject.h"
#include "engine/teaching/questions/wording.h"

#include <cstdint>
#include <optional>
#include <variant>

namespace zab {

class Lab;
struct PlayedRun;
namespace real { class ObservedRun; }

/// Another lesson; batches carry this run number from now on. `text`: what it was read from.
struct OpenScript { std::uint64_t run = 0; Script script; std::string text = {}; };
struct OpenDocument { std::uint64_t run = 0; Document document; };   ///< in the place of the lesson and all futures
/// Opens the lesson that it has come from; with `alone` all futures go before.
struct OpenMoment { std::uint64_t run = 0; SharedMoment moment; bool alone = false; };
/// An ensemble of one's own beside the lesson, which stays where it is. With `replaces` it takes the place of the one that is shown.
struct OpenBeside { std::uint64_t run = 0; Script script; bool replaces = false; };
/// One of Progress::branches, alone and as it was left. With `dropShown` what was shown is pruned.
struct ShowBranch { std::uint64_t run = 0; int id = 0; bool dropShown = false; };
/// A real ensemble, until another run is opened or shown. The branches wait where they are.
struct OpenObserved { std::uint64_t run = 0; std::shared_ptr<const real::ObservedRun> seen; bool grows = false; std::string title; SimTime start; };
/// The same ensemble with more observations, or, under a new run number, in other words.
struct UpdateObserved { std::uint64_t run = 0; std::shared_ptr<const real::ObservedRun> seen; bool grows = false; };
struct KeepBranch { int id = 0; std::string name, note; };    ///< an empty name is made from what was done; kNone is the shown branch
struct PruneBranch { int id = 0; };                           ///< neither the lesson nor the shown one; its futures become its parent's
// See the functions of Branches that have these names.
struct RemoveEnsemble { int id = 0; };
struct RestoreEnsemble { int id = 0; };
struct SetTeaching { bool isTeaching = false; };
struct SetOutline { LectureOutline outline; };
struct DescribeStop { LectureStop stop; };
/// That branch comes beside the shown one, to its moment. BranchInfo::kNone: the shown one goes on alone from where it is.
struct Compare { int id = 0; };
struct Vary { Variation variation; };                         ///< of the shown run, as a new branch beside it; or Notice::Kind::Refused
struct SwapShown { std::uint64_t run = 0; };                  ///< the one beside becomes the shown one, and the other way round
struct Align { Alignment alignment; };
struct ToParting {};
struct ToDifference {};                                       ///< on to where something differs that does not differ now
struct StartOver { std::uint64_t run = 0; };                  ///< the same document from its beginning
struct MarkStart {};                                          ///< see Branches::start()
struct BeginAction { std::uint64_t action = 0; };             ///< Undo returns here, even if that action seeks before its first command.
struct UndoAction { std::uint64_t run = 0; bool redoes = false; };
/// Requests in a row with the same `action`, other than 0, are one action for Undo. LabClient fills it in.
struct Execute { Command command; std::uint64_t action = 0; };
/// A line from the console. A run-until goes at the speed that is set, or at `pace` until it is reached, given up or paused; or all of it at once.
struct RunStatement {
    Statement statement;
    std::optional<Pacing> pace = {};
    bool atOnce = false;
    std::uint64_t action = 0;
};
struct StepForwardBy { StepSize size; };
struct StepBackBy { StepSize size; };
struct SetStepSize { StepSize size; };                        ///< what ClusterView::subject is a step of
struct SeekToStage { ElectionStage stage; };                  ///< of the present election, back or forward
struct PlayScript {};                                         ///< all that is left of it, at once
/// On to the next text of the lesson, at once. `asStep`: from a question only to the command behind it.
struct NextBeat { bool asStep = false; };
struct PreviousBeat {};
struct SeekToCaption { int number = 0; };                     ///< of the lesson, from 1; 0 is its start
/// A clicker's one key. At a question with options it plays to the next text, and meanwhile it goes there at once; else it is a step, by texts without a size.
struct GoOn { std::optional<StepSize> size; };
/// Of the question at which the run stands: the branch in which that option is right is added, and told by Notice::Kind::Branch; or Refused.
struct TryOption { std::size_t option = 0; Wording wording; CommandWording commandWording; };
/// A branch that goes on from the present moment with what `make` finds there, and is told by Notice::Kind::Branch; or Refused. `make` runs in the engine's thread.
struct BranchOff { std::function<std::variant<std::vector<Statement>, Phrase>(const PlayedRun&)> make; };
struct SeekTo { std::int64_t step; };                         ///< forward too: the script is played up to there
struct SeekToTime { SimTime time; };                          ///< behind all that happens up to then, within what has been played
struct SeekToEvent { EventId event; };                        ///< to the end of the step that the event belongs to
/// The script is played on to where a further property is violated; with `wanted`, to where this one is, whatever falls before.
struct ToViolation { std::optional<Property> wanted = {}; };
struct Play { bool toText = false; };                         ///< `toText`: it stops at the next text of the lesson
struct PlayToCaption {};                                      ///< See Playback::playToCaption().
struct PlayToResult { ResultAim aim; };                       ///< See Playback::playTo().
struct SeekToResult { ResultAim aim; };
struct EndMotion { std::int64_t step = 0; };                  ///< See Playback::endMotion().
struct BeginReading { std::int64_t step = 0; int readingMs = 0; bool isAnimated = false; };   ///< See Playback::beginReading().
struct Pause {};
struct Cancel {};                                             ///< pause, and drop the goal of a person; see EngineThread::cancel
struct SetPacing { Pacing pacing; bool readingPauses = true; };
struct SendCopies { bool isOn = true; };                      ///< see Batch::copyOfRun
struct SeekToPlace { RunPlace place; bool isStep = false; };   ///< See Movement::isStep.
struct SetBookmark { Bookmark bookmark; };                    ///< of the shown future, as the next one
struct MarkHere {};                                           ///< where the requests before it have led, unless there is a mark
struct DropBookmark { std::int64_t step = 0; };
/// See Branches::setChoice(). A glance is not stored, and is shown only until the run leaves that result.
struct SetChoice { int id = 0; ResultChoice choice; bool isGlance = false; };
struct SetVotes { int id = 0; std::int64_t step = 0; std::vector<int> counts; };   ///< see BranchInfo::votes
/// `take` is called by whoever takes the batch, as that of the next one. `saves`: what is in it now never goes by itself.
struct FetchDocument { std::function<void(Document)> take; bool saves = false; };
struct FetchScript { std::function<void(const std::string&)> take; };   ///< the shown branch alone
struct FetchRun { std::function<void(std::shared_ptr<const Lab>)> take; };   ///< a copy of the shown run
struct FetchMoment { std::span<const ShippedScript> shipped; std::function<void(SharedMoment)> take; std::optional<RunPlace> until = {}; };
/// A four-letter word to a server of the shown run. `take` gets the reply as in FetchDocument.
struct AskWord { ServerId server; std::string word; std::function<void(const std::string&)> take; };
/// From now on `write` gets the text of the document, in the engine's thread: at once for what a person adds, and a few times a second while the run moves.
struct KeepJournal { std::function<void(const std::string&)> write; };

/// Real clients may connect to the shown run, which goes no faster than the clock on the wall then. Nothing closes it; Refused if a port is taken.
struct SetGateway { std::optional<GatewayOptions> options; };

using AnyRequest = std::variant<OpenScript, OpenBeside, ShowBranch, StartOver, MarkStart, BeginAction, UndoAction, Execute, RunStatement, StepForwardBy, StepBackBy, SetStepSize, SeekToStage, PlayScript, NextBeat, PreviousBeat, SeekTo, SeekToEvent, ToViolation,
                                Play, Pause, Cancel, SetPacing, FetchScript, KeepBranch, PruneBranch, Compare, Vary, SwapShown, Align, ToParting, ToDifference, SeekToTime, FetchRun,
                                GoOn, TryOption, BranchOff, OpenDocument, OpenMoment, SeekToPlace, SetBookmark, MarkHere, DropBookmark, SetVotes, FetchDocument, FetchMoment, KeepJournal, SetGateway, SeekToCaption,
                                OpenObserved, UpdateObserved, SendCopies, AskWord, PlayToCaption, SetChoice, EndMotion, BeginReading,
                                PlayToResult, SeekToResult, RemoveEnsemble, RestoreEnsemble, SetOutline, DescribeStop, SetTeaching>;

struct EngineRequest : AnyRequest {
    using AnyRequest::AnyRequest;
    EngineRequest();
    ZAB_DECLARE_OUT_OF_LINE(EngineRequest);
};

}  // namespace zab

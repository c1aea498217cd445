// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/playback/undo_actions.h"

#include "ui/bridge/lab_client.h"
#include "ui/widgets/playback/run_actions.h"
#include "ui/widgets/shell/shell.h"
#include "ui/words/text/command_words.h"
#include "ui/words/text/event_text.h"

#include <algorithm>

namespace zab {
namespace {

std::optional<TakenAction> undoableIn(const Progress& progress) {
    if (!progress.actions || progress.actions->empty() || progress.branch.tells) return std::nullopt;
    return progress.actions->back();
}

QString nameOfTaken(const TakenAction& action, const Shell& shell) {
    return actionWords(action.last.command, action.last.line, shell.progress().myIds);
}

void redoAction(Shell& shell) {
    shell.bench.client.redo();
    shell.part<EditHistory>().noteUndoneActions(-1);
}

void undoAction(Shell& shell) {
    const std::optional<TakenAction> action = undoableIn(shell.progress());
    const bool hasEdit =
        action && std::ranges::any_of(shell.progress().branch.choices, [&](const ResultChoice& choice) {
            return choice.isEdited() && choice.at.step > action->last.step;
        });
    QStringList said;
    // The picture does not change if the action lay ahead.
    if (action && action->before.step >= shell.bench.feed.view()->step)
        said << QCoreApplication::translate("Shell", "Undid a later action: %1.").arg(nameOfTaken(*action, shell));
    if (hasEdit) said << QCoreApplication::translate("Shell", "The result that you edited is kept in a pinned branch.");
    shell.bench.client.undo();
    shell.part<EditHistory>().noteUndoneActions(1);
    if (said.isEmpty()) return;
    shell.messages.post({"sandbox", paragraphText(said), UserMessage::Level::Hint, UserMessage::Until::NextRequest});
}

// Home is one key, and easily pressed by mistake.
void offerRunBeforeStartOver(Shell& shell) {
    const Progress& before = shell.progress();
    if (!undoableIn(before) || before.start == RunPlace() || before.comparison) return;
    const UserMessage::Offer back{QCoreApplication::translate("Shell", "Back to your run"),
                                  [&shell, branch = before.branch] { shell.documents.show(branch); }};
    const QString text = before.attempt
                             ? QCoreApplication::translate("Shell", "You have started over.")
                             : QCoreApplication::translate(
                                   "Shell", "This is a clean ensemble. Your earlier experiments are on the slider.");
    shell.messages.post({"sandbox", text, UserMessage::Level::Hint, UserMessage::Until::NextRequest, {back}});
}

}  // namespace

EditHistory::EditHistory(Shell& shell) : QObject(&shell), m_shell(shell) {
    connect(&shell.bench.feed, &TraceFeed::noticed, this, [this](const Notice& notice) {
        if (notice.kind != Notice::Kind::Done) return;
        m_done.clear();
        m_undone.clear();
    });
}

void EditHistory::note(Edit edit) {
    edit.shownBefore = m_shell.progress().branch.id;
    m_done.push_back(std::move(edit));
    m_undone.clear();
    m_undoneActions = 0;
    m_shell.refresh();
}

// The script tells the branches of two documents apart.
bool EditHistory::isInReach(const Edit& edit) const {
    const Progress& progress = m_shell.progress();
    const auto isOfEdit = [&edit](const BranchInfo& one) {
        return one.id == edit.shown.id && one.script == edit.shown.script;
    };
    if (m_shell.isOpening()) return false;
    const bool isAtLecture = m_shell.isSandbox() || progress.branch.id == edit.shownBefore;
    return isOfEdit(progress.branch) ||
           (edit.isOfLecture && isAtLecture && std::ranges::any_of(progress.branches, isOfEdit));
}

void EditHistory::undo() {
    m_undone.push_back(std::move(m_done.back()));
    m_done.pop_back();
    const Edit& edit = m_undone.back();
    edit.undo();
    // The next Undo takes back an action of the shown branch, which must be the one in which the user has acted.
    const BranchInfo* before = findBy(m_shell.progress().branches, edit.shownBefore, &BranchInfo::id);
    if (before && before->id != edit.shown.id) m_shell.documents.show(BranchInfo(*before));
    m_shell.refresh();
}

void EditHistory::redo() {
    m_done.push_back(std::move(m_undone.back()));
    m_undone.pop_back();
    m_done.back().redo();
    m_shell.refresh();
}

void addUndoActions(Shell& shell) {
    auto* edit = new EditHistory(shell);
    QObject::connect(&shell.bench.client, &LabClient::startedOver, &shell,
                     [&shell] { offerRunBeforeStartOver(shell); });
    // In a run that is only watched there is nothing to take back, so the keys step. They stay in that run, or one
    // press too many would take back a prepared action of the lecture's next stop.
    const auto isWatched = [&shell] { return shell.mode.state().followsLesson || shell.showsReal(); };
    const auto isInRun = [&shell] { return !shell.mode.layout().home; };
    const auto canRedo = [&shell, edit] { return edit->canRedo() || shell.progress().redoable.has_value(); };
    const Text undo = QT_TRANSLATE_NOOP("Shell", "Undo"), redo = QT_TRANSLATE_NOOP("Shell", "Redo");
    const auto undoLabel = [&shell, edit, undo] {
        if (edit->canUndo()) return QCoreApplication::translate("Shell", "Undo the edit");
        const std::optional<TakenAction> action = undoableIn(shell.progress());
        return action ? QCoreApplication::translate("Shell", "Undo: %1").arg(nameOfTaken(*action, shell)) : undo();
    };
    const auto redoLabel = [&shell, edit, redo] {
        if (edit->canRedo()) return QCoreApplication::translate("Shell", "Redo the edit");
        const std::optional<TakenAction>& action = shell.progress().redoable;
        return action ? QCoreApplication::translate("Shell", "Redo: %1").arg(nameOfTaken(*action, shell)) : redo();
    };
    shell.actions.add(
        {.id = "undo",
         .label = undoLabel,
         .keys = "Ctrl+Z",
         .menu = {"simulate", -12},
         .button = {ButtonPlace::Bar::Strip, ButtonPlace::kFarEnd + 2, undo, [&shell] { return !shell.showsReal(); }},
         .isEnabled =
             [=, &shell] { return isInRun() && (edit->canUndo() || undoableIn(shell.progress()) || isWatched()); }},
        [=, &shell] {
            if (edit->canUndo()) edit->undo();
            else if (isWatched()) shell.part<RunActions>().stepBackInRun();
            else undoAction(shell);
        });
    shell.actions.add({.id = "redo",
                       .label = redoLabel,
                       .keys = "Ctrl+Shift+Z; Ctrl+Y",
                       .menu = {"simulate", -11},
                       .button = {ButtonPlace::Bar::Strip, ButtonPlace::kFarEnd + 1, redo, canRedo},
                       .isEnabled = [=] { return isInRun() && (canRedo() || isWatched()); }},
                      [=, &shell] {
                          if (edit->canRedo()) edit->redo();
                          else if (canRedo()) redoAction(shell);
                          else shell.part<RunActions>().stepForwardInRun();
                      });
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/simulated_user/work_checks.h"

#include "engine/runs/playback/own_questions.h"
#include "tests/simulated_user/computer.h"
#include "tests/simulated_user/hands.h"
#include "tests/simulated_user/replay_check.h"
#include "ui/features/course/poll.h"
#include "ui/widgets/authoring/lesson_recorder.h"
#include "ui/widgets/authoring/lesson_recorder_draft.h"
#include "ui/widgets/branches/branches_panel.h"
#include "ui/widgets/branches/lecture_list.h"
#include "ui/widgets/guide/guide_run.h"
#include "ui/widgets/playback/undo_actions.h"
#include "ui/widgets/stage/stage_controller.h"
#include "ui/widgets/stage/stage_view.h"
#include "ui/widgets/stage/twin_stages.h"

#include <QApplication>
#include <QFileDialog>
#include <QLineEdit>
#include <QListWidget>
#include <QMessageBox>
#include <QPlainTextEdit>

namespace zab::tests {
namespace {

constexpr std::array kListEdits{"lecture.earlier", "lecture.later", "lecture.delete", "lecture.remove"};
constexpr std::array kTextEdits{"lecture.add",     "lecture.ask", "lecture.reword",
                                "lecture.dismiss", "result.edit", "bookmark.note"};

bool areAllThere(const std::vector<int>& before, const std::vector<int>& now) {
    return std::ranges::equal(before, now, std::less_equal());
}

std::int64_t lastActionOf(const BranchInfo& run) { return run.deeds.empty() ? -1 : run.deeds.back().step; }

/// Nothing has been prepared under a question that comes after the last action of its run.
bool isPrepared(const QString& question, const std::vector<Work::Example>& lecture) {
    for (const Work::Example& example : lecture)
        for (const StoredQuestion& stored : storedQuestionsOf(example.run))
            if (QString::fromStdString(stored.text).simplified() == question)
                return stored.isTitle || lastActionOf(example.run) >= stored.at.step;
    return false;
}

/// Reads each part of the window itself, and not what the window hands to the file.
QString sightOf(const Computer& computer) {
    Shell& shell = computer.shell();
    const StageOptions& options = computer.stage().options();
    const Selection& selection = shell.bench.lens.selection();
    const WindowState& state = shell.mode.state();
    const GuideEntry* entry = shell.part<GuideRun>().shown();
    // A file has no places for servers that its run lacks.
    const auto isThere = [&computer](int server) { return server <= std::ssize(computer.feed().view()->servers); };
    QString text;
    QDebug words(&text);
    words << "view" << state.chosenView.c_str() << state.bottomDrawer.c_str() << (state.sideDrawer == "details")
          << "selection" << qToUnderlying(selection.kind) << selection.server.value << selection.client.value
          << selection.path.c_str() << "pings" << options.hidePings << "claim" << (entry ? entry->id : "") << "compared"
          << computer.progress().comparison.has_value() << "followed"
          << shell.part<TwinStages>().controller().followed().c_str();
    if (const ServerId server = shell.bench.lens.treeServer(); server.value > 1 && isThere(server.value))
        words << "tree of" << server.value;
    for (const ClientId client : options.opened) words << "open" << client.value;
    for (const auto& [server, place] : options.moved)
        if (isThere(server)) words << "moved" << server;
    return text;
}

}  // namespace

void WorkChecks::watchNewWindow() {
    Shell& shell = m_computer.shell();
    m_last.reset();
    m_undoable = m_redoable = {};
    m_saved.reset();
    m_claimVotes.clear();
    for (const ActionSpec& spec : shell.actions.specs())
        connect(&shell.actions.action(spec.id), &QAction::triggered, this,
                [this, id = QString::fromStdString(spec.id)] { m_done.actions.insert(id); });
    // A document that takes the place of another gets its file just before it opens.
    connect(&shell.documents, &Documents::stateChanged, this, [this] { m_hasNewFileState = true; });
    connect(&shell.bench.feed, &TraceFeed::batchArrived, this, [this] { m_hasNewFileState = false; });
    connect(&shell.documents, &Documents::opened, this, [this] { m_done.hasReplaced |= m_hasNewFileState; });
    connect(&shell.documents, &Documents::replaced, this, [this] { m_claimVotes.clear(); });
    connect(&shell.documents, &Documents::saved, this, [this](const QString& path) { m_done.savedAs = path; });
    connect(&m_computer.stage(), &StageView::serverDropped, this, [this] { m_done.hasDragged = true; });
    connect(&shell.bench.feed, &TraceFeed::noticed, this,
            [this](const Notice& notice) { m_done.hasCommanded |= notice.kind == Notice::Kind::Done; });
    connect(&shell.messages, &Messages::announced, this, [this] { m_done.hasMessage = true; });
}

WorkChecks::State WorkChecks::state(bool hasRested) const {
    const Progress& progress = m_computer.progress();
    State now{.work = Work::of(progress.branches, progress.outline, m_computer.shell().documents.claimVotes()),
              .branch = progress.branch.id,
              .step = m_computer.feed().view()->step,
              .run = m_computer.window().client().run()};
    for (const TakenAction& action : progress.actions ? *progress.actions : std::vector<TakenAction>()) {
        now.actions += QStringLiteral("%1 at %2, ").arg(action.last.line.c_str()).arg(action.last.step);
        ++now.actionCount;
    }
    if (!progress.playing) now.point = pointOfRun(*m_computer.feed().view(), m_computer.feed().trace());
    // A file leaves the reader's Show everything alone, and has no places for servers that its run lacks.
    ViewState view = parseView(formatView(m_computer.shell().viewState()),
                               static_cast<int>(m_computer.feed().view()->servers.size()));
    view.showsEverything = false;
    ViewState places;
    places.moved = view.moved;
    now.places = QString::fromStdString(formatView(places));
    if (hasRested && !m_computer.shell().showsReal()) now.sight = QString::fromStdString(formatView(view));
    if (!now.sight.isEmpty() && !m_computer.shell().mode.layout().home) now.parts = sightOf(m_computer);
    return now;
}

// A right click chooses the row below the pointer.
void WorkChecks::noteChosenRow(const Gesture& gesture) {
    if (m_isRowHeld && QApplication::activePopupWidget()) return;
    const auto* list = m_computer.shell().part<LectureList>().findChild<QListWidget*>();
    const QListWidgetItem* row = list->isVisible() ? list->selectedItems().value(0) : nullptr;
    const Aim aim = Aim::parse(gesture.target);
    m_isRowHeld = gesture.verb == "right-click" && controlNamed(m_computer, aim.widget) == list->viewport();
    if (const QListWidgetItem* below = m_isRowHeld ? list->itemAt(pointIn(*list->viewport(), aim.at)) : nullptr)
        row = below;
    m_done.chosenStop = row ? std::optional(list->row(row)) : std::nullopt;
}

// The Branches panel has a menu entry of its own, which does what the action does.
void WorkChecks::noteDeletion(const Gesture& gesture, const QWidget& front) {
    const auto& panel = m_computer.shell().part<BranchesPanel>();
    if (gesture.verb == "choose" && gesture.target == BranchesPanel::tr("Delete") && front.parent() == &panel)
        m_done.actions.insert("branch.delete");
}

void WorkChecks::noteGesture(const Gesture& gesture) {
    if (gesture.verb == "launch") {
        const bool isKnown =
            m_last && m_done.gestures == 0 && !m_last->sight.isEmpty() && m_computer.window().isVisible();
        // A lesson's draft comes back as one more branch, which is then shown.
        const bool hasDraft = isKnown && m_computer.shell().part<LessonRecorder>().draft().hasUnsavedWork();
        m_killed = isKnown && !hasDraft ? m_last : std::nullopt;
    }
    if (!m_computer.runs() || gesture.verb == "wait") return;
    // The lesson recorder may replace a document's file.
    if (const auto* files = qobject_cast<QFileDialog*>(&m_computer.front());
        files && files->acceptMode() == QFileDialog::AcceptSave && gesture.verb == "file")
        m_files.erase(QDir().absoluteFilePath(gesture.target));
    m_done.gestures += gesture.countOfPresses();
    m_hasNewFileState = false;
    Shell& shell = m_computer.shell();
    noteChosenRow(gesture);
    m_done.undoesEdit |= shell.part<EditHistory>().canUndo();
    m_done.hadOffer |= shell.messages.find("recovery") != nullptr;
    if (const Question* question = shell.part<Poll>().question()) m_done.votedAt = question->askedStep;
    QWidget& front = m_computer.front();
    noteDeletion(gesture, front);
    if (const auto* box = qobject_cast<QMessageBox*>(&front); box && box->button(QMessageBox::Discard))
        connect(box->button(QMessageBox::Discard), &QAbstractButton::clicked, this,
                [this] { m_done.hasDiscarded = true; });
    if (!front.isModal()) return;
    for (const QLineEdit* field : front.findChildren<QLineEdit*>()) m_editable.insert(field->text().simplified());
    for (const QPlainTextEdit* field : front.findChildren<QPlainTextEdit*>())
        m_editable.insert(field->toPlainText().simplified());
}

void WorkChecks::look(bool hasRested) {
    if (!m_computer.isAnswered()) return;
    const State now = state(hasRested);
    if (!m_last && m_killed && !m_killed->work.branches.isEmpty() && !m_computer.shell().messages.find("recovery"))
        reportFault("Work of a killed program is not offered", m_killed->work.savedText());
    if (m_last && m_done.hasReplaced) {
        checkReplacement(now);
    } else if (m_last) {
        checkTexts(now);
        checkLecture(now);
        if (did("undo")) checkUndo(now);
        else if (did("redo")) checkRedo(now);
        else noteChange(now);
    }
    if (hasRested) reportLine("lecture", now.work.stops.join(", ") + " || " + now.work.lectureText());
    checkVotes(now);
    checkSaving(now, hasRested);
    m_last = now;
    // A menu or a dialog is still a part of the action that has opened it.
    Doings next;
    if (QApplication::activePopupWidget()) next.chosenStop = m_done.chosenStop;
    if (QApplication::activeModalWidget()) next.actions = m_done.actions;
    else m_editable.clear();
    m_done = next;
}

// --- Nothing disappears ---------------------------------------------------------------------------------------------

void WorkChecks::checkTexts(const State& now) const {
    if (did("branch.delete") || did("lecture.delete") || did("redo") || (did("undo") && m_done.undoesEdit)) return;
    for (const QString& text : m_last->work.texts) {
        if (now.work.texts.contains(text) || m_editable.contains(text)) continue;
        const bool isChosen = !m_done.chosenStop || m_last->work.stops.value(*m_done.chosenStop).contains(text);
        if (did("lecture.remove") && (!isSingle() || isChosen)) continue;
        if (did("lecture.dismiss") && (!isSingle() || !isPrepared(text, m_last->work.lecture))) continue;
        reportFault("A question, an answer or a note has disappeared", text);
    }
}

void WorkChecks::checkLecture(const State& now) const {
    const auto hasDone = [this](const char* action) { return did(action); };
    if (std::ranges::any_of(kListEdits, hasDone)) return checkListEdit(now);
    if (did("branch.delete") || did("undo") || did("redo") || now.work.marks != m_last->work.marks) return;
    if (std::ranges::none_of(kTextEdits, hasDone) && now.work.lecture.size() == m_last->work.lecture.size())
        expectEqual("The outline has changed without an edit", now.work.stops.join(", "),
                    m_last->work.stops.join(", "));
    const QString change = m_last->work.lectureText() + " has become " + now.work.lectureText();
    // A question on a lesson's branch joins the lecture when another lesson is opened.
    auto next = now.work.lecture.begin();
    for (const Work::Example& example : m_last->work.lecture) {
        next = std::ranges::find(next, now.work.lecture.end(), example.questions, &Work::Example::questions);
        // Where two runs of an ensemble have stops, either may count as its prepared one.
        const auto isStop = [&now](const QString& text) { return !now.work.stops.filter(text).isEmpty(); };
        if (next == now.work.lecture.end() && now.work.stops == m_last->work.stops &&
            std::ranges::all_of(example.questions, isStop))
            return;
        if (next == now.work.lecture.end()) return reportFault("The lecture has changed without an edit", change);
        const BranchInfo &before = example.run, &after = (next++)->run;
        // A lecturer who acts after the last action goes on preparing.
        const std::int64_t firstNew =
            after.id == before.id || after.deeds.empty() ? lastActionOf(after) + 1 : after.deeds.front().step;
        // Undo is the way to replace an answer, and it may have kept the old one in a branch.
        if (before.parent == after.id) continue;
        if (firstNew <= lastActionOf(before)) reportFault("A prepared answer has been replaced", change);
    }
}

void WorkChecks::checkListEdit(const State& now) const {
    if (!isSingle() || !m_done.chosenStop || *m_done.chosenStop >= m_last->work.stops.size()) return;
    QStringList expected = m_last->work.stops;
    const int row = *m_done.chosenStop;
    if (did("lecture.delete") || did("lecture.remove")) {
        if (now.work.stops.count(expected[row]) >= expected.count(expected[row]))
            reportFault("An edit has missed the chosen stop", expected[row]);
        return;
    }
    const int other = did("lecture.earlier") ? row - 1 : row + 1;
    if (other >= 0 && other < expected.size()) expected.swapItemsAt(row, other);
    expectEqual("An edit has missed the chosen stop", now.work.stops.join(", "), expected.join(", "));
}

// The votes on a question can be corrected or cleared while that question stays on the screen.
void WorkChecks::checkVotes(const State& now) {
    const bool hasStayed = m_last && m_last->run == now.run && !did("language.en") && !did("language.zh_CN");
    const bool isEdit = hasStayed || (!isSingle() && m_done.votedAt);
    const bool mayLose = !m_last || m_done.hasReplaced || did("branch.delete") || did("lecture.delete");
    for (const Work::Votes& before : mayLose ? std::set<Work::Votes>() : m_last->work.votes) {
        const auto keeps = [&before](const Work::Votes& one) {
            return one.lesson == before.lesson && one.step == before.step && areAllThere(before.counts, one.counts);
        };
        if (std::ranges::none_of(now.work.votes, keeps) && !(isEdit && m_done.votedAt == before.step))
            reportFault("The votes on a question have disappeared", before.lesson.c_str());
    }
    const Poll& poll = m_computer.shell().part<Poll>();
    const GuideEntry* entry = poll.isOfClaim() ? m_computer.shell().part<GuideRun>().shown() : nullptr;
    const QString claim = entry ? entry->id : "", earlier = std::exchange(m_lastClaim, claim);
    if (!isSingle() && did("question.again")) m_claimVotes.clear();
    if (!entry) return;
    const std::vector<int> counts{poll.votes(0), poll.votes(1), poll.votes(2)};
    const std::vector<int> before = std::exchange(m_claimVotes[claim], counts);
    if (!before.empty() && !areAllThere(before, counts) && !(isEdit && claim == earlier))
        reportFault("The votes on a claim have disappeared", claim);
}

// --- Undo and Redo --------------------------------------------------------------------------------------------------

void WorkChecks::noteChange(const State& now) {
    const State& before = *m_last;
    const auto hasDone = [this](const char* action) { return did(action); };
    const bool isSameRun = before.run == now.run;
    const bool hasActed = isSameRun && (now.branch != before.branch || now.actionCount != before.actionCount);
    const bool hasEdited = !hasActed && (now.work.editedText() != before.work.editedText() || m_done.hasDragged);
    const bool isUndoableEdit =
        m_done.hasDragged || std::ranges::any_of(kListEdits, hasDone) || std::ranges::any_of(kTextEdits, hasDone);
    const bool keepsEdits = m_computer.shell().isSandbox() && !did("bookmark.note") && !m_done.hasDragged;
    const auto isOutOfReach = [&](const Change& one) { return !one.isOfLecture || !keepsEdits; };
    const bool isQuiet =
        !hasActed && !hasEdited && now.places == before.places && (!isSameRun || now.actions == before.actions);
    if (isQuiet && (isSameRun || (std::ranges::none_of(m_undoable, isOutOfReach) && m_redoable.empty()))) return;
    m_redoable.clear();
    // Next may play a start that the table has planned, and that is no reason for Undo to pass over an edit.
    const bool isPlainAction = hasActed && m_done.hasCommanded && !now.actions.isEmpty() &&
                               now.work.marks == before.work.marks && !m_computer.progress().branch.tells &&
                               now.actionCount <= before.actionCount + 1;
    const bool isUndoable = isSingle() && (isPlainAction || (hasEdited && isUndoableEdit));
    if (!isUndoable || (hasActed && !m_undoable.empty() && m_undoable.back().isEdit)) m_undoable.clear();
    if (!isUndoable) return;
    m_undoable.push_back({before, now, hasEdited, hasEdited && keepsEdits});
    if (m_computer.shell().part<EditHistory>().canRedo() || (hasActed && m_computer.progress().redoable))
        reportFault("Redo is still offered after a change");
    if (!m_computer.shell().actions.action("undo").isEnabled() && !m_computer.shell().mode.layout().home)
        reportFault("Undo is disabled after a change");
}

void WorkChecks::checkUndo(const State& now) {
    const State& before = *m_last;
    const bool hasChanged = now.work.editedText() != before.work.editedText() || now.actions != before.actions;
    if (!isSingle() || (!hasChanged && m_undoable.empty())) {
        m_undoable = m_redoable = {};
        return;
    }
    if (!m_done.undoesEdit && now.actionCount < before.actionCount && now.point == before.point && !m_done.hasMessage)
        reportFault("Undo has removed an action out of sight, and does not say so", before.actions);
    const bool isOfLecture = !m_undoable.empty() && m_undoable.back().isOfLecture;
    if (!m_undoable.empty()) {
        const Change change = m_undoable.back();
        m_undoable.pop_back();
        expectEqual("Undo does not restore the lecture", now.work.editedText(), change.before.work.editedText());
        expectEqual("Undo does not restore the servers' places", now.places, change.before.places);
        if (before.work.branches == change.after.work.branches)
            expectEqual("Undo does not restore the branches", now.work.contents.join(" | "),
                        change.before.work.contents.join(" | "));
        if (!change.isEdit) expectEqual("Undo does not restore the actions", now.actions, change.before.actions);
        if (!change.isEdit && !change.before.point.isEmpty() && before.step > change.before.step &&
            before.step >= change.after.step)
            expectEqual("Undo does not return to the point before the action", now.point, change.before.point);
    }
    m_redoable.push_back({now, before, m_done.undoesEdit, isOfLecture});
    if (!m_computer.shell().actions.action("redo").isEnabled()) reportFault("Redo is disabled after Undo");
}

void WorkChecks::checkRedo(const State& now) {
    if (!isSingle() || m_redoable.empty()) {
        m_undoable = m_redoable = {};
        return;
    }
    const Change change = m_redoable.back();
    m_redoable.pop_back();
    expectEqual("Redo does not restore the lecture", now.work.editedText(), change.after.work.editedText());
    expectEqual("Redo does not restore the servers' places", now.places, change.after.places);
    if (m_last->work.branches == change.before.work.branches)
        expectEqual("Redo does not restore the branches", now.work.contents.join(" | "),
                    change.after.work.contents.join(" | "));
    if (!change.isEdit) expectEqual("Redo does not restore the actions", now.actions, change.after.actions);
    if (!change.isEdit && !change.after.point.isEmpty())
        expectEqual("Redo does not return to the point before Undo", now.point, change.after.point);
    if (change.isEdit) m_undoable.push_back({*m_last, now, true, change.isOfLecture});
    else m_undoable.clear();
    if (!m_redoable.empty() && !m_computer.shell().actions.action("redo").isEnabled())
        reportFault("Redo is disabled before all is redone");
}

// --- Files ----------------------------------------------------------------------------------------------------------

void WorkChecks::checkReplacement(const State& now) {
    const Shell& shell = m_computer.shell();
    if (isSingle() && m_saved && *m_saved != m_last->work.branches && !m_done.hasDiscarded && m_done.savedAs.isEmpty())
        reportFault("Unsaved work was replaced without a question", m_last->work.savedText());
    m_undoable = m_redoable = {};
    if (const EditHistory& edits = shell.part<EditHistory>(); isSingle() && (edits.canUndo() || edits.canRedo()))
        reportFault("Undo or Redo reaches into the document before");
    const bool hasRecovered = m_done.hadOffer && !shell.messages.find("recovery");
    m_saved.reset();
    if (!isSingle() || !m_done.savedAs.isEmpty()) return;
    const auto file = m_files.find(shell.documents.path());
    const State* stored = hasRecovered            ? (m_killed ? &*m_killed : nullptr)
                          : file == m_files.end() ? nullptr
                                                  : &file->second;
    m_saved = hasRecovered ? QStringList() : now.work.branches;
    if (!stored) return;
    expectEqual("The work has not come back", now.work.savedText(), stored->work.savedText());
    // In front of a class, a lecture opens at its first question.
    if (stored->sight.isEmpty() || now.sight.isEmpty() || shell.mode.layout().isPresenting()) return;
    expectEqual("The branches have not come back", now.work.tree.join(" | "), stored->work.tree.join(" | "));
    expectEqual("The actions have not come back", now.actions, stored->actions);
    expectEqual("The point in the run has not come back", now.point, stored->point);
    expectEqual("The view has not come back", now.sight, stored->sight);
    if (!stored->parts.isEmpty()) expectEqual("A part of the view has not come back", now.parts, stored->parts);
}

void WorkChecks::checkSaving(const State& now, bool hasRested) {
    const Documents& documents = m_computer.shell().documents;
    if (const QString path = m_done.savedAs; !path.isEmpty()) {
        m_files.erase(path);
        m_saved.reset();
        if (QFile file(path);
            isSingle() && !m_done.hasReplaced && m_last && m_last->point == now.point && !now.point.isEmpty()) {
            if (!file.open(QIODevice::ReadOnly) || documents.path() != path)
                reportFault("The saved file is not the document's", path);
            expectEqual("The file lacks some of the work", Work::branchesIn(file.readAll()).join(" | "),
                        now.work.branches.join(" | "));
            expectEqual("The saved file is not the most recent one", documents.recentFiles().value(0), path);
            m_files[path] = now;
            m_saved = now.work.branches;
        }
    }
    if (!m_saved && !documents.isModified()) m_saved = now.work.branches;
    if (m_saved && documents.isModified() != (*m_saved != now.work.branches))
        reportFault("ZabLab is wrong about unsaved changes",
                    m_saved->join(" | ") + " against " + now.work.branches.join(" | "));
    if (m_computer.window().windowTitle().startsWith('*') != documents.isModified())
        reportFault("The title is wrong about unsaved changes", m_computer.window().windowTitle());
    if (!m_computer.window().isVisible() && documents.isModified() && !m_done.hasDiscarded && m_done.gestures > 0)
        reportFault("ZabLab has quit with unsaved work");
    if (hasRested && !m_computer.shell().showsReal())
        expectEqual("The journal lacks some of the work",
                    Work::branchesIn(m_computer.journal(), m_computer.journalView()).join(" | "),
                    now.work.branches.join(" | "));
}

}  // namespace zab::tests

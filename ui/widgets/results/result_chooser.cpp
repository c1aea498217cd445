// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/results/result_chooser.h"

#include "engine/core/base/find.h"
#include "engine/runs/document/bookmark_texts.h"
#include "engine/runs/document/result_choices.h"
#include "ui/widgets/controls/room_font.h"
#include "ui/widgets/playback/lecture_lead.h"
#include "ui/widgets/playback/question_walk.h"
#include "ui/widgets/results/question_dialog.h"
#include "ui/widgets/results/result_editor.h"
#include "ui/widgets/shell/shell.h"
#include "ui/widgets/stage/stage_view.h"
#include "ui/widgets/stage/twin_stages.h"
#include "ui/words/narration/topic_words.h"
#include "ui/words/text/experiment_words.h"
#include "ui/words/text/verdict_words.h"

#include <algorithm>

namespace zab {
namespace {

/// Returns the title and the answer that the shown result has without the lecturer's own words.
ResultEditor::Words computedWordsOf(const Progress& progress, const Trace& trace) {
    const ShownResult& result = *progress.shownResult;
    ResultEditor::Words words{{}, topicAnswer(result.chosen, trace.myIds())};
    if (words.answer.isEmpty()) words.answer = verdictText({.clauses = progress.result}, trace.myIds());
    if (const Verdict* stop = stopNear(result.choice.at, trace); stop && words.answer.isEmpty())
        words.answer = verdictText(*stop, trace.myIds());
    for (ResultSpan& span : resultsOf(trace, progress.start.step, progress.branch))
        for (KeptResult& kept : span.results)
            if (std::exchange(kept.choice, {}).at == result.choice.at) words.title = resultLabel(kept, trace);
    return words;
}

void openOverWindow(QDialog& dialog, const Shell& shell) {
    setRoomFont(dialog, shell.bench.appearance.theme(), shell.window);
    dialog.resize(shell.window.width() / 2, dialog.sizeHint().height());
    dialog.open();
}

/// The stop has the details that the outline holds for it now.
LectureStop stopFor(const BranchInfo& run, const StoredQuestion& question, const Progress& progress) {
    LectureStop stop{{}, ensembleOf(run, progress.branches).id, run.id, question};
    const auto old =
        std::ranges::find_if(progress.outline, [&stop](const LectureStop& one) { return one.isSameStop(stop); });
    if (old != progress.outline.end()) stop.details = old->details;
    return stop;
}

EditHistory::Edit withOutline(EditHistory::Edit edit, Shell& shell, const LectureStop& stop) {
    const LectureOutline outline = shell.progress().outline;
    LabClient& client = shell.bench.client;
    edit.undo = [&client, outline, restoreText = edit.undo] {
        restoreText();
        client.post(SetOutline{outline});
    };
    edit.redo = [&client, outline, stop, storeText = edit.redo] {
        client.post(SetOutline{outline});  // The other stops keep their runs, even if this is a what-if.
        storeText();
        client.post(DescribeStop{stop});
    };
    return edit;
}

}  // namespace

ResultChooser::ResultChooser(Shell& shell) : QObject(&shell), m_shell(shell) {
    const auto isInExperiment = [this, &shell] { return result() || (!shell.mode.layout().home && shell.isSandbox()); };
    shell.actions.addMenu({"result", QT_TRANSLATE_NOOP("Shell", "Result"), unlisted("lecture", 21)});
    shell.actions.add({.id = "result.topic",
                       .label = QT_TRANSLATE_NOOP("Shell", "Next topic"),
                       .keys = "Shift+T",
                       .menu = {"result"},
                       .isEnabled = isInExperiment},
                      [this] { showNextTopic(); });
    shell.actions.add({.id = "result.edit",
                       .label = QT_TRANSLATE_NOOP("Shell", "Edit title and answer…"),
                       .keys = "E",
                       .menu = {"result"},
                       .isEnabled = isInExperiment},
                      [this] { edit(); });
    const auto mayAsk = [&shell, isInExperiment] {
        const bool isOwnRun = !shell.progress().comparison && !shell.mode.state().followsLesson;
        return isInExperiment() && isOwnRun && !shell.showsReal();
    };
    shell.actions.add({.id = "lecture.ask",
                       .label = QT_TRANSLATE_NOOP("Shell", "Type your question…"),
                       .tip = QT_TRANSLATE_NOOP(
                           "Shell", "Shows your own question to the class, and gives it a section in the handout"),
                       .keys = "Shift+Q",
                       .menu = {"lecture", 10},
                       .button = {.label = QT_TRANSLATE_NOOP("Shell", "Your question…")},
                       .isEnabled = mayAsk},
                      [this, &shell] { shell.part<QuestionWalk>().finishResult([this] { ask(false); }); });
    shell.actions.add({.id = "lecture.dismiss",
                       .label = QT_TRANSLATE_NOOP("Shell", "Dismiss the question"),
                       .tip = QT_TRANSLATE_NOOP("Shell", "What you do next is no longer part of its answer"),
                       .keys = "Shift+X",
                       .menu = {"lecture", 12},
                       .isEnabled = [&shell] { return shell.part<QuestionWalk>().shown() != nullptr; }},
                      [this] { dismiss(); });
    connect(&shell.bench.client, &LabClient::runOpened, this, [this] {
        m_isOpening = true;
        m_sent = m_sentToStore = std::nullopt;
    });
    // The connection is queued, because an action may switch the view just before it leaves the result.
    connect(&shell, &Shell::refreshed, this, &ResultChooser::rememberView, Qt::QueuedConnection);
}

const ShownResult* ResultChooser::result() const {
    const WindowLayout& layout = m_shell.mode.layout();
    const bool isHidden = layout.home || layout.isQuiet || m_shell.part<QuestionWalk>().isAtStart();
    return m_shell.progress().playing || isHidden ? nullptr : m_shell.progress().shownResult.get();
}

ResultChoice ResultChooser::choice() const {
    const ResultChoice& known = m_shell.progress().shownResult->choice;
    return m_shell.bench.feed.waits() && m_sent && m_sent->at == known.at ? *m_sent : known;
}

ResultChoice ResultChooser::stored() const {
    if (!result()) return {};
    const bool isUnderWay = m_shell.bench.feed.waits() && m_sentToStore && m_sentToStore->at == result()->choice.at;
    return isUnderWay ? *m_sentToStore : choiceAt(result()->choice.at, m_shell.progress().branch.choices);
}

bool ResultChooser::requireResult() {
    if (!result()) m_shell.messages.confirm(tr("There is no result here. Play until the run stops at one."));
    return result() != nullptr;
}

void ResultChooser::send(const ResultChoice& choice, bool isGlance) {
    m_sent = choice;
    if (!isGlance) m_sentToStore = choice;
    m_shell.bench.client.post(SetChoice{m_shell.progress().branch.id, choice, isGlance});
}

// An answer that the lecturer has written keeps its topic and its view, whatever else the class gets to see.
void ResultChooser::show(std::string_view topic, std::string line) {
    ResultChoice next = stored();
    const bool isGlance = next.hasOwnAnswer() && !topic.empty();
    if (isGlance || !next.hasOwnAnswer())
        next = {next.at, std::string(topic), std::move(line), m_shell.mode.state().chosenView, next.title};
    send(next, isGlance);
    m_shell.mode.set(&WindowState::heldView, {});
}

void ResultChooser::toggleTopic(ResultTopic topic) {
    if (!result()) return;
    const ResultChoice now = choice();
    const bool isShown = now.topic == nameOf(topic) && now.line.empty() && !now.hasOwnAnswer();
    show(isShown ? std::string_view() : nameOf(topic));
}

void ResultChooser::showOwnAnswer() {
    if (result()) show({});
}

void ResultChooser::chooseLine(const ChangeLine& line) {
    if (!result()) return;
    if (choice().line == keyOfLine(line.clause) && !choice().hasOwnAnswer()) show({});
    else show(nameOf(line.topic()), keyOfLine(line.clause));
}

void ResultChooser::showNextTopic() {
    if (!requireResult() || result()->topics().size() < 2) return;
    const std::vector<ResultTopic> topics = result()->topics();
    const auto shown = std::ranges::find_if(topics, [this](ResultTopic one) { return nameOf(one) == choice().topic; });
    const auto next = shown == topics.end() || choice().hasOwnAnswer() ? topics.begin() : shown + 1;
    show(next == topics.end() ? std::string_view() : nameOf(*next));
}

void ResultChooser::edit() {
    if (!result() && m_shell.actions.action("lecture.ask").isEnabled()) return ask(isAtFirstElection());
    if (!requireResult()) return;
    BranchInfo run = m_shell.progress().branch;
    putChoice(run.choices, stored());
    auto* editor =
        new ResultEditor(stored(), computedWordsOf(m_shell.progress(), m_shell.bench.feed.trace()), &m_shell.window);
    connect(editor, &QDialog::accepted, this, [this, editor, run] { storeEdit(run, editor->choice()); });
    openOverWindow(*editor, m_shell);
}

EditHistory::Edit ResultChooser::editOfChoice(const BranchInfo& run, const ResultChoice& edited) {
    const ResultChoice before = choiceAt(edited.at, run.choices);
    const auto store = [this, id = run.id](const ResultChoice& choice) {
        m_sent = m_sentToStore = choice;
        m_shell.bench.client.post(SetChoice{id, choice});
    };
    return {[store, before] { store(before); }, [store, edited] { store(edited); }, run, true};
}

void ResultChooser::storeEdit(const BranchInfo& run, const ResultChoice& edited) {
    EditHistory::Edit edit = editOfChoice(run, edited);
    // A title is a question, so it takes its place in the outline like one that was typed as such.
    if (edited.title != choiceAt(edited.at, run.choices).title)
        edit = withOutline(std::move(edit), m_shell, stopFor(run, {edited.title, edited.at, true}, m_shell.progress()));
    edit.redo();
    if (edited != choiceAt(edited.at, run.choices)) m_shell.part<EditHistory>().note(std::move(edit));
}

bool ResultChooser::isAtFirstElection() const {
    const Progress& progress = m_shell.progress();
    const Trace& trace = m_shell.bench.feed.trace();
    const Verdict* newest = trace.lastVerdict(trace.size());
    const std::vector<ExperimentSpan> experiments = experimentsOf(trace, progress.start.step);
    const bool hasExperiment = !experiments.empty() && experiments.front().first < trace.size();
    return newest && newest->step > progress.start.step && !hasExperiment;
}

// At the start of a question, the dialog changes that question, wherever it is stored.
void ResultChooser::ask(bool isAboutResult) {
    const QuestionWalk& questions = m_shell.part<QuestionWalk>();
    const ClusterView& view = *m_shell.bench.feed.view();
    const RunPlace here{view.step, view.now};
    if (m_shell.progress().playing) m_shell.bench.client.ask(SeekToPlace{here});
    // A question about the first election is stored at the start, where it must not replace another unseen.
    const auto isAtStart = [this](const OwnQuestion& one) {
        return !one.text.empty() && one.start.step == m_shell.progress().start.step;
    };
    const auto first = std::ranges::find_if(questions.all(), isAtStart);
    const bool isElectionAsked = !result() && isAtFirstElection() && first != questions.all().end();
    const OwnQuestion* old = questions.isAtStart() ? questions.shown() : nullptr;
    if (!old && isAboutResult && isElectionAsked) old = &*first;
    const RunPlace start = old ? old->start : here;
    std::optional<RunPlace> titled, answered;
    if (old) titled = old->titled;
    if (result()) answered = result()->choice.at;
    const BookmarkTexts texts = textsAt(here.step, m_shell.progress().branch.bookmarks);
    std::string text = texts.asks() ? texts.question : std::string();
    if (old) text = old->text;
    const bool offersResult = !old && !isElectionAsked && (answered || isAtFirstElection());
    const LectureStop* stop = m_shell.part<LectureLead>().shownStop();
    const StopDetails details = stop && stop->question.text == text ? stop->details : StopDetails();
    auto* dialog = new QuestionDialog(QString::fromStdString(text), details, offersResult, &m_shell.window);
    if (isAboutResult && offersResult) dialog->chooseResult();
    if (questions.shown() && !old) dialog->offerToDismiss(m_shell.actions.action("lecture.dismiss"));
    connect(dialog, &QDialog::accepted, this, [this, dialog, start, titled, answered] {
        const std::optional<RunPlace> result = dialog->isAboutResult() ? answered : titled;
        const RunPlace place = result.value_or(dialog->isAboutResult() ? m_shell.progress().start : start);
        store(m_shell.progress().branch, {dialog->question(), place, result.has_value()}, dialog->details());
    });
    openOverWindow(*dialog, m_shell);
}

// A question under which nothing has happened is removed instead. One whose answer lies ahead only leaves the screen.
void ResultChooser::dismiss() {
    auto& questions = m_shell.part<QuestionWalk>();
    const ClusterView& view = *m_shell.bench.feed.view();
    const OwnQuestion& question = *questions.shown();
    const bool isAtStart = questions.isAtStart();
    if (!isAtStart && view.step >= question.end) return m_shell.actions.action("run.next").trigger();
    const auto liesAhead = [&view](const OwnQuestion::Result& one) { return one.verdict->step > view.step; };
    const bool isPrepared =
        m_shell.progress().isSealed || m_shell.progress().actsLater || std::ranges::any_of(question.results, liesAhead);
    const bool isEditing = !isAtStart && !m_shell.mode.layout().isPresenting();
    if ((isPrepared && !isEditing) || (isAtStart && question.titled)) return questions.hideQuestion();
    store(m_shell.progress().branch,
          isAtStart ? StoredQuestion{{}, question.start} : StoredQuestion{kNoQuestion, {view.step, view.now}});
}

void ResultChooser::reword(const BranchInfo& run, const LectureStop& stop) {
    auto* dialog = new QuestionDialog(QString::fromStdString(stop.question.text), stop.details, false, &m_shell.window);
    connect(dialog, &QDialog::accepted, this, [this, dialog, run, old = stop.question] {
        store(run, {dialog->question(), old.at, old.isTitle}, dialog->details());
    });
    openOverWindow(*dialog, m_shell);
}

void ResultChooser::store(const BranchInfo& run, const StoredQuestion& question, const StopDetails& details) {
    ResultChoice titled = choiceAt(question.at, run.choices);
    const std::string before = question.isTitle ? titled.title : textsAt(question.at.step, run.bookmarks).question;
    titled.title = question.text;
    EditHistory::Edit edit = question.isTitle ? editOfChoice(run, titled) : editOfBookmark(run, question);
    LectureStop stop = stopFor(run, question, m_shell.progress());
    const bool hasChanged = std::exchange(stop.details, details) != details || question.text != before;
    edit = withOutline(std::move(edit), m_shell, stop);
    edit.redo();
    if (hasChanged) m_shell.part<EditHistory>().note(std::move(edit));
}

EditHistory::Edit ResultChooser::editOfBookmark(const BranchInfo& run, const StoredQuestion& question) {
    // The bookmark may have gained a note by the time that the edit is undone.
    const auto put = [this, place = question.at](const std::vector<int>& ids, const std::string& text) {
        for (int shown = m_shell.progress().branch.id; const int id : ids) {
            const BranchInfo* now = findBy(m_shell.progress().branches, id, &BranchInfo::id);
            if (!now) continue;
            const BookmarkTexts texts{textsAt(place.step, now->bookmarks).note, text};
            if (std::exchange(shown, id) != id) m_shell.documents.show(BranchInfo(*now));
            m_shell.part<QuestionWalk>().showNewQuestion();
            if (texts.isEmpty()) m_shell.bench.client.post(DropBookmark{place.step});
            else m_shell.bench.client.post(SetBookmark{bookmarkWith(place, texts)});
        }
    };
    const std::string before = textsAt(question.at.step, run.bookmarks).question;
    // A removal reaches all copies of a question, but a new question reaches only the branches that inherit it.
    std::vector<int> holders{run.id};
    for (const BranchInfo* at = &run; question.text.empty() && !before.empty();) {
        at = findBy(m_shell.progress().branches, at->parent, &BranchInfo::id);
        if (!at || textsAt(question.at.step, at->bookmarks).question != before) break;
        holders.insert(holders.begin(), at->id);
    }
    return {[put, holders, before] { put(holders, before); },
            [put, id = run.id, text = question.text] { put({id}, text); }, run, true};
}

// A result keeps the view in which it first appeared, or to which the lecturer has switched there. Opening a document
// or passing an earlier result changes nothing.
void ResultChooser::rememberView() {
    if (m_shell.bench.feed.waits() || m_shell.part<TwinStages>().stage().partitionMode()) return;
    const Progress& progress = m_shell.progress();
    const WindowState& state = m_shell.mode.state();
    const std::string view = state.chosenView.empty() ? state.heldView : state.chosenView;
    const bool hasSwitched = std::exchange(m_lastView, view) != view;
    if (std::exchange(m_isOpening, false)) {
        const auto& verdicts = m_shell.bench.feed.trace().verdicts();
        m_newestSeen = verdicts.end() > 0 ? verdicts[verdicts.end() - 1]->step : 0;
        m_branch = progress.branch.id;
        return;
    }
    if (progress.branch.id != std::exchange(m_branch, progress.branch.id) && !progress.branch.deeds.empty())
        m_newestSeen = std::min(m_newestSeen, progress.branch.deeds.back().step);
    if (!result() || progress.branch.deeds.empty()) return;
    ResultChoice next = choice();
    const bool isNew = next.at.step > m_newestSeen;
    m_newestSeen = std::max(m_newestSeen, next.at.step);
    const bool isUsualView = stored().view.empty() && viewNamed(view).value_or(progress.view) == progress.view;
    if ((!isNew && !hasSwitched) || isUsualView || next.view == view) return;
    next.view = view;
    // A lecturer returns to Auto for the next experiment, so the result does not lose its view by that.
    send(next, view.empty() || next.answer != stored().answer);
}

}  // namespace zab

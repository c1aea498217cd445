// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/authoring/lesson_recorder_draft.h"

#include "engine/core/base/find.h"
#include "engine/runs/document/bookmark_texts.h"
#include "engine/runs/document/result_choices.h"
#include "engine/runs/document/sandbox.h"
#include "engine/runs/playback/own_questions.h"
#include "ui/bridge/lab_client.h"
#include "ui/bridge/trace_feed.h"
#include "ui/features/course/lecture_course.h"
#include "ui/features/files/whole_file.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/shell/documents.h"
#include "ui/widgets/shell/draft_file.h"
#include "ui/widgets/shell/window_mode.h"
#include "ui/words/narration/step_caption.h"
#include "ui/words/text/engine_text.h"
#include "ui/words/text/experiment_words.h"
#include "ui/words/text/verdict_words.h"

#include <QDir>
#include <QPointer>
#include <QScopeGuard>

#include <algorithm>

namespace zab {
namespace {

/// A branch shares the script of its parent run.
bool isOfOneScript(const BranchInfo& a, const BranchInfo& b) {
    if (!a.script || !b.script || a.script == b.script) return a.script && b.script;
    return a.script->file == b.script->file && a.script->scenario == b.script->scenario &&
           std::ranges::equal(a.script->statements, b.script->statements, {}, &Statement::source, &Statement::source);
}

std::vector<recording::Entry> entriesOfItems(const std::vector<LessonDraft::Item>& items) {
    std::vector<recording::Entry> entries;
    entries.reserve(items.size());
    for (const LessonDraft::Item& item : items) entries.push_back(item.entry);
    return entries;
}

/// Translates the text of a built-in lesson, so that the draft starts with the wording that the user has seen.
recording::Entry inReadersLanguage(recording::Entry entry) {
    const auto translate = [](std::string& text) {
        if (!text.empty() && text.find('\0') == std::string::npos) text = lessonText(text).toStdString();
    };
    for (std::string* text : {&entry.text, &entry.hint, &entry.note}) translate(*text);
    for (recording::Choice& choice : entry.choices) translate(choice.text), translate(choice.belief);
    return entry;
}

/// Updates unedited options from the run, because moving the answer may change the outcome, such as who leads. Each
/// option keeps its misconception.
void refillOptions(LessonDraft::Item& item) {
    const auto now = std::ranges::find(item.verdict.outcomes, item.about.key, &recording::QuestionTopic::key);
    const auto isSame = [](const recording::Choice& a, const recording::Choice& b) {
        return a.text == b.text && a.holds == b.holds;
    };
    if (now == item.verdict.outcomes.end() || !std::ranges::equal(item.entry.choices, item.about.choices, isSame))
        return;
    std::vector<recording::Choice> choices = now->choices;
    for (const recording::Choice& old : item.entry.choices) {
        const auto same = std::ranges::find(choices, old.holds, &recording::Choice::holds);
        if (same != choices.end()) same->belief = old.belief;
        else if (!old.belief.empty()) return;
    }
    if (item.entry.text == item.about.question) item.entry.text = now->question;
    item.entry.choices = std::move(choices);
    item.about = *now;
}

void fillOptions(LessonDraft::Item& item, recording::QuestionTopic outcome) {
    if (!outcome.key.empty() && (item.entry.text.empty() || item.entry.text == item.about.question))
        item.entry.text = outcome.question;
    item.entry.choices = outcome.choices;
    item.about = std::move(outcome);
    item.awaitsOptions = false;
}

/// They have the numbers that the slider shows.
std::vector<LessonDraft::Excerpt> excerptsOfRun(const Trace& trace, const Progress& progress) {
    if (progress.branch.tells) return {};
    const auto stepOfAction = [&trace](EventId action) {
        const std::size_t index = trace.actionsBefore(action);
        return index < trace.actions().end() ? trace.actions()[index].step : INT64_MAX;
    };
    std::vector<LessonDraft::Excerpt> found;
    std::size_t whole = 0;
    for (ResultSpan span : resultsOf(trace, progress.start.step, progress.branch)) {
        const std::int64_t first = stepOfAction(span.events.first), end = stepOfAction(span.events.end);
        const QString title = resultTitle(resultNumber(span, progress), span.main(), trace);
        const int letter = std::exchange(span.letter, 0);
        if (letter <= 1) {
            whole = found.size();
            found.push_back(
                {letter == 0 ? title : LessonDraft::tr("All of experiment %1").arg(resultNumber(span, progress)),
                 first});
        }
        found.at(whole).end = end;
        if (letter > 0 && first < end && !span.main().isLater) found.push_back({title, first, end, true});
    }
    return found;
}

/// A lesson's question ends with its answer, so one without a result is left out.
std::vector<std::pair<RunPlace, recording::Entry>> entriesOfOwnQuestions(const Trace& trace, const Progress& progress) {
    const BranchInfo& run = progress.branch;
    std::vector<std::pair<RunPlace, recording::Entry>> entries;
    if (!hasOwnQuestions(run)) return entries;
    for (const OwnQuestion& question : ownQuestionsOf(resultsOf(trace, progress.start.step, run), trace, run)) {
        const StopDetails details = question.detailsIn(progress.outline, run.id);
        if (question.text.empty() || !question.lastAnswer()) continue;
        recording::Entry asked{Say::Kind::Question, {}, question.text};
        for (const std::string& option : details.options)
            asked.choices.push_back({option, asked.choices.size() == details.right ? "otherwise" : "never"});
        entries.emplace_back(question.start, std::move(asked));
        entries.push_back({placeOf(*question.lastAnswer()),
                           {Say::Kind::Reveal, {}, answerWordsOf(question, run, progress.myIds).toStdString()}});
    }
    return entries;
}

}  // namespace

LessonDraft::LessonDraft(const Workbench& bench, Documents& documents, WindowMode& mode, QObject* parent)
    : QObject(parent), m_bench(bench), m_documents(documents), m_mode(mode) {
    constexpr int kTypingPauseMs = 120;
    m_pause.setSingleShot(true);
    m_pause.setInterval(kTypingPauseMs);
    connect(&m_pause, &QTimer::timeout, this, &LessonDraft::review);
    connect(&bench.feed, &TraceFeed::batchArrived, this, &LessonDraft::onBatch);
    connect(&bench.appearance, &Appearance::languageChanged, this, [this] {
        if (!m_recordedRun) return;
        if (m_bench.feed.progress().branch == m_home)
            m_excerpts = excerptsOfRun(m_bench.feed.trace(), m_bench.feed.progress());
        cutRun();
        review();
    });
}

void LessonDraft::inBackground(Job& job, Job::Work work) {
    job.start([this, work = std::move(work)](Job::Control& control) -> Job::Then {
        if (control.shouldStop) return [] {};
        try {
            return work(control);
        } catch (const std::exception& e) {
            return [this, what = std::string(e.what())] { takeRecordedRun(Phrase(what)); };
        }
    });
}

// --- following the run
// ------------------------------------------------------------------------------------------------

void LessonDraft::setFollowing(bool on) {
    m_follows = on;
    if (on) onBatch();
}

void LessonDraft::startAnew() {
    m_reading.cancel(), m_reviewing.cancel();
    m_items.clear(), m_undone.clear(), m_title.clear(), m_document.clear(), m_savedText.clear(), m_recordedRun.reset();
    m_home = {};
    m_excerpts.clear();
    m_chosen.reset();
    m_edits = m_savedEdits = 0;
    m_reviews = false;
    onBatch();
    emit changed();
}

LessonDraft::Shown LessonDraft::shown() const {
    const BranchInfo& branch = m_bench.feed.progress().branch;
    if (m_home.script && branch.script && branch.script->file == kDraftOnTrial && m_home.script->file != kDraftOnTrial)
        return Shown::Trial;
    // Start over keeps the script, but begins a tree of its own without the user's actions.
    const std::vector<BranchInfo>& all = m_bench.feed.progress().branches;
    const BranchInfo *own = findBy(all, m_home.id, &BranchInfo::id), *listed = findBy(all, branch.id, &BranchInfo::id);
    const bool isOfItsTree = !own || (listed && ensembleOf(*own, all).id == ensembleOf(*listed, all).id);
    return m_edits == 0 || (isOfOneScript(branch, m_home) && isOfItsTree) ? Shown::ItsRun : Shown::AnotherRun;
}

recording::Moment LessonDraft::present() const {
    const TraceFeed& feed = m_bench.feed;
    const std::shared_ptr<const Script>& script = feed.progress().branch.script;
    return script ? recording::momentOf(script->scenario, feed.trace(), feed.view()->step, feed.view()->now)
                  : recording::Moment();
}

std::string LessonDraft::suggestedText() const {
    const TraceFeed& feed = m_bench.feed;
    if (feed.trace().size() == 0) return {};
    const EventId decided = feed.view()->subject.verdict;
    if (const Verdict* verdict = decided == kNoEvent ? nullptr : feed.trace().verdictAt(decided);
        verdict && feed.progress().result.empty())
        return verdictText(*verdict, feed.myIds()).toStdString();
    return headlineOf({}, feed.trace(), *feed.view(), feed.progress()).toStdString();
}

void LessonDraft::placeHere(recording::Entry& entry) const {
    entry.at = present();
    entry.view = viewNamed(m_mode.layout().view);
    entry.releasesView = m_mode.state().chosenView.empty() && !m_bench.feed.progress().choosesView;
}

bool LessonDraft::isBehindTheRun() const {
    BranchInfo branch = m_bench.feed.progress().branch;
    // During Play, the growing end is ignored, or the run would be read again in every frame.
    if (m_bench.feed.progress().playing) branch.end = m_home.end;
    return m_follows && branch.script && branch != m_home && shown() == Shown::ItsRun;
}

bool LessonDraft::isSettled() const {
    return m_recordedRun && !m_fetches && !m_reading.isRunning() && !m_reviews && !isBehindTheRun();
}

void LessonDraft::onBatch() {
    if (m_bench.feed.waits()) return;
    if (const auto wanted = std::exchange(m_goingTo, std::nullopt); wanted && m_bench.feed.view()->now < wanted->time)
        m_bench.client.ask(SeekToTime{wanted->time});
    if (m_fetches || !isBehindTheRun()) return finishWishes();
    m_home = m_bench.feed.progress().branch;
    m_excerpts = excerptsOfRun(m_bench.feed.trace(), m_bench.feed.progress());
    m_ownEntries = entriesOfOwnQuestions(m_bench.feed.trace(), m_bench.feed.progress());
    m_fetches = true;
    m_bench.client.post(FetchScript{[self = QPointer(this)](const std::string& script) {
        if (self) self->takeScript(script);
    }});
}

void LessonDraft::takeScript(const std::string& script) {
    if (!std::exchange(m_fetches, false) || script == m_document) return;
    m_document = script;
    Slices<std::variant<recording::RecordedRun, Phrase>> next;
    inBackground(m_reading, [this, document = m_document, next](Job::Control&) mutable -> Job::Then {
        if (!next) next = recording::recordedRunInSlices(document);
        if (auto read = next()) return [this, run = std::move(*read)] { takeRecordedRun(run); };
        return {};
    });
}

void LessonDraft::takeRecordedRun(std::variant<recording::RecordedRun, Phrase> read) {
    if (const auto* why = std::get_if<Phrase>(&read)) {
        m_reviewing.cancel();
        m_reviews = m_wantsTrial = false;  // The draft keeps the run that was read last, so it can still be saved.
        emit changed();
        emit failed(placedSentence(*why));
        if (!m_saveTo.isEmpty() && !m_text.empty()) write(m_saveTo);
        m_saveTo.clear();
        return;
    }
    m_wholeRun = std::make_shared<const recording::RecordedRun>(std::move(std::get<recording::RecordedRun>(read)));
    cutRun();
    if (m_edits == 0) {
        // The caption of a custom ensemble only marks its start.
        const bool isOwn = m_recordedRun->title == kCustomEnsembleTitle ||
                           (m_home.script && m_home.script->title == kCustomEnsembleTitle);
        m_title = isOwn ? std::string() : lessonText(m_recordedRun->title).toStdString();
        m_items.clear();
        for (std::size_t i = 0; !isOwn && i < m_recordedRun->texts.size(); ++i)
            m_items.push_back({++m_lastId, inReadersLanguage(m_recordedRun->texts[i])});
        for (auto [place, entry] : m_ownEntries) {
            entry.at = m_wholeRun->momentAt(place.step, place.time);
            const auto row = static_cast<std::ptrdiff_t>(recording::placeFor(entriesOfItems(m_items), entry));
            m_items.insert(m_items.begin() + row, {++m_lastId, std::move(entry)});
        }
    }
    review();
    emit changed();
}

// An experiment keeps its first action while it grows.
int LessonDraft::chosenExcerpt() const {
    int index = -1;
    for (int i = 0; m_chosen && i < std::ssize(m_excerpts); ++i) {
        const Excerpt& excerpt = m_excerpts[static_cast<std::size_t>(i)];
        if (excerpt.first == m_chosen->first && (index < 0 || m_chosen->isOneResult)) index = i;
    }
    return index;
}

void LessonDraft::cutRun() {
    m_recordedRun = m_wholeRun;
    if (chosenExcerpt() < 0) return;
    const Excerpt& excerpt = m_excerpts[static_cast<std::size_t>(chosenExcerpt())];
    m_recordedRun = std::make_shared<const recording::RecordedRun>(
        recording::excerptOf(*m_wholeRun, excerpt.first, excerpt.end, tr("The experiment starts here.").toStdString()));
}

void LessonDraft::chooseExcerpt(int index) {
    if (!m_recordedRun || index >= std::ssize(m_excerpts)) return;
    m_chosen.reset();
    if (index >= 0) m_chosen = m_excerpts[static_cast<std::size_t>(index)];
    cutRun();
    edited();
    const std::optional<recording::Entry>& opening = m_recordedRun->opening;
    if (opening && !m_recordedRun->passes(present())) goTo(opening->at);
}

void LessonDraft::review() {
    m_pause.stop();
    m_reviews = m_recordedRun != nullptr;
    if (!m_recordedRun) return;
    const auto next = recording::lessonOf(*m_recordedRun, m_title, entriesOfItems(m_items), inPresentLanguage);
    inBackground(m_reviewing, [this, keptAlive = m_recordedRun, next](Job::Control&) -> Job::Then {
        if (auto written = next()) return [this, lesson = std::move(*written)] { takeLesson(lesson); };
        return {};
    });
}

void LessonDraft::takeLesson(recording::Lesson lesson) {
    const std::vector<recording::Entry> reviewed = entriesOfItems(m_items);
    for (std::size_t i = 0; i < m_items.size(); ++i) {
        Item& item = m_items[i];
        item.verdict = std::move(lesson.verdicts[i]);
        if (item.awaitsOptions && !item.verdict.outcomes.empty()) {
            const bool isReworded = !item.entry.text.empty() && item.entry.text != item.about.question;
            fillOptions(item, item.verdict.outcomes.front());
            const auto next = std::find_if(reviewed.begin() + static_cast<std::ptrdiff_t>(i) + 1, reviewed.end(),
                                           [](const recording::Entry& e) { return e.kind != Say::Kind::Sentence; });
            // The actions that a question asks about may be recorded later, so its options can still change.
            item.awaitsOptions = !isReworded && next == reviewed.end();
        }
        refillOptions(item);
        // The stored right answer refers to the old options.
        if (item.entry.choices != reviewed[i].choices) item.verdict.right.reset();
    }
    m_text = std::move(lesson.text);
    m_reviews = false;
    if (entriesOfItems(m_items) != reviewed) review();
    emit changed();
    finishWishes();
}

// --- editing
// ----------------------------------------------------------------------------------------------------------

const LessonDraft::Item* LessonDraft::find(int id) const { return findBy(m_items, id, &Item::id); }

void LessonDraft::edited() {
    ++m_edits, m_reviewing.cancel();
    m_reviews = true;
    m_pause.start();
    emit changed();
}

void LessonDraft::insert(Item item) {
    const auto place = static_cast<std::ptrdiff_t>(recording::placeFor(entriesOfItems(m_items), item.entry));
    m_items.insert(m_items.begin() + place, std::move(item));
    edited();
    review();
}

void LessonDraft::setTitle(std::string title) {
    m_title = std::move(title);
    edited();
}

int LessonDraft::add(Say::Kind kind, std::string text) {
    recording::Entry entry{kind, {}, std::move(text)};
    placeHere(entry);
    insert({++m_lastId, std::move(entry), {}, {}, kind == Say::Kind::Question});
    return m_lastId;
}

void LessonDraft::change(int id, recording::Entry entry) {
    Item* item = itemOf(id);
    if (!item) return;
    entry.kind = item->entry.kind, entry.at = item->entry.at;
    if (entry == item->entry) return;
    if (!entry.choices.empty() || !item->entry.choices.empty()) item->awaitsOptions = false;
    if (entry.choices.size() != item->entry.choices.size()) item->verdict.right.reset();
    if (entry.choices.size() < item->entry.choices.size()) m_undone.push_back(*item);
    item->entry = std::move(entry);
    edited();
}

void LessonDraft::askAbout(int id, const std::string& key) {
    Item* item = itemOf(id);
    if (!item) return;
    if (item->entry.choices != item->about.choices) m_undone.push_back(*item);
    const auto outcome = std::ranges::find(item->verdict.outcomes, key, &recording::QuestionTopic::key);
    fillOptions(*item, outcome == item->verdict.outcomes.end() ? recording::QuestionTopic() : *outcome);
    item->verdict.right.reset();
    edited();
}

void LessonDraft::moveHere(int id) {
    if (!find(id)) return;
    Item item = *find(id);
    std::erase_if(m_items, [id](const Item& other) { return other.id == id; });
    placeHere(item.entry);
    insert(std::move(item));
}

void LessonDraft::remove(int id) {
    if (!find(id)) return;
    m_undone.push_back(*find(id));
    std::erase_if(m_items, [id](const Item& item) { return item.id == id; });
    edited();
}

int LessonDraft::undo() {
    if (m_undone.empty()) return 0;
    Item old = std::move(m_undone.back());
    m_undone.pop_back();
    const int id = old.id;
    if (Item* item = itemOf(id)) {
        if (item->entry.text == item->about.question) item->entry.text = old.entry.text;
        item->entry.choices = std::move(old.entry.choices);
        item->about = std::move(old.about);
        item->verdict.right.reset();
        edited();
    } else {
        insert(std::move(old));
    }
    return id;
}

// --- the stage and the file
// -------------------------------------------------------------------------------------------

void LessonDraft::comeBack() {
    if (shown() == Shown::ItsRun) return;
    const auto restoreView = qScopeGuard([this, wasTrial = shown() == Shown::Trial] {
        if (wasTrial) m_mode.set(&WindowState::chosenView, m_viewBeforeTrial);
    });
    for (const BranchInfo& branch : m_bench.feed.progress().branches)
        if (branch.id == m_home.id && isOfOneScript(branch, m_home))
            return m_documents.show(branch, shown() == Shown::Trial);
    auto parsed = parseScript(m_document, m_home.script->file);  // The branch is gone, so it is rebuilt.
    if (auto* script = std::get_if<Script>(&parsed)) {
        m_home.script = std::make_shared<const Script>(*script);
        m_home.id = BranchInfo::kNone;
        m_documents.openBeside(std::move(*script), shown() == Shown::Trial);
        m_bench.client.playScript();
    }
}

void LessonDraft::goTo(const recording::Moment& moment) {
    if (!m_recordedRun || !m_recordedRun->passes(moment)) return;
    comeBack();
    m_bench.client.seek(m_recordedRun->stepOf(moment));
    // The clock also moves to the target, but stops just before any action taken at that time.
    m_goingTo = moment;
    if (std::ranges::any_of(m_recordedRun->deeds, [&](const auto& deed) {
            return deed.at.steps == moment.steps && deed.at.time <= moment.time;
        }))
        m_goingTo->time = moment.time - usec(1);
}

void LessonDraft::tryOut() {
    m_wantsTrial = true;
    finishWishes();
}

void LessonDraft::save(const QString& path) {
    m_saveTo = path;
    finishWishes();
}

void LessonDraft::finishWishes() {
    if ((m_saveTo.isEmpty() && !m_wantsTrial) || !isSettled()) return;
    if (!m_saveTo.isEmpty()) write(std::exchange(m_saveTo, QString()));
    if (!std::exchange(m_wantsTrial, false)) return;
    if (shown() != Shown::Trial) m_viewBeforeTrial = m_mode.state().chosenView;
    m_mode.set(&WindowState::chosenView, {});  // The author's own choice would outrank the lesson's views.
    m_documents.openBeside(std::get<Script>(parseScript(m_text, kDraftOnTrial)), shown() == Shown::Trial);
    if (!m_items.empty() || m_recordedRun->opening) m_bench.client.nextBeat();
}

void LessonDraft::write(const QString& path) {
    if (const QString why = writeWholeFile(path, QByteArray::fromStdString(m_text)); !why.isEmpty()) {
        emit failed(tr("Cannot write to %1: %2").arg(QDir::toNativeSeparators(path), why));
        return;
    }
    m_savedEdits = m_edits;
    m_savedText = m_text;
    emit changed();
    emit saved(path);
}

}  // namespace zab

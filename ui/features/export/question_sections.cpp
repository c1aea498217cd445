// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/export/question_sections.h"

#include "engine/runs/document/bookmark_texts.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/experiment_words.h"

#include <algorithm>

namespace zab {
namespace {

std::int64_t stepOfPanel(const Panel& panel) {
    return panel.result.verdict ? panel.result.verdict->step : panel.still.view->step;
}

bool showsResult(const Panel& panel) { return panel.result.verdict || panel.number > 0; }

/// Returns the panels of each question, in the order of the run. A picture at a question's start is one of them.
std::vector<std::vector<const Panel*>> panelsByQuestion(const Chapter& chapter) {
    const std::vector<OwnQuestion>& questions = chapter.questions;
    std::vector<std::vector<const Panel*>> found(questions.size());
    const auto add = [&](const Panel& panel) {
        const std::int64_t step = stepOfPanel(panel) + (showsResult(panel) ? 0 : 1);
        const auto owner = std::ranges::lower_bound(questions, step, {}, &OwnQuestion::end);
        found.at(static_cast<std::size_t>(owner - questions.begin())).push_back(&panel);
    };
    for (const Stop& stop : chapter.stops) {
        if (precedesQuestions(stop, chapter)) continue;
        std::ranges::for_each(stop.before, add);
        add(stop);
        std::ranges::for_each(stop.after, add);
    }
    return found;
}

std::vector<const Panel*> answersAmong(const std::vector<const Panel*>& panels, const OwnQuestion& question) {
    std::vector<const Panel*> answers;
    const Panel* last = nullptr;
    for (const Panel* panel : panels) {
        if (panel->result.verdict && question.isAnsweredBy(*panel->result.verdict)) answers.push_back(panel);
        if (showsResult(*panel) && question.owns(stepOfPanel(*panel))) last = panel;
    }
    if (answers.empty() && last) return {last};
    if (!answers.empty() || panels.empty()) return answers;
    // Without an experiment, such as in a first election, the last picture answers the question.
    const Trace& trace = panels.back()->still.trace;
    const std::size_t actions =
        question.results.empty() ? 0 : trace.actionsBefore(question.results.back().verdict->event + 1);
    const bool isOfExperiment = actions > 0 && trace.actions()[actions - 1].experiment != kNoEvent;
    const bool hasMovedOn = stepOfPanel(*panels.back()) > question.start.step;
    if (!isOfExperiment && hasMovedOn && !question.text.empty()) answers.push_back(panels.back());
    return answers;
}

/// The question is the heading, so the title of its result names the actions.
QString titleBelowQuestion(const Panel& panel) {
    KeptResult result = panel.result;
    result.choice.title.clear();
    return resultLabel(result, panel.still.trace);
}

QStringList smallLinesOf(const Panel& panel) {
    QStringList lines;
    if (panel.number > 0)
        lines << filled(ExportText::tr("%1. %2"), {titleBelowQuestion(panel), sentenceOf(panel.still)});
    else if (showsResult(panel)) lines = linesOf({panel});
    return lines << privateNoteOf(panel);
}

/// The picture shows the answer, so the reader needs the example's numbers in words.
QString startingStateLine(const ClusterView& start) {
    QStringList servers;
    for (const ServerView& server : start.servers) {
        const QString name = actorText(server.id, start.myIds);
        const QString zxid =
            server.diskLast.counter() > 0 ? QString::fromStdString(toString(server.diskLast)) : ExportText::tr("empty");
        QString form = ExportText::tr("%1 %2");
        if (server.life == ServerLife::Down) form = ExportText::tr("%1 %2 (off)");
        else if (server.id == start.leader) form = ExportText::tr("%1 %2 (leader)");
        else if (server.observer) form = ExportText::tr("%1 %2 (observer)");
        servers << form.arg(name, zxid);
    }
    return ExportText::tr("Last zxids at the start: %1.").arg(listText(servers));
}

/// A what-if has inherited its question, but does not answer it. A repetition does, because it is told in the place of
/// the prepared run.
void placeInOutline(QuestionSection& section, const OwnQuestion& question, const Chapter& chapter) {
    const Progress& progress = chapter.stops.front().still.progress;
    const LectureOutline& outline = progress.outline;
    const int run = progress.branch.id, ensemble = ensembleOf(progress.branch, progress.branches).id;
    const auto isCopied = [&](const LectureStop& one) {
        return one.ensemble == ensemble && one.question.text == question.text;
    };
    auto stop = std::ranges::find_if(outline, [&](const LectureStop& one) { return question.isAskedBy(one, run); });
    if (stop == outline.end()) stop = std::ranges::find_if(outline, isCopied);
    if (stop == outline.end()) return;
    if (stop->run != run && !chapter.original) return section.question.clear();
    section.stop = static_cast<std::size_t>(stop - outline.begin());
    section.details = stop->run == run ? question.detailsIn(outline, run) : stop->details;
}

}  // namespace

bool precedesQuestions(const Stop& stop, const Chapter& chapter) {
    const std::int64_t start = chapter.questions.front().start.step;
    if (stop.number == 0) return stop.still.view->step < start;
    const bool onlyPrepares = stop.result.verdict && stop.result.verdict->isRoutine && !stop.result.hasOwnWork();
    return stepOfPanel(stop) <= start && !onlyPrepares;
}

QString privateNoteOf(const Panel& panel) {
    if (!panel.result.note.empty() && panel.result.choice.title.empty()) return {};
    const BookmarkTexts texts = textsAt(panel.still.view->step, panel.still.progress.branch.bookmarks);
    return QString::fromStdString(texts.note.value_or(std::string()));
}

std::vector<QuestionSection> questionSectionsOf(const Chapter& chapter) {
    if (chapter.questions.empty()) return {};
    std::vector<QuestionSection> sections;
    const std::vector<std::vector<const Panel*>> owned = panelsByQuestion(chapter);
    QStringList lines;
    for (std::size_t i = 0; i < owned.size(); ++i) {
        const OwnQuestion& question = chapter.questions[i];
        // What lies between a dismissed question and the next one prepares that one, and answers nothing.
        const auto isEdited = [](const Panel* panel) { return panel->result.hasOwnWork(); };
        if (question.text.empty() && i + 1 < owned.size() && std::ranges::none_of(owned[i], isEdited)) {
            for (const Panel* panel : owned[i]) lines << smallLinesOf(*panel);
            continue;
        }
        const std::vector<const Panel*> answers = answersAmong(owned[i], question);
        const bool isInChapter =
            chapter.range.from.step <= question.start.step && question.start.step <= chapter.range.to.step;
        if (answers.empty() && (!question.results.empty() || !isInChapter || question.text.empty())) continue;
        QuestionSection section{QString::fromStdString(question.text)};
        placeInOutline(section, question, chapter);
        if (sections.empty() && chapter.startingState) lines << startingStateLine(*chapter.startingState);
        for (const Panel* panel : owned[i]) {
            if (std::ranges::count(answers, panel) == 0) {
                lines << smallLinesOf(*panel);
                continue;
            }
            if (showsResult(*panel)) lines << titleBelowQuestion(*panel);
            Panel untitled = *panel;
            untitled.result.choice.title.clear();
            section.answers.push_back({panel, std::exchange(lines, {privateNoteOf(*panel)}), untitled.otherTopics()});
        }
        section.after = std::exchange(lines, {});
        sections.push_back(std::move(section));
    }
    return sections;
}

QString handoutTitleOf(const Lecture& lecture) {
    std::size_t questions = 0;
    for (const Chapter& chapter : lecture.chapters)
        for (const QuestionSection& section : questionSectionsOf(chapter))
            questions += section.question.isEmpty() ? 0 : 1;
    const Chapter& first = lecture.chapters.front();
    if (questions == 0 || first.questions.empty() || !first.branch().name.empty()) return lecture.title();
    return questions == 1 ? ExportText::tr("A question about ZooKeeper")
                          : ExportText::tr("%1 questions about ZooKeeper").arg(questions);
}

// A question needs no heading for its ensemble. A what-if does, because it has no question.
QString handoutHeadingOf(const Chapter& chapter, const Lecture& lecture) {
    const BranchInfo& branch = chapter.branch();
    const auto isParent = [&branch](const Chapter& other) { return other.branch().id == branch.parent; };
    const bool isPlain = branch.name.empty() && std::ranges::none_of(lecture.chapters, isParent);
    return isPlain && !chapter.questions.empty() ? QString() : lecture.headingOf(chapter);
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/export/handout_pages.h"

#include "engine/runs/document/bookmark_texts.h"
#include "engine/simulator/verdicts/clauses.h"
#include "ui/features/course/lecture_course.h"
#include "ui/features/export/page_writer.h"
#include "ui/features/export/question_sections.h"
#include "ui/words/text/engine_text.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/experiment_words.h"

namespace zab {

namespace {

/// A part is a built-in stop, or some sections of a chapter that follow each other.
struct HandoutPart {
    const Chapter* chapter = nullptr;
    std::vector<QuestionSection> sections = {};
    bool beginsChapter = true;
    LectureStop builtIn = {};
};

/// The stops are in the order of the outline. Other chapters follow, unless they were made before a lecture
/// of nothing but questions.
std::vector<HandoutPart> partsOf(const Lecture& lecture) {
    std::multimap<std::size_t, HandoutPart> stops;
    std::vector<HandoutPart> parts, later;
    for (std::size_t index = 0; const LectureStop& stop : lecture.outline) {
        if (!stop.builtIn.empty()) stops.emplace(index, HandoutPart{.builtIn = stop});
        ++index;
    }
    for (const Chapter& chapter : lecture.chapters) {
        // A lesson that the class has seen takes the place of its summary.
        const auto isItsSummary = [&chapter](const auto& stop) {
            const std::optional<CourseStop> known = builtInStop(QString::fromStdString(stop.second.builtIn.builtIn));
            const auto* lesson = known ? std::get_if<const CourseLesson*>(&*known) : nullptr;
            return lesson && (*lesson)->title == chapter.branch().script->title;
        };
        const bool isLesson = chapter.branch().wasLesson || chapter.branch().id == BranchInfo::kLesson;
        if (const auto own = isLesson ? std::ranges::find_if(stops, isItsSummary) : stops.end(); own != stops.end()) {
            own->second = {&chapter};
            continue;
        }
        std::vector<QuestionSection> sections = questionSectionsOf(chapter);
        const auto first = std::ranges::find_if(sections, [](const auto& one) { return one.stop.has_value(); });
        if (first == sections.end()) {
            (stops.empty() ? parts : later).push_back({&chapter, std::move(sections)});
            continue;
        }
        HandoutPart* part = &stops.emplace(first->stop.value_or(0), HandoutPart{&chapter})->second;
        for (QuestionSection& section : sections) {
            if (section.stop && &section != &*first)
                part = &stops.emplace(*section.stop, HandoutPart{&chapter, {}, false})->second;
            part->sections.push_back(std::move(section));
        }
    }
    for (auto& [index, part] : stops) parts.push_back(std::move(part));
    std::ranges::move(later, std::back_inserter(parts));
    return parts;
}

class HandoutWriter : PageWriter {
public:
    using PageWriter::PageWriter;

    std::vector<Picture> write(const Lecture& lecture, const Pulse& pulse) {
        const QString title = handoutTitleOf(lecture);
        addText(title, FontRole::Strong, Ink::Text, kTitlePixels);
        const std::vector<HandoutPart> parts = partsOf(lecture);
        for (std::size_t i = 0; i < parts.size() && pulse(static_cast<double>(i) / static_cast<double>(parts.size()));
             ++i) {
            const HandoutPart& part = parts[i];
            if (!part.chapter) addBuiltIn(part.builtIn);
            else addChapter(part, handoutHeadingOf(*part.chapter, lecture));
        }
        addLines(lecture.closingWords());
        return takePages(title);
    }

private:
    void addLines(const QStringList& lines, int pixels = kSmallPixels) {
        for (const QString& line : lines) {
            addText(line, FontRole::Body, Ink::TextSoft, pixels);
            endBlock();
        }
    }

    void addBuiltIn(const LectureStop& stop) {
        addText(titleOf(stop), FontRole::Strong, Ink::Accent, kHeadingPixels);
        const std::optional<CourseStop> known = builtInStop(QString::fromStdString(stop.builtIn));
        if (const auto* lesson = known ? std::get_if<const CourseLesson*>(&*known) : nullptr; lesson && (*lesson)->idea)
            addText(courseText((*lesson)->idea), FontRole::Body, Ink::Text, kBodyPixels);
        if (const auto* entry = known ? std::get_if<const GuideEntry*>(&*known) : nullptr)
            if (const std::optional<ClaimGrade>& grade = (*entry)->grade)
                addText(verdictOnClaim(**entry, *grade), FontRole::Body, Ink::Text, kBodyPixels);
        endBlock();
        addGap(kGap);
    }

    void addChapter(const HandoutPart& part, const QString& heading) {
        const Chapter& chapter = *part.chapter;
        const std::vector<QuestionSection>& sections = part.sections;
        const bool hasResults = experimentsAmong(chapter.stops) > 0 || !sections.empty();
        bool isFirst = part.beginsChapter;
        const auto addHeading = [&] {
            if (!std::exchange(isFirst, false)) return;
            addText(heading, FontRole::Strong, Ink::Text, kHeadingPixels);
            addText(QString::fromStdString(chapter.branch().note), FontRole::Body, Ink::TextSoft, kSmallPixels);
        };
        for (const Stop& stop : chapter.stops) {
            if (!part.beginsChapter) break;
            if (!sections.empty() && !precedesQuestions(stop, chapter)) continue;
            const bool isOnlyEnd =
                !hasResults && !chapter.branch().tells && &stop == &chapter.stops.back() && !hasPages();
            if (stop.number == 0 && !isAtText(stop.still) && !hasBookmark(stop.still) && !isOnlyEnd) continue;
            if (stop.number == 0 && !sections.empty() && !hasBookmark(stop.still)) continue;
            addHeading();
            addStop(stop);
        }
        for (const QuestionSection& section : sections) {
            addHeading();
            addSection(section);
        }
    }

    void addSection(const QuestionSection& section) {
        if (!section.question.isEmpty())
            addText(filled(ExportText::tr("Question %1: %2"), {QString::number(++m_questions), section.question}),
                    FontRole::Strong, Ink::Accent, kHeadingPixels);
        addOptions(section.details.options, section.details.right);
        for (const QuestionSection::Answer& answer : section.answers) {
            addLeadingLines(answer.before);
            addPictureAndAnswer(answer.panel->still);
            addOtherTopics(answer.otherTopics);
            if (&answer != &section.answers.back()) addGap(kGap / 2.0);
        }
        endBlock();
        addLines(section.after);
        addGap(kGap);
    }

    /// These stay on the page of the picture that follows them, unless they are many.
    void addLeadingLines(const QStringList& lines) {
        for (const QString& line : lines) {
            addText(line, FontRole::Body, Ink::TextSoft, kSmallPixels);
            if (blockHeight() > kPictureHeight) endBlock();
        }
    }

    void addOtherTopics(const QStringList& answers) {
        for (const QString& answer : answers) {
            if (blockHeight() > pageHeight() / 2) endBlock();
            addText(answer, FontRole::Body, Ink::Text, kSmallPixels);
        }
        endBlock();
    }

    static bool hasBookmark(const Batch& still) {
        return textsAt(still.view->step, still.progress.branch.bookmarks).note.has_value();
    }

    void addPictureAndAnswer(const Batch& still) {
        addPicture(still);
        addText(sentenceOf(still), FontRole::Strong, Ink::Text, kBodyPixels);
    }

    static bool isCatchUp(const Panel& routine) {
        const Verdict* verdict = routine.result.verdict.get();
        return verdict && verdict->topic == Verdict::Topic::Recovery &&
               std::ranges::count(verdict->clauses, ClauseId::RejoinedByDiff, &Clause::id) > 0;
    }

    /// A catch-up is an answer of its own. It gets no number, because users have stored those of the later results.
    void addRoutine(std::span<const Panel> results) {
        for (const Panel& one : results) {
            if (!isCatchUp(one)) {
                addLines(linesOf({one}));
                continue;
            }
            addGap(kGap / 2.0);
            addText(resultLabel(one.result, one.still.trace), FontRole::Strong, Ink::Accent, kBodyPixels);
            addPictureAndAnswer(one.still);
            endBlock();
        }
    }

    void addStop(const Stop& stop) {
        // No other picture may come between a heading and its own.
        const auto setUp = std::find_if(stop.before.rbegin(), stop.before.rend(), isCatchUp).base();
        addRoutine({stop.before.begin(), setUp});
        addText(stop.heading(), FontRole::Strong, Ink::Accent, kHeadingPixels);
        addLeadingLines(linesOf(std::vector(setUp, stop.before.end())));
        addPictureAndAnswer(stop.still);
        addOtherTopics(stop.otherTopics());
        if (const auto& asking = stop.still.progress.asking; asking && asking->stage == Asking::Stage::Open)
            for (int number = 0; const Question::Choice& choice : asking->question->choices)
                addLines({QStringLiteral("(%1) ").arg(++number) + lessonText(choice.text)}, kBodyPixels);
        addLines({privateNoteOf(stop)}, kBodyPixels);
        addRoutine(stop.after);
        addGap(kGap);
    }

    int m_questions = 0;
};

}  // namespace

std::vector<Picture> handoutPages(const Lecture& lecture, const Look& look, const QPageSize& paper,
                                  const Pulse& pulse) {
    return HandoutWriter(look, paper).write(lecture, pulse);
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/export/worksheet_pages.h"

#include "engine/runs/document/result_choices.h"
#include "ui/drawing/paint/svg.h"
#include "ui/features/course/lecture_course.h"
#include "ui/features/export/page_writer.h"
#include "ui/features/files/whole_file.h"
#include "ui/words/narration/step_caption.h"
#include "ui/words/text/engine_text.h"

#include <QFile>

namespace zab {
namespace {

using SheetItems = std::vector<LectureSheet::Item>;

/// A copy of all branches for each picture would grow with the square of a long lecture.
Batch stillForSheet(Batch still) {
    still.progress.branches = {still.progress.branches.front(), still.progress.branch};
    still.progress.outline = {};
    return still;
}

void addOwnQuestion(SheetItems& items, const LectureStop& stop, Replay& replay) {
    const Batch shown = replay.ask(ShowBranch{replay.now().run + 1, stop.run, false});
    const BranchInfo& run = shown.progress.branch;
    for (const OwnQuestion& question :
         ownQuestionsOf(resultsOf(shown.trace, shown.progress.start.step, run), shown.trace, run)) {
        // A question that has a bookmark and a title is two stops.
        const auto asks = [&](const LectureStop& one) { return question.isAskedBy(one, run.id); };
        if (!asks(stop) || *std::ranges::find_if(shown.progress.outline, asks) != stop) continue;
        LectureSheet::Item item{stop, stillForSheet(replay.ask(SeekToPlace{question.start}))};
        item.stop.question.text = question.text;
        item.stop.details = question.detailsIn(shown.progress.outline, run.id);
        if (const Verdict* answer = question.lastAnswer()) {
            const std::int64_t latest = std::max(answer->step, question.end);
            item.answer = stillForSheet(replay.ask(SeekToResult{{.step = answer->step, .latestStep = latest}}));
        }
        items.push_back(std::move(item));
    }
}

void addQuestionsOfLesson(SheetItems& items, const LectureStop& stop, const CourseLesson& lesson) {
    QFile file(lesson.path);
    ZAB_CHECK(file.open(QIODevice::ReadOnly));
    Replay replay;
    replay.ask(OpenScript{1, std::get<Script>(parseScript(file.readAll().toStdString(), {}))});
    for (const CourseLesson::Asked& asked : lesson.questions) {
        const Batch& start = replay.ask(SeekToCaption{asked.place});
        if (!start.progress.asking) continue;
        LectureSheet::Item item{stop, stillForSheet(start), {}, start.progress.asking->question};
        item.answer = stillForSheet(replay.ask(SeekTo{item.ofLesson->revealedStep}));
        items.push_back(std::move(item));
    }
}

class LectureSheetWriter : PageWriter {
public:
    LectureSheetWriter(SheetSide side, const QPageSize& paper)
        : PageWriter({}, paper), m_isKey(side == SheetSide::Key) {}

    std::vector<Picture> write(const LectureSheet& sheet) {
        const QString title =
            m_isKey ? ExportText::tr("Answer key: do not distribute") : ExportText::tr("Questions about ZooKeeper");
        addText(title, FontRole::Strong, Ink::Text, kTitlePixels);
        if (!m_isKey) addText(ExportText::tr("Name:"), FontRole::Body, Ink::Text, kBodyPixels);
        if (!m_isKey)
            addText(ExportText::tr(
                        "Cover what you have not reached yet, because a picture can answer an earlier question."),
                    FontRole::Body, Ink::TextSoft, kSmallPixels);
        for (const LectureSheet::Item& item : sheet.items) {
            if (item.ofLesson) addLessonItem(item);
            else if (item.start) addOwnItem(item);
            else addClaim(item.stop);
            endBlock();
            addGap(kGap);
        }
        return takePages(title);
    }

private:
    static constexpr int kSmallPicture = 420;

    void addHeading(const QString& question) {
        addText(filled(ExportText::tr("Question %1: %2"), {QString::number(++m_questions), question}), FontRole::Strong,
                Ink::Accent, kHeadingPixels);
    }

    /// The key has the picture of the answer in the place of the starting one.
    void addRun(const LectureSheet::Item& item, const StopDetails& details) {
        const std::optional<Batch>& still = m_isKey && item.answer ? item.answer : item.start;
        if (still) addPicture(*still, kSmallPicture);
        addOptions(details.options, m_isKey ? std::optional(details.right) : std::nullopt);
        if (m_isKey && item.answer) addText(sentenceOf(*item.answer), FontRole::Body, Ink::DownText, kBodyPixels);
        if (m_isKey || !details.options.empty()) return;
        addText(ExportText::tr("Your answer:"), FontRole::Body, Ink::TextSoft, kBodyPixels);
        addRoomToWrite();
    }

    void addOwnItem(const LectureSheet::Item& item) {
        addHeading(titleOf(item.stop));
        addRun(item, item.stop.details);
    }

    void addLessonItem(const LectureSheet::Item& item) {
        addText(titleOf(item.stop), FontRole::Body, Ink::TextSoft, kSmallPixels);
        addHeading(withoutSteps(lessonText(item.ofLesson->text)));
        StopDetails details{.right = item.ofLesson->right};
        for (const Question::Choice& choice : item.ofLesson->choices)
            details.options.push_back(lessonText(choice.text).toStdString());
        addRun(item, details);
    }

    void addClaim(const LectureStop& stop) {
        const GuideEntry* entry = guideEntryNamed(QString::fromStdString(stop.builtIn).section(u'/', 1));
        if (!entry || !entry->grade) return;
        const ClaimGrade& grade = *entry->grade;
        addHeading(ExportText::tr("Is this claim right? “%1”").arg(guideWords(entry->question)));
        std::vector<std::string> options;
        for (const Truth truth : {Truth::Right, Truth::HalfRight, Truth::Wrong})
            options.push_back(truthWord(truth).toStdString());
        addOptions(options, m_isKey ? std::optional(static_cast<std::size_t>(grade.truth)) : std::nullopt);
        if (m_isKey) addText(verdictOnClaim(*entry, grade), FontRole::Body, Ink::DownText, kBodyPixels);
    }

    bool m_isKey;
    int m_questions = 0;
};

QByteArray webPageOfSheets(const std::vector<Picture>& pages) {
    QByteArray html =
        "<!DOCTYPE html>\n<meta charset=\"utf-8\">\n<title>" + pages.front().title.toHtmlEscaped().toUtf8() +
        "</title>\n<style>svg { display: block; width: 100%; height: auto; break-after: page; }</style>\n";
    for (const Picture& page : pages) {
        const QByteArray svg = svgOf(page);
        html += svg.mid(svg.indexOf("<svg"));
    }
    return html;
}

}  // namespace

Slices<LectureSheet> lectureSheetInSlices(Document document) {
    LectureSheet sheet;
    Replay replay;
    const LectureOutline outline = replay.ask(OpenDocument{1, std::move(document)}).progress.outline;
    for (std::size_t index = 0; index < outline.size(); ++index) {
        co_yield {};
        const std::optional<CourseStop> stop = courseStopOf(outline, index);
        if (!stop) continue;
        if (const auto* lesson = std::get_if<const CourseLesson*>(&*stop))
            addQuestionsOfLesson(sheet.items, outline[index], **lesson);
        else if (std::holds_alternative<QuestionStop>(*stop)) addOwnQuestion(sheet.items, outline[index], replay);
        else sheet.items.push_back({outline[index]});
    }
    co_return sheet;
}

QString writeWorksheet(const LectureSheet& sheet, SheetSide side, const QString& path) {
    const QPageSize paper(usualPaper());
    const std::vector<Picture> pages = LectureSheetWriter(side, paper).write(sheet);
    return writeWholeFile(path,
                          path.endsWith(u".pdf", Qt::CaseInsensitive) ? pdfOf(pages, paper) : webPageOfSheets(pages));
}

}  // namespace zab

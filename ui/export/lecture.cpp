// SPDX-License-Identifier: GPL-3.0-or-later
// A lecture's slides, and their words as Markdown.
#include "ui/export/lecture.h"

#include "ui/text/branch_words.h"
#include "ui/text/engine_text.h"
#include "ui/text/event_text.h"
#include "ui/text/milestone_words.h"

#include <QRegularExpression>

namespace zab {
namespace {

bool isLesson(const Chapter& chapter) { return chapter.branch().wasLesson || chapter.branch().id == BranchInfo::kLesson; }

/// A step has one sentence, and stops at one answer of a kind only.
bool tellsEveryFailure(const std::vector<Batch>& steps, const std::vector<KeyMoment>& moments, const Trace& trace) {
    QStringList told;
    for (const Batch& still : steps) told << sentenceOf(still);
    return std::ranges::all_of(moments, [&](const KeyMoment& m) { return m.weight != KeyMoment::Weight::FailedCall || told.removeOne(sentenceOf(m, trace)); });
}

/// The steps of the passage, and its end. Where they are too many, those at its weightiest moments: a load must not crowd out the new leader.
void addPassage(Chapter& chapter, Reel& reel, Passage passage, bool withDetails, bool& isWhole) {
    std::vector<KeyMoment> moments = reel.keyMoments(passage);
    if (!withDetails) std::erase_if(moments, [](const KeyMoment& m) { return m.weight == KeyMoment::Weight::Detail; });
    bool hasAllSteps = moments.size() <= Lecture::kMostSteps;
    thin(moments, Lecture::kMostSteps);
    std::vector<Batch> steps;
    if (withDetails && hasAllSteps) steps = reel.steps(passage, StepSize::Milestone, Lecture::kMostSteps, hasAllSteps);
    isWhole = isWhole && hasAllSteps;
    if (withDetails && hasAllSteps && tellsEveryFailure(steps, moments, reel.goTo(passage.to).trace)) {
        for (Batch& still : steps) chapter.slides.push_back({std::move(still), true});
    } else {
        for (const KeyMoment& moment : moments)
            if (reel.goBehind(moment.events.back()).view->step < passage.to.step) chapter.slides.push_back({reel.now(), true, {moment}});
    }
    chapter.slides.push_back({reel.goTo(passage.to), false, std::move(moments)});
}

/// In the order in which they were given; at least one.
std::vector<BranchInfo> futuresToTell(const Progress& progress) {
    std::vector<BranchInfo> all = progress.branches;
    std::erase_if(all, [&](const BranchInfo& b) { return b.id != BranchInfo::kLesson && !b.hasWork() && b.name.empty() && b.id != progress.branch.id; });
    const BranchInfo& lesson = all.front();
    const auto hasGivenIt = [&](const BranchInfo& b) { return b.wasLesson && b.bookmarks == lesson.bookmarks && isSameScript(*b.script, *lesson.script); };
    if (lesson.votes.empty() && lesson.name.empty() && lesson.note.empty() && std::any_of(all.begin() + 1, all.end(), hasGivenIt)) all.erase(all.begin());
    std::stable_partition(all.begin(), all.end(), [](const BranchInfo& b) { return b.wasLesson; });
    return all;
}

Chapter chapterOf(Reel& reel, Passage passage, Prelude prelude, bool& isWhole) {
    const std::vector<RunPlace> stops = reel.stops(passage);
    isWhole = isWhole && stops.back().step == passage.to.step;
    Chapter chapter;
    const bool hasPrelude = prelude == Prelude::Told && passage.from.step < stops.front().step;  // a step goes through it at once
    chapter.slides.push_back({reel.goTo(hasPrelude ? passage.from : stops.front())});
    if (hasPrelude) addPassage(chapter, reel, {passage.from, stops.front()}, false, isWhole);
    for (std::size_t i = 1; i < stops.size(); ++i) addPassage(chapter, reel, {stops[i - 1], stops[i]}, true, isWhole);
    return chapter;
}

/// One line in which nothing is markup, a link, a formula or the beginning of a list.
QString asMarkdownText(const QString& text) {
    static const QRegularExpression sign(QStringLiteral(R"(([\\`*_{}\[\]<>#|$~&@^]|^[-+=:!]|:(?=//|\w+:)|(?<=www)\.))"), QRegularExpression::CaseInsensitiveOption), number(QStringLiteral(R"(^(\d+)([.)]))")),
        control(QStringLiteral("\\p{Cc}"));
    return text.simplified().replace(control, QChar(QChar::ReplacementCharacter)).replace(sign, QStringLiteral("\\\\1")).replace(number, QStringLiteral("\\1\\\\2"));
}

QString markdownOfMoments(const Slide& slide) {
    const Trace& trace = slide.still.trace;
    QString out;
    for (const KeyMoment& moment : slide.moments) out += QStringLiteral("- `%1` %2\n").arg(timeText(trace.find(moment.events.back())->time), asMarkdownText(sentenceOf(moment, trace)));
    return out.isEmpty() ? out : out + QLatin1Char('\n');
}

QString markdownOfOptions(const Batch& still, const Asking& asking) {
    const Question& question = *asking.question;
    const bool isRevealed = asking.stage == Asking::Stage::Revealed;
    const std::vector<int> votes = votesAt(still);
    QString out;
    for (std::size_t i = 0; i < question.choices.size(); ++i) {
        QStringList parts(asMarkdownText(lessonText(question.choices[i].text)));
        if (isRevealed && i == question.right) parts << QStringLiteral("**%1**").arg(ExportText::tr("right"));
        else if (isRevealed && !question.choices[i].belief.empty()) parts << ExportText::tr("Myth: %1").arg(asMarkdownText(lessonText(question.choices[i].belief)));
        if (isRevealed && i < votes.size()) parts << ExportText::tr("Votes: %1").arg(votes[i]);
        out += QStringLiteral("%1. %2\n").arg(i + 1).arg(parts.join(QStringLiteral(" — ")));
    }
    out += QLatin1Char('\n');
    if (!isRevealed) return out;
    out += QStringLiteral("**%1**\n\n").arg(ExportText::tr("Why?"));
    for (const QString& sentence : storySentences(question.evidence.story, still.trace)) out += QStringLiteral("- %1\n").arg(asMarkdownText(sentence));
    return out + QLatin1Char('\n');
}

QString markdownOfStop(const Batch& still) {
    const std::optional<Asking>& asking = still.progress.asking;
    const QString sentence = asMarkdownText(sentenceOf(still)), note = asMarkdownText(noteOf(still));
    QString out = sentence.isEmpty() ? QString() : QLatin1String(still.progress.asks ? "### " : "") + sentence + QLatin1String("\n\n");
    if (asking && asking->stage != Asking::Stage::Playing) out += markdownOfOptions(still, *asking);
    return note.isEmpty() ? out : out + QStringLiteral("> %1\n\n").arg(note);
}

}  // namespace

Lecture lectureOf(Reel& reel, std::optional<Passage> passage, Prelude prelude) {
    Lecture lecture;
    if (passage) lecture.chapters.push_back(chapterOf(reel, *passage, prelude, lecture.isWhole));
    for (const BranchInfo& branch : passage ? std::vector<BranchInfo>() : futuresToTell(reel.now().progress)) {
        reel.show(branch.id);
        lecture.chapters.push_back(chapterOf(reel, reel.own(), branch.leftAt == kNoEvent ? prelude : Prelude::LeftOut, lecture.isWhole));
    }
    for (auto chapter = lecture.chapters.begin(); chapter != lecture.chapters.end(); ++chapter) {
        const auto givesItAgain = [&](const Chapter& later) { return isLesson(later) && isSameScript(*later.branch().script, *chapter->branch().script); };
        chapter->isOfEarlierClass = chapter->branch().wasLesson && std::any_of(chapter + 1, lecture.chapters.end(), givesItAgain);
    }
    std::stable_partition(lecture.chapters.begin(), lecture.chapters.end(), [](const Chapter& chapter) { return !chapter.isOfEarlierClass; });
    return lecture;
}

QString Lecture::title() const {
    const auto lessons = std::ranges::count_if(chapters, [](const Chapter& chapter) { return isLesson(chapter) && !chapter.isOfEarlierClass; });
    return lessons > 1 ? ExportText::tr("A lecture in %1 lessons").arg(lessons) : branchName(chapters.front().branch());
}

QString Lecture::headingOf(const Chapter& chapter) const {
    const BranchInfo& branch = chapter.branch();
    const QString name = branchName(branch);
    if (chapter.isOfEarlierClass) return ExportText::tr("An earlier class: %1").arg(name);
    if (branch.leftAt != kNoEvent) return QStringLiteral("%1 (%2)").arg(name, branchOrigin(branch));
    return &chapter == &chapters.front() && name == title() ? QString() : name;
}

QByteArray markdownOf(const Lecture& lecture) {
    QString out = QStringLiteral("# %1\n\n").arg(asMarkdownText(lecture.title()));
    for (const Chapter& chapter : lecture.chapters) {
        const BranchInfo& branch = chapter.branch();
        if (const QString heading = lecture.headingOf(chapter); !heading.isEmpty()) out += QStringLiteral("## %1\n\n").arg(asMarkdownText(heading));
        if (!branch.note.empty()) out += QStringLiteral("> %1\n\n").arg(asMarkdownText(QString::fromStdString(branch.note)));
        for (const Slide& slide : chapter.slides) {
            if (slide.isStep) continue;
            out += markdownOfMoments(slide);
            if (!branch.tells || isAtText(slide.still) || !noteOf(slide.still).isEmpty()) out += markdownOfStop(slide.still);  // among texts a caption would pass for one
        }
    }
    if (!lecture.isWhole) out += QStringLiteral("*%1*\n\n").arg(ExportText::tr("This run is too long for all its key moments: some are left out."));
    return out.chopped(1).toUtf8();
}

}  // namespace zab

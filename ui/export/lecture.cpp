// SPDX-License-Identifier: GPL-3.0-or-later
// A lecture's slides, and their words as Markdown.
#include "ui/export/lecture.h"

#include "ui/export/turning_points.h"
#include "ui/models/narration.h"
#include "ui/text/branch_words.h"
#include "ui/text/engine_text.h"
#include "ui/text/event_text.h"
#include "ui/text/milestone_words.h"

#include <QRegularExpression>

namespace zab {
namespace {

bool isLesson(const Chapter& chapter) { return chapter.branch().wasLesson || chapter.branch().id == BranchInfo::kLesson; }

/// Where there are too many, the turning points come first: a load must not crowd out the new leader.
std::vector<Batch> stepsOf(Reel& reel, Passage passage, bool& isWhole) {
    bool isAll = true;
    std::vector<Batch> steps = reel.steps(passage, StepSize::Milestone, Lecture::kMostSteps, isAll);
    if (isAll) return steps;
    isWhole = false;
    steps = reel.turningPoints(passage, Lecture::kMostSteps, isAll);
    for (Batch& sample : reel.steps(passage, StepSize::Milestone, Lecture::kMostSteps - steps.size(), isAll)) {
        const Event* news = narrationOf(sample.trace).milestone;
        if (!news || news->kind != EventKind::Command) steps.push_back(std::move(sample));  // which commands are told has been decided
    }
    const auto stepOf = [](const Batch& still) { return still.view->step; };
    std::ranges::sort(steps, {}, stepOf);
    steps.erase(std::unique(steps.begin(), steps.end(), [&](const Batch& a, const Batch& b) { return stepOf(a) == stepOf(b); }), steps.end());
    return steps;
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
    if (prelude == Prelude::Told && passage.from.step < stops.front().step) {  // a step goes through it at once
        chapter.slides.push_back({reel.goTo(passage.from)});
        for (Batch& still : reel.turningPoints({passage.from, stops.front()}, Lecture::kMostSteps, isWhole)) chapter.slides.push_back({std::move(still), true});
    }
    for (std::size_t i = 0; i < stops.size(); ++i) {
        chapter.slides.push_back({reel.goTo(stops[i])});
        if (i + 1 == stops.size()) break;
        for (Batch& still : stepsOf(reel, {stops[i], stops[i + 1]}, isWhole)) chapter.slides.push_back({std::move(still), true});
    }
    return chapter;
}

/// One line in which nothing is markup, a link, a formula or the beginning of a list.
QString asMarkdownText(const QString& text) {
    static const QRegularExpression sign(QStringLiteral(R"(([\\`*_{}\[\]<>#|$~&@^]|^[-+=:!]|:(?=//|\w+:)|(?<=www)\.))"), QRegularExpression::CaseInsensitiveOption), number(QStringLiteral(R"(^(\d+)([.)]))")),
        control(QStringLiteral("\\p{Cc}"));
    return text.simplified().replace(control, QChar(QChar::ReplacementCharacter)).replace(sign, QStringLiteral("\\\\1")).replace(number, QStringLiteral("\\1\\\\2"));
}

/// Without a picture, what has happened says more than how things stand. What is `told` already, by its last event, is left out.
QString markdownOfStep(const Batch& still, EventId& told) {
    const Event* news = narrationOf(still.trace).milestone;
    QString out;
    for (EventId id = still.trace.size() - 1; news && id > told && still.trace.has(id) && still.trace.at(id).time >= news->time; --id) {
        const Event& e = still.trace.at(id);
        const bool isFailedCall = e.kind == EventKind::ClientReply && e.args[3] != 0;  // several may come in one step
        if (id != news->id && !isFailedCall) continue;
        const EventId first = firstOfDeed(e, still.trace, told).id;
        const QString sentence = first == id ? milestoneSentence(e, still.trace) : storySentences({first}, still.trace).join(QLatin1Char(' '));
        out.prepend(QStringLiteral("- `%1` %2\n").arg(timeText(e.time), asMarkdownText(sentence)));
    }
    told = still.trace.size() - 1;
    return out;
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
        EventId told = kNoEvent;
        for (const auto& [still, isStep] : chapter.slides) {
            const bool isListed = isStep || (branch.tells && !isAtText(still) && noteOf(still).isEmpty());  // among texts it would pass for one
            if (!isListed && !out.endsWith(QLatin1String("\n\n"))) out += QLatin1Char('\n');
            out += isListed ? markdownOfStep(still, told) : markdownOfStop(still);
            if (isAtText(still)) told = still.trace.size() - 1;
        }
        if (!out.endsWith(QLatin1String("\n\n"))) out += QLatin1Char('\n');
    }
    if (!lecture.isWhole) out += QStringLiteral("*%1*\n\n").arg(ExportText::tr("This run is too long for all its key moments: some are left out."));
    return out.chopped(1).toUtf8();
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
// A lecture's stops, and their words as Markdown.
#include "ui/features/export/lecture.h"

#include "engine/runs/document/bookmark_texts.h"
#include "engine/script/player/history_length.h"
#include "ui/words/narration/narrator.h"
#include "ui/words/narration/step_caption.h"
#include "ui/words/text/branch_words.h"
#include "ui/words/text/engine_text.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/verdict_words.h"

#include <QRegularExpression>

#include <numeric>

namespace zab {
namespace {

/// A text has no view for a badge, and has just listed the events. So it closes a stop with the standing condition.
QString closingSentenceOf(const Stop& stop) {
    const Batch& still = stop.still;
    const std::optional<Badge> condition = badgeOf(still.progress, still.progress.asks).condition;
    const bool hasResult = stop.result.verdict || (stop.number > 0 && !still.progress.result.empty());
    return condition && !isAtText(still) && !hasResult ? badgeText(*condition, still.trace.myIds()) : sentenceOf(still);
}

bool isLesson(const Chapter& chapter) {
    return chapter.branch().wasLesson || chapter.branch().id == BranchInfo::kLesson;
}

Stop stopAt(const Panel& panel, RunPlace from, ExportedRun& exportedRun, bool withDetails) {
    const ExportRange range{from, placeOf(panel.still)};
    std::vector<KeyMoment> moments = exportedRun.keyMoments(range);
    if (!withDetails) std::erase_if(moments, [](const KeyMoment& m) { return m.weight == KeyMoment::Weight::Detail; });
    std::vector<std::size_t> places(moments.size());
    std::iota(places.begin(), places.end(), 0);
    std::map<std::size_t, Batch> pictures;
    for (const std::size_t place : weightiest(moments, std::move(places), Lecture::kMostPictures))
        if (exportedRun.goBehind(moments[place].events.back()).view->step < range.to.step)
            pictures.emplace(place, exportedRun.now());
    return {panel, std::move(moments), std::move(pictures)};
}

/// Returns all that the lecturer has written at the branch's bookmarks and results.
std::vector<std::string> ownTextsOf(const BranchInfo& branch) {
    std::vector<std::string> texts;
    texts.reserve(branch.bookmarks.size() + 2 * branch.choices.size());
    for (const Bookmark& mark : branch.bookmarks) texts.push_back(mark.note);
    for (const ResultChoice& choice : branch.choices) texts.insert(texts.end(), {choice.title, choice.answer});
    std::erase(texts, std::string());
    return texts;
}

/// A repetition may have joined several texts into one note.
bool hasAllTextsOf(const BranchInfo& original, const BranchInfo& repetition) {
    std::string all;
    for (const std::string& text : ownTextsOf(repetition)) all.append(text).push_back('\n');
    return std::ranges::all_of(ownTextsOf(original),
                               [&all](const std::string& text) { return all.find(text + '\n') != std::string::npos; });
}

/// A first action that starts a branch takes along the question that was typed before it, and leaves nothing behind.
bool isContinuedBy(const BranchInfo& ensemble, const BranchInfo& other) {
    const auto isOnlyQuestion = [](const Bookmark& mark) { return !textsOf(mark).note; };
    const bool hasOnlyQuestions = ensemble.deeds.empty() && ensemble.choices.empty() && !ensemble.bookmarks.empty() &&
                                  std::ranges::all_of(ensemble.bookmarks, isOnlyQuestion);
    return other.parent == ensemble.id && hasOnlyQuestions && ensemble.id != BranchInfo::kLesson &&
           ensemble.name.empty() && ensemble.note.empty() && other.bookmarks.size() >= ensemble.bookmarks.size() &&
           !other.deeds.empty();
}

/// Whether another branch has repeated all that is in this one, so that telling both would tell it twice.
bool isRepeated(const BranchInfo& branch, const Progress& progress) {
    if (std::ranges::any_of(progress.branches, [&](const BranchInfo& other) { return isContinuedBy(branch, other); }))
        return true;
    if (branch.deeds.empty() || !branch.name.empty() || !branch.note.empty()) return false;
    std::int64_t lastWork = branch.deeds.back().step + 1;
    if (!branch.bookmarks.empty()) lastWork = std::max(lastWork, branch.bookmarks.back().at.step);
    if (!branch.choices.empty()) lastWork = std::max(lastWork, branch.choices.back().at.step);
    return std::ranges::any_of(progress.branches, [&](const BranchInfo& other) {
        return other.parent == branch.id && other.repeatsParent && lastWork <= other.rewoundFrom->step &&
               (branch.id != progress.branch.id || hasAllTextsOf(branch, other));
    });
}

BranchInfo originalOf(const BranchInfo& branch, const Progress& progress) {
    const auto parent = std::ranges::find(progress.branches, branch.parent, &BranchInfo::id);
    if (parent == progress.branches.end()) return branch;
    const bool replacesParent =
        (branch.repeatsParent || isContinuedBy(*parent, branch)) && isRepeated(*parent, progress);
    return replacesParent ? originalOf(*parent, progress) : branch;
}

/// In the order in which they were given; at least one.
std::vector<BranchInfo> branchesToTell(const Progress& progress) {
    std::vector<BranchInfo> all = progress.branches;
    std::erase_if(all, [&](const BranchInfo& b) {
        return b.id != BranchInfo::kLesson && !isOfFile(b) && !b.hasWork() && b.name.empty() &&
               b.id != progress.branch.id;
    });
    std::erase_if(all, [&](const BranchInfo& b) { return isRepeated(b, progress); });
    // A question pins its ensemble. If it was taken back, and nothing was done there, there is nothing to tell.
    std::erase_if(all, [&](const BranchInfo& b) {
        const bool isBlank = b.deeds.empty() && b.bookmarks.empty() && b.name.empty() && b.note.empty();
        return isBlank && b.id != BranchInfo::kLesson && b.id != progress.branch.id && b.leftAt == kNoEvent &&
               historyLengthOf(*b.script) > 0;
    });
    const BranchInfo& lesson = all.front();
    const auto hasGivenIt = [&](const BranchInfo& b) {
        return b.wasLesson && b.bookmarks == lesson.bookmarks && isSameScript(*b.script, *lesson.script);
    };
    const bool isPlaceholder = all.size() > 1 && lesson.script->statements.empty() && !lesson.hasWork();
    if (lesson.votes.empty() && lesson.name.empty() && lesson.note.empty() &&
        (isPlaceholder || std::any_of(all.begin() + 1, all.end(), hasGivenIt)))
        all.erase(all.begin());
    // After New experiment, the shown sandbox may have nothing to tell yet.
    if (all.size() > 1 && progress.start != RunPlace() && !progress.branch.hasWork() && !progress.branch.tells &&
        progress.branch.parent == BranchInfo::kNone && !progress.attempt)
        std::erase(all, progress.branch);
    std::stable_partition(all.begin(), all.end(), [](const BranchInfo& b) { return b.wasLesson; });
    const std::map<int, int> roots = ensembleIdsOf(progress.branches);
    sortByOutline(all, progress.outline, [&roots](const BranchInfo& branch) { return roots.at(branch.id); });
    return all;
}

Chapter chapterOf(ExportedRun& exportedRun, ExportRange range, Prelude prelude) {
    Chapter chapter;
    chapter.range = range;
    const std::vector<Panel> panels =
        exportedRun.panels(range, {.results = Lecture::kMostResults}, chapter.hasAllResults);
    const Progress& progress = panels.front().still.progress;
    const RunPlace first = placeOf(panels.front().still);
    const bool hasResults = experimentsAmong(panels) > 0;
    const bool hasSteps = prelude == Prelude::WithSteps || isOfFile(progress.branch) || panels.size() == 1 ||
                          (hasResults && !isAtText(panels.front().still));
    chapter.isCut = panels.size() >= ExportedRun::kMostStops && panels.back().still.view->step != range.to.step;
    // The lecturer was given a sandbox that was already running.
    if (hasResults && prelude == Prelude::InWords) range.from = std::max(range.from, std::min(progress.start, first));
    if (hasSteps && range.from.step < first.step && (!hasResults || range.from > exportedRun.beginning()))
        chapter.stops.push_back({{exportedRun.goTo(range.from)}});
    chapter.stops.push_back(stopAt(panels.front(), range.from, exportedRun, hasSteps));
    if (!hasSteps) chapter.stops.back().pictures.clear();
    for (std::size_t i = 1; i < panels.size(); ++i)
        chapter.stops.push_back(stopAt(panels[i], placeOf(panels[i - 1].still), exportedRun, true));
    const Batch& last = exportedRun.goTo(range.to);
    const BranchInfo& branch = last.progress.branch;
    chapter.questions = ownQuestionsOf(resultsOf(last.trace, last.progress.start.step, branch), last.trace, branch);
    if (!chapter.questions.empty() && last.trace.beginning().followsHistory())
        chapter.startingState = exportedRun.goTo(exportedRun.beginning()).view;
    const Stop& end = chapter.stops.back();
    if (chapter.stops.size() > 1 && end.moments.empty() && !isAtText(end.still) && noteOf(end.still).isEmpty() &&
        end.number == 0 && closingSentenceOf(end) == closingSentenceOf(chapter.stops.rbegin()[1]))
        chapter.stops.pop_back();
    return chapter;
}

/// One line in which nothing is markup, a link, a formula or the beginning of a list.
QString asMarkdownText(const QString& text) {
    static const QRegularExpression sign(QStringLiteral(R"(([\\`*_{}\[\]<>#|$~&@^]|^[-+=:!]|:(?=//|\w+:)|(?<=www)\.))"),
                                         QRegularExpression::CaseInsensitiveOption),
        number(QStringLiteral(R"(^(\d+)([.)]))")), blank(QStringLiteral("[\\s\\x{85}\\x{2028}\\x{2029}]")),
        control(QStringLiteral("\\p{Cc}"));
    return text.trimmed()
        .replace(blank, QStringLiteral(" "))
        .replace(control, QChar(QChar::ReplacementCharacter))
        .replace(sign, QStringLiteral("\\\\1"))
        .replace(number, QStringLiteral("\\1\\\\2"));
}

QString markdownOfMoments(const Stop& stop) {
    QString out;
    for (const auto& [time, sentence] : Narrator(stop.still.trace).lines(stop.moments))
        out += QStringLiteral("- `%1` %2\n").arg(roundTimeText(time, stop.still.trace), asMarkdownText(sentence));
    return out.isEmpty() ? out : out + QLatin1Char('\n');
}

/// The steps of a clean-up lead to the next stop, but belong above its title.
QString takeStepsBefore(EventId end, Stop& stop) {
    const auto isEarlier = [end](const KeyMoment& moment) {
        return !moment.events.empty() && moment.events.back() < end;
    };
    const auto rest = std::ranges::find_if_not(stop.moments, isEarlier);
    QString steps = markdownOfMoments({{stop.still}, {stop.moments.begin(), rest}});
    stop.moments.erase(stop.moments.begin(), rest);
    return steps;
}

QString markdownOfOptions(const Batch& still, const Asking& asking) {
    const Question& question = *asking.question;
    const bool isRevealed = asking.stage == Asking::Stage::Revealed;
    const std::vector<int> votes = votesAt(still);
    QString out;
    for (std::size_t i = 0; i < question.choices.size(); ++i) {
        QStringList parts(asMarkdownText(lessonText(question.choices[i].text)));
        if (isRevealed && i == question.right) parts << QStringLiteral("**%1**").arg(ExportText::tr("right answer"));
        else if (isRevealed && !question.choices[i].belief.empty())
            parts << ExportText::tr("Misconception: %1").arg(asMarkdownText(lessonText(question.choices[i].belief)));
        if (isRevealed && i < votes.size()) parts << ExportText::tr("Votes: %1").arg(votes[i]);
        out += QStringLiteral("%1. %2\n").arg(i + 1).arg(parts.join(QStringLiteral(" — ")));
    }
    out += QLatin1Char('\n');
    if (!isRevealed) return out;
    out += QStringLiteral("**%1**\n\n").arg(ExportText::tr("Why?"));
    for (const QString& sentence : Narrator(still.trace).story(question.evidence.story))
        out += QStringLiteral("* %1\n").arg(
            asMarkdownText(sentence));  // another sign than that of the key moments, or both would be one list
    return out + QLatin1Char('\n');
}

/// The answer comes right after its title, and the steps that led to it follow.
QString markdownOfResult(const Stop& stop) {
    const auto paragraphs = [](const QStringList& lines) {
        QString out;
        for (const QString& line : lines) out += asMarkdownText(line) + QLatin1String("\n\n");
        return out;
    };
    QString out = QStringLiteral("### %1\n\n").arg(asMarkdownText(stop.heading())) + paragraphs(linesOf(stop.before)) +
                  QStringLiteral("**%1**\n\n").arg(asMarkdownText(closingSentenceOf(stop)));
    out += paragraphs(stop.otherTopics());
    if (!stop.note().isEmpty()) out += QStringLiteral("> %1\n\n").arg(asMarkdownText(stop.note()));
    return out + markdownOfMoments(stop) + paragraphs(linesOf(stop.after));
}

QString markdownOfStop(const Stop& stop) {
    const Batch& still = stop.still;
    const std::optional<Asking>& asking = still.progress.asking;
    const QString sentence = asMarkdownText(closingSentenceOf(stop));
    QString out = sentence.isEmpty()
                      ? QString()
                      : QLatin1String(still.progress.asks ? "### " : "") + sentence + QLatin1String("\n\n");
    if (asking && asking->stage != Asking::Stage::Playing) out += markdownOfOptions(still, *asking);
    // A question is on a line of its own, below the note at the same place.
    for (const QString& line : noteOf(still).split(u'\n', Qt::SkipEmptyParts))
        out += QStringLiteral("> %1\n\n").arg(asMarkdownText(line));
    return out;
}

}  // namespace

Lecture lectureOf(ExportedRun& exportedRun, std::optional<ExportRange> range, Prelude prelude) {
    Lecture lecture;
    if (range) lecture.chapters.push_back(chapterOf(exportedRun, *range, prelude));
    else exportedRun.passOnEdits();
    const Progress opened = exportedRun.now().progress;
    for (const BranchInfo& branch : range ? std::vector<BranchInfo>() : branchesToTell(opened)) {
        const BranchInfo original = originalOf(branch, opened);
        exportedRun.show(branch.id);
        lecture.chapters.push_back(chapterOf(exportedRun, exportedRun.own(original.leftAt), prelude));
        if (original.id != branch.id) lecture.chapters.back().original = original;
    }
    for (auto chapter = lecture.chapters.begin(); chapter != lecture.chapters.end(); ++chapter) {
        const auto givesItAgain = [&](const Chapter& later) {
            return isLesson(later) && isSameScript(*later.branch().script, *chapter->branch().script);
        };
        chapter->isOfEarlierClass =
            chapter->branch().wasLesson && std::any_of(chapter + 1, lecture.chapters.end(), givesItAgain);
    }
    std::stable_partition(lecture.chapters.begin(), lecture.chapters.end(),
                          [](const Chapter& chapter) { return !chapter.isOfEarlierClass; });
    if (!range) lecture.outline = opened.outline;
    lecture.remarks = exportedRun.remarks();
    return lecture;
}

bool Lecture::isWhole() const {
    const auto hasGap = [](const Stop& stop) {
        return std::ranges::count(stop.moments, KeyMoment::Weight::Gap, &KeyMoment::weight) > 0;
    };
    return std::ranges::none_of(chapters, [&](const Chapter& chapter) {
        return chapter.isCut || !chapter.hasAllResults || std::ranges::any_of(chapter.stops, hasGap);
    });
}

QStringList Lecture::closingWords() const {
    QStringList words;
    for (const Chapter& chapter : chapters)
        if (chapter.isCut)
            words << filled(ExportText::tr("“%1” has more than %2 captions and bookmarks. The rest are omitted."),
                            {branchName(chapter.branch()), QString::number(ExportedRun::kMostStops)});
    if (std::ranges::count(chapters, false, &Chapter::hasAllResults) > 0)
        words << ExportText::tr("This lecture is very long, so some of its results are omitted.");
    for (const BranchFailure& remark : remarks) words << sentenceOf(remark);
    return words;
}

QString Lecture::title() const {
    const auto lessons = std::ranges::count_if(
        chapters, [](const Chapter& chapter) { return isLesson(chapter) && !chapter.isOfEarlierClass; });
    const BranchInfo& first = chapters.front().branch();
    if (lessons > 1) return ExportText::tr("A lecture with %1 lessons").arg(lessons);
    if (isOfFile(first) && !first.script->title.empty()) return lessonText(first.script->title);
    std::ptrdiff_t experiments = 0;
    for (const Chapter& chapter : chapters) experiments += experimentsAmong(chapter.stops);
    return exportTitle(first, experiments);
}

QString Lecture::headingOf(const Chapter& chapter) const {
    const BranchInfo& branch = chapter.branch();
    const QString name = branchName(branch);
    if (chapter.isOfEarlierClass) return ExportText::tr("Earlier class: %1").arg(name);
    const BranchInfo& original = chapter.original ? *chapter.original : branch;
    if (original.leftAt != kNoEvent) return QStringLiteral("%1 (%2)").arg(name, branchOrigin(original));
    const bool hasResults = experimentsAmong(chapter.stops) > 0;
    if (hasResults && branch.name.empty() && !branch.deeds.empty())
        return &chapter == &chapters.front() ? QString() : ExportText::tr("On a new ensemble");
    return &chapter == &chapters.front() && name == title() ? QString() : name;
}

QByteArray markdownOf(const Lecture& lecture) {
    QString out = QStringLiteral("# %1\n\n").arg(asMarkdownText(lecture.title()));
    for (const Chapter& chapter : lecture.chapters) {
        const BranchInfo& branch = chapter.branch();
        if (const QString heading = lecture.headingOf(chapter); !heading.isEmpty())
            out += QStringLiteral("## %1\n\n").arg(asMarkdownText(heading));
        if (!branch.note.empty())
            out += QStringLiteral("> %1\n\n").arg(asMarkdownText(QString::fromStdString(branch.note)));
        EventId toldUntil = 0;
        QStringList toldLast;
        for (Stop stop : chapter.stops) {
            out += takeStepsBefore(toldUntil, stop);
            if (stop.number == 0 && toldUntil > 0 && stop.still.trace.size() == toldUntil &&
                noteOf(stop.still).isEmpty())
                continue;
            if (!stop.after.empty()) toldUntil = stop.after.back().still.trace.size();
            if (stop.number > 0) {
                out += markdownOfResult(stop);
                toldLast = linesOf(stop.after) << closingSentenceOf(stop);
                continue;
            }
            out += markdownOfMoments(stop);
            // Among a lesson's texts, a caption would pass for one of them.
            const bool hasCaption = !branch.tells && stop.still.trace.size() > 0 &&
                                    !std::exchange(toldLast, {}).contains(closingSentenceOf(stop));
            if (hasCaption || isAtText(stop.still) || !noteOf(stop.still).isEmpty()) out += markdownOfStop(stop);
        }
    }
    for (const QString& sentence : lecture.closingWords())
        out += QStringLiteral("*%1*\n\n").arg(asMarkdownText(sentence));
    return out.chopped(1).toUtf8();
}

}  // namespace zab

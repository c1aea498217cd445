// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/export/exported_run.h"

#include "engine/runs/document/bookmark_texts.h"
#include "engine/runs/document/result_choices.h"
#include "engine/script/language/words.h"
#include "engine/script/player/caption_numbers.h"
#include "engine/simulator/trace/event_fields.h"
#include "engine/simulator/verdicts/clauses.h"
#include "engine/teaching/explain/what_changed.h"
#include "ui/words/narration/narrator.h"
#include "ui/words/narration/step_caption.h"
#include "ui/words/narration/topic_words.h"
#include "ui/words/text/branch_words.h"
#include "ui/words/text/engine_text.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/experiment_words.h"

#include <QHash>
#include <QRegularExpression>

#include <algorithm>

namespace zab {

namespace {

/// What a client's recipe has learned last: members, data, an element.
AnswerView knownTo(ClientId client, const std::string& path, const ClusterView& view) {
    constexpr qsizetype kMostLetters = 120;
    for (const RecipeView& recipe : view.recipes)
        for (const RecipePartView& part : recipe.parts)
            if (const QString known = QString::fromStdString(part.detail); recipe.path == path && part.client == client)
                return {OpCode::None, path, ErrorCode::Ok, known.left(kMostLetters).toStdString(),
                        known.size() > kMostLetters};
    return {};
}

}  // namespace

RunPlace placeOf(const Batch& still) { return {still.view->step, still.view->now}; }

bool isAtText(const Batch& still) {
    return still.trace.size() > 0 && isLessonText(still.trace.at(still.trace.size() - 1).kind);
}

QString sentenceOf(const Batch& still) {
    const Narration n = narrationOf(still.trace);
    if (isAtText(still)) return Narrator(still.trace).sentence(*n.text, Voice::Log);
    QString headline = headlineOf(n, still.trace, *still.view, still.progress);
    const Event* latest = headline.isEmpty() ? latestEventOf(still.trace) : nullptr;
    return latest ? Narrator(still.trace).sentence(*latest, Voice::Headline) : headline;
}

bool isOfFile(const BranchInfo& b) {
    return b.script && !b.script->branch.empty() && b.leftAt == kNoEvent && !b.variation;
}

QString noteOf(const Batch& still) {
    for (const Bookmark& mark : still.progress.branch.bookmarks)
        if (mark.at.step == still.view->step) return bookmarkWords(mark);
    return {};
}

std::vector<int> votesAt(const Batch& still) {
    const auto& all = still.progress.branch.votes;
    const auto found = still.progress.asking ? all.find(still.progress.asking->question->askedStep) : all.end();
    return found == all.end() ? std::vector<int>() : found->second;
}

QString sentenceOf(const BranchFailure& remark) {
    return remark.branch.empty() ? engineSentence(remark.why)
                                 : ExportText::tr("%1: %2").arg(lessonText(remark.branch), engineSentence(remark.why));
}

QString Panel::heading() const { return number > 0 ? resultTitle(name, result, still.trace) : QString(); }

QString Panel::note() const {
    if (result.note.empty() || !result.choice.title.empty()) return noteOf(still);
    return bookmarkWords(
        bookmarkWith({}, {.question = textsAt(still.view->step, still.progress.branch.bookmarks).question}));
}

QStringList Panel::otherTopics() const {
    if (number == 0 || !still.progress.shownResult) return {};
    ShownResult untold = *still.progress.shownResult;
    std::erase_if(untold.answers, [this](const ChangeLine& line) {
        return previous && !line.isNews && std::ranges::count(previous->answers, line.clause, &ChangeLine::clause) > 0;
    });
    QStringList paragraphs =
        otherAnswers(untold, paragraphText(linesOf(before) << sentenceOf(still)), still.trace.myIds());
    if (!result.choice.title.empty())
        paragraphs.prepend(ExportText::tr("Actions: %1").arg(resultLabel({.actions = result.actions}, still.trace)));
    return paragraphs;
}

QStringList linesOf(const std::vector<Panel>& routine) {
    QStringList lines;
    for (const Panel& one : routine) {
        const auto isRequest = [&one](EventId action) {
            return one.still.trace.roleOf(action) == CommandRole::Request;
        };
        const bool isOnlyConnection =
            one.result.verdict && one.result.verdict->clauses.front().id == ClauseId::Connected;
        const bool isSetting = one.result.verdict && isAboutSetting(one.result.verdict->clauses.front().id);
        // The answer to a single request or setting already says what was done.
        if (one.result.actions.size() <= 2 && (isSetting || std::ranges::all_of(one.result.actions, isRequest)) &&
            (one.result.actions.size() == 1 || isOnlyConnection))
            lines << sentenceOf(one.still);
        else
            lines << filled(ExportText::tr("%1: %2"),
                            {resultLabel(one.result, one.still.trace), sentenceOf(one.still)});
    }
    return lines;
}

QString roundTimeText(SimTime time, const Trace& trace) {
    if (trace.observedSince()) return timeText(time, trace);
    return QCoreApplication::translate("Narration", "%1 s").arg(static_cast<double>(time.us) / 1e6, 0, 'f', 3);
}

// The name of a sandbox lists a few of its actions, which says little about a whole lecture.
QString exportTitle(const BranchInfo& first, std::ptrdiff_t experiments) {
    if (experiments == 0 || !first.name.empty() || first.deeds.empty()) return branchName(first);
    return experiments == 1 ? ExportText::tr("An experiment with ZooKeeper")
                            : ExportText::tr("%1 experiments with ZooKeeper").arg(experiments);
}

ExportedRun::ExportedRun(const EngineRequest& opening, BranchResults branches)
    : m_branches(std::move(branches)), m_hasFailed(!remarks().empty()) {
    m_here = placeOf(ask(opening));
}

const Batch& ExportedRun::ask(const EngineRequest& request) {
    for (const Notice& notice : m_replay.ask(request).notices) {
        using enum Notice::Kind;
        const bool fails = notice.kind == BrokenPromise || notice.kind == BrokenLesson ||
                           (notice.kind == Stopped && (std::holds_alternative<PlayScript>(request) ||
                                                       std::holds_alternative<OpenDocument>(request)));
        if ((fails || notice.kind == OtherWay) && std::ranges::count(remarks(), notice.text, &BranchFailure::why) == 0)
            m_branches.failures.push_back({notice.text});
        m_hasFailed = m_hasFailed || fails;
    }
    return now();
}

void ExportedRun::show(int id) {
    m_here = placeOf(ask(ShowBranch{now().run + 1, id, false}));
    m_end.reset();
    m_openCalls = {};
}

void ExportedRun::passOnEdits() {
    const BranchInfo shown = now().progress.branch;
    const auto repeatsIt = [&shown](const BranchInfo& other) {
        return other.parent == shown.id && other.repeatsParent;
    };
    if (std::ranges::none_of(now().progress.branches, repeatsIt)) return;
    for (const ResultChoice& choice : shown.choices)
        if (choice.isEdited()) ask(SetChoice{shown.id, choice});
}

ExportRange ExportedRun::whole() {
    if (!m_end) {
        ask(SeekToTime{script::kLongestTime});
        m_end = placeOf(ask(PlayScript{}));
    }
    return {beginning(), *m_end};
}

ExportRange ExportedRun::own(EventId leftAt) {
    const BranchInfo branch = now().progress.branch;
    ExportRange range = whole();
    if (leftAt > 0) range.from = std::min(placeOf(ask(SeekToEvent{leftAt - 1})), range.to);
    if (const auto end = isOfFile(branch) ? m_branches.ends.find(branch.script->branch) : m_branches.ends.end();
        end != m_branches.ends.end())
        range.to = {end->second.first, end->second.second};
    for (const Bookmark& mark : branch.bookmarks) {
        // A branch has the questions of the past that it shares, and its parent tells that past.
        if (textsOf(mark).note) range.from = std::min(range.from, mark.at);
        range.to = std::max(range.to, mark.at);
    }
    return range;
}

std::optional<RunPlace> ExportedRun::placeOfText(const QString& number) {
    const RunPlace end = whole().to;
    const Script& script = *goTo({}).progress.branch.script;
    // A caption that the user has typed into the console is not in the script.
    const int asides = now().progress.beats - numberedCaptions(script);
    const int place = placeOfCaption(script, number.toStdString()).value_or(asides > 0 ? 0 : number.toInt());
    for (int i = 0; i < place; ++i) {
        const RunPlace before = placeOf(now());
        if (!isAtText(ask(NextBeat{})) || placeOf(now()) <= before || placeOf(now()) > end) return std::nullopt;
    }
    return place > 0 ? std::optional(placeOf(now())) : std::nullopt;
}

std::optional<RunPlace> ExportedRun::placeNamed(const QString& name, QString& problem) {
    static const QRegularExpression counted(QStringLiteral("^(text|mark|step)[ :]?(\\d{1,12})(\\.\\d{1,3})?$")),
        seconds(QStringLiteral("^(\\d{1,6}(?:\\.\\d+)?) ?(ms|s|min|m|h)$"));
    const QString word =
        name.normalized(QString::NormalizationForm_KC).trimmed().toLower();  // digits of a Chinese keyboard
    if (word == QLatin1String("start")) return beginning();
    if (word == QLatin1String("here")) return m_here;
    if (word == QLatin1String("end")) return whole().to;
    const QRegularExpressionMatch count = counted.match(word), time = seconds.match(word);
    const qint64 number = count.captured(2).toLongLong();
    const std::vector<Bookmark> marks = now().progress.branch.bookmarks;
    std::optional<RunPlace> place;
    if (time.hasMatch()) {
        static const QHash<QString, double> microseconds{
            {"ms", 1e3}, {"s", 1e6}, {"m", 60e6}, {"min", 60e6}, {"h", 3600e6}};
        const SimTime at = usec(qRound64(time.captured(1).toDouble() * microseconds.value(time.captured(2))));
        if (at <= whole().to.time) place = placeOf(ask(SeekToTime{at}));
    } else if (count.captured(1) == QLatin1String("text")) {
        place = placeOfText(count.captured(2) + count.captured(3));
    } else if (count.captured(1) == QLatin1String("mark") && count.capturedLength(3) == 0) {
        if (number >= 1 && number <= std::ssize(marks)) place = marks[static_cast<std::size_t>(number - 1)].at;
    } else if (count.hasMatch() && count.capturedLength(3) == 0) {
        if (number <= whole().to.step) place = placeOf(ask(SeekTo{number}));
    } else {
        problem =
            ExportText::tr(
                "'%1' is not a point in the run. Use start, end, here, text3, mark2, step839, 4.2s, or a share code.")
                .arg(name.left(40));
        return std::nullopt;
    }
    if (place) return place;
    const RunPlace end = whole().to;
    const int texts = goTo(end).progress.beat;
    const std::string lastText = numberOfCaption(*now().progress.branch.script, texts);
    problem =
        filled(ExportText::tr("This run has no '%1'. Captions: %2. Bookmarks: %3. Steps: %4. The run ends at %5."),
               {name, QString::fromStdString(lastText).section(u'.', 0, 0), QString::number(marks.size()),
                QString::number(end.step), timeText(end.time, kVirtualClock)});
    return std::nullopt;
}

std::vector<RunPlace> ExportedRun::stops(ExportRange range) {
    std::vector<RunPlace> found;
    if (isAtText(goTo(range.from)) || range.from > beginning() || !now().progress.branch.tells)
        found.push_back(range.from);
    for (RunPlace at = range.from; found.size() < kMostStops && at < range.to;) {
        const RunPlace next = placeOf(ask(NextBeat{}));
        if (next <= std::exchange(at, next) || next > range.to || !isAtText(now())) break;
        found.push_back(next);
    }
    for (const Bookmark& mark : now().progress.branch.bookmarks)
        if (mark.at.step >= range.from.step && mark.at.step <= range.to.step) found.push_back(mark.at);
    found.push_back(range.to);
    std::ranges::sort(found);
    found.erase(std::unique(found.begin(), found.end(), [](RunPlace a, RunPlace b) { return a.step == b.step; }),
                found.end());
    found.resize(std::min(found.size(), kMostStops));
    return found;
}

std::vector<ResultSpan> ExportedRun::resultsIn(ExportRange range) {
    if (now().progress.branch.tells || now().beside) return {};
    const EventId first = goTo(range.from).trace.size();
    const Trace& trace = goTo(range.to).trace;
    const Event* caption = trace.lastMoment(EventKind::Say, trace.size());
    std::vector<ResultSpan> spans = resultsOf(trace, now().progress.start.step, now().progress.branch);
    for (ResultSpan& span : spans) {
        const auto isOutside = [&](const KeptResult& one) {
            const EventId last = one.verdict ? one.verdict->event : std::min(span.events.end, trace.known()) - 1;
            return last < first || last >= trace.size() || span.events.first > last || (caption && last <= caption->id);
        };
        for (KeptResult& one : span.results)
            if (one.repeat && one.repeat->event >= trace.size()) one.repeat.reset();
        const KeptResult main = span.main();
        std::erase_if(span.results, isOutside);
        span.shown = std::min(static_cast<std::size_t>(std::ranges::find(span.results, main) - span.results.begin()),
                              span.results.size() - 1);
    }
    std::erase_if(spans, [](const ResultSpan& span) { return span.results.empty(); });
    return spans;
}

/// Actions without a result are shown as far as they came before the event `end`.
Batch ExportedRun::stillOfResult(const Verdict* result, EventId end, RunPlace limit) {
    constexpr std::int64_t kMostStepsHeld = 300;
    if (result) end = result->event + 1;
    if (const std::size_t next = now().trace.actionsBefore(end); next < now().trace.actions().end())
        limit = std::min(limit, RunPlace{now().trace.actions()[next].step, now().trace.actions()[next].time});
    Batch still = goTo(result ? RunPlace{result->step, result->time} : limit);
    if (!result) {
        if (still.progress.result.empty()) still.progress.result = resultOf(*withCopyOfRun().copyOfRun).clauses;
        ask(SendCopies{false});
        return still;
    }
    // A result that is known during an election is told only after the votes.
    const auto isTold = [&] { return now().view->subject.verdict == result->event; };
    const std::int64_t last = std::min(limit.step, result->step + kMostStepsHeld);
    for (std::int64_t step = result->step + 1; !isTold() && step <= last; ++step) ask(SeekTo{step});
    if (isTold()) {
        still = now();
        if (still.progress.result.empty()) still.progress.result = result->clauses;
        return still;
    }
    goTo(placeOf(still));
    const auto shown = std::make_shared<const ShownResult>(*withCopyOfRun().copyOfRun,
                                                           choiceAt(placeOf(*result), still.progress.branch.choices));
    ask(SendCopies{false});
    still.progress.result = result->clauses;
    still.progress.shownResult = shown;
    still.progress.view = shown->view().value_or(still.progress.view);
    return still;
}

Panel ExportedRun::panelOf(const ResultSpan& span, RunPlace limit, bool& isAll) {
    constexpr std::size_t kMostLines = 25;
    const auto panelAt = [&](std::size_t i) {
        return Panel{.still = stillOfResult(span.results[i].pictured(), span.events.end, limit),
                     .result = span.results[i]};
    };
    Panel panel = panelAt(span.shown);
    panel.number = span.experiment;
    panel.name = resultNumber(span, now().progress);
    const std::size_t first = span.shown - std::min(span.shown, kMostLines),
                      end = std::min(span.results.size(), span.shown + kMostLines + 1);
    for (std::size_t i = first; i < end; ++i)
        if (i != span.shown) (i < span.shown ? panel.before : panel.after).push_back(panelAt(i));
    isAll = isAll && end - first == span.results.size();
    return panel;
}

QStringList ExportedRun::omit(QStringList names) {
    if (names.isEmpty()) return {};
    const QStringList wanted = names;
    const Progress shown = now().progress;
    const RunPlace here = m_here;
    for (const BranchInfo* run : runsOfSandbox(shown.branches, shown.branch)) {
        if (run != &shown.branch && shown.start == RunPlace()) continue;
        if (run->id != now().progress.branch.id) show(run->id);
        for (const ResultSpan& span : resultsIn(whole())) {
            const QString number = resultNumber(span, now().progress);
            QString experiment = number;
            while (experiment.back().isLetter()) experiment.chop(1);
            if (!wanted.contains(number) && !wanted.contains(experiment)) continue;
            names.removeAll(number);
            names.removeAll(experiment);
            const Batch still = stillOfResult(span.main().pictured(), span.events.end, whole().to);
            m_omitted.emplace_back(still.view->step, still.trace.digest());
        }
    }
    if (shown.branch.id != now().progress.branch.id) show(shown.branch.id);
    m_here = here;
    return names;
}

std::vector<Panel> ExportedRun::panels(ExportRange range, Room room, bool& isAll) {
    std::vector<ResultSpan> results = resultsIn(range);
    std::map<std::int64_t, Panel> byStep;
    for (const RunPlace place : stops(range)) {
        const Batch& still = goTo(place);
        const bool isBlank = place.step == beginning().step && !results.empty() && noteOf(still).isEmpty();
        if (!isBlank) byStep[place.step] = {still};
    }
    const auto hasOwnWords = [](const ResultSpan& span) {
        return span.main().choice.isEdited() || !span.main().note.empty();
    };
    if (results.size() > room.results || results.size() + byStep.size() > room.panels)
        std::stable_partition(results.begin(), results.end(), hasOwnWords);
    std::size_t kept = 0;
    for (const ResultSpan& span : results) {
        if (byStep.size() >= room.panels || kept >= room.results) {
            isAll = false;
            break;
        }
        Panel panel = panelOf(span, range.to, isAll);
        const std::int64_t step = panel.still.view->step;
        const bool isOmitted = std::ranges::count(m_omitted, std::pair(step, panel.still.trace.digest())) > 0;
        kept += isOmitted ? 0 : 1;
        if (!isOmitted) byStep[step] = std::move(panel);
        else if (byStep.size() > 1) byStep.erase(step);
    }
    std::vector<Panel> found;
    found.reserve(byStep.size());
    for (auto& [step, panel] : byStep) {
        if (!found.empty() && found.back().number == panel.number)
            panel.previous = found.back().still.progress.shownResult;
        found.push_back(std::move(panel));
    }
    return found;
}

std::vector<KeyMoment> ExportedRun::keyMoments(ExportRange range) {
    const EventId first = goTo(range.from).trace.size();
    const Trace trace = goTo(range.to).trace;
    std::vector<KeyMoment> moments = shortened(keyMomentsOf(trace, first, m_openCalls), kMostMoments);
    for (KeyMoment& moment : moments) {
        const Event& e = *trace.find(moment.events.front());
        if (e.kind == EventKind::RecipeLearned)
            moment.answer = knownTo(e.actor.client(), trace.text(e.text), *goBehind(e.id).view);
        if (e.kind != EventKind::ClientReply || isForwarded(fields::Call{e}.op())) continue;
        for (const ClientView& client : goBehind(e.id).view->clients)
            if (client.id == e.actor.client() && client.newest.op == fields::Call{e}.op())
                moment.answer = client.newest;
    }
    return moments;
}

std::vector<Batch> ExportedRun::steps(ExportRange range, StepSize size, std::size_t most, bool& isAll) {
    constexpr std::size_t kMostTried = 1000;
    std::vector<Batch> found;
    goTo(range.from);
    while (found.size() < kMostTried && ask(StepForwardBy{size}).view->step < range.to.step &&
           now().view->now <= range.to.time) {
        if (!now().beside && !found.empty() && placeOf(now()) == placeOf(found.back())) break;
        found.push_back(now());
    }
    isAll = isAll && found.size() <= most && found.size() < kMostTried;
    if (found.size() <= most && found.size() < kMostTried) return found;
    std::vector<Batch> some;
    for (std::size_t i = 0; i < most; ++i) {
        const auto part = [&](auto all) {
            return all * static_cast<decltype(all)>(2 * i + 1) / static_cast<decltype(all)>(2 * most);
        };
        some.push_back(found.size() < kMostTried
                           ? found[part(found.size())]
                           : ask(SeekTo{range.from.step + part(range.to.step - range.from.step)}));
    }
    return some;
}

}  // namespace zab

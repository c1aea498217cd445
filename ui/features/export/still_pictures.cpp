// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/export/still_pictures.h"

#include "engine/runs/playback/shown_result.h"
#include "ui/drawing/scene/shape_builder.h"
#include "ui/drawing/scene/stage_news.h"
#include "ui/features/export/word_band.h"
#include "ui/views/followed_path.h"
#include "ui/views/motion/motion.h"
#include "ui/views/sequence/sequence_strokes.h"
#include "ui/views/timeline/timeline_scene.h"
#include "ui/views/views.h"
#include "ui/words/details/terminal_words.h"
#include "ui/words/narration/step_caption.h"
#include "ui/words/text/branch_words.h"
#include "ui/words/text/engine_text.h"
#include "ui/words/text/experiment_words.h"
#include "ui/words/text/verdict_words.h"

#include <cmath>

namespace zab {
namespace {

StageOptions optionsOfStill(const Batch& still, const Look& look) {
    constexpr EventId kToldEvents = 20'000;
    const BranchInfo& branch = still.progress.branch;
    const Scenario& scenario = branch.script->scenario;
    ClientStories stories;
    stories.take(still.trace, std::max(still.trace.firstShown(), still.trace.size() - kToldEvents), still.trace.size());
    StageOptions options;
    options.opened = look.view ? look.view->opened : scenario.shown.clients;
    const bool isChosen = look.view && look.view->followed != branch.path;
    const std::string followed = isChosen ? look.view->followed : calledPath(branch, still.trace);
    const bool isSelected = look.view && look.view->selection.path == followed;
    options.paths = stagePaths(scenario, pathForCards(*still.view, still.trace, followed, isSelected));
    options.variants = stageVariants(scenario);
    options.reasons = stageReasons(*still.view, still.trace);
    options.badge = badgeOf(still.progress, still.progress.asks || (still.beside && still.beside->progress.asks));
    options.differences = still.differences;
    options.highlights = still.progress.highlights;
    options.result = resultInsteadOfStep(still.progress, still.trace.myIds());
    options.isFile = true;
    if (!look.showsEverything && !(look.view && look.view->showsEverything)) options.details = still.progress.details;
    for (const ClientId client : options.opened) options.stories[client.value] = stories.of(client, still.trace);
    if (const auto& asking = still.progress.asking; asking && asking->stage == Asking::Stage::Revealed)
        options.evidence = asking->question->evidence.spots;
    if (const auto* shown =
            scenario.shown.clients.empty() ? nullptr : clientIn(*still.view, scenario.shown.clients.front());
        shown && shown->connected)
        options.treeServer = shown->server;
    const std::optional<WatchedServer> watch =
        branch.tells ? std::nullopt : newestWatchedServer(*still.view, still.trace);
    if (watch) options.treeServer = watch->server;
    if (!look.view) return options;
    options.hidePings = !look.view->pings;
    if (!watch || look.view->selection.server) options.treeServer = look.view->treeServer;
    options.moved = look.view->moved;
    options.cleared = look.view->cleared;
    options.selected = targetOf(look.view->selection);
    return options;
}

/// The captions of a typed lesson speak of what zkCli has printed.
Picture terminalPicture(const Batch& still, const Look& look, double width) {
    constexpr int kRows = 3, kLettersAcross = 72, kSmallest = 11;
    const auto lines = terminalLines(zkcli::lastTranscript(still.trace, *still.view), sentenceOf(still));
    WordBand band(look, width, std::max(qRound(width / kLettersAcross), kSmallest));
    for (const TerminalLine& line : lines.mid(firstShownLine(lines, kRows), kRows))
        band.write(line.text, line.kind == TerminalLine::Kind::Named ? FontRole::MonoStrong : FontRole::Mono,
                   line.kind == TerminalLine::Kind::Command ? Ink::Accent : Ink::Text, kRows);
    return band.take(kRows);
}

Picture onePicture(const Batch& still, ViewKind kind, const Look& look, QSizeF size) {
    StageOptions options = optionsOfStill(still, look);
    if (look.stepStart) options = optionsInsideStep(optionsOfStill(*look.stepStart, look), options);
    if (kind == ViewKind::Sequence) options.selected = {};
    const auto viewOf = [&](QSizeF room) {
        return pictureOf(buildView(kind, *still.view, still.trace, options, look.onScreen(), room), look.theme);
    };
    const auto viewAbove = [&](const Picture& footer) {
        if (footer.size.height() > size.height() / 3) return viewOf(size);
        Picture picture = viewOf(size - QSizeF(0, footer.size.height()));
        picture.addBelow(footer);
        return picture;
    };
    // The reader of a file cannot open the legend.
    if (kind == ViewKind::Sequence && canShow(kind, still.view->source))
        return viewAbove(
            pictureOf(sequenceKeyOf({*still.view, still.trace, options}, look.onScreen(), size), look.theme));
    if (zkcli::invitesTyping(*still.progress.branch.script))
        return viewAbove(terminalPicture(still, look, size.width()));
    return viewOf(size);
}

/// A slide stands alone, so it has neither the caption of a single step nor advice on what to press. An experiment
/// without a result is named instead.
QString slideTitleOf(const Batch& still) {
    if (isAtText(still) || still.progress.branch.tells || !still.progress.result.empty()) return sentenceOf(still);
    if (still.progress.shownResult && still.progress.shownResult->hasChosenAnswer()) return sentenceOf(still);
    const EventId decided = still.view->subject.verdict;
    if (const Verdict* verdict = decided == kNoEvent ? nullptr : still.trace.verdictAt(decided))
        return verdictText(*verdict, still.trace.myIds());
    for (const ResultSpan& span : resultsOf(still.trace, still.progress.start.step, still.progress.branch))
        if (span.events.first < still.trace.size() && still.trace.size() <= span.events.end)
            return resultTitle(resultNumber(span, still.progress), span.main(), still.trace);
    return sentenceOf(still);
}

}  // namespace

ViewKind Look::kindAt(const Batch& still) const {
    if (kind) return *kind;
    return viewNamed(view ? view->view : std::string()).value_or(still.progress.view);
}

Picture stagePicture(const Batch& still, const Look& look) {
    const ViewKind kind = look.kindAt(still);
    Picture picture =
        still.beside ? Picture{look.size, look.theme.color(Ink::Surface)} : onePicture(still, kind, look, look.size);
    picture.title = sentenceOf(still);
    if (!still.beside) return picture;
    const bool isUpright = look.size.height() > look.size.width();
    const QSizeF half = isUpright ? QSizeF(look.size) : QSizeF(look.size.width() / 2.0, look.size.height());
    for (const Batch* each : {&still, static_cast<const Batch*>(still.beside.get())}) {
        const bool isB = each->progress.comparison && each->progress.branch.id > each->progress.comparison->beside;
        WordBand name(look, half.width());
        name.write(QLatin1String(isB ? "B: " : "A: ") + branchName(each->progress.branch), FontRole::Strong,
                   Ink::Accent, 1);
        Picture side = name.take(1);
        side.addBelow(onePicture(*each, kind, look, half - QSizeF(0, side.size.height())));
        for (ShapeGroup& thing : side.groups)
            if (isB && !thing.key.isEmpty()) thing.key += QLatin1String("@B");
        picture.add(side, !isB ? QPointF() : isUpright ? QPointF(0, half.height()) : QPointF(half.width(), 0));
    }
    return picture;
}

Picture slidePicture(const Batch& still, const Look& look) {
    const QString title = look.kindAt(still) == ViewKind::Sequence ? slideTitleOf(still) : QString();
    WordBand band(look, look.size.width());
    band.write(title, FontRole::Strong, Ink::Text, 3);
    Picture slide = band.take(1);
    if (title.isEmpty() || slide.size.height() > look.size.height() / 2.0) return stagePicture(still, look);
    Look below = look;
    below.size.rheight() -= qRound(slide.size.height());
    slide.addBelow(stagePicture(still, below));
    slide.title = title;
    return slide;
}

Picture wordsPicture(const Batch& still, const Look& look, int leastLines) {
    WordBand band(look, look.size.width());
    const std::optional<Asking>& asking = still.progress.asking;
    band.write(sentenceOf(still), FontRole::Strong, still.progress.asks ? Ink::Accent : Ink::Text, 3);
    QStringList options;
    for (std::size_t i = 0; asking && asking->stage == Asking::Stage::Open && i < asking->question->choices.size(); ++i)
        options << QStringLiteral("(%1)\u00a0").arg(i + 1) + lessonText(asking->question->choices[i].text);
    band.write(options.join(QLatin1Char(' ')), FontRole::Body, Ink::Text, 2);
    band.write(noteOf(still), FontRole::Body, Ink::TextSoft, 2);
    return band.take(leastLines);
}

Picture timelinePicture(const Batch& whole, const Batch& from, const Batch& to, const Look& look) {
    Timeline line;
    line.follow(whole.trace, *whole.view, whole.view->now);
    const auto spotOf = [](const Batch& still) { return RunSpot{still.trace.size(), still.view->now}; };
    TimelineOptions options;
    const double letters = std::max(12, look.onScreen().leastPixels());
    options.size =
        QSizeF(look.size.width(), std::round(letters * (5.5 + (line.lanes() > 20 ? 1.6 : 4) * line.lanes())));
    const bool isRange = placeOf(from) < placeOf(to);
    const double first = isRange ? line.placeOf(spotOf(from), options.measure) : 0,
                 length = std::max(10.0, line.placeOf(spotOf(isRange ? to : whole), options.measure) - first);
    options.from = first - length / 50, options.span = length * 1.06;
    if (look.view && look.view->axis && !isRange) {
        options.measure = static_cast<AxisMeasure>(look.view->axis->measure);
        options.from = static_cast<double>(look.view->axis->from),
        options.span = std::max(10.0, static_cast<double>(look.view->axis->span));
    }
    options.cursor = spotOf(to);
    options.bookmarks = whole.progress.branch.bookmarks;
    options.selected = look.view ? look.view->selection.event : kNoEvent;
    Picture picture = pictureOf(timelineScene(line, options, look.onScreen()), look.theme);
    picture.title = branchName(whole.progress.branch);
    return picture;
}

Picture storyboardPicture(const std::vector<Panel>& panels, const Look& look) {
    constexpr double kGap = 16;
    const std::size_t columns = panels.size() == 4 ? 2 : 3;
    const auto results = experimentsAmong(panels);
    Picture strip{
        {0, 0}, look.theme.color(Ink::Surface), {}, exportTitle(panels.front().still.progress.branch, results)};
    Look ofResult = look;
    ofResult.view.reset();
    double top = kGap;
    for (std::size_t i = 0; i < panels.size(); ++i) {
        const Batch& still = panels[i].still;
        Picture tile = stagePicture(still, panels[i].number > 0 ? ofResult : look);
        QStringList heading{results > 0 ? panels[i].heading() : QString::number(i + 1),
                            roundTimeText(still.view->now, still.trace)};
        heading.removeAll(QString());
        WordBand band(look, tile.size.width());
        band.write(heading.join(QStringLiteral(" · ")), FontRole::Body, Ink::TextSoft, 2);
        tile.addBelow(band.take(1));
        const auto addRoutine = [&](const std::vector<Panel>& routine) {
            WordBand lines(look, tile.size.width());
            for (const QString& line : linesOf(routine)) lines.write(line, FontRole::Body, Ink::TextSoft, 3);
            if (!routine.empty()) tile.addBelow(lines.take(1));
        };
        addRoutine(panels[i].before);
        tile.addBelow(wordsPicture(still, look, 2));
        addRoutine(panels[i].after);
        ShapeBuilder(look.theme, 1)
            .rect(tile.groups.emplace_back(), QRectF(QPointF(), tile.size), 10, {}, look.theme.color(Ink::LineStrong));
        if (i > 0 && i % columns == 0) top = strip.size.height() + kGap;
        strip.add(tile, {kGap + static_cast<double>(i % columns) * (look.size.width() + kGap), top});
    }
    strip.size += QSizeF(kGap, kGap);
    return strip;
}

}  // namespace zab

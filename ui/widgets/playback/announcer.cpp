// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/playback/announcer.h"

#include "engine/core/platform/screen_reader.h"
#include "ui/bridge/trace_feed.h"
#include "ui/widgets/controls/reader_filter.h"
#include "ui/widgets/playback/caption_bar.h"
#include "ui/widgets/shell/shell.h"
#include "ui/words/comparison/comparison_words.h"
#include "ui/words/narration/step_caption.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/fault_words.h"
#include "ui/words/text/verdict_words.h"

#include <QAccessibleWidget>

#include <algorithm>

namespace zab {
namespace {

constexpr EventId kAnnouncedEvents = 400;  ///< The search for a decision covers only this many recent events.
/// A reader fetches the words some time after it is told of them, so they must stay for at least this long.
constexpr int kAnnouncementPauseMs = 150;

QAccessibleInterface* accessOfAnnouncer(const QString&, QObject* object) {
    auto* announcer = qobject_cast<Announcer*>(object);
    return announcer ? new QAccessibleWidget(announcer, QAccessible::Notification) : nullptr;
}

}  // namespace

Announcer::Announcer(Shell& shell, const CaptionBar& captions)
    : QWidget(&shell.window), m_bench(shell.bench), m_captions(captions), m_pause(this) {
    const Workbench& bench = shell.bench;
    QAccessible::installFactory(accessOfAnnouncer);
    filterReaderEvents();
    setFixedSize(1, 1);
    setAttribute(Qt::WA_TransparentForMouseEvents);
    m_pause.setSingleShot(true);
    m_pause.setInterval(kAnnouncementPauseMs);
    connect(&m_pause, &QTimer::timeout, this, &Announcer::speak);
    connect(&bench.feed, &TraceFeed::runEnded, this, [this] { m_heard = 0, m_unexplained.reset(); });
    connect(&bench.feed, &TraceFeed::eventsUndone, this, [this](EventId size) { m_heard = std::min(m_heard, size); });
    connect(&bench.feed, &TraceFeed::batchArrived, this, [this] { m_hasBatch = true; });
    connect(&shell, &Shell::refreshed, this, [this, &shell] {  // The caption is up to date by then.
        if (!shell.picture.isBehind() && std::exchange(m_hasBatch, false)) tellNews();
    });
    connect(&shell.messages, &Messages::announced, this, &Announcer::say);
}

void Announcer::say(const QString& words) {
    const QStringList lines = words.split(QLatin1Char('\n'));
    m_unspoken.removeIf([&lines](const QString& line) { return lines.contains(line); });
    m_unspoken << lines;
    if (!m_pause.isActive()) m_pause.start();
}

/// Qt 6.4 has no event for an announcement. On Linux, readers speak a notification that appears. On Windows, Qt
/// drops that event, so the system is told directly.
void Announcer::speak() {
    setAccessibleName(std::exchange(m_unspoken, {}).join(QLatin1Char('\n')));
    QAccessibleEvent event(this, QAccessible::ObjectShow);
    QAccessible::updateAccessibility(&event);
    platform::announce(effectiveWinId(), accessibleName().toStdU16String());
}

void Announcer::explain(EventId event) {
    const Trace& trace = m_bench.feed.trace();
    m_unexplained = event >= trace.size() ? std::optional(event) : std::nullopt;
    if (m_unexplained || event < trace.firstKept()) return;
    const Event& e = trace.at(event);
    say(e.rule == RuleId::None
            ? narrate(e, trace)
            : tr("%1: %2").arg(actorText(e.actor, trace), ruleSentence(shownEvent(e, trace), m_bench.feed.myIds())));
}

/// Speech is slower than play: while the run moves, only violations and the lesson's texts are told.
void Announcer::tellNews() {
    const Trace& trace = m_bench.feed.trace();
    const Progress& progress = m_bench.feed.progress();
    if (m_bench.feed.waits() && !progress.playing) return;  // in the middle of a step
    QStringList news = newViolations();
    const int text = progress.beat + m_bench.feed.beside().progress().beat;
    if (!progress.playing || text != m_text) {
        QStringList headlines = progress.comparison ? ComparisonWords::spoken(m_bench.feed) << m_captions.caption()
                                                    : QStringList(m_captions.caption());
        const ConditionBadge badge = badgeOf(progress, progress.asks);
        if (badge.condition && !progress.comparison) headlines << badgeText(*badge.condition, m_bench.feed.myIds());
        for (const QString& line : headlines)
            if (!m_headlines.contains(line)) news << line;
        m_headlines = headlines;
    }
    if (!progress.playing && !progress.asks && !progress.comparison && m_heard > 0)
        news << newDecision();  // nothing gives an answer away, and a run that has just been opened has no news
    news.removeAll(QString());
    if (news.isEmpty() && !progress.playing && trace.size() > m_heard)
        news << stepCaptionOf(trace, *m_bench.feed.view(), progress,
                              StepSize::Event);  // A step must always announce something.
    m_heard = trace.size();
    m_text = text;
    news.removeDuplicates();
    if (!news.isEmpty()) say(news.join(QLatin1Char('\n')));
    if (m_unexplained) explain(*m_unexplained);
}

QStringList Announcer::newViolations() const {
    const Trace& trace = m_bench.feed.trace();
    EventId first = trace.size();  // Violations are rare, so most frames need not read any events.
    for (const PropertyView& property : m_bench.feed.view()->properties)
        if (property.violated >= m_heard) first = std::min(first, property.violated);
    QStringList told;
    for (EventId id = std::max(first, trace.firstKept()); id < trace.size(); ++id)
        if (trace.at(id).kind == EventKind::Violation) told << narrate(trace.at(id), trace);
    return told;
}

QString Announcer::newDecision() const {
    const Trace& trace = m_bench.feed.trace();
    for (EventId id = trace.size() - 1; id >= std::max({m_heard, trace.firstKept(), trace.size() - kAnnouncedEvents});
         --id)
        if (const Event& e = trace.at(id); e.rule != RuleId::None && !isNoise(e))
            return tr("%1: %2").arg(actorText(e.actor, trace),
                                    ruleSentence(shownEvent(e, trace), m_bench.feed.myIds()));
    return {};
}

}  // namespace zab

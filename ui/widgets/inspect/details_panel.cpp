// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/inspect/details_panel.h"

#include "engine/simulator/lab/milestone.h"
#include "ui/bridge/observed_client.h"
#include "ui/details/evidence_of.h"
#include "ui/text/event_text.h"
#include "ui/text/observation_words.h"
#include "ui/text/property_words.h"
#include "ui/widgets/controls/elided_label.h"
#include "ui/widgets/inspect/evidence_html.h"
#include "ui/widgets/playback/run_actions.h"
#include "ui/widgets/shell/shell.h"

#include <QFile>
#include <QTextBrowser>

namespace zab {
namespace {

/// With nothing selected, the newest key moment is explained, or the newest decision if the steps are smaller. So
/// stepping alone already answers "why?".
Selection newestDecision(const Trace& trace, bool stepsFinely) {
    constexpr EventId kNewestEvents = 400;
    const EventId first = std::max(trace.firstKept(), trace.size() - kNewestEvents);
    for (EventId id = trace.size() - 1; id >= first && !stepsFinely; --id)
        if (isMilestone(trace, id)) return Selection::ofEvent(id);
    for (EventId id = trace.size() - 1; id >= first; --id)
        if (trace.at(id).rule != RuleId::None && !isNoise(trace.at(id))) return Selection::ofEvent(id);
    return {};
}

/// The demo of the selected rule or bug; empty if there is none.
QString demoOf(const Selection& selection) {
    if (selection.kind != Selection::Kind::Variant) return {};
    const auto [seal, defect] = variantByName(selection.path);
    QString path;
    if (seal) path = QStringLiteral(":/exhibits/rule-%1.lab").arg(QString::fromStdString(selection.path));
    if (defect) path = QStringLiteral(":/exhibits/%1before.lab").arg(defectExhibits(*defect));
    return QFile::exists(path) ? path : QString();
}

QString paragraphHtml(const QString& html, const char* style = "") {
    return QStringLiteral("<p class='%1'>%2</p>").arg(QLatin1String(style), html);
}

QString linkHtml(const QString& target, const QString& text, const char* style = "") {
    return QStringLiteral("<a class='%1' href='%2'>%3</a>").arg(QLatin1String(style), target, text.toHtmlEscaped());
}

QString eventListHtml(const QString& title, const std::vector<Inspection::Link>& events) {
    QString html, when;
    for (const Inspection::Link& e : events) {
        const QString link = linkHtml(QStringLiteral("event:%1").arg(e.event), e.what, "plain");
        if (std::exchange(when, e.when) != e.when)
            html += QStringLiteral("<tr><td colspan='2' class='soft'>%1</td></tr>").arg(when.toHtmlEscaped());
        html += QStringLiteral("<tr><td><b>%1</b></td><td width='100%'>%2</td></tr>").arg(e.who.toHtmlEscaped(), link);
    }
    if (html.isEmpty()) return html;
    return paragraphHtml(title.toHtmlEscaped(), "heading") +
           QStringLiteral("<table cellspacing='0'>%1</table>").arg(html);
}

}  // namespace

DetailsPanel::DetailsPanel(Shell& shell) : m_shell(shell), m_title(new ElidedLabel) {
    m_title->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    addToHead(m_title, 1);
    connect(this, &TextDrawer::closeWanted, this, [&shell] { shell.hide("details"); });
    connect(this, &TextDrawer::linkClicked, this, &DetailsPanel::follow);

    constexpr int kReadingMs = 150;  // nobody reads faster
    m_soon.setSingleShot(true);
    m_soon.setInterval(kReadingMs);
    connect(&m_soon, &QTimer::timeout, this, &DetailsPanel::refresh);
    connect(&shell, &Shell::refreshed, this, [this] {
        if (!m_shell.progress().playing) refresh();
        else if (!m_soon.isActive()) m_soon.start();
    });
}

void DetailsPanel::showEvent(QShowEvent*) { refresh(); }

Selection DetailsPanel::subject() const {
    const Selection& selected = m_shell.bench.lens.selection();
    if (selected.kind != Selection::Kind::None || m_shell.progress().asks) return selected;
    if (m_shell.showsReal()) {
        const StepSize size = m_shell.part<RunActions>().engineSize().value_or(StepSize::Milestone);
        const Event* step = real::lastStepOf(m_shell.bench.feed.trace(), size);
        return step ? Selection::ofEvent(step->id) : Selection();
    }
    return newestDecision(m_shell.bench.feed.trace(), m_shell.part<RunActions>().stepSize() < RunActions::Step::Beat);
}

void DetailsPanel::inspectRun(const Selection& subject) {
    const Trace& trace = m_shell.bench.feed.trace();
    const ClusterView& view = *m_shell.bench.feed.view();
    const Progress& progress = m_shell.progress();
    m_inspection = inspect(subject, trace, view);
    const std::optional<Asking>& asking = progress.asking;
    const bool isAnswer = asking && asking->stage == Asking::Stage::Revealed &&
                          subject == Selection::ofEvent(asking->question->evidence.event);
    m_explanation =
        isAnswer ? explainAnswer(asking->question->evidence.story, trace) : explain(subject, m_inspection, trace, view);
    if (progress.asks) m_explanation.next.clear();  // it could give the answer away
    m_evidence.reset();
}

// Of a real ensemble, only znodes have a state that is known in full.
void DetailsPanel::inspectReal(const Selection& subject) {
    const TraceFeed& feed = m_shell.bench.feed;
    const real::ObservedRun* run = m_shell.part<ObservedClient>().run();
    m_inspection = {};
    m_explanation = {};
    if (subject.kind == Selection::Kind::Znode) {
        m_inspection = inspect(subject, feed.trace(), *feed.view());
        m_inspection.also.clear();
    } else {
        m_inspection.badge = subject.kind == Selection::Kind::Server
                                 ? actorText(subject.server, m_shell.bench.feed.myIds())
                                 : tr("Details");
    }
    QString page;
    for (const EventId id : run ? observationsBehind(subject, *run, feed.trace().size()) : std::vector<EventId>()) {
        const real::Observation& seen = run->at(id);
        const QString time =
            linkHtml(QStringLiteral("goto:%1").arg(id), timeText(run->timeAt(id + 1), m_shell.bench.feed.trace()));
        page +=
            paragraphHtml(time + ' ' + certaintyTag(seen.evidence.certainty) + sentenceHtml(real::bareSentence(seen)),
                          "heading") +
            linesHtml(seen.evidence);
    }
    if (page.isEmpty() && m_inspection.facts.empty())
        page = paragraphHtml(tr("Nothing is known about this up to here.").toHtmlEscaped(), "soft");
    m_evidence = page;
}

void DetailsPanel::refresh() {
    if (!isVisible()) return;
    const QString before = m_inspection.badge + m_inspection.title;
    if (m_shell.showsReal()) inspectReal(subject());
    else inspectRun(subject());
    setName(m_inspection.isEmpty() ? tr("Details") : m_inspection.badge);
    m_title->setText(m_inspection.title);
    setPage(html(), m_shell.mode.layout().textPixels, before == m_inspection.badge + m_inspection.title);
    page().setAccessibleName(tr("Details"));
    page().setAccessibleDescription(toText(m_inspection));
}

QString DetailsPanel::html() const {
    const Theme& theme = m_shell.bench.appearance.theme();
    QString page =
        QStringLiteral(
            "<style>a { color: %1; text-decoration: none; } .plain { color: %2; } .soft { color: %3; }"
            "p { margin: 4px 0; } p.heading { font-weight: 700; margin: 10px 0 6px 0; }"
            "p.fold { font-weight: 600; margin: 12px 0 4px 0; } td { padding: 0 10px 5px 0; }</style>")
            .arg(theme.color(Ink::Accent).name(), theme.color(Ink::Text).name(), theme.color(Ink::TextSoft).name());
    if (m_evidence) return page + evidenceStyle(theme) + stateHtml() + *m_evidence;
    if (m_inspection.isEmpty())
        return page +
               paragraphHtml(tr("Click a server, packet, or znode to see an explanation of its state.").toHtmlEscaped(),
                             "soft");
    QString rows;
    int number = 0;
    for (const auto& [event, sentence] : m_explanation.steps) {
        const QString text = event == kNoEvent ? sentence.toHtmlEscaped()
                                               : linkHtml(QStringLiteral("event:%1").arg(event), sentence, "plain");
        const QString label =
            m_explanation.steps.size() > 1 ? QStringLiteral("<td class='soft'>%1</td>").arg(++number) : QString();
        rows += QStringLiteral("<tr>%1<td>%2</td></tr>").arg(label, text);
    }
    if (!rows.isEmpty())
        page += paragraphHtml(m_explanation.question.toHtmlEscaped(), "heading") +
                QStringLiteral("<table cellspacing='0'>%1</table>").arg(rows);
    if (!demoOf(m_shell.bench.lens.selection()).isEmpty())
        page += paragraphHtml(linkHtml(QStringLiteral("demo:"), tr("Open the demo at the violation")));
    if (!m_explanation.next.isEmpty())
        page += paragraphHtml(tr("What happens next").toHtmlEscaped(), "heading") +
                paragraphHtml(m_explanation.next.toHtmlEscaped());
    // Without a story, the state is all there is to see.
    page += rows.isEmpty() ? stateHtml() : fold("state", tr("State"), stateHtml());
    return page + fold("events", tr("All events"), eventsHtml()) +
           fold("source", tr("In the ZooKeeper source code"), sourceHtml());
}

QString DetailsPanel::fold(const char* name, const QString& title, const QString& content) const {
    if (content.isEmpty()) return {};
    const bool isOpen = m_unfolded.contains(QLatin1String(name));
    const QString link = linkHtml(QStringLiteral("fold:") + QLatin1String(name),
                                  QStringLiteral("%1  %2").arg(QChar(isOpen ? 0x25be : 0x25b8)).arg(title), "plain");
    return paragraphHtml(link, "fold") + (isOpen ? content : QString());
}

QString DetailsPanel::stateHtml() const {
    QString rows, links;
    for (const auto& [name, value] : m_inspection.facts)
        rows += QStringLiteral("<tr><td class='soft'>%1</td><td>%2</td></tr>")
                    .arg(name.toHtmlEscaped(), value.toHtmlEscaped().replace(QLatin1Char('\n'), QLatin1String("<br>")));
    for (std::size_t i = 0; i < m_inspection.also.size(); ++i)
        links += paragraphHtml(linkHtml(QStringLiteral("also:%1").arg(i), m_inspection.also[i].text));
    return (rows.isEmpty() ? rows : QStringLiteral("<table cellspacing='0'>%1</table>").arg(rows)) +
           (links.isEmpty() ? links : paragraphHtml(tr("See also").toHtmlEscaped(), "soft") + links);
}

QString DetailsPanel::eventsHtml() const {
    if (m_inspection.event == kNoEvent) return {};
    const QString where = m_inspection.time == kNever
                              ? tr("Go to event %1").arg(m_inspection.event)
                              : tr("Go to event %1, at %2")
                                    .arg(m_inspection.event)
                                    .arg(timeText(m_inspection.time, m_shell.bench.feed.trace()));
    return paragraphHtml(linkHtml(QStringLiteral("goto:%1").arg(m_inspection.event), where)) +
           eventListHtml(tr("Caused by"), m_inspection.causes) + eventListHtml(tr("Led to"), m_inspection.effects);
}

QString DetailsPanel::sourceHtml() const {
    const Inspection& i = m_inspection;
    QString page;
    if (!i.rule.isEmpty()) {
        const QString rule = i.ofTheLab() ? tr("Rule %1 is part of the simulator, not ZooKeeper.").arg(i.rule)
                                          : tr("Rule %1, in %2: %3").arg(i.rule, i.program, i.source);
        page = paragraphHtml(i.why.toHtmlEscaped()) + paragraphHtml(rule.toHtmlEscaped(), "soft");
        if (!i.operands.isEmpty())
            page +=
                paragraphHtml(i.operands.toHtmlEscaped().replace(QLatin1String("   "), QLatin1String("<br>")), "soft");
    }
    if (i.section.isEmpty()) return page;
    return page + paragraphHtml(
                      linkHtml(QStringLiteral("section:") + i.section, tr("How ZooKeeper works, §%1").arg(i.section)));
}

void DetailsPanel::follow(const QUrl& link) {
    const QString kind = link.scheme(), value = link.path();
    Lens& lens = m_shell.bench.lens;
    if (kind == QLatin1String("section")) emit sectionWanted(value);
    if (kind == QLatin1String("goto")) m_shell.bench.client.seekToEvent(value.toLongLong());
    if (kind == QLatin1String("event")) lens.select(Selection::ofEvent(value.toLongLong()));
    if (kind == QLatin1String("also") && value.toUInt() < m_inspection.also.size())
        lens.select(m_inspection.also[value.toUInt()].target);
    if (kind == QLatin1String("demo") && m_shell.documents.open(demoOf(lens.selection())))
        m_shell.documents.goToViolation();
    if (kind != QLatin1String("fold")) return;
    if (!m_unfolded.remove(value)) m_unfolded.insert(value);
    refresh();
}

}  // namespace zab

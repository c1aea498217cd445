// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/inspect/details_panel.h"

#include "engine/simulator/trace/event_fields.h"
#include "ui/bridge/observed_client.h"
#include "ui/widgets/controls/row_folding.h"
#include "ui/widgets/inspect/drawer_html.h"
#include "ui/widgets/inspect/evidence_html.h"
#include "ui/widgets/playback/run_actions.h"
#include "ui/widgets/shell/shell.h"
#include "ui/widgets/stage/stage_view.h"
#include "ui/widgets/stage/twin_stages.h"
#include "ui/words/details/answer_words.h"
#include "ui/words/details/evidence_of.h"
#include "ui/words/details/plain_narrator.h"
#include "ui/words/glossary/glossary.h"
#include "ui/words/narration/step_caption.h"
#include "ui/words/text/engine_text.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/observation_words.h"
#include "ui/words/text/property_words.h"
#include "ui/words/text/verdict_words.h"

#include <QFile>
#include <QLabel>
#include <QTextBrowser>

namespace zab {
namespace {

/// With nothing selected, the folded parts follow the newest key moment, or the newest decision if the steps are
/// smaller.
Selection newestDecision(const Trace& trace, bool stepsFinely) {
    constexpr EventId kNewestEvents = 400;
    const EventId first = std::max(trace.firstShown(), trace.size() - kNewestEvents);
    for (EventId id = trace.size() - 1; id >= first && !stepsFinely; --id)
        if (trace.isKeyMoment(id)) return Selection::ofEvent(id);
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

PlainNarrator narratorOfDrawer(const Shell& shell) {
    const TraceFeed& feed = shell.bench.feed;
    return {feed.trace(), *feed.view(), shell.mode.layout().isQuiet ? feed.progress().details : ShownDetails()};
}

QString reasonsHtml(const Answer* answer, const Shell& shell) {
    QString page;
    if (answer)
        for (const QString& reason : narratorOfDrawer(shell).reasons(answer->facts))
            page += paragraphHtml(reason.toHtmlEscaped());
    return page;
}

/// A newcomer gets the reasons that fit the lesson's picture, and is told where the rest is.
QString plainAnswerHtml(const Answer* answer, const Shell& shell) {
    const QString question = answer ? narratorOfDrawer(shell).wordsOf(answer->question) : QString();
    QString page = question.isEmpty() ? QString() : reasonsHtml(answer, shell);
    if (!page.isEmpty()) page.prepend(paragraphHtml(question.toHtmlEscaped(), "question"));
    return page +
           paragraphHtml(
               DetailsPanel::tr("The full explanation uses details that this lesson leaves out.").toHtmlEscaped(),
               "soft") +
           paragraphHtml(linkHtml(QStringLiteral("everything:"), DetailsPanel::tr("Show everything")));
}

QString storyHtml(const Question& question, const Shell& shell) {
    const Evidence& evidence = question.evidence;
    QString rows, before;
    int number = 0;
    std::size_t index = 0;
    // Two numberings would be mixed up.
    const bool hasOwnSteps = !stepsOfQuestion(lessonText(question.text)).isEmpty();
    for (const QString& sentence : narratorOfDrawer(shell).story(evidence)) {
        const QString target = QStringLiteral("event:%1").arg(evidence.story[index++]);
        const QString link =
            shell.mode.layout().isQuiet ? sentence.toHtmlEscaped() : linkHtml(target, sentence, "plain");
        if (!sentence.isEmpty() && std::exchange(before, sentence) != sentence)
            rows += QStringLiteral("<tr><td class='soft'>%1</td><td>%2</td></tr>")
                        .arg(hasOwnSteps ? QStringLiteral("·") : QString::number(++number), link);
    }
    return QStringLiteral("<table cellspacing='0'>%1</table>").arg(rows);
}

/// By itself, the sentence of a violated property would deny what the user has just seen.
QString violationHtml(const Selection& selection, const ClusterView& view) {
    const PropertyView* shown = findBy(view.properties, selection.path, &PropertyView::id);
    const std::optional<Property> property = propertyByName(selection.path);
    if (!property || !shown || shown->violated == kNoEvent) return {};
    const QString lead = paragraphText({violationText(*property), DetailsPanel::tr("That violates this guarantee:")});
    return paragraphHtml(lead.toHtmlEscaped());
}

bool isRuleOrProperty(const Selection& selection) {
    return selection.kind == Selection::Kind::Variant || selection.kind == Selection::Kind::Property;
}

bool isRoundChosen(const Shell& shell) {
    return shell.part<TwinStages>().stage().selection() == HitTarget{.kind = HitKind::Term, .path = "round"} &&
           shell.bench.lens.selection() == Selection() && !shell.showsReal();
}

/// Consecutive votes of one round, in which no server has two.
struct VoteBatch {
    const Event* last = nullptr;
    std::map<ServerId, ServerId> candidates = {};  ///< by voter
};

/// Returns the batches of the newest election that began before `now`, up to its end.
std::vector<VoteBatch> voteBatchesOf(const Trace& trace, EventId now) {
    constexpr EventId kMostEvents = 20'000;
    const Event* start = trace.newest({{EventKind::RoundStarted}, {}, now, trace.firstShown()});
    if (!start) return {};
    const Event* previous = trace.lastMoment(EventKind::LeaderEstablished, start->id);
    const EventId first = std::max({trace.firstShown(), start->id - kMostEvents, previous ? previous->id + 1 : 0});
    std::vector<VoteBatch> batches;
    std::map<ServerId, std::pair<ServerId, Round>> sent;
    for (EventId id = first; id < std::min(trace.size(), start->id + kMostEvents); ++id) {
        const Event& e = trace.at(id);
        if (e.kind == EventKind::LeaderEstablished) break;
        if (e.kind == EventKind::RoundStarted) sent.erase(e.actor.server());
        if (e.kind != EventKind::PacketSent || e.message != MessageType::Notification) continue;
        const fields::Vote vote{e};
        const ServerId voter = e.actor.server();
        const std::pair cast(vote.candidate(), vote.round());
        if (vote.state() != ServerState::Looking || !cast.first || std::exchange(sent[voter], cast) == cast) continue;
        const VoteBatch* open = batches.empty() ? nullptr : &batches.back();
        if (!open || fields::Vote{*open->last}.round() != vote.round() || open->candidates.contains(voter))
            batches.emplace_back();
        batches.back().last = &e;
        batches.back().candidates[voter] = vote.candidate();
    }
    return batches;
}

QString batchHtml(const VoteBatch& batch, const Trace& trace, bool isAhead) {
    const auto link = [&](const QString& text) {
        return linkHtml(QStringLiteral("moment:%1").arg(batch.last->id), text, isAhead ? "fold" : "");
    };
    std::map<QString, QStringList> voters;
    for (const auto& [voter, candidate] : batch.candidates)
        voters[candidate == voter ? DetailsPanel::tr("self") : actorText(candidate, trace)] << actorText(voter, trace);
    QStringList votes;
    for (const auto& [candidate, names] : voters) votes << link(listText(names) + QStringLiteral(" → ") + candidate);
    return QStringLiteral("<tr><td><nobr>%1</nobr></td><td>%2</td><td>%3</td></tr>")
        .arg(link(timeText(batch.last->time, trace)), link(QString::number(fields::Vote{*batch.last}.round())),
             votes.join(QLatin1String("<br>")));
}

/// After a click on a batch has gone back, the later ones stay in the table.
QString roundHtml(const Shell& shell) {
    const std::shared_ptr<const RunAhead>& ahead = shell.part<TwinStages>().stage().options().ahead;
    const Trace& trace = ahead ? ahead->trace : shell.bench.feed.trace();
    const EventId now = shell.bench.feed.trace().size();
    const QString growth = DetailsPanel::tr("It goes up with each attempt to elect a leader, not with each vote.");
    QString meaning = paragraphHtml(paragraphText({termNamed("round")->meaning(), growth}).toHtmlEscaped());
    QString rows;
    for (const VoteBatch& batch : voteBatchesOf(trace, now)) rows += batchHtml(batch, trace, batch.last->id >= now);
    if (rows.isEmpty()) return meaning;
    return meaning + paragraphHtml(DetailsPanel::tr("The votes of this election").toHtmlEscaped(), "heading") +
           QStringLiteral("<table cellspacing='0'><tr class='soft'><td>%1</td><td>%2</td><td>%3</td></tr>%4</table>")
               .arg(DetailsPanel::tr("Time"), DetailsPanel::tr("Round"), DetailsPanel::tr("Votes"), rows);
}

}  // namespace

DetailsPanel::DetailsPanel(Shell& shell) : m_shell(shell), m_answers(shell, this), m_title(wrappingLabel()) {
    addToHead(m_title, 1);
    connect(this, &TextDrawer::closeWanted, this, [&shell] { shell.hide("details"); });
    connect(this, &TextDrawer::linkClicked, this, &DetailsPanel::follow);

    connect(&m_answers, &AnswerPage::changed, this, [this] { showPage(true); });
    // Two parts of one card are the same selection, but different subjects.
    connect(&shell.part<TwinStages>().stage(), &StageView::targetClicked, this, &DetailsPanel::refresh,
            Qt::QueuedConnection);

    constexpr int kReadingMs = 150;  // nobody reads faster
    m_soon.setSingleShot(true);
    m_soon.setInterval(kReadingMs);
    connect(&m_soon, &QTimer::timeout, this, &DetailsPanel::refresh);
    connect(&shell, &Shell::refreshed, this, [this] {
        if (!m_shell.progress().playing) refresh();
        else if (!m_soon.isActive()) m_soon.start();
    });
}

void DetailsPanel::showEvent(QShowEvent*) {
    m_answers.setActive(true);
    refresh();
}

// While the window is being destroyed, the engine and the views may be gone.
void DetailsPanel::hideEvent(QHideEvent*) {
    QTimer::singleShot(0, this, [this] { m_answers.setActive(isVisible()); });
}

const std::vector<EventId>* DetailsPanel::storyOfAnswer() const {
    const std::optional<Asking>& asking = m_shell.progress().asking;
    const bool isAnswer = asking && asking->stage == Asking::Stage::Revealed &&
                          m_shell.bench.lens.selection() == Selection::ofEvent(asking->question->evidence.event);
    return isAnswer ? &asking->question->evidence.story : nullptr;
}

Selection DetailsPanel::subject() const {
    const Selection& selected = m_shell.bench.lens.selection();
    if (selected.kind != Selection::Kind::None || hasOpenQuestion(m_shell.progress())) return selected;
    if (m_shell.showsReal()) {
        const StepSize size = m_shell.part<RunActions>().engineSize().value_or(StepSize::Normal);
        const Event* step = real::lastStepOf(m_shell.bench.feed.trace(), size);
        return step ? Selection::ofEvent(step->id) : Selection();
    }
    return newestDecision(m_shell.bench.feed.trace(),
                          RunActions::isProtocolUnit(m_shell.part<RunActions>().stepSize()));
}

void DetailsPanel::inspectRun(const Selection& subject) {
    m_inspection = inspect(subject, m_shell.bench.feed.trace(), *m_shell.bench.feed.view());
    const bool isWholeRecipe = subject.kind == Selection::Kind::RecipePart && !subject.client;
    const bool isOnlyStory = storyOfAnswer() && !m_answers.answeredProblem();
    m_answers.update(!hasOpenQuestion(m_shell.progress()) && !isOnlyStory && !isRuleOrProperty(subject) &&
                     !isWholeRecipe && !isRoundChosen(m_shell));
    m_evidence.reset();
}

// Of a real ensemble, only znodes have a state that is known in full.
void DetailsPanel::inspectReal(const Selection& subject) {
    const TraceFeed& feed = m_shell.bench.feed;
    const real::ObservedRun* run = m_shell.part<ObservedClient>().run();
    m_inspection = {};
    m_answers.update(false);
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
    const bool isOfEnsemble = !m_evidence && m_shell.bench.lens.selection().kind == Selection::Kind::None;
    setName(isOfEnsemble ? tr("Ensemble") : m_inspection.isEmpty() ? tr("Details") : m_inspection.badge);
    m_title->setText(isOfEnsemble || (m_answers.shown() && m_answers.isAboutPart()) ? QString() : m_inspection.title);
    if (m_shell.mode.layout().isQuiet) {
        m_title->clear();
        const Selection::Kind kind = m_shell.bench.lens.selection().kind;
        if (kind != Selection::Kind::Server && kind != Selection::Kind::Client) setName(tr("Details"));
    }
    if (isRoundChosen(m_shell)) setName(tr("Round"));
    showPage(isOfEnsemble || before == m_inspection.badge + m_inspection.title);
}

// An answer is for the whole class to read, while the lines of a real log need the room.
int DetailsPanel::textPixels() const {
    const WindowLayout& layout = m_shell.mode.layout();
    if (m_evidence) return layout.panelTextPixels;
    return layout.isPresenting() ? layout.panelTextPixels * 4 / 3 : layout.panelTextPixels * 8 / 7;
}

void DetailsPanel::showPage(bool keepsPlace) {
    setPage(html(), textPixels(), keepsPlace);
    const bool isQuiet = m_shell.mode.layout().isQuiet;
    setButtons(isQuiet ? QStringList() : m_answers.repairLabels());
    page().setAccessibleName(tr("Details"));
    if (isQuiet || isRoundChosen(m_shell)) return page().setAccessibleDescription(page().toPlainText());
    page().setAccessibleDescription((m_answers.reasonText() + QLatin1Char('\n') + toText(m_inspection)).trimmed());
}

QString DetailsPanel::html() const {
    const Theme& theme = m_shell.bench.appearance.theme();
    const auto color = [&theme](Ink ink) { return theme.color(ink).name(); };
    const QString style =
        QStringLiteral(
            "<style>a { color: %1; text-decoration: none; } .plain { color: %2; } .soft { color: %3; } .mark { color: %1; }"
            "p { margin: 3px 0; %7 } p.heading, p.question { font-weight: 700; margin: 10px 0 3px 0; }"
            "p.question { font-size: %4px; margin-top: 0; } p.related { font-weight: 600; }"
            "p.fold { font-weight: 600; margin: 10px 0 4px 0; } td { padding: 0 10px 5px 0; }"
            "td.button { color: transparent; font-weight: 600; white-space: nowrap; padding: %5px %6px; }"
            "td.outcome { padding: 0 0 0 8px; } a.fold { color: %3; } a.open { color: %2; }</style>")
            .arg(color(Ink::Accent), color(Ink::Text), color(Ink::TextSoft))
            .arg(textPixels() * 9 / 8)
            .arg(kButtonPadding.top() + 2)
            .arg(kButtonPadding.left())
            .arg(m_shell.mode.layout().isPresenting() ? QStringLiteral("font-weight: 500;") : QString());
    if (m_evidence) return style + evidenceStyle(theme) + stateHtml() + *m_evidence;
    if (isRoundChosen(m_shell)) return style + roundHtml(m_shell);
    const QString reason = reasonHtml();
    if (m_shell.mode.layout().isQuiet) return style + reason;
    return style + reason + foldsHtml(reason.isEmpty() && !m_answers.isWaiting());
}

QString DetailsPanel::reasonHtml() const {
    const Selection& selection = m_shell.bench.lens.selection();
    if (const std::optional<Asking>& asking = m_shell.progress().asking; asking && storyOfAnswer()) {
        QString page = paragraphHtml(tr("Why is that the answer?").toHtmlEscaped(), "question");
        if (const Problem::Asked* asked = m_answers.answeredProblem()) {
            page += asked->why ? reasonsHtml(m_answers.shown(), m_shell)
                               : paragraphHtml(lessonText(asking->question->reveal).toHtmlEscaped());
            page += paragraphHtml(tr("What happened").toHtmlEscaped(), "heading");
        }
        return page + storyHtml(*asking->question, m_shell);
    }
    if (isRuleOrProperty(selection) && !m_inspection.why.isEmpty()) {
        const QString demo =
            demoOf(selection).isEmpty()
                ? QString()
                : paragraphHtml(linkHtml(QStringLiteral("demo:"), tr("Open the demo at the violation")));
        return paragraphHtml(tr("What does this mean?").toHtmlEscaped(), "question") +
               violationHtml(selection, *m_shell.bench.feed.view()) + paragraphHtml(m_inspection.why.toHtmlEscaped()) +
               demo;
    }
    if (hasOpenQuestion(m_shell.progress()))
        return paragraphHtml(AnswerWords::openQuestionNote().toHtmlEscaped(), "soft");
    if (m_shell.mode.layout().isQuiet) return plainAnswerHtml(m_answers.shown(), m_shell);
    if (m_answers.shown() || m_answers.isWaiting()) return m_answers.html();
    return m_inspection.facts.empty()
               ? paragraphHtml(tr("This does not exist at this point in the run.").toHtmlEscaped(), "soft")
               : QString();
}

// Without a reason, the state is all there is to see.
QString DetailsPanel::foldsHtml(bool isStateOpen) const {
    QStringList links;
    QString unfolded;
    const auto fold = [&](const char* name, const QString& title, const QString& content) {
        if (content.isEmpty()) return;
        const bool isOpen = m_unfolded.contains(QLatin1String(name));
        links << linkHtml(QStringLiteral("fold:") + QLatin1String(name),
                          QStringLiteral("%1\u00a0%2").arg(QChar(isOpen ? 0x25be : 0x25b8), title),
                          isOpen ? "open" : "fold");
        if (isOpen) unfolded += content;
    };
    if (!isStateOpen) fold("state", tr("State"), stateHtml());
    fold("events", tr("Events"), eventsHtml());
    fold("source", tr("Source code"), sourceHtml());
    return (isStateOpen ? stateHtml() : QString()) + paragraphHtml(links.join(QLatin1String("&nbsp;&nbsp; ")), "fold") +
           unfolded;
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
    m_answers.follow(link);
    if (kind == QLatin1String("section")) emit sectionWanted(value);
    if (kind == QLatin1String("everything")) m_shell.actions.action("view.everything").trigger();
    if (kind == QLatin1String("goto")) m_shell.bench.client.seekToEvent(value.toLongLong());
    if (kind == QLatin1String("moment"))
        emit m_shell.part<TwinStages>().stage().buttonPressed({.kind = HitKind::Moment, .event = value.toLongLong()});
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

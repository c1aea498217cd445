// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/inspect/answer_page.h"

#include "engine/simulator/verdicts/clauses.h"
#include "ui/features/course/curriculum.h"
#include "ui/features/course/poll.h"
#include "ui/widgets/inspect/drawer_html.h"
#include "ui/widgets/results/result_chooser.h"
#include "ui/widgets/shell/shell.h"
#include "ui/widgets/stage/stage_controller.h"
#include "ui/widgets/stage/stage_view.h"
#include "ui/widgets/stage/twin_stages.h"
#include "ui/words/details/answer_words.h"
#include "ui/words/text/engine_text.h"
#include "ui/words/text/event_text.h"

#include <QRegularExpression>

namespace zab {
namespace {

/// `part` is what was clicked within the selected thing, such as one ballot in a server's box.
Subject subjectOf(const Selection& selection, const HitTarget& part) {
    using Kind = Subject::Kind;
    switch (selection.kind) {
        case Selection::Kind::Server:
            if (part.kind == HitKind::HeardLamp) return {Kind::Vote, part.server, part.other};
            if (part.kind == HitKind::Tally) return {Kind::Vote, part.server, part.server};
            if (part.kind == HitKind::Snapshot) return {Kind::Snapshot, selection.server};
            return {part.kind == HitKind::Eureka ? Kind::Eureka : Kind::Server, selection.server};
        case Selection::Kind::Client:
            if (part.kind == HitKind::Answer || (part.kind == HitKind::Badge && part.sequence != 0))
                return {.kind = Kind::Reply, .actor = selection.client, .path = part.path};
            return {Kind::Client, selection.client};
        case Selection::Kind::Link: return {Kind::Link, selection.server, selection.other};
        case Selection::Kind::Packet:
        case Selection::Kind::Event: return {.kind = Kind::Event, .event = selection.event};
        case Selection::Kind::Proposal:
            return {Kind::Write, selection.server, part.kind == HitKind::AckLamp ? part.other : ServerId(),
                    selection.zxid};
        case Selection::Kind::Znode:
            if (part.kind == HitKind::Watch) return {.kind = Kind::Watch, .actor = part.client, .path = selection.path};
            return {.kind = Kind::Znode, .actor = selection.server, .path = selection.path};
        case Selection::Kind::RecipePart:
            return {.kind = part.kind == HitKind::RecipeArrow ? Kind::Watch : Kind::Waiter,
                    .actor = selection.client,
                    .path = selection.path};
        default:
            if (part.kind != HitKind::Lookups) return {};
            return {.kind = Kind::Lookups, .lookups = LookupShare::unpacked(part.sequence)};
    }
}

/// Uses `server` if the subject does not name a server.
Selection selectionOfSubject(const Subject& subject, ServerId server) {
    switch (subject.kind) {
        case Subject::Kind::Server: return Selection::ofServer(subject.actor.server());
        case Subject::Kind::Client: return Selection::ofClient(subject.actor.client());
        case Subject::Kind::Write: return Selection::ofProposal(server, subject.zxid);
        case Subject::Kind::Znode: return Selection::ofZnode(server, subject.path);
        case Subject::Kind::Waiter: return Selection::ofRecipePart(subject.actor.client(), subject.path);
        default: return {};
    }
}

/// No line breaks between a number and its unit, or after the slash of a short path.
QString sentenceMarkup(const QString& text) {
    static const QRegularExpression whole(
        QStringLiteral(R"((\d[\d.]* (?:µs|ms|s|min)\b|(?<=^| )/[!-~]{1,24}(?![!-~])))"));
    return text.toHtmlEscaped().replace(whole, QStringLiteral("<nobr>\\1</nobr>"));
}

QString stepLinkHtml(const QString& sentence, EventId event) {
    if (event == kNoEvent) return sentenceMarkup(sentence);
    return QStringLiteral("<a class='plain' href='goto:%1' title='%2'>%3<span class='mark'>&nbsp;↩</span></a>")
        .arg(QString::number(event), AnswerPage::tr("Go to this step").toHtmlEscaped(), sentenceMarkup(sentence));
}

const CourseLesson* courseLessonBehind(const Answer* answer) {
    return answer ? findBy(courseLessons(), lessonBehind(*answer), &CourseLesson::number) : nullptr;
}

}  // namespace

AnswerPage::AnswerPage(Shell& shell, QObject* parent)
    : QObject(parent), m_shell(shell), m_explainer(shell.bench.client, shell.bench.feed, this) {
    connect(&m_explainer, &ExplainerClient::outlookArrived, this, &AnswerPage::changed);
    connect(&m_explainer, &ExplainerClient::decidingActionsArrived, this, [this] {
        update(!m_answers.empty());
        emit changed();
    });
}

void AnswerPage::setActive(bool isActive) {
    m_explainer.setActive(isActive);
    if (!isActive) update(false);
}

const Problem::Asked* AnswerPage::answeredProblem() const {
    const Poll& poll = m_shell.part<Poll>();
    const bool isAtAnswer = poll.isRevealed() && !poll.isAtQuestion() && !poll.isOnItsWay();
    const bool isChosen =
        isAtAnswer && m_shell.bench.lens.selection() == Selection::ofEvent(poll.question()->evidence.event);
    return isChosen ? poll.ofProblem() : nullptr;
}

Subject AnswerPage::subject() const {
    if (const Problem::Asked* asked = answeredProblem()) return asked->subject;
    const Selection& selection = m_shell.bench.lens.selection();
    const HitTarget& part = m_shell.part<TwinStages>().stage().selection();
    return subjectOf(selection, StageController::selectionOf(part) == selection ? part : HitTarget());
}

void AnswerPage::update(bool isWanted) {
    if (isWanted && std::exchange(m_subject, subject()) != m_subject) {
        m_chosen.reset();
        m_asked.reset();
    }
    m_answers = isWanted ? m_explainer.explain(m_subject) : std::vector<Answer>();
    const Problem::Asked* asked = isWanted ? answeredProblem() : nullptr;
    const auto isChosen = [&](const Answer& one) {
        return asked ? one.question.id == asked->why : one.question == m_chosen;
    };
    const auto chosen = std::ranges::find_if(m_answers, isChosen);
    if (asked && chosen == m_answers.end()) m_answers.clear();  // Another answer would be beside the point.
    m_shown = m_answers.empty() || chosen == m_answers.end() ? 0 : static_cast<std::size_t>(chosen - m_answers.begin());
    // A leader that the problem has just elected cannot be said to remain one.
    if (asked && asked->why == ClauseId::WhyLeads && !m_answers.empty())
        std::erase_if(m_answers[m_shown].facts, [](const Fact& one) { return one.clause.id == ClauseId::KeepsQuorum; });
    m_explainer.lookAhead(m_shell.progress().asksLater ? nullptr : shown());
    if (!m_answers.empty()) m_answers[m_shown] = m_explainer.withDecidingActions(m_subject, m_answers[m_shown]);
    m_explanation = m_answers.empty() ? Explanation() : m_explainer.explanationOf(m_subject);
    std::erase_if(m_explanation.changes, [](const ChangeLine& line) { return line.rank == Rank::Hidden; });
    highlight();
}

void AnswerPage::highlight() {
    std::vector<Evidence::Spot> spots;
    if (const Answer* answer = shown())
        for (const ActorId actor : answer->actors()) spots.push_back({actor, m_subject.zxid});
    m_shell.part<TwinStages>().stage().set(&StageOptions::named, std::move(spots));
}

QString AnswerPage::reasonText() const {
    const Answer* answer = shown();
    if (!answer) return {};
    const Trace& trace = m_shell.bench.feed.trace();
    QStringList sentences;
    if (!m_explanation.changes.empty()) sentences << AnswerWords::changesHeading();
    for (const ChangeLine& line : m_explanation.changes)
        if (line.rank != Rank::Bystander) sentences << AnswerWords::of(line.clause, trace);
    sentences << AnswerWords::of(answer->question, trace);
    for (const Fact& fact : factsToRead(*answer, m_explanation.changes)) sentences << AnswerWords::of(fact, trace);
    if (m_explanation.promise) sentences << AnswerWords::of(*m_explanation.promise, trace);
    return paragraphText(sentences);
}

QString AnswerPage::html() const {
    const Answer* answer = shown();
    if (!answer) return {};
    const Trace& trace = m_shell.bench.feed.trace();
    QString page = returnHtml() + changesHtml() +
                   paragraphHtml(sentenceMarkup(AnswerWords::of(answer->question, trace)), "question");
    for (const Fact& fact : factsToRead(*answer, m_explanation.changes))
        page += paragraphHtml(stepLinkHtml(AnswerWords::of(fact, trace), fact.event));
    return page + outlookHtml() + storyHtml() + (m_explanation.changes.empty() ? promiseHtml() : QString()) +
           relatedHtml();
}

QString AnswerPage::storyHtml() const {
    if (m_explanation.story.empty()) return {};
    const Trace& trace = m_shell.bench.feed.trace();
    QString page = paragraphHtml(AnswerWords::storyHeading(m_explanation.subject, trace).toHtmlEscaped(), "heading");
    for (const StoryLine& line : m_explanation.story)
        page += paragraphHtml(
            QStringLiteral("<span class='soft'>%1</span>&nbsp; %2")
                .arg(AnswerWords::timeOf(line), stepLinkHtml(AnswerWords::of(line, trace), line.fact.event)));
    return page;
}

QString AnswerPage::promiseHtml() const {
    if (!m_explanation.promise) return {};
    return paragraphHtml(tr("The promise").toHtmlEscaped(), "heading") +
           paragraphHtml(sentenceMarkup(AnswerWords::of(*m_explanation.promise, m_shell.bench.feed.trace())));
}

QString AnswerPage::changesHtml() const {
    if (m_explanation.changes.empty()) return {};
    const Trace& trace = m_shell.bench.feed.trace();
    const ShownResult* result = m_shell.part<ResultChooser>().result();
    QString page = paragraphHtml(AnswerWords::changesHeading().toHtmlEscaped(), "question");
    for (std::size_t i = 0; i < m_explanation.changes.size() && m_explanation.changes[i].rank != Rank::Bystander; ++i) {
        QString line = sentenceMarkup(AnswerWords::of(m_explanation.changes[i].clause, trace));
        if (result && result->choice.line == keyOfLine(m_explanation.changes[i].clause))
            line = QStringLiteral("<b>%1</b>").arg(line);
        if (result)
            line = QStringLiteral("<a class='plain' href='answer:%1' title='%2'>%3</a>")
                       .arg(QString::number(i), tr("Show this as the answer").toHtmlEscaped(), line);
        if (m_explanation.changes[i].subject != Subject())
            line += QStringLiteral("<a class='plain' href='change:%1'><span class='mark'>&nbsp;%2</span></a>")
                        .arg(QString::number(i), tr("Why?").toHtmlEscaped());
        page += paragraphHtml(line);
    }
    if (const QString bystanders = AnswerWords::bystandersLine(m_explanation.changes, trace); !bystanders.isEmpty())
        page += paragraphHtml(sentenceMarkup(bystanders), "soft");
    return page + paragraphHtml(linkHtml(QStringLiteral("view:sequence"), tr("Show the sequence")), "related") +
           promiseHtml() + QStringLiteral("<hr>");
}

QString AnswerPage::returnHtml() const {
    const bool isEarlier = m_asked && m_asked->branch == m_shell.progress().branch.id &&
                           m_shell.bench.feed.view()->step < m_asked->at.step;
    return isEarlier ? paragraphHtml(linkHtml(QStringLiteral("return:"), tr("Back to where you asked")), "related")
                     : QString();
}

QString AnswerPage::outlookHtml() const {
    const Trace& trace = m_shell.bench.feed.trace();
    const std::optional<Outlook>& ahead = outlook();
    QString page = paragraphHtml(AnswerWords::forecastHeading().toHtmlEscaped(), "heading");
    if (m_shell.progress().asksLater) return paragraphHtml(AnswerWords::questionAheadNote().toHtmlEscaped(), "soft");
    if (ahead ? ahead->forecast.empty() : shown()->goal.kind == Goal::Kind::None) return {};
    if (!ahead) return page + paragraphHtml(QStringLiteral("…"), "soft");
    QStringList lines;
    for (const Clause& line : ahead->forecast) lines << sentenceMarkup(AnswerWords::of(line, trace));
    page += paragraphHtml(lines.join(QLatin1String("<br>")));
    if (m_shell.progress().actsLater) page += paragraphHtml(AnswerWords::actionsAheadNote().toHtmlEscaped(), "soft");
    const std::optional<Attempt>& attempt = m_shell.progress().attempt;
    const auto isAllowed = [&attempt](const Command& command) { return !attempt || attempt->allows(command); };
    QString rows;
    for (std::size_t i = 0; i < ahead->repairs.size(); ++i) {
        const Repair& repair = ahead->repairs[i];
        if (!std::ranges::all_of(repair.commands, isAllowed)) continue;
        rows += QStringLiteral(
                    "<tr><td class='button' valign='middle'><a name='button%1'>%2</a></td>"
                    "<td class='outcome' width='100%' valign='middle'>%3</td></tr>")
                    .arg(QString::number(i), AnswerWords::of(repair.label, trace).toHtmlEscaped(),
                         sentenceMarkup(AnswerWords::of(repair.outcome, trace)));
    }
    if (rows.isEmpty()) return page;
    return page + paragraphHtml(AnswerWords::repairsHeading().toHtmlEscaped(), "heading") +
           QStringLiteral("<table width='100%' cellspacing='0'>%1</table>").arg(rows);
}

QStringList AnswerPage::repairLabels() const {
    QStringList labels;
    if (const std::optional<Outlook>& ahead = outlook(); ahead && shown())
        for (const Repair& repair : ahead->repairs) labels << AnswerWords::of(repair.label, m_shell.bench.feed.trace());
    return labels;
}

QString AnswerPage::relatedHtml() const {
    const Trace& trace = m_shell.bench.feed.trace();
    QString links;
    for (std::size_t i = 0; i < m_answers.size(); ++i)
        if (i != m_shown && !m_answers[i].isHidden)
            links += paragraphHtml(
                linkHtml(QStringLiteral("question:%1").arg(i), AnswerWords::of(m_answers[i].question, trace)),
                "related");
    if (const CourseLesson* lesson = m_shell.progress().branch.tells ? nullptr : courseLessonBehind(shown()))
        links += paragraphHtml(
            linkHtml(QStringLiteral("lesson:"), tr("Lesson %1: %2").arg(lesson->number).arg(lessonText(lesson->title))),
            "related");
    return links.isEmpty() ? links : paragraphHtml(tr("Related").toHtmlEscaped(), "heading") + links;
}

void AnswerPage::follow(const QUrl& link) {
    const std::size_t index = link.path().toUInt();
    if (link.scheme() == QLatin1String("goto") && returnHtml().isEmpty())
        m_asked = {m_shell.progress().branch.id, {m_shell.bench.feed.view()->step, m_shell.bench.feed.view()->now}};
    if (link.scheme() == QLatin1String("return") && m_asked) m_shell.bench.client.ask(SeekToPlace{m_asked->at});
    if (link.scheme() == QLatin1String("question") && index < m_answers.size()) {
        m_chosen = m_answers[index].question;
        update(true);
        emit changed();
    }
    if (link.scheme() == QLatin1String("change") && index < m_explanation.changes.size()) {
        const ServerId leader = m_shell.bench.feed.view()->leader;
        m_shell.bench.lens.select(
            selectionOfSubject(m_explanation.changes[index].subject, leader ? leader : ServerId{1}));
    }
    if (link.scheme() == QLatin1String("answer") && index < m_explanation.changes.size())
        m_shell.part<ResultChooser>().chooseLine(m_explanation.changes[index]);
    if (link.scheme() == QLatin1String("view")) m_shell.show(link.path().toStdString());
    if (link.scheme() == QLatin1String("button") && outlook() && index < outlook()->repairs.size())
        for (const Command& command : std::vector(outlook()->repairs[index].commands))
            emit m_shell.part<TwinStages>().stage().commandRequested(command);
    if (const CourseLesson* lesson = link.scheme() == QLatin1String("lesson") ? courseLessonBehind(shown()) : nullptr)
        m_shell.documents.open(lesson->path);
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/playback/stretches.h"

#include "engine/core/base/find.h"
#include "engine/runs/document/bookmark_texts.h"
#include "engine/runs/document/result_choices.h"
#include "engine/runs/playback/shown_result.h"
#include "ui/widgets/shell/shell.h"
#include "ui/words/text/branch_words.h"
#include "ui/words/text/experiment_words.h"
#include "ui/words/text/verdict_words.h"

#include <QFontMetrics>

#include <algorithm>

namespace zab {
namespace {

ViewKind viewOfTopic(Verdict::Topic topic) {
    switch (topic) {
        case Verdict::Topic::Leadership: return ViewKind::Election;
        case Verdict::Topic::Write: return ViewKind::Writes;
        case Verdict::Topic::Recovery: return ViewKind::Logs;
        case Verdict::Topic::Znode: return ViewKind::Tree;
        case Verdict::Topic::Lock: return ViewKind::Locks;
        case Verdict::Topic::Lookup: return ViewKind::Cap;
        case Verdict::Topic::Ensemble: break;
    }
    return ViewKind::Overview;
}

bool isHiddenFromClass(const Verdict* answer, const Shell& shell) {
    return answer && shell.mode.layout().isPresenting() && answer->step > shell.bench.feed.view()->step;
}

}  // namespace

void Stretches::list() {
    const Progress& progress = m_shell.progress();
    const bool isSandbox = m_shell.isSandbox() && !progress.comparison;
    m_all.clear();
    m_results = m_shell.part<QuestionWalk>().results();
    for (const BranchInfo* run : isSandbox ? runsOfLecture(progress.branches, progress.branch, progress.outline)
                                           : std::vector{&progress.branch}) {
        if (run != &progress.branch) {
            m_all.push_back({.otherRun = run->id});
            continue;
        }
        m_startUp = static_cast<int>(m_all.size());
        const RunBeginning& beginning = m_shell.bench.feed.trace().beginning();
        m_all.push_back({{beginning.followsHistory() ? beginning.event + 1 : 0}});
        for (const ResultSpan& span : m_results->spans) m_all.push_back({span.events, m_all.back().number + 1});
    }
}

void Stretches::arrange(double left, double right, const QFontMetrics& metrics) {
    if (empty()) return;
    constexpr double kShareOfStartUp = 0.4;
    const Stretch& wide = present();
    const double room = std::max(1.0, right - left);
    const auto shareOf = [&](const Stretch& one) { return &one == &own(0) && resultCount() > 0 ? kShareOfStartUp : 1; };
    const double shares = static_cast<double>(m_all.size()) - 1 + shareOf(own(0));
    const double wanted = metrics.horizontalAdvance(label(wide, room, metrics)) + metrics.height();
    const double ofWide = std::max(room * shareOf(wide) / shares, std::min(wanted, room / 2));
    for (Stretch& one : m_all) {
        one.left = left;
        left += &one == &wide ? ofWide : (room - ofWide) * shareOf(one) / (shares - shareOf(wide));
        one.right = left;
    }
}

const Stretch& Stretches::own(int number) const {
    return *(m_all.begin() + m_startUp + std::clamp(number, 0, resultCount()));
}

const Stretch& Stretches::present() const {
    int number = resultCount();
    while (number > 0 && own(number).span.first >= m_shell.bench.feed.trace().size()) --number;
    return own(number);
}

const Stretch& Stretches::at(double x) const {
    return *std::ranges::upper_bound(m_all.begin(), m_all.end() - 1, x, {}, &Stretch::right);
}

const BranchInfo* Stretches::runOf(const Stretch& stretch) const {
    return findBy(m_shell.progress().branches, stretch.otherRun, &BranchInfo::id);
}

const OwnQuestion* Stretches::questionOf(const Stretch& stretch) const {
    if (!stretch.isOwn()) return nullptr;
    const Stretch& next = own(stretch.number + 1);
    const EventId end = &next == &stretch ? INT64_MAX : next.span.first;
    for (const OwnQuestion& question : m_results->questions) {
        const EventId first = question.results.empty() ? kNoEvent : question.results.front().verdict->event;
        if (!question.text.empty() && stretch.span.first <= first && first < end) return &question;
    }
    return nullptr;
}

QString Stretches::wordsOf(const Stretch& stretch) const {
    if (const BranchInfo* run = runOf(stretch)) {
        const std::vector<StoredQuestion> questions = storedQuestionsOf(*run);
        return questions.empty() ? experimentLabel(*run) : QString::fromStdString(questions.front().text).simplified();
    }
    if (const OwnQuestion* question = questionOf(stretch)) return QString::fromStdString(question->text).simplified();
    return stretch.number > 0 ? resultLabel(resultOf(stretch).main(), m_shell.bench.feed.trace()) : tr("Startup");
}

QString Stretches::numberOf(const Stretch& stretch) const {
    return stretch.number > 0 ? resultNumber(resultOf(stretch), m_shell.progress()) : QString();
}

QString Stretches::label(const Stretch& stretch, double room, const QFontMetrics& metrics) const {
    if (room < 3 * metrics.height()) return {};
    const QString words = wordsOf(stretch);
    QString shown = metrics.elidedText(words, Qt::ElideRight, static_cast<int>(room));
    const qsizetype cut = shown.size() - 1;
    if (shown == words || words[cut].script() == QChar::Script_Han) return shown;
    // Half a word, or only a name such as C1, would be a riddle.
    const QString whole = words.first(std::max<qsizetype>(0, words.lastIndexOf(u' ', cut)));
    return whole.contains(u' ') ? whole + u'…' : QString();
}

QString Stretches::description(const Stretch& stretch) const {
    if (const BranchInfo* run = runOf(stretch))
        return (hasOwnQuestions(*run) ? wordsOf(stretch) : branchName(*run)) + QLatin1Char('\n') +
               tr("Click to return to this ensemble and its experiments.");
    if (stretch.number == 0) return wordsOf(stretch);
    const Trace& trace = m_shell.bench.feed.trace();
    constexpr std::size_t kMostOnEachSide = 3;
    const ResultSpan& span = resultOf(stretch);
    QStringList lines{resultTitle(numberOf(stretch), span.main(), trace)};
    if (isHiddenFromClass(span.main().verdict.get(), m_shell) || m_shell.part<QuestionWalk>().hidesForecast())
        return lines.front();
    if (const ResultChoice& choice = span.main().choice; choice.hasOwnAnswer())
        lines << tr("Your answer: %1").arg(QString::fromStdString(shownOwnText(choice.answer)));
    else if (span.main().verdict) lines << verdictText(*span.main().verdict, trace.myIds());
    const std::size_t end = std::min(span.results.size(), span.shown + kMostOnEachSide + 1);
    for (std::size_t i = span.shown - std::min(span.shown, kMostOnEachSide); i < end; ++i)
        if (i != span.shown)
            lines << (i < span.shown ? tr("Before: %1") : tr("Afterward: %1"))
                         .arg(clauseText(span.results[i].verdict->clauses.front(), trace.myIds()));
    return lines.join(QLatin1Char('\n'));
}

void Stretches::goTo(const Stretch& stretch) {
    forgetView();
    if (const BranchInfo* run = runOf(stretch)) {
        if (m_shell.mode.layout().isPresenting() && hasOwnQuestions(*run))
            return m_shell.part<QuestionWalk>().goTo(*run, 0);
        return m_shell.documents.show(BranchInfo(*run));
    }
    const Trace& trace = m_shell.bench.feed.trace();
    const Progress& progress = m_shell.progress();
    LabClient& client = m_shell.bench.client;
    if (stretch.number == 0)
        return progress.attempt ? client.ask(SeekToPlace{progress.start}) : client.ask(SeekToTime{});
    const bool isLater = resultOf(stretch).results.front().isLater;
    const EventId opening = isLater ? stretch.span.first : openingOf(stretch.span, trace);
    std::optional<Opened> opened;
    if (const Verdict* result = resultOf(stretch).main().verdict.get())
        opened = {progress.branch.id, opening, std::min(stretch.span.end, trace.known()), viewOfTopic(result->topic)};
    client.ask(SeekToEvent{opening});
    m_opened = opened;
}

void Stretches::goToAnswer(const Stretch& stretch) {
    const Verdict* answer = stretch.isOwn() && stretch.number > 0 ? resultOf(stretch).main().verdict.get() : nullptr;
    const bool isShown = answer && m_shell.bench.feed.view()->subject.verdict == answer->event;
    auto& questions = m_shell.part<QuestionWalk>();
    const bool isOnWall = isShown && !questions.isAtStart();
    const OwnQuestion* question = questionOf(stretch);
    forgetView();
    if (question && (m_shell.mode.layout().isPresenting() || !answer || isOnWall))
        questions.goTo(m_shell.progress().branch, question->start.step);
    else if (!answer || isOnWall || isHiddenFromClass(answer, m_shell)) goTo(stretch);
    else questions.goToResult(*answer);
}

ViewKind Stretches::followView() {
    const Progress& progress = m_shell.progress();
    const ClusterView& cluster = *m_shell.bench.feed.view();
    const Trace& trace = m_shell.bench.feed.trace();
    if (progress.keptView && !m_shell.mode.state().showsEverything()) return *progress.keptView;
    if (!m_opened || progress.choosesView || cluster.traffic.isOn || cluster.cap.eureka) return progress.view;
    if ((progress.shownResult && progress.shownResult->view()) || progress.view == ViewKind::History)
        return progress.view;
    EventId last = trace.size() - 1;
    if (progress.branch.id != m_opened->branch) {
        // An action there starts a branch. It may be a click in the view, which must not move under the pointer.
        const std::size_t actions = trace.actionsBefore(trace.size());
        const bool isAtAction = actions > 0 && trace.actions()[actions - 1].step + 1 == cluster.step;
        if (!isAtAction || progress.branch.parent != m_opened->branch) return progress.view;
        last = progress.branch.leftAt - 1;
    }
    if (last < m_opened->first || last >= m_opened->end) return progress.view;
    if (!m_opened->inherited && !m_shell.bench.feed.waits()) m_opened->inherited = progress.view;
    if (m_opened->inherited.value_or(progress.view) == progress.view) return m_opened->view;
    m_opened->end = last;
    return progress.view;
}

bool Stretches::goToNeighbor(bool forward) {
    const int place = m_startUp + present().number + (forward ? 1 : -1);
    if (place < 0 || place >= std::ssize(m_all)) return false;
    goTo(*(m_all.begin() + place));
    return true;
}

}  // namespace zab

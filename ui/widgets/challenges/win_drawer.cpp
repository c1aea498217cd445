// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/challenges/win_drawer.h"

#include "engine/teaching/explain/deciding_actions.h"
#include "engine/teaching/explain/subject_explanation.h"
#include "ui/bridge/sliced_job.h"
#include "ui/widgets/shell/shell.h"
#include "ui/words/details/answer_words.h"
#include "ui/words/text/command_words.h"
#include "ui/words/text/engine_text.h"
#include "ui/words/text/event_text.h"

#include <QTextBrowser>

#include <span>

namespace zab {
namespace {

QString movesOfWin(const Win& win, const MyIds& ids) {
    constexpr std::size_t kMostMovesShown = 8;
    QStringList moves;
    if (win.moves.size() > kMostMovesShown) moves << QChar(0x2026);
    for (const Command& move : std::span(win.moves).last(std::min(win.moves.size(), kMostMovesShown)))
        moves << actionWords(std::make_shared<const Command>(move), formatCommand(move, ids), ids);
    return moves.join(QStringLiteral(" → "));
}

QString winSectionHtml(const QString& heading, const QStringList& sentences) {
    QString html = QStringLiteral("<p style='margin: 0 0 3px 0'><b>%1</b></p>").arg(heading.toHtmlEscaped());
    return html + QStringLiteral("<p style='margin: 0 0 12px 0'>%1</p>").arg(paragraphText(sentences).toHtmlEscaped());
}

}  // namespace

WinDrawer::WinDrawer(Shell& shell) : m_shell(shell) {
    shell.addPanel({.id = kId,
                    .title = [] { return tr("Why you won"); },
                    .area = PanelSpec::Area::Side,
                    .isAvailable = [this] { return m_shell.progress().attempt && m_shell.progress().attempt->win; },
                    .widget = this});
    connect(this, &TextDrawer::closeWanted, this, [&shell] { shell.hide(kId); });
    connect(&shell, &Shell::refreshed, this, &WinDrawer::refresh);
}

void WinDrawer::refresh() {
    // On a narrow screen, the drawer would cover the picture that it explains.
    constexpr int kLeastWindowWidth = 1000;
    if (m_shell.picture.isBehind()) return;
    const Attempt before = std::exchange(m_attempt, m_shell.progress().attempt.value_or(Attempt()));
    seekDecidingMoves();
    showWin();
    if (m_attempt.win && !before.win && m_shell.window.width() >= kLeastWindowWidth) m_shell.show(kId);
    if (!m_attempt.win && before.win) m_shell.hide(kId);
}

void WinDrawer::seekDecidingMoves() {
    const auto& run = m_shell.bench.feed.copyOfRun();
    if (m_attempt.win == m_triedWin) return;
    m_job.cancel();
    m_triedWin = run ? m_attempt.win : nullptr;
    if (!m_triedWin) return;
    m_reasons = m_triedWin->answers;
    startSlices(m_job, withDecidingMoves(*run, m_attempt.startStep, m_triedWin->step, m_reasons), m_reasons,
                [this](const std::vector<Answer>& corrected) {
                    m_reasons = corrected;
                    showWin();
                });
}

void WinDrawer::showWin() {
    if (!m_attempt.win) return;
    const Win& win = *m_attempt.win;
    const Challenge& challenge = *m_attempt.challenge;
    const Trace& trace = m_shell.bench.feed.trace();
    QString html = winSectionHtml(tr("Your moves"), {movesOfWin(win, trace.myIds())});
    if (challenge.isRuleDisabled)
        html += winSectionHtml(tr("Without the rule"),
                               {QCoreApplication::translate("Seal", sealInfo(challenge.impossible->rule).broken)});
    if (m_shell.bench.feed.view()->step > win.step)
        html += winSectionHtml(tr("The run has moved on"), {tr("This is how things were when you won.")});
    for (const Phrase& detail : win.details)
        html += winSectionHtml(tr("What happened"), {engineSentence(trace.myIds().in(detail))});
    for (const Answer& answer : m_attempt.win == m_triedWin ? m_reasons : win.answers) {
        QStringList facts;
        for (const Fact& fact : factsToRead(answer)) facts << AnswerWords::of(fact, trace);
        html += winSectionHtml(AnswerWords::of(answer.question, trace), facts);
    }
    setName(tr("Why you won"));
    setPage(html, m_shell.mode.layout().panelTextPixels * 8 / 7, true);
    page().setAccessibleName(tr("Why you won"));
}

}  // namespace zab

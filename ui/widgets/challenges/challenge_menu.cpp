// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/challenges/challenge_menu.h"

#include "ui/bridge/share_code.h"
#include "ui/features/course/study_record.h"
#include "ui/widgets/shell/shell.h"
#include "ui/words/text/engine_text.h"

#include <QClipboard>
#include <QGuiApplication>

namespace zab {

ChallengeMenu::ChallengeMenu(Shell& shell) : QObject(&shell), m_shell(shell) {
    shell.actions.addMenu({"challenges", QT_TRANSLATE_NOOP("Shell", "Challenges"), unlisted("simulate", 90),
                           [this] { return entries(); }});
    shell.actions.add(
        {.id = "challenge.continue", .label = QT_TRANSLATE_NOOP("Shell", "Play a challenge"), .menu = {"lessons", 33}},
        [this] {
            if (m_shown && !m_wasWon) m_shell.mode.set(&WindowState::isHome, false);
            else openAfter(0);
        });
    shell.actions.add(
        {.id = "challenge.next", .label = QT_TRANSLATE_NOOP("Shell", "Next challenge"), .menu = {"challenges", 1}},
        [this] { openAfter(m_shipped ? m_shipped->number : 0); });
    connect(&shell.documents, &Documents::viewWanted, this, [this] { m_hasMoved = false; });
    connect(&shell.bench.feed, &TraceFeed::noticed, this, [this](const Notice& notice) {
        m_hasMoved = m_hasMoved || (notice.kind == Notice::Kind::Done && m_shown && !m_wasWon);
    });
    connect(&shell.bench.feed, &TraceFeed::batchArrived, this, &ChallengeMenu::followRun);
}

std::vector<MenuEntry> ChallengeMenu::entries() {
    std::vector<MenuEntry> levels{{tr("Easy")}, {tr("Medium")}, {tr("Hard")}};
    for (const CourseChallenge& each : courseChallenges()) {
        QString text = QStringLiteral("%1. %2").arg(each.number).arg(lessonText(each.script->title));
        if (const int moves = StudyRecord::fewestMoves(each); moves > 0)
            text = tr("%1  ✓ (moves: %2)").arg(text).arg(moves);
        levels.at(static_cast<std::size_t>(each.level - 1)).children.push_back({text, [this, &each] {
                                                                                    m_shell.documents.open(each.path);
                                                                                }});
    }
    levels.push_back({tr("Copy the share codes of my wins")});
    if (StudyRecord::challengesWon() > 0) levels.back().run = [this] { copyCodes(); };
    return levels;
}

void ChallengeMenu::copyCodes() {
    QStringList codes;
    for (const CourseChallenge& each : courseChallenges()) codes << StudyRecord::codeOfWin(each);
    codes.removeAll(QString());
    QGuiApplication::clipboard()->setText(codes.join(u' '));
    m_shell.messages.confirm(tr("Share codes copied: %1").arg(codes.size()));
}

void ChallengeMenu::openAfter(int number) {
    const std::vector<CourseChallenge>& all = courseChallenges();
    const auto after = [&](std::size_t skipped) -> auto& {
        return all[(static_cast<std::size_t>(number) + skipped) % all.size()];
    };
    std::size_t skipped = 0;
    while (skipped < all.size() && StudyRecord::fewestMoves(after(skipped)) > 0) ++skipped;
    m_shell.documents.open(after(skipped).path);
}

void ChallengeMenu::followRun() {
    const std::optional<Attempt>& attempt = m_shell.progress().attempt;
    if (const auto shown = attempt ? attempt->challenge : nullptr; std::exchange(m_shown, shown) != shown)
        m_shipped = shown ? courseChallengeOf(*m_shell.progress().branch.script) : nullptr;
    m_wasWon = attempt && attempt->win;
    if (!m_wasWon || !std::exchange(m_hasMoved, false) || !m_shipped) return;
    const auto record = [won = m_shipped, moves = attempt->moves](const SharedMoment& moment) {
        StudyRecord::noteWon(*won, moves, momentText(moment));
    };
    m_shell.bench.client.post(FetchMoment{shippedScripts(), record});
}

}  // namespace zab

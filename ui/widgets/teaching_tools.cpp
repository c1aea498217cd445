// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/teaching_tools.h"

#include "ui/models/poll.h"
#include "ui/widgets/appearance.h"
#include "ui/widgets/lesson_menu.h"
#include "ui/widgets/main_menu.h"
#include "ui/widgets/main_window.h"
#include "ui/widgets/message_bar.h"
#include "ui/widgets/plan_menus.h"
#include "ui/widgets/presenter_screens.h"
#include "ui/widgets/presenter_window.h"
#include "ui/widgets/question_actions.h"
#include "ui/widgets/question_panel.h"
#include "ui/widgets/stage_view.h"
#include "ui/widgets/study_bar.h"
#include "ui/widgets/study_map.h"
#include "ui/widgets/study_mode.h"

#include <QSettings>
#include <QStatusBar>

namespace zab {
namespace {

QString studiesAloneKey() { return QStringLiteral("window/studiesAlone"); }

}  // namespace

TeachingTools::TeachingTools(MainWindow& window, MainMenu& menus)
    : QObject(&window), poll(new Poll(window.client(), window.feed(), this)), questions(new QuestionActions(window.bench(), *poll, window)), study(new StudyMode(window.bench(), window.documents(), window.runActions(), *poll, window)), map(new QAction(this)), studyBar(new StudyBar(window.bench(), *study, *map)), plans(new PlanMenus(window.documents(), menus.lessons(), *study, window)), m_window(window), m_menu(new QMenu(&window)) {
    screens = new PresenterScreens(window, [this, &menus] { return std::make_unique<PresenterWindow>(m_window.bench(), m_window, m_window.runActions(), *menus.blank, *poll, *plans); });
    connect(map, &QAction::triggered, this, [this] { (new StudyMap(m_window.bench().appearance, *study, m_window))->open(); });
    connect(screens->on, &QAction::toggled, study->on, [this](bool lectures) { study->on->setChecked(study->on->isChecked() && !lectures); });
    connect(plans, &PlanMenus::failed, &window.messages(), &MessageBar::say);
    connect(plans, &PlanMenus::said, this, [this](const QString& sentence) { m_window.statusBar()->showMessage(sentence); });
    connect(&window.bench().appearance, &Appearance::languageChanged, this, &TeachingTools::retranslate);
    connectQuestions();
    makeMenus(menus);
    retranslate();
}

TeachingTools::~TeachingTools() { delete screens; }

void TeachingTools::connectQuestions() {
    auto* panel = new QuestionPanel(m_window.bench(), *poll, *questions, *study, m_window.narration(), m_window.stage());
    connect(panel, &QuestionPanel::said, this, &TeachingTools::said);
    connect(questions, &QuestionActions::chosen, this, [this](std::size_t option) {
        if (study->isAlone()) study->choose(option);
        else poll->setHands(option, poll->hands(option) + 1);
    });
    connect(poll, &Poll::changed, this, [this] {
        const bool rings = poll->isRevealed() && !poll->isOnItsWay();
        m_window.stage().setEvidence(rings ? poll->question()->evidence.spots : std::vector<Evidence::Spot>());
    });
}

void TeachingTools::makeMenus(MainMenu& menus) {
    m_menu->addActions({screens->on, screens->swap});
    m_menu->addSeparator();
    m_menu->addActions({questions->why, questions->tryIt, questions->voteAgain});
    menus.addMenu(m_menu);
    LessonMenu& lessons = menus.lessons();
    QAction* first = lessons.actions().constFirst();
    lessons.insertActions(first, {study->on, map});
    for (QMenu* plan : std::as_const(plans->menus)) lessons.insertMenu(first, plan);
    lessons.insertSeparator(first);
}

void TeachingTools::restoreSettings(bool firstStart) {
    study->on->setChecked(QSettings().value(studiesAloneKey()).toBool());
    studyBar->greet(firstStart);
}

void TeachingTools::saveSettings() const { QSettings().setValue(studiesAloneKey(), study->on->isChecked()); }

void TeachingTools::retranslate() {
    m_menu->setTitle(tr("Teachin&g"));
    map->setText(tr("My progress…"));
    map->setStatusTip(tr("A map of the ideas, with what you had right and wrong"));
    plans->retranslate();
}

}  // namespace zab

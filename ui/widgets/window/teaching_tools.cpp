// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/window/teaching_tools.h"

#include "ui/course/poll.h"
#include "ui/text/engine_text.h"
#include "ui/widgets/authoring/lesson_recorder.h"
#include "ui/widgets/authoring/worksheet_action.h"
#include "ui/widgets/classroom/phone_room.h"
#include "ui/widgets/classroom/presenter_screens.h"
#include "ui/widgets/classroom/presenter_window.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/controls/message_bar.h"
#include "ui/widgets/help/faq_page.h"
#include "ui/widgets/playback/narration_strip.h"
#include "ui/widgets/questions/ask_action.h"
#include "ui/widgets/questions/lesson_menu.h"
#include "ui/widgets/questions/plan_menus.h"
#include "ui/widgets/questions/question_actions.h"
#include "ui/widgets/questions/question_panel.h"
#include "ui/widgets/questions/study_bar.h"
#include "ui/widgets/questions/study_map.h"
#include "ui/widgets/questions/study_mode.h"
#include "ui/widgets/stage/stage_view.h"
#include "ui/widgets/window/main_menu.h"
#include "ui/widgets/window/main_window.h"

#include <QSettings>
#include <QStatusBar>

namespace zab {
namespace {

QString studiesAloneKey() { return QStringLiteral("window/studiesAlone"); }

}  // namespace

TeachingTools::TeachingTools(MainWindow& window, MainMenu& menus)
    : QObject(&window), poll(new Poll(window.client(), window.feed(), &window)), questions(new QuestionActions(window.bench(), *poll, window)), study(new StudyMode(window.bench(), window.documents(), window.runActions(), *poll, window)), map(new QAction(this)), studyBar(new StudyBar(window.bench(), *study, *map)), plans(new PlanMenus(window.documents(), menus.lessons(), *study, window)), phones(new PhoneRoom(window.bench(), window, window.stage())), recorder(new LessonRecorder(window.bench(), window.documents(), window)), m_window(window), m_menu(new QMenu(&window)), m_ways(new QMenu(&window)) {
    screens = new PresenterScreens(window, [this, &menus] { return makePresenter(*menus.blank); });
    connect(map, &QAction::triggered, this, [this] { (new StudyMap(m_window.bench().appearance, *study, m_window))->open(); });
    connect(screens->on, &QAction::toggled, study->on, [this, studied = false](bool lectures) mutable {
        if (lectures) studied = study->on->isChecked(), studyBar->endGreeting();
        study->on->setChecked(!lectures && (studied || study->on->isChecked()));
    });
    connect(plans, &PlanMenus::failed, &window.messages(), &MessageBar::say);
    connect(recorder, &LessonRecorder::said, this, &TeachingTools::said);
    connect(plans, &PlanMenus::said, this, &TeachingTools::tell);
    connect(&window.bench().appearance, &Appearance::languageChanged, this, &TeachingTools::retranslate);
    connectQuestions();
    connectPhones(*menus.blank);
    makeMenus(menus);
    retranslate();
}

TeachingTools::~TeachingTools() { delete screens; }

void TeachingTools::connectQuestions() {
    panel = new QuestionPanel(m_window.bench(), *poll, *questions, *study, m_window.narration(), m_window.stage());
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

void TeachingTools::connectPhones(const QAction& blank) {
    const auto showQuestion = [this] {
        PhoneQuestion shown;
        if (const Question* question = poll->question()) {
            shown.id = poll->round();
            shown.text = lessonText(question->text);
            for (const Question::Choice& choice : question->choices) shown.options << lessonText(choice.text);
            shown.open = poll->takesVotes();
            if (poll->isRevealed()) shown.right = static_cast<int>(question->right), shown.why = lessonText(question->reveal);
        }
        phones->setQuestion(shown);
    };
    connect(poll, &Poll::changed, phones, showQuestion);
    connect(&m_window.bench().appearance, &Appearance::languageChanged, phones, showQuestion);
    connect(phones, &PhoneRoom::voted, poll, &Poll::setPhones);
    connect(&m_window.narration(), &NarrationStrip::headlineChanged, phones, &PhoneRoom::setSentence);
    connect(&blank, &QAction::toggled, phones, &PhoneRoom::setBlank);
}

std::unique_ptr<PresenterWindow> TeachingTools::makePresenter(QAction& blank) {
    auto presenter = std::make_unique<PresenterWindow>(m_window.bench(), m_window, m_window.runActions(), blank, *poll, *plans);
    connect(phones, &PhoneRoom::phonesChanged, presenter.get(), [this, own = presenter.get()] { own->setPhones(phones->phones()); });
    connect(presenter.get(), &PresenterWindow::said, this, &TeachingTools::said);
    presenter->setPhones(phones->phones());
    return presenter;
}

void TeachingTools::makeMenus(MainMenu& menus) {
    m_menu->addActions({screens->on, screens->swap, phones->switchOn, phones->showCode});
    m_menu->addSeparator();
    QAction *ask = (new AskAction(m_window.bench(), m_window))->action, *faq = (new FaqPage(m_window.bench(), m_window.documents(), m_window))->action;
    m_menu->addActions({ask, questions->why, questions->tryIt, questions->voteAgain});
    m_menu->addSeparator();
    auto* worksheet = new WorksheetAction(m_window.bench(), m_window);
    m_menu->addActions({recorder->action, worksheet->action});
    connect(worksheet, &WorksheetAction::failed, &m_window.messages(), &MessageBar::say);
    connect(worksheet, &WorksheetAction::written, this, &TeachingTools::tell);
    connect(&m_window.stage(), &StageView::menuBegun, this, [this, ask, faq](QMenu* menu, ActorId of) {  // the projector has no menu bar
        if (of == ActorId()) menu->addActions({ask, faq, phones->switchOn});
    });
    menus.addMenu(m_menu);
    LessonMenu& lessons = menus.lessons();
    QAction* first = lessons.actions().constFirst();
    m_ways->addActions(lessons.steps());
    m_ways->addSeparator();
    m_ways->addActions({study->on, map});
    m_ways->addSeparator();
    for (QMenu* plan : std::as_const(plans->menus)) m_ways->addMenu(plan);
    lessons.insertActions(first, {faq, m_ways->menuAction()});
    lessons.insertSeparator(first);
}

void TeachingTools::restoreSettings(bool firstStart) {
    study->on->setChecked(QSettings().value(studiesAloneKey()).toBool());
    connect(study->on, &QAction::toggled, this, [](bool on) { QSettings().setValue(studiesAloneKey(), on); });
    studyBar->greet(firstStart);
}

void TeachingTools::tell(const QString& sentence) {
    m_window.statusBar()->showMessage(sentence);
    emit said(sentence);
}

void TeachingTools::retranslate() {
    m_menu->setTitle(tr("Teachin&g"));
    m_ways->setTitle(tr("Next lesson, plans, studying alone"));
    map->setText(tr("My progress…"));
    map->setStatusTip(tr("A map of the ideas, with what you had right and wrong"));
    plans->retranslate();
}

}  // namespace zab

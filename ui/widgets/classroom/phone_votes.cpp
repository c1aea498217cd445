// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/classroom/phone_votes.h"

#include "ui/features/course/poll.h"
#include "ui/widgets/classroom/class_screens.h"
#include "ui/widgets/classroom/class_window.h"
#include "ui/widgets/classroom/phone_cover.h"
#include "ui/widgets/classroom/phone_room.h"
#include "ui/widgets/classroom/presenter_words.h"
#include "ui/widgets/playback/caption_bar.h"
#include "ui/widgets/shell/shell.h"
#include "ui/words/text/engine_text.h"

namespace zab {
namespace {

PhoneQuestion phoneQuestionOf(const Poll& poll) {
    PhoneQuestion shown;
    const Question* question = poll.question();
    if (!question) return shown;
    shown.id = poll.round();
    shown.text = poll.words(question->text);
    for (const Question::Choice& choice : question->choices) shown.options << poll.words(choice.text);
    shown.open = poll.takesVotes();
    if (poll.isRevealed()) {
        shown.right = static_cast<int>(question->right);
        shown.why = lessonText(question->reveal);
    }
    return shown;
}

void showCodeToClass(const PhoneRoom& phones, const ClassScreens& screens) {
    const auto show = [&phones, &screens] {
        ClassWindow* window = screens.classWindow();
        if (!window) return;
        const PhoneCover* cover = phones.shownCover();
        if (cover) window->setCover([cover](QPainter& painter, QSize size) { cover->paintCode(painter, size); });
        else window->setCover({});
    };
    QObject::connect(&phones, &PhoneRoom::coverChanged, &screens, show);
    QObject::connect(&screens, &ClassScreens::opened, &phones, show);
}

}  // namespace

void addPhones(Shell& shell) {
    Poll& poll = shell.part<Poll>();
    auto* phones = new PhoneRoom(shell);
    const auto showQuestion = [phones, &poll] { phones->setQuestion(phoneQuestionOf(poll)); };
    QObject::connect(&poll, &Poll::changed, phones, showQuestion);
    QObject::connect(&shell.bench.appearance, &Appearance::languageChanged, phones, showQuestion);
    QObject::connect(phones, &PhoneRoom::listeningChanged, &shell,
                     [&shell](bool isListening) { shell.mode.set(&WindowState::hasPhones, isListening); });
    QObject::connect(phones, &PhoneRoom::voted, &poll, &Poll::setPhones);
    QObject::connect(&shell.part<CaptionBar>(), &CaptionBar::captionChanged, phones, &PhoneRoom::setSentence);
    QObject::connect(&shell.actions.action("blank"), &QAction::toggled, phones, &PhoneRoom::setBlank);
    auto* words = &shell.part<PresenterWords>();
    QObject::connect(phones, &PhoneRoom::phonesChanged, words, [phones, words] { words->setPhones(phones->phones()); });
    showCodeToClass(*phones, shell.part<ClassScreens>());
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/questions/question_actions.h"

#include "engine/core/base/find.h"
#include "engine/teaching/quiz/quiz.h"
#include "ui/features/course/poll.h"
#include "ui/features/course/skills.h"
#include "ui/features/course/study_record.h"
#include "ui/widgets/playback/announcer.h"
#include "ui/widgets/questions/lesson_menus.h"
#include "ui/widgets/questions/study_mode.h"
#include "ui/widgets/shell/shell.h"
#include "ui/widgets/stage/stage_view.h"
#include "ui/widgets/stage/twin_stages.h"
#include "ui/words/text/command_words.h"
#include "ui/words/text/engine_text.h"

namespace zab {

QuestionActions::QuestionActions(Shell& shell, Poll& poll, StudyMode& study)
    : QObject(&shell), m_shell(shell), m_poll(poll), m_study(study) {
    Actions& actions = shell.actions;
    LabClient& client = shell.bench.client;
    // Only the engine's thread uses the quizmaster, and a request that is on its way keeps it alive.
    actions.add(
        {.id = "question.ask",
         .label = QT_TRANSLATE_NOOP("Shell", "Ask a question here"),
         .tip = QT_TRANSLATE_NOOP("Shell",
                                  "Asks the class to predict what happens next. Press again for another question."),
         .keys = "A; ?",
         .menu = {"tools", 10},
         .isOnViewMenu = true},
        [&client, master = std::make_shared<QuizMaker>()] {
            client.ask(BranchOff{[master](const PlayedRun& run) { return master->ask(run, inPresentLanguage); }});
        });
    actions.addMenu({"question", QT_TRANSLATE_NOOP("Shell", "This question"), {"tools", 11}, {}, [&poll] {
                         return poll.question() != nullptr;
                     }});
    actions.add({.id = "question.why",
                 .label = QT_TRANSLATE_NOOP("Shell", "Why is that the answer?"),
                 .keys = "Y",
                 .menu = {"question", 2},
                 .isEnabled = [&poll] { return poll.isRevealed() && poll.hasEvidence(); }},
                [this] {
                    if (!isAtAnswer()) m_shell.bench.client.seek(m_poll.question()->revealedStep);
                    m_shell.bench.lens.select(Selection::ofEvent(m_poll.question()->evidence.event));
                    m_shell.show("details");
                    m_shell.part<Announcer>().explain(m_poll.question()->evidence.event);
                });
    actions.add({.id = "question.try",
                 .label = QT_TRANSLATE_NOOP("Shell", "Try the wrong answer"),
                 .tip = QT_TRANSLATE_NOOP("Shell", "Opens a branch in which that answer is correct"),
                 .keys = "T",
                 .menu = {"question", 3},
                 .isEnabled = [this] { return optionToTry().has_value(); }},
                [this, &client] {
                    client.ask(TryOption{optionToTry().value_or(0), inPresentLanguage,
                                         [ids = m_shell.bench.feed.myIds()](const Command& c) {
                                             return commandWords(c, ids).toStdString();
                                         }});
                });
    actions.add({.id = "question.again",
                 .label = QT_TRANSLATE_NOOP("Shell", "Vote again"),
                 .tip = QT_TRANSLATE_NOOP("Shell", "Returns to the question, clears the votes, and hides the answer"),
                 .keys = "V",
                 .menu = {"question", 4},
                 .isEnabled = [&poll] { return poll.question() != nullptr; }},
                [&client, &poll] {
                    if (poll.isOfClaim()) client.ask(SeekToCaption{1});
                    else client.seek(poll.question()->askedStep);
                    poll.voteAgain();
                });
    offerOptions();
    connect(&poll, &Poll::changed, this, &QuestionActions::followPoll);
    connect(&shell, &Shell::refreshed, this, &QuestionActions::showMessage);
    connect(&shell.bench.appearance, &Appearance::languageChanged, this, [this] {
        if (m_shell.messages.find("voting")) m_hasExplainedVoting = false;
    });
}

void QuestionActions::offerOptions() {
    for (std::size_t i = 0; i < Poll::kMostOptions; ++i) {
        const auto isOffered = [this, i] {
            return (m_poll.takesVotes() || m_poll.isRevealed()) && i < m_poll.question()->choices.size();
        };
        m_shell.actions.add({.id = "question.option" + std::to_string(i + 1),
                             .label = [i] { return tr("Choose option %1").arg(i + 1); },
                             .keys = std::to_string(i + 1),
                             .isEnabled = isOffered,
                             .isSearchable = false},
                            [this, i] { choose(i); });
    }
    m_shell.part<TwinStages>().stage().setAnswerTaker([this](const HitTarget& target) {
        const std::optional<std::size_t> option =
            m_poll.takesVotes() && m_poll.hasEvidence() ? optionAt(target) : std::nullopt;
        if (option) choose(*option);
        return option.has_value();
    });
}

// An option is a thing in the picture if its whole text is the name of that thing.
std::optional<std::size_t> QuestionActions::optionAt(const HitTarget& target) const {
    std::vector<std::string> names;
    if (target.kind == HitKind::LogCell) names.push_back(toString(target.zxid));
    // A write in flight stands in the same column as its entries.
    const std::vector<PacketView>& packets = m_shell.bench.feed.view()->packets;
    if (const PacketView* packet = findBy(packets, target.sequence, &PacketView::sequence);
        packet && target.kind == HitKind::Packet)
        names.push_back(toString(packet->zxid));
    if (target.client) names.push_back(toString(target.client));
    else if (target.server && !target.other) names.push_back(m_shell.bench.feed.myIds().name(target.server));
    const std::vector<Question::Choice>& choices = m_poll.question()->choices;
    const auto found = std::ranges::find_first_of(choices, names, {}, &Question::Choice::text);
    return found == choices.end() ? std::nullopt : std::optional<std::size_t>(found - choices.begin());
}

bool QuestionActions::isAtAnswer() const {
    return m_poll.isRevealed() && !m_poll.isAtQuestion() && !m_poll.isOnItsWay();
}

void QuestionActions::choose(std::size_t option) {
    if (m_poll.isRevealed()) {
        m_clicked = option;
        m_shell.messages.withdraw("question");  // so that it shows again if it was closed
    } else if (m_study.isAlone()) {
        m_study.choose(option);
    } else {
        m_poll.setHands(option, m_poll.hands(option) + 1);
        m_shell.messages.announce(tr("Votes for option %1: %2").arg(option + 1).arg(m_poll.hands(option)));
    }
    m_shell.refresh();
}

std::optional<std::size_t> QuestionActions::discussedOption() const {
    if (!m_poll.isRevealed() || !m_poll.hasEvidence()) return std::nullopt;
    const Question& question = *m_poll.question();
    std::optional<std::size_t> option = m_clicked ? m_clicked : m_study.firstChoice();
    if (option) return option == question.right ? std::nullopt : option;
    for (std::size_t i = 0; i < question.choices.size(); ++i)
        if (i != question.right && m_poll.votes(i) > (option ? m_poll.votes(*option) : 0)) option = i;
    return option;
}

std::optional<std::size_t> QuestionActions::optionToTry() const {
    std::optional<std::size_t> most = discussedOption();
    if (most && m_poll.canBeTried(*most)) return most;
    most.reset();
    for (std::size_t i = 0; i < Poll::kMostOptions; ++i)
        if (m_poll.canBeTried(i) && (!most || m_poll.votes(i) > m_poll.votes(*most))) most = i;
    return most;
}

// At the answer, the view rings what has decided it, and the details drawer explains that event.
void QuestionActions::followPoll() {
    if (!m_poll.isRevealed()) m_clicked.reset();
    const bool rings = m_poll.isRevealed() && !m_poll.isOnItsWay();
    m_shell.part<TwinStages>().stage().set(&StageOptions::evidence,
                                           rings ? m_poll.question()->evidence.spots : std::vector<Evidence::Spot>());
    if (isAtAnswer() != m_reason.has_value()) {
        const EventId reason = isAtAnswer() ? m_poll.question()->evidence.event : m_reason.value_or(kNoEvent);
        const Selection event = Selection::ofEvent(reason);
        Lens& lens = m_shell.bench.lens;
        if (reason != kNoEvent && lens.selection() == (isAtAnswer() ? Selection() : event))
            lens.select(isAtAnswer() ? event : Selection());
        m_reason = isAtAnswer() ? std::optional(reason) : std::nullopt;
    }
    m_shell.refresh();
}

void QuestionActions::tellVerdict(UserMessage& message, std::size_t option) const {
    const ProblemName& name = m_poll.problem()->name;
    const QString rebuttal = QString::fromStdString(m_poll.ofProblem()->rebuttals.at(option));
    const bool isOwn = m_study.firstChoice() == option;
    message.takesRoom = true;
    if (rebuttal.isEmpty()) {
        // The dots would not have moved after the first of two questions, or after a replay of a miss.
        message.text = tr("Correct. %1").arg(StudyRecord::isSolved(name) ? levelText(name.skill) : QString()).trimmed();
        message.level = UserMessage::Level::Done;
        return;
    }
    message.text =
        isOwn ? tr("Not quite. %1").arg(rebuttal) : tr("Option %1 is wrong. %2").arg(option + 1).arg(rebuttal);
    if (!isOwn || levelOf(name.skill).misses < 2) return;
    QAction* lesson = &m_shell.actions.action(LessonMenus::actionOf(lessonFor(name)));
    message.offers.push_back({tr("Open the lesson"), [lesson] { lesson->trigger(); }});
}

void QuestionActions::showMessage() {
    UserMessage message{.owner = "question", .text = m_study.words(), .isForClass = true};
    std::optional<std::size_t> option = isAtAnswer() ? discussedOption() : std::nullopt;
    if (!option && m_study.hasEarlyVerdict()) option = m_study.firstChoice();
    if (option && m_poll.ofProblem()) {
        tellVerdict(message, *option);
    } else if (option) {
        const Question::Choice& choice = m_poll.question()->choices[*option];
        message.text =
            choice.belief.empty()
                ? tr("Option %1 is wrong.").arg(*option + 1)
                : tr("Option %1 reflects a misconception: “%2”").arg(*option + 1).arg(lessonText(choice.belief));
    }
    if (option && m_poll.canBeTried(*option) && !m_shell.mode.state().isPlainStory())
        message.offers.push_back({tr("Try it"), [this] { m_shell.actions.action("question.try").trigger(); }});
    const WindowState& state = m_shell.mode.state();
    message.isLarge = option && m_study.isAlone() && !m_shell.mode.layout().isSmall;
    if (state.isHome) m_shell.messages.withdraw("question");
    else m_shell.messages.post(std::move(message));
    const bool isOfOthers = m_poll.hasEvidence() || m_poll.isOfClaim();
    if (m_poll.takesVotes() && isOfOthers && !m_study.isAlone() && !state.isPresenting() && !state.isHome)
        explainVoting();
    else m_shell.messages.withdraw("voting");
}

// The hint appears only at the first question. It stays after a vote, which may be a student's attempt to answer.
void QuestionActions::explainVoting() {
    if (std::exchange(m_hasExplainedVoting, true)) return;
    // A phone has no Enter key, and a longer hint would take a third of its picture.
    const QString text = m_shell.mode.layout().isSmall
                             ? tr("A tap adds a vote.")
                             : tr("Click an option to add a vote, or press Enter to record a show of hands.");
    m_shell.messages.post({.owner = "voting",
                           .text = text,
                           .until = UserMessage::Until::NextRun,
                           .offers = {{tr("I'm studying alone"), [this] { m_study.setOn(true); }}}});
}

}  // namespace zab

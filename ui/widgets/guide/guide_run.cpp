// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/guide/guide_run.h"

#include "ui/bridge/lab_client.h"
#include "ui/features/course/study_record.h"
#include "ui/widgets/playback/caption_bar.h"
#include "ui/widgets/playback/run_actions.h"
#include "ui/widgets/shell/shell.h"
#include "ui/words/text/engine_text.h"
#include "ui/words/text/event_text.h"

namespace zab {
namespace {

constexpr const char* kGuideMessage = "guide";

const char* toneOfTruth(Truth truth) {
    if (truth == Truth::HalfRight) return "halfRight";
    return truth == Truth::Right ? "right" : "wrong";
}

QString resultOfGuess(Truth guess, const ClaimGrade& grade) {
    if (guess == grade.truth) return GuideRun::tr("You got it.");
    return grade.accepts(guess) ? GuideRun::tr("Your answer counts too.") : GuideRun::tr("Not quite.");
}

}  // namespace

QString verdictOnClaim(const GuideEntry& claim, const ClaimGrade& grade) {
    const QString correction = GuideRun::tr("Write instead: %1").arg(guideWords(grade.correction));
    return paragraphText(
        {truthSentence(grade.truth), grade.truth == Truth::Right ? guideWords(claim.answer) : correction});
}

GuideRun::GuideRun(Shell& shell, QObject* parent) : QObject(parent), m_shell(shell) {
    connect(&shell, &Shell::refreshed, this, &GuideRun::follow);
    connect(&shell.documents, &Documents::opened, this, [this] {
        m_entry = nullptr;
        m_shell.mode.set(&WindowState::isRunOfGuide, false);
    });
    shell.addViewState([this](ViewState& view) { view.entry = m_entry ? m_entry->id : ""; },
                       [this](const ViewState& view) { resume(guideEntryNamed(QString::fromStdString(view.entry))); });
    // One press too many must not take the evidence away.
    shell.part<RunActions>().addGate([this] {
        const Progress& progress = m_shell.progress();
        return !m_entry || !m_entry->grade || m_isInWalk || !progress.branch.tells || progress.beat < m_place.answer;
    });
}

void GuideRun::openAt(const GuideEntry& entry, int GuidePlace::* caption, bool isInWalk) {
    std::optional<Script> script = guideScript(entry);
    const std::optional<GuidePlace> place = script ? guidePlaceIn(*script, entry) : std::nullopt;
    if (!script || !place || (caption == &GuidePlace::question && place->question == 0)) return;
    const BranchInfo& before = m_shell.progress().branch;
    const bool replaces = isInWalk && this->isInWalk() && !m_shell.isOpening() && before.tells && !before.hasWork();
    m_shell.documents.dropUnusedTour();
    // The run opens beside the current lesson, so that the student can return with L. Only a file with branches
    // replaces the lesson.
    if (script->others.empty()) m_shell.documents.openBeside(*script, replaces);
    else if (!m_shell.documents.open(entry.path())) return;
    for (int i = 0; i < (*place).*caption; ++i) m_shell.bench.client.nextBeat();
    begin(entry, *script, *place, isInWalk);
}

// A reload and a share code bring back the run, and only name its entry.
void GuideRun::resume(const GuideEntry* entry) {
    const std::optional<Script> script = entry ? guideScript(*entry) : std::nullopt;
    if (const std::optional<GuidePlace> place = script ? guidePlaceIn(*script, *entry) : std::nullopt)
        begin(*entry, *script, *place, false);
}

void GuideRun::begin(const GuideEntry& entry, const Script& script, const GuidePlace& place, bool isInWalk) {
    m_entry = &entry;
    m_title = script.title;
    m_place = place;
    m_guess.reset();
    m_wasAnswered = false;
    m_isInWalk = isInWalk;
    m_shell.mode.set(&WindowState::isRunOfGuide, true);
    m_shell.frame.focusView();
}

void GuideRun::judge(Truth guess) {
    m_guess = guess;
    StudyRecord::noteJudged(*m_entry, guess);
}

// An action of the student's makes another branch of the same script. A run out of a document has no file's name.
const GuideEntry* GuideRun::shown() const {
    if (!m_entry || m_shell.mode.layout().home) return nullptr;
    return m_shell.bench.client.script().title == m_title ? m_entry : nullptr;
}

void GuideRun::follow() {
    const Progress& progress = m_shell.progress();
    if (m_entry && (m_shell.isOpening() || m_shell.bench.feed.waits())) return;
    auto& captions = m_shell.part<CaptionBar>();
    if (!shown()) {
        captions.setClaim({});
        return m_shell.messages.withdraw(kGuideMessage);
    }
    if (const auto& grade = m_entry->grade) {
        // The student's own result comes first and sets the color, so that the claim's truth is not taken for their
        // grade. No class sees it.
        QStringList verdict{verdictOnClaim(*m_entry, *grade)};
        const char* tone = toneOfTruth(grade->truth);
        if (m_guess && !m_shell.mode.layout().isPresenting()) {
            verdict.prepend(resultOfGuess(*m_guess, *grade));
            tone = grade->accepts(*m_guess) ? "right" : "wrong";
        }
        captions.setClaim({tr("Claim: %1").arg(guideWords(m_entry->question)), lessonText(m_place.caption),
                           paragraphText(verdict), tone});
    } else {
        captions.setClaim({});
    }
    const bool isAnswered = progress.beat >= m_place.answer;
    tell(isAnswered && !m_shell.picture.isBehind());
    // A lesson goes on to other things after the answer.
    if (!std::exchange(m_wasAnswered, isAnswered) && isAnswered && progress.playing) m_shell.bench.client.post(Pause{});
}

void GuideRun::tell(bool isAnswered) {
    const GuideEntry* entry = m_entry;
    const QString advice = tr("Click Next or Play to find out.");
    // Until the answer, the class needs only a claim. The run asks its own question.
    UserMessage message{.owner = kGuideMessage, .text = {}, .takesRoom = true, .isForClass = isAnswered};
    if (!entry->grade) {
        message.text = isAnswered ? guideWords(entry->question) : paragraphText({guideWords(entry->question), advice});
    } else if (isAnswered && m_shell.progress().branch.tells) {
        message.text = lessonText(m_place.caption);
        if (!m_isInWalk) message.offers.push_back({tr("Next claim"), [this, entry] { emit nextClaimWanted(entry); }});
    } else if (!m_isInWalk && !isAnswered) {
        message.text = advice;
    }
    if (!m_isInWalk || !m_shell.mode.layout().isPresenting())
        message.offers.push_back({tr("Study guide"), [this, entry] { emit entryWanted(entry); }});
    m_shell.messages.post(std::move(message));
}

}  // namespace zab

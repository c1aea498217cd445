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

/// The student's own result comes first, so that "wrong" is not taken for their grade.
CaptionBar::Lead verdictOn(const GuideEntry& claim, const ClaimGrade& grade, const std::string& caption) {
    QStringList sentences{truthSentence(grade.truth)};
    if (const std::optional<Truth> said = StudyRecord::judgmentOf(claim)) {
        if (said == grade.truth) sentences.prepend(GuideRun::tr("You got it."));
        else
            sentences.prepend(grade.accepts(*said) ? GuideRun::tr("Your answer counts too.")
                                                   : GuideRun::tr("Not quite."));
    }
    return {lessonText(caption), paragraphText(sentences), toneOfTruth(grade.truth)};
}

}  // namespace

GuideRun::GuideRun(Shell& shell, QObject* parent) : QObject(parent), m_shell(shell) {
    connect(&shell, &Shell::refreshed, this, &GuideRun::follow);
    connect(&shell.documents, &Documents::opened, this, [this] {
        m_entry = nullptr;
        m_shell.mode.set(&WindowState::isRunOfGuide, false);
    });
    // One press too many must not take the evidence away.
    shell.part<RunActions>().addGate([this] {
        const Progress& progress = m_shell.progress();
        return !m_entry || !m_entry->grade || !progress.branch.tells || progress.beat < m_place.answer;
    });
}

void GuideRun::openAt(const GuideEntry& entry, int GuidePlace::* caption) {
    std::optional<Script> script = guideScript(entry);
    const std::optional<GuidePlace> place = script ? guidePlaceIn(*script, entry) : std::nullopt;
    if (!script || !place || (caption == &GuidePlace::question && place->question == 0)) return;
    // The run opens beside the current lesson, so that the student can return with L. Only a file with branches
    // replaces the lesson.
    if (script->others.empty()) m_shell.documents.openBeside(std::move(*script));
    else if (!m_shell.documents.open(entry.path())) return;
    for (int i = 0; i < (*place).*caption; ++i) m_shell.bench.client.nextBeat();
    m_entry = &entry;
    m_place = *place;
    m_wasAnswered = false;
    m_shell.mode.set(&WindowState::isRunOfGuide, true);
    m_shell.frame.focusView();
}

void GuideRun::follow() {
    const Progress& progress = m_shell.progress();
    if (m_entry && (m_shell.isOpening() || m_shell.bench.feed.waits())) return;
    // An action of the student's makes another branch of the same script.
    const bool isShown =
        m_entry && progress.branch.script &&
        QString::fromStdString(progress.branch.script->file).endsWith(m_entry->path().section(u'/', -1));
    auto& captions = m_shell.part<CaptionBar>();
    if (!isShown || m_shell.mode.state().isHome) {
        captions.setLead({});
        return m_shell.messages.withdraw(kGuideMessage);
    }
    if (m_entry->grade) captions.setLead(verdictOn(*m_entry, *m_entry->grade, m_place.caption));
    const bool isAnswered = progress.beat >= m_place.answer;
    tell(isAnswered);
    // A lesson goes on to other things after the answer.
    if (!std::exchange(m_wasAnswered, isAnswered) && isAnswered && progress.playing) m_shell.bench.client.post(Pause{});
}

void GuideRun::tell(bool isAnswered) {
    const GuideEntry* entry = m_entry;
    UserMessage message{.owner = kGuideMessage, .text = guideWords(entry->question), .takesRoom = true};
    // Until the answer, the class needs only a claim. The run asks its own question.
    message.isForClass = isAnswered || entry->grade;
    if (entry->grade) message.text = tr("Claim: %1").arg(message.text);
    if (!isAnswered) {
        const bool isSeenByClass = message.isForClass && m_shell.mode.layout().hasClassWindow;
        if (!isSeenByClass) message.text = paragraphText({message.text, tr("Click Next or Play to find out.")});
    } else if (const auto& grade = entry->grade) {
        const bool isRight = grade->truth == Truth::Right;
        message.text +=
            u'\n' + (isRight ? guideWords(entry->answer) : tr("Write instead: %1").arg(guideWords(grade->correction)));
        message.offers.push_back({tr("Next claim"), [this, entry] { emit nextClaimWanted(entry); }});
    }
    message.offers.push_back({tr("Study guide"), [this, entry] { emit entryWanted(entry); }});
    m_shell.messages.post(std::move(message));
}

}  // namespace zab

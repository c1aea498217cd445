// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/guide/guide_run.h"

#include "ui/bridge/lab_client.h"
#include "ui/features/course/study_record.h"
#include "ui/widgets/shell/shell.h"
#include "ui/words/text/event_text.h"

namespace zab {
namespace {

constexpr const char* kGuideMessage = "guide";

/// The next one that the student has not judged, from the start again if need be; nullptr if there is none.
const GuideEntry* nextOpenClaim(const GuideEntry& after) {
    const std::span<const GuideEntry> all = guideEntries();
    const auto first = static_cast<std::size_t>(&after - all.data());
    for (std::size_t i = 1; i < all.size(); ++i)
        if (const GuideEntry& entry = all[(first + i) % all.size()]; entry.truth && !StudyRecord::judgmentOf(entry))
            return &entry;
    return nullptr;
}

}  // namespace

GuideRun::GuideRun(Shell& shell, QObject* parent) : QObject(parent), m_shell(shell) {
    connect(&shell, &Shell::refreshed, this, &GuideRun::follow);
    connect(&shell.documents, &Documents::opened, this, [this] { m_entry = nullptr; });
    m_reading.setSingleShot(true);
    connect(&m_reading, &QTimer::timeout, this, &GuideRun::playOn);
}

bool GuideRun::open(const GuideEntry& entry, int GuidePlace::*text) {
    std::optional<Script> script = guideScript(entry);
    const std::optional<GuidePlace> place = script ? guidePlaceIn(*script, entry.moment) : std::nullopt;
    if (!script || !place || (text == &GuidePlace::question && place->question == 0)) return false;
    // A student asks in the middle of a lesson, to which L leads back. Only a file with branches needs the place of the
    // lesson.
    if (script->others.empty()) m_shell.documents.openBeside(std::move(*script));
    else if (!m_shell.documents.open(entry.path())) return false;
    for (int i = 0; i < (*place).*text; ++i) m_shell.bench.client.nextBeat();
    m_entry = &entry;
    m_place = *place;
    m_reading.stop();
    m_playedFrom = place->answer;
    m_shell.frame.focusView();
    return true;
}

void GuideRun::play(const GuideEntry& entry) {
    if (open(entry, &GuidePlace::start)) m_playedFrom = m_place.start - 1;
}

void GuideRun::stopAtQuestion(const GuideEntry& entry) { open(entry, &GuidePlace::question); }

void GuideRun::follow() {
    constexpr int kReadingMs = 4000;
    const Progress& progress = m_shell.progress();
    if (m_entry && (m_shell.isOpening() || m_shell.bench.feed.waits())) return;
    // An action of the student's makes another branch of the same script.
    const bool isShown =
        m_entry && progress.branch.script &&
        QString::fromStdString(progress.branch.script->file).endsWith(m_entry->path().section(u'/', -1));
    if (!isShown || m_shell.mode.state().isHome) return m_shell.messages.withdraw(kGuideMessage);
    tell(progress.beat >= m_place.answer);
    if (progress.beat >= m_place.answer) m_playedFrom = m_place.answer;
    // Play stops at each text on the way. A pause by the student is at no new text, so it lasts.
    if (progress.playing || progress.beat <= m_playedFrom || progress.beat >= m_place.answer) return;
    m_playedFrom = progress.beat;
    m_readingAt = m_shell.bench.feed.view()->step;
    if (progress.beat > 0 && m_shell.actions.action("speed.readingPauses").isChecked()) m_reading.start(kReadingMs);
    else playOn();
}

// A student who has stepped or acted meanwhile has taken over.
void GuideRun::playOn() {
    const bool isUntouched =
        m_entry && m_shell.bench.feed.view()->step == m_readingAt && m_shell.progress().beat == m_playedFrom;
    if (isUntouched && !m_shell.mode.state().isHome) m_shell.bench.client.ask(Play{.toText = true});
}

void GuideRun::tell(bool isAnswered) {
    const GuideEntry* entry = m_entry;
    UserMessage message{.owner = kGuideMessage, .text = guideWords(entry->question), .takesRoom = true};
    if (entry->truth) message.text = tr("Claim: %1").arg(message.text);
    if (entry->truth && isAnswered) {
        const bool wasRight = StudyRecord::judgmentOf(*entry) == entry->truth;
        message.text = paragraphText({wasRight ? tr("You got it.") : tr("Not quite."), truthSentence(*entry->truth),
                                      tr("“%1”").arg(guideWords(entry->question)), guideWords(entry->answer)});
        if (const GuideEntry* next = nextOpenClaim(*entry))
            message.offers.push_back({tr("Next claim"), [this, next] { emit entryWanted(next); }});
    }
    message.offers.push_back({tr("Study guide"), [this, entry] { emit entryWanted(entry); }});
    m_shell.messages.post(std::move(message));
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/guide/note_walk.h"

#include "ui/features/course/poll.h"
#include "ui/widgets/guide/guide_run.h"
#include "ui/widgets/playback/run_actions.h"
#include "ui/widgets/questions/study_mode.h"
#include "ui/widgets/shell/shell.h"

#include <algorithm>

namespace zab {
namespace {

Question questionOn(const GuideEntry& claim) {
    Question question;
    question.text = guideWords(claim.question).toStdString();
    question.reveal = verdictOnClaim(claim, *claim.grade).toStdString();
    for (const Truth truth : {Truth::Right, Truth::HalfRight, Truth::Wrong})
        question.choices.push_back({truthWord(truth).toStdString(), {}});
    question.right = static_cast<std::size_t>(claim.grade->truth);
    return question;
}

}  // namespace

NoteWalk::NoteWalk(Shell& shell, GuideRun& run) : QObject(&shell), m_shell(shell), m_run(run) {
    addActions();
    shell.part<RunActions>().addWalk(*this);
    connect(&shell, &Shell::refreshed, this, &NoteWalk::follow);
    connect(&shell.bench.appearance, &Appearance::languageChanged, this, [this] {
        for (const auto& [claim, question] : m_questions) *question = questionOn(*claim);
    });
    connect(&shell.part<StudyMode>(), &StudyMode::claimJudged, this,
            [this](std::size_t option) { m_run.judge(static_cast<Truth>(option)); });
}

void NoteWalk::addActions() {
    const auto sections = [this] {
        std::vector<MenuEntry> entries;
        for (const GuideTopic section : sectionsOfNote())
            entries.push_back({tr("%1 (%2)").arg(guideTopicTitle(section)).arg(claimsOfNote(section).size()),
                               [this, section] { begin(section); }});
        return entries;
    };
    m_shell.actions.addMenu({"guide.teach", QT_TRANSLATE_NOOP("Shell", "Teach the note"), {"lessons", 40}, sections});
    m_shell.actions.add({.id = "guide.note",
                         .label = QT_TRANSLATE_NOOP("Shell", "The whole study note"),
                         .tip = QT_TRANSLATE_NOOP("Shell", "Next leads through each claim, its run, and its verdict"),
                         .keys = "Shift+F4",
                         .menu = {"guide.teach"}},
                        [this] { begin({}); });
}

void NoteWalk::begin(std::optional<GuideTopic> section, const GuideEntry* first) {
    m_section = section;
    // A claim can be asked afresh, unless that would lose votes.
    std::erase_if(m_questions, [this](const auto& asked) { return !m_shell.part<Poll>().hasVotes(asked.second); });
    m_run.openInWalk(first ? *first : *claimsOfNote(section).front());
}

const GuideEntry* NoteWalk::neighbor(int distance) const {
    const std::vector<const GuideEntry*> claims = claimsOfNote(m_section);
    const std::ptrdiff_t place = std::ranges::find(claims, m_run.shown()) - claims.begin() + distance;
    return place >= 0 && place < std::ssize(claims) ? *(claims.begin() + place) : nullptr;
}

bool NoteWalk::isAtClaim() const {
    const Progress& progress = m_shell.progress();
    const Trace& trace = m_shell.bench.feed.trace();
    const bool isAtCaption = trace.size() > 0 && trace.at(trace.size() - 1).kind == EventKind::Say;
    return progress.beat < m_run.place().answer && isAtCaption && !progress.playing;
}

void NoteWalk::follow() {
    if (m_run.isInWalk() && (m_shell.isOpening() || m_shell.bench.feed.waits())) return;
    const Progress& progress = m_shell.progress();
    const GuideEntry* claim = m_run.isInWalk() && progress.branch.tells ? m_run.shown() : nullptr;
    std::optional<Poll::Claim> asked;
    if (claim && claim->grade && progress.beat > 0) {
        const Asking::Stage stage = isAtClaim() ? Asking::Stage::Open : Asking::Stage::Playing;
        std::shared_ptr<Question>& question = m_questions[claim];
        if (!question) question = std::make_shared<Question>(questionOn(*claim));
        asked = Poll::Claim{Asking{question, stage}};
        if (progress.beat >= m_run.place().answer) asked->asking.stage = Asking::Stage::Revealed;
        if (const std::optional<Truth> other = claim->grade->alsoAccepted)
            asked->alsoAccepted = static_cast<std::size_t>(*other);
    }
    Poll& poll = m_shell.part<Poll>();
    poll.setClaim(asked);
    // Options that nobody has chosen leave their room to the verdict.
    const bool isAtVerdict = asked && asked->asking.stage == Asking::Stage::Revealed;
    m_shell.mode.set(&WindowState::hasClaim, asked && (!isAtVerdict || poll.total() > 0));
}

bool NoteWalk::goOn(Stride stride) {
    if (!m_run.isInWalk()) return false;
    const Progress& progress = m_shell.progress();
    if (m_shell.isOpening() || (m_shell.bench.feed.waits() && !progress.playing)) return true;
    if (!progress.branch.tells) {
        // A what-if steps to its own result, and the walk then returns to the claim.
        const bool isOver = !progress.playing && !progress.awaitsVerdict && stride == Stride::ToStop;
        if (isOver) m_run.openInWalk(*m_run.shown());
        return isOver;
    }
    if (progress.beat >= m_run.place().answer || progress.broken) {
        if (const GuideEntry* next = neighbor(1)) m_run.openInWalk(*next);
        else emit ended(m_section);
    } else if (stride == Stride::Step) {
        return false;
    } else if (progress.playing) {
        m_shell.bench.client.ask(SeekToCaption{m_run.place().answer});
    } else {
        m_shell.bench.client.ask(Play{true});
    }
    return true;
}

bool NoteWalk::goBack(Stride stride) {
    if (!m_run.isInWalk() || !m_shell.progress().branch.tells) return false;
    if (m_shell.isOpening() || m_shell.bench.feed.waits()) return true;
    if (!isAtClaim()) {
        if (stride == Stride::ToStop) m_shell.bench.client.ask(SeekToCaption{m_run.place().start});
        return stride == Stride::ToStop;
    }
    if (const GuideEntry* earlier = neighbor(-1)) {
        m_run.openInWalk(*earlier);
        m_shell.bench.client.ask(SeekToCaption{m_run.place().answer});
    }
    return true;
}

}  // namespace zab

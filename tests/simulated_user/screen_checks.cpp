// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/simulated_user/screen_checks.h"

#include "engine/core/base/phrases.h"
#include "tests/simulated_user/clock.h"
#include "tests/simulated_user/computer.h"
#include "tests/simulated_user/replay_check.h"
#include "ui/features/course/poll.h"
#include "ui/widgets/guide/guide_run.h"
#include "ui/widgets/playback/caption_bar.h"
#include "ui/widgets/playback/run_actions.h"
#include "ui/widgets/shell/dialog_pages.h"
#include "ui/widgets/stage/stage_frame.h"
#include "ui/widgets/stage/stage_private.h"
#include "ui/widgets/stage/twin_stages.h"
#include "ui/words/narration/step_caption.h"
#include "ui/words/text/engine_text.h"

#include <QAbstractButton>
#include <QFile>
#include <QLabel>
#include <QRegularExpression>

#include <numeric>

namespace zab::tests {

void ScreenChecks::watchNewWindow() {
    Shell& shell = m_computer.shell();
    m_captions = &shell.part<CaptionBar>();
    m_shown = {};
    m_expiring.clear();
    const TraceFeed& feed = m_computer.feed();
    const auto forgetEvents = [this] {
        m_rules = {}, m_told = {};
        m_rules.forgetLastFrame();
    };
    connect(&feed, &TraceFeed::runEnded, this, [this, forgetEvents] {
        if (!m_left) m_left = m_shown;
        forgetEvents();
    });
    connect(&feed, &TraceFeed::eventsUndone, this, forgetEvents);
    connect(&feed, &TraceFeed::batchArrived, this, &ScreenChecks::seeBatch);
    connect(&feed, &TraceFeed::noticed, this, [](const Notice& notice) {
        if (notice.kind == Notice::Kind::BrokenPromise)
            giveUp("A check has failed in the engine", english(notice.text).c_str());
        // Esc may stop the search for a lesson's answers.
        if (notice.kind == Notice::Kind::BrokenLesson && notice.text != Phrase(say::answersNotSought))
            reportFault("A lesson is broken", english(notice.text).c_str());
    });
    connect(&m_computer.stage(), &StageView::frameChanged, this, [this] { m_hasNewFrame = true; });
    connect(&shell.documents, &Documents::viewWanted, this, [this] { m_maySelect = true; });
    connect(&shell.messages, &Messages::announced, this, [this](const QString& text) { m_expiring.erase(text); });
    connect(&shell.bench.appearance, &Appearance::languageChanged, &shell, [this] { m_hasNewLanguage = true; });
}

// A gesture may cut a motion short, and the picture then jumps.
void ScreenChecks::noteGesture() {
    if (!m_computer.runs()) return;
    m_rules.forgetLastFrame();
    if (!std::exchange(m_hasRested, false)) m_sizeAtRest = {}, m_hadClassWindow = false;
    m_runBefore = m_computer.window().client().run();
    m_expiring.clear();
    m_oldWords = {m_captions->caption(), m_captions->forClass().heading};
    for (const UserMessage& message : m_computer.shell().messages.all()) {
        if (message.until == UserMessage::Until::NextRun || message.until == UserMessage::Until::NextRequest)
            m_expiring.insert(message.text);
        m_oldWords << message.text;
    }
    // A gesture before the first frame of a run may select something in it.
    if (m_left || m_computer.isAnswered()) m_maySelect = m_left.has_value();
}

void ScreenChecks::seeBatch() {
    const TraceFeed& feed = m_computer.feed();
    m_told.noteBatch(feed, m_computer.shell().part<RunActions>().engineSize().value_or(StepSize::Normal),
                     m_captions->forClass().caption);
    if (const std::int64_t before = std::exchange(m_step, feed.view()->step); before != m_step) {
        m_isForward = m_step > before && (feed.movement().isStep || feed.movement().flows);
        m_keepsBadge = std::exchange(m_badge, feed.progress().badge) == feed.progress().badge;
        checkStepMoves();
        // A step that cuts a motion short, or has none, makes the picture jump.
        if (!m_isForward) m_rules.skipTo(*feed.view());
        else if (m_wasMoving || !m_computer.stage().isMoving()) m_rules.forgetLastFrame();
    }
    m_hasNewFrame = true;
}

void ScreenChecks::checkStepMoves() {
    const StageView& stage = m_computer.stage();
    const bool hasKeptItsSize = std::exchange(m_sizeAtRest, {}) == stage.size();
    if (hasKeptItsSize && m_computer.feed().movement().isStep && !m_left && stage.isVisible() && stage.isAnimated() &&
        !stage.isMoving())
        reportFault("A step has no motion");
}

void ScreenChecks::seeFrame() {
    if (m_hasNewLanguage) checkLanguage();
    m_wasMoving = m_computer.stage().isMoving();
    // After a slow turn of the engine, or at a high speed, a whole fade may have passed between two frames.
    const std::chrono::milliseconds last = std::exchange(m_frameTime, clock::elapsed());
    const double speed = std::max(1.0, m_computer.feed().movement().speed);
    if ((m_frameTime - last) * speed > std::chrono::milliseconds(2 * Computer::kFrameMs)) m_rules.forgetLastFrame();
    if (!std::exchange(m_hasNewFrame, false)) return;
    if (const std::optional<Left> left = std::exchange(m_left, std::nullopt)) checkFirstFrameOfRun(*left);
    checkClaim();
    if (m_computer.stage().isVisible() && m_computer.stage().view()) checkRules();
    m_shown = {m_captions->forClass().caption, m_computer.shell().bench.lens.selection()};
    m_digest = qHashMulti(m_digest, m_shown.caption, m_computer.feed().trace().digest());
}

void ScreenChecks::checkFirstFrameOfRun(const Left& left) {
    Shell& shell = m_computer.shell();
    StageView& stage = m_computer.stage();
    m_heading.clear();
    if (m_captions->forClass().caption == left.caption && !m_told.eventOf(left.caption) && !left.caption.isEmpty() &&
        shell.picture.isBehind())
        reportFault("The caption of the last run is below the next one", left.caption);
    auto& inside = StageViewAccess::of(stage);
    if (stage.isVisible() && labelsOf(inside.shownScene()) != labelsOf(inside.scene))
        reportFault("A run begins with the picture of another", labelsOf(inside.shownScene()).join('|'));
    const bool maySelect = m_maySelect || shell.part<Poll>().isRevealed();
    if (!maySelect && left.selection != Selection() && shell.bench.lens.selection() == left.selection)
        reportFault("A selection has outlasted its run");
    if (!maySelect && stage.selection() && shell.bench.lens.selection() == Selection())
        reportFault("A selection in the picture has outlasted its run");
    if ((stage.options().ahead && !m_maySelect) ||
        (!stage.options().evidence.empty() && !shell.part<Poll>().isRevealed()))
        reportFault("The picture's options have outlasted their run");
    if (m_runBefore == m_computer.window().client().run()) return;
    for (const UserMessage& message : shell.messages.all())
        if (m_expiring.contains(message.text)) reportFault("A message has outlasted its run", message.text);
}

void ScreenChecks::checkClaim() {
    const CaptionBar::ForClass words = m_captions->forClass();
    const Progress& progress = m_computer.progress();
    if (std::exchange(m_heading, words.heading) != words.heading || m_heading.isEmpty()) {
        m_claim = nullptr;
        for (const GuideEntry& claim : m_heading.isEmpty() ? std::span<const GuideEntry>() : guideClaims())
            if (m_heading == GuideRun::tr("Claim: %1").arg(guideWords(claim.question))) m_claim = &claim;
    }
    const Poll& poll = m_computer.shell().part<Poll>();
    const auto isAskedHere = [&](const LectureStop& stop) {
        return stop.run == progress.branch.id && stop.question.text == poll.question()->text;
    };
    const bool isOfRun = progress.asking && progress.asking->question.get() == poll.question();
    if (poll.question() && !poll.isOfClaim() && !isOfRun && std::ranges::none_of(progress.outline, isAskedHere))
        reportFault("The options are those of another run", poll.question()->text.c_str());
    if (!m_claim) return;
    const std::optional<std::string> file =
        progress.branch.script ? std::optional(progress.branch.script->file) : std::nullopt;
    // A run that has come out of a document or a share code does not know its file.
    const bool isOfOtherFile = file && QFile::exists(":/claims/" + QString::fromStdString(*file)) &&
                               !m_claim->path().endsWith(QString::fromStdString(*file));
    if (isOfOtherFile) reportFault("A claim stands above the run of another", m_heading);
    if (words.caption != m_shown.caption && words.caption.contains(verdictOnClaim(*m_claim, *m_claim->grade)))
        reportLine("claim", m_claim->id);
}

void ScreenChecks::checkLanguage() {
    if (!m_computer.isAnswered()) return;
    m_hasNewLanguage = false;
    static const QRegularExpression english("[a-z]{2,} [a-z]{2,} [a-z]{2,}"), chinese("\\p{Han}{2}");
    const bool isChinese = m_computer.shell().bench.appearance.language() == "zh_CN";
    for (const UserMessage& message : m_computer.shell().messages.all())
        if (message.level < UserMessage::Level::Problem && m_oldWords.contains(message.text) &&
            message.text.contains(chinese) != isChinese && (!isChinese || message.text.contains(english)))
            reportFault("A message has stayed in the other language", message.text);
}

void ScreenChecks::checkRules() {
    const TraceFeed& feed = m_computer.feed();
    auto& inside = StageViewAccess::of(m_computer.stage());
    const StageScene& picture = inside.shownScene();
    m_digest =
        qHashMulti(m_digest, picture.things.size(), picture.things.empty() ? 0 : picture.things.back().bounds.x());
    // The rules describe a step forward, in a single view.
    if (!m_isForward || m_computer.stage().kinds().size() > 1 || feed.view()->isReal())
        return m_rules.skipTo(*feed.view());
    const QString caption = m_captions->forClass().caption;
    const EventId told = feed.progress().comparison ? kNoEvent : m_told.eventOf(caption).value_or(kNoEvent);
    m_rules.see({picture, inside.scene, *feed.view(), feed.trace(), caption, told, feed.movement().flows, m_keepsBadge,
                 true, m_computer.stage().kinds().front()});
    for (const QString& kind : m_rules.faults.keys())
        reportFault("A frame is false. " + kind.section(':', 0, 0), kind + ", " + m_rules.faults.take(kind));
}

void ScreenChecks::checkDialogs() const {
    if (m_computer.shell().mode.layout().isSmall) return;
    for (const QWidget* dialog : openDialogsOf(m_computer.window()))
        if (dialog->findChild<QWidget*>("dialogPage") && dialog->maximumSize() == dialog->size())
            reportFault("A dialog has stayed at a phone's size", dialog->windowTitle());
}

void ScreenChecks::checkComparison() const {
    const TraceFeed& shown = m_computer.feed();
    if (!shown.progress().comparison || !m_computer.stage().isVisible()) return;
    const auto& twins = m_computer.shell().part<TwinStages>();
    const bool isAsked = shown.progress().asks || shown.beside().progress().asks;
    const auto check = [isAsked](const StageFrame& frame, const TraceFeed& feed) {
        // One branch must not give away the answer to the question of the other.
        const bool isSilent = isAsked && !feed.progress().asks;
        expectEqual(
            "The caption of a compared branch is out of date", frame.sentence(),
            isSilent ? QString() : headlineOf(narrationOf(feed.trace()), feed.trace(), *feed.view(), feed.progress()));
    };
    check(twins.shown(), shown);
    check(twins.beside(), shown.beside());
}

void ScreenChecks::checkTitleAndVotes() const {
    Shell& shell = m_computer.shell();
    const BranchInfo& run = m_computer.progress().branch;
    if (shell.mode.layout().home || shell.showsReal()) return;
    if (const QString title = m_computer.window().windowTitle(); !title.contains(lessonText(run.script->title)))
        reportFault("The title is that of another run", title);
    const Poll& poll = shell.part<Poll>();
    if (!poll.question() || poll.isOfClaim()) return;
    const auto stored = run.votes.find(poll.question()->askedStep);
    const std::vector<int> counts = stored == run.votes.end() ? std::vector<int>() : stored->second;
    if (poll.total() != std::reduce(counts.begin(), counts.end()))
        reportFault("The votes on the screen are not those of the run", poll.question()->text.c_str());
}

QString ScreenChecks::visibleTexts() const {
    QStringList texts{m_computer.window().windowTitle(), m_captions->caption(), m_captions->forClass().heading};
    static const QRegularExpression clock("\\d:\\d\\d");
    Actions& actions = m_computer.shell().actions;
    for (const ActionSpec& spec : actions.specs()) {
        const QAction& action = actions.action(spec.id);
        texts << action.text() + (action.isEnabled() ? "" : " (disabled)") + (action.isChecked() ? " (checked)" : "");
    }
    for (const UserMessage& message : m_computer.shell().messages.all()) texts << message.text;
    for (const QAbstractButton* button : m_computer.window().findChildren<QAbstractButton*>())
        // The presenter's clock has a timer of its own.
        if (button->isVisible() && !button->text().contains(clock)) texts << button->text();
    return texts.join('\n');
}

void ScreenChecks::seeRest() {
    Shell& shell = m_computer.shell();
    if (shell.picture.isBehind() || m_computer.stage().isMoving() || shell.messages.find("busy"))
        reportFault("The window does not come to rest");
    checkDialogs();
    checkComparison();
    checkTitleAndVotes();
    const WindowState& state = shell.mode.state();
    if (std::exchange(m_hadClassWindow, state.hasClassWindow()) && !state.presents && !state.hasPresenterView &&
        state.isBlank)
        reportFault("The blank of the class's screen has fallen on the lecturer");
    const StageView& stage = m_computer.stage();
    m_hasRested = true;
    m_sizeAtRest = stage.isVisible() && !stage.isProjected() ? stage.size() : QSize();
    const QStringList before = visibleTexts().split('\n');
    shell.refresh();
    const QStringList after = visibleTexts().split('\n');
    const auto [old, fresh] = std::ranges::mismatch(before, after);
    expectEqual("The window was out of date", old == before.end() ? "" : *old, fresh == after.end() ? "" : *fresh);
}

}  // namespace zab::tests

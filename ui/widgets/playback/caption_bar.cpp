// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/playback/caption_bar.h"

#include "ui/widgets/controls/frame_button.h"
#include "ui/widgets/controls/room_font.h"
#include "ui/widgets/controls/row_folding.h"
#include "ui/widgets/playback/caption_label.h"
#include "ui/widgets/playback/detour.h"
#include "ui/widgets/playback/lecture_lead.h"
#include "ui/widgets/playback/question_walk.h"
#include "ui/widgets/playback/run_actions.h"
#include "ui/widgets/playback/scrubber.h"
#include "ui/widgets/shell/shell.h"
#include "ui/widgets/shell/term_message.h"
#include "ui/words/comparison/comparison_words.h"
#include "ui/words/narration/narrator.h"
#include "ui/words/narration/reading_time.h"
#include "ui/words/narration/step_caption.h"
#include "ui/words/text/branch_words.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/verdict_words.h"

#include <QBoxLayout>
#include <QLabel>

namespace zab {
namespace {

QHBoxLayout* captionRow(QWidget* holder) {
    auto* row = new QHBoxLayout(holder);
    row->setContentsMargins({});
    row->setSpacing(8);
    return row;
}

/// Formats the clock beside the slider. Unlike durationText(), it drops digits and switches to minutes and hours to
/// stay within seven characters, so that the slider keeps its length.
QString elapsedText(SimTime time) {
    if (time < msec(10) && time.us % 1000 >= 100)
        return QStringLiteral("+%1.%2 ms").arg(time.us / 1000).arg(time.us / 100 % 10);
    // The captions round their times, and the clock beside them must agree.
    const std::int64_t ms = (time.us + 500) / 1000, tenths = (time.us + 50'000) / 100'000, seconds = tenths / 10;
    if (ms < 1000) return QStringLiteral("+%1 ms").arg(ms);
    if (seconds < 100) return QStringLiteral("+%1.%2 s").arg(seconds).arg(tenths % 10);
    if (seconds < 1000) return QStringLiteral("+%1 s").arg(seconds);
    return seconds < 6000 ? QStringLiteral("+%1 min").arg(seconds / 60) : QStringLiteral("+%1 h").arg(seconds / 3600);
}

/// While presenting, the slider shares its row with the view tabs. Those fold into a list when it needs their room.
int leastWidthOf(const Scrubber& slider, Shell& shell) {
    constexpr int kFewStretches = 4, kEmsOfStretch = 8, kEmsOfOtherControls = 37;
    const int windowWidth = shell.mode.state().size.width(), em = shell.mode.layout().controlTextPixels;
    const int others = kEmsOfOtherControls * em + shell.frame.presentingControls().minimumSizeHint().width();
    const int stretches = static_cast<int>(slider.stretches().all().size());
    const int wanted = stretches > kFewStretches ? stretches * kEmsOfStretch * em : 0;
    return std::max(windowWidth / 9, std::min(wanted, windowWidth - others));
}

FrameButton* makeNextButton(Shell& shell) {
    FrameButton* next = (new FrameButton(shell.actions.action("run.next")))->asPrimary()->withWidth(7);
    QObject::connect(&shell, &Shell::refreshed, next, [&shell, next, wasPlaying = false]() mutable {
        const bool plays = shell.progress().playing;
        setStyleProperty(*next, "primary", !plays || !shell.mode.state().mustWatch());
        // A click that began before an answer was on the screen must not pass it.
        if (std::exchange(wasPlaying, plays) && !plays && shell.progress().asking) next->setDown(false);
    });
    return next;
}

/// The class sees no title bar, so nothing else tells it that the run has left the lesson.
QString whatIfHeading(const Shell& shell) {
    const Progress& progress = shell.progress();
    const BranchInfo& branch = progress.branch;
    const bool isOwnBranch = branch.leftAt != kNoEvent && !branch.tells && branch.text > 0;
    const bool isOfLesson = progress.start == RunPlace() && !progress.attempt && !progress.comparison;
    if (!shell.mode.layout().isPresenting()) return {};
    if (!(isOwnBranch && isOfLesson) && !shell.part<LectureLead>().isAtWhatIf()) return {};
    return CaptionBar::tr("What if: %1").arg(publicBranchName(branch));
}

}  // namespace

CaptionBar::CaptionBar(Shell& shell, const RunActions& run)
    : m_shell(shell),
      m_run(run),
      m_questions(shell.part<QuestionWalk>()),
      m_heading(new CaptionLabel),
      m_caption(new CaptionLabel),
      m_captionRow(new QHBoxLayout),
      m_clock(new QLabel),
      m_clockName(new QLabel),
      m_row(new QWidget),
      m_buttons(new QWidget),
      m_position(new QWidget) {
    setObjectName(QStringLiteral("surface"));
    m_caption->setObjectName(QStringLiteral("caption"));
    m_heading->setObjectName(QStringLiteral("captionHeading"));
    m_heading->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    connect(m_caption, &CaptionLabel::termChosen, this,
            [&shell](const Term* term) { showMeaning(shell.messages, term); });

    // Next keeps its place at a question: a lecturer who keeps clicking must not vote by accident.
    QHBoxLayout* buttons = captionRow(m_buttons);
    buttons->addWidget((new FrameButton(shell.actions.action("run.back")))->withWidth(5));
    buttons->addWidget(m_play = (new FrameButton(shell.actions.action("run.play")))->withWidth(5));
    buttons->addWidget(makeNextButton(shell));
    QHBoxLayout* position = captionRow(m_position);
    position->addWidget(m_speed = (new FrameButton)->withWidth(4.5));
    m_speed->setObjectName(QStringLiteral("speed"));
    m_speed->setMenu(&shell.actions.menu("speed"));
    position->addWidget(new Scrubber(shell), 1);
    m_clock->setObjectName(QStringLiteral("clock"));
    m_clock->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    position->addWidget(m_clock);
    m_clockName->setObjectName(QStringLiteral("soft"));
    position->addWidget(m_clockName);
    position->addWidget(&shell.frame.presentingControls());
    captionRow(m_row)->addWidget(m_buttons);
    m_row->layout()->addWidget(m_position);
    position->setAlignment(Qt::AlignVCenter);

    auto* column = new QVBoxLayout(this);
    column->setSpacing(2);
    column->addWidget(m_heading);
    m_heading->hide();
    column->addLayout(m_captionRow);
    m_captionRow->addWidget(m_caption, 1);
    column->addWidget(m_row);
    foldWhenCrowded(shell.frame.presentingControls(), *m_row, *column);
    connect(&shell, &Shell::refreshed, this, &CaptionBar::refresh);
}

void CaptionBar::setOptions(QWidget* options) { m_row->layout()->addWidget(m_options = options); }

void CaptionBar::setTopics(QWidget* topics) { m_captionRow->addWidget(topics); }

void CaptionBar::addButton(QWidget* button) { m_position->layout()->addWidget(button); }

QString CaptionBar::currentCaption() const {
    if (QString own = detourCaption(m_shell); !own.isEmpty()) return own;
    const TraceFeed& feed = m_shell.bench.feed;
    if (m_questions.isAtStart()) return {};
    const Trace& trace = feed.trace();
    if (const Event* action = trace.lastMoment(EventKind::Command, trace.size()); action && m_questions.hidesForecast())
        return Narrator(trace).sentence(*action, Voice::Headline);
    if (!feed.progress().comparison)
        return stepCaptionOf(feed.trace(), *feed.view(), feed.progress(),
                             m_run.engineSize().value_or(StepSize::Normal));
    const QString clocks = ComparisonWords::clocks(feed);  // each branch has its own caption below its picture
    return clocks.isEmpty() ? ComparisonWords::mainDifference(feed) : clocks;
}

// Play pauses at a request that is stuck, although its result is still to come.
QString CaptionBar::withAdvice(const QString& caption) const {
    const TraceFeed& feed = m_shell.bench.feed;
    const EventId told = feed.progress().told.value_or(feed.view()->subject).verdict;
    const Verdict* verdict = told == kNoEvent ? nullptr : feed.trace().verdictAt(told);
    const bool isStuck = verdict && verdict->isStuck && !verdict->isResult;
    if (m_presents || !isStuck || caption != verdictText(*verdict, feed.trace().myIds())) return caption;
    return paragraphText({caption, tr("Try a repair, or play on to see what happens.")});
}

QString CaptionBar::heading() const {
    QString whatIf = whatIfHeading(m_shell);
    const OwnQuestion* question = m_questions.shown();
    if (!whatIf.isEmpty() && m_shell.part<LectureLead>().isAtWhatIf()) return whatIf;
    if (!question) return whatIf.isEmpty() ? m_claim.heading : whatIf;
    const QString text = QString::fromStdString(question->text).simplified();
    return whatIf.isEmpty() ? text : tr("What if: %1").arg(text);
}

QString CaptionBar::longestHeading() const {
    std::string longest = heading().toStdString();
    for (const OwnQuestion& question : m_questions.all())
        if (question.text.size() > longest.size()) longest = question.text;
    return QString::fromStdString(longest).simplified();
}

void CaptionBar::showHeading() {
    const QString longest = longestHeading(), text = heading();
    m_heading->setVisible(!longest.isEmpty());
    QFont font = m_shell.bench.appearance.theme().font(FontRole::Title);
    font.setPixelSize(std::max(1, m_textPixels * 6 / 5));
    const QSize window = m_shell.mode.state().size;
    const bool isSmall = m_shell.mode.layout().isSmall;
    if (isSmall) font.setPixelSize(std::max(1, m_textPixels));
    const int width = m_isSideways ? minimumWidth() : window.width();
    const int needed = CaptionLabel::heightOf(longest, font, width - (isSmall ? 2 : 4) * m_textPixels);
    font.setPixelSize(std::max(1, m_textPixels));
    const int least = CaptionLabel::heightOf(longest, font, width - (isSmall ? 2 : 4) * m_textPixels);
    const int room = std::max(window.height() / (isSmall ? 3 : 6), std::min(least, window.height() / 2));
    m_heading->setFixedHeight(std::max(2 * m_textPixels, std::min(needed, room)));
    font.setPixelSize(std::max(1, m_textPixels * 8 / 5));
    if (!text.isEmpty() && text != m_heading->accessibleName()) m_shell.messages.announce(text);
    m_heading->setAccessibleName(text);
    m_heading->setCaption(text, {font, std::max(1, m_textPixels)});
}

void CaptionBar::setPrompt(const QString& prompt) {
    m_prompt = prompt;
    refresh();
}

void CaptionBar::setClaim(Claim claim) {
    if (claim.heading == m_claim.heading && claim.verdict == m_claim.verdict) return;
    m_claim = std::move(claim);
    refresh();
}

void CaptionBar::setRemark(const QString& remark) {
    if (std::exchange(m_remark, remark) != remark) refresh();
}

void CaptionBar::refresh() {
    const WindowLayout& layout = m_shell.mode.layout();
    const bool isResized =
        std::tie(m_textPixels, m_controlPixels, m_presents, m_isUpright, m_isSideways) !=
        std::tie(layout.textPixels, layout.controlTextPixels, layout.fullScreen, layout.isUpright, layout.isSideways);
    if (isResized) arrange();
    // The options of a new question come on with its words.
    const bool isBehind = m_shell.picture.isBehind();
    const bool hasOptions = layout.options && m_options && (!isBehind || !m_options->isHidden());
    if (m_options && !hasOptions) m_options->hide();
    m_position->setVisible(!hasOptions || m_presents || layout.stacksOptions());
    m_play->setVisible(!layout.isQuiet);
    m_speed->setVisible(!layout.isSmall && !m_play->isHidden());
    if (hasOptions) m_options->show();
    m_speed->setText(m_run.speedText());
    m_speed->setToolTip(tr("Speed and step size"));
    m_speed->setAccessibleDescription(m_speed->toolTip());

    sizeCaption(hasOptions);
    showHeading();
    auto* slider = findChild<Scrubber*>();
    const bool hasRoom = !layout.isSmall || !hasOptions || layout.isQuiet;
    slider->setVisible(hasRoom && (m_shell.mode.state().followsLesson || !isOnDetour(m_shell)));
    slider->setMinimumWidth(layout.isSmall ? 5 * m_controlPixels : leastWidthOf(*slider, m_shell));

    // A step that comes before the picture has reached the last one ends that motion, so its words are due now.
    Words words = currentWords();
    Words due = words;
    if (isBehind) due = words.step == m_coming.step ? m_shown : m_coming;
    m_coming = std::move(words);
    showWords(due, isResized);
}

void CaptionBar::sizeCaption(bool hasOptions) {
    const WindowLayout& layout = m_shell.mode.layout();
    constexpr int kLettersOfView = 26, kLeastLetters = 18, kMostLetters = 26;
    const int spare = m_shell.mode.state().size.width() - kLettersOfView * m_textPixels - 12;
    setMinimumWidth(m_isSideways ? std::clamp(spare, kLeastLetters * m_textPixels, kMostLetters * m_textPixels) : 0);
    setMaximumWidth(m_isSideways ? minimumWidth() : QWIDGETSIZE_MAX);
    // In a lesson, the caption keeps the room of the options between two questions, so that the view keeps its size.
    const bool keepsRoom =
        m_presents && m_options && !hasOptions && (m_shell.mode.state().followsLesson || layout.isQuiet);
    const int kept = keepsRoom ? m_options->maximumHeight() + this->layout()->spacing() : 0;
    int height = m_textPixels * (m_presents ? 13 : 16) / 5 + kept;
    if (m_isUpright) height = m_textPixels * 5;
    if (layout.isPhone) height = m_textPixels * (m_claim.heading.isEmpty() ? 25 : 32) / 4;
    // A verdict with its correction takes two lines. A projector has no height to spare until then.
    const bool needsTwoLines = !m_claim.heading.isEmpty() && (!m_presents || currentCaption() == m_claim.evidence);
    if (needsTwoLines) height = std::max(height, m_textPixels * 21 / 5);
    // A question is never cut off, so the picture gives way to a long one.
    if (m_shell.progress().asks) {
        QFont font = m_shell.bench.appearance.theme().font(FontRole::Title);
        font.setPixelSize(std::max(1, m_textPixels));
        const int needed = CaptionLabel::heightOf(currentCaption(), font, m_caption->width());
        height = std::max(height, std::min(needed, m_shell.mode.state().size.height() / 2));
    }
    if (m_isSideways) height = m_shell.mode.state().size.height();
    if (height != m_caption->maximumHeight())
        m_captionRow->invalidate();  // Qt tells only the outer layout of a new height.
    m_caption->setMinimumHeight(m_isSideways ? 0 : height);
    m_caption->setMaximumHeight(height);
}

CaptionBar::Words CaptionBar::currentWords() const {
    const TraceFeed& feed = m_shell.bench.feed;
    const ClusterView& view = *feed.view();
    const SimTime start = m_shell.progress().start.time;
    const SimTime since = view.now >= start ? std::max(start, view.lastAction) : view.lastAction;
    Words words{.step = view.step, .forClass = currentCaption(), .clock = elapsedText(view.now - since)};
    words.text = m_prompt.isEmpty() ? withAdvice(words.forClass) : m_prompt;
    const bool isVerdict = !words.text.isEmpty() && words.text == m_claim.evidence;
    if (isVerdict) words.text = words.forClass = m_claim.verdict;
    // The picture moves on below a caption that stays, so that caption is pale. A question is still open then.
    const Narration narration = narrationOf(feed.trace());
    if (m_shell.progress().keepsCaption && !narration.text && !narration.question) words.tone = "past";
    if (isVerdict) words.tone = m_claim.tone;
    words.marksTerms = m_shell.mode.state().followsLesson && narration.text && !isVerdict && m_prompt.isEmpty();
    words.remark = m_prompt.isEmpty() && !m_presents ? m_remark : QString();
    words.toRead = words.forClass;
    if (m_shell.progress().comparison) {
        words.toRead.clear();
        for (const TraceFeed* side : {&feed, static_cast<const TraceFeed*>(&feed.beside())}) {
            const QString own = headlineOf(narrationOf(side->trace()), side->trace(), *side->view(), side->progress());
            if (own.size() > words.toRead.size()) words.toRead = own;
        }
    }
    return words;
}

void CaptionBar::showWords(const Words& words, bool isResized) {
    const Words before = std::exchange(m_shown, words);
    m_clock->setVisible(!m_shell.showsReal() && !m_speed->isHidden());
    m_clock->setText(words.clock);
    // The plots and the other panels have another clock, which starts with the run.
    const WindowLayout& layout = m_shell.mode.layout();
    m_clockName->setVisible(!m_clock->isHidden() && !layout.bottomDrawer.empty() && !layout.isSmall);
    m_clockName->setText(tr("since the last action"));
    if (const QString tip = tr("Simulated time since the last action"); tip != m_clock->toolTip())
        m_clock->setToolTip(tip);
    setStyleProperty(*m_caption, "verdict", QString::fromLatin1(words.tone));
    const bool isNew = words.text != before.text;
    if (isNew || isResized || words.marksTerms != before.marksTerms || words.remark != before.remark) {
        QFont font = m_shell.bench.appearance.theme().font(FontRole::Title);
        font.setPixelSize(std::max(1, m_textPixels * 8 / 5));
        const bool hasRemark = !words.remark.isEmpty() && !words.text.isEmpty();
        m_caption->setCaption(hasRemark ? paragraphText({words.text, words.remark}) : words.text,
                              {font, std::max(1, m_textPixels), words.marksTerms});
    }
    if (words.toRead != before.toRead && m_shell.progress().playing)
        m_shell.bench.client.post(BeginReading{words.step, readingTimeMs(words.toRead), m_shell.picture.isAnimated()});
    if (isNew) emit captionChanged(words.text);
}

void CaptionBar::arrange() {
    const WindowLayout& wanted = m_shell.mode.layout();
    m_textPixels = wanted.textPixels, m_controlPixels = wanted.controlTextPixels, m_presents = wanted.fullScreen;
    m_isUpright = wanted.isUpright, m_isSideways = wanted.isSideways;
    const QSizePolicy usual(QSizePolicy::Ignored, QSizePolicy::Fixed);
    setSizePolicy(m_isSideways ? usual.transposed() : usual);
    m_caption->setSizePolicy(QSizePolicy::Ignored, m_isSideways ? QSizePolicy::Ignored : QSizePolicy::Fixed);
    m_buttons->setSizePolicy(wanted.isSmall ? QSizePolicy::Maximum : QSizePolicy::Fixed, QSizePolicy::Preferred);
    auto* column = static_cast<QBoxLayout*>(layout());
    column->setContentsMargins(m_presents ? QMargins(12, 1, 12, 4) : QMargins(16, 6, 16, 8));
    if (wanted.isSmall) column->setContentsMargins(8, 2, 6, 2);
    // In a narrow column, a button beside the caption would take half of its width, and limit its height.
    m_captionRow->setDirection(m_isSideways ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
    m_captionRow->setSpacing(m_isSideways ? 2 : 12);
    for (QWidget* row : {m_row, m_buttons}) row->layout()->setSpacing(wanted.isSmall ? 4 : 8);
    setTextPixels(*m_row, m_controlPixels);
    m_row->setFixedHeight(m_controlPixels * (m_presents || wanted.isSmall ? 12 : 16) / 5);
    findChild<Scrubber*>()->setFixedHeight(m_controlPixels * 12 / 5);
    QFont digits = m_shell.bench.appearance.theme().font(FontRole::Mono);
    digits.setPixelSize(m_presents ? std::min(m_textPixels, 2 * m_controlPixels) : m_textPixels * 8 / 7);
    m_clock->setStyleSheet(QStringLiteral("QLabel#clock { font-family: '%1'; font-size: %2px; }")
                               .arg(digits.family())
                               .arg(digits.pixelSize()));
    m_clock->setFixedWidth(QFontMetrics(digits).horizontalAdvance(QStringLiteral("+000 ms")) + 4);
    if (!m_options) return;
    if (m_presents || wanted.stacksOptions()) column->insertWidget(2, m_options);
    else m_row->layout()->addWidget(m_options);
    m_options->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    setTextPixels(*m_options, m_textPixels);
    // Stacked options set their own height.
    if (!wanted.stacksOptions()) m_options->setFixedHeight(m_textPixels * (m_presents ? 14 : 16) / 5);
}

CaptionBar::ForClass CaptionBar::forClass() const {
    return {m_shown.forClass, m_caption->property("verdict").toString(),
            m_clock->isHidden() ? QString() : m_clock->text(), heading(), longestHeading()};
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/guide/guide_run.h"

#include "ui/bridge/lab_client.h"
#include "ui/features/course/guide_courses.h"
#include "ui/features/course/poll.h"
#include "ui/widgets/playback/caption_bar.h"
#include "ui/widgets/playback/course_lead.h"
#include "ui/widgets/questions/study_mode.h"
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

/// A miss names the student's choice, so that it does not read as a second verdict on the claim.
QString resultOfGuess(Truth guess, const ClaimGrade& grade) {
    if (guess == grade.truth) return GuideRun::tr("You got it.");
    return grade.accepts(guess) ? GuideRun::tr("Your answer counts too.")
                                : GuideRun::tr("You chose “%1”.").arg(truthWord(guess));
}

Question questionOn(const GuideEntry& claim) {
    const ClaimGrade grade = claim.grade.value_or(ClaimGrade());
    Question question;
    question.text = guideWords(claim.question).toStdString();
    question.reveal = verdictOnClaim(claim, grade).toStdString();
    for (const Truth truth : {Truth::Right, Truth::HalfRight, Truth::Wrong})
        question.choices.push_back({truthWord(truth).toStdString(), {}});
    question.right = static_cast<std::size_t>(grade.truth);
    return question;
}

/// The guide's page has already asked the claim with which a student begins.
bool asksPresentClaim(const Course* course) {
    return course && (course->kind != Course::Kind::SelfTest || course->place > 0);
}

}  // namespace

GuideRun::GuideRun(Shell& shell, QObject* parent)
    : QObject(parent), m_shell(shell), m_course(shell.part<CourseLead>()) {
    const auto openStop = [this](const Course& course) {
        const GuideEntry& entry = *std::get<const GuideEntry*>(course.stop());
        openAt(entry, entry.grade ? &GuidePlace::start : &GuidePlace::question);
    };
    m_course.setHost<const GuideEntry*>({.open = openStop,
                                         .runOf = [this](const Course& course) { return runOf(course); },
                                         .captions = [this] { return std::pair(m_place.start, m_place.answer); }});
    connect(&shell, &Shell::refreshed, this, &GuideRun::follow);
    connect(&shell.documents, &Documents::opened, this, [this] {
        m_entry = nullptr;
        m_shell.mode.set(&WindowState::isRunOfGuide, false);
    });
    connect(&shell.bench.appearance, &Appearance::languageChanged, this, [this] {
        if (m_entry && m_question) *m_question = questionOn(*m_entry);
    });
    connect(&shell.part<StudyMode>(), &StudyMode::claimJudged, this,
            [this](std::size_t option) { judge(static_cast<Truth>(option)); });
    const Poll& poll = shell.part<Poll>();
    connect(&poll, &Poll::changed, this, [this, &poll] {
        if (poll.isOfClaim() && poll.question() == m_question.get() && m_course.shown())
            m_course.noteVotes(poll.allVotes());
    });
    shell.addViewState([this](ViewState& view) { view.entry = m_entry ? m_entry->id : ""; },
                       [this](const ViewState& view) { resume(guideEntryNamed(QString::fromStdString(view.entry))); });
}

// --- Opening ---------------------------------------------------------------------------------------------------------

void GuideRun::open(const GuideEntry& entry) {
    if (entry.grade) m_course.begin(selfTestFrom(entry));
    else openAt(entry, &GuidePlace::start);
}

void GuideRun::openAt(const GuideEntry& entry, int GuidePlace::* caption) {
    std::optional<Script> script = guideScript(entry);
    const std::optional<GuidePlace> place = script ? guidePlaceIn(*script, entry) : std::nullopt;
    if (!script || !place) return;
    // Each claim's run takes the place of the last.
    const BranchInfo& before = m_shell.progress().branch;
    const bool replaces = shown() && m_entry->grade && !m_shell.isOpening() && before.tells && !before.hasWork();
    m_shell.documents.dropUnusedTour();
    // The run opens beside the current lesson, so that the student can return with L. Only a file with branches
    // replaces the lesson.
    if (script->others.empty()) m_shell.documents.openBeside(*script, replaces);
    else if (!m_shell.documents.open(entry.path())) return;
    for (int i = 0; i < (*place).*caption; ++i) m_shell.bench.client.nextBeat();
    begin(entry, *script, *place);
}

// A journal and a share code bring back the run, and name its entry. Only a journal has the course too.
void GuideRun::resume(const GuideEntry* entry) {
    const std::optional<Script> script = entry ? guideScript(*entry) : std::nullopt;
    const std::optional<GuidePlace> place = script ? guidePlaceIn(*script, *entry) : std::nullopt;
    if (!script || !place) return;
    const auto isAtEntry = [entry](const Course* course) { return course && idOf(course->stop()) == idOf(entry); };
    if (entry->grade && !isAtEntry(m_course.kept()) && !isAtEntry(m_course.lecture()))
        m_course.join(selfTestFrom(*entry));
    begin(*entry, *script, *place);
}

void GuideRun::begin(const GuideEntry& entry, const Script& script, const GuidePlace& place) {
    m_entry = &entry;
    m_title = script.title;
    m_place = place;
    m_question = entry.grade ? std::make_shared<Question>(questionOn(entry)) : nullptr;
    m_guess.reset();
    m_wasAnswered = false;
    m_shell.mode.set(&WindowState::isRunOfGuide, true);
    m_shell.frame.focusView();
}

// --- The run on the screen -------------------------------------------------------------------------------------------

// An action of the student's makes another branch of the same script. A run out of a document has no file's name.
const GuideEntry* GuideRun::shown() const {
    if (!m_entry || m_shell.mode.layout().home) return nullptr;
    return m_shell.bench.client.script().title == m_title ? m_entry : nullptr;
}

bool GuideRun::isAtClaim() const {
    const Progress& progress = m_shell.progress();
    const Trace& trace = m_shell.bench.feed.trace();
    const bool isAtCaption = trace.size() > 0 && trace.at(trace.size() - 1).kind == EventKind::Say;
    return progress.beat < m_place.answer && isAtCaption && !progress.playing;
}

std::optional<RunAtStop> GuideRun::runOf(const Course& course) const {
    if (shown() != std::get<const GuideEntry*>(course.stop())) return std::nullopt;
    const Progress& progress = m_shell.progress();
    return RunAtStop{.playsToAnswer = m_entry->grade.has_value(),
                     .isAtQuestion = m_entry->grade && isAtClaim(),
                     .isAnswered = progress.beat >= m_place.answer || progress.broken,
                     .isWhatIf = !progress.branch.tells,
                     .returnsFromWhatIf = m_entry->grade.has_value()};
}

void GuideRun::judge(Truth guess) {
    m_guess = guess;
    const Course* course = m_course.shown();
    StudyRecord::noteJudged(*m_entry, guess, course && course->kind == Course::Kind::Retry);
}

void GuideRun::follow() {
    if (m_entry && (m_shell.isOpening() || m_shell.bench.feed.waits())) return;
    askClaim();
    showVerdict();
    if (!shown()) return m_shell.messages.withdraw(kGuideMessage);
    const Progress& progress = m_shell.progress();
    const bool isAnswered = progress.beat >= m_place.answer;
    tell(isAnswered && !m_shell.picture.isBehind());
    // A lesson goes on to other things after the answer.
    if (!std::exchange(m_wasAnswered, isAnswered) && isAnswered && progress.playing) m_shell.bench.client.post(Pause{});
}

void GuideRun::askClaim() {
    const Progress& progress = m_shell.progress();
    const Course* course = shown() && m_question && progress.branch.tells ? m_course.shown() : nullptr;
    const bool isAtVerdict = progress.beat >= m_place.answer;
    std::optional<Poll::Claim> asked;
    if (asksPresentClaim(course) && progress.beat > 0) {
        const Asking::Stage stage = isAtClaim() ? Asking::Stage::Open : Asking::Stage::Playing;
        asked = Poll::Claim{Asking{m_question, isAtVerdict ? Asking::Stage::Revealed : stage}};
        if (const std::optional<Truth> other = m_entry->grade.value_or(ClaimGrade()).alsoAccepted)
            asked->alsoAccepted = static_cast<std::size_t>(*other);
        asked->earlier = m_course.votesOn(m_entry);
    }
    Poll& poll = m_shell.part<Poll>();
    poll.setClaim(asked);
    // Options that nobody has chosen leave their room to the verdict.
    m_shell.mode.set(&WindowState::hasClaim, asked && (!isAtVerdict || poll.total() > 0));
}

void GuideRun::showVerdict() {
    auto& captions = m_shell.part<CaptionBar>();
    if (!shown() || !m_entry->grade) return captions.setClaim({});
    const ClaimGrade grade = m_entry->grade.value_or(ClaimGrade());
    // The student's own result comes first and sets the color, so that the claim's truth is not taken for their grade.
    // No class sees it.
    QStringList verdict{verdictOnClaim(*m_entry, grade)};
    const char* tone = toneOfTruth(grade.truth);
    if (m_guess && !m_shell.mode.layout().isPresenting()) {
        verdict.prepend(resultOfGuess(*m_guess, grade));
        tone = grade.accepts(*m_guess) ? "right" : "wrong";
    }
    captions.setClaim({tr("Claim: %1").arg(guideWords(m_entry->question)), lessonText(m_place.caption),
                       paragraphText(verdict), tone});
}

void GuideRun::tell(bool isAnswered) {
    const GuideEntry* entry = m_entry;
    const QString advice = tr("Click Next or Play to find out.");
    const bool isAsked = asksPresentClaim(m_course.shown());
    // Until the answer, the class needs only a claim. The run asks its own question.
    UserMessage message{.owner = kGuideMessage, .text = {}, .takesRoom = true, .isForClass = isAnswered};
    if (!entry->grade)
        message.text = isAnswered ? guideWords(entry->question) : paragraphText({guideWords(entry->question), advice});
    else if (isAnswered && m_shell.progress().branch.tells) message.text = lessonText(m_place.caption);
    else if (!isAsked && !isAnswered) message.text = advice;
    if (!isAsked || !m_shell.mode.layout().isPresenting())
        message.offers.push_back({tr("Study guide"), [this, entry] { emit entryWanted(entry); }});
    m_shell.messages.post(std::move(message));
}

}  // namespace zab

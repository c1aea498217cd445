// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/guide/guide_page.h"

#include "ui/bridge/lab_client.h"
#include "ui/features/course/guide_courses.h"
#include "ui/features/course/link.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/controls/elided_label.h"
#include "ui/widgets/controls/for_class.h"
#include "ui/widgets/controls/frame_button.h"
#include "ui/widgets/guide/corrections_dialog.h"
#include "ui/widgets/guide/guide_entry_look.h"
#include "ui/widgets/guide/guide_run.h"
#include "ui/widgets/playback/course_lead.h"
#include "ui/widgets/shell/shell.h"

#include <QBoxLayout>
#include <QComboBox>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLineEdit>
#include <QTextBrowser>
#include <QTreeWidget>

#include <algorithm>

namespace zab {
namespace {

using ListedKinds = GuidePage::Listed;

bool isListed(const GuideEntry& entry, ListedKinds kinds) {
    switch (kinds) {
        case ListedKinds::Claims: return entry.grade.has_value();
        case ListedKinds::Questions: return !entry.grade;
        case ListedKinds::FaultyClaims: return entry.needsCorrecting();
        case ListedKinds::CoreQuestions: return std::ranges::count(coreQuestions(), &entry) > 0;
        case ListedKinds::All: break;
    }
    return true;
}

const GuideEntry* firstDueQuestion() {
    const auto due =
        std::ranges::find_if(coreQuestions(), [](const GuideEntry* one) { return StudyRecord::isDue(*one); });
    return due == coreQuestions().end() ? nullptr : *due;
}

QString judgedClaimsText(bool isForClass) {
    const int right = StudyRecord::countClaims(StudyRecord::Result::Right);
    const int judged = right + StudyRecord::countClaims(StudyRecord::Result::Wrong);
    const std::size_t all = guideClaims().size();
    if (judged == 0 || isForClass)
        return GuidePage::tr("%1 claims to check, and the questions that interviews ask").arg(all);
    return GuidePage::tr("Claims checked: %1 of %2. You got %3 right.").arg(judged).arg(all).arg(right);
}

}  // namespace

GuidePage::GuidePage(Shell& shell)
    : m_shell(shell), m_run(new GuideRun(shell, this)), m_course(shell.part<CourseLead>()) {
    setProperty("keyboardPart", true);
    connect(m_run, &GuideRun::entryWanted, this, &GuidePage::open);
    connect(&m_course, &CourseLead::ended, this, [this](const Course& course) {
        if (course.kind == Course::Kind::Lecture) return;
        const auto* last = course.stopAs<const GuideEntry*>();
        if (last && course.kind != Course::Kind::Note) open(*last);
        if (last && (*last)->grade) showCorrections(sectionOf(course));
    });
    connect(&shell.bench.appearance, &Appearance::themeChanged, this, &GuidePage::dress);
    connect(&shell.bench.appearance, &Appearance::languageChanged, this, &GuidePage::dress);
    connect(&shell.mode, &WindowMode::changed, this, [this] {
        if (m_shell.mode.layout().guide) dress();
    });
}

void GuidePage::build() {
    m_back = new FrameButton;
    m_back->setObjectName(QStringLiteral("guideBack"));
    m_title = new ElidedLabel;
    m_title->setObjectName(QStringLiteral("guideTitle"));
    m_count = new ElidedLabel;
    m_count->setObjectName(QStringLiteral("soft"));
    m_count->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_search = new QLineEdit;
    m_search->setMaxLength(200);
    m_search->setClearButtonEnabled(true);
    m_search->installEventFilter(this);
    setFocusProxy(m_search);
    m_list = new QTreeWidget;
    m_list->setColumnCount(2);
    m_list->setHeaderHidden(true);
    m_list->setRootIsDecorated(false);
    m_list->setUniformRowHeights(true);
    m_list->setAllColumnsShowFocus(true);
    m_list->header()->setStretchLastSection(false);
    m_list->header()->setSectionResizeMode(0, QHeaderView::Stretch);
    m_list->header()->setSectionResizeMode(1, QHeaderView::ResizeToContents);

    auto* head = new QHBoxLayout;
    head->setSpacing(8);
    head->addWidget(m_back);
    head->addWidget(m_title);
    head->addWidget(m_count, 1);
    head->addWidget(m_corrections = new FrameButton);
    m_teach = (new FrameButton)->asPrimary();
    m_teach->setObjectName(QStringLiteral("guideTeach"));
    m_teach->setMenu(&m_shell.actions.menu("guide.teach"));
    m_kinds = new QComboBox;
    m_kinds->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    m_kinds->addItems({{}, {}, {}, {}, {}});
    auto* choices = new QHBoxLayout;
    choices->addWidget(m_teach);
    choices->addStretch();
    choices->addWidget(m_kinds);
    auto* finding = new QVBoxLayout;
    finding->addLayout(choices);
    finding->addWidget(m_search);
    finding->addWidget(m_list);
    m_body = new QHBoxLayout;
    m_body->setSpacing(14);
    m_body->addLayout(finding, 3);
    m_body->addWidget(makeEntryCard(), 2);
    auto* column = new QVBoxLayout(this);
    column->setSpacing(12);
    column->addLayout(head);
    column->addLayout(m_body, 1);
    connectParts();
}

QWidget* GuidePage::makeEntryCard() {
    m_answer = new QTextBrowser;
    showToClass(*m_answer);
    m_answer->setFrameShape(QFrame::NoFrame);
    m_answer->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Expanding);
    auto* buttons = new QHBoxLayout;
    for (const Truth guess : {Truth::Right, Truth::HalfRight, Truth::Wrong}) {
        FrameButton* button = m_guesses.emplace_back(new FrameButton);
        button->setObjectName(QStringLiteral("guess%1").arg(static_cast<int>(guess)));
        connect(button, &QToolButton::clicked, this, [this, guess] { judge(guess); });
        buttons->addWidget(button->asPrimary());
    }
    for (const auto& [button, name] :
         {std::pair(&m_reveal, "guideReveal"), {&m_knew, "guideKnew"}, {&m_missed, "guideMissed"}}) {
        buttons->addWidget(*button = (new FrameButton)->asPrimary());
        (*button)->setObjectName(QLatin1String(name));
    }
    buttons->addWidget(m_show = (new FrameButton)->asPrimary());
    buttons->addWidget(m_predict = new FrameButton);
    buttons->addStretch();
    m_show->setObjectName(QStringLiteral("guideShow"));
    m_predict->setObjectName(QStringLiteral("guidePredict"));
    auto* card = new QFrame;
    card->setObjectName(QStringLiteral("surface"));
    auto* column = new QVBoxLayout(card);
    column->addWidget(m_answer);
    column->addLayout(buttons);
    return card;
}

void GuidePage::connectParts() {
    connect(m_back, &QToolButton::clicked, this, &GuidePage::leave);
    connect(m_corrections, &QToolButton::clicked, this, [this] { showCorrections(); });
    connect(m_kinds, &QComboBox::currentIndexChanged, this, [this] { fill(m_chosen); });
    connect(m_search, &QLineEdit::textChanged, this, [this] {
        m_shell.mode.set(&WindowState::isEntryPicked, false);
        fill(nullptr);
    });
    connect(m_list, &QTreeWidget::itemClicked, this, [this] { m_shell.mode.set(&WindowState::isEntryPicked, true); });
    connect(
        m_search, &QLineEdit::textEdited, this,
        [this](const QString& text) {
            const LinkTarget pasted = hasLink(text) ? readLink(text) : LinkTarget();
            if (const auto* link = std::get_if<GuideLink>(&pasted)) {
                m_search->clear();
                follow(*link);
            } else if (const auto* note = std::get_if<NoteLink>(&pasted)) {
                m_search->clear();
                m_course.begin(courseOfNote(note->section));
            }
        },
        Qt::QueuedConnection);  // The search itself must come first, or it would choose another entry.
    connect(m_list, &QTreeWidget::currentItemChanged, this,
            [this](const QTreeWidgetItem* row) { choose(guideEntryOf(row)); });
    connect(m_list, &QTreeWidget::itemDoubleClicked, this, [this](const QTreeWidgetItem* row) {
        if (guideEntryOf(row) && m_show->isVisible()) showChosen();
    });
    connect(m_reveal, &QToolButton::clicked, this, [this] {
        m_revealed = m_chosen;
        choose(m_chosen);
        m_knew->setFocus();
    });
    connect(m_knew, &QToolButton::clicked, this, [this] { noteRecalled(true); });
    connect(m_missed, &QToolButton::clicked, this, [this] { noteRecalled(false); });
    connect(m_show, &QToolButton::clicked, this, &GuidePage::showChosen);
    connect(m_predict, &QToolButton::clicked, this, [this] { m_course.begin(selfTestFrom(*m_chosen)); });
}

void GuidePage::dress() {
    if (!m_search) return;
    const WindowLayout& window = m_shell.mode.layout();
    const int em = window.isPresenting() ? window.panelTextPixels : window.textPixels * 15 / 14;
    const QString sheet = QStringLiteral(
                              "* { font-size: %1px; } QLabel#guideTitle { font-size: %2px; font-weight: 700; }"
                              "QTreeView::item { padding: 4px 8px; } QLineEdit { padding: 7px; }"
                              "QTextBrowser { border: 0; }")
                              .arg(em)
                              .arg(window.isSmall ? em : em * 8 / 5);
    if (sheet != styleSheet()) setStyleSheet(sheet);
    layout()->setContentsMargins(window.isSmall ? QMargins(6, 6, 6, 6) : QMargins(24, 14, 24, 20));
    m_body->setDirection(window.isUpright ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
    m_body->setStretch(0, window.isUpright || window.isSmall || window.isPresenting() ? 2 : 3);
    // The window's messages appear at the bottom, where they would cover the buttons.
    const QMargins roomy(16, 14, 16, window.isUpright || window.fullScreen ? 16 : 7 * em);
    m_answer->parentWidget()->layout()->setContentsMargins(window.isSmall ? QMargins(6, 4, 6, 6) : roomy);
    m_back->setText(m_isFromHome ? tr("Home") : tr("Back to the run"));
    m_count->setVisible(!window.isPhone);
    m_list->setColumnHidden(1, window.isSmall);
    m_title->setText(tr("Study guide"));
    m_count->setText(judgedClaimsText(isForClass()));
    m_teach->setText(tr("Teach the note"));
    m_kinds->setAccessibleName(tr("What the list shows"));
    m_kinds->setItemText(static_cast<int>(ListedKinds::All), tr("Everything"));
    m_kinds->setItemText(static_cast<int>(ListedKinds::Claims), tr("Claims of the note"));
    m_kinds->setItemText(static_cast<int>(ListedKinds::Questions), tr("Interview questions"));
    m_kinds->setItemText(static_cast<int>(ListedKinds::FaultyClaims), tr("Claims that need correcting"));
    m_kinds->setItemText(static_cast<int>(ListedKinds::CoreQuestions), tr("Core interview questions"));
    m_reveal->setText(tr("Show the answer"));
    m_knew->setText(tr("I knew it"));
    m_missed->setText(tr("I missed it"));
    m_corrections->setText(tr("Corrections"));
    m_search->setPlaceholderText(tr("Type a question, or words from your notes, in English or Chinese"));
    m_search->setAccessibleName(tr("Search the study guide"));
    m_list->setAccessibleName(m_title->text());
    m_answer->setAccessibleName(tr("Answer"));
    for (std::size_t i = 0; i < m_guesses.size(); ++i) m_guesses[i]->setText(truthWord(static_cast<Truth>(i)));
    m_show->setText(tr("See it in a run"));
    m_show->setToolTip(tr("Opens the run just before the answer (Enter)"));
    m_predict->setText(tr("Test yourself"));
    m_predict->setToolTip(tr("Opens the run at the question, before the answer is revealed (Shift+Enter)"));
    fill(m_chosen);
}

void GuidePage::open(const GuideEntry* entry) {
    m_isReviewing = false;
    if (!m_search) {
        build();
        const auto first = std::ranges::find_if(guideEntries(), [this](const GuideEntry& one) { return isOpen(one); });
        if (first != guideEntries().end()) m_chosen = &*first;
    }
    if (!m_shell.mode.layout().guide) m_isFromHome = m_shell.mode.layout().home;
    if (entry) {
        if (std::ranges::count(findInGuide(m_search->text()), entry) == 0) m_search->clear();
        if (!isListed(*entry, listed())) m_kinds->setCurrentIndex(static_cast<int>(ListedKinds::All));
        m_chosen = entry;
    }
    m_shell.bench.client.post(Pause{});
    m_shell.messages.withdraw("run");
    m_shell.mode.set(&WindowState::isEntryPicked, entry != nullptr);
    m_shell.mode.set(&WindowState::isGuide, true);
    m_shell.mode.set(&WindowState::isHome, true);
    dress();
    layout()->activate();
    m_list->scrollToItem(m_list->currentItem(), QAbstractItemView::PositionAtCenter);
    m_search->setFocus();
    m_search->selectAll();
}

void GuidePage::openList(Listed kinds, const GuideEntry* entry) {
    open();
    m_search->clear();
    m_kinds->setCurrentIndex(static_cast<int>(kinds));
    fill(entry);
}

GuidePage::Listed GuidePage::listed() const { return static_cast<Listed>(m_kinds->currentIndex()); }

void GuidePage::follow(const GuideLink& link) {
    if (link.opensRun) m_run->open(*link.entry);
    else open(link.entry);
}

void GuidePage::leave() {
    m_shell.mode.set(&WindowState::isHome, m_isFromHome);
    m_shell.mode.set(&WindowState::isGuide, false);
    m_shell.frame.focusView();
}

void GuidePage::fill(const GuideEntry* wanted) {
    const Theme& theme = m_shell.bench.appearance.theme();
    const bool isInOrder = m_search->text().trimmed().isEmpty();
    m_list->clear();
    QTreeWidgetItem* current = nullptr;
    GuideTopic last = GuideTopic::Count_;
    const std::vector<const GuideEntry*> found =
        isInOrder && isRecalling() ? coreQuestions() : findInGuide(m_search->text());
    if (const QString name = nameMissingFromGuide(m_search->text()); !name.isEmpty() && !found.empty())
        m_list->addTopLevelItem(guideHeading(tr("No entry mentions “%1”. These may be related:").arg(name), theme));
    for (const GuideEntry* entry : found) {
        if (!isListed(*entry, listed())) continue;
        if (isInOrder && !isRecalling() && entry->topic != last)
            m_list->addTopLevelItem(guideHeading(guideTopicTitle(entry->topic), theme));
        last = entry->topic;
        QTreeWidgetItem* row = guideRow(*entry, isOpen(*entry), theme);
        m_list->addTopLevelItem(row);
        if (!current || entry == wanted) current = row;
    }
    if (current) return m_list->setCurrentItem(current);
    choose(nullptr);
    m_answer->setPlainText(tr("Nothing matches. Try different words."));
}

bool GuidePage::isOpen(const GuideEntry& entry) const {
    if (!entry.grade) return isRecalling() && &entry != m_revealed;
    // Whoever searches wants a fact, and would take a faulty claim for one.
    const bool isLookedUp = !m_search->text().trimmed().isEmpty() || listed() == Listed::FaultyClaims;
    if (entry.needsCorrecting() && isLookedUp) return false;
    return isForClass() || !StudyRecord::judgmentOf(entry);
}

void GuidePage::noteRecalled(bool hasKnownIt) {
    if (!isForClass()) StudyRecord::noteRecalled(*m_chosen, hasKnownIt);
    m_revealed = nullptr;
    const QTreeWidgetItem* below = m_list->itemBelow(m_list->currentItem());
    const GuideEntry* next = m_isReviewing ? firstDueQuestion() : guideEntryOf(below);
    fill(next ? next : m_chosen);
    if (next) return m_reveal->setFocus();
    m_shell.messages.confirm(tr("That was the last question. What you missed comes back in tomorrow's review."));
}

bool GuidePage::isForClass() const { return m_shell.mode.layout().isPresenting(); }

void GuidePage::showChosen() {
    if (m_chosen->grade && isForClass()) m_course.begin(courseOfNote({}, m_chosen));
    else m_run->open(*m_chosen);
}

void GuidePage::retryMissedClaims() {
    if (std::optional<Course> missed = courseOfMissedClaims()) m_course.begin(std::move(*missed));
    else if (const GuideEntry* question = firstDueQuestion()) openList(Listed::CoreQuestions, question);
    else open();
    m_isReviewing = firstDueQuestion() != nullptr;
}

void GuidePage::showCorrections(std::optional<GuideTopic> section) {
    auto* dialog = new CorrectionsDialog(m_shell.window, m_shell.bench.appearance.theme(), section);
    if (isForClass()) dialog->enlargeFor(m_shell.mode.layout().panelTextPixels, m_shell.window.size());
    connect(&m_shell.documents, &Documents::opened, dialog, &QDialog::reject);
    connect(dialog, &CorrectionsDialog::pagedThrough, this, [this, section] {
        if (m_shell.mode.layout().guide) return;
        const auto next = static_cast<GuideTopic>(std::to_underlying(section.value_or(GuideTopic::Count_)) + 1);
        if (next < GuideTopic::Count_ && !claimsOfNote(next).empty()) m_course.begin(courseOfNote(next));
        else open(m_run->shown());
    });
    connect(dialog, &CorrectionsDialog::runWanted, this, [this](const GuideEntry* claim) { m_run->open(*claim); });
    dialog->open();
}

void GuidePage::choose(const GuideEntry* entry) {
    m_chosen = entry;
    const std::optional<Script> script = entry ? guideScript(*entry) : std::nullopt;
    const GuidePlace place = script ? guidePlaceIn(*script, *entry).value_or(GuidePlace()) : GuidePlace();
    const bool isHidden = entry && isOpen(*entry), asks = isHidden && entry->grade && !isForClass();
    const bool isRecalled = entry && isRecalling();
    for (FrameButton* guess : m_guesses) guess->setVisible(asks);
    m_reveal->setVisible(isRecalled && isHidden);
    for (FrameButton* button : {m_knew, m_missed}) button->setVisible(isRecalled && !isHidden);
    m_show->setVisible(script && !asks && !(isRecalled && isHidden));
    m_predict->setVisible(place.question > 0 && !entry->grade && !isRecalled);
    if (!script) return m_answer->clear();
    const QString run = tr("Run: %1").arg(QCoreApplication::translate("Lesson", script->title.c_str()));
    m_answer->setHtml(guideEntryHtml(*entry, isHidden, isForClass(), run, m_shell.bench.appearance.theme()));
    m_answer->setAccessibleDescription(m_answer->toPlainText());
}

void GuidePage::judge(Truth guess) {
    m_run->open(*m_chosen);
    m_run->judge(guess);
}

// The window's plain keys step through the run, which is not on screen.
bool GuidePage::event(QEvent* event) {
    if (event->type() == QEvent::ShortcutOverride) {
        const auto* key = static_cast<QKeyEvent*>(event);
        const bool isFunctionKey = key->key() >= Qt::Key_F1 && key->key() <= Qt::Key_F12;
        if (!isFunctionKey &&
            !key->modifiers().testAnyFlags(Qt::ControlModifier | Qt::AltModifier | Qt::MetaModifier)) {
            event->accept();
            return true;
        }
    }
    return QFrame::event(event);
}

void GuidePage::keyPressEvent(QKeyEvent* event) {
    const bool isEnter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    if (event->key() == Qt::Key_Escape) return leave();
    if (!isEnter || !m_chosen) return QFrame::keyPressEvent(event);
    if (auto* button = qobject_cast<FrameButton*>(focusWidget())) return button->click();
    if (m_reveal->isVisible()) return m_reveal->click();
    if (m_guesses.front()->isVisible()) return m_guesses.front()->setFocus();
    if (!event->modifiers().testFlag(Qt::ShiftModifier)) showChosen();
    else if (m_predict->isVisible()) m_predict->click();
}

/// The arrow keys move in the list while one types.
bool GuidePage::eventFilter(QObject* watched, QEvent* event) {
    const int key = event->type() == QEvent::KeyPress ? static_cast<QKeyEvent*>(event)->key() : 0;
    if (key != Qt::Key_Up && key != Qt::Key_Down && key != Qt::Key_PageUp && key != Qt::Key_PageDown)
        return QFrame::eventFilter(watched, event);
    QCoreApplication::sendEvent(m_list, event);
    return true;
}

}  // namespace zab

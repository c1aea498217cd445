// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/inspect/lesson_terminal.h"

#include "engine/core/base/phrases.h"
#include "engine/script/zkcli/input.h"
#include "engine/simulator/world/click.h"
#include "ui/widgets/playback/caption_bar.h"
#include "ui/widgets/playback/detour.h"
#include "ui/widgets/playback/run_actions.h"
#include "ui/widgets/shell/shell.h"
#include "ui/words/text/engine_text.h"

#include <QApplication>
#include <QBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QScrollBar>
#include <QTextBlock>

namespace zab {
namespace {

QTextCharFormat terminalFormat(TerminalLine::Kind kind, const Theme& theme) {
    using Kind = TerminalLine::Kind;
    QTextCharFormat format;
    format.setForeground(theme.color(kind == Kind::Error ? Ink::DownText : Ink::Text));
    if (kind == Kind::Command) format.setForeground(theme.color(Ink::Accent));
    if (kind == Kind::Named) format.setBackground(theme.color(Ink::Highlight));
    if (kind == Kind::Command || kind == Kind::Named) format.setFontWeight(QFont::Bold);
    return format;
}

bool hasCommandModifier(const QKeyEvent& key) {
    return key.modifiers().testAnyFlags(Qt::ControlModifier | Qt::AltModifier | Qt::MetaModifier);
}

}  // namespace

LessonTerminal::LessonTerminal(Shell& shell)
    : m_shell(shell),
      m_driver(shell.bench),
      m_output(new QPlainTextEdit),
      m_prompt(new QLabel),
      m_input(new QLineEdit) {
    constexpr int kLongestLine = 1000;
    setProperty("keyboardPart", true);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    auto* box = new QFrame;
    box->setObjectName(QStringLiteral("terminal"));
    (new QVBoxLayout(this))->addWidget(box);
    layout()->setContentsMargins(1, 0, 1, 1);
    auto* column = new QVBoxLayout(box);
    column->setContentsMargins(8, 2, 3, 2);
    column->setSpacing(0);
    column->addWidget(m_output);
    auto* row = new QHBoxLayout;
    column->addLayout(row);
    row->setSpacing(4);
    row->addWidget(m_prompt);
    row->addWidget(m_input, 1);
    m_output->setReadOnly(true);
    m_output->setUndoRedoEnabled(false);
    m_output->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_output->setFocusPolicy(Qt::NoFocus);
    m_output->document()->setDocumentMargin(0);
    m_input->setMaxLength(kLongestLine);
    m_input->setInputMethodHints(Qt::ImhPreferLatin | Qt::ImhNoAutoUppercase | Qt::ImhNoPredictiveText);
    shell.frame.viewArea().parentWidget()->layout()->addWidget(this);
    hide();
    connect(m_input, &QLineEdit::returnPressed, this, &LessonTerminal::enter);
    connect(&shell, &Shell::refreshed, this, &LessonTerminal::refresh);
    followDriver();
}

void LessonTerminal::followDriver() {
    connect(&m_driver, &ZkCliDriver::printed, this, [this](const zkcli::Printed& printed) {
        if (printed.text != say::zkCliRunsAs(m_own.client)) m_own.reply.push_back(printed);
    });
    connect(&m_driver, &ZkCliDriver::interrupted, this, [this] {
        m_own = {};
        refresh();
    });
    // The driver would print only the notifications of its own clients, so lines() takes them from the trace.
    connect(&m_shell.bench.feed, &TraceFeed::viewChanged, this, [this] {
        const Trace& trace = m_shell.bench.feed.trace();
        for (; isBusy() && trace.has(m_observed); ++m_observed)
            if (const Event& e = trace.at(m_observed); e.kind != EventKind::ClientEventQueued) m_driver.observe(e);
    });
}

LessonTerminal::Place LessonTerminal::place() const {
    const Trace& trace = m_shell.bench.feed.trace();
    const Event* command = trace.lastMoment(EventKind::Command, trace.size());
    return {m_shell.progress().branch.id, m_shell.progress().beat, command ? command->id : kNoEvent};
}

const Command* LessonTerminal::wanted() const {
    const std::optional<Command>& next = m_shell.progress().nextClick;
    return next && typistOf(*next) ? &*next : nullptr;
}

bool LessonTerminal::isInvited() const { return m_shell.progress().invites && wanted(); }

bool LessonTerminal::isInBranch() const { return m_shell.progress().branch.parent != BranchInfo::kNone; }

const Command* LessonTerminal::awaited() const { return isOnDetour(m_shell) && m_invited ? &*m_invited : nullptr; }

void LessonTerminal::followInvitation() {
    if (isInBranch() || m_shell.bench.feed.waits()) return;
    m_invited = isInvited() ? m_shell.progress().nextClick : std::nullopt;
    if (std::exchange(m_resumes, false) && m_invited) m_shell.bench.client.post(PlayToCaption{});
}

ClientId LessonTerminal::client() const {
    if (const Command* next = wanted()) return typistOf(*next);
    const ClusterView& view = *m_shell.bench.feed.view();
    const ClientId last = zkcli::lastTranscript(m_shell.bench.feed.trace(), view).client;
    const auto best = std::ranges::max_element(view.clients, {}, [&](const ClientView& one) {
        return std::tuple(one.id == m_shell.bench.lens.selection().client, one.alive, one.id == last);
    });
    return best == view.clients.end() ? ClientId{1} : best->id;
}

// --- What it shows ---------------------------------------------------------------------------------------------------

void LessonTerminal::refresh() {
    const Progress& progress = m_shell.progress();
    if (m_script != progress.branch.script) {
        m_script = progress.branch.script;
        m_isTyped = m_script && zkcli::invitesTyping(*m_script);
        m_place = {};
    }
    if (const bool isNeeded = m_isTyped && !progress.comparison; isNeeded == isHidden()) {
        setVisible(isNeeded);
        // Only the application sees a letter before it becomes a shortcut, wherever the focus is.
        if (isNeeded) qApp->installEventFilter(this);
        else qApp->removeEventFilter(this);
    }
    if (isHidden()) return;
    followInvitation();
    if (const Place now = place(); std::exchange(m_place, now) != now && !isBusy()) {
        m_own = {};
        m_help.clear();
        m_doubted.clear();
        m_input->clear();
    }
    applyLayout();
    m_prompt->setText(promptOf(client()));
    m_input->setPlaceholderText(placeholder());
    m_input->setAccessibleName(tr("Command for %1").arg(QString::fromStdString(toString(client()))));
    m_output->setAccessibleName(tr("Console output"));
    if (!m_shell.picture.isBehind()) showLines(lines());
}

void LessonTerminal::applyLayout() {
    const WindowLayout& layout = m_shell.mode.layout();
    const Theme& theme = m_shell.bench.appearance.theme();
    QFont font = theme.font(FontRole::Mono);
    font.setPixelSize(layout.isPresenting() ? layout.panelTextPixels : layout.textPixels * 8 / 7);
    if (layout.isPhone) font.setPixelSize(layout.textPixels * 6 / 7);
    setMaximumWidth(layout.hasClassWindow ? layout.classRoom.width() : QWIDGETSIZE_MAX);
    const QString sheet =
        QStringLiteral(
            "* { font-family: '%1'; font-size: %2px; } QLabel { font-weight: bold; } "
            "#terminal, QPlainTextEdit { background: %3; border-radius: 7px; } "
            "QLineEdit { background: %4; border: 2px solid %5; padding: 1px 4px; } "
            "QLineEdit:focus { border-color: %6; }")
            .arg(font.families().join(QLatin1String("', '")), QString::number(font.pixelSize()),
                 theme.color(Ink::Raised).name(), theme.color(Ink::Surface).name(),
                 theme.color(isInvited() ? Ink::Looking : Ink::Border).name(), theme.color(Ink::Accent).name());
    if (sheet == styleSheet()) return;
    setStyleSheet(sheet);
    constexpr int kRows = 3;  // With more, a question would leave too little of a phone for the picture.
    m_output->setFixedHeight(kRows * qCeil(QFontMetricsF(font).lineSpacing()) + 3);
    showLines({});  // The lines have the colors of the old theme.
}

// The line repeats a command that the caption shows, because "ls" looks like "Is" in the caption's font.
QString LessonTerminal::placeholder() const {
    if (const Command* command = awaited())
        return tr("To go on, type: %1").arg(QString::fromStdString(zkcli::lineOf(*command)));
    if (!isInvited()) return {};
    const QString line = QString::fromStdString(zkcli::lineOf(*wanted()));
    const bool isShown = !line.isEmpty() && m_shell.part<CaptionBar>().caption().contains(line);
    return isShown ? tr("Type: %1").arg(line) : tr("Type here, or let Next type it");
}

QList<TerminalLine> LessonTerminal::lines() const {
    if (!m_help.isEmpty()) return m_help;
    const TraceFeed& feed = m_shell.bench.feed;
    if (!m_own.client)
        return terminalLines(zkcli::lastTranscript(feed.trace(), *feed.view()), m_shell.part<CaptionBar>().caption());
    zkcli::Transcript own = m_own;
    own.notifications = zkcli::notificationsSince(m_ownStart, feed.trace());
    return terminalLines(own, {});
}

void LessonTerminal::showLines(const QList<TerminalLine>& shown) {
    if (std::exchange(m_shown, shown) == shown) return;
    m_output->clear();
    QTextCursor cursor(m_output->document());
    for (const TerminalLine& line : shown) {
        if (!cursor.atStart()) cursor.insertBlock();
        cursor.insertText(line.text, terminalFormat(line.kind, m_shell.bench.appearance.theme()));
    }
    m_input->setAccessibleDescription(m_output->toPlainText());
    scrollToNamedLine();
}

void LessonTerminal::scrollToNamedLine() {
    m_output->moveCursor(QTextCursor::Start);
    QTextCursor named(m_output->document()->findBlockByNumber(static_cast<int>(firstShownLine(m_shown, 1))));
    named.movePosition(QTextCursor::EndOfBlock);
    m_output->setTextCursor(named);
}

// --- What it takes ---------------------------------------------------------------------------------------------------

void LessonTerminal::enter() {
    if (isBusy()) return m_driver.hurry();
    const Progress& progress = m_shell.progress();
    if (m_shell.bench.feed.waits() || (progress.playing && !isInBranch())) return;
    const QString line = m_input->text().trimmed();
    if (line.isEmpty()) return;
    const std::optional<zkcli::Invocation> invocation = zkcli::parseInvocation(line.toStdString());
    if (invocation && wanted() && zkcli::means(*invocation, *wanted())) {
        leave();
        return m_shell.actions.action("run.next").trigger();
    }
    if (invocation && awaited() && zkcli::means(*invocation, *awaited())) {
        leave();
        m_resumes = true;
        return m_shell.part<RunActions>().endDetour();
    }
    m_help = helpFor(line, invocation);
    m_doubted = line;
    if (invocation && m_help.isEmpty()) {
        m_input->clear();
        m_own = {client(), invocation->text, {}, {}};
        m_ownStart = m_observed = m_shell.bench.feed.trace().size();
        m_driver.start(*invocation, false, m_own.client);
    }
    refresh();
    if (m_help.isEmpty()) return;
    m_input->selectAll();  // Typing the command again replaces the mistake.
    m_shell.messages.announce(m_output->toPlainText());
}

QList<TerminalLine> LessonTerminal::helpFor(const QString& line,
                                            const std::optional<zkcli::Invocation>& invocation) const {
    using Kind = TerminalLine::Kind;
    const Command* next = isInvited() ? wanted() : awaited();
    const std::string invited = next ? zkcli::lineOf(*next) : std::string();
    const QString advice = zkCliAdviceOn(line);
    const bool isValid = invocation && invocation->kind != zkcli::Invocation::Kind::Invalid;
    const bool isDoubtful = !advice.isEmpty() || zkcli::isSlipOf(line.toStdString(), invited);
    if (isValid && (!isDoubtful || line == m_doubted)) return {};
    QList<TerminalLine> help;
    if (!advice.isEmpty()) help.push_back({advice, Kind::Error});
    else if (!invocation) help.push_back({tr("Commands: create ls get set stat delete close"), Kind::Error});
    else if (!isValid) help.push_back({engineSentence(invocation->remarks.back()), Kind::Error});
    const QString command = QString::fromStdString(invited);
    // A student who has to compose the command is told what is missing, and not the whole answer.
    const bool lacksEphemeral = isValid && invited.starts_with("create -e ") && !line.contains(QLatin1String("-e")) &&
                                !m_shell.part<CaptionBar>().caption().contains(command);
    if (lacksEphemeral)
        help.push_back(
            {tr("That znode would stay after its client has gone. Which flag makes it ephemeral?"), Kind::Named});
    else if (!command.isEmpty() && !advice.endsWith(command))
        help.push_back({tr("To go on, type: %1").arg(command), Kind::Named});
    if (isValid) help.push_back({tr("Or press Enter again to try your own."), Kind::Note});
    return help;
}

void LessonTerminal::leave() {
    m_input->clear();
    m_help.clear();
    m_shell.frame.focusView();
    refresh();
}

bool LessonTerminal::startsCommand(const QWidget& focus, const QKeyEvent& key) const {
    if (key.key() < Qt::Key_A || key.key() > Qt::Key_Z || hasCommandModifier(key)) return false;
    // The menu bar, dialogs and text fields have their own use for letters.
    if (!m_shell.frame.isAncestorOf(&focus) || focus.testAttribute(Qt::WA_InputMethodEnabled)) return false;
    // These actions keep their keys: for the class, for a question, and for the way back to the lesson.
    std::vector<std::string_view> kept;
    if (m_shell.mode.layout().isPresenting()) kept = {"blank", "phones.code"};
    if (m_shell.progress().asking && !isInvited())
        kept.insert(kept.end(), {"study.hint", "question.try", "question.again", "question.why"});
    if (isInBranch() && !m_shell.mode.layout().isQuiet) kept.push_back("branch.back");
    return std::ranges::none_of(m_shell.actions.specs(), [&](const ActionSpec& spec) {
        return std::ranges::count(kept, spec.id) > 0 &&
               m_shell.actions.action(spec.id).shortcuts().contains(QKeySequence(key.key()));
    });
}

bool LessonTerminal::takesKeyInLine(QKeyEvent& key) {
    const int code = key.key();
    const bool isEmpty = m_input->text().isEmpty();
    if (hasCommandModifier(key)) return false;
    if (key.type() == QEvent::ShortcutOverride) {
        const bool isDigit = code >= Qt::Key_0 && code <= Qt::Key_9;
        const bool isOfLesson = isDigit || code == Qt::Key_Left || code == Qt::Key_Right || code == Qt::Key_Space;
        if (code != Qt::Key_Escape && !(isEmpty && isOfLesson)) return false;
        key.setAccepted(code == Qt::Key_Escape);
    } else if (code == Qt::Key_Escape) {
        leave();
    } else if (code == Qt::Key_Up || code == Qt::Key_Down) {
        QCoreApplication::sendEvent(m_output->verticalScrollBar(), &key);
    } else if (const DataTree* tree = m_driver.tree(); code == Qt::Key_Tab && !isEmpty && tree) {
        const std::string typed = m_input->text().left(m_input->cursorPosition()).toStdString();
        const bool isName = typed.find(' ') == std::string::npos;
        const zkcli::Completion found = isName ? zkcli::completeCommand(typed) : zkcli::completePath(typed, *tree);
        m_input->insert(QString::fromStdString(found.addition));
    } else {
        return false;
    }
    return true;
}

bool LessonTerminal::eventFilter(QObject* watched, QEvent* event) {
    const QEvent::Type type = event->type();
    // The viewport also narrows when the scroll bar appears, and the lines then wrap anew.
    if (type == QEvent::Resize && watched == m_output->viewport())
        QMetaObject::invokeMethod(this, &LessonTerminal::scrollToNamedLine, Qt::QueuedConnection);
    if ((type != QEvent::ShortcutOverride && type != QEvent::KeyPress) || !isVisible()) return false;
    const QWidget* focus = m_shell.window.focusWidget();
    if (!focus || watched != focus || QApplication::activePopupWidget()) return false;
    auto& key = *static_cast<QKeyEvent*>(event);
    if (focus == m_input) return takesKeyInLine(key);
    if (!startsCommand(*focus, key)) return false;
    key.accept();
    if (type == QEvent::KeyPress) {
        m_input->setFocus();
        m_input->insert(key.text());
    }
    return true;
}

}  // namespace zab

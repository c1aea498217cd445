// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/inspect/console_panel.h"

#include "engine/core/base/event_traits.h"
#include "engine/script/language/script.h"
#include "engine/script/zkcli/input.h"
#include "engine/simulator/trace/event_fields.h"
#include "ui/bridge/lab_client.h"
#include "ui/bridge/trace_feed.h"
#include "ui/widgets/inspect/console_shell.h"
#include "ui/widgets/shell/panel_tabs.h"
#include "ui/words/details/terminal_words.h"
#include "ui/words/text/engine_text.h"
#include "ui/words/text/event_text.h"
#include "ui/widgets/controls/appearance.h"

#include <QBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPointer>
#include <QPushButton>
#include <QRegularExpression>
#include <QScrollBar>
#include <QTextBlock>
#include <QValidator>

#include <algorithm>
#include <utility>

namespace zab {
namespace {

constexpr int kMostLines = 2000;
constexpr int kMostAnswersPerBatch = 20;   ///< a client under load answers thousands of times a second
constexpr int kLongestPaste = 100'000;     ///< characters; the input lays them all out in one line
constexpr int kLongestOutput = 20'000;     ///< characters; a znode's megabyte would take seconds to lay out

/// Refuses a long paste as a whole. Cut short, its last command would be another one.
class PasteLimit : public QValidator {
public:
    using QValidator::QValidator;
    State validate(QString& text, int&) const override { return text.size() > kLongestPaste ? Invalid : Acceptable; }
};

}  // namespace

ConsolePanel::ConsolePanel(const Workbench& bench, QWidget* parent) : Card(parent), m_bench(bench), m_zkCli(bench), m_output(new QPlainTextEdit), m_input(new QLineEdit), m_step(new QPushButton), m_reason(new QLabel) {
    m_output->setReadOnly(true);
    m_output->setMaximumBlockCount(kMostLines);
    m_output->setFrameShape(QFrame::NoFrame);
    m_output->setMinimumHeight(40);
    m_output->setFocusPolicy(Qt::ClickFocus);
    column()->addWidget(m_output, 1);
    auto* row = new QHBoxLayout;
    row->addWidget(m_input, 1);
    addLinesEditor();
    row->addWidget(m_lines, 1);
    row->addWidget(m_step, 0, Qt::AlignTop);
    column()->addLayout(row);
    m_step->setObjectName(QStringLiteral("nextLine"));
    m_step->setFocusPolicy(Qt::NoFocus);
    connect(m_step, &QPushButton::clicked, this, &ConsolePanel::enterNextLine);
    connect(m_input, &QLineEdit::textChanged, this, &ConsolePanel::showStepButton);
    column()->addWidget(m_reason);
    m_reason->setObjectName(QStringLiteral("problem"));
    m_reason->setTextFormat(Qt::PlainText);
    m_reason->setWordWrap(true);
    m_reason->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_reason->hide();
    m_input->setMaxLength(kLongestPaste + 1);
    m_input->setValidator(new PasteLimit(m_input));
    connect(m_input, &QLineEdit::inputRejected, this, [this] {
        m_reason->setText(tr("The console takes at most %1 characters at a time.").arg(QLocale().toString(kLongestPaste)));
        m_reason->show();
    });
    m_input->installEventFilter(this);
    connect(m_input, &QLineEdit::returnPressed, this, [this] { enter(m_input->text()); });
    // Whoever reads the end goes on reading it when the reason takes room from below.
    QScrollBar* scrolled = m_output->verticalScrollBar();
    connect(scrolled, &QScrollBar::rangeChanged, this, [scrolled, last = 0](int, int end) mutable {
        if (scrolled->value() >= std::exchange(last, end)) scrolled->setValue(end);
    });
    connect(&m_bench.feed, &TraceFeed::noticed, this, &ConsolePanel::onNotice);
    connect(&m_bench.feed, &TraceFeed::eventsAppended, this, [this](EventId first, EventId end) { m_newEvents = {first, end}; });
    connect(&m_bench.feed, &TraceFeed::viewChanged, this, &ConsolePanel::printNewEvents);
    connect(m_input, &QLineEdit::textChanged, this, [this] { m_listedFor.clear(); });
    connect(&m_zkCli, &ZkCliDriver::started, this, [this](ClientId client, const QString& line) {
        print(QString::fromStdString(toString(client)) + QStringLiteral("> ") + line, Tone::Input);
    });
    connect(&m_zkCli, &ZkCliDriver::printed, this, &ConsolePanel::printZkCli);
    connect(&m_zkCli, &ZkCliDriver::interrupted, this, &ConsolePanel::returnWaiting);
    connect(&m_bench.client, &LabClient::runOpened, this, &ConsolePanel::returnWaiting);
    connect(&m_bench.feed, &TraceFeed::runEnded, this, [this] {
        m_asked.clear();
        m_replaced = m_bench.feed.progress();
    });
    connect(&m_bench.feed, &TraceFeed::batchArrived, this, &ConsolePanel::onBatch);
    connect(&m_bench.client, &LabClient::asked, this, [this] {   // a person has stopped the run, or changed it
        if (m_running) returnWaiting();
    });
    QMetaObject::invokeMethod(this, &ConsolePanel::followTabs, Qt::QueuedConnection);   // it is in no window yet
    retranslate();
}

// A QLineEdit keeps line breaks, but does not show them.
void ConsolePanel::addLinesEditor() {
    m_lines = new QPlainTextEdit(this);
    m_lines->setObjectName(QStringLiteral("pastedLines"));
    m_lines->setLineWrapMode(QPlainTextEdit::NoWrap);
    m_lines->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_lines->setTabChangesFocus(true);
    m_lines->setStyleSheet(QStringLiteral("QPlainTextEdit { border: 1px solid palette(highlight); border-radius: 4px; }"));
    m_lines->hide();
    m_lines->installEventFilter(this);
    connect(m_input, &QLineEdit::textChanged, this, &ConsolePanel::showLines);
    connect(m_lines, &QPlainTextEdit::textChanged, this, [this] {
        if (const QString text = m_lines->toPlainText(); text != m_input->text() && text.size() <= kLongestPaste) m_input->setText(text);
    });
    setFocusProxy(m_input);
}

void ConsolePanel::showLines() {
    constexpr qsizetype kMostShown = 3;
    delete std::exchange(m_servers, nullptr);
    const QString text = m_input->text();
    const qsizetype lines = text.trimmed().count(QLatin1Char('\n')) + 1;
    if (lines > 1 && text != m_lines->toPlainText()) {
        const QSignalBlocker keepsInput(m_lines);
        m_lines->setPlainText(text);
    }
    const int margins = 2 * (m_lines->frameWidth() + static_cast<int>(m_lines->document()->documentMargin())) + 2;
    m_lines->setFixedHeight(static_cast<int>(std::min(lines, kMostShown)) * m_lines->fontMetrics().lineSpacing() + margins);
    QWidget *shown = m_input, *hidden = m_lines;
    if (lines > 1) std::swap(shown, hidden);
    const bool hadFocus = window()->focusWidget() == hidden;
    shown->show();
    if (hadFocus) shown->setFocus();
    hidden->hide();
    setFocusProxy(shown);
}

// Without the focus, what is typed after a click on its tab would be taken as shortcuts.
void ConsolePanel::followTabs() {
    for (PanelTabs* tabs : window()->findChildren<PanelTabs*>()) {
        const auto focus = [this, tabs](const std::string& id) {
            if (id == "console" && isVisible() && !tabs->hasFocus()) setFocus();
        };
        connect(tabs, &PanelTabs::chosen, this, focus);
    }
}

QString ConsolePanel::transcript() const { return m_output->toPlainText(); }

QString ConsolePanel::reason() const { return m_reason->isHidden() ? QString() : m_reason->text(); }

void ConsolePanel::enter(const QString& text) {
    m_input->clear();
    // It stands once: below the line while that is mended, in the log from then on.
    if (const QString before = reason(); !before.isEmpty()) print(before, Tone::Problem);
    m_reason->hide();
    for (const zkcli::Printed& note : notesOnSkippedLines(text)) printZkCli(note);
    m_waiting << consoleLinesOf(text);
    m_hurries = m_waiting.size() > 1;
    if (m_zkCli.isBusy()) m_zkCli.hurry();
    if (m_running && !m_waiting.isEmpty()) print(tr("Queued until the 'run' command finishes: %1").arg(text.simplified()), Tone::Answer);
    enterWaiting();
}

void ConsolePanel::enterNextLine() {
    QStringList lines = consoleLinesOf(m_input->text());
    if (lines.isEmpty()) return;
    for (const zkcli::Printed& note : notesOnSkippedLines(m_input->text())) printZkCli(note);
    enter(lines.takeFirst());
    // A line that is refused has come back into the input.
    if (!m_input->text().isEmpty()) lines.prepend(m_input->text());
    const bool asks = m_servers != nullptr;
    m_input->setText(lines.join(QLatin1Char('\n')));
    if (asks && !m_servers) offerServers();
    m_input->setCursorPosition(0);
    m_isStepping = !lines.isEmpty();
    showStepButton();
}

void ConsolePanel::showStepButton() {
    const qsizetype lines = consoleLinesOf(m_input->text()).size();
    m_isStepping = m_isStepping && lines > 0;
    m_step->setText(tr("Run one line") + QStringLiteral(" (%1)").arg(lines));
    m_step->setVisible(lines > 1 || m_isStepping);
}

/// Nobody has asked about what happens while the console is closed.
bool ConsolePanel::listens() const { return isVisible() || isBusy() || !m_given.isEmpty() || !m_asked.isEmpty(); }

void ConsolePanel::enterWaiting() {
    while (!m_running && !m_awaitsWord && !m_zkCli.isBusy() && !m_waiting.isEmpty()) {
        // A zkCli command chooses its client from the view, which must show what the earlier lines did.
        const std::string next = m_waiting.first().toStdString();
        if (m_bench.feed.waits() && (zkcli::parseInvocation(next) || zkcli::parseShellLine(next))) return;
        const QString line = m_waiting.takeFirst().trimmed();
        if (enterLine(line)) continue;
        if (m_input->text() != line) return returnWaiting();
        m_waiting.prepend(line);
        m_input->setText(std::exchange(m_waiting, {}).join(QLatin1Char('\n')));
        if (std::exchange(m_asksForServer, false)) offerServers();
    }
}

/// The lines that wait were meant for a moment that has not come.
void ConsolePanel::returnWaiting() {
    m_running = false;
    if (m_waiting.isEmpty()) return;
    const QStringList lines = std::exchange(m_waiting, {});
    explain(tr("Skipped because the previous line did not finish: %1").arg(lines.first()), lines.join(QLatin1Char('\n')));
}

void ConsolePanel::onBatch() {
    m_awaitsWord = m_awaitsWord && m_bench.feed.waits();
    if (!m_running) return enterWaiting();
    if (m_bench.feed.waits() || m_bench.feed.progress().playing) return;
    m_running = false;
    if (m_history.isEmpty() || !zkcli::parseShellLine(m_history.last().toStdString())) print(tr("Current time: %1.").arg(timeText(m_bench.feed.view()->now, m_bench.feed.trace())), Tone::Answer);
    enterWaiting();
}

/// The line stands in the input again, unless a person writes the next one already, or has one to mend.
void ConsolePanel::explain(const QString& why, const QString& line) {
    if (!m_input->text().isEmpty()) return print(why, Tone::Problem);
    m_input->setText(line);
    m_reason->setText(why);
    m_reason->show();
}

/// False: it was not understood.
bool ConsolePanel::enterLine(const QString& line) {
    if (line.isEmpty()) return true;
    if (m_history.isEmpty() || m_history.last() != line) m_history << line;
    m_recalled = static_cast<int>(m_history.size());
    const std::string typed = line.toStdString();
    if (zkcli::withoutPrompt(typed) == "clear") return m_output->clear(), true;
    const bool asksForHelp = zkcli::withoutPrompt(typed) == "help" || typed == "?";
    if (const auto shell = zkcli::parseShellLine(typed)) return enterShell(*shell, line);
    if (const auto invocation = zkcli::parseInvocation(typed); invocation && !asksForHelp) return enterZkCli(*invocation, line);
    print(QStringLiteral("> ") + line, Tone::Input);
    if (asksForHelp) {
        printHelp();
        return true;
    }
    const auto parsed = parseTyped(typed, withAddedServers(m_bench.client.scenario(), *m_bench.feed.view()));
    if (const auto* error = std::get_if<ScriptError>(&parsed)) {
        const QString advice = zkCliAdviceOn(line);
        explain(advice.isEmpty() ? tr("column %1: %2").arg(error->column).arg(engineSentence(error->message)) : advice, line);
        return false;
    }
    for (const Statement& statement : std::get<std::vector<Statement>>(parsed)) {
        const bool expects = std::holds_alternative<Expect>(statement.what);
        if (expects || std::holds_alternative<StepBy>(statement.what)) m_asked.append({QString::fromStdString(statement.source), expects});
        if (std::holds_alternative<Command>(statement.what)) m_given << QString::fromStdString(statement.source);
        m_bench.client.runStatement(statement, Pacing{Pacing::Mode::Events, 1, true});
        m_running = std::holds_alternative<RunUntil>(statement.what);
    }
    return true;
}

bool ConsolePanel::enterZkCli(const zkcli::Invocation& invocation, const QString& line) {
    const Progress& progress = m_bench.feed.progress();
    static const QRegularExpression fullWidth(QStringLiteral("\\s[\u201c\u2018\uff0f]"));
    if (line.contains(fullWidth)) print(tr("Full-width quotes and slashes are ordinary characters to zkCli. Switch your input method to English to type them."), Tone::Note);
    const QString advice = zkCliAdviceOn(line);
    QStringList problems;
    if (!progress.can.takesCommands || progress.broken || m_bench.feed.view()->servers.empty()) {
        problems << tr("zkCli commands need a simulated run. Open the sandbox first.");
    } else if (invocation.kind == zkcli::Invocation::Kind::Invalid && !zkcli::hasPrompt(line.toStdString())) {
        for (const Phrase& remark : invocation.remarks) problems << engineSentence(remark);
    } else {   // a tutorial may show a mistake on purpose
        m_zkCli.start(invocation, m_hurries);
        if (!advice.isEmpty()) print(advice, Tone::Note);
        return true;
    }
    print(QStringLiteral("> ") + line, Tone::Input);
    explain((problems.mid(0, 2) << advice).join(QLatin1Char('\n')).trimmed(), line);
    return false;
}

bool ConsolePanel::enterShell(const zkcli::ShellLine& shell, const QString& line) {
    using Kind = zkcli::ShellLine::Kind;
    const ClusterView& view = *m_bench.feed.view();
    const Progress& progress = m_bench.feed.progress();
    const int servers = static_cast<int>(view.servers.size());
    const bool mayGrow = shell.kind == Kind::Start && servers < m_bench.client.scenario().maxServers;
    const ServerId server = zkcli::serverOf(shell, view.myIds, servers + (mayGrow ? 1 : 0));
    QString problem;
    if (!progress.can.takesCommands || progress.broken || servers == 0) problem = tr("This command needs a simulated run. Open the sandbox first.");
    else if (shell.kind == Kind::Usage) problem = QStringLiteral("Usage: zkServer.sh {start|stop|restart|status} [zoo2.cfg|S2]");
    else if (!server && shell.needsServer()) problem = tr("Which server? Click one, or add its name to the line.");
    if (!problem.isEmpty()) {
        m_asksForServer = !server && shell.kind != Kind::Usage && progress.can.takesCommands && m_input->text().isEmpty();
        explain(problem, line);
        return false;
    }
    print(QString::fromStdString((shell.needsServer() ? view.myIds.name(server) : "") + "$ " + shell.text), Tone::Input);
    const ShellPlan plan = planOfShellLine(shell, server, m_bench.feed);
    for (const zkcli::Printed& printed : plan.output) printZkCli(printed);
    m_bench.client.endAction();
    for (const StatementBody& step : plan.steps) {
        if (&step == &plan.steps.back()) m_bench.client.runStatement({0, shell.text, step}, Pacing{Pacing::Mode::Events, 1, true});
        else m_bench.client.runAtOnce({0, shell.text, step});
    }
    m_running = !plan.steps.empty();
    m_awaitsWord = !plan.word.empty();
    const auto take = [self = QPointer(this), shell](const std::string& reply) {
        if (self) self->printZkCli(shellOutputOf(shell, reply));
    };
    if (m_awaitsWord) m_bench.client.post(AskWord{server, plan.word, take});
    return true;
}

/// The answer is added to the first line of the input.
void ConsolePanel::offerServers() {
    if (!m_input->text().contains(QLatin1Char('\n'))) m_input->setText(m_input->text() + QLatin1Char(' '));   // for a typed answer
    m_servers = new QWidget;
    auto* row = new QHBoxLayout(m_servers);
    row->setContentsMargins({});
    for (const ServerView& server : m_bench.feed.view()->servers) {
        const QString name = QString::fromStdString(m_bench.feed.myIds().name(server.id));
        auto* button = new QPushButton(name);
        button->setObjectName(QStringLiteral("answer") + name);
        row->addWidget(button);
        const auto answer = [this, name] {
            QStringList lines = consoleLinesOf(m_input->text());
            if (lines.isEmpty()) return;
            lines.first() = QString::fromStdString(zkcli::parseShellLine(lines.first().toStdString()).value_or(zkcli::ShellLine()).text) + QLatin1Char(' ') + name;
            m_reason->hide();
            setFocus();
            enter(lines.join(QLatin1Char('\n')));
        };
        connect(button, &QPushButton::clicked, this, answer, Qt::QueuedConnection);   // the answer deletes its button
    }
    row->addStretch();
    column()->addWidget(m_servers);
    m_servers->show();
}

void ConsolePanel::complete() {
    const DataTree* tree = m_zkCli.tree();
    if (m_input->hasSelectedText() || m_input->text() == m_listedFor) return;
    const std::string typed = m_input->text().left(m_input->cursorPosition()).toStdString();
    const auto [addition, choices] = tree && typed.find(' ') != std::string::npos ? zkcli::completePath(typed, *tree) : zkcli::completeCommand(typed);
    m_input->insert(QString::fromStdString(addition));
    if (!addition.empty() || choices.empty()) return;
    std::string names;
    for (const std::string& name : choices) names += name + "   ";
    printZkCli({names, zkcli::Printed::Kind::Note});
    m_listedFor = m_input->text();
}

void ConsolePanel::printZkCli(const zkcli::Printed& printed) {
    using Kind = zkcli::Printed::Kind;
    const QString text = engineSentence(printed.text);
    QTextCursor before(m_output->document()->lastBlock());
    print(text.left(kLongestOutput), printed.kind == Kind::Error ? Tone::Problem : printed.kind == Kind::Note ? Tone::Note : Tone::Answer);
    if (text.size() > kLongestOutput) print(tr("Characters not shown: %1").arg(text.size() - kLongestOutput), Tone::Note);
    // A Stat is taller than the drawer, and must not push the data out of sight.
    before.movePosition(QTextCursor::NextBlock);
    m_output->setTextCursor(before);
}

void ConsolePanel::printData(const Event& reply) {
    const ClientView* client = clientIn(*m_bench.feed.view(), reply.actor);
    const Reply* kept = client ? client->replies.find(reply.time, fields::Call{reply}.xid()) : nullptr;
    if (const auto data = kept ? zkcli::readText(fields::Call{reply}.op(), *kept) : std::nullopt) printZkCli({*data});
}

void ConsolePanel::printHelp() {
    print(tr("These zkCli commands run as the selected client:"), Tone::Answer);
    for (const std::string_view usage : zkcli::usageLines()) printZkCli({std::string("    ").append(usage)});
    print(tr("These shell commands work as in a tutorial:"), Tone::Answer);
    for (const char* line : {"    zkServer.sh start|stop|restart|status conf/zoo2.cfg", "    echo stat | nc localhost 2181"}) printZkCli({line});
    print(tr("You can enter any script command, for example:"), Tone::Answer);
    for (const char* line : {"crash S3", "start S3", "cut S1-S2", "partition S1 S2 | S3 S4 S5", "heal all", "C1 connect S1", "C1 create /app \"data\"",
                             "C1 get /app watch", "run 500ms", "run until leader", "step vote-round", "expect same trees"})
        print(QStringLiteral("    ") + QString::fromStdString(m_bench.feed.myIds().inLines(line)), Tone::Answer);
    print(tr("Scroll up for zkCli commands such as 'ls /'. Tab completes a path, and you can paste a tutorial with its prompts."), Tone::Note);
}

void ConsolePanel::print(const QString& text, Tone tone) {
    const Theme& theme = m_bench.appearance.theme();
    QTextCharFormat format;
    format.setForeground(theme.color(tone == Tone::Problem ? Ink::DownText : tone == Tone::Input ? Ink::Accent : tone == Tone::Note ? Ink::TextSoft : Ink::Text));
    format.setFontStyleStrategy(QFont::PreferNoShaping);   // Inter would draw the x of 0x1 as a multiplication sign
    QTextCursor cursor(m_output->document());
    cursor.movePosition(QTextCursor::End);
    if (!m_output->document()->isEmpty()) cursor.insertBlock();
    cursor.insertText(text, format);
    m_output->moveCursor(QTextCursor::End);
}

void ConsolePanel::onNotice(const Notice& notice) {
    if (!listens()) return;
    const QString text = placedSentence(notice.text);
    switch (notice.kind) {
        case Notice::Kind::Refused:
            if (m_given.isEmpty()) print(text, Tone::Problem);
            else explain(text, m_given.takeFirst());
            break;
        case Notice::Kind::OtherWay:
        case Notice::Kind::BrokenLesson:
        case Notice::Kind::Stopped: print(text, Tone::Problem); break;
        case Notice::Kind::BrokenPromise: print(tr("Internal simulator error: %1").arg(text), Tone::Problem); break;
        case Notice::Kind::Outcome: printOutcome(text, QString::fromStdString(english(notice.text))); break;
        case Notice::Kind::Done:
            if (!m_given.isEmpty()) m_given.removeFirst();
            break;
        case Notice::Kind::LessonEnded:
        case Notice::Kind::Branch:
        case Notice::Kind::ReadOnly: break;
    }
    if (notice.kind == Notice::Kind::Stopped || notice.kind == Notice::Kind::BrokenPromise) returnWaiting();
}

void ConsolePanel::printOutcome(const QString& text, const QString& english) {
    // Outcomes come in the order of the questions. A line that comes back as it was is one that holds, or was done.
    const Asked asked = m_asked.isEmpty() ? Asked() : m_asked.takeFirst();
    const bool good = english == asked.source;
    if (!asked.expects) return good ? void() : print(text, Tone::Answer);
    if (good) print(tr("The condition holds."), Tone::Answer);
    else print(tr("The condition does not hold: %1").arg(text), Tone::Problem);
}

void ConsolePanel::printNewEvents() {
    const auto [first, end] = std::exchange(m_newEvents, {});
    if (const auto before = std::exchange(m_replaced, std::nullopt)) {   // Undo sends all the earlier events again.
        const QString undone = undoneOrRedone(*before, m_bench.feed.progress()), divider = tr("— new run —");
        if (!undone.isEmpty()) return listens() || !transcript().isEmpty() ? printZkCli({undone.toStdString(), zkcli::Printed::Kind::Note}) : void();
        if (!transcript().isEmpty() && !transcript().endsWith(divider)) print(divider, Tone::Answer);
    }
    const Trace& trace = m_bench.feed.trace();
    int printed = 0, left = 0;
    for (EventId id = first; id < end; ++id) {
        const Event& e = trace.at(id);
        const bool isFromButton = isVisible() && !isBusy() && m_given.isEmpty() && printed < kMostAnswersPerBatch;
        if (const QString echo = isFromButton ? echoOf(e, trace) : QString(); !echo.isEmpty()) print(echo, Tone::Input);
        if (m_zkCli.observe(e) || !hasTrait(e.kind, trait::Answer) || !listens()) continue;
        if (printed == kMostAnswersPerBatch) {
            ++left;
            continue;
        }
        ++printed;
        print(narrate(e, trace), Tone::Answer);
        if (e.kind == EventKind::ClientReply) printData(e);
    }
    if (left) print(tr("… and %1 more").arg(left), Tone::Answer);
}

void ConsolePanel::retranslate() {
    m_input->setPlaceholderText(tr("Enter a command such as 'ls /' or 'crash S3', or type 'help'"));
    m_input->setAccessibleName(tr("Console input"));
    m_lines->setAccessibleName(tr("Console input"));
    m_output->setAccessibleName(tr("Console output"));
    m_step->setToolTip(tr("Runs the first line slowly enough to watch (Shift+Enter). Enter runs all lines."));
    showStepButton();
}

}  // namespace zab

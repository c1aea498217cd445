// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/inspect/console_panel.h"

#include "engine/core/base/event_traits.h"
#include "engine/script/language/script.h"
#include "engine/script/zkcli/input.h"
#include "engine/simulator/trace/event_fields.h"
#include "ui/bridge/lab_client.h"
#include "ui/bridge/trace_feed.h"
#include "ui/words/text/engine_text.h"
#include "ui/words/text/event_text.h"
#include "ui/widgets/controls/appearance.h"

#include <QBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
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

QStringList consoleLinesOf(QString text) {
    static const QRegularExpression lineEnds(QStringLiteral("[\\n\\r\\v\\f\\x{85}\\x{2028}\\x{2029}]+"));
    QStringList lines;
    for (const std::string& line : zkcli::commandLines(text.replace(lineEnds, QStringLiteral("\n")).toStdString())) lines << QString::fromStdString(line);
    return lines;
}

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
    row->addWidget(m_step);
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
    connect(m_input, &QLineEdit::returnPressed, this, [this] {
        enter(m_input->text());
    });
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
    connect(&m_bench.feed, &TraceFeed::traceCleared, this, [this] {
        m_asked.clear();
        const QString divider = tr("— new run —");
        if (!m_output->document()->isEmpty() && !m_output->toPlainText().endsWith(divider)) print(divider, Tone::Answer);
    });
    connect(&m_bench.feed, &TraceFeed::batchArrived, this, &ConsolePanel::onBatch);
    connect(&m_bench.client, &LabClient::asked, this, [this] {   // a person has stopped the run, or changed it
        if (m_running) returnWaiting();
    });
    retranslate();
}

QString ConsolePanel::transcript() const { return m_output->toPlainText(); }

QString ConsolePanel::reason() const { return m_reason->isHidden() ? QString() : m_reason->text(); }

void ConsolePanel::enter(const QString& text) {
    m_input->clear();
    // It stands once: below the line while that is mended, in the log from then on.
    if (const QString before = reason(); !before.isEmpty()) print(before, Tone::Problem);
    m_reason->hide();
    m_waiting << consoleLinesOf(text);
    m_hurries = m_waiting.size() > 1;
    if (m_zkCli.isBusy()) m_zkCli.hurry();
    if (m_running && !m_waiting.isEmpty()) print(tr("Queued until the 'run' command finishes: %1").arg(text.simplified()), Tone::Answer);
    enterWaiting();
}

void ConsolePanel::enterNextLine() {
    QStringList lines = consoleLinesOf(m_input->text());
    if (lines.isEmpty()) return;
    enter(lines.takeFirst());
    // A line that is refused has come back into the input.
    if (!m_input->text().isEmpty()) lines.prepend(m_input->text());
    m_input->setText(lines.join(QLatin1Char('\n')));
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
    while (!m_running && !m_zkCli.isBusy() && !m_waiting.isEmpty()) {
        // A zkCli command chooses its client from the view, which must show what the earlier lines did.
        if (m_bench.feed.waits() && zkcli::parseInvocation(m_waiting.first().toStdString())) return;
        const QString line = m_waiting.takeFirst().trimmed();
        if (enterLine(line)) continue;
        if (m_input->text() != line) return returnWaiting();
        m_waiting.prepend(line);
        m_input->setText(std::exchange(m_waiting, {}).join(QLatin1Char('\n')));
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
    if (!m_running) return enterWaiting();
    if (m_bench.feed.waits() || m_bench.feed.progress().playing) return;
    m_running = false;
    print(tr("Current time: %1.").arg(timeText(m_bench.feed.view()->now, m_bench.feed.trace())), Tone::Answer);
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
    const bool asksForHelp = zkcli::withoutPrompt(typed) == "help" || typed == "?";
    if (const auto invocation = zkcli::parseInvocation(typed); invocation && !asksForHelp) return enterZkCli(*invocation, line);
    print(QStringLiteral("> ") + line, Tone::Input);
    if (asksForHelp) {
        printHelp();
        return true;
    }
    const auto parsed = parseTyped(typed, m_bench.client.scenario());
    if (const auto* error = std::get_if<ScriptError>(&parsed)) {
        explain(tr("column %1: %2").arg(error->column).arg(engineSentence(error->message)), line);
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
    QStringList problems;
    if (!progress.can.takesCommands || progress.broken || m_bench.feed.view()->servers.empty()) {
        problems << tr("zkCli commands need a simulated run. Open the sandbox first.");
    } else if (invocation.kind == zkcli::Invocation::Kind::Invalid && !zkcli::hasPrompt(line.toStdString())) {
        for (const Phrase& remark : invocation.remarks) problems << engineSentence(remark);
    } else {   // a tutorial may show a mistake on purpose
        m_zkCli.start(invocation, m_hurries);
        return true;
    }
    print(QStringLiteral("> ") + line, Tone::Input);
    explain(problems.mid(0, 2).join(QLatin1Char('\n')), line);
    return false;
}

/// Returns false if there is nothing new to offer, so that Tab moves the focus.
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
    const Trace& trace = m_bench.feed.trace();
    int printed = 0, left = 0;
    for (EventId id = first; id < end; ++id) {
        const Event& e = trace.at(id);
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

void ConsolePanel::recall(int direction) {
    if (m_history.isEmpty()) return;
    const int size = static_cast<int>(m_history.size());
    if (m_recalled == size) m_typed = m_input->text();
    m_recalled = std::clamp(m_recalled + direction, 0, size);
    m_input->setText(m_recalled == size ? m_typed : m_history[m_recalled]);
}

bool ConsolePanel::eventFilter(QObject* watched, QEvent* event) {
    if (watched == m_input && event->type() == QEvent::KeyPress) {
        const int key = static_cast<QKeyEvent*>(event)->key();
        // In a begun line, Tab never moves on: the rest of the line would be taken as shortcuts.
        if (key == Qt::Key_Tab && static_cast<QKeyEvent*>(event)->modifiers() == Qt::NoModifier && !m_input->text().isEmpty()) {
            complete();
            return true;
        }
        if ((key == Qt::Key_Return || key == Qt::Key_Enter) && static_cast<QKeyEvent*>(event)->modifiers().testFlag(Qt::ShiftModifier)) {
            enterNextLine();
            return true;
        }
        if (key == Qt::Key_Escape && isBusy()) {
            m_bench.client.cancel();
            returnWaiting();
            return true;
        }
        if (key == Qt::Key_Up || key == Qt::Key_Down) {
            recall(key == Qt::Key_Up ? -1 : 1);
            return true;
        }
    }
    return Card::eventFilter(watched, event);
}

void ConsolePanel::retranslate() {
    m_input->setPlaceholderText(tr("Enter a command such as 'ls /' or 'crash S3', or type 'help'"));
    m_input->setAccessibleName(tr("Console input"));
    m_output->setAccessibleName(tr("Console output"));
    m_step->setToolTip(tr("Runs the first line slowly enough to watch (Shift+Enter). Enter runs all lines."));
    showStepButton();
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
// Takes lines of the .lab language and zkCli commands, and prints what became of them, replies of clients included.
#pragma once

#include "engine/core/base/types.h"
#include "engine/runtime/host/batch.h"
#include "engine/script/zkcli/shell_line.h"
#include "ui/widgets/controls/card.h"
#include "ui/widgets/inspect/zkcli_driver.h"
#include "ui/widgets/shell/workbench.h"

#include <QStringList>

class QKeyEvent;
class QLabel;
class QLineEdit;
class QPlainTextEdit;
class QPushButton;

namespace zab {

class ConsolePanel : public Card {
    Q_OBJECT

public:
    explicit ConsolePanel(const Workbench& bench, QWidget* parent = nullptr);

    QLineEdit* input() { return m_input; }
    QString transcript() const;
    /// As if this had been typed, or pasted: line after line. The one that is not understood, and what stands behind it, stays in the
    /// input with the reason below. A `run` goes as fast as it can, and further lines wait for its end.
    void enter(const QString& text);
    QString reason() const;
    /// A line is running or waiting.
    bool isBusy() const { return m_running || m_awaitsWord || m_zkCli.isBusy() || !m_waiting.isEmpty(); }

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    enum class Tone { Input, Answer, Problem, Note };
    struct Asked {
        QString source;         ///< the line as the lab gives it back
        bool expects = false;   ///< an expectation; else a step
    };
    void enterNextLine();
    void showStepButton();
    bool listens() const;
    void enterWaiting();
    void returnWaiting();
    void onBatch();
    bool enterLine(const QString& line);
    bool enterZkCli(const zkcli::Invocation& invocation, const QString& line);
    bool enterShell(const zkcli::ShellLine& shell, const QString& line);
    void offerServers();
    void addLinesEditor();
    void followTabs();
    void showLines();
    bool takesKey(const QKeyEvent& key, bool isInLines);
    void complete();
    void explain(const QString& why, const QString& line);
    void retranslate() final;
    void print(const QString& text, Tone tone);
    void printZkCli(const zkcli::Printed& printed);
    void printData(const Event& reply);
    void printHelp();
    void printOutcome(const QString& text, const QString& english);
    void recall(int direction);
    void onNotice(const Notice& notice);
    void printNewEvents();

    Workbench m_bench;
    ZkCliDriver m_zkCli;
    QPlainTextEdit* m_output;
    QLineEdit* m_input;
    QPlainTextEdit* m_lines = nullptr;   ///< takes the place of m_input while that has several lines, and has the same text
    QWidget* m_servers = nullptr;        ///< the answers to "Which server?"
    bool m_awaitsWord = false;           ///< a four-letter word has no reply yet
    bool m_asksForServer = false;        ///< the line that was just refused lacks only that
    QPushButton* m_step;    ///< shown while the input has several lines
    bool m_isStepping = false;   ///< so the last line keeps its button
    QLabel* m_reason;       ///< why the line in the input is refused
    QStringList m_given;   ///< commands that the engine has not answered yet
    QStringList m_waiting;   ///< lines that have not begun
    bool m_running = false;  ///< a typed `run` is on its way
    bool m_hurries = false;  ///< several lines were entered together, so zkCli commands play fast
    std::pair<EventId, EventId> m_newEvents;   ///< the range that waits for its view, which has the data of the replies
    std::optional<Progress> m_replaced;   ///< the run that the arriving batch replaces
    QString m_listedFor;     ///< the input for which Tab has listed the choices
    QStringList m_history;
    QList<Asked> m_asked;   ///< expectations and steps whose outcome has not come yet
    int m_recalled = 0;
    QString m_typed;    ///< what stood in the line before a person went up the history
};

}  // namespace zab

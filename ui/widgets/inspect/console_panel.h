// SPDX-License-Identifier: GPL-3.0-or-later
// Takes lines of the .lab language and prints what became of them, replies of clients included.
#pragma once

#include "engine/core/base/types.h"
#include "engine/runtime/host/batch.h"
#include "ui/widgets/controls/card.h"
#include "ui/widgets/shell/workbench.h"

#include <QStringList>

class QLabel;
class QLineEdit;
class QPlainTextEdit;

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

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    enum class Tone { Input, Answer, Problem };
    struct Asked {
        QString source;         ///< the line as the lab gives it back
        bool expects = false;   ///< an expectation; else a step
    };
    void enterWaiting();
    void returnWaiting();
    void onBatch();
    bool enterLine(const QString& line);
    void explain(const QString& why, const QString& line);
    void retranslate() final;
    void print(const QString& text, Tone tone);
    void printHelp();
    void printOutcome(const QString& text, const QString& english);
    void recall(int direction);
    void onNotice(const Notice& notice);
    void onEvents(EventId first, EventId end);

    Workbench m_bench;
    QPlainTextEdit* m_output;
    QLineEdit* m_input;
    QLabel* m_reason;       ///< why the line in the input is refused
    QStringList m_given;   ///< commands that the engine has not answered yet
    QStringList m_waiting;   ///< lines that have not begun
    bool m_running = false;  ///< a typed `run` is on its way
    QStringList m_history;
    QList<Asked> m_asked;   ///< expectations and steps whose outcome has not come yet
    int m_recalled = 0;
    QString m_typed;    ///< what stood in the line before a person went up the history
};

}  // namespace zab

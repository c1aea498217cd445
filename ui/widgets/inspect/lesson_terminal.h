// SPDX-License-Identifier: GPL-3.0-or-later
// One line of zkCli below the picture of a lesson that invites the student to type, with the last command's output.
#pragma once

#include "ui/widgets/inspect/zkcli_driver.h"
#include "ui/words/details/terminal_words.h"

#include <QWidget>

class QKeyEvent;
class QLabel;
class QLineEdit;
class QPlainTextEdit;

namespace zab {

class Shell;

/// It keeps its height throughout the lesson, so the picture never moves. It takes the focus only for a letter or a
/// click, so a phone shows no keyboard by itself.
class LessonTerminal : public QWidget {
    Q_OBJECT

public:
    /// Adds itself below the view.
    explicit LessonTerminal(Shell& shell);

    /// A command of the student's own is still running.
    bool isBusy() const { return m_driver.isBusy(); }

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    /// Help, and the output of the student's own command, last until the run leaves their place.
    struct Place {
        int branch = 0, caption = 0;
        EventId command = kNoEvent;
        bool operator==(const Place&) const = default;
    };
    Place place() const;
    /// Returns the lesson's next command if it can be typed, or else nullptr.
    const Command* wanted() const;
    bool isInvited() const;
    bool isInBranch() const;
    /// During an experiment, returns the command for which the lesson waits, or else nullptr.
    const Command* awaited() const;
    void followInvitation();
    ClientId client() const;

    void followDriver();
    void refresh();
    void applyLayout();
    QString placeholder() const;
    QList<TerminalLine> lines() const;
    void showLines(const QList<TerminalLine>& shown);
    void scrollToNamedLine();

    void enter();
    /// Returns nothing if the line can run as it is.
    QList<TerminalLine> helpFor(const QString& line, const std::optional<zkcli::Invocation>& invocation) const;
    void leave();
    bool startsCommand(const QWidget& focus, const QKeyEvent& key) const;
    bool takesKeyInLine(QKeyEvent& key);

    Shell& m_shell;
    ZkCliDriver m_driver;
    QPlainTextEdit* m_output;
    QLabel* m_prompt;
    QLineEdit* m_input;
    std::shared_ptr<const Script> m_script;
    bool m_isTyped = false;            ///< That script invites typing.
    std::optional<Command> m_invited;  ///< The lesson asked for this at its last caption that was shown.
    bool m_resumes = false;            ///< The student has typed that command, and the lesson is coming back.
    Place m_place;
    QList<TerminalLine> m_help, m_shown;
    QString m_doubted;        ///< This line got help. If it is valid and is entered again, it runs.
    zkcli::Transcript m_own;  ///< The trace cannot tell the output of commands such as `ls -R` and `history`.
    EventId m_ownStart = 0, m_observed = 0;
};

}  // namespace zab

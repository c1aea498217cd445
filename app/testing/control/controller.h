// SPDX-License-Identifier: GPL-3.0-or-later
// Carries out one line for a serving ensemble, whether it came from standard input or from the control port.
#pragma once

#include "app/testing/control/wait_goal.h"

#include <QCoreApplication>
#include <QJsonObject>
#include <QTimer>

#include <functional>
#include <list>

namespace zab {

struct ControlAnswer {
    QString error{};      ///< one sentence; empty if the line has taken effect
    QString command{};    ///< the line with its names written out: "crash S2"
    QJsonObject facts{};  ///< `status`, `clients`, and `help` return their data here.
    bool quits = false;   ///< the line is `quit`, which is for the caller to carry out
};

class Controller : public QObject {
    Q_DECLARE_TR_FUNCTIONS(zab)
public:
    using Done = std::function<void(const ControlAnswer&)>;

    /// `serving` must outlive the controller, and must have started before the first line arrives.
    explicit Controller(Serving& serving);

    /// Calls `done` once: before it returns, or from the event loop if the line has to wait. A line that still waits
    /// when the controller is destroyed gets no answer.
    void carryOut(const QString& typed, const Done& done);
    /// The lines that wait fail with this sentence.
    void giveUp(const QString& why);

private:
    struct Wait {
        WaitGoal goal;
        QString command;
        Done done;
        QTimer limit{};
    };
    using Waits = std::list<Wait>;

    ControlAnswer execute(const QString& text, const std::vector<Command>& commands);
    void beginWait(const QString& text, const Done& done);
    void lookAtWaits();
    void endWait(Waits::iterator wait, const QString& error);

    Serving& m_serving;
    Waits m_waits;
};

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
// The texts of the presenter view, which the class must not see yet.
#pragma once

#include <QElapsedTimer>
#include <QObject>
#include <QStringList>

namespace zab {

class PlanMenus;
class Poll;
class Shell;

/// A text is empty if there is nothing to say.
class PresenterWords : public QObject {
    Q_OBJECT

public:
    explicit PresenterWords(Shell& shell);

    /// Returns the lesson's step and title, or the branch's name.
    QString place() const;
    QStringList notes() const;
    QString nextCaption() const;
    QString answer() const;
    /// The clocks only inform the lecturer, so they never change color or blink.
    QString lectureTime() const;
    QString questionTime() const;
    void restartLectureTime() const;
    int phones() const { return m_phones; }
    void setPhones(int phones);

private:
    void followPoll();

    Shell& m_shell;
    const Poll& m_poll;
    PlanMenus& m_plans;
    QElapsedTimer m_sinceQuestion;
    quint64 m_round = 0;
    int m_phones = 0;
};

}  // namespace zab

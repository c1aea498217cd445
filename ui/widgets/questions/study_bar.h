// SPDX-License-Identifier: GPL-3.0-or-later
// What to do next, for somebody who is alone: at the first start, at a later one, and at the end of a lesson.
#pragma once

#include "ui/widgets/controls/card.h"
#include "ui/widgets/shell/workbench.h"

#include <functional>

class QLabel;
class QToolButton;

namespace zab {

class StudyMode;

class StudyBar : public Card {
    Q_OBJECT

public:
    StudyBar(const Workbench& bench, StudyMode& study, QAction& map);

    /// Until the first thing is done. A student is led on; a stranger is asked what he or she has come for; a lecturer is left alone.
    void greet(bool firstStart);
    void endGreeting();

private:
    enum class Greeting : std::uint8_t {
        None,
        Stranger,
        Undecided,  ///< a stranger who has gone another way: asked again at a question
        Student,
    };
    void refresh();
    void offer(const QString& words, std::function<void()> deed);
    /// `repeats`: the student is going through what was wrong, due or not.
    void offerWayOn(bool repeats = false);

    Workbench m_bench;
    StudyMode& m_study;
    QAction& m_map;
    Greeting m_greeting = Greeting::None;
    QLabel* m_text;
    std::vector<QToolButton*> m_buttons;
    std::vector<std::function<void()>> m_deeds;  ///< of those that are seen
};

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
// The real window on a lesson with one question, and what tests do to it.
#pragma once

#include "tests/engine/script_of.h"
#include "tests/ui/widgets/window_fixture.h"
#include "ui/features/course/poll.h"
#include "ui/widgets/questions/option_tile.h"

namespace zab {

class QuestionWindow : public WindowFixture {
protected:
    /// The second option is right.
    static constexpr const char* kLesson = R"(servers 3
start all
run until quiet
C1 connect S1
run until quiet
say "Three serve."
ask "Next S3 crashes. Who leads then?"
option "The first" believes "Small ids win." holds leader S1
try "S2 is behind" crash S2
try C1 create /a
try run 50ms
try start S2
option "The second" holds leader S2
option "<b>Nobody</b>" believes "All must vote." holds no leader
hint "Compare the logs."
note "Wait a minute."
crash S3
run 15s
reveal "Equal logs, larger id."
because S2 logged 1.1 and leader S2
run 1s
say "The end."
)";

    void makeWindow() {
        WindowFixture::makeWindow();
        playAtFullSpeed();
    }
    void toTheQuestion() {
        m_window->documents().open(tests::scriptOf(kLesson));
        press(Qt::Key_Space);
        QVERIFY(poll().takesVotes());
    }
    Poll& poll() const { return part<Poll>(); }
    OptionTile& tile(int number) const {
        return *m_window->findChild<OptionTile*>(QStringLiteral("option%1").arg(number));
    }
};

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
// Home.
#include "ui/widgets/home/home_page.h"
#include "ui/widgets/home/path_end_page.h"
#include "ui/widgets/playback/course_lead.h"
#include "ui/widgets/shell/features.h"

namespace zab {

void installHome(Shell& shell) {
    auto* page = new HomePage(shell);
    shell.frame.setHome(page);
    shell.actions.add(
        {.id = "home", .label = QT_TRANSLATE_NOOP("Shell", "Home"), .keys = "Alt+Home", .menu = {"file", 0}},
        [&shell, page] {
            page->ensureVisible(0, 0);  // The next step is at the top.
            shell.bench.client.post(Pause{});
            shell.messages.withdraw("run");
            shell.messages.expire(UserMessage::Until::NextRequest);
            if (shell.mode.layout().fullScreen) shell.mode.set(&WindowState::presents, false);
            shell.mode.set(&WindowState::isGuide, false);
            shell.mode.set(&WindowState::isPathEnd, false);
            shell.mode.set(&WindowState::isHome, true);
        });
    shell.actions.add(
        {.id = "sandbox.open",
         .label = QT_TRANSLATE_NOOP("Shell", "Open sandbox"),
         .tip = QT_TRANSLATE_NOOP("Shell", "Five running servers that you can write to, crash, and watch step by step"),
         .menu = {"file", 1}},
        [page] { page->openSandbox(); });
    shell.actions.add(
        {.id = "sandbox.traffic",
         .label = QT_TRANSLATE_NOOP("Shell", "Play traffic"),
         .tip = QT_TRANSLATE_NOOP(
             "Shell", "Opens the sandbox with clients that keep writing, and shows everything in one view")},
        [page] { page->playTraffic(); });
    QObject::connect(&shell.part<CourseLead>(), &CourseLead::ended, page, [&shell](const Course& course) {
        if (course.kind == Course::Kind::Lessons && !course.path) shell.actions.action("home").trigger();
    });
    shell.frame.setPathEnd(new PathEndPage(shell));
}

}  // namespace zab

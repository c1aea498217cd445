// SPDX-License-Identifier: GPL-3.0-or-later
// The presenter view and the phones of a class.
#include "engine/core/platform/browser.h"
#include "ui/features/course/poll.h"
#include "ui/widgets/classroom/phone_votes.h"
#include "ui/widgets/classroom/presenter_screens.h"
#include "ui/widgets/classroom/presenter_window.h"
#include "ui/widgets/questions/plan_menus.h"
#include "ui/widgets/shell/features.h"

namespace zab {

void installClassroom(Shell& shell) {
    Poll& poll = shell.part<Poll>();
    if constexpr (platform::kHasSockets) addPhones(shell);
    new PresenterScreens(shell, [&shell, &poll] {
        auto presenter =
            std::make_unique<PresenterWindow>(shell.bench, shell.window, shell.actions, poll, shell.part<PlanMenus>());
        QObject::connect(presenter.get(), &PresenterWindow::said, &shell.messages, &Messages::announce);
        if constexpr (platform::kHasSockets) showPhonesIn(*presenter, shell);
        return presenter;
    });
    shell.actions.addKeyHelp(QT_TRANSLATE_NOOP("Shell", "Hold I"),
                             QT_TRANSLATE_NOOP("Shell", "Show the answer and notes in the presenter bar"));
}

}  // namespace zab

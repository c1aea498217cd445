// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/stage/lesson_details.h"

#include "engine/simulator/lab/detail.h"
#include "ui/widgets/shell/shell.h"
#include "ui/widgets/shell/term_message.h"
#include "ui/widgets/stage/stage_controller.h"
#include "ui/widgets/stage/stage_view.h"
#include "ui/widgets/stage/twin_stages.h"
#include "ui/words/glossary/glossary.h"
#include "ui/words/narration/step_caption.h"

#include <QSettings>

namespace zab {
namespace {

void addShowEverything(Shell& shell) {
    const QString key = QStringLiteral("window/showsEverything");
    const auto isOn = [&shell] { return shell.mode.state().wantsEverything; };
    // An upright phone needs the button's room for the title, so there the entry in the menu has to do.
    const auto matters = [&shell] {
        const WindowState& state = shell.mode.state();
        const bool bringsTabs = state.isOfCourse && !shell.mode.layout().isSmall && !shell.mode.layout().fullScreen;
        return bringsTabs || (state.hasDetailsLeftOut && !state.isRunOfGuide && !shell.mode.layout().isPhone);
    };
    shell.actions.add(
        {.id = "view.everything",
         .label = QT_TRANSLATE_NOOP("Shell", "Show everything"),
         .tip = QT_TRANSLATE_NOOP("Shell", "Also shows the details and controls that this lesson leaves out"),
         .menu = {"view.options", 0},
         .button = {.bar = ButtonPlace::Bar::Top, .rank = 1, .isShown = matters, .isEssential = true},
         .isChecked = isOn},
        [&shell, isOn] { shell.mode.set(&WindowState::wantsEverything, !isOn()); });
    QObject::connect(&shell, &Shell::restoringSettings, &shell, [&shell, key, isOn] {
        shell.mode.set(&WindowState::wantsEverything, QSettings().value(key).toBool());
        QObject::connect(&shell.mode, &WindowMode::changed, &shell, [key, isOn, saved = isOn()]() mutable {
            if (std::exchange(saved, isOn()) != isOn()) QSettings().setValue(key, isOn());
        });
    });
    // An export shows what the window shows. A document that is opened leaves the user's setting alone.
    const auto save = [&shell](ViewState& view) {
        view.showsEverything = shell.mode.state().hasDetailsLeftOut && shell.mode.state().showsEverything();
    };
    shell.addViewState(save, [](const ViewState&) {});
}

void showLessonDetails(const Shell& shell, StageView& stage) {
    const Progress& progress = shell.progress();
    // The labels that a problem leaves out would answer its questions.
    const bool keepsSecret =
        shell.mode.state().isProblem && progress.beat < progress.beats && !progress.details.has(Detail::Roles);
    stage.set(&StageOptions::details,
              shell.mode.state().showsEverything() && !keepsSecret ? ShownDetails() : progress.details);
    stage.set(&StageOptions::isQuiet, shell.mode.layout().isQuiet);
    const Command* invited = progress.invites && progress.nextClick ? &*progress.nextClick : nullptr;
    const Command* shown = stage.options().invited.get();
    if (invited && shown && *invited == *shown) return;
    stage.set(&StageOptions::invited, invited ? std::make_shared<const Command>(*invited) : nullptr);
}

}  // namespace

void followLessonDetails(Shell& shell, TwinStages& stages) {
    addShowEverything(shell);
    QObject::connect(&shell, &Shell::refreshed, &stages, [&shell, &stages] {
        const bool wasQuiet = stages.stage().options().isQuiet;
        for (StageView* stage : stages.findChildren<StageView*>()) showLessonDetails(shell, *stage);
        if (stages.stage().options().isQuiet != wasQuiet)
            stages.controller().retranslate();  // The badge depends on it.
    });
    QObject::connect(&shell.bench.feed, &TraceFeed::batchArrived, &stages, [&shell, &stages] {
        const Progress& progress = shell.progress();
        stages.stage().set(&StageOptions::highlights, progress.highlights);
        // During Play, a result stays for several steps, and the picture goes on with those.
        stages.stage().set(&StageOptions::result,
                           progress.playing ? QString() : resultInsteadOfStep(progress, progress.myIds));
    });
    QObject::connect(&stages.stage(), &StageView::targetClicked, &shell, [&shell](const HitTarget& target) {
        const bool isInDrawer = target.path == "round" && !shell.showsReal();
        showMeaning(shell.messages, target.kind == HitKind::Term && !isInDrawer ? termNamed(target.path) : nullptr);
    });
}

}  // namespace zab

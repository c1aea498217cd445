// SPDX-License-Identifier: GPL-3.0-or-later
// The study guide.
#include "ui/widgets/guide/guide_page.h"
#include "ui/widgets/shell/features.h"

namespace zab {

void installGuide(Shell& shell) {
    auto* page = new GuidePage(shell);
    shell.frame.setGuide(page);
    shell.actions.add(
        {.id = "faq",
         .label = QT_TRANSLATE_NOOP("Shell", "Study guide"),
         .tip = QT_TRANSLATE_NOOP(
             "Shell", "Claims from a study note and questions from interviews, each checked in a simulation"),
         .keys = "F4",
         .menu = {"lessons", 40}},
        [page] { page->open(); });
    shell.actions.add(
        {.id = "guide.corrections",
         .label = QT_TRANSLATE_NOOP("Shell", "Corrections…"),
         .tip = QT_TRANSLATE_NOOP("Shell", "What to change in the study note, to copy or to save as a PDF")},
        [page] { page->showCorrections(); });
    shell.actions.add({.id = "guide.retry",
                       .label = QT_TRANSLATE_NOOP("Shell", "Retry missed claims"),
                       .menu = {"problems.retry", 1}},
                      [page] { page->retryMissedClaims(); });
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
// The study guide.
#include "ui/features/course/guide_courses.h"
#include "ui/widgets/guide/guide_page.h"
#include "ui/widgets/playback/course_lead.h"
#include "ui/widgets/shell/features.h"

namespace zab {
namespace {

void addTeachingOfNote(Shell& shell) {
    auto& course = shell.part<CourseLead>();
    const auto lists = [&course] {
        std::vector<MenuEntry> entries;
        const auto add = [&](const QString& title, const Course& list) {
            entries.push_back(
                {GuidePage::tr("%1 (%2)").arg(title).arg(list.stops.size()), [&course, list] { course.begin(list); }});
        };
        add(GuidePage::tr("The whole study note"), courseOfNote({}));
        add(GuidePage::tr("Claims that need correcting"), courseOfFaultyClaims());
        for (const GuideTopic section : sectionsOfNote()) add(guideTopicTitle(section), courseOfNote(section));
        return entries;
    };
    shell.actions.addMenu(
        {"guide.teach", QT_TRANSLATE_NOOP("Shell", "Teach the note"), unlisted("lessons", 20), lists});
    shell.actions.add({.id = "guide.note",
                       .label = QT_TRANSLATE_NOOP("Shell", "Teach the note"),
                       .tip = QT_TRANSLATE_NOOP("Shell", "Next leads through each claim, its run, and its verdict"),
                       .keys = "Shift+F4",
                       .menu = {"lessons", 20}},
                      [&course] { course.begin(courseOfNote({})); });
}

}  // namespace

void installGuide(Shell& shell) {
    addTeachingOfNote(shell);
    auto* page = new GuidePage(shell);
    shell.frame.setGuide(page);
    shell.actions.add(
        {.id = "faq",
         .label = QT_TRANSLATE_NOOP("Shell", "Study guide"),
         .tip = QT_TRANSLATE_NOOP(
             "Shell", "Claims from a study note and questions from interviews, each checked in a simulation"),
         .keys = "F4",
         .menu = {"lessons", 22}},
        [page] { page->open(); });
    shell.actions.add(
        {.id = "guide.corrections",
         .label = QT_TRANSLATE_NOOP("Shell", "Corrections…"),
         .tip = QT_TRANSLATE_NOOP("Shell", "What to change in the study note, to copy or to save as a PDF")},
        [page] { page->showCorrections(); });
    shell.actions.add(
        {.id = "guide.interview",
         .label = QT_TRANSLATE_NOOP("Shell", "Prepare for an interview"),
         .tip = QT_TRANSLATE_NOOP("Shell", "Asks the core interview questions, and hides each answer until you ask")},
        [page] { page->openList(GuidePage::Listed::CoreQuestions); });
    shell.actions.add(
        {.id = "guide.retry", .label = QT_TRANSLATE_NOOP("Shell", "Retry missed claims"), .menu = {"problems", 2}},
        [page] { page->retryMissedClaims(); });
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
// Lessons, their questions, and studying alone.
#include "ui/features/course/poll.h"
#include "ui/widgets/playback/caption_bar.h"
#include "ui/widgets/questions/lecture_poll.h"
#include "ui/widgets/questions/lesson_menus.h"
#include "ui/widgets/questions/option_row.h"
#include "ui/widgets/questions/plan_menus.h"
#include "ui/widgets/questions/practice.h"
#include "ui/widgets/questions/question_actions.h"
#include "ui/widgets/questions/study_mode.h"
#include "ui/widgets/questions/study_path.h"
#include "ui/widgets/shell/features.h"
#include "ui/words/text/engine_text.h"
#include "ui/words/text/property_words.h"

#include <QFileInfo>

namespace zab {
namespace {

/// The bug that a demo is about, by its file's name such as zookeeper-2845-before.
QString bugOf(const QString& path) {
    for (std::size_t i = 0; i < static_cast<std::size_t>(Defect::Count_); ++i)
        if (const auto defect = static_cast<Defect>(i); QFileInfo(path).fileName().startsWith(defectExhibits(defect)))
            return LessonMenus::tr("%1: %2").arg(QString::fromStdString(toString(defect)), defectTitle(defect));
    return {};
}

std::vector<MenuEntry> scenarioEntries(Shell& shell) {
    Documents& documents = shell.documents;
    const auto entry = [&shell](const Documents::Lesson& script, bool isDemo) {
        return MenuEntry{lessonText(script.title.toStdString()), [&shell, isDemo, path = script.path] {
                             const bool skipsAhead = isDemo && shell.actions.action("demos.atViolation").isChecked();
                             if (shell.documents.open(path) && skipsAhead) shell.documents.goToViolation();
                         }};
    };
    std::vector<MenuEntry> entries;
    entries.reserve(static_cast<std::size_t>(Documents::topics()));
    for (int topic = 0; topic < Documents::topics(); ++topic) entries.push_back({Documents::topicTitle(topic)});
    for (const Documents::Lesson& scenario : documents.scenarios()) {
        const bool hasTopic = scenario.topic < Documents::topics();
        (hasTopic ? entries[static_cast<std::size_t>(scenario.topic)].children : entries)
            .push_back(entry(scenario, false));
    }
    MenuEntry rules{LessonMenus::tr("Why each rule is needed")}, bugs{LessonMenus::tr("Real ZooKeeper bugs")};
    for (const Documents::Lesson& demo : documents.rules()) rules.children.push_back(entry(demo, true));
    for (const Documents::Lesson& demo : documents.museum()) {
        const QString bug = bugOf(demo.path);
        if (!bug.isEmpty() && (bugs.children.empty() || bugs.children.back().text != bug))
            bugs.children.push_back({bug});
        (bug.isEmpty() ? bugs : bugs.children.back()).children.push_back(entry(demo, true));
    }
    entries.insert(entries.end(), {rules, bugs});
    return entries;
}

}  // namespace

void installQuestions(Shell& shell) {
    auto* poll = new Poll(shell.bench.client, shell.bench.feed, &shell);
    new LecturePoll(shell, *poll);
    auto* study = new StudyMode(shell, *poll);
    auto* actions = new QuestionActions(shell, *poll, *study);
    shell.part<CaptionBar>().setOptions(new OptionRow(shell, *poll, *actions, *study));
    auto* lessons = new LessonMenus(shell, *study);
    new PlanMenus(shell, *lessons, *study);
    new StudyPath(shell, *lessons, *study, *new Practice(shell, *lessons, *study, *poll));

    // Search lists the scenarios on its own, with their captions.
    shell.actions.addMenu({"scenarios",
                           QT_TRANSLATE_NOOP("Shell", "Scenarios and bug demos"),
                           unlisted("lessons", 41),
                           [&shell] { return scenarioEntries(shell); },
                           {},
                           false});
    shell.actions
        .add({.id = "demos.atViolation",
              .label = QT_TRANSLATE_NOOP("Shell", "Open demos at the violation"),
              .menu = {"scenarios"}},
             {})
        ->setCheckable(true);
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runs/document/sandbox.h"

#include "engine/simulator/world/history_end.h"

#include <algorithm>

// The engine has no Qt, but lupdate finds its texts by this name.
#define QT_TRANSLATE_NOOP(context, text) text

namespace zab {
namespace {

constexpr const char* kEmptyRunTitle = QT_TRANSLATE_NOOP("Lesson", "Empty run");

// The custom ensembles that release 1.2 has saved still show these captions, so they keep their translations.
constexpr const char* kFormerCaptions[] = {
    QT_TRANSLATE_NOOP("Lesson", "All servers are down. Press Space to start them."),
    QT_TRANSLATE_NOOP(
        "Lesson",
        "Your ensemble is ready. Right-click a server to connect a client, write, read, or break something.")};

/// Returns the step that the first caption of a saved run makes.
std::optional<std::int64_t> stepOfFirstCaption(const std::vector<Statement>& statements) {
    const auto caption = std::ranges::find_if(statements, textOf);
    if (caption == statements.begin() || caption == statements.end()) return std::nullopt;
    const RunUntil* shownAt = script::momentOf(*std::prev(caption));
    if (!shownAt) return std::nullopt;
    return std::max<std::int64_t>(shownAt->count, 0) + 1;  // A count of -1 stands for step 0.
}

}  // namespace

const char* const kSandboxTitle = QT_TRANSLATE_NOOP("Lesson", "Sandbox");
const char* const kCustomEnsembleTitle = QT_TRANSLATE_NOOP("Lesson", "Custom ensemble");

std::optional<std::int64_t> readyStepOf(const ToldRun& run) {
    const std::vector<Statement>& statements = run.script().statements;
    const auto captions = std::ranges::count_if(statements, textOf);
    if (captions == 0) return run.cursor.steps;
    if (captions > 1 || run.script().title != kCustomEnsembleTitle) return std::nullopt;
    return stepOfFirstCaption(statements);
}

std::optional<Script> withRewordedStart(const Script& script, RunPlace ready) {
    if (stepOfFirstCaption(script.statements) != ready.step) return std::nullopt;
    const auto place = std::ranges::find_if(script.statements, textOf) - script.statements.begin();
    const Say& caption = *textOf(script.statements[static_cast<std::size_t>(place)]);
    const bool isFormer = std::ranges::find(kFormerCaptions, caption.text) != std::end(kFormerCaptions);
    if (isFormer || endsHistory(caption)) return std::nullopt;
    Script marked = script;
    std::get<Say>(std::get<Command>(marked.statements[static_cast<std::size_t>(place)].what)).isRewordedStart = true;
    return marked;
}

bool isOfSandbox(const SharedMoment& moment) {
    const ToldRun& run = moment.runs.at(0);
    const std::string& title = run.script().title;
    return moment.runs.size() == 1 && run.shipped.empty() && (run.leftAt || readyStepOf(run)) &&
           (title == kSandboxTitle || title == kCustomEnsembleTitle);
}

Script emptyRun() {
    return std::get<Script>(parseScript(std::string("title \"") + kEmptyRunTitle + "\"\nservers 5\n", "sandbox.lab"));
}

bool isEmptyRun(const Script& script) { return script.title == kEmptyRunTitle && script.statements.empty(); }

}  // namespace zab

#undef QT_TRANSLATE_NOOP

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runs/document/sandbox.h"

// The engine has no Qt, but lupdate finds its texts by this name.
#define QT_TRANSLATE_NOOP(context, text) text

namespace zab {
namespace {

constexpr const char* kEmptyRunTitle = QT_TRANSLATE_NOOP("Lesson", "Empty run");

}  // namespace

const char* const kSandboxTitle = QT_TRANSLATE_NOOP("Lesson", "Sandbox");
const char* const kCustomEnsembleTitle = QT_TRANSLATE_NOOP("Lesson", "Custom ensemble");

bool isOfSandbox(const SharedMoment& moment) {
    const ToldRun& run = moment.runs.at(0);
    const std::string& title = run.script().title;
    return moment.runs.size() == 1 && run.shipped.empty() && run.leftAt &&
           (title == kSandboxTitle || title == kCustomEnsembleTitle);
}

Script emptyRun() {
    return std::get<Script>(parseScript(std::string("title \"") + kEmptyRunTitle + "\"\nservers 5\n", "sandbox.lab"));
}

bool isEmptyRun(const Script& script) { return script.title == kEmptyRunTitle && script.statements.empty(); }

}  // namespace zab

#undef QT_TRANSLATE_NOOP

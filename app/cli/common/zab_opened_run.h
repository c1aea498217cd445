// SPDX-License-Identifier: GPL-3.0-or-later
// A file or a share code, opened as the app would open it.
#pragma once

#include "engine/runs/document/document.h"
#include "ui/features/export/exported_run.h"

namespace zab {

struct OpenedRun {
    std::unique_ptr<ExportedRun> run;  ///< null if it cannot be opened
    std::string view = {};             ///< as ViewState is stored
    std::optional<ScriptError> damage = {};
    bool isScript = false;
};

/// If the run cannot be opened, `problem` says why in one sentence.
OpenedRun openRun(const QString& file, const std::optional<QString>& branch, QString& problem);

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/common/zab_warnings.h"

#include "app/cli/common/zab_options.h"
#include "engine/core/base/phrases.h"
#include "engine/core/platform/console.h"
#include "engine/script/language/script.h"
#include "ui/words/text/engine_text.h"

namespace zab {

void tellWarnings(const Script& script) {
    platform::ConsoleStream err(stderr);
    for (const ScriptError& warning : script.warnings) {
        const ScriptError marked{warning.file, warning.line, warning.column, say::warningAbout(warning.message)};
        err << "zab: " << printable(engineSentence(marked.phrase())) << '\n';
    }
}

}  // namespace zab

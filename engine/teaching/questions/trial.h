// SPDX-License-Identifier: GPL-3.0-or-later
// "Try it": the run of a question once more, changed so that a wrong option is right.
#pragma once

#include "engine/script/player/played_run.h"
#include "engine/teaching/questions/question.h"
#include "engine/teaching/questions/wording.h"

#include <variant>

namespace zab {

/// Returns a script in which `option`, and no other, was seen to hold, or one sentence that says why there is none. The
/// change comes from the option's `try` lines. Without any, it is the first single change that works: a disabled rule,
/// a crash, a cut or a slow disk. The script is lenient and has two captions: one names the change in place of the
/// question, and the last says that the option is right. `run` must have reached the question. Each change that is
/// tried plays the run once.
std::variant<Script, Phrase> trialOf(const PlayedRun& run, const Question& question, std::size_t option,
                                     const Wording& wording, const CommandWording& commandWording = {});

}  // namespace zab

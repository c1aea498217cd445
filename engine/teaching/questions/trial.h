// SPDX-License-Identifier: GPL-3.0-or-later
// "Try it": the run of a question once more, changed so that a wrong option is right.
#pragma once

#include "engine/script/player/played_run.h"
#include "engine/teaching/questions/question.h"
#include "engine/teaching/questions/wording.h"

#include <variant>

namespace zab {

/// By the option's lines `try`; without any, by the first single change that does it: a rule off, a crash, a cut, a
/// slow disk. The option has been seen to hold, and no other. The script is lenient and has two texts: what is changed,
/// where the question was, and that the option is right, at its end. Else one sentence why there is none. `run` has
/// come to the question or beyond. Costs a play of the run for each change that is tried.
std::variant<Script, Phrase> trialOf(const PlayedRun& run, const Question& question, std::size_t option,
                                     const Wording& wording, const CommandWording& commandWording = {});

}  // namespace zab

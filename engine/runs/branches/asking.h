// SPDX-License-Identifier: GPL-3.0-or-later
// How far a run has come with a question.
#pragma once

#include "engine/script/language/cue.h"
#include "engine/teaching/questions/question.h"

#include <bitset>
#include <memory>

namespace zab {

/// The state of a multiple-choice question, from when it opens until its answer is revealed.
struct Asking {
    enum class Stage : std::uint8_t { Open, Playing, Revealed };
    std::shared_ptr<const Question> question;  ///< the same object for as long as its branch lives; never a broken one
    Stage stage = Stage::Open;
    std::bitset<Option::kMost> canBeTried{};  ///< the options for which a change is known that makes them right; it is
                                              ///< looked for at the reveal
    bool operator==(const Asking&) const = default;
};

}  // namespace zab

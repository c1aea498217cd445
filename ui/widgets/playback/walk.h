// SPDX-License-Identifier: GPL-3.0-or-later
// A lecture is a list of questions, and one key leads through it: the question, what happens, and the answer.
#pragma once

#include <cstdint>

namespace zab {

class Walk {
public:
    /// The arrow keys take single steps. Some clickers send them, so they too lead from an answer to the next question.
    enum class Stride : std::uint8_t { Step, ToStop };

    Walk() = default;
    Walk(const Walk&) = delete;
    Walk& operator=(const Walk&) = delete;
    virtual ~Walk() = default;

    // These two return false if an ordinary step is due.
    virtual bool goOn(Stride stride) = 0;
    virtual bool goBack(Stride stride) = 0;
};

}  // namespace zab

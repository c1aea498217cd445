// SPDX-License-Identifier: GPL-3.0-or-later
// What the present experiment has to say about one subject. The drawer and `zab explain` both show this.
#pragma once

#include "engine/teaching/explain/story.h"
#include "engine/teaching/explain/what_changed.h"

namespace zab {

struct Explanation {
    std::vector<ChangeLine> changes = {};  ///< only for the ensemble
    /// The story is about this subject. For the ensemble, it is the subject of the first change.
    Subject subject = {};
    std::vector<StoryLine> story = {};
    std::optional<Clause> promise = {};  ///< a guarantee that was put to the test, or one that ZooKeeper never gave
};

Explanation explanationOf(const Lab& lab, const Subject& subject);

/// Whether the answer only says that something went as it always does, apart from the present experiment.
bool isBackground(const Answer& answer, const Lab& lab);

/// The facts that people read, of which there is at least one. Programs get all of them. This leaves out the general
/// ones that would fit any run, and those that the changes above the answer have just told.
std::vector<Fact> factsToRead(const Answer& answer, const std::vector<ChangeLine>& changes = {});

}  // namespace zab

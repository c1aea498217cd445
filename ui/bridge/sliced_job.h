// SPDX-License-Identifier: GPL-3.0-or-later
// Runs a computation on a copy of the run as a job.
#pragma once

#include "engine/core/base/check.h"
#include "engine/core/base/slices.h"
#include "engine/runtime/host/job.h"

namespace zab {

/// `deliver` gets `fallback` if the copy hits an internal error, which the run itself reports if it ever gets there.
template <class Result, class Deliver>
void startSlices(Job& job, const Slices<Result>& next, const Result& fallback, const Deliver& deliver) {
    job.start([next, fallback, deliver](Job::Control& control) -> Job::Then {
        std::optional<Result> found;
        try {
            found = next();
        } catch (const BrokenPromise&) {
            found = fallback;
        }
        if (!found && !control.shouldStop) return nullptr;
        return [deliver, result = found.value_or(fallback)] { deliver(result); };
    });
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
// The window shows the recorder's preview as a lesson, although it opens beside the author's run.
#pragma once

namespace zab {

/// No real file has this name, so it identifies a trial run of the draft and the branches of that run.
inline constexpr const char* kDraftOnTrial = "draft/lesson.lab";

}  // namespace zab

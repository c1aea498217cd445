// SPDX-License-Identifier: GPL-3.0-or-later
// Turns the record of a failed run into a document that opens at the decisive step, in the view that shows it.
#pragma once

#include "app/testing/sweep/trial.h"

namespace zab {

/// Returns why `path` could not be written, or an empty string on success.
QString writeFailureDocument(const TrialResult& failed, const QString& sentence, const QString& path);
/// Did writeFailureDocument() write this file?
bool isFailureDocument(const QString& path);

}  // namespace zab

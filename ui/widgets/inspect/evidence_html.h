// SPDX-License-Identifier: GPL-3.0-or-later
// The lines behind a statement about a real ensemble, as rich text for a side drawer.
#pragma once

#include "engine/real_ensemble/observed/evidence.h"
#include "ui/drawing/theme/theme.h"

namespace zab {

/// The style sheet for the parts below.
QString evidenceStyle(const Theme& theme);
/// "inferred" or "unknown" as a colored tag; nothing for what was logged.
QString certaintyTag(Certainty certainty);
/// Escapes the sentence for HTML, and sets hexadecimal numbers in the font of the log lines.
QString sentenceHtml(const QString& sentence);
/// Each line under its file and number.
QString linesHtml(const real::Evidence& evidence);

}  // namespace zab

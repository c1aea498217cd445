// SPDX-License-Identifier: GPL-3.0-or-later
// What the engine says (refused commands, errors of scripts, missed goals) in the language of the moment.
#pragma once

#include "engine/core/base/phrase.h"

#include <QString>

namespace zab {

/// Names, numbers, paths and words of the .lab language stay as they are. MyIds::in() gives servers their ids first.
QString engineSentence(const Phrase& phrase);
/// The same as a Wording, for what the lab writes into a script.
std::string inPresentLanguage(const Phrase& phrase);
/// A text of a lesson, a scenario or an exhibit; one without a translation stays as it is.
QString lessonText(const std::string& text);
/// The same for the window: where something is wrong stands there in words ("bad.lab, line 3, column 9"), not as compilers write it ("bad.lab:3:9").
QString placedSentence(const Phrase& phrase);

}  // namespace zab

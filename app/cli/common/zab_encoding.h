// SPDX-License-Identifier: GPL-3.0-or-later
// Every command takes --encoding for the files that it reads.
#pragma once

#include <QStringList>

namespace zab {

/// Takes the option out of the words before "--", and keeps its value. Returns why that is wrong, or an empty string.
QString takeEncodingOption(QStringList& words);
/// An empty name stands for UTF-8.
const QString& inputEncoding();
/// The option as it was given, for a command that repeats this one.
QStringList encodingWords();
QString encodingHelp();

}  // namespace zab

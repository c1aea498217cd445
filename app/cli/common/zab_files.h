// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the input files of zab's commands. On failure, a function returns nullopt and sets `problem` to one sentence.
#pragma once

#include "app/cli/common/zab_options.h"
#include "engine/runs/document/document.h"

namespace zab {

/// Reads `file`, or standard input for "-", activates its `translate` lines, and prints its warnings. A
/// damaged script is refused, but a damaged saved run is returned with `damage` set.
std::optional<Document> readDocument(const QString& file, QString& problem);

/// Returns the index of the branch that `wanted` gives by name or by number, counting from 1. Without `wanted`, the
/// shown branch is chosen, except in a script with several branches, where the user must choose.
std::optional<std::size_t> chooseBranch(const Document& document, const std::optional<QString>& wanted,
                                        QString& problem);
std::optional<Script> oneScriptOf(const Document& document, const std::optional<QString>& wanted, QString& problem);

/// Combines readDocument() and oneScriptOf(), but refuses any damaged document.
std::optional<Script> readOneScript(const QString& file, const std::optional<QString>& wanted, QString& problem);

QString spokenName(const Script& script);
QString errorSentence(const ScriptError& error);
QString damageSentence(const ScriptError& damage);

}  // namespace zab

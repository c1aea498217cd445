// SPDX-License-Identifier: GPL-3.0-or-later
// The file that keeps what was seen of a live ensemble: JSON lines, described in docs/file-formats.md.
#pragma once

#include "engine/real_ensemble/observed/observed_input.h"

#include <QString>

namespace zab::real::live {

constexpr const char* kWatchFileEnding = "zabwatch";

struct SavedWatch {
    QString hosts;
    ObservedInput seen;
};

/// Replaces the file atomically. Returns one sentence if it cannot, and otherwise an empty string.
QString writeWatchFile(const QString& path, const SavedWatch& watch);
/// Recognizes a watch file by its extension or its first bytes.
bool isWatchFile(const QString& path);
/// If the file cannot be read or is damaged, `problem` says where and why in one sentence. If the file is only
/// truncated, the observations before the cut are still returned.
std::optional<SavedWatch> readWatchFile(const QString& path, QString& problem);

}  // namespace zab::real::live

// SPDX-License-Identifier: GPL-3.0-or-later
// A file is written whole, or stays as it was.
#pragma once

#include <QString>

namespace zab {

/// Returns an empty string on success, or else a short reason. Anything but a regular file, such as a pipe or a device,
/// is never replaced. Only its owner may read a file that `isPrivate`.
QString writeWholeFile(const QString& path, const QByteArray& bytes, bool isPrivate = false);

/// False in a browser, unless the user has chosen the file in a dialog for saving. Any other file becomes a download.
bool canWriteOver(const QString& path);
/// Where a written file is, for a message. A browser tells only its name.
QString shownPath(const QString& path);

}  // namespace zab

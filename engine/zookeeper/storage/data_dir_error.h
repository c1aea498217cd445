// SPDX-License-Identifier: GPL-3.0-or-later
// How the reader and the writer of a data directory give up. DataDir catches this and returns the reason.
#pragma once

#include "engine/core/base/phrase.h"

#include <system_error>

namespace zab {

struct DataDirError {
    Phrase why;
};

/// Throws a DataDirError with the path and the system's reason if `error` is one.
void checkFile(const std::string& path, std::error_code error);
void checkFolder(const std::string& path, std::error_code error);

}  // namespace zab

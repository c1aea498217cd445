// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/zookeeper/storage/data_dir_error.h"

#include "engine/core/base/phrases.h"

namespace zab {

void checkFile(const std::string& path, std::error_code error) {
    if (error) throw DataDirError{say::cannotUseFile(path, error.message())};
}

void checkFolder(const std::string& path, std::error_code error) {
    if (error) throw DataDirError{say::cannotUseFolder(path, error.message())};
}

}  // namespace zab

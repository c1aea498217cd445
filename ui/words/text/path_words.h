// SPDX-License-Identifier: GPL-3.0-or-later
// How sentences name a znode.
#pragma once

#include <QRegularExpression>
#include <QString>

namespace zab {

/// Curator and kazoo begin a znode's name with a random id, which tells a reader nothing. It becomes an ellipsis.
inline QString withoutRecipeId(const std::string& path) {
    static const QRegularExpression id(QStringLiteral("_c_[0-9a-f-]{36}-|\\b[0-9a-f]{32}(?=__)"));
    return QString::fromStdString(path).replace(id, QStringLiteral("…"));
}

}  // namespace zab

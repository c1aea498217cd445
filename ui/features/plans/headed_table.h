// SPDX-License-Identifier: GPL-3.0-or-later
// A pasted table with a header says itself which column is which.
#pragma once

#include "engine/core/base/types.h"

#include <QStringList>

#include <optional>
#include <vector>

namespace zab {

struct PastedRow {
    ServerId server;
    std::optional<QString> last = {}, applied = {};
    QStringList words = {};  ///< These cells may name the server's state.
};

struct PastedRows {
    std::vector<PastedRow> rows = {};
    QString problem = {};  ///< why nothing can be pasted, as one sentence
};

/// Splits a line at tabs or at Markdown's bars, and else at `separator` if one is given.
QStringList cellsOfPastedLine(const QString& line, QChar separator = {});
/// Whether a cell of this line is a heading that ZabLab knows.
bool hasKnownHeading(const QStringList& cells);
/// The first line is the header. Rows without a myid or a numbered name begin at `firstRow`.
PastedRows rowsOfHeadedTable(std::vector<QStringList> lines, ServerId firstRow);

}  // namespace zab

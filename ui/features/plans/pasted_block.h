// SPDX-License-Identifier: GPL-3.0-or-later
// Cells that were copied from a spreadsheet or from a table on a web page fill the rows of a new ensemble.
#pragma once

#include "ui/features/plans/ensemble_plan.h"

namespace zab {

/// Whether the text has more than one cell.
bool isBlockOfCells(const QString& text);

/// Fills the plan from this row and column on, and adds voters as needed. A header says which column is which, and a
/// word such as "leader" sets the state. Returns one sentence if the block is ambiguous or too large.
std::variant<EnsemblePlan, QString> withPastedBlock(EnsemblePlan plan, ServerId firstRow,
                                                    QString EnsemblePlan::Row::* column, const QString& text);

}  // namespace zab

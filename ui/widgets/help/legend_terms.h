// SPDX-License-Identifier: GPL-3.0-or-later
// The glossary as a part of the Legend.
#pragma once

class QWidget;

namespace zab {

/// Returns a new widget that lists every term with its meaning, below a heading.
QWidget* makeLegendTerms();

}  // namespace zab

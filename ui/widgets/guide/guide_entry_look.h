// SPDX-License-Identifier: GPL-3.0-or-later
// How an entry of the study guide looks in the list, and on its card.
#pragma once

#include "ui/features/course/guide.h"

class QTreeWidgetItem;

namespace zab {

class Theme;

/// `isOpen` means that the student is still to answer, so the verdict or the answer stays hidden.
QTreeWidgetItem* guideRow(const GuideEntry& entry, bool isOpen, const Theme& theme);
QTreeWidgetItem* guideHeading(const QString& title, const Theme& theme);
/// Returns nullptr for a heading.
const GuideEntry* guideEntryOf(const QTreeWidgetItem* row);
QString guideEntryHtml(const GuideEntry& entry, bool isOpen, bool isForClass, const QString& run, const Theme& theme);

}  // namespace zab

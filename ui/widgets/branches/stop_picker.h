// SPDX-License-Identifier: GPL-3.0-or-later
// The dialog in which the lecturer picks built-in lessons and claims for a lecture.
#pragma once

#include "engine/runs/document/outline.h"

#include <QDialog>

class QListWidget;

namespace zab {

class StopPicker : public QDialog {
    Q_OBJECT
public:
    /// What `outline` has already is not offered.
    StopPicker(const LectureOutline& outline, QWidget* parent);

    /// Returns the stops in the order in which they were picked.
    const LectureOutline& chosen() const { return m_chosen; }

private:
    void addSection(const QString& heading, const QStringList& ids, const LectureOutline& outline);
    void showOnly(const QString& words);

    QListWidget* m_list;
    LectureOutline m_chosen;
};

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
// What colours and signs on the stage mean, drawn by the same code as the stage.
#pragma once

#include "ui/drawing/theme/theme.h"

#include <QDialog>

class QGridLayout;

namespace zab {

class LegendDialog : public QDialog {
    Q_OBJECT

public:
    /// For the class window, which enlarges it, the legend has one column and finer signs.
    explicit LegendDialog(const Theme& theme, QWidget* parent = nullptr, bool isEnlarged = false);

private:
    void addHeading(const QString& text);
    void addRow(const QPixmap& sign, const QString& text);
    /// `draw` adds the shapes of the sign to a group.
    template <class Draw>
    void addDrawn(const QString& text, Draw draw);
    void addStates();
    void addProperties();
    void addPackets();
    void addFutures();
    void addTimelineLines();
    void addTimelineMarks();
    QPixmap pill(const QString& word, Ink fill, Ink ink) const;

    Theme m_theme;
    QGridLayout* m_grid;
    double m_signRatio;
    int m_row = 0;
    int m_column = 0;
};

}  // namespace zab

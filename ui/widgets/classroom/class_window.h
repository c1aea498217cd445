// SPDX-License-Identifier: GPL-3.0-or-later
// The window on the projector. It has no state of its own, and shows only those parts of the main window that are meant
// for the class.
#pragma once

#include "ui/drawing/theme/theme.h"
#include "ui/widgets/classroom/class_layout.h"
#include "ui/widgets/classroom/class_sheets.h"

#include <QPixmap>
#include <QWidget>

#include <array>
#include <functional>

class QLabel;

namespace zab {

class CaptionBar;
class CaptionLabel;
class ClassPicture;
class GoalBar;
class OptionRow;
class OptionTile;
class Shell;
class StageFrame;
class TwinStages;
class WidgetMirror;

class ClassWindow : public QWidget {
    Q_OBJECT

public:
    explicit ClassWindow(Shell& shell);

    void fill(QScreen& screen, const QRect& place);
    void showAsWindow(QScreen& screen, QSize size);
    /// Hides the window for good, and lets the views fill the main window again.
    void putAway();
    /// Call this before the main window gives way to a private page, while its panels are still there.
    void holdPicture();
    /// Covers everything with what `paint` draws, such as the QR code. An empty function lifts the cover.
    using Painting = std::function<void(QPainter&, QSize)>;
    void setCover(Painting paint);

protected:
    bool event(QEvent* event) override;

private:
    class Cover;
    struct Branch {
        const StageFrame* frame;
        QLabel* heading;
        ClassPicture* picture;
        CaptionLabel* caption;
    };
    Branch makeBranch(const StageFrame& frame);
    void refresh();
    void showCovers();
    ClassParts parts() const;
    QString message() const;
    QFont textFont(FontRole role, double ems) const;
    void showWords(const ClassLayout& layout);
    void showBranches(const ClassLayout& layout);
    void showOptions(const ClassLayout& layout);
    bool passOnKey(QEvent& event);

    Shell& m_shell;
    const TwinStages& m_stages;
    const CaptionBar& m_captions;
    const OptionRow& m_optionRow;
    const GoalBar& m_goalBar;
    ClassSheets m_sheets;
    std::array<Branch, 2> m_branches;  ///< The active branch comes first, whichever side it is on.
    std::array<OptionTile*, Option::kMost> m_options{};
    CaptionLabel *m_goal, *m_message, *m_heading, *m_caption, *m_clock;
    WidgetMirror *m_side, *m_bottom, *m_sheet;
    Cover* m_cover;
    Painting m_coverPainting;
    QPixmap m_held;  ///< The class keeps seeing this picture while the lecturer is on a private page.
    bool m_isPutAway = false;
    bool m_returnsFocus = false;  ///< Most desktops give a new window the focus, whether it asks for it or not.
};

}  // namespace zab

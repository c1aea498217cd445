// SPDX-License-Identifier: GPL-3.0-or-later
// The button of the window's frame: a word in a rounded box.
#pragma once

#include <QToolButton>

namespace zab {

class FrameButton : public QToolButton {
    Q_OBJECT
public:
    enum class Look : std::uint8_t {
        Plain,
        Switch,  ///< A slider before the label shows whether it is on.
        Choice,  ///< Its width does not depend on its label, and an arrow shows that it opens a list.
    };

    FrameButton();
    /// Shows the action's short label, and has the action's id as its object name.
    explicit FrameButton(QAction& action);
    /// A cross without a box.
    static FrameButton* closer();

    /// Fills the button to mark it as the one that most users want next.
    FrameButton* asPrimary();
    /// Sets its usual width in multiples of the text height, so that a new label does not move the neighbors.
    FrameButton* withWidth(double ems);
    FrameButton* withLook(Look look);

    QSize sizeHint() const override;
    /// With less padding, for a crowded bar.
    QSize minimumSizeHint() const override;

protected:
    void changeEvent(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    int contentWidth() const;

    Look m_look = Look::Plain;
    double m_ems = 0;
    bool m_closes = false;
};

/// Sets a property that the style sheet selects by.
void setStyleProperty(QWidget& widget, const char* name, const QVariant& value);

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
// One option of a question. All options look alike until the answer is shown.
#pragma once

#include <QAbstractButton>

#include <span>

class QSpinBox;

namespace zab {

class Appearance;

class OptionTile : public QAbstractButton {
    Q_OBJECT
public:
    struct Face {
        enum class Mark : std::uint8_t {
            None,
            Right,
            Wrong,
        };
        QString text;
        Mark verdict = Mark::None;
        QString belief;            ///< This is for screen readers. Others see the misconception as a message.
        int votes = 0, total = 0;  ///< a plain number without a verdict, a bar with one; nothing if nobody has voted
        int chosen = 0;            ///< This is 1 for a student's first choice and 2 for the second.
        bool isDiscussed = false;
        bool isClosed = false;  ///< The run is on its way to the answer, so a click does nothing.
        bool operator==(const Face&) const = default;
    };

    /// `number` is the digit key that chooses this option.
    OptionTile(const Appearance& appearance, int number);

    void setFace(const Face& face);
    /// A tooltip would cover what the class reads.
    void hideToolTips() { m_hasToolTip = false; }
    int textPixels() const { return m_pixels; }
    bool isTextCut() const { return overflows(m_pixels); }
    const Face& face() const { return m_face; }
    /// Gives all options of a question the same text size, which is the largest that fits each.
    static void fitTexts(std::span<OptionTile* const> tiles);
    QSpinBox& hands() const { return *m_hands; }

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    /// The largest size at which the whole text fits, or the smallest size that is tried.
    bool overflows(int pixels) const;
    int fittingPixels() const;
    QFont textFont(int pixels) const;
    QRect keyBox() const;
    QRect votesBox() const;
    QRect textBox() const;
    void paintKey(QPainter& painter) const;

    const Appearance& m_appearance;
    int m_number;
    QSpinBox* m_hands;  ///< hidden until the lecturer counts hands
    Face m_face;
    int m_pixels = 14;
    bool m_hasToolTip = true;
};

}  // namespace zab

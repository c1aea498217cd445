// SPDX-License-Identifier: GPL-3.0-or-later
// One option of a question, as a class sees it. All have the same form until the answer is shown.
#pragma once

#include <QAbstractButton>

class QSpinBox;
class QToolButton;

namespace zab {

class Appearance;

class OptionTile : public QAbstractButton {
    Q_OBJECT

public:
    struct Face {
        enum class Verdict : std::uint8_t {
            None,
            Right,
            Wrong,
        };
        QString text;
        Verdict verdict = Verdict::None;
        QString belief;
        int votes = 0, total = 0;  ///< a plain number without a verdict, a bar with one; nothing where nobody has voted
        int chosen = 0;            ///< by somebody who studies alone: first, or second
        bool canBeTried = false;
        bool operator==(const Face&) const = default;
    };
    /// What the tiles of one question share, in pixels.
    struct Measures {
        int letters = 14, smallLetters = 12;
        int textHeight = 0, beliefHeight = 0;
        bool operator==(const Measures&) const = default;
    };

    /// `number`: its key.
    OptionTile(const Appearance& appearance, int number);

    void setFace(const Face& face);
    /// Makes the room in `measures` enough for these texts in a tile of that width.
    void makeRoom(Measures& measures, const QString& text, const QString& belief, int width) const;
    void setMeasures(const Measures& measures);

    QSpinBox* hands;     ///< hidden until somebody counts
    QToolButton* tryIt;  ///< seen where the face says so

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    QFont letters(int pixels, bool strong) const;
    QRect textBox() const;
    QRect footBox() const;
    void paintKey(QPainter& painter) const;
    void paintVotes(QPainter& painter) const;
    void placeParts();

    const Appearance& m_appearance;
    int m_number;
    Face m_face;
    Measures m_measures;
};

}  // namespace zab

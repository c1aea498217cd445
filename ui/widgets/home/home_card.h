// SPDX-License-Identifier: GPL-3.0-or-later
// A large button of Home: a title, a line below it and, for a topic, a tinted picture above.
#pragma once

#include "ui/drawing/theme/theme.h"

#include <QAbstractButton>

namespace zab {

class Appearance;

class HomeCard : public QAbstractButton {
    Q_OBJECT
public:
    explicit HomeCard(const Appearance& appearance);

    void setTexts(const QString& title, const QString& line);
    /// `icon` is a name from resources/icons.
    void setPicture(const QString& icon, Ink ink);
    /// A primary card is filled to mark it as the page's recommended choice.
    void setPrimary(bool isPrimary) { m_isPrimary = isPrimary; }
    QSize sizeHint() const override { return minimumSizeHint(); }
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    struct TextBlock {
        QFont font;
        QRect box;
    };
    struct Words {
        TextBlock title, line;
        int leastTop = 0;
    };

    /// Wraps the texts to the current width.
    Words words() const;

    const Appearance& m_appearance;
    QString m_icon;
    Ink m_ink = Ink::Accent;
    bool m_isPrimary = false;
};

}  // namespace zab

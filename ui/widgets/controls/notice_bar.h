// SPDX-License-Identifier: GPL-3.0-or-later
// One sentence above or below the stage, with what can be done about it. It stays until its owner takes it away.
#pragma once

#include "ui/widgets/controls/card.h"

#include <array>
#include <functional>

class QLabel;
class QProgressBar;
class QToolButton;

namespace zab {

class Appearance;

class NoticeBar : public Card {
public:
    struct Offer {
        QString words;
        std::function<void()> deed;
    };

    /// Its buttons are called `name` with 1 and 2 behind it.
    NoticeBar(const Appearance& appearance, const QString& name);

    /// At most two offers; the first is the one that is advised.
    void say(const QString& sentence, std::vector<Offer> offers = {});
    /// Until the next sentence. Below 0: something goes on, and nobody knows for how long.
    void setPercent(int percent);
    QString text() const;
    /// Enter takes the first offer.
    void takeFocus();

private:
    const Appearance& m_appearance;
    QLabel* m_text;
    QProgressBar* m_progress;
    std::array<QToolButton*, 2> m_buttons{};
    std::vector<Offer> m_offers;
};

}  // namespace zab

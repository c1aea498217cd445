// SPDX-License-Identifier: GPL-3.0-or-later
// Says above the stage what nobody may miss, such as why a file cannot be opened. It stays until it is closed or no longer so.
#pragma once

#include "ui/widgets/controls/card.h"

#include <QLabel>
#include <QToolButton>

namespace zab {

class MessageBar : public Card {
    Q_OBJECT

public:
    explicit MessageBar(QWidget* parent = nullptr);

    /// Below what it says already, if the same is not there.
    void say(const QString& sentence);
    void clear();
    QString text() const { return m_text->text(); }

protected:
    void changeEvent(QEvent* event) override;

private:
    void retranslate();
    QLabel* m_text;
    QToolButton* m_close;
};

}  // namespace zab

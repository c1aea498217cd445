// SPDX-License-Identifier: GPL-3.0-or-later
// Below the stage: the answer to what a person has told a client to do. It stays until the next such command.
#pragma once

#include "ui/models/errand.h"
#include "ui/widgets/controls/card.h"
#include "ui/widgets/shell/workbench.h"

#include <QLabel>
#include <QToolButton>

#include <optional>
#include <vector>

namespace zab {

class AnswerBar : public Card {
    Q_OBJECT

public:
    explicit AnswerBar(const Workbench& bench, QWidget* parent = nullptr);

    /// Gives the commands and tells of the last one (see Errand). With `toAnswer` a paused run goes on until the answer is there, for at most a second.
    void send(const std::vector<Command>& commands, bool toAnswer);
    QString text() const { return m_text->text(); }

signals:
    /// For a screen reader.
    void said(const QString& text);

protected:
    void changeEvent(QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    struct Way {
        SimTime left, passed;
    };
    void onBatch();
    void advance();
    void takeOffer();
    void showErrand();
    void dismiss();
    void fitFont();

    Workbench m_bench;
    QLabel* m_text;
    QToolButton *m_offer, *m_close;
    std::optional<Errand> m_errand;
    std::optional<Way> m_way;
    bool m_given = false;  ///< the engine has the commands
    bool m_toAnswer = true;
};

}  // namespace zab

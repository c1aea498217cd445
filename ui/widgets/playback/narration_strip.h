// SPDX-License-Identifier: GPL-3.0-or-later
// Under the stage: in large type what is true now, in small type the latest thing that happened.
#pragma once

#include "ui/widgets/controls/card.h"
#include "ui/widgets/shell/workbench.h"

class QAction;
class QLabel;
class QToolButton;

namespace zab {

class ElidedLabel;
class WhatIf;
struct Narration;

class NarrationStrip : public Card {
    Q_OBJECT

public:
    /// `whatIf` and `twins` become parts of it. `twins` takes the place of the large type while two futures have a sentence each.
    NarrationStrip(const Workbench& bench, WhatIf* whatIf, QWidget* twins, QWidget* parent = nullptr);

    /// The step button of projector mode does what this action does.
    void setStepAction(QAction* step);
    /// `options` stand between its two rows, `buttons` in the lower one.
    void addQuestion(QWidget* options, QWidget* buttons);
    /// In small type, in place of what the run tells; an empty one changes nothing.
    void setSentence(const QString& sentence);
    /// What stands in large type: a text of the lesson, what has just happened, or a caption of the state.
    QString headline() const;
    QString sentence() const;

signals:
    void headlineChanged(const QString& headline);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void changeEvent(QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void show();
    QString sentenceOfTwins(const Narration& n) const;
    QString sentenceOf(const Narration& n) const;
    bool isInLesson() const;
    void applyTheme();
    /// Room for the longest text of the lesson: the stage above must not change its size from text to text.
    void reserve();
    /// The largest letters in which the headline has room. If it has none in the smallest, as beside the buttons of a future, it takes more lines.
    void fit();

    Workbench m_bench;
    QLabel* m_headline;
    ElidedLabel* m_sentence;
    QLabel* m_progress;
    QToolButton* m_step;
    WhatIf* m_whatIf;
    QWidget* m_twins;
    QHBoxLayout *m_head, *m_foot;
    QMargins m_margins;   ///< of the card outside projector mode
    QFont m_sayFont, m_askFont;
    QString m_givenSentence;
    QString m_notice;     ///< why nothing has happened, until something does
    int m_reserved = 0;   ///< height of the headline
    int m_fontsFor = 0;   ///< height of the window that the letters were chosen for
};

}  // namespace zab

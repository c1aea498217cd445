// SPDX-License-Identifier: GPL-3.0-or-later
// The options of a question below the stage, from the question to its reveal. Nothing in it knows more than the class may see.
#pragma once

#include "ui/widgets/shell/workbench.h"

#include <QWidget>

#include <vector>

class QLabel;

namespace zab {

class HandCount;
class NarrationStrip;
class OptionTile;
class Poll;
class QuestionActions;
class StudyMode;
struct Question;

class QuestionPanel : public QWidget {
    Q_OBJECT

public:
    /// It becomes a part of `narration`. `stage` has the keys while nobody counts.
    QuestionPanel(const Workbench& bench, Poll& poll, QuestionActions& actions, StudyMode& study, NarrationStrip& narration, QWidget& stage);

    /// It is hidden while a panel below the stage needs its room; the keys work on.
    void setMakesWay(bool makesWay);
    /// At the answer: how it came about, in the place of the options; or the options again. For the projector, where a panel would squeeze all else.
    void toggleStory();

signals:
    /// For a screen reader.
    void said(const QString& words);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void makeButtons();
    void refresh();
    void showTiles(const Question& question);
    void measure();
    void fitStory(int letters, int width);
    QString sentence() const;
    int phoneVotes() const;
    void announce();
    void announceChoice(std::size_t option);

    Workbench m_bench;
    Poll& m_poll;
    QuestionActions& m_actions;
    StudyMode& m_study;
    NarrationStrip& m_narration;
    QLabel *m_hint, *m_story;
    std::vector<OptionTile*> m_tiles;
    HandCount* m_count = nullptr;
    QWidget* m_buttons;
    bool m_makesWay = false, m_tellsStory = false;
    QString m_announced, m_announcedHint;
};

}  // namespace zab

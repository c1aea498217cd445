// SPDX-License-Identifier: GPL-3.0-or-later
// Below the view: one caption, and the row with Back, Play, Next and the scrubber. Its height never depends on its
// text.
#pragma once

#include <QFrame>

class QHBoxLayout;
class QLabel;

namespace zab {

class CaptionLabel;
class FrameButton;
class QuestionWalk;
class RunActions;
class Shell;

class CaptionBar : public QFrame {
    Q_OBJECT
public:
    /// A claim stands above the caption. Its verdict takes the place of the caption that has the evidence.
    struct Claim {
        QString heading, evidence, verdict;
        const char* tone = "";  ///< The style sheet colors the verdict by it.
    };

    /// The class sees no prompt, no advice and no remark.
    struct ForClass {
        QString caption, tone, clock;
        QString heading;  ///< This line above the caption is a question or a claim, or says that this is a what-if.
        QString longestHeading;  ///< The run keeps room for this one, so that the picture keeps its size.
    };

    CaptionBar(Shell& shell, const RunActions& run);

    QString caption() const { return m_shown.text; }
    ForClass forClass() const;
    /// `options` take the place of the scrubber while a question is open. For a class, they get a row of their own.
    void setOptions(QWidget* options);
    /// While `topics` is visible, it takes its width from the caption.
    void setTopics(QWidget* topics);
    /// Puts a button beside the slider.
    void addButton(QWidget* button);
    /// Replaces the caption with a prompt on how to finish a gesture. An empty prompt restores the caption.
    void setPrompt(const QString& prompt);
    void setClaim(Claim claim);
    /// This sentence about the last click follows the caption on the lecturer's screen, and is no part of the result.
    void setRemark(const QString& remark);

signals:
    void captionChanged(const QString& caption);

private:
    /// All that the bar says about one point in the run.
    struct Words {
        std::int64_t step = 0;
        QString text = {};
        QString forClass = {};  ///< This is `text` without a prompt or advice.
        QString toRead = {};    ///< Play waits for this. In a comparison, it is the longer of the branches' captions.
        QString remark = {}, clock = {};
        const char* tone = "";
        bool marksTerms = false;
    };

    Words currentWords() const;
    void showWords(const Words& words, bool isResized);
    QString currentCaption() const;
    QString withAdvice(const QString& caption) const;
    QString heading() const;
    QString longestHeading() const;
    void showHeading();
    void refresh();
    void arrange();
    void sizeCaption(bool hasOptions);

    Shell& m_shell;
    const RunActions& m_run;
    const QuestionWalk& m_questions;
    Words m_shown;
    Words m_coming;  ///< These are shown once the picture has reached their step.
    CaptionLabel *m_heading, *m_caption;
    QHBoxLayout* m_captionRow;
    QLabel *m_clock, *m_clockName;
    QWidget *m_row, *m_buttons, *m_position;
    QWidget* m_options = nullptr;
    FrameButton *m_play, *m_speed;
    QString m_prompt, m_remark;
    Claim m_claim;
    int m_textPixels = 0, m_controlPixels = 0;
    bool m_presents = false, m_isUpright = false, m_isSideways = false;
};

}  // namespace zab

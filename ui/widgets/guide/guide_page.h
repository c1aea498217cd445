// SPDX-License-Identifier: GPL-3.0-or-later
// The study guide as a page of the window: a searchable list, and the chosen claim or question.
#pragma once

#include "ui/features/course/guide.h"

#include <QFrame>

class QBoxLayout;
class QComboBox;
class QLabel;
class QLineEdit;
class QTextBrowser;
class QTreeWidget;

namespace zab {

class CourseLead;
class FrameButton;
class GuideRun;
class Shell;
struct GuideLink;

/// The page keeps its search and entry while hidden. Enter opens the entry's run, and Shift+Enter its question.
class GuidePage : public QFrame {
    Q_OBJECT

public:
    /// The values are the rows of the list's filter.
    enum class Listed : std::uint8_t { All = 0, Claims = 1, Questions = 2, FaultyClaims = 3, CoreQuestions = 4 };

    /// The parts are made when the page is first opened.
    explicit GuidePage(Shell& shell);

    /// Opens the guide at `entry`, one of guideEntries(). By default, the guide opens where the user left it, or at the
    /// first unjudged claim.
    void open(const GuideEntry* entry = nullptr);
    void openList(Listed kinds, const GuideEntry* entry = nullptr);
    void follow(const GuideLink& link);
    /// Asks the missed claims again, one after the other, or else the interview questions that are due.
    void retryMissedClaims();
    void showCorrections(std::optional<GuideTopic> section = {});
    /// nullptr if the search has found nothing.
    const GuideEntry* chosen() const { return m_chosen; }

protected:
    bool event(QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void build();
    QWidget* makeEntryCard();
    void connectParts();
    /// Texts, colors and sizes, for the present language, theme and window.
    void dress();
    /// Lists the search results, and selects `wanted` if it is among them, or else the first result.
    void fill(const GuideEntry* wanted);
    void choose(const GuideEntry* entry);
    /// A claim shows its verdict only once the student has judged it, and never in front of a class.
    bool isOpen(const GuideEntry& entry) const;
    Listed listed() const;
    /// The core questions hide their answers until the student asks.
    bool isRecalling() const { return listed() == Listed::CoreQuestions; }
    void noteRecalled(bool hasKnownIt);
    /// In front of a class, a claim is taught instead of judged.
    bool isForClass() const;
    void showChosen();
    void judge(Truth guess);
    void leave();

    Shell& m_shell;
    GuideRun* m_run;
    CourseLead& m_course;
    QLabel *m_title = nullptr, *m_count = nullptr;
    QLineEdit* m_search = nullptr;
    QComboBox* m_kinds = nullptr;
    QTreeWidget* m_list = nullptr;
    QTextBrowser* m_answer = nullptr;
    QBoxLayout* m_body = nullptr;
    FrameButton *m_back = nullptr, *m_show = nullptr, *m_predict = nullptr, *m_corrections = nullptr;
    FrameButton *m_teach = nullptr, *m_reveal = nullptr, *m_knew = nullptr, *m_missed = nullptr;
    std::vector<FrameButton*> m_guesses;  ///< by Truth
    const GuideEntry *m_chosen = nullptr, *m_revealed = nullptr;
    bool m_isFromHome = false;
    bool m_isReviewing = false;  ///< Only the questions that are due follow one another.
};

}  // namespace zab

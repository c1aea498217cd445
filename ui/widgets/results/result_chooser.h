// SPDX-License-Identifier: GPL-3.0-or-later
// Lets the lecturer choose which question and which answer the class sees, and remembers the view of each result.
#pragma once

#include "engine/runs/document/outline.h"
#include "engine/runs/playback/shown_result.h"
#include "ui/widgets/playback/undo_actions.h"

#include <QObject>

namespace zab {

class Shell;

class ResultChooser : public QObject {
    Q_OBJECT
public:
    explicit ResultChooser(Shell& shell);

    /// Returns the result at which the run has stopped, or nullptr.
    const ShownResult* result() const;
    /// Choosing the topic that is shown returns to the first answer.
    void toggleTopic(ResultTopic topic);
    void showOwnAnswer();
    void chooseLine(const ChangeLine& line);

    /// This differs from the shown choice while the lecturer glances at a topic instead of their own answer.
    ResultChoice stored() const;

    /// Asks for the new text, options and note of a question of that run.
    void reword(const BranchInfo& run, const LectureStop& stop);
    /// An empty text removes the question.
    void store(const BranchInfo& run, const StoredQuestion& question, const StopDetails& details = {});

private:
    bool requireResult();
    ResultChoice choice() const;
    void send(const ResultChoice& choice, bool isGlance);
    void show(std::string_view topic, std::string line = {});
    void showNextTopic();
    void edit();
    EditHistory::Edit editOfChoice(const BranchInfo& run, const ResultChoice& edited);
    EditHistory::Edit editOfBookmark(const BranchInfo& run, const StoredQuestion& question);
    void storeEdit(const BranchInfo& run, const ResultChoice& edited);
    /// Returns whether the run rests at the end of its first election, which is no experiment and has no title.
    bool isAtFirstElection() const;
    void ask(bool isAboutResult);
    void dismiss();
    void rememberView();

    Shell& m_shell;
    std::optional<ResultChoice> m_sent, m_sentToStore;  ///< A quick key builds on these until the engine has answered.
    int m_branch = BranchInfo::kNone;
    std::int64_t m_newestSeen = 0;  ///< The results of m_branch up to this step have appeared before.
    std::string m_lastView;
    bool m_isOpening = true;
};

}  // namespace zab

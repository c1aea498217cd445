// SPDX-License-Identifier: GPL-3.0-or-later
// The upper part of the details drawer: what has changed, the reason, the forecast, the repairs, the story and the
// related questions.
#pragma once

#include "engine/runs/document/branch_info.h"
#include "engine/teaching/practice/problem.h"
#include "ui/bridge/explainer_client.h"
#include "ui/models/lens/lens.h"

#include <QUrl>

namespace zab {

class Shell;

class AnswerPage : public QObject {
    Q_OBJECT
public:
    AnswerPage(Shell& shell, QObject* parent);

    /// An active page costs the engine a copy of the run per frame, so it is active only while the drawer is open.
    void setActive(bool isActive);
    /// Asks again about the selection, or shows nothing.
    void update(bool isWanted);
    /// The engine has not sent the run yet.
    bool isWaiting() const { return !m_explainer.hasRun(); }
    /// The reason may still be corrected.
    bool isTrying() const { return m_explainer.seeksDecidingActions(); }
    /// Returns the shown answer, or nullptr if there is none.
    const Answer* shown() const { return m_answers.empty() ? nullptr : &m_answers[m_shown]; }
    const std::optional<Outlook>& outlook() const { return m_explainer.outlook(); }
    /// Whether the answer is about a part of the selection, such as a ballot, which the title does not describe.
    bool isAboutPart() const {
        return m_subject.kind == Subject::Kind::Vote || m_subject.kind == Subject::Kind::Eureka;
    }
    /// Returns the problem's question if its answer is what the drawer explains, or else nullptr.
    const Problem::Asked* answeredProblem() const;
    QString html() const;
    /// For the buttons that html() leaves room for.
    QStringList repairLabels() const;
    /// For screen readers: the question and its answer.
    QString reasonText() const;
    /// Does what a click on one of its links does.
    void follow(const QUrl& link);

signals:
    void changed();

private:
    Subject subject() const;
    void highlight();
    QString changesHtml() const;
    QString storyHtml() const;
    QString promiseHtml() const;
    QString returnHtml() const;
    QString outlookHtml() const;
    QString relatedHtml() const;

    Shell& m_shell;
    ExplainerClient m_explainer;
    Subject m_subject;
    std::vector<Answer> m_answers;
    Explanation m_explanation;
    std::optional<Clause> m_chosen;  ///< a related question that the user has clicked
    std::size_t m_shown = 0;
    struct Place {
        int branch = 0;
        RunPlace at;
    };
    std::optional<Place> m_asked;  ///< where the run was before the user followed a reason to its step
};

}  // namespace zab

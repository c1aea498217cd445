// SPDX-License-Identifier: GPL-3.0-or-later
// The results as labeled stretches of the slider: what each says, where it lies, and where a click on it leads.
#pragma once

#include "engine/simulator/lab/view_kind.h"
#include "ui/widgets/playback/question_walk.h"

#include <QCoreApplication>

class QFontMetrics;

namespace zab {

class Shell;

/// The start-up of the shown run, one of its results, or a whole other run of the same sandbox.
struct Stretch {
    ExperimentSpan span = {};
    int number = 0;  ///< the place of its result in the run, from 1
    int otherRun = BranchInfo::kNone;
    double left = 0, right = 0;

    bool isOwn() const { return otherRun == BranchInfo::kNone; }
    bool operator==(const Stretch&) const = default;
};

class Stretches {
    Q_DECLARE_TR_FUNCTIONS(zab::Scrubber)
public:
    explicit Stretches(Shell& shell) : m_shell(shell) {}

    void clear() { m_all.clear(); }
    void list();
    /// A stretch's width does not depend on how long it took. The present one gets the room that its label needs.
    void arrange(double left, double right, const QFontMetrics& metrics);

    const std::vector<Stretch>& all() const { return m_all; }
    bool empty() const { return m_all.empty(); }
    // These three need a list that is not empty.
    /// The start-up is number 0.
    const Stretch& own(int number) const;
    const Stretch& present() const;
    const Stretch& at(double x) const;

    /// The whole words that fit, which may be none.
    QString label(const Stretch& stretch, double room, const QFontMetrics& metrics) const;
    /// Unique in its sandbox; empty unless it is a result.
    QString numberOf(const Stretch& stretch) const;
    /// Its title and its result on two lines, and a line for each routine result around it.
    QString description(const Stretch& stretch) const;
    /// Goes to its start, from where Play shows it again.
    void goTo(const Stretch& stretch);
    /// Goes to its answer. It goes to its start instead if it has none, if that is shown already, or if the class is
    /// still to find it.
    void goToAnswer(const Stretch& stretch);
    /// Goes to the next or previous stretch. Returns false if there is none.
    bool goToNeighbor(bool forward);

    /// The view for Auto. A stretch begins in the view that the one before it has left, so after goTo() the view
    /// of its result is shown instead, until one of its steps asks for another.
    ViewKind followView();
    void forgetView() { m_opened.reset(); }

private:
    struct Opened {
        int branch = BranchInfo::kNone;
        EventId first = 0, end = 0;  ///< the events during which `view` is shown
        ViewKind view = ViewKind::Overview;
        std::optional<ViewKind> inherited = {};  ///< known once the run has arrived there
    };

    int resultCount() const { return static_cast<int>(m_results->spans.size()); }
    const ResultSpan& resultOf(const Stretch& stretch) const {
        return *(m_results->spans.begin() + stretch.number - 1);
    }
    /// Returns the question whose first result is in that stretch, or nullptr.
    const OwnQuestion* questionOf(const Stretch& stretch) const;
    const BranchInfo* runOf(const Stretch& stretch) const;
    QString wordsOf(const Stretch& stretch) const;

    Shell& m_shell;
    std::vector<Stretch> m_all;
    int m_startUp = 0;  ///< the place of the shown run's first stretch
    std::shared_ptr<const QuestionWalk::Results> m_results;
    std::optional<Opened> m_opened;
};

}  // namespace zab

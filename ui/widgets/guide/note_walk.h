// SPDX-License-Identifier: GPL-3.0-or-later
// Leads through the claims of the study note with one key: the claim, what happens in its run, and the verdict.
#pragma once

#include "ui/features/course/guide.h"
#include "ui/widgets/playback/walk.h"

#include <QObject>

#include <map>
#include <memory>

namespace zab {

class GuideRun;
class Shell;
struct Question;

class NoteWalk : public QObject, public Walk {
    Q_OBJECT
public:
    NoteWalk(Shell& shell, GuideRun& run);

    /// Without a section, the walk covers the whole note. It starts at `first`, or else at its first claim.
    void begin(std::optional<GuideTopic> section, const GuideEntry* first = nullptr);

    bool goOn(Stride stride) override;
    bool goBack(Stride stride) override;

signals:
    /// Next was pressed at the verdict of the last claim.
    void ended(std::optional<zab::GuideTopic> section);

private:
    void addActions();
    void follow();
    /// Returns the claim so many places from the shown one, or nullptr if that is outside the walk.
    const GuideEntry* neighbor(int distance) const;
    bool isAtClaim() const;

    Shell& m_shell;
    GuideRun& m_run;
    std::optional<GuideTopic> m_section;
    /// The votes of the class last as long as these questions do, so another language rewords them in place.
    std::map<const GuideEntry*, std::shared_ptr<Question>> m_questions;
};

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
// All on the screen is of one run and in one language, and every frame is a true moment of that run.
#pragma once

#include "tests/simulated_user/gesture.h"
#include "tests/ui/widgets/stage/frame_rules.h"
#include "tests/ui/widgets/stage/told_events.h"
#include "ui/models/lens/lens.h"

#include <QObject>

namespace zab {
class CaptionBar;
struct GuideEntry;
}  // namespace zab

namespace zab::tests {

class Computer;

class ScreenChecks : public QObject {
public:
    explicit ScreenChecks(const Computer& computer) : m_computer(computer) {}

    void watchNewWindow();
    void noteGesture();
    void seeFrame();
    /// The window has had the time for all that it puts off.
    void seeRest();
    /// Two runs of the same gestures must give the same number.
    std::size_t digest() const { return m_digest; }

private:
    /// This is what the screen showed of a run that has ended.
    struct Left {
        QString caption;
        Selection selection;
    };

    void seeBatch();
    void checkStepMoves();
    void checkFirstFrameOfRun(const Left& left);
    void checkClaim();
    void checkLanguage();
    void checkRules();
    void checkDialogs() const;
    void checkComparison() const;
    void checkTitleAndVotes() const;
    QString visibleTexts() const;

    const Computer& m_computer;
    CaptionBar* m_captions = nullptr;
    std::chrono::milliseconds m_frameTime{};
    Left m_shown;
    std::optional<Left> m_left;
    std::set<QString> m_expiring;  ///< These messages must not outlast the run that was shown before the gesture.
    std::uint64_t m_runBefore = 0;
    bool m_maySelect = false, m_hasNewFrame = false, m_isForward = false, m_hasNewLanguage = false;
    bool m_hasRested = false, m_hadClassWindow = false, m_wasMoving = false, m_keepsBadge = false;
    std::optional<Badge> m_badge;
    QSize m_sizeAtRest;  ///< This is set only if the last gesture began at rest, and no step has followed it yet.
    QStringList m_oldWords;
    QString m_heading;
    const GuideEntry* m_claim = nullptr;
    std::int64_t m_step = 0;
    FrameRules m_rules;
    ToldEvents m_told;
    std::size_t m_digest = 0;
};

}  // namespace zab::tests

// SPDX-License-Identifier: GPL-3.0-or-later
// The drawer that explains a won challenge from the user's own run.
#pragma once

#include "engine/runtime/host/job.h"
#include "engine/script/language/attempt.h"
#include "ui/widgets/controls/text_drawer.h"

namespace zab {

class Shell;

class WinDrawer : public TextDrawer {
    Q_OBJECT
public:
    static constexpr const char* kId = "win";
    explicit WinDrawer(Shell& shell);

private:
    void refresh();
    void seekDecidingMoves();
    void showWin();

    Shell& m_shell;
    Attempt m_attempt;
    std::shared_ptr<const Win> m_triedWin;  ///< the one that m_job is for
    std::vector<Answer> m_reasons;          ///< of that win; corrected once the deciding moves are known
    Job m_job{this};
};

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
// The opened lesson, and the futures that a person has made beside it. One of them is shown.
#pragma once

#include "engine/host/batch.h"
#include "engine/script/played_run.h"

#include <list>
#include <memory>
#include <vector>

namespace zab {

class Branches {
public:
    static constexpr std::size_t kMost = 20;           ///< beside the lesson; the oldest goes
    static constexpr std::int64_t kShortRun = 50'000;  ///< steps: about 200,000 events, 20 MB

    bool empty() const { return m_all.empty(); }
    /// Not while it is empty().
    PlayedRun& shown() const { return *m_shown->run; }
    int shownId() const { return m_shown->info.id; }
    /// The opened script is shown, and it tells something.
    bool isInLesson() const { return shownId() == BranchInfo::kLesson && shown().player.says() > 0; }

    /// Another lesson in the place of the last one. Short runs of one's own stay; long ones give their memory back.
    void open(Script script);
    /// An ensemble of one's own; all else stays.
    void openBeside(Script script);
    /// To the beginning of what is shown. A run of one's own loses nothing by that: forward repeats it.
    void startOver();
    /// False if there is no such branch. With `dropShown` what was shown is forgotten, unless it is the lesson.
    bool show(int id, bool dropShown);
    /// A command of a person; empty = done. Done in a script that tells something, it begins a future of one's own, and the lesson stays where it is.
    Phrase execute(const Command& command);
    /// The same for whatever else a person is about to change.
    void leaveLesson();
    /// The lesson first.
    std::vector<BranchInfo> infos() const;

private:
    struct Branch {
        BranchInfo info;
        std::unique_ptr<PlayedRun> run;
    };
    void add(std::unique_ptr<PlayedRun> run);

    std::list<Branch> m_all;
    std::list<Branch>::iterator m_shown;
    int m_nextId = BranchInfo::kLesson + 1;
};

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
// The menu beside a result's caption: an entry for each topic that has an answer, and Edit.
#pragma once

#include "ui/widgets/controls/frame_button.h"

#include <vector>

namespace zab {

class ResultChooser;
class Shell;

class TopicMenu : public FrameButton {
    Q_OBJECT
public:
    TopicMenu(Shell& shell, ResultChooser& chooser);

private:
    QAction* addEntry(const QString& name);
    void refresh();

    Shell& m_shell;
    ResultChooser& m_chooser;
    std::vector<QAction*> m_topics;  ///< These are in the order of kResultTopics.
    QAction *m_ownAnswer = nullptr, *m_edit = nullptr;
};

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
// What a person improvises with: a new ensemble, calls of clients with their answers, the search.
#pragma once

#include <QAction>

namespace zab {

class AnswerBar;
class CallActions;
class MainWindow;
class TreePanel;

/// Their keys count in the window from the start. The window gives them their places in its menus and below its stage.
class OwnTools : public QObject {
    Q_OBJECT

public:
    /// `window` has its stage already.
    OwnTools(MainWindow& window, TreePanel& tree);

    QAction *newEnsemble, *search;
    AnswerBar* answers;
    CallActions* calls;

private:
    void retranslate();
};

}  // namespace zab

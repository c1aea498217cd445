// SPDX-License-Identifier: GPL-3.0-or-later
// One key that makes the lab ask the class about the present moment, in a branch of its own.
#pragma once

#include "ui/widgets/shell/workbench.h"

#include <QObject>

class QAction;
class QWidget;

namespace zab {

class AskAction : public QObject {
    Q_OBJECT

public:
    /// The window owns it and gets the action, so that its keys work where no menu is shown.
    AskAction(const Workbench& bench, QWidget& window);

    /// A and ?. Each press asks something else; where nothing can be asked, a notice says what to do.
    QAction* const action;

private:
    void retranslate();
};

}  // namespace zab

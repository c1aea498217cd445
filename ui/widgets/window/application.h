// SPDX-License-Identifier: GPL-3.0-or-later
// Delivers each event over the safety net, so that no timer, click or painting can end the program.
#pragma once

#include "ui/bridge/safety_net.h"

#include <QApplication>

namespace zab {

class Application : public QApplication {
public:
    using QApplication::QApplication;

    bool notify(QObject* receiver, QEvent* event) override {
        bool isHandled = true;
        SafetyNet::run([&] { isHandled = QApplication::notify(receiver, event); });
        return isHandled;
    }
};

}  // namespace zab

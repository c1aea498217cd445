// SPDX-License-Identifier: GPL-3.0-or-later
// Asking for the name of a file that is to be written.
#pragma once

#include <QStringList>

#include <functional>

class QWidget;

namespace zab {

/// `proposal` is a name or a path. `then` receives a path with the extension `ending`, even if the typed name has a
/// dot, once the user has agreed to replace any existing file. An empty `ending` leaves the name as typed.
void askWhereToSave(QWidget& window, const QString& title, const QString& proposal, const QString& ending,
                    const std::function<void(const QString&)>& then);

/// Asks about unsaved work, and calls `save` or `discard`, or neither if the user cancels.
void askWhetherToSave(QWidget& window, const QString& question, const QString& discardLabel,
                      const std::function<void()>& save, const std::function<void()>& discard);

/// Calls `then` at once if none of these files is there.
void askToReplace(QWidget& window, const QStringList& paths, const std::function<void()>& then);

}  // namespace zab

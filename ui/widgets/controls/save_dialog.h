// SPDX-License-Identifier: GPL-3.0-or-later
// Asking for the name of a file that is to be written.
#pragma once

#include <QStringList>

#include <functional>

class QWidget;

namespace zab {

/// `proposal`: a name or a path. `then` gets a path with that ending ("lab"), also where the typed name has a dot of
/// its own; a person has agreed if it replaces a file. Without an ending the name stays as it is typed.
void askWhereToSave(QWidget& window, const QString& title, const QString& proposal, const QString& ending,
                    const std::function<void(const QString&)>& then);

/// Asks about unsaved work, and calls `save` or `discard`, or neither if the user cancels.
void askWhetherToSave(QWidget& window, const QString& question, const QString& discardLabel,
                      const std::function<void()>& save, const std::function<void()>& discard);

/// Calls `then` at once if none of these files is there.
void askToReplace(QWidget& window, const QStringList& paths, const std::function<void()>& then);

}  // namespace zab

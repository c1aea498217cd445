// SPDX-License-Identifier: GPL-3.0-or-later
// Opens the files that macOS hands over after a double-click in Finder. They come as events, not as arguments.
#pragma once

#include <QObject>

namespace zab {

class Shell;

class FinderFiles : public QObject {
public:
    explicit FinderFiles(Shell& shell);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    /// Waits while a modal dialog is open, because that dialog is about the current document.
    void openWhenFree(const QString& path);

    Shell& m_shell;
};

}  // namespace zab

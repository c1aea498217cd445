// SPDX-License-Identifier: GPL-3.0-or-later
// Share codes and links, and files or codes that are dropped on the window.
#pragma once

#include <QObject>

namespace zab {

class Shell;

class ShareCodes : public QObject {
    Q_OBJECT
public:
    explicit ShareCodes(Shell& shell);

    /// Opens the share code or link that is in this text. If there is none, returns false after Documents::failed().
    bool open(const QString& text);
    /// With the address of ZabLab's page, it copies a link.
    void copy(const QString& address = {});

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void copyBugReport();
    void paste();

    Shell& m_shell;
};

}  // namespace zab

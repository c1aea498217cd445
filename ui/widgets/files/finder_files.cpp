// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/files/finder_files.h"

#include "ui/widgets/shell/documents.h"
#include "ui/widgets/shell/shell.h"

#include <QApplication>
#include <QFileOpenEvent>
#include <QTimer>

namespace zab {

FinderFiles::FinderFiles(Shell& shell) : QObject(&shell), m_shell(shell) { qApp->installEventFilter(this); }

bool FinderFiles::eventFilter(QObject* /*watched*/, QEvent* event) {
    if (event->type() != QEvent::FileOpen) return false;
    const QString path = static_cast<QFileOpenEvent*>(event)->file();
    if (!path.isEmpty()) openWhenFree(path);
    return true;
}

void FinderFiles::openWhenFree(const QString& path) {
    constexpr int kRetryMs = 200;
    if (QApplication::activeModalWidget()) QTimer::singleShot(kRetryMs, this, [this, path] { openWhenFree(path); });
    else m_shell.documents.open(path);
}

}  // namespace zab

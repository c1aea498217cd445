// SPDX-License-Identifier: GPL-3.0-or-later
// What the tests of zab export share.
#pragma once

#include "tests/app/zab_process.h"

namespace zab::tests {

class ExportFixture : public QObject {
protected:
    static QString lesson() { return ZAB_SOURCE_DIR "/resources/lessons/09-no-answer.lab"; }
    QByteArray exported(const QString& file, const QString& format, const QStringList& more = {}) const {
        const Called called =
            callZab(QStringList{"export", file, "--" + format, m_folder.filePath("out." + format)} + more);
        if (called.code != 0)
            QTest::qFail(qPrintable(QStringLiteral("build/zab export %1 --%2 OUT %3: %4")
                                        .arg(file, format, more.join(' '), called.err)),
                         __FILE__, __LINE__);
        return contentOf(m_folder.filePath("out." + format));
    }

    QTemporaryDir m_folder;
};

}  // namespace zab::tests

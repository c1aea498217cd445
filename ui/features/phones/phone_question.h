// SPDX-License-Identifier: GPL-3.0-or-later
// A question as the phones of a class get it.
#pragma once

#include <QString>
#include <QStringList>

namespace zab {

struct PhoneQuestion {
    quint64 id = 0;  ///< 0 means no question. If an id returns, its earlier votes are restored.
    QString text;
    QStringList options;
    bool open = false;  ///< takes votes
    int right = -1;     ///< index into `options`; set only after the reveal
    QString why;        ///< The explanation is not sent to the phones until `right` is set.
    bool operator==(const PhoneQuestion&) const = default;
};

}  // namespace zab

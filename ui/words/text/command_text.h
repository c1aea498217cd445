// SPDX-License-Identifier: GPL-3.0-or-later
// What the sentences for commands and their short labels share.
#pragma once

#include "engine/simulator/world/command.h"
#include "ui/words/text/event_text.h"

#include <QCoreApplication>
#include <QStringList>

namespace zab {

struct CommandText {
    Q_DECLARE_TR_FUNCTIONS(Command)
};

inline QString commandServersText(const std::vector<ServerId>& servers, const MyIds& ids) {
    QStringList out;
    for (const ServerId s : servers) out << actorText(s, ids);
    return listText(out);
}

inline QString clientRangeText(ClientId first, ClientId last) {
    return last.value > first.value ? QStringLiteral("%1–%2").arg(actorText(first), actorText(last)) : actorText(first);
}

inline QString sessionOwner(const SessionName& name) { return QString::fromStdString(toString(name)); }

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
// The entries of a server's menu that cut or slow down all its links.
#include "ui/drawing/theme/icons.h"
#include "ui/widgets/stage/stage_private.h"
#include "ui/words/text/stage_words.h"

#include <QMenu>

#include <algorithm>

namespace zab {

void StageView::Private::addIsolation(QMenu* menu, ServerId server) {
    const QString name = serverWord(server, view->myIds);
    const CutLink fromServers{server, {}, false};
    const std::optional<Partition> withClients = isolationWithClients(*view, server);
    if (!withClients) {
        add(menu, "scissors", StageView::tr("Cut %1 off from the other servers").arg(name), fromServers);
        return;
    }
    QMenu* ways = menu->addMenu(themedIcon(QStringLiteral("scissors"), theme), StageView::tr("Cut %1 off").arg(name));
    add(ways, "scissors", StageView::tr("From the other servers (its clients can move)"), fromServers);
    add(ways, "partition", StageView::tr("Together with its clients"), *withClients);
}

void StageView::Private::addLatencies(QMenu* menu, ServerId server) {
    std::vector<LinkView> links = view->links;
    std::erase_if(links, [server](const LinkView& one) { return one.a != server && one.b != server; });
    if (links.empty()) return;
    QMenu* latencies =
        menu->addMenu(themedIcon(QStringLiteral("delay"), theme), StageView::tr("Latency to the other servers"));
    const LinkView best = std::ranges::min(links, {}, &LinkView::lossPpm);
    for (const int ms : {2, 50, 200, 1000}) {
        const SetLink command{server, {}, msec(ms), best.jitter, best.lossPpm, best.duplicatePpm};
        const bool isSet = std::ranges::count(links, msec(ms), &LinkView::latency) == std::ssize(links);
        addTick(latencies, StageView::tr("%1 ms").arg(ms), command, isSet);
    }
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/cap_models.h"

#include "ui/words/text/event_text.h"

#include <QCoreApplication>

#include <algorithm>
#include <map>

namespace zab {
namespace {

QString capWords(const char* text) { return QCoreApplication::translate("Cap", text); }

QString joined(const std::vector<std::string>& words) {
    QStringList all;
    for (const std::string& w : words) all << QString::fromStdString(w);
    return listText(all);
}

QString seconds(SimTime t) { return capWords(QT_TRANSLATE_NOOP("Cap", "%1 s")).arg(QString::number(static_cast<double>(t.us) / 1e6, 'f', 1)); }

}  // namespace

// --- contents ---------------------------------------------------------------------------------------------------------------

void CapContentModel::show(const CapView& view, SimTime now, const MyIds& ids) {
    std::map<std::string, int> instances;
    for (const std::string& i : view.truth) instances[i] = 1;
    for (const CapServerView& s : view.servers) {
        for (const CapLeaseView& l : s.leases) instances.emplace(l.instance, 0);
        for (const std::string& z : s.znodes) instances.emplace(z, 0);
    }
    std::vector<CapContentRow> rows(instances.size() + (view.eureka ? 1 : 0));
    m_servers.clear();
    if (view.eureka) rows[0].header = capWords(QT_TRANSLATE_NOOP("Cap", "self-preservation"));
    for (const CapServerView& s : view.servers) {
        m_servers.push_back(actorText(s.id, ids));
        std::size_t r = 0;
        if (view.eureka) {
            const QString renews = capWords(QT_TRANSLATE_NOOP("Cap", "%1 (needs >%2)")).arg(s.renewsLastMinute).arg(s.threshold);
            const QString state = capWords(s.selfPreserving ? QT_TRANSLATE_NOOP("Cap", "on, %1") : QT_TRANSLATE_NOOP("Cap", "off, %1")).arg(renews);
            rows[r++].cells.push_back({s.eureka ? state : capWords(QT_TRANSLATE_NOOP("Cap", "down")),
                                       capWords(QT_TRANSLATE_NOOP("Cap", "Renewals in the last minute, and the threshold they must exceed")), s.selfPreserving});
        }
        for (const auto& [instance, lives] : instances) {
            const bool znode = std::find(s.znodes.begin(), s.znodes.end(), instance) != s.znodes.end();
            const auto lease = std::find_if(s.leases.begin(), s.leases.end(), [&name = instance](const CapLeaseView& l) { return l.instance == name; });
            const bool leased = lease != s.leases.end();
            const QString left = !leased ? QStringLiteral("–") : lease->expiry < now ? capWords(QT_TRANSLATE_NOOP("Cap", "expired")) : seconds(lease->expiry - now);
            CapContentRow::Cell cell;
            cell.text = znode ? QStringLiteral("znode") : QStringLiteral("–");
            if (view.eureka) cell.text += QStringLiteral(" · ") + (leased ? capWords(QT_TRANSLATE_NOOP("Cap", "lease %1")).arg(left) : left);
            cell.tip = capWords(QT_TRANSLATE_NOOP("Cap", "ZooKeeper: %1. Eureka: %2."))
                           .arg(znode ? capWords(QT_TRANSLATE_NOOP("Cap", "znode exists")) : capWords(QT_TRANSLATE_NOOP("Cap", "no znode")),
                                leased ? capWords(QT_TRANSLATE_NOOP("Cap", "has a lease (time left: %1)")).arg(left) : capWords(QT_TRANSLATE_NOOP("Cap", "no lease")));
            cell.wrong = (znode != (lives == 1) && s.zooKeeper) || (view.eureka && s.eureka && leased != (lives == 1));
            rows[r].header = QString::fromStdString(instance) + (lives ? QString() : QStringLiteral(" †"));
            rows[r++].cells.push_back(cell);
        }
    }
    setTable(std::move(rows), m_servers.size());
}

QVariant CapContentModel::cell(const CapContentRow& row, const QModelIndex& index, int role) const {
    const CapContentRow::Cell cell = row.cells.value(index.column());
    if (role == Qt::DisplayRole) return cell.text;
    if (role == Qt::ToolTipRole || role == Qt::AccessibleDescriptionRole) return cell.tip;
    if (role == WrongRole) return cell.wrong;
    return {};
}

QVariant CapContentModel::titleTip(int) const {
    return capWords(QT_TRANSLATE_NOOP("Cap", "Whether the instance has a znode on this server, and how long its Eureka lease will last without a renewal"));
}

// --- clients ----------------------------------------------------------------------------------------------------------------

QVariant CapClientModel::cell(const CapClientView& c, const QModelIndex& index, int role) const {
    if (role != Qt::DisplayRole && role != Qt::ToolTipRole) return {};
    const QString none = QStringLiteral("–");
    switch (index.column()) {
        case Client: return actorText(c.id);
        case At: return c.at ? actorText(c.at, m_ids) : capWords(QT_TRANSLATE_NOOP("Cap", "anywhere"));
        case Provides: return c.provides.empty() ? none : joined(c.provides);
        case Every: return c.every.us > 0 ? seconds(c.every) : none;
        case Cache: return !c.fetched ? none : role == Qt::ToolTipRole ? joined(c.cache) : QString::number(c.cache.size());
        case Age: return c.fetched ? seconds(c.cacheAge) : none;
        case Asks: return c.eurekaServer ? actorText(c.eurekaServer, m_ids) : none;
        default: return {};
    }
}

QStringList CapClientModel::titles() const {
    return {capWords(QT_TRANSLATE_NOOP("Cap", "Client")), capWords(QT_TRANSLATE_NOOP("Cap", "Location")), capWords(QT_TRANSLATE_NOOP("Cap", "Provides")),
            capWords(QT_TRANSLATE_NOOP("Cap", "Lookup interval")), capWords(QT_TRANSLATE_NOOP("Cap", "Cached")), capWords(QT_TRANSLATE_NOOP("Cap", "Cache age")),
            capWords(QT_TRANSLATE_NOOP("Cap", "Eureka server"))};
}

}  // namespace zab

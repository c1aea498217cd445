// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/phones/local_addresses.h"

#include <QNetworkInterface>
#include <QRegularExpression>

#include <algorithm>

namespace zab {

std::vector<LocalAddress> localAddresses() {
    std::vector<LocalAddress> found;
    for (const QNetworkInterface& adapter : QNetworkInterface::allInterfaces()) {
        if (!adapter.flags().testFlags(QNetworkInterface::IsUp | QNetworkInterface::IsRunning)) continue;
        for (const QNetworkAddressEntry& entry : adapter.addressEntries())
            if (entry.ip().protocol() == QAbstractSocket::IPv4Protocol && !entry.ip().isLoopback())
                found.push_back({entry.ip(), adapter.humanReadableName()});
    }
    return likeliestFirst(std::move(found));
}

std::vector<LocalAddress> likeliestFirst(std::vector<LocalAddress> addresses) {
    // They all claim to be Ethernet, so only their names tell.
    static const QRegularExpression isVirtual(
        QStringLiteral("^(vEthernet|VMware|VirtualBox|vmnet|vboxnet|virbr|docker|br-|u?tun|tailscale|wg)"),
        QRegularExpression::CaseInsensitiveOption);
    const auto rank = [](const LocalAddress& one) {
        return std::pair(one.address.isLinkLocal(), isVirtual.match(one.adapter).hasMatch());
    };
    std::ranges::stable_sort(addresses, {}, rank);
    return addresses;
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/real_ensemble/live/hosts.h"

#include "engine/core/base/types.h"
#include "engine/zookeeper/tree/paths.h"

#include <QCoreApplication>
#include <QHostAddress>
#include <QRegularExpression>

#include <algorithm>

namespace zab::real::live {
namespace {

bool isIpv6(const QString& text) { return QHostAddress(text).protocol() == QAbstractSocket::IPv6Protocol; }

std::optional<HostAddress> parseAddress(const QString& text) {
    static const QRegularExpression form(
        QRegularExpression::anchoredPattern(QStringLiteral(R"((?:\[([\w:.%-]+)\]|(\w[\w.-]{0,252}))(?::(\d{1,5}))?)")));
    const QRegularExpressionMatch match = form.match(text);
    if (!match.hasMatch() || (match.capturedLength(1) > 0 && !isIpv6(match.captured(1)))) return std::nullopt;
    HostAddress address{match.captured(1) + match.captured(2)};
    if (match.capturedLength(3) > 0) address.port = match.captured(3).toUShort();
    return address.port == 0 ? std::nullopt : std::optional(address);
}

QString withoutControls(QString text) {
    for (QChar& c : text)
        if (!c.isPrint()) c = QLatin1Char('?');
    return text.left(80);
}

}  // namespace

QString HostAddress::text() const {
    return (name.contains(':') ? '[' + name + ']' : name) + ':' + QString::number(port);
}

QString Hosts::text() const {
    QStringList all;
    for (const HostAddress& address : addresses) all << address.text();
    return all.join(',') + QString::fromStdString(chroot);
}

std::optional<Hosts> parseHosts(const QString& text, QString& problem) {
    const auto refuse = [&problem](const QString& sentence) { return problem = sentence, std::nullopt; };
    const QString list = text.section('/', 0, 0), chroot = text.mid(list.size()).trimmed();
    if (list.trimmed().isEmpty())
        return refuse(QCoreApplication::translate("Live", "Name at least one host, such as zk1:2181."));
    Hosts hosts;
    for (const QString& word : list.split(',')) {
        const std::optional<HostAddress> address = parseAddress(word.trimmed());
        if (!address)
            return refuse(QCoreApplication::translate(
                              "Live", "'%1' is not a host with an optional port, such as zk1:2181 or [::1]:2181.")
                              .arg(withoutControls(word.trimmed())));
        if (std::ranges::count(hosts.addresses, *address) == 0) hosts.addresses.push_back(*address);
        if (hosts.addresses.size() > kMaxServers)
            return refuse(QCoreApplication::translate("Live", "ZabLab can watch at most %1 hosts.").arg(kMaxServers));
    }
    if (chroot.size() > 1) hosts.chroot = chroot.toStdString();
    if (!hosts.chroot.empty() && !isValidPath(hosts.chroot))
        return refuse(QCoreApplication::translate("Live", "The chroot '%1' is not a valid znode path.")
                          .arg(withoutControls(chroot)));
    return hosts;
}

}  // namespace zab::real::live

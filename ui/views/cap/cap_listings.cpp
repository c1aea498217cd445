// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/cap/cap_listings.h"

#include "ui/views/cap/cap_layout.h"

namespace zab {
namespace {

constexpr double kListingMargin = 0.25, kListingGap = 0.2;
constexpr Type kListingType{TextSize::Small, FontRole::Strong, Qt::AlignHCenter};

struct ListingChip {
    QString name;
    bool isDisputed;
    double width;
};

}  // namespace

CapListings::CapListings(const CapView& cap, Registry registry) {
    for (const CapServerView& server : cap.servers) {
        if (!(registry == Registry::Eureka ? server.eureka : server.zooKeeper)) continue;
        std::vector<std::string_view>& list = m_lists[server.id];
        if (registry == Registry::Eureka)
            for (const CapLeaseView& lease : server.leases) list.emplace_back(lease.instance);
        else list.assign(server.znodes.begin(), server.znodes.end());
        std::ranges::sort(list);
    }
}

bool CapListings::disagree() const {
    return std::ranges::any_of(m_lists, [this](const auto& one) { return one.second != m_lists.begin()->second; });
}

std::string_view CapListings::commonPort() const {
    std::string_view port;
    for (const auto& [server, list] : m_lists)
        for (const std::string_view instance : list) {
            const std::size_t colon = instance.rfind(':');
            if (colon == 0 || colon == std::string_view::npos) return {};
            if (!port.empty() && instance.substr(colon) != port) return {};
            port = instance.substr(colon);
        }
    return port;
}

bool CapListings::draw(Canvas& canvas, ServerId server, QRectF row) const {
    const auto own = m_lists.find(server);
    if (own == m_lists.end()) return false;
    if (own->second.empty()) return canvas.text(row, {ViewText::tr("list: empty"), {}}, {TextSize::Small}) > 0;
    const std::size_t port = commonPort().size();
    std::vector<ListingChip> chips;
    chips.reserve(own->second.size());
    for (const std::string_view instance : own->second) {
        const QString name = QString::fromUtf8(instance.data(), static_cast<qsizetype>(instance.size() - port));
        const bool isDisputed = std::ranges::any_of(
            m_lists, [instance](const auto& other) { return !std::ranges::binary_search(other.second, instance); });
        chips.push_back({name, isDisputed, canvas.widthOf(name, kListingType) + 2 * kListingMargin});
    }
    const auto moreWord = [](std::size_t count) { return QStringLiteral("+%1").arg(count); };
    std::size_t shown = capChipsThatFit(chips, kListingGap, row.width());
    if (shown < chips.size()) {  // some are left out, and the disputed ones matter most
        std::stable_partition(chips.begin(), chips.end(), [](const ListingChip& chip) { return chip.isDisputed; });
        shown = capChipsThatFit(chips, kListingGap,
                                row.width() - canvas.widthOf(moreWord(chips.size()), kListingType) - kListingGap);
    }
    if (shown == 0) return false;
    for (std::size_t i = 0; i < shown; ++i) {
        const QRectF place(row.topLeft(), QSizeF(chips[i].width, row.height()));
        canvas.box(place, chips[i].isDisputed ? canvas.solid(Ink::Text, Ink::Surface) : canvas.plain(), Edge::Thin,
                   0.35);
        canvas.text(place, {chips[i].name}, kListingType);
        row.setLeft(place.right() + kListingGap);
    }
    if (shown < chips.size())
        canvas.text(row, {moreWord(chips.size() - shown), {}}, {TextSize::Small, FontRole::Strong});
    return true;
}

}  // namespace zab

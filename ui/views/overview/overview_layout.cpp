// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/overview/overview_layout.h"

#include "ui/views/kit/network_sides.h"
#include "ui/views/kit/owner_countdown.h"
#include "ui/views/kit/parts.h"
#include "ui/views/overview/ring.h"

#include <cmath>

namespace zab::overview {
namespace {

using Cards = std::map<ServerId, QRectF>;

constexpr std::size_t kMostInRing = 7;

struct CardFormat {
    QSizeF size;
    std::size_t valueRows = 0;
    bool isTiny() const { return size.height() < 3; }
    /// The least room between two rows, which the links need.
    double channel() const { return isTiny() ? 1.0 : 2.4; }
};

/// The largest first. Values are given up last, because they are what a lesson follows.
std::vector<CardFormat> cardFormats(const ViewInput& in, double areaWidth) {
    std::vector<CardFormat> formats;
    const auto add = [&formats](double width, double height, std::size_t rows) {
        formats.push_back({{width, height + kValuePitch * static_cast<double>(rows)}, rows});
    };
    for (std::size_t rows = in.options.paths.size();; --rows) {
        // Wide cards would take the room of the clients in a narrow area.
        if (areaWidth >= 70 && in.cluster.servers.size() <= 4) add(16, kFullCardHeight, rows);
        if (areaWidth >= 56) add(14.5, kFullCardHeight, rows);
        add(12, kFullCardHeight, rows);
        add(9.2, 5.8, rows);
        if (rows == 0) break;
    }
    for (const QSizeF size : {QSizeF(7.4, 3.7), QSizeF(6.6, 2.2), QSizeF(4.7, 2.1), QSizeF(3.6, 1.8)})
        formats.push_back({size});
    return formats;
}

double columnsFor(const ServerIds& side) { return std::ceil(static_cast<double>(side.size()) / 2); }

QRectF shrunkTo(const QRectF& room, double width, double height) {
    return centeredAt(room.center(), {std::min(width, room.width()), std::min(height, room.height())});
}

QRectF roomForCards(const SidePlace& side, QSizeF card) {
    QRectF room = side.room;
    if (card.height() >= kFullCardHeight) room.setBottom(side.frame.bottom() - kBadgeRoom - 0.5);
    return room;
}

bool areApart(const Cards& cards, const QRectF& room, double gap) {
    for (auto a = cards.begin(); a != cards.end(); ++a) {
        if (!grown(room, 0.01).contains(a->second)) return false;
        for (auto b = cards.begin(); b != a; ++b)
            if (grown(a->second, gap).intersects(b->second)) return false;
    }
    return true;
}

/// Leaves room for clients on the left and right, as far as the links stay long enough for a message.
Cards cardsInRing(const ServerIds& side, const QRectF& room, QSizeF card) {
    const bool isFew = side.size() <= 4;
    const double least = isFew ? 2 * card.width() + 9 : 3 * card.width() + 10;
    const double width = std::max(least, room.width() - (isFew ? 40 : 22));
    return Ring(side, shrunkTo(room, width, std::max(width * 0.85, 3 * card.height() + 6)), card).cards();
}

/// Clockwise, like the ring. The links run between the two rows, and clients go above and below them.
Cards cardsInRows(const ServerIds& side, const QRectF& room, const CardFormat& format) {
    const QSizeF card = format.size;
    const double height = std::max(2 * card.height() + 7, room.height() - (side.size() > 2 ? 6.4 : 0));
    const QRectF rows = shrunkTo(room, columnsFor(side) * (card.width() + 8), height);
    const std::size_t above = (side.size() + 1) / 2;
    Cards cards;
    for (std::size_t i = 0; i < side.size(); ++i) {
        const bool isAbove = i < above;
        const auto column = static_cast<double>(isAbove ? i : side.size() - 1 - i);
        const auto columns = static_cast<double>(isAbove ? above : side.size() - above);
        const double pitch = (rows.width() - card.width()) / std::max(1.0, columnsFor(side) - 1);
        const double y = isAbove ? rows.top() + card.height() / 2 : rows.bottom() - card.height() / 2;
        cards[side[i]] = centeredAt({rows.center().x() + (column - (columns - 1) / 2) * pitch, y}, card);
    }
    return cards;
}

/// The side's cards as they were before the partition, pushed into `room` and no further. `spread` from 0 to 1 pulls
/// them apart to its edges.
Cards cardsAsBefore(const ServerIds& side, const Cards& before, const QRectF& room, QSizeF card, double spread) {
    QPolygonF centers;
    for (const ServerId server : side) centers << before.at(server).center();
    const QRectF span = centers.boundingRect(), inner = centeredAt(room.center(), room.size() - card);
    const auto pushed = [spread](double at, double first, double length, double least, double most) {
        const double wanted = length < 1 ? 0 : std::min(most - least, std::lerp(length, most - least, spread));
        return std::max(least, std::min(first, most - wanted)) + (at - first) * wanted / std::max(1.0, length);
    };
    Cards cards;
    for (const ServerId server : side) {
        const QPointF at = before.at(server).center();
        cards[server] = centeredAt({pushed(at.x(), span.left(), span.width(), inner.left(), inner.right()),
                                    pushed(at.y(), span.top(), span.height(), inner.top(), inner.bottom())},
                                   card);
    }
    return cards;
}

/// False if the cards do not fit. They are placed all the same.
bool placeCardsOfSide(Cards& all, const SidePlace& side, const CardFormat& format, const QRectF& area,
                      const Cards& before) {
    const std::size_t count = side.servers.size();
    const bool isOnlySide = side.frame == area;
    QRectF room = roomForCards(side, format.size);
    if (!isOnlySide && before.size() <= kMostInRing)
        for (const auto& [spread, gap] :
             {std::pair(0.0, format.channel()), std::pair(0.5, format.channel()), std::pair(1.0, 0.4)}) {
            Cards kept = cardsAsBefore(side.servers, before, room, format.size, spread);
            if (!areApart(kept, room, gap)) continue;
            all.merge(kept);
            return true;
        }
    // A single column moves toward the partition, which leaves its clients room on the outside.
    if (const double spare = room.width() - format.size.width(); count <= 2 && !isOnlySide && spare > 8) {
        const double forClients = std::min(spare, 19.8);
        if (side.frame.center().x() < area.center().x() + 1) room.setLeft(room.left() + forClients);
        else room.setRight(room.right() - forClients);
    }
    Cards cards = cardsInRing(side.servers, room, format.size);
    // A tight ring is better than rows, which would move every server when the drawer opens.
    const double gap = isOnlySide ? 0.4 : format.channel();
    bool fits = count <= kMostInRing && (count != 2 || isOnlySide) && areApart(cards, room, gap);
    if (!fits) {
        cards = cardsInRows(side.servers, room, format);
        fits = areApart(cards, room, format.isTiny() ? 0.3 : 0.8) &&
               room.height() >= 2 * format.size.height() + format.channel();
    }
    all.merge(cards);
    return fits;
}

/// Splits the sides into so many bands of about equal width, keeping their order.
std::vector<std::vector<ServerIds>> bandsOf(const std::vector<ServerIds>& sides, std::size_t count) {
    double total = 0, before = 0;
    for (const ServerIds& side : sides) total += columnsFor(side);
    std::vector<std::vector<ServerIds>> bands(count);
    for (const ServerIds& side : sides) {
        const double middle = (before + columnsFor(side) / 2) / total;
        bands[static_cast<std::size_t>(middle * static_cast<double>(count))].push_back(side);
        before += columnsFor(side);
    }
    std::erase_if(bands, [](const auto& band) { return band.empty(); });
    return bands;
}

std::vector<SidePlace> framesOf(const std::vector<ServerIds>& sides, const QRectF& area, std::size_t bandCount,
                                const CardFormat& format) {
    if (sides.size() == 1)
        return {{sides.front(), area, lineOf(area, 0, kHeadingHeight), area.adjusted(0, kHeadingHeight + 0.4, 0, 0)}};
    const double gap = format.isTiny() ? 0.6 : 2.4, pad = format.isTiny() ? 0.3 : 0.8;
    const double titleHeight = format.isTiny() ? 1.6 : 2.4;
    const auto bands = bandsOf(sides, bandCount);
    const double pitch = (area.height() + gap) / static_cast<double>(bands.size());
    std::vector<SidePlace> places;
    double top = area.top();
    for (const std::vector<ServerIds>& band : bands) {
        // Each side gets the width of its cards, and an equal part of the rest.
        const auto widthOfCards = [&](const ServerIds& side) { return columnsFor(side) * (format.size.width() + pad); };
        double spare = area.width() + gap, left = area.left();
        for (const ServerIds& side : band) spare -= widthOfCards(side);
        for (const ServerIds& side : band) {
            const QRectF frame(left, top, widthOfCards(side) + spare / static_cast<double>(band.size()) - gap,
                               pitch - gap);
            places.push_back({side, frame, lineOf(frame, 0.1, titleHeight, pad),
                              frame.adjusted(pad, titleHeight + 0.2, -pad, -pad)});
            left = frame.right() + gap;
        }
        top += pitch;
    }
    return places;
}

/// Each side goes where most of its servers were before the partition.
void sortLeftToRight(std::vector<ServerIds>& sides, const Cards& before) {
    std::ranges::stable_sort(sides, {}, [&before](const ServerIds& side) {
        double sum = 0;
        for (const ServerId server : side) sum += before.at(server).center().x();
        return std::lround(sum / static_cast<double>(side.size()));
    });
}

/// To the free place on its own side that is nearest to `wanted`.
void moveCard(Floor& floor, ServerId server, QPointF wanted) {
    QRectF& card = floor.cards.at(server);
    const QRectF room = roomForCards(floor.sideOf(server), card.size());
    const auto distance = [wanted](const QRectF& rect) { return QLineF(rect.center(), wanted).length(); };
    // The nearest free place is straight at the wanted one, or touches another card.
    const QSizeF reach = card.size() + QSizeF(1.1, 1.1);
    std::vector<double> xs{wanted.x()}, ys{wanted.y()};
    for (const auto& [id, other] : floor.cards) {
        xs.insert(xs.end(), {other.center().x() - reach.width(), other.center().x() + reach.width()});
        ys.insert(ys.end(), {other.center().y() - reach.height(), other.center().y() + reach.height()});
    }
    for (const double x : xs)
        for (const double y : ys) {
            const QRectF place = movedInto(room, centeredAt({x, y}, card.size()));
            const auto isInTheWay = [&](const auto& other) {
                return other.first != server && grown(other.second, 1).intersects(place);
            };
            if (distance(place) < distance(card) && std::ranges::none_of(floor.cards, isInTheWay)) card = place;
        }
}

Floor largestFloor(const ViewInput& in, const std::vector<ServerIds>& sides, const QRectF& area, const Cards& before) {
    const std::array bandCounts = area.height() > area.width() ? std::array{2U, 1U, 3U} : std::array{1U, 2U, 3U};
    Floor floor;
    for (const CardFormat& format : cardFormats(in, area.width()))
        for (const std::size_t bands : bandCounts) {
            floor = {framesOf(sides, area, bands, format), {}, format.valueRows};
            bool fits = true;
            for (const SidePlace& side : floor.sides)
                fits = placeCardsOfSide(floor.cards, side, format, area, before) && fits;
            if (fits) return floor;
            if (sides.size() == 1) break;
        }
    return floor;
}

/// Returns the rectangle of that size at the fractions `x` and `y` of the room that `area` leaves it.
QRectF placedIn(const QRectF& area, QSizeF size, double x, double y) {
    return {area.topLeft() + QPointF(x * (area.width() - size.width()), y * (area.height() - size.height())), size};
}

/// The lines are as long as the area allows, so that a message can be seen to travel.
Floor floorOfFewParts(const ViewInput& in, const ServerIds& servers, const QRectF& whole) {
    constexpr double kHighest = 24;
    const bool isNarrow = whole.width() < 44;
    QRectF area = shrunkTo(whole.adjusted(0.3, 0.5, -0.3, -0.3), 64, kHighest);
    // On a phone, a question's options take their room from below, which would move a centered picture.
    if (isNarrow) area.moveTop(whole.top() + 0.5);
    const std::size_t rows = in.options.paths.size();
    const QSizeF card(isNarrow ? 10.6 : 12.4, 2.9 + kLargeValuePitch * static_cast<double>(rows));
    const QSizeF client(isNarrow ? 10.6 : 11.4, 4.6);
    using Spots = std::vector<QPointF>;
    Spots ofServers = isNarrow ? Spots{{0.5, 0.9}} : Spots{{0.5, 0.45}};
    Spots ofClients = isNarrow ? Spots{{0, 0.05}, {1, 0.05}} : Spots{{0, 0.45}, {1, 0.45}};
    if (servers.size() > 1) {
        ofServers = isNarrow ? Spots{{0, 0}, {1, 1}, {0, 1}} : Spots{{0.46, 0}, {0.76, 1}, {0.17, 1}};
        ofClients = Spots{{1, 0.03}};
    }
    Floor floor{{{servers, whole, {}, whole}}, {}, rows};
    for (std::size_t i = 0; i < servers.size(); ++i)
        floor.cards[servers[i]] = placedIn(area, card, ofServers[i].x(), ofServers[i].y());
    for (std::size_t i = 0; i < in.cluster.clients.size(); ++i)
        floor.clients[in.cluster.clients[i].id] = placedIn(area, client, ofClients[i].x(), ofClients[i].y());
    return floor;
}

}  // namespace

bool hasFewParts(const ViewInput& in) {
    const std::size_t servers = in.cluster.servers.size(), mostClients = servers == 1 ? 2 : 1;
    return !in.shows(Detail::Zxids) && servers <= 3 && in.cluster.clients.size() <= mostClients &&
           in.options.paths.size() <= 1 && networkSides(in.cluster).size() == 1;
}

const SidePlace& Floor::sideOf(ServerId server) const {
    return *std::ranges::find_if(
        sides, [server](const SidePlace& side) { return std::ranges::count(side.servers, server) > 0; });
}

Floor planFloor(const ViewInput& in, std::vector<ServerIds> sides, const QRectF& area, QSizeF whole) {
    Cards before;
    if (sides.size() > 1) {
        ServerIds all;
        for (const ServerView& server : in.cluster.servers) all.push_back(server.id);
        before = planFloor(in, {all}, area, whole).cards;
        sortLeftToRight(sides, before);
    }
    Floor floor = hasFewParts(in) ? floorOfFewParts(in, sides.front(), area) : largestFloor(in, sides, area, before);
    // Twice, because a server may have been dragged to the place that a later one leaves.
    for (int pass = 0; pass < 2; ++pass)
        for (const auto& [id, share] : in.options.moved)
            if (floor.cards.contains(ServerId{id}))
                moveCard(floor, ServerId{id}, {share.x() * whole.width(), share.y() * whole.height()});
    return floor;
}

void makeRoomForCountdowns(const ViewInput& in, Floor& floor) {
    for (auto& [server, card] : floor.cards) {
        if (card.height() < kFullCardHeight || !shownCountdown(in, server) || hasFewParts(in)) continue;
        const QRectF below = lineOf(card, card.height() + 0.1, kBadgeRoom + 0.4);
        if (std::ranges::none_of(floor.cards, [&below](const auto& other) { return other.second.intersects(below); }))
            card.setHeight(card.height() + kBadgeRoom);
    }
}

}  // namespace zab::overview

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/home/live_picture.h"

#include "ui/drawing/theme/icons.h"
#include "ui/drawing/theme/server_colors.h"
#include "ui/features/plans/side_plan.h"
#include "ui/views/kit/candidates.h"
#include "ui/views/kit/parts.h"
#include "ui/views/kit/ways.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/words/text/stage_words.h"

#include <QPainter>
#include <QToolButton>

#include <algorithm>
#include <numbers>

namespace zab {
namespace {

/// Fewer servers make no ring, and more would overlap on it.
bool formsRing(const ClusterView& view) { return view.servers.size() >= 3 && view.servers.size() <= 6; }

/// No message is in flight, and no server's state will change until somebody clicks.
bool isAtRest(const ClusterView& view) {
    const bool hasQuorum = std::ranges::any_of(view.servers, &ServerView::reachesQuorum);
    return view.packets.empty() && std::ranges::all_of(view.servers, [&](const ServerView& server) {
               if (server.life != ServerLife::Up) return true;
               return hasQuorum ? server.phase == Phase::Broadcast : server.state == ServerState::Looking;
           });
}

}  // namespace

LivePicture::LivePicture(const Appearance& appearance) : m_appearance(appearance) {
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_frame.setInterval(16);
    m_attention.setObjectName("attention");
    m_attention.setParent(this);
    m_attention.setSingleShot(true);
    m_attention.setInterval(std::chrono::seconds(20));
    connect(&m_frame, &QTimer::timeout, this, &LivePicture::advance);
    connect(&appearance, &Appearance::themeChanged, this, &LivePicture::showButtons);
    connect(&appearance, &Appearance::languageChanged, this, &LivePicture::showButtons);
    showButtons();
}

void LivePicture::addButton(ServerId server) {
    QToolButton* button = m_buttons.emplace_back(new QToolButton(this));
    button->setObjectName(QStringLiteral("power%1").arg(server.value));
    button->setCursor(Qt::PointingHandCursor);
    connect(button, &QToolButton::clicked, this, [this, server] {
        if (m_sandbox) return emit powerClicked(server);
        m_ensemble.togglePower(server);
        wake();
        advance();
    });
}

void LivePicture::showSandbox(std::shared_ptr<const ClusterView> sandbox) {
    if (sandbox == m_sandbox) return;
    m_sandbox = std::move(sandbox);
    showButtons();
    if (isVisible()) wake();
}

Script LivePicture::takeEnsemble() {
    Script script = m_ensemble.script();
    m_ensemble.reset();
    showButtons();
    return script;
}

QString LivePicture::status() const {
    if (m_sandbox) return tr("This is the sandbox as you left it.");
    const ClusterView& view = m_ensemble.view();
    const auto running = std::ranges::count(view.servers, ServerLife::Up, &ServerView::life);
    if (std::ranges::none_of(view.servers, &ServerView::reachesQuorum))
        return tr("Servers running: %1 of 5. A quorum needs 3, so turn some back on.").arg(running);
    const auto isElected = [](const ServerView& s) {
        return s.life == ServerLife::Up && s.state == ServerState::Leading;
    };
    if (const auto elected = std::ranges::find_if(view.servers, isElected);
        !view.leader && elected != view.servers.end())
        return tr("%1 has won the election and is synchronizing its followers.")
            .arg(serverWord(elected->id, view.myIds));
    if (!view.leader) return tr("There is no leader, so the servers are electing one.");
    if (running < std::ssize(view.servers))
        return tr("%1 is the leader, and %2 of 5 servers are running. Turn a server back on and watch it rejoin.")
            .arg(serverWord(view.leader, view.myIds))
            .arg(running);
    return tr("Five servers are running, and %1 is the leader. Turn %1 off and watch the others elect a new one.")
        .arg(serverWord(view.leader, view.myIds));
}

void LivePicture::wake() {
    m_attention.start();
    m_sinceFrame.start();
    m_frame.start();
}

void LivePicture::showEvent(QShowEvent*) { wake(); }

void LivePicture::enterEvent(QEnterEvent*) { wake(); }

void LivePicture::hideEvent(QHideEvent*) { m_frame.stop(); }

void LivePicture::resizeEvent(QResizeEvent*) { showButtons(); }

void LivePicture::advance() {
    constexpr qint64 kLongestFrameMs = 100;
    constexpr qint64 kUsPerShownMs = 400;  // This leaves the time to read each state of an election.
    if (m_sandbox) return m_frame.stop();
    const SimTime before = m_ensemble.view().now;
    m_ensemble.advance(std::min(m_sinceFrame.restart(), kLongestFrameMs) * kUsPerShownMs);
    QString states = QString::number(m_ensemble.view().leader.value);
    for (const ServerView& server : m_ensemble.view().servers) states += stateWord(server);
    if (m_ensemble.view().now != before) update();
    if (!m_attention.isActive() && isAtRest(m_ensemble.view())) m_frame.stop();
    if (std::exchange(m_states, states) == states) return;
    showButtons();
    emit changed();
}

// A ring goes clockwise from the top, as in the Overview and the Election view. Other counts fill rows of three.
QRectF LivePicture::cardOf(ServerId server) const {
    const double high = std::min(height() / 5.2, width() / 7.4);
    QRectF card(0, 0, high * 2.45, high);
    const int count = static_cast<int>(view().servers.size()), index = server.value - 1;
    if (!formsRing(view())) {
        const int columns = std::min(count, 3), rows = (count + columns - 1) / columns, row = index / columns;
        const QPointF fromCenter((index % columns - (columns - 1) / 2.0) * card.width(),
                                 (row - (rows - 1) / 2.0) * high);
        card.setSize(card.size() * 0.92);
        card.moveCenter(QRectF(rect()).center() + fromCenter);
        return card;
    }
    const double step = 2 * std::numbers::pi / count, angle = step * index;
    const double lowest = -std::cos(step * std::floor(count / 2.0)), widest = std::sin(step);
    const double across = std::min(width() - card.width() - 4, 2.6 * card.width()) / 2 / widest,
                 down = (height() - high - 4) / (1 + lowest);
    card.moveCenter({width() / 2.0 + across * std::sin(angle), 2 + high / 2 + down * (1 - std::cos(angle))});
    return card;
}

void LivePicture::showButtons() {
    const Theme& theme = m_appearance.theme();
    const std::size_t count = view().servers.size();
    while (m_buttons.size() < count) addButton(view().servers[m_buttons.size()].id);
    for (std::size_t i = 0; i < m_buttons.size(); ++i) m_buttons[i]->setVisible(i < count);
    for (const ServerView& server : view().servers) {
        QToolButton& button = *m_buttons.at(static_cast<std::size_t>(server.id.value - 1));
        const QRectF card = cardOf(server.id);
        const int side = qRound(card.height() * 0.26) * 2;
        const bool isUp = isRunning(server);
        button.setGeometry(qRound(card.right() - side * 1.2), qRound(card.center().y() - side / 2.0), side, side);
        button.setIcon(themedIcon(QStringLiteral("power"), theme, isUp ? Ink::Text : Ink::Surface));
        button.setIconSize(QSize(side, side) * 0.62);
        button.setStyleSheet(
            QStringLiteral(
                "QToolButton { background: %1; border: 1px solid %2; border-radius: %3px; } QToolButton:hover { border: 2px solid %4; }")
                .arg(theme.color(isUp ? Ink::Surface : Ink::Text).name(), theme.color(Ink::LineStrong).name(),
                     QString::number(side / 2), theme.color(Ink::Accent).name()));
        button.setAccessibleName(powerButtonName(serverWord(server.id, view().myIds), isUp));
        button.setAccessibleDescription(stateWord(server));
        button.setToolTip(button.accessibleName());
    }
    update();
}

void LivePicture::paintEvent(QPaintEvent*) {
    const Theme& theme = m_appearance.theme();
    const ClusterView& view = this->view();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(theme.color(Ink::Line), 2));
    for (const LinkView& link : view.links)
        if (formsRing(view) && link.connected && areLinked(view, link.a, link.b))
            painter.drawLine(cardOf(link.a).center(), cardOf(link.b).center());
    for (const PacketView& packet : view.packets)
        if (packet.from.isServer() && packet.to.isServer() && packet.departs <= view.now) paintPacket(painter, packet);
    for (const ServerView& server : view.servers) paintCard(painter, server);
}

// A vote names its candidate. Each direction has its own lane, so that votes which meet stay readable.
void LivePicture::paintPacket(QPainter& painter, const PacketView& packet) const {
    const Theme& theme = m_appearance.theme();
    const QRectF from = cardOf(packet.from.server());
    const bool isVote = packet.type == MessageType::Notification;
    const double radius = from.height() / (isVote ? 4.6 : 7);
    const QPolygonF lane = rightLaneOf({from.center(), cardOf(packet.to.server()).center()}, isVote ? radius : 0);
    const QPointF place = pointAlong(lane, lengthOf(lane) * shareOfWay(packet, view().now));
    const ServerView& sender = *serverIn(view(), packet.from);
    const Tone vote = candidateTone(Canvas(theme, size(), false), packet.voteLeader);
    painter.setPen(Qt::NoPen);
    painter.setBrush(isVote ? vote.fill : theme.server(sender.life, sender.state));
    painter.drawEllipse(place, radius, radius);
    if (!isVote || !packet.voteLeader) return;
    QFont font = theme.font(FontRole::Strong);
    font.setPixelSize(std::max(1, qRound(1.05 * radius)));
    painter.setFont(font);
    painter.setPen(vote.text);
    painter.drawText(QRectF(place - QPointF(radius, radius), QSizeF(2, 2) * radius), Qt::AlignCenter,
                     serverWord(packet.voteLeader, view().myIds));
}

void LivePicture::paintCard(QPainter& painter, const ServerView& server) const {
    const Theme& theme = m_appearance.theme();
    const QRectF card = cardOf(server.id);
    const double unit = card.height() / 10;
    QColor tint = theme.server(server.life, server.state);
    painter.setPen(QPen(tint, unit / 2.2));
    tint.setAlpha(40);
    if (!isRunning(server)) {
        const StoppedColors crashed = crashedColors(theme.isDark());
        painter.setPen(QPen(crashed.edge, unit / 3, Qt::DashLine, Qt::FlatCap));
        tint = crashed.fill;
    }
    for (const QColor& fill : {theme.color(Ink::Surface), tint}) {
        painter.setBrush(fill);
        painter.drawRoundedRect(card, 2 * unit, 2 * unit);
    }
    QFont font = theme.font(FontRole::Title);
    const auto write = [&](const QString& text, double top, double size) {
        font.setPixelSize(std::max(1, qRound(size * unit)));
        painter.setFont(font);
        painter.drawText(QRectF(card.left() + 2 * unit, card.top() + top * unit, card.width(), 1.25 * size * unit),
                         Qt::AlignVCenter, text);
    };
    painter.setPen(theme.color(isRunning(server) ? Ink::Text : Ink::TextSoft));
    write(serverWord(server.id, view().myIds), 0.9, 3.7);
    write(stateWord(server), 5.8, 2.4);
    if (server.life != ServerLife::Up || server.state != ServerState::Leading) return;
    painter.drawPixmap(
        card.topLeft() + QPointF(8, 1.4) * unit,
        iconPixmap(QStringLiteral("crown"), theme.color(Ink::LeadingText), 3.6 * unit, devicePixelRatioF()));
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/sandbox/gateway_panel.h"

#include "ui/bridge/lab_client.h"
#include "ui/bridge/trace_feed.h"
#include "ui/features/phones/local_addresses.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/controls/room_font.h"
#include "ui/widgets/shell/shell.h"
#include "ui/words/text/event_text.h"

#include <QAction>
#include <QCheckBox>
#include <QClipboard>
#include <QEvent>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QTcpServer>

namespace zab {
namespace {

/// Returns `usual` if every server's port from there on is free. Otherwise returns 0, which means any free port.
int firstGatewayPort(int usual, int servers) {
    for (int i = 0; i < servers; ++i)
        if (!QTcpServer().listen(QHostAddress::LocalHost, static_cast<quint16>(usual + i))) return 0;
    return usual;
}

QString addressForOthers() {
    const std::vector<LocalAddress> local = localAddresses();
    return local.empty() ? QStringLiteral("127.0.0.1") : local.front().address.toString();
}

}  // namespace

GatewayPanel::GatewayPanel(Shell& shell)
    : m_shell(shell),
      m_bench(shell.bench),
      m_title(new QLabel),
      m_state(new QLabel),
      m_rewound(new QLabel),
      m_address(new QLineEdit),
      m_copy(new QPushButton),
      m_pings(new QCheckBox),
      m_others(new QCheckBox) {
    setObjectName(QStringLiteral("gateway"));
    const Workbench& bench = shell.bench;
    auto* rows = new QVBoxLayout(this);
    auto *top = new QHBoxLayout, *boxes = new QHBoxLayout;
    rows->setContentsMargins(8, 4, 8, 4);
    rows->setSpacing(8);
    rows->addLayout(top);
    rows->addLayout(m_bottom = new QHBoxLayout);
    rows->addWidget(m_rewound);
    rows->addStretch();
    m_rewound->setWordWrap(true);
    top->addWidget(m_title);
    top->addWidget(m_address, 1);
    top->addWidget(m_copy);
    m_bottom->addWidget(m_state, 1);
    m_bottom->addLayout(boxes);
    boxes->addWidget(m_pings);
    boxes->addWidget(m_others);
    m_title->setBuddy(m_address);
    m_address->setReadOnly(true);
    m_state->setWordWrap(true);
    m_pings->setChecked(true);
    const auto isOpen = [&shell] { return shell.progress().gateway.has_value(); };
    shell.actions.add({.id = "gateway",
                       .label = QT_TRANSLATE_NOOP("Shell", "Let real clients connect"),
                       .tip = QT_TRANSLATE_NOOP(
                           "Shell", "Each server listens on a local port for zkCli, kazoo, Curator, or the C client"),
                       .menu = {"advanced", 1},
                       .isChecked = isOpen},
                      [this, isOpen] {
                          const bool on = !isOpen();
                          m_others->setChecked(false);
                          m_isOpening = on;
                          if (on) open(), m_bench.client.ask(Play{});
                          else m_bench.client.post(SetGateway{});
                      });
    for (QCheckBox* option : {m_pings, m_others}) connect(option, &QCheckBox::clicked, this, &GatewayPanel::open);
    connect(m_copy, &QPushButton::clicked, this, [this] { QGuiApplication::clipboard()->setText(m_address->text()); });
    connect(&bench.feed, &TraceFeed::progressChanged, this, &GatewayPanel::follow);
    connect(&bench.feed, &TraceFeed::runEnded, this,
            [this] { m_isLeaving = m_shell.actions.action("gateway").isChecked(); });
    connect(&bench.appearance, &Appearance::themeChanged, this, &GatewayPanel::follow);
    retranslate();
}

void GatewayPanel::open() {
    const std::optional<GatewayState>& present = m_bench.feed.progress().gateway;
    GatewayOptions options;
    options.firstPort = present ? present->options.firstPort
                                : firstGatewayPort(m_firstPort, m_bench.client.scenario().ensemble.serverCount());
    options.answersPings = m_pings->isChecked();
    if (m_others->isChecked()) options.address = "0.0.0.0";
    m_bench.client.post(SetGateway{options});
}

void GatewayPanel::follow() {
    const Progress& progress = m_bench.feed.progress();
    if (std::exchange(m_isLeaving, false) && !progress.gateway)
        m_shell.messages.complain(
            "gateway",
            tr("Real clients have been disconnected. To allow them again, choose Tools > Let real clients connect."));
    if (!progress.gateway) return;
    if (std::exchange(m_isOpening, false)) {
        m_shell.messages.withdraw("gateway");
        m_shell.show("gateway");
        m_shell.messages.announce(m_title->text() + QLatin1Char(' ') +
                                  QString::fromStdString(progress.gateway->connectString));
    }
    m_firstPort = progress.gateway->options.firstPort;
    setRoomFont(*m_address, m_bench.appearance.theme(), *window());  // The class has to type this address.
    setRoomFont(*m_state, m_bench.appearance.theme(), *window());    // The state says why a terminal waits.
    setRoomFont(*m_rewound, m_bench.appearance.theme(), *window(), QStringLiteral("QLabel { font-weight: 700; }"));
    m_rewound->setVisible(progress.gateway->hasLeftTheirBranch);
    const bool isForOthers = progress.gateway->options.address != GatewayOptions().address;
    QString address = QString::fromStdString(progress.gateway->connectString);
    if (isForOthers) address.replace(QLatin1String("0.0.0.0"), addressForOthers());
    if (address != m_address->text()) m_address->setText(address), m_address->home(false);
    QStringList state{tr("Connections: %1.").arg(progress.gateway->connections)};
    if (progress.gateway->isInPast)
        state += tr("You stepped back, so requests will wait until the run returns to the present.");
    else if (progress.gateway->options.answersPings)
        state += progress.playing ? tr("Client pings are answered no matter how slowly the simulator runs.")
                                  : tr("Paused: requests are on hold, but pings are still answered.");
    else state += tr("Clients disconnect while the run is paused, and their sessions can expire as you step.");
    if (isForOthers) state += tr("Anyone on your network can read and change all znodes.");
    m_state->setText(paragraphText(state));
    // Wide checkboxes go below the text, because beside them it would wrap into a narrow column.
    m_bottom->setDirection(m_pings->sizeHint().width() + m_others->sizeHint().width() > width() / 2
                               ? QBoxLayout::TopToBottom
                               : QBoxLayout::LeftToRight);
}

void GatewayPanel::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    if (isVisible()) follow();
}

void GatewayPanel::changeEvent(QEvent* event) {
    if (event->type() == QEvent::LanguageChange) retranslate();
    QWidget::changeEvent(event);
}

void GatewayPanel::retranslate() {
    m_title->setText(tr("Real clients connect to"));
    m_rewound->setText(tr(
        "You changed the past, so any replies that real clients received after that point were never sent in this branch. Restart any client that the servers now reject."));
    m_copy->setText(tr("Copy"));
    m_pings->setText(tr("Reply to client pings"));
    m_others->setText(tr("Allow other computers"));
    m_others->setToolTip(tr("Anyone on your network can read and change all znodes."));
    follow();
}

}  // namespace zab

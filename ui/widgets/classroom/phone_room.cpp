// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/classroom/phone_room.h"

#include "ui/bridge/trace_feed.h"
#include "ui/features/phones/phone_server.h"
#include "ui/widgets/classroom/phone_cover.h"
#include "ui/widgets/classroom/phone_dialog.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/controls/room_font.h"
#include "ui/widgets/shell/shell.h"
#include "ui/widgets/stage/stage_view.h"
#include "ui/widgets/stage/twin_stages.h"

#include <QAction>
#include <QEvent>

#include <algorithm>
#include <utility>

namespace zab {

PhoneRoom::PhoneRoom(Shell& shell)
    : QObject(&shell),
      m_appearance(shell.bench.appearance),
      m_window(shell.window),
      m_picture(&shell.frame.viewArea()) {
    const Workbench& bench = shell.bench;
    m_switch = shell.actions.add(
        {.id = "phones",
         .label = QT_TRANSLATE_NOOP("Shell", "Let phones join…"),
         .tip = QT_TRANSLATE_NOOP(
             "Shell", "Students can follow along and vote on their phones. First, you choose which network to use."),
         .menu = {"tools", 3},
         .isOnViewMenu = true},
        {});
    m_switch->setCheckable(true);
    connect(m_switch, &QAction::toggled, this, [this](bool on) { on ? askForAddress() : stop(); });
    m_showCode = shell.actions.add({.id = "phones.code",
                                    .label = QT_TRANSLATE_NOOP("Shell", "Show QR code"),
                                    .keys = "Q",
                                    .menu = unlisted("tools", 4)},
                                   [this] {
                                       if (m_cover) m_cover->setCovering(m_cover->isHidden());
                                   });
    m_showCode->setEnabled(false);
    m_grabTimer.setSingleShot(true);
    connect(&m_grabTimer, &QTimer::timeout, this, &PhoneRoom::grab);
    connect(&bench.feed, &TraceFeed::batchArrived, this, &PhoneRoom::pictureChanged);
    connect(&bench.appearance, &Appearance::themeChanged, this, &PhoneRoom::pictureChanged);
    connect(&bench.appearance, &Appearance::languageChanged, this, &PhoneRoom::retranslate);
    connect(&shell.mode, &WindowMode::changed, this, &PhoneRoom::pictureChanged);
    shell.part<TwinStages>().stage().installEventFilter(this);
    retranslate();
}

PhoneRoom::~PhoneRoom() {
    delete m_dialog;
    if (m_cover) m_cover->setCovering(false);
    delete m_cover;
}

void PhoneRoom::retranslate() {
    m_content.language = m_appearance.language();
    publish();
    pictureChanged();
}

void PhoneRoom::askForAddress() {
    m_dialog = new PhoneDialog(&m_window);
    m_dialog->setAttribute(Qt::WA_DeleteOnClose);
    setRoomFont(*m_dialog, m_appearance.theme(), m_window);
    connect(m_dialog, &PhoneDialog::chosen, this, &PhoneRoom::start);
    connect(m_dialog, &QDialog::rejected, this, [this] { m_switch->setChecked(false); });
    m_dialog->open();
}

void PhoneRoom::start(const QHostAddress& address) {
    m_server = PhoneServer::listen(address);
    if (!m_server) return m_dialog->sayFailed();
    std::exchange(m_dialog, nullptr)->accept();
    connect(m_server.get(), &PhoneServer::tallyChanged, this, &PhoneRoom::tellTally, Qt::QueuedConnection);
    publish();
    m_stale = true;
    m_cover = new PhoneCover(m_window, m_server->url(), address.isLoopback());
    connect(m_cover, &PhoneCover::changed, this, &PhoneRoom::coverChanged);
    m_cover->setCovering(true);
    m_showCode->setEnabled(true);
    emit listeningChanged(true);
}

void PhoneRoom::stop() {
    if (m_dialog) std::exchange(m_dialog, nullptr)->reject();
    if (m_cover) m_cover->setCovering(false);
    delete m_cover;
    m_server.reset();
    m_showCode->setEnabled(false);
    emit listeningChanged(false);
    if (std::exchange(m_told, {}).phones > 0) emit phonesChanged();
}

QString PhoneRoom::url() const { return m_server ? m_server->url() : QString(); }

const PhoneCover* PhoneRoom::shownCover() const { return m_cover && !m_cover->isHidden() ? m_cover.data() : nullptr; }

void PhoneRoom::setQuestion(const PhoneQuestion& question) {
    if (question == m_content.question) return;
    if (question.id != m_content.question.id) m_told.counts.clear();
    m_content.question = question;
    publish();
}

void PhoneRoom::setSentence(const QString& sentence) {
    if (std::exchange(m_content.sentence, sentence) != sentence) publish();
}

void PhoneRoom::setBlank(bool blank) {
    if (std::exchange(m_content.blank, blank) == blank) return;
    publish();
    grabSoon();
}

void PhoneRoom::publish() {
    if (m_server) m_server->show(m_content);
}

void PhoneRoom::tellTally() {
    if (!m_server) return;
    const PhoneTally now = m_server->tally();  // asked for here, so that it is never that of an earlier question
    PhoneTally before = std::exchange(m_told, now);
    before.counts.resize(now.counts.size());
    if (now.phones != before.phones) {
        m_cover->setPhones(now.phones);
        grabSoon();
        emit phonesChanged();
    }
    if (now.counts != before.counts) emit voted(now.question, now.counts);
}

bool PhoneRoom::eventFilter(QObject* watched, QEvent* event) {
    // Paint events reveal changes that no batch reports: a selection, a dragged card or the end of an animation.
    if (event->type() == QEvent::Resize || event->type() == QEvent::Paint) pictureChanged();
    return QObject::eventFilter(watched, event);
}

void PhoneRoom::pictureChanged() {
    if (!std::exchange(m_stale, true)) grabSoon();
}

bool PhoneRoom::wantsPicture() const { return m_stale && m_server && m_picture && phones() > 0 && !m_content.blank; }

void PhoneRoom::grabSoon() {
    if (!wantsPicture() || m_grabTimer.isActive()) return;
    m_grabTimer.start(
        m_sinceGrab.isValid() ? int(std::max<qint64>(0, m_server->picturePause().count() - m_sinceGrab.elapsed())) : 0);
}

void PhoneRoom::grab() {
    if (!wantsPicture()) return;
    m_server->showPicture(m_picture->grab().toImage());
    m_stale = false;  // The flag is cleared last, because grab() also causes a paint event.
    m_sinceGrab.start();
}

}  // namespace zab

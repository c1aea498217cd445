// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/classroom/phone_dialog.h"

#include "ui/features/phones/local_addresses.h"

#include <QDialogButtonBox>
#include <QEvent>
#include <QLabel>
#include <QListWidget>
#include <QPushButton>
#include <QVBoxLayout>

namespace zab {
namespace {

constexpr int kPhoneAddressRole = Qt::UserRole, kPhoneInterfaceRole = Qt::UserRole + 1;

}  // namespace

PhoneDialog::PhoneDialog(QWidget* parent)
    : QDialog(parent),
      m_heading(new QLabel),
      m_list(new QListWidget),
      m_sentence(new QLabel),
      m_buttons(new QDialogButtonBox(QDialogButtonBox::Cancel)),
      m_start(m_buttons->addButton(QString(), QDialogButtonBox::AcceptRole)) {
    m_start->setObjectName(QStringLiteral("phoneStart"));
    m_start->setDefault(true);
    const auto add = [this](const QHostAddress& address, const QString& name) {
        auto* item = new QListWidgetItem(m_list);
        item->setData(kPhoneAddressRole, address.toString());
        item->setData(kPhoneInterfaceRole, name);
    };
    add(QHostAddress::LocalHost, {});
    for (const LocalAddress& local : localAddresses()) add(local.address, local.adapter);
    m_list->setCurrentRow(0);
    m_list->setSizeAdjustPolicy(QAbstractScrollArea::AdjustToContents);
    m_heading->setBuddy(m_list);
    m_sentence->setObjectName(QStringLiteral("phoneSentence"));
    m_sentence->setTextFormat(Qt::PlainText);
    m_sentence->setWordWrap(true);
    m_sentence->setAlignment(Qt::AlignTop);
    auto* column = new QVBoxLayout(this);
    column->addWidget(m_heading);
    column->addWidget(m_list, 1);
    column->addWidget(m_sentence);
    column->addWidget(m_buttons);
    connect(m_list, &QListWidget::currentRowChanged, this, [this] {
        m_failed = false;
        retranslate();
    });
    connect(m_buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(m_buttons, &QDialogButtonBox::accepted, this, [this] { emit chosen(address()); });
    retranslate();
}

QHostAddress PhoneDialog::address() const {
    return QHostAddress(m_list->currentIndex().data(kPhoneAddressRole).toString());
}

void PhoneDialog::sayFailed() {
    m_failed = true;
    retranslate();
}

void PhoneDialog::changeEvent(QEvent* event) {
    QDialog::changeEvent(event);
    if (event->type() == QEvent::LanguageChange) retranslate();
}

void PhoneDialog::showEvent(QShowEvent* event) {
    // Reserve room for the longest sentence in the projector font, so that the buttons do not move.
    const int line = m_sentence->fontMetrics().lineSpacing();
    m_sentence->setMinimumSize(22 * line, 4 * line);
    adjustSize();
    QDialog::showEvent(event);
}

void PhoneDialog::retranslate() {
    setWindowTitle(tr("Phones"));
    m_heading->setText(tr("Which network are the phones on?"));
    m_list->setAccessibleName(m_heading->text());
    m_start->setText(tr("Turn on"));
    for (int row = 0; row < m_list->count(); ++row) {
        QListWidgetItem& item = *m_list->item(row);
        const QString name = row == 0 ? tr("This computer only") : item.data(kPhoneInterfaceRole).toString();
        item.setText(tr("%1: %2").arg(name, item.data(kPhoneAddressRole).toString()));
    }
    const QString where = address().toString();
    if (m_failed) m_sentence->setText(tr("Cannot open a port on %1. Choose another address.").arg(where));
    else if (address().isLoopback())
        m_sentence->setText(tr("Phones cannot connect. Only a browser on this computer can follow along and vote."));
    else
        m_sentence->setText(
            tr("Anyone who can reach %1 and has the QR code can vote and can see the view, the caption, and the question. The connection is not encrypted.")
                .arg(where));
    m_list->setAccessibleDescription(m_sentence->text());
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
// Asks on which of this machine's addresses phones may connect, and says who can then see what.
#pragma once

#include <QDialog>
#include <QHostAddress>

class QDialogButtonBox;
class QLabel;
class QListWidget;
class QPushButton;

namespace zab {

class PhoneDialog : public QDialog {
    Q_OBJECT

public:
    /// Lists the IPv4 addresses of the interfaces that are up. It begins at "this computer only": Enter alone opens
    /// nothing to a network.
    explicit PhoneDialog(QWidget* parent);

    /// Reports that listening on the chosen address failed. The dialog stays open so the user can pick another.
    void sayFailed();

signals:
    /// The receiver calls accept() or sayFailed().
    void chosen(const QHostAddress& address);

protected:
    void changeEvent(QEvent* event) override;
    void showEvent(QShowEvent* event) override;

private:
    QHostAddress address() const;
    void retranslate();

    QLabel* m_heading;
    QListWidget* m_list;
    QLabel* m_sentence;
    QDialogButtonBox* m_buttons;
    QPushButton* m_start;
    bool m_failed = false;
};

}  // namespace zab

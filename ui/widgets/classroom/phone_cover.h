// SPDX-License-Identifier: GPL-3.0-or-later
// A white sheet over the window with the QR code, its address in letters and the number of phones. Black on white in
// every theme: cameras want it so.
#pragma once

#include <QImage>
#include <QPointer>
#include <QWidget>

namespace zab {

class PhoneCover : public QWidget {
    Q_OBJECT

public:
    /// `loopback`: the sheet says that no phone can open `url`.
    PhoneCover(QWidget& window, QString url, bool loopback);

    /// While the cover is shown, a click or any key without Ctrl, Alt or Meta only dismisses it, so that a clicker
    /// cannot step the hidden run.
    void setCovering(bool on);
    void setPhones(int phones);
    /// Paints the sheet without its tip for the lecturer, at any size.
    void paintCode(QPainter& painter, QSize size) const;

signals:
    /// The cover has appeared, disappeared or changed its text.
    void changed();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void changeEvent(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;

private:
    QString heading() const;
    QString count() const;
    void retranslate();

    QString m_url;
    QImage m_code;
    bool m_loopback;
    int m_phones = 0;
    QPointer<QWidget> m_focusBefore;
};

}  // namespace zab

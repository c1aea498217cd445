// SPDX-License-Identifier: GPL-3.0-or-later
// This preview shows a scaled screenshot of the window that the class sees.
#pragma once

#include <QPixmap>
#include <QTimer>
#include <QWidget>

namespace zab {

class ClassCopy : public QWidget {
    Q_OBJECT

public:
    explicit ClassCopy(QWidget& original);

    void setBlank(bool blank);
    const QPixmap& picture() const { return m_picture; }

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent*) override { takeSoon(); }
    void showEvent(QShowEvent*) override { takeSoon(); }

private:
    void takeSoon();
    void take();

    QWidget& m_original;
    QPixmap m_picture;
    QTimer m_soon;
    bool m_blank = false;
};

}  // namespace zab

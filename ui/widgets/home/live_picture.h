// SPDX-License-Identifier: GPL-3.0-or-later
// The running ensemble on Home, with a power button on each server.
#pragma once

#include "engine/runtime/host/animation_timer.h"
#include "ui/bridge/live_ensemble.h"

#include <QTimer>
#include <QWidget>

class QToolButton;

namespace zab {

class Appearance;

/// Runs only while it is visible. Left alone, it comes to rest, so that an idle window draws nothing.
class LivePicture : public QWidget {
    Q_OBJECT
public:
    explicit LivePicture(const Appearance& appearance);

    const LiveEnsemble& ensemble() const { return m_ensemble; }
    /// The script that leads to the ensemble's state. The picture goes on with five running servers.
    Script takeEnsemble();
    /// One or two sentences about its state, and what to try.
    QString status() const;
    bool isMoving() const { return m_frame.isActive(); }
    QSize sizeHint() const override { return {400, 280}; }

signals:
    /// A server's state or the leader has changed.
    void changed();
    void powerClicked();

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void enterEvent(QEnterEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    QRectF cardOf(ServerId server) const;
    void wake();
    void advance();
    void showButtons();
    void paintCard(QPainter& painter, const ServerView& server) const;

    const Appearance& m_appearance;
    LiveEnsemble m_ensemble;
    std::vector<QToolButton*> m_buttons;
    QTimer m_frame, m_attention;
    AnimationTimer m_sinceFrame;
    QString m_states;
};

}  // namespace zab

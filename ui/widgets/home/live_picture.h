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

    /// What it shows: its own ensemble, or else the sandbox.
    const ClusterView& view() const { return m_sandbox ? *m_sandbox : m_ensemble.view(); }
    /// Shows this moment of the sandbox instead of its own ensemble. nullptr ends that.
    void showSandbox(std::shared_ptr<const ClusterView> sandbox);
    /// The script that leads to the ensemble's state. The picture goes on with five running servers.
    Script takeEnsemble();
    /// One or two sentences about its state, and what to try.
    QString status() const;
    /// Stops the animation for good, so that a screenshot does not depend on when it is taken.
    void holdStill() { m_frame.disconnect(this); }
    bool isMoving() const { return m_frame.isActive(); }
    QSize sizeHint() const override { return {400, 280}; }

signals:
    /// A server's state or the leader has changed.
    void changed();
    /// Is emitted only while the picture shows the sandbox, which the picture cannot change itself.
    void powerClicked(zab::ServerId server);

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void enterEvent(QEnterEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    void addButton(ServerId server);
    QRectF cardOf(ServerId server) const;
    void wake();
    void advance();
    void showButtons();
    void paintPacket(QPainter& painter, const PacketView& packet) const;
    void paintCard(QPainter& painter, const ServerView& server) const;

    const Appearance& m_appearance;
    LiveEnsemble m_ensemble;
    std::shared_ptr<const ClusterView> m_sandbox;
    std::vector<QToolButton*> m_buttons;
    QTimer m_frame, m_attention;
    AnimationTimer m_sinceFrame;
    QString m_states;
};

}  // namespace zab

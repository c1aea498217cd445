// SPDX-License-Identifier: GPL-3.0-or-later
// Colours, fonts and sizes by meaning. No view names a colour: it asks the theme what LOOKING or a COMMIT looks like.
#pragma once

#include "engine/core/base/event.h"
#include "engine/simulator/lab/cluster_view.h"

#include <QColor>
#include <QFont>
#include <QPalette>

#include <array>

namespace zab {

/// What a colour stands for. A pair Xxx / OnXxx is a filled surface and the text on it.
enum class Ink {
    Window,        ///< behind everything
    Surface,       ///< the stage, a panel, a card's body
    Raised,        ///< a panel that lies on the stage, an empty cell
    Border,        ///< edges of panels
    Line,          ///< an idle link
    LineStrong,    ///< a link that carries a connection
    Text,          ///< main text on Window, Surface and Raised
    TextSoft,      ///< second text on the same
    Accent,        ///< selection, keyboard focus, links
    OnAccent,
    Looking, OnLooking, LookingText,        ///< XxxText: that meaning written on Surface
    Following, OnFollowing, FollowingText,
    Leading, OnLeading, LeadingText,
    Observing, OnObserving, ObservingText,
    Down, OnDown, DownText,
    DownSurface,   ///< body of a card that is down, below the hatch
    Vote, OnVote,                           ///< packets
    Sync, OnSync, SyncText,                 ///< discovery and synchronization
    Proposal, OnProposal,
    Ack, OnAck,
    Commit, OnCommit,
    Ping, OnPing,
    Client, OnClient,                       ///< requests and replies of clients
    Stale, OnStale,                         ///< a vote of an older round: outlined
    LogCell, OnLogCell,                     ///< the log strip
    Track,         ///< the empty part of a bar
    Bubble, OnBubble,                       ///< a decision beside a server
    Highlight,     ///< the row or line that is being spoken about
    Count_
};

/// Which kind of text. The size in pixels is the theme's, times the scale of the thing it stands in.
enum class FontRole { Title, Id, State, Body, Strong, Mono, MonoStrong, Small, SmallStrong, Count_ };

class Theme {
public:
    /// Follows nothing: the caller decides (shell: by the system's palette).
    static Theme light(bool projector = false);
    static Theme dark(bool projector = false);

    /// The same with letters `scale` times as high, in font() and on the stage.
    Theme withTextScale(double scale) const;
    /// The same for a screen of so many lines, by which a projector's letters are measured.
    Theme onScreen(int height) const;
    double textScale() const { return m_textScale; }
    /// No letter of a picture is smaller, and what does not fit so is left out: on a projector 1/40 of the screen. 0 = letters may shrink.
    int leastPixels() const { return m_leastPixels; }

    bool isDark() const { return m_dark; }
    /// Larger texts and thicker lines, for the back row.
    bool projector() const { return m_projector; }

    const QColor& color(Ink ink) const { return m_colors[static_cast<std::size_t>(ink)]; }
    /// Surface colour of a server in that life and state.
    const QColor& server(ServerLife life, ServerState state) const { return color(serverInk(life, state)); }
    const QColor& packet(MessageType type) const { return color(packetInk(type)); }

    static Ink serverInk(ServerLife life, ServerState state);
    static Ink packetInk(MessageType type);
    static Ink textInkOn(Ink surface);

    /// Height of the text in pixels at scale 1, before textScale().
    double fontPixels(FontRole role) const;
    /// A font of that role, `scale` times its size; at least 1 px.
    QFont font(FontRole role, double scale = 1.0) const;
    /// For QApplication::setPalette.
    QPalette palette() const;

private:
    Theme(bool dark, bool projector);
    void set(Ink ink, const char* color);

    std::array<QColor, static_cast<std::size_t>(Ink::Count_)> m_colors;
    bool m_dark, m_projector;
    double m_textScale = 1;
    int m_leastPixels = 0;
};

struct InkPair {
    Ink text, background;
};

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
// What several views draw, so that a server, a client or a log entry looks and acts the same in all of them.
#pragma once

#include "ui/drawing/scene/keys.h"
#include "ui/views/kit/canvas.h"
#include "ui/views/kit/view_input.h"

#include <QCoreApplication>

namespace zab {

/// The translation context of all views. It is named after the class, because lupdate uses the class name wherever it
/// misses the macro.
struct ViewText {
    Q_DECLARE_TR_FUNCTIONS(ViewText)
};

inline constexpr double kHeadingHeight = 2.2, kButtonRadius = 0.85;

/// The line of `area` that starts `top` em below its top, less a margin on both sides.
QRectF lineOf(const QRectF& area, double top, double height, double margin = 0);
Type softType(const Canvas& canvas, TextSize size = TextSize::Small, Qt::Alignment align = Qt::AlignLeft);

Tone toneOf(const Canvas& canvas, const ServerView& server);
Tone toneOf(const Canvas& canvas, const ClientView& client);
Tone toneOf(const Canvas& canvas, MessageType type);
/// A PROPOSAL has the color of the log entry that it becomes, and so has every message of the followed write.
Tone toneOf(const Canvas& canvas, const ViewInput& in, const PacketView& packet);
/// For tooltips and screen readers.
QString serverSentence(const ViewInput& in, const ServerView& server);
/// "create /a", "new session".
QString writeWord(const LogCell& entry);

/// A bold title and, if there is room, a remark after it. `term` is the title's id in the glossary. Returns
/// whether the remark was written.
bool drawHeading(Canvas& canvas, const QRectF& line, const QString& title, const QString& remark = {},
                 const char* term = nullptr);

/// The button of `target`, with the command that the caller adds.
void drawPowerButton(Canvas& canvas, const HitTarget& target, QPointF center, double radius, bool isOn,
                     const QString& name);
/// Returns the command of a running server's power button. Whatever the server still has in its queues is lost.
Command powerOffOf(const ServerView& server);

/// Draws the frame of a server with its id, state and power button, and returns the room below them. A card under 11 em
/// wide puts the state on a second line, if it is at least 3.4 em high. `drawContent` adds to the same thing.
/// `headHeight` overrides the height of the first line, for cards on which the usual height leaves too little room.
using CardContent = std::function<void(const QRectF& room)>;
void drawServerCard(Canvas& canvas, const ViewInput& in, const ServerView& server, const QRectF& card,
                    const CardContent& drawContent = {}, double headHeight = 0);
/// The same for a client: id, `state` after it, and a power button if the card is at least 6 em wide.
void drawClientCard(Canvas& canvas, const ViewInput& in, const ClientView& client, const QRectF& card,
                    const QString& state, const CardContent& drawContent = {});
void drawClientPower(Canvas& canvas, const ClientView& client, QPointF center, double radius = kButtonRadius);
/// A button that carries out a command. Pictures for files have no buttons, and one that is too narrow is left out.
void drawButton(Canvas& canvas, const ViewInput& in, const QRectF& rect, const QString& key, const QString& label,
                Command command, bool isMain = false);
/// At the right end of `line`, a button that opens the menu `name`. Returns its width.
double drawMenuButton(Canvas& canvas, const ViewInput& in, const QRectF& line, const char* name, const QString& label);

/// Starts the thing for a link, which is clicked near `path`.
void beginLink(Canvas& canvas, const LinkView& link, const QPolygonF& path, const MyIds& ids);
/// Draws scissors that cut the link, which appear while the pointer is on it. A cut link always shows a mark instead,
/// and a click on the mark heals it.
void drawScissors(Canvas& canvas, const ViewInput& in, const LinkView& link, QPointF center);
/// nullptr if there is none.
const LinkView* linkBetween(const ClusterView& cluster, ServerId a, ServerId b);

/// How far a message has come, from 0 to 1.
double shareOfWay(const PacketView& packet, SimTime now);
/// Returns where a still picture has the message: well on its way at first, and at the share `last` of its lane when it
/// is about to arrive. Every view places its messages by this, so they advance from each picture to the next.
double shareOfLane(const PacketView& packet, SimTime now, double last = 0.85);
/// Starts the thing for a message, with its menu and its accessible name.
void beginMessage(Canvas& canvas, const ViewInput& in, const PacketView& packet, const QRectF& bounds);
bool isPing(const PacketView& packet);

/// In every view, an entry is solid once its server knows of the commit, pale while it is only on disk, and empty
/// before that.
/// The Logs view also has settled entries, which are committed on every server.
enum class EntryState : std::uint8_t { Committed, NotCommitted, Unsure, NotOnDisk, Doomed, Settled, OnDisk };
EntryState entryStateOf(const LogCell& entry, const ServerView& server, const ClusterView& cluster);
QString entryStateWord(EntryState state);
/// Of earlier epochs, a snapshot has only what was committed.
bool isLeftOutOfSnapshot(const ClusterView& cluster, Zxid snapshot, Zxid zxid);
Ink epochInk(Epoch epoch);
/// Returns the color of the entry's epoch, or one color for all while a lesson leaves epochs out.
Ink entryInk(const ViewInput& in, Zxid zxid);
/// A refused write stays red, like its PROPOSAL.
Ink entryInk(const ViewInput& in, const LogCell& entry);
Tone toneOf(const Canvas& canvas, EntryState state, Ink ink = Ink::LogCell);
/// Gives the entry that is being drawn its tooltip, which has both forms of the zxid if zxids are shown.
void describeLogEntry(Canvas& canvas, const ViewInput& in, ServerId server, Zxid zxid, QStringList lines);
void drawLogEntry(Canvas& canvas, const ViewInput& in, ServerId server, const LogCell& entry, const QRectF& cell);
/// Draws the legend at the right end of `line`, and returns its width. If room is short, the states that no drawn entry
/// has go first. It has the color of the newest entry that has been drawn.
double drawLogLegend(Canvas& canvas, const ViewInput& in, const QRectF& line,
                     std::vector<EntryState> states = {EntryState::Committed, EntryState::OnDisk,
                                                       EntryState::NotOnDisk});

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/tree/client_threads.h"

#include "engine/simulator/lab/client_handle.h"
#include "engine/simulator/trace/event_fields.h"
#include "engine/zookeeper/wire/codes.h"
#include "ui/views/kit/plain_words.h"
#include "ui/views/tree/tree_facts.h"
#include "ui/views/tree/watches.h"
#include "ui/words/text/stage_words.h"

namespace zab {
namespace {

bool firesOnlyOnce(WatchRegistration::Kind kind) {
    using Kind = WatchRegistration::Kind;
    return kind == Kind::Data || kind == Kind::Exist || kind == Kind::Child;
}

constexpr double kThreadHeight = 3.7, kMainThreadHeight = 1.9, kThreadGap = 0.35, kWatchRowHeight = 1.65;
constexpr double kWatcherHeight = 4.6;
constexpr std::size_t kMostWatchRows = 3;

/// A call or an event in the queue of a thread.
struct ThreadCell {
    QString key;
    HitTarget target;
    QString what;  ///< It replaces `text` in a short queue, unless it is empty.
    QString text, state;
    Tone tone;
    Edge edge = Edge::Thin;
};

/// Returns "NodeDataChanged /a", or "/a changed" in everyday words.
QString notificationWords(const ViewInput& in, std::string_view type, const std::string& path) {
    const QString event = shownEventWord(in, type), name = shortPathWord(path);
    return (in.shows(Detail::Calls) ? event + u' ' + name : name + u' ' + event).trimmed();
}

const ClientStory* storyOfClient(const ViewInput& in, ClientId client) {
    const auto found = in.options.stories.find(client.value);
    return found == in.options.stories.end() ? nullptr : &found->second;
}

/// A callback about the connection's state counts only where sessions are shown.
EventId lastCallbackOf(const ViewInput& in, ClientId client) {
    const ClientStory* story = storyOfClient(in, client);
    const Event* call =
        story && in.trace.has(story->callback)
            ? &in.trace.at(story->callback)
            : in.trace.newest({{EventKind::CallbackStarted}, client, in.trace.size(), in.oldestEvent()});
    if (!call) return kNoEvent;
    return fields::Watch{*call}.type() != WatchEventType::None || in.shows(Detail::Sessions) ? call->id : kNoEvent;
}

/// The text of a CallbackStarted event: the path or the state, and the watcher's name in quotes unless it is the
/// default watcher.
std::pair<std::string, std::string> subjectAndWatcherOf(const std::string& text) {
    const std::size_t end = text.find(" \"");
    return {text.substr(0, end), end == std::string::npos ? "" : text.substr(end + 2, text.size() - end - 3)};
}

/// The running callback, or else the last one, and then those that wait.
std::vector<ClientEventView> eventsOfThread(const ViewInput& in, const ClientView& client) {
    std::vector<ClientEventView> events;
    if (client.calling) {
        events.push_back(client.callback);
    } else if (const EventId last = client.waiting.empty() ? lastCallbackOf(in, client.id) : kNoEvent;
               last != kNoEvent) {
        const Event& e = in.trace.at(last);
        events.push_back({std::string(watchEventName(fields::Watch{e}.type())),
                          subjectAndWatcherOf(std::string(in.trace.text(e.text))).first});
    }
    events.insert(events.end(), client.waiting.begin(), client.waiting.end());
    return events;
}

/// Equal events are told apart by how many of them are ahead.
QString keyOfEvent(ClientId client, const ClientEventView& event, std::span<const ClientEventView> ahead) {
    const auto equal = std::ranges::count_if(
        ahead, [&event](const ClientEventView& e) { return e.type == event.type && e.subject == event.subject; });
    return keyOf("event", client.value, equal) + QString::fromStdString(event.type + event.subject);
}

/// Draws the frame and the first line, and returns the room of the queue.
QRectF drawThreadFrame(Canvas& canvas, const HitTarget& target, const QRectF& box, const QString& name,
                       const QString& state, const QString& shortState) {
    canvas.begin(keyOf("thread", target.client.value, static_cast<std::int64_t>(target.sequence)), target, box);
    canvas.describe(ViewText::tr("%2's %1").arg(name, clientWord(target.client)), state);
    canvas.box(box, {canvas.color(Ink::Surface), canvas.color(Ink::Line), canvas.color(Ink::Text)}, Edge::Thin, 0.4);
    const QRectF line = lineOf(box, 0.2, 1.35, 0.6);
    const double used = canvas.text(line, {name}, {TextSize::Body, FontRole::Strong});
    canvas.text(line.adjusted(used + 0.6, 0.1, 0, 0), {state, shortState, {}}, softType(canvas));
    return {line.left(), line.bottom() + 0.1, line.width(), box.bottom() - line.bottom() - 0.45};
}

/// The oldest on the left. `count` includes those that are not in `cells`.
void drawThreadQueue(Canvas& canvas, const QRectF& queue, const std::vector<ThreadCell>& cells, std::int64_t count) {
    constexpr double kRestWidth = 4.6, kGap = 0.3;
    const Type type{TextSize::Small, FontRole::Strong, Qt::AlignHCenter};
    QRectF room = queue;
    for (const ThreadCell& cell : cells) {
        const QString& text = cell.text;
        const double most = room.width() - (count > 1 ? kRestWidth : 0), wanted = canvas.widthOf(text, type) + 1.2;
        if (wanted > most && room != queue) break;
        const QRectF pill(room.topLeft(), QSizeF(std::min(wanted, most), room.height()));
        canvas.begin(cell.key, cell.target, pill);
        canvas.describe(text, cell.state);
        canvas.box(pill, cell.tone, cell.edge, pill.height() / 2);
        canvas.userText(pill.adjusted(0.4, 0, -0.4, 0), wanted <= most || cell.what.isEmpty() ? text : cell.what, type);
        room.setLeft(pill.right() + kGap);
        --count;
    }
    canvas.begin({});
    if (count > 0) {
        canvas.text(room, {ViewText::tr("%1 more").arg(count), QStringLiteral("+%1").arg(count)}, softType(canvas));
        return;
    }
    const double slot = (queue.width() + kGap) / std::floor(queue.width() / 5);
    const auto leftOf = [&](int place) { return queue.right() + kGap - place * slot; };
    for (int place = 1; leftOf(place) > room.left() - 0.01; ++place)
        canvas.box({leftOf(place), queue.top(), slot - kGap, queue.height()}, {canvas.color(Ink::Raised), {}, {}},
                   Edge::Thin, queue.height() / 2);
}

void drawMainThread(Canvas& canvas, const ViewInput& in, const ClientView& client, const QRectF& box) {
    const auto [call, result] = lastReplyWords(in, client);
    const QString reply = call.isEmpty() ? ViewText::tr("no reply yet") : call + QStringLiteral(" → ") + result;
    canvas.begin(keyOf("answer", client.id.value), {.kind = HitKind::Answer, .client = client.id}, box);
    canvas.describe(ViewText::tr("Last reply to %1").arg(clientWord(client.id)), reply);
    canvas.box(box, {canvas.color(Ink::Surface), canvas.color(Ink::Line), canvas.color(Ink::Text)}, Edge::Thin, 0.4);
    QRectF line = box.adjusted(0.6, 0, -0.6, 0);
    const Type strong{TextSize::Body, FontRole::Strong};
    if (box.width() >= 26 || in.isPlain())
        line.setLeft(line.left() + 0.6 + canvas.text(line, {ViewText::tr("Main thread")}, strong));
    if (!call.isEmpty() && !in.isPlain())
        line.setLeft(line.left() + 0.4 +
                     canvas.text(line.adjusted(0, 0.1, -canvas.widthOf(reply) - 0.4, 0),
                                 {ViewText::tr("last reply:"), {}}, softType(canvas)));
    canvas.userText(line, call.isEmpty() || canvas.widthOf(reply) <= line.width() ? reply : result,
                    call.isEmpty() ? softType(canvas) : Type());
}

QString sendThreadState(const ClientView& client, const MyIds& ids) {
    if (client.frozen) return ViewText::tr("frozen; packets in its socket: %1").arg(client.socketSize);
    if (!isHandleAlive(client)) return ViewText::tr("has exited");
    if (client.nextServer) return ViewText::tr("sleeping; will try %1").arg(serverWord(client.nextServer, ids));
    if (!client.connected && isRealClient(client.id)) return ViewText::tr("disconnected");  // its next try is unknown
    if (!client.connected) return ViewText::tr("connecting to %1").arg(serverWord(client.server, ids));
    return ViewText::tr("talking to %1: calls, replies, pings").arg(serverWord(client.server, ids));
}

/// A packet passes SendThread in no time, so an idle thread shows the last reply or notification that came in.
std::optional<ThreadCell> lastReceivedBy(const Canvas& canvas, const ViewInput& in, const ClientView& client) {
    const Event* e = in.trace.newest(
        {{EventKind::ClientReply, EventKind::ClientWatchEvent}, client.id, in.trace.size(), in.oldestEvent()});
    if (!e || !client.connected || client.frozen || e->peer == ActorId()) return std::nullopt;
    const bool isReply = e->kind == EventKind::ClientReply;
    if (isReply && !in.shows(Detail::Calls)) return std::nullopt;
    const std::string_view name = isReply ? opName(fields::Call{*e}.op()) : watchEventName(fields::Watch{{*e}}.type());
    const QString what = isReply ? ViewText::tr("reply to %1").arg(QString::fromUtf8(name)) : shownEventWord(in, name);
    return ThreadCell{keys::received(client.id),
                      {.kind = HitKind::ClientThread, .sequence = 1, .client = client.id},
                      what,
                      isReply ? what : notificationWords(in, name, std::string(in.trace.text(e->text))),
                      ViewText::tr("the last packet that SendThread received"),
                      canvas.plain()};
}

void drawSendThread(Canvas& canvas, const ViewInput& in, const ClientView& client, const QRectF& box) {
    const MyIds& ids = in.cluster.myIds;
    const HitTarget thread{.kind = HitKind::ClientThread, .sequence = 1, .client = client.id};
    const QString brief = client.connected && !client.frozen
                              ? ViewText::tr("talking to %1").arg(serverWord(client.server, ids))
                              : QString();
    const bool isIdle = client.pendingSize + client.outgoingSize == 0;
    const std::optional<ThreadCell> last = isIdle ? lastReceivedBy(canvas, in, client) : std::nullopt;
    QString state = last ? ViewText::tr("talking to %1; last received:").arg(serverWord(client.server, ids))
                         : sendThreadState(client, ids);
    if (in.isPlain() && !brief.isEmpty()) state = last ? ViewText::tr("last received:") : brief;
    const QRectF queue = drawThreadFrame(canvas, thread, box, QStringLiteral("SendThread"), state, brief);
    if (last) return drawThreadQueue(canvas, queue, {*last}, 1);
    std::vector<ThreadCell> cells;
    for (const bool isSent : {true, false})
        for (const ClientCallView& call : isSent ? client.pending : client.outgoing)
            cells.push_back(
                {keyOf("call", client.id.value, call.xid > 0 ? call.xid : -std::ssize(cells)),
                 {.kind = HitKind::ClientCall, .sequence = static_cast<std::uint32_t>(call.xid), .client = client.id},
                 QString::fromStdString(call.op),
                 shownCallWords(in, call.op, call.path) + (call.watch ? QStringLiteral(" watch=true") : QString()),
                 isSent ? ViewText::tr("sent, waiting for a reply") : ViewText::tr("not sent yet"),
                 toneOf(canvas, MessageType::ClientRequest),
                 isSent ? Edge::Thin : Edge::Dashed});
    drawThreadQueue(canvas, queue, cells, client.pendingSize + client.outgoingSize);
}

/// An EventThread still delivers the events that were queued when its handle ended.
bool hasEventThreadExited(const ClientView& client) {
    return !isHandleAlive(client) && !client.calling && client.waitingSize == 0;
}

QString briefEventThreadState(const ClientView& client) {
    if (hasEventThreadExited(client)) return ViewText::tr("has exited");
    return client.calling ? ViewText::tr("busy") : ViewText::tr("idle");
}

QString eventThreadState(const ViewInput& in, const ClientView& client, bool hasCalled) {
    if (hasEventThreadExited(client)) return briefEventThreadState(client);
    if (!client.calling) return hasCalled ? ViewText::tr("idle; last callback:") : ViewText::tr("idle");
    if (!in.shows(Detail::Timeouts)) return briefEventThreadState(client);
    const auto watcher = static_cast<std::size_t>(client.callbackWatcher);
    const std::vector<std::string>& watchers = client.callback.watchers;
    QString state = watcher < watchers.size() && !watchers[watcher].empty()
                        ? ViewText::tr("busy with watcher %1").arg(quotedData(watchers[watcher], 10))
                        : ViewText::tr("busy with a callback");
    const SimTime left = std::max(SimTime(), client.callbackUntil - in.cluster.now);
    state += QStringLiteral(" · ") + ViewText::tr("%1 left").arg(countdownWord(left));
    if (client.waitingSize > 0) state += QStringLiteral(" · ") + ViewText::tr("%1 waiting").arg(client.waitingSize);
    return state;
}

void drawEventThread(Canvas& canvas, const ViewInput& in, const ClientView& client, const QRectF& box) {
    const std::vector<ClientEventView> events = eventsOfThread(in, client);
    const std::size_t called = events.size() - client.waiting.size();
    const HitTarget thread{.kind = HitKind::ClientThread, .sequence = 2, .client = client.id};
    const QRectF queue = drawThreadFrame(canvas, thread, box, QStringLiteral("EventThread"),
                                         eventThreadState(in, client, called > 0), briefEventThreadState(client));
    std::vector<ThreadCell> cells;
    for (std::size_t i = 0; i < events.size(); ++i) {
        const ClientEventView& event = events[i];
        ThreadCell cell{keyOfEvent(client.id, event, std::span(events).first(i)),
                        {.kind = HitKind::ClientEvent, .sequence = i + 1 - called, .client = client.id},
                        event.type == "None" ? QString() : QString::fromStdString(event.type),
                        shortPathWord(event.subject),
                        ViewText::tr("waiting for EventThread"),
                        canvas.tinted(Ink::Looking),
                        Edge::Dashed};
        if (event.xid != 0) {
            cell.text = shownCallWords(in, event.type, event.subject);
        } else if (!cell.what.isEmpty()) {
            cell.what = shownEventWord(in, event.type);
            cell.text = notificationWords(in, event.type, event.subject);
        }
        if (i < called) {
            cell.target.kind = HitKind::ClientCallback;
            if (event.xid == 0) cell.target.event = lastCallbackOf(in, client.id);
            cell.state =
                client.calling ? ViewText::tr("its callback is running") : ViewText::tr("its callback is done");
            cell.tone = client.calling ? canvas.solid(Ink::Looking, Ink::OnLooking) : canvas.plain();
            cell.edge = Edge::Thin;
        }
        cells.push_back(std::move(cell));
    }
    drawThreadQueue(canvas, queue, cells, client.waitingSize + static_cast<std::int64_t>(called));
}

// --- The watcher -----------------------------------------------------------------------------------------------------

/// Only a client that the file or the user has opened shows its watcher's last event, and never on a path.
EventId watcherCallOf(const ViewInput& in, const ClientView& client) {
    const bool isShown = std::ranges::count(in.options.opened, client.id) > 0 && !in.options.isQuiet;
    return isShown ? lastCallbackOf(in, client.id) : kNoEvent;
}

/// "set on /a, /b": the watches that will call this watcher.
QString pathsOfWatcher(const ClientView& client, const std::string& watcher) {
    QStringList paths;
    for (const ClientWatchView& watch : client.watches)
        if (std::ranges::count(watch.watchers, watcher) > 0) paths << shortPathWord(watch.path);
    paths.removeDuplicates();
    return paths.isEmpty() ? QString() : ViewText::tr("set on %1").arg(paths.join(QStringLiteral(", ")));
}

/// The watcher that was called last, and the three fields of the WatchedEvent that it got.
void drawWatcher(Canvas& canvas, const ViewInput& in, const ClientView& client, const Event& call, const QRectF& box) {
    const auto [subject, watcher] = subjectAndWatcherOf(std::string(in.trace.text(call.text)));
    const auto type = fields::Watch{call}.type();
    const bool isOfState = type == WatchEventType::None;
    // ZooKeeper gives every event about a znode the state SyncConnected.
    const std::array<std::pair<QString, QString>, 3> fields{
        {{ViewText::tr("state"), isOfState ? QString::fromStdString(subject) : QStringLiteral("SyncConnected")},
         {ViewText::tr("type"), QString::fromStdString(std::string(watchEventName(type)))},
         {ViewText::tr("path"), isOfState ? QStringLiteral("null") : shortPathWord(subject)}}};
    const QString name =
        watcher.empty() ? ViewText::tr("Default watcher") : ViewText::tr("Watcher %1").arg(quotedData(watcher, 10));
    const QString got = ViewText::tr("last event:");
    const Type strong{TextSize::Body, FontRole::Strong};
    canvas.begin(keyOf("watcher", client.id.value), {.kind = HitKind::ClientThread, .sequence = 3, .client = client.id},
                 box);
    canvas.describe(ViewText::tr("%2's %1").arg(name, clientWord(client.id)),
                    QStringList{got, fields[0].second, fields[1].second, fields[2].second}.join(QLatin1Char(' ')));
    canvas.box(box, {canvas.color(Ink::Surface), canvas.color(Ink::Line), canvas.color(Ink::Text)}, Edge::Thin, 0.4);
    const QRectF line = lineOf(box, 0.2, 1.35, 0.6);
    const double used = canvas.text(line, {name}, strong);
    const QString paths = pathsOfWatcher(client, watcher);
    const QString kept =
        paths.isEmpty() && watcher.empty() && !in.isPlain() ? ViewText::tr("in ZKWatchManager") : paths;
    canvas.text(line.adjusted(used + 0.6, 0.1, 0, 0), {joinedByDot(kept, got), got, {}}, softType(canvas));
    QRectF room = lineOf(box, 1.65, box.height() - 1.95, 0.6);
    const Type large{TextSize::Large, FontRole::Strong};
    const bool isLarge =
        !isOfState &&
        canvas.widthOf(fields[0].second + fields[1].second + fields[2].second, large) + 3.7 <= room.width();
    const Type& valueType = isLarge ? large : strong;
    for (const auto& [label, value] : fields) {
        const double wanted = std::max(canvas.widthOf(value, valueType), canvas.widthOf(label)) + 1;
        const QRectF cell(room.topLeft(), QSizeF(std::min(wanted, room.width()), room.height()));
        canvas.box(
            cell,
            isOfState ? Tone{canvas.color(Ink::Raised), {}, canvas.color(Ink::Text)} : canvas.tinted(Ink::Looking),
            Edge::Thin, 0.35);
        canvas.text(lineOf(cell, 0.1, 1, 0.4), {label, {}}, {TextSize::Small});
        canvas.userText(lineOf(cell, 1.1, 1.45, 0.4), value, valueType);
        room.setLeft(cell.right() + 0.3);
    }
}

// --- Watches ---------------------------------------------------------------------------------------------------------

/// The newest registration of each watch that the client still has or that has fired, by path. Only the story of an
/// opened client has the events of the steps.
std::vector<WatchRegistration> watchRowsOf(const ViewInput& in, const ClientView& client) {
    std::vector<WatchRegistration> rows;
    const auto add = [&rows](const WatchRegistration& watch) {
        const auto isSame = [&watch](const WatchRegistration& row) {
            return row.path == watch.path && (row.kind == watch.kind || watch.called != kNoEvent);
        };
        if (rows.size() < kMostWatchRows && std::ranges::none_of(rows, isSame)) rows.push_back(watch);
    };
    if (const ClientStory* story = storyOfClient(in, client.id))
        for (const WatchRegistration& watch : story->registrations)
            if (watch.triggered != kNoEvent ||
                std::ranges::count(client.watches, watch.path, &ClientWatchView::path) > 0)
                add(watch);
    if (rows.empty())
        for (const ClientWatchView& watch : client.watches) {
            WatchRegistration row;
            row.kind = static_cast<WatchRegistration::Kind>(watch.kind);
            row.path = watch.path;
            add(row);
        }
    std::ranges::stable_sort(rows, {}, &WatchRegistration::path);
    return rows;
}

std::pair<std::string, WatchBand> nameAndBandOf(WatchRegistration::Kind kind) {
    switch (kind) {
        case WatchRegistration::Kind::Data: break;
        case WatchRegistration::Kind::Exist: return {"exist", WatchBand::Data};
        case WatchRegistration::Kind::Child: return {"child", WatchBand::Child};
        case WatchRegistration::Kind::Persistent: return {"persistent", WatchBand::Persistent};
        case WatchRegistration::Kind::Recursive: return {"recursive", WatchBand::Recursive};
    }
    return {"data", WatchBand::Data};
}

/// A plain picture without a box for the watcher names it above its watches, unless the client has several watchers.
bool hasWatcherHeading(const ViewInput& in, const ClientView& client) {
    if (!in.isPlain() || watcherCallOf(in, client) != kNoEvent || watchRowsOf(in, client).empty()) return false;
    const Event* call = in.trace.find(lastCallbackOf(in, client.id));
    if (call && !subjectAndWatcherOf(std::string(in.trace.text(call->text))).second.empty()) return false;
    return std::ranges::all_of(client.watches, [](const ClientWatchView& watch) {
        return std::ranges::all_of(watch.watchers, [](const std::string& name) { return name.empty(); });
    });
}

void drawWatchRow(Canvas& canvas, const ViewInput& in, ClientId client, const WatchRegistration& watch,
                  const QRectF& line) {
    const bool hasSteps = watch.registered != kNoEvent && line.width() >= 24;
    std::array steps{ViewText::tr("1. registered"), ViewText::tr("2. triggered"), ViewText::tr("3. called")};
    if (in.isPlain()) steps = {ViewText::tr("registered"), ViewText::tr("triggered"), ViewText::tr("called")};
    const auto [kind, band] = nameAndBandOf(watch.kind);
    const std::string name = kind + ' ' + watch.path;
    const Type type{TextSize::Small, FontRole::Strong, Qt::AlignHCenter};
    QRectF rest = line;
    for (int step = WatchRegistration::kSteps; step > 0 && hasSteps; --step) {
        const QString& word = steps.at(static_cast<std::size_t>(step - 1));
        const bool isDone = watch.step(step) != kNoEvent;
        QRectF chip = rest;
        chip.setLeft(rest.right() - canvas.widthOf(word, type) - 1);
        canvas.begin(keyOf("watch step", name, step),
                     {.kind = HitKind::WatchStep,
                      .sequence = static_cast<std::uint64_t>(step),
                      .client = client,
                      .event = watch.step(step),
                      .path = name},
                     chip);
        canvas.describe(ViewText::tr("Watch on %1: %2").arg(shortPathWord(watch.path), word),
                        isDone ? ViewText::tr("done") : ViewText::tr("not yet"));
        const Tone open{canvas.color(Ink::Surface), canvas.color(Ink::LineStrong), canvas.color(Ink::TextSoft)};
        canvas.box(chip, isDone ? canvas.solid(Ink::OnClient, Ink::Surface) : open, isDone ? Edge::Thin : Edge::Dashed,
                   0.3);
        canvas.text(chip, {word}, type);
        rest.setRight(chip.left() - 0.3);
    }
    canvas.begin(keyOf("client watch", name));
    const bool isUsedUp = watch.queued != kNoEvent && firesOnlyOnce(watch.kind);

    if (!isUsedUp)
        canvas.icon({rest.left() + 0.7, rest.center().y()}, 1.1, watchBandIcon(band), canvas.color(Ink::OnClient));
    rest.setLeft(rest.left() + 1.6);
    const double used = canvas.userText(rest, shortPathWord(watch.path), {TextSize::Small, FontRole::MonoStrong});
    QString state = watchBandName(isUsedUp ? WatchBand::Spent : band);
    if (in.isPlain() && band == WatchBand::Data) {
        // Without room for all steps, a plain picture names the last one that is done.
        state.clear();
        for (int step = 1; step <= WatchRegistration::kSteps && !hasSteps; ++step)
            if (watch.step(step) != kNoEvent) state = steps.at(static_cast<std::size_t>(step - 1));
    }
    canvas.text(rest.adjusted(used + 0.5, 0, 0, 0), {state, {}}, {TextSize::Small});
}

}  // namespace

std::pair<QString, QString> lastReplyWords(const ViewInput& in, const ClientView& client) {
    const AnswerView& answer = client.answer.op == OpCode::None ? client.newest : client.answer;
    if (answer.op == OpCode::None) return {};
    const QString call = shownCallWords(in, opName(answer.op), answer.path);
    QString result = shownErrorWord(in, answer.error);
    // The beginning of a long name, such as a lock's random id, says nothing.
    const bool hasLongName = isGetChildren(answer.op) && std::min(answer.value.find(','), answer.value.size()) > 16;
    if (answer.error == ErrorCode::Ok && !answer.value.empty() && !hasLongName) result = quotedData(answer.value, 16);
    return {call, result};
}

double threadsHeightOf(const ViewInput& in, const ClientView& client) {
    return kMainThreadHeight + 2 * (kThreadGap + kThreadHeight) + 0.1 +
           (hasWatcherHeading(in, client) ? kWatchRowHeight : 0) +
           (watcherCallOf(in, client) == kNoEvent ? 0 : kWatcherHeight + kThreadGap) +
           static_cast<double>(watchRowsOf(in, client).size()) * kWatchRowHeight;
}

void drawClientThreads(Canvas& canvas, const ViewInput& in, const ClientView& client, const QRectF& room) {
    const bool hasMain = room.height() >= kLeastThreadsHeight + kMainThreadHeight + kThreadGap;
    double top = hasMain ? kMainThreadHeight + kThreadGap : 0;
    const double height = std::min(kThreadHeight, (room.height() - top - kThreadGap) / 2);
    if (hasMain) drawMainThread(canvas, in, client, lineOf(room, 0, kMainThreadHeight));
    drawSendThread(canvas, in, client, lineOf(room, top, height));
    drawEventThread(canvas, in, client, lineOf(room, top + height + kThreadGap, height));
    top += 2 * height + kThreadGap;
    const std::vector<WatchRegistration> rows = watchRowsOf(in, client);
    const double withWatcher = top + kThreadGap + kWatcherHeight;
    if (const EventId call = watcherCallOf(in, client);
        call != kNoEvent && room.width() >= 24 &&
        withWatcher + static_cast<double>(rows.size()) * kWatchRowHeight <= room.height() + 0.01) {
        drawWatcher(canvas, in, client, in.trace.at(call), lineOf(room, top + kThreadGap, kWatcherHeight));
        top = withWatcher;
    }
    if (hasWatcherHeading(in, client) && top + 2 * kWatchRowHeight <= room.height()) {
        canvas.begin(keyOf("watcher", client.id.value));
        canvas.text(lineOf(room, top + 0.4, kWatchRowHeight - 0.4, 0.6), {ViewText::tr("Default watcher")},
                    {TextSize::Body, FontRole::Strong});
        canvas.explainAs("defaultwatcher");
        top += kWatchRowHeight;
    }
    for (const WatchRegistration& watch : rows) {
        if (top + kWatchRowHeight > room.height() + 0.01) break;
        drawWatchRow(canvas, in, client.id, watch, lineOf(room, top + 0.3, kWatchRowHeight - 0.3));
        top += kWatchRowHeight;
    }
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
// What a person has told a client to do, and what has become of it, in words.
#pragma once

#include "engine/simulator/lab/cluster_view.h"
#include "engine/simulator/trace/event_fields.h"
#include "engine/simulator/trace/trace.h"
#include "engine/simulator/world/command.h"

#include <QCoreApplication>

#include <optional>
#include <string>
#include <vector>

namespace zab {

class PendingRequest {
    Q_DECLARE_TR_FUNCTIONS(zab::PendingRequest)

public:
    /// `command` connects, calls, or takes or releases a lock. It is given when the run has `events` events.
    PendingRequest(Command command, EventId events);

    /// Reads the events that are new since the last time.
    void follow(const Trace& trace, const ClusterView& view);
    /// Events from `size` on are gone. False: so is the command.
    bool undo(EventId size);

    bool isAnswered(const ClusterView& view) const;
    QString words(const ClusterView& view) const;
    /// If the answer is that a znode is missing: the calls that create it, its missing parents first.
    std::vector<Command> remedy(const ClusterView& view) const;

private:
    /// A watch on the request's path has fired. The cause may be another write, so `zxid` says which one it was.
    struct Notification {
        Event event;
        std::int64_t zxid = 0;
    };
    static constexpr std::size_t kMostNotifications = 64;

    QString callWords(const ClientCall& call, const MyIds& ids) const;
    QString successWords(const Request& request) const;
    QString failureWords(const Request& request) const;
    QString lockWords(const ClusterView& view) const;
    const RecipeView* lockIn(const ClusterView& view) const;
    ErrorCode error() const { return fields::Call{*m_reply}.error(); }

    Command m_command;
    EventId m_first, m_next;
    std::optional<Event> m_request, m_sent, m_reply;
    std::vector<Notification> m_notifications;
    std::string m_path;                 ///< as the reply has it: a sequential znode has its number there
    std::optional<std::string> m_read;  ///< none: overwritten before the window saw it
};

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
// Adds servers to the running ensemble and removes them, with a reconfig that the superuser sends.
#pragma once

#include "engine/simulator/world/command.h"
#include "ui/features/plans/ensemble_plan.h"

#include <QObject>

#include <functional>
#include <optional>

class QMenu;

namespace zab {

class Shell;
struct ServerView;

class EnsembleMembers : public QObject {
    Q_OBJECT

public:
    /// Opens the form for a new ensemble, with one more server of that kind, and returns whether it has. While a run is
    /// shown, it does so only if `must` is set.
    using SetUp = std::function<bool(int EnsemblePlan::* kind, bool must)>;
    EnsembleMembers(Shell& shell, SetUp setUp);

private:
    enum class Role : std::uint8_t { Voter, Observer, None };

    void addActions();
    void fillFor(QMenu* menu, ActorId of);
    /// What can be done to this server: each label, with the role that it gives.
    std::vector<std::pair<QString, Role>> choicesFor(const ServerView& server) const;
    /// Says why if the run does not allow it.
    bool allowsChange(int EnsemblePlan::* kind);
    void setCleared(ServerId server, bool isCleared);
    void add(Role role);
    void change(ServerId server, Role role);
    /// Starts a server, and skips the time in which it synchronizes.
    void startFirst(const Command& start);
    /// Connects a client that logs in as the superuser, on a server other than `avoided`.
    ClientId prepareAdmin(ServerId avoided);
    void dismissAdmin();

    Shell& m_shell;
    SetUp m_setUp;
    /// A stored run stays as it is while it is still at this step. It is unknown while the run is being opened.
    std::optional<std::int64_t> m_openedAt;
};

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/plans/ensemble_plan.h"

#include "engine/runs/document/sandbox.h"
#include "ui/bridge/sandbox_setup.h"

#include <QString>
#include <QTextStream>

#include <algorithm>

namespace zab {

EnsemblePlan EnsemblePlan::bounded() const {
    EnsemblePlan plan = *this;
    plan.voters = std::clamp(voters, 1, kMaxServers);
    plan.observers = std::clamp(
        observers, 0, plan.voters == 1 ? 0 : kMaxServers - plan.voters);  // a standalone server has no learners
    plan.clients = std::clamp(clients, 0, kMostOwnClients);
    plan.odd = std::clamp(odd, 1, plan.voters);
    return plan;
}

int EnsemblePlan::writesOf(int server) const {
    constexpr int kUsual = kMostWrites - 1;
    if (disks == Disks::Empty) return 0;
    if (disks == Disks::Equal || server != odd) return kUsual;
    return disks == Disks::OneAhead ? kUsual + 1 : kUsual - 2;
}

Script EnsemblePlan::script() const {
    const int servers = voters + observers;
    QString text;
    QTextStream out(&text);
    out << "title \"" << kCustomEnsembleTitle << "\"\nservers " << servers;
    out << '\n' << (voters > 1 ? kReconfigSetup : "") << "extendedTypesEnabled true";  // for TTL znodes
    if (observers > 0) out << "\nobservers";
    for (int s = voters + 1; s <= servers; ++s) out << " S" << s;
    for (int s = 1; s <= servers && disks != Disks::Empty; ++s)
        out << "\ndisk S" << s << " accepted 1 current 1 log 1.1-1." << writesOf(s);
    if (!running)
        out << "\nsay \"" << QT_TRANSLATE_NOOP("Lesson", "All servers are down. Press Space to start them.") << '"';
    out << "\nstart all\nrun until quiet";
    for (int c = 0; c < clients; ++c) out << "\nC" << c + 1 << " connect S" << c % servers + 1;
    if (clients > 0) out << "\nrun until quiet";
    if (running)
        out << "\nrun 5500ms";  // between two rounds of pings, when the decisions of the start have left the stage
    if (running)
        out << "\nsay \""
            << QT_TRANSLATE_NOOP(
                   "Lesson",
                   "Your ensemble is ready. Right-click a server to connect a client, write, read, or break something.")
            << '"';
    return std::get<Script>(parseScript(text.toStdString(), "ensemble.lab"));
}

}  // namespace zab

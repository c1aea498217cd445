// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/recipes/cap_menu.h"

#include "engine/script/language/script.h"
#include "ui/widgets/shell/shell.h"
#include "ui/words/text/event_text.h"

#include <QMenu>

namespace zab {
namespace {

constexpr int kMostCapClients = 200;

/// Who provides the service and who looks it up, oldest first.
struct CapParties {
    std::vector<ClientId> providers, consumers;
    std::string path = "/services/shop";
    SimTime every = sec(1);
    ClientId next{1};  ///< no client has this id yet
};

CapParties capPartiesOf(const ClusterView& view) {
    CapParties parties;
    for (const CapClientView& client : view.cap.clients) {
        if (!client.provides.empty()) parties.providers.push_back(client.id);
        if (client.every.us > 0) parties.consumers.push_back(client.id);
    }
    if (!view.cap.paths.empty()) parties.path = view.cap.paths.front();
    if (view.cap.lookupEvery.us > 0) parties.every = view.cap.lookupEvery;
    for (const ClientView& client : view.clients)
        if (!isRealClient(client.id)) parties.next.value = std::max(parties.next.value, client.id.value + 1);
    return parties;
}

/// Clients alternate between the two ends of the row of servers, so that a partition leaves some on each side.
ServerId capPlace(int others, int servers) {
    const int fromEnd = others / 2 % servers;
    return ServerId{others % 2 == 0 ? fromEnd + 1 : servers - fromEnd};
}

void addCapParty(const Workbench& bench, CapParties& parties, bool provides) {
    const ClientId client{parties.next.value++};
    std::vector<ClientId>& same = provides ? parties.providers : parties.consumers;
    const ServerId at = capPlace(static_cast<int>(same.size()), static_cast<int>(bench.feed.view()->servers.size()));
    same.push_back(client);
    bench.client.execute(StandAt{client, at});
    bench.client.execute(ConnectClient{client, at, {}});
    if (!provides) {
        // Its first lookup would otherwise fail, because it has no session yet.
        bench.client.runAtOnce(std::get<Statement>(parseLine("run 100ms", bench.client.scenario())));
        return bench.client.execute(LookupService{client, parties.path, parties.every});
    }
    RecipeOptions options;
    options.kind = RecipeKind::Service;
    options.role = RecipeRole::Provide;
    options.path = parties.path;
    options.data = "shop" + std::to_string(client.value) + ":80";
    bench.client.execute(StartRecipe{client, options, {}});
}

void addCapClient(const Workbench& bench, bool provides) {
    CapParties parties = capPartiesOf(*bench.feed.view());
    addCapParty(bench, parties, provides);
}

/// The newest provider or consumer gives up that role. A client with no other role also closes its session.
void removeCapClient(const Workbench& bench, bool provides) {
    const CapParties parties = capPartiesOf(*bench.feed.view());
    const std::vector<ClientId>& same = provides ? parties.providers : parties.consumers;
    if (same.empty()) return;
    const ClientId client = same.back();
    const bool stays = std::ranges::count(provides ? parties.consumers : parties.providers, client) > 0;
    const ClientView* process = clientIn(*bench.feed.view(), client);
    if (!provides) bench.client.execute(LookupService{client, parties.path, SimTime()});
    // Without a session nothing can be given back, and Eureka would keep the lease until it expires.
    if (process && process->expired && (provides || !stays))
        bench.client.execute(ConnectClient{client, process->at, {}});
    if (provides && stays) bench.client.execute(LeaveRecipe{client, RecipeEnd::Leave, parties.path, {}});
    if (stays) return;
    bench.client.execute(CloseClient{client, {}});
    bench.client.execute(StandAt{client, {}});
}

}  // namespace

void fillCapMenu(QMenu& menu, Shell& shell) {
    const CapParties parties = capPartiesOf(*shell.bench.feed.view());
    const auto add = [&](const QString& text, bool isEnabled, void (*work)(const Workbench&, bool), bool provides) {
        menu.addAction(text, &shell, [&shell, work, provides] { work(shell.bench, provides); })->setEnabled(isEnabled);
    };
    const bool hasRoom = parties.next.value <= kMostCapClients;
    add(CapMenu::tr("Add a provider"), hasRoom, addCapClient, true);
    add(CapMenu::tr("Remove a provider"), !parties.providers.empty(), removeCapClient, true);
    add(CapMenu::tr("Add a consumer"), hasRoom, addCapClient, false);
    add(CapMenu::tr("Remove a consumer"), !parties.consumers.empty(), removeCapClient, false);
    QMenu* intervals = menu.addMenu(CapMenu::tr("Look up every"));
    intervals->setEnabled(!parties.consumers.empty());
    for (const SimTime every : {msec(100), msec(500), sec(1), sec(2), sec(5), sec(30)}) {
        QAction* entry = intervals->addAction(durationText(every), &shell, [&shell, parties, every] {
            for (const ClientId client : parties.consumers)
                shell.bench.client.execute(LookupService{client, parties.path, every});
        });
        entry->setCheckable(true);
        entry->setChecked(every == parties.every);
    }
}

// Eureka serves a cached list for 30 seconds, so the consumers come once that list has the providers.
void addEureka(const Workbench& bench) {
    CapParties parties = capPartiesOf(*bench.feed.view());
    const auto run = [&bench](const char* line) {
        bench.client.runAtOnce(std::get<Statement>(parseLine(line, bench.client.scenario())));
    };
    bench.client.pause();
    bench.client.execute(StartEureka{});
    for (const bool provides : {true, false}) {
        run(provides ? "run 1s" : "run 32s");
        if (!(provides ? parties.providers : parties.consumers).empty()) continue;
        for (int end = 0; end < 2 && parties.next.value <= kMostCapClients; ++end)
            addCapParty(bench, parties, provides);
    }
    run("run 2500ms");
}

}  // namespace zab

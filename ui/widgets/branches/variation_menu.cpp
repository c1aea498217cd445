// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/branches/variation_menu.h"

#include "ui/bridge/lab_client.h"
#include "ui/bridge/trace_feed.h"
#include "ui/text/property_words.h"

#include <QMenu>

namespace zab {
namespace {

/// The last of each line of releases, and those in which a well-known bug was still there.
constexpr Release kOfferedReleases[] = {{3, 3, 3}, {3, 4, 6}, {3, 4, 11}, {3, 4, 14}, {3, 5, 10}, {3, 6, 4}, {3, 7, 2}, {3, 8, 0}, {3, 8, 6}};
constexpr int kMostOfferedServers = 9;

}  // namespace

VariationMenu::VariationMenu(const Workbench& bench, QMenu& menu) : QObject(&menu), m_bench(bench) {
    using enum Variation::Kind;
    m_later = add(menu, {}, {FaultLater, msec(2).us});
    m_noFsync = add(menu, {}, {WithoutRule, 0, Seal::FsyncBeforeAck});
    m_rules = menu.addMenu(QString());
    m_rules->setToolTipsVisible(true);
    for (int i = 0; i < static_cast<int>(Seal::Count_); ++i) add(*m_rules, QString::fromUtf8(sealInfo(static_cast<Seal>(i)).id), {WithoutRule, 0, static_cast<Seal>(i)});
    m_allRules = add(menu, {}, {AllRules});
    m_releases = menu.addMenu(QString());
    for (const Release& release : kOfferedReleases) add(*m_releases, releaseText(release), {AsIn, 0, {}, release});
    m_servers = menu.addMenu(QString());
    for (int servers = 1; servers <= kMostOfferedServers; ++servers) add(*m_servers, QString::number(servers), {Servers, servers});
    m_seed = menu.addAction(QString(), this, &VariationMenu::takeAnotherSeed);
}

QAction* VariationMenu::add(QMenu& menu, const QString& text, const Variation& variation) {
    return menu.addAction(text, this, [this, variation] { m_bench.client.ask(Vary{variation}); });
}

/// One that no future has yet.
void VariationMenu::takeAnotherSeed() {
    std::uint64_t seed = m_bench.client.scenario().seed % INT32_MAX + 1;
    while (std::ranges::any_of(m_bench.feed.progress().branches, [&](const BranchInfo& b) { return b.script->scenario.seed == seed; })) ++seed;
    m_bench.client.ask(Vary{{Variation::Kind::Seed, static_cast<std::int64_t>(seed)}});
}

void VariationMenu::retranslate() {
    m_later->setText(tr("The same fault 2 ms later"));
    m_noFsync->setText(tr("The same run without fsync-before-ack"));
    m_rules->setTitle(tr("The same run with a rule off"));
    for (int i = 0; i < m_rules->actions().size(); ++i) m_rules->actions().at(i)->setToolTip(sealSentence(static_cast<Seal>(i)));
    m_allRules->setText(tr("The same run with every rule and fix"));
    m_releases->setTitle(tr("The same run with the bugs of a release"));
    m_servers->setTitle(tr("The same run with another number of servers"));
    m_seed->setText(tr("The same run with another seed"));
}

}  // namespace zab

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/incidents/tree_listing.h"

#include "ui/incidents/summary_words.h"
#include "ui/text/real_words.h"

#include <QCoreApplication>

#include <algorithm>

namespace zab::real {
namespace {

/// The fields have the names that zkCli's `stat` gives them.
QString znodeLine(const std::string& path, const Znode& node) {
    constexpr qsizetype kMostPath = 4096, kMostData = 80;
    QString line = inputText(path, kMostPath) + "  mZxid=" + hexText(node.mzxid.value) +
                   " dataVersion=" + QString::number(node.version);
    if (node.isEphemeral()) line += " ephemeralOwner=" + hexText(node.ephemeralOwner.value);
    if (node.data.empty()) return line;
    return line + " dataLength=" + QString::number(node.data.size()) + " \"" + inputText(node.data, kMostData) + '"';
}

/// The counter 0 is the beginning of an epoch, which is no transaction but has a tree.
bool isInHistory(const StoredHistory& stored, Zxid zxid) {
    const auto epoch = std::ranges::find(stored.epochs, zxid.epoch(), &EpochTransactions::epoch);
    return epoch == stored.epochs.end() ? zxid.counter() == 0 && zxid < stored.epochs.back().last : zxid <= epoch->last;
}

}  // namespace

QString treeListing(const Incident& incident, std::optional<Zxid> after, QString& problem) {
    const StoredHistory* stored = incident.stored.get();
    if (!stored || !stored->treeAt || stored->epochs.empty()) {
        problem = QCoreApplication::translate(
            "Incident", "The input has no transactions. Add a data directory: the folder that contains version-2.");
        return {};
    }
    const Zxid last = stored->epochs.back().last, zxid = after.value_or(last);
    if (!isInHistory(*stored, zxid)) {
        problem = QCoreApplication::translate(
                      "Incident", "The data directories have no transaction %1 in their history. The last one is %2.")
                      .arg(hexText(zxid.value), hexText(last.value));
        return {};
    }
    const std::optional<DataTree> tree = stored->treeAt(zxid);
    if (!tree) {
        problem = QCoreApplication::translate(
                      "Incident", "The data directories lack a snapshot or transactions that the tree at %1 needs.")
                      .arg(hexText(zxid.value));
        return {};
    }
    QStringList lines;
    tree->walk("/", [&](const std::string& path, const Znode& node) { lines << znodeLine(path, node); });
    lines.sort();
    lines.prepend(QCoreApplication::translate("Incident", "The tree after transaction %1. Znodes: %2.")
                      .arg(hexText(zxid.value), QString::number(tree->size())));
    return lines.join('\n') + '\n';
}

}  // namespace zab::real

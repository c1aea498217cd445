// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/incidents/tree_listing.h"

#include "ui/words/incidents/summary_words.h"
#include "ui/words/text/real_words.h"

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

QString treeBelowHeading(const QString& heading, const DataTree& tree) {
    QStringList lines;
    tree.walk("/", [&](const std::string& path, const Znode& node) { lines << znodeLine(path, node); });
    lines.sort();
    lines.prepend(heading);
    return lines.join('\n') + '\n';
}

QString snapshotListing(const LastSnapshot& snapshot) {
    const QString heading =
        snapshot.newest > snapshot.name
            ? QCoreApplication::translate(
                  "Incident", "The tree in snapshot %1, which may have only some of the later changes. Znodes: %2.")
            : QCoreApplication::translate("Incident", "The tree in snapshot %1. Znodes: %2.");
    return treeBelowHeading(heading.arg(hexText(snapshot.name.value), QString::number(snapshot.tree.size())),
                            snapshot.tree);
}

/// Empty unless a limit is the reason why that zxid has no tree.
QString treeLimitText(const StoredHistory& stored, Zxid zxid) {
    const TreeLimit& limit = stored.treeLimit;
    const QString megabytes = QString::number(limit.most >> 20);
    if (limit.kind == TreeLimit::Kind::SnapshotBytes)
        return QCoreApplication::translate(
                   "Incident",
                   "The snapshot exceeds ZabLab's limit of %1 MB for a tree. A gzip file counts as eight times its size.")
            .arg(megabytes);
    if (limit.kind == TreeLimit::Kind::TreeBytes)
        return QCoreApplication::translate("Incident", "The tree grows beyond ZabLab's limit of %1 MB.").arg(megabytes);
    if (limit.kind == TreeLimit::Kind::None || stored.transactions.empty() || zxid >= stored.transactions.front().zxid)
        return {};
    const QString oldest = hexText(stored.transactions.front().zxid.value);
    if (limit.kind == TreeLimit::Kind::TransactionBytes)
        return QCoreApplication::translate(
                   "Incident", "ZabLab keeps trees only for the newest %1 MB of transactions, which begin at %2.")
            .arg(megabytes, oldest);
    return QCoreApplication::translate("Incident",
                                       "ZabLab keeps trees only for the newest %1 transactions, which begin at %2.")
        .arg(QString::number(limit.most), oldest);
}

QString whyNoTree(const StoredHistory& stored, Zxid zxid) {
    if (!stored.epochs.empty() && !isInHistory(stored, zxid))
        return QCoreApplication::translate(
                   "Incident", "The data directories have no transaction %1 in their history. The last one is %2.")
            .arg(hexText(zxid.value), hexText(stored.epochs.back().last.value));
    if (QString limit = treeLimitText(stored, zxid); !limit.isEmpty()) return limit;
    if (!stored.epochs.empty())
        return QCoreApplication::translate(
                   "Incident", "The data directories lack a snapshot or transactions that the tree at %1 needs.")
            .arg(hexText(zxid.value));
    if (stored.lastSnapshot)
        return QCoreApplication::translate(
                   "Incident",
                   "The data directories have no transactions, so ZabLab shows only the tree in their newest snapshot, %1.")
            .arg(hexText(stored.lastSnapshot->name.value));
    return QCoreApplication::translate("Incident",
                                       "The data directories have neither transactions nor a readable snapshot.");
}

}  // namespace

QString treeListing(const Incident& incident, std::optional<Zxid> after, QString& problem) {
    const StoredHistory* stored = incident.stored.get();
    if (!stored || !stored->treeAt) {
        problem = QCoreApplication::translate(
            "Incident", "The input has no transactions. Add a data directory: the folder that contains version-2.");
        return {};
    }
    if (const auto& snapshot = stored->lastSnapshot; snapshot && (!after || after == snapshot->name))
        return snapshotListing(*snapshot);
    const Zxid zxid = after.value_or(stored->epochs.empty() ? Zxid() : stored->epochs.back().last);
    const std::optional<DataTree> tree =
        !stored->epochs.empty() && isInHistory(*stored, zxid) ? stored->treeAt(zxid) : std::nullopt;
    if (!tree) {
        problem = whyNoTree(*stored, zxid);
        return {};
    }
    return treeBelowHeading(QCoreApplication::translate("Incident", "The tree after transaction %1. Znodes: %2.")
                                .arg(hexText(zxid.value), QString::number(tree->size())),
                            *tree);
}

}  // namespace zab::real

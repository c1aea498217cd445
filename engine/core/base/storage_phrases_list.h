// SPDX-License-Identifier: GPL-3.0-or-later
// The part of phrases_list.h about files and data directories (engine/core/files, engine/runtime/host).
ZAB_PHRASE(cannotUseFolder, 2, QT_TRANSLATE_NOOP("Engine", "cannot use the folder '%1': %2"))
ZAB_PHRASE(
    logsWithoutSnapshot, 1,
    QT_TRANSLATE_NOOP(
        "Engine",
        "the folder '%1' has logs but no snapshot; if it comes from ZooKeeper 3.4, add --set snapshot.trust.empty=true"))
ZAB_PHRASE(snapshotIsSkipped, 1,
           QT_TRANSLATE_NOOP("Engine", "skipping the snapshot '%1', which is incomplete or damaged"))
ZAB_PHRASE(logEndIsIgnored, 2,
           QT_TRANSLATE_NOOP("Engine",
                             "the log '%1' has an incomplete record at byte %2; the rest of the file is ignored"))
ZAB_PHRASE(logsHaveGap, 3,
           QT_TRANSLATE_NOOP("Engine", "the logs in '%1' are missing the transactions between zxid %2 and zxid %3"))
ZAB_PHRASE(serverRefusesToStart, 2, QT_TRANSLATE_NOOP("Engine", "%1 refuses to start: %2"))
ZAB_PHRASE(
    serverStaysDown, 1,
    QT_TRANSLATE_NOOP(
        "Engine",
        "%1 will not start, because if it became the leader, the other servers would lose writes. Move its folder elsewhere so that it gets the data from the leader"))
ZAB_PHRASE(serverRefusesFolder, 3, QT_TRANSLATE_NOOP("Engine", "%1 refuses to start from '%2': %3"))
ZAB_PHRASE(currentEpochIsBehind, 2, QT_TRANSLATE_NOOP("Engine", "currentEpoch is %1, but the last zxid has epoch %2"))
ZAB_PHRASE(acceptedEpochIsBehind, 2,
           QT_TRANSLATE_NOOP("Engine", "acceptedEpoch is %1, which is less than currentEpoch %2"))
ZAB_PHRASE(
    recordIsFull, 0,
    QT_TRANSLATE_NOOP(
        "Engine",
        "the recording stops here because it is full: ZabLab can open recordings of up to 1 GB and 2,000,000 commands. The servers keep running"))
ZAB_PHRASE(
    copyIsIgnored, 1,
    QT_TRANSLATE_NOOP(
        "Engine",
        "the logs and snapshots in '%1' are ignored, because the servers already have data; to start from them, copy them into an empty --data-dir"))
ZAB_PHRASE(
    foldersConflict, 3,
    QT_TRANSLATE_NOOP(
        "Engine",
        "'%1' and '%2' have different transactions at zxid %3, so the servers would serve different trees; move the folder that does not belong here out of --data-dir"))
ZAB_PHRASE(
    foldersShareNothing, 2,
    QT_TRANSLATE_NOOP(
        "Engine",
        "'%1' and '%2' have no transaction in common; if one was copied from another ensemble, the servers may lose znodes or serve different trees"))

// SPDX-License-Identifier: GPL-3.0-or-later
// The data directories.
#include "engine/real_ensemble/problems/known_problem.h"

#include <QtGlobal>

namespace zab::real {
namespace {

constexpr const char* kGetDataFromLeader = QT_TRANSLATE_NOOP(
    "Incident",
    "If the other servers have a leader, move this server's version-2 folders aside, keep myid, and start it: it gets the data from the leader. Otherwise, make a copy before you repair anything.");

constexpr KnownProblem kStorageProblems[] = {
    {.id = "data-permission",
     .harm = Harm::Stops,
     .signs = "Cannot write to data directory|Cannot write to snap directory|Unable to create data directory|"
              "Unable to create snap directory|Permission denied|AccessDeniedException|Read-only file system|"
              "Access is denied|权限不够|拒绝访问|Permission non accord|Keine Berechtigung|"
              "Permiso denegado|Permissão negada|Отказано в доступе|許可がありません|"
              "허가 거부 & @server & !SocketException|ConnectException|log4j:ERROR",
     .cause = QT_TRANSLATE_NOOP("Incident", "%1 could not create, read or write one of its files."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Check the owner and the permissions of the quoted path, and that its volume is writable. Starting once as root leaves files that the usual user cannot use. In Kubernetes, set fsGroup."),
     .setting = "dataDir"},
    {.id = "output-not-written",
     .harm = Harm::Stops,
     .signs = ".out: Permission denied|.out: 权限不够|zookeeper.out: No such file & zookeeper|zkServer.sh & @bare|"
              "@server",
     .cause = QT_TRANSLATE_NOOP("Incident", "The start script could not write the server's output file."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Make the log folder writable for the user who starts ZooKeeper, or point ZOO_LOG_DIR to one that is. Older releases use the current folder."),
     .setting = "ZOO_LOG_DIR"},
    {.id = "pid-not-written",
     .harm = Harm::Stops,
     .signs = "FAILED TO WRITE PID|zookeeper_server.pid:  & @bare",
     .cause = QT_TRANSLATE_NOOP("Incident", "The start script could not write the server's process id."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Check that dataDir and the log folder exist and belong to the user who starts ZooKeeper, and that the dataDir line has no stray spaces."),
     .setting = "dataDir"},
    {.id = "script-permission",
     .harm = Harm::Stops,
     .signs = "Permission denied|Operation not permitted|Read-only file system|权限不够 & /myid|/datalog|"
              "zookeeper/data|/lib/zookeeper|/bitnami/zookeeper|docker-entrypoint.sh & @bare & /myid|/datalog|"
              "zookeeper",
     .cause = QT_TRANSLATE_NOOP("Incident", "A start script was not allowed to write to ZooKeeper's files."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Make the quoted path writable for the user that the container or service runs as. In Kubernetes, set fsGroup."),
     .setting = "dataDir"},
    {.id = "data-directory-missing",
     .harm = Harm::Stops,
     .signs = "Missing data directory|Missing snap directory",
     .cause = QT_TRANSLATE_NOOP("Incident", "%1 has no data directory, and is not allowed to create one."),
     .nextStep = QT_TRANSLATE_NOOP("Incident",
                                   "Check that the volume is mounted. For a new server, run zkServer-initialize.sh."),
     .setting = "dataDir"},
    {.id = "directories-mixed",
     .harm = Harm::Stops,
     .signs = "Log directory has snapshot files|Snapshot directory has log files",
     .cause = QT_TRANSLATE_NOOP("Incident", "%1 found snapshots and transaction logs in the wrong directories."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "This follows adding or changing dataLogDir. Move the log.* files to version-2 in dataLogDir, and keep the snapshot.* files in dataDir. Delete nothing."),
     .setting = "dataLogDir"},
    {.id = "no-snapshot",
     .harm = Harm::Stops,
     .signs = "No snapshot found, but there are log entries & !should only be allowed during upgrading",
     .cause = QT_TRANSLATE_NOOP("Incident", "%1 refused to start, because it has transaction logs but no snapshot."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Only if you just upgraded a 3.4 server that never wrote a snapshot, start once with snapshot.trust.empty=true. Otherwise, that setting loses data: the snapshots were removed or dataDir has changed, so restore them."),
     .setting = "dataDir"},
    {.id = "record-too-large",
     .harm = Harm::Stops,
     .signs = "Unreasonable length & @loading & !@quorum|length = -",
     .cause =
         QT_TRANSLATE_NOOP("Incident", "%1 could not load a stored record that is larger than jute.maxbuffer allows."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Keep the files. Set -Djute.maxbuffer above the quoted length on every server, and start again. Closing a session with many ephemeral znodes can write such a record. Suspect the file only if the length is negative or absurd."),
     .setting = "jute.maxbuffer"},
    {.id = "record-damaged",
     .harm = Harm::Stops,
     .signs = "Unreasonable length = -|length = - & Unreasonable length & @loading & !@quorum",
     .cause = QT_TRANSLATE_NOOP(
         "Incident", "%1 could not load a stored record, because its length is negative, so the file is damaged."),
     .nextStep = kGetDataFromLeader,
     .lesson = "scenarios/damaged-disks"},
    {.id = "epoch-behind-data",
     .harm = Harm::Stops,
     .signs = "is older than the last zxid|is less than the current epoch & epoch",
     .cause = QT_TRANSLATE_NOOP(
         "Incident", "%1 could not start, because its epoch files disagree with each other or with its data."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "This follows a stop during a synchronization, or copying only some files. If the other servers have a leader, move this server's version-2 folders aside, keep myid, and start it: it gets the data from the leader.")},
    {.id = "epoch-file-unreadable",
     .harm = Harm::Stops,
     .signs = "currentEpoch|acceptedEpoch & IOException: Found ",
     .cause = QT_TRANSLATE_NOOP("Incident", "%1 could not start, because an epoch file is empty or holds no number."),
     .nextStep = kGetDataFromLeader},
    {.id = "checksum",
     .harm = Harm::Stops,
     .signs = "CRC check failed|CRC corruption|invalid magic number|mismatching magic headers & "
              "!problem reading snap file",
     .cause = QT_TRANSLATE_NOOP("Incident", "%1 found a transaction log or a snapshot damaged."),
     .nextStep = kGetDataFromLeader,
     .lesson = "scenarios/damaged-disks"},
    {.id = "log-cut-short",
     .harm = Harm::Stops,
     .signs = "Last transaction was partial|EOFException & Last transaction was partial|FileHeader.deserialize|"
              "inStreamCreated|Unable to load database|ZooKeeperServerMain & !@quorum|problem reading snap file|"
              "FileSnap",
     .cause = QT_TRANSLATE_NOOP(
         "Incident", "%1 found a transaction log that is empty or cut short, as after a full disk or a hard stop."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Free disk space first. If the server does not start, look in version-2 for a log.* file of size 0, and move only that one aside. Make a copy before any other repair."),
     .lesson = "scenarios/damaged-disks"},
    {.id = "history-has-gap",
     .harm = Harm::Stops,
     .signs = "Failed to process transaction type|Invalid Datatree, unable to find parent ; "
              "Committed proposal cached out of order & @loading",
     .cause = QT_TRANSLATE_NOOP(
         "Incident", "%1 could not start, because its snapshot and its transaction logs do not fit together."),
     .nextStep = kGetDataFromLeader,
     .lesson = "scenarios/damaged-disks"},
    {.id = "commit-out-of-order",
     .harm = Harm::Stops,
     .signs = "Committed proposal cached out of order",
     .cause = QT_TRANSLATE_NOOP(
         "Incident", "%1 was given a transaction that does not follow its last one, so its history has a gap."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Compare the last zxids of all servers, and back up the data directories. If the others have a leader, let this server get its data from that leader again.")},
    {.id = "snapshot-skipped",
     .harm = Harm::Refuses,
     .signs = "problem reading snap file|invalid snapshot|Invalid snapshot",
     .cause = QT_TRANSLATE_NOOP("Incident", "%1 could not read a snapshot, and skipped it."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Unless the quote gives another reason, it is cut short, as after a full disk or a stop while it was written. That does no harm as long as an older snapshot and the later transaction logs exist.")},
    {.id = "digest-mismatch",
     .harm = Harm::Blocks,
     .signs = "First digest mismatch|Digests are not matching",
     .cause = QT_TRANSLATE_NOOP(
         "Incident",
         "%1 computed a different digest of the tree than the one in a transaction, so its data may differ from the leader's."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Compare the digest and the number of znodes on all servers. Some releases report false mismatches, so check the release notes before you resynchronize this server.")},
    {.id = "disk-error",
     .harm = Harm::Stops,
     .signs = "Input/output error|Stale file handle|Structure needs cleaning|输入/输出错误 & @server",
     .cause = QT_TRANSLATE_NOOP("Incident", "%1 got an I/O error from its disk."),
     .nextStep = QT_TRANSLATE_NOOP("Incident", "Check the kernel log and the volume of the data directories.")},
    {.id = "files-removed",
     .harm = Harm::Stops,
     .signs = "NoSuchFileException|No such file or directory|cannot find the|没有那个文件|系统找不到 & "
              "version-2 & @server",
     .cause = QT_TRANSLATE_NOOP("Incident", "%1 could not find a file or folder in its data directory."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Check whether something removes files there, such as a cleaner of /tmp or a second server with the same dataDir, and whether the volume is mounted."),
     .setting = "dataDir"},
    {.id = "no-readable-snapshot",
     .harm = Harm::Stops,
     .signs = "Not able to find valid snapshots",
     .cause = QT_TRANSLATE_NOOP("Incident", "%1 could not read any of its snapshots."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "The warnings above that line say why. Permissions or jute.maxbuffer may be the reason, so delete nothing yet."),
     .isVague = true},
    {.id = "file-unusable",
     .harm = Harm::Stops,
     .signs = "FileNotFoundException & version-2 & @server",
     .cause = QT_TRANSLATE_NOOP("Incident", "%1 could not open a file in its data directory."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Java calls every such failure FileNotFoundException. The system's reason is in parentheses after the path."),
     .setting = "dataDir",
     .isVague = true},
    {.id = "load-failed",
     .harm = Harm::Stops,
     .signs = "Unable to load database on disk|Unable to access datadir",
     .cause = QT_TRANSLATE_NOOP("Incident", "%1 could not load its data, and the quoted lines do not say why."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Find the exception below that line, with its last \"Caused by\". Permissions or a setting may be the reason, so delete nothing yet."),
     .setting = "dataDir",
     .isVague = true},
    {.id = "thread-died",
     .harm = Harm::Stops,
     .signs = "Severe unrecoverable error",
     .cause = QT_TRANSLATE_NOOP("Incident", "%1 had an error that it cannot recover from."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Read the exception below that line, and check the disk and memory. The process may still run without serving, so restart it."),
     .isVague = true},
};

}  // namespace

std::span<const KnownProblem> storageProblems() { return kStorageProblems; }

}  // namespace zab::real

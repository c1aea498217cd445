// SPDX-License-Identifier: GPL-3.0-or-later
// The part of phrases_list.h that ZabLab adds to the output of zkCli commands (engine/script/zkcli).
ZAB_PHRASE(zkCliRedoes, 1, QT_TRANSLATE_NOOP("Engine", "This repeats: %1"))
ZAB_PHRASE(zkCliRunsAs, 1,
           QT_TRANSLATE_NOOP("Engine", "zkCli commands now run as %1. To switch, click another client."))
ZAB_PHRASE(zkCliSamePrompt, 2,
           QT_TRANSLATE_NOOP("Engine", "This prompt could also belong to %1. The command runs as %2."))
ZAB_PHRASE(zkCliOtherClient, 1, QT_TRANSLATE_NOOP("Engine", "%1 prints:"))
ZAB_PHRASE(zkCliNoSession, 1,
           QT_TRANSLATE_NOOP("Engine", "%1 can no longer send requests. Enter 'connect' to open a new session."))
ZAB_PHRASE(zkCliNoConnection, 1, QT_TRANSLATE_NOOP("Engine", "%1 lost its connection or could not connect."))
ZAB_PHRASE(zkCliStillConnecting, 1, QT_TRANSLATE_NOOP("Engine", "%1 is still trying to connect."))
ZAB_PHRASE(zkCliInterrupted, 1, QT_TRANSLATE_NOOP("Engine", "'%1' was interrupted and sends no more requests."))
ZAB_PHRASE(zkCliReplyComesLater, 2,
           QT_TRANSLATE_NOOP("Engine", "%1 has no reply to '%2' yet. Continue the run to see the result."))
ZAB_PHRASE(zkCliReplyIsGone, 1,
           QT_TRANSLATE_NOOP("Engine", "%1 got its reply, but too many others followed to show it."))
ZAB_PHRASE(zkCliCannotSave, 0,
           QT_TRANSLATE_NOOP("Engine", "ZabLab cannot save this request in a run. Check its arguments."))
ZAB_PHRASE(zkCliNoQuotas, 0,
           QT_TRANSLATE_NOOP(
               "Engine", "The console has no quota commands. To try quotas, connect the real zkCli to 'zab serve'."))
ZAB_PHRASE(zkCliReconfigNeedsSuper, 0,
           QT_TRANSLATE_NOOP(
               "Engine", "Only the superuser may reconfigure. In a sandbox, enter 'addauth digest super:test' first."))
ZAB_PHRASE(zkCliReconfigIsOff, 0,
           QT_TRANSLATE_NOOP("Engine", "This run has reconfigEnabled off. A new sandbox has it on."))
ZAB_PHRASE(zkCliKeepsTo, 2,
           QT_TRANSLATE_NOOP("Engine", "%1 has only the address of %2, so it will not move to another server."))
ZAB_PHRASE(zkCliNotLoopback, 0,
           QT_TRANSLATE_NOOP("Engine",
                             "Simulated clients are not on 127.0.0.1. Enter 'whoami' to see this client's address."))
ZAB_PHRASE(zkCliSpelling, 1, QT_TRANSLATE_NOOP("Engine", "The real zkCli accepts only the spelling '%1'."))
ZAB_PHRASE(zkCliTtlNeedsSetting, 0,
           QT_TRANSLATE_NOOP("Engine", "A real server accepts a TTL only with zookeeper.extendedTypesEnabled=true."))
ZAB_PHRASE(zkCliVersion, 0, QT_TRANSLATE_NOOP("Engine", "This console follows the zkCli of ZooKeeper 3.8."))
ZAB_PHRASE(
    zkCliIgnoresOption, 1,
    QT_TRANSLATE_NOOP(
        "Engine",
        "The console ignores zkCli's option %1. For another timeout or a read-only client, enter a line such as 'C2 connect timeout 30s read-only'."))
ZAB_PHRASE(zkCliLacksFlag, 1,
           QT_TRANSLATE_NOOP("Engine",
                             "zkCli has had '%1' since 3.8.5, but the console reads and writes data only as text."))

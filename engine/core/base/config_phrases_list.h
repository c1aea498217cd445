// SPDX-License-Identifier: GPL-3.0-or-later
// The part of phrases_list.h about zoo.cfg and server ids (engine/script).
ZAB_PHRASE(warningAbout, 1, QT_TRANSLATE_NOOP("Engine", "warning: %1"))
ZAB_PHRASE(settingNotSimulated, 1,
           QT_TRANSLATE_NOOP("Engine", "ZabLab does not simulate %1, so the default value is used"))
ZAB_PHRASE(settingUnknown, 1, QT_TRANSLATE_NOOP("Engine", "ZabLab does not recognize the setting %1, so it is ignored"))
ZAB_PHRASE(settingMisspelled, 2, QT_TRANSLATE_NOOP("Engine", "ZooKeeper ignores %1 in a zoo.cfg: use %2 instead"))
ZAB_PHRASE(settingIsJvmOnly, 1,
           QT_TRANSLATE_NOOP(
               "Engine", "%1 has no effect in a zoo.cfg: pass it to zab serve with --set, and to ZooKeeper with -D"))
ZAB_PHRASE(settingCountsOnlyHere, 1,
           QT_TRANSLATE_NOOP("Engine", "%1 takes effect in this .lab file, but not in a real zoo.cfg"))
ZAB_PHRASE(settingIsForServe, 1, QT_TRANSLATE_NOOP("Engine", "only zab serve uses %1: a simulated run ignores it"))
ZAB_PHRASE(settingIsRepeated, 2, QT_TRANSLATE_NOOP("Engine", "%1 is set again on line %2, and the last value wins"))
ZAB_PHRASE(settingFallsBack, 3, QT_TRANSLATE_NOOP("Engine", "ZooKeeper cannot parse the value %1, so it uses %2=%3"))
ZAB_PHRASE(settingKeepsText, 1,
           QT_TRANSLATE_NOOP("Engine", "ZooKeeper treats quotes and comments as part of the value of %1"))
ZAB_PHRASE(valueNotSimulated, 1,
           QT_TRANSLATE_NOOP("Engine", "ZabLab does not simulate this value and uses the default instead: %1"))
ZAB_PHRASE(backslashJoinsLines, 0,
           QT_TRANSLATE_NOOP("Engine", "this line ends with a backslash, so ZooKeeper would join the next line to it"))
ZAB_PHRASE(portsMustDiffer, 0,
           QT_TRANSLATE_NOOP("Engine",
                             "ZooKeeper rejects this line: the quorum port and the election port must differ"))
ZAB_PHRASE(zooKeeperWouldRefuse, 1, QT_TRANSLATE_NOOP("Engine", "ZooKeeper would reject this file: %1"))
ZAB_PHRASE(commentIsInValue, 0,
           QT_TRANSLATE_NOOP("Engine",
                             "a comment after a value becomes part of the value, so put the comment on its own line"))
ZAB_PHRASE(spaceIsInValue, 0, QT_TRANSLATE_NOOP("Engine", "the space at the end of this line is part of the value"))
ZAB_PHRASE(valueIsInvalid, 2, QT_TRANSLATE_NOOP("Engine", "%1 is not a valid value for %2"))
ZAB_PHRASE(settingIsMissing, 1, QT_TRANSLATE_NOOP("Engine", "%1 is missing"))
ZAB_PHRASE(badUnicodeEscape, 0,
           QT_TRANSLATE_NOOP("Engine", "\\u needs four hexadecimal digits; write a backslash as \\\\"))
ZAB_PHRASE(observersNeedVoters, 0,
           QT_TRANSLATE_NOOP("Engine", "observers require at least two voters, or standaloneEnabled=false"))
ZAB_PHRASE(needsMultiAddress, 0,
           QT_TRANSLATE_NOOP(
               "Engine",
               "ZooKeeper accepts multiple addresses only with the Java option -Dzookeeper.multiAddress.enabled=true"))
ZAB_PHRASE(serversInTwoPlaces, 0,
           QT_TRANSLATE_NOOP(
               "Engine",
               "the file lists servers and also names a dynamicConfigFile, so ZabLab ignores the dynamicConfigFile"))
ZAB_PHRASE(notForDynamicFile, 1, QT_TRANSLATE_NOOP("Engine", "%1 does not belong in a dynamicConfigFile"))
ZAB_PHRASE(idTooLargeForTtl, 0, QT_TRANSLATE_NOOP("Engine", "extendedTypesEnabled requires server ids of 254 or less"))
ZAB_PHRASE(dynamicFileUnreadable, 1,
           QT_TRANSLATE_NOOP("Engine", "cannot read the dynamicConfigFile %1: copy it to the same folder as this file"))
ZAB_PHRASE(inDynamicFile, 2, QT_TRANSLATE_NOOP("Engine", "on line %1 of the dynamicConfigFile: %2"))
ZAB_PHRASE(aServerId, 0, QT_TRANSLATE_NOOP("Engine", "a server id (an integer other than -1)"))
ZAB_PHRASE(tooManyServers, 1, QT_TRANSLATE_NOOP("Engine", "ZabLab simulates at most %1 servers"))
ZAB_PHRASE(serverHasNoLine, 1, QT_TRANSLATE_NOOP("Engine", "there is no server.%1 line"))
ZAB_PHRASE(serversLineDiffers, 0,
           QT_TRANSLATE_NOOP("Engine", "the 'servers' line and the server.N lines name different servers"))
ZAB_PHRASE(weightOfNoVoter, 1, QT_TRANSLATE_NOOP("Engine", "%1 does not refer to a voter, so it has no effect"))
ZAB_PHRASE(
    optionsDecideServers, 0,
    QT_TRANSLATE_NOOP(
        "Engine",
        "this .lab file lists no servers, so the command-line options apply: add 'servers 1' for a standalone server"))
ZAB_PHRASE(dynamicFileListsNobody, 0, QT_TRANSLATE_NOOP("Engine", "the dynamicConfigFile has no server.N line"))
ZAB_PHRASE(aServerWithWeight, 2, QT_TRANSLATE_NOOP("Engine", "a server (%1) and its weight (0 to %2), such as S1=2"))
ZAB_PHRASE(
    maxServersNeeds, 0,
    QT_TRANSLATE_NOOP("Engine",
                      "maxServers requires 'set reconfigEnabled yes', server ids from 1 without gaps, and no groups"))
ZAB_PHRASE(noRoomForServer, 1, QT_TRANSLATE_NOOP("Engine", "another server requires 'set maxServers %1' in the setup"))
ZAB_PHRASE(nextServerIs, 1, QT_TRANSLATE_NOOP("Engine", "the next server to add is %1"))
ZAB_PHRASE(standaloneCannotGrow, 0, QT_TRANSLATE_NOOP("Engine", "no server can join a standalone server"))
ZAB_PHRASE(eurekaCannotGrow, 0, QT_TRANSLATE_NOOP("Engine", "no server can be added while Eureka runs"))
ZAB_PHRASE(
    shellLineInFile, 0,
    QT_TRANSLATE_NOOP(
        "Engine",
        "this shell command works only in the console; in a file, write 'start S1', 'crash S1' or 'expect leader S1'"))
ZAB_PHRASE(portIsShared, 3,
           QT_TRANSLATE_NOOP("Engine", "%1 already uses port %2 on %3: servers on the same host need different ports"))
ZAB_PHRASE(
    fileIsYaml, 0,
    QT_TRANSLATE_NOOP(
        "Engine",
        "this looks like YAML for Compose or Kubernetes, but ZabLab needs a zoo.cfg: copy the settings into one, each on its own line, such as server.1=zk1:2888:3888"))

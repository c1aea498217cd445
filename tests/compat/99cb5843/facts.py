# SPDX-License-Identifier: GPL-3.0-or-later
"""What the files of commit 99cb5843 must contain. README.md says the same in words."""
from helpers import (SITE, actions, answers, changes, check, code, code_rows, explained, follows_the_manual, opens,
                     opens_at, opens_in, picture, progress_after, read, run, same, write, zab, zablab)

STUDENTS = {
    "codes-gbk.csv": ["欧阳娜娜", "陈晓", "王喆", "刘堃"],
    "codes-cells.csv": ["Nia", "Nia", "Okoro Chi"],
    "codes-1252.csv": ["Søren Åberg", "François Lefèvre", "Siobhán O’Néill", "João Gonçalves"],
}


@opens("statements.lab")
def statements() -> None:
    script = read("statements.lab")
    zab("run statements.lab --quiet")
    zab("run - --quiet", 1, stdin=script.replace("crash S1 drop-acks", "crash S1"))
    zab("run - --quiet", 1, stdin=script.replace("crash S1\n", "crash S1 drop-acks\n"))
    check("start eureka matters", run("zab run - --quiet", script.replace("\nstart eureka", "")).returncode)
    opens_in("statements.lab --branch 2", "sequence", other="writes")


@opens("sandbox.lab", "sandbox-code.txt")
def sandbox() -> None:
    same("the actions", actions("sandbox.lab --branch 2"),
         ["start eureka", "C1 connect S5", "crash S1", "crash S2", 'C1 create /menu "pizza"', "crash S3 drop-acks"])
    for point in ["sandbox.lab --at here", code("sandbox")]:
        shown, _ = opens_in(point, "sequence")
        check(f"what {point} shows", "CONNECTIONLOSS" in shown and "pizza" in shown)
    found = opens_at("sandbox.lab", 2_509_950)
    for name, values in [("Undecided", ["1.2"]), ("TooFewRun", [2, 3]), ("Down", [["S1", "S2", "S3"]])]:
        same(f"the change {name}", changes(found).get(name), values)
    check("every change has a text", all(sentence["text"] for sentence in found["changes"]))
    same("the first question", found["answers"][0]["question"]["id"], "WhyNoLeader")
    same("changes with a subject", explained("sandbox.lab S4 --at here")["changes"], [])


@follows_the_manual
def links_and_views() -> None:
    first, again, *others = (picture(f"{SITE}#guide={name}")
                             for name in ["zxid-bits", "zxid-bits", "old-leader-never", "split-brain"])
    check("links to the study guide", first == again and len({first, *others}) == 3)
    zablab(f"{SITE}#guide=none-such --screenshot shot.png", 2)
    link = f"{SITE}#lesson=9&step=3&view="
    check("a link to the Sequence view", picture(link + "sequence") != picture(link + "logs"))
    write("plain.lab", "servers 3\nstart all\nrun 1s\n")
    check("zablab --view sequence", picture("plain.lab --view sequence") != picture("plain.lab --view logs"))


@opens("ZabLab.conf", "study.zabprogress")
def progress() -> None:
    stored = read("ZabLab.conf")
    first, again, *others = (picture(f"{SITE}#guide=old-leader-never", settings)
                             for settings in [stored, stored, stored.replace("half-right", "wrong"), ""])
    check("the window uses a stored judgment", first == again and len({first, *others}) == 3)
    added = progress_after("study.zabprogress")
    same("the file gives the stored progress", added, answers(stored))
    same("its code wins", code_rows(write("win.txt", "Me " + added["challenges/new-leader/code"]))[0][2], "won")
    own = ("[answers]\nformat=2\nchallenges\\new-leader\\moves=4\nguide\\zxid-bits\\said=wrong\n"
           "lessons\\largest-id\\ask1\\day=2027-01-05\nlessons\\largest-id\\ask1\\right=true\n")
    merged = progress_after("study.zabprogress", own)
    wanted = {"challenges/new-leader/moves": "1", "guide/zxid-bits/said": "wrong",
              "lessons/largest-id/ask1/right": "true", "lessons/largest-id/ask2/right": "false"}
    same("adding to other progress", {key: merged.get(key) for key in wanted}, wanted)


@opens(*STUDENTS)
def lists() -> None:
    for name, students in STUDENTS.items():
        encoding = {"codes-gbk.csv": "gbk", "codes-1252.csv": "windows-1252"}.get(name, "utf-8")
        same(name, [row[1:3] for row in code_rows(f"{name} --encoding {encoding}")], [[student, "won"] for student in students])

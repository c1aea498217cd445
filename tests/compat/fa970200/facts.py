# SPDX-License-Identifier: GPL-3.0-or-later
"""What the files of commit fa970200 must contain. README.md says the same in words."""
import csv
import json
import re
import socket
from pathlib import Path
from xml.etree import ElementTree

from helpers import (SITE, Json, after_opening, check, code, code_rows, draws, edited, explained, faults,
                     follows_the_manual, has, is_chinese, journal, labels, of_kind, opens, opens_at, opens_in, pick,
                     picture, python_with_kazoo, read, same, sandbox_option, svg, trace, write, zab, zablab)

ACTIONS = ['C1 create /menu "pizza"', 'C1 set /menu "noodles"', "traffic on", "crash S5 drop-queued",
           "partition S1 C1 | S2 S3 S4"]


def verdicts(rows: list[list[str]]) -> list[tuple[int, str, int]]:
    """Returns each row's line, its result, and the moves of a win."""
    return [(int(row[0]), row[2], int(re.findall(r"\d+", row[4])[0]) if row[2] == "won" else 0) for row in rows]


def window_uses(name: str, fact: str) -> None:
    whole = re.sub("  deed .*\n", "", read(name))  # Undo would fall back on these lines.
    first, again, without = (picture(write("w.lab", text)) for text in [whole, whole, re.sub(fact, "", whole)])
    check(f"the window uses '{fact.strip()}' of {name}", first == again != without)


@opens("sandbox.lab", "journal", "sandbox-code.txt")
def sandbox() -> None:
    for name in ["sandbox.lab", journal()]:
        events = trace(f"{name} --branch 2")
        same(f"the actions in {name}", [event["text"] for event in of_kind(events, "command")][2:], ACTIONS)
        same(f"the leaders in {name}", pick(of_kind(events, "leaderEstablished"), "at", "epoch"),
             [("S5", 1), ("S4", 2)])
    for point in ["sandbox.lab --at here", code("sandbox"), f"{SITE}#{code('sandbox')}"]:
        _, overview = opens_in(point, "all")
        has(f"the image of {point}", labels(overview), r"S4\|LEADING", r"S5\|DOWN", r"/menu\W+noodles", r"\|C4\|")
    opens_at("sandbox.lab", 9_687_635)
    window_uses("sandbox.lab", "  action .*\n")
    for subject in ["", "S1", "C1", "S1-S4", "1.2", "/menu"]:
        check(f"the subject '{subject}'", explained(f"sandbox.lab {subject} --branch 2")["answers"][0]["facts"])
    same("--at", pick([explained("sandbox.lab --at step600")], "step", "hasActionsAhead"), [(600, True)])
    zab("explain sandbox.lab S9", 2)


@opens("won-challenge.lab")
def won_challenge() -> None:
    draws("won-challenge.lab --at here --view overview", r"S2\|LEADING", r"S3\|DOWN")
    window_uses("won-challenge.lab", " or leader S2")


@opens("statements.lab")
def statements() -> None:
    zab("run statements.lab --quiet")
    opens_in("statements.lab", "all")
    start = "servers 3\neureka\nstart all\nrun 1s\nC1 connect\nrun 1s\n"
    for condition in ["stale-read", "backward-read", "missed-value", "unacknowledged-write", "lost-write",
                      "lost-acknowledged-write", "leaders 2", "no quorum", "holders /l 2", "C1 lookup eureka dead"]:
        zab("run - --quiet", 1, stdin=f"{start}expect {condition}\n")


@opens("codes.csv")
def codes() -> None:
    table = code_rows("codes.csv", 1)
    same("the class", verdicts(table), [(2, "won", 1), (2, "won", 1), (2, "won", 6), (3, "won", 1), (4, "won", 6),
                                        (5, "not won", 0), (6, "not checked", 0), (7, "not checked", 0)])
    same("the names", [table[0][1], table[3][1], table[7][1]], ["Ada Lovelace", "张三", "No Code"])
    same("the challenges", [[row[3] for row in table].index(row[3]) for row in table[:6]], [0, 1, 2, 1, 2, 0])
    Path("wide.csv").write_text(read("codes.csv"), "utf-16", newline="\r\n")
    same("the class in UTF-16", code_rows("wide.csv", 1), table)
    zab("check --codes setup.txt", 2)


@opens("own-challenge.lab", "impossible-challenge.lab", "own-codes.txt")
def own_challenges() -> None:
    zab("check own-challenge.lab impossible-challenge.lab --one-language")
    for old, new in [("moves 3", "moves 2"), ("allow crash", "allow cut"), ("S1 S2 S3", "S1 S2")]:
        zab(f"check {edited('own-challenge.lab', old, new)} --one-language", 1)
    table = code_rows("own-codes.txt own-challenge.lab", 1)
    same("an own challenge", verdicts(table), [(1, "won", 3), (2, "not won", 0)])
    same("its title", table[0][3], "Pull the <b>plug</b> & 拔掉")
    same("without its file", verdicts(code_rows("own-codes.txt", 1)), [(1, "not checked", 0), (2, "not checked", 0)])
    other_goal = edited("own-challenge.lab", "no quorum for 1s", "down S4")
    same("the lecturer's goal counts", verdicts(code_rows(f"own-codes.txt {other_goal}", 1))[0], (1, "not won", 0))
    draws(read("own-codes.txt").split()[1] + " --view overview", r"S1\|DOWN", r"S2\|DOWN", r"S5\|DOWN", r"S3\|LOOKING")


@opens("ZabLab.conf")
def progress() -> None:
    after = after_opening("", read("ZabLab.conf"))
    same("the best results after a start", re.findall(r"challenges.([\w-]+).moves=(\d+)", after),
         [("acknowledged-write", "6"), ("new-leader", "1"), ("two-leaders", "1")])
    wins = write("wins.txt", "Me " + " ".join(re.findall(r"zab1:[\w-]+", after)))
    same("the stored codes", verdicts(code_rows(wins)), [(1, "won", 6), (1, "won", 1), (1, "won", 1)])


@opens("codes.csv")
def links() -> None:
    win = re.findall(r"zab1:[\w-]+", read("codes.csv"))[1]
    groups = [["lesson=9", "lesson=no-answer"], ["lesson=0"], ["lesson=9&step=3&view=tree"],
              ["lesson=9&step=3&view=logs", "lesson=no-answer&view=logs&step=3"], ["lesson=9&step=4&view=logs"],
              ["challenge=6", "challenge=two-leaders"], ["challenge=1", "challenge=new-leader"], [win]]
    pictures = [{picture(f"{SITE}#{link}") for link in group} for group in groups]
    same("links to the same place", [len(group) for group in pictures], [1] * len(groups))
    same("links to different places", len(set().union(*pictures)), len(groups))
    check("a link with a code", picture(win) in pictures[-1])
    picture(f"{SITE}#lang=zh_CN&lesson=9")
    zablab(f"{SITE}#lesson=none-such --screenshot shot.png", 2)


@follows_the_manual
def explain() -> None:
    """This is the example in docs/cli.md."""
    script = "servers 3\nstart all\nrun 1s\ncrash S1\ncrash S2\nrun 20s\n"
    found = explained("- S3", script)
    same("the point", pick([found], "timeUs", "hasOpenQuestion", "hasActionsAhead"), [(21_000_000, False, False)])
    check("the step", found["step"] > 0)
    answer = found["answers"][0]
    question, repair = answer["question"], answer["repairs"][0]
    same("the question", (question["id"], question["values"], answer["isGeneric"]), ("WhyLooking", ["S3"], False))
    crashed = [fact for fact in answer["facts"] if fact["id"] == "HaveCrashed"]
    same("the reason", [(fact["values"], fact["event"] > 0, fact["step"] > 0) for fact in crashed],
         [([["S1", "S2"]], True, True)])
    same("the forecast", pick(answer["forecast"], "id", "values"), [("WontServe", [{"us": 30_000_000}, "S3"])])
    same("the repairs", [one["commands"] for one in answer["repairs"]], [["start S1"], ["start S2"]])
    sentences = [question, *answer["facts"], *answer["forecast"], repair["label"], repair["outcome"]]
    check("every sentence", all({"id", "values", "text"} <= sentence.keys() for sentence in sentences), sentences)
    zab("run - --quiet", stdin=script + "\n".join(repair["commands"]) + "\nrun until leader S3\n")
    chinese = explained("- S3 --lang zh_CN", script)["answers"][0]["question"]
    check("--lang", chinese["id"] == "WhyLooking" and is_chinese(chinese["text"]), chinese)


@opens("zab-test")
def record() -> None:
    name = "zab-test/repeated-warning-1.lab"
    same("the recorded fault", faults(name), [("C201", "create", "/servers/p-", 1)])
    check("the prepared znode", "hello 世界" in labels(svg(f"{name} --view tree --at here")))


def three_free_ports() -> int:
    """Returns the first of them."""
    while True:
        with socket.socket() as first, socket.socket() as second, socket.socket() as third:
            first.bind(("127.0.0.1", 0))
            port: int = first.getsockname()[1]
            try:
                second.bind(("127.0.0.1", port + 1))
                third.bind(("127.0.0.1", port + 2))
                return port
            except (OSError, OverflowError):
                continue


def count_in_junit(name: str, tag: str) -> int:
    return len(list(ElementTree.parse(name).iter(tag)))


@opens("setup.txt", "provider.py")
def test() -> None:
    provider, prepared = f"-- {python_with_kazoo()} provider.py", "test --setup setup.txt"
    lost, port = f"{prepared} --only 'on create /servers/p- lose reply'", three_free_ports()
    zab(f"{lost} --out warned --junit w.xml --client-port {port} {provider} once {port}", may_warn=True)
    check("a warning is saved", list(Path("warned").glob("*.lab")))
    same("a warning in JUnit", [count_in_junit("w.xml", tag) for tag in ["failure", "system-out"]], [0, 1])
    check("a FAIL: line", "registered twice" in zab(f"{lost} --out failed {provider} fail", 1))
    zab(f"{prepared} --service --settle 1s --only 'on create /servers/p- expire session after reply' --out service"
        f" {provider} service", 1)
    [kept] = Path("service").glob("*.lab")
    same("the service's fault", faults(str(kept)), [("C201", "create", "/servers/p-", 7)])
    zab(f"{prepared} --faults lose-request --budget 1 --junit s.xml --out sample {provider} once", 3)
    same("an untried fault in JUnit", count_in_junit("s.xml", "skipped"), 1)
    zab(f"test --setup {write('bad.txt', 'create /no/parent')} {provider} once", 2)


@opens("started", "counter", "class.zip")
def counter() -> None:
    python_with_kazoo()
    only = "--only 'on set /counter lose reply'"
    zab(f"assignment grade {only}", 1, cwd="started")
    zab(f"assignment grade class.zip --assignment ./counter --csv grades.csv {only} {sandbox_option()}", 3)
    table = sorted(list(csv.reader(read("grades.csv").splitlines(True)))[1:])
    same("the table", [(row[0].split("_")[0], row[1]) for row in table],
         [("Ada Lovelace", "incomplete"), ("Nothing", "no solution file"), ("Two Files", "not graded"),
          ("张三", "failed")])
    same("the files", [Path(cell).name for cell in table[0][7:9]], ["counter (1).py", "notes.md"])


@opens("copied-lock", "right-lock.py")
def lock() -> None:
    python_with_kazoo()
    zab("assignment grade copied-lock/starter.py --assignment ./copied-lock", 1)
    zab("assignment grade right-lock.py --assignment ./copied-lock --budget 1", 3)
    for name, folder in [("lock", "java"), ("./copied-lock", "copied-java")]:
        zab(f"assignment start {name} {folder} --java")
        check(f"the Java starter of {name}", "class Lock" in read(f"{folder}/Lock.java"))


def incident(line: str, stdin: str = "") -> Json:
    return json.loads(zab(f"incident {line} --json", stdin=stdin))


@opens("errors.log", "client.log", "logs.zip")
def incidents() -> None:
    found = incident("errors.log")
    same("problems", pick(found["problems"], "id", "setting", "servers", "times", "lines"),
         [("host-connection-limit", "maxClientCnxns", ["1"], 1, ["errors.log:1"])])
    problem = found["problems"][0]
    check("its time and quote", problem["at"] == 1772445600000 and "192.0.2.81" in problem["quotes"][0], problem)
    same("unexplained", (pick(found["unexplained"], "severity", "times"), found["unexplained_count"]),
         ([("exit", 1), ("error", 1), ("warning", 1)], 3))
    check("the exception", "no flux" in " ".join(found["unexplained"][0]["quotes"]))
    found = incident("client.log")
    same("a client's log", (pick(found["problems"], "id"), found["line_counts"]["client"]), ([("session-expired",)], 1))
    found = incident("", "Too many connections from /192.0.2.81 - max is 60\n")
    same("a line without a time", pick(found["problems"], "id"), [("host-connection-limit",)])
    found = incident("logs.zip")
    same("the outage", pick(found["without_leader"], "before", "after", "to", "only_for"),
         [("2", "3", 1797562032590, [])])
    same("the frozen leader", pick(found["paused"], "server"), [("2",)])
    same("lines", pick([found["line_counts"]], "read", "not_understood"), [(792, 0)])

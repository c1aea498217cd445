# SPDX-License-Identifier: GPL-3.0-or-later
"""What the files of commit 4d606d23 must contain. README.md says the same in words."""
import re

from helpers import (SITE, Json, actions, answers, check, code, code_totals, explained, follows_the_manual, has,
                     journal, opens, opens_at, picture, progress_after, read, run, same, svg, zab)

CHECKED_BY_EYE = ["tutorial.txt"]


def result(found: Json) -> Json:
    return {sentence["id"]: sentence["values"] for sentence in found["changes"][:found["resultLength"]]}


@opens("statements.lab")
def statements() -> None:
    script = read("statements.lab")
    zab("run statements.lab --quiet")
    zab("run - --quiet", 1, stdin=script.replace("S2 only", "S2"))
    zab("run - --quiet", 1, stdin=script.replace("C1 reconfig add S4\nrun until C1 reply OK\n", ""))
    check("maxServers limits add", run("zab run - --quiet", script.replace("maxServers 4", "maxServers 3")).returncode)


@opens("sandbox.lab", "journal")
def sandbox() -> None:
    for name in ["sandbox.lab", journal()]:
        same(f"the first ensemble of {name}", actions(f"{name} --branch 2"),
             ["C1 connect S1", 'C1 create /a "value 1"', "crash S5 drop-queued", "start S5", "C2 connect S1",
              'C1 set /a "set by C1"', 'C2 set /a "set by C2"', "C3 connect S1", 'C3 auth digest "super:test"',
              "add S6", "C3 reconfig add S6", "C3 reconfig remove S4"])
        same(f"the second ensemble of {name}", actions(f"{name} --branch 3"),
             ["C1 connect S1", 'C1 auth digest "super:test"', "add S6", "C1 reconfig add observers S6",
              "C2 connect S2 only", 'C2 create "/菜单" "noodles"', "crash S2 keep", "start S2"])
        opens_at(name, 4_870_798)
        same(f"the note in {name}", explained(f"{name} --at mark1")["timeUs"], 4_870_798)
    for flags in ["--markdown -", "--html -", "--at start..end --svg -"]:
        has(flags, zab(f"export sandbox.lab {flags} --lang en"), r"Experiment 1\b.*?S5", r"Experiment 2\b.*?race",
            r"Experiment 3\b.*?S6", r"Experiment 4\b.*?S4", "Experiment 2-1", "Ask who votes")


@opens("sandbox.lab")
def results() -> None:
    race = explained("sandbox.lab --branch 2 --at step294")
    same("the result of a race", result(race).get("WroteLast"), ["C2", "/a", "set by C2"])
    same("its promise", race["promise"]["id"], "PromisesOneOrder")
    voter = result(explained("sandbox.lab --branch 2 --at step374"))
    same("a new voter", voter.get("BecameVoters"), [["S6"], 4, 6])
    observer = result(explained("sandbox.lab --branch 3 --at step158"))
    same("a new observer", observer.get("BecameObservers"), [["S6"], 3, 5])
    removal = explained("sandbox.lab --branch 2")
    same("a removal", [result(removal).get(name) for name in ["WereRemoved", "TookOver"]],
         [[["S4"], 3, 5], ["S1", "S4"]])
    fields = {"id", "values", "text", "afterUs", "repeats"}
    check("the fields of a story", removal["story"] and all(fields <= line.keys() for line in removal["story"]))


@follows_the_manual
def explain() -> None:
    same("no promise", explained("-", "servers 3\nstart all\nrun 1s\n")["promise"], None)


@opens("race-code.txt", "members-code.txt", "observer-code.txt", "claim-code.txt")
def codes() -> None:
    for name, point in [("race", "--branch 2 --at step294"), ("members", "--branch 2 --at end"),
                        ("observer", "--at here")]:
        check(f"{name}-code.txt shows its point",
              svg(f"{code(name)} --view logs") == svg(f"sandbox.lab {point} --view logs"))
    for name, view, text in [("race", "writes", "set by C2"), ("members", "overview", "S6"),
                             ("observer", "election", "OBSERVING|noodles"), ("claim", "election", r"1\.9")]:
        shown = svg(code(name))
        check(f"{name}-code.txt opens in its view",
              shown == svg(f"{code(name)} --view {view}") and re.search(text, shown))


@opens("corrections-links.txt")
def links() -> None:
    runs = [picture(SITE + link) for link in read("corrections-links.txt").split()]
    check("each link in the corrections opens another run", len(set(runs)) == len(runs) == 11)
    check("&run opens the run, and not the entry", picture(f"{SITE}#guide=leader-newest") not in runs)


@opens("form.csv")
def form() -> None:
    same("a form's header and running number", code_totals("form.csv"), ["1", "1"])


@opens("ZabLab.conf", "study.zabprogress")
def progress() -> None:
    stored = read("ZabLab.conf")
    variants = [stored, stored, stored.replace("=wrong", "=right"), stored.replace("newest-2", "newest"), ""]
    first, again, *others = (picture(f"{SITE}#guide=leader-newest", settings) for settings in variants)
    check("the window uses the judgment of a revised claim", first == again and len({first, *others}) == 4)
    same("the file gives the stored progress", progress_after("study.zabprogress"), answers(stored))

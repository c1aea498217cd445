# SPDX-License-Identifier: GPL-3.0-or-later
"""What the files of commit 16d64c38 must contain. README.md says the same in words."""
import re
from pathlib import Path

from helpers import (SETTINGS, SITE, actions, answers, changes, check, code, code_totals, edited, explained,
                     follows_the_manual, journal, keeps_the_later_place, labels, narration, opens, opens_at, pdf,
                     picture, read, same, store, svg, zab, zablab)

# Each share code has its time, and may be at a caption.
CODES = {
    "purpose": (2_066_800, "10"), "copies": (254_628, "6"), "aside": (251_638, "3.2"), "own": (258_790, "1.2"),
    "everything": (251_638, None), "branch": (251_638, None), "sandbox": (1_994_751, None),
}


def texts(line: str) -> list[str]:
    return labels(svg(line)).split("|")


def details(shown: list[str]) -> set[str]:
    """A zxid and one of ZooKeeper's states stand for their details."""
    signs = {"zxids": r"\b1\.2\b", "states": "FOLLOWING"}
    return {name for name, sign in signs.items() if re.search(sign, " ".join(shown))}


def numbers(line: str) -> list[str]:
    return re.findall(r"(?m)^#{2,} \D*?\b(\d+[a-z]?)\b", narration(line))


@opens("statements.lab")
def statements() -> None:
    zab("check statements.lab --one-language")
    wanted = {"0.1": "Aside zero.", "1": "Caption one.", "1.1": "Aside one A.", "1.2": "Aside one B.",
              "2": "Caption two."}
    shown = {point: texts(f"statements.lab --at text{point}") for point in [*wanted, "3", "1.1 --everything"]}
    for point, text in wanted.items():
        check(f"text{point} is {text}", text in shown[point], shown[point])
    for point, names in [("1.1", set()), ("1.2", {"zxids"}), ("3", {"zxids", "states"}),
                         ("1.1 --everything", {"zxids", "states"})]:
        same(f"the details at text{point}", details(shown[point]), names)
    check("an aside is translated", "旁白甲。" in svg("statements.lab --at text1.1 --lang zh_CN"))
    same("invited commands", actions("statements.lab")[2:], ["crash S3", "start S3", "cut S1-S3", "heal S1-S3"])
    second, step = picture("statements.lab --beat 2"), explained("statements.lab --at text2")["step"]
    check("--beat does not count asides", second == picture(f"statements.lab --at {step}"))
    check("invite marks what to click", second != picture(edited("statements.lab", "invite\n", "") + " --beat 2"))
    check("a web page has the address #text1.2", 'data-text="1.2"' in zab("export statements.lab --html -"))


@follows_the_manual
def names_of_details() -> None:
    names = ("servers roles power states zxids epochs rounds sync packets calls acks queues logs sessions timeouts"
             " threads versions")
    zab("run - --quiet",
        stdin=f'servers 3\ndetails {names}\nstart all\nC1 connect S1\nrun 1s\nsay "Click."\ninvite\nC1 crash\n')


@opens("lesson.lab")
def lesson() -> None:
    shown = {point: texts(f"lesson.lab --at {point}") for point in ["here", "mark1"]}
    for point in shown:
        check(f"{point} in lesson.lab is the aside", "Aside one B." in shown[point], shown[point])
    text = narration("lesson.lab")
    for wanted in [*re.findall(r'(?m)^(?:say|aside) "(.*)"', read("statements.lab")), "Stop at the aside"]:
        check(f"lesson.lab has {wanted}", wanted in text)
    same("its branch", actions("lesson.lab --branch 2")[2:], ["crash S2 drop-queued drop-acks"])
    same("with the word everything", details(shown["here"]), {"zxids", "states"})
    same("without it", details(texts(edited("lesson.lab", " everything", "") + " --at here")), {"zxids"})


@opens("sandbox.lab", "journal")
def sandbox() -> None:
    for name in ["sandbox.lab", journal()]:
        same(f"the actions of {name}", actions(f"{name} --branch 2"),
             ["C1 connect S1", 'C1 create /a "value 1"', "C2 connect S2", 'C1 set /a "set by C1" version 0',
              'C2 set /a "set by C2" version 0', "crash S5 drop-queued", "C3 connect S1", 'C3 auth digest "super:test"',
              "C3 reconfig remove S3", "C3 close", "crash S3 drop-queued drop-acks"])
        opens_at(name, 1_994_751)
        same(f"the race at the note in {name}", changes(explained(f"{name} --at mark1")).get("WonRace"), ["C2", "/a"])
        check(f"the note names a result in {name}", re.search(r"(?m)^#.*\b2\b.*Who wins\?", narration(name)))
    kept = edited("sandbox.lab", " cleared S3", "")
    check("S3 is cleared away", "S3" not in texts("sandbox.lab --at here") and "S3" in texts(f"{kept} --at here"))


@opens("sandbox.lab", "sandbox-code.txt")
def results() -> None:
    def page_sizes(flags: str) -> list[tuple[int, ...]]:
        boxes = re.findall(rb"/MediaBox *\[ *0 0 ([\d.]+) ([\d.]+)", pdf(f"export sandbox.lab {flags} --handout"))
        return [tuple(round(float(side)) for side in box) for box in boxes]

    for name, line in [("sandbox.lab", "sandbox.lab"), ("sandbox-code.txt", code("sandbox"))]:
        same(f"the numbers of results in {name}", numbers(line), ["1", "2", "3a", "3b", "3c"])
    same("--omit keeps the other numbers", numbers("sandbox.lab --omit 1,3b"), ["2", "3a", "3c"])
    whole = page_sizes("--paper a4")
    same("A4", set(whole), {(595, 842)})
    same("Letter", set(page_sizes("--paper letter")), {(612, 792)})
    check("--omit shortens a handout", 0 < len(page_sizes("--paper a4 --omit 1,3a,3b")) < len(whole))
    for wrong in ["--omit 99", "--paper napkin"]:
        zab(f"export sandbox.lab --handout wrong.pdf {wrong}", 2)
    check("a refusal writes nothing", not Path("wrong.pdf").exists())


@opens(*(f"{name}-code.txt" for name in CODES))
def codes() -> None:
    found = {name: opens_at(f"{name}-code.txt", time_us) for name, (time_us, _) in CODES.items()}
    for name, (_, caption) in CODES.items():
        if caption:
            step = explained(f"{code(name)} --at text{caption}")["step"]
            same(f"{name}-code.txt is at caption {caption}", found[name]["step"], step)
    check("a code keeps Show everything",
          svg(code("everything")) == svg(code("aside") + " --everything") != svg(code("aside")))
    same("a branch at an aside", changes(found["branch"]).get("Down"), [["S2"]])
    same("a code keeps its script's details", details(texts(code("own"))), {"zxids"})
    servers = {text for text in texts(code("sandbox")) if re.fullmatch(r"S\d", text)}
    same("a sandbox's code keeps S3 cleared away", servers, {"S1", "S2", "S4", "S5"})


@opens("purpose-code.txt", "copies-code.txt", "aside-code.txt")
def links() -> None:
    seen = {picture(f"{SITE}#lesson=5&step=3")}
    for name, link in [("purpose", "lesson=purpose&step=10"), ("copies", "lesson=copies&step=6"),
                       ("aside", "lesson=5&step=3.2")]:
        seen.add(shown := picture(f"{SITE}#{link}"))
        check(f"#{link} opens what {name}-code.txt opens", shown == picture(f"{SITE}#{code(name)}"))
    same("each link opens another point", len(seen), 4)


@opens("form.csv")
def form() -> None:
    same("three answers of two students", code_totals("form.csv"), ["2", "2"])


@opens("ZabLab.conf", "study.zabprogress", "end.zabprogress")
def progress() -> None:
    stored, place = read("ZabLab.conf"), "lessons/majority-of-disks 5"
    first, again, *others = (picture("", stored.replace(place, other))
                             for other in [place, place, "lessons/zxid 1", "end", ""])
    check("Home uses the stored place", first == again and len({first, *others}) == 4)
    keeps_the_later_place("first-hour", place)
    store(stored)
    zablab(f"{SITE}#lesson=8 --headless pictures --size 1024x600")
    same("--headless stores no progress", answers(read(SETTINGS)), answers(stored))

# SPDX-License-Identifier: GPL-3.0-or-later
"""What the files of commit 78a8a5af must contain. README.md says the same in words."""
import html
import re

from helpers import (SITE, actions, changes, check, code, edited, explained, follows_the_manual, journal,
                     keeps_the_later_place, narration, opens, opens_at, pdf, picture, read, run, same, svg, zab)

TITLE, ANSWER = 'Who counts <b>ACKs</b>? "多数"', "Three of five: a \\ b & café 🙂"
# The share code of each story has its time and its caption.
STORIES = {"zab": (17_440_253, 16), "election": (257_320, 9), "registry": (282_011, 4), "cap": (19_745_347, 9)}


def sections(text: str) -> dict[str, str]:
    """Returns each result of a narration by its number."""
    parts = re.split(r"(?m)^#{3,} \D*?\b(\d+[a-z]?)\b", text)
    return dict(zip(parts[1::2], parts[2::2]))


def answer(section: str) -> str:
    return re.findall(r"(?m)^\*\*(.*)\*\*$", section)[-1]


@opens("choices.lab", "journal", "sandbox-code.txt")
def choices() -> None:
    for name in ["choices.lab", journal()]:
        found = sections(narration(name))
        same(f"the results of {name}", list(found), ["1", "2", "3a", "3b"])
        check(f"the titles in {name}",
              TITLE in found["1"].splitlines()[0] and "Back again" in found["3b"].splitlines()[0])
        same(f"the edited answer in {name}", answer(found["1"]), ANSWER)
        same(f"the topic in {name}", set(re.findall(r"\bC\d|/lock", answer(found["2"]))), {"C1", "C2", "C3"})
        same(f"the line in {name}", set(re.findall(r"\b[CS]\d|/lock", answer(found["3a"]))), {"C3", "/lock"})
        opens_at(name, 14_043_515)
    opens_at("sandbox-code.txt", 14_043_515)
    plain = "".join(sections(narration(code("sandbox"))).values())
    check("a share code carries no choices", plain and not any(own in plain for own in [TITLE, ANSWER, "Back again"]))
    zab("run " + edited("choices.lab", "version 5", "version 999"), 2)
    done = run(f"zab export {edited('choices.lab', 'seed 1', 'seed 2')} --markdown -")
    check("a run that plays differently warns, and keeps the words",
          done.stderr and all(own in done.stdout for own in ["多数", "café", "Back again"]))


@opens("choices.lab")
def exports() -> None:
    other_view = edited("choices.lab", 'view "tree" named', 'view "logs" named')
    board, other_board = (svg(f"{name} --at start..end --branch 2") for name in ["choices.lab", other_view])
    check("a storyboard has the edited answer", ANSWER in html.unescape(board))
    check("a result keeps its view", board != other_board)
    page = zab("export choices.lab --html -")
    check("a web page has the words, as text", TITLE in html.unescape(page) and "<b>ACKs" not in page)
    pdf("export choices.lab --handout")
    same("--omit 3 leaves out 3a and 3b", list(sections(narration("choices.lab --omit 3"))), ["1", "2"])
    wanted = {"TookOver": "servers", "StoppedSafely": "requests", "ValueStays": "data", "SessionSurvived": "sessions",
              "KeptTurn": "locks", "KeptPlace": "locks"}
    found = explained("choices.lab --at step377")["changes"]
    same("topics in JSON", {one["id"]: one["topic"] for one in found if one["id"] in wanted}, wanted)
    same("the id of the stored line", changes(explained("choices.lab --at step508")).get("KeptPlace"), ["C3", "/lock"])


@opens("stale-read.lab")
def stale_read() -> None:
    text = narration("stale-read.lab")
    found = sections(text)
    same("the results of stale-read.lab", list(found), ["1a", "1b"])
    same("the edit is told once", text.count("Four servers are enough to commit."), 1)
    check("the read is stale", "value 1" in answer(found["1b"]), found["1b"])


@opens("statements.lab")
def statements() -> None:
    zab("check statements.lab --one-language")
    same("invited commands", len(actions("statements.lab")[2:]), 10)
    uninvited = edited("statements.lab", "invite\n", "")
    check("invite offers a line to type in", picture("statements.lab --beat 1") != picture(f"{uninvited} --beat 1"))
    zab("run --quiet " + edited("statements.lab", "because S3 LEADING", "because S1 LEADING"), 1)
    addresses = set(re.findall(r'data-text="([\d.]+)"', zab("export statements.lab --html -")))
    same("a web page has the addresses #textN", addresses, {*map(str, range(1, 12)), "10.1"})
    check("zablab takes --everything",
          picture("statements.lab --beat 2") != picture("statements.lab --beat 2 --everything"))


@follows_the_manual
def names_of_details() -> None:
    zab("run - --quiet", stdin="servers 3\ndetails ballots phases tokens eureka scores\nstart all\n")


@opens("typed.lab", "typed-code.txt")
def typed() -> None:
    same("the typed branch", actions("typed.lab --branch 2")[-2:], ["C1 create /menu null", 'C1 set /menu "rice"'])
    opens_at("typed.lab", 269_835)
    created = [one["values"][:2] for one in opens_at("typed-code.txt", 301_276)["changes"] if one["id"] == "Created"]
    check("a typed request in a code", ["C2", "/mine"] in created, created)


@opens("excerpt.lab")
def excerpt() -> None:
    same("the excerpt", actions("excerpt.lab")[-2:], ["C3 lock /lock", "crash S5 drop-queued"])
    same("its aside follows the setup", explained("excerpt.lab --at text0.1")["timeUs"], 668_933)


@opens(*(f"{name}-code.txt" for name in STORIES))
def stories() -> None:
    seen = {picture(f"{SITE}#lesson=cap&step=8")}
    for name, (time_us, caption) in STORIES.items():
        step = explained(f"{code(name)} --at text{caption}")["step"]
        same(f"{name}-code.txt is at caption {caption}", opens_at(f"{name}-code.txt", time_us)["step"], step)
        seen.add(picture(f"{SITE}#lesson={name}&step={caption}"))
    same("each link opens another point", len(seen), 5)


@opens("ZabLab.conf", "study.zabprogress", "end.zabprogress")
def progress() -> None:
    stored, place = read("ZabLab.conf"), "lessons/story-zab 16"
    homes = {picture("", stored.replace(place, other)) for other in [place, "lessons/story-cap 1", "end"]}
    same("Home uses the stored place", len(homes), 3)
    keeps_the_later_place("second-hour", place)

# SPDX-License-Identifier: GPL-3.0-or-later
"""What the files of commit 4b636281 must contain. README.md says the same in words."""
import html
import re

from helpers import (SITE, answers, changes, check, code, edited, explained, follows_the_manual, handout, holds_at_end,
                     is_in_order, journal, last_zxids, narration, opens, opens_at, options, pages, picture,
                     progress_after, read, same, zab)

QUESTIONS = ['Who leads after <b>S1</b> & "S2" crash? 多数 a\\b *x* 🙂', "Does S2 lead again?", "TRUNC or SNAP?"]
SKILLS = "quorum commit zxid election read watch lock catching-up vote survival session".split()
# A table's history is played in the first second of its run.
TIME_IN_THE_HISTORY = r"\b0\.\d+ s\b"


def right_options(questions: list[list[str]]) -> list[tuple[int, list[int]]]:
    """Returns how many options each question has, and which are right."""
    return [(len(one), [number for number, option in enumerate(one, 1) if "**" in option]) for one in questions]


@opens("lecture.lab", "journal")
def lecture() -> None:
    for name in ["lecture.lab", journal()]:
        text = narration(name)
        check(f"the questions of {name}, in order", is_in_order(QUESTIONS, text), text)
        check(f"the note of {name}, and no marker", "Wait for hands" in text and "[question]" not in text)
        check(f"the history of {name} stays out of sight", not re.search(TIME_IN_THE_HISTORY, text), text)
        first, second = (changes(explained(f"{name} --branch 2{point}")) for point in [" --at mark2", ""])
        same(f"the first answer in {name}", first.get("TookOver"), ["S3", "S2"])
        same(f"the second answer in {name}", second.get("OldLeaderFollows"), ["S2", "S3"])
        same(f"the third answer in {name}", changes(opens_at(name, 7_520_892)).get("Discarded"), [["S1"], "S3", "5.3"])
    same("the history is no experiment", explained("lecture.lab --branch 2 --at mark1")["changes"], [])
    same("the first table", last_zxids("lecture.lab --branch 2", "logAppended", until_us=7_524_520),
         {"S1": "1.9", "S2": "1.9", "S3": "1.9", "S4": "1.8", "S5": "1.8"})
    holds_at_end("lecture.lab", 2, "leader S3", "S2 FOLLOWING", "znode /w9 on S4 S5")
    holds_at_end("lecture.lab", 3, "leader S3", "sync S1 SNAP", "no znode /t-5-3 on S1")


@opens("lecture.lab")
def questions() -> None:
    page = zab("export lecture.lab --html -")
    check("a web page has the questions, as text",
          all(one in html.unescape(page) for one in QUESTIONS) and "<b>S1</b>" not in page)
    printed = handout("lecture.lab")
    same("a handout does not vary", handout("lecture.lab"), printed)
    for question in ["Who leads after", *QUESTIONS[1:]]:
        check(f"the handout has {question}", handout(edited("lecture.lab", question, "Other words")) != printed)
        as_note = edited("lecture.lab", f"[question] {question}", question)
        check(f"{question} is a question, and not a note", handout(as_note) != printed)
    shown = picture("lecture.lab")
    check("the window shows the question", shown != picture(edited("lecture.lab", QUESTIONS[2], "DIFF or SNAP?")))
    check("a question is not a note", shown != picture(edited("lecture.lab", "[question] ", "")))


@opens("stopped.lab")
def stopped() -> None:
    same("the stopped table", last_zxids("stopped.lab --branch 2", "txnReplayed"),
         {"S1": "2.9", "S2": "2.8", "S3": "2.9", "S4": "2.5"})
    holds_at_end("stopped.lab", 2, "leader S3", "S4 OBSERVING")
    check("a question typed in Chinese",
          all("谁会成为 leader？" in narration(f"stopped.lab --lang {language}") for language in ["en", "zh_CN"]))


@opens("table-code.txt")
def table_code() -> None:
    same("its answer", changes(opens_at("table-code.txt", 8_371_720)).get("TookOver"), ["S3", "S2"])
    text = narration(code("table"))
    check("a code has neither the questions nor the history",
          "多数" not in text and not re.search(TIME_IN_THE_HISTORY, text), text)


@opens("statements.lab")
def statements() -> None:
    zab("check statements.lab --one-language")
    same("the disks", last_zxids("statements.lab", "txnReplayed"), {"S1": "1.9", "S2": "1.7", "S3": "2.2", "S4": "2.3"})
    same("the options and right answers of statements.lab", right_options(options("statements.lab")), [(6, [6])])
    zab("run --quiet " + edited("statements.lab", "logged 0x100000009", "logged 0x10000000a"), 1)
    same("explain takes a hexadecimal zxid", explained("statements.lab 0x200000003")["answers"],
         explained("statements.lab 2.3")["answers"])


@follows_the_manual
def disk_lines() -> None:
    for short, long in [("zxid 42", "log 1.1-1.42"), ("log 42", "log 1.1-1.42"), ("zxid 0x200000003", "log 2.1-2.3"),
                        ("log 2.1-5", "log 2.1-2.5"), ("zxid 5.2 6.2", "log 5.1-5.2 6.1-6.2")]:
        scripts = [f"servers 3\ndisk S1 {disk}\nstart all\nrun 1s\n" for disk in [short, long]]
        same(f"{short} means {long}", *(zab("run - --quiet --digest", stdin=script) for script in scripts))


@opens("problem-election.lab", "problem-lock.lab", "problem-code.txt")
def problems() -> None:
    zab("check problem-election.lab problem-lock.lab --one-language")
    election = options("problem-election.lab")
    same("the options and right answers of problem-election.lab", right_options(election), [(6, [4])])
    same("six counts of votes", [re.findall(r"\d+", option)[-1] for option in election[0]], list("000312"))
    for name, line in [("problem-lock.lab", "problem-lock.lab"), ("problem-code.txt", code("problem"))]:
        same(f"the options and right answers of {name}", right_options(options(line)), [(5, [1]), (5, [1])])
        found = opens_at(name, 406_539)
        check(f"{name} opens at its question, before another", found["hasOpenQuestion"] and found["hasQuestionAhead"])
    same("hasQuestionAhead at the end", explained("problem-lock.lab")["hasQuestionAhead"], False)


@follows_the_manual
def problem_links() -> None:
    """The manual lets another release make another problem from a seed, so no link's problem is pinned."""
    seen = {skill: picture(f"{SITE}#problem={skill}&seed=7") for skill in SKILLS}
    others = [picture(""), picture(f"{SITE}#problem=election&seed=8")]
    same("each skill has a link", len({*seen.values(), *others}), len(SKILLS) + 2)
    same("a link gives everyone the same problem", picture(f"{SITE}#problem=election&seed=7"), seen["election"])


@follows_the_manual
def worksheets() -> None:
    def sheets(flags: str) -> tuple[int, str]:
        return pages(f"worksheet --problems {flags} --out")

    one = sheets("election")
    same("the defaults are one sheet and seed 1001", sheets("election --sheets 1 --seed 1001"), one)
    same("each sheet begins a page", sheets("election --sheets 3")[0], 3 * one[0])
    others = map(sheets, ["election --seed 7", "election --key", "election --lang zh_CN", "election,catching-up"])
    same("--seed, --key, --lang and a list each change the sheet", len({one, *others}), 5)
    check("all has at least the eleven skills", sheets("all")[0] >= sheets(",".join(SKILLS))[0] > 1)
    for wrong in ["nonsense", "election --sheets 0"]:
        zab(f"worksheet --problems {wrong} --out wrong.pdf", 2)


@opens("ZabLab.conf", "skills.zabprogress")
def progress() -> None:
    stored = read("ZabLab.conf")
    weaker = stored.replace("streak=3", "streak=2")
    check("Home counts the mastered skill", picture("", stored) != picture("", weaker))
    same("the file gives the stored skills", progress_after("skills.zabprogress"), answers(stored))
    for day, streak in [("2027-01-03", "3"), ("2027-01-05", "2")]:
        found = progress_after("skills.zabprogress", weaker.replace("2027-01-04", day))
        same(f"the later day wins against {day}", found["skills/election/streak"], streak)

# SPDX-License-Identifier: GPL-3.0-or-later
"""What the files of commit d437365c must contain. README.md says the same in words."""
import datetime
import html
import json
import re

from helpers import (after_opening, changes, check, code, edited, explained, handout, holds_at_end, is_in_order,
                     journal, last_zxids, narration, opens, opens_at, options, picture, read, same, write, zab)

VOTES = ["谁会成为 leader？"]
CRASH = ['Who leads after <b>S2</b> & "S2" crash? 多数 a\\b *x* [y](z) 🙂', "Does S2 lead again?"]
RETURN = ["Does S1 keep 5.3?", "Homework: what if S3 crashes now?"]

FIRST, LAPTOP, LIBRARY = "first-day.zabprogress", "laptop.zabprogress", "library.zabprogress"
ELECTION, QUORUM, QUESTION, CLAIM = "skills/election", "skills/quorum", "lessons/largest-id/ask1", "guide/lock-znodes"
FIRST_DAY = 2461409  # This is 3 January 2027, as a Julian day.
# These are the answers as STAMP/DAY/RIGHT/CASES/SEED/QUESTION.
MASTERY = ["1798998701/2461409/1/1/7/0", "1798998704/2461409/1/4/880073/0", "1798998707/2461409/1/8/861279/0",
           "1798998710/2461409/1/2/559083/0"]
REVIEW, MISSED, SOLVED = ["1799085153/2461410/1/4/21/0"], ["1799085159/2461410/0/2/5/0"], ["1799085170/2461410/1/1/6/0"]
BEGUN = {ELECTION: MASTERY, QUESTION: ["1798998717/2461409/0/0/0/0"], CLAIM: ["1798998720/2461409/0/0/0/0"]}
ANSWERS = {
    FIRST: BEGUN,
    LAPTOP: {**BEGUN, QUORUM: SOLVED},
    LIBRARY: {**BEGUN, ELECTION: MASTERY + REVIEW, QUORUM: MISSED},
}
MERGED = {**BEGUN, ELECTION: MASTERY + REVIEW, QUORUM: MISSED + SOLVED}


def examples(name: str, questions: list[str], votes: int, crash: int, back: int, time_us: int) -> None:
    """`votes`, `crash` and `back` are the branches of the three examples."""
    text = narration(name)
    check(f"the questions of {name}, in order", is_in_order(questions, text), text)
    check(f"the note of {name}, and no marker",
          "Wait for hands" in text and "[question]" not in text and "(none)" not in text)
    page = zab(f"export {name} --html -")
    check(f"the web page of {name} has the questions, as text",
          all(one in html.unescape(page) for one in questions) and "<b>S2</b>" not in page)
    opens_at(name, time_us)
    same(f"the table of votes in {name}", last_zxids(f"{name} --branch {votes}", "txnReplayed", until_us=0),
         {"S1": "1.123", "S2": "1.123", "S3": "1.122"})
    same(f"the pasted block in {name}", last_zxids(f"{name} --branch {crash}", "logAppended", until_us=7_556_047),
         {"S1": "1.7", "S2": "1.7", "S3": "1.7", "S4": "1.6", "S5": "1.5"})
    for what, point, change, values in [("to the votes", votes, "FirstLeader", ["S2"]),
                                        ("before the dismissal", f"{crash} --at mark2", "TookOver", ["S3", "S2"]),
                                        ("to the reworded question", crash, "OldLeaderFollows", ["S2", "S3"])]:
        same(f"the answer {what} in {name}", changes(explained(f"{name} --branch {point}")).get(change), values)
    holds_at_end(name, crash, "leader S3", "S2 FOLLOWING", 'znode /w7 "value 1"')
    holds_at_end(name, back, "leader S3", "sync S1 DIFF", "znode /t-5-3 on S1")


@opens("lecture.lab", "journal")
def lecture() -> None:
    examples("lecture.lab", VOTES + CRASH + RETURN, votes=2, crash=3, back=4, time_us=224_103)
    examples(journal(), CRASH + RETURN + VOTES, votes=4, crash=2, back=3, time_us=7_500_000)


@opens("lecture.lab")
def questions() -> None:
    printed = handout("lecture.lab")
    same("a handout does not vary", handout("lecture.lab"), printed)
    for question in ["谁会成为", "Who leads after", CRASH[1], *RETURN]:
        check(f"the handout has {question}", handout(edited("lecture.lab", question, "Other words")) != printed)
    check("the window shows the question",
          picture("lecture.lab") != picture(edited("lecture.lab", "谁会成为", "Other words")))
    # Step 378 lies between the dismissal and the next question. A plain bookmark would leave the first one showing.
    dismissed = edited("lecture.lab", "\nshown 2\n", "\nshown 3\n")
    plain = edited(dismissed, ' "[question] (none)"', "")
    check("the dismissed question is not shown", picture(f"{dismissed} --at 378") != picture(f"{plain} --at 378"))


@opens("claim.lab", "claim-code.txt")
def claim() -> None:
    for name, line in [("claim.lab", "claim.lab"), ("claim-code.txt", code("claim"))]:
        opens_at(name, 294_974)
        check(f"the run of {name}", "/lock" in narration(line))
    holds_at_end("claim.lab", 2, "children /lock 2", "C2 waiting /lock")
    check("the document brings back its claim",
          picture("claim.lab") != picture(edited("claim.lab", " entry lock-each-client", "")))


@opens("problem.lab", "problem-code.txt")
def problem() -> None:
    zab("check problem.lab --one-language")
    for name, line in [("problem.lab", "problem.lab"), ("problem-code.txt", code("problem"))]:
        found = options(line)[0]
        same(f"the options of {name}", [re.search("DIFF|TRUNC|SNAP", one)[0] for one in found],
             ["DIFF", "TRUNC", "SNAP"])
        same(f"the right option of {name}", ["**" in one for one in found], [True, False, False])
        check(f"{name} opens at its question", opens_at(name, 1_721_201)["hasOpenQuestion"])


@opens("finding.lab")
def finding() -> None:
    check("the finding expects its violation", "expect violation leaderElected" in read("finding.lab"))
    zab("run finding.lab --quiet")


def histories(settings: str) -> dict[str, list[str]]:
    entries = re.findall(r"(?m)^(.*)\\history=(.*)$", settings)
    return {key.replace("\\", "/"): value.split() for key, value in entries}


@opens("ZabLab.conf", *ANSWERS)
def merging() -> None:
    alone = {name: after_opening(name) for name in ANSWERS}
    for name, wanted in ANSWERS.items():
        same(f"the answers in {name}", histories(alone[name]), wanted)
    merged = after_opening(LIBRARY, alone[LAPTOP])
    same("all answers after the laptop's file and the library's", histories(merged), MERGED)
    settings = alone[LIBRARY]
    for name in [LAPTOP, FIRST, LIBRARY]:
        settings = after_opening(name, settings)
    same("all answers after the other order, and older files", histories(settings), MERGED)
    stored = read("ZabLab.conf")
    same("the settings keep their answers beside an older file", histories(after_opening(FIRST, stored)), MERGED)
    same("the settings give the same Home as the files", picture("", stored), picture("", merged))


def home(name: str, entry: str, days: int, without: str = "") -> str:
    """Draws Home with one entry of a progress file, as if `days` had passed since the first day."""
    content = json.loads(read(name))
    fields = content["entries"][entry]
    shift = datetime.date.today().toordinal() + 1_721_425 - days - FIRST_DAY
    answers = [one.split("/", 2) for one in fields["history"].split() if one != without]
    fields["history"] = " ".join(f"{int(stamp) + 86_400 * shift}/{int(day) + shift}/{rest}"
                                 for stamp, day, rest in answers)
    fields["day"] = str(datetime.date.fromisoformat(fields["day"]) + datetime.timedelta(shift))
    shifted = write("shifted.zabprogress", json.dumps({**content, "entries": {entry: fields}}))
    return picture("", after_opening(shifted))


@opens(*ANSWERS)
def reviews() -> None:
    today, due = (home(FIRST, ELECTION, days) for days in (0, 1))
    check("a mastered skill is due after one day", today != due)
    check("it is mastered only with all four cases", today != home(FIRST, ELECTION, 0, without=MASTERY[0]))
    same("a review on the second day holds for three days", home(LIBRARY, ELECTION, 3), today)
    same("and then the skill is due again", home(LIBRARY, ELECTION, 4), due)
    for entry in [QUESTION, CLAIM]:
        check(f"the missed {entry} is due after one day", home(FIRST, entry, 0) != home(FIRST, entry, 1))
    check("a skill that is not mastered is due on the next day", home(LAPTOP, QUORUM, 1) != home(LAPTOP, QUORUM, 2))

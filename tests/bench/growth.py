#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""growth.py ZAB [CASE...]: CPU time and peak memory for an input and for one ten times as large.

Ten times the input should cost about ten times as much. Exits with 1 if a case costs more than fifteen times."""
import os
import pathlib
import subprocess
import sys
import tempfile
from typing import Callable, NamedTuple

READY = "servers 3\nstart all\nrun until quiet\nC1 connect S1\nC2 connect S2\nrun until quiet\nC1 create /a\n"
RUN = ["run", "--quiet"]


class Case(NamedTuple):
    size: int
    lines: Callable[[int], str]  # of the script, for each number up to the size
    command: list[str]
    end: str = ""


def pause(i: int) -> str:
    return "\nrun until quiet" if i % 50 == 49 else ""


def question(i: int) -> str:
    return (f'ask "Is /q{i} there?"\noption "yes" holds znode /q{i}\noption "no" believes "b" holds no znode /q{i}\n'
            f'C1 create /q{i}\nrun until quiet\nreveal "It is there."')


def expecting(condition: str) -> Case:
    """Each round makes the run longer, and then asks about all of it."""
    lines = "C2 exists /n{0} watch\nrun 20ms\nC1 create /n{0}\nrun 60ms\nexpect " + condition
    return Case(1000, lines.format, RUN)


CASES = {
    "expect-callback": expecting("C2 callback NodeCreated /n{0}"),
    "expect-none": expecting("C2 no callback NodeDeleted /n{0}"),
    "expect-watch": expecting("C2 watch NodeCreated /n{0}"),
    "expect-no-rule": expecting("no rule VoteHigherEpochWins"),
    "expect-acks": expecting("acks 1.1 2"),
    "expect-sync": expecting("sync S1 DIFF"),
    "watches": Case(4000, lambda i: f"C2 exists /n{i} watch{pause(i)}", RUN),
    "burst": Case(2000, lambda i: f'C1 set /a "{i}"', RUN),
    "questions": Case(10, question, ["export", "--html", "-"]),
    "fired-watches": Case(2000, lambda i: f"C2 exists /n{i} watch\nC1 create /n{i // 2}{pause(i)}", RUN),
    "creates": Case(4000, lambda i: f"C1 create /a/n{i}", RUN),
    "ephemerals": Case(4000, lambda i: f"C1 create /a/n{i} ephemeral{pause(i)}", RUN, "C1 close\n"),
    "reads": Case(4000, lambda i: "C1 get /a", RUN),
    "checked-questions": Case(100, question, ["check", "--one-language"]),
}


def cost(zab: str, case: Case, size: int) -> tuple[float, float]:
    """Seconds and megabytes."""
    with tempfile.TemporaryDirectory() as folder:
        file = pathlib.Path(folder, "large.lab")
        file.write_text(READY + "".join(case.lines(i) + "\n" for i in range(size)) + case.end + "run until quiet\n")
        process = subprocess.Popen([zab, case.command[0], file, *case.command[1:]], stdout=subprocess.DEVNULL)
        _, status, usage = os.wait4(process.pid, 0)
    if status != 0:
        sys.exit(f"zab {case.command[0]} failed")
    return usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024


def main(zab: str, names: list[str]) -> int:
    worst = 0.0
    for name in names:
        case = CASES[name]
        (time, memory), (more_time, more_memory) = cost(zab, case, case.size), cost(zab, case, 10 * case.size)
        worst = max(worst, more_time / time, more_memory / memory)
        print(f"{name:18}{case.size:6}: {time:5.2f} s {memory:4.0f} MB   ten times: {more_time:6.2f} s {more_memory:5.0f} MB"
              f"   ratios: {more_time / time:4.1f} {more_memory / memory:4.1f}", flush=True)
    return int(worst > 15)


if len(sys.argv) < 2:
    sys.exit(__doc__)
sys.exit(main(sys.argv[1], sys.argv[2:] or list(CASES)))

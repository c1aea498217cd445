# SPDX-License-Identifier: GPL-3.0-or-later
"""Lets the simulated user work in the real window, and shortens the gestures that lead to a fault."""
import collections
import concurrent.futures
import os
import pathlib
import resource
import subprocess
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
PROGRAM = pathlib.Path(os.environ["ZAB"]).resolve().with_name("simulated_user")
ALL = "ZAB_ALL" in os.environ
SAMPLE = 4  # tst_simulated_user tries so many seeds, and tst_simulated_places goes on from there.
HANG_SECONDS = 900

Fault = collections.namedtuple("Fault", "gestures details")


def setting(name, default):
    return int(os.environ.get(name) or default)


class Visit:
    """One run of the program, in a folder of its own: of a seed, or else of a list of gestures."""

    def __init__(self, seed=None, count=0, gestures=()):
        self.seed = seed
        with tempfile.TemporaryDirectory() as folder:
            pathlib.Path(folder, "gestures").write_text("\n".join(gestures), "utf-8")
            words = ["gestures"] if seed is None else [str(seed), str(count)]
            try:
                done = subprocess.run([PROGRAM, *words], cwd=folder, capture_output=True, timeout=HANG_SECONDS)
                output, errors, ending = done.stdout, done.stderr, done.returncode
            except subprocess.TimeoutExpired as hang:
                output, errors, ending = hang.stdout, hang.stderr or b"", "a hang"
        self.lines, self.faults = collections.defaultdict(list), {}
        self.gestures = self.lines["gesture"]
        for line in output.decode(errors="replace").split("\n"):
            kind, _, text = line.partition(": ")
            self.lines[kind].append(text)
            if kind == "fault":
                rule, _, details = text.partition(" | ")
                self.faults[rule] = Fault(list(self.gestures), details)
        if ending != 0 and not (ending == 1 and self.faults):
            self.faults[f"The program ends with {ending}"] = Fault(self.gestures, errors.decode(errors="replace")[-6000:])

    def summary(self):
        return [f"{rule}, at gesture {len(one.gestures)}: {one.details}" for rule, one in self.faults.items()]


def shortened(rule, fault):
    """Leaves out ever smaller parts of the gestures, and then their luck, as long as the rule is still broken."""
    size = len(fault.gestures)
    while size > 1:
        size, first = (size + 1) // 2, 0
        while first < len(fault.gestures):
            shorter = Visit(gestures=fault.gestures[:first] + fault.gestures[first + size:]).faults.get(rule)
            fault, first = shorter or fault, first if shorter else first + size
    return Visit(gestures=[line.partition(", luck ")[0] for line in fault.gestures]).faults.get(rule, fault)


def in_parallel(work, cases):
    with concurrent.futures.ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        return list(pool.map(work, cases))


def first_seed():
    return setting("ZAB_FIRST_SEED", 1 + 10_001 * setting("ZAB_SAMPLE", 0))


def report_coverage(visits, cpu_seconds):
    for kind in ("action", "claim"):
        known = {word.partition("/")[2] for word in visits[0].lines["known"][0].split() if word.startswith(kind + "/")}
        missed = known.difference(*(visit.lines[kind] for visit in visits))
        print(f"No seed has reached {len(missed)} of {len(known)} {kind}s:", *sorted(missed))
    hours = sum(int(ms) for visit in visits for ms in visit.lines["milliseconds"]) / 3_600_000
    print(f"{sum(len(visit.gestures) for visit in visits)} gestures from {len(visits)} seeds were {hours:.2f} hours of use.",
          f"An hour cost {cpu_seconds / 60 / max(hours, 1e-9):.2f} CPU minutes.", flush=True)


def cpu_of_children():
    return sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])


def faults_of(seeds):
    """Returns a report of each rule that these seeds break, which is empty if they find nothing."""
    count, began = setting("ZAB_GESTURES", 200), cpu_of_children()
    visits = in_parallel(lambda seed: Visit(seed, count), seeds)
    report_coverage(visits, cpu_of_children() - began)
    found = collections.defaultdict(list)
    for visit in visits:
        for rule, fault in visit.faults.items():
            found[rule].append((len(fault.gestures), visit.seed, fault))
    reports = []
    for rule, short in zip(found, in_parallel(lambda rule: shortened(rule, min(found[rule])[2]), found)):
        reports += [f"\n{rule}, in {len(found[rule])} seeds: {short.details}",
                    f"To repeat it:  ZAB_SEED={min(found[rule])[1]} ZAB_GESTURES={count} ./lab test tst_simulated_user",
                    "These gestures are enough:", *("    " + line for line in short.gestures)]
    return "\n".join(reports)

# SPDX-License-Identifier: GPL-3.0-or-later
"""Lets the simulated user work in the real window, and shortens the gestures that lead to a fault. See README.md."""
import collections
import concurrent.futures
import os
import pathlib
import resource
import subprocess
import sys
import tempfile
import unittest

HERE = pathlib.Path(__file__).resolve().parent
PROGRAM = pathlib.Path(os.environ["ZAB"]).resolve().with_name("simulated_user")
ALL = "ZAB_ALL" in os.environ
PLACES = 13  # so many seeds in a row begin in each place once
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


def seeds_to_try():
    if "ZAB_SEED" in os.environ:
        return [setting("ZAB_SEED", 1)]
    first = setting("ZAB_FIRST_SEED", 1 + 10_001 * setting("ZAB_SAMPLE", 0))
    return range(first, first + setting("ZAB_SEEDS", 520 if ALL else PLACES))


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


@unittest.skipUnless(sys.platform == "linux", "only Linux lets a test replace the clock")
class SimulatedUser(unittest.TestCase):
    def test_the_seeds_find_nothing(self):
        count, began = setting("ZAB_GESTURES", 200), cpu_of_children()
        visits = in_parallel(lambda seed: Visit(seed, count), seeds_to_try())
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
        self.assertFalse(bool(reports), "\n".join(reports))

    def test_a_seed_replays_exactly(self):
        first = Visit(seeds_to_try()[0], 60)
        for again in (Visit(first.seed, 60), Visit(gestures=first.gestures)):
            self.assertEqual(again.lines, first.lines)

    def test_the_clicker_leads_through_the_whole_note(self):
        for language, wait_ms in (("en", 1500), ("zh_CN", 700), *([("en", 700), ("zh_CN", 7000)] if ALL else [])):
            with self.subTest(language=language, wait_ms=wait_ms):
                opening = ["launch", f"menu language.{language}", "key Shift+F4"]
                visit = Visit(gestures=opening + [f"key PgDown, wait {wait_ms}"] * 200)
                self.assertEqual(visit.summary(), [])
                self.assertEqual(len(set(visit.lines["claim"])), 50)
                self.assertEqual(visit.lines["window"], ["zab::CorrectionsDialog"])

    def test_no_earlier_fault_is_back(self):
        lists = sorted((HERE / "found").glob("*.txt"))
        self.assertTrue(lists)
        visits = in_parallel(lambda path: Visit(gestures=path.read_text("utf-8").splitlines()), lists)
        for path, visit in zip(lists, visits):
            with self.subTest(path.name):
                self.assertEqual(visit.summary(), [], f"To repeat it, run {PROGRAM} {path} in an empty folder.")


if __name__ == "__main__":
    unittest.main()

# SPDX-License-Identifier: GPL-3.0-or-later
"""The simulated user begins once in each place, and repeats the gestures that have found faults. See README.md."""
import sys
import unittest

from visits import HERE, PROGRAM, SAMPLE, Visit, faults_of, first_seed, in_parallel

PLACES = 13  # So many seeds in a row begin in each place once.


@unittest.skipUnless(sys.platform == "linux", "only Linux lets a test replace the clock")
class SimulatedPlaces(unittest.TestCase):
    def test_no_place_has_a_fault(self):
        first = first_seed() + SAMPLE
        report = faults_of(range(first, first + PLACES))
        self.assertFalse(bool(report), report)

    def test_a_seed_replays_exactly(self):
        first = Visit(first_seed(), 60)
        for again in (Visit(first.seed, 60), Visit(gestures=first.gestures)):
            self.assertEqual(again.lines, first.lines)

    def test_no_earlier_fault_is_back(self):
        lists = sorted((HERE / "found").glob("*.txt"))
        self.assertTrue(lists)
        visits = in_parallel(lambda path: Visit(gestures=path.read_text("utf-8").splitlines()), lists)
        for path, visit in zip(lists, visits):
            with self.subTest(path.name):
                self.assertEqual(visit.summary(), [], f"To repeat it, run {PROGRAM} {path} in an empty folder.")


if __name__ == "__main__":
    unittest.main()

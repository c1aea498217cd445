# SPDX-License-Identifier: GPL-3.0-or-later
"""The simulated user walks through the study note, and works with a sample of the seeds. See README.md."""
import os
import sys
import unittest

from visits import ALL, SAMPLE, Visit, faults_of, first_seed, setting


def seeds_to_try():
    if "ZAB_SEED" in os.environ:
        return [setting("ZAB_SEED", 1)]
    return range(first_seed(), first_seed() + setting("ZAB_SEEDS", 520 if ALL else SAMPLE))


@unittest.skipUnless(sys.platform == "linux", "only Linux lets a test replace the clock")
class SimulatedUser(unittest.TestCase):
    def test_the_seeds_find_nothing(self):
        report = faults_of(seeds_to_try())
        self.assertFalse(bool(report), report)

    def test_the_clicker_leads_through_the_whole_note(self):
        for language, wait_ms in (("en", 1500), ("zh_CN", 700), *([("en", 700), ("zh_CN", 7000)] if ALL else [])):
            with self.subTest(language=language, wait_ms=wait_ms):
                opening = ["launch", f"menu language.{language}", "key Shift+F4"]
                visit = Visit(gestures=opening + [f"key PgDown, wait {wait_ms}"] * 200)
                self.assertEqual(visit.summary(), [])
                self.assertEqual(len(set(visit.lines["claim"])), 50)
                self.assertIn("zab::CorrectionsDialog", visit.lines["window"])


if __name__ == "__main__":
    unittest.main()

# SPDX-License-Identifier: GPL-3.0-or-later
"""Teaching never edits: whatever happens in class, a lecture is saved as it was opened. See README.md."""
import random
import sys
import unittest

from visits import ALL, Visit, first_seed, in_parallel, setting

LECTURES = ["compat/lecture-format-6.lab", "compat/lecture-format-6.lab", "simulated_user/three-examples.lab",
            "ui/widgets/results/lectures/two-tables.lab", "ui/widgets/results/lectures/follower-then-leader.lab"]
DETOURS = [
    ["menu write"], ["menu read", "key PgDown"], ["menu lock", "key Space"], ["menu client.add", "key Ctrl+Z"],
    ["paste #lesson=12", "key PgDown", "key Shift+Home"], ["paste #guide=vote-order&run", "key Shift+Home"],
    ["key Shift+X"], ["key Shift+X", "menu write"], ["menu language.zh_CN"], ["menu language.en"],
    ["key 1", "key 2"], ["key PgUp"], ["key PgUp", "key PgUp"], ["key Home", "key Shift+Home"], ["key Ctrl+Home"],
]


def class_of(seed):
    dice = random.Random(seed)
    gestures = [*(["projector"] if seed % 2 else []), "launch tests/" + LECTURES[seed % len(LECTURES)], "key F5", "key Ctrl+Home"]
    for _ in range(8):
        gestures += [f"key PgDown, luck {dice.randrange(1, 9999)}" for _ in range(dice.randrange(1, 5))] + dice.choice(DETOURS)
    return Visit(gestures=[*gestures, "key Ctrl+Shift+S", "file taught.lab", "key Ctrl+O", "file taught.lab"])


@unittest.skipUnless(sys.platform == "linux", "only Linux lets a test replace the clock")
class SimulatedLectures(unittest.TestCase):
    def test_a_class_leaves_the_lecture_as_it_was(self):
        seeds = range(first_seed(), first_seed() + setting("ZAB_SEEDS", 200 if ALL else 4))
        for seed, visit in zip(seeds, in_parallel(class_of, seeds)):
            with self.subTest(f"ZAB_FIRST_SEED={seed} ZAB_SEEDS=1 ./lab test tst_simulated_lectures"):
                self.assertEqual(visit.summary(), [], "\n".join(visit.gestures))
                opened, *later = (lecture for lecture in visit.lines["lecture"] if lecture.strip(" |"))
                self.assertEqual(set(later), {opened}, "\n".join(visit.gestures))
                self.assertIn("taught.lab", visit.lines["document"][-1])


if __name__ == "__main__":
    unittest.main()

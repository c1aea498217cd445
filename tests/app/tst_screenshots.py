# SPDX-License-Identifier: GPL-3.0-or-later
"""`zablab --screenshot` takes the picture that its options ask for, however fast the machine is."""
import hashlib
import os
import pathlib
import signal
import subprocess
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).parents[1] / "clients"))
from serving import ZAB, Case, main  # noqa: E402


class Screenshots(Case):
    def picture(self, words, stall):
        """The app gets 30 ms at a time, and then stalls for that many seconds. These sleeps are the input."""
        folder = self.folder()
        own = {name: str(folder) for name in ("XDG_CONFIG_HOME", "XDG_DATA_HOME", "XDG_RUNTIME_DIR")}
        command = [pathlib.Path(ZAB).with_stem("zablab"), *words, "--screenshot", folder / "shot.png"]
        with subprocess.Popen(command, env={**os.environ, **own, "QT_QPA_PLATFORM": "offscreen"}) as app:
            while stall and app.poll() is None:
                app.send_signal(signal.SIGSTOP)
                time.sleep(stall)
                app.send_signal(signal.SIGCONT)
                time.sleep(0.03)
        self.assertEqual(app.returncode, 0)
        return hashlib.sha256((folder / "shot.png").read_bytes()).hexdigest()

    def check(self, *words):
        self.assertEqual(len({self.picture(words, stall) for stall in (0, 0.04, 0.09, 0.2)}), 1)

    def test_the_text_cursor_does_not_blink(self):
        self.check("#guide=split-brain")

    def test_the_ensemble_on_home_does_not_move(self):
        self.check()

    def test_the_layout_is_finished_even_if_a_stall_outlasts_the_wait_for_it(self):
        words = ["#lesson=copies&step=6"]
        self.assertEqual(self.picture(words, 0.7), self.picture(words, 0))

    def everything_changes(self, *words):
        return self.picture(list(words), 0) != self.picture([*words, "--everything"], 0)

    def test_everything_brings_the_tabs_of_the_views(self):
        self.assertTrue(self.everything_changes("#lesson=7&step=1"))

    def test_without_room_for_tabs_everything_changes_only_a_lesson_that_leaves_details_out(self):
        self.assertTrue(self.everything_changes("#lesson=5&step=1", "--size", "390x780"))
        self.assertFalse(self.everything_changes("#lesson=7&step=1", "--size", "390x780"))


main()

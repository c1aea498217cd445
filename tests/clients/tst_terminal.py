# SPDX-License-Identifier: GPL-3.0-or-later
"""What `zab` prints only when its output is a terminal."""
import contextlib
import os
import subprocess

from serving import ZAB, Case, main

LONG_RUN = "servers 3\nstart all\nrun until leader\nC1 connect S1\nrun 1s\nC1 load outstanding 5 total 400\nrun 2s\n"


def in_terminal(*words):
    screen, terminal = os.openpty()
    shown = b""
    with subprocess.Popen([ZAB, *words], stdout=terminal), open(screen, "rb", 0) as output:
        os.close(terminal)
        with contextlib.suppress(OSError):  # Linux reports the end as an error
            while piece := output.read(65536):
                shown += piece
    return shown.decode()


class Terminal(Case):
    def test_a_long_run_is_summarized_unless_every_event_is_wanted(self):
        script = self.folder() / "long.lab"
        script.write_text(LONG_RUN)
        shown = in_terminal("run", script)
        self.assertIn("Only key moments are shown", shown)
        self.assertLess(shown.count("\n"), 60)
        self.assertGreater(in_terminal("run", script, "--all").count("\n"), 5000)


main()

# SPDX-License-Identifier: GPL-3.0-or-later
"""What the tests of `zab test` share."""
import importlib.util
import os
import pathlib
import re
import shlex
import subprocess
import sys
import unittest

from serving import ZAB, Case

PROGRAMS = pathlib.Path(__file__).parent / "programs"
needs_kazoo = unittest.skipUnless(importlib.util.find_spec("kazoo"), "the package python3-kazoo is not installed")


def sample(name):
    return [sys.executable, "-B", str(PROGRAMS / "samples.py"), name]


class Sweeping(Case):
    def setUp(self):
        self.home = self.folder()

    def zab(self, *words, code, **environment):
        done = subprocess.run([ZAB, *words], cwd=self.home, env=os.environ | environment, capture_output=True, text=True, timeout=800)
        self.assertEqual(done.returncode, code, f"zab {shlex.join(words)}\n{done.stdout}{done.stderr}")
        self.errors = done.stderr
        return done.stdout

    def sweep(self, name, *options, code, **environment):
        return self.zab("test", "--jobs", "2", "--timeout", "120s", *options, "--", *sample(name), code=code, **environment)

    def sentences(self, output):
        return re.findall("^(?:Fails|Hangs) .*", output, re.M)

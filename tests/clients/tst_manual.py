# SPDX-License-Identifier: GPL-3.0-or-later
"""What docs/real-clients.md shows works: its examples for kazoo and the C client, and zkCli."""
import importlib.util
import os
import re
import shutil
import subprocess
import sys
import unittest

from serving import ROOT, ZAB, ZOOKEEPER, Case, Serving, main


class Manual(Case):
    def example(self, language, name):
        self.home = self.folder()
        page = (ROOT / "docs/real-clients.md").read_text(encoding="utf-8")
        (self.home / name).write_text(re.search(f"```{language}\n(.*?)```", page, re.S)[1])

    def output(self, *command, typed=None):
        path = os.path.dirname(ZAB) + os.pathsep + os.environ["PATH"]
        done = subprocess.run(command, input=typed, cwd=self.home, env=os.environ | {"PATH": path}, capture_output=True, text=True, timeout=120)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        return done.stdout

    @unittest.skipUnless(importlib.util.find_spec("kazoo") and importlib.util.find_spec("pytest"),
                         "the packages python3-kazoo and python3-pytest are needed")
    def test_kazoo(self):
        self.example("python", "test_manual.py")
        shutil.copy(ROOT / "docs/examples/zab_fixture.py", self.home)
        self.assertIn("1 passed", self.output(sys.executable, "-m", "pytest"))

    @unittest.skipUnless(os.path.exists("/usr/include/zookeeper/zookeeper.h"), "the package libzookeeper-mt-dev is not installed")
    def test_c(self):
        self.example("c", "example.c")
        self.output("cc", "-DTHREADED", "example.c", "-lzookeeper_mt", "-o", "example")
        self.assertEqual(self.output("./example", self.keep(Serving()).hosts), "/greeting holds hello, version 0\n")

    @unittest.skipUnless(ZOOKEEPER.exists(), "the package zookeeper is not installed")
    def test_zkcli(self):
        self.home = self.folder()
        ensemble = self.keep(Serving("extendedTypesEnabled=true"))
        typed = "create /a one\ncreate -c /box\ncreate -t 9000 /a/brief\naddWatch /a\nset /a two\nget -s /a\nsetquota -n 5 /a\nlistquota /a\ngetAllChildrenNumber /a\nwhoami\nconfig\nquit\n"
        said = self.output(ZOOKEEPER / "zkCli.sh", "-server", ensemble.hosts, typed=typed)
        for part in "NodeDataChanged path:/a", "two\ncZxid", "dataVersion = 1", "count=2", "ip: 127.0.0.1", "server.3=":
            self.assertIn(part, said)


main()

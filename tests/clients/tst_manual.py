# SPDX-License-Identifier: GPL-3.0-or-later
"""What docs/real-clients.md shows works: its examples for kazoo and the C client, and zkCli."""
import importlib.util
import os
import re
import shutil
import subprocess
import sys
import threading
import unittest

from serving import ROOT, ZAB, ZOOKEEPER, Case, Serving, main


class Manual(Case):
    def example(self, language, name):
        self.home = self.folder()
        page = (ROOT / "docs/real-clients.md").read_text(encoding="utf-8")
        (self.home / name).write_text(re.search(f"```{language}\n(.*?)```", page, re.S)[1])

    def output(self, *command):
        path = os.path.dirname(ZAB) + os.pathsep + os.environ["PATH"]
        done = subprocess.run(command, cwd=self.home, env=os.environ | {"PATH": path}, capture_output=True, text=True, timeout=120)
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
        self.home = self.folder()
        self.output("cc", "-DTHREADED", ROOT / "docs/examples/example.c", "-lzookeeper_mt", "-o", "example")
        self.assertEqual(self.output("./example", self.keep(Serving()).hosts), "/greeting holds hello, version 0\n")

    @unittest.skipUnless(ZOOKEEPER.exists(), "the package zookeeper is not installed")
    def test_zkcli(self):
        ensemble = self.keep(Serving("extendedTypesEnabled=true"))
        with subprocess.Popen([ZOOKEEPER / "zkCli.sh", "-server", ensemble.hosts], stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                              cwd=self.folder(), text=True) as cli:
            patience = threading.Timer(120, cli.stdin.close)  # zkCli ends with its input
            patience.start()
            self.addCleanup(patience.cancel)
            print("create /a one\ncreate -c /box\ncreate -t 9000 /a/brief\naddWatch /a\nset /a two", file=cli.stdin, flush=True)
            # zkCli's EventThread prints the event between any two lines of a reply, so the next command has to wait for it.
            self.assertTrue(any("NodeDataChanged path:/a" in line for line in cli.stdout), "the watch did not fire")
            print("get -s /a\nsetquota -n 5 /a\nlistquota /a\ngetAllChildrenNumber /a\nwhoami\nconfig\nquit", file=cli.stdin, flush=True)
            said = cli.stdout.read()
        self.assertEqual(cli.returncode, 0, said)
        for part in "two\ncZxid", "dataVersion = 1", "count=2", "ip: 127.0.0.1", "server.3=":
            self.assertIn(part, said)


main()

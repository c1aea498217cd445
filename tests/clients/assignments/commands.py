# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs `zab assignment` for the tests."""
import csv
import importlib.util
import os
import shutil
import subprocess
import sys

from serving import SKIPPED, ZAB, Case

if not importlib.util.find_spec("kazoo"):
    print("the package python3-kazoo is not installed")
    sys.exit(SKIPPED)

INCOMPLETE = 3
HAS_SANDBOX = bool(shutil.which("bwrap")) and not subprocess.run(
    ["bwrap", "--unshare-all", "--ro-bind", "/", "/", "--proc", "/proc", "true"], capture_output=True).returncode


def table_rows(path):
    with open(path, encoding="utf-8-sig", newline="") as file:
        return list(csv.DictReader(file))


def write_files(folder, files):
    for name, text in files.items():
        path = folder / os.fsdecode(name)
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(text if isinstance(text, bytes) else text.encode())


def assignment(folder, *words, **variables):
    if "--csv" in words and not HAS_SANDBOX:
        words = (*words, "--no-sandbox")
    environment = {**os.environ, "ZAB_PYTHON": sys.executable, **variables}
    return subprocess.run([ZAB, "assignment", *map(str, words)], cwd=folder, env=environment, capture_output=True,
                          encoding="utf-8", timeout=600)


class AssignmentCase(Case):
    def expect(self, done, code, text):
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        self.assertRegex(done.stderr if code == 2 else done.stdout, text)

    def started(self, name, *words):
        folder = self.folder()
        self.expect(assignment(folder, "start", name, ".", *words), 0, "zab assignment grade")
        return folder

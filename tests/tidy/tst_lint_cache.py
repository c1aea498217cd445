# SPDX-License-Identifier: GPL-3.0-or-later
""".ci/tidy.py on a project of three files: its cache saves time, and hides no finding."""
import json
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
SKIPPED = 77  # for ctest
GOOD = "inline int one() { return 1; }\n"
BAD = "inline int one() { int x; x = 1; return x; }\n"


class Lint(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory(prefix="my clone ")
        self.addCleanup(folder.cleanup)
        self.top = pathlib.Path(folder.name).resolve()
        (self.top / "build/batches").mkdir(parents=True)
        (self.top / ".ci").mkdir()
        for name in ".ci/tidy.py", ".clang-tidy":
            shutil.copy(ROOT / name, self.top / name)
        self.batch = self.top / "build/batches/all_1.cpp"
        self.batch.write_text('#include "a.cpp"\n')
        (self.top / "a.cpp").write_text('#include "a.h"\n')
        (self.top / "a.h").write_text(GOOD)
        call = {"file": str(self.batch), "command": f'c++ "-I{self.top}" -O2 -c all_1.cpp'}
        (self.top / "build/compile_commands.json").write_text(json.dumps([call]))

    def lint(self, *files, **more):
        command = [sys.executable, self.top / ".ci/tidy.py", "build", "1000", "--checks=-performance-*"]
        done = subprocess.run(command, input="\n".join(files), capture_output=True, text=True,
                              env={**os.environ, "XDG_CACHE_HOME": str(self.top / "cache"), **more})
        return done.returncode, done.stdout + done.stderr

    def test_what_passed_is_checked_again_only_when_its_content_changes(self):
        self.assertEqual(self.lint("a.cpp", "a.h"), (0, "lint: all_1 passes\n"))
        (self.top / "a.h").write_text(GOOD)
        self.batch.write_text('// edited: #include "a.cpp"\n')
        self.assertEqual(self.lint("a.cpp", "a.h"), (0, ""))
        (self.top / "a.h").write_text(BAD)
        for _ in range(2):
            code, said = self.lint("a.cpp", "a.h")
            self.assertEqual(code, 1)
            self.assertIn("a.h:1:24: error: variable 'x' is not initialized", said)

    def test_what_passed_with_the_analyzer_counts_in_every_sample(self):
        self.assertEqual(self.lint("a.cpp"), (0, "lint: all_1 passes\n"))
        for sample in "012":
            self.assertEqual(self.lint("a.cpp", ZAB_ANALYZE_ONE_IN="3", ZAB_SAMPLE=sample), (0, ""))

    def test_an_older_header_is_left_alone_until_it_is_asked_for(self):
        (self.top / "a.h").write_text(BAD)
        self.assertEqual(self.lint("a.cpp")[0], 0)
        self.assertEqual(self.lint("a.cpp", "a.h")[0], 1)

    def test_a_header_that_no_source_includes_is_checked_too(self):
        (self.top / "b.h").write_text(BAD)
        self.assertEqual(self.lint("b.h")[0], 1)

    def test_a_source_outside_the_build_is_refused(self):
        self.assertEqual(self.lint("b.cpp"), (1, "lint: the build does not know b.cpp\n"))


if not (shutil.which("clang++-22") and shutil.which("clang-tidy-22")):
    print("SKIP   : Lint needs the packages clang-22 and clang-tidy-22")
    sys.exit(SKIPPED)
unittest.main(verbosity=2)

# SPDX-License-Identifier: GPL-3.0-or-later
"""The fixtures for pytest and JUnit 5 in docs/examples: their example tests pass."""
import importlib.util
import os
import pathlib
import shutil
import subprocess
import sys
import unittest

from serving import ROOT, ZAB, Case, main, zab

EXAMPLES = ROOT / "docs/examples"
JARS = [pathlib.Path(f"/usr/share/java/{name}.jar") for name in (
    "zookeeper", "zookeeper-jute", "slf4j-api", "apiguardian-api", "opentest4j", "picocli", "junit-jupiter-api",
    "junit-jupiter-engine", "junit-platform-commons", "junit-platform-console", "junit-platform-engine",
    "junit-platform-launcher", "junit-platform-reporting")]


def has_modules(*names):
    return all(map(importlib.util.find_spec, names))


class Fixtures(Case):
    def setUp(self):
        self.home = self.folder() / "examples"
        shutil.copytree(EXAMPLES, self.home)

    def output(self, *command):
        done = subprocess.run(command, cwd=self.home, env=os.environ | {"ZAB": ZAB}, capture_output=True, text=True,
                              timeout=300)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        return done.stdout

    @unittest.skipUnless(has_modules("pytest", "kazoo"), "the packages python3-pytest and python3-kazoo are needed")
    def test_pytest(self):
        self.assertIn("3 passed", self.output(sys.executable, "-m", "pytest", "--basetemp", "runs", "test_example.py"))
        records = {path.resolve() for path in self.home.glob("runs/*/zab.lab")}
        self.assertEqual([zab("run", record, "--quiet").returncode for record in records], [0, 0, 0])

    @unittest.skipUnless(has_modules("pytest"), "the package python3-pytest is not installed")
    def test_python_errors(self):
        sys.path.insert(0, str(EXAMPLES))
        os.environ["ZAB"] = ZAB
        from zab_fixture import Zab, ZabError
        self.assertRaisesRegex(ZabError, "exited with code 2", Zab, "--servers", "0")
        with Zab("--servers", "5") as ensemble:
            self.assertEqual(len(ensemble.status()["servers"]), 5)
            self.assertRaisesRegex(ZabError, "Timed out after 50ms", ensemble.wait, "znode /never", 0.05)
            self.assertRaisesRegex(ZabError, "no open connection for 0xffffffffffffffff", ensemble.disconnect, -1)
        self.assertRaises(ConnectionError, ensemble.status)

    @unittest.skipUnless(shutil.which("javac") and all(jar.exists() for jar in JARS),
                         "a JDK and the packages junit5 and libzookeeper-java are needed")
    def test_junit(self):
        path = os.pathsep.join(map(str, [".", *JARS]))
        self.output("javac", "-J-XX:TieredStopAtLevel=1", "--release", "11", "-Xlint:all,-path,-classfile", "-Werror", "-cp", path, "ZabServer.java",
                    "ExampleTest.java")
        said = self.output("java", "-XX:TieredStopAtLevel=1", "-cp", path, "org.junit.platform.console.ConsoleLauncher", "-c", "ExampleTest")
        self.assertIn(" 4 tests successful", said)


main()

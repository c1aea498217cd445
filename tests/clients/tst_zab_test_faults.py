# SPDX-License-Identifier: GPL-3.0-or-later
"""`zab test` places its faults where they can matter, and blames them only for what they cause."""
import glob
import os
import shutil
import subprocess
import unittest
from xml.etree import ElementTree

from serving import ALL, main
from sweeping import PROGRAMS, Sweeping, needs_kazoo

CURATOR = glob.glob("/usr/share/java/curator-recipes.jar")


@needs_kazoo
class Placing(Sweeping):
    def test_random_names_are_learned(self):
        self.assertRegex(self.sweep("random_names", "--faults", "lose-reply", code=0), r"\ARequests: (\d). Faults tried: \1. Passed: \1.")

    def test_it_says_which_faults_found_no_request(self):
        said = self.sweep("first_run_differs", "--faults", "lose-reply", code=0)
        self.assertIn("1 fault could not be placed, because the program did not send the request again:\n"
                      "  on getChildren /zookeeper lose reply\n", said)

    def test_a_failure_before_the_fault_is_not_blamed_on_it(self):
        self.assertEqual(self.sentences(self.sweep("flaky", code=2)), ["Fails without any fault."])

    def test_a_file_left_by_the_first_run_is_not_blamed_on_the_faults(self):
        self.assertEqual(self.sentences(self.sweep("leaves_a_file", code=2)), ["Fails without any fault."])

    def test_a_failure_that_does_not_repeat_says_so(self):
        self.assertIn("did not make it fail a second time", self.sweep("fails_once", "--faults", "lose-reply", code=1))

    def test_a_long_program_is_sampled_by_seed_and_its_rare_request_comes_early(self):
        def tried(seed):
            self.assertIn("with 496 faults left", self.sweep("long", "--faults", "lose-reply", "--budget", "5", "--seed", seed, "--junit", "r.xml", code=3))
            suite = ElementTree.parse(self.home / "r.xml").getroot()
            self.assertEqual((suite.get("tests"), suite.get("skipped")), ("502", "496"))
            self.assertEqual((len({case.get("name") for case in suite}), len(suite.findall("*/skipped"))), (502, 496))
            return [case.get("name") for case in suite if case.find("skipped") is None]

        first = tried("1")
        self.assertIn("on getChildren / lose reply", first)
        self.assertEqual(tried("1"), first)
        self.assertNotEqual(tried("2"), first)

    def test_junit_counts_more_untried_faults_than_it_names(self):
        self.sweep("long", "--budget", "1", "--junit", "r.xml", code=3)
        suite = ElementTree.parse(self.home / "r.xml").getroot()
        self.assertEqual((suite.get("skipped"), suite[-1].get("name")), ("2003", "other faults: 1003"))

    def test_an_owner_expires_after_a_create_before_a_pause_and_at_its_end(self):
        self.sweep("owner", "--budget", "1", "--junit", "r.xml", code=1)
        names = [case.get("name") for case in ElementTree.parse(self.home / "r.xml").getroot()]
        self.assertEqual([name.split()[2] for name in names if name.endswith("after reply")],
                         ["/first", "/second", "/before-a-pause", "/third", "/last"])

    def test_kazoos_lock_in_two_processes_gets_no_false_alarm(self):
        self.assertIn("Failed: 0. Hung: 0.", self.sweep("kazoo_lock", "--budget", "1000" if ALL else "4", code=0 if ALL else 3))


class Curator(Sweeping):
    @unittest.skipUnless(ALL and CURATOR and shutil.which("javac"), "needs ZAB_ALL=1, a JDK, and the package libcurator-recipes-java")
    def test_its_lock_gets_no_false_alarm(self):
        names = "curator-recipes curator-framework curator-client zookeeper zookeeper-jute guava slf4j-api slf4j-nop"
        path = os.pathsep.join([*(f"/usr/share/java/{name}.jar" for name in names.split()), "."])
        subprocess.run(["javac", "-cp", path, "-d", self.home, PROGRAMS / "CuratorLock.java"], check=True)
        self.assertIn("Failed: 0. Hung: 0.", self.zab("test", "--jobs", "2", "--", "java", "-cp", path, "CuratorLock", code=0))


main()

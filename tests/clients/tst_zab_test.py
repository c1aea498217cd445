# SPDX-License-Identifier: GPL-3.0-or-later
"""`zab test` finds the fault that breaks a program, explains it, and leaves a correct program alone."""
import json
import os
import re
import shlex
import signal
import subprocess
import sys
import unittest
from xml.etree import ElementTree

from serving import ROOT, ZAB, main, until
from sweeping import Sweeping, needs_kazoo, sample


def is_running(pid):
    state = subprocess.run(["ps", "-o", "stat=", "-p", pid], capture_output=True, text=True).stdout
    return bool(state.strip()) and "Z" not in state


@needs_kazoo
class Verdicts(Sweeping):
    def test_a_careful_program_passes_and_leaves_no_files(self):
        said = self.sweep("careful", code=0)
        faults = 4 * int(re.match(r"Requests: (\d+)", said)[1])
        self.assertIn(f"Faults tried: {faults}. Passed: {faults}. Failed: 0. Hung: 0.\n", said)
        self.assertIn(f"Faults tried: 0 of {faults}.", self.errors)
        self.assertEqual(list(self.home.iterdir()), [])

    def test_failures_with_one_cause_are_one_entry(self):
        said = self.sweep("careless", "--junit", "results.xml", code=1)
        self.assertEqual(self.sentences(said), ["Fails when its first create of /a is lost: the program does not retry."])
        self.assertIn("Output: kazoo.exceptions.ConnectionLoss (more in zab-test/failure-1.txt)\n"
                      "  Also when the reply to its first create of /a is lost.\n", said)
        self.assertIn("9 more faults lead to the same failure.", said)
        self.assertIn("Traceback", (self.home / "zab-test/failure-1.txt").read_text())
        suite = ElementTree.parse(self.home / "results.xml").getroot()
        self.assertEqual((suite.get("tests"), suite.get("failures")), ("13", "12"))
        self.assertEqual([case.get("name") for case in suite][:3], ["no fault", "on create /a lose request", "on create /a lose reply"])

    def test_the_programs_own_exception_is_another_cause_than_the_librarys(self):
        said = self.sweep("two_bugs", "--faults", "lose-request", code=1)
        self.assertEqual(len(self.sentences(said)), 2, said)

    def test_a_program_that_looks_for_its_znode_is_not_told_to_look(self):
        said = self.zab("test", "--timeout", "8s", "--only", "on create /q/me-* lose reply", "--", *sample("misses_its_own_znode"), code=1)
        self.assertIn("check how it recognizes its own", said)

    def test_each_typical_bug_is_named(self):
        for name, kind, sentence in (
            ("retried_create", "lose-reply", "the reply to its first create of /a is lost: the znode exists, so the retry gets NODEEXISTS"),
            ("counter", "crash-leader", "the leader crashes right after its first setData of /n, and the reply is lost: "
             "the write has taken effect, and the program repeats it"),
            ("member", "expire-session", "its session expires right after its first create of /me: "
             "its ephemeral znode /me is gone, and the program does not create it again"),
            ("retried_create", "noauth", "its first create of /a gets the error NOAUTH"),
            ("queue", "lose-reply", "the reply to its first delete of /job is lost: the write has taken effect, although the program gets an error"),
            ("watcher", "disconnect", "its connection breaks right after its first exists of /go: "
             "its watch on /go is gone, and the program does not set it again"),
        ):
            with self.subTest(name):
                self.assertEqual(self.sentences(self.sweep(name, "--faults", kind, code=1)), [f"Fails when {sentence}."])

    def test_a_request_that_is_interrupted_along_with_the_target_gets_the_blame(self):
        said = self.sweep("bystander", "--only", "on exists /other crash leader after commit", code=1)
        self.assertIn("is lost: another request, sync of /slow, is interrupted too; the program does not retry.", said)

    def test_the_files_of_an_earlier_test_go_and_others_stay(self):
        self.sweep("retried_create", "--faults", "lose-reply", code=1)
        (self.home / "zab-test/failure-2.lab").write_text("servers 3")
        self.sweep("retried_create", "--faults", "lose-request", code=0)
        self.assertEqual(os.listdir(self.home / "zab-test"), ["failure-2.lab"])

    def test_a_program_may_give_its_own_reason_amid_any_output(self):
        said = self.sweep("explains", "--faults", "lose-request", "--junit", "results.xml", code=1)
        self.assertEqual(self.sentences(said), ["Fails when its first create of /a is lost: job 7 was dropped."])
        self.assertIn("later output", ElementTree.parse(self.home / "results.xml").find(".//failure").text)

    def test_a_fail_line_counts_whatever_the_exit_code_and_the_code_page(self):
        said = self.sweep("complains_and_exits_with_0", "--faults", "lose-request", code=1, PYTHONIOENCODING="gbk")
        self.assertEqual(self.sentences(said), ["Fails when its first create of /a is lost: 任务丢了."])

    def test_a_fail_line_may_be_empty_or_endless_but_must_start_its_line(self):
        for text, fails in ("'FAIL:'", True), ("'FAIL: ' + 'x' * 500000", True), ("'PASS: 3, FAIL: 0'", False):
            with self.subTest(text):
                said = self.zab("test", "--", sys.executable, "-c", f"print({text}, end='')", code=2)
                self.assertEqual(said.startswith("Fails without any fault"), fails)

    def test_a_fail_line_may_be_decorated(self):
        failing = "\x1b[1;31mFAIL: lost\x1b[0m", "\x1b[31mFAIL\x1b[m: lost", "5%\rFAIL: lost", " \tFAIL: lost"
        for text in *failing, "...FAIL: lost", "..XFAIL: known", "PASS: 3 FAIL: 0", "  PASS: 3\n  FAIL: 0":
            with self.subTest(text):
                said = self.zab("test", "--", sys.executable, "-c", f"print({text!r})", code=2)
                self.assertRegex(said, r"^Fails without any fault: lost\." if "lost" in text else "^(?!Fails)")

    def test_an_idle_owner_must_register_again(self):
        self.assertEqual(self.sentences(self.sweep("forgetful_provider", "--faults", "expire-session", code=1)),
                         ["Fails when its session expires right after its first create of /me: "
                          "its ephemeral znode /me is gone, and the program does not create it again."])
        self.assertIn("tried: 4. Passed: 4.", self.sweep("careful_provider", "--faults", "expire-session", code=0))

    def test_it_speaks_chinese(self):
        said = self.sweep("retried_create", "--faults", "lose-reply", code=1, LANGUAGE="zh_CN", LC_ALL="zh_CN.UTF-8")
        self.assertIn("第 1 次 create /a 的应答丢失", said)

    def test_a_hanging_program_is_ended_with_its_children(self):
        said = self.zab("test", "--faults", "lose-request", "--", *sample("hangs"), code=1, PYTHONUNBUFFERED="")
        self.assertIn("Output: waiting forever", said)
        self.assertEqual(self.sentences(said), ["Hangs when its first exists of / is lost: the program does not retry."])
        self.children_end()

    def test_ctrl_c_ends_the_program_and_its_children(self):
        zab = subprocess.Popen([ZAB, "test", "--timeout", "10m", "--", *sample("hangs")], cwd=self.home, stderr=subprocess.DEVNULL)
        until(lambda: (self.home / "children").exists() and len((self.home / "children").read_text().split()) == 2, 120)
        zab.terminate()
        self.assertEqual(zab.wait(60), -signal.SIGTERM)
        self.children_end()

    def children_end(self):
        children = (self.home / "children").read_text().split()
        self.assertEqual(len(children), 2)
        until(lambda: not any(map(is_running, children if sys.platform == "linux" else children[:1])))


class BadInput(Sweeping):
    def test_each_mistake_gets_one_sentence(self):
        for words, part in (
            ([], "after '--'"), (["true"], "after '--'"), (["--"], "after '--'"),
            (["--faults", "fire", "--", "true"], "'fire' is not a kind of fault"),
            (["--timeout", "soon", "--", "true"], "such as 30s or 5m"),
            (["--budget", "0", "--", "true"], "such as 30s or 5m"),
            (["--only", "crash S1", "--", "true"], "--only takes one fault"),
            (["--only", "on create /a burn", "--", "true"], "expected a fault"),
            (["--set", "colour=red", "--", "true"], "Unknown setting"),
            (["--", "./missing"], "Cannot start './missing'"),
            (["--", "true"], "sent no requests"),
        ):
            with self.subTest(words):
                self.zab("test", *words, code=2)
                self.assertEqual(self.errors.count("\n"), 1, self.errors)
                self.assertIn(part, self.errors)

    def test_junit_does_not_pass_a_program_that_was_not_tested(self):
        self.zab("test", "--junit", "r.xml", "--", "true", code=2)
        suite = ElementTree.parse(self.home / "r.xml").getroot()
        self.assertEqual(suite.get("errors"), "1")
        self.assertIn("sent no requests", suite.find("*/error").get("message"))

    def test_the_words_of_the_command_are_its_own(self):
        said = self.zab("test", "--", "sh", "-c", 'echo "$@"; exit 3', "sh", "--help", "--a=b", "--", code=2)
        self.assertIn("Fails without any fault.\n  | --help --a=b --\n", said)

    @unittest.skipUnless(sys.platform == "linux", "needs /proc")
    def test_a_daemon_ends_with_its_run(self):
        self.zab("test", "--", "sh", "-c", "setsid sh -c 'echo $$ > daemon; exec sleep 600' & until [ -s daemon ]; do sleep 0.1; done", code=2)
        until(lambda: not is_running((self.home / "daemon").read_text().strip()))

    def test_the_benchmark_reports_its_overhead(self):
        self.assertEqual(json.loads(self.zab("bench", "test", "--runs", "2", code=0))["runs"], 2)


@needs_kazoo
class Manual(Sweeping):
    """The first failure of docs/testing-programs.md, and its fix."""

    def test_it_is_found_repeated_replayed_and_fixed(self):
        page = (ROOT / "docs/testing-programs.md").read_text(encoding="utf-8")
        program, fix = re.findall("```python\n(.*?)```", page, re.S)[:2]
        (self.home / "jobs.py").write_text(program)
        said = self.zab("test", "--jobs", "2", "--timeout", "120s", "--", sys.executable, "jobs.py", code=1)
        self.assertEqual(self.sentences(said), self.sentences(page)[:1])
        again = self.zab(*shlex.split(re.search("Repeat it: zab (.*)", said)[1]), code=1)
        self.assertEqual(self.sentences(again), self.sentences(said))

        record = re.search("Watch it: zablab (.*)", said)[1]
        events = [json.loads(line) for line in self.zab("run", record, "--trace", "-", code=0).splitlines()]
        self.assertEqual(self.errors, "")
        self.assertEqual([event["text"] for event in events if event["kind"] == "faultInjected"], ["/jobs/a-"])
        self.assertNotIn("violation", {event["kind"] for event in events})
        self.assertRegex((self.home / record).read_text(), r'(?s)view "[^"]*shows tree.*cursor (\S+ after \d+)\n.*bookmark \1 ')

        (self.home / "jobs.py").write_text(re.sub("def submit.*?\n\n\n", fix + "\n\n", program, flags=re.S))
        self.zab("test", "--jobs", "2", "--timeout", "120s", "--faults", "lose-reply", "--", sys.executable, "jobs.py", code=0)


main()

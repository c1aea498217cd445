# SPDX-License-Identifier: GPL-3.0-or-later
"""`zab test` takes programs as tutorials write them: with a fixed address, prepared znodes, no exit and no checks."""
import concurrent.futures
import glob
import importlib.util
import os
import pathlib
import random
import re
import shlex
import shutil
import socket
import subprocess
import sys
import unittest
from xml.etree import ElementTree

from serving import ALL, ROOT, ZAB, Case, main

PROGRAMS = pathlib.Path(__file__).parent / "programs"
SETUP = "--setup", "setup.txt"
SERVICE = "--service", *SETUP
BRIEF = "--settle", "1500ms"  # for a program that will not recover, however long it is given
JARS = "curator-recipes curator-framework curator-client zookeeper zookeeper-jute guava slf4j-api slf4j-nop"
CLASS_PATH = os.pathsep.join([*(f"/usr/share/java/{name}.jar" for name in JARS.split()), "."])
needs_kazoo = unittest.skipUnless(importlib.util.find_spec("kazoo"), "the package python3-kazoo is not installed")
needs_java = unittest.skipUnless(ALL and glob.glob("/usr/share/java/curator-recipes.jar") and shutil.which("javac"),
                                 "needs ZAB_ALL=1, a JDK, and the package libcurator-recipes-java")


def tutorial(*words):
    return ["--", sys.executable, "-B", str(PROGRAMS / "tutorials.py"), *words]


def free_ports():
    """The first of three, above those that other tests' ensembles pick and below those of outgoing connections."""
    while True:
        first = random.randrange(30100, 32700)
        try:
            for port in range(first, first + 3):
                socket.create_server(("127.0.0.1", port)).close()
            return first
        except OSError:
            continue


def sentences(done):
    return re.findall("^(?:Fails|Hangs|Warning) .*", done.stdout, re.M)


class Testing(Case):
    def home(self, setup="create /servers\ncreate /config 1\n"):
        folder = self.folder()
        (folder / "setup.txt").write_bytes(setup.encode())
        return folder

    def zab(self, *words, code, home=None):
        done = subprocess.run([ZAB, *words], cwd=home or self.home(), capture_output=True, text=True, timeout=3000)
        self.assertEqual(done.returncode, code, f"zab {shlex.join(words)}\n{done.stdout}{done.stderr}")
        return done

    def together(self, check, cases):
        """These runs mostly wait."""
        with concurrent.futures.ThreadPoolExecutor(len(cases)) as pool:
            for case, result in [(case, pool.submit(check, *case)) for case in cases]:
                with self.subTest(case):
                    result.result()


@needs_kazoo
class Preparing(Testing):
    def test_a_fixed_address_survives_the_crash_of_the_leader(self):
        for hosts in "localhost:{0}", "127.0.0.1:{0},127.0.0.1:{1},127.0.0.1:{2}":
            port = free_ports()
            home = self.home('create /app\ncreate /app/config "北京 1"')
            done = self.zab("test", "--client-port", str(port), "--jobs", "4", "--faults", "crash-leader", *SETUP,
                            *tutorial("reads_setup", hosts.format(port, port + 1, port + 2)), code=0, home=home)
            self.assertIn("Requests: 2. Faults tried: 2. Passed: 2.", done.stdout)

    def test_localhost_may_be_an_ipv6_address(self):
        try:
            socket.create_server(("::1", 0), family=socket.AF_INET6).close()
        except OSError:
            self.skipTest("no IPv6 on loopback")
        port = free_ports()
        done = self.zab("test", "--client-port", str(port), "--faults", "lose-reply,crash-leader", *SETUP,
                        *tutorial("reads_setup", f"[::1]:{port}"), code=0, home=self.home('create /app\ncreate /app/config "北京 1"'))
        self.assertIn("Passed: 4.", done.stdout)

    def test_a_busy_port_is_bad_input(self):
        port = free_ports()
        with socket.create_server(("127.0.0.1", port + 1)):
            done = self.zab("test", "--client-port", str(port), "--", "true", code=2)
        self.assertRegex(done.stderr, rf"\Azab: --client-port needs the ports {port} to {port + 2} .*:{port + 1}.*\n\Z")

    def test_a_setup_may_be_a_pasted_session(self):
        prompt = "[zk: localhost:2181(CONNECTED) 0] "
        lines = "create /app", "ls /app", "create /app/old", "create /app/old/x", "deleteall /app/old", 'create -e /app/config "北京 1"'
        home = self.home("\ufeff" + "".join(f"{prompt}{line}\r\nCreated something\r\n" for line in lines))
        self.zab("test", "--budget", "1", *SETUP, *tutorial("reads_setup"), code=3, home=home)

    def test_a_setup_skips_server_commands(self):
        prompt, lines = "[zk: localhost:2181(CONNECTED) 0] ", ("create /app\n", 'create /app/config "北京 1"\n')
        session = "$ bin/zkServer.sh start\nStarting zookeeper ... STARTED\n$ bin/zkCli.sh\n"
        for text in (session + "".join(prompt + line for line in lines), "# zkServer.sh start\n" + "".join(lines),
                     "".join(lines) + 'create /note "JMX enabled"\n'):
            with self.subTest(text):
                self.zab("test", "--budget", "1", *SETUP, *tutorial("reads_setup"), code=3, home=self.home(text))

    def test_a_setup_may_have_any_encoding_and_line_end(self):
        home = self.home()
        for encoding, end in ("utf-16", "\r\n"), ("gbk", "\r"):
            (home / "setup.txt").write_bytes(f'create /app{end}create -e /app/config "北京 1"{end}'.encode(encoding))
            self.zab("test", "--budget", "1", "--encoding", "gbk", *SETUP, *tutorial("reads_setup"), code=3, home=home)

    def test_a_mistake_in_a_setup_says_where_and_why(self):
        for text, part in (
            ("create /a\n\nmkdir /b", "setup.txt:3: 'mkdir /b' is not a zkCli command"),
            ("# first\ncreate a", "setup.txt:2: "),
            ("create /a\ncreate /a", "setup.txt:2: Node already exists: /a"),
            ("create /a/b", "setup.txt:1: Create the parent /a first"),
            ("ls /", "has no zkCli command that changes"),
        ):
            with self.subTest(text):
                errors = self.zab("test", *SETUP, "--", "true", code=2, home=self.home(text)).stderr
                self.assertIn(part, errors)
                self.assertEqual(errors.count("\n"), 1)

    def test_bad_options_get_one_sentence(self):
        for words, part in ((["--setup", "none.txt"], "Cannot read"), (["--client-port", "65534"], "65533"),
                            (["--settle", "1"], "only with --service"), (["--lang", "de"], "en or zh_CN")):
            with self.subTest(words):
                self.assertRegex(self.zab("test", *words, "--", "true", code=2).stderr, rf"\Azab: .*{part}.*\n\Z")

    def test_the_first_run_says_what_it_waits_for_and_continues(self):
        def check(command, part):
            with subprocess.Popen([ZAB, "test", *command], cwd=self.home(), stderr=subprocess.PIPE, text=True) as zab:
                try:
                    self.assertTrue(any(part in line for line in zab.stderr))
                    self.assertIsNone(zab.poll())
                finally:
                    zab.terminate()

        self.together(check, [
            (["--", "sleep", "600"], "add --client-port 2181"),
            ([*SETUP, *tutorial("careful_provider")], "is idle, and has not exited. If it is meant to keep running, add --service"),
            ([*SETUP, *tutorial("spins")], "repeats getChildren of /servers in a busy loop"),
        ])

    def test_a_missing_parent_comes_with_its_command(self):
        self.assertIn("/servers does not exist. If it expects that znode, write 'create /servers' in a file",
                      self.zab("test", *tutorial("provider"), code=2).stdout)


@needs_kazoo
class Services(Testing):
    def test_the_trace_decides_the_verdict(self):
        def check(name, fault, ending):
            done = self.zab("test", *SERVICE, *BRIEF, *(("--only", fault) if fault else ()), *tutorial(name), code=1 if fault else 2)
            self.assertRegex("\n".join(sentences(done)), rf"\AFails {'when' if fault else 'without any fault'}.*{re.escape(ending)}.*\Z")
            self.assertEqual(" --service --setup setup.txt --settle 1500ms " in done.stdout, bool(fault))

        expiry = "on create /servers/a expire session after reply"
        self.together(check, [
            ("provider", expiry, "its ephemeral znode /servers/a is gone, and the program does not create it again"),
            ("master_and_standby", expiry, "another client takes over /servers/a, and its former owner never contends again"),
            ("forgetful_waiter", "on exists /servers/n-* disconnect after reply", "never deletes /servers/n-*"),
            ("impatient_waiter", "on exists /servers/n-* disconnect after reply", "deletes /servers/n-* before its turn"),
            ("quitter", expiry, "the service exits"),
            ("sequential_provider", "on create /servers/a- lose reply", "leaves /servers/a-* behind as an orphan"),
            ("watcher_without_reconnect", "on getData /config disconnect after reply", "its watch on /config is gone"),
            ("one_shot_watcher", None, "its watch on /config fires when ZabLab makes a change there"),
            ("one_shot_consumer", None, "its watch on /servers fires"),
            ("herd", None, "one change of /servers wakes a herd"),
        ])

    def test_a_service_in_a_busy_loop_fails(self):
        # The run ends as soon as the loop is found. A brief one could end first, if the machine is busy.
        done = self.zab("test", *SERVICE, "--settle", "20s", *tutorial("spins"), code=2)
        self.assertRegex("\n".join(sentences(done)), r"\AFails without any fault.*repeats getChildren of /servers in a busy loop.*\Z")
        self.assertNotIn(" --service --setup setup.txt --settle ", done.stdout)

    def test_a_correct_service_passes_and_the_report_says_what_that_means(self):
        def check(name, fault, renewed):
            # A break right after a reply hits a real race in ChildrenWatch, which the manual describes.
            kinds = ("--faults", "lose-request,lose-reply,crash-leader") if name == "recipe_watchers" else ()
            choice = ("--jobs", "8", "--budget", "1000", *kinds) if ALL else ("--only", fault)
            done = self.zab("test", *SERVICE, *choice, *tutorial(name), code=0)
            self.assertRegex(done.stdout, rf"(?s)Failed: 0. Hung: 0.\n.*Checked: whether the program keeps running.*set again: {renewed}\..*Not checked")

        self.together(check, [
            ("careful_provider", "on create /servers/a expire session after reply", 0),
            ("poller", "on getData /config nth 3 lose reply", 0),
            ("recipe_watchers", "on getData /config expire session after reply", 2),
            ("recipe_party", "on create /servers/* lose reply", 0),
        ])


@needs_kazoo
class Reports(Testing):
    def test_findings_are_warnings_for_a_program_that_exits(self):
        for name, setup, ending in (
            ("swallows_errors", (), "the program's create of /servers/a fails, because /servers does not exist."),
            ("swallows_errors", (), "every create fails, starting with that of /servers/a."),
            ("misses_a_change", SETUP, "its watch on /config fires and is not set again, so it misses the next change."),
        ):
            with self.subTest(name):
                done = self.zab("test", *setup, "--budget", "1", *tutorial(name), code=3)
                self.assertIn("Warning without any fault: " + ending, sentences(done))

    def test_an_uncaught_exception_fails_a_program_that_exits_with_0(self):
        for name in "thread_fails", "bare_thread_fails":
            with self.subTest(name):
                done = self.zab("test", "--budget", "1", *tutorial(name), code=2)
                self.assertRegex(sentences(done)[0], r"^Fails without any fault: a thread ends with an uncaught exception \(ValueError")

    def test_an_exception_in_a_callback_is_told(self):
        done = self.zab("test", "--faults", "lose-request", "--budget", "1", *tutorial("callback_fails"), code=3)
        self.assertRegex(sentences(done)[0], r"^Warning without any fault: kazoo logs an exception in a callback \(ValueError")
        self.assertIn("kazoo logged one: ValueError", done.stdout)
        self.assertNotIn("no uncaught exception", done.stdout)

    def test_an_error_that_the_program_raises_itself_is_another_bug(self):
        done = self.zab("test", "--faults", "lose-request", *tutorial("gives_up_or_fails"), code=1)
        self.assertEqual(len(sentences(done)), 2, done.stdout)

    def test_a_caught_exception_fails_nothing(self):
        self.zab("test", "--budget", "1", *tutorial("thread_catches"), code=3)

    def test_a_warning_has_a_replay_until_the_next_test(self):
        home = self.home()
        done = self.zab("test", *SETUP, "--faults", "lose-request", "--junit", "r.xml", *tutorial("swallows_errors"), code=0, home=home)
        self.assertRegex(sentences(done)[0], "^Warning when its first create of /servers/a is lost: every create fails")
        self.assertIn("Runs that passed with a warning: 1.", done.stdout)
        self.assertEqual(ElementTree.parse(home / "r.xml").find(".//system-out").text, sentences(done)[0])
        self.assertEqual(self.zab("run", "zab-test/warning-1.lab", code=0, home=home).stderr, "")
        self.zab("test", *SETUP, "--budget", "1", *tutorial("recipe_lock"), code=3, home=home)
        self.assertEqual(os.listdir(home / "zab-test"), [])

    def test_kazoos_recipes_get_no_warning(self):
        def check(name):
            self.assertEqual(sentences(self.zab("test", *SETUP, "--budget", "1000" if ALL else "2", *tutorial(name), code=0 if ALL else 3)), [])

        self.together(check, [("recipe_lock",), ("recipe_election",), ("recipe_barrier",)])

    def test_a_crash_and_a_deadlock_are_two_failures(self):
        done = self.zab("test", "--faults", "lose-reply", *tutorial("two_bugs"), code=1)
        self.assertEqual(sentences(done), [
            "Fails when the reply to its first exists of / is lost: the program does not retry.",
            "Hangs when the reply to its first create of /door is lost: "
            "the create has taken effect, and the program leaves /door behind as an orphan."])
        self.assertIn("failure-2.lab", done.stdout)

    def test_a_queue_shows_skipped_and_abandoned_turns(self):
        def check(name, pattern):
            done = self.zab("test", *SETUP, "--only", "on getChildren /servers lose request", *tutorial(name), code=0)
            self.assertRegex("\n".join(sentences(done)), pattern)
            self.assertNotIn("ignored errors", done.stdout)

        self.together(check, [
            ("jumps_the_queue", r"a client skips its turn: it finds no /servers/None, stops waiting, and deletes /servers/n-\*"),
            ("abandons_its_znode", r"abandons /servers/n-\* after an error, .* for \d+ s \(waiting clients: 1\)"),
            ("is_in_order_by_luck", "neither retries the request nor checks its result"),
            ("times_out", r"\A\Z"),
            ("shares_the_lock", r"\A\Z"),
        ])

    def test_a_service_that_backs_off_has_not_settled(self):
        done = self.zab("test", *SERVICE, "--only", "on setData /config lose request", *tutorial("backs_off"), code=1)
        self.assertIn("Output: the retry has gone wrong", done.stdout)

    def test_an_exit_at_a_disconnect_is_one_bug_with_safe_advice(self):
        done = self.zab("test", *SERVICE, "--jobs", "3", "--faults", "disconnect,expire-session", *tutorial("exits_at_disconnect"), code=1)
        self.assertEqual(len(sentences(done)), 1, done.stdout)
        self.assertIn("its connection breaks right after its first exists of /absent", sentences(done)[0])
        self.assertIn("ephemeral znodes survive a disconnect", done.stdout)
        self.assertIn("Also when its session expires right after", done.stdout)

    def test_a_request_that_fails_in_the_client_is_explained(self):
        done = self.zab("test", *SETUP, "--only", "on create /servers/a expire session after reply", *tutorial("fails_in_the_client"), code=1)
        self.assertRegex(sentences(done)[0], "its next request fails, and the program does not retry")

    def test_the_report_leaves_out_what_does_not_help(self):
        done = self.zab("test", "--client-port", str(free_ports()), "--budget", "1", *tutorial("prints_banners"), code=1)
        self.assertIn("Requests: 1. ", done.stdout)
        self.assertIn("Faults left: 3. Raise --budget, or", done.stdout)
        self.assertNotIn("Output:", done.stdout)

    def test_cleaning_up_is_no_retry(self):
        done = self.zab("test", *SETUP, "--only", "on getChildren /servers lose reply", *tutorial("cleans_up"), code=1)
        self.assertRegex(sentences(done)[0], "the program does not retry")

    def test_a_write_is_not_blamed_for_the_error_of_another_client(self):
        done = self.zab("test", "--faults", "lose-reply", *tutorial("second_client_cannot_connect"), code=1)
        self.assertEqual(sentences(done), ["Fails when the reply to its first create of /a is lost."])

    def test_a_stack_trace_keeps_its_indentation_in_either_language(self):
        done = self.zab("test", "--lang", "zh_CN", *tutorial("java_stack"), code=2)
        self.assertIn("没有任何故障时程序就会失败。\n  | java.lang.IllegalStateException\n  |     at Main.main", done.stdout)


@needs_java
class Java(Testing):
    def test_curators_recipes_get_no_false_alarm(self):
        home = self.home()
        subprocess.run(["javac", "-cp", CLASS_PATH, "-d", home, PROGRAMS / "CuratorRecipes.java"], check=True)
        for recipes in "latch latch latch latch", "lock lock lock lock", "node cache nodeCache childrenCache":
            with self.subTest(recipes):
                self.zab("test", *SERVICE, "--jobs", "4", "--budget", "40", "--", "java", "-cp", CLASS_PATH, "CuratorRecipes",
                         *recipes.split(), code=3, home=home)

    def test_the_manuals_provider_is_found_out(self):
        page = (ROOT / "docs/testing-programs.md").read_text(encoding="utf-8")
        home, port = self.home(), str(free_ports())
        (home / "Provider.java").write_text(re.search("```java\n(.*?)```", page, re.S)[1].replace("2181", port))
        subprocess.run(["javac", "-cp", CLASS_PATH, "Provider.java"], cwd=home, check=True)
        done = self.zab("test", "--client-port", port, *SERVICE, "--", "java", "-cp", CLASS_PATH, "Provider", code=1, home=home)
        self.assertEqual(sentences(done), re.findall("^Fails .*/servers/.*", page, re.M))


main()

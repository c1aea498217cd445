# SPDX-License-Identifier: GPL-3.0-or-later
"""Each system call on a file fails in turn (see failing_disk.cpp). Nothing that was acknowledged may be lost.

A run without ZAB_ALL takes a sample with every kind of call. ZAB_FAULT="123 EIO" repeats a single case.
"""
import collections
import concurrent.futures
import errno
import os
import pathlib
import shutil
import signal
import subprocess
import tempfile
import time
import unittest

from serving import ALL, ROOT, ZAB, Case, Raw, Serving, connected, main

LIBRARY = pathlib.Path(os.environ.get("ZAB_FAILING_DISK", pathlib.Path(ZAB).parent / "tests/libfailing_disk.so"))
REASONS = {"ENOSPC": errno.ENOSPC, "EIO": errno.EIO, "short+ENOSPC": errno.ENOSPC}
FAST = "--speed", "max", "--client-port", "0"
Call = collections.namedtuple("Call", "number name path detail")


class Run:
    """One `zab` process, with the library, in a temporary folder of its own."""

    def __init__(self, template=None, number=0, fault=""):
        self.top = tempfile.TemporaryDirectory()
        self.folder = pathlib.Path(self.top.name).resolve() / "disk"
        self.list = self.folder.with_name("calls")
        shutil.copytree(template, self.folder) if template else self.folder.mkdir()
        self.number, self.fault, self.acknowledged, self.process = number, fault, set(), None

    def start(self, *words):
        environment = os.environ | {
            "LD_PRELOAD": str(LIBRARY), "ASAN_OPTIONS": "verify_asan_link_order=0", "LC_ALL": "C.UTF-8",
            "FAILING_DISK_FOLDER": str(self.folder), "FAILING_DISK_LIST": str(self.list),
            "FAILING_DISK_CALL": str(self.number), "FAILING_DISK_FAULT": self.fault}
        self.process = subprocess.Popen([ZAB, *map(str, words)], env=environment, text=True, bufsize=1,
                                        stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE)

    def serve(self, *words):
        """The address of the first server; None if the process has exited."""
        self.start("serve", *FAST, *words)
        first = self.process.stdout.readline()
        return ("127.0.0.1", int(first.split(",")[0].split(":")[1])) if first else None

    def create(self, address, numbers):
        """Creates one znode after the other, until the process exits."""
        numbers, end = list(numbers), time.monotonic() + 60
        while address and numbers and self.process.poll() is None:
            assert time.monotonic() < end, "zab serve neither serves nor exits"
            try:
                with Raw(address) as client:
                    while numbers:
                        name = f"paid-{numbers.pop(0):02}"
                        if client.create("/" + name, b"x" * 40)[0] == "Ok":
                            self.acknowledged.add(name)
            except OSError:
                time.sleep(0.005)

    def tell(self, line):
        """Returns the answer, or the last words of the process."""
        try:
            os.write(self.process.stdin.fileno(), line.encode() + b"\n")
        except BrokenPipeError:
            pass
        return self.process.stderr.readline()

    def end(self, said=""):
        said += self.tell("quit") + self.process.stderr.read()
        self.said = "".join(line for line in said.splitlines(True) if not line.startswith("ok "))
        self.code = self.process.wait(60)
        lines = self.list.read_text(errors="replace").split("\n")[:-1]
        self.calls = [Call(int(n), name, os.path.normpath(path), detail)
                      for n, name, path, detail in (line.split("\t", 3) for line in lines if line.count("\t") >= 3)]
        return self

    def __enter__(self):
        return self

    def __exit__(self, *failure):
        if self.process:
            self.process.kill()
            self.process.wait()
            for pipe in self.process.stdin, self.process.stdout, self.process.stderr:
                pipe.close()
        self.top.cleanup()


def new_ensemble(run):
    """New folders, two elections, several logs and snapshots on each server, and a purge."""
    address = run.serve("--data-dir", run.folder / "a/data", "--set", "snapCount=4")
    run.create(address, range(5))
    said = run.tell("restart leader")
    run.create(address, range(5, 9))
    return run.end(said)


def standalone(run):
    """A start from files that exist."""
    run.create(run.serve("--data-dir", run.folder / "a/data", "--servers", 1, "--set", "snapCount=4"), range(20, 25))
    return run.end()


def may_fail_silently(call, calls):
    """These lose nothing: a lock file stays, a record has no lock, or a look at the name of an output fails."""
    if os.path.basename(call.path) == "data":  # Without the folder's own lock, zab.lock still guards it.
        has_tried_lock = any((other.name, other.path) == ("flock", call.path) for other in calls)
        return call.detail == "flock" or (call.detail == "open" and not has_tried_lock)
    if "zab.lock" in call.path:
        return call.detail in ("unlink", "close")
    return os.path.basename(call.path) in ("record.lab", "out") and call.detail in ("flock", "stat", "access")


def cases_of(calls, sample):
    """(number, fault) for all calls, or for about `sample` of them and the last one of each kind."""
    if os.environ.get("ZAB_FAULT"):
        return [(int(os.environ["ZAB_FAULT"].split()[0]), os.environ["ZAB_FAULT"].split()[1])]
    short = {"write": ["short+ENOSPC", "short"], "read": ["short"]}
    cases = [(call, fault) for call in calls if call.number
             for fault in ["ENOSPC", "EIO", "kill", *short.get(call.name, [])]]
    if not ALL:
        kinds = {(call.name, fault.startswith("short") and fault): (call, fault)
                 for call, fault in cases if fault != "kill"}
        step = len(cases) // sample | 1
        cases = [*kinds.values(), *cases[::step + 2 if step % 3 == 0 else step]]
    return sorted({(call.number, fault) for call, fault in cases})


@unittest.skipUnless(LIBRARY.exists(), "failing_disk.cpp is built on Linux only")
class FailingDisk(Case):
    def each_call_fails(self, play, check, template=None, sample=8):
        with Run(template) as run:
            self.assertEqual((play(run).code, run.said), (0, ""))
            check(run)
            cases = cases_of(run.calls, sample)

        def problem_of(case):
            with Run(template, *case) as run:
                try:
                    self.check_ending(play(run))
                    check(run)
                except (AssertionError, RuntimeError, OSError) as problem:
                    fault = [call for call in getattr(run, "calls", []) if call.name == "fault"]
                    return f'ZAB_FAULT="{case[0]} {case[1]}" {fault}: {problem}'

        with concurrent.futures.ThreadPoolExecutor(2) as pool:
            problems = [problem for problem in pool.map(problem_of, cases) if problem]
        print(f"{len(cases)} faults in {max(call.number for call in run.calls)} calls", end=" ", flush=True)
        self.assertFalse(problems, f"{len(problems)} cases fail:\n" + "\n".join(problems[:10]))

    def check_ending(self, run):
        fault = next((call for call in run.calls if call.name == "fault"), None)
        has_failed_write = any((call.name, call.detail) == ("write", "failed") for call in run.calls)
        is_only_short = run.fault.startswith("short") and not has_failed_write
        if fault and run.fault == "kill":
            self.assertEqual(run.code, -signal.SIGKILL)
        elif not fault or is_only_short or (may_fail_silently(fault, run.calls) and run.code == 0):
            self.assertEqual((run.code, run.said), (0, ""))
        else:
            self.assertEqual(run.code, 2, run.said)
            self.assertIn(os.strerror(REASONS[run.fault]), run.said)
            self.assertIn(str(run.folder), run.said)

    def check_restart(self, run, servers, expected=frozenset()):
        with Serving("--data-dir", run.folder / "a/data", "--servers", servers, *FAST) as ensemble:
            views = []
            for address in ensemble.addresses:
                with connected(address) as client:
                    client.sync()
                    views.append(set(client.read("children", "/")[1]))
            self.assertEqual((run.acknowledged | expected) - views[0], set(), "lost")
            self.assertEqual(views, views[:1] * servers)
            ensemble.tell("heal")  # raises if the start has warned of damage
        self.assertEqual([path for path in run.folder.rglob(".*")], [], "temporary files stay")

    def written(self, count):
        folder = self.folder()
        words = "--data-dir", folder / "a/data", "--servers", 1, "snapCount=6"
        with Serving(*words) as server, Raw(server.addresses[0]) as client:
            for i in range(count):
                client.create(f"/old-{i}")
        return folder, {f"old-{i}" for i in range(count)}

    def test_a_new_ensemble(self):
        self.each_call_fails(new_ensemble, lambda run: self.check_restart(run, 3), sample=12)

    def test_a_server_that_starts_from_its_files(self):
        template, old = self.written(20)
        self.each_call_fails(standalone, lambda run: self.check_restart(run, 1, old), template)

    def test_a_server_that_starts_from_a_copy(self):
        template, old = self.written(20)
        (template / "a/data/S1/version-2").rename(template / "a/data/version-2")
        self.each_call_fails(standalone, lambda run: self.check_restart(run, 1, old), template)

    def test_a_record(self):
        def play(run):
            run.create(run.serve("--servers", 1, "--record", run.folder / "record.lab"), range(3))
            return run.end()

        def check(run):
            text = (run.folder / "record.lab").read_text() if (run.folder / "record.lab").exists() else ""
            self.assertEqual([name for name in run.acknowledged if name not in text], [])
            self.assertIn(text[-1:], ("", "\n"))

        self.each_call_fails(play, check, sample=4)

    def test_an_export_replaces_a_file_or_leaves_it(self):
        template, lesson = self.folder(), ROOT / "resources/scenarios/single-server.lab"
        (template / "out").write_text("old")
        contents = []

        def play(run):
            run.start("export", lesson, "--mermaid", run.folder / "out")
            run.process.wait(60)
            return run.end()

        def check(run):
            contents.append((run.folder / "out").read_text())
            self.assertIn(contents[-1], contents[:1] + (["old"] if run.code else []))
            self.assertTrue(run.fault == "kill" or os.listdir(run.folder) == ["out"])

        self.each_call_fails(play, check, template, sample=4)

    def test_a_trace(self):
        def play(run):
            run.start("run", ROOT / "resources/scenarios/single-server.lab", "--quiet", "--trace", run.folder / "out")
            run.process.wait(60)
            return run.end()

        sizes = set()

        def check(run):
            if run.code == 0:
                sizes.add((run.folder / "out").stat().st_size)
            self.assertEqual(len(sizes), 1)

        self.each_call_fails(play, check, sample=4)

    def check_order(self, calls, servers):
        """Plays the calls on a disk that keeps only what was fsynced. Returns the znodes that replies have named."""
        unsynced, pending, durable, replied = set(), collections.defaultdict(set), collections.defaultdict(set), set()
        for call in calls:
            folder = os.path.dirname(call.path)
            if call.detail == "failed" or "zab.lock" in call.path:
                continue
            if call.name in ("write", "ftruncate"):
                unsynced.add(call.path)
                pending[call.path] |= set(call.detail.split())
            elif call.name in ("fsync", "fdatasync"):
                unsynced.discard(call.path)
                for znode in pending.pop(call.path, ()):
                    durable[znode].add(folder)
            elif call.name in ("mkdir", "unlink") or (call.name, call.detail) == ("open", "new"):
                unsynced.add(folder)
            elif call.name == "rename":
                self.assertNotIn(call.path, unsynced, f"renamed before its fsync: {call}")
                if "/snapshot." in call.detail or call.detail.endswith("/currentEpoch"):
                    self.assertEqual(unsynced - {folder}, set(), f"ahead of the logs: {call}")
                unsynced.add(folder)
            elif call.name == "send":
                self.assertEqual(unsynced, set(), f"a reply before the fsync, after {calls[calls.index(call) - 1]}")
                for znode in call.detail.split():
                    self.assertGreater(len(durable[znode]), servers // 2, f"{znode} is not on a quorum of disks")
                    replied.add(znode[1:])
        return replied

    def test_the_fsync_comes_before_the_reply(self):
        with Run() as run:
            self.assertEqual(self.check_order(new_ensemble(run).calls, 3), run.acknowledged)
            self.assertGreaterEqual(len(run.acknowledged), 8)
            made = {os.path.basename(call.detail) for call in run.calls if call.name == "rename"}
            self.assertLessEqual({"log.100000001", "log.200000001", "snapshot.0", "currentEpoch"}, made)
            self.assertTrue(any(call.name == "unlink" and "/snapshot." in call.path for call in run.calls), "no purge")

    def test_what_a_killed_process_has_written_is_fsynced_before_it_is_served(self):
        with Run(self.written(3)[0]) as run:
            calls = standalone(run).calls
            self.assertEqual(self.check_order(calls, 1), run.acknowledged)
            first_reply = next(i for i, call in enumerate(calls) if call.name == "send")
            synced = {os.path.relpath(call.path, run.folder) for call in calls[:first_reply] if "sync" in call.name}
            log = pathlib.PurePath("a/data/S1/version-2/log.1")
            self.assertLessEqual({str(path) for path in (log, *log.parents)} - {"."}, synced)


main()

# SPDX-License-Identifier: GPL-3.0-or-later
"""Out of memory, zab ends with one sentence and exit code 2, and a server loses no acknowledged write."""
import os
import pathlib
import resource
import subprocess
import unittest

from serving import ZAB, Case, Raw, Serving, main

SENTENCE = "zab: There is not enough memory for this run.\n"


def size_of(process):
    return int(pathlib.Path(f"/proc/{process.pid}/statm").read_text().split()[0]) * os.sysconf("SC_PAGE_SIZE")


@unittest.skipUnless(hasattr(resource, "prlimit"), "it needs Linux")
class OutOfMemory(Case):
    def setUp(self):
        with Serving() as idle:
            self.least = size_of(idle.process)
        if self.least > 1 << 36:
            self.skipTest("a sanitizer has reserved the address space")

    def test_a_server_keeps_what_it_has_acknowledged(self):
        folder = self.folder()
        ensemble, acknowledged = Serving("--data-dir", folder, "--servers", 1), 0
        self.addCleanup(ensemble.process.kill)
        most = size_of(ensemble.process) + (20 << 20)
        resource.prlimit(ensemble.process.pid, resource.RLIMIT_AS, (most, most))
        with self.assertRaises(OSError), Raw(ensemble.addresses[0]) as client:
            while acknowledged < 2000 and client.create(f"/{acknowledged}", bytes(500000))[0] == "Ok":
                acknowledged += 1
        self.assertEqual((ensemble.process.communicate(timeout=60)[1], ensemble.process.returncode), (SENTENCE, 2))
        client = self.keep(Raw(self.keep(Serving("--data-dir", folder, "--servers", 1)).addresses[0]))
        self.assertEqual({client.read("exists", f"/{i}")[0] for i in range(acknowledged)}, {"Ok"})

    def test_a_command_with_threads(self):
        script = self.folder() / "explore.lab"
        script.write_text("servers 3\nexplore elections 3 crashes 3 restarts 3\nstart all\n")
        for words in ["explore", script, "--jobs", "4"], ["chaos", "--seeds", "1..64", "--jobs", "16", "--out", script.parent]:
            for megabytes in 4, 30:
                most = self.least + (megabytes << 20)
                done = subprocess.run([ZAB, *words], capture_output=True, text=True, timeout=300,
                                      preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_AS, (most, most)))
                self.assertEqual((done.returncode, done.stderr), (2, SENTENCE), f"{words[0]} with ulimit -v {most >> 10}")


main()

# SPDX-License-Identifier: GPL-3.0-or-later
"""What the files of commit d7d7efe must contain. README.md says the same in words."""
import os
import re
import shutil
import signal
import socket
import struct
import subprocess
import threading

from helpers import (HANG_SECONDS, check, draws, has, holds_after, journal, narration, opens, progress_after, read, run,
                     same, state, unpack, write, zab)


def moment(name: str) -> str:
    return read(f"moment-{name}.txt").strip()


@opens("lecture.lab", "journal")
def lecture() -> None:
    for name in ["lecture.lab", journal()]:
        zab(f"run {name} --quiet")
        has(f"the narration of {name}", narration(name), 'Ask "why" here: <b>每台</b> & café',
            r"S1, the smallest id.*Votes: 4\b", r"S5, the largest id.*right.*Votes: 21\b",
            r"None of the five.*Votes: 7\b", r"Yes, it is lost.*Votes: 1\b", r"No, it is kept.*right.*Votes: 2\b",
            "S3 goes <i>down</i>", "Quorum <h1>stays</h1> & 多数", "After the crash")
        draws(f"{name} --at here", r"\|S3\|DOWN\|", r"\|S5\|LEADING\|", "/app = again")
        draws(f"{name} --branch 1 --at mark2", r"\|S3\|FOLLOWING\|", "/app = hello")


@opens("compared.lab")
def compared() -> None:
    zab("run compared.lab --quiet")
    has("the narration of compared.lab", narration("compared.lab"),
        "Leader crashes", "Follower crashes", "Without fsync-before-ack", "Still equal")
    draws("compared.lab --at here",
          r"A: Leader crashes.*\|S2\|LEADING\|.*\|S3\|DOWN\|.*B: Without fsync-before-ack", "/cfg = v1 你好")
    draws("compared.lab --branch 2 --at here", r"\|S3\|LEADING\|", r"\|S2\|DOWN\|")
    draws("compared.lab --branch 3 --at here", r"\|S2\|LEADING\|", "fsync-before-ack")


@opens("moment-lesson.txt", "moment-own-future.txt", "moment-own-script.txt")
def moments() -> None:
    draws(moment("lesson"), r"\|S5\|LEADING\|", r"\|S3\|FOLLOWING\|", "/app = hello", "writing 1.3")
    draws(moment("own-future"), r"\|S5\|LEADING\|", r"\|S3\|DOWN\|", "/app = again")
    draws(moment("own-script"), r"\|S2\|LOOKING\|.*\|S3\|DOWN\|.*\|S2\|DOWN\|.*\|S3\|LEADING\|", "/cfg = v1 你好")


ENDS = {
    "record-kazoo.lab": [
        "leader S2 and epoch 2 and S3 FOLLOWING", 'znode /app "zwei 二"',
        r'znode /bytes "\x1b[2J\x1b]0;t\x07\x00\xff\xc2\x9b\"\\\n<b>"',
        'znode /t1 and znode /t2 "x" and znode /bobs "s" and znode /after "crash"',
        "no znode /app/mine and children /lock 0", "same trees and no violation"],
    "record-killed.lab": [
        "leader S3 and S1 FOLLOWING and S4 OBSERVING", 'znode /cli "again" and znode /box and znode /ttl "x"',
        'znode /majority "yes" and znode /last', "same trees and no violation"],
    "chaos-60.lab": ["violation leaderLogCompleteness"],
    "counterexample.lab": ["violation Leadership1"],
}


@opens(*ENDS)
def runs() -> None:
    for name, conditions in ENDS.items():
        holds_after(name, read(name), *conditions)


@opens("ZabLab.conf", "moment-lesson-1.txt")
def progress() -> None:
    """Questions may be reworded, so the app itself must carry each stored answer over to its question's id."""
    questions = re.split(r"(?m)^### ", narration(moment("lesson-1")))[1:]
    rights = [re.findall(r"(?m)^(\d)\. .*?(S\d).*\*\*", question) for question in questions]
    same("lesson 1 has two questions, with the same right answers", rights, [[("3", "S2")], [("2", "S2")]])
    found = progress_after("", read("ZabLab.conf"))
    for number, right in [("1", "true"), ("2", "false")]:
        seen = [found.get(f"lessons/largest-id/ask{number}/{field}") for field in ["right", "number", "day"]]
        same(f"the app carries over the answer to question {number} of lesson 1", seen, [right, number, "2026-12-26"])


class Client:
    """Speaks only as much of ZooKeeper's protocol as reading takes, so this set needs no kazoo."""

    def __init__(self, address: str) -> None:
        host, port = address.split(":")
        self.socket = socket.create_connection((host, int(port)), timeout=60)
        self.file = self.socket.makefile("rb")
        self.exchange(struct.pack(">iqiqi16s?", 0, 0, 40000, 0, 16, b"", False))

    def exchange(self, request: bytes) -> bytes:
        self.socket.sendall(struct.pack(">i", len(request)) + request)
        return self.file.read(struct.unpack(">i", self.file.read(4))[0])

    def get(self, path: str) -> tuple[bytes, int, int] | int:
        """Returns the data, the version and the number of children, or else the number of the error."""
        reply = self.exchange(struct.pack(">iii", 1, 4, len(path)) + path.encode() + b"\0")
        if error := struct.unpack(">i", reply[12:16])[0]:
            return error
        stat = struct.unpack(">qqqqiiiqiiq", reply[-68:])
        return reply[20:-68], stat[4], stat[9]


NONODE, NOAUTH = -101, -102
ZNODES = {
    "/app": ("zwei 二".encode(), 1, 0), "/bytes": (bytes(range(256)), 0, 0), "/q": (b"", 0, 29),
    "/q/n-0000000000": NONODE, "/q/n-0000000029": (b"29", 0, 0), "/bobs": NOAUTH, "/second-start": (b"yes", 0, 0),
}


@opens("data-dir.tar.gz", "data-dir.lab")
def data_dir() -> None:
    unpack("data-dir.tar.gz")
    serve = "serve --client-port 0 --data-dir data-dir"
    server = subprocess.Popen([state.zab, *serve.split(), "--script", "data-dir.lab"], text=True,
                              stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE)
    watchdog = threading.Timer(HANG_SECONDS, server.kill)
    watchdog.daemon = True  # Otherwise Ctrl+C can leave the runner waiting for it.
    watchdog.start()
    try:
        addresses = server.stdout.readline().removeprefix("serving ").strip().split(",")
        check("four servers start from data-dir", len(addresses) == 4, addresses)
        for number, address in enumerate(addresses if len(addresses) == 4 else [], 1):
            client = Client(address)
            wrong = {path: seen for path, wanted in ZNODES.items() if (seen := client.get(path)) != wanted}
            check(f"the znodes of S{number}", not wrong, wrong)
            servers = client.get("/zookeeper/config")[0]
            check(f"the list of servers of S{number}",
                  servers.count(b":participant") == 4 and servers.endswith(b"version=100000026"), servers)
    finally:
        server.send_signal(signal.SIGTERM)
        complaints = server.communicate()[1]
        watchdog.cancel()
    check("data-dir gives no warning", server.returncode == 0 and not complaints, complaints)
    same("data-dir refuses other voters", run(f"zab {serve} --servers 5", "quit\n").returncode, 2)


@opens("commands.tsv", "lesson.lab", "zoo.cfg", "explore.lab")
def commands() -> None:
    write("fails.lab", "servers 3\nstart all\nrun until quiet\nexpect no leader\n")
    write("bad.lab", "servers 16\n")
    os.mkdir("folder")
    shutil.copy("lesson.lab", "folder")
    is_due = {"-": True, "slow": state.is_slow, "ffmpeg": state.is_slow and shutil.which("ffmpeg"), "hand": False}
    rows = [line.split("\t") for line in read("commands.tsv").splitlines() if not line.startswith("#")]
    check("commands.tsv has rows", rows)
    for exit_code, when, command in rows:
        if is_due[when]:
            typed, _, source = command.partition(" < ")
            done = run(typed.replace("MOMENT", moment("lesson")), read(source) if source else "quit\n")
            check(command, done.returncode == int(exit_code), (done.returncode, done.stderr))

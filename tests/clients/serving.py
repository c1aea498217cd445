# SPDX-License-Identifier: GPL-3.0-or-later
"""What the tests with real clients share: `zab serve` as a process, and a client that sends exactly what it is told."""
import http.client
import json
import os
import pathlib
import socket
import struct
import subprocess
import sys
import tempfile
import time
import unittest

from zkdiff import proto
from zkdiff.jute import Reader, Writer

ROOT = pathlib.Path(__file__).resolve().parents[2]
ZAB = os.environ.get("ZAB", str(ROOT / "build" / "zab"))
ALL = bool(os.environ.get("ZAB_ALL"))  # the full counts, for a run by hand
SAMPLE = int(os.environ.get("ZAB_SAMPLE") or 0)
WINE = bool(os.environ.get("ZAB_UNDER_WINE"))  # ZAB starts zab.exe
ZOOKEEPER = pathlib.Path("/usr/share/zookeeper/bin")  # Debian's package `zookeeper`
JARS = "/etc/zookeeper/conf:/usr/share/java/zookeeper.jar"
SUPER = "DigestAuthenticationProvider.superDigest=" + proto.digest("super", "test")
SKIPPED = 77  # for ctest


def sample_of(cases, step):
    """Returns every `step`th case, or all of them with ZAB_ALL=1. ZAB_SAMPLE decides which one comes first."""
    cases = list(cases)
    return cases if ALL or not cases else cases[SAMPLE % min(step, len(cases))::step]


class Serving:
    """`zab serve` on ports that are free. Words with "=" are settings."""

    def __init__(self, *words):
        options = [part for word in map(str, words) for part in (("--set", word) if "=" in word else (word,))]
        if "--client-port" not in options:
            options += ["--client-port", "0"]
        self.process = subprocess.Popen([ZAB, "serve", *options], stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True, bufsize=1)
        first = self.process.stdout.readline()
        if not first.startswith("serving "):
            raise RuntimeError(self.process.communicate()[1])
        self.hosts = first.split()[1]
        self.addresses = [(host, int(port)) for host, port in (one.split(":") for one in self.hosts.split(","))]
        if "--control-port" in options:
            self.control_line = self.process.stdout.readline()
            self.control_port = int(self.control_line.rsplit(":", 1)[1])

    def http(self, method, path, body=None, headers=()):
        """The status and the JSON answer of the control port."""
        line = http.client.HTTPConnection("127.0.0.1", self.control_port, timeout=60)
        try:
            line.request(method, path, body, dict(headers))
            response = line.getresponse()
            return response.status, json.load(response)
        finally:
            line.close()

    def post(self, line):
        """Like tell(), through the control port."""
        status, answer = self.http("POST", "/", line.encode())
        if status != 200:
            raise RuntimeError(answer["error"])
        return answer

    def tell(self, line):
        """Returns when it has taken effect."""
        print(line, file=self.process.stdin)
        answer = self.process.stderr.readline()
        if not answer.startswith("ok "):
            raise RuntimeError(answer)

    def host(self, server):
        return self.hosts.split(",")[server - 1]

    def leader(self):
        return until(lambda: next((i + 1 for i, address in enumerate(self.addresses) if "Mode: leader" in word(address, "srvr")), None))

    def megabytes(self):
        if sys.platform != "linux":  # there is no /proc
            return int(subprocess.check_output(["ps", "-o", "rss=", "-p", str(self.process.pid)])) / 1e3
        return int(pathlib.Path(f"/proc/{self.process.pid}/statm").read_text().split()[1]) * os.sysconf("SC_PAGE_SIZE") / 1e6

    def kill(self):
        self.process.kill()
        self.process.communicate()

    def __enter__(self):
        return self

    def __exit__(self, *failure):
        if self.process.returncode is None:
            said = self.process.communicate("quit\n", timeout=30)[1]
            assert failure[0] or self.process.returncode == 0, said


def until(look, seconds=20):
    """What `look` returns as soon as that is true."""
    end = time.monotonic() + seconds
    while not (seen := look()):
        if time.monotonic() > end:
            raise TimeoutError(f"not within {seconds} s")
        time.sleep(0.01)
    return seen


def word(address, letters):
    """The answer to a four-letter word; "" if nobody listens."""
    try:
        with socket.create_connection(address, 5) as line:
            line.sendall(letters.encode())
            return b"".join(iter(lambda: line.recv(65536), b"")).decode()
    except OSError:
        return ""


def wait_for_unread_bytes(connection):
    """Returns when the server has begun to reply, and reads nothing."""
    assert connection.recv(1, socket.MSG_PEEK)


def frame(body):
    return struct.pack(">i", len(body)) + body


class Raw:
    """One connection with a session. It never reconnects: a closed one raises OSError."""

    def __init__(self, address, timeout=30000, session=0, password=bytes(16), read_only=False):
        self.socket = socket.create_connection(address, 20)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.address, self.input, self.xid = address, self.socket.makefile("rb"), 0
        try:
            self.socket.sendall(frame(proto.connect_request(0, timeout, session, password, read_only)))
            self.greeting = proto.parse_connect_reply(self.frame())
        except OSError:
            self.close()
            raise

    def frame(self):
        head = self.input.read(4)
        body = self.input.read(struct.unpack(">i", head)[0]) if len(head) == 4 else b""
        if not body:
            raise ConnectionError("closed")
        return body

    def send(self, op, body=b""):
        self.xid += 1
        self.socket.sendall(frame(proto.request(self.xid, proto.OPS.get(op, op), body)))

    def reply(self, op):
        """The error's name, and what the reply holds."""
        r = Reader(self.frame())
        _, self.zxid, error = r.int(), r.long(), r.int()
        return proto.error_name(error), None if error else proto.parse_body(op, r)

    def call(self, op, body=b""):
        self.send(op, body)
        return self.reply(op)

    def create(self, path, data=b"", flags=0):
        return self.call("create", creation(path, data, flags))

    def set(self, path, data, version=-1):
        return self.call("set", Writer().string(path).buffer(data).int(version).bytes())

    def read(self, op, path):
        return self.call(op, Writer().string(path).bool(False).bytes())

    def sync(self):
        return self.call("sync", Writer().string("/").bytes())

    def close(self):
        self.input.close()
        self.socket.close()

    def __enter__(self):
        return self

    def __exit__(self, *failure):
        self.close()


def creation(path, data=b"", flags=0):
    return Writer().string(path).buffer(data).vector(proto.OPEN_ACL, proto.put_acl).int(flags).bytes()


def connected(address, **how):
    """As soon as the server serves."""

    def attempt():
        try:
            return Raw(address, **how)
        except OSError:
            return None

    return until(attempt, 60)


def zab(*words, typed=""):
    return subprocess.run([ZAB, *map(str, words)], input=typed, capture_output=True, text=True, timeout=600)


def free_ports(count):
    lines = [socket.create_server(("127.0.0.1", 0)) for _ in range(count)]
    ports = [line.getsockname()[1] for line in lines]
    for line in lines:
        line.close()
    return ports


class RealZooKeeper:
    """Debian's ZooKeeper on the loopback address, with the files of server i in folder/Si/version-2."""

    def __init__(self, folder, servers=1, settings=()):
        ports = free_ports(3 * servers)
        self.addresses = [("127.0.0.1", port) for port in ports[:servers]]
        self.hosts = ",".join(f"{host}:{port}" for host, port in self.addresses)
        members = [f"server.{i + 1}=127.0.0.1:{ports[servers + i]}:{ports[2 * servers + i]}" for i in range(servers) if servers > 1]
        self.processes = []
        for i in range(servers):
            home = pathlib.Path(folder, f"S{i + 1}")
            home.mkdir(parents=True, exist_ok=True)
            (home / "myid").write_text(str(i + 1))
            lines = [f"dataDir={home}", f"clientPort={ports[i]}", "clientPortAddress=127.0.0.1", "initLimit=10", "syncLimit=5", "admin.enableServer=false", "maxClientCnxns=0"]
            (home / "zoo.cfg").write_text("\n".join([*lines, "4lw.commands.whitelist=*", *members, *settings]))
            command = ["java", "-cp", JARS, "org.apache.zookeeper.server.quorum.QuorumPeerMain", str(home / "zoo.cfg")]
            self.processes.append(subprocess.Popen(command, cwd=home, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL))

    def __enter__(self):
        return self

    def __exit__(self, *failure):
        for process in self.processes:
            process.kill()
            process.wait()


class Case(unittest.TestCase):
    def keep(self, thing):
        """Until the test's end."""
        self.addCleanup(thing.__exit__, None, None, None)
        return thing.__enter__()

    def folder(self):
        return pathlib.Path(self.keep(tempfile.TemporaryDirectory()))


def main():
    result = unittest.main(exit=False, verbosity=2, warnings="ignore").result
    for test, _ in result.failures + result.errors:
        print("once more with: python3", os.path.relpath(sys.argv[0], ROOT), getattr(test, "test_case", test).id().split(".", 1)[1])
    for test, reason in result.skipped:
        print(f"SKIP   : {test.id().split('.', 1)[1]}() {reason}")  # Qt Test's form, which ./lab test collects
    if not result.testsRun and not result.skipped:
        sys.exit("no test ran")
    sys.exit(not result.wasSuccessful() or (SKIPPED if len(result.skipped) >= result.testsRun else 0))

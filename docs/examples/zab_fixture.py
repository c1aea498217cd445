# SPDX-License-Identifier: GPL-3.0-or-later
"""A pytest fixture that gives each test its own ZooKeeper ensemble, which fails on command.

Copy this file next to your tests, and add `from zab_fixture import zab` to conftest.py. It runs the program `zab` from
your PATH, or the one that the environment variable ZAB names.
"""
from __future__ import annotations

import http.client
import json
import os
import subprocess
from pathlib import Path
from typing import Any, Iterator, TypedDict, cast

import pytest


class ZabError(Exception):
    """The ensemble did not start, refused a command, or did not reach a state in time."""


class Server(TypedDict):
    name: str
    state: str
    port: int
    epoch: int
    zxid: str


class Status(TypedDict):
    leader: str | None
    hosts: str
    servers: list[Server]
    faults: list[str]


class Client(TypedDict):
    name: str
    session: str
    server: str | None
    connected: bool
    ephemerals: list[str]


class Zab:
    """A running `zab serve`. `options` are added to its command line, and `hosts` is its connect string."""

    def __init__(self, *options: str) -> None:
        command = [os.environ.get("ZAB", "zab"), "serve", "--client-port", "0", "--control-port", "0",
                   "--exit-with-parent", "--speed", "max", *options]
        self._process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True)
        assert self._process.stdout
        with self._process.stdout as output:
            serving, control = output.readline(), output.readline()
        if not control:
            raise ZabError(f"zab serve exited with code {self._process.wait()}. Its standard error says why.")
        self.hosts = serving.split()[1]
        self._port = int(control.rsplit(":", 1)[1])

    def command(self, line: str) -> dict[str, Any]:
        """Runs a command such as "crash leader", and returns when it has taken effect."""
        connection = http.client.HTTPConnection("127.0.0.1", self._port)
        try:
            connection.request("POST", "/", line.encode())
            answer: dict[str, Any] = json.load(connection.getresponse())
        finally:
            connection.close()
        if not answer["ok"]:
            raise ZabError(f"{line}: {answer['error']}")
        return answer

    def wait(self, condition: str, seconds: float = 30) -> None:
        """Blocks until a condition holds, such as "leader", "fault", or "no znode /lock"."""
        self.command(f"wait {condition} within {round(seconds * 1000)}ms")

    def expire(self, session: int) -> None:
        """Expires a session at once. In kazoo, the id is `client.client_id[0]`."""
        self.command(f"expire {session % 2**64:#x}")

    def disconnect(self, session: int) -> None:
        """Closes a session's connection. The session survives."""
        self.command(f"disconnect {session % 2**64:#x}")

    def status(self) -> Status:
        return cast(Status, self.command("status"))

    def clients(self) -> list[Client]:
        return cast("list[Client]", self.command("clients")["clients"])

    def close(self) -> None:
        """Stops the ensemble and finishes its recording."""
        try:
            if self._process.poll() is None:
                self.command("quit")
                self._process.wait(30)
        finally:
            self._process.kill()
            self._process.wait()

    def __enter__(self) -> Zab:
        return self

    def __exit__(self, *failure: object) -> None:
        self.close()


@pytest.fixture
def zab(tmp_path: Path) -> Iterator[Zab]:
    """Three fresh servers. The output of a failed test shows how to open its recording."""
    record = tmp_path / "zab.lab"
    print(f"To watch this test, run: zablab {record}")
    with Zab("--record", str(record)) as ensemble:
        yield ensemble

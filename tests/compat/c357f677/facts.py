# SPDX-License-Identifier: GPL-3.0-or-later
"""What the files of commit c357f677 must contain. README.md says the same in words."""
import base64
import csv
import http.client
import json
import os
import re
import shutil
import socket
import struct
import subprocess
import threading
from pathlib import Path
from xml.etree import ElementTree

from helpers import (Json, after_opening, check, edited, faults, follows_the_manual, has, is_chinese, labels, leaders,
                     narration, of_kind, opens, opens_in, pick, picture, python_with_kazoo, read, same,
                     sandbox_option, state, svg, trace, unpack, write, zab, zablab)


@opens("document.lab", "share-code.txt")
def document() -> None:
    same("the lesson", leaders("document.lab --branch 1"), [("S1", 3), ("S3", 4)])
    same("the branch", leaders("document.lab --branch 'Third leader'"), [("S1", 3), ("S3", 4), ("S2", 5)])
    check("the note", "Note <b>one</b> & two" in narration("document.lab"))
    for point, view in [("--at here", "tree"), ("--branch 1 --at text1", "logs"), ("--branch 1 --at end", "election")]:
        opens_in(f"document.lab {point}", view)
    _, overview = opens_in(read("share-code.txt").strip(), "tree")
    has("the shared point", labels(overview), r"S2\|LEADING", r"S3\|DOWN", r"/mine\W+kept")
    for view in ["writes", "locks", "cap"]:
        svg(f"document.lab --view {view}")
    whole, *sizes = (len(zab(f"run document.lab --branch 2 {flags}"))
                     for flags in ["--all", "--summary", "--client C1", "--server S1", "--path /mine"])
    check("filters shorten the narration", all(0 < size < whole for size in sizes), (whole, sizes))


@opens("ensemble.zabwatch")
def watch() -> None:
    name, (alice, carol) = "ensemble.zabwatch", (base64.b64encode(one).decode() for one in [b"alice", b"carol"])
    # The first copy is unchanged, which shows that a copy's folder makes no difference.
    copies = [name, edited(name, alice, alice), edited(name, alice, carol), edited(name, '"down"', '"notServing"')]
    first, again, *others = (picture(f"{copy} --view locks --at 1000") for copy in copies)
    check("the watch shows the lock's holder and the crash", first == again and first not in others)
    check("--attach is offered", "--attach" in zablab("--help"))


@opens("ZabLab.conf")
def progress() -> None:
    found = re.findall(r"lessons.([\w-]+).ask(\d).right=(\w+)", after_opening("", read("ZabLab.conf")))
    same("the progress after a start", found, [("largest-id", "1", "true"), ("largest-id", "2", "false"),
                                               ("newest-history", "1", "false"), ("newest-history", "2", "true")])


@opens("zab-test")
def record() -> None:
    name = "zab-test/failure-1.lab"
    same("the recorded fault", faults(name), [("C201", "create", "/job-", 1)])
    trees = [labels(svg(f"{name} --view tree --at {point}")) for point in ["here", "end"]]
    same("the second job comes after the stored point", [bool(re.search(r"job\W+0*1\|", tree)) for tree in trees],
         [False, True])


@opens("jobs.py")
def test() -> None:
    python = python_with_kazoo()
    zab("test --jobs 2 --timeout 30s --budget 1m --seed 2 --set tickTime=1000 --out found --junit j.xml"
        f" -- {python} jobs.py", 1)
    cases = {case.get("name"): case.find("failure") for case in ElementTree.parse("j.xml").iter("testcase")}
    failed = sorted(name for name, why in cases.items() if why is not None and "<two> & jobs" in why.get("message"))
    same("JUnit", (len(cases), failed),
         (5, ["on create /job- crash leader after commit", "on create /job- lose reply"]))
    zab("run found/failure-1.lab --quiet")
    for flags, exit_code in [("--only 'on create /job- lose reply'", 1),
                             ("--faults lose-request,expire-session,disconnect,crash-leader-before", 0),
                             ("--faults lose-reply,crash-leader,NOAUTH --budget 1", 1), ("--faults nonsense", 2)]:
        zab(f"test {flags} -- {python} jobs.py", exit_code, may_warn=True)
    zab(f"test -- {python} -c 'exit(1)'", 2)


@follows_the_manual
def bench() -> None:
    check("bench test", json.loads(zab("bench test --runs 2", may_warn=True)))


@follows_the_manual
def built_in_assignments() -> None:
    names = zab("assignment list").split()
    for name in ["lock", "election", "config-watcher"]:
        zab(f"assignment start {name} --lang zh_CN")
        starter = read(f"{name}/{name.replace('-', '_')}.py")
        check(name, name in names and is_chinese(read(f"{name}/task.md")) and starter)
    zab("assignment copy election mine")
    same("the copy", json.loads(read("mine/assignment.json"))["file"], "election.py")


@opens("started", "copied-lock", "right-lock.py")
def lock() -> None:
    python_with_kazoo()
    zab("assignment start lock started", 2)
    zab("assignment grade", 1, cwd="started")
    claims = of_kind(trace("started/records/failure-1.lab"), "clientClaims")
    same("the starter's two holders", len(set(pick(claims, "at"))), 2)
    zab("assignment grade started --assignment ./copied-lock", 1)
    os.makedirs("class/张三")
    shutil.copy("right-lock.py", "class/张三/lock.py")
    shutil.copy("started/lock.py", "class/=Ada L.py")
    for name, table in [("lock", "a.csv"), ("./copied-lock", "b.csv")]:
        zab(f"assignment grade class --assignment {name} --csv {table} --budget 1 --lang en {sandbox_option()}", 3)
        rows = list(csv.reader(read(table).splitlines(True)))[1:]
        same(table, sorted(row[:4] for row in rows),
             [["'=Ada L", "failed", "0", "1"], ["张三", "incomplete", "2", "2"]])
    zab("assignment grade class --assignment lock --csv a.csv", 2)


@opens("counter")
def counter() -> None:
    python = python_with_kazoo()
    check("the Chinese title", "计数器" in zab("assignment start ./counter work --lang zh_CN"))
    zab(f"assignment grade --only 'on set /counter lose reply' --python {python} --out kept --lang en", 1, cwd="work")
    [kept] = Path("work/kept").glob("*.lab")
    zab(f"run {kept} --quiet")
    write("work/counter.py", 'def increment(zk, path):\n    zk.retry(zk.set, path, b"1")\n')
    zab("assignment grade --jobs 2 --budget 2m", cwd="work", may_warn=True)


@opens("incident.tar.gz", "incident.lab")
def incident() -> None:
    unpack("incident.tar.gz")
    found = json.loads(zab("incident logs data --json"))
    same("missing fields", {"likely_causes", "warnings"} - found.keys(), set())
    same("elections", pick(found["elections"], "leader", "epoch"), [("2", 1), ("3", 2)])
    same("learners", pick(found["elections"][1]["learners"], "server", "sync"), [("1", "DIFF"), ("2", "TRUNC")])
    same("the outage", pick(found["without_leader"], "before", "after", "to", "certainty"),
         [("2", "3", 1797561577863, "inferred")])
    same("dropped writes", pick(found["never_committed"], "server", "from", "to"),
         [("2", "0x10000001f", "0x100000020")])
    same("transactions", pick(found["transactions"], "epoch", "last"), [(1, "0x10000001e"), (2, "0x200000011")])
    same("lines", pick([found["line_counts"]], "read", "not_understood"), [(953, 0)])
    check("a pipe", json.loads(zab("incident - --json", stdin=read("logs/zk3.log")))["servers"]["3"]["has_log"])
    same("--tree", ["/apps/audit" in zab(f"incident data --tree {zxid}") for zxid in ["0x10000001e", "last"]],
         [False, True])
    same("--lang", [is_chinese(zab(f"incident logs --markdown - --lang {one}")) for one in ["en", "zh_CN"]],
         [False, True])
    same("the stored recreation", leaders("incident.lab"), [("S2", 1), ("S3", 2)])
    # The stored script is unedited, so --lab may replace it.
    zab("incident logs data --markdown i.md --html i.html --lab incident.lab")
    same("a new recreation", leaders("incident.lab"), [("S2", 1), ("S3", 2)])
    check("Markdown and HTML", "0x10000001f" in read("i.md") and "0x10000001f" in read("i.html"))
    for words in ["missing", "logs --tree last", "logs --lab document.lab"]:
        zab(f"incident {words}", 2)


class ControlPort:
    def __init__(self, url: str) -> None:
        self.address = url.split("/")[2]

    def send(self, path: str, body: str | None, **headers: str) -> http.client.HTTPResponse:
        connection = http.client.HTTPConnection(self.address, timeout=20)
        connection.request("POST" if body else "GET", path, body, headers)
        return connection.getresponse()

    def ask(self, path: str, body: str | None = None, status: int = 200) -> Json:
        reply = self.send(path, body)
        same(f"{path} {body}", reply.status, status)
        return json.load(reply)


def control_a_client(port: ControlPort, client_port: int) -> None:
    with socket.create_connection(("127.0.0.1", client_port), 20) as client:
        client.sendall(struct.pack(">iiqiqi16s?", 45, 0, 0, 40000, 0, 16, b"", False))
        session = hex(int.from_bytes(client.makefile("rb").read(20)[12:], "big"))
        same("/clients", pick(port.ask("/clients")["clients"], "name", "session", "connected", "server", "ephemerals"),
             [("C201", session, True, "S1", [])])
        for line in ["C201 claims /l", "C201 yields /l", "delay C201 by 0s", "refuse all", "disconnect C201",
                     "accept all", f"expire {session}", "wait no session C201 within 10s",
                     "on create /a/* nth 2 lose reply", "on set /a fail with NOAUTH", "status", "clients"]:
            port.ask("/", line)
    same("pending faults", len(port.ask("/status")["faults"]), 2)


def control_the_servers(port: ControlPort) -> None:
    same("crash leader", pick([port.ask("/", "crash leader")], "ok", "command"), [(True, "crash S3")])
    port.ask("/", "wait leader")
    same("the next leader", port.ask("/status")["leader"], "S2")
    for line in ["crash 3", "nonsense", "wait fault within 50ms"]:
        reply = port.ask("/", line, 400)
        check(line, reply["ok"] is False and reply["error"], reply)
    check("a request from a web page is refused", port.send("/", "crash 1", Origin="null").status >= 400)
    for line in ["restart 3", "wait serving", "quit"]:
        port.ask("/", line)


@follows_the_manual
def control() -> None:
    flags = "serve --client-port 0 --control-port 0 --exit-with-parent --speed max --as-in 3.8.6 --record r.lab"
    server = subprocess.Popen([state.zab, *flags.split()], text=True,
                              stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
    watchdog = threading.Timer(30, server.kill)
    watchdog.daemon = True  # Otherwise Ctrl+C can leave the runner waiting for it.
    watchdog.start()
    try:
        (first, hosts), (second, url) = server.stdout.readline().split(), server.stdout.readline().split()
        port = ControlPort(url)
        status = port.ask("/status")
        same("/status", (first, second, status["hosts"], status["leader"], status["faults"]),
             ("serving", "control", hosts, "S3", []))
        same("servers", pick(status["servers"], "name", "state", "epoch"),
             [("S1", "FOLLOWING", 1), ("S2", "FOLLOWING", 1), ("S3", "LEADING", 1)])
        same("zxid", int(status["servers"][2]["zxid"], 16), 1 << 32)
        control_a_client(port, status["servers"][0]["port"])
        control_the_servers(port)
        same("the exit code of zab serve", server.wait(20), 0)
        zab("run r.lab --quiet")
    finally:
        watchdog.cancel()
        server.kill()

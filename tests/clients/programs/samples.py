# SPDX-License-Identifier: GPL-3.0-or-later
"""Small client programs for the tests of `zab test`, right and wrong. The first argument names one."""
import contextlib
import http.client
import logging
import os
import pathlib
import random
import string
import subprocess
import sys
import time
from queue import Queue

from kazoo.client import KazooClient
from kazoo.exceptions import ConnectionLoss, NodeExistsError
from kazoo.retry import KazooRetry

logging.disable(logging.CRITICAL)
QUICK = dict(max_tries=-1, delay=0.01, max_delay=0.05, max_jitter=0)


def connect():
    """With the longest session that the servers allow, so that a busy computer does not expire it."""
    while True:
        client = KazooClient(os.environ["ZK_HOSTS"], timeout=40,
                             connection_retry=KazooRetry(**QUICK), command_retry=KazooRetry(**QUICK))
        try:
            client.start(120)
        except client.handler.timeout_exception:
            continue  # kazoo also gives up if a fault ends the new connection before start() has looked at it.
        return client


def control(method, path, line=None):
    port = http.client.HTTPConnection(os.environ["ZAB_CONTROL"].removeprefix("http://"))
    port.request(method, path, line)
    assert port.getresponse().status == 200


zk = connect()


def careful():
    zk.retry(zk.ensure_path, "/a")
    zk.retry(zk.set, "/a", b"1")
    assert zk.retry(zk.get, "/a")[0] == b"1"


def careless():
    zk.create("/a")
    zk.set("/a", b"1")
    zk.get("/a")


def retried_create():
    zk.retry(zk.create, "/a")


def two_bugs():
    try:
        zk.exists("/a")
    except Exception:
        raise SystemError("session expired") from None
    zk.create("/a")


def misses_its_own_znode():
    zk.retry(zk.ensure_path, "/q")
    try:
        zk.delete(zk.create("/q/me-", ephemeral=True, sequence=True))
    except Exception:
        zk.retry(zk.get_children, "/q")
        time.sleep(3600)


def counter():
    zk.retry(zk.ensure_path, "/n")
    zk.retry(zk.set, "/n", b"x")
    assert zk.retry(zk.exists, "/n").version == 1


def member():
    try:
        zk.retry(zk.create, "/me", ephemeral=True)
    except NodeExistsError:
        pass
    assert zk.retry(zk.exists, "/me")


def queue():
    done = []

    def take():
        if zk.exists("/job"):
            zk.delete("/job")
            done.append(1)

    zk.retry(zk.ensure_path, "/job")
    zk.retry(take)
    assert done


def watcher():
    events = Queue()
    zk.retry(zk.exists, "/go", events.put)
    zk.retry(zk.ensure_path, "/go")
    assert events.get().type == "CREATED"


def bystander():
    other = connect()
    control("POST", "/", "cut C201")
    slow = zk.sync_async("/slow")
    while b"/slow" not in pathlib.Path(os.environ["ZAB_RECORD"]).read_bytes():
        control("GET", "/status")  # brings the record up to date
    other.retry(other.exists, "/other")
    control("POST", "/", "heal C201")
    slow.get()


def register():
    with contextlib.suppress(NodeExistsError):
        zk.retry(zk.create, "/me", ephemeral=True)


def provide(after_expiry):
    """Registers, and sends nothing while a consumer looks for it."""
    states = Queue()
    zk.add_listener(states.put)
    register()
    if "after reply" in os.environ["ZAB_FAULT"]:  # in place of a long time of serving
        while states.get() != "CONNECTED":
            pass
        after_expiry()
    consumer = connect()
    consumer.retry(consumer.sync, "/")
    assert consumer.retry(consumer.exists, "/me")


def forgetful_provider():
    provide(lambda: None)


def careful_provider():
    provide(register)


def owner():
    zk.create("/persistent")
    zk.create("/first", ephemeral=True)
    zk.create("/second", ephemeral=True)
    zk.exists("/before-a-pause")
    time.sleep(1.5)
    both = zk.transaction()
    both.delete("/first")
    both.delete("/second")
    both.commit()
    third = zk.transaction()
    third.create("/third", ephemeral=True)
    third.commit()
    zk.exists("/last")


def complains_and_exits_with_0():
    try:
        zk.create("/a")
    except ConnectionLoss:
        print("FAIL: 任务丢了")


def leaves_a_file():
    zk.retry(zk.exists, "/")
    os.mkdir("left")


def fails_once():
    zk.retry(zk.exists, "/")
    if os.environ["ZAB_FAULT"] and not os.path.exists("once"):
        os.mkdir("once")
        sys.exit(1)


def explains():
    try:
        zk.create("/a")
    except ConnectionLoss:
        print("FAIL: job 7 was dropped.\n" + "later output \x1b[31m\x00 \udcff\n".encode(errors="replace").decode() * 20000)
        sys.exit(1)


def hangs():
    try:
        zk.exists("/")
    except ConnectionLoss:
        print("waiting forever")
        for own_session in False, True:
            child = subprocess.Popen(["sleep", "600"], start_new_session=own_session)
            with open("children", "a") as children:
                print(child.pid, file=children)
        time.sleep(600)


def random_names():
    name = "/tmp-" + "".join(random.choices(string.ascii_lowercase[6:], k=8))
    zk.retry(zk.ensure_path, name)
    zk.retry(zk.get, name)


def first_run_differs():
    if not os.environ["ZAB_FAULT"]:
        zk.get_children("/zookeeper")
    zk.retry(zk.exists, "/")


def flaky():
    zk.retry(zk.exists, "/zookeeper" if os.environ["ZAB_FAULT"] else "/")
    sys.exit(bool(os.environ["ZAB_FAULT"]))


def long():
    for _ in range(500):
        zk.retry(zk.exists, "/often")
    zk.retry(zk.get_children, "/")


def contender():
    lock = zk.Lock("/lock")
    zk.retry(lock.acquire)  # the recipe does not retry while it creates /lock
    os.mkdir(sys.argv[2])  # fails while another process holds the lock
    time.sleep(0.02)
    os.rmdir(sys.argv[2])
    lock.release()


def kazoo_lock():
    inside = os.environ["ZAB_RECORD"] + ".inside"
    others = [subprocess.Popen([sys.executable, __file__, "contender", inside]) for _ in range(2)]
    sys.exit(max(other.wait() for other in others))


globals()[sys.argv[1]]()
zk.stop()

# SPDX-License-Identifier: GPL-3.0-or-later
"""Programs in the style of tutorials for tst_zab_tutorials.py: they check nothing, and most never exit.
The first argument names one, and a second one is a fixed connect string."""
import contextlib
import logging
import _thread
import os
import sys
import threading
import time
import traceback
from queue import Queue

from kazoo.client import KazooClient
from kazoo.exceptions import ConnectionLoss, KazooException, NodeExistsError, NoNodeError
from kazoo.retry import KazooRetry

logging.disable(logging.CRITICAL)
QUICK = dict(max_tries=-1, delay=0.01, max_delay=0.05, max_jitter=0)


def connect():
    client = KazooClient(sys.argv[2] if sys.argv[2:] else os.environ["ZK_HOSTS"], timeout=40,
                         connection_retry=KazooRetry(**QUICK), command_retry=KazooRetry(**QUICK))
    client.start(120)
    return client


def serve():
    sys.stdin.read()


def in_threads(*jobs):
    threads = [threading.Thread(target=job) for job in jobs]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()


def after_each_connect(job):
    """Runs it now, and again whenever the connection is back."""
    states = Queue()
    zk.add_listener(states.put)
    states.put("CONNECTED")
    while True:
        if states.get() == "CONNECTED":
            zk.retry(job)


zk = connect()


def reads_setup():
    assert zk.retry(zk.get, "/app/config")[0] == "北京 1".encode()
    assert zk.retry(zk.get_children, "/app") == ["config"]


def provider():
    zk.retry(zk.create, "/servers/a", ephemeral=True)
    serve()


def careful_provider():
    def register():
        with contextlib.suppress(NodeExistsError):
            zk.create("/servers/a", ephemeral=True)

    after_each_connect(register)


def sequential_provider():
    zk.retry(zk.create, "/servers/a-", ephemeral=True, sequence=True)
    serve()


def master_and_standby():
    standby = connect()
    zk.create("/servers/a", ephemeral=True)
    gone = threading.Event()
    if standby.exists("/servers/a", lambda event: gone.set()):
        gone.wait()
    standby.create("/servers/a", ephemeral=True)
    serve()


def forgetful_waiter():
    holder = connect()
    first, second = (one.create("/servers/n-", ephemeral=True, sequence=True) for one in (holder, zk))
    events = Queue()
    zk.exists(first, events.put)
    holder.delete(first)
    if events.get().type == "DELETED":
        zk.delete(second)
    serve()


def impatient_waiter():
    """Takes any event for the release of the lock."""
    holder = connect()
    first, second = (one.create("/servers/n-", ephemeral=True, sequence=True) for one in (holder, zk))
    events = Queue()
    zk.exists(first, events.put)
    if not os.environ["ZAB_FAULT"]:  # otherwise the holder takes longer than the waiter
        holder.delete(first)
    events.get()
    zk.retry(zk.delete, second)
    if os.environ["ZAB_FAULT"]:
        holder.delete(first)


def queue_of_three():
    clients = connect(), zk, connect()
    return clients, [one.create("/servers/n-", ephemeral=True, sequence=True) for one in clients]


def careless_contender(reaction):
    """Without a fault, all leave in order. With one, the second contender reacts while the first holds the lock."""
    clients, znodes = queue_of_three()
    try:
        zk.get_children("/servers")
    except ConnectionLoss:
        reaction(znodes)
    for client, znode in zip(clients, znodes):
        with contextlib.suppress(NoNodeError):
            client.retry(client.delete, znode)


def jumps_the_queue():
    def enter(znodes):
        if not zk.retry(zk.exists, "/servers/None", print):
            zk.delete(znodes[1])

    careless_contender(enter)


def is_in_order_by_luck():
    careless_contender(lambda znodes: zk.retry(zk.exists, "/servers/None", print))


def times_out():
    def wait_briefly(znodes):
        zk.retry(zk.get_children, "/servers")
        zk.exists(znodes[0], print)
        time.sleep(0.3)
        zk.delete(znodes[1])

    careless_contender(wait_briefly)


def shares_the_lock():
    def read(znodes):
        zk.retry(zk.exists, "/servers/writer", print)
        zk.get_children("/servers")
        time.sleep(0.3)
        zk.delete(znodes[1])

    careless_contender(read)


def abandons_its_znode():
    (holder, _, waiter), znodes = queue_of_three()
    began = time.monotonic()
    holder.delete(znodes[0])
    try:
        zk.get_children("/servers")
        zk.delete(znodes[1])
    except ConnectionLoss:
        waiter.exists(znodes[1], print)
        time.sleep(6 + time.monotonic() - began)
    waiter.delete(znodes[2])


def backs_off():
    """Its cache reads again at once, while the write waits for longer than a service takes to settle."""
    zk.get("/config")
    try:
        zk.set("/config", b"2")
    except ConnectionLoss:
        zk.retry(zk.get, "/config")
        time.sleep(4.5)
        zk.set("/config", b"2")
        time.sleep(0.5)
        sys.exit("the retry has gone wrong")
    serve()


def exits_at_disconnect():
    """Like a Java client that closes, it learns of an expiry before it exits."""
    states = Queue()
    zk.add_listener(states.put)
    zk.retry(zk.exists, "/absent", lambda event: None)
    for awaited in "SUSPENDED", "CONNECTED":
        while states.get() != awaited:
            pass


def fails_in_the_client():
    """As in Java, a request fails without being sent while the connection is down."""
    if os.environ["ZAB_FAULT"]:
        zk.add_listener(lambda state: state == "SUSPENDED" and (print("ConnectionLossException for /config"), os._exit(1)))
    zk.create("/servers/a", ephemeral=True)
    if os.environ["ZAB_FAULT"]:
        threading.Event().wait()


def prints_banners():
    print("Picked up JAVA_TOOL_OPTIONS: -Xshare:auto\nSLF4J: Defaulting to no-operation (NOP) logger implementation")
    zk.get("/zookeeper/config")
    try:
        zk.exists("/")
    except ConnectionLoss:
        sys.exit(1)


def cleans_up():
    try:
        zk.get_children("/servers")
    finally:
        zk.retry(zk.delete, "/config")


def quitter():
    zk.add_listener(lambda state: state == "LOST" and os._exit(0))
    provider()


def swallows_errors():
    with contextlib.suppress(KazooException):
        zk.create("/servers/a", ephemeral=True)


def one_shot_watcher():
    zk.get("/config", lambda event: zk.get("/config"))
    serve()


def one_shot_consumer():
    zk.get_children("/servers", print)
    serve()


def watcher_without_reconnect():
    def read(event=None):
        if not event or event.type != "NONE":
            zk.retry(zk.get, "/config", read)

    read()
    serve()


def misses_a_change():
    fired = threading.Event()
    zk.retry(zk.get, "/config", lambda event: fired.set())
    zk.retry(zk.set, "/config", b"1")
    fired.wait()
    zk.retry(zk.set, "/config", b"2")


def poller():
    while True:
        zk.retry(zk.get, "/config")
        time.sleep(0.2)


def spins():
    while True:
        zk.get_children("/servers")


def thread_fails():
    zk.retry(zk.exists, "/")
    in_threads(lambda: int("x"))


def fail_in_a_chain(event):
    try:
        event + 1
    except TypeError:
        int("x")


def callback_fails():
    logging.disable(logging.NOTSET)
    done = Queue()
    zk.retry(zk.exists, "/a", fail_in_a_chain)
    zk.retry(zk.exists, "/b", done.put)
    for path in "/a", "/b":
        zk.retry(zk.ensure_path, path)
    done.get()


def gives_up_or_fails():
    try:
        zk.exists("/")
    except Exception as error:
        raise type(error)() from None
    zk.get("/")


def bare_thread_fails():
    reported = Queue()
    sys.unraisablehook = lambda failure: (sys.__unraisablehook__(failure), reported.put(failure))
    zk.retry(zk.exists, "/")
    _thread.start_new_thread(int, ("x",))
    reported.get()


def thread_catches():
    def work():
        try:
            int("x")
        except ValueError:
            print("Exception in thread worker, retrying:", traceback.format_exc(), sep="\n")

    zk.retry(zk.exists, "/")
    in_threads(work)


def herd():
    clients = [zk, connect(), connect(), connect()]
    names = [one.create("/servers/n-", ephemeral=True, sequence=True).split("/")[-1] for one in clients]
    waiting = threading.Semaphore(0)

    def contend(client, name):
        while True:
            changed = threading.Event()
            if min(client.get_children("/servers", lambda event: changed.set())) == name:
                break
            waiting.release()
            changed.wait()
        for _ in range(len(names) - 1 - names.index(name)):  # until all others wait
            waiting.acquire()
        client.delete("/servers/" + name)

    in_threads(*(lambda pair=pair: contend(*pair) for pair in zip(clients, names)))


def two_bugs():
    """It crashes if its first request fails, and hangs behind an orphan if the reply to its create is lost."""
    zk.exists("/")
    with contextlib.suppress(ConnectionLoss):
        zk.create("/door", ephemeral=True)
        zk.retry(zk.delete, "/door", recursive=True)
    other = connect()
    while other.retry(other.exists, "/door"):
        time.sleep(0.5)


def second_client_cannot_connect():
    try:
        zk.create("/a")
    except ConnectionLoss:
        zk.retry(zk.exists, "/a")
        sys.exit("ConnectionLossException: KeeperErrorCode = ConnectionLoss for /other")


def java_stack():
    sys.exit("java.lang.IllegalStateException\n\tat Main.main(Main.java:3)")


def recipe_watchers():
    zk.DataWatch("/config", lambda data, stat: None)
    zk.retry(zk.ChildrenWatch, "/servers", lambda children: None)
    serve()


def recipe_party():
    party = zk.Party("/servers")
    after_each_connect(party.join)


def four_clients(job):
    in_threads(*(lambda client=client: job(client) for client in (zk, connect(), connect(), connect())))


def recipe_lock():
    def take_turn(client):
        lock = client.Lock("/servers")
        client.retry(lock.acquire)
        time.sleep(0.05)
        lock.release()

    four_clients(take_turn)


def recipe_election():
    four_clients(lambda client: client.retry(client.Election("/servers").run, time.sleep, 0.05))


def recipe_barrier():
    def wait(client):
        while not client.retry(client.Barrier("/config").wait, 0.5):
            pass

    threading.Timer(0.3, zk.retry, [zk.Barrier("/config").remove]).start()
    four_clients(wait)


globals()[sys.argv[1]]()

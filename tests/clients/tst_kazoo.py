# SPDX-License-Identifier: GPL-3.0-or-later
"""kazoo, unchanged, against `zab serve`."""
import logging
import queue
import sys
import time
from concurrent.futures import ThreadPoolExecutor

from serving import ALL, SKIPPED, Case, Serving, main, until, zab

try:
    from kazoo import exceptions, security
    from kazoo.client import KazooClient
except ImportError:
    print("the package python3-kazoo is not installed")
    sys.exit(SKIPPED)
logging.disable(logging.CRITICAL)


class Kazoo(Case):
    def serve(self, *words):
        self.ensemble = self.keep(Serving("tickTime=500", *words))

    def client(self, server=None, timeout=10):
        client = KazooClient(self.ensemble.host(server) if server else self.ensemble.hosts, timeout=timeout, connection_retry={"max_tries": -1, "max_delay": 0.2})
        client.start()
        self.addCleanup(client.close)
        self.addCleanup(client.stop)
        return client

    def each(self, count, work):
        clients = [self.client() for _ in range(count)]
        with ThreadPoolExecutor(count) as pool:
            return list(pool.map(work, clients, timeout=120))

    def test_operations(self):
        self.serve()
        a, b = self.client(1), self.client(2)
        path, stat = a.create("/a/n-", b"x", sequence=True, makepath=True, include_data=True)
        self.assertEqual((path, stat.dataLength), ("/a/n-0000000000", 1))
        self.assertEqual(a.set(path, b"y", 0).version, 1)
        self.assertRaises(exceptions.BadVersionError, a.delete, path, 0)
        self.assertRaises(exceptions.NotEmptyError, a.delete, "/a")
        failing = a.transaction()
        failing.create("/t")
        failing.check(path, 7)
        self.assertEqual([type(one) for one in failing.commit()], [exceptions.RolledBackError, exceptions.BadVersionError])
        a.add_auth("digest", "user:secret")
        a.set_acls(path, [security.make_digest_acl("user", "secret", all=True)])
        b.sync("/")
        self.assertRaises(exceptions.NoAuthError, b.get, path)
        self.assertEqual((a.get(path)[0], a.get_acls(path)[1].aversion, b.exists("/t"), b.get_children("/a", include_data=True)[1].numChildren), (b"y", 1, None, 1))

    def test_watches(self):
        self.serve()
        a, b, events = self.client(1), self.client(2), queue.Queue()
        a.exists("/a", events.put)
        b.create("/a")
        self.assertEqual(events.get(timeout=10).type, "CREATED")
        a.get_children("/a", events.put)
        b.create("/a/b", ephemeral=True)
        self.assertEqual(events.get(timeout=10).type, "CHILD")
        a.get("/a/b", events.put)
        b.stop()
        self.assertEqual(events.get(timeout=10).type, "DELETED")

    def test_lock_and_election_let_in_one_at_a_time(self):
        self.serve()
        inside, seen = [], []

        def work():
            inside.append(1)
            time.sleep(0.005)
            seen.append(len(inside))
            inside.pop()

        def locked(client):
            with client.Lock("/lock"):
                work()

        self.each(8, locked)
        self.each(8, lambda client: client.Election("/election").run(work))
        self.assertEqual(seen, [1] * 16)

    def test_barriers_queue_counter_party(self):
        self.serve()
        first = self.client()
        first.Barrier("/barrier").create()
        self.assertFalse(first.Barrier("/barrier").wait(0.05))
        first.Barrier("/barrier").remove()
        first.Queue("/queue").put(b"late")
        first.Queue("/queue").put(b"soon", priority=1)
        self.assertEqual([first.Queue("/queue").get() for _ in range(3)], [b"soon", b"late", None])

        def work(client):
            client.Party("/party").join()
            counter = client.Counter("/counter")
            while True:
                try:
                    counter += 1
                    break
                except exceptions.RetryFailedError:
                    pass
            client.DoubleBarrier("/double", 4).enter()
            return len(client.Party("/party")), client.Counter("/counter").value

        self.assertEqual(self.each(4, work), [(4, 4)] * 4)

    def test_many_sessions(self):
        self.serve()
        clients = [self.client() for _ in range(200 if ALL else 40)]
        for client in clients:
            client.create("/s-", ephemeral=True, sequence=True)
        self.assertEqual(len(clients[-1].get_children("/")), len(clients) + 1)

    def test_a_lock_outlives_the_crash_of_its_server(self):
        self.serve()
        leader = self.ensemble.leader()
        holder, other, states = self.client(leader), self.client(leader % 3 + 1), queue.Queue()
        holder.add_listener(states.put)
        lock = holder.Lock("/lock")
        lock.acquire()
        self.ensemble.tell(f"crash {leader}")
        self.assertEqual(states.get(timeout=10), "SUSPENDED")
        self.ensemble.tell(f"restart {leader}")
        self.assertEqual(states.get(timeout=10), "CONNECTED")
        until(lambda: other.connected)
        self.assertFalse(other.Lock("/lock").acquire(blocking=False))
        lock.release()
        self.assertTrue(other.Lock("/lock").acquire(timeout=10))

    def test_the_labs_own_client_and_kazoo_exclude_each_other(self):
        folder = self.folder()
        (folder / "own.lab").write_text("C1 connect S1\nC1 lock /lock like kazoo\n")
        self.serve("--script", folder / "own.lab", "--record", folder / "record.lab")
        client = self.client(2)
        until(lambda: client.exists("/lock") and client.get_children("/lock"))
        lock = client.Lock("/lock")
        self.assertFalse(lock.acquire(blocking=False))
        self.ensemble.tell("C1 release /lock")
        self.assertTrue(lock.acquire(timeout=10))
        self.ensemble.tell("C1 lock /lock like kazoo")
        until(lambda: len(client.get_children("/lock")) == 2)
        waiting = (folder / "record.lab").read_text()
        lock.release()
        for record, state in (waiting, "waiting"), ((folder / "record.lab").read_text(), "holding"):
            (folder / "again.lab").write_text(f"{record}run 1s\nexpect C1 {state} /lock\n")
            self.assertEqual(zab("run", folder / "again.lab", "--quiet").stderr, "")


main()

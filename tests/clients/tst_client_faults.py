# SPDX-License-Identifier: GPL-3.0-or-later
"""The faults that a test aims at a client, as kazoo sees them. Each test's record must replay to the same result."""
import logging
import queue
import sys

from serving import SKIPPED, Case, Serving, main, zab

try:
    from kazoo.client import KazooClient
    from kazoo.exceptions import ConnectionLoss, NoAuthError, NodeExistsError, NoNodeError
except ImportError:
    print("the package python3-kazoo is not installed")
    sys.exit(SKIPPED)

logging.getLogger("kazoo").setLevel(logging.ERROR)


class Faults(Case):
    def setUp(self):
        self.record = self.folder() / "run.lab"
        self.ensemble = self.keep(Serving("--control-port", 0, "--speed", "max", "--record", self.record))
        self.tell = self.ensemble.post
        self.clients = []
        self.client = self.connect()
        self.session = self.client.client_id[0]
        self.states = queue.Queue()
        self.client.add_listener(self.states.put)

    def connect(self):
        """To S1 first."""
        client = KazooClient(self.ensemble.hosts, timeout=30, randomize_hosts=False,
                             connection_retry={"max_tries": -1, "delay": 0.02, "max_delay": 0.1})
        client.start()
        self.addCleanup(client.stop)
        self.clients.append(client)
        return client

    def expect_states(self, *states):
        self.assertEqual([self.states.get(timeout=20) for _ in states], list(states))

    def expect_same_session(self):
        self.expect_states("SUSPENDED", "CONNECTED")
        self.assertEqual(self.client.client_id[0], self.session)

    def replay(self, *expectations):
        """Ends the run. The replay must come to the same zxid on each server, and meet these expectations."""
        for client in self.clients:
            client.stop()
        self.tell("wait same trees")
        status = self.tell("status")
        self.assertEqual(status["faults"], [])
        self.tell("quit")
        self.assertEqual(self.ensemble.process.wait(30), 0)
        zxids = ["{} zxid {}.{}".format(one["name"], *divmod(int(one["zxid"], 16), 1 << 32))
                 for one in status["servers"] if one["state"] != "DOWN"]
        with self.record.open("a") as lines:
            lines.writelines(f"expect {one}\n" for one in [*zxids, *expectations, "no violation"])
        done = zab("run", self.record, "--quiet")
        self.assertEqual((done.returncode, done.stderr), (0, ""), done.stdout)

    def test_expire(self):
        self.client.create("/mine", ephemeral=True)
        other, events = self.connect(), queue.Queue()
        other.exists("/mine", events.put)
        self.tell(f"expire {self.session:#x}")
        self.assertEqual(events.get(timeout=20).type, "DELETED")
        self.expect_states("SUSPENDED", "LOST", "CONNECTED")
        self.assertNotEqual(self.client.client_id[0], self.session)
        self.assertRaisesRegex(RuntimeError, "session", self.tell, f"expire {self.session:#x}")
        self.replay("no znode /mine")

    def test_disconnect(self):
        self.client.create("/mine", ephemeral=True)
        self.tell("disconnect C201")
        self.expect_same_session()
        self.assertTrue(self.client.exists("/mine"))
        self.replay()

    def test_refuse_and_accept(self):
        self.tell("refuse all")
        self.client.create("/still-connected")
        self.tell("disconnect C201")
        self.expect_states("SUSPENDED")
        self.assertRaises(queue.Empty, self.states.get, timeout=0.5)
        self.tell("accept 2")
        self.expect_states("CONNECTED")
        self.assertEqual([(one["session"], one["server"]) for one in self.tell("clients")["clients"]],
                         [(hex(self.session), "S2")])
        self.replay("znode /still-connected")

    def test_a_session_expires_while_its_client_is_kept_out(self):
        self.client.create("/mine", ephemeral=True)
        for line in "refuse all", "expire C201", "wait no znode /mine":
            self.tell(line)
        self.expect_states("SUSPENDED")
        self.assertRaises(queue.Empty, self.states.get, timeout=0.3)
        self.tell("accept all")
        self.expect_states("LOST", "CONNECTED")
        self.replay()

    def test_a_delay_holds_up_only_its_client_and_only_until_it_ends(self):
        other = self.connect()
        self.tell("delay C201 by 1500ms")
        slow = self.client.create_async("/race", b"slow")
        other.create("/race", b"quick")
        self.assertRaises(NodeExistsError, slow.get, timeout=60)
        self.tell("delay C201 by 0s")
        self.tell("delay C202 by 1500ms")
        slow = other.create_async("/second-race")
        self.client.create("/second-race")
        self.assertRaises(NodeExistsError, slow.get, timeout=60)
        self.tell("delay C202 by 0s")
        self.replay('znode /race "quick"')

    def test_ending_a_delay_keeps_the_order(self):
        self.client.create("/a")
        self.tell("delay C201 by 300ms")
        first = self.client.set_async("/a", b"first")
        self.tell("wait C201 no reply")
        self.tell("delay C201 by 0s")
        self.assertEqual((self.client.set("/a", b"second").version, first.get(timeout=20).version), (2, 1))
        self.replay('znode /a "second"')

    def test_lose_request(self):
        self.tell("on create /a lose request")
        self.assertRaises(ConnectionLoss, self.client.create, "/a")
        self.expect_same_session()
        self.assertIsNone(self.client.exists("/a"))
        self.replay("no znode /a")

    def test_lose_reply_of_the_second_matching_request(self):
        self.client.create("/jobs")
        other = self.connect()
        self.tell("on C201 create /jobs/a* nth 2 lose reply")
        other.create("/jobs/a-", sequence=True)
        self.client.create("/jobs/b-", sequence=True)
        self.client.create("/jobs/a-", sequence=True)
        self.assertEqual(self.tell("status")["faults"], ["on C201 create /jobs/a* lose reply"])
        self.assertRaises(ConnectionLoss, self.client.create, "/jobs/a-", sequence=True)
        self.tell("wait fault within 0s")
        self.expect_same_session()
        self.assertEqual(len(self.client.get_children("/jobs")), 4)
        self.replay("children /jobs 4")

    def test_an_error_keeps_its_place_among_pipelined_requests(self):
        self.client.create("/a")
        self.tell("on set /a nth 10 fail with NOAUTH")
        self.tell("on get /a nth 15 fail with NONODE")
        calls = [(self.client.set_async("/a", b"%d" % i), self.client.get_async("/a")) for i in range(1, 21)]
        for i, (write, read) in enumerate(calls, 1):
            if i == 10:
                self.assertRaises(NoAuthError, write.get, timeout=20)
            else:
                self.assertEqual(write.get(timeout=20).version, i if i < 10 else i - 1)
            if i == 15:
                self.assertRaises(NoNodeError, read.get, timeout=20)
            else:
                self.assertEqual(read.get(timeout=20)[0], b"%d" % (9 if i == 10 else i))
        self.assertTrue(self.states.empty())  # kazoo drops the connection at a reply that is out of order
        self.replay('znode /a "20"')

    def test_a_failed_transaction_changes_nothing(self):
        self.tell("on multi fail with NOAUTH")
        transaction = self.client.transaction()
        transaction.create("/a")
        self.assertRaises(NoAuthError, transaction.commit)
        self.replay("no znode /a")

    def test_expire_session(self):
        self.client.create("/mine", ephemeral=True)
        self.tell("on any expire session")
        self.assertRaises(ConnectionLoss, self.client.create, "/a")
        self.expect_states("SUSPENDED", "LOST", "CONNECTED")
        self.assertEqual(self.client.get_children("/"), ["zookeeper"])
        self.replay("no znode /a")

    def crash_leader(self, when):
        self.tell(f"on create /a crash leader {when} commit")
        self.assertRaises(ConnectionLoss, self.client.create, "/a")
        self.expect_same_session()
        self.assertEqual(self.tell("status")["leader"], "S2")

    def test_crash_leader_before_commit(self):
        self.crash_leader("before")
        self.assertIsNone(self.client.exists("/a"))
        self.replay("no znode /a", "down S3")

    def test_crash_leader_after_commit(self):
        self.crash_leader("after")
        self.assertTrue(self.client.exists("/a"))
        self.replay("znode /a", "down S3")

    def test_claims_go_into_the_record(self):
        self.connect()
        for line in "C201 claims /lock", "C201 yields /lock", "C202 claims /lock":
            self.tell(line)
        self.assertRaisesRegex(RuntimeError, "/lock", self.tell, "C201 yields /lock")
        self.assertIn(" C202 claims /lock\n", self.record.read_text())
        self.replay()


main()

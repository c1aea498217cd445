# SPDX-License-Identifier: GPL-3.0-or-later
"""`zab serve --as-in`. What is expected of 3.8.0 was seen at Debian's build; the rest is from ZooKeeper's source."""
import socket
import struct

from serving import Case, Raw, Serving, Writer, connected, creation, frame, main, proto, until, word, zab

END = struct.pack(">i?i", -1, True, -1)
MARSHALLING, UNIMPLEMENTED, NO_NODE, NOT_READ_ONLY = -5, -6, -101, -119


def serving(release, *words):
    return Serving(*(["--as-in", release] if release else []), *words)


def raw_call(client, op, body):
    """The error code, and the bytes behind the reply's header."""
    client.send(op, body)
    reply = client.frame()
    return struct.unpack(">i", reply[12:16])[0], reply[16:]


class Releases(Case):
    def client(self, release, *words):
        return self.keep(Raw(self.keep(serving(release, *words)).addresses[0]))

    def test_an_unknown_release_gets_the_known_ones(self):
        for name in "3.4.11", "3.8", "newest":
            done = zab("serve", "--client-port", 0, "--as-in", name, typed="quit\n")
            self.assertEqual((done.returncode, done.stderr.count("\n")), (2, 1))
            self.assertRegex(done.stderr, r"3\.8\.0, .*3\.8\.6")

    def test_the_version(self):
        for release, shown in (None, "3.8.0"), ("3.8.6", "3.8.6"):
            address = self.client(release).address
            for one in "srvr", "stat", "envi", "mntr":
                self.assertIn(shown + "-zablab, built on ", word(address, one))
            self.assertEqual("zk_followers" in "".join(word((address[0], address[1] + i), "mntr") for i in range(3)), not release)

    def test_the_kind_of_a_create_in_a_multi(self):
        rows = [(15, 0), (1, 4), (19, 0), (21, 0), (1, 5), (1, 9)]  # op code, flags
        expected = {None: [15, 15, 15, 1, MARSHALLING, MARSHALLING], "3.8.0": [1, 15, 1, 1, MARSHALLING, -1], "3.8.6": [15, 15, 15, 1, MARSHALLING, MARSHALLING]}
        for release, kinds in expected.items():
            client, seen = self.client(release, "extendedTypesEnabled=true"), []
            for op, flags in rows:
                part = struct.pack(">i?i", op, False, -1) + creation(f"/{op}-{flags}", flags=flags) + (struct.pack(">q", 9000) if op == 21 else b"")
                error, body = raw_call(client, 14, part + END)
                seen.append(error or struct.unpack(">i", body[:4])[0])
            self.assertEqual(seen, kinds, release)

    def test_a_check_outside_a_multi(self):
        for release, error in (None, UNIMPLEMENTED), ("3.8.0", NO_NODE), ("3.8.6", UNIMPLEMENTED):
            self.assertEqual(raw_call(self.client(release), 13, Writer().string("/none").int(-1).bytes())[0], error, release)

    def test_the_watcher_types_of_3_9(self):
        check, remove, add_watch, no_watcher = 17, 18, 106, -121
        script = self.folder() / "3.9.lab"
        script.write_text("as in 3.9.5\n")
        for release, words, errors in [(None, ["--script", script], [0, no_watcher, 0, no_watcher]),
                                       (None, [], [MARSHALLING] * 4), ("3.8.6", [], [MARSHALLING] * 4)]:
            for mode, own, other in (0, 4, 5), (1, 5, 4):
                client = self.client(release, *words)
                calls = (add_watch, mode), (check, own), (remove, other), (remove, own), (check, own)
                seen = [raw_call(client, op, Writer().string("/a").int(kind).bytes())[0] for op, kind in calls]
                self.assertEqual(seen, [0, *errors], release)

    def test_a_null_list_of_watches(self):
        for release, error in (None, MARSHALLING), ("3.8.0", MARSHALLING), ("3.8.6", MARSHALLING):
            self.assertEqual(raw_call(self.client(release), 101, struct.pack(">qiii", 0, 0, -1, 0))[0], error, release)

    def test_what_a_client_learns_of_a_znode_that_it_may_not_read(self):
        for release, exists, events in (None, "NoAuth", 0), ("3.8.0", "Ok", 0), ("3.8.3", "Ok", 1), ("3.8.6", "NoAuth", 0):
            client = self.client(release)
            client.call("exists", Writer().string("/secret").bool(True).bytes())
            client.send("create", Writer().string("/secret").buffer(b"").int(1).int(2).string("world").string("anyone").int(0).bytes())
            seen = 0
            while client.frame().startswith(struct.pack(">i", -1)):
                seen += 1
            self.assertEqual((client.read("exists", "/secret")[0], seen), (exists, events), release)

    def test_children_come_in_the_order_of_a_hash_set(self):
        for release in None, "3.8.0":
            client = self.client(release)
            client.create("/k")
            for name in "a b c zookeeper lock-0000000001 lock-0000000002 lock-0000000003 Aa BB é 中 q r s".split():
                client.create("/k/" + name)
            self.assertEqual(client.read("children", "/k")[1], "Aa BB a b c zookeeper é 中 q r s lock-0000000001 lock-0000000003 lock-0000000002".split())

    def test_a_recording_keeps_the_choice_of_replies(self):
        record = self.folder() / "record.lab"
        with serving(None, "--record", record) as ensemble:
            client = self.keep(Raw(ensemble.addresses[0]))
            for path in "/k", "/k/b", "/k/q":
                client.create(path)
            self.assertEqual(client.read("children", "/k")[1], ["q", "b"])
        for text, order in (record.read_text(), "q, b"), (record.read_text().replace(" strict", ""), "b, q"):
            self.assertIn(order, zab("explain", "-", "C201", typed=text).stdout)

    def test_a_recording_with_a_password_is_private(self):
        for has_password in False, True:
            record = self.folder() / "record.lab"
            record.touch()
            record.chmod(0o644)
            with serving(None, "--record", record) as ensemble:
                client = self.keep(Raw(ensemble.addresses[0]))
                if has_password:
                    raw_call(client, 100, Writer().int(0).string("digest").buffer(b"ann:secret").bytes())
                client.create("/a")
            self.assertEqual(("secret" in record.read_text(), record.stat().st_mode & 0o077 == 0), (has_password,) * 2)

    def test_a_read_only_server_opens_and_renews_no_session(self):
        record = self.folder() / "record.lab"
        with serving("3.8.6", "readonlymode.enabled=true", "--record", record) as ensemble:
            address = ensemble.addresses[0]
            live, closed = self.keep(Raw(address)), self.keep(Raw(address))
            live.create("/a")
            closed.call("closesession")
            ensemble.tell("crash 2 3")
            until(lambda: word(address, "isro") == "ro")
            self.assertRaises(ConnectionError, Raw, address, session=live.greeting.session, password=live.greeting.passwd, read_only=True)
            with socket.create_connection(address, 20) as new:
                new.sendall(frame(proto.connect_request(0, 30000, 0, bytes(16), True)))
                self.assertEqual(struct.unpack(">iiqi", new.recv(100)), (16, 0, closed.zxid, NOT_READ_ONLY))
            ghost = self.keep(Raw(address, session=closed.greeting.session, password=closed.greeting.passwd, read_only=True))
            self.assertEqual([ghost.read("exists", "/a")[0], ghost.create("/b")[0], ghost.call("closesession")[0]], ["Ok", "NotReadOnly", "NotReadOnly"])
            self.assertNotIn("membership", word(address, "conf"))
        done = zab("run", "-", "--quiet", typed=record.read_text() + "expect no violation\n")
        self.assertEqual((done.returncode, done.stderr), (0, ""))

    def test_the_ensemble_recovers_and_its_record_plays_again(self):
        for release in "3.8.0", "3.8.6":
            record = self.folder() / "record.lab"
            with serving(release, "--record", record, "--speed", "max") as ensemble:
                for i in range(4):
                    leader = ensemble.leader()
                    ensemble.tell(f"crash {leader}")
                    with connected(ensemble.addresses[leader % 3]) as client:
                        self.assertEqual(raw_call(client, 14, struct.pack(">i?i", 21, False, -1) + creation(f"/{i}") + bytes(8) + END)[0], 0)
                    ensemble.tell(f"start {leader}")
                    until(lambda: "Mode" in word(ensemble.addresses[leader - 1], "srvr"))
            done = zab("run", "-", "--quiet", typed=record.read_text() + "expect znode /3\n")
            self.assertEqual((done.returncode, done.stderr), (0, ""), release)


main()

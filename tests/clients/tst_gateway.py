# SPDX-License-Identifier: GPL-3.0-or-later
"""`zab serve` as a program: its words, its faults, its record, and clients that misbehave."""
import os
import random
import resource
import signal
import socket
import struct

from serving import ALL, SUPER, WINE, Case, Raw, Serving, Writer, connected, creation, frame, main, proto, until, wait_for_unread_bytes, word, zab

# AddressSanitizer keeps 256 MB of freed memory by default, which would count as the server's.
os.environ.setdefault("ASAN_OPTIONS", "quarantine_size_mb=64")


class Program(Case):
    def test_bad_words_get_one_sentence(self):
        taken = self.keep(socket.create_server(("127.0.0.1", 0))).getsockname()[1]
        for words, part in [("--set tickTim=2", "tickTim"), ("--set tickTime=soon", "tickTime"), ("--servers 99", "--servers"), ("--speed slow", "slow"),
                            ("--client-port 65535", "65535"), (f"--servers 1 --client-port {taken}", str(taken)), ("--script nowhere.lab", "nowhere.lab")]:
            with self.subTest(words):
                done = zab("serve", *words.split())
                self.assertEqual((done.returncode, done.stdout, done.stderr.count("\n")), (2, "", 1))
                self.assertIn(part, done.stderr)

    def test_it_outlives_its_input_and_ends_by_a_signal(self):
        for end in [signal.SIGINT] if WINE else [signal.SIGINT, signal.SIGTERM]:  # Wine makes Ctrl+C of the first
            ensemble = self.keep(Serving())
            ensemble.process.stdin.close()
            self.assertEqual(self.keep(Raw(ensemble.addresses[0])).create("/a")[0], "Ok")
            ensemble.process.send_signal(end)
            self.assertEqual(ensemble.process.wait(20), 0)

    def test_a_crash_closes_the_sockets_and_a_restart_opens_them(self):
        ensemble = self.keep(Serving("--servers", 3, "--observers", 1))
        self.assertIn("Mode: observer", word(ensemble.addresses[3], "srvr"))
        client = self.keep(Raw(ensemble.addresses[1]))
        client.create("/mine", flags=1)
        ensemble.tell("crash 2")
        self.assertRaises(OSError, client.frame)
        self.assertEqual(word(ensemble.addresses[1], "ruok"), "")
        self.assertRaisesRegex(RuntimeError, "S9", ensemble.tell, "crash 9")
        ensemble.tell("restart 2")
        again = self.keep(connected(ensemble.addresses[1], session=client.greeting.session, password=client.greeting.passwd))
        self.assertEqual(again.read("exists", "/mine")[1].owner, client.greeting.session)

    def test_the_next_client_does_not_inherit_a_cut(self):
        ensemble = self.keep(Serving("tickTime=50"))
        with Raw(ensemble.addresses[0], timeout=100):
            ensemble.tell("cut C201")
        until(lambda: "zk_global_sessions\t0" in word(ensemble.addresses[0], "mntr"))
        self.assertEqual(self.keep(Raw(ensemble.addresses[0])).create("/a")[0], "Ok")

    def test_a_minority_only_reads(self):
        ensemble = self.keep(Serving("tickTime=100", "readonlymode.enabled=true"))
        self.keep(Raw(ensemble.addresses[0])).create("/a", b"x")
        ensemble.tell("partition 1 | 2 3")
        until(lambda: word(ensemble.addresses[0], "isro") == "ro")
        self.assertRaises(OSError, Raw, ensemble.addresses[0])
        reader = self.keep(Raw(ensemble.addresses[0], read_only=True))
        self.assertEqual((reader.greeting.read_only, reader.read("get", "/a")[1][0], reader.create("/b")[0]), (True, b"x", "NotReadOnly"))
        ensemble.tell("heal")
        until(lambda: word(ensemble.addresses[0], "isro") == "rw")

    def test_the_leader_leaves_the_list(self):
        ensemble = self.keep(Serving("reconfigEnabled=true", SUPER))
        leader = ensemble.leader()
        address = ensemble.addresses[leader % 3]
        client = self.keep(Raw(address))
        leave = Writer().string(None).string(str(leader)).string(None).long(-1).bytes()
        self.assertEqual(client.call("reconfig", leave)[0], "NoAuth")
        client.call("auth", Writer().int(0).string("digest").buffer(b"super:test").bytes())
        client.send("reconfig", leave)
        until(lambda: ensemble.leader() != leader)
        listed = self.keep(connected(address)).read("get", "/zookeeper/config")[1][0].decode()
        self.assertEqual((listed.count("server."), f"server.{leader}=" in listed), (2, False))

    def test_a_list_is_read_edited_and_sent_back(self):
        ensemble = self.keep(Serving("reconfigEnabled=true", SUPER))
        client = self.keep(Raw(ensemble.addresses[0]))
        client.call("auth", Writer().int(0).string("digest").buffer(b"super:test").bytes())
        lines = [line for line in client.read("get", "/zookeeper/config")[1][0].decode().split("\n") if not line.startswith("server.2=")]
        self.assertEqual(client.call("reconfig", Writer().string(None).string(None).string("\n".join(lines)).long(-1).bytes())[0], "Ok")
        ensemble.tell("restart 1")  # it and S2 answer each other's votes without a pause
        self.assertEqual(self.keep(connected(ensemble.addresses[0])).create("/a")[0], "Ok")

    def test_a_reconfig_moves_no_port(self):
        ensemble = self.keep(Serving("reconfigEnabled=true", SUPER))
        client, port = self.keep(Raw(ensemble.addresses[0])), ensemble.addresses[1][1]
        client.call("auth", Writer().int(0).string("digest").buffer(b"super:test").bytes())
        for line, answer in (f"2889:3889;{port + 7}", "BadArguments"), (f"7001:7002;{port}", "BadArguments"), (f"2889:3889:OBSERVER;{port}", "Ok"):
            self.assertEqual(client.call("reconfig", Writer().string(f"server.2=127.0.0.1:{line}").string(None).string(None).long(-1).bytes())[0], answer)

    def test_an_empty_list_of_members_is_not_none(self):
        client = self.keep(Raw(self.keep(Serving("reconfigEnabled=true", SUPER)).addresses[0]))
        client.call("auth", Writer().int(0).string("digest").buffer(b"super:test").bytes())
        for members, answer in ("", "BadArguments"), (None, "Ok"):
            self.assertEqual(client.call("reconfig", Writer().string("").string("2").string(members).long(-1).bytes())[0], answer)

    def test_no_setting_is_dropped_without_a_word(self):
        script = self.folder() / "zoo.lab"
        script.write_text("tickTime=2000\ninitLimit=7\nmaxClientCnxns=2\n4lw.commands.whitelist=ruok, conf\n")
        address = self.keep(Serving("--script", script, "tickTime=100")).addresses[0]
        self.assertLessEqual({"tickTime=100", "maxSessionTimeout=2000", "initLimit=7", "maxClientCnxns=2"}, set(word(address, "conf").split()))
        self.assertIn("whitelist", word(address, "mntr"))
        for lines, words, code in ("skipACL=yes", [], 0), ("servers 5", ["--servers", 3], 2), ("maxClientCnxns=many", [], 2):
            script.write_text(lines)
            done = zab("serve", "--client-port", 0, "--script", script, *words, typed="quit\n")
            self.assertEqual((done.returncode, done.stderr.count("\n"), script.name in done.stderr), (code, 1, True), lines)

    def test_a_test_names_the_leader_and_brings_back_whoever_is_down(self):
        ensemble = self.keep(Serving())
        leader = ensemble.leader()
        ensemble.tell("Crash Leader")
        self.assertEqual(word(ensemble.addresses[leader - 1], "ruok"), "")
        for line in f"FREEZE {leader % 3 + 1}", "thaw all", "start all", "start all", "Heal":
            ensemble.tell(line)
        until(lambda: all("Mode:" in word(address, "srvr") for address in ensemble.addresses))
        ensemble.tell("crash 2")
        self.assertRaisesRegex(RuntimeError, "S2", ensemble.tell, "crash 1 2 3")  # all of a line, or nothing
        self.assertRaisesRegex(RuntimeError, "real", ensemble.tell, "pass 1h")
        self.assertEqual(word(ensemble.addresses[0], "ruok"), "imok")
        ensemble.tell("crash all")
        self.assertRaisesRegex(RuntimeError, "no leader", ensemble.tell, "crash leader")

    def test_a_port_that_is_taken_meanwhile_is_the_one_answer(self):
        with Serving() as ensemble:
            ensemble.tell("crash 2")
            with socket.create_server(ensemble.addresses[1]):
                self.assertRaisesRegex(RuntimeError, "in use by another program", ensemble.tell, "start 2")
            self.assertRaisesRegex(RuntimeError, "S2 is already running", ensemble.tell, "start 2")

    def test_the_words_remember_the_largest_proposal_and_know_the_files(self):
        folder = self.folder()
        ensemble = self.keep(Serving("--data-dir", folder, "forceSync=no"))
        leader = ensemble.leader()
        client = self.keep(Raw(ensemble.addresses[leader - 1]))
        client.create("/a", bytes(5000))
        for _ in range(600):
            client.set("/a", b"1")
        self.assertIn("last/min/max: 59/48/5086", word(client.address, "srvr"))
        self.assertIn(f"logdir_size: {sum(one.stat().st_size for one in (folder / f'S{leader}/version-2').iterdir())}\n", word(client.address, "dirs"))

    def test_the_record_of_a_killed_process_has_its_last_write(self):
        record = self.folder() / "record.lab"
        ensemble = Serving("--record", record)
        self.keep(Raw(ensemble.addresses[0])).create("/last")
        until(lambda: record.read_text().endswith(" run 0s\n"))
        ensemble.kill()
        self.assertEqual(zab("run", "-", "--quiet", typed=record.read_text() + "expect znode /last\n").returncode, 0)

    def test_a_record_is_written_by_one_at_a_time(self):
        record = self.folder() / "record.lab"
        with Serving("--record", record):
            self.assertRaisesRegex(RuntimeError, "another zab serve", Serving, "--record", record)
        Serving("--record", record).kill()
        with Serving("--record", record):
            pass

    def test_the_record_plays_again_without_the_clients(self):
        record = self.folder() / "record.lab"
        with Serving("--record", record) as ensemble:
            self.keep(Raw(ensemble.addresses[0])).create("/a", b'"\xff\n')
            ensemble.tell(f"crash {ensemble.leader()}")
            client = self.keep(connected(ensemble.addresses[ensemble.leader() - 1]))
            client.create("/b", b"x")
            zxid = client.zxid
            client.call(4711, b"?")
        with record.open("a") as lines:
            lines.write(f'expect znode /a "\\"\\xff\\n"\nexpect znode /b "x"\nexpect S{ensemble.addresses.index(client.address) + 1} zxid {zxid >> 32}.{zxid & 0xffffffff}\nexpect no violation\n')
        done = zab("run", record, "--quiet")
        self.assertEqual((done.returncode, done.stderr), (0, ""))

    def test_an_expectation_that_is_not_reached_is_no_success(self):
        script = self.folder() / "long.lab"
        script.write_text("crash S3\nrun until leader S3 within 60s\n")
        self.assertEqual(zab("serve", "--client-port", "0", "--script", script, typed="quit\n").returncode, 1)
        script.write_text("run 60s\nexpect leader S1\n")
        done = zab("serve", "--client-port", "0", "--script", script, typed="quit\n")
        self.assertEqual((done.returncode, "line 2" in done.stderr), (1, True))

    def test_a_record_replaces_a_record_and_nothing_else(self):
        record = self.folder() / "record.lab"
        for _ in range(2):
            with Serving("--record", record):
                pass
        record.write_text("servers 3\n")
        self.assertEqual((zab("serve", "--client-port", "0", "--record", record).returncode, record.read_text()), (2, "servers 3\n"))


class BadClients(Case):
    TIMEOUT_MS = 1800000  # A raw client sends no pings, so an idle session must outlast the slowest test.

    def setUp(self):
        self.ensemble = self.keep(Serving(f"maxSessionTimeout={self.TIMEOUT_MS}"))
        self.address = self.ensemble.addresses[0]
        self.bystander = self.keep(Raw(self.address, self.TIMEOUT_MS))
        self.bystander.create("/big", bytes(1000000))

    def tearDown(self):
        self.assertEqual(self.bystander.create("/after")[0], "Ok")
        self.assertLess(self.ensemble.megabytes(), 500)

    def test_a_wrong_length_closes_the_connection(self):
        for length in -1, 0, 3, 0x100000, 0x7fffffff:
            with self.subTest(length), Raw(self.address) as client:
                client.socket.sendall(struct.pack(">i", length) + bytes(3))
                self.assertRaises(ConnectionError, client.frame)

    def test_a_broken_record_gets_an_error(self):
        client, whole = self.keep(Raw(self.address)), creation("/a", b"data")
        for length in range(len(whole)):
            self.assertEqual(client.call("create", whole[:length])[0], "MarshallingError")
        self.assertEqual(client.call("create", whole)[0], "Ok")

    def test_an_unknown_operation_ends_the_connection_and_not_the_session(self):
        client = self.keep(Raw(self.address))
        self.assertEqual(client.call(4711)[0], "Unimplemented")
        self.assertRaises(ConnectionError, client.frame)
        self.assertEqual(self.keep(Raw(self.address, session=client.greeting.session, password=client.greeting.passwd)).create("/a")[0], "Ok")

    def test_odd_paths_in_every_operation_beside_watches_of_every_kind(self):
        dice = random.Random(1)
        paths = ["", "/", "bad", "a/b", "//", "/m", "/m/", "/m/x", "/m//x", "/m/..", "/\0", "/zookeeper", "/zookeeper/config", "/zookeeper/quota/m", "/zookeeper/quota/m/zookeeper_limits", None]

        def body(op):
            w, path = Writer(), dice.choice(paths)
            if op.startswith("create"):
                return creation(path, dice.choice([b"count=1", b"?"]), flags=dice.randrange(7)) + bytes(7) + b"\1"
            if op.startswith("setwatches"):
                w.long(dice.choice([0, 1 << 40]))
                for _ in range(5):
                    w.vector(dice.sample(paths, dice.randrange(3)), Writer.string)
                return w.bytes()
            return w.string(path).int(dice.choice([-1, 0, 1, 2, 3, 1 << 24])).int(-1).bytes()

        operations = [op for op in proto.OPS if op not in ("closesession", "auth", "sasl", "check", "ping")]
        answers = 0
        for _ in range(2000 if ALL else 100):
            with Raw(self.address) as client:
                try:
                    for op in dice.choices(operations, k=50) + ["closesession"]:
                        client.send(op, body(op))
                    while client.frame():
                        answers += 1
                except OSError:
                    pass
        self.assertGreater(answers, 4000)

    def test_garbage(self):
        dice = random.Random(1)
        for _ in range(3000 if ALL else 200):
            with Raw(self.address) as client, socket.create_connection(self.address) as stranger:
                stranger.sendall(dice.randbytes(dice.randrange(1, 60)))
                client.socket.sendall(frame(struct.pack(">ii", 1, dice.choice([*range(-11, 23), *range(100, 108)])) + dice.randbytes(dice.randrange(40))))

    def test_who_does_not_read_is_not_served(self):
        slow = self.keep(Raw(self.address, self.TIMEOUT_MS))
        for _ in range(2000):
            slow.send("get", Writer().string("/big").bool(False).bytes())
        wait_for_unread_bytes(slow.socket)
        for _ in range(200):  # each gives the server a turn to read more of the 2,000 requests
            self.assertEqual(self.bystander.sync()[0], "Ok")
        self.assertLess(self.ensemble.megabytes(), 500)
        for _ in range(2000 if ALL else 200):
            self.assertEqual(len(slow.reply("get")[1][0]), 1000000)

    def test_many_connections(self):
        most = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
        resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))
        clients = [self.keep(Raw(self.address, self.TIMEOUT_MS)) for _ in range(min(10000 if ALL else 500, most - 100))]
        self.assertEqual(len({client.greeting.session for client in clients}), len(clients))
        self.assertEqual(clients[0].sync()[0], "Ok")


main()

# SPDX-License-Identifier: GPL-3.0-or-later
"""How a client numbers its requests, and how its connection ends."""
import socket
import struct
import unittest

from serving import ALL, Case, Raw, Serving, Writer, creation, frame, main, proto, until, wait_for_unread_bytes, word, zab


def reading(path, watch=False):
    return Writer().string(path).bool(watch).bytes()


class Xids(Case):
    def test_any_numbering_plays_again_without_a_violation(self):
        record = self.folder() / "record.lab"
        with Serving("--record", record) as ensemble:
            for xids in [0, 1, 2, 0], [9, 8, 7, 6], [5, 5, 5, 5], [2**31 - 1, -2**31, 1 - 2**31, 1], [-3, -2, -1, 0]:
                with Raw(ensemble.addresses[0]) as client:
                    calls = [("exists", reading("/")), ("create", creation("/n", flags=2)), ("get", reading("/")), ("closesession", b"")]
                    client.socket.sendall(b"".join(frame(proto.request(xid, proto.OPS[op], body)) for xid, (op, body) in zip(xids, calls)))
                    self.assertEqual([struct.unpack(">i", client.frame()[:4])[0] for _ in xids], xids)
        done = zab("run", "-", "--quiet", typed=record.read_text() + "expect no violation\n")
        self.assertEqual((done.returncode, done.stderr), (0, ""))


class SpeakingForAClient(Case):
    def test_hanging_up_closes_the_socket_and_keeps_the_session(self):
        record = self.folder() / "record.lab"
        with Serving("--record", record) as ensemble:
            client = self.keep(Raw(ensemble.addresses[0]))
            client.create("/mine", flags=1)
            ensemble.tell("C201 hangs up")
            self.assertRaises(ConnectionError, client.frame)
            again = self.keep(Raw(ensemble.addresses[0], session=client.greeting.session, password=client.greeting.passwd))
            self.assertEqual(again.read("exists", "/mine")[0], "Ok")
        self.assertEqual(zab("run", "-", "--quiet", typed=record.read_text() + "expect no violation\n").returncode, 0)

    def test_only_its_own_program_sends_and_opens(self):
        ensemble = self.keep(Serving())
        client = self.keep(Raw(ensemble.addresses[0]))
        for line in "C201 sends 1 create /forged", 'C201 opens S2 from "127.0.0.1:1" timeout 10000':
            self.assertRaisesRegex(RuntimeError, "only its own program", ensemble.tell, line)
        self.assertEqual(client.read("exists", "/forged")[0], "NoNode")


class HalfClosed(Case):
    def setUp(self):
        self.ensemble = self.keep(Serving())
        self.address = self.ensemble.addresses[0]

    def ask_for_megabytes(self, count):
        client = self.keep(Raw(self.address))
        client.create("/big", bytes(1000000))
        for _ in range(count):
            client.send("get", reading("/big"))
        client.socket.shutdown(socket.SHUT_WR)
        return client

    def test_a_long_word_arrives_whole(self):
        client = self.keep(Raw(self.address))
        for i in range(20):
            client.call("exists", reading(f"/{i}" + "x" * 500000, True))
        with socket.create_connection(self.address, 20) as line:
            line.sendall(b"wchp")
            wait_for_unread_bytes(line)
            line.sendall(b"\n")  # unread input must not reset the connection
            line.shutdown(socket.SHUT_WR)
            whole = word(self.address, "wchp")  # meanwhile, the server learns of the shutdown
            self.assertEqual(len(line.makefile("rb").read()), len(whole))

    def test_all_replies_arrive(self):
        client = self.ask_for_megabytes(40)
        wait_for_unread_bytes(client.socket)
        self.assertEqual(word(self.address, "ruok"), "imok")  # meanwhile, the server learns of the shutdown
        self.assertEqual([len(client.reply("get")[1][0]) for _ in range(40)], [1000000] * 40)
        self.assertRaises(ConnectionError, client.frame)

    def test_a_reply_that_takes_time_arrives(self):
        client = self.keep(Raw(self.address))
        self.ensemble.tell("fsync all 300ms")
        client.send("create", creation("/slow"))
        client.socket.shutdown(socket.SHUT_WR)
        self.assertEqual(client.reply("create")[0], "Ok")
        self.assertRaises(ConnectionError, client.frame)

    def test_a_session_that_left_a_request_behind_keeps_its_number(self):
        with Raw(self.address) as client:
            self.ensemble.tell("freeze 1")
            client.send("get", reading("/"))
        again = self.keep(Raw(self.ensemble.addresses[1], session=client.greeting.session, password=client.greeting.passwd))
        self.ensemble.tell("C201 hangs up")
        self.assertRaises(ConnectionError, again.frame)

    @unittest.skipUnless(ALL, "needs ZAB_ALL=1, because it waits 20 s")
    def test_a_client_that_never_reads_is_dropped(self):
        self.ask_for_megabytes(40)
        until(lambda: "Connections: 1\n" in word(self.address, "srvr"), 90)


main()

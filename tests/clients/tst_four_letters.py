# SPDX-License-Identifier: GPL-3.0-or-later
"""The four-letter words, as Debian's ZooKeeper 3.8.0 answers them in each role."""
import re
import socket
import struct

from serving import SUPER, Case, Raw, Serving, Writer, main, until, word

WORDS = "conf cons crst dirs dump envi gtmk hash isro mntr ruok srst srvr stat stmk wchc wchp wchs".split()
NOT_SERVING = "This ZooKeeper instance is not currently serving requests"


def figures(address):
    return dict(line[3:].split("\t") for line in word(address, "mntr").splitlines())


def ask(address, data):
    with socket.create_connection(address, 20) as line:
        line.sendall(data)
        return line.makefile().read()


class Words(Case):
    def test_the_whitelist_names_every_word(self):
        address = self.keep(Serving("4lw.commands.whitelist=none")).addresses[0]
        for one, name in [(one.encode(), one) for one in WORDS if one != "srvr"] + [(b"\xff\xf4\xff\xfd", "telnet close")]:
            self.assertEqual(ask(address, one), f"{name} is not executed because it is not in the whitelist.\n")

    def test_a_server_without_a_quorum(self):
        ensemble = self.keep(Serving())
        address = ensemble.addresses[0]
        ensemble.tell("crash 2 3")
        until(lambda: word(address, "isro") == "null")
        special = {"gtmk": "306", "hash": NOT_SERVING, "isro": "null", "ruok": "imok", "stmk": ""}
        for one in set(WORDS) - {"envi"}:
            self.assertEqual(word(address, one), special.get(one, NOT_SERVING + "\n"), one)

    def test_each_process_has_its_trace_mask(self):
        ensemble = self.keep(Serving())
        self.assertEqual(ask(ensemble.addresses[0], b"stmk" + struct.pack(">q", -5)), "-5")
        self.assertEqual([word(address, "gtmk") for address in ensemble.addresses], ["-5", "306", "306"])
        ensemble.tell("restart 1")
        self.assertEqual(word(ensemble.addresses[0], "gtmk"), "306")

    def test_hash_has_the_digest_at_every_128th_zxid(self):
        ensemble = self.keep(Serving())
        client, expected = self.keep(Raw(ensemble.addresses[0])), ""
        client.create("/a")
        for i in range(300):
            client.set("/a", b"x", -1 if i < 200 else 9999)  # a failed write has a zxid too
            if client.zxid % 128 == 0:
                expected += f"{client.zxid:x}: {figures(client.address)['digest']}\n"
        self.assertEqual([word(address, "hash") for address in ensemble.addresses], [expected] * 3)

    def test_conf_has_a_value_in_every_line(self):
        for servers, server_id in (1, "0"), (3, "1"):
            lines = word(self.keep(Serving("--servers", servers)).addresses[0], "conf").splitlines()
            self.assertEqual([line for line in lines if line.endswith("=")], [])
            self.assertIn("serverId=" + server_id, lines)

    def test_cons_follows_a_session(self):
        address = self.keep(Serving()).addresses[0]
        client = self.keep(Raw(address))
        self.assertRegex(word(address, "cons"), r"lop=SESS,est=\d+,to=30000,lcxid=0x0,lzxid=0x100000001,")
        again = self.keep(Raw(address, session=client.greeting.session, password=client.greeting.passwd))
        self.assertRegex(word(address, "cons"), r"lop=null,est=\d+,to=30000,lcxid=0x0,lzxid=0x0,lresp=0,")
        again.create("/a")
        again.call("auth", Writer().int(0).string("digest").buffer(b"a:b").bytes())
        self.assertRegex(word(address, "cons"), r"lop=CREA,est=\d+,to=30000,lcxid=0x1,lzxid=0x100000002,")
        word(address, "crst")
        self.assertRegex(word(address, "cons"), r"lop=NA,est=\d+,to=30000,lzxid=0xffffffffffffffff,")
        self.assertRegex(word(address, "dump"), r"Connections Sets \(2\)/\(2\):\n1 expire at .*:\n\tip: .* sessionId: 0x0\n1 expire at ")
        self.assertRegex(word(address, "srvr"), r"Latency min/avg/max: \d+/\d+\.(0|\d{0,3}[1-9])/\d+\n")

    def test_mntr_says_who_votes(self):
        ensemble = self.keep(Serving("--observers", 1, "reconfigEnabled=true", SUPER))
        leader = ensemble.leader()
        address = ensemble.addresses[leader - 1]

        def voters():
            return [figures(address).get(key) for key in ("quorum_size", "followers", "synced_followers", "synced_non_voting_followers")]

        self.assertEqual(voters(), ["3", "3", "2", "0"])
        self.assertEqual(figures(ensemble.addresses[3])["observer_master_id"], str(leader))
        client = self.keep(Raw(address))
        client.call("auth", Writer().int(0).string("digest").buffer(b"super:test").bytes())
        client.call("reconfig", Writer().string(None).string(str(leader % 3 + 1)).string(None).long(-1).bytes())
        until(lambda: voters() == ["2", "3", "2", "1"])

    def test_mntr_counts_slow_fsyncs(self):
        ensemble = self.keep(Serving("--servers", 1, "--speed", "max"))
        client = self.keep(Raw(ensemble.addresses[0]))
        for i, time in enumerate(["900ms", "1100ms", "1100ms", "0s"]):
            ensemble.tell(f"fsync all {time}")
            client.create(f"/{i}")
        self.assertEqual(figures(client.address)["fsync_threshold_exceed_count"], "2")
        self.assertFalse(re.search("quorum_size|peer_state", word(client.address, "mntr")))


main()

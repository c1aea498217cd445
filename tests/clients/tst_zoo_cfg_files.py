# SPDX-License-Identifier: GPL-3.0-or-later
"""A zoo.cfg through `zab run`, `zab check` and `zab serve`: its servers, its warnings, and its ids."""
import re

from serving import SUPER, Case, Raw, Serving, Writer, connected, main, until, word, zab

HEAD = "dataDir=/data\ntickTime=500\ninitLimit=10\nsyncLimit=5\n"
RANK = r"\bS[1-3]\b|server\.[1-3]="


def servers(*ids):
    return "".join(f"server.{i}=zk{i}:2888:3888;2181\n" for i in ids)


class ZooCfg(Case):
    def file(self, text, name="zoo.cfg"):
        path = self.folder() / name
        path.write_text(text)
        return path

    def modes(self, *words):
        with Serving(*words) as ensemble:
            return sorted(re.search(r"Mode: (\w+)", word(address, "srvr"))[1] for address in ensemble.addresses)

    def test_as_many_servers_as_the_file_says(self):
        self.assertEqual(self.modes("--script", self.file(HEAD)), ["standalone"])
        self.assertEqual(self.modes("--script", self.file(HEAD), "--servers", 2), ["follower", "leader"])
        self.assertEqual(self.modes("--script", self.file(HEAD), "standaloneEnabled=false"), ["leader"])
        self.assertEqual(self.modes("--script", self.file(HEAD + servers(4))), ["standalone"])
        self.assertEqual(self.modes("--script", self.file(HEAD + servers(4) + "standaloneEnabled false")), ["leader"])
        self.assertEqual(self.modes("--script", self.file(HEAD + servers(1, 2))), ["follower", "leader"])

    def test_a_dynamic_file_is_found_beside_it(self):
        for named in "/no/such/folder/list.100000000", "list.100000000":
            path = self.file(HEAD + f"dynamicConfigFile={named}\n")
            missing = zab("run", path)
            self.assertEqual((missing.returncode, missing.stderr.count("\n")), (2, 1))
            (path.parent / "list.100000000").write_text(servers(5, 6))
            self.assertEqual(zab("run", path).returncode, 0)
            self.assertEqual(len(self.modes("--script", path)), 2)

    def test_every_command_warns_and_goes_on(self):
        path = self.file(HEAD + "leaderServes=no\nforceSync=no\n" + servers(1))
        for words, count in (["run"], 2), (["check"], 2), (["serve", "--client-port", 0, "--script"], 1):
            done = zab(*words, path, typed="quit\n")
            self.assertEqual((done.returncode, done.stderr.count("warning: ")), (0, count), done.stderr)
            self.assertIn("zoo.cfg:5:1: warning: ", done.stderr)

    def test_a_file_without_a_client_port_gets_a_warning(self):
        portless = HEAD + servers(1, 2).replace(";2181", "")
        for text, count in ((portless, 1), (HEAD, 1), (portless + "clientPort=2181", 0),
                            (portless + "secureClientPort=2281", 0), (HEAD + servers(1, 2), 0)):
            for command in "run", "check":
                done = zab(command, self.file(text))
                self.assertEqual((done.returncode, done.stderr.count("warning: clientPort is missing")), (0, count), text)

    def test_zab_incident_names_the_commands_that_read_it(self):
        done = zab("incident", self.file(HEAD + servers(1, 2)))
        self.assertEqual(done.returncode, 2)
        self.assertRegex(done.stderr, "is a configuration file.*'zab check'")
        self.assertNotIn("configuration", zab("incident", self.file("Dear team,\n", "note.txt")).stderr)

    def test_a_java_option_needs_set(self):
        path = self.file(HEAD + "jute.maxbuffer=100\n")
        with Serving("--script", path) as ensemble, Raw(ensemble.addresses[0]) as client:
            client.create("/large", bytes(1000))
        with Serving("--script", path, "jute.maxbuffer=100") as ensemble, Raw(ensemble.addresses[0]) as client:
            self.assertRaises(OSError, client.create, "/large", bytes(1000))

    def test_a_run_shows_the_ids(self):
        lines = "start all\nrun until leader S1001\nC1 connect S0\nC1 create /a\nrun until quiet\n"
        lines += "cut S0-S7\ncrash S1001\nrun 5s\nexpect leader\n"
        done = zab("run", self.file(HEAD + servers(1001, 0, 7) + lines, "ids.lab"))
        self.assertEqual(done.returncode, 1, done.stderr)
        self.assertIn("S1001 crashes", done.stdout)
        self.assertNotRegex(done.stdout + done.stderr, RANK)

    def test_real_clients_see_the_ids(self):
        folder = self.folder()
        path = self.file(HEAD + servers(0, 7, 20, 1001) + "reconfigEnabled=true\n" + SUPER)
        with Serving("--script", path, "--record", folder / "record.lab", "--data-dir", folder / "data") as ensemble:
            self.assertIn("serverId=1001", word(ensemble.addresses[3], "conf").split())
            with connected(ensemble.addresses[1]) as client:
                client.call("auth", Writer().int(0).string("digest").buffer(b"super:test").bytes())
                leaving = Writer().string(None).string("20").string(None).long(-1).bytes()
                self.assertEqual(client.call("reconfig", leaving)[0], "Ok")
                listed = client.read("get", "/zookeeper/config")[1][0].decode()
            self.assertEqual(re.findall(r"server\.(\d+)=", listed), ["0", "7", "1001"])
            ensemble.tell("crash 0")
            until(lambda: not word(ensemble.addresses[0], "ruok"))
        self.assertLessEqual({"S0", "S7", "S20", "S1001"}, {one.name for one in (folder / "data").iterdir()})
        path.unlink()
        self.assertIn("crash S0", (folder / "record.lab").read_text())
        self.assertEqual(zab("run", "--quiet", folder / "record.lab").returncode, 0)


main()

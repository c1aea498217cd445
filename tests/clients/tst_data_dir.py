# SPDX-License-Identifier: GPL-3.0-or-later
"""`zab serve --data-dir`: what was acknowledged stays, and the files are ZooKeeper's."""
import random
import shutil
import subprocess
import threading
import unittest

from serving import ALL, JARS, SUPER, ZOOKEEPER, Case, Raw, RealZooKeeper, Serving, Writer, connected, creation, main, proto, zab


def fill(client):
    """One transaction of each kind that leaves something behind, and one that fails."""
    client.create("/a", b"one")
    client.create("/a")
    client.create("/a/n-", None, flags=2)
    client.call("createcontainer", creation("/box", flags=4))
    client.set("/a", b"two")
    client.call("multi", proto.Op("multi", parts=[proto.Op("create", creation("/m")), proto.Op("delete", Writer().string("/a/n-0000000000").int(-1).bytes())]).body)
    client.call("setacl", Writer().string("/m").vector([proto.Acl(1, "world", "anyone")], proto.put_acl).int(-1).bytes())
    for i in range(30):
        client.create(f"/a/{i}", bytes([i]))


def tree(client, path=""):
    """Data, ACL and Stat of every znode that clients have made."""
    found = {path: (client.read("get", path), client.call("getacl", Writer().string(path).bytes()))} if path else {}
    for name in client.read("children", path or "/")[1]:
        found |= tree(client, f"{path}/{name}") if name != "zookeeper" else {}
    return found


class OwnFiles(Case):
    def test_a_kill_loses_no_acknowledged_write(self):
        folder, dice, acknowledged = self.folder(), random.Random(1), set()
        for life in range(201 if ALL else 6):
            ensemble = self.keep(Serving("--data-dir", folder, "snapCount=500"))
            with connected(dice.choice(ensemble.addresses)) as client:
                client.sync()
                client.create(f"/{life}")
                for parent in range(0 if life % 50 == 0 else life - 1, life):
                    names = {f"/{parent}/{name}" for name in client.read("children", f"/{parent}")[1]}
                    self.assertEqual({path for path in acknowledged if path.startswith(f"/{parent}/")} - names, set(), f"life {life}")
                killer = threading.Timer(dice.uniform(0.02, 0.15), ensemble.process.kill)
                killer.start()
                with self.assertRaises(OSError):
                    while True:
                        for _ in range(16):
                            client.send("create", creation(f"/{life}/", b"x" * 100, flags=2))
                        for _ in range(16):
                            acknowledged.add(client.reply("create")[1])
                killer.join()
            ensemble.kill()
        self.assertGreater(len(acknowledged), 16)

    def test_a_folder_is_for_one_at_a_time_and_for_its_voters(self):
        folder = self.folder()
        with Serving("--data-dir", folder):
            meanwhile = zab("serve", "--client-port", 0, "--data-dir", folder)
        for done in meanwhile, zab("serve", "--client-port", 0, "--data-dir", folder, "--servers", 1):
            self.assertEqual((done.returncode, done.stderr.count("\n")), (2, 1))

    def test_a_copy_that_stands_too_deep_is_not_passed_over(self):
        folder = self.folder()
        (folder / "data/version-2").mkdir(parents=True)
        done = zab("serve", "--client-port", 0, "--data-dir", folder, typed="quit\n")
        self.assertEqual((done.returncode, "data/version-2" in done.stderr, [one.name for one in folder.iterdir()]), (2, True, ["data"]))

    def test_a_missing_log_is_told(self):
        folder = self.folder()
        for life in range(3):
            with Serving("--data-dir", folder) as ensemble, Raw(ensemble.addresses[0]) as client:
                client.create(f"/{life}")
                ensemble.tell("heal")  # nothing stands before its answer
        (folder / "S1/version-2/log.200000001").unlink()
        self.assertRegex(zab("serve", "--client-port", 0, "--data-dir", folder, typed="quit\n").stderr, r"^zab: digest mismatch in '.*/S1/version-2'[^\n]*\nzab: S1 will not start[^\n]*\n$")

    def test_a_reconfig_stays(self):
        words = "--data-dir", self.folder(), "--servers", 5, "reconfigEnabled=true", SUPER
        with Serving(*words) as ensemble, Raw(ensemble.addresses[4]) as client:
            client.call("auth", Writer().int(0).string("digest").buffer(b"super:test").bytes())
            self.assertEqual(client.call("reconfig", Writer().string(None).string("1,2").string(None).long(-1).bytes())[0], "Ok")
            ensemble.kill()
        ensemble = self.keep(Serving(*words))
        listed = self.keep(connected(ensemble.addresses[4])).read("get", "/zookeeper/config")[1][0].decode()
        self.assertEqual([line.split(";")[1] for line in listed.split("\n")[:-1]], ensemble.hosts.split(",")[2:])


class UsedFolders(Case):
    def write(self, folder, path, *words):
        with Serving("--data-dir", folder, *words) as ensemble, Raw(ensemble.addresses[0]) as client:
            client.create(path)
        return folder

    def reopen(self, folder, *words, code=0):
        done = zab("serve", "--client-port", 0, "--data-dir", folder, *words, typed="quit\n")
        self.assertEqual(done.returncode, code, done.stderr)
        return done.stderr

    def copy(self, folder, place):
        shutil.rmtree(place, ignore_errors=True)
        shutil.copytree(folder / "S1/version-2", place)

    def test_a_zoo_cfg_without_servers_keeps_the_stored_voters(self):
        folder, cfg = self.write(self.folder(), "/mine"), self.folder() / "zoo.cfg"
        cfg.write_text("tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/x\nclientPort=2181\n")
        with Serving("--data-dir", folder, "--script", cfg) as ensemble, connected(ensemble.addresses[2]) as client:
            self.assertIn("/mine", tree(client))
        self.assertIn("the 3 voters", self.reopen(folder, "--script", cfg))
        self.assertNotIn("voters", self.reopen(folder, "--script", cfg, "--servers", 3))
        self.assertIn("was created for voters", self.reopen(folder, "--script", cfg, "--servers", 1, code=2))

    def test_a_copy_that_comes_too_late_gets_a_warning(self):
        folder = self.write(self.folder(), "/mine")
        self.copy(self.write(self.folder(), "/theirs"), folder / "version-2")
        self.assertRegex(self.reopen(folder), "^zab: .*version-2' are ignored.*\n$")

    def test_the_first_copy_may_stay_but_a_newer_one_gets_a_warning(self):
        folder, real = self.folder(), self.write(self.folder(), "/theirs")
        self.copy(real, folder / "version-2")
        self.assertEqual(self.reopen(self.write(folder, "/mine")), "")
        self.copy(self.write(real, "/newer"), folder / "version-2")
        self.assertIn("are ignored", self.reopen(folder))

    def test_a_server_of_another_ensemble_is_refused_and_nothing_changes(self):
        folder = self.write(self.folder(), "/mine")
        self.copy(self.write(self.folder(), "/theirs"), folder / "S3/version-2")
        before = {path: path.read_bytes() for path in folder.glob("*/*/*")}
        self.assertRegex(self.reopen(folder, code=2), "^zab: .*S3/version-2.*different transactions.*\n$")
        self.assertTrue(before == {path: path.read_bytes() for path in folder.glob("*/*/*")})
        shutil.rmtree(folder / "S3")
        self.assertEqual(self.reopen(folder), "")

    def test_a_server_with_unrelated_zxids_gets_a_warning(self):
        folder = self.write(self.folder(), "/mine")
        self.copy(self.write(self.folder(), "/theirs", "--servers", 1), folder / "S3/version-2")
        self.assertRegex(self.reopen(folder), "S3/version-2.*no transaction in common")

    def test_a_server_may_start_from_an_old_backup(self):
        folder, backup = self.write(self.folder(), "/mine"), self.folder()
        self.copy(folder, backup / "S1/version-2")
        with Serving("--data-dir", folder, "snapCount=4") as ensemble, Raw(ensemble.addresses[0]) as client:
            fill(client)
        self.copy(backup, folder / "S3/version-2")
        self.assertEqual(self.reopen(folder), "")


@unittest.skipUnless(ZOOKEEPER.exists(), "the package zookeeper is not installed")
class ZooKeepersFiles(Case):
    def test_zookeeper_reads_and_restores_those_of_the_lab(self):
        folder = self.folder()
        with Serving("--data-dir", folder, "snapCount=20") as ensemble, Raw(ensemble.addresses[0]) as client:
            fill(client)
            before = tree(client)
        for tool, pattern, part in ("persistence.TxnLogToolkit", "log.*", "/a/29"), ("SnapshotFormatter", "snapshot.*", "/box"):
            files = sorted((folder / "S1/version-2").glob(pattern))[-2:]
            said = [subprocess.run(["java", "-cp", JARS, "org.apache.zookeeper.server." + tool, file], capture_output=True, text=True, errors="replace", check=True).stdout for file in files]
            self.assertIn(part, "".join(said))
        real = self.keep(RealZooKeeper(folder, 3))
        self.assertEqual(tree(self.keep(connected(real.addresses[0]))), before)

    def test_the_lab_starts_from_those_of_zookeeper(self):
        folder = self.folder()
        with RealZooKeeper(folder, 1, ["snapCount=20"]) as real, connected(real.addresses[0]) as client:
            fill(client)
            before = tree(client)
        ensemble = self.keep(Serving("--data-dir", folder / "S1"))
        self.assertEqual(tree(self.keep(Raw(ensemble.addresses[1]))), before)


main()

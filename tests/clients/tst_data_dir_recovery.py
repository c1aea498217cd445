# SPDX-License-Identifier: GPL-3.0-or-later
"""`zab serve --data-dir` starts from a damaged folder where ZooKeeper does, with the same znodes.

With ZAB_ALL=1, Debian's ZooKeeper gets each folder too.
"""
import collections
import gzip
import pathlib
import shutil
import struct
import subprocess
import unittest
import zlib

from serving import ALL, WINE, ZAB, ZOOKEEPER, Case, Raw, RealZooKeeper, Serving, connected, main, until, word, zab

LAST = 75  # the znode /nZ is created at zxid Z, and zxid 1 is the session
EVERYTHING = frozenset(range(2, LAST + 1))
TRUST = "snapshot.trust.empty=true"
Record = collections.namedtuple("Record", "at length zxid")
# A damage returns one of these two. `zookeeper` is given where ZabLab differs on purpose.
Starts = collections.namedtuple("Starts", "znodes warning settings zookeeper", defaults=(EVERYTHING, "", (), None))
Refuses = collections.namedtuple("Refuses", "name settings zookeeper", defaults=((), None))
DAMAGES = []


def damage(function):
    DAMAGES.append(function)


def zxid_of(path):
    return int(path.name.split(".")[1], 16)


def files(folder, kind):
    return sorted(folder.glob(kind + ".*"), key=zxid_of)


def records(log):
    data, at, found = log.read_bytes(), 16, []
    while length := int.from_bytes(data[at + 8:at + 12], "big"):
        found.append(Record(at, length, struct.unpack_from(">q", data, at + 24)[0]))
        at += 13 + length
    return found


def overwrite(path, at, new):
    data = bytearray(path.read_bytes())
    at %= len(data)
    data[at:at + len(new)] = new
    path.write_bytes(data)


def flip(path, at, bit=1):
    overwrite(path, at, bytes([path.read_bytes()[at] ^ bit]))


def cut(path, size):
    path.write_bytes(path.read_bytes()[:size])


def compress(path):
    packed = path.with_name(path.name + ".gz")
    packed.write_bytes(gzip.compress(path.read_bytes()))
    path.unlink()
    return packed


def in_last_log(folder, index):
    log = files(folder, "log")[-1]
    return log, records(log)[index]


def before(zxid):
    return frozenset(range(2, zxid))


def remove(paths):
    for path in paths:
        path.unlink()


def strip_digests(folder):
    """As ZooKeeper 3.4 writes its logs."""
    for log in files(folder, "log"):
        data = log.read_bytes()
        entries = [data[record.at + 12:record.at + record.length] for record in records(log)]
        framed = [struct.pack(">qi", zlib.adler32(entry), len(entry)) + entry + b"B" for entry in entries]
        log.write_bytes(data[:16] + b"".join(framed))


@damage
def nothing(folder):
    return Starts()


@damage
def length_is_huge(folder):
    log, record = in_last_log(folder, 3)
    flip(log, record.at + 8, 0x10)
    return Refuses(log.name)


@damage
def length_is_negative(folder):
    log, record = in_last_log(folder, 3)
    flip(log, record.at + 8, 0x80)
    return Refuses(log.name)


@damage
def head_of_a_record_is_garbage(folder):
    log, record = in_last_log(folder, -1)
    overwrite(log, record.at, b"\x5a" * 12)
    return Refuses(log.name)


@damage
def length_is_a_little_wrong(folder):
    log, record = in_last_log(folder, 3)
    flip(log, record.at + 11, 0x04)
    return Refuses(log.name, zookeeper=before(record.zxid))


@damage
def length_leads_past_the_end_of_the_file(folder):
    log, record = in_last_log(folder, 3)
    flip(log, record.at + 9, 0x18)
    return Refuses(log.name, zookeeper=before(record.zxid))


@damage
def length_is_zero(folder):
    log, record = in_last_log(folder, 3)
    overwrite(log, record.at + 8, bytes(4))
    return Refuses(log.name, zookeeper=before(record.zxid))


@damage
def end_mark_is_wrong(folder):
    log, record = in_last_log(folder, 3)
    flip(log, record.at + 12 + record.length)
    return Refuses(log.name, zookeeper=before(record.zxid))


@damage
def last_record_fails_its_checksum(folder):
    log, record = in_last_log(folder, -1)
    flip(log, record.at + 80)
    return Refuses(log.name)


@damage
def record_before_the_snapshot_fails_its_checksum(folder):
    log = files(folder, "log")[-2]
    flip(log, records(log)[1].at + 80)
    return Refuses(log.name)


@damage
def last_record_is_cut(folder):
    log, record = in_last_log(folder, -1)
    cut(log, record.at + 50)
    return Starts(before(LAST), log.name)


@damage
def last_record_is_cut_in_its_head(folder):
    log, record = in_last_log(folder, -1)
    cut(log, record.at + 11)
    return Starts(before(LAST), log.name)


@damage
def last_record_lacks_its_end_mark(folder):
    log, record = in_last_log(folder, -1)
    overwrite(log, record.at + 12 + record.length, b"\0")
    return Starts(before(LAST), log.name)


@damage
def last_batch_lacks_a_page(folder):
    log = files(folder, "log")[-1]
    first_lost = next(record for record in records(log) if record.at + 13 + record.length > 4096)
    overwrite(log, 4096, bytes(4096))
    return Starts(before(first_lost.zxid), log.name)


@damage
def last_batch_lacks_its_first_page(folder):
    log, record = in_last_log(folder, 2)
    overwrite(log, record.at, bytes(4096 - record.at))
    return Starts(before(record.zxid), log.name)


@damage
def last_log_has_only_its_header(folder):
    log, record = in_last_log(folder, 0)
    cut(log, 16)
    return Starts(before(record.zxid))


@damage
def last_log_has_no_bytes(folder):
    (folder / "log.fff").touch()
    return Starts(zookeeper="refuses")  # ZOOKEEPER-2332, fixed after 3.8


@damage
def last_log_has_half_a_header(folder):
    (folder / "log.fff").write_bytes(b"ZKLG\0\0")
    return Refuses("log.fff")


@damage
def header_is_zeros(folder):
    log = files(folder, "log")[-1]
    overwrite(log, 0, bytes(16))
    return Refuses(log.name)


@damage
def needed_log_has_no_bytes(folder):
    log = files(folder, "log")[-2]
    cut(log, 0)
    return Refuses(log.name)


@damage
def log_has_another_ending(folder):
    log = files(folder, "log")[-1]
    log.rename(log.with_name(log.name + ".fixed"))
    return Starts()


@damage
def obsolete_files_are_garbage(folder):
    for path in files(folder, "log")[:-2] + files(folder, "snapshot")[:-1]:
        path.write_bytes(b"garbage" * 9)
    (folder / "snapshot.1.gz").write_bytes(b"\x1f\x8bgarbage")
    (folder / "snapshot.2.snappy").write_bytes(b"\x82SNAPPY\0garbage")
    return Starts()


@damage
def other_files_are_there(folder):
    for name in "log.txt", "snapshot.old", "notes", "currentEpoch", "acceptedEpoch.tmp":
        (folder / name).write_text("garbage")
    return Starts()


@damage
def newest_snapshot_is_cut(folder):
    snapshot = files(folder, "snapshot")[-1]
    cut(snapshot, 900)
    return Starts(warning=snapshot.name)


@damage
def newest_snapshot_fails_its_checksum(folder):
    snapshot = files(folder, "snapshot")[-1]
    flip(snapshot, 900)
    return Starts(warning=snapshot.name)


@damage
def newest_snapshot_fails_its_second_checksum(folder):
    snapshot = files(folder, "snapshot")[-1]
    flip(snapshot, -15)
    remove(files(folder, "log"))
    return Starts(before(zxid_of(files(folder, "snapshot")[-2]) + 1), snapshot.name)


@damage
def snapshot_has_no_digest(folder):
    remove(files(folder, "snapshot")[:-1])
    cut(files(folder, "snapshot")[-1], -33)
    return Starts()


@damage
def snapshots_are_gzipped(folder):
    for snapshot in files(folder, "snapshot"):
        compress(snapshot)
    remove(files(folder, "log")[:-2])
    return Starts()


@damage
def newest_gzipped_snapshot_is_cut(folder):
    packed = compress(files(folder, "snapshot")[-1])
    cut(packed, 300)
    return Starts(warning=packed.name)


@damage
def all_snapshots_fail_their_checksums(folder):
    for snapshot in files(folder, "snapshot"):
        flip(snapshot, 200)
    return Refuses("snapshot", [TRUST])


@damage
def all_snapshots_are_cut(folder):
    for snapshot in files(folder, "snapshot"):
        cut(snapshot, 200)
    return Refuses("no complete snapshot")


@damage
def no_snapshot(folder):
    remove(files(folder, "snapshot"))
    return Refuses("snapshot.trust.empty")


@damage
def no_snapshot_as_in_3_4(folder):
    remove(files(folder, "snapshot"))
    strip_digests(folder)
    return Starts(settings=[TRUST])


def leave_gap(folder):
    remove(files(folder, "snapshot")[1:])
    log = files(folder, "log")[1]
    lost = {record.zxid for record in records(log)}
    log.unlink()
    return EVERYTHING - lost


@damage
def log_in_the_middle_is_missing(folder):
    return Starts(leave_gap(folder), "digest mismatch")


@damage
def log_without_digests_is_missing(folder):
    strip_digests(folder)
    return Starts(leave_gap(folder), "are missing the transactions")


@damage
def log_in_the_middle_is_cut(folder):
    remove(files(folder, "snapshot")[1:])
    log = files(folder, "log")[1]
    lost = records(log)[5:]
    cut(log, lost[0].at + 30)
    return Starts(EVERYTHING - {record.zxid for record in lost}, "digest mismatch")


def znodes_at(address):
    with connected(address) as client:
        return frozenset(int(name[1:]) for name in client.read("children", "/")[1] if name != "zookeeper")


class Recovery(Case):
    def written(self):
        """A standalone server's folder with all its logs and snapshots."""
        top = self.folder()
        (top / "keep.lab").write_text("servers 1\nset snapRetainCount 100\n")
        words = "--data-dir", top / "data", "--script", top / "keep.lab", "snapCount=20"
        with Serving(*words) as server, Raw(server.addresses[0]) as client:
            for zxid in sorted(EVERYTHING):
                client.create(f"/n{zxid}", bytes([zxid + 128]) * 700)
        return top / "data/S1/version-2"

    def damaged_folders(self, place):
        whole = self.written()
        for function in DAMAGES:
            top = self.folder()
            shutil.copytree(whole, top / place)
            yield function.__name__, top, function(top / place)

    def check(self, top, expected):
        words = ["--data-dir", top, "--servers", 1]
        if isinstance(expected, Refuses):
            settings = [part for setting in expected.settings for part in ("--set", setting)]
            done = zab("serve", "--client-port", 0, *words, *settings, typed="quit\n")
            self.assertEqual((done.returncode, done.stdout, done.stderr.count("\n")), (2, "", 1), done.stderr)
            self.assertIn(expected.name, done.stderr)
            return
        with Serving(*words, *expected.settings) as server:
            self.assertEqual(znodes_at(server.addresses[0]), expected.znodes)
            with Raw(server.addresses[0]) as client:
                client.create("/n1000")
            said = server.process.communicate("quit\n")[1]
        self.assertEqual(said.count("\n"), 1 if expected.warning else 0, said)
        self.assertIn(expected.warning, said)
        with Serving(*words) as server:  # what it has written on top of the damage is read again
            self.assertEqual(znodes_at(server.addresses[0]), expected.znodes | {1000})

    def test_damage_in_its_own_folder(self):
        for name, top, expected in self.damaged_folders("S1/version-2"):
            with self.subTest(name):
                self.check(top, expected)

    def test_damage_in_a_real_servers_copy(self):
        for name, top, expected in self.damaged_folders("version-2"):
            with self.subTest(name):
                copy = {path: path.read_bytes() for path in (top / "version-2").iterdir()}
                self.check(top, expected)
                self.assertTrue(copy == {path: path.read_bytes() for path in (top / "version-2").iterdir()})

    @unittest.skipUnless(ALL and ZOOKEEPER.exists(), "needs ZAB_ALL=1 and the package zookeeper")
    def test_zookeeper_does_the_same(self):
        for name, top, expected in self.damaged_folders("S1/version-2"):
            with self.subTest(name), RealZooKeeper(top, 1, expected.settings) as real:
                def outcome():
                    try:
                        Raw(real.addresses[0]).close()
                    except OSError:
                        return real.processes[0].poll() is not None and "refuses"
                    return znodes_at(real.addresses[0])

                usual = "refuses" if isinstance(expected, Refuses) else expected.znodes
                self.assertEqual(until(outcome, 90), expected.zookeeper or usual)

    def test_files_that_were_not_read_are_purged(self):
        folder = self.written()
        compress(files(folder, "snapshot")[-2])
        for life in range(4):
            with Serving("--data-dir", folder.parents[1], "--servers", 1) as server, Raw(server.addresses[0]) as client:
                client.create(f"/n{1000 + life}")
            snapshots, logs = (list(map(zxid_of, files(folder, kind))) for kind in ("snapshot", "log"))
            self.assertEqual(len(snapshots), 3)
            self.assertEqual([log <= snapshots[0] for log in logs[:2]], [True, False], (snapshots, logs))

    def test_a_wipe_takes_the_files_that_were_not_read(self):
        folder = self.written()
        with Serving("--data-dir", folder.parents[1], "--servers", 1) as server:
            server.tell("crash 1")
            server.tell("wipe 1")
        self.assertEqual(list(folder.iterdir()), [])

    def test_records_and_snapshots_of_many_megabytes_are_read_again(self):
        words, data = ("--data-dir", self.folder(), "--servers", 1), bytes(range(256)) * 12000
        with Serving(*words, "jute.maxbuffer=4000000") as server, Raw(server.addresses[0]) as client:
            client.create("/big", data)
        for source in "log", "snapshot":
            with Serving(*words) as server, Raw(server.addresses[0]) as client:
                self.assertTrue(client.read("get", "/big")[1][0] == data, source)


class Start(Case):
    def start(self, folder):
        """Without a word on standard input, so that a start that hangs is noticed."""
        return subprocess.run([ZAB, "serve", "--client-port", "0", "--data-dir", folder], stdin=subprocess.DEVNULL,
                              capture_output=True, text=True, timeout=30)

    def test_servers_that_refuse_their_epochs_say_so(self):
        for name, reason in ("currentEpoch", "currentEpoch is 0, but"), ("acceptedEpoch", "acceptedEpoch is 0, which"):
            folder = self.folder()
            with Serving("--data-dir", folder) as ensemble, Raw(ensemble.addresses[0]) as client:
                client.create("/a")
            (folder / "S2/version-2" / name).write_text("0")
            with Serving("--data-dir", folder) as ensemble:
                said = ensemble.process.communicate("quit\n")[1]
            self.assertRegex(said, f"^zab: S2 refuses .*S2/version-2.*{reason}.*\n$")
            (folder / "S1/version-2" / name).write_text("0")
            done = self.start(folder)
            self.assertEqual((done.returncode, done.stdout, done.stderr.count("\n")), (2, "", 1))
            self.assertIn(reason, done.stderr)

    def test_a_server_with_a_gap_in_its_logs_does_not_lead(self):
        top = self.folder()
        (top / "keep.lab").write_text("servers 3\nset snapRetainCount 100\n")
        words = "--data-dir", top / "data", "--script", top / "keep.lab", "snapCount=20"
        with Serving(*words) as ensemble, Raw(ensemble.addresses[2]) as client:
            for zxid in sorted(EVERYTHING):
                client.create(f"/n{zxid}")
        leave_gap(top / "data/S3/version-2")  # of equal servers, S3 wins the election
        with Serving(*words) as ensemble:
            self.assertEqual(ensemble.leader(), 2)
            self.assertEqual(znodes_at(ensemble.addresses[0]), EVERYTHING)
            self.assertIn("S3 will not start", ensemble.process.communicate("quit\n")[1])

    @unittest.skipUnless(pathlib.Path("/proc/self/status").exists(), "needs Linux's /proc")
    def test_starting_takes_no_more_memory_than_serving(self):
        def peak(ensemble):
            status = pathlib.Path(f"/proc/{ensemble.process.pid}/status").read_text()
            return int(status.split("VmHWM:")[1].split()[0])

        words = "--data-dir", self.folder(), "snapCount=100", "forceSync=no"
        with Serving(*words) as ensemble, Raw(ensemble.addresses[0]) as client:
            for i in range(400):
                client.create(f"/{i}", bytes(50000))
            serving = peak(ensemble)
        with Serving(*words) as ensemble:
            self.assertLessEqual(peak(ensemble), serving)

    def test_a_kill_while_a_slow_disk_enters_an_epoch(self):
        folder = self.folder()
        with Serving("--data-dir", folder) as ensemble:
            ensemble.tell("crash 1")
            ensemble.tell("restart leader")
            with connected(ensemble.addresses[1]) as client:
                client.create("/a")
            ensemble.tell("fsync S1 dataDir 1s")
            ensemble.tell("start 1")
            until(lambda: list(folder.glob("S1/version-2/*.2000000*")))
            ensemble.kill()
        with Serving("--data-dir", folder) as ensemble:
            self.assertIn("Mode:", word(ensemble.addresses[0], "srvr"))

    def test_a_lock_file_alone_locks_nothing(self):
        for content in "", "1\nzab\nanother-host\n":
            folder = self.folder()
            (folder / "zab.lock").write_text(content)
            with Serving("--data-dir", folder):
                self.assertIn("another zab serve", self.start(folder).stderr)

    @unittest.skipIf(WINE, "Windows refuses to remove it, but Linux goes behind Wine's back")
    def test_removing_the_lock_file_unlocks_nothing(self):
        folder = self.folder()
        with Serving("--data-dir", folder):
            (folder / "zab.lock").unlink()
            self.assertIn("another zab serve", self.start(folder).stderr)

    def test_a_record_is_locked_under_any_name(self):
        folder = self.folder()
        (folder / "link.lab").symlink_to("record.lab")
        with Serving("--record", folder / "link.lab"):
            done = zab("serve", "--client-port", 0, "--record", folder / "record.lab", typed="quit\n")
        self.assertEqual((done.returncode, "another zab serve" in done.stderr), (2, True))
        self.assertEqual(zab("run", folder / "record.lab", "--quiet").returncode, 0)

    def test_a_folder_that_cannot_be_made_has_a_reason(self):
        (file := self.folder() / "file").touch()
        done = self.start(file / "data")
        self.assertEqual((done.returncode, ("Invalid name" if WINE else "Not a directory") in done.stderr), (2, True))


main()

# SPDX-License-Identifier: GPL-3.0-or-later
"""`zab incident` names the known problem of a record, in logs as people post them: short, odd, packed or reversed."""
import datetime
import gzip
import io
import json
import os
import pathlib
import re
import subprocess
import sys
import tarfile
import tempfile
import unittest.mock
import zipfile

sys.path.insert(0, str(pathlib.Path(__file__).parents[1] / "clients"))
from serving import ROOT, ZAB, Case, main  # noqa: E402

PAUSED = {f"zk{n}.log": (ROOT / f"tests/incidents/leader-paused/logs/zk{n}.log").read_bytes() for n in (1, 2, 3)}
FROZEN = "The leader, S2, seems to have been frozen for about 18.0 s."
REFUSED = "Cannot open channel to 3 at election address /192.0.2.3:3888\njava.net.ConnectException: Connection refused"


def server(message, second=0, level="WARN", myid=2):
    return f"2026-03-02 10:00:{second:02},100 [myid:{myid}] - {level} [worker:o.a.z.s.Part@1] - {message}\n"


def at(minute, *messages, myid=2):
    lines = (server(message, second, "INFO", myid) for second, message in enumerate(messages))
    return "".join(lines).replace("10:00:", f"10:{minute:02}:")


def searching(minutes, myid=2):
    first, *others = minutes
    return at(first, "LOOKING", myid=myid) + "".join(at(one, "Notification time out: 60000", myid=myid) for one in others)


def client(message, second=0, level="WARN"):
    return f"[2026-03-02 10:00:{second:02},100] {level} {message} (org.apache.zookeeper.ClientCnxn)\n"


def examples():
    for line in (ROOT / "tests/app/known_problems.txt").read_text(encoding="utf-8").splitlines():
        if not line.startswith("#"):
            problem, writer, record = line.split(" ", 2)
            head, *trace = record.split(" >> ")
            write = {"server": server, "client": client, "info": lambda text, at: server(text, at, "INFO"),
                     "bare": lambda text, _: text + "\n"}[writer]
            yield problem, "".join(write(head, second) + "".join(f"{one}\n" for one in trace) for second in (0, 5))


def zip_of(files):
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, content in files.items():
            archive.writestr(name, content)
    return packed.getvalue()


def tar_of(files, compression=""):
    packed = io.BytesIO()
    with tarfile.open(fileobj=packed, mode="w:" + compression) as archive:
        for name, content in files.items():
            entry = tarfile.TarInfo(name)
            entry.size = len(content)
            archive.addfile(entry, io.BytesIO(content))
    return packed.getvalue()


class Logs(Case):
    def zab(self, files, *words, code=0):
        """`files` is a text, or the contents of files by their names."""
        with tempfile.TemporaryDirectory() as folder:
            for name, content in ({"zk.log": files.encode()} if isinstance(files, str) else files).items():
                (pathlib.Path(folder) / name).write_bytes(content)
            done = subprocess.run([ZAB, "incident", folder, *words], capture_output=True, timeout=300)
        self.assertEqual(done.returncode, code, done.stderr)
        return (done.stdout + done.stderr).decode("utf-8")

    def summary(self, files, *words, code=0):
        return " ".join(self.zab(files, *words, code=code).split())

    def found(self, files, *words):
        return json.loads(self.zab(files, "--json", *words))

    def problems(self, files):
        return [problem["id"] for problem in self.found(files)["problems"]]


class Table(Logs):
    def test_each_row_is_found_in_its_record(self):
        for problem, log in examples():
            with self.subTest(problem):
                symptoms = ["client-heard-nothing"] if problem == "client-paused" else []
                self.assertEqual(self.problems(log), [problem, *symptoms])

    def test_each_row_has_an_example(self):
        table = "".join(part.read_text("utf-8") for part in (ROOT / "engine/real_ensemble/problems").glob("*.cpp"))
        self.assertEqual(set(re.findall(r'\.id = "(.*)"', table)), {problem for problem, _ in examples()})

    def test_a_healthy_start_has_no_problem(self):
        self.assertEqual(self.problems(server("secureClientPort is not set", level="INFO")), [])
        self.assertEqual(self.problems("INFO QuorumPeerConfig: secureClientPort is not set\n"), [])

    def test_another_programs_errors_are_not_zookeepers(self):
        for error in ("ConnectException: Connection refused", "BindException: Address already in use"):
            log = f"[2026-03-02 10:00:00,100] ERROR Failed (com.example.shop.Main)\njava.net.{error}\n"
            self.assertIn("recognizes none", self.summary(log, code=2))


class Summaries(Logs):
    def test_a_short_log_gets_its_cause_and_the_next_step_first(self):
        log = server("Unable to load database on disk\njava.io.IOException: Unreasonable length = 2300000")
        lines = self.zab(log).splitlines()
        self.assertLess(len(lines), 16)
        self.assertRegex(" ".join(lines[2:6]), r"^Likely cause .*S2 could not load .*jute\.maxbuffer.* Next step: ")
        self.assertNotRegex(" ".join(lines), "damaged|corrupt")
        self.assertIn("下一步", self.summary(log, "--lang", "zh_CN"))

    def test_a_line_that_a_terminal_broke_is_joined(self):
        line = server("fsync-ing the write ahead log in SyncThread:2 took 9100ms which will adversely effect operation latency.")
        wrapped = "\n".join(line[at:at + 80] for at in range(0, len(line), 80))
        self.assertRegex(self.summary(wrapped + server("Disk is odd", 1)), r"an fsync took 9\.1 s.*Disk is odd[^(]*\([^)]*:4\)")

    def test_a_stack_trace_that_a_terminal_broke_is_joined(self):
        log = server("Invalid config, exiting abnormally", level="ERROR")
        log += "java.lang.IllegalArgumentException: /var/lib/ensembles/orders/second/data/myid file is missing\n"
        wrapped = "".join(line[at:at + 80] + "\n" for line in log.splitlines() for at in range(0, len(line), 80))
        self.assertIn("myid-missing", self.problems(wrapped))

    def test_kazoo_runs_out_of_files(self):
        log = "2026-03-02 10:00:00,100 WARNING kazoo.client Connection dropped: socket connection error: Too many open files\n"
        self.assertEqual(self.problems(log), ["client-no-socket"])

    def test_no_break_spaces_are_spaces(self):
        copied = {name: log.replace(b" ", "\u00a0".encode()) for name, log in PAUSED.items()}
        plain, pasted = (self.summary(files).partition("Cited files")[0] for files in (PAUSED, copied))
        self.assertEqual(plain, pasted)

    def test_a_search_for_a_leader_does_not_last_through_a_gap(self):
        search = server("Notification time out: 800", level="INFO")
        lead = server("******* GOODBYE /192.0.2.1:50000 ********")
        lead += server("Expiring session 0x20000000001, timeout of 6000ms exceeded", 9, "INFO")
        said = self.summary(search + lead.replace("10:00:", "10:45:"))
        self.assertIn("when S2 was leading", said)
        self.assertNotRegex(said, "no working leader|no quorum")

    def test_an_excerpt_that_ends_at_following_shows_no_failure_to_join(self):
        def vote(state, sender, round_):
            return (f"Notification: my state:LOOKING; n.sid:{sender}, n.state:{state}, n.leader:3, n.round:0x{round_}, "
                    f"n.peerEpoch:0x{round_}, n.zxid:0x{round_}00000000, message format version:0x2, n.config version:0x0")
        joins = at(0, vote("LEADING", 3, 2), vote("FOLLOWING", 2, 2), "FOLLOWING", myid=1)
        later = at(50, vote("LOOKING", 1, 3), "LEADING - LEADER ELECTION TOOK - 200",
                   "Synchronizing with Follower sid: 1 maxCommittedLog=0x0 minCommittedLog=0x0 peerLastZxid=0x300000000",
                   "Have quorum of supporters, sids: [ 1,3 ]; starting up and setting last processed zxid: 0x400000000",
                   "Received NEWLEADER-ACK message from 2", myid=3)
        said = self.summary(joins + later)
        self.assertNotIn("failed to join", said)

    def test_a_timeout_names_the_follower_of_its_thread(self):
        log = server("Follower sid: 3 : info : 192.0.2.3:2888:3888:participant", 0, "INFO")
        log += server("Unexpected exception causing shutdown while sock still open", 30, "ERROR")
        log += "java.net.SocketTimeoutException: Read timed out\n"
        said = self.summary(log.replace("worker:", "LearnerHandler-/192.0.2.3:40100:"))
        self.assertIn("S3", said)
        self.assertNotIn("unknown server", said)

    def test_an_outage_with_a_gap_in_its_log_is_only_an_upper_bound(self):
        term, search = ("LEADING", "Peer state changed: leading - broadcast"), ("LOOKING", "Notification time out: 800")
        session = ("Established session 0x20000000001 with negotiated timeout 6000 for client /192.0.2.9:5000",)
        for after in (term, search, session, ("A line that says nothing about a role",)):
            with self.subTest(after):
                said = " ".join(self.summary(at(0, *term) + at(10, *search) + at(55, *after)).split())
                self.assertRegex(said, r"no working leader for at most 45 min \d s between 10:10:00.100 and 10:55")
                self.assertNotIn("from 10:10:00.100 until the logs end", said)
        self.assertNotIn("no working leader", self.summary(at(10, *search) + at(55, *session)))

    def test_another_log_that_covers_only_the_middle_of_a_gap_leaves_an_upper_bound(self):
        term = ("LEADING", "Peer state changed: leading - broadcast")
        logs = at(0, *term) + searching([10, 11]) + at(55, *term) + searching(range(30, 36), myid=1)
        self.assertRegex(" ".join(self.summary(logs).split()), "leader for at most 45 min")

    def test_a_log_that_covers_the_gap_of_another_speaks_only_for_its_own_server(self):
        term = ("LEADING", "Peer state changed: leading - broadcast")
        logs = at(0, *term) + searching([10, 11]) + at(55, *term) + searching(range(10, 56), myid=1)
        self.assertRegex(" ".join(self.summary(logs).split()), r"\] S1 had no working leader for about 45 min")

    def test_only_logs_that_cover_an_outage_make_it_the_whole_ensembles(self):
        term = ("LEADING", "Peer state changed: leading - broadcast")
        whole = at(0, *term) + searching(range(10, 55)) + at(55, *term)
        for minutes, expected in ((range(10, 12), "S2 had no working leader"), (range(50, 56), "S2 had no working leader"),
                                  (range(10, 56), "No leader")):
            with self.subTest(minutes):
                said = " ".join(self.summary(whole + searching(minutes, myid=1)).split())
                self.assertIn(f"] {expected} for about 45 min", said)

    def test_a_search_that_is_logged_every_minute_is_an_outage(self):
        said = " ".join(self.summary(searching(range(46))).split())
        self.assertIn("no working leader from 10:00:00.100 until the logs end at 10:45:00.100", said)

    def test_a_message_without_a_time_keeps_its_exception(self):
        self.assertEqual(self.problems(REFUSED + "\n"), ["peer-refuses"])

    def test_a_client_without_a_session_never_connected(self):
        log = client("Client session timed out, have not heard from server in 9000ms for connection id 0x0")
        self.assertEqual(self.problems(log), ["client-no-reply"])

    def test_a_lone_follower_that_timed_out_points_to_its_leader(self):
        said = self.summary(server("Exception when following the leader\njava.net.SocketTimeoutException: Read timed out"))
        self.assertIn("The leader went silent", said)

    def test_two_followers_that_lose_their_leader_show_one_outage(self):
        log = "".join(server(message, myid=myid, level=level).replace(",100", f",{ms}") for ms, myid, level, message in (
            (100, 1, "WARN", "Exception when following the leader"), (104, 2, "WARN", "Exception when following the leader"),
            (120, 1, "INFO", "New election. My id = 1, proposed zxid=0x100000002"),
            (124, 2, "INFO", "New election. My id = 2, proposed zxid=0x100000002"), (400, 2, "INFO", "LEADING")))
        self.assertEqual(self.summary(log).count("no leader from"), 1)

    def test_a_server_without_an_id_is_not_called_by_its_file(self):
        log = server("fsync-ing the write ahead log in SyncThread:0 took 9100ms which will adversely effect", myid="")
        self.assertIn("A slow disk on the server", self.summary(log))

    def test_an_archive_keeps_its_names_and_outlasts_a_damaged_header(self):
        log = server("Too many connections from /192.0.2.9 - max is 60").encode()
        packed = bytearray(tar_of({"a.txt": b"", "b.txt": b"", "日志.log": log}))
        packed[512 + 150] ^= 1  # the checksum of the second header
        with unittest.mock.patch.dict(os.environ, {"LANG": "C", "LC_ALL": "C"}):
            self.assertRegex(self.summary({"logs.tar": bytes(packed)}), "refused a host.*日志.log:1")

    def test_a_reason_goes_before_its_symptoms(self):
        log = server(REFUSED) + server("Exception while listening\njava.net.BindException: Address already in use", 1)
        self.assertEqual(self.problems(log), ["peer-port-in-use", "peer-refuses"])
        self.assertIn("election port, because the port was in use", self.found(log)["likely_causes"][0]["text"])
        self.assertNotIn("normal until that server has started", self.summary(log))

    def test_a_server_that_was_never_reached_is_not_called_down(self):
        log = server("LOOKING", level="INFO") + server(REFUSED, 1) + server(REFUSED.replace("to 3", "to 1"), 9)
        self.assertIn("S2 was refused at the election port", self.found(log)["likely_causes"][0]["text"])
        self.assertNotIn("down or frozen", self.summary(log))

    def test_election_connections_that_are_closed_again_and_again_point_to_a_proxy(self):
        for ending in ("\njava.net.SocketException: Connection reset", "\njava.io.EOFException: null",
                       ", error = \njava.io.EOFException", ", error = \njava.io.IOException: Channel eof",
                       ", error = java.io.IOException: Channel eof"):
            for times in (["00,120"], ["00,120", "00,125"], ["00,120", "04,000"], ["00,120", "00,320", "00,720"]):
                with self.subTest(ending=ending, times=times):
                    log = server("LOOKING", level="INFO", myid=3)
                    for time in times:
                        for peer in (1, 2):
                            broken = server(f"Connection broken for id {peer}, my id = 3{ending}", myid=3)
                            log += broken.replace("00,100", time)
                    log += server("Notification time out: 6400", 7, "INFO", 3)
                    summary, is_crash = self.summary(log), times[-1] < "00,200"
                    self.assertEqual("points to a proxy" in summary, not is_crash, summary)
                    self.assertEqual("went down" in summary, is_crash, summary)

    def test_sessions_that_expire_together_get_one_count(self):
        log = server("Follower sid: 1 : info : 192.0.2.1:2888:3888", level="INFO")
        for session in ("0x100000a00000001", "0x100000a00000002", "0x200000a00000001"):
            log += server(f"Expiring session {session}, timeout of 6000ms exceeded", 1, "INFO")
        self.assertEqual(set(re.findall(r"(\d+) sessions expired", self.summary(log))), {"3"})

    def test_connections_that_keep_breaking_are_no_crash(self):
        log = "".join(server("Connection broken for id 3, my id = 2\njava.io.EOFException", at) for at in (0, 4, 12))
        self.assertIn("proxy", self.summary(log))
        self.assertNotIn("down", [role["state"].lower() for role in self.found(log)["servers"]["3"]["intervals"]])

    def test_two_hosts_with_one_id_stay_apart(self):
        log = "".join(f"{host} | " + server("Notification time out: 400", at, "INFO", 1)
                      for at, host in enumerate(["ash", "elm", "ash", "elm"]))
        self.assertEqual((self.problems(log), len(self.found(log)["servers"])), (["same-id"], 2))

    def test_the_number_of_a_compose_container_is_no_server_id(self):
        log = "zookeeper-1 | " + server("Too many connections from /192.0.2.9 - max is 60", myid="")
        self.assertIn("The server refused a host", self.summary(log))

    def test_notes_beside_the_logs_are_no_cause(self):
        files = {**PAUSED, "notes.txt": b"Last year: myid file is missing\n"}
        self.assertEqual(self.problems(files), self.problems(PAUSED))

    def test_a_sentence_about_an_error_is_no_error(self):
        for line in ("Agenda: ConnectionLoss and retries", "Next, catch the NoNodeException.",
                     "We thought that the myid file is missing.", "} catch (NodeExistsException e) {",
                     'try { run(); } catch (Exception e) { log("KeeperErrorCode = NoAuth", e); }',
                     'Add an alert for "Too many connections from" today.',
                     "重试之前先判断是否为 KeeperErrorCode = ConnectionLoss"):
            with self.subTest(line):
                self.assertIn("does not recognize it", self.summary(line + "\n", code=2))
        log = "Why does it say that the myid file is missing?\nToo many connections from /192.0.2.9 - max is 60\n"
        self.assertEqual(self.problems(log), ["host-connection-limit"])

    def test_a_pause_counts_only_if_it_can_have_cost_the_connection(self):
        def paused(*spans):
            return client("Initiating client connection", level="INFO") + "".join(
                f"[2026-03-02 10:00:00,100] WARN Detected pause in JVM or host machine (eg GC): pause of approximately "
                f"{ms}ms (org.apache.hadoop.util.JvmPauseMonitor)\n" for ms in spans)

        silence = client("Client session timed out, have not heard from server in 26000ms for sessionid 0x2000001", 50)
        self.assertEqual(self.problems(paused(1100)), [])
        self.assertEqual(self.problems(paused(1100, 5000) + silence), ["client-heard-nothing"])
        first = self.found(paused(1100, 25000, 1200) + silence)["problems"][0]
        self.assertEqual(first["id"], "client-paused")
        self.assertIn("25000ms", first["quotes"][0])

    def test_a_hang_up_in_a_stalled_election_is_no_crash(self):
        log = server("Notification time out: 6400", level="INFO")
        log += server("Connection broken for id 1, my id = 2\njava.io.EOFException")
        self.assertIn("accepted and then closed", self.found(log)["likely_causes"][0]["text"])
        self.assertNotIn("went down", self.summary(log))

    def test_a_cause_in_another_language_belongs_to_its_record(self):
        log = ("2026.03.02 10:00:00.1 <Error> Coordination::Exception: All connection tries failed\n"
               "Poco::Exception. Code: 1000, Connection refused, 192.0.2.1:9181\n")
        self.assertEqual(self.problems(log), ["client-refused"])

    def test_a_connected_clients_other_hosts_are_not_zookeepers(self):
        log = "[2026-03-02 10:00:01,100] ERROR No database (com.example.shop.Main)\njava.net.UnknownHostException: db\n"
        connected = client("Session establishment complete on server ash:2181", level="INFO")
        self.assertEqual(self.problems(connected + log), ["client-connected"])

    def test_an_explained_error_is_not_also_called_unexplained(self):
        log = server("Unexpected Exception:\njava.nio.channels.CancelledKeyException", level="ERROR")
        self.assertNotIn("cannot explain", self.summary(log))

    def test_a_follower_that_rejects_its_leader_was_not_hung_up_on(self):
        log = server("FOLLOWING", level="INFO")
        log += server("Exception when following the leader\njava.io.IOException: Error: Epoch of leader is lower")
        self.assertEqual(len(self.found(log)["likely_causes"]), 1)
        self.assertIn("newer epoch", self.summary(log))

    def test_another_pods_probe_is_not_zookeepers(self):
        log = "Warning Unhealthy pod/shop-0 Readiness probe failed: no reply on port 80 (zookeeper is up)\n"
        self.assertIn("does not recognize it", self.summary(log, code=2))

    def test_an_unfinished_synchronization_only_began(self):
        log = "".join(server(message, at, "INFO") for at, message in enumerate(
            ["LOOKING", "LEADING", "Synchronizing with Learner sid: 1 maxCommittedLog=0x5 x peerLastZxid=0x1",
             "Sending snapshot last zxid of peer is 0x1, zxid of leader is 0x5"]))
        self.assertIn("S1 began to synchronize with S2 by SNAP", self.summary(log))

    def test_a_clients_log_is_called_one(self):
        self.assertIn("This is a client's log", self.summary(client("Client environment:os.name=Linux", level="INFO")))
        self.assertIn("a new kind of error", self.summary(client("a new kind of error")))

    def test_lines_without_a_level_or_a_line_end_are_read(self):
        log = "".join(f"2026-03-02 10:00:0{at},100 [myid:2] - {message}\n" for at, message in enumerate(
            ["LOOKING", "FOLLOWING", "Unexpected exception, tries=0, connecting to /192.0.2.3:2888",
             "Exception when following the leader"]))
        self.assertIn("S2 chose a leader, but could not connect", self.found(log)["likely_causes"][0]["text"])
        one_line = (server("x" * 400, level="INFO") + server(REFUSED, 1)).replace("\n", " ")
        self.assertEqual(self.problems(one_line), ["peer-refuses"])


class Forms(Logs):
    def test_reversed_lines_and_lone_returns_change_nothing(self):
        def causes(change):
            found = self.found({name: change(log) for name, log in PAUSED.items()})
            return [cause["text"] for cause in found["likely_causes"]], len(found["without_leader"])

        expected = causes(bytes)
        self.assertEqual(causes(lambda log: b"".join(reversed(log.splitlines(True)))), expected)
        self.assertEqual(causes(lambda log: b"".join(reversed(re.split(rb"(?m)^(?=2026-)", log)))), expected)
        self.assertEqual(causes(lambda log: log.replace(b"\n", b"\r")), expected)

    def test_a_reversed_log_is_cited_by_its_own_line_numbers(self):
        log = server("Too many connections from /192.0.2.9 - max is 60", 9) + server("b", 5) + server("a", 1)
        self.assertIn("(zk.log:1)", self.summary(log))

    def test_archives_are_read_and_cited(self):
        rotated = {f"logs/{name}.gz": gzip.compress(log) for name, log in PAUSED.items()}
        junk = {"__MACOSX/._zk1.log": b"\0\5", "lib/a.jar": zip_of({"A.class": b"\0"})}
        for name, packed in {"a.zip": zip_of({**PAUSED, **junk}), "a.tar": tar_of(rotated), "a.tgz": tar_of(PAUSED, "gz"),
                             "a.tar.xz": tar_of(PAUSED, "xz"), "b.zip": zip_of({"a.tgz": tar_of(PAUSED, "gz")})}.items():
            with self.subTest(name):
                summary = self.summary({name: packed})
                self.assertIn(FROZEN, summary)
                self.assertRegex(summary, rf"zk2\.log(\.gz)?:157.*Cited files are in \S+/{name}/")
                self.assertNotIn("Cannot read", summary)

    def test_what_an_archive_cannot_give_is_named(self):
        deep = zip_of({"b.zip": zip_of({"c.zip": zip_of({"d.zip": zip_of(PAUSED)})})})
        self.assertIn("three levels deep", self.summary({"a.zip": deep}, code=2))
        self.assertIn("unpack it first", self.summary({"a.zip": zip_of({**PAUSED, "version-2/log.1": b"ZKLG\0"})}))
        self.assertRegex(self.summary({"a.zip": zip_of(PAUSED)[:-2000]}), r"Cannot read '\S+a\.zip/zk3\.log'")

    def test_another_encoding_is_named_or_warned_of(self):
        error = "java.io.IOException: /home/王喆/data (设备上没有空间)"
        files = {"zk.log": server("Severe unrecoverable error, exiting\n" + error).encode("gbk")}
        found = self.found(files, "--encoding", "gbk")["problems"][0]
        self.assertEqual((found["id"], found["quotes"][1]), ("disk-full", error))
        self.assertRegex(self.summary(files), "Line 2 of .* so a cause may be missed: .*--encoding gbk")


class Clocks(Logs):
    @staticmethod
    def set_back(log, since, by):
        def moved(stamp):
            time = datetime.datetime.fromisoformat(stamp[0].decode())
            return (time - by if time.time().isoformat() >= since else time).isoformat(" ").encode()

        return re.sub(rb"(?m)^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d", moved, log)

    def test_the_end_of_daylight_saving_time_changes_no_cause(self):
        for since in "02:46:58", "02:47:05", "02:47:15":
            said = self.summary({name: self.set_back(log, since, datetime.timedelta(hours=1)) for name, log in PAUSED.items()})
            self.assertIn(FROZEN, said, since)
            self.assertIn("went back by about 60 min", said, since)
            self.assertNotRegex(said, "lost its data|were lost|may be wrong", since)

    def test_another_change_of_the_clock_gets_a_warning(self):
        said = self.summary({name: self.set_back(log, "02:47:05", datetime.timedelta(minutes=5)) for name, log in PAUSED.items()})
        self.assertRegex(said, "A clock may have been set back .* Likely cause")
        self.assertNotIn("lost its data", said)

    def test_a_step_to_before_the_first_line_gets_a_warning(self):
        said = self.summary({**PAUSED, "zk2.log": self.set_back(PAUSED["zk2.log"], "02:47:05", datetime.timedelta(seconds=60))})
        self.assertIn("A clock may have been set back", said)

    def test_daylight_saving_time_in_a_merged_log_invents_no_loss(self):
        records = sorted((one for log in PAUSED.values() for one in re.split(rb"(?m)^(?=\d{4}-)", log)), key=lambda one: one[:23])
        merged = self.set_back(b"".join(records), "02:47:05", datetime.timedelta(hours=1))
        said = self.summary({"all.log": merged})
        self.assertIn(FROZEN, said)
        self.assertNotRegex(said, "lost its data|were lost|time zone \\(")
        sunday = re.split(rb"(?m)^(?=\d{4}-)", merged.replace(b"2026-12-18", b"2026-11-01"))
        said = self.summary({"all.log": b"".join(sorted(sunday, key=lambda one: one[:23]))})
        self.assertIn("A clock may have been set back", said)
        self.assertNotRegex(said, "lost its data|were lost")

    def test_rotated_files_in_the_wrong_order_are_no_change_of_the_clock(self):
        lines = PAUSED["zk3.log"].splitlines(True)
        said = self.summary({**PAUSED, "zk3.log": b"".join(lines[140:] + lines[:140])})
        self.assertIn(FROZEN, said)
        self.assertNotIn("went back", said)

    def test_merged_logs_show_no_restart(self):
        logs = (ROOT / "tests/incidents/sessions-expire/logs").glob("*.log")
        lines = [line for log in sorted(logs) for line in log.read_text().splitlines(True) if line[:4].isdigit()]
        self.assertNotIn("started again", self.summary("".join(sorted(lines, key=lambda line: line[:23]))))


class NewEnsemble(Logs):
    def test_a_first_election_is_no_trouble_and_its_wait_is_told(self):
        said = self.summary(
            server("FOLLOWING - LEADER ELECTION TOOK - 61000", level="INFO", myid=1)
            + server("LEADING - LEADER ELECTION TOOK - 200", level="INFO")
            + server("Have quorum of supporters, sids: [ 1,2 ]; starting up and setting last processed zxid: 0x100000000", 1, "INFO"))
        self.assertRegex(said, "first election of a new ensemble.* S1 waited 61")

    def test_all_servers_that_do_not_connect_back_are_named(self):
        log = "".join(f"Have smaller server identifier, so dropping the connection: ({n}, 1)\n" for n in (3, 7))
        self.assertIn("about S3 and S7", self.summary(log))


if __name__ == "__main__":
    main()

# SPDX-License-Identifier: GPL-3.0-or-later
"""The control port of `zab serve`, the commands that it shares with standard input, and --exit-with-parent."""
import concurrent.futures
import http.client
import json
import os
import signal
import socket
import subprocess
import sys
import unittest

from serving import WINE, ZAB, Case, Raw, Serving, free_ports, main, until, word, zab

EPHEMERAL = 1


class ControlCase(Case):
    def serve(self, *words):
        return self.keep(Serving("--control-port", 0, "--speed", "max", *words))

    def later(self, call, *arguments):
        """Starts a call that must not have returned after a moment."""
        pool = concurrent.futures.ThreadPoolExecutor(1)
        self.addCleanup(pool.shutdown, wait=False)
        future = pool.submit(call, *arguments)
        self.assertFalse(concurrent.futures.wait([future], 0.3).done)
        return future


class Protocol(ControlCase):
    def test_it_is_off_by_default(self):
        with Serving() as ensemble:
            self.assertEqual(ensemble.process.communicate("quit\n", timeout=30)[0], "")

    def test_a_chosen_port_is_printed_and_a_taken_one_is_refused(self):
        port = free_ports(1)[0]
        ensemble = self.keep(Serving("--control-port", port))
        self.assertEqual(ensemble.control_line, f"control http://127.0.0.1:{port}\n")
        second = zab("serve", "--client-port", 0, "--control-port", port, typed="quit\n")
        self.assertEqual((second.returncode, second.stdout), (2, ""))
        self.assertIn(f"Cannot open control port {port}.", second.stderr)

    def test_a_command_has_taken_effect_when_it_is_answered(self):
        ensemble = self.serve()
        self.assertEqual(ensemble.http("POST", "/", b"crash 2\n"), (200, {"ok": True, "command": "crash S2"}))
        self.assertEqual(word(ensemble.addresses[1], "ruok"), "")

    def test_a_bad_line_gets_one_sentence_and_changes_nothing(self):
        ensemble = self.serve()
        for line in (b"", b"dance", b"crash 9", b"crash 1\ncrash 2", b"run 1s", b"\xff\x00", b"expire C201", b"wait",
                     b"wait soon", b"wait leader within", b"wait leader within 3601s", b"wait acks 1.1 2",
                     b"wait leader\ncrash 1"):
            with self.subTest(line):
                status, answer = ensemble.http("POST", "/", line)
                self.assertEqual((status, sorted(answer), answer["ok"]), (400, ["error", "ok"], False))
                self.assertRegex(answer["error"], r"\A[^\n]{10,}\Z")
        self.assertNotIn("DOWN", [server["state"] for server in ensemble.post("status")["servers"]])

    def test_status(self):
        ensemble = self.serve()
        self.keep(Raw(ensemble.addresses[2])).create("/a")
        for line in "crash 1", "freeze 2", "on create /b* nth 2 lose reply":
            ensemble.post(line)
        servers = [{"name": f"S{i + 1}", "state": state, "port": ensemble.addresses[i][1], "epoch": 1,
                    "zxid": "0x100000002"} for i, state in enumerate(["DOWN", "FROZEN", "LEADING"])]
        facts = {"leader": "S3", "hosts": ensemble.hosts, "servers": servers,
                 "faults": ["on create /b* nth 2 lose reply"]}
        self.assertEqual(ensemble.http("GET", "/status"), (200, facts | {"ok": True, "command": "status"}))
        print("status", file=ensemble.process.stdin)
        self.assertEqual(json.loads(ensemble.process.stderr.readline().removeprefix("ok ")), facts)
        ensemble.post("crash all")
        self.assertIsNone(ensemble.post("status")["leader"])

    def test_status_brings_the_record_up_to_date(self):
        record = self.folder() / "so-far.lab"
        ensemble = self.serve("--record", record)
        self.keep(Raw(ensemble.addresses[0])).create("/a")
        ensemble.post("status")
        copy = record.with_name("copy.lab")
        copy.write_text(record.read_text(encoding="utf-8") + "expect znode /a\n", encoding="utf-8")
        self.assertEqual(zab("run", copy, "--quiet").returncode, 0)

    def test_clients(self):
        ensemble = self.serve()
        self.assertEqual(ensemble.http("GET", "/clients"), (200, {"ok": True, "command": "clients", "clients": []}))
        client = self.keep(Raw(ensemble.addresses[1]))
        client.create("/锁", flags=EPHEMERAL)
        facts = {"name": "C201", "session": hex(client.greeting.session), "server": "S2", "connected": True,
                 "ephemerals": ["/锁"]}
        self.assertEqual(ensemble.post("clients")["clients"], [facts])
        ensemble.post("disconnect C201")
        self.assertEqual(ensemble.post("clients")["clients"], [facts | {"server": None, "connected": False}])
        ensemble.post("expire " + facts["session"])
        self.assertEqual(ensemble.post("clients")["clients"], [])

    def test_one_connection_takes_many_commands(self):
        line = http.client.HTTPConnection("127.0.0.1", self.serve().control_port, timeout=60)
        self.addCleanup(line.close)
        for command, status in [("freeze 1", 200), ("dance", 400), ("thaw 1", 200), ("help", 200)] * 50:
            line.request("POST", "/", command)
            response = line.getresponse()
            self.assertEqual((response.status, json.load(response)["ok"]), (status, status == 200))

    def test_quit_is_answered_and_ends_a_wait(self):
        ensemble = self.serve()
        waiting = self.later(ensemble.post, "wait znode /never")
        self.assertEqual(ensemble.post("quit"), {"ok": True, "command": "quit"})
        self.assertEqual(ensemble.process.wait(10), 0)
        self.assertRaises(ConnectionError, waiting.result, 10)


class Guards(ControlCase):
    def test_web_pages_are_refused(self):
        ensemble = self.serve()
        for header in (("Origin", "http://page.example"), ("Origin", "null"), ("Sec-Fetch-Site", "cross-site"),
                       ("Sec-Fetch-Site", "same-site"), ("Host", "page.example"), ("Host", "localhost.page.example")):
            with self.subTest(header):
                self.assertEqual(ensemble.http("POST", "/", b"crash all", [header])[0], 403)
                self.assertEqual(ensemble.http("GET", "/status", None, [header])[0], 403)
        for header in ("Host", "localhost:1"), ("Sec-Fetch-Site", "none"):
            self.assertEqual(ensemble.http("GET", "/status", None, [header])[1]["leader"], "S3")

    def test_only_a_post_to_the_root_is_a_command(self):
        ensemble = self.serve()
        for method, path in ("GET", "/"), ("GET", "/quit"), ("PUT", "/"), ("POST", "/status"):
            self.assertEqual(ensemble.http(method, path, b"crash all")[0], 404)
        self.assertEqual(ensemble.http("GET", "/status", b"crash all")[1]["leader"], "S3")

    def test_the_body_is_limited(self):
        ensemble = self.serve()
        self.assertEqual(ensemble.http("POST", "/", b"status".ljust(64 << 10))[0], 200)
        self.assertEqual(ensemble.http("POST", "/", b"crash all".ljust((64 << 10) + 1))[0], 413)
        self.assertEqual(ensemble.http("POST", "/", iter([b"crash all"] + [b" " * 4096] * 1000))[0], 413)
        self.assertEqual(ensemble.post("status")["leader"], "S3")

    def test_connections_beyond_the_limit_do_no_harm(self):
        ensemble = self.serve()
        lines = [self.keep(socket.create_connection(("127.0.0.1", ensemble.control_port))) for _ in range(270)]
        self.assertEqual(self.keep(Raw(ensemble.addresses[0])).create("/a")[1], "/a")
        for line in lines:
            line.close()
        until(lambda: word(("127.0.0.1", ensemble.control_port), "GET /status HTTP/1.0\r\nHost: localhost\r\n\r\n"))
        self.assertEqual(ensemble.post("status")["leader"], "S3")

    @unittest.skipIf(WINE, "the process is Wine's launcher")
    def test_it_answers_after_all_allowed_connections_close_at_once(self):
        ensemble = self.serve()
        connections = [http.client.HTTPConnection("127.0.0.1", ensemble.control_port) for _ in range(256)]
        for connection in connections:
            connection.request("GET", "/clients")
            connection.getresponse().read()
        ensemble.process.send_signal(signal.SIGSTOP)  # as on a busy machine, it learns of all the ends together
        os.waitpid(ensemble.process.pid, os.WUNTRACED)
        for connection in connections:
            connection.close()
        ensemble.process.send_signal(signal.SIGCONT)
        until(lambda: word(("127.0.0.1", ensemble.control_port), "GET /status HTTP/1.0\r\nHost: localhost\r\n\r\n"))

    def test_half_a_request_does_nothing_and_holds_up_nobody(self):
        ensemble = self.serve()
        with socket.create_connection(("127.0.0.1", ensemble.control_port)) as line:
            line.sendall(b"POST / HTTP/1.1\r\nHost: localhost\r\nContent-Length: 20\r\n\r\ncrash all")
            self.assertEqual(ensemble.post("status")["leader"], "S3")
        self.assertEqual(ensemble.post("status")["leader"], "S3")


class Waiting(ControlCase):
    def test_a_wait_blocks_only_its_caller(self):
        ensemble = self.serve()
        waiting = self.later(ensemble.post, "wait znode /a and leader")
        self.assertEqual(ensemble.post("status")["leader"], "S3")
        self.keep(Raw(ensemble.addresses[0])).create("/a", flags=EPHEMERAL)
        self.assertTrue(waiting.result(20)["ok"])
        waiting = self.later(ensemble.post, "wait no znode /a")
        ensemble.post("expire 201")
        self.assertTrue(waiting.result(20)["ok"])

    def test_a_timeout_says_what_is_there_instead(self):
        ensemble = self.serve()
        ensemble.post("on delete /a lose request")
        self.assertRaisesRegex(RuntimeError, r"^Timed out after 20ms: 'on delete /a lose request' has not hit yet\.$",
                               ensemble.post, "wait fault within 20ms")
        self.assertRaisesRegex(RuntimeError, r"^Timed out after 0s: S3 leads\.$", ensemble.post,
                               "wait no leader within 0s")

    def test_serving_waits_for_every_running_server(self):
        ensemble = self.keep(Serving("--control-port", 0))
        ensemble.post("crash leader")
        ensemble.post("wait serving")
        self.assertEqual([one["state"] for one in ensemble.post("status")["servers"]], ["FOLLOWING", "LEADING", "DOWN"])
        for line in "partition 3 | 1 2", "start 3", "wait leader":
            ensemble.post(line)
        self.assertRaisesRegex(RuntimeError, "S3 is not serving", ensemble.post, "wait serving within 50ms")

    def test_standard_input_keeps_its_order(self):
        done = zab("serve", "--client-port", 0,
                   typed="wait serving\ncrash leader\nwait leader\ncrash leader\n"
                         "wait leader within 10ms\nquit\ncrash all\n")
        self.assertEqual(done.stderr.splitlines(), [
            "ok wait serving", "ok crash S3", "ok wait leader", "ok crash S2",
            "zab: 'wait leader within 10ms': Timed out after 10ms: there is no leader."])

    def test_endless_input_ends_a_wait(self):
        done = zab("serve", "--client-port", 0, typed="wait znode /never\n" + ("#" * 999 + "\n") * 9000 + "quit\n")
        self.assertIn("Too much input", done.stderr)


# Starts zab serve from a thread that ends at once.
PARENT = """
import subprocess, sys, threading
thread = threading.Thread(target=lambda: subprocess.Popen(sys.argv[1:], stdin=subprocess.DEVNULL))
thread.start(), thread.join(), sys.stdin.read()
"""


@unittest.skipIf(WINE, "the parent is no Windows process")
class Parent(Case):
    def start(self, *words):
        command = [sys.executable, "-c", PARENT, ZAB, "serve", "--client-port", "0", "--control-port", "0", *words]
        parent = self.keep(subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True))
        self.address = "127.0.0.1", int(parent.stdout.readline().split(",")[0].rsplit(":", 1)[1])
        self.control = http.client.HTTPConnection(parent.stdout.readline().split("//")[1].strip())
        self.addCleanup(self.quit)
        return parent

    def let_it_look_for_its_parent(self):
        """Waits on the server's own clock, which also drives that check."""
        self.control.request("POST", "/", "wait znode /never within 400ms")
        self.assertIn(b"Timed out", self.control.getresponse().read())

    def quit(self):
        if word(self.address, "ruok"):
            self.control.request("POST", "/", "quit")
            self.control.getresponse().close()

    def test_it_ends_in_order_when_its_parent_is_killed(self):
        record = self.folder() / "orphan.lab"
        parent = self.start("--exit-with-parent", "--record", str(record))
        self.let_it_look_for_its_parent()
        self.assertEqual(word(self.address, "ruok"), "imok")
        before = record.read_text()
        parent.kill()
        until(lambda: not word(self.address, "ruok"))
        self.assertEqual(parent.stdout.read(), "")  # returns when zab has exited
        self.assertRegex(record.read_text().removeprefix(before), r" run 0s\n\Z")

    def test_by_default_it_outlives_its_parent(self):
        self.start().kill()
        self.let_it_look_for_its_parent()
        self.assertEqual(word(self.address, "ruok"), "imok")


main()

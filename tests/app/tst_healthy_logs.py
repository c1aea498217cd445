# SPDX-License-Identifier: GPL-3.0-or-later
"""`zab incident` blames nothing in the logs of a healthy ZooKeeper, whatever their layout."""
import json
import pathlib
import re
import subprocess
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).parents[1] / "clients"))
from serving import ROOT, ZAB, Case, main  # noqa: E402

RECORD = re.compile(r"(?P<day>\d{4}-\d\d-\d\d) (?P<time>[\d:]{8}),(?P<ms>\d{3}) \[myid:(?P<id>[^]]*)] - (?P<level>\w+) +"
                    r"\[(?P<thread>.*?):(?P<logger>org\.[\w.$]+)@(?P<line>\d+)] - (?P<message>.*)")
OWN = "{day} {time},{ms} [myid:{id}] - {level:5} [{thread}:%s@{line}] - {message}"
LAYOUTS = {
    "log4j": OWN % "{logger}",
    "release 3.4": OWN % "{name}",
    "release 3.8": OWN % "{short}",
    "docker compose": "{file}-1  | " + OWN % "{short}",
    "kubectl": "{day}T{time}.{ms}000000Z " + OWN % "{short}",
    "kafka": "[{day} {time},{ms}] {level} {message} ({logger})",
    "strimzi": "{day} {time},{ms} {level} {message} ({logger}) [{thread}]",
    "hadoop": "{day} {time},{ms} {level} [{thread}] {package}.{name}: {message}",
    "pulsar": "{day}T{time},{ms}+0000 [{thread}] {level:5} {logger} - {message}",
    "slf4j-simple": "[{thread}] {level} {logger} - {message}",
    "logback": "{time}.{ms} [{thread}] {level:5} {logger} - {message}",
    "journald": "Mar 02 {time} {file} java[811]: [{thread}] {level} {logger} - {message}",
    "journald with dates": "Mar 02 {time} {file} zkServer.sh[811]: " + OWN % "{short}",
    "json": None,
}
INPUTS = [["zk1", "zk2", "zk3"], ["zk1"], ["zk2"], ["zk3"], ["zk1", "zk2", "zk3", "client"], ["client"], ["standalone"],
          ["standalone-client"], ["standalone", "standalone-client"]]
HARMLESS = re.compile(r"No fault shows|finds no fault|no problem that ZabLab knows")
ROUTINE = re.compile(r"connected to ZooKeeper and got|The client closed its session|began to serve under a leader")


def in_layout(file, layout):
    lines = []
    for line in (ROOT / f"tests/app/healthy_logs/{file}.log").read_text(encoding="utf-8").splitlines():
        if not (record := RECORD.fullmatch(line)):
            if layout:
                lines.append(line)
            else:
                lines[-1]["error.stack_trace"] = lines[-1].get("error.stack_trace", "") + line + "\n"
            continue
        *packages, name = record["logger"].split(".")
        fields = dict(record.groupdict(), file=file, name=name, package=packages[-1],
                      short=".".join([one[0] for one in packages] + [name]))
        lines.append(layout.format(**fields) if layout else {
            "@timestamp": "{day}T{time}.{ms}Z".format(**fields), "log.level": record["level"], "message": record["message"],
            "process.thread.name": record["thread"], "log.logger": record["logger"]})
    return "".join((line if layout else json.dumps(line)) + "\n" for line in lines)


class HealthyLogs(Case):
    def causes(self, texts):
        with tempfile.TemporaryDirectory() as folder:
            for name, text in texts.items():
                (pathlib.Path(folder) / f"{name}.log").write_text(text, encoding="utf-8")
            done = subprocess.run([ZAB, "incident", folder, "--lang", "en"], capture_output=True, encoding="utf-8", timeout=300)
        self.assertEqual(done.returncode, 0, done.stderr)
        section = done.stdout.split("Likely cause\n")[1].split("\n\n")[0]
        return [" ".join(one.split("\n      [")[0].split()) for one in re.split(r"(?m)^  (?=\[)", section)[1:]]

    def test_no_layout_gets_a_cause(self):
        for name, layout in LAYOUTS.items():
            for files in INPUTS:
                with self.subTest(layout=name, files=files):
                    causes = self.causes({file: in_layout(file, layout) for file in files})
                    self.assertRegex(causes[0], HARMLESS)
                    self.assertEqual([one for one in causes[1:] if not ROUTINE.search(one)], [])

    def test_logs_that_end_right_after_the_election_get_no_cause(self):
        whole = {file: in_layout(file, LAYOUTS["log4j"]).splitlines(True) for file in INPUTS[0]}
        for lines in range(125, 160, 3):
            with self.subTest(lines=lines):
                causes = self.causes({file: "".join(log[:lines]) for file, log in whole.items()})
                self.assertEqual([one for one in causes if not HARMLESS.search(one)], [])

    def test_several_servers_that_run_alone_are_not_healthy(self):
        alone = in_layout("standalone", LAYOUTS["log4j"])
        self.assertIn("ran standalone", self.causes({f"zk{n}": alone.replace("22181", f"2218{n}") for n in (1, 2, 3)})[0])


if __name__ == "__main__":
    main()

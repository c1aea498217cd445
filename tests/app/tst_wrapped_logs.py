# SPDX-License-Identifier: GPL-3.0-or-later
"""`zab incident` finds the same in a log at whatever width it was wrapped, and never joins the lines of a whole one."""
import random
import re
import textwrap

from tst_known_problems import FROZEN, PAUSED, ROOT, Logs, client, main, server

INCIDENTS = sorted((ROOT / "tests/incidents").glob("*/logs"))
FORMS = ROOT / "tests/incidents/leader-killed-under-load/forms"


def at_column(line, width):
    return [line[at:at + width] for at in range(0, len(line), width)]


def terminal(line, width):
    return [row.rstrip() + "\r" for row in at_column(line.expandtabs(), width)]


def fold(line, width, at_spaces=False):
    rows = []
    while len(line.expandtabs()) > width:
        end = next(end for end in range(width, 0, -1) if len(line[:end].expandtabs()) <= width)
        if at_spaces:
            end = line.rfind(" ", 0, end) + 1 or end
        rows.append(line[:end])
        line = line[end:]
    return rows + [line]


def fold_at_spaces(line, width):
    return fold(line, width, True)


def mail(line, width):
    return textwrap.wrap(line, width, break_long_words=False, break_on_hyphens=False)


WRAPS = [at_column, terminal, fold, fold_at_spaces, mail]


def wrapped(log, wrap, width):
    return "".join(row + "\n" for line in log.decode().splitlines() for row in wrap(line, width)).encode()


def logs_in(folder):
    return {path.name: path.read_bytes() for path in sorted(folder.iterdir())}


def without_places(value):
    """Wrapping changes the numbers of the lines, and a mail program also changes the number of spaces."""
    if isinstance(value, dict):
        return {key: without_places(part) for key, part in value.items() if key not in ("lines", "line_counts")}
    if isinstance(value, list):
        return [without_places(part) for part in value]
    return re.sub(" +", " ", value) if isinstance(value, str) else value


class Wrapped(Logs):
    def check(self, folder, narrowest):
        chance = random.Random(folder.parent.name + folder.name)
        logs = logs_in(folder)
        whole = without_places(self.found(logs))
        for wrap in WRAPS:
            for widest in (120, 250):
                widths = {name: chance.randint(narrowest, widest) for name in logs}
                with self.subTest(folder=folder, wrap=wrap.__name__, widths=widths):
                    found = self.found({name: wrapped(log, wrap, widths[name]) for name, log in logs.items()})
                    self.assertEqual(without_places(found), whole)

    def test_each_incident_reads_the_same_at_any_width(self):
        self.assertGreaterEqual(len(INCIDENTS), 10)
        for folder in INCIDENTS:
            self.check(folder, 60)

    def test_other_layouts_read_the_same_at_any_width(self):
        for form in ("kafka", "strimzi", "docker-compose", "kubectl", "journald"):
            self.check(FORMS / form, 72)

    def test_each_pasted_log_has_its_own_width(self):
        logs = [wrapped(log, fold, width) for log, width in zip(PAUSED.values(), (9999, 110, 90))]
        summary = self.summary({"pasted.log": b"==> more <==\n".join(logs)})
        self.assertIn(FROZEN, summary)
        self.assertIn("Every line was understood", summary)

    def test_the_first_wrapped_line_may_come_late(self):
        log = server("Fine", level="INFO") * 2000 + server("fsync-ing the write ahead log in SyncThread:2 took 9100ms")
        self.assertIn("an fsync took 9.1 s", self.summary({"zk.log": wrapped(log.encode(), fold, 90)}))

    def test_one_record_is_joined_if_that_completes_a_known_phrase(self):
        log = server("Error accepting new connection: Too many open files").encode()
        for width in (100, 105, 110):
            self.assertEqual(self.problems({"zk.log": wrapped(log, fold, width)}), ["too-many-files"])

    def test_one_record_is_joined_at_the_default_width_of_a_terminal(self):
        log = server("Error accepting new connection: Too many open files").encode()
        self.assertEqual(self.problems({"zk.log": wrapped(log, fold, 80)}), ["too-many-files"])

    def test_text_below_the_longest_line_stays_apart(self):
        for width in (80, 90, 100, 120):
            for times in (1, 9):
                message = "Disk is odd".ljust(width + 1 - len(server("")), "d")
                found = self.found("".join(server(message, at) + "and then it hung\n" for at in range(times)))
                self.assertEqual(found["line_counts"]["not_understood"], times)

    def test_notes_in_an_excerpt_stay_apart(self):
        chance, lines = random.Random(1), PAUSED["zk2.log"].decode().splitlines()
        records = [line for line in lines if line.startswith("2026")]
        for _ in range(30):
            first, cut = chance.randrange(len(records) - 12), chance.choice([150, None])
            excerpt = [line[:cut] for line in records[first:first + chance.randint(2, 12)]]
            for place in sorted(chance.sample(range(len(excerpt)), 2), reverse=True):
                excerpt.insert(place + 1, "here we waited")
            self.assertEqual(self.found("\n".join(excerpt))["line_counts"]["not_understood"], 2, excerpt)


class NotUnderstood(Logs):
    HEADING = "Much of the input was not understood"

    def test_the_warning_comes_first_in_every_format(self):
        logs = {**PAUSED, "zk2.log": wrapped(PAUSED["zk2.log"], fold, 45)}
        self.assertEqual(self.zab(logs).splitlines()[2], self.HEADING)
        for option in ("--markdown", "--html"):
            report = self.folder() / option.lstrip("-")
            self.zab(logs, option, report)
            self.assertRegex(report.read_text(encoding="utf-8"), f"(?s){self.HEADING}.*Likely cause")
        found = self.found(logs)
        self.assertIn("did not understand {not_understood} of the {read} lines".format(**found["line_counts"]),
                      found["warnings"][0])
        self.assertNotIn("did not understand", found["likely_causes"][0]["text"])

    def test_ordinary_input_gets_no_warning(self):
        broker = "[2026-03-02 10:00:00,100] INFO Rolled a new segment (kafka.log.LocalLog)\n" * 900
        post = "Hello,\nwe get this:\n" + server("Disk is odd") + "Thanks!\n"
        program = "\tsome.setting = 1\n" * 200 + client("Session 0x1 has expired")
        for logs in ({**PAUSED, "zk1.log": PAUSED["zk1.log"] + broker.encode()}, post, program):
            self.assertNotIn(self.HEADING, self.summary(logs))


if __name__ == "__main__":
    main()

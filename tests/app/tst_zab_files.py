# SPDX-License-Identifier: GPL-3.0-or-later
"""`zab` reads all of a file, opens whatever ZabLab wrote, keeps text as text, and needs memory in proportion."""
import os
import pathlib
import re
import subprocess
import sys
from unittest import mock

sys.path.insert(0, str(pathlib.Path(__file__).parents[1] / "clients"))
from serving import ROOT, ZAB, Case, Serving, connected, main  # noqa: E402

STORED = ROOT / "tests/compat/format-3"
LEADER = "servers 3\nstart all\nrun until quiet\n"
CLIENTS = LEADER + "C1 connect S1\nC2 connect S2\nrun until quiet\nC1 create /a\n"
QUESTION = ('ask "Who leads next?"\noption "S2" holds leader S2\noption "S1" believes "The smallest id wins." holds leader S1\n'
            'crash S3\nrun until leader\nreveal "S2 leads."\n')


class Files(Case):
    def file(self, content, name="test.lab"):
        path = self.folder() / name
        path.write_bytes(content if isinstance(content, bytes) else content.encode())
        return path

    def zab(self, *words, code=0, typed=None):
        done = subprocess.run([ZAB, *map(str, words)], input=typed, capture_output=True, encoding="utf-8", timeout=300)
        self.assertEqual(done.returncode, code, done.stdout[-2000:] + done.stderr[-2000:])
        return done


class Paper(Files):
    def test_every_printed_page_has_the_size_of_the_region(self):
        lesson, pdf, page = self.file(LEADER), self.folder() / "a.pdf", self.folder() / "a.html"
        for overall, paper, language, name in (("", "zh_CN.UTF-8", "en_US.UTF-8", "A4"), ("", "", "es_CL.UTF-8", "Letter"),
                                               ("", "en_US.UTF-8", "de_DE.UTF-8", "Letter"), ("C.UTF-8", "en_US", "en_US", "A4")):
            with self.subTest(language), mock.patch.dict(os.environ, LC_ALL=overall, LC_PAPER=paper, LANG=language):
                for command, option in ("export", "--handout"), ("worksheet", "--out"):
                    self.zab(command, lesson, option, pdf)
                    widths = set(re.findall(rb"MediaBox \[0 0 (\d+)", pdf.read_bytes()))
                    self.assertEqual(widths, {b"595" if name == "A4" else b"612"}, command)
                self.zab("worksheet", lesson, "--out", page)
                self.assertIn(f"size: {name};", page.read_text("utf-8"))


class StandardInput(Files):
    def test_a_false_expectation_behind_more_than_a_pipe_holds_is_found(self):
        done = self.zab("run", "-", "--quiet", code=1, typed=LEADER + "expect leader S3\n" * 20000 + "expect no leader\n")
        self.assertIn(":20004:", done.stderr)

    def test_a_pipe_that_is_empty_for_a_while_has_not_ended(self):
        for words in ("run", "-"), ("check", "-", "--one-language"), ("export", "-", "--markdown", "-"):
            with self.subTest(words[0]), subprocess.Popen([ZAB, *words], stdin=subprocess.PIPE, stdout=subprocess.DEVNULL,
                                                          stderr=subprocess.DEVNULL, bufsize=0) as zab:
                zab.stdin.write(LEADER.encode())
                self.assertRaises(subprocess.TimeoutExpired, zab.wait, 0.5)
                zab.communicate(b"expect no leader\n")
                self.assertEqual(zab.returncode, 1)

    def test_a_file_over_the_limit_is_refused_unread(self):
        path = self.file(LEADER)
        os.truncate(path, (1 << 30) + 1)
        self.assertIn("exceeds ZabLab's 1 GB limit", self.zab("run", path, code=2).stderr)


class WhatZabLabWrote(Files):
    def test_a_record_of_more_than_64_megabytes_plays(self):
        record = self.folder() / "record.lab"
        with Serving("--record", record) as serving, connected(serving.addresses[0]) as client:
            client.create("/large")
            for _ in range(17):
                client.set("/large", bytes(1_000_000))
            client.create("/last")
        self.assertGreater(record.stat().st_size, 64 << 20)
        with record.open("a") as end:
            end.write("run 1s\nexpect znode /last\n")
        self.zab("run", record, "--quiet")

    def test_a_record_plays_up_to_its_last_whole_line_wherever_it_is_cut(self):
        whole = (STORED / "record-kazoo.lab").read_bytes()
        start = whole.rindex(b"\n", 0, whole.index("zwei 二".encode())) + 1
        end = whole.index(b"\n", start)
        line = whole[:start].count(b"\n") + 1
        before = self.zab("run", self.file(whole[:start]), "--quiet", "--digest").stdout
        # After "a", in the time, before the data (a valid command too), inside a character, at the end, and before zeros.
        cuts = [whole[:at] for at in (start + 1, start + 6, whole.index(b' "zwei', start), end - 2, end)]
        for cut in [*cuts, cuts[1] + bytes(100)]:
            with self.subTest(cut[start:start + 80]):
                done = self.zab("run", self.file(cut), "--quiet", "--digest")
                self.assertEqual(done.stdout, before)
                self.assertRegex(done.stderr, rf"^zab: .*test\.lab:{line}:1: warning: .*is incomplete.*\n$")
        self.zab("check", self.file(cuts[1]))

    def test_a_line_that_a_person_added_to_a_record_needs_no_line_end(self):
        whole = (STORED / "record-kazoo.lab").read_bytes()
        self.assertEqual(self.zab("run", self.file(whole + b"expect leader S2"), "--quiet").stderr, "")
        self.zab("run", self.file(whole + b"expect no leader"), "--quiet", code=1)
        self.zab("run", self.file(whole + b"at 99s expect no leader"), "--quiet", code=1)
        self.zab("run", self.file("version 2\nservers 3\nstart all\nat 5s crash S9"), "--quiet", code=2)
        self.zab("run", self.file(whole + b"expect no leder"), "--quiet", code=2)

    def test_a_hole_in_the_middle_of_a_log_is_not_taken_for_its_end(self):
        data = self.folder() / "data"
        with Serving("--servers", 1, "--data-dir", data) as serving, connected(serving.addresses[0]) as client:
            for i in range(100):
                client.create(f"/n{i}", b"x" * 1000)
        log = next(data.glob("S1/version-2/log.*"))
        with log.open("r+b") as file:
            file.seek(8192)
            file.write(bytes(4096))
        done = self.zab("serve", "--client-port", 0, "--servers", 1, "--data-dir", data, code=2, typed="quit\n")
        self.assertIn(log.name, done.stderr)

    def test_check_accepts_documents_records_and_findings(self):
        names = "lecture", "record-kazoo", "record-killed", "chaos-60", "counterexample"
        self.zab("check", *(STORED / f"{name}.lab" for name in names), STORED / "journal", ROOT / "tests/engine/script/format-1/saved-lesson.lab")
        self.zab("check", STORED / "compared.lab", "--one-language")

    def test_check_still_finds_a_false_expectation_in_a_record(self):
        self.zab("check", self.file((STORED / "record-kazoo.lab").read_bytes() + b"expect no leader\n"), code=1)


class Exports(Files):
    def test_every_branch_has_the_options_and_the_answer_of_a_shared_question(self):
        lesson = self.file(LEADER + QUESTION + 'branch "A"\nrun 1s\nbranch "B"\nrun 2s\n')
        chapters = self.zab("export", lesson, "--markdown", "-").stdout.split("\n## ")
        self.assertEqual([chapter.count("1. S2 — **right answer**") for chapter in chapters], [1, 1])
        self.assertEqual([chapter.count("\n2. S1\n") for chapter in chapters], [1, 1])
        page = self.zab("export", lesson, "--html", "-").stdout
        self.assertEqual(page.count('<li class="right">'), 2 * 2)  # in both languages

    def test_no_page_has_a_users_markup_or_control_characters(self):
        text = r"<h1>x\x1b[2J\x07\x00\x7f\xc2\x9b"
        lesson = self.file(f'title "{text}"\n{CLIENTS}say "{text}"\nC1 set /a "{text}"\nrun until quiet\nC1 get /a\nrun until quiet\n'
                           + QUESTION.replace("Who leads next?", text))
        sheet = lesson.with_name("sheet.html")
        self.zab("worksheet", lesson, "--out", sheet, "--key")
        pages = {"worksheet": sheet.read_text(encoding="utf-8")}
        for form in "html", "svg", "markdown", "mermaid":
            pages[form] = self.zab("export", lesson, f"--{form}", "-").stdout
        for form, page in pages.items():
            with self.subTest(form):
                self.assertFalse(re.search(r"(?<!\\)<h1>x", page))
                self.assertFalse(re.findall(r"[\x00-\x08\x0b-\x1f\x7f-\x9f]", page))


class CodeLists(Files):
    def check(self, rows, *words, code=0):
        win = re.search("zab1:[-\\w]+", (ROOT / "tests/compat/fa970200/codes.csv").read_text("utf-8"))[0]
        data = rows if isinstance(rows, bytes) else rows.encode()
        return self.zab("check", "--codes", self.file(data.replace(b"*", win.encode()), "list.csv"), *words, code=code)

    def test_a_header_in_any_words_is_skipped_and_named(self):
        for header in "Wer,Lösung", "同学,作答", "Who,Question 1":
            done = self.check(header + "\nIvo,*\n")
            self.assertIn("Won: 1 of 1.", done.stdout)
            self.assertRegex(done.stderr, "Line 1 was taken for a header.*" + header.replace(",", " "))

    def test_a_first_student_without_a_code_is_no_header(self):
        for rows in "Uma,\nIvo,*", "Uma\nIvo *", "Uma,u@example.org,ill\nIvo,i@example.org,*", "Uma,B,ill\nIvo,B,*":
            done = self.check(rows, code=1)
            self.assertEqual((done.stdout.splitlines()[-1], done.stderr), ("Won: 1 of 2.", ""), rows)

    def test_a_running_number_makes_no_second_student(self):
        for rows, count in (("1,Ivo,*\n2,Uma,*\n3,Ivo,*", 2), ("4,2026-05-01 9:00,Ivo,*\n7,2026-05-01 9:05,Ivo,*", 1),
                            ("2026001,Ivo,*\n2026002,Ivo,*", 2), ("1,*\n2,*", 2), ("*,Ivo,1\n*,Uma,2\n*,Ivo,3", 2),
                            ("*,Ivo,1,\n*,Uma,2,\n*,Ivo,3,", 2), ("*,Ivo,1,done\n*,Ivo,2,done", 1),
                            ("Homework,,\n,,\nCode,Name,Id\n*,Ivo,1\n*,Ivo,2", 1),
                            ("1.0,Ivo,*\n2.0,Ivo,*", 1), ("46386.3757,Ivo,*\n46386.4012,Ivo,*", 1)):
            self.assertIn(f"Won: {count} of {count}.", self.check(rows).stdout, rows)

    def test_a_header_may_number_its_questions(self):
        for rows in "序号,1、姓名,2、分享码\n1,陈晓,*", "1、姓名,2、分享码\n陈晓,*", "1. Name,2. Code\nIvo,*":
            self.assertIn("Won: 1 of 1.", self.check(rows).stdout, rows)
        for rows in "1、陈晓,请假\n2、李明,*", "陈晓,1班,请假\n李明,2班,*":
            self.assertIn("Won: 1 of 2.", self.check(rows, code=1).stdout, rows)

    def test_what_a_form_adds_to_an_answer_makes_no_second_student(self):
        survey = ("序号,提交答卷时间,所用时间,来源,来源详情,来自IP,1、姓名,2、分享码\n"
                  "1,2026/12/30 9:00:01,35秒,微信,N/A,192.0.2.1(北京-北京),陈晓,*\n"
                  "2,2026/12/30 9:02:01,12秒,链接,N/A,192.0.2.2(北京-北京),陈晓,*\n")
        for rows, count in ((survey, 1), (survey.replace("陈晓", "李明", 1), 2), ("Id,Name,Code\n2,Nia,*\n1,Nia,*", 1),
                            ("2026002,Ivo,*\n2026001,Ivo,*", 2)):
            self.assertIn(f"Won: {count} of {count}.", self.check(rows).stdout, rows)

    def test_a_time_in_any_usual_form_makes_no_second_student(self):
        for time in ("2026-12-30 09:0#:01", "30 Dec 2026 09:0#:01", "30-Dec-26 9:0#", '"Dec 30, 2026 at 9:0# AM EST"',
                     '"Wednesday, 30 December 2026, 9:0# AM"', "2026年12月30日 上午9:0#"):
            for comma in ",", ", ":
                rows = [comma.join((name, time.replace("#", str(i)), "*")) for i, name in enumerate(("Al", "May", "Al"))]
                self.assertIn("Won: 2 of 2.", self.check("\n".join(rows)).stdout, rows)
        self.assertIn("Ivo", self.check("30 Dec 2026 9:01 Ivo,*").stdout)

    def test_another_encoding_is_named_or_refused(self):
        for name, encoding in ("张三", "gbk"), ("Иван", "windows-1251"), ("Šimon", "windows-1252"), ("山田", "shift_jis"):
            rows = f"Al,*\n{name},*".encode(encoding)
            self.assertRegex(self.check(rows, code=2).stderr, r"list\.csv:2: .*UTF-8.*--encoding gbk")
            self.assertIn(f"\t{name}\t", self.check(rows, "--encoding", encoding).stdout)

    def test_a_named_encoding_wins_over_utf8_but_not_over_a_mark(self):
        self.assertIn("\t郑思\t", self.check("郑思,*".encode("gbk"), "--encoding", "gbk").stdout)
        self.assertIn("\t郑思\t", self.check("郑思,*".encode("utf-8-sig"), "--encoding", "gbk").stdout)

    def test_a_wrong_encoding_is_refused(self):
        self.assertRegex(self.check(b"Al,*\n\x81 ,*", "--encoding", "gbk", code=2).stderr, ":2: this is not gbk text")
        self.assertIn("such as gbk", self.check("Al,*", "--encoding", "klingon", code=2).stderr)

    def test_a_script_is_decoded_by_its_mark_or_by_the_option(self):
        script = 'servers 3\nstart all\nsay "北京"\n'
        for encoding in "utf-16", "utf-32", "utf-8-sig":
            self.assertIn("北京", self.zab("run", self.file(script.encode(encoding), "a.lab")).stdout)
        path = self.file(script.encode("gbk"), "a.lab")
        self.assertRegex(self.zab("run", path, code=2).stderr, "a.lab:3:6: .*--encoding gbk")
        self.assertIn("北京", self.zab("run", path, "--encoding", "gbk").stdout)


class Growth(Files):
    def megabytes(self, lines):
        zab = subprocess.Popen([ZAB, "run", self.file(CLIENTS + "".join(lines) + "run until quiet\n"), "--quiet"])
        _, zab.returncode, usage = os.wait4(zab.pid, 0)
        self.assertEqual(zab.returncode, 0)
        return usage.ru_maxrss / 1024

    def test_ten_times_the_requests_in_flight_take_at_most_ten_times_the_memory(self):
        small, large = (self.megabytes(f'C1 set /a "{i}"\n' for i in range(count)) for count in (1500, 15000))
        self.assertLess(large, 10 * small)

    def test_ten_times_the_watches_take_at_most_ten_times_the_memory(self):
        def lines(count):
            return (f"C2 exists /n{i} watch\n" + "run until quiet\n" * (i % 50 == 49) for i in range(count))
        self.assertLess(self.megabytes(lines(25000)), 10 * self.megabytes(lines(2500)))


main()

# SPDX-License-Identifier: GPL-3.0-or-later
"""Every submission gets a row, and a result only if it was really graded."""
import io
import os
import socket
import tarfile
import unittest
import zipfile

from assignments.commands import HAS_SANDBOX, INCOMPLETE, AssignmentCase, assignment, table_rows, write_files
from serving import main

MANIFEST = '{"title": "问候",\n "file": "hello.py"}'
GRADER = """from zab_grading import run


def story(grader):
    client = grader.client()

    def work():
        client.solution.greet(client.zk)
        grader.holder("/")

    grader.wait(client.start("greet()", work).is_set)


run(story)
"""
RIGHT = 'def greet(zk):\n    zk.retry(zk.exists, "/")\n'


def saying(word):
    """A solution whose failure shows that this very file has run."""
    return f"raise Exception('ran ' + {word!r})\n"


def zipped(files):
    data = io.BytesIO()
    with zipfile.ZipFile(data, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, text in files.items():
            archive.writestr(name, text)
    return data.getvalue()


def tarred(name, text):
    data, member = io.BytesIO(), tarfile.TarInfo(name)
    member.size = len(text)
    with tarfile.open(fileobj=data, mode="w:gz") as archive:
        archive.addfile(member, io.BytesIO(text.encode()))
    return data.getvalue()


class CourseCase(AssignmentCase):
    def setUp(self):
        super().setUp()
        self.course = self.folder()
        self.write("hello", {"assignment.json": MANIFEST, "grader.py": GRADER, "task.md": "", "starter.py": RIGHT})

    def write(self, folder, files):
        write_files(self.course / folder, files)

    def grade(self, *words):
        return assignment(self.course, "grade", "--assignment", "hello", *words)

    def expect_table(self, code, wanted, path="class", words=()):
        """`wanted` has a regular expression for each student's result and causes."""
        table = self.folder() / "grades.csv"
        self.expect(self.grade(path, "--csv", table, *words), code,
                    rf"(?s)is one submission\. Submissions: {len(wanted)}\..*The grades are in")
        rows = table_rows(table)
        self.assertCountEqual([row["Student"] for row in rows], wanted)
        for row in rows:
            self.assertRegex(f"{row['Result']}: {row['Causes']}", wanted[row["Student"]])
        return {row["Student"]: row for row in rows}


class Packaging(CourseCase):
    def test_names_and_code_in_another_encoding(self):
        self.write("class", {
            "王五/hello.py".encode("gbk"): RIGHT,
            "赵六.py": ("# coding: utf-8\n# 注释\n" + saying("赵")).encode("gbk"),
            "Müller.py": b'# gr\xfc\xdf\xe9\n"""Gr\xf6\xdfe"""\n' + saying("m").encode(),
            "Bob.PY": saying("b").encode("utf-16"),
            "Cy/HELLO.PY": saying("c"),
            ".Dot.py": saying("d"),
            "._Bob.PY": "",
        })
        others = {"Müller": "ran m", "Bob.PY": "ran b", "Cy": "ran c", ".Dot": "ran d"}
        self.expect_table(INCOMPLETE, {"王五".encode("gbk").decode("utf-8", "replace"): "^not graded: .*name.*--encoding gbk",
                                       "赵六": r"^not graded: .*赵六\.py:3: .*--encoding gbk", **others})
        self.expect_table(0, {"王五": "^passed", "赵六": "ran 赵.*line 3", **others}, words=["--encoding", "gbk"])

    def test_a_section_does_not_pass_as_one_student(self):
        self.write("class", {"A/hello.py": RIGHT, "A/Fay.py": RIGHT + saying("f"), "B/Cy/hello.py": RIGHT, "B/Dee/hello.py": RIGHT,
                             "Eve/hello.py": RIGHT, "Eve/old.py": RIGHT + saying("e")})
        self.expect_table(INCOMPLETE, {"A": "^not graded.*Fay", "B": "^not graded.*several students", "Eve": "^passed"})

    def test_a_moodle_export_packed_or_not(self):
        files = {
            "Ann Lee_1_assignsubmission_file_/hello (1).py": saying("a"),
            "Ann Lee_1_assignsubmission_onlinetext_/onlinetext.html": "",
            "Ann Lee_2_assignsubmission_file/李_hw.py": saying("b"),
            "Cy_3_assignsubmission_file_hw.zip": zipped({"hw/hello.py": "import lib.a", "hw/lib/a.py": saying("c")}),
            "Di_4_assignsubmission_file/Main.java": "",
        }
        self.write("class", files)
        self.write("downloads", {"export.zip": zipped(files)})
        cy, di = "Cy_3_assignsubmission_file_hw.zip", "Di_4_assignsubmission_file"
        for path in "class", "downloads/export.zip":
            rows = self.expect_table(0, {
                "Ann Lee_1_assignsubmission_file_": "ran a", "Ann Lee_1_assignsubmission_onlinetext_": "^no solution",
                "Ann Lee_2_assignsubmission_file": "ran b", cy: "ran c",
                di: "^no solution file: There is no hello.py"}, path)
            self.assertRegex(rows[cy]["File"], f"^{path}/.*hw.zip/hw/hello.py$")
            self.assertIn("Main.java", rows[di]["Other files"])
        self.expect_table(INCOMPLETE, {"export.zip": "^not graded: .*grade it as a class"}, "downloads")

    def test_a_canvas_export(self):
        self.write(".", {"submissions.zip": zipped({
            "leeann_11_501_hello-2.py": "import util",
            "leeann_11_502_util-1.py": saying("a"),
            "李四_LATE_12_503_hw.tar.gz": tarred("./hw/hello.py", saying("b")),
            "anon_aB3xZ_504_hello.py.txt": saying("c"),
            "wudi_14_text.html": "",
        })})
        self.expect_table(0, {"leeann_11_501_hello-2": "ran a", "leeann_11_502_util-1": "^no solution file: .*helper",
                              "李四_LATE_12_503_hw.tar.gz": "ran b", "anon_aB3xZ_504_hello.py.txt": "ran c",
                              "wudi_14_text.html": "^no solution file"}, "submissions.zip")

    def test_names_never_merge_rows(self):
        names = "cs_2024_17_hello", "cs_2024_18_bob", "cs_2025_19_cy", "ada_11_100_hello", "ada_11_200_hello-1"
        self.write("class", {f"{name}.py": saying(name) for name in names})
        self.expect_table(0, {name: f"ran {name}" for name in names})

    def test_names_never_split_a_row(self):
        self.write("class/ada", {"hello.py": saying("a"), "run_1_1_out.txt": "", "run_2_1_out.txt": ""})
        self.expect_table(0, {"ada": "ran a"})

    def test_an_extra_folder_around_the_class_hides_nobody(self):
        for top, folder in ("once", "hw1"), ("twice", "hw1/hw1"):
            self.write(f"{top}/{folder}", {"Cy/hello.py": RIGHT + saying("c"), "Di.py": RIGHT + saying("d")})
            self.expect_table(0, {"Cy": "ran c", "Di": "ran d"}, top)
        self.write("class/hw1", {"Cy/hello.py": RIGHT, "Di.py": ""})
        self.expect_table(INCOMPLETE, {"hw1": "^not graded: .*Di.py"})

    def test_a_class_of_one_keeps_its_row(self):
        self.write("class/ada", {"src/hello.py": "import util", "src/util.py": saying("a"), "test_hello.py": ""})
        self.expect_table(0, {"ada": "ran a"})

    def test_a_test_or_the_starter_code_is_not_taken_for_the_solution(self):
        self.write("class", {"nb/hello.ipynb": '["def greet(zk):"]', "nb/test_hello.py": "",
                             "renamed/starter/hello.py": "", "renamed/张三_hello.py": RIGHT})
        self.expect_table(INCOMPLETE, {"nb": "^not graded: .*hello.ipynb", "renamed": "^not graded: Several"})

    def test_a_helper_module_in_another_encoding(self):
        self.write("class/ada", {"hello.py": "import util", "util.py": saying("赵").encode("gbk")})
        self.expect_table(INCOMPLETE, {"ada": "^not graded: .*util.py:1: "})
        self.expect_table(0, {"ada": "ran 赵"}, words=["--encoding", "gbk"])

    def test_data_files_are_unpacked_too(self):
        reads = "import pathlib\nraise Exception(pathlib.Path(__file__).with_name('n.txt').read_text())"
        self.write("class", {"data.zip": zipped({"hello.py": reads, "n.txt": "my data"})})
        self.expect_table(0, {"data.zip": "my data"})

    def test_a_hidden_folder_gets_a_row_unless_a_tool_made_it(self):
        self.write("class", {".dot/hello.py": saying("d"), ".git/config": ""})
        self.expect_table(0, {".dot": "ran d"})

    def test_a_possible_solution_is_never_passed_over(self):
        self.write("class", {
            "section/ada/hello.py": RIGHT, "section/bob/src/hello.py": "", "section/cy.py": "",
            "again/hello.py": saying("a"), "again/hello-1.py": RIGHT, "two/hello.py": "", "two/final.rar": "Rar!",
            "noext/hello": RIGHT, "text/answer.txt": RIGHT})
        self.expect_table(INCOMPLETE, {
            "section": "^not graded: Several", "again": "^not graded: Several", "two": "^not graded: .*final.rar",
            "noext": "^not graded: .*not a .py file", "text": "^not graded: .*answer.txt"})
        self.expect(self.grade("class/again"), 1, "ran a")

    def test_a_folder_packed_on_chinese_windows(self):
        archive = zipped({"all/NAME/hello.py": saying("a"), "all\\Bo.py": saying("b")})
        self.write(".", {"all.zip": archive.replace(b"NAME", "王五".encode("gbk"))})
        self.expect_table(0, {"王五": "ran a", "Bo": "ran b"}, "all.zip", ["--encoding", "gbk"])

    def test_a_file_without_a_students_name_hides_nobody(self):
        self.write(".", {"all.zip": zipped({"all/Ada.py": saying("a"), "all/hello.py": saying("b")})})
        self.expect_table(0, {"Ada": "ran a", "hello": "ran b"}, "all.zip")

    def test_names_in_an_archive_lead_nowhere_else(self):
        inner = zipped({f"{self.course}/escaped.py": saying("b")})
        self.write(".", {"all.zip": zipped({"...py": saying("a"), "Bo.zip": inner})})
        rows = self.expect_table(0, {"..": "ran a", "Bo.zip": "ran b"}, "all.zip")
        self.assertIn("grades-records", os.path.normpath(rows[".."]["Records"]))
        self.assertFalse((self.course / "escaped.py").exists())

    def test_an_unclear_submission_is_not_graded(self):
        self.write("class", {
            "Eve/backup/hello.py": "", "Eve/final/hello.py": RIGHT,
            "same/final/hello.py": saying("s"), "same/backup/hello.py": saying("s"),
            "section/Ivy.py": RIGHT, "section/Jo.py": RIGHT,
            "cut.zip": zipped({"hello.py": RIGHT})[:50],
            "rar/hw.rar": "Rar!", "rar/test.py": "",
            "large.zip": zipped({"hello.py": " " * 17 * 2**20}),
            "many.zip": zipped({str(number): "" for number in range(10_001)}),
            "nested.zip": zipped({f"{number}.zip": zipped({}) for number in range(11)}),
        })
        (self.course / "class/link.py").symlink_to("nowhere")
        self.expect_table(INCOMPLETE, {
            "Eve": "^not graded: Several.*backup/hello.py.*final/hello.py", "same": "ran s",
            "section": "^not graded: Several.*Ivy.py.*Jo.py",
            "cut.zip": "^not graded: Cannot unpack", "rar": "^not graded: Cannot unpack 'class/rar/hw.rar'",
            "large.zip": "^not graded: .*16 MB", "many.zip": "^not graded: .*10000 files",
            "nested.zip": "^not graded: .*10 archives", "link": "^not graded: .*not a regular file"})
        self.expect(self.grade("class/cut.zip", "--csv", "a.csv"), 2, "Cannot unpack")

    def test_cells_stay_text(self):
        self.write("class", {"0012345.py": saying("\x1bc"), "202512345678/a": "", "12345/a": "", "a\x1bb/a": ""})
        rows = self.expect_table(0, {"'0012345": r"ran \\x1bc", "'202512345678": "^no", "12345": "^no",
                                     r"a\x1bb": "^no"})
        self.assertNotIn("\x1b", "".join(cell for row in rows.values() for cell in row.values()))


class Verdicts(CourseCase):
    def test_a_broken_grader_fails_nobody(self):
        self.write("class", {"Ada.py": RIGHT})
        for old, new, error in [("grader.wait", "grader.wiat", "wiat"), ("grader.holder", "grader.hodler", "hodler"),
                                ("client.zk", "clinet.zk", "clinet"), ("run(story)", "run(", "SyntaxError"),
                                ("client.zk", "'/' + 1", "TypeError"), ("client.zk", "''.fromat()", "fromat"),
                                (", work)", ", work())", "not callable"),
                                ("client.zk", "client.zk.get('/typo')", "NoNodeError"),
                                ('grader.holder("/")', "grader.has_fault and 1 / 0", "ZeroDivisionError")]:
            with self.subTest(new):
                self.write("hello", {"grader.py": GRADER.replace(old, new)})
                self.expect_table(INCOMPLETE, {"Ada": f"^not graded: .*\nThe grader stopped with: .*{error}"})

    def test_a_grader_may_fail_a_solution_with_an_exception(self):
        for check in "assert False, 'rude'", "raise ValueError('rude')":
            self.write("hello", {"grader.py": GRADER.replace('grader.holder("/")', check)})
            self.expect(self.grade("hello/starter.py"), 1, "Fails the basic test: .*rude")

    def test_a_solution_is_judged_by_what_it_does(self):
        talk = "print('FAIL:', 'my note')\n" + r"print('  FAIL: a\n..FAIL: b\rFAIL: c\n\x1b[31mFAIL\x1b[0m: d')" + "\n"
        self.write("class", {"a.py": "", "b.py": "def greet(): pass", "c.py": talk + RIGHT, "d.py": talk + saying("d")})
        self.expect_table(0, {"a": "^failed: .*AttributeError", "b": "^failed: .*TypeError", "c": "^passed",
                              "d": "^failed: .*ran d"})

    def test_a_request_that_the_grader_holds_up_is_not_stuck(self):
        self.write("hello", {"grader.py": """from zab_grading import run


def story(grader):
    [client] = grader.contenders(1)
    client.before_request = lambda sets_watch: [grader.wait(lambda: False) for _ in range(2)]
    assert grader.has_fault or grader.wait(client.start("greet()", lambda: client.call("greet")).is_set), "stuck"


run(story)
"""})
        self.expect(self.grade("hello/starter.py", "--budget", 1), 2, "No fault could be tried")

    def test_an_incomplete_grading_has_its_own_exit_code(self):
        self.write("class", {"Ada.py": RIGHT, "Bo.py": ""})
        self.expect(self.grade("class/Ada.py", "--budget", 1), INCOMPLETE, "^Incomplete")
        self.expect(self.grade("class/Ada.py", "class/Bo.py", "--budget", 1), 1, "Not passed")
        self.expect_table(INCOMPLETE, {"Ada": "^not graded", "Bo": "^failed"}, words=["--budget", "1ms"])

    def test_the_table_has_all_students_from_the_start(self):
        copies = f"import shutil\nshutil.copy({str(self.course / 'a.csv')!r}, {str(self.course / 'early.csv')!r})"
        self.write("class", {"Ada.py": copies, "Bo/notes.txt": ""})
        self.grade("class", "--csv", "a.csv", "--no-sandbox")
        self.assertEqual([row["Result"] for row in table_rows(self.course / "early.csv")], ["not graded"] * 2)


class Separation(CourseCase):
    def test_a_classmates_file_is_out_of_reach(self):
        self.write("class", {
            "Ada.py": RIGHT, "Ben.py": "from Ada import greet", "Eve.py": RIGHT,
            "Dan.py": "import pathlib\npathlib.Path(__file__).with_name('Eve.py').write_text('')\n" + RIGHT})
        for words in [], ["--no-sandbox"]:
            self.expect_table(0, {"Ada": "^passed", "Ben": "^failed.*No module named 'Ada'", "Dan": "^passed", "Eve": "^passed"},
                              words=words)

    def test_a_link_to_a_classmate_is_not_followed(self):
        self.write("class", {"Ada/hello.py": RIGHT, "Ben/notes.txt": ""})
        (self.course / "class/Ben/hello.py").symlink_to("../Ada/hello.py")
        self.expect_table(INCOMPLETE, {"Ada": "^passed", "Ben": "^not graded"})

    def test_a_students_uploads_stay_together(self):
        self.write("class", {"leeann_11_501_hello.py": "import util", "leeann_11_502_util.py": "import deep",
                             "leeann_11_503_deep.py": saying("a")})
        table = self.folder() / "grades.csv"
        self.grade("class", "--csv", table)
        self.assertIn("ran a", table_rows(table)[0]["Causes"])

    @unittest.skipUnless(HAS_SANDBOX, "bubblewrap does not work here")
    def test_the_sandbox_hides_files_ports_and_tokens(self):
        self.write(".", {"exam.txt": "secret", "hello/class/Ada.py": RIGHT})
        server = self.keep(socket.create_server(("127.0.0.1", 0)))
        tries = {"read": f"open({str(self.course / 'exam.txt')!r})",
                 "peek": f"open({str(self.course / 'hello/class/Ada.py')!r})",
                 "write": f"open({str(self.course / 'hello/grader.py')!r}, 'a')",
                 "connect": f"import socket; socket.create_connection({server.getsockname()!r})",
                 "token": "import os; os.environ['MY_TOKEN']"}
        self.write("hello/class", {name + ".py": code + "\n" + RIGHT for name, code in tries.items()})
        for words, result in ([], "failed"), (["--no-sandbox"], "passed"):
            table = self.folder() / "grades.csv"
            assignment(self.course, "grade", "hello/class", "--assignment", "hello", "--csv", table, *words, MY_TOKEN="1")
            self.assertEqual({row["Student"]: row["Result"] for row in table_rows(table)},
                             {"Ada": "passed", **dict.fromkeys(tries, result)})

    @unittest.skipUnless(HAS_SANDBOX, "bubblewrap does not work here")
    def test_without_bubblewrap_a_class_is_refused(self):
        self.write("class", {"Ada.py": RIGHT})
        done = assignment(self.course, "grade", "class", "--assignment", "hello", "--csv", "grades.csv", PATH="")
        self.expect(done, 2, "--no-sandbox")
        self.assertFalse((self.course / "grades.csv").exists())


class OwnAssignments(CourseCase):
    def test_a_race_in_the_story_is_named(self):
        story = """from zab_grading import run

def story(grader):
    first, second = grader.contenders(2)
    order = [first, second] if ORDER else [second, first]
    for client in order:
        grader.wait(client.start("greet()", lambda: client.call("greet")).is_set)

run(story)
"""
        self.write("one", {"hello.py": 'def greet(zk):\n    zk.retry(zk.create, "/a", sequence=True)\n'})
        for order, has_race in ("True", False), ("not grader.has_fault", True):
            self.write("hello", {"grader.py": story.replace("ORDER", order)})
            self.assertEqual("depends on timing" in self.grade("one").stdout, has_race, order)

    def test_a_manifest_is_read_or_its_mistake_is_named(self):
        for manifest, code, text in [(MANIFEST.encode("utf-16"), 0, "问候"), (MANIFEST.encode("utf-8-sig"), 0, "问候"),
                                     (MANIFEST.encode("gbk"), 2, "assignment.json:1: this is not UTF-8"),
                                     (MANIFEST.replace("}", ",}"), 2, "not valid JSON near line 2, column 2[01]")]:
            self.write("hello", {"assignment.json": manifest})
            self.expect(assignment(self.course, "start", "hello", self.folder()), code, text)

    def test_a_started_folder_moves_alone_or_with_its_assignment(self):
        old = self.course / "old"
        old.mkdir()
        (self.course / "hello").rename(old / "hello")
        for name in "alone", "together":
            self.expect(assignment(old, "start", "hello", name), 0, "hello.py")
        self.expect(assignment((old / "alone").rename(self.course / "alone"), "grade"), 0, "^Passed")
        self.expect(assignment(old.rename(self.course / "new") / "together", "grade"), 0, "^Passed")


main()

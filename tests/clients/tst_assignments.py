# SPDX-License-Identifier: GPL-3.0-or-later
"""`zab assignment`, as students and lecturers use it. With ZAB_ALL=1, every solution meets every fault."""
import re
import shlex
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor

from assignments.commands import INCOMPLETE, AssignmentCase, assignment, table_rows
from assignments.mistakes import ALSO_RIGHT, FILES, WRONG, Solution
from serving import ALL, ROOT, ZAB, main, sample_of

NO_FAILURE = (0, r"^Passed\. ") if ALL else (INCOMPLETE, r"^Incomplete\. ")


class Graders(AssignmentCase):
    def grade_each(self, solutions, words_for):
        """Most of a short grading is waiting, so several run at once."""

        def grade(solution):
            folder = self.started(solution.assignment)
            (folder / FILES[solution.assignment]).write_text(solution.text())
            begin = time.monotonic()
            done = assignment(folder, "grade", *([] if ALL else words_for(solution)))
            if ALL:
                last = (done.stdout or done.stderr).splitlines()[-1]
                print(f"{time.monotonic() - begin:5.1f} s  {solution.assignment}, {solution.name}: {last}", flush=True)
            return done

        with ThreadPoolExecutor(1 if ALL else 4) as pool:
            return zip(solutions, list(pool.map(grade, solutions)))

    def test_right_solutions_pass(self):
        references = [Solution(name, "reference") for name in FILES]
        # A request that depends on a race may not come again, so a single fault might find no place.
        for solution, done in self.grade_each(references + sample_of(ALSO_RIGHT, 4), lambda _: ["--budget", 3]):
            with self.subTest(f"{solution.assignment}, {solution.name}"):
                self.expect(done, *NO_FAILURE)

    def test_wrong_solutions_fail_with_the_right_explanation(self):
        def only(solution):
            return ["--only", solution.fault] if solution.fault else ["--budget", 1]

        for solution, done in self.grade_each(sample_of(WRONG, 3), only):
            with self.subTest(f"{solution.assignment}, {solution.name}"):
                start = "Fails when .*" if solution.fault else "^Fails the basic test: .*"
                self.expect(done, 1, start + solution.explanation)

    def test_a_fault_that_never_reaches_the_solution_is_not_blamed(self):
        folder = self.started("election")
        flaky = "\nimport os\nif os.environ['ZAB_FAULT']:\n    def run_election(*_):\n        raise ValueError('by chance')\n"
        (folder / FILES["election"]).write_text(Solution("election", "reference").text() + flaky)
        for fault in "on create /election lose request", "on create /never lose request":  # the grader's own, and nobody's
            with self.subTest(fault):
                self.expect(assignment(folder, "grade", "--only", fault), 1, "^Fails the basic test: .*ValueError")

    def test_a_fault_at_the_solutions_own_request_is_reported_first(self):
        """A crash of the leader at the grader's create reaches the solution only by a race. This one always loses."""
        folder = self.started("lock")
        wrong = next(one for one in WRONG if one.name == "does not retry")
        for error in "ConnectionLoss", "ConnectionClosedError":  # the same cause as the later faults, and another
            with self.subTest(error):
                (folder / "lock.py").write_text(
                    wrong.text() + "import os, kazoo\nif os.environ['ZAB_FAULT'].startswith('on create /lock crash'):\n"
                    f"    def lose(_):\n        raise kazoo.exceptions.{error}()\n    Lock.wait_for_turn = lose\n")
                self.expect(assignment(folder, "grade", "--budget", 5), 1,
                            r"(?s)^Fails when its first create of /lock/\*-lock- is lost: .*Runs that failed: 2 of 6")


class Students(AssignmentCase):
    def test_the_starter_code_fails_in_both_languages(self):
        for name, english, chinese in [("lock", "C201 and C202 both hold the lock", "C201 和 C202 同时持有锁"),
                                       ("election", "C201 and C202 both lead", "C201 和 C202 同时是 leader"),
                                       ("config-watcher", "it sets no watch", "程序没有设置监听")]:
            self.assertIn(name, assignment(ROOT, "list").stdout)
            self.expect(assignment(self.started(name), "grade"), 1, english)
            folder = self.started(name, "--lang", "zh_CN")
            self.assertIn("评分", (folder / "task.md").read_text(encoding="utf-8"))
            self.expect(assignment(folder, "grade", "--lang", "zh_CN"), 1, chinese)

    def test_a_failure_can_be_watched_and_repeated(self):
        folder = self.started("lock")
        wrong = next(one for one in WRONG if one.name == "does not retry")
        (folder / "lock.py").write_text(wrong.text() + "print('my own output')\n")
        done = assignment(folder, "grade", "--budget", 8, http_proxy="http://127.0.0.1:1")
        self.expect(done, 1, r"Not passed. Runs that failed: \d of \d")
        record = shlex.split(re.search("Watch it: zablab (.*)", done.stdout)[1])
        subprocess.run([ZAB, "run", *record, "--quiet"], cwd=folder, capture_output=True, check=True)
        again = assignment(folder, *shlex.split(re.search("Repeat it: zab assignment (.*)", done.stdout)[1]))
        self.expect(again, 1, re.escape(done.stdout.splitlines()[0]) + r"\n  \| my own output")
        self.assertEqual({path.name for path in folder.iterdir()}, {".zab-assignment", "lock.py", "records", "task.md"})

    def test_the_record_repeats_the_sentence_of_the_report(self):
        folder = self.started("lock")
        sentence = assignment(folder, "grade").stdout.splitlines()[0]
        self.assertIn(sentence, (folder / "records/failure-1.lab").read_text(encoding="utf-8"))

    def test_start_never_overwrites(self):
        folder = self.folder()
        (folder / "lock").mkdir()
        (folder / "lock/lock.py").write_text("my work")
        self.expect(assignment(folder, "start", "lock"), 2, "lock.py' already exists, so nothing was written")
        self.assertEqual([path.read_text() for path in (folder / "lock").iterdir()], ["my work"])

    def test_bad_input_gets_one_sentence(self):
        empty, started = self.folder(), self.started("lock")
        for folder, words, text in [
            (empty, [], "Usage: zab assignment list"),
            (empty, ["start", "lok"], r"'lok' is neither a built-in assignment \(config-watcher, election, lock\)"),
            (empty, ["start", "lock", "--csv", "a.csv"], "--csv works only with"),
            (started, ["grade", "--java"], "--java works only with"),
            (empty, ["start", ROOT / "tests/compat/c357f677/counter", "--java"], "only for Python"),
            (empty, ["grade"], "Which assignment is this"),
            (empty, ["grade", "--assignment", "lock"], "There is no lock.py"),
            (empty, ["grade", ".", "--assignment", "lock", "--csv", "a.csv"], "There are no submissions"),
            (started, ["grade", ".", "--csv", "a.csv"], "--assignment NAME"),
            (started, ["grade", ".", "--assignment", "lock", "--csv", "lock.py"], "ending in .csv"),
            (started, ["grade", ".", "--assignment", "lock", "--csv", "no/a.csv"], "Cannot write"),
            (started, ["grade", "--python", "no-python"], "'no-python' is not Python 3.8"),
        ]:
            with self.subTest(" ".join(map(str, words))):
                self.expect(assignment(folder, *words), 2, rf"^zab: .*{text}.*\n\Z")
        self.expect(assignment(started, "grade", ZAB_PYTHON="", PATH=str(empty)), 2, "apt install python3-kazoo.*pip")


class Lecturers(AssignmentCase):
    def test_a_class_is_graded_into_a_table(self):
        folder = self.folder()
        right = Solution("lock", "reference").text()
        for path, text in {
            "=1+1.py": "class Lock(\n",
            "exits/lock.py": "import os\nos._exit(0)\n",
            "hangs/lock.py": "import time\ntime.sleep(1000)\n",
            "own grader/lock.py": "",
            "own grader/grader.py": "",
            "own grader/zab_grading.py": "raise SystemExit(0)",
            "own grader/.zab-assignment": str(folder / "class/own grader"),
            "report.pdf": "",
            '张三, "Sam"/homework/lock.py': right,
        }.items():
            (folder / "class" / path).parent.mkdir(parents=True, exist_ok=True)
            (folder / "class" / path).write_text(text)
        done = assignment(folder, "grade", "class", "--assignment", "lock", "--csv", "grades.csv", "--budget", 1)
        self.expect(done, 3, "The grades are in grades.csv")
        self.assertTrue((folder / "grades.csv").read_bytes().startswith(b"\xef\xbb\xbf"))
        rows = table_rows(folder / "grades.csv")
        self.assertEqual([(row["Student"], row["Result"], row["Runs passed"], row["Runs"]) for row in rows], [
            ("'=1+1", "failed", "0", "1"), ("exits", "failed", "0", "1"), ("hangs", "failed", "0", "1"),
            ("own grader", "failed", "0", "1"), ("report.pdf", "no solution file", "0", "0"),
            ('张三, "Sam"', "incomplete", "2", "2")])
        causes = ["SyntaxError", "SystemExit", "importing lock.py does not finish", "no attribute 'Lock'"]
        for row, cause in zip(rows, causes):
            self.assertIn(cause, row["Causes"])
            self.assertTrue((folder / row["Records"]).is_file())
        self.expect(assignment(folder, "grade", "class/own grader"), 2, "Which assignment is this")
        self.assertGreater(int(rows[-1]["Not tried"]), 50)

        table = (folder / "grades.csv").read_bytes()
        (folder / "again").mkdir()
        (folder / "again/exits.py").write_text(right)
        again = ["grade", "again", "--assignment", "lock", "--budget", 1, "--csv"]
        self.expect(assignment(folder, *again, "grades.csv"), 2, "'grades.csv' already exists")
        self.expect(assignment(folder, *again, "second.csv"), 3, "exits: incomplete")
        self.assertEqual((folder / "grades.csv").read_bytes(), table)
        self.assertTrue((folder / rows[1]["Records"]).is_file())

    def test_a_changed_copy_is_a_new_assignment(self):
        """Its grader allows recipes, which also shows that kazoo's own lock gets no false alarm."""
        folder = self.folder()
        self.expect(assignment(folder, "copy", "lock", "ours"), 0, "zab assignment start ours")
        grader = folder / "ours/grader.py"
        create = "self.grader.create(PATH)"
        allowing = create + "; self.grader.allows_recipes = True"
        grader.write_text(grader.read_text("utf-8").replace(create, allowing), "utf-8")
        self.expect(assignment(folder, "start", "ours", "mine"), 0, "cd mine")
        (folder / "mine/lock.py").write_text("from kazoo.recipe.lock import Lock\n")
        self.expect(assignment(folder / "mine", "grade", *([] if ALL else ["--budget", 4])), *NO_FAILURE)
        grader.write_text("import no_such_module\n")
        self.expect(assignment(folder / "mine", "grade"), 2, "The grader gave no verdict")
        (folder / "ours/assignment.json").write_text('{"title": "Ours", "file": "../lock.py"}')
        self.expect(assignment(folder, "start", "ours", "other"), 2, 'the key "file" must have')
        (folder / "ours/assignment.json").write_text('{"file": "lock.py"}')
        self.expect(assignment(folder, "start", "ours", "other"), 2, 'the key "title" must have')

    def test_contenders_also_start_after_the_graders_first_request(self):
        """They cannot be forked then, so they start as they do on Windows and macOS."""
        folder = self.folder()
        self.expect(assignment(folder, "copy", "lock", "ours"), 0, "zab assignment start ours")
        grader, start = folder / "ours/grader.py", "self.clients = grader.contenders(4)"
        self.assertIn(start, grader.read_text("utf-8"))
        grader.write_text(grader.read_text("utf-8").replace(start, "grader.create(PATH); " + start), "utf-8")
        (folder / "lock.py").write_text(Solution("lock", "reference").text() + "print('FAIL: my own output')\n")
        self.expect(assignment(folder, "grade", "lock.py", "--assignment", "ours", "--budget", 1), INCOMPLETE, "^Inc")

    def test_the_example_in_the_manual_works(self):
        for page in "docs/assignments.md", "docs/zh_CN/assignments.md":
            folder = self.folder()
            self.expect(assignment(folder, "copy", "lock", "counter"), 0, "Edit the files")
            for name, code in re.findall(r"```python\n# (\S+)\n(.*?)```", (ROOT / page).read_text("utf-8"), re.S):
                (folder / name).write_text(code, "utf-8")
            (folder / "counter/assignment.json").write_text('{"title": "A counter", "file": "counter.py"}')
            self.expect(assignment(folder, "start", "counter", "mine"), 0, "counter.py")
            done = assignment(folder / "mine", "grade", "--only", "on setData /counter lose reply")
            self.expect(done, 1, "the counter is 2 after one increment")


main()

# SPDX-License-Identifier: GPL-3.0-or-later
"""The assignments in Java. With ZAB_ALL=1, the reference solutions meet every fault."""
import os
import pathlib
import shutil
import signal
import subprocess
import sys
import unittest
import unittest.mock

from assignments.commands import INCOMPLETE, AssignmentCase, assignment, table_rows, write_files
from assignments.mistakes import JAVA_FILES, WRONG_JAVA, Solution
from serving import ALL, ROOT, ZAB, main, sample_of, until

sys.path.append(str(ROOT / "resources/assignments"))
import zab_java_build  # noqa: E402
import zab_submissions  # noqa: E402

needs_java = unittest.skipUnless(shutil.which("javac") and zab_java_build.DEBIAN_JAR.exists(),
                                 "a JDK and the package libzookeeper-java are needed")


def saying(word, name="Lock", head=""):
    """A solution whose failure shows that this very file has run."""
    return f'{head}\npublic class {name} {{ {name}(String a, String b) {{ throw new Error("ran " + {word}); }} }}\n'


@needs_java
class Grading(AssignmentCase):
    def expect_class(self, name, files, wanted, *words):
        """One table for several solutions, which then share what is compiled for the grader."""
        folder = self.folder()
        write_files(folder / "class", files)
        done = assignment(folder, "grade", "class", "--assignment", name, "--csv", "grades.csv", *words)
        self.expect(done, 3 if "incomplete" in done.stdout else 0, "The grades are in")
        rows = {row["Student"]: row for row in table_rows(folder / "grades.csv")}
        self.assertCountEqual(rows, wanted)
        for student, row in rows.items():
            with self.subTest(f"{name}, {student}"):
                self.assertRegex(f"{row['Result']}: {row['Causes']}", wanted[student])
        return rows

    def test_references_pass_and_mistakes_get_the_right_explanation(self):
        for name, fault, starter in sample_of([("config-watcher", "on getData /config lose reply", "it sets no watch"),
                                               ("lock", "on create /lock/* lose reply", "both hold the lock"),
                                               ("election", "on create /election/* expire session", "both lead")], 3):
            wrong = sample_of([one for one in WRONG_JAVA if one.assignment == name], 3)
            files = {f"{one.name}.java": one.text(JAVA_FILES) for one in [Solution(name, "reference"), *wrong]}
            files["starter.java"] = (self.started(name, "--java", "--lang", "zh_CN") / JAVA_FILES[name]).read_bytes()
            wanted = {one.name: ("^failed: Fails when .*" if one.fault else "^failed: Fails the basic test: .*")
                      + one.explanation for one in wrong}
            wanted.update(reference="^incomplete: $", starter=f"^failed: Fails the basic test: .*{starter}")
            self.assertEqual(self.expect_class(name, files, wanted, "--only", fault)["reference"]["Runs passed"], "2")

    @unittest.skipUnless(ALL, "needs ZAB_ALL=1")
    def test_references_pass_with_every_fault(self):
        for name, file in JAVA_FILES.items():
            folder = self.started(name, "--java")
            (folder / file).write_text(Solution(name, "reference").text(JAVA_FILES))
            self.expect(assignment(folder, "grade", "--budget", "9m"), 0, r"^Passed\. ")

    def test_a_class_mixes_languages_packages_and_encodings(self):
        rows = self.expect_class("lock", {
            "Ada.py": "raise Exception('ran Python')",
            "张三/src/main/java/cn/hw/Lock.java": saying('Util.NAME + "三"', head="package cn.hw; // 注释").encode("gbk"),
            "张三/Util.java": 'package cn.hw; class Util { static String NAME = "张"; }'.encode("utf-8-sig"),
            "张三/src/test/java/LockTest.java": "import org.junit.Test; class LockTest { Lock lock; }",
            "Bo.java": saying("missing"),
            "Cy/Lock.java": "public class Lock { Lock(String a, String b) { System.exit(0); } }",
        }, {"Ada": "^failed: .*ran Python", "张三": r"^failed: .*ran 张三 \(Lock.java, line 2\)",
            "Bo": "^failed: Does not compile: Lock.java:2: error: cannot find symbol.*variable missing",
            "Cy": "^failed: .*its process exits with code 0"}, "--encoding", "gbk")
        self.assertEqual((rows["Bo"]["Runs passed"], rows["Bo"]["Runs"]), ("0", "1"))

    def test_a_student_sees_the_compilers_message(self):
        folder = self.started("lock", "--java")
        self.assertIn("new ZooKeeper(hosts", (folder / "task.md").read_text("utf-8"))
        (folder / "Lock.java").write_text("public class Lock { int a = 1 }")
        self.expect(assignment(folder, "grade"), 1, r"^Does not compile: .*';' expected\n.*\n  \| public class Lock")
        self.assertEqual({path.name for path in folder.iterdir()}, {".zab-assignment", "Lock.java", "task.md"})

    def test_the_starters_and_the_graders_code_are_java_8(self):
        shared = ROOT / "resources/assignments"
        # The provider is for SLF4J 2, which Debian does not have.
        own = [file for file in shared.glob("*.java") if file.name != "ZabLoggerProvider.java"]
        files = [*own, *(self.started(name, "--java") / file for name, file in JAVA_FILES.items())]
        subprocess.run(["javac", "-J-XX:TieredStopAtLevel=1", "--release", "8", "-nowarn", "-proc:none", "-cp",
                        zab_java_build.DEBIAN_JAR, "-d", self.folder(), *files], check=True)


class Interruptions(AssignmentCase):
    def expect_no_process_after_ctrl_c(self, name, text):
        """The solution makes the file `running`, and then never returns."""
        def processes():
            found = []
            for file in pathlib.Path("/proc").glob("[0-9]*/environ"):
                try:
                    found += [file] * (f"TEST_MARK={folder}".encode() in file.read_bytes())
                except OSError:
                    pass
            return found

        folder = self.folder()
        (folder / name).write_text(text)
        with subprocess.Popen([ZAB, "assignment", "grade", name, "--assignment", "lock"], cwd=folder,
                              env={**os.environ, "ZAB_PYTHON": sys.executable, "TEST_MARK": str(folder)}) as zab:
            until(lambda: (folder / "running").exists(), 300)
            zab.send_signal(signal.SIGINT)
        self.assertTrue(until(lambda: not processes()))

    def test_python(self):
        self.expect_no_process_after_ctrl_c("lock.py", "open('running', 'w')\nwhile True: pass")

    @needs_java
    def test_java(self):
        self.expect_no_process_after_ctrl_c("Lock.java", """public class Lock { Lock(String a, String b) throws Exception {
            new java.io.File("running").createNewFile(); while (true) { } } }""")


class Tools(AssignmentCase):
    def test_without_a_jdk_only_java_is_not_graded(self):
        folder = self.folder()
        write_files(folder / "class", {"Ada.java": saying(1), "Bo.py": ""})
        grade = ["grade", "--assignment", "lock"]
        none = {"PATH": str(folder), "JAVA_HOME": ""}
        self.expect(assignment(folder, *grade, "class/Ada.java", **none), 2, "needs a JDK.*apt install default-jdk")
        self.expect(assignment(folder, *grade, "class", "--csv", "a.csv", "--no-sandbox", **none), INCOMPLETE,
                    "Ada: not graded\n  Grading Java needs a JDK.*\n.*Bo: failed")

    def test_zookeepers_jars_are_found_or_asked_for(self):
        home = self.folder()
        wanted = ["slf4j-api-1.7.30.jar", "zookeeper-3.9.2.jar", "zookeeper-jute-3.9.2.jar"]
        write_files(home / "lib", dict.fromkeys([*wanted, "logback-classic-1.2.13.jar", "curator-recipes.jar"], ""))

        def jars(**variables):
            with unittest.mock.patch.dict(os.environ, variables, clear=True):
                with unittest.mock.patch.object(zab_java_build, "DEBIAN_JAR", home / "zookeeper.jar"):
                    return [os.path.basename(one) for one in zab_java_build.find_jars()]

        self.assertEqual(jars(ZOOKEEPER_HOME=str(home), CLASSPATH="."), wanted)
        self.assertEqual(jars(CLASSPATH=f"{home}/lib/*"), wanted)
        self.assertEqual(jars(CLASSPATH=f"{home}/lib/{wanted[1]}", ZOOKEEPER_HOME=str(home)), wanted[1:2])
        self.assertRaisesRegex(zab_java_build.Problem, "libzookeeper-java.*ZOOKEEPER_HOME.*CLASSPATH", jars)


class Submissions(AssignmentCase):
    def rows(self, files):
        """For each student, the Java files that would be compiled with the solution first, or the kind of trouble."""
        folder, wanted = self.folder(), zab_submissions.Wanted("lock.py", "Lock.java")
        write_files(folder, files)
        entries = zab_submissions.class_in(zab_submissions.Entry.on_disk(folder, "class"), "none", wanted)[1]
        found = {}
        for row in (zab_submissions.row_of(one, entries, wanted, str(self.folder())) for one in entries):
            file = pathlib.Path(row.get("file", ""))
            others = sorted(one.name for one in file.parent.glob("*.java") if one != file and file.suffix == ".java")
            found[row["student"]] = row["trouble"][0] if "trouble" in row else [file.name, *others]
        return found

    def test_the_solution_is_found_or_not_guessed(self):
        self.assertEqual(self.rows({
            "renamed/ZkLock.java": saying(1, "ZkLock"), "renamed/ZkLockTest.java": "class ZkLockTest { }",
            "notepad/Lock.java.txt": saying(1).encode("utf-16"),
            "with a script/Lock.java": saying(1), "with a script/plot.py": "",
            "with a demo/answer.py": "", "with a demo/Main.java": "class Main { } // class Lock",
            "both/Lock.java": saying(1), "both/lock.py": "",
            "two/starter/Lock.java": saying(1), "two/张三.java": saying(2),
            "compiled/Lock.class": "", "text/answer.txt": saying(1), "nothing/report.pdf": "",
            "ann_11_501_Lock-1.java": saying(1), "ann_11_502_Util.java": "class Util { }",
        }), {"renamed": ["ZkLock.java", "ZkLockTest.java"], "notepad": ["Lock.java"], "with a script": ["Lock.java"],
             "with a demo": ["lock.py"], "both": "several", "two": "several", "compiled": "misnamed",
             "text": "misnamed", "nothing": "missing", "ann_11_501_Lock-1": ["Lock.java", "Util.java"],
             "ann_11_502_Util": "helper"})

    def test_an_extra_folder_around_the_class_hides_nobody(self):
        self.assertCountEqual(self.rows({"hw/Ada.java": saying(1), "hw/Bo/Lock.java": saying(2)}), ["Ada", "Bo"])
        self.assertCountEqual(self.rows({"hw/Ada.java": saying(1), "hw/Bo.py": "class Lock: pass"}), ["Ada", "Bo"])
        self.assertCountEqual(self.rows({"Ada/src/Lock.java": saying(1), "Ada/pom.xml": ""}), ["Ada"])


main()

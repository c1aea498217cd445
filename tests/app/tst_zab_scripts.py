# SPDX-License-Identifier: GPL-3.0-or-later
"""`zab run` on scripts with comments in a legacy encoding, and on scripts that ask about their past repeatedly."""
import pathlib
import subprocess
import sys

sys.path.insert(0, str(pathlib.Path(__file__).parents[1] / "clients"))
from serving import ZAB, Case, main  # noqa: E402

READY = b"servers 3\nstart all\nrun until quiet\nC1 connect S1\nrun until quiet\nC1 create /a\nrun until quiet\n"
CHANGE = b'C1 get /a watch\nC1 set /a "x"\nrun until C1 callback NodeDataChanged /a\n'
COMMENTS = "三台服务器".encode("gbk"), "größer".encode("cp1252"), b"\xb0\xc2\x85\xb1"


class Scripts(Case):
    def zab(self, text, code=0, name="a.lab"):
        file = self.folder() / name
        file.write_bytes(text)
        done = subprocess.run([ZAB, "run", name], cwd=file.parent, capture_output=True, encoding="utf-8", timeout=300)
        self.assertEqual(done.returncode, code, done.stdout[-500:] + done.stderr)
        return done.stdout + done.stderr

    def test_comments_may_have_any_encoding(self):
        files = ("a.lab", b"#@\r\nservers 3 # @\nstart all\n# @"), ("zoo.cfg", b"#@\ndataDir=/d\n! @\nclientPort=1\n")
        for name, text in files:
            for comment in COMMENTS:
                self.assertEqual(self.zab(text.replace(b"@", comment), name=name), self.zab(text, name=name))

    def test_a_comment_is_not_blamed_for_another_mistake(self):
        for mistake in b"strat all", b"run 2,5s":
            text = b"# @\nservers 3\n" + mistake + b" # @\n"
            self.assertEqual(self.zab(text.replace(b"@", COMMENTS[0]), 2), self.zab(text, 2))
        self.assertIn("a.lab:3:7: this is not UTF-8 text", self.zab(b'# \xff\nservers 3\nsay "#\xff"\n', 2))

    def test_expectations_see_what_happened_between_them(self):
        never, twice = b"expect C1 no callback NodeDataChanged /a\n", b"expect C1 callback NodeDataChanged /a times 2\n"
        self.zab(READY + never + CHANGE * 2 + twice * 2)
        self.zab(READY + never + CHANGE + never, 1)
        self.zab(READY + CHANGE * 2 + twice + CHANGE + twice, 1)

    def test_expectations_forget_what_was_undone(self):
        called = b"expect C1 callback NodeDataChanged /a\n"
        undone = READY + CHANGE + called + b"step back\nfreeze C1\nrun 5s\n"
        self.zab(undone)
        self.zab(undone + called, 1)


main()

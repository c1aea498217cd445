# SPDX-License-Identifier: GPL-3.0-or-later
"""The manual is true: its examples run and print what it shows, its links lead somewhere, and it uses our words.

ZAB_PAGES="docs/tour.md README.md" checks only these pages.
"""
import os
import re
import sys
import tempfile
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "docs/tools"))
from pages import IMAGE, ROOT, all_pages, output_of, shell, with_fresh_output  # noqa: E402

BUILD = Path(os.environ["ZAB"]).resolve().parent
PAGES = [ROOT / name for name in os.environ.get("ZAB_PAGES", "").split()] or all_pages()
FENCE = re.compile(r"^ *```(\w*)\n(.*?)^ *```$", re.M | re.S)
LINK = re.compile(r"(!?)\[[^\n]*?\]\(([^)\s]+)\)")


def read(page):
    return page.read_text(encoding="utf-8")


def prose(page):
    return re.sub(r"<!--.*?-->|`[^`\n]*`", "", FENCE.sub("", read(page)), flags=re.S)


def anchors(page):
    headings = re.findall(r"^#+ (.*)$", FENCE.sub("", read(page)), re.M)
    return {re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-") for heading in headings}


def links(page):
    """Whether it is an image, its file and its anchor."""
    for image, target in LINK.findall(prose(page)):
        if ":" not in target:
            path, _, anchor = target.partition("#")
            yield bool(image), (page.parent / path).resolve() if path else page, anchor


def banned(column):
    rows = [line.split("|") for line in read(ROOT / "translations/README.md").splitlines() if line.count("|") == 5]
    return "|".join(re.escape(word) for row in rows for word in re.findall("`(.*?)`", row[column]))


def missing_line(shown, printed):
    """The first shown line that is not printed, in order. Spacing does not count, and "..." is any text."""
    lines = iter(" ".join(line.split()) for line in printed.splitlines())
    for line in shown.splitlines():
        pattern = ".*".join(re.escape(" ".join(part.split())) for part in line.split("..."))
        if line.strip(" .") and not any(re.fullmatch(pattern, candidate) for candidate in lines):
            return line
    return None


def gif_seconds(gif: bytes) -> float:
    """Adds up the frames' delays. It walks the blocks, because pixel data can look like a delay."""
    def palette_size(flags: int) -> int:
        return 3 * (2 << (flags & 7)) if flags & 0x80 else 0

    at, hundredths = 13 + palette_size(gif[10]), 0
    while gif[at] != ord(";"):
        if gif[at:at + 2] == b"!\xf9":
            hundredths += int.from_bytes(gif[at + 4:at + 6], "little")
        at += 2 if gif[at] == ord("!") else 11 + palette_size(gif[at + 9])
        while gif[at]:
            at += 1 + gif[at]
        at += 1
    return hundredths / 100


class Docs(unittest.TestCase):
    def each_page(self, check):
        for page in PAGES:
            with self.subTest(f'ZAB_PAGES={page.relative_to(ROOT)} ./lab test tst_docs'):
                check(page)

    def check_console(self, block, folder):
        for command, shown in re.findall(r"^\$ ((?:.*\\\n)*.*)\n((?:(?!\$ ).*\n)*)", block, re.M):
            done = shell(command, BUILD, folder)
            status = re.search(r"# (?:exit code|退出码) (\d)$", command)
            self.assertEqual(done.returncode, int(status[1]) if status else 0, f"{command}\n{done.stdout[-2000:]}")
            self.assertIsNone(missing_line(shown, done.stdout), f"{command} prints:\n{done.stdout[-4000:]}")

    def check_examples(self, page):
        with tempfile.TemporaryDirectory() as name:
            folder = Path(name)
            (folder / "resources").symlink_to(ROOT / "resources")
            for language, block in FENCE.findall(read(page)):
                named = re.match(r"# ([\w.-]+\.(?:lab|cfg))\n", block)
                if named or language == "lab":
                    (folder / (named[1] if named else "example.lab")).write_text(block, encoding="utf-8")
                if language == "lab":
                    self.check_console(f"$ zab run {named[1] if named else 'example.lab'} --quiet\n", folder)
                elif language == "console":
                    self.check_console(block, folder)

    def test_examples_run_and_print_what_is_shown(self):
        self.each_page(self.check_examples)

    def test_a_wrong_line_of_output_is_noticed(self):
        self.assertIsNone(missing_line("a  1\n...\nc ... z\n", "a 1\nb\nc to z\n"))
        self.assertEqual(missing_line("b\na 1\n", "a 1\nb\n"), "a 1")

    def test_commands_that_cannot_run_here_use_real_options(self):
        known = set(re.findall(r"--[a-z-]+", output_of("zab --help; zablab --help", BUILD))) | {"--help", "--version"}

        def check(page):
            commands = re.findall(r"(?:^|[ `/])(?:zab|zablab) [^`\n|]*", re.sub("<!--.*?-->", "", read(page)), re.M)
            self.assertEqual(set(re.findall(r" (--[a-z][a-z-]+)", " ".join(commands))) - known, set())

        self.each_page(check)

    def test_printed_blocks_are_current(self):
        self.each_page(lambda page: self.assertEqual(read(page), with_fresh_output(read(page), BUILD), "run ./lab docs"))

    def test_links_lead_somewhere(self):
        def check(page):
            dead = [f"{path.name}#{anchor}" for _, path, anchor in links(page)
                    if not path.exists() or (anchor and anchor not in anchors(path))]
            self.assertEqual(dead, [])

        self.each_page(check)

    def test_the_program_makes_every_image(self):
        made = {(page.parent / image["path"]).resolve() for page in all_pages() for image in IMAGE.finditer(read(page))}
        self.each_page(lambda page: self.assertEqual({path for is_image, path, _ in links(page) if is_image} - made, set()))
        self.assertEqual(set((ROOT / "docs/images").iterdir()) - made, set())

    def test_each_readme_starts_with_a_short_and_small_film(self) -> None:
        for page in ROOT / "README.md", ROOT / "README.zh_CN.md":
            self.assertEqual(next(path for is_image, path, _ in links(page) if is_image).suffix, ".gif", page.name)
        for film in (ROOT / "docs/images").glob("*.gif"):
            with self.subTest(film.name):
                self.assertLessEqual(film.stat().st_size, 3_000_000)
                self.assertGreater(gif_seconds(film.read_bytes()), 0)
                self.assertLessEqual(gif_seconds(film.read_bytes()), 30)

    def test_the_contents_list_every_page(self):
        for folder in ROOT / "docs", ROOT / "docs/zh_CN":
            listed = {path for _, path, _ in links(folder / "README.md")} | {folder / "README.md"}
            self.assertEqual(set(folder.glob("*.md")) - listed, set())

    def test_one_word_for_one_thing(self):
        wrong = re.compile(rf"\b(?:{banned(2)})\b(?!-)|{banned(4)}")
        self.assertRegex("the time line", wrong)
        self.each_page(lambda page: self.assertEqual(
            wrong.findall(re.sub(r"ACK|\]\(.*?\)", "", prose(page)).lower()), []))


unittest.main()

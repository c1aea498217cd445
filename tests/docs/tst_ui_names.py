# SPDX-License-Identifier: GPL-3.0-or-later
"""Every button and menu that the manual or the app itself names exists, in the language of that text."""
import re
import sys
import unittest
from collections.abc import Iterable, Iterator
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "docs/tools"))
from pages import PRINTED, ROOT, app_texts  # noqa: E402

# Names that are right on these pages, although the translation file does not have them.
EXCEPTIONS = {
    "README.zh_CN.md": {"Language / 语言"},  # the same in both languages
    "docs/tour.md": {"Language / 语言", "1×"},
    "docs/zh_CN/tour.md": {"Language / 语言"},
    "docs/browser.md": {"GitHub Actions", "Publish the web app"},  # on GitHub
    "docs/install.md": {"Extract All", "More info", "Run anyway", "Settings", "Apps"},  # in Windows
    "docs/zh_CN/install.md": {"全部解压缩", "更多信息", "仍要运行", "设置", "应用"},
}
# This page is about ZooKeeper, and its italics in lower case are terms or emphasis.
THEORY = "docs/zookeeper.md"

ITALIC = re.compile(r"(?<![*\w])\*([^*\s][^*]*)\*(?![*\w])")
QUOTED = re.compile(r"“([^“”]+)”")
# A verb and the names after it, or a name and the kind of control that it is.
CHINESE_NAMES = re.compile(r"(?:单击|双击|选择|勾选|选中|轻触|打开)\s*\[?(?:“[^“”]+”[、或和]?)+"
                           r"|“[^“”]+”(?:按钮|菜单|面板|视图|标签)|“[^“”]+ › [^“”]+”")
# The app has no italics. A name is in quotes, or it starts with a capital letter.
ENGLISH_ORDER = re.compile(r"\b(?:[Cc]lick(?:ing)?|[Cc]hoose|[Pp]ress|[Ss]elect|[Tt]ap|[Uu]ncheck) "
                           r"(?:[“\"]([^”\"]+)[”\"]|(?=([A-Z][^.,;:()]*)))")
ENGLISH_CONTROL = re.compile(r"\b[Tt]he ([A-Z][a-z]+(?: [a-z]+){0,2}?) (?:button|menu|panel|tab|view)\b")
# Keys, servers, clients and file formats also start with a capital letter.
NOT_A_NAME = re.compile(r"(?:Ctrl|Shift|Alt|Enter|Esc|Tab|Space|Page (?:Up|Down)|\w+ Arrow|[A-Z]\d*|SVG)\b")
PLACEHOLDER = re.compile(r"%L?[\dnA-Z]")


def plain(text: str) -> str:
    """Without a mnemonic, markup, line breaks, a final count in parentheses or a final colon."""
    text = re.sub(r" ?[(（]%1[)）]$", "", text)
    return " ".join(re.sub(r"\(&\w\)|&(?=\w)|`|</?\w+>", "", text).split()).rstrip(":：")


class Names:
    """The texts of the app in one language."""

    def __init__(self, texts: Iterable[str]) -> None:
        self.texts = set(texts)
        # "Without %1" is a name for any rule. A text that is little more than placeholders would match everything.
        self.patterns = [re.compile(".+".join(map(re.escape, PLACEHOLDER.split(text)))) for text in self.texts
                         if len(PLACEHOLDER.findall(text)) == 1 and len(PLACEHOLDER.sub("", text).encode()) > 6]

    def has(self, name: str) -> bool:
        return name in self.texts or any(pattern.fullmatch(name) for pattern in self.patterns)

    def missing(self, paths: Iterable[str]) -> list[str]:
        return [name for path in paths for name in plain(path).split(" › ") if not self.has(name)]


TEXTS = [(plain(english), plain(chinese)) for english, chinese in app_texts()]
ENGLISH = Names(english for english, _ in TEXTS)
CHINESE = Names(chinese for _, chinese in TEXTS)


def prose(page: Path) -> str:
    text = PRINTED.sub("", page.read_text(encoding="utf-8"))
    text = re.sub(r"^ *```.*?^ *```$|<!--.*?-->", "", text, flags=re.M | re.S)
    return re.sub(r"`[^`\n]*`", lambda code: code[0].replace("*", ""), text)


def chinese_names(text: str) -> list[str]:
    return [name for names in CHINESE_NAMES.findall(text) for name in QUOTED.findall(names)]


def missing_in_page(text: str, chinese: bool) -> list[str]:
    if not chinese:
        return ENGLISH.missing(ITALIC.findall(text))
    # A Chinese page may also give the English name of a menu, in italics.
    return CHINESE.missing(chinese_names(text)) + [name for name in CHINESE.missing(ITALIC.findall(text))
                                                   if not ENGLISH.has(name)]


def missing_in_manual() -> Iterator[tuple[str, str]]:
    for page in sorted([*ROOT.glob("README*.md"), *(ROOT / "docs").rglob("*.md")]):
        name = page.relative_to(ROOT).as_posix()
        for missing in missing_in_page(prose(page), chinese="zh_CN" in name):
            if name != THEORY or not missing[0].islower():
                yield name, missing


def leading_name(words: str) -> str:
    """An unquoted name runs on into its sentence, so it is the longest text of the app that the words start with."""
    words = words.removesuffix(" again")  # "click Read again" does not mean the button "Read again"
    starts = [words.rsplit(" ", dropped)[0] for dropped in range(words.count(" ") + 1)]
    return next((start for start in starts if start in ENGLISH.texts), words)


def english_names(text: str) -> Iterator[str]:
    yield from ENGLISH_CONTROL.findall(text)
    for quoted, words in ENGLISH_ORDER.findall(text):
        if quoted:
            yield from quoted.split(" › ")
        elif not NOT_A_NAME.match(words):
            parts = re.split(r" (?:[›>]|or|and then) (?=[A-Z])", words)
            yield from (leading_name(part) for part in parts if not NOT_A_NAME.match(part))


def faults_of_text(english: str, chinese: str) -> list[str]:
    faults = []
    quoted = {name for path in QUOTED.findall(chinese) for name in path.split(" › ")}
    for name in english_names(english):
        translations = {translation for source, translation in TEXTS if source == name}
        if not translations and not PLACEHOLDER.search(name):
            faults.append(name)
        elif translations and not translations & quoted:
            faults.append(f"{name} is {' or '.join(sorted(translations))}")
    return faults + CHINESE.missing(name for name in chinese_names(chinese) if not PLACEHOLDER.search(name))


def faults_in_app() -> Iterator[tuple[str, str]]:
    for english, chinese in TEXTS:
        yield from ((f"{english} / {chinese}", fault) for fault in faults_of_text(english, chinese))


class UiNames(unittest.TestCase):
    def check(self, faults: Iterable[tuple[str, str]]) -> None:
        lines = [f"{where}: {name}" for where, name in faults if name not in EXCEPTIONS.get(where, ())]
        self.assertFalse(bool(lines), "\n".join(["These names are not the app's:", *lines]))

    def test_the_manual_names_what_exists(self) -> None:
        self.check(missing_in_manual())

    def test_the_app_names_what_exists(self) -> None:
        self.check(faults_in_app())

    def test_every_exception_is_needed(self) -> None:
        excepted = {(page, name) for page, names in EXCEPTIONS.items() for name in names}
        self.assertEqual(excepted - set(missing_in_manual()), set())

    def test_a_wrong_name_in_a_page_is_noticed(self) -> None:
        self.assertEqual(missing_in_page("**Do** click *Next*, *Onward* or *File ›\nStow*.", False), ["Onward", "Stow"])
        self.assertEqual(missing_in_page("单击“下一步”或“往前走”，见“文件 › 收好”。", True), ["往前走", "收好"])
        self.assertEqual(missing_in_page("单击“Next”。", True), ["Next"])

    def test_a_wrong_name_in_the_app_is_noticed(self) -> None:
        self.assertEqual(faults_of_text("Click Next to go on, or press Enter.", "单击“下一步”，或按 Enter。"), [])
        self.assertEqual(faults_of_text("Click Onward.", "单击“下一步”。"), ["Onward"])
        self.assertEqual(faults_of_text("Click Next.", "单击“播放”。"), ["Next is 下一步"])


unittest.main()

#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""index.py scenarios|properties [zh_CN]: prints a list for lessons.md or finding-bugs.md."""
import re
import sys
from collections.abc import Callable
from pathlib import Path

from pages import ROOT, app_texts

# A scenario's "# Topic:" line names one of these. The order is that of the menu (ui/widgets/shell/documents.cpp).
TOPICS = {
    "elections": "Elections and quorums",
    "partitions": "Partitions and bad links",
    "recovery": "Logs and recovery",
    "disks": "Disks",
    "requests": "Reads and writes",
    "sessions": "Sessions, clients, and watches",
    "locks": "Locks",
    "recipes": "Other recipes",
    "cap": "CAP: ZooKeeper vs. Eureka",
}


class Language:
    def __init__(self, chinese: bool) -> None:
        self.chinese = chinese
        self.root = "../.." if chinese else ".."  # as seen from a page
        self.translations = dict(app_texts()) if chinese else {}

    def text(self, english: str) -> str:
        if self.chinese and not self.translations.get(english):
            sys.exit(f"'{english}' has no translation")
        return self.translations.get(english, english)


def find_line(script: Path, pattern: str) -> re.Match[str]:
    found = re.search(f"^{pattern}$", script.read_text(encoding="utf-8"), re.M)
    if not found:
        sys.exit(f"{script} has no line that matches {pattern}")
    return found


def link(script: Path, language: Language) -> str:
    title = find_line(script, 'title "(.*)"')[1].replace('\\"', '"')
    return f"- [{language.text(title)}]({language.root}/{script.relative_to(ROOT).as_posix()})"


def scenarios(language: Language) -> list[str]:
    by_topic: dict[str, list[tuple[int, Path]]] = {topic: [] for topic in TOPICS}
    for script in ROOT.glob("resources/scenarios/*.lab"):
        topic, place = find_line(script, r"# Topic: (\w+) (\d+)").groups()
        by_topic[topic].append((int(place), script))
    lines: list[str] = []
    for topic, scripts in by_topic.items():
        lines += ["", f"### {language.text(TOPICS[topic])}", ""]
        lines += [link(script, language) for _, script in sorted(scripts)]
    return lines


def properties(language: Language) -> list[str]:
    source = (ROOT / "engine/simulator/check/properties.cpp").read_text(encoding="utf-8")
    rows = re.findall(r'^ *\{"(\w+)", QT_TRANSLATE_NOOP\("Property", "(.*)"\), "(.*)"\},$', source, re.M)
    return ["| 性质 | 保证 | 参见 |" if language.chinese else "| Property | Guarantee | Reference |", "|---|---|---|",
            *(f"| `{name}` | {language.text(guarantee)} | §{section} |" for name, guarantee, section in rows)]


LISTS: dict[str, Callable[[Language], list[str]]] = {
    "scenarios": scenarios,
    "properties": properties,
}

if __name__ == "__main__":
    if len(sys.argv) < 2 or sys.argv[1] not in LISTS or sys.argv[2:] not in ([], ["zh_CN"]):
        sys.exit(__doc__)
    print("\n".join(LISTS[sys.argv[1]](Language(chinese=len(sys.argv) > 2))))

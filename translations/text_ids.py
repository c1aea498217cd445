#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""text_ids.py [COMMIT...]: adds the wordings of the shipped scripts to resources/text_ids.tsv.

Those of the commits come first, oldest first, and those of the work tree last. A second run changes nothing.
It also lists in translations/former_texts.txt the wordings that a release had and the work tree no longer has.
"""
import dataclasses
import difflib
import hashlib
import io
import pathlib
import re
import subprocess
import sys
import tarfile
from collections.abc import Iterator

ROOT = pathlib.Path(__file__).resolve().parent.parent
TABLE = ROOT / "resources" / "text_ids.tsv"
FOLDERS = ("lessons", "questions", "claims", "scenarios", "exhibits", "challenges")
HEAD = "# Written by translations/text_ids.py: the id of each text, and the digests of its wordings, newest last.\n"
REMOVED = "-"
FORMER = ROOT / "translations" / "former_texts.txt"
FORMER_HEAD = "# Written by translations/text_ids.py: saved lessons still have these texts, so they stay translated.\n"
# Matches each string and each comment, as ui/words/text/text_ids.cpp does.
TOKEN = re.compile(
    r'(?:(?<!\S)(title|branch|say|aside|ask|reveal|option|believes|try|hint|note|goal|remember|impossible)[ \t]+)?'
    r'"((?:[^"\\\n]|\\.)*)"|#.*'
)


@dataclasses.dataclass
class Text:
    kind: str
    digests: list[str]
    number: int = 0  # among the texts of its kind; given once, and never to another text


def texts_in(script: str) -> list[Text]:
    texts = []
    for kind, literal in TOKEN.findall(script):
        if kind:
            plain = re.sub(r"\\(.)", lambda escape: "\n" if escape[1] == "n" else escape[1], literal)
            texts.append(Text(kind, [hashlib.sha1(plain.encode()).hexdigest()[:12]]))
    return texts


def pairs(old: list[Text], new: list[Text]) -> Iterator[tuple[Text, Text]]:
    """Each text that is still there, with what it has become."""
    old_words, new_words = ([f"{text.kind} {text.digests[-1]}" for text in texts] for texts in (old, new))
    if sorted(old_words) == sorted(new_words):  # at most moved
        yield from zip(*(sorted(texts, key=lambda text: (text.kind, text.digests[-1])) for texts in (old, new)))
    elif [text.kind for text in old] == [text.kind for text in new]:  # reworded in place
        yield from zip(old, new)
    else:
        for _, a, a_end, b, b_end in difflib.SequenceMatcher(None, old_words, new_words, False).get_opcodes():
            kinds = [text.kind for text in old[a:a_end]], [text.kind for text in new[b:b_end]]
            for i, j, size in difflib.SequenceMatcher(None, *kinds, False).get_matching_blocks():
                yield from zip(old[a + i:a + i + size], new[b + j:b + j + size])


def carried_over(known: list[Text], new: list[Text]) -> list[Text]:
    for before, after in list(pairs([text for text in known if text.digests[-1] != REMOVED], new)):
        after.number = before.number
        after.digests = [digest for digest in before.digests if digest not in after.digests] + after.digests
    for text in new:
        if not text.number:
            text.number = 1 + max(other.number for other in known + new if other.kind == text.kind)
    kept = {(text.kind, text.number) for text in new}
    removed = [text for text in known if (text.kind, text.number) not in kept]
    for text in removed:
        text.digests = [digest for digest in text.digests if digest != REMOVED] + [REMOVED]
    return new + removed


def scripts_of(commit: str | None) -> Iterator[tuple[pathlib.PurePath, str]]:
    if commit is None:
        for folder in FOLDERS:
            for path in (ROOT / "resources" / folder).glob("*.lab"):
                yield path, path.read_text(encoding="utf-8")
        return
    archive = subprocess.check_output(["git", "archive", commit, "resources"], cwd=ROOT)
    with tarfile.open(fileobj=io.BytesIO(archive)) as tar:
        for member in tar:
            if member.name.endswith(".lab") and (file := tar.extractfile(member)):
                yield pathlib.PurePath(member.name), file.read().decode()


def id_of_script(path: pathlib.PurePath) -> str:
    return path.parent.name + "/" + re.sub(r"^\d+-", "", path.stem)


def read_table() -> dict[str, list[Text]]:
    table: dict[str, list[Text]] = {}
    rows = re.findall(r"^(\S+)/([a-z]+)(\d+)\t(.*)$", TABLE.read_text(encoding="utf-8"), re.MULTILINE)
    for script, kind, number, digests in rows:
        table.setdefault(script, []).append(Text(kind, digests.split(), int(number)))
    return table


def lines_of_texts(commit: str | None) -> dict[str, str]:
    """Maps each text of the shipped scripts, as written between its quotes, to a line that has it."""
    return {
        literal: f'{kind} "{literal}"\n'
        for path, script in sorted(scripts_of(commit))
        if path.parent.name in FOLDERS
        for kind, literal in TOKEN.findall(script)
        if kind
    }


def write_former_texts() -> None:
    """Each release has a folder of stored files, which is named after its commit."""
    former: dict[str, str] = {}
    for release in sorted((ROOT / "tests" / "compat").glob("[0-9a-f]" * 8)):
        former |= lines_of_texts(release.name)
    lines = sorted(former[literal] for literal in former.keys() - lines_of_texts(None).keys())
    FORMER.write_text(FORMER_HEAD + "".join(lines), encoding="utf-8", newline="\n")


def main(commits: list[str]) -> None:
    table = read_table()
    for commit in [*commits, None]:
        scripts = {id_of_script(path): text for path, text in scripts_of(commit)}
        for script in table.keys() | scripts.keys():
            table[script] = carried_over(table.get(script, []), texts_in(scripts.get(script, "")))
    rows = [
        f"{script}/{text.kind}{text.number}\t{' '.join(text.digests)}\n"
        for script in sorted(table, key=lambda name: (FOLDERS.index(name.split("/")[0]), name))
        for text in table[script]
    ]
    TABLE.write_text(HEAD + "".join(rows), encoding="utf-8", newline="\n")
    write_former_texts()


if __name__ == "__main__":
    main(sys.argv[1:])

# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds each student's solution for `zab assignment grade`. It reads a request as JSON, and prints the rows as JSON."""
from __future__ import annotations

import codecs
import collections
import contextlib
import importlib.util
import json
import os
import re
import sys
import tempfile
from dataclasses import replace
from pathlib import Path
from typing import Iterator, NamedTuple

from zab_handed_in import ARCHIVE, MEGABYTE, Entry, Trouble, decoded

_MOST_ENTRIES = 10_000  # of one submission, like the next two
_MOST_ARCHIVES = 10
_MOST_CODE = 16 * MEGABYTE

_PYTHON = re.compile(r"\.py(\.txt)?$", re.I)  # Notepad adds .txt
_CLUTTER = {"__MACOSX", "__pycache__", "site-packages", "Thumbs.db", "desktop.ini"}
# NAME_ID_assignsubmission_PLUGIN is a folder, or the start of a file's name.
_MOODLE = re.compile(r"(?P<student>.+?)_assignsubmission_[a-z]+_?(?P<file>.*)")
# NAME[_LATE]_USERID or [LATE_]anon_ID, and then _FILEID_FILE, _text.html or _link.html.
_CANVAS = re.compile(r"(?P<student>(LATE_)?anon_[^\W_]{5}|[^\WA-Z]*?(_LATE)?_[1-9]\d*)"
                     r"_([1-9]\d*_|(?=(text|link)\.html$))(?P<file>.+)")


class File(NamedTuple):
    folders: tuple[Entry, ...]  #: those above it, within its submission
    entry: Entry


def contents(folder: Entry) -> list[Entry]:
    """Without what tools leave behind. A hidden entry counts if it looks like a student's work."""

    def counts(name: str) -> bool:
        if name in _CLUTTER or name.startswith("._"):
            return False
        return not name.startswith(".") or any(form.search(name) for form in (_PYTHON, ARCHIVE, _MOODLE))

    return [one for one in folder.children() if counts(one.name)]


# --- Who has handed in what -------------------------------------------------------------------------------------------

def exported(entries: list[Entry]) -> dict[Entry, re.Match[str]]:
    """The entries that Moodle or Canvas has named."""
    canvas = {one: match for one in entries if one.opener and (match := _CANVAS.fullmatch(one.name))}
    if len({match["student"] for match in canvas.values()}) < 2:
        canvas = {}  # a prefix that all share, as in cs_2025_17_ada.py, names a course
    return {**canvas, **{one: match for one in entries if (match := _MOODLE.fullmatch(one.name))}}


def student_of(entry: Entry) -> str:
    return (entry.opener and ARCHIVE.sub("", _PYTHON.sub("", entry.name))) or entry.name


def export_in(entry: Entry) -> list[Entry]:
    """The entry's contents, if it is the export of a whole class."""
    with contextlib.suppress(Trouble):  # it gets a row, which names the trouble
        inside = contents(entry) if entry.has_children else []
        if len({match["student"] for match in exported(inside).values()}) > 1:
            return inside
    return []


def students(entries: list[Entry]) -> Iterator[tuple[str, Entry]]:
    matches = exported(entries)
    groups: dict[str, Entry] = {}
    for entry in entries:
        if match := matches.get(entry):
            group = groups.setdefault(match["student"], Entry(match["student"], entry.shown))
            group.members.append(replace(entry, name=match["file"] or "files"))
        elif inside := export_in(entry):
            yield from students(inside)
        else:
            yield student_of(entry), entry
    yield from groups.items()


def class_in(top: Entry, ignored: str) -> list[tuple[str, Entry]]:
    entries = [one for one in contents(top) if not one.path or os.path.realpath(one.path) != os.path.realpath(ignored)]
    # Packing a folder usually puts the folder itself into the archive.
    while top.opener and len(entries) == 1 and not entries[0].opener and not exported(entries):
        inside = contents(entries[0])
        if len(inside) < 2 and not any(one.has_children for one in inside):
            break
        entries = inside
    return sorted(students(entries), key=lambda row: row[0].lower())


# --- Which file is the solution ---------------------------------------------------------------------------------------

def files_in(top: Entry) -> tuple[list[File], list[Trouble]]:
    """The files nearest to the top come first."""
    files: list[File] = []
    troubles: list[Trouble] = []
    queue = collections.deque([File((), top)])
    archives = 0
    for _ in range(_MOST_ENTRIES):
        folders, entry = file = queue.popleft()
        archives += bool(entry.opener and entry.has_children)
        if not entry.has_children:
            files.append(file)
        elif entry.opener and archives > _MOST_ARCHIVES:
            troubles.append(Trouble("archives", top.shown, str(_MOST_ARCHIVES)))
        elif not (entry.path and not entry.opener and any(one.path for one in folders) and os.path.islink(entry.path)):
            try:
                inside = contents(entry)
                if not folders or all(one.name != "pyvenv.cfg" for one in inside):
                    queue.extend(File((*folders, entry), one) for one in inside)
            except Trouble as trouble:
                troubles.append(trouble)
        if not queue:
            return files, troubles
    return files, [*troubles, Trouble("many", top.shown, str(_MOST_ENTRIES))]


def choose(code: list[File], troubles: list[Trouble], wanted: str) -> File | None:
    """Never guesses between different files with an equal claim."""
    exact = [one for one in code if one.entry.name.lower() == wanted.lower()]
    if troubles and not exact:
        raise troubles[0]  # the solution may be in the part that could not be read
    # Browsers and Canvas number the copies of a file.
    numbered = re.compile(re.escape(Path(wanted).stem) + r"( ?\(\d+\)|-\d+)*" + _PYTHON.pattern, re.I)
    best = ([one for one in exact if len(one.folders) == len(exact[0].folders)]
            or [one for one in code if numbered.fullmatch(one.entry.name)] or code)
    if any(one.entry.read(_MOST_CODE) != best[0].entry.read(_MOST_CODE) for one in best[1:]):
        raise Trouble("several", *(one.entry.shown for one in best))
    return best[0] if best else None


def importable(source: bytes) -> bytes:
    """The source itself if Python can decode it, or else the same text in UTF-8."""
    if source.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)):
        text = source.decode("utf-16", "replace")
    else:
        with contextlib.suppress(SyntaxError, UnicodeError, LookupError):
            importlib.util.decode_source(source)
            return source
        lines = re.sub(b"^" + codecs.BOM_UTF8, b"", source).splitlines(True)
        text = "".join(map(decoded, lines))  # by line, because a pasted comment may differ from the rest
    return re.sub(r"\A((?:.*\n)??[ \t]*#.*?coding[:=][ \t]*)[-\w.]+", r"\1utf-8", text).encode()


def runnable(solution: File, code: list[File], wanted: str, scratch: str) -> Path:
    """The solution's own path if Python can import it there, or else a copy with the modules beside and below it."""
    entry, depth = solution.entry, len(solution.folders)
    source = entry.read(_MOST_CODE)
    path = entry.path
    if path and path.name == entry.name and path.suffix == ".py" and str(path).isprintable():
        if importable(source) == source:
            return path
    folder = Path(tempfile.mkdtemp(dir=scratch))
    size = 0
    for folders, module in code:
        names = [*(one.name for one in folders[depth:]), re.sub(r"(-\d+)?\.py$", "", module.name, flags=re.I)]
        if folders[:depth] == solution.folders and all(name.isidentifier() for name in names):
            text = module.read(_MOST_CODE)
            if (size := size + len(text)) > _MOST_CODE:
                raise Trouble("large", solution.folders[-1].shown, str(_MOST_CODE // MEGABYTE))
            if module is not entry:
                copy = folder.joinpath(*names).with_suffix(".py")
                copy.parent.mkdir(parents=True, exist_ok=True)
                copy.write_bytes(importable(text))
    (folder / wanted).write_bytes(importable(source))
    return folder / wanted


def row_of(student: str, top: Entry, wanted: str, scratch: str) -> dict[str, object]:
    files, troubles = files_in(top)
    code = [one for one in files if _PYTHON.search(one.entry.name)]
    row: dict[str, object] = {"student": student}
    solution = None
    try:
        if not (solution := choose(code, troubles, wanted)):
            raise Trouble("missing", top.shown, wanted)
        row.update(origin=solution.entry.shown, file=str(runnable(solution, code, wanted, scratch)))
    except Trouble as trouble:
        row["trouble"] = trouble.args
    except OSError as error:
        row["trouble"] = ["unreadable", top.shown, error.strerror]
    row["others"] = [one.args[1] for one in troubles] + [one.entry.shown for one in files if one is not solution]
    return row


def main() -> None:
    request = json.load(sys.stdin)
    top, wanted = Entry.on_disk(Path(os.path.abspath(request["path"])), request["path"]), request["wanted"]
    try:
        if request["isClass"] and not top.has_children:
            raise Trouble("no class", top.shown)
        found = class_in(top, request["ignored"]) if request["isClass"] else [(student_of(top), top)]
        json.dump({"rows": [row_of(*one, wanted, request["scratch"]) for one in found]}, sys.stdout)
    except Trouble as trouble:
        json.dump({"trouble": trouble.args}, sys.stdout)


if __name__ == "__main__":
    main()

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
from typing import NamedTuple

from zab_handed_in import MEGABYTE, Entry, Trouble, decoded

_MOST_ENTRIES = 10_000  # of one submission, like the next three
_MOST_ARCHIVES = 10
_MOST_CODE = 16 * MEGABYTE
_MOST_COPIED = 64 * MEGABYTE

_PYTHON = re.compile(r"\.py(\.txt)?$", re.I)  # Notepad adds .txt
_DEFINITION = re.compile(rb"\bdef \w+\(.*:")
_CLUTTER = re.compile(r"__MACOSX|__pycache__|site-packages|Thumbs\.db|desktop\.ini|\.(_.*|git|github|hg|svn|idea|vs"
                      r"|vscode|history|venv|tox|\w*cache|ipynb_checkpoints|Trash.*)")
# NAME_ID_assignsubmission_PLUGIN is a folder, or the start of a file's name.
_MOODLE = re.compile(r"(?P<student>.+?)_assignsubmission_[a-z]+_?(?P<file>.*)")
# NAME[_LATE]_USERID or [LATE_]anon_ID, and then _FILEID_FILE, _text.html or _link.html.
_CANVAS = re.compile(r"(?P<student>(LATE_)?anon_[^\W_]{5}|[^A-Z]*?(_LATE)?_[1-9]\d*)"
                     r"_([1-9]\d*_|(?=(text|link)\.html$))(?P<file>.+)")


class File(NamedTuple):
    folders: tuple[Entry, ...]  #: those above it, within its submission
    entry: Entry


def contents(folder: Entry) -> list[Entry]:
    """Without what tools leave behind. A hidden file counts if it looks like a student's work."""
    return [one for one in folder.children() if not _CLUTTER.fullmatch(one.name)
            and (not one.name.startswith(".") or one.has_children or _PYTHON.search(one.name))]


# --- Who has handed in what -------------------------------------------------------------------------------------------

def exported(entry: Entry) -> re.Match[str] | None:
    """The parts of a name in the style of Moodle or Canvas. Other names fit too, so it never merges or splits rows."""
    return _MOODLE.fullmatch(entry.name) or _CANVAS.fullmatch(entry.name)


def student_of(entry: Entry) -> str:
    """Lecturers' spreadsheets look rows up by this name, so it must stay the same between releases."""
    return (entry.opener and re.sub(r"\.py$", "", entry.name)) or entry.name


def class_in(top: Entry, ignored: str) -> tuple[Entry, list[Entry]]:
    """The class's folder and its entries, each of which is one submission."""
    folder = top
    entries = [one for one in contents(top) if not one.path or os.path.realpath(one.path) != os.path.realpath(ignored)]
    # Packing a folder usually puts the folder itself into the archive.
    while top.opener and len(entries) == 1 and not entries[0].opener and not exported(entries[0]):
        inside = contents(entries[0])
        if len(inside) < 2 and not any(one.has_children for one in inside):
            break
        folder, entries = entries[0], inside
    return folder, sorted(entries, key=lambda one: student_of(one).lower())


def uploaded_with(solution: Entry, entries: list[Entry], wanted: str) -> list[File]:
    """The same student's files that the solution mentions, under the names that they had before a flat export."""
    if solution not in entries or not (own := exported(solution)):
        return []
    source = decoded(importable(solution.read(_MOST_CODE)))
    found = []
    for one in entries:
        if one is not solution and one.opener and (match := exported(one)) and match["student"] == own["student"]:
            name = match["file"] if match["file"] in source else re.sub(r"-\d+(?=\.\w+$)", "", match["file"])
            if name.lower() != wanted.lower() and re.search(rf"\b{re.escape(_PYTHON.sub('', name))}\b", source):
                found.append(File((), replace(one, name=name)))
    return found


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


def may_be_code(entry: Entry, wanted: str) -> bool:
    if entry.name.split(".")[0].lower() == Path(wanted).stem.lower():
        return True
    with contextlib.suppress(Trouble):
        return bool(_DEFINITION.search(entry.read(MEGABYTE)))
    return False


def choose(top: Entry, files: list[File], troubles: list[Trouble], wanted: str) -> File:
    """Never guesses between different files that could each be the solution."""
    code = [one for one in files if _PYTHON.search(one.entry.name)]
    # Browsers and Canvas number the copies of a file.
    numbered = re.compile(re.escape(Path(wanted).stem) + r"( ?\(\d+\)|-\d+)*" + _PYTHON.pattern, re.I)
    best = [one for one in code if numbered.fullmatch(one.entry.name)] or code
    outermost = (next(filter(None, map(exported, (*one.folders, one.entry))), None) for one in code)
    if len({match["student"] for match in outermost if match}) > 1 and all(len(one.folders) > 1 for one in best):
        raise Trouble("class", top.shown)
    if troubles:
        raise troubles[0]  # the solution may be in the part that could not be read
    if any(one.entry.read(_MOST_CODE) != best[0].entry.read(_MOST_CODE) for one in best[1:]):
        raise Trouble("several", *(one.entry.shown for one in best))
    if best:
        return best[0]
    for one in files:
        if may_be_code(one.entry, wanted):
            raise Trouble("misnamed", one.entry.shown, wanted)
    raise Trouble("missing", top.shown, wanted)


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


def runs_in_place(entry: Entry) -> bool:
    source, path = entry.read(_MOST_CODE), entry.path
    return bool(path and path.suffix == ".py" and str(path).isprintable() and importable(source) == source)


def copied(top: Entry, solution: File, files: list[File], wanted: str, scratch: str) -> Path:
    """Copies the whole submission in a form that Python can import, and returns the solution's path in the copy."""
    folder = Path(tempfile.mkdtemp(dir=scratch))

    def place(file: File) -> Path:
        name = wanted if file is solution else re.sub(r"(?i)\.py$", ".py", file.entry.name)
        names = [*(one.name for one in file.folders[1:]), name]
        # A name from an archive must not lead out of the folder.
        return folder.joinpath(*(re.sub(r'[\x00-\x1f/\\:*?"<>|]|[. ]$', "_", one) for one in names))

    written: dict[Path, str] = {}
    size = 0
    for file in files:
        data, copy = file.entry.read(_MOST_COPIED), place(file)
        if (size := size + len(data)) > _MOST_COPIED:
            raise Trouble("large", top.shown, str(_MOST_COPIED // MEGABYTE))
        if copy.suffix == ".py":
            data = importable(data)
        if copy in written and copy.read_bytes() != data:
            raise Trouble("versions", written[copy], file.entry.shown)
        written[copy] = file.entry.shown
        copy.parent.mkdir(parents=True, exist_ok=True)
        copy.write_bytes(data)
    return place(solution)


def row_of(top: Entry, whole_class: list[Entry], wanted: str, scratch: str) -> dict[str, object]:
    """`whole_class` is empty if the submission is graded by itself."""
    files, troubles = files_in(top)
    row: dict[str, object] = {"student": student_of(top)}
    solution = None
    try:
        if not whole_class and not top.opener:  # a student's working folder, where drafts lie beside the solution
            solution = next((one for one in files
                             if one.folders == (top,) and one.entry.name.lower() == wanted.lower()), None)
        solution = solution or choose(top, files, troubles, wanted)
        uploads = uploaded_with(solution.entry, whole_class, wanted)
        files += uploads
        stays = runs_in_place(solution.entry) and not uploads
        path = solution.entry.path if stays else copied(top, solution, files, wanted, scratch)
        row.update(origin=solution.entry.shown, file=str(path))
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
        folder, entries = class_in(top, request["ignored"]) if request["isClass"] else (top, [])
        rows = [row_of(one, entries, wanted, request["scratch"]) for one in (entries if request["isClass"] else [top])]
        json.dump({"folder": folder.shown, "rows": rows}, sys.stdout)
    except Trouble as trouble:
        json.dump({"trouble": trouble.args}, sys.stdout)


if __name__ == "__main__":
    main()

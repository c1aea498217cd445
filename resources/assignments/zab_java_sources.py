# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the solution among a submission's Java files, and lays them out as the compiler wants them."""
from __future__ import annotations

import contextlib
import functools
import re
from pathlib import Path

from zab_handed_in import MEGABYTE, Entry, File, Trouble, decoded, require_decoded

JAVA = re.compile(r"\.java(\.txt)?$", re.I)  # Notepad adds .txt
SOURCE_FOLDER = "zab-sources"  # no package can have this name

_MOST_CODE = 16 * MEGABYTE
_MOST_STAGED = 64 * MEGABYTE
_NOT_CODE = re.compile(r'(//[^\n]*|/\*.*?(?:\*/|\Z))|""".*?"""|"(?:\\.|[^"\\\n])*"|\'(?:\\.|[^\'\\\n])+\'', re.S)
_TYPE_OR_BRACE = re.compile(r"[{}]|\b(public\s+(?:\w+\s+){0,3}?@?)?(?:class|interface|enum|record)\s+(\w+)")
_TEST = re.compile(r"Test[A-Z].*|.*Tests?|(package|module)-info")


def _text(entry: Entry) -> str:
    return decoded(entry.read(_MOST_CODE))


@functools.lru_cache(maxsize=32)
def _code(entry: Entry) -> str:
    """Without comments and literals. Empty if the file cannot be read."""
    with contextlib.suppress(Trouble):
        return _NOT_CODE.sub(" ", _text(entry))
    return ""


def _types(entry: Entry) -> list[str]:
    """The names of its top-level types, the public one first."""
    names: list[str] = []
    depth = 0
    for match in _TYPE_OR_BRACE.finditer(_code(entry)):
        depth += (match[0] == "{") - (match[0] == "}")
        if match[2] and depth == 0:
            names.insert(0 if match[1] else len(names), match[2])
    return names


def _place(entry: Entry, name: str) -> Path:
    package = re.search(r"\bpackage\s+([\w.\s]+);", _code(entry))
    return Path(*re.findall(r"\w+", package[1] if package else ""), name + ".java")


def _uses(entry: Entry, other: Entry) -> bool:
    return any(re.search(rf"\b{name}\b", _code(entry)) for name in _types(other))


def java_files(files: list[File]) -> list[File]:
    return [one for one in files if JAVA.search(one.entry.name)]


def is_named(entry: Entry, wanted: str) -> bool:
    """Whether it has the file's name or the class that the assignment asks for."""
    stem = Path(wanted).stem
    return bool(re.fullmatch(re.escape(stem) + r"( ?\(\d+\)|-\d+)*" + JAVA.pattern, entry.name, re.I)
                or (JAVA.search(entry.name) and stem in _types(entry)))


def may_be_code(entry: Entry, wanted: str) -> bool:
    """For a file that is not named like Java."""
    stem = Path(wanted).stem
    return entry.name.split(".")[0] == stem or entry.name.lower().endswith(".jar") or stem in _types(entry)


def candidates(files: list[File], wanted: str) -> list[File]:
    """The files that could each be the solution."""
    code = java_files(files)
    if named := [one for one in code if is_named(one.entry, wanted)]:
        return named
    return [one for one in code if not _TEST.fullmatch(JAVA.sub("", one.entry.name))] or code


def staged(top: Entry, solution: File, files: list[File], wanted: str, copy: Path) -> Path:
    """Writes the Java files in UTF-8, each under its package and class. Returns the path of the solution's."""
    folder = copy / SOURCE_FOLDER
    stem, types = Path(wanted).stem, _types(solution.entry)
    main = _place(solution.entry, stem if stem in types or not types else types[0])
    written = {main: solution}
    for file in sorted(java_files(files), key=lambda one: one.folders != solution.folders):
        if file is not solution and (types := _types(file.entry)):
            first = written.setdefault(_place(file.entry, types[0]), file)
            if (first.folders != solution.folders and _code(first.entry) != _code(file.entry)
                    and _uses(solution.entry, file.entry)):
                raise Trouble("versions", first.entry.shown, file.entry.shown)
    size = 0
    for place, file in written.items():
        text = _text(file.entry)
        if file is solution or _uses(solution.entry, file.entry):
            require_decoded(file.entry, text, _NOT_CODE)
        data = text.encode("utf-8", "replace")
        if (size := size + len(data)) > _MOST_STAGED:
            raise Trouble("large", top.shown, str(_MOST_STAGED // MEGABYTE))
        (folder / place).parent.mkdir(parents=True, exist_ok=True)
        if not (folder / place).exists():  # on Windows, names that differ in case are one file
            (folder / place).write_bytes(data)
    return folder / main

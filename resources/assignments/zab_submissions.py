# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds each student's solution for `zab assignment grade`. It reads a request as JSON, and prints the rows as JSON."""
from __future__ import annotations

import collections
import contextlib
import functools
import importlib.util
import json
import os
import re
import sys
import tempfile
from dataclasses import replace
from pathlib import Path
from typing import NamedTuple

import zab_java_sources as java
from zab_handed_in import MEGABYTE, UNDECODED, Encoding, Entry, File, Trouble, decoded, require_decoded

_MOST_ENTRIES = 10_000  # of one submission, like the next three
_MOST_ARCHIVES = 10
_MOST_CODE = 16 * MEGABYTE
_MOST_COPIED = 64 * MEGABYTE

_PYTHON = re.compile(r"\.py(\.txt)?$", re.I)  # Notepad adds .txt
# A string that begins its line is a docstring.
_COMMENT_OR_STRING = re.compile(r'''(#[^\n]*|^[ \t]*r?(?:""".*?"""|\'\'\'.*?\'\'\'))|""".*?"""|\'\'\'.*?\'\'\''''
                                r"""|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'""", re.S | re.M)
_DEFINITION = re.compile(rb"\bdef \w+\(.*:")
_SCAFFOLDING = re.compile(r"(test_.*|.*_test|tests?|conftest|setup|__init__)\.py", re.I)
_DRAFT = re.compile(r"(?<![a-z])(old|draft|backup|bak|copy|starter|scratch|tmp)(?![a-z])|备份|草稿", re.I)
_CLUTTER = re.compile(r"__MACOSX|__pycache__|site-packages|Thumbs\.db|desktop\.ini|\.(_.*|git|github|hg|svn|idea|vs"
                      r"|vscode|history|venv|tox|\w*cache|ipynb_checkpoints|Trash.*)")
# NAME_ID_assignsubmission_PLUGIN is a folder, or the start of a file's name.
_MOODLE = re.compile(r"(?P<student>.+?)_assignsubmission_[a-z]+_?(?P<file>.*)")
# NAME[_LATE]_USERID or [LATE_]anon_ID, and then _FILEID_FILE, _text.html or _link.html.
_CANVAS = re.compile(r"(?P<student>(LATE_)?anon_[^\W_]{5}|[^A-Z]*?(_LATE)?_[1-9]\d*)"
                     r"_([1-9]\d*_|(?=(text|link)\.html$))(?P<file>.+)")


class Wanted(NamedTuple):
    """The name of the file that the assignment asks for."""

    python: str
    java: str  #: empty if it takes no Java


def contents(folder: Entry) -> list[Entry]:
    """Without what tools leave behind. A hidden file counts if it looks like a student's work."""
    return [one for one in folder.children() if not _CLUTTER.fullmatch(one.name)
            and (not one.name.startswith(".") or one.has_children or _PYTHON.search(one.name))]


def has_name(name: str, wanted: str) -> bool:
    """Browsers and Canvas number the copies of a file."""
    return bool(re.fullmatch(re.escape(Path(wanted).stem) + r"( ?\(\d+\)|-\d+)*" + _PYTHON.pattern, name, re.I))


@functools.lru_cache(maxsize=32)
def text_of(entry: Entry) -> str:
    """Empty if the file cannot be read."""
    with contextlib.suppress(Trouble):
        return python_text(entry.read(MEGABYTE))
    return ""


def imports(entry: Entry, file_name: str) -> bool:
    module = re.escape(re.sub(r"-\d+$", "", _PYTHON.sub("", file_name)))
    return bool(re.search(rf"(?m)^[ \t]*(from|import) [^#\n]*\b{module}\b", text_of(entry)))


def definitions(entry: Entry) -> set[str]:
    return set(re.findall(r"(?m)^(?:def|class) (?!main\b)(\w+)", text_of(entry)))


def independent_of(solution: File, files: list[File]) -> list[File]:
    """The other Python files, without the solution's modules and tests."""
    return [one for one in files if one is not solution and _PYTHON.search(one.entry.name)
            and not _SCAFFOLDING.fullmatch(one.entry.name)
            and not imports(solution.entry, one.entry.name) and not imports(one.entry, solution.entry.name)]


# --- Who has handed in what -------------------------------------------------------------------------------------------

def exported(entry: Entry) -> re.Match[str] | None:
    """The parts of a name in the style of Moodle or Canvas. Other names fit too, so it never merges or splits rows."""
    return _MOODLE.fullmatch(entry.name) or _CANVAS.fullmatch(entry.name)


def student_of(entry: Entry, wanted: Wanted) -> str:
    """Lecturers' spreadsheets look rows up by this name, so it must stay the same between releases."""
    return (entry.opener and re.sub(r"\.(py|java)$" if wanted.java else r"\.py$", "", entry.name)) or entry.name


def holds_class(folder: Entry, wanted: Wanted) -> bool:
    """Whether the folder has several solutions, and none in the place where one student would put it."""
    files = files_in(folder)[0]
    code = [one for one in files if _PYTHON.search(one.entry.name)]
    named = [one for one in code if has_name(one.entry.name, wanted.python)]
    in_java = [one for one in files if wanted.java and java.is_named(one.entry, wanted.java)]
    if any(len(one.folders) == 1 for one in named + [one for one in in_java if one.entry.name == wanted.java]):
        return False
    if len(in_java) + any(definitions(one.entry) for one in code) > 1:
        return True
    if not code:
        return False
    first = (named or code)[0]
    return len({one.folders for one in named}) > 1 or any(
        definitions(one.entry) & definitions(first.entry) for one in independent_of(first, code)
        if not named or one.folders != first.folders)


def class_in(top: Entry, ignored: str, wanted: Wanted) -> tuple[Entry, list[Entry]]:
    """The class's folder and its entries, each of which is one submission."""
    folder = top
    entries = [one for one in contents(top) if not one.path or os.path.realpath(one.path) != os.path.realpath(ignored)]
    # Packing a folder usually puts the folder itself into the archive, and unpacking may add another.
    while len(entries) == 1 and not entries[0].opener and not exported(entries[0]):
        if not top.opener and not holds_class(entries[0], wanted):
            break
        inside = contents(entries[0])
        if len(inside) < 2 and not any(one.has_children for one in inside):
            break
        folder, entries = entries[0], inside
    return folder, sorted(entries, key=lambda one: student_of(one, wanted).lower())


def uploaded_with(solution: Entry, entries: list[Entry], wanted: str) -> list[File]:
    """The same student's files that the solution mentions, under the names that they had before a flat export."""
    if solution not in entries or not (own := exported(solution)):
        return []
    others = {one: match["file"] for one in entries
              if one is not solution and one.opener and (match := exported(one)) and match["student"] == own["student"]}
    found = []
    sources = [python_text(solution.read(_MOST_CODE))]
    for source in sources:  # a helper module may mention further files
        for one, uploaded in list(others.items()):
            name = uploaded if uploaded in source else re.sub(r"-\d+(?=\.\w+$)", "", uploaded)
            if name.lower() != wanted.lower() and re.search(rf"\b{re.escape(_PYTHON.sub('', name))}\b", source):
                del others[one]
                found.append(File((), replace(one, name=name)))
                sources += [text_of(one)] if _PYTHON.search(name) else []
    return found


def refuse_helper(upload: Entry, entries: list[Entry], wanted: str) -> None:
    """A flat export makes a submission of each module that a solution imports."""
    if upload not in entries or not (own := exported(upload)) or has_name(own["file"], wanted):
        return
    users = {match["file"]: one.shown for one in entries
             if one is not upload and (match := exported(one)) and match["student"] == own["student"]
             and _PYTHON.search(one.name) and not _SCAFFOLDING.fullmatch(match["file"]) and imports(one, own["file"])}
    for name, shown in users.items():
        if has_name(name, wanted):
            raise Trouble("helper", upload.shown, shown)
    if users:
        raise Trouble("several", upload.shown, *users.values())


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


def rivals_of(named: File, files: list[File], wanted: str, may_be_class: bool, is_in_class: bool) -> list[File]:
    """Files with other names that may be the real solution, or that of another student."""
    if len(named.folders) < 2 and not may_be_class:
        return [one for one in independent_of(named, files) if is_in_class and not _DRAFT.search(one.entry.name)
                and Path(wanted).stem.lower() not in one.entry.name.lower()
                and definitions(one.entry) & definitions(named.entry)]
    return [one for one in independent_of(named, files) if definitions(one.entry) & definitions(named.entry)
            or (named.folders and named.folders[-1] not in one.folders
                and (may_be_class or Path(wanted).stem.lower() in one.entry.name.lower()))]


def only_one(top: Entry, best: list[File], code: list[File], troubles: list[Trouble]) -> None:
    """Never guesses between different files that could each be the solution."""
    outermost = (next(filter(None, map(exported, (*one.folders, one.entry))), None) for one in code)
    if len({match["student"] for match in outermost if match}) > 1 and all(len(one.folders) > 1 for one in best):
        raise Trouble("class", top.shown)
    if troubles:
        raise troubles[0]  # the solution may be in the part that could not be read
    if any(one.entry.read(_MOST_CODE) != best[0].entry.read(_MOST_CODE) for one in best[1:]):
        raise Trouble("several", *(one.entry.shown for one in best))
    # Two students of a section may hand in the same bytes, each in a folder of their own.
    folders = {one.folders for one in best if len(one.folders) > 1 and not _DRAFT.search(one.folders[-1].name)}
    if len({one[:-1] for one in folders}) < len(folders):
        raise Trouble("class", top.shown)


def choose_java(top: Entry, files: list[File], troubles: list[Trouble], wanted: Wanted) -> File | None:
    """None if the submission is in Python, or in neither language."""
    best = java.candidates(files, wanted.java) if wanted.java else []
    python = [one for one in files if _PYTHON.search(one.entry.name)]
    if not best or (python and not java.is_named(best[0].entry, wanted.java)):
        return None
    rivals = [one for one in python if has_name(one.entry.name, wanted.python)
              or Path(wanted.java).stem in definitions(one.entry)]
    only_one(top, best + rivals, java.java_files(files) + python, troubles)
    return best[0]


def java_beside(solution: File, whole_class: list[Entry], wanted: str) -> list[File]:
    """The same student's Java files, if the submission is just one file."""
    entry, own = solution.entry, exported(solution.entry)
    if solution.folders:
        return []
    if not whole_class and entry.path:
        return [File((), one) for one in Entry.on_disk(entry.path.parent, os.path.dirname(entry.shown)).children()]
    uploads = [one for one in whole_class if own and (match := exported(one)) and match["student"] == own["student"]]
    named = [one for one in uploads if java.is_named(one, wanted)]
    if named and entry not in named:
        raise Trouble("helper", entry.shown, named[0].shown)
    return [File((), one) for one in uploads]


def choose(top: Entry, files: list[File], troubles: list[Trouble], names: Wanted, class_size: int) -> File:
    """`class_size` is 0 if the submission is graded by itself."""
    wanted = names.python
    code = [one for one in files if _PYTHON.search(one.entry.name)]
    named = [one for one in code if has_name(one.entry.name, wanted)]
    rivals = rivals_of(named[0], code, wanted, class_size == 1, class_size > 0) if named else code
    best = list(dict.fromkeys(named + rivals))
    only_one(top, best, code, troubles)
    if class_size and not named and len({one.entry.name for one in best if not _DRAFT.search(one.entry.name)}) > 1:
        raise Trouble("several", *(one.entry.shown for one in best))  # equal files may be those of two students
    for _, entry in files if best and not named else []:  # the only Python file may be a notebook's test or module
        is_likely = entry.name.lower().endswith(".ipynb") or Path(entry.name).stem.lower() == Path(wanted).stem.lower()
        if is_likely and any(name not in text_of(best[0].entry) for name in re.findall(r"def \w+\(", text_of(entry))):
            raise Trouble("misnamed", entry.shown, wanted)
    if best:
        return best[0]
    for one in files:
        if may_be_code(one.entry, wanted) or (names.java and java.may_be_code(one.entry, names.java)):
            raise Trouble("misnamed", one.entry.shown, *names)
    raise Trouble("missing", top.shown, *names)


def python_text(source: bytes) -> str:
    """A file may declare its encoding, as Python defines it."""
    with contextlib.suppress(SyntaxError, UnicodeError, LookupError):
        return importlib.util.decode_source(source)
    return decoded(source)


def importable(entry: Entry, is_used: bool) -> bytes:
    """The source in UTF-8."""
    text = python_text(entry.read(_MOST_CODE))
    if is_used:
        require_decoded(entry, text, _COMMENT_OR_STRING)
    return re.sub(r"\A((?:.*\n)??[ \t]*#.*?coding[:=][ \t]*)[-\w.]+", r"\1utf-8", text).encode()


def runs_in_place(solution: Entry, files: list[File]) -> bool:
    """Whether Python can import the solution and its modules as they are."""
    try:
        for _, entry in files:
            if entry is solution or (entry.name.endswith(".py") and imports(solution, entry.name)):
                importlib.util.decode_source(entry.read(_MOST_CODE))
    except (SyntaxError, UnicodeError, LookupError):
        return False
    return bool(solution.path and solution.path.suffix == ".py" and str(solution.path).isprintable())


def leads_outside(entry: Entry, top: Entry) -> bool:
    return bool(entry.path and top.path and entry is not top and entry.path.is_symlink()
                and top.path.resolve() not in entry.path.resolve().parents)


def copied(top: Entry, solution: File, files: list[File], wanted: str, folder: Path) -> Path:
    """Copies the whole submission in a form that Python can import, and returns the solution's path in the copy."""
    def place(file: File) -> Path:
        name = wanted if file is solution else re.sub(r"(?i)\.py$", ".py", file.entry.name)
        names = [*(one.name for one in file.folders[1:]), name]
        # A name from an archive must not lead out of the folder.
        return folder.joinpath(*(re.sub(r'[\x00-\x1f/\\:*?"<>|]|[. ]$', "_", one) for one in names))

    def is_used(file: File) -> bool:
        name = file.entry.name
        return file is solution or name in text_of(solution.entry) or (
            bool(_PYTHON.search(name)) and imports(solution.entry, name))

    written: dict[Path, str] = {}
    size = 0
    for file in sorted(files, key=lambda one: (not is_used(one), place(one).suffix != ".py")):
        copy = place(file)
        try:
            data = importable(file.entry, is_used(file)) if copy.suffix == ".py" else file.entry.read(_MOST_COPIED)
            if size + len(data) > _MOST_COPIED:
                raise Trouble("large", top.shown, str(_MOST_COPIED // MEGABYTE))
        except Trouble:
            if is_used(file):
                raise
            continue  # a video beside the solution is no reason not to grade it
        size += len(data)
        if copy in written and copy.read_bytes() != data:
            raise Trouble("versions", written[copy], file.entry.shown)
        written[copy] = file.entry.shown
        copy.parent.mkdir(parents=True, exist_ok=True)
        copy.write_bytes(data)
    return place(solution)


def python_path(top: Entry, solution: File, files: list[File], whole_class: list[Entry], wanted: str,
                folder: Path) -> Path | None:
    """Where the grader imports the solution from. It adds the same student's uploads to `files`."""
    refuse_helper(solution.entry, whole_class, wanted)
    files += uploaded_with(solution.entry, whole_class, wanted)
    if not whole_class and runs_in_place(solution.entry, files):
        return solution.entry.path
    return copied(top, solution, files, wanted, folder)


def row_of(top: Entry, whole_class: list[Entry], wanted: Wanted, scratch: str) -> dict[str, object]:
    """`whole_class` is empty if the submission is graded by itself."""
    files, troubles = files_in(top)
    row: dict[str, object] = {"student": student_of(top, wanted)}
    solution = None
    try:
        if whole_class and UNDECODED in top.name:
            raise Trouble("undecoded name", top.shown)
        if outside := [one for one in files if whole_class and leads_outside(one.entry, top)]:
            raise Trouble("special", outside[0].entry.shown)
        folder = Path(tempfile.mkdtemp(dir=scratch))
        if not whole_class and not top.opener:  # a student's working folder, where drafts lie beside the solution
            here = [one for one in files if one.folders == (top,) and one.entry.name.lower() in map(str.lower, wanted)]
            if len({Path(one.entry.name.lower()).suffix for one in here}) > 1:
                raise Trouble("several", *(one.entry.shown for one in here))
            solution = next(iter(here), None)
        solution = (solution or choose_java(top, files, troubles, wanted)
                    or choose(top, files, troubles, wanted, len(whole_class)))
        path: Path | None
        if java.JAVA.search(solution.entry.name):
            sources = files + java_beside(solution, whole_class, wanted.java)
            path = java.staged(top, solution, sources, wanted.java, folder)
        else:
            path = python_path(top, solution, files, whole_class, wanted.python, folder)
        row.update(origin=solution.entry.shown, file=str(path), copy=str(folder))
    except Trouble as trouble:
        row["trouble"] = trouble.args
    except OSError as error:
        row["trouble"] = ["unreadable", top.shown, error.strerror]
    row["others"] = [one.args[1] for one in troubles] + [one.entry.shown for one in files if one is not solution]
    return row


def main() -> None:
    request = json.load(sys.stdin)
    wanted = Wanted(request["wanted"], request["wantedJava"])
    Encoding.name = {"": "utf-8", "locale": "mbcs"}.get(request["encoding"].lower(), request["encoding"])
    try:
        try:
            b"a".decode(Encoding.name, "replace")
        except LookupError:
            raise Trouble("no encoding", request["encoding"]) from None
        top = Entry.on_disk(Path(os.path.abspath(request["path"])), request["path"])
        if request["isClass"] and not top.has_children:
            raise Trouble("no class", top.shown)
        folder, entries = class_in(top, request["ignored"], wanted) if request["isClass"] else (top, [])
        rows = [row_of(one, entries, wanted, request["copies"]) for one in (entries if request["isClass"] else [top])]
        json.dump({"folder": folder.shown, "rows": rows}, sys.stdout)
    except Trouble as trouble:
        json.dump({"trouble": trouble.args}, sys.stdout)


if __name__ == "__main__":
    main()

# SPDX-License-Identifier: GPL-3.0-or-later
"""Shows folders and archives as one tree. It writes nothing, so a name in an archive never becomes a path on disk."""
from __future__ import annotations

import codecs
import contextlib
import functools
import io
import os
import re
import tarfile
import zipfile
from dataclasses import dataclass, field
from pathlib import Path
from typing import IO, Callable, Iterator, NamedTuple

MEGABYTE = 2**20
ARCHIVE = re.compile(r"\.(zip|tar|tgz|tar\.(gz|bz2|xz)|rar|7z)$", re.I)

_LARGEST_INNER_ARCHIVE = 128 * MEGABYTE  # it is held in memory
_LARGEST_TAR = 1024 * MEGABYTE  # unpacked; a tar file has no index, so listing it unpacks it
_MOST_MEMBERS = 100_000
_ZIP_NAME_IS_UTF8 = 0x800


class Trouble(Exception):
    """Why there is nothing to grade: a kind that submissions.cpp puts into words, and its details."""


UNDECODED = "\ufffd"


class Encoding:
    """Students use different systems, so the name from --encoding applies to whatever is not UTF-8."""

    name = "utf-8"


def decoded(data: bytes) -> str:
    """Bytes that are no text become UNDECODED."""
    if data.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)):
        return data.decode("utf-16", "replace")
    try:
        return data.decode("utf-8-sig")
    except UnicodeError:
        return data.decode("utf-8-sig" if data.startswith(codecs.BOM_UTF8) else Encoding.name, "replace")


def require_decoded(entry: Entry, text: str, tokens: re.Pattern[str]) -> None:
    """Only a comment may have bytes that are no text. `tokens` finds comments, as its group 1, and literals."""
    if UNDECODED in text:
        code = tokens.sub(lambda token: token[0].replace(UNDECODED, " ") if token[1] else token[0], text)
        if UNDECODED in code:
            raise Trouble("undecoded", f"{entry.shown}:{len(code[:code.index(UNDECODED) + 1].splitlines())}")


@dataclass(eq=False)
class Entry:
    """A file or a folder, on disk or in an archive."""

    name: str
    shown: str  #: its path, for the user
    path: Path | None = None  #: if it is on disk
    opener: Callable[[], IO[bytes] | None] | None = None  #: None for a folder
    members: list[Entry] = field(default_factory=list)  #: of a folder that is not on disk

    @staticmethod
    def on_disk(path: Path, shown: str) -> Entry:
        def opener() -> IO[bytes] | None:
            return path.open("rb") if path.is_file() else None  # a pipe would block

        return Entry(decoded(os.fsencode(path.name)), shown, path, None if os.path.isdir(path) else opener)

    @property
    def has_children(self) -> bool:
        return not self.opener or bool(ARCHIVE.search(self.name))

    def read(self, limit: int) -> bytes:
        with self._reading(), self._open() as file:
            data = file.read(limit + 1)
        if len(data) > limit:
            raise Trouble("large", self.shown, str(limit // MEGABYTE))
        return data

    def children(self) -> list[Entry]:
        with self._reading():
            if self.opener:
                found = self._unpack()
            elif self.path:
                found = [Entry.on_disk(one, os.path.join(self.shown, decoded(os.fsencode(one.name))))
                         for one in self.path.iterdir()]
            else:
                found = self.members
        return sorted(found, key=lambda one: (one.name.lower(), one.name))

    def _open(self) -> IO[bytes]:
        if self.opener and (file := self.opener()):
            return file
        raise Trouble("special", self.shown)

    @contextlib.contextmanager
    def _reading(self) -> Iterator[None]:
        try:
            yield
        except Trouble:
            raise
        except Exception as error:  # each decompressor has its own exceptions
            if reason := getattr(error, "strerror", None):
                raise Trouble("unreadable", self.shown, reason) from error
            raise Trouble("archive", self.shown) from error

    def _unpack(self) -> list[Entry]:
        top = Entry(self.name, self.shown)
        folders: dict[tuple[Entry, str], Entry] = {}
        for count, (name, opener) in enumerate(self._archived()):
            if count == _MOST_MEMBERS:
                raise Trouble("many", self.shown, str(_MOST_MEMBERS))
            *above, last = re.split(r"[/\\]", name)
            folder = top
            for part in (one for one in above if one not in ("", ".", "..")):
                if (folder, part) not in folders:
                    folders[folder, part] = Entry(part, os.path.join(folder.shown, part))
                    folder.members.append(folders[folder, part])
                folder = folders[folder, part]
            if last:
                folder.members.append(Entry(last, os.path.join(folder.shown, last), opener=opener))
        return top.members

    def _archived(self) -> Iterator[tuple[str, Callable[[], IO[bytes] | None]]]:
        """The name of each member, which ends in a slash for a folder, and a function that opens it."""
        file = self._open() if self.path else io.BytesIO(self.read(_LARGEST_INNER_ARCHIVE))
        is_zip = file.read(2) == b"PK"
        file.seek(0)
        if is_zip:
            archive = zipfile.ZipFile(file)
            # One program has written all names, so they are one text. Python has read them as code page 437.
            unmarked = [one.filename for one in archive.infolist() if not one.flag_bits & _ZIP_NAME_IS_UTF8]
            names = iter(decoded("\0".join(unmarked).encode("cp437")).split("\0"))
            for info in archive.infolist():
                name = info.filename if info.flag_bits & _ZIP_NAME_IS_UTF8 else next(names)
                yield name, functools.partial(archive.open, info)
            return
        tar = tarfile.open(fileobj=file, encoding="utf-8")
        for member in tar:
            if member.offset_data + member.size > _LARGEST_TAR:
                raise Trouble("large", self.shown, str(_LARGEST_TAR // MEGABYTE))
            name = decoded(member.name.encode("utf-8", "surrogateescape"))
            # A link could lead to another student's file.
            if member.issym():
                yield name, lambda: None
            else:
                yield name + "/" * member.isdir(), functools.partial(tar.extractfile, member)


class File(NamedTuple):
    folders: tuple[Entry, ...]  #: those above it, within its submission
    entry: Entry

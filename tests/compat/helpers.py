# SPDX-License-Identifier: GPL-3.0-or-later
"""What each set's facts.py uses to open its files. Every helper that starts a program also checks how it ends."""
import functools
import hashlib
import html
import json
import os
import re
import shlex
import shutil
import subprocess
import sys
import tarfile
import tempfile
import zlib
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

Json = dict[str, Any]
SITE = "https://example.org/zablab-web/"  # The app reads only what follows the '#' in a link.
SETTINGS = Path("../ZabLab/ZabLab.conf")
HANG_SECONDS = 600


@dataclass
class Part:
    function: Callable[[], None]
    files: tuple[str, ...]


@dataclass
class State:
    zab: Path = Path("zab")
    is_slow: bool = False
    is_verbose: bool = False
    parts: dict[str, Part] = field(default_factory=dict)
    repeat: str = ""
    last_command: str = ""
    passed: int = 0
    failed: int = 0


state = State()


def opens(*files: str) -> Callable[[Callable[[], None]], None]:
    """Makes a function a part of its set, which checks these files or folders."""
    def add(function: Callable[[], None]) -> None:
        state.parts[function.__name__] = Part(function, files)
    return add


# Such a part opens no file of its set. It may use only the command lines, fields and wordings that the manual shows.
follows_the_manual = opens()


def check(what: str, holds: object, seen: object = "") -> None:
    if holds:
        state.passed += 1
        if state.is_verbose:
            print(f"ok: {what}")
        return
    state.failed += 1
    print(f"FAILS: {what[:150]}")
    for label, text in [("Seen", str(seen)[:400]), ("Last command", state.last_command), ("Repeat it", state.repeat)]:
        if text:
            print(f"  {label}: {text}")
    sys.stdout.flush()


def same(what: str, seen: object, wanted: object) -> None:
    check(what, seen == wanted, f"{seen!r}, and not {wanted!r}")


def has(what: str, text: str, *patterns: str) -> None:
    for pattern in patterns:
        check(f"{what} has {pattern}", re.search(pattern, text), text)


def pick(items: Iterable[Json], *fields: str) -> list[tuple[Any, ...]]:
    return [tuple(item[name] for name in fields) for item in items]


def is_chinese(text: str) -> bool:
    return bool(re.search("[一-鿿]", text))


def is_in_order(texts: list[str], whole: str) -> bool:
    places = [whole.find(text) for text in texts]
    return -1 not in places and places == sorted(places)


# These helpers read and change the copy of a set.

def read(name: str | Path) -> str:
    return Path(name).read_text("utf-8-sig")


def write(name: str, text: str) -> str:
    Path(name).write_text(text, "utf-8")
    return name


def code(name: str) -> str:
    return read(f"{name}-code.txt").strip()


def journal() -> str:
    [name] = Path("journal").glob("*.lab")
    return str(name)


def edited(name: str, old: str, new: str) -> str:
    """Returns a changed copy. It has the same name, because the window and the exports may show that."""
    assert old in read(name), f"{name} has no {old!r}"
    folder = Path(tempfile.mkdtemp(prefix="edited-", dir=".")).name
    return write(f"{folder}/{Path(name).name}", read(name).replace(old, new))


def unpack(name: str) -> None:
    with tarfile.open(name) as archive:
        archive.extractall(**({"filter": "data"} if hasattr(tarfile, "data_filter") else {}))


# These helpers start the programs.

def run(line: str, stdin: str = "", cwd: str = ".") -> subprocess.CompletedProcess[str]:
    """Runs a command line that begins with zab or zablab, and leaves all checks to the caller."""
    state.last_command = line
    program, *words = shlex.split(line)
    return subprocess.run([state.zab.with_stem(program), *words], input=stdin, cwd=cwd, capture_output=True,
                          encoding="utf-8", errors="replace", timeout=HANG_SECONDS)


def zab(line: str, exit_code: int = 0, stdin: str = "", cwd: str = ".", may_warn: bool = False) -> str:
    """Returns standard output. A success must be silent, because a run that plays differently only warns."""
    done = run(f"zab {line}", stdin, cwd)
    warns = exit_code == 0 and done.stderr and not may_warn
    check(f"zab {line}", done.returncode == exit_code and not warns, (done.returncode, done.stderr, done.stdout))
    return done.stdout


def sandbox_option() -> str:
    """Some containers forbid what bubblewrap needs, and stored assignments must open there too."""
    probe = ["bwrap", "--unshare-all", "--ro-bind", "/", "/", "--proc", "/proc", "true"]
    return "" if shutil.which("bwrap") and not subprocess.run(probe, capture_output=True).returncode else "--no-sandbox"


def zablab(line: str, exit_code: int = 0) -> str:
    done = run(f"zablab {line}")
    check(f"zablab {line}", done.returncode == exit_code, (done.returncode, done.stderr))
    return done.stdout


@functools.cache
def python_with_kazoo() -> str:
    """Returns it as a word of a command line, and names it in ZAB_PYTHON for the graders."""
    on_path = [shutil.which("python3", path=folder) for folder in os.get_exec_path()]
    for python in filter(None, [os.environ.get("ZAB_PYTHON"), sys.executable, *on_path]):
        if subprocess.run([python, "-c", "import kazoo"], capture_output=True).returncode == 0:
            os.environ["ZAB_PYTHON"] = python
            return shlex.quote(python)
    raise RuntimeError("This part needs a Python with kazoo.")


# These helpers play a run.

def trace(line: str) -> list[Json]:
    """Returns the events, each with its `args` among its other fields."""
    events = map(json.loads, zab(f"run {line} --quiet --trace -").splitlines())
    return [{**event, **event.get("args", {})} for event in events]


def of_kind(events: list[Json], kind: str) -> list[Json]:
    return [event for event in events if event["kind"] == kind]


def actions(line: str) -> list[str]:
    """Returns the commands after the one that starts the servers."""
    return [event["text"] for event in of_kind(trace(line), "command")][1:]


def leaders(line: str) -> list[tuple[Any, ...]]:
    return pick(of_kind(trace(line), "leaderEstablished"), "at", "epoch")


def faults(line: str) -> list[tuple[Any, ...]]:
    return pick(of_kind(trace(line), "faultInjected"), "at", "op", "text", "fault")


def last_zxids(line: str, kind: str, until_us: float = float("inf")) -> dict[str, str]:
    return {event["at"]: event["zxid"] for event in of_kind(trace(line), kind) if event["t"] <= until_us}


def holds_after(what: str, script: str, *conditions: str) -> None:
    done = run("zab run - --quiet", script + "".join(f"expect {condition}\n" for condition in conditions))
    check(f"the end of {what}", done.returncode == 0 and not done.stderr, (done.returncode, done.stderr))


def holds_at_end(name: str, branch: int, *conditions: str) -> None:
    """A document takes no expectations, so this plays one of its branches as a script."""
    script = read(name).split(f"\nfuture {branch}\n")[1].split("\n\n", 1)[1]
    holds_after(f"branch {branch} of {name}", re.split(r"(?m)^(?:future \d|end$)", script)[0], *conditions)


def explained(line: str, stdin: str = "") -> Json:
    return json.loads(zab(f"explain {line} --json", stdin=stdin))


def changes(found: Json) -> Json:
    return {sentence["id"]: sentence["values"] for sentence in found["changes"]}


def opens_at(name: str, time_us: int) -> Json:
    """Checks the saved position of a document or of the share code in a .txt file, and returns its explanation."""
    found = explained(f"{read(name).strip() if name.endswith('.txt') else name} --at here")
    same(f"the saved position in {name}", found["timeUs"], time_us)
    return found


def code_rows(line: str, exit_code: int = 0) -> list[list[str]]:
    return [row.split("\t") for row in zab(f"check --codes {line}", exit_code).splitlines() if "\t" in row]


def code_totals(name: str) -> list[str]:
    """A form's export has a header, and zab warns when it skips one."""
    return re.findall(r"\d+", zab(f"check --codes {name}", may_warn=True).splitlines()[-1])


# These helpers export a run.

def svg(line: str) -> str:
    return zab(f"export {line} --svg -")


def labels(image: str) -> str:
    """Returns the texts of an SVG image, each between two bars."""
    return html.unescape(re.sub(r"(\s*<[^>]*>\s*)+", "|", image))


def draws(line: str, *patterns: str) -> None:
    has(f"the image of {line}", labels(svg(line)), *patterns)


def opens_in(point: str, view: str, other: str = "overview") -> tuple[str, str]:
    """Checks which view a point shows by itself. Returns that image, and the one of the other view."""
    shown, named, different = (svg(point + option) for option in ["", f" --view {view}", f" --view {other}"])
    check(f"{point} opens in the view {view}", shown == named != different)
    return shown, different


def narration(line: str) -> str:
    """Returns the Markdown without its escapes."""
    return re.sub(r"\\(.)", r"\1", zab(f"export {line} --markdown -"))


def options(line: str) -> list[list[str]]:
    """Returns the options of each question, as the narration lists them. The right one is bold."""
    return [one.splitlines() for one in re.findall(r"(?m)(?:^\d\. .*\n)+", narration(line)) if "**" in one]


def pdf(line: str) -> bytes:
    """Returns what a command writes. The line ends with the option that takes the file's name."""
    Path("out.pdf").unlink(missing_ok=True)
    zab(f"{line} out.pdf")
    return Path("out.pdf").read_bytes()


def pages(line: str) -> tuple[int, str]:
    """Returns the number of pages of a PDF, and a digest of what is drawn on them."""
    whole = pdf(line)
    streams = [zlib.decompressobj().decompress(one) for one in re.findall(rb"(?s)stream\r?\n(x.*?)endstream", whole)]
    drawn = b"".join(one for one in streams if b"\nBT\n" in one)  # The embedded fonts differ from run to run.
    assert drawn, f"{line} draws nothing"
    return len(re.findall(rb"/Type\s*/Page\b", whole)), hashlib.sha256(drawn).hexdigest()


def handout(name: str) -> tuple[int, str]:
    return pages(f"export {name} --handout")


# These helpers open the window.

def store(settings: str) -> None:
    SETTINGS.parent.mkdir(exist_ok=True)
    SETTINGS.write_text(settings, "utf-8")


def picture(line: str, settings: str = "") -> str:
    """Returns a digest of the window. Pictures are compared only with each other, so a new look breaks no check."""
    store(settings)
    shot = Path("shot.bmp")  # Compressing a PNG would take much of the time.
    shot.unlink(missing_ok=True)
    zablab(f"{line} --screenshot {shot} --size 1366x900")
    return hashlib.sha256(shot.read_bytes()).hexdigest()


def after_opening(line: str, settings: str = "") -> str:
    """Returns the settings that the app leaves."""
    picture(line, settings)
    return read(SETTINGS)


def answers(settings: str) -> dict[str, str]:
    """Returns the study progress in the settings, by keys such as lessons/zxid/ask1/right."""
    entries = re.findall(r"(?m)^((?:challenges|guide|lessons|skills|first-hour|second-hour)\\.*?)=(.*)$", settings)
    return {key.replace("\\", "/"): value for key, value in entries}


def progress_after(line: str, settings: str = "") -> dict[str, str]:
    return answers(after_opening(line, settings))


def keeps_the_later_place(hour: str, place: str) -> None:
    """study.zabprogress and ZabLab.conf are at this place of an hour, and end.zabprogress is at its end."""
    stored, key = read("ZabLab.conf"), f"{hour}/place"
    same("the file gives the stored progress", progress_after("study.zabprogress"), answers(stored))
    same("a later place wins", progress_after("end.zabprogress", stored), {**answers(stored), key: "end"})
    same("an earlier place does not", progress_after("study.zabprogress", stored.replace(place, "end"))[key], "end")

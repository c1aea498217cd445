#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""tidy.py BUILD STEPS [OPTION...] < FILES: runs clang-tidy on the files that standard input names. .ci/lint calls it.

Alone, a source costs half a minute, mostly for the headers that its neighbors include too. So each source is checked in
its batch of the build. A batch that passed is remembered by its content, and is checked again only when that changes.
"""
import functools
import hashlib
import json
import os
import re
import shlex
import subprocess
import sys
import tempfile
import zlib
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from pathlib import Path

TOP = Path(__file__).resolve().parent.parent
PASSED = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache", "zablab", "lint")
CLANG_TIDY = "clang-tidy-22"
SOURCE_LINE = re.compile(r'(?:// edited: )?#include "(.*\.cpp)"')


@dataclass
class Unit:
    """The asked sources of one compiler call."""
    name: str
    text: str
    sources: list[str]
    options: list[str]
    files: list[str] = field(default_factory=list)  # all that it includes; none if that fails, and clang-tidy says why


def parsing_options(command: str) -> list[str]:
    """Only what decides how a source is read, so that the build's compiler and its optimization change no finding."""
    options = ["-DNDEBUG"]
    words = iter(shlex.split(command))
    for word in words:
        if word in ("-isystem", "-idirafter"):
            options += [word, next(words)]
        elif word.startswith(("-D", "-I", "-std=", "-fPIC")):
            options.append(word)
    return options


def unit_of(file: Path, command: str, build: Path, asked: set[str]) -> Unit:
    lines = file.read_text("utf-8").splitlines() if file.is_relative_to(build) else [f'#include "{file}"']
    kept, sources = [], []
    for line in lines:
        match = SOURCE_LINE.match(line.replace(f'"{TOP}/', '"'))
        if match and match[1] in asked:
            kept.append(f'#include "{match[1]}"  // NOLINT')
            sources.append(match[1])
        elif not match and not line.endswith('.moc"'):
            kept.append(line)
    return Unit(file.stem, "\n".join(kept) + "\n", sources, parsing_options(command))


def units_of(build: Path, asked: set[str]) -> list[Unit]:
    """One for each compiler call. An edited source, which the build compiles alone, is still checked in its batch."""
    calls = json.loads((build / "compile_commands.json").read_text("utf-8"))
    calls.sort(key=lambda call: (Path(call["file"]).parent.name != "batches", call["file"]))
    units, left = [], set(asked)
    for call in calls:
        file = Path(call["file"])
        if file.suffix in (".cpp", ".cxx") and file.exists() and ".rcc" not in file.parts:
            units.append(unit_of(file, call["command"], build, left))
            left -= set(units[-1].sources)
    unknown = sorted(name for name in left if name.endswith(".cpp"))
    if unknown:
        sys.exit("\n".join(f"lint: the build does not know {name}" for name in unknown))
    return units


@functools.cache
def digest_of(file: str) -> str:
    return hashlib.sha256(Path(file).read_bytes()).hexdigest()


def find_includes(unit: Unit, options: list[str]) -> Unit:
    extra = [option.removeprefix("--extra-arg=") for option in options if option.startswith("--extra-arg=")]
    command = ["clang++-22", "-M", "-w", *unit.options, *extra, "-x", "c++", "-"]
    done = subprocess.run(command, input=unit.text, capture_output=True, text=True, cwd="/", check=False)
    if done.returncode == 0:
        unit.files = shlex.split(done.stdout.replace("\\\n", " "))[1:]
    return unit


def is_analyzed(unit: Unit) -> bool:
    """The static analyzer takes half of the time, so .ci/lint can ask for it in only one batch of so many."""
    one_in, sample = int(os.environ.get("ZAB_ANALYZE_ONE_IN", "1")), int(os.environ.get("ZAB_SAMPLE") or "0")
    return (zlib.crc32(unit.name.encode()) + sample) % one_in == 0


def passes(unit: Unit, asked: set[str], steps: str, options: list[str], tool: str) -> bool:
    files = unit.files
    # A batch that has passed with the analyzer need not run again when another sample leaves it out.
    choices = [options]
    if not is_analyzed(unit):
        choices.append([one + ",-clang-analyzer-*" if one.startswith("--checks=") else one for one in options])
    with tempfile.TemporaryDirectory() as folder:
        source = Path(folder, "UnifiedSource.cpp")  # this name makes the analyzer follow paths in what is included
        source.write_text(unit.text, "utf-8")
        ours = sorted(asked.intersection(file.removeprefix(f"{TOP}/") for file in files)) or unit.sources
        for chosen in choices:
            command = [CLANG_TIDY, "--config-file=.clang-tidy", "--quiet", "--warnings-as-errors=*", *chosen,
                       f"--header-filter=/({'|'.join(ours)})$", str(source), "--", *unit.options,
                       "-fno-caret-diagnostics", "-Xclang", "-analyzer-config", "-Xclang", f"max-nodes={steps}"]
            inputs = "\n".join([tool, unit.text, *command, *(f"{file} {digest_of(file)}" for file in files)])
            key = hashlib.sha256(inputs.replace(folder, "").replace(str(TOP), "").encode()).hexdigest()
            if files and (PASSED / key).exists():
                return True
        done = subprocess.run(command, cwd=TOP, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
    print(f"{done.stdout}lint: {unit.name} {'fails' if done.returncode else 'passes'}", flush=True)
    if done.returncode == 0 and files:
        PASSED.mkdir(parents=True, exist_ok=True)
        (PASSED / key).touch()
    return done.returncode == 0


def main() -> int:
    build, steps, *options = sys.argv[1:]
    asked = set(sys.stdin.read().splitlines())
    version = subprocess.run([CLANG_TIDY, "--version"], capture_output=True, text=True, check=True).stdout
    tool = " ".join(re.findall(r"version \S+", version)) + digest_of(str(TOP / ".clang-tidy"))
    check = functools.partial(passes, asked=asked, steps=steps, options=options, tool=tool)
    calls = units_of(TOP / build, asked)
    widest = max((unit.options for unit in calls), key=len)
    with ThreadPoolExecutor(int(os.environ.get("ZAB_LINT_JOBS", "1"))) as pool:
        units = list(pool.map(lambda unit: find_includes(unit, options), [unit for unit in calls if unit.sources]))
        reached = {file.removeprefix(f"{TOP}/") for unit in units for file in unit.files}
        for header in sorted(name for name in asked - reached if name.endswith(".h")):
            units.append(find_includes(Unit(header, f'#include "{header}"\n', [header], widest), options))
        results = list(pool.map(check, units))
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())

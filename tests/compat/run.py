#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that ZabLab opens the files that an earlier release stored. README.md explains the sets."""
import argparse
import importlib
import os
import shlex
import shutil
import sys
import tempfile
import time
import traceback
from pathlib import Path

sys.dont_write_bytecode = True  # A set's folder is copied for each part, and holds nothing that the tests made.

import helpers  # noqa: E402

HERE = Path(__file__).resolve().parent
NOT_STORED = {"README.md", "facts.py", "__pycache__"}


def read_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("zab", help="the program to check, with zablab beside it")
    parser.add_argument("set", choices=sorted(facts.parent.name for facts in HERE.glob("*/facts.py")))
    parser.add_argument("parts", nargs="*", default=[], help="functions of the set's facts.py (default: all)")
    parser.add_argument("--slow", action="store_true", help="also run the slow command lines")
    parser.add_argument("--verbose", action="store_true", help="also print the checks that pass")
    return parser.parse_intermixed_args()


def leave_the_desktop() -> None:
    for variable in ["DISPLAY", "WAYLAND_DISPLAY", "QT_QPA_PLATFORM", "LANGUAGE"]:
        os.environ.pop(variable, None)
    # In this time zone it is about noon, so the day does not change between two pictures that are compared.
    os.environ.update(LC_ALL="C.UTF-8", TZ=f"DAY{time.gmtime().tm_hour - 12:+d}")
    time.tzset()


def check_the_list_of_files(folder: Path, named: set[str]) -> None:
    """A file that no part names would look protected, but would never be opened."""
    present = {path.name for path in folder.iterdir()} - NOT_STORED
    helpers.same("files that no part names", sorted(present - named), [])
    helpers.same("files that are missing", sorted(named - present), [])


def run_part(folder: Path, part: helpers.Part) -> None:
    """Each part gets its own copy and its own settings, so it behaves the same when it is repeated alone."""
    with tempfile.TemporaryDirectory() as scratch:
        os.environ.update(XDG_CONFIG_HOME=scratch, XDG_DATA_HOME=scratch, XDG_RUNTIME_DIR=scratch)
        os.chdir(shutil.copytree(folder, Path(scratch, "copy")))
        try:
            part.function()
        except Exception:
            helpers.check(f"{part.function.__name__} runs to its end", False)
            traceback.print_exc(file=sys.stdout)
        finally:
            os.chdir(HERE)


def main() -> int:
    arguments = read_arguments()
    state, folder = helpers.state, HERE / arguments.set
    state.zab = Path(shutil.which(arguments.zab) or arguments.zab).absolute()
    state.is_slow, state.is_verbose = arguments.slow, arguments.verbose
    facts = importlib.import_module(f"{arguments.set}.facts")
    if unknown := set(arguments.parts) - state.parts.keys():
        sys.exit(f"{arguments.set} has no part {', '.join(sorted(unknown))}. It has {', '.join(state.parts)}.")
    leave_the_desktop()

    command = [sys.executable, str(HERE / "run.py"), str(state.zab), arguments.set, *["--slow"] * arguments.slow]
    state.repeat = shlex.join(command)
    named = {name for part in state.parts.values() for name in part.files}
    check_the_list_of_files(folder, named | set(getattr(facts, "CHECKED_BY_EYE", [])))
    for name in arguments.parts or state.parts:
        state.repeat, state.last_command = shlex.join([*command, name]), ""
        run_part(folder, state.parts[name])
    print(f"{state.passed} passed, {state.failed} failed")
    return 1 if state.failed else 0


if __name__ == "__main__":
    sys.exit(main())

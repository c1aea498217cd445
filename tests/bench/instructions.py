#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""instructions.py ZAB [OTHER_ZAB]: millions of instructions that `zab run --quiet` takes for a few fixed scripts.

Counted by valgrind's callgrind, so the figures do not depend on what else the machine is doing. Starting the program
(the script "nothing") is subtracted from the others. With a second program it prints both counts and their ratio."""
import pathlib
import re
import subprocess
import sys
import tempfile

READY = "start all\nrun until quiet\nC1 connect S1\nrun until quiet\n"
SCRIPTS = {
    "nothing": "servers 3\n",
    "3 servers, 128 writes outstanding": f"servers 3\n{READY}C1 load outstanding 128 bytes 100\nrun 2s\n",
    "5 servers, 1 write outstanding": f"servers 5\n{READY}C1 load outstanding 1 bytes 100\nrun 20s\n",
    "200 elections of 5 servers": "servers 5\n" + "start all\nrun until quiet\ncrash all\n" * 200,
    "10 idle minutes": f"servers 5\n{READY}run 600s\n",
}


def instructions(zab: str, script: str) -> float:
    with tempfile.TemporaryDirectory() as folder:
        file = pathlib.Path(folder, "bench.lab")
        file.write_text(script)
        command = ["valgrind", "--tool=callgrind", f"--callgrind-out-file={folder}/out", zab, "run", file, "--quiet"]
        said = subprocess.run(command, capture_output=True, text=True, check=True).stderr
    return int(re.search(r"Collected : (\d+)", said)[1]) / 1e6


def main(programs: list[str]) -> None:
    start = [0.0] * len(programs)
    for name, script in SCRIPTS.items():
        counts = [instructions(zab, script) - base for zab, base in zip(programs, start)]
        if name == "nothing":
            start = counts
        ratio = f"{counts[0] / counts[1]:8.2f}" if len(counts) > 1 else ""
        print(f"{name:36}" + "".join(f"{count:8.0f}" for count in counts) + ratio, flush=True)


if len(sys.argv) not in (2, 3):
    sys.exit(__doc__)
main(sys.argv[1:])

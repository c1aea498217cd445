# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the Markdown pages, and runs the commands that they contain. CONTRIBUTING.md describes the conventions."""
import os
import re
import subprocess
from pathlib import Path
from xml.etree import ElementTree

ROOT = Path(__file__).resolve().parents[2]
# The command that makes the image on the next line.
IMAGE = re.compile(r"^<!-- image: (?P<command>[^\n]*?) -->\n!\[(?P<alt>[^\n]*)\]\((?P<path>[^)\n]+)\)", re.M)
# A command, and what it prints.
PRINTED = re.compile(r"^(?P<head><!-- print: (?P<command>[^\n]*?) -->\n)(?P<text>.*?)^<!-- end -->", re.M | re.S)


def all_pages() -> list[Path]:
    guides = [page for folder in ("app", "engine", "ui") for page in (ROOT / folder).rglob("README.md")]
    return sorted([*ROOT.glob("*.md"), *guides, ROOT / "tests/README.md"]) + sorted((ROOT / "docs").rglob("*.md"))


def app_texts() -> list[tuple[str, str]]:
    """Each text of the app in English and in Chinese. A text can occur several times, with different translations."""
    return [(message.findtext("source", ""), "".join(translation.itertext()).strip())
            for message in ElementTree.parse(ROOT / "translations/zablab_zh_CN.ts").iter("message")
            for translation in message.iter("translation") if translation.get("type") not in ("vanished", "obsolete")]


def shell(command: str, build: Path, folder: Path = ROOT, out: Path | None = None) -> subprocess.CompletedProcess[str]:
    """The programs of that build come first in the path, and $OUT is `out`. Both output streams are in `stdout`."""
    variables = {"PATH": f"{build}{os.pathsep}{os.environ['PATH']}", "OUT": str(out or ""), "LC_ALL": "C.UTF-8",
                 "LANGUAGE": "en", "QT_QPA_PLATFORM": "offscreen", "QT_LOGGING_RULES": "*.warning=false"}
    return subprocess.run(["bash", "-o", "pipefail", "-c", command], cwd=folder, env=os.environ | variables, text=True,
                          stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=300,
                          check=False)


def output_of(command: str, build: Path, out: Path | None = None) -> str:
    done = shell(command, build, out=out)
    if done.returncode != 0:
        raise RuntimeError(f"`{command}` failed:\n{done.stdout}")
    return done.stdout


def with_fresh_output(text: str, build: Path) -> str:
    """The page with today's output in each `print` block."""
    return PRINTED.sub(
        lambda block: f"{block['head']}\n{output_of(block['command'], build).strip()}\n\n<!-- end -->", text)

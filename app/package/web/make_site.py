# SPDX-License-Identifier: GPL-3.0-or-later
"""make_site.py BUILD CACHE SITE: puts the program, its page, its fonts, and the manual's images into one folder."""
import hashlib
import io
import json
import shutil
import subprocess
import sys
from pathlib import Path
from typing import Iterable

from fontTools import subset  # type: ignore

TOP = Path(__file__).resolve().parents[3]
PAGE = TOP / "app/web/page"
LATIN_AND_SYMBOLS = [*range(0x250), *range(0x2000, 0x2C00)]  # Qt's own DejaVu Sans has the other alphabets
FIRST_CHINESE_CHARACTER = 0x2E80


def reduced_font(font: Path, characters: Iterable[int]) -> bytes:
    options = subset.Options(layout_features=["*"], name_IDs=["*"], font_number=0, notdef_outline=True)
    options.drop_tables += ["FFTM", "BDF "]
    loaded = subset.load_font(str(font), options)
    subsetter = subset.Subsetter(options)
    subsetter.populate(unicodes=characters)
    subsetter.subset(loaded)
    result = io.BytesIO()
    subset.save_font(loaded, result, options)
    return result.getvalue()


def chinese_in_english_texts() -> set[int]:
    """The language menu and the English manual need a few Chinese characters before anyone asks for the font."""
    files = [TOP / "ui/widgets/window/preferences.cpp", *TOP.glob("docs/*.md")]
    return {ord(c) for file in files for c in file.read_text("utf-8") if ord(c) >= FIRST_CHINESE_CHARACTER}


def large_files(build: Path, cache: Path) -> dict[str, bytes]:
    """The program and its fonts, by their paths in the browser's file system."""
    files = {"zablab.wasm": (build / "zablab.wasm").read_bytes(),
             "qtbase_zh_CN.qm": (cache / "tools/share/qt6/translations/qtbase_zh_CN.qm").read_bytes(),
             "chinese.ttc": (build / "fonts/wqy-microhei.ttc").read_bytes(),
             "typefaces/chinese.ttf": reduced_font(build / "fonts/wqy-microhei.ttc", chinese_in_english_texts())}
    for font in sorted([*build.glob("fonts/Inter-*"), *build.glob("fonts/JetBrainsMono-*")]):
        files["typefaces/" + font.name] = reduced_font(font, LATIN_AND_SYMBOLS)
    return files


def gzipped(data: bytes) -> bytes:
    """libdeflate's best level makes the download 4% smaller than zlib's."""
    return subprocess.run(["libdeflate-gzip", "-12", "-c"], input=data, stdout=subprocess.PIPE, check=True).stdout


def write_site(build: Path, cache: Path, site: Path) -> None:
    # The page unpacks these itself, because a plain web server compresses nothing.
    packed = {name: gzipped(data) for name, data in large_files(build, cache).items()}
    files = {name + ".gz": data for name, data in packed.items()}
    files["sizes.json"] = json.dumps({name: len(data) for name, data in packed.items()}).encode()
    for file in [build / "zablab.js", *PAGE.glob("*.js"), TOP / "resources/icons/zablab.svg"]:
        files[file.name] = file.read_bytes()
    for image in TOP.glob("docs/images/*.png"):
        files["images/" + image.name] = image.read_bytes()

    # A folder for each version keeps a browser's cache from mixing two of them.
    version = hashlib.sha256(b"".join(files[name] for name in sorted(files))).hexdigest()[:12]
    shutil.rmtree(site, ignore_errors=True)
    for name, data in files.items():
        (site / version / name).parent.mkdir(parents=True, exist_ok=True)
        (site / version / name).write_bytes(data)
    (site / "index.html").write_text((PAGE / "index.html").read_text("utf-8").replace("@VERSION@", version), "utf-8")
    for folder in (build / "licenses", cache / "prefix/licenses"):
        shutil.copytree(folder, site / "licenses", dirs_exist_ok=True)
    shutil.copy(cache / "sdk/emscripten/LICENSE", site / "licenses/emscripten.txt")
    shutil.copy(TOP / "LICENSE", site / "licenses/zablab.txt")


if __name__ == "__main__":
    write_site(*map(Path, sys.argv[1:4]))

#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""update.py BUILD [PAGE...]: regenerates the images and the printed blocks of these pages, or of all pages."""
import os
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from pages import IMAGE, ROOT, all_pages, output_of, with_fresh_output


def main(build: Path, pages: list[Path]) -> None:
    commands: dict[Path, str] = {}
    for page in pages:
        text = page.read_text(encoding="utf-8")
        commands |= {(page.parent / image["path"]).resolve(): image["command"] for image in IMAGE.finditer(text)}
        if (fresh := with_fresh_output(text, build)) != text:
            page.write_text(fresh, encoding="utf-8")
            print("updated", os.path.relpath(page))
    (ROOT / "docs/images").mkdir(exist_ok=True)
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        # The languages take turns, because two screenshots of the Real clients panel cannot both get port 2181.
        for is_chinese in False, True:
            images = [image for image in commands if image.stem.endswith("-zh") == is_chinese]
            list(pool.map(lambda image: output_of(commands[image], build, image), images))
    print(f"Images written: {len(commands)}")


if __name__ == "__main__":
    if len(sys.argv) < 2:
        sys.exit(__doc__)
    try:
        main(Path(sys.argv[1]).resolve(), [Path(page) for page in sys.argv[2:]] or all_pages())
    except RuntimeError as error:
        sys.exit(str(error))

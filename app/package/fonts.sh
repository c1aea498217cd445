#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# fonts.sh FOLDER [LICENSES]: copies the fonts that a portable ZabLab brings along, and their licenses.
set -euo pipefail
for name in {Inter,JetBrainsMono}-{Regular,Medium,SemiBold,Bold} DejaVuSans wqy-microhei; do
    font=$(fc-list --format '%{file}\n' | grep -E "/$name\.(otf|ttf|ttc)\$" | sort | sed -n 1p) ||
        { echo "lab: the font $name is not installed" >&2; exit 1; }
    install -D -m 644 -t "$1" "$font"
    [ -n "${2:-}" ] || continue
    owner=$(dpkg -S "$font" | cut -d: -f1)
    install -D -m 644 "/usr/share/doc/$owner/copyright" "$2/$owner.txt"
done

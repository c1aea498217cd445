#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Makes the program's icons for Windows and macOS from resources/icons/zablab.svg. Run it after changing that file.
# It needs the Debian packages librsvg2-bin, optipng, icoutils and icnsutils.
set -euo pipefail
package=$(dirname "$(realpath "$0")")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

for side in 16 20 24 32 40 48 64 128 256 512; do
    rsvg-convert -w "$side" -h "$side" -o "$side.png" "$package/../../resources/icons/zablab.svg"
done
optipng -quiet -nx 256.png
# Windows reads the largest picture as a PNG, which keeps the file small.
icotool --create -o "$package/windows/zablab.ico" {16,20,24,32,40,48,64}.png --raw 256.png
png2icns "$package/macos/zablab.icns" {16,32,128,256,512}.png >/dev/null

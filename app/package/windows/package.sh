#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# `./lab package windows`: writes a zip that runs without installation, and an installer, to build/packages.
set -euo pipefail
# shellcheck source=app/package/windows/build.sh
. "$(dirname -- "${BASH_SOURCE[0]}")/build.sh"

crossBuild zablab zab
version=$(sed -n 's/^CMAKE_PROJECT_VERSION:STATIC=//p' "$build/CMakeCache.txt")
name=zablab-$version-windows-x86_64
out=$top/build/packages folder=$build/package/$name

rm -rf "$build/package" "$out/$name.zip"
mkdir -p "$out"
cmake --install "$build" --prefix "$folder" --strip >/dev/null
addRuntime "$folder"

cp -r "$ZAB_WINDOWS_PREFIX/licenses" "$folder"
"$top/app/package/fonts.sh" "$folder/fonts" "$folder/licenses"
for owner in gcc-mingw-w64-base mingw-w64-common libz-mingw-w64 qt6-translations-l10n; do
    install -m 644 "/usr/share/doc/$owner/copyright" "$folder/licenses/$owner.txt"
done
for text in Apache-2.0 GPL-2 GPL-3 LGPL-2.1 LGPL-3; do  # Debian's files refer to these
    install -m 644 "/usr/share/common-licenses/$text" "$folder/licenses/$text.txt"
done

(cd "$build/package" && zip -qr9X "$out/$name.zip" "$name")

# The uninstaller removes exactly these, so that it spares a user's own files in the same folder.
# shellcheck disable=SC2016  # $INSTDIR is for NSIS
(cd "$folder" && find . -depth -mindepth 1 \( -type d -printf 'RMDir' -o -printf 'Delete' \) -printf ' "$INSTDIR/%P"\n') |
    sed 's|/|\\|g' >"$build/package/remove.nsh"
makensis -V2 -WX -INPUTCHARSET UTF8 -DVERSION="$version" -DFOLDER="$folder" -DREMOVE="$build/package/remove.nsh" \
    -DOUT="$out/$name-setup.exe" "$here/installer.nsi"

printf 'lab: written to %s:\n' "$out"
(cd "$out" && ls -sh1 "$name.zip" "$name-setup.exe")

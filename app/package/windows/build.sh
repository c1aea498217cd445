# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash
# What package.sh and test.sh share: the cross-build in build-windows, and the files that its programs need to run.
here=$(cd -P -- "$(dirname -- "${BASH_SOURCE[0]}")" && pwd)
top=${here%/app/package/windows}
build=$top/build-windows
cache=${XDG_CACHE_HOME:-$HOME/.cache}/zablab/windows
host=x86_64-w64-mingw32
jobs=${CMAKE_BUILD_PARALLEL_LEVEL:-$(nproc)}
export ZAB_WINDOWS_PREFIX=$cache/prefix PKG_CONFIG_LIBDIR=$cache/prefix/lib/pkgconfig

# crossBuild [TARGET...]
crossBuild() {
    "$here/libraries.sh" "$cache"
    if [ ! -f "$build/build.ninja" ] || ! grep -qsxF "CMAKE_HOME_DIRECTORY:INTERNAL=$top" "$build/CMakeCache.txt"; then
        rm -rf "$build"
        mkdir -p "$build"
        (cd "$top" && cmake --preset windows ${CI:+-DZAB_WERROR=ON}) >"$build/configure.log" 2>&1 ||
            { cat "$build/configure.log"; exit 1; }
    fi
    cmake --build "$build" --parallel "$jobs" ${1:+--target "$@"}
}

# addLibrariesOf FOLDER FILE...: copies the DLLs that these files need, except for those that are part of Windows.
addLibrariesOf() {
    local folder=$1 name source
    for name in $($host-objdump -p "${@:2}" | sed -n 's/^\tDLL Name: //p' | sort -u); do
        [ ! -f "$folder/$name" ] || continue
        source=$ZAB_WINDOWS_PREFIX/bin/$name
        [ -f "$source" ] || source=$($host-g++-posix -print-file-name="$name")
        [ -f "$source" ] || continue
        $host-strip --strip-unneeded -o "$folder/$name" "$source"
        addLibrariesOf "$folder" "$source"
    done
}

# addRuntime FOLDER: lets the programs in FOLDER run on a Windows that has nothing installed.
addRuntime() {
    local folder=$1 plugin
    for plugin in platforms/qwindows platforms/qoffscreen imageformats/qgif; do
        mkdir -p "$folder/plugins/${plugin%/*}"
        $host-strip --strip-unneeded -o "$folder/plugins/$plugin.dll" "$ZAB_WINDOWS_PREFIX/plugins/$plugin.dll"
    done
    addLibrariesOf "$folder" "$folder"/*.exe "$folder"/plugins/*/*.dll
    install -m 644 "$here/qt.conf" "$folder"
    install -D -m 644 -t "$folder/translations" "$(qtpaths6 --query QT_INSTALL_TRANSLATIONS)"/qtbase_zh_CN.qm
    "$top/app/package/fonts.sh" "$folder/fonts"
}

#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# libraries.sh CACHE: cross-builds Qt and the other libraries from Debian's source packages into CACHE/prefix.
# A library is built again only when its recipe below changes. An interrupted build continues where it stopped.
set -euo pipefail
here=$(cd -P -- "$(dirname -- "${BASH_SOURCE[0]}")" && pwd)
cache=$1 prefix=$1/prefix host=x86_64-w64-mingw32
jobs=${CMAKE_BUILD_PARALLEL_LEVEL:-$(nproc)}
export ZAB_WINDOWS_PREFIX=$prefix PKG_CONFIG_LIBDIR=$prefix/lib/pkgconfig

# Uses the system's Debian mirrors with a list of its own, so it needs no root and leaves apt's settings alone.
privateApt() {
    apt-get -q -o Dir::Etc::sourcelist="$cache/apt/sources.list" -o Dir::Etc::sourceparts=/dev/null \
        -o Dir::State::lists="$cache/apt/lists" -o Dir::Cache="$cache/apt" -o APT::Sandbox::User="$(id -un)" "$@"
}

updateSourceList() {
    mkdir -p "$cache/apt/lists/partial"
    # shellcheck disable=SC2016
    apt-get indextargets --no-release-info --format '$(REPO_URI) $(RELEASE)' 'Created-By: Packages' 'Component: main' |
        sed -nE 's|^([^ ]+ bookworm(-updates\|-security)?)$|deb-src \1 main|p' | sort -u >"$cache/apt/sources.list"
    privateApt update
}

# unpack NAME: downloads a source package into src/NAME, with Debian's patches.
unpack() (
    local source=$cache/src/$1
    [ ! -d "$source" ] || return 0
    rm -rf "$source.new"
    mkdir -p "$source.new"
    cd "$source.new"
    updateSourceList
    if [ "$1" = qrencode ]; then  # some mirrors lack Debian's part of it, which changes no code
        privateApt source --download-only --tar-only "$1"
        tar -xf ./*.orig.tar.*
    else
        privateApt source "$1"
    fi
    mv ./*/ "$source"
    rm -rf "$source.new"
)

# --- recipes: each runs in an empty build folder, and gets the folder of its source ---------------------------------

withCMake() {
    cmake -S "$1" -B . -G Ninja --toolchain "$here/toolchain.cmake" -DCMAKE_BUILD_TYPE=Release \
        -DCMAKE_INSTALL_PREFIX="$prefix" "${@:2}"
    cmake --build . --parallel "$jobs"
    cmake --install .
}

withConfigure() {
    "$1/configure" --host=$host CC=$host-gcc-posix CFLAGS=-O2 --prefix="$prefix" --libdir="$prefix/lib" \
        --disable-shared "${@:2}"
    make -j "$jobs" AUTOHEADER=true install  # a patch may look newer than the generated files
}

# archive NAME SOURCE...: for a library whose makefile knows no cross-building.
archive() {
    $host-gcc-posix -O2 -c "${@:2}"
    $host-ar rcs "$prefix/lib/lib$1.a" ./*.o
}

# ZabLab uses none of these features, and Debian removes the headers that tabletevent needs.
build_qt6-base() {
    withCMake "$1" -DINPUT_opengl=no -DQT_BUILD_EXAMPLES=OFF -DQT_BUILD_TESTS=OFF \
        -DFEATURE_{sql,dbus,xml,concurrent,vulkan,tabletevent,pkg_config,ssl,schannel,system_zlib,jpeg}=OFF \
        -DFEATURE_{graphicsview,mdiarea,wizard,lcdnumber,dial,columnview,fontdialog,fontcombobox,colordialog}=OFF \
        -DFEATURE_{printpreviewwidget,printpreviewdialog,networkdiskcache,dnslookup,tuiotouch,textodfwriter}=OFF
}

# ZabLab's own build compiles its one source file.
build_qcustomplot() { install -D -m 644 -t "$prefix/src/qcustomplot" "$1"/qcustomplot.{h,cpp}; }

build_giflib() {
    archive gif "$1"/{dgif_lib,egif_lib,gifalloc,gif_err,gif_hash,openbsd-reallocarray,quantize}.c
    install -m 644 "$1/gif_lib.h" "$prefix/include"
}

build_libdeflate() {
    archive deflate -I "$1" "$1"/lib/*.c "$1"/lib/x86/*.c
    install -m 644 "$1/libdeflate.h" "$prefix/include"
    sed -e "s|@PREFIX@|$prefix|; s|@INCDIR@|$prefix/include|; s|@LIBDIR@|$prefix/lib|" \
        -e "s|@VERSION@|$(sed -nE 's/^#define LIBDEFLATE_VERSION_STRING.*"(.*)"/\1/p' "$1/libdeflate.h")|" \
        "$1/libdeflate.pc.in" >"$prefix/lib/pkgconfig/libdeflate.pc"
}

build_nettle() { withConfigure "$1" --disable-public-key --disable-assembler --disable-openssl --disable-documentation; }

build_libmicrohttpd() { withConfigure "$1" --disable-https --disable-doc --disable-examples --disable-curl; }

build_qrencode() { withCMake "$1" -DWITH_TOOLS=OFF -DWITHOUT_PNG=ON; }

# ----------------------------------------------------------------------------------------------------------------------

keepLicense() {
    local source=$cache/src/$1
    if [ -d "$source/debian" ]; then
        { sed -n '1s/) .*/), built from the Debian source package of this name and version.\n/p' "$source/debian/changelog"
            cat "$source/debian/copyright"; } >"$prefix/licenses/$1.txt"
    else
        cat "$source/README" "$source/COPYING" >"$prefix/licenses/$1.txt"
    fi
}

buildOne() {
    unpack "$1"
    mkdir -p "$cache/build/$1"
    cd "$cache/build/$1"
    "build_$1" "$cache/src/$1"
    keepLicense "$1"
}

mkdir -p "$prefix"/{include,lib/pkgconfig,licenses} "$cache"/{built,logs,src}
exec 9>"$cache/lock"
flock 9
for name in qt6-base qcustomplot giflib libdeflate nettle libmicrohttpd qrencode; do
    recipe=$(declare -f "build_$name")
    [ "$(cat "$cache/built/$name" 2>/dev/null)" != "$recipe" ] || continue
    log=$cache/logs/$name.log
    printf 'lab: building %s for Windows%s. The log is %s\n' "$name" \
        "$([ "$name" != qt6-base ] || echo ', which takes about an hour of CPU time, once')" "$log"
    trap 'tail -n 30 "$log" >&2' EXIT
    (buildOne "$name") >"$log" 2>&1 9>&-
    trap - EXIT
    printf '%s\n' "$recipe" >"$cache/built/$name"
    rm -rf "${cache:?}/build/$name" "${cache:?}/src/$name"
done

#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# libraries.sh CACHE: gets Emscripten, and builds Qt and the other libraries for the browser into CACHE/prefix.
# A library is built again only when its recipe below changes. An interrupted build continues where it stopped.
set -euo pipefail
cache=$1 prefix=$1/prefix tools=$1/tools
jobs=${CMAKE_BUILD_PARALLEL_LEVEL:-$(nproc)}
emscripten=3.1.58 qt=6.8.2
sources=trixie # Debian 13 has that version of Qt
# shellcheck source=app/package/debian_sources.sh
. "$(dirname -- "${BASH_SOURCE[0]}")/../debian_sources.sh"

# Emscripten, and a Qt of the same version whose moc, rcc, and lrelease run during the build.
installTools() {
    local wanted="emscripten=$emscripten qt6-main=$qt" installer
    [ "$(cat "$cache/built/tools" 2>/dev/null)" != "$wanted" ] || return 0
    if ! installer=$(command -v micromamba || command -v mamba || command -v conda); then
        echo "lab: Emscripten $emscripten and Qt $qt come from conda-forge. Install micromamba, mamba, or conda, and run this again." >&2
        exit 1
    fi
    echo "lab: getting Emscripten $emscripten and Qt $qt, once"
    rm -rf "$tools" "$cache/sdk" "$cache/built/"*
    # shellcheck disable=SC2086
    "$installer" create --quiet --yes --prefix "$tools" --override-channels --channel conda-forge $wanted
    mkdir "$cache/sdk" # Qt expects the layout of Emscripten's own installer
    ln -s "$tools/lib/emscripten-$emscripten" "$cache/sdk/emscripten"
    echo "EMSCRIPTEN_ROOT = 'emscripten'" >"$cache/sdk/.emscripten"
    echo "$wanted" >"$cache/built/tools"
}

# --- recipes: each runs in an empty build folder, and gets the folder of its source ---------------------------------

# ZabLab uses none of the features that are turned off. They would add to the build time and to the download.
build_qt6-base() {
    local plugin=$1/src/plugins/platforms/wasm
    # The plugin draws on a 2D canvas, but its build assumes OpenGL.
    sed -i 's/qwasmopenglcontext\./qwasmbackingstore./g' "$plugin/CMakeLists.txt"
    sed -i '/#include.*\(qwasmopenglcontext\|qopengltextureblitter\)/d' "$plugin"/qwasm{integration.cpp,window.h}
    # QPainter and ui/drawing/paint are fast only with the desktop's pixel format, so the canvas gets a converted copy.
    sed -i -e 's/Format_RGBA8888;/Format_ARGB32_Premultiplied;/; s/DataArray(m_image,/DataArray(converted,/' \
        -e 's/^    QRect imageRect = m_image.rect();$/& const QImage converted = m_image.rgbSwapped();/' \
        "$plugin/qwasmbackingstore.cpp"
    # The page writes to the system's clipboard, because Qt gives up in an iframe without telling the user.
    sed -i '/^void QWasmClipboard::setMimeData/,/^}/{/m_hasClipboardApi/,/writeToClipboard();/d}' "$plugin/qwasmclipboard.cpp"
    # A tool button waits for its menu in a nested event loop, which would hang the tab.
    sed -i 's/actualMenu->d_func()->exec(/return actualMenu->d_func()->popup(/' "$1/src/widgets/widgets/qtoolbutton.cpp"
    cmake -S "$1" -B . -G Ninja -DQT_QMAKE_TARGET_MKSPEC=wasm-emscripten -DQT_HOST_PATH="$tools" \
        -DCMAKE_INSTALL_PREFIX="$prefix" -DCMAKE_BUILD_TYPE=MinSizeRel -DQT_UNITY_BUILD=ON -DBUILD_WITH_PCH=OFF \
        -DFEATURE_wasm_exceptions=ON -DINPUT_opengl=no \
        -DFEATURE_{thread,testlib,printsupport,sql,dbus,xml,concurrent,ssl,egl,jpeg,gif,ico,mimetype_database}=OFF \
        -DFEATURE_{graphicsview,mdiarea,wizard,lcdnumber,dial,columnview,fontdialog,fontcombobox,colordialog}=OFF \
        -DFEATURE_{http,networkdiskcache,topleveldomain,tuiotouch,textodfwriter,textmarkdownwriter,movie}=OFF \
        -DFEATURE_{calendarwidget,datetimeedit,dockwidget,toolbox,undoview,systemtrayicon,splashscreen}=OFF \
        -DFEATURE_{jalalicalendar,islamiccivilcalendar,hijricalendar}=OFF
    cmake --build . --parallel "$jobs"
    cmake --install .
}

# archive NAME SOURCE...: ZabLab needs only a few files of these libraries.
archive() {
    emcc -O2 -c "${@:2}"
    emar rcs "$prefix/lib/lib$1.a" ./*.o
    printf 'Name: %s\nDescription: %s\nVersion: %s\nLibs: -L%s -l%s\nCflags: -I%s\n' "$1" "$1" \
        "$(dpkg-parsechangelog -l "$source/debian/changelog" -S Version)" "$prefix/lib" "$1" "$prefix/include" \
        >"$prefix/lib/pkgconfig/$name.pc"
}

# ZabLab's own build compiles its one source file. There is no printer.
build_qcustomplot() {
    install -D -m 644 -t "$prefix/src/qcustomplot" "$1"/qcustomplot.{h,cpp}
    sed -i '/QtPrintSupport/d' "$prefix/src/qcustomplot/qcustomplot.h"
}

build_libdeflate() {
    archive deflate -I "$1" "$1"/lib/{crc32,adler32}.c
    install -m 644 "$1/libdeflate.h" "$prefix/include"
}

# Its own configuration runs hundreds of checks, which take minutes here. It uses the zlib that Qt brings.
build_libarchive() {
    printf '#define HAVE_%s 1\n' {CTYPE,ERRNO,FCNTL,INTTYPES,LANGINFO,LIMITS,LOCALE,STDARG,STDINT,STDLIB,STRING}_H \
        {SYS_STAT,SYS_TYPES,TIME,UNISTD,WCHAR,WCTYPE,ZLIB}_H LIBZ {U,}INT{16,32,64,MAX}_T UINT8_T WCHAR_T \
        DECL_{SIZE,SSIZE,{U,}INT{32,64,MAX}}_MAX DECL_INT{32,64,MAX}_MIN \
        EILSEQ MBRTOWC NL_LANGINFO STRCHR STRRCHR WCRTOMB WCSCPY WCSLEN WMEMCMP WMEMCPY WMEMMOVE >config.h
    printf '#define __LIBARCHIVE_CONFIG_H_INCLUDED 1\n#define SIZEOF_WCHAR_T 4\n' >>config.h
    archive archive -Oz -DHAVE_CONFIG_H -I . -I"$prefix"/include{,/QtCore,/QtZlib} \
        "$1"/libarchive/archive_{acl,check_magic,cryptor,entry,entry_sparse,entry_xattr,hmac,options,ppmd8,rb}.c \
        "$1"/libarchive/archive_{read,read_add_passphrase,string,string_sprintf,util,version_details,virtual}.c \
        "$1"/libarchive/archive_read_support_{filter_gzip,format_raw,format_tar,format_zip}.c
    install -m 644 "$1"/libarchive/archive{,_entry}.h "$prefix/include"
}

build_nettle() {
    archive nettle "$1"/{sha1,sha1-compress,base64-encode,write-be32}.c
    install -D -m 644 -t "$prefix/include/nettle" "$1"/{sha1,base64,nettle-types}.h
}

# ----------------------------------------------------------------------------------------------------------------------

lockCache
installTools
export EMSDK=$cache/sdk PATH=$cache/sdk/emscripten:$PATH
buildLibraries "the browser" libdeflate nettle qcustomplot qt6-base libarchive

#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# folder.sh BUILD FOLDER: installs what is in BUILD into FOLDER together with Qt, its plugins, the fonts and every library that a
# desktop Linux may lack, so that it runs from there, or from wherever the folder is moved, without installing anything.
set -euo pipefail
build=$1 folder=$2

# What a desktop has, and has to be its own: the C and C++ runtimes, and whatever talks to drivers, display server and fonts.
own='^(ld-linux.*|lib(c|m|dl|rt|pthread|resolv|stdc\+\+|gcc_s|GL|GLX|GLdispatch|EGL|drm|gbm|X11|X11-xcb|xcb|fontconfig|freetype|expat|z|wayland-client))\.so'

rm -rf "$folder"
cmake --install "$build" --prefix "$folder" --strip >/dev/null
plugins=$(qtpaths6 --query QT_INSTALL_PLUGINS)
wayland=(platforms/libqwayland)  # Qt 6.10 has replaced two plugins with this one.
[ -f "$plugins/platforms/libqwayland.so" ] || wayland=(platforms/libqwayland-{generic,egl})
for plugin in platforms/libq{xcb,offscreen} "${wayland[@]}" xcbglintegrations/lib{qxcb-glx,qxcb-egl}-integration \
    platforminputcontexts/lib{compose,ibus,fcitx5}platforminputcontextplugin \
    wayland-shell-integration/libxdg-shell wayland-graphics-integration-client/libqt-plugin-wayland-egl \
    wayland-decoration-client/libbradient; do
    install -D "$plugins/$plugin.so" "$folder/plugins/$plugin.so"
done
printf '[Paths]\nPrefix = ..\nPlugins = plugins\nTranslations = translations\n' >"$folder/bin/qt.conf"
install -D -m 644 -t "$folder/translations" "$(qtpaths6 --query QT_INSTALL_TRANSLATIONS)"/qtbase_zh_CN.qm
"$(dirname "$0")/fonts.sh" "$folder/share/zablab/fonts" "$folder/share/doc/licenses"

mkdir -p "$folder/lib" "$folder/share/doc/licenses"
find "$folder/bin" "$folder/plugins" -type f \( -perm -u+x -o -name '*.so' \) -exec ldd {} + |
    sed -nE 's/.* => (\/[^ ]+) .*/\1/p' | sort -u | while read -r library; do
    [[ ${library##*/} =~ $own ]] && continue
    install -m 644 -t "$folder/lib" "$library"
    owner=$(dpkg -S "*/$(basename "$(realpath "$library")")" | head -n 1 | cut -d: -f1)
    install -m 644 "/usr/share/doc/$owner/copyright" "$folder/share/doc/licenses/$owner"
done
patchelf --set-rpath '$ORIGIN/../lib' "$folder"/bin/zab*
patchelf --set-rpath '$ORIGIN' "$folder"/lib/*.so*
find "$folder/plugins" -name '*.so' -exec patchelf --set-rpath '$ORIGIN/../../lib' {} +
ln -s bin/zablab bin/zab "$folder"

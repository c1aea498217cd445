#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# `./lab test windows [NAME...]`: cross-builds the tests and runs them under Wine, in a Wine prefix of their own.
set -euo pipefail
# shellcheck source=app/package/windows/build.sh
. "$(dirname -- "${BASH_SOURCE[0]}")/build.sh"

crossBuild zablab zab "${@:-all}"
addRuntime "$build"
addRuntime "$build/tests"

export WINEPREFIX=$build/wine WINEDEBUG=-all,err+virtual,err+module LC_ALL=C.UTF-8
# No download of Mono and Gecko, no menu entries, and no debugger that would wait after a crash.
export WINEDLLOVERRIDES='mscoree,mshtml,winemenubuilder.exe,winedbg.exe='
# Wine drops QT_ variables unless they have its prefix. Without a console, Qt Test would print only to a debugger.
export WINEQT_QPA_PLATFORM=offscreen WINEQT_FORCE_STDERR_LOGGING=1
only=""
[ $# = 0 ] || only="^($(IFS='|'; echo "$*"))\$"
trap 'wineserver --kill || true' EXIT
# Wine's own services must start outside ctest, which would wait for them to close its pipes.
# shellcheck disable=SC2016
xvfb-run --auto-servernum --server-args='-screen 0 1920x1080x24' bash -c '
    mkdir -p "$WINEPREFIX" && { wineserver --persistent && wine cmd /c exit; } </dev/null >/dev/null 2>&1 && ctest "$@"' - \
    --test-dir "$build" --output-on-failure --no-tests=error --parallel "$((2 * jobs))" ${only:+--tests-regex "$only"} &&
    exec "$top/tests/skipped_cases.sh" "$build"
printf '\n'
sed -n "s|^[0-9]*:|lab: failed; to run it again:  $top/lab test windows |p" "$build/Testing/Temporary/LastTestsFailed.log"
exit 1

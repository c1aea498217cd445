#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# under_wine.sh TEST.exe [WORD...]: runs a test with its output in a file. Wine starts services that outlive the test,
# and ctest would wait for them to close its pipe.
output=$(mktemp)
wine "$@" </dev/null >"$output" 2>&1
code=$?
cat "$output"
rm "$output"
exit $code

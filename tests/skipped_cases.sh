#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# skipped_cases.sh BUILD: lists the cases that the last ctest run skipped. ctest itself counts them as passed.
set -euo pipefail
LC_ALL=C awk '/^[0-9]+\/[0-9]+ Test: / { test = $3 } sub(/^SKIP +: /, "") { print "lab: skipped " test ", " $0 }' \
    "$1/Testing/Temporary/LastTest.log" | sort

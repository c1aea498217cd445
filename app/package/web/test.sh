#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# `./lab test web [PATTERN]`: lints the page, and runs the tests in tests/web whose names match.
# With `budgets`, it runs the benchmark instead.
set -euo pipefail
# shellcheck source=app/package/web/build.sh
. "$(dirname -- "${BASH_SOURCE[0]}")/build.sh"

buildSite
export ZAB_SITE=$site ZAB_BUILD=$top/build
cd "$top/tests/web"
[ node_modules -nt package-lock.json ] || npm ci --engine-strict --ignore-scripts --no-audit --no-fund
[ "${1:-}" != budgets ] || exec node budgets.js
(cd "$top" && tests/web/node_modules/.bin/eslint --config tests/web/eslint.config.js app/web tests/web)
node --test --test-concurrency=1 --test-reporter=spec ${1:+--test-name-pattern="$1"} ./*.test.js

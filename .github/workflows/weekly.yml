# SPDX-License-Identifier: GPL-3.0-or-later
# The checks that are too slow for every change: the sanitizers, the tests with their full counts, the newest tools,
# Debian testing, the site, and a build without unity, in which GCC finds the includes that a source borrows.
name: Weekly

on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  check:
    runs-on: ubuntu-24.04
    container: debian:12
    timeout-minutes: 360
    env:
      ZAB_SAMPLE: ${{ github.run_number }}  # Each week tries other cases.
    strategy:
      fail-fast: false
      matrix:
        check: [asan, tsan, dev, full-counts, desktop, newest, libcxx]
    steps:
      - name: Install Git
        run: |
          apt-get update -q
          apt-get install -q -y --no-install-recommends git ca-certificates bzip2
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v3
      - name: Get GCC, CMake and Node.js
        run: .ci/toolchain >>"$GITHUB_PATH"
      - run: .ci/weekly ${{ matrix.check }}

  # Debian builds its QCustomPlot with an older Qt than it ships, which .ci/newest cannot show.
  debian-testing:
    runs-on: ubuntu-24.04
    container: debian:testing
    timeout-minutes: 180
    env:
      ZAB_SAMPLE: ${{ github.run_number }}
    steps:
      - name: Install Git
        run: |
          apt-get update -q
          apt-get install -q -y --no-install-recommends git ca-certificates bzip2
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v3
      - name: Get GCC, CMake and Node.js
        run: .ci/toolchain >>"$GITHUB_PATH"
      - run: ./lab run
      - run: ./lab test all

  site:
    uses: ./.github/workflows/site.yml

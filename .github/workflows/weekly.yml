# SPDX-License-Identifier: GPL-3.0-or-later
# The checks that are too slow for every change: the sanitizers, the tests with their full counts, and a
# build without unity, in which GCC finds the includes that a source borrows from its batch.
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
        check: [asan, tsan, dev, full-counts]
    steps:
      - name: Install Git
        run: |
          apt-get update -q
          apt-get install -q -y --no-install-recommends git ca-certificates
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Name the sample
        run: echo "To repeat a failure, set ZAB_SAMPLE=$ZAB_SAMPLE."
      - name: Test with the full counts
        if: matrix.check == 'full-counts'
        run: ZAB_ALL=1 .ci/run
      - name: Build each source alone
        if: matrix.check == 'dev'
        run: |
          ./lab test tst_tidy  # installs the packages
          cmake --preset dev
          cmake --build --preset dev --parallel "$(nproc)" -- -k 0
      - name: Test under the sanitizer
        if: endsWith(matrix.check, 'san')
        run: |
          ./lab test tst_tidy  # installs the packages
          xargs .ci/install clang libclang-rt-dev llvm <.ci/test-packages
          cmake --preset ${{ matrix.check }}
          cmake --build --preset ${{ matrix.check }} --parallel 2
          ctest --preset ${{ matrix.check }} --parallel "$(nproc)"
          tests/skipped_cases.sh build-${{ matrix.check }}

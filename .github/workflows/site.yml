# SPDX-License-Identifier: GPL-3.0-or-later
# Builds and tests ZabLab for the browser, for the workflows that publish it. The artifact is named github-pages.
name: Build the web app

on:
  workflow_call:

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-24.04
    container: debian:12
    timeout-minutes: 240
    steps:
      - name: Install Git
        run: |
          apt-get update -q
          apt-get install -q -y --no-install-recommends git ca-certificates zstd bzip2
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v3
      - name: Get GCC, CMake and Node.js
        run: .ci/toolchain >>"$GITHUB_PATH"
      - name: Keep Emscripten and Qt
        uses: actions/cache@v5
        with:
          path: ~/.cache/zablab/web
          key: web-libraries-${{ hashFiles('app/package/web/libraries.sh') }}
      - name: Build the site, lint it, and test it in Chromium and Firefox
        run: |
          chown "$(id -u)" "$HOME"  # Firefox refuses a home folder that belongs to the runner's user
          ./lab test web
      - uses: actions/upload-pages-artifact@v5
        with:
          path: build/packages/zablab-web
          retention-days: 14  # A release may repeat a failed job days later.

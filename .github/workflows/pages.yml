# SPDX-License-Identifier: GPL-3.0-or-later
# Publishes ZabLab for the browser on GitHub Pages. In the repository's settings, first set the source of Pages to
# "GitHub Actions". Then start this workflow by hand.
name: Publish the web app

on:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: pages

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

  publish:
    needs: build
    runs-on: ubuntu-24.04
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.pages.outputs.page_url }}
    steps:
      - id: pages
        uses: actions/deploy-pages@v5

# SPDX-License-Identifier: GPL-3.0-or-later
# Builds, tests and packages ZabLab on each system with the same ./lab commands that people use.
name: Build

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

defaults:
  run:
    shell: bash

jobs:
  linux:
    name: ${{ matrix.name }}
    runs-on: ubuntu-24.04
    container: ${{ matrix.container }}
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        include:
          - { name: debian-12, container: "debian:12", test: .ci/run }  # Warnings are errors, and the lint runs.
          - { name: debian-13, container: "debian:13", test: .ci/run }
          - { name: ubuntu-24.04, container: "", test: env -u CI ./lab test all }
    env:
      CCACHE_DIR: ${{ github.workspace }}/.cache/ccache
      CCACHE_MAXSIZE: 1G
    steps:
      - name: Install Git
        if: matrix.container != ''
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
      - uses: actions/cache@v5
        with:
          path: |
            .cache/ccache
            ~/.cache/zablab/lint
          key: ccache-${{ matrix.name }}-${{ github.sha }}
          restore-keys: ccache-${{ matrix.name }}-
      # AppArmor on this image blocks the namespaces that Chromium's sandbox needs. The containers run as root, without it.
      - name: Let Chromium use its sandbox
        if: matrix.container == ''
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - name: Build and test
        run: ${{ matrix.test }}
      - name: Package
        run: ./lab package
      - name: Run the packages outside the checkout
        run: .ci/try-packages
      - uses: actions/upload-artifact@v7
        with:
          name: zablab-${{ matrix.name }}
          path: |
            build/packages/*.deb
            build/packages/*.tar.xz
          if-no-files-found: error

  windows-build:
    name: windows (cross-build and Wine)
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
      - name: Restore Qt and the other libraries
        id: libraries
        uses: actions/cache/restore@v5
        with:
          path: ~/.cache/zablab
          key: windows-libraries-${{ hashFiles('app/package/windows/**') }}
          restore-keys: windows-libraries-
      - name: Package
        run: ./lab package windows
      # They take an hour to compile, so they are saved before a test can fail.
      - name: Save Qt and the other libraries
        if: steps.libraries.outputs.cache-hit != 'true'
        uses: actions/cache/save@v5
        with:
          path: ~/.cache/zablab
          key: ${{ steps.libraries.outputs.cache-primary-key }}
      - uses: actions/upload-artifact@v7
        with:
          name: zablab-windows
          path: |
            build/packages/zablab-*-windows-x86_64.zip
            build/packages/zablab-*-windows-x86_64-setup.exe
          if-no-files-found: error
      - name: Test under Wine
        run: |
          chown "$(id -u)" "$HOME"  # Wine refuses a home folder that belongs to the runner's user
          ./lab test windows
      - name: Lint the sources for Windows
        run: .ci/lint --windows

  # ZabLab has not been tried on real Windows or on macOS, so these two jobs run only when started by hand.
  windows:
    needs: windows-build
    if: ${{ !cancelled() && github.event_name == 'workflow_dispatch' }}  # a failure under Wine says nothing about Windows
    runs-on: windows-latest
    timeout-minutes: 30
    defaults:
      run:
        shell: pwsh
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: zablab-windows
          path: build/packages
      - name: Run the lessons from the zip file, in a folder with a Chinese name
        run: |
          $PSNativeCommandUseErrorActionPreference = $true
          $zip = Get-Item build/packages/zablab-*-windows-x86_64.zip
          $folder = Join-Path $env:RUNNER_TEMP '课堂 演示'
          Expand-Archive $zip $folder
          Set-Location (Join-Path $folder $zip.BaseName)
          $lessons = Get-Item resources/lessons/*.lab
          if (-not $lessons) { throw 'The zip file has no lessons.' }
          foreach ($lesson in $lessons) {
            ./zab.exe check $lesson.FullName
            ./zab.exe run $lesson.FullName --quiet --digest
          }
          $words = '--headless', 'pictures', 'resources/lessons/01-first-election.lab'
          $app = Start-Process ./zablab.exe $words -Wait -PassThru
          if ($app.ExitCode -ne 0) { throw "zablab.exe ended with $($app.ExitCode)." }
          if (-not (Test-Path pictures/*.png)) { throw 'zablab.exe saved no screenshots.' }
      - name: Install silently
        run: |
          $PSNativeCommandUseErrorActionPreference = $true
          $folder = Join-Path $env:RUNNER_TEMP 'installed'
          $setup = Get-Item build/packages/zablab-*-windows-x86_64-setup.exe
          $installer = Start-Process $setup.FullName '/S', "/D=$folder" -Wait -PassThru
          if ($installer.ExitCode -ne 0) { throw "The installer ended with $($installer.ExitCode)." }
          if (-not (Test-Path Registry::HKEY_CLASSES_ROOT\.lab)) { throw 'The .lab file type is not registered.' }
          & "$folder/zab.exe" run "$folder/resources/lessons/01-first-election.lab" --quiet --digest

  macos:
    if: github.event_name == 'workflow_dispatch'
    runs-on: macos-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Install the libraries
        run: >-
          brew install cmake ninja ccache pkgconf qtbase qttools qttranslations
          libmicrohttpd qrencode giflib libarchive libdeflate nettle font-inter font-jetbrains-mono font-dejavu
      - name: Get QCustomPlot, which Homebrew does not have
        env:
          SHA512: 2e49a9b3f7ab03bcd580e5f3c3ae0d5e8c57d3ccce0ceed9862cde7ea23e2f3672a963af988be60e504cb5aa50bc462e4b28acf577eae41cc6fea2802642dc19
        run: |
          cd "$(mktemp -d)"
          curl --fail --location --retry 3 --remote-name https://www.qcustomplot.com/release/2.1.1/QCustomPlot.tar.gz
          echo "$SHA512  QCustomPlot.tar.gz" | shasum -a 512 --check
          tar -xf QCustomPlot.tar.gz --strip-components 1
          echo "ZAB_QCUSTOMPLOT_SOURCE=$PWD" >>"$GITHUB_ENV"
      - name: Build and package
        run: CI='' ./lab package
      - uses: actions/upload-artifact@v7
        with:
          name: zablab-macos
          path: build/packages/*.dmg
          if-no-files-found: error
      - name: Test
        run: ./lab test all

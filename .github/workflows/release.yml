# SPDX-License-Identifier: GPL-3.0-or-later
# For a tag such as v1.2.3, builds and tests the packages and the site, and attaches them to a draft release.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  version:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Check that the tag is the project's version
        run: grep -F "project(ZabLab VERSION ${GITHUB_REF_NAME#v} " CMakeLists.txt

  packages:
    needs: version
    uses: ./.github/workflows/build.yml

  site:
    needs: version
    uses: ./.github/workflows/site.yml

  release:
    needs: [packages, site]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      # The portable folder from Debian 12 needs the oldest glibc, so it runs on the most systems.
      - uses: actions/download-artifact@v8
        with:
          pattern: zablab-{debian-12,windows}
          merge-multiple: true
          path: files
      - uses: actions/download-artifact@v8
        with:
          name: github-pages
          path: site
      - name: Pack the site, and write the checksums and the notes
        run: .ci/release-files "${GITHUB_REF_NAME#v}" site/artifact.tar files >notes.md
      - name: Create the draft
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          gh release create "$GITHUB_REF_NAME" files/* --draft --verify-tag --title "ZabLab ${GITHUB_REF_NAME#v}" --notes-file notes.md

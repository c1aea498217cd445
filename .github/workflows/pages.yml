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
    uses: ./.github/workflows/site.yml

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

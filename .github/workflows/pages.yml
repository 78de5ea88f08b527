# Publishes the page on GitHub Pages. First set Settings → Pages → Source to "GitHub Actions".
name: Pages

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions: {}

# Runs wait their turn, so an older page never replaces a newer one.
concurrency: pages

jobs:
  build:
    runs-on: ubuntu-latest
    # Splitting the page needs Chromium, which xtask installs from Debian, as root.
    container:
      image: rust:1.95-bookworm
      options: --shm-size=2g
    timeout-minutes: 90
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/tools
      # GitHub sets CI, so a page that can't be split fails the build.
      - run: cargo xtask dist
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist

  # A separate job, so that the build's dependencies never run with the right to publish.
  publish:
    needs: build
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - id: deploy
        uses: actions/deploy-pages@v5

# Attaches the single-file page to the release of a version tag, and creates the release if needed.
name: Release

on:
  push:
    tags: ["v*"]

permissions: {}

concurrency: release-${{ github.ref }}

jobs:
  build:
    runs-on: ubuntu-latest
    # The same compiler and system as the tests, so the cached tools run here too.
    container: rust:1.95-bookworm
    timeout-minutes: 90
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/tools
      - run: cargo xtask dist --single-file
      - uses: actions/upload-artifact@v7
        with:
          name: single-file
          path: dist/quorumscope.html
          if-no-files-found: error

  # A separate job, so that the build's dependencies never run with the right to write.
  attach:
    needs: build
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: single-file
      - name: Attach the page
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
          TAG: ${{ github.ref_name }}
        run: |
          if gh release view "$TAG" > /dev/null; then
            gh release upload "$TAG" quorumscope.html --clobber
          else
            gh release create "$TAG" quorumscope.html --verify-tag --title "$TAG" \
              --notes "Download quorumscope.html and open it in a browser. It works offline."
          fi

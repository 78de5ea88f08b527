# Runs `.ci/run` and plain `cargo test` for `main` and pull requests, and the thorough run and a check of
# the security advisories once a week or on request.
name: CI

on:
  # Other branches run once, as pull requests.
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-latest
    # xtask installs Debian's browsers, as root. Ubuntu has them only as snaps.
    container:
      image: rust:1.95-bookworm
      options: --shm-size=2g
    timeout-minutes: 180
    steps:
      - name: Let Firefox start as root
        run: chown root "$HOME"
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/tools
      - name: Keep the compiled dependencies
        uses: Swatinem/rust-cache@v2
        with:
          cache-on-failure: true
      - if: github.event_name == 'push' || github.event_name == 'pull_request'
        run: bash .ci/run
      - if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
        run: bash .ci/run --thorough
      - name: Keep the screenshots of failed tests
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-results
          path: test-results
          if-no-files-found: ignore

  cargo-test:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: rustup toolchain install 1.95 --profile minimal --no-self-update
      - run: rustup default 1.95
      - name: Keep the compiled dependencies
        uses: Swatinem/rust-cache@v2
      - run: cargo test

  # A new advisory has nothing to do with a pull request, so it doesn't fail one.
  advisories:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: rustup toolchain install 1.95 --profile minimal --no-self-update
      - run: rustup default 1.95
      - run: cargo install cargo-audit --version 0.23.0 --locked
      - name: Check Cargo.lock against RustSec's advisories
        run: cargo audit

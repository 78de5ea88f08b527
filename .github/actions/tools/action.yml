name: Set up the tools
description: Installs Node and micromamba, and keeps the tools that xtask installs itself.

runs:
  using: composite
  steps:
    - uses: actions/setup-node@v7
      with:
        node-version: 24
    - uses: mamba-org/setup-micromamba@v3
      with:
        init-shell: none
    - uses: actions/cache@v6
      with:
        path: ~/.cache/quorumscope
        # A saved cache never changes, and the tests need more tools than a build does.
        key: tools-${{ hashFiles('xtask/src/pins.rs') }}-${{ github.job }}
        restore-keys: tools-${{ hashFiles('xtask/src/pins.rs') }}-

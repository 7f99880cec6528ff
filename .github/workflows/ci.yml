name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        command: [.ci/run, scripts/long-tests slow]
    container:
      image: debian:12
      # The tests make network namespaces and mount small disks. They also need an init process that reaps stopped nodes.
      options: --privileged --init
    steps:
      - name: Install git
        run: |
          apt-get update -q
          apt-get install -q -y --no-install-recommends ca-certificates git
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v5
        with:
          # The history says which files have changed last.
          fetch-depth: 0
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v2
        with: {micromamba-binary-path: /usr/local/bin/micromamba, init-shell: none}
      - run: scripts/setup tools
      # The tests compile some files with g++, and Debian's is older than the build accepts.
      - name: Install GCC 16
        run: |
          micromamba create --quiet --yes --prefix /opt/gcc --override-channels --channel conda-forge gxx=16
          printf '#!/bin/sh\nexec /opt/gcc/bin/g++ --sysroot=/ -idirafter /usr/include/x86_64-linux-gnu "$@"\n' >/usr/local/bin/g++
          chmod +x /usr/local/bin/g++
      - run: ${{ matrix.command }}

name: Release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        include:
          - {system: debian-12, image: 'debian:12'}
          - {system: debian-13, image: 'debian:13'}
          - {system: ubuntu-24.04, image: 'ubuntu:24.04'}
    container:
      image: ${{ matrix.image }}
    steps:
      - name: Install git
        run: |
          apt-get update -q
          apt-get install -q -y --no-install-recommends ca-certificates git
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v2
        with: {micromamba-binary-path: /usr/local/bin/micromamba, init-shell: none}
      - run: scripts/setup tools
      - run: scripts/package
      - name: Check that the tag names this version
        run: test -f "build/packages/symbolon_${GITHUB_REF_NAME#v}.cdx.json"
      - uses: actions/upload-artifact@v4
        with:
          name: ${{ matrix.system }}
          path: |
            build/packages/*deb
            build/packages/*.cdx.json
            build/packages/SHA256SUMS

  # Only this job may write, so that nothing which the build runs can change a release.
  attach:
    needs: build
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v5
      # All systems' files have the same names. Those of Debian 12 are attached singly, and the others in one archive each.
      - name: Arrange the files
        run: |
          mv debian-12 files
          for system in debian-13 ubuntu-24.04; do
            tar -cf "files/symbolon_${GITHUB_REF_NAME#v}_$system.tar" "$system"
          done
      - name: Attach the packages to a draft of the release
        env:
          GH_TOKEN: ${{ github.token }}
        run: gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --draft --verify-tag --notes '' files/*

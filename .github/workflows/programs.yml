# Builds the program for each system, and tries it there. This is a workflow of its own, so that no system holds up the
# hosted page. release.yml calls it, too, and publishes the archives.
name: Programs
on:
  push:
    branches: [main]
  workflow_call:
  workflow_dispatch:
permissions:
  contents: read
env:
  RAFT_PLAYGROUND_REPOSITORY: ${{ !github.event.repository.private && github.event.repository.html_url || '' }}

jobs:
  # The page is built once. It travels in the packed crate.
  crate:
    runs-on: ubuntu-latest
    container: rust:1.100-bookworm
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - run: ./build.sh crate
      - uses: actions/upload-artifact@v7
        with:
          name: crate
          path: target/package/*.crate

  archive:
    needs: crate
    strategy:
      fail-fast: false
      matrix:
        include:
          - { runner: ubuntu-24.04, target: x86_64-unknown-linux-musl }
          - { runner: ubuntu-24.04-arm, target: aarch64-unknown-linux-musl }
          - { runner: macos-15, target: aarch64-apple-darwin }
          - { runner: macos-15-intel, target: x86_64-apple-darwin }
          - { runner: windows-2025, target: x86_64-pc-windows-msvc }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: actions/download-artifact@v8
        with:
          name: crate
          path: target/package
      - run: rustup toolchain install 1.100 --profile minimal --target ${{ matrix.target }} --no-self-update
      - run: rustup default 1.100
      - if: runner.os == 'Linux'
        run: sudo apt-get update && sudo apt-get install --yes musl-tools golang-go
      - run: cargo test --locked --lib
      - run: node tools/archive.mjs ${{ matrix.target }}
      - run: node tests/crates/archive.test.js ${{ matrix.target }}
      - uses: actions/upload-artifact@v7
        with:
          name: archive-${{ matrix.target }}
          path: target/archives/

  # The first command of the README, with the bash 3.2 and the tools of macOS.
  page-on-macos:
    runs-on: macos-15
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - name: ./build.sh serve
        run: |
          /bin/bash build.sh serve 8080 &
          server=$!
          until curl --fail --silent --output /dev/null http://127.0.0.1:8080/; do
            # This fails the step if the build has failed.
            kill -0 "$server"
            sleep 5
          done
          curl --fail --output /dev/null http://127.0.0.1:8080/raft_bg.wasm
          kill "$server"
      # An installed CLI runs this to get its web app.
      - run: /bin/bash build.sh build

# Publishes a version when its tag is pushed. `./build.sh package` does the same without publishing.
# test.yml deploys the hosted page. docs/CONTRIBUTING/releasing.md lists the steps of a release.
#
# One-time setup:
#
# 1. Add `repository` to Cargo.toml, which crates.io and the docs of generated crates link to. Then publish the first
#    version by hand, because npm and crates.io trust a workflow only for existing packages. With the repository's URL
#    set ("Links to the source" in docs/hosting/reference.md), run `cargo login`, `./build.sh release crate`,
#    `npm login` and `./build.sh release npm`.
# 2. Add release.yml as a trusted publisher of the crate, and push the tag. The workflow skips packages that are already
#    published, so it uploads only the archives.
# 3. In the repository settings, choose "GitHub Actions" as the source for Pages.
# 4. Replace the note at the top of docs/install.md with links to the archives and packages, and show
#    `--library published` in the help of `new-protocol` and `new-lab`. The embedding recipes can then use a CDN. Its
#    URL needs the full version, or a browser could mix files from two releases, and the `privacy` plugin of MkDocs
#    Material must exclude it, because the plugin copies only the first script.
# 5. Just before you tag the second version, add release.yml as a trusted publisher of the npm package, and allow
#    `npm publish`. A new trusted publisher expires unless it publishes within two days. If that happens, delete it, add
#    it again, and rerun the `npm` job.
name: Release
on:
  push:
    tags: ['v*']
permissions:
  contents: read
env:
  RAFT_PLAYGROUND_REPOSITORY: ${{ !github.event.repository.private && github.event.repository.html_url || '' }}

jobs:
  test:
    runs-on: ubuntu-latest
    # All jobs have this image, so that what is published is built by the Rust that was tested.
    container: rust:1.100-bookworm
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      # In a container the files belong to another user, and git refuses to read such a repository.
      - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - run: ./build.sh package "$GITHUB_REF_NAME"
      - run: ./build.sh test all
      - run: ./build.sh test hosts git

  programs:
    uses: ./.github/workflows/programs.yml

  # A system whose job has failed has no archive, and does not hold up the others.
  archives:
    needs: [test, programs]
    if: ${{ !cancelled() && needs.test.result == 'success' }}
    runs-on: ubuntu-latest
    permissions:
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - uses: actions/download-artifact@v8
        with:
          pattern: archive-*
          merge-multiple: true
      - run: sha256sum --check ./*.sha256
      - run: >-
          gh release view "$GITHUB_REF_NAME" || gh release create "$GITHUB_REF_NAME" --verify-tag
          --notes "CHANGELOG.md has the changes, and docs/install/packages.md says which file to choose."
      - run: gh release upload "$GITHUB_REF_NAME" --clobber raft-playground-*

  # npm and crates.io trust this workflow, so no password is stored. npm also records the commit that the package is from.
  npm:
    needs: test
    runs-on: ubuntu-latest
    container: rust:1.100-bookworm
    permissions:
      contents: read
      id-token: write
    steps:
      - uses: actions/checkout@v7
      # Trusted publishing needs npm 11.5.1, which is newer than that of the runner.
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - run: ./build.sh release npm

  crate:
    needs: test
    runs-on: ubuntu-latest
    container: rust:1.100-bookworm
    permissions:
      contents: read
      id-token: write
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      # The crate contains the page. Build it before the token is there, which expires soon.
      - run: ./build.sh build
      - uses: rust-lang/crates-io-auth-action@v1
        id: crates-io
      - run: ./build.sh release crate
        env:
          CARGO_REGISTRY_TOKEN: ${{ steps.crates-io.outputs.token }}

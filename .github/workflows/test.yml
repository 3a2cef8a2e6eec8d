# Tests each change, and deploys the hosted page from main if the tests pass.
name: Test
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
# One run at a time for each branch, so that an older page never replaces a newer one.
concurrency: test-${{ github.ref }}

jobs:
  test:
    runs-on: ubuntu-latest
    # The browsers of the tests are packages of Debian.
    container: rust:1.100-bookworm
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      # In a container the files belong to another user, and git refuses to read such a repository.
      - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - run: ./build.sh test all

  site:
    needs: test
    if: github.event_name == 'push'
    runs-on: ubuntu-latest
    container: rust:1.100-bookworm
    environment: github-pages
    permissions:
      contents: read
      pages: write
      id-token: write
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/configure-pages@v6
        id: pages
      - run: ./build.sh site --url "$ADDRESS/"
        env:
          ADDRESS: ${{ steps.pages.outputs.base_url }}
          RAFT_PLAYGROUND_REPOSITORY: ${{ !github.event.repository.private && github.event.repository.html_url || '' }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: target/site
      - uses: actions/deploy-pages@v5

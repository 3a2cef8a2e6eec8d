#!/usr/bin/env bash
# Builds, serves, tests and measures the Raft Playground. `./build.sh help` lists the commands.
# tools/shell/install.sh installs missing tools and pins their versions. tools/shell/test.sh runs the stages that tools/shell/test-stages.sh
# defines, tools/shell/fuzz.sh the fuzzers and tools/shell/bench.sh the benchmarks.
# `serve` and `build` also run on macOS, which has bash 3.2 and lacks GNU's tools, such as sha256sum and flock.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"

usage() {
  cat <<'EOF'
usage: ./build.sh COMMAND

  serve [port]     build the web app without optimizing its size, and serve it at http://127.0.0.1:8080/
  dev [port]       like `serve`, but rebuild and reload the web app whenever a file changes
  build            make a release build: the wasm packages in www/pkg/ and the complete web app in dist/
  crate            pack the crate, including the web app, into target/package/
  npm              pack the npm package into target/
  site [dir] [--url https://...]
                   build a static site for hosting, by default in target/site/ (see docs/hosting.md)
  translate TAG [CATALOG | lessons/NAME]...
                   create or update a language in www/locales/, and report what is missing or stale
  test             test the playground natively and as wasm in Firefox, with JavaScript unit tests and a short browser tour:
                     native-main build-local unit-main tour wasm-firefox
  test all         run the whole suite against the release build. It adds the add-ons' tests, the longest tests, the
                   library's unit tests and doctests, the linters, the packaging tests and all browser tests:
                     native-rest unit-rest build sizes crates released smoke e2e webkit wasm-chrome wasm-node shell
                     clippy clippy-wasm doc fmt tsc eslint prettier shellcheck workflows go python
  test rest        run the stages that `test all` adds to `test`, except crates, webkit, wasm-chrome and wasm-node
  test STAGE...    run the given stages in order, with full output. `native` and `unit` each run both of their halves.
                   Five pre-release stages run only when named:
                     hosts       test the recipes in docs/embedding/ with the real tools
                     git         install the latest commit with `cargo install --git`, and serve its web app
                     faults      inject 1,000 faults into a real cluster, and check the client history
                     simulation  run the real server's code under simulated faults for ten minutes
                     upgrade     build the last release, and upgrade its cluster one node at a time
                   With SAMPLES=released, the stages run the samples of the last release's manual instead of today's.
  fuzz [TARGET...] [seconds]
                   fuzz the given targets, or all of them, for 600 seconds each by default. The targets cover the
                   parsers (steps, conditions, scripts, links, histories) and a node's log, snapshot and frame readers.
  bench            benchmark the simulator (native and wasm), the model checker (against Stateright), time travel,
                   Raft (against TiKV's), the web app, a live room and a real cluster (against etcd), and
                   measure how time and memory scale with input size
  package [TAG]    build and check the release artifacts without publishing them: the crate, a binary archive for this
                   platform in target/archives/, the npm package and the site. TAG must match the version.
  release PART     publish the `crate` or the `npm` package, unless this version is already published.
                   With --dry-run, only check the package.
  setup            install everything that `test all` needs
  env              print shell environment variables: eval "$(./build.sh env)"; wasm-pack test --headless --firefox
  help             print this help

You need Rust 1.100 (from rustup) and Node 26, or later versions. Everything else is installed on demand: tools go into
~/.cache/raft-playground, and npm packages into node_modules/. The tests install browsers, Go and Python with apt-get,
which requires root or sudo. If apt-get offers no Firefox ESR or Chromium, as on Ubuntu, they are downloaded from
their vendors.
EOF
}

say() { printf '\n== %s\n' "$*"; }
note() { printf -- '-- %s\n' "$*" >&2; }
die() {
  printf 'build.sh: %s\n' "$*" >&2
  exit 1
}

# shellcheck source=tools/shell/install.sh
. tools/shell/install.sh
# shellcheck source=tools/shell/install-browsers.sh
. tools/shell/install-browsers.sh
# shellcheck source=tools/shell/processes.sh
. tools/shell/processes.sh
# shellcheck source=tools/shell/dependency-cache.sh
. tools/shell/dependency-cache.sh
# shellcheck source=tools/shell/test-halves.sh
. tools/shell/test-halves.sh
# shellcheck source=tools/shell/test-stages.sh
. tools/shell/test-stages.sh
# shellcheck source=tools/shell/test.sh
. tools/shell/test.sh
# shellcheck source=tools/shell/fuzz.sh
. tools/shell/fuzz.sh
# shellcheck source=tools/shell/bench.sh
. tools/shell/bench.sh

TARGET_DIR=${CARGO_TARGET_DIR:-target}
readonly TARGET_DIR

# ---------------------------------------------------------------------------------------------- building

# wasm_file NAME PROFILE: where cargo writes the wasm. Each name has its own target folder, so that two can build at once.
wasm_file() { echo "$TARGET_DIR/$1/$WASM_TARGET/$2/raft_playground.wasm"; }

# compile_wasm NAME PROFILE FEATURES
compile_wasm() {
  local flags=(--profile "$2" --target "$WASM_TARGET" --no-default-features --features "$3")
  note "cargo rustc ${flags[*]}"
  # If it also had to build the rlib, cargo would silently leave out link-time optimisation.
  cargo rustc --locked --lib --crate-type cdylib --target-dir "$TARGET_DIR/$1" "${flags[@]}"
}

# wasm_package NAME WASM small|quick: makes the package www/pkg/NAME. Does nothing if the wasm and the tools have not
# changed since the last time.
wasm_package() {
  local name=$1 wasm=$2 folder=www/pkg/$1 stamp fresh
  # wasm-opt reads the enabled wasm features from the file, so it needs no flags for them. What counts is the size with
  # gzip, which finds more repetitions if functions are neither inlined into their only caller nor merged, expressions
  # are not reused, and all control flow is rebuilt in one way.
  local optimise=(-Oz --flatten --rereloop -Oz -Oz --reorder-functions --low-memory-unused
    --one-caller-inline-max-function-size=0 --skip-pass=local-cse --skip-pass=merge-similar-functions)
  stamp="$(cat "$wasm" tools/bundle/function-order.mjs | cksum) wasm-bindgen $WASM_BINDGEN_VERSION $(wasm-opt --version) ${optimise[*]}"
  if [ ! -f "$folder/.made-from" ] || [ "$(<"$folder/.made-from")" != "$stamp" ]; then
    note "wasm-bindgen -> $folder"
    fresh=$(mktemp -d target/pkg-XXXXXX)
    if [ "$3" = quick ]; then
      # wasm-opt would take minutes, and make it no faster.
      wasm-bindgen-web "$wasm" "$fresh" "$name" --remove-name-section
    else
      wasm-bindgen-web "$wasm" "$fresh" "$name"
      wasm=$fresh/${name}_bg.wasm
      note "wasm-opt ${optimise[0]}"
      wasm-opt "${optimise[@]}" "$wasm" -o "$wasm"
      node tools/bundle/function-order.mjs "$wasm"
      # The levels run no passes, but without them the file would be written less compactly.
      wasm-opt --reorder-functions-by-name --optimize-level 2 --shrink-level 2 "$wasm" -o "$wasm"
    fi
    printf '%s\n' "$stamp" >"$fresh/.made-from"
    chmod 755 "$fresh"
    rm -rf "$folder"
    mkdir -p www/pkg
    mv "$fresh" "$folder"
  fi
}

# compile_workers PROFILE. If RUSTFLAGS is set, cargo ignores the flags for small code in .cargo/config.toml.
compile_workers() { RUSTFLAGS=${RUSTFLAGS:-} compile_wasm fast "$1" all-protocols,bugs,histories; }

# What is published: a small package for the page, and a fast one for its workers.
published_packages() {
  need_wasm_bindgen_web
  # Each uses only one core. A pipeline runs both at once, and unlike a background job it ends with Ctrl-C.
  {
    compile_workers release-lto
    wasm_package fast "$(wasm_file fast release-lto)" quick
  } >&2 | {
    compile_wasm raft wasm protocols,bugs
    wasm_package raft "$(wasm_file raft wasm)" small
  }
}

# On loopback, size does not count. So the page gets the wasm of its workers, which can do all that its own does.
local_packages() {
  # rustc uses only one core for much of its time, so the tool compiles beside it.
  need_wasm_bindgen_web >&2 | compile_workers wasm-local
  wasm_package fast "$(wasm_file fast wasm-local)" quick >&2 | wasm_package raft "$(wasm_file fast wasm-local)" quick
}

# build_page published|local
build_page() {
  # First what only the user can install, so that its absence shows at once.
  need_wasm_target
  need_npm serve
  # Two builds at the same time would remove each other's folders.
  mkdir -p target
  if command -v flock >/dev/null; then
    exec 9>target/.build-lock
    flock 9
  fi
  "$1_packages"
  note "tools/bundle/bundle.mjs: www/ -> dist/"
  node tools/bundle/bundle.mjs www dist
  exec 9>&-
}

build() {
  build_page published
  local wasm
  for wasm in www/pkg/{raft/raft,fast/fast}_bg.wasm; do
    printf '%s: %s bytes, %s with gzip\n' "$wasm" "$(wc -c <"$wasm")" "$(gzip -9 <"$wasm" | wc -c)"
  done
}

# Some of the English comes from the simulation, so that is built first.
translate() {
  need_wasm_target
  need_npm serve
  local_packages
  node tools/translate.mjs "$@"
}

site() {
  need_npm test
  node tools/site/site.mjs --check "$@"
  need_browsers chromium
  build
  node tools/site/site.mjs "$@"
}

# ---------------------------------------------------------------------------------------------- releases

crate_file() { echo "$TARGET_DIR/package/raft-playground-$(print_version).crate"; }

pack_crate() {
  build
  cargo package --locked --allow-dirty --no-verify
}

# cargo does not check this, so otherwise the upload would fail when other parts of the release are already published.
check_crate_size() {
  local limit=$((10 * 1024 * 1024)) size
  size=$(($(wc -c <"$(crate_file)")))
  [ "$size" -le "$limit" ] ||
    die "$(crate_file) is $size bytes, but crates.io accepts at most 10 MiB ($limit): remove files from \`include\` in Cargo.toml"
  note "The crate is $size bytes. The limit on crates.io is $limit."
}

# Makes the archive for this system from the packed crate, and tries it.
archive() {
  local target
  target=$(rustc --print host-tuple)
  # With musl the program is static, so it runs on every distribution.
  target=${target/linux-gnu/linux-musl}
  [[ $target != *musl ]] || need_musl
  need_target "$target"
  node tools/archive.mjs "$target"
  node tests/crates/archive.test.js "$target"
}

npm_package() {
  build
  node tools/npm-package.mjs target/npm
}

# Both packages have the version of Cargo.toml.
print_version() { sed -n '/^version = /{s/^version = "\(.*\)"/\1/p;q;}' Cargo.toml; }

# is_published crate|npm VERSION
is_published() {
  case $1 in
  crate) cargo info --registry crates-io "raft-playground@$2" >/dev/null 2>&1 ;;
  npm) [ "$(npm view "raft-playground@$2" version 2>/dev/null)" = "$2" ] ;;
  esac
}

# release crate|npm [FLAG...]: publishes one package.
release() {
  local version changes
  version=$(print_version)
  # The first version is published by hand before its tag is pushed, and npm then refuses even a dry run.
  if is_published "$1" "$version"; then
    note "Version $version is already published ($1), so there is nothing to publish."
    return
  fi
  case $1 in
  crate)
    # The crate contains the built page, which git ignores. So cargo cannot check that everything is committed.
    changes=$(git status --porcelain)
    [ -z "$changes" ] || die "there are uncommitted changes: commit them first"
    build
    cargo publish --locked --allow-dirty "${@:2}"
    ;;
  npm)
    npm_package
    npm publish ./target/npm "${@:2}"
    ;;
  esac
}

# package [TAG]: does everything that a release does, except publishing.
package() {
  need_rust
  local version unpacked
  version=$(print_version)
  [ "$(grep -m 1 '^## ' CHANGELOG.md)" = "## $version" ] || die "CHANGELOG.md must begin with $version, the version in Cargo.toml"
  [ "${1:-v$version}" = "v$version" ] || die "tag $1 does not match version $version in Cargo.toml"
  say "crate"
  pack_crate
  check_crate_size
  # The examples of the documentation, as programs that depend on the packed crate.
  unpacked=$(mktemp -d)
  tar --extract --file "$(crate_file)" --directory "$unpacked"
  cargo test --locked --doc --manifest-path "$unpacked/raft-playground-$version/Cargo.toml" --target-dir "$TARGET_DIR"
  rm -r "$unpacked"
  say "archive"
  archive
  say "npm package"
  release npm --dry-run
  say "site"
  site
}

# ---------------------------------------------------------------------------------------------- commands

unknown() {
  printf 'build.sh: %s. Run ./build.sh help for usage.\n' "$*" >&2
  exit 2
}

command=${1:-help}
[ $# = 0 ] || shift
[[ $# = 0 || ! $command =~ ^(build|crate|npm|bench|setup)$ ]] || unknown "$command takes no arguments"
case $command in
help | -h | --help) usage ;;
build) build ;;
crate) pack_crate ;;
npm)
  npm_package
  npm pack --loglevel=warn --pack-destination target ./target/npm
  ;;
site) site "$@" ;;
translate)
  [ $# -ge 1 ] || unknown "translate takes a language tag, such as fr"
  translate "$@"
  ;;
serve)
  [ $# -le 1 ] || unknown "serve takes one argument, the port"
  [[ ${1:-8080} =~ ^[0-9]{1,5}$ ]] || unknown "invalid port \"$1\""
  build_page local
  exec node tools/shared/serve.mjs dist "${1:-8080}"
  ;;
dev)
  [ $# -le 1 ] || unknown "dev takes one argument, the port"
  need_wasm_target
  need_wasm_bindgen_web
  need_npm serve
  exec node tools/bundle/dev.mjs "$@"
  ;;
test)
  case ${1:-} in
  -h | --help) usage ;;
  *) run_tests "$@" ;;
  esac
  ;;
--stage) "stage_$1" ;;
fuzz) run_fuzzers "$@" ;;
bench) run_benchmarks ;;
package)
  [ $# -le 1 ] || unknown "package takes one argument, the tag"
  package "$@"
  ;;
release)
  [[ ${1:-} =~ ^(crate|npm)$ ]] || unknown "release takes \`crate\` or \`npm\`"
  release "$@"
  ;;
setup) need_everything ;;
env)
  # shellcheck disable=SC2016 # the shell that evaluates this line expands $PATH
  printf 'export PATH=%q:"$PATH"\n' "$TOOLS_PATH"
  printf 'export HOME=%q CARGO_HOME=%q RUSTUP_HOME=%q\n' "$HOME" "$CARGO_HOME" "$RUSTUP_HOME"
  ! has_chromium || printf 'export CHROMIUM_BIN=%q\n' "$CHROMIUM_BIN"
  ! has_headless-shell || printf 'export HEADLESS_SHELL_BIN=%q\n' "$HEADLESS_SHELL_BIN"
  ! has_firefox || printf 'export FIREFOX_BIN=%q\n' "$FIREFOX_BIN"
  ;;
*) unknown "unknown command \"$command\"" ;;
esac

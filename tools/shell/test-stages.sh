# shellcheck shell=bash
# Defines the stages of `./build.sh test`. tools/shell/test.sh runs each in a shell of its own, often beside another one, and
# gives them the directory $TEST_RUN to share.

# ---------------------------------------------------------------------------------------------- shared steps

# need_page published|local: builds the page, unless another stage of this run has done so. Waits if one is doing so now.
need_page() {
  need_npm test
  {
    flock 6
    if ! grep -qsx "$1" "$TEST_RUN/page"; then
      build_page "$1"
      echo "$1" >"$TEST_RUN/page"
    fi
  } 6>"$TEST_RUN/page.lock"
}

# Makes target/npm once in a run, so that no stage replaces it while another one reads it.
need_npm_package() {
  need_page published
  {
    flock 6
    if [ ! -f "$TEST_RUN/npm" ]; then
      node tools/npm-package.mjs target/npm
      touch "$TEST_RUN/npm"
    fi
  } 6>"$TEST_RUN/npm.lock"
}

# Builds the command line and the library. With an example, the dependencies get the features that they have in tests, so
# this is the build of the native stages. Once is enough: cargo would wait for the other stage even if it had nothing to do.
need_program() {
  [ ! -f "$TEST_RUN/program" ] || return 0
  cargo build --locked --lib --bins --examples
  touch "$TEST_RUN/program"
}

# Prints the commit of the last release, which is the only one whose samples tests/released/ keeps.
last_release() { basename "$(dirname tests/released/*/manual)"; }

# need_released_program COMMIT: builds the CLI of a release from the Git history, as $TARGET_DIR/releases/COMMIT.
need_released_program() {
  local source=$TEST_RUN/release-$1 target=$TARGET_DIR/releases
  [ ! -x "$target/$1" ] || return 0
  git cat-file -e "$1" 2>/dev/null || die "this clone lacks the commit $1: run \`git fetch --unshallow\`"
  mkdir "$source"
  # With the file times of the commit, cargo could take the build of another release for this one's.
  git archive "$1" | tar --extract --touch --directory "$source"
  # It serves only a few requests, so a quick build matters more than a quick program.
  CARGO_INCREMENTAL=0 CARGO_PROFILE_DEV_OPT_LEVEL=0 cargo build --locked --manifest-path "$source/Cargo.toml" --target-dir "$target"
  cp "$target/debug/raft-playground" "$target/$1"
}

# reuse_dependencies FROM TO: fills the new folder of a cargo profile with what another one has compiled. cargo checks
# which of it fits. The copy gets its name last, so that cargo trusts nothing that was copied in part.
reuse_dependencies() {
  [ ! -d "$2/build" ] || return 0
  mkdir -p "$2/partial"
  # With the lock of cargo, because another stage may be building there.
  flock "$1/.cargo-build-lock" cp -a "$1/build/." "$2/partial"
  mv "$2/partial" "$2/build"
}

# Gives cargo another target directory for the rest of a stage. In the usual one, a build for wasm and a native build
# would wait for each other's lock, although they share almost nothing.
use_wasm_directory() { export CARGO_TARGET_DIR=$TARGET_DIR/wasm-dev; }

# Puts Python itself on the PATH. A version manager's python3 is a shell script that takes longer to start than Python
# does, and the tests of `raft-playground test` start it for every node.
use_python_directly() {
  need_python
  mkdir -p "$TEST_RUN/bin"
  ln -sf "$(python3 -c 'import sys; print(sys.executable)')" "$TEST_RUN/bin/python3"
  PATH=$TEST_RUN/bin:$PATH
}

# wasm_tests ARGS...: runs `wasm-pack test`. It prints all results at the end, and has its own time limits.
wasm_tests() {
  need_wasm_pack
  use_wasm_directory
  cargo build --locked --tests --target "$WASM_TARGET"
  WASM_BINDGEN_TEST_TIMEOUT=900 WASM_BINDGEN_TEST_DRIVER_TIMEOUT=120 guard 1000 wasm-pack test "$@" --locked
}

# unit_tests FILE...
unit_tests() {
  need_page "$TEST_PAGE"
  node --test --test-concurrency="$(nproc)" --test-reporter=spec "$@"
}

# browser_tests SECONDS FILE...: tests in Node that open the page. SECONDS is for `guard`.
browser_tests() {
  need_page published
  guard "$1" node --test --test-reporter=spec "${@:2}"
}

# check_workspace clippy|doc ARGS...: these link nothing, so any file can stand in for libFuzzer, which the fuzzer's
# dependency would otherwise compile.
check_workspace() {
  CUSTOM_LIBFUZZER_PATH=$PWD/LICENSE-MIT cargo "$1" --locked --workspace --features serve "${@:2}"
}

# clippy_template NAME COMMAND...: checks the crate that a command writes, with its tests. It gets the library that this
# clone has built, since cargo would check all dependencies again.
clippy_template() {
  local folder=$TEST_RUN/template_$1 debug crate
  debug=$(cd "$TARGET_DIR/debug" && pwd)
  (cd "$TEST_RUN" && "$debug/raft-playground" "${@:2}" "template_$1" >/dev/null)
  crate=$(sed -n '/^name = /{s/^name = "\(.*\)"/\1/p;q;}' "$folder/Cargo.toml")
  local dependencies=("$debug"/build/*/*/out)
  local clippy=(clippy-driver --edition 2024 --emit metadata -D warnings --out-dir "$folder"
    --extern "raft_playground=$debug/libraft_playground.rlib" "${dependencies[@]/#/-Ldependency=}")
  "${clippy[@]}" --test "$folder/src/lib.rs"
  "${clippy[@]}" --crate-type lib --crate-name "$crate" "$folder/src/lib.rs"
  "${clippy[@]}" --extern "$crate=$folder/lib$crate.rmeta" "$folder/src/main.rs"
}

# ---------------------------------------------------------------------------------------------- stages

stage_fmt() {
  need_component fmt rustfmt
  cargo fmt --all --check
  rustfmt --edition 2024 --check templates/*/src/*.rs
}
stage_workflows() {
  need_actionlint
  need_shellcheck
  # Without pyflakes, which it would call only where that is installed.
  actionlint -pyflakes= .github/workflows/*.yml
}
stage_shellcheck() {
  need_shellcheck
  # It reads the scripts in tools/shell/ as parts of build.sh, and so knows their variables.
  shellcheck --check-sourced build.sh .ci/run
}
stage_go() {
  need_go
  local unformatted module=$TEST_RUN/adapter
  unformatted=$(gofmt -l templates tests/addons/tester)
  [ -z "$unformatted" ] || die "these files need gofmt -w: $unformatted"
  go vet templates/starter/raft.go
  (cd tests/addons/tester/mit/old/src && GO111MODULE=off go vet ./...)
  (cd tests/addons/tester/mit/new/src && go vet ./...)
  # The adapter compiles only together with a solution.
  cp -r templates/mit "$module"
  mkdir "$module/raft"
  echo 'package raft; func Make() {}' >"$module/raft/make.go"
  printf 'module course\ngo 1.%s\n' "$GO_AT_LEAST" >"$module/go.mod"
  (cd "$module" && go vet ./...)
}
stage_python() {
  need_python_linters
  ruff check --config tools/config/ruff.toml templates/starter tests/addons/tester
  ruff format --check --config tools/config/ruff.toml templates/starter tests/addons/tester
  mypy --strict --cache-dir "$TARGET_DIR/mypy" templates/starter/raft.py
}
stage_shell() {
  need_npm test
  need_download_tools
  node --test --test-reporter=spec tests/shell/*.test.js
}
stage_clippy() {
  need_component clippy clippy
  check_workspace clippy --all-targets -- -D warnings
  need_program
  clippy_template protocol new-protocol
  clippy_template lab new-lab
  clippy_template solution new-lab --solution
}
stage_clippy-wasm() {
  need_component clippy clippy
  need_wasm_target
  use_wasm_directory
  cargo clippy --locked --lib --tests --target "$WASM_TARGET" -- -D warnings
  # The package of the page, and the library with Raft only.
  cargo clippy --locked --lib --target "$WASM_TARGET" --no-default-features --features protocols,bugs -- -D warnings
  cargo clippy --locked --lib --no-default-features -- -D warnings
}
stage_doc() {
  need_wasm_target
  # Only an unstable flag checks the links in hidden items. If cargo saw RUSTC_BOOTSTRAP, it would rebuild dependencies.
  export RUSTDOC=$PWD/target/rustdoc RUSTDOCFLAGS='-D warnings -Z unstable-options --document-hidden-items'
  printf '#!/bin/sh\nRUSTC_BOOTSTRAP=1 exec rustdoc "$@"\n' >"$RUSTDOC"
  chmod +x "$RUSTDOC"
  # With the examples, the dependencies get the features that they have in the stage clippy, which has checked them.
  check_workspace doc --no-deps --lib --examples --document-private-items
  use_wasm_directory
  cargo doc --locked --no-deps --lib --document-private-items --target "$WASM_TARGET"
}
stage_native-main() {
  # shellcheck disable=SC2046 # two words for each target
  cargo test --locked $(list_playground_targets) -- "${NATIVE_REST_FILTERS[@]/#/--skip=}"
}
stage_native-rest() {
  local status=0
  need_tmux
  need_go
  use_python_directly
  cargo test --locked --no-run
  need_program
  check_native_filters
  # The tests with real processes mostly wait for timeouts, so the others run beside them. Those get a lower priority, or
  # their simulations would delay the heartbeats.
  cargo test --locked --test cluster --test room --test tester >"$TEST_RUN/waiting.log" 2>&1 &
  # A failure in the foreground ends them, so that its message is the last thing in the log.
  trap 'end_tree $(jobs -rp) 2>/dev/null' EXIT
  nice -n 5 cargo test --locked --lib
  # shellcheck disable=SC2046 # two words for each target
  nice -n 5 cargo test --locked $(list_playground_targets) -- "${NATIVE_REST_FILTERS[@]}"
  nice -n 5 cargo test --locked --doc
  wait $! || status=$?
  cat "$TEST_RUN/waiting.log"
  return "$status"
}
# The stage native-rest runs the same tests, with each kind of fault but few of them.
stage_faults() {
  FAULTS=${FAULTS:-1000} cargo test --locked --test cluster -- --nocapture
}
# The stage native-rest runs the first seeds of the same simulation.
stage_simulation() {
  cargo test --locked --lib server::tests::simulation -- --ignored --nocapture
}
# A rolling upgrade from the last release.
stage_upgrade() {
  local release
  release=$(last_release)
  note "upgrading from the release $release"
  need_released_program "$release"
  EARLIER_RELEASE=$(realpath "$TARGET_DIR/releases/$release") cargo test --locked --test cluster upgrade:: -- --ignored
}
stage_wasm-firefox() {
  need_browsers firefox
  need_geckodriver
  wasm_tests --headless --firefox --
}
stage_wasm-chrome() {
  need_browsers chromium chromedriver
  wasm_tests --headless --chrome -- --test wasm_browser
}
stage_wasm-node() {
  need_node
  wasm_tests --node -- --test wasm_node
}
stage_build() { need_page published; }
stage_build-local() { need_page local; }
stage_sizes() {
  need_page published
  node tools/sizes.mjs dist
}
stage_tsc() {
  need_npm all
  need_page published
  tsc -p tsconfig.json
  tsc -p tools/config/tsconfig.tools.json
}
stage_eslint() {
  need_npm all
  eslint --config tools/config/eslint.config.js --max-warnings 0 .
}
stage_prettier() {
  need_npm all
  prettier --check '**/*.{js,mjs,ts,css,html,json}'
}
stage_unit-main() {
  local file files=()
  for file in "${UNIT_TESTS[@]}"; do
    is_in "$file" "${UNIT_REST_TESTS[@]}" || files+=("$file")
  done
  unit_tests "${files[@]}"
}
stage_unit-rest() { unit_tests "${UNIT_REST_TESTS[@]}"; }
stage_tour() {
  need_browsers firefox
  need_page "$TEST_PAGE"
  guard 700 playwright test -c tests --project=tour
}
stage_e2e() {
  need_browsers chromium headless-shell firefox
  need_page published
  [ -n "${RAFT_PLAYGROUND_BIN:-}" ] || need_program
  # tests/playwright.config.js has the time limit of a single test.
  guard 700 playwright test -c tests --project=chromium --project=firefox
}
stage_webkit() {
  need_browsers webkit
  need_program
  browser_tests 300 --test-concurrency=1 tests/webkit/*.test.js tests/addons/*/webkit/*.test.js
}
stage_crates() {
  need_browsers chromium firefox
  need_npm_package
  need_program
  reuse_dependencies "$TARGET_DIR/debug" "$TARGET_DIR/crates/debug"
  # The first build of a new crate prints nothing.
  browser_tests 1500 --test-concurrency=2 tests/crates/{crates,npm}.test.js
}
# What each release stored opens in the published web app. These tests also run in the unit stages, but mostly against the
# local build, whose wasm exports more.
stage_released() {
  # shellcheck disable=SC2046 # one word for each file
  browser_tests 700 --test-concurrency=2 $(grep -lE 'released-files|tests/released' "${UNIT_TESTS[@]}")
}
# The commands in the manual, `raft-playground serve`, and a short form of what otherwise runs only by name.
stage_smoke() {
  need_command curl curl ca-certificates
  need_musl
  need_browsers chromium firefox
  need_npm all
  need_npm_package
  need_program
  browser_tests 700 --test-concurrency=2 tests/smoke/*.test.js
}
stage_git() {
  need_npm test
  need_browsers chromium
  guard 2400 node --test --test-reporter=spec tests/crates/git.test.js
}
stage_hosts() {
  need_browsers chromium
  need_documentation_tools
  PATH=$PATH:/usr/sbin need_command nginx nginx-light
  need_command openssl openssl
  need_npm_package
  need_program
  browser_tests 900 tests/hosts/*.test.js
}

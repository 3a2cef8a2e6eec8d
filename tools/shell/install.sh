# shellcheck shell=bash
# Installs the tools that build.sh needs. Each need_* function installs something if it is missing, and exits with an
# error if that fails. install-browsers.sh has the browsers.

readonly WASM_TARGET=wasm32-unknown-unknown
# The latest on conda-forge. A later one would have to be compiled on each new machine.
readonly WASM_PACK_VERSION=0.14.0
readonly GECKODRIVER_VERSION=0.37.1
readonly ACTIONLINT_VERSION=1.7.12
readonly MDBOOK_VERSION=0.5.4
readonly RUFF_VERSION=0.17.9
readonly MYPY_VERSION=2.5.0
# For systems whose apt-get does not have these browsers.
readonly CHROME_VERSION=156.0.8078.80
readonly FIREFOX_VERSION=153.8.0esr
# The oldest Firefox that the Playwright in package.json is known to control.
readonly FIREFOX_AT_LEAST=153
readonly NODE_AT_LEAST=26
# The number after "1.".
readonly GO_AT_LEAST=19
# The command line tool must have the same version as the library.
WASM_BINDGEN_VERSION=$(sed -n '/^name = "wasm-bindgen"$/{n;s/^version = "\(.*\)"/\1/p;}' Cargo.lock)
readonly WASM_BINDGEN_VERSION

# These tools are installed outside the repository, so that all clones share them. The path has the version of each
# tool.
readonly CACHE=${XDG_CACHE_HOME:-$HOME/.cache}/raft-playground
TOOLS_PATH=$CACHE/wasm-bindgen-$WASM_BINDGEN_VERSION/bin:$CACHE/wasm-bindgen-web-$WASM_BINDGEN_VERSION/bin
TOOLS_PATH=$TOOLS_PATH:$CACHE/wasm-pack-$WASM_PACK_VERSION/bin
TOOLS_PATH=$TOOLS_PATH:$CACHE/geckodriver-$GECKODRIVER_VERSION/bin:$CACHE/actionlint-$ACTIONLINT_VERSION/bin
TOOLS_PATH=$TOOLS_PATH:$CACHE/mdbook-v$MDBOOK_VERSION/bin:$CACHE/ruff-$RUFF_VERSION/bin:$CACHE/mypy-$MYPY_VERSION/bin
TOOLS_PATH=$TOOLS_PATH:$CACHE/chrome-$CHROME_VERSION:$CACHE/chrome-headless-shell-$CHROME_VERSION:$CACHE/firefox-$FIREFOX_VERSION
TOOLS_PATH=$TOOLS_PATH:$PWD/node_modules/.bin
readonly TOOLS_PATH
export PATH=$TOOLS_PATH:$PATH
export CARGO_NET_RETRY=3
# With large pages of memory, rustc is a little faster. Its allocator complains where there are none.
[ ! -d /sys/kernel/mm/transparent_hugepage ] || export MALLOC_CONF=thp:always,metadata_thp:always
# Firefox refuses to start as root if HOME belongs to another user, as under sudo. So HOME changes to the home of this
# user, but Rust stays where it was.
export CARGO_HOME=${CARGO_HOME:-$HOME/.cargo} RUSTUP_HOME=${RUSTUP_HOME:-$HOME/.rustup}
[ -O "$HOME" ] || ! command -v getent >/dev/null || HOME=$(getent passwd "$(id -u)" | cut -d : -f 6)
# install-browsers.sh installs the browsers.
export PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD=1

# Runs a command up to three times. npm and cargo do not need this.
retry() { "$@" || { sleep 5 && "$@"; } || { sleep 10 && "$@"; }; }

# installing NAME COMMAND...: runs a command that installs something. Prints its output only if it fails.
installing() {
  local what=$1 start=$SECONDS log
  shift
  log=$(mktemp)
  note "installing $what"
  if ! "$@" >"$log" 2>&1; then
    tail -n 30 "$log" >&2
    rm -f "$log"
    return 1
  fi
  rm -f "$log"
  note "installed $what in $((SECONDS - start)) s"
}

as_root() { if [ "$(id -u)" = 0 ]; then "$@"; else sudo "$@"; fi; }

# apt_update WHAT: fetches the list of packages, once. WHAT names what is missing, for the error.
apt_update() {
  [ -z "${APT_IS_UPDATED:-}" ] || return 0
  command -v apt-get >/dev/null || die "apt-get is not available: install $1 manually and try again"
  [ "$(id -u)" = 0 ] || command -v sudo >/dev/null || die "sudo is not available: run this as root, or install $1 manually"
  installing "the list of packages (apt-get update)" retry as_root apt-get update -qq ||
    die "apt-get update failed: are the package repositories reachable?"
  APT_IS_UPDATED=1
}

# apt_install WHAT PACKAGE...: a PACKAGE may be 'one | other', for packages that some systems have renamed.
apt_install() {
  apt_update "$1"
  # Ubuntu installs updates in the background, and holds the lock meanwhile.
  installing "$1 (apt-get)" retry as_root env DEBIAN_FRONTEND=noninteractive \
    apt-get satisfy -qq --no-install-recommends --no-remove -o DPkg::Lock::Timeout=300 "${@:2}" ||
    die "apt-get could not install $1"
}

# need_command COMMAND PACKAGE...: installs these packages if a command is missing.
need_command() { command -v "$1" >/dev/null || apt_install "$@"; }

# Whether cc can build a program. That it exists proves nothing: macOS has a stub of that name until the Command Line
# Tools are installed, and Debian's gcc can be installed without the C library.
has_c_compiler() {
  local folder status=0
  folder=$(mktemp -d)
  echo 'int main(void) { return 0; }' >"$folder/empty.c"
  cc "$folder/empty.c" -o "$folder/empty" || status=$?
  rm -r "$folder"
  return "$status"
}

# Rust links with it, and rustup does not install it.
need_c_compiler() {
  has_c_compiler 2>/dev/null && return
  # The second attempts show the compiler's own error.
  if [ "$(uname)" = Darwin ]; then
    has_c_compiler || die "cc cannot compile a C program: run \`xcode-select --install\` and try again"
  else
    apt_install "a C compiler" gcc libc6-dev
    has_c_compiler || die "cc cannot compile a C program: see the error above"
  fi
}

need_rust() {
  command -v cargo >/dev/null || die "Rust is missing: install it from https://rustup.rs and try again"
  need_c_compiler
}

rustup_add() { # rustup_add component|target NAME
  command -v rustup >/dev/null || die "the Rust $1 $2 is missing, and rustup is not available to install it"
  installing "Rust's $1 $2" retry rustup "$1" add "$2" || die "rustup could not add the $1 $2: is its server reachable?"
}

need_component() { # need_component COMMAND COMPONENT
  need_rust
  cargo "$1" --version >/dev/null 2>&1 || rustup_add component "$2"
}

need_target() {
  need_rust
  [ -d "$(rustc --print sysroot)/lib/rustlib/$1/lib" ] || rustup_add target "$1"
}

need_wasm_target() { need_target "$WASM_TARGET"; }

# has COMMAND VERSION: whether a command has this version.
has() { [[ " $("$1" --version 2>/dev/null | head -n 1) " == *" $2 "* ]]; }

# need_tool NAME VERSION INSTALLER [ARG...]: calls `INSTALLER NAME VERSION ARG...` if a tool is missing. Takes a lock,
# because all clones share $CACHE.
need_tool() {
  has "$1" "$2" && return
  mkdir -p "$CACHE"
  (
    if command -v flock >/dev/null; then flock 8; fi
    # Another clone may have installed it in the meantime.
    has "$1" "$2" || "$3" "$1" "$2" "${@:4}"
  ) 8>"$CACHE/$1.lock"
}

# from_conda NAME VERSION: downloads a tool from conda-forge, which is much quicker than building it. Fails if there is
# no micromamba, or if conda-forge does not have this version.
from_conda() {
  command -v micromamba >/dev/null &&
    installing "$1 $2 (conda-forge)" micromamba create --yes --prefix "$CACHE/$1-$2" --override-channels -c conda-forge "$1==$2"
}

# from_cargo NAME VERSION CARGO-INSTALL-ARGS...: builds without optimisation, which takes half the time. These tools have
# little to do. With a low priority, the build takes only the cores that one beside it leaves idle.
from_cargo() {
  local name=$1 version=$2
  need_rust
  installing "$name $version (cargo builds it, once)" \
    nice env -u CARGO_TARGET_DIR CARGO_PROFILE_DEV_DEBUG=0 CARGO_INCREMENTAL=0 \
    cargo install --quiet --locked --debug --force --root "$CACHE/$name-$version" --target-dir "$CACHE/$name-build" "${@:3}" ||
    die "cargo could not install $name $version: see the error above"
  rm -rf "$CACHE/$name-build"
}

from_conda_or_cargo() { from_conda "$1" "$2" || from_cargo "$1" "$2" "$1" --version "$2"; }

# need_bindgen_tool NAME CARGO-INSTALL-ARGS...
need_bindgen_tool() {
  grep -q "^version = \"$WASM_BINDGEN_VERSION\"" tools/wasm-bindgen/Cargo.toml ||
    die "tools/wasm-bindgen does not match wasm-bindgen $WASM_BINDGEN_VERSION in Cargo.lock: use the same version in both"
  need_tool "$1" "$WASM_BINDGEN_VERSION" from_cargo --path tools/wasm-bindgen "${@:2}"
}

need_wasm_bindgen_web() { need_bindgen_tool wasm-bindgen-web --example wasm-bindgen-web; }

# This installs wasm-bindgen-web too.
need_wasm_bindgen() { need_bindgen_tool wasm-bindgen --examples --all-features; }

need_wasm_pack() {
  need_wasm_target
  need_tool wasm-pack "$WASM_PACK_VERSION" from_conda_or_cargo
  need_wasm_bindgen
}

need_node() {
  if ! command -v node >/dev/null || ! command -v npm >/dev/null; then
    die "Node.js and npm are missing: install Node $NODE_AT_LEAST or later from https://nodejs.org and try again"
  fi
  local major
  major=$(node --version | sed 's/^v\([0-9]*\).*/\1/')
  [ "$major" -ge "$NODE_AT_LEAST" ] || die "Node $(node --version) is too old: install Node $NODE_AT_LEAST or later"
}

# need_npm serve|test|all: installs the npm packages that build the page. `test` adds those that test it, and `all` also the
# linters, which are the workspace tools/linters/.
need_npm() {
  need_node
  local selection includes purpose
  case $1 in
  serve) selection=(--omit=dev) includes='serve' purpose='building the page' ;;
  test) selection=(--include=dev --workspaces=false) includes='serve test' purpose='tests' ;;
  all) selection=(--include=dev) includes='serve test all' purpose='tests and linters' ;;
  esac
  local stamp=node_modules/.installed checksum
  checksum=$(cat package-lock.json .npmrc | cksum)
  grep -qsE "^$checksum.* $1( |$)" "$stamp" && return
  installing "npm packages for $purpose" npm ci "${selection[@]}" ||
    die "npm could not install the packages in package-lock.json: is the npm registry reachable?"
  echo "$checksum $includes" >"$stamp"
}

need_download_tools() {
  need_command curl curl ca-certificates
  need_command unzip unzip
  need_command xz xz-utils
}

# The tests of `steer` run it in a real terminal.
need_tmux() { need_command tmux tmux; }

# The C compiler for the Linux archives. Its package also has the license notice that they include.
need_musl() { need_command musl-gcc musl-tools; }

need_shellcheck() { need_command shellcheck shellcheck; }

# The tests of `test` run programs in Go and in Python.
need_go() {
  need_command go golang-go
  local version
  version=$(go env GOVERSION | sed -n 's/.*go1\.\([0-9]*\).*/\1/p')
  [ "${version:-0}" -ge "$GO_AT_LEAST" ] ||
    die "Go is too old: install Go 1.$GO_AT_LEAST or later from https://go.dev/dl and try again"
}

need_python() { need_command python3 python3; }

need_venv() {
  # Debian's python3 has the module venv, but not this one, which venv needs.
  python3 -c 'import ensurepip' 2>/dev/null || apt_install "Python's venv" python3-venv
}

make_venv() {
  need_venv
  installing "a Python environment" python3 -m venv "$1" || die "python3 could not create a virtual environment in $1"
}

# from_pip NAME VERSION: only the tool gets into PATH, and not the python3 of its environment.
from_pip() {
  local folder=$CACHE/$1-$2
  make_venv "$folder/venv"
  installing "$1 $2 (pip)" "$folder/venv/bin/pip" install "$1==$2" || die "pip could not install $1 $2: is PyPI reachable?"
  mkdir -p "$folder/bin"
  ln -sf "../venv/bin/$1" "$folder/bin/"
}

need_python_linters() {
  need_tool ruff "$RUFF_VERSION" from_pip
  need_tool mypy "$MYPY_VERSION" from_pip
}

need_geckodriver() { need_tool geckodriver "$GECKODRIVER_VERSION" from_conda_or_cargo; }

# actionlint checks the workflows of GitHub Actions.
need_actionlint() { need_tool actionlint "$ACTIONLINT_VERSION" install_actionlint; }

install_actionlint() {
  from_conda "$1" "$2" || installing "$1 $2 (GitHub)" retry download_actionlint "$2" ||
    die "cannot install actionlint: is conda-forge (with micromamba) or GitHub reachable?"
}

download_actionlint() {
  local version=$1 folder=$CACHE/actionlint-$1 machine
  machine=$(uname -m) machine=${machine/x86_64/amd64} machine=${machine/aarch64/arm64}
  mkdir -p "$folder/bin"
  curl --fail --silent --show-error --location \
    "https://github.com/rhysd/actionlint/releases/download/v$version/actionlint_${version}_linux_$machine.tar.gz" |
    tar --extract --gzip --directory "$folder/bin" actionlint
}

# The tools for documentation that do not come from npm. The tests in tests/hosts/ use them.
need_documentation_tools() {
  local folder=target/hosts/python
  # It prints its version with a "v".
  need_tool mdbook "v$MDBOOK_VERSION" from_cargo mdbook --version "$MDBOOK_VERSION"
  [ -x "$folder/bin/mkdocs" ] && [ -x "$folder/bin/sphinx-build" ] && return
  make_venv "$folder"
  installing "MkDocs and Sphinx" "$folder/bin/pip" install 'mkdocs-material==9.*' 'sphinx>=8' furo myst-parser ||
    die "pip could not install MkDocs and Sphinx: is PyPI reachable?"
}

# install_in_parallel COMMAND...: lets apt-get and npm download while cargo compiles. Only one command may use apt-get,
# and only one rustup or conda-forge.
install_in_parallel() {
  local command job jobs=()
  for command in "$@"; do
    $command &
    jobs+=($!)
  done
  for job in "${jobs[@]}"; do
    wait "$job" || exit 1
  done
}

need_wasm_test_runners() {
  need_geckodriver
  need_wasm_pack
}

# Installs what `./build.sh test` needs, which is one browser and no linter.
need_test_tools() {
  need_rust
  need_node
  install_in_parallel 'need_browsers firefox' 'need_npm test' need_wasm_bindgen need_wasm_test_runners
  note "all tools are ready after $SECONDS s"
}

# need_ci_tools [BROWSER...]: installs what `./build.sh test rest` needs, and these browsers.
need_ci_tools() {
  need_rust
  need_node
  need_tmux
  need_go
  need_python
  need_download_tools
  need_shellcheck
  need_musl
  need_venv
  need_component fmt rustfmt
  need_component clippy clippy
  need_actionlint
  install_in_parallel "need_browsers chromium headless-shell firefox $*" 'need_npm all' \
    need_wasm_bindgen need_wasm_test_runners need_python_linters
  note "all tools are ready after $SECONDS s"
}

# Installs what `./build.sh test all` needs.
need_everything() { need_ci_tools chromedriver webkit; }

# shellcheck shell=bash
# Finds and installs the browsers and their drivers. install.sh has their versions.
#
# `test` needs Firefox, and `site` needs Chromium. `test all` needs both, plus WebKit and Chromium's headless shell.
# Ubuntu ships Firefox and Chromium only as snaps, so Firefox ESR and Chrome for Testing are downloaded there.
# tests/shell/ checks that on a simulated Ubuntu.

# find_command NAME...: prints the path of the first command that exists and is neither a snap nor a script that starts
# one. A snap has its own /tmp, so it does not see the profile that a driver writes for it.
find_command() {
  local name path
  for name in "$@"; do
    path=$(command -v "$name") || continue
    [[ $(readlink -f "$path") = */snap ]] || grep -Iq /snap/bin/ "$path" || { echo "$path" && return; }
  done
  return 1
}

# These two also set the paths for browsers.js, unless the user has set them.
has_chromium() {
  local path
  path=${CHROMIUM_BIN:-$(find_command chrome chromium chromium-browser google-chrome)} && export CHROMIUM_BIN=$path
}

# geckodriver starts the command `firefox`, whatever FIREFOX_BIN is.
has_firefox() {
  local path major
  path=$(find_command firefox) || return 1
  major=$("$path" --version 2>/dev/null | sed -n 's/^Mozilla Firefox \([0-9]*\).*/\1/p')
  [ "${major:-0}" -ge "$FIREFOX_AT_LEAST" ] && export FIREFOX_BIN=${FIREFOX_BIN:-$path}
}

# The headless shell is Chromium's engine without the browser around it, and Playwright's own default. It needs much less CPU
# time for each test, so the stage e2e uses it, unless the user has chosen a Chromium.
HEADLESS_SHELL_BIN=${HEADLESS_SHELL_BIN:-${CHROMIUM_BIN:-}}
has_headless-shell() {
  local path
  path=${HEADLESS_SHELL_BIN:-$(find_command chrome-headless-shell chromium-headless-shell)} && export HEADLESS_SHELL_BIN=$path
}

has_chromedriver() { find_command chromedriver >/dev/null; }

# WebKit has a window, so it also needs Xvfb, a screen in memory.
has_webkit() { command -v WebKitWebDriver >/dev/null && command -v Xvfb >/dev/null; }

# apt_has PACKAGE [OLDEST-VERSION]: false for a name that is only provided, as `chromium` is by Ubuntu's script for the snap.
apt_has() { [[ $(LC_ALL=C apt-cache policy "$1") =~ Candidate:\ ([0-9]+) ]] && [ "${BASH_REMATCH[1]}" -ge "${2:-0}" ]; }

# unpack_download FOLDER URL...: puts the files of these archives into one folder, completely or not at all. Each
# archive has them in a folder of its own.
unpack_download() (
  local url part fresh
  mkdir -p "$CACHE"
  fresh=$(mktemp -d "$1-XXXXXX") || exit
  trap 'rm -rf "$fresh"' EXIT
  cd "$fresh" || exit
  for url in "${@:2}"; do
    curl --fail --silent --show-error --location --retry 2 --output archive "$url" || exit
    if [[ $url = *.zip ]]; then unzip -q archive; else tar --extract --no-same-owner --file archive; fi || exit
  done
  for part in ./*/; do cp --archive --link --force "$part." .all || exit; done
  # Another clone may have been quicker.
  [ -d "$1" ] || mv .all "$1"
)

# download_chrome_for_testing PROGRAM...: puts them into one folder, which is named after the first.
download_chrome_for_testing() {
  local folder=$CACHE/$1-$CHROME_VERSION system=linux64 url program archives=()
  [ "$(uname -m)" != aarch64 ] || system=linux-arm64
  url=https://storage.googleapis.com/chrome-for-testing-public/$CHROME_VERSION/$system
  for program in "$@"; do archives+=("$url/$program-$system.zip"); done
  installing "$1 $CHROME_VERSION (Google's Chrome for Testing)" unpack_download "$folder" "${archives[@]}" ||
    die "cannot download Chrome from $url/: install Chromium and chromedriver manually (not as snaps)"
}
# The driver starts the browser that is in its own folder.
download_chromium() { download_chrome_for_testing chrome chromedriver; }
download_chromedriver() { download_chromium; }
download_headless-shell() { download_chrome_for_testing chrome-headless-shell; }

download_firefox() {
  local url=https://ftp.mozilla.org/pub/firefox/releases/$FIREFOX_VERSION
  installing "Firefox $FIREFOX_VERSION (Mozilla)" unpack_download "$CACHE/firefox-$FIREFOX_VERSION" \
    "$url/linux-$(uname -m)/en-US/firefox-$FIREFOX_VERSION.tar.xz" ||
    die "cannot download Firefox from $url/: install Firefox $FIREFOX_AT_LEAST or later manually (not as a snap)"
}

# print_packages BROWSER: its package, or else the libraries that its download needs. Newer systems end some names in t64.
print_packages() {
  local libraries='libgtk-3-0t64 | libgtk-3-0, libasound2t64 | libasound2, libx11-xcb1, libnss3, libgbm1'
  case $1 in
  chromium) apt_has chromium && echo chromium ;;
  chromedriver) apt_has chromium-driver && echo chromium-driver ;;
  headless-shell) apt_has chromium-headless-shell && echo chromium-headless-shell ;;
  firefox) apt_has firefox-esr "$FIREFOX_AT_LEAST" && echo "firefox-esr (>= $FIREFOX_AT_LEAST)" ;;
  webkit) echo 'webkit2gtk-driver | webkitgtk-webdriver, xvfb' ;;
  esac || echo "$libraries"
}

# need_browsers chromium|chromedriver|headless-shell|firefox|webkit...: takes them from apt-get, or else from their makers.
need_browsers() {
  local name missing='' packages=(fonts-dejavu-core)
  for name in "$@"; do "has_$name" || missing+=${missing:+ }$name; done
  [ -n "$missing" ] || return 0
  apt_update "${missing// /, }"
  for name in $missing; do packages+=("$(print_packages "$name")"); done
  apt_install "the packages for ${missing// /, }" "${packages[@]}"
  for name in $missing; do
    # Bash remembers where it has found a command.
    hash -r
    "has_$name" && continue
    if [ "$name" != webkit ]; then
      need_download_tools
      "download_$name"
      hash -r
    fi
    "has_$name" || die "$name was installed but does not work"
  done
}

# shellcheck shell=bash
# Keeps compiled dependencies beside the tools, so that a new clone compiles only our own code. The cache only saves time:
# cargo checks every restored file as it checks its own, and compiles what is missing or does not fit.
#
# Our own packages are never cached. cargo judges them by file times, so it could take another clone's build for this one's.
# For the same reason, clones cannot simply share cargo's `build-dir`.

# Our target directories, below $TARGET_DIR. Each is saved and restored whole, because a library only works with the very
# builds of its dependencies that it was compiled against.
readonly CACHED_TARGETS=(. wasm-dev fast raft crates)
readonly CACHED_PROFILES=(debug wasm release-lto wasm-local)
readonly DAYS_TO_KEEP_UNUSED=7

# Prints the cache directory for this compiler, these flags and these versions of the dependencies.
dependency_cache() {
  local key
  key=$({
    rustc -vV
    echo "${RUSTFLAGS-unset}"
    cat Cargo.lock .cargo/config.toml
    sed -n '/^\[profile/,$p' Cargo.toml
  } | cksum)
  echo "$CACHE/dependencies/${key%% *}"
}

# archive_of TARGET: its file in the cache.
archive_of() { echo "$(dependency_cache)/${1/./main}.tar"; }

# list_profiles TARGET: prints the directories of its profiles in which cargo has compiled something, relative to TARGET.
list_profiles() {
  local profile
  for profile in "${CACHED_PROFILES[@]}" "${CACHED_PROFILES[@]/#/$WASM_TARGET/}"; do
    if [ -d "$TARGET_DIR/$1/$profile/build" ]; then echo "$profile"; fi
  done
}

# list_units TARGET: prints the directory PROFILE/build/NAME/HASH of each compiled unit of a package from a registry.
list_units() {
  local packages profile
  packages=$(awk -F '"' '/^name = / { name = $2 } /^source = "registry/ { print name }' Cargo.lock | paste -s -d '|')
  for profile in $(list_profiles "$1"); do
    # cargo writes this file only when the unit is complete.
    (cd "$TARGET_DIR/$1" && find "$profile/build" -path '*/fingerprint/*.json')
  done | sed -nE "s#(.*/build/($packages)/[0-9a-f]{16})/fingerprint/.*#\1#p" | sort -u
}

# write_archive TARGET FILE: a unit's fingerprint comes last, so that cargo trusts nothing that was restored in part.
write_archive() (
  local units unit
  units=$(list_units "$1")
  cd "$TARGET_DIR/$1" || exit
  # cargo compares file times, and only the POSIX format keeps their fractions of a second.
  for unit in $units; do
    find "$unit" -mindepth 1 -maxdepth 1 ! -name fingerprint
    echo "$unit/fingerprint"
  done | tar --create --format=posix --file "$2" --files-from -
)

# has_uncached_units TARGET: whether cargo has compiled a dependency there that the cache lacks.
has_uncached_units() {
  local cached
  cached=$(tar --list --file "$(archive_of "$1")" 2>/dev/null | sed -n 's#/fingerprint/$##p') || true
  [ -n "$(comm -23 <(list_units "$1") <(sort <<<"$cached"))" ]
}

# Fills each target directory in which cargo has compiled nothing yet.
restore_dependencies() {
  local target archive
  command -v rustc >/dev/null || return 0
  for target in "${CACHED_TARGETS[@]}"; do
    archive=$(archive_of "$target")
    [ -f "$archive" ] || continue
    # save_dependencies removes archives by their age.
    touch "$archive" 2>/dev/null || true
    [ -z "$(list_profiles "$target")" ] || continue
    note "restoring compiled dependencies from $archive"
    mkdir -p "$TARGET_DIR/$target"
    if ! tar --extract --no-same-owner --file "$archive" --directory "$TARGET_DIR/$target"; then
      note "that archive is corrupt, so cargo will compile the dependencies instead"
      rm -f "$archive" || true
    fi
  done
}

# Saves each target directory that has something new. A full or read-only disk is no reason to fail the tests.
save_dependencies() {
  local target archive
  for target in "${CACHED_TARGETS[@]}"; do
    has_uncached_units "$target" || continue
    archive=$(archive_of "$target")
    # Renaming is atomic, so another clone can restore or save at the same time.
    if mkdir -p "${archive%/*}" && write_archive "$target" "$archive.$$" && mv "$archive.$$" "$archive"; then
      note "saved compiled dependencies for other clones in $archive"
    else
      note "could not save compiled dependencies in $archive, so other clones will compile their own"
      rm -f "$archive.$$" 2>/dev/null || true
    fi
  done
  # Each change of Cargo.lock or of the compiler leaves gigabytes behind that nothing will use again.
  find "$CACHE/dependencies" -mindepth 1 \( -type f -mtime "+$DAYS_TO_KEEP_UNUSED" -o -type d -empty \) -delete 2>/dev/null || true
}

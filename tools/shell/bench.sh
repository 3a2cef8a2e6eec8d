# shellcheck shell=bash
# `./build.sh bench`: runs the benchmarks in benches/. docs/performance.md has their results.

# Sets ETCD, unless the user has an etcd. Its package is only unpacked, because installing it would start a service.
need_etcd() {
  export ETCD=${ETCD:-$(command -v etcd || echo "$CACHE/etcd/usr/bin/etcd")}
  if [[ $ETCD = "$CACHE"/* && ! -x $ETCD ]]; then
    apt_update etcd
    installing "etcd (apt-get download)" unpack_etcd || die "apt-get could not download etcd-server: install etcd manually"
  fi
  "$ETCD" --version >/dev/null || die "cannot run $ETCD: set ETCD to the path of an etcd binary"
}

unpack_etcd() (
  mkdir -p "$CACHE/etcd" && cd "$CACHE/etcd" || exit
  apt-get download etcd-server && dpkg-deb --extract etcd-server_*.deb . && rm etcd-server_*.deb
)

run_benchmarks() {
  local name program=$TARGET_DIR/release-lto/raft-playground
  # All that may be missing comes first, because the benchmarks take over twenty minutes.
  [ "$(uname)" = Linux ] || die "the benchmarks require Linux because they read memory usage from /proc"
  need_rust
  need_npm test
  need_browsers chromium firefox
  need_etcd
  build
  say "native"
  cargo bench --locked --bench events --bench explore --bench linearizability --bench travel
  cargo bench --locked -p peer
  cargo build --locked --profile release-lto
  node benches/growth.mjs "$program"
  node benches/histories.mjs "$program"
  say "wasm, compared with native"
  node benches/wasm.mjs events www/pkg/raft
  node benches/wasm.mjs explore www/pkg/fast
  node benches/wasm.mjs swarm www/pkg/fast "$program"
  guard 600 node benches/break-it.mjs
  say "frames, in Chromium"
  # lecture.mjs prints nothing for the four minutes in which its figures move.
  for name in load hints first-visit frame lecture embed seek cores; do guard 600 node "benches/$name.mjs" dist; done
  guard 300 node benches/seek.mjs dist firefox
  guard 900 node benches/why.mjs dist
  guard 300 node benches/reachability.mjs dist
  guard 900 node benches/stalls.mjs dist
  guard 300 node benches/diagram.mjs
  say "a room with 500 participants"
  guard 900 node benches/room.mjs "$program"
  say "a real cluster, compared with etcd"
  cargo run --locked --profile release-lto -p against-etcd --example against-etcd -- "$program"
}

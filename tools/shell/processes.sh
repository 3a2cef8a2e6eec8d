# shellcheck shell=bash
# Makes sure that tests and benchmarks cannot hang, and that they leave no process behind.

# end_tree PID...: kills these processes and all that they have started. Browsers leave their process group, so this
# follows the parents. A stopped process cannot start another one in the meantime.
end_tree() {
  local pid
  for pid in "$@"; do
    kill -STOP "$pid" || continue
    # shellcheck disable=SC2046 # one word for each child
    end_tree $(pgrep -P "$pid")
    kill -KILL "$pid" || true
  done
}

# guard SECONDS COMMAND...: runs a command, and kills it if it prints nothing for this long. So tests may be slow, but
# they cannot hang. The command has its own PID namespace if possible, so that its browsers end with it.
guard() {
  local quiet=$1 own=(unshare --pid --fork --kill-child --mount-proc) line rc pid
  shift
  [ "$(id -u)" = 0 ] || own+=(--user --map-current-user)
  "${own[@]}" true 2>/dev/null || own=(env)
  exec 7< <(exec "${own[@]}" "$@" 2>&1)
  pid=$!
  while true; do
    rc=0
    IFS= read -r -t "$quiet" -u 7 line || rc=$?
    [ -z "$line" ] && [ "$rc" != 0 ] || printf '%s\n' "$line"
    [ "$rc" = 0 ] || break
  done
  if [ "$rc" -gt 128 ]; then
    end_tree "$pid"
    return 124
  fi
  wait "$pid"
}

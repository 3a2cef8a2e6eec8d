# shellcheck shell=bash
# `./build.sh test`: chooses the stages, runs them, and reports their progress and results.
# If CI is set, it prints every log.
#
# To add a stage, define it in test-stages.sh, and list it here and in the help text of build.sh. A slow suite runs only
# by name, so it also needs a quick check in `test all`, usually in tests/smoke/. So do the commands `site`, `package`,
# `bench` and `fuzz`.

readonly LOGS=target/test-logs
# Not readonly, because tests shorten it.
SECONDS_BETWEEN_REPORTS=20

# Two workers share a list, because many steps use only one core. The expensive stages start first, so that the cheap ones
# fill the gaps at the end. e2e is the exception: it keeps two cores busy alone, and its browsers should not have to share.
readonly DEFAULT_STAGES=(native-main build-local wasm-firefox unit-main tour)
# native-rest holds cargo's lock while it compiles, so the next stages are some that don't need it. Browsers start late,
# so that they don't compete with its real processes.
readonly ALL_STAGES=(
  native-rest build unit-rest unit-main clippy-wasm native-main clippy doc crates wasm-firefox smoke released
  webkit wasm-chrome wasm-node tsc eslint prettier tour shell go fmt shellcheck python sizes workflows e2e
)
# `test rest` leaves these out, so that .ci/run keeps a safe margin to its time limit.
readonly ONLY_IN_ALL=(crates webkit wasm-chrome wasm-node)

# ---------------------------------------------------------------------------------------------- choosing stages

# is_in WORD LIST...
is_in() { [[ " ${*:2} " = *" $1 "* ]]; }

# Prints the stages that .ci/run adds to `test`.
remaining_stages() {
  local stage
  for stage in "${ALL_STAGES[@]}"; do
    is_in "$stage" "${DEFAULT_STAGES[@]}" "${ONLY_IN_ALL[@]}" || echo "$stage"
  done
}

# choose_named_stages NAME...: sets STAGES. `native` and `unit` each stand for both of their halves.
choose_named_stages() {
  local name
  STAGES=()
  for name in "$@"; do
    case $name in
    native | unit) STAGES+=("$name-main" "$name-rest") ;;
    *) STAGES+=("$name") ;;
    esac
  done
}

# choose_stages [all | rest | STAGE...]: sets STAGES, and TEST_PAGE to the build of the page that unit and tour use.
choose_stages() {
  local stage
  # shellcheck disable=SC2207 # one word for each stage
  case $* in
  '') STAGES=("${DEFAULT_STAGES[@]}") ;;
  all) STAGES=("${ALL_STAGES[@]}") ;;
  rest) STAGES=($(remaining_stages)) ;;
  *) choose_named_stages "$@" ;;
  esac
  for stage in "${STAGES[@]}"; do
    ! is_in "$stage" all rest || unknown "test $stage takes no further arguments"
    declare -F "stage_$stage" >/dev/null || unknown "unknown test stage \"$stage\""
  done
  export TEST_PAGE=published
  if is_in build-local "${STAGES[@]}"; then TEST_PAGE=local; fi
}

# ---------------------------------------------------------------------------------------------- one stage

# is_running STAGE: whether a worker has taken it, and has not finished it yet.
is_running() { [ -d "$TEST_RUN/$1.taken" ] && [ ! -f "$TEST_RUN/$1.row" ]; }

# count_tests STAGE: prints the numbers of passed and failed tests in the log of a stage, or `- -` if it has no tests.
count_tests() {
  local log=$LOGS/$1.log
  case $1 in
  native-* | faults | simulation | upgrade | wasm-*)
    sed -n 's/^test result: .* \([0-9]*\) passed; \([0-9]*\) failed.*/\1 \2/p' "$log" |
      awk '{ p += $1; f += $2 } END { print p + 0, f + 0 }'
    ;;
  shell | unit-* | webkit | crates | released | smoke | hosts | git)
    awk '/^[^ ]+ pass [0-9]+$/ { p = $3 } /^[^ ]+ (fail|cancelled) [0-9]+$/ { f += $3 } END { print p + 0, f + 0 }' "$log"
    ;;
  e2e | tour)
    awk '/^  [0-9]+ passed/ { p = $1 } /^  [0-9]+ (failed|flaky|interrupted|did not run)/ { f += $1 } END { print p + 0, f + 0 }' "$log"
    ;;
  *) echo - - ;;
  esac
}

# find_problem STATUS PASSED FAILED: prints why a stage has failed, or nothing if it has passed.
find_problem() {
  local status=$1 passed=$2 failed=$3
  if [ "$status" = 124 ]; then
    echo "timed out after minutes without output"
  elif [ "$status" != 0 ]; then
    echo "failed (exit code $status)"
  elif [ "$passed" = 0 ]; then
    echo "ran no tests"
  elif [ "$failed" != 0 ] && [ "$failed" != - ]; then
    echo "has $failed failed tests"
  fi
}

# rerun_command STAGE: prints the command that repeats a stage with the same build of the page.
rerun_command() {
  if [ "$TEST_PAGE" = local ] && is_in "$1" unit-main unit-rest tour; then
    echo "./build.sh test build-local $1"
  else
    echo "./build.sh test $1"
  fi
}

# niceness_of STAGE: a stage that starts beside native-rest gets a lower priority, or it would delay the heartbeats of the
# real processes there.
niceness_of() {
  if [ "$1" != native-rest ] && is_running native-rest; then echo 5; else echo 0; fi
}

# execute_stage live|quiet STAGE: runs a stage and writes its log. It runs in another shell, because `set -e` has no effect
# in a function that is called with `||` or `if`.
execute_stage() {
  local stage=$2 log=$LOGS/$2.log
  if [ "$1" = live ]; then
    say "$stage"
    bash build.sh --stage "$stage" 2>&1 | tee "$log"
  else
    nice -n "$(niceness_of "$stage")" bash build.sh --stage "$stage" >"$log" 2>&1
  fi
}

# run_stage live|quiet STAGE: runs a stage and writes its row of the table. Exits if the stage fails.
run_stage() {
  local output=$1 stage=$2 status=0 seconds user system passed failed problem
  local TIMEFORMAT='%0R %0U %0S'
  { time execute_stage "$output" "$stage"; } 2>"$TEST_RUN/$stage.time" || status=$?
  read -r seconds user system <<<"$(tail -n 1 "$TEST_RUN/$stage.time")"
  read -r passed failed <<<"$(count_tests "$stage")"
  echo "$stage $passed $failed $seconds $((user + system))" >"$TEST_RUN/$stage.row"

  problem=$(find_problem "$status" "$passed" "$failed")
  # A CI machine is gone afterwards, and its logs with it.
  if [ "$output" = quiet ] && [ -n "$problem${CI:-}" ]; then
    say "$stage" | cat - "$LOGS/$stage.log"
  fi
  [ -z "$problem" ] || die "the stage \"$stage\" $problem. To run only this stage: $(rerun_command "$stage")"
  echo "== $stage: ok, $seconds s"
}

# ---------------------------------------------------------------------------------------------- a whole run

# Runs each stage that no other worker has taken. `mkdir` succeeds for only one of them.
work_through_stages() {
  local stage
  for stage in "${STAGES[@]}"; do
    if mkdir "$TEST_RUN/$stage.taken" 2>/dev/null; then run_stage quiet "$stage"; fi
  done
}

# describe_activity STAGE: prints how many tests a running stage has passed, or else what its log says that it is doing.
describe_activity() {
  local log=$LOGS/$1.log passed last
  # The marks of cargo, Node and Playwright.
  passed=$(grep -csE '^test .* ok$|^ *(✔|✓) ' "$log") || true
  last=$(tail -n 1 "$log" 2>/dev/null | sed 's/^[ -]*//' | cut -c 1-80) || true
  if [ "${passed:-0}" != 0 ]; then
    echo "$passed passed so far"
  elif [[ $last =~ ^(Compiling|Checking) ]]; then
    # cargo names the crate that it started last, which is rarely the one that takes minutes.
    echo "compiling Rust, which takes minutes in a new clone"
  elif [[ $last = "Blocking waiting for file lock"* ]]; then
    echo "waiting for another stage to finish compiling"
  else
    echo "${last:-running}"
  fi
}

report_progress() {
  local stage clock
  clock=$(printf '%d:%02d' $((SECONDS / 60)) $((SECONDS % 60)))
  for stage in "${STAGES[@]}"; do
    if is_running "$stage"; then
      note "$clock $stage: $(describe_activity "$stage")"
    fi
  done
}

# Runs the stages two at a time. Exits as soon as one fails.
run_in_parallel() {
  local workers='' running worker next_report=$((SECONDS + SECONDS_BETWEEN_REPORTS))
  note "running ${STAGES[*]}; their output goes to $LOGS/"
  for worker in 1 2; do
    work_through_stages &
    workers+=" $!"
  done
  while [ -n "$workers" ]; do
    sleep 0.5
    running=''
    for worker in $workers; do
      if kill -0 "$worker" 2>/dev/null; then
        running+=" $worker"
      else
        # If the worker has failed, `wait` fails too, and `set -e` ends the run. A second `wait` could fail for no
        # reason, because a long run reuses process IDs, and bash then forgets the exit code.
        wait "$worker"
      fi
    done
    workers=$running
    if [ "$SECONDS" -ge "$next_report" ]; then
      report_progress
      next_report=$((SECONDS + SECONDS_BETWEEN_REPORTS))
    fi
  done
}

run_in_order() {
  local stage
  # In the background, so that finish_tests can end it with all that it has started.
  for stage in "${STAGES[@]}"; do run_stage live "$stage"; done &
  wait $!
}

# Prints a table of the stages that have finished, with the most expensive one first. The last line has the total.
print_results() {
  { cat "$TEST_RUN"/*.row 2>/dev/null || true; } | sort -k 5,5nr | awk -v row='%-14s %8s %8s %8s %12s\n' -v seconds="$SECONDS" '
    BEGIN { printf "\n" row, "stage", "passed", "failed", "seconds", "CPU seconds" }
    { printf row, $1, $2, $3, $4, $5; passed += $2; failed += $3; cpu += $5 }
    END { printf row, "whole run", "", "", seconds, cpu + 0; printf "\n%d passed, %d failed\n", passed, failed }'
}

finish_tests() {
  # shellcheck disable=SC2046 # one word for each worker
  { end_tree $(jobs -rp) && wait; } 2>/dev/null
  print_results
  rm -r "$TEST_RUN"
}

# run_tests [all | rest | STAGE...]
run_tests() {
  local run=run_in_parallel
  choose_stages "$@"
  case $* in
  '') need_test_tools ;;
  rest) need_ci_tools ;;
  all) need_everything ;;
  # Each stage installs what it needs.
  *) run=run_in_order ;;
  esac
  # Incremental builds pay off only after an edit. So a whole run does without them in a clone in which nobody has made one.
  if [ "$run" = run_in_parallel ] && ! compgen -G "$TARGET_DIR/debug/incremental/*" >/dev/null; then
    export CARGO_INCREMENTAL=0
  fi
  # rustc's heap grows to gigabytes, so it compiles faster if its allocator, jemalloc, asks for transparent huge pages.
  if [ -d /sys/kernel/mm/transparent_hugepage ]; then
    export MALLOC_CONF=${MALLOC_CONF-thp:always,metadata_thp:always}
  fi
  mkdir -p "$LOGS"
  TEST_RUN=$(mktemp -d)
  export TEST_RUN
  trap finish_tests EXIT

  restore_dependencies
  "$run"
  # A few named stages would replace the cache with a part of it.
  if [ "$run" = run_in_parallel ]; then save_dependencies; fi
  note "all stages passed"
}

# shellcheck shell=bash
# Divides the Rust tests and the JavaScript unit tests between `./build.sh test` and `./build.sh test rest`. Only the second
# half is listed. The first half is everything else, so that a new or renamed test cannot fall between the two.

# The playground's integration tests whose names contain one of these run in native-rest.
readonly NATIVE_REST_FILTERS=(
  # The history checker is an add-on without a test target of its own.
  cli::check::
  cli::memory::a_history_that_needs_too_much_memory
  # Each of these tries many seeds or inputs. fault_runs and raft_model do so too, but they are Raft's main tests.
  aimed_faults::every_bug_of_raft_is_found
  aimed_faults::without_bugs_no_seed_fails
  bug_recipes::an_exploration_with_small_bounds
  bug_recipes::random_faults_find_the_bugs
  bugs::no_bug_makes_the_program_panic
  change_detection::
  cli::exercise_export::
  cli::exercise_guessing::
  cli::memory::a_large_export
  compaction::random_runs
  exercises::a_simple_solver
  metrics::every_moment_keeps_its_metrics
  overwrite::a_swarm_finds_wrong_answers
  protocols_agree::
  raft_any_input::
  random_runs::no_random_run_panics
  random_steps::no_step_makes_a_cluster_panic
  saved_runs::the_result_of_a_seek
  shrink::failures_of_a_swarm
  shrink::long_runs_with_random_faults
  swarm::without_bugs_no_seed_fails
  swarm_reach::
  tla::runs_with_random_faults
  why::causes::events_are_in_order
  why::experiments::known_causes::
  why::experiments::planted::
  why::experiments::random_runs::
  why::given_logs::an_entry_that_is_called_safe_in_a_random_run
  why::given_logs::the_model_checker
  why::oracle::
)

readonly UNIT_TESTS=(www/test/*.test.js tests/addons/*/unit/*.test.js)
readonly UNIT_REST_TESTS=(
  tests/addons/*/unit/*.test.js
  # Each of these plays many scenarios or random runs.
  www/test/{event-steps,interrupt,outcomes,stage-order,stage-text}.test.js
)

# Prints the flags for the playground's integration tests, which cargo finds in the same way. Cargo.toml lists those of the
# add-ons.
list_playground_targets() {
  local path
  for path in tests/*.rs tests/*/main.rs; do
    echo "--test $(basename "${path%/main.rs}" .rs)"
  done
}

# cargo accepts a filter that matches nothing, so a renamed test would return to `./build.sh test` unnoticed.
check_native_filters() {
  local names filter
  # shellcheck disable=SC2046 # two words for each target
  names=$(cargo test --locked $(list_playground_targets) -- --list)
  for filter in "${NATIVE_REST_FILTERS[@]}"; do
    [[ $names = *"$filter"* ]] || die "no test matches \"$filter\": update tools/shell/test-halves.sh"
  done
}

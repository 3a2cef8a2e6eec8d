# shellcheck shell=bash
# `./build.sh fuzz`: builds and runs the targets in fuzz/.
#
# steps, conditions, scripts      Parsed input survives printing and reparsing (tests/native/common/round_trip.rs).
# links                           The same, in Node.js with V8's coverage (fuzz/links.js).
# requests, edn, json, jepsenlog  History parsers pass tests/addons/history/readers.rs, which also has their seeds.
# log, snapshots, frames          Given valid checksums, a node either rejects the input, or serves and can restart
#                                 (src/addons/server/tests/fuzz.rs, which also makes their seeds).
#
# An input also fails if it causes a panic or an unexpected exception, or takes ten seconds. libFuzzer keeps its corpus
# in target/fuzz/.

readonly FUZZ_TARGETS=(steps conditions scripts links requests edn json jepsenlog log snapshots frames)

# Sets FUZZER. Stable Rust has the coverage counters of libFuzzer. Only the sanitizers need nightly Rust, and safe code needs none.
build_fuzzer() {
  local host option flags='--cfg fuzzing -C passes=sancov-module'
  # Comparisons are not traced, which is slow: the dictionary has the words that the parsers compare.
  for option in level=3 inline-8bit-counters pc-table; do
    flags+=" -C llvm-args=-sanitizer-coverage-$option"
  done
  need_rust
  need_command c++ g++
  # With a target, build scripts do not get the flags.
  host=$(rustc -vV | sed -n 's/^host: //p')
  RUSTFLAGS=$flags cargo build --locked -p fuzz --example parsers --target "$host" --target-dir "$TARGET_DIR/fuzz/build"
  FUZZER=$TARGET_DIR/fuzz/build/$host/debug/examples/parsers
}

# The lines of all shipped scripts, without what they wait for.
print_script_lines() {
  sed -n "/^script = '''/,/^'''/{/'''/d;s/^at [^ ]* //;p;}" www/scenarios/*.toml | sort -u
}

# write_seeds TARGET FOLDER
write_seeds() {
  case $1 in
  steps) print_script_lines | grep -vE '^(expect|when|say|note|#)' | split --lines=1 --suffix-length=4 - "$2/line-" ;;
  conditions) print_script_lines | sed -nE 's/^(expect|when) //p' | split --lines=1 --suffix-length=4 - "$2/line-" ;;
  scripts) cp www/scenarios/*.toml "$2" ;;
  links) need_npm serve && node fuzz/link-seeds.js "$2" ;;
  esac
}

# The words of the documented grammar, the names of the settings in use, and fuzz/words.dict.
print_dictionary() {
  {
    # shellcheck disable=SC2016 # the backticks are those of Markdown
    sed -n '/^```grammar/,/^```$/p' docs/scenarios/reference.md | grep -oE '"[a-z-]+"' | sed 's/"$/ "/'
    sed -nE 's/^([a-z_.0-9]+ = |\[[a-z_.0-9]+\]).*/"\1"/p' www/scenarios/*.toml docs/scenarios/reference.md
    # shellcheck disable=SC2016 # the backticks are those of Markdown
    sed -nE 's/^\| `([a-z_]+)` \|.*/"\1 = "/p' docs/scenarios/reference.md
  } | sort -u
  cat fuzz/words.dict
}

# fuzz TARGET SECONDS
fuzz() {
  local folder=$TARGET_DIR/fuzz/$1 length=4096
  [[ ! $1 =~ steps|conditions ]] || length=256
  mkdir -p "$folder/corpus"
  write_seeds "$1" "$folder/corpus"
  print_dictionary >"$folder/words.dict"
  say "fuzzing $1 for $2 s; the output is in $folder/log"
  # With `guard`, a Node that hangs ends with the fuzzer.
  if ! FUZZ_TARGET=$1 FUZZ_CORPUS=$folder/corpus RUST_BACKTRACE=0 guard $(($2 + 600)) "$FUZZER" "$folder/corpus" -dict="$folder/words.dict" -max_len=$length \
    -len_control=0 -artifact_prefix="$folder/" -timeout=10 -max_total_time="$2" >"$folder/log"; then
    grep -vE '^(#[0-9]|")' "$folder/log" | tail -n 40 >&2
    die "fuzzing $1 failed. To replay an input: FUZZ_TARGET=$1 $FUZZER FILE"
  fi
  grep -q 'Extra Counters' "$folder/log" || die "libFuzzer did not find the coverage counters in fuzz/node.rs"
  grep -E '^#[0-9]+.(INITED|DONE)' "$folder/log"
}

# run_fuzzers [TARGET...] [SECONDS]
run_fuzzers() {
  local word targets='' seconds=600
  for word in "$@"; do
    if [[ $word =~ ^[1-9][0-9]{0,7}$ ]]; then
      seconds=$word
    elif [[ " ${FUZZ_TARGETS[*]} " = *" $word "* ]]; then
      targets+=" $word"
    else
      unknown "invalid argument \"$word\": expected a number of seconds or one of these targets: ${FUZZ_TARGETS[*]}"
    fi
  done
  build_fuzzer
  for word in ${targets:-${FUZZ_TARGETS[*]}}; do fuzz "$word" "$seconds"; done
}

// What `./build.sh fuzz` needs besides its Rust code, which clippy checks. libFuzzer runs without a complaint if it has
// no seeds or no coverage, and then finds nothing.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { loadSimulation } from '../../tools/shared/simulation.mjs';
import { readPastedText } from '../../www/core/session/share-link.js';

const OPTIONS = { encoding: 'utf8', timeout: 120_000 };
const { Playground } = await loadSimulation('www/pkg/raft/raft_bg.wasm');

/** Runs a command among the functions of tools/shell/fuzz.sh. */
function shell(command, ...args) {
  const script = `set -euo pipefail; need_npm() { :; }; . tools/shell/fuzz.sh; ${command}`;
  return execFileSync('bash', ['-c', script, 'bash', ...args], OPTIONS);
}

function readSeeds(t, target) {
  const folder = mkdtempSync(join(tmpdir(), 'raft-playground-'));
  t.after(() => rmSync(folder, { recursive: true }));
  shell('write_seeds "$@"', target, folder);
  return readdirSync(folder).map((name) => readFileSync(join(folder, name), 'utf8'));
}

function isScenario(text) {
  try {
    Playground.open_text(text, () => {}).free();
    return true;
  } catch {
    return false;
  }
}

const isLine = (line) => line.trim() !== '' && isScenario(`script = ${JSON.stringify(line)}`);

const IS_VALID = {
  steps: isLine,
  conditions: (seed) => isLine(`expect ${seed}`) || isLine(`when ${seed}`),
  scripts: isScenario,
  links: async (seed) => isScenario((await readPastedText(seed)).text),
};

test('the script, the fuzzer and this test have the same targets', () => {
  const readArms = (file) => [...new Set(readFileSync(file, 'utf8').match(/(?<=")\w+(?=" =>)/g))];
  // The readers of histories and the targets of a node have tests of their seeds in Rust.
  const files = ['fuzz/parsers.rs', 'tests/addons/history/readers.rs', 'src/addons/server/tests/fuzz.rs'];
  const [parsers, ...others] = files.map(readArms);
  assert.deepEqual(shell('echo "${FUZZ_TARGETS[@]}"').trim().split(' '), [parsers, ...others].flat());
  assert.deepEqual(Object.keys(IS_VALID), parsers);
});

for (const [target, isValid] of Object.entries(IS_VALID)) {
  test(`the target ${target} starts from valid seeds`, async (t) => {
    const seeds = readSeeds(t, target);
    const valid = (await Promise.all(seeds.map(isValid))).filter(Boolean).length;
    // Some lines are valid only within their scenario.
    assert.ok(valid >= 20 && valid > seeds.length / 2, `${valid} of ${seeds.length} seeds are valid`);
  });
}

test('the dictionary has words from all its sources, in the syntax of libFuzzer', () => {
  const lines = shell('print_dictionary').trim().split('\n');
  for (const line of lines) assert.match(line, /^(#.*|"([^"\\]|\\["\\]|\\x[0-9a-f]{2})+")$/);
  for (const word of ['"crash "', '"electable "', '"num_nodes = "', '"#v1."']) assert.ok(lines.includes(word), word);
});

test('fuzz/node.js answers each input with its coverage', () => {
  const inputs = ['num_nodes = 3', 'https://example.org/#v1.x', 'nodes=3&speed=1/2', [0xff]];
  const input = inputs.map((each) => `${JSON.stringify([...Buffer.from(each)])}\n`).join('');
  const answers = execFileSync(process.execPath, ['fuzz/node.js'], { ...OPTIONS, input })
    .trim()
    .split('\n');
  for (const answer of answers) assert.match(answer, /^\d+:\d+( \d+:\d+)+$/);
  assert.equal(new Set(answers).size, inputs.length, 'each input has another coverage');
});

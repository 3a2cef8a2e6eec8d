// How reliably `test` finds each mistake of tests/addons/tester/mistakes.txt, with the directed test that is meant for
// it.
//
//   node benches/mistakes.mjs PROGRAM [RUNS [MISTAKE...]]
//
// A run counts if it fails with the expected rule and names the right mistake. The exit status is 1 if any mistake is
// found in less than 90% of its runs, of which there are ten by default.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';

const RAFT = fileURLToPath(new URL('../tests/addons/tester/raft.py', import.meta.url));
const MIT_SOLUTION = fileURLToPath(new URL('../tests/addons/tester/mit/new', import.meta.url));
const TABLE = new URL('../tests/addons/tester/mistakes.txt', import.meta.url);
const MIN_PERCENT = 90;
/** A run mostly waits for election timeouts. */
const AT_ONCE = 4;
const TIME_LIMIT = 300_000;

/** @typedef {{ name: string, test: string, rules: string[], hint: string }} Mistake */

/** @returns {Mistake[]} */
function readMistakes() {
  const lines = readFileSync(TABLE, 'utf8').trim().split('\n');
  const rows = lines.filter((line) => !line.startsWith('#')).map((line) => line.split(/ +/));
  return rows.map(([name, test, rules, ...hint]) => ({ name, test, rules: rules.split(','), hint: hint.join(' ') }));
}

/**
 * Runs a mistake's test once.
 *
 * @param {string} program
 * @param {Mistake} mistake
 * @returns {Promise<string | undefined>} what happened instead, if the mistake was not found
 */
async function findMiss(program, { name, test, rules, hint }) {
  // A failing run is saved in the working directory.
  const cwd = mkdtempSync(join(tmpdir(), 'raft-playground-'));
  const [, goSwitch] = name.split('mit:');
  const tested = goSwitch ? ['--mit', MIT_SOLUTION] : ['--', 'python3', RAFT, '--mistake', name];
  const args = ['test', '--json', '--only', test, '--repeat', '1', ...tested];
  const env = { ...process.env, SWITCHES: goSwitch };
  const child = spawn(program, args, { cwd, env, stdio: ['ignore', 'pipe', 'ignore'], timeout: TIME_LIMIT });
  const [output, [status]] = await Promise.all([text(child.stdout), once(child, 'close')]);
  rmSync(cwd, { recursive: true });
  if (status !== 1) return `exit status ${status}`;
  const { rule, likely } = JSON.parse(output).findings.at(-1);
  return rules.includes(rule) && likely.includes(hint) ? undefined : `${rule}: ${likely}`;
}

const [program, runsText = '10', ...names] = process.argv.slice(2);
const runs = Number(runsText);
const all = readMistakes();
const areNamesKnown = names.every((name) => all.some((mistake) => mistake.name === name));
if (!program || !Number.isInteger(runs) || runs < 1 || !areNamesKnown) {
  console.error('usage: node benches/mistakes.mjs PROGRAM [RUNS [MISTAKE...]]');
  process.exit(2);
}
const queue = names.length > 0 ? all.filter((mistake) => names.includes(mistake.name)) : all;

async function work() {
  for (let mistake = queue.shift(); mistake; mistake = queue.shift()) {
    const misses = [];
    for (let run = 0; run < runs; run += 1) {
      const miss = await findMiss(resolve(program), mistake);
      if (miss) misses.push(miss);
    }
    const found = runs - misses.length;
    console.log(`${found}/${runs} ${mistake.name} in ${mistake.test}`);
    for (const miss of misses) console.log(`  ${miss}`);
    if (found * 100 < runs * MIN_PERCENT) process.exitCode = 1;
  }
}

await Promise.all(Array.from({ length: AT_ONCE }, work));

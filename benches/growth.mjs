// How time and memory of the command line grow when its input gets ten times as large.
//
//   node benches/growth.mjs [program]
//
// Each command runs three times at each of two sizes. Prints the medians of the seconds and of the peak resident
// memory, and their ratios: the smaller run is the peer of the larger one. Memory is read from /proc, so this needs
// Linux.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { measure, median } from './measure.mjs';
import { IS_SMOKE } from './smoke.mjs';

const PROGRAM = process.argv[2] ?? 'target/release-lto/raft-playground';
const RUNS = IS_SMOKE ? 1 : 3;
const DIVISOR = IS_SMOKE ? 200 : 1;
const folder = mkdtempSync(join(tmpdir(), 'raft-playground-'));
process.on('exit', () => rmSync(folder, { recursive: true }));

/**
 * @param {string} name
 * @param {string[]} lines
 * @returns {string} the path
 */
function save(name, lines) {
  writeFileSync(join(folder, name), `${lines.join('\n')}\n`);
  return join(folder, name);
}

/**
 * Each line writes a new key, so the log and the stores grow, too.
 *
 * @param {number} size
 */
function script(size) {
  const lines = Array.from({ length: size }, (_, i) => `at ${1000 + 100 * i}ms put c1 key${i} v`);
  return save('script.toml', ['num_nodes = 3', "script = '''", ...lines, "'''"]);
}

/**
 * Requests about one key, each of which overlaps the next.
 *
 * @param {number} size
 * @param {boolean} endsStale
 */
function history(size, endsStale) {
  const requests = Array.from({ length: size }, (_, i) => {
    const [op, value] = [['put', 'get', 'delete'][i % 3], `v${Math.floor(i / 3)}`];
    const result = { ok: true, value: op === 'get' ? value : null };
    return {
      client: 1 + (i % 3),
      op,
      key: 'k',
      value: op === 'put' ? value : null,
      call: 2 * i,
      return: 2 * i + 3,
      result,
    };
  });
  if (endsStale) requests.push({ ...requests[1], call: 3 * size, return: 3 * size + 1 });
  return save(
    'history.jsonl',
    requests.map((request) => JSON.stringify(request)),
  );
}

/** @type {[name: string, size: number, status: number, args: (size: number) => string[]][]} */
const CASES = [
  ['lines of a script', 10_000, 0, (size) => ['run', script(size - 10)]],
  ['requests, linearizable', 50_000, 0, (size) => ['check', history(size, false)]],
  ['requests, with a stale read', 50_000, 1, (size) => ['check', history(size, true)]],
  ['seeds of a swarm', 200, 0, (size) => ['swarm', '--seeds', `0..${size}`]],
];

for (const [name, small, status, argsOf] of CASES) {
  /** @type {{ seconds: number, megabytes: number }[]} */
  const costs = [];
  for (const size of [small / DIVISOR, (10 * small) / DIVISOR]) {
    const args = argsOf(size);
    const runs = [];
    for (let run = 0; run < RUNS; run += 1) runs.push(await measure(PROGRAM, args, status));
    const [seconds, megabytes] = [median(runs.map((run) => run.seconds)), median(runs.map((run) => run.megabytes))];
    console.log(`${name}: ${size} take ${seconds.toFixed(2)} s and ${megabytes.toFixed(0)} MB`);
    costs.push({ seconds, megabytes });
  }
  const times = (/** @type {'seconds' | 'megabytes'} */ cost) => (costs[1][cost] / costs[0][cost]).toFixed(1);
  console.log(`${name}: ${times('seconds')} times the time, ${times('megabytes')} times the memory\n`);
}

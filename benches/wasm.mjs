// Compares a wasm package in Node with the native build: simulated events, explored states or the steps of a swarm per
// second.
//
//   node benches/wasm.mjs events|explore FOLDER            FOLDER is a package, such as www/pkg/fast
//   node benches/wasm.mjs swarm FOLDER PROGRAM [PROTOCOL]  PROGRAM is the CLI, built with --profile release-lto
//
// Both use one thread. They take turns, so that a computer that slows down affects both. Prints the medians:
// `bench NAME UNIT ours=N peer=N ratio=X`, where the peer is the native build.
import { execFileSync } from 'node:child_process';
import { basename } from 'node:path';
import { loadSimulation } from '../tools/shared/simulation.mjs';
import { IS_SMOKE } from './smoke.mjs';

const ROUNDS = IS_SMOKE ? 1 : 5;
const SEEDS = IS_SMOKE ? 1 : 300;
const EVENTS = IS_SMOKE ? 1000 : 1_000_000;
const STATES = IS_SMOKE ? 1000 : 150_000;
const [kind, folder, program, protocol = 'raft'] = process.argv.slice(2);

/**
 * @param {() => number} run returns how much it has done
 * @returns {number} per second
 */
function measure(run) {
  const start = performance.now();
  const done = run();
  if (!(done > 0)) throw new Error(`${kind}: the result is ${done}.`);
  return (done * 1000) / (performance.now() - start);
}

/**
 * Shows the output only if the command fails.
 *
 * @param {string} command
 * @param {string[]} args
 * @param {object} env
 */
const execute = (command, args, env) =>
  execFileSync(command, args, { encoding: 'utf8', env: { ...process.env, ...env }, stdio: 'pipe' });

/**
 * @param {string} bench
 * @param {string} name
 * @param {object} env
 * @returns {number} per second
 */
function cargoBench(bench, name, env) {
  const text = execute('cargo', ['bench', '--locked', '--quiet', '--bench', bench, '--', name], env);
  const found = text.match(new RegExp(`^bench ${name} \\S+ ours=([0-9.e+]+)`, 'm'));
  if (!found) throw new Error(`cargo bench --bench ${bench} printed no line "bench ${name} ...".`);
  return Number(found[1]);
}

/**
 * The search of the page, in the slices of its worker.
 *
 * @returns {number} its steps
 */
function swarmInWasm() {
  const fuzzer = new playground.Fuzzer({ protocol }, 1);
  while (fuzzer.status().seeds < SEEDS) {
    if (!fuzzer.advance(20_000)) throw new Error(`A seed of ${protocol} fails.`);
  }
  const { steps } = fuzzer.status();
  fuzzer.free();
  return steps;
}

/**
 * The same seeds, with faults that last as long as in the page.
 *
 * @returns {number} their steps
 */
function swarmNatively() {
  const args = ['swarm', '--protocol', protocol, '--seeds', `1..${SEEDS + 1}`, '--for', '20s', '--json'];
  return JSON.parse(execute(program, args, { RAYON_NUM_THREADS: '1' })).steps;
}

/** @type {Record<string, { name: string, unit: string, wasm: () => number, native: () => number }>} */
const WORKLOADS = {
  // The same work as in benches/events.rs and benches/explore/, which read the size from the environment.
  events: {
    name: 'events_per_second_wasm',
    unit: 'events/s',
    wasm: () => playground.bench_events(1, EVENTS),
    native: () => cargoBench('events', 'events_per_second_native', { EVENTS, ROUNDS: 1 }),
  },
  explore: {
    name: 'explore_states_wasm',
    unit: 'states/s',
    wasm: () => playground.bench_explore(STATES),
    native: () => cargoBench('explore', 'explore_native', { STATES }),
  },
  swarm: { name: 'swarm_steps_wasm', unit: 'steps/s', wasm: swarmInWasm, native: () => measure(swarmNatively) },
};

const workload = WORKLOADS[kind];
if (!workload || !folder || (kind === 'swarm' && !program)) {
  console.error('benches/wasm.mjs: expected `events FOLDER`, `explore FOLDER` or `swarm FOLDER PROGRAM`.');
  process.exit(1);
}
const playground = await loadSimulation(`${folder}/${basename(folder)}_bg.wasm`);

/** @param {number[]} numbers */
const median = (numbers) => [...numbers].sort((a, b) => a - b)[Math.floor(numbers.length / 2)];

// Afterwards V8 has compiled the important functions.
measure(workload.wasm);
/** @type {number[]} */
const ours = [];
/** @type {number[]} */
const peer = [];
for (let round = 1; round <= ROUNDS; round += 1) {
  ours.push(measure(workload.wasm));
  // cargo would take minutes to build a native benchmark, so the smallest form compares wasm with itself.
  peer.push(IS_SMOKE && kind !== 'swarm' ? measure(workload.wasm) : workload.native());
  const [a, b] = [Math.round(ours[round - 1]), Math.round(peer[round - 1])];
  console.error(`round ${round}: wasm ${a}, native ${b} ${workload.unit}`);
}
const [a, b] = [median(ours), median(peer)];
console.log(
  `bench ${workload.name} ${workload.unit} ours=${Math.round(a)} peer=${Math.round(b)} ratio=${(a / b).toFixed(3)}`,
);

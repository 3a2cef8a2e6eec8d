// Runs the experiments of the lessons in the simulation. The seeds are fixed, so every build has the same results.
import { readFile } from 'node:fs/promises';
import * as setups from '../../www/teaching/course/experiments/setups.js';
import { cached } from '../shared/cache.mjs';
import { callInWorker } from '../shared/in-worker.mjs';
import { loadSimulation } from '../shared/simulation.mjs';

/** @typedef {import('../../www/pkg/fast/fast.js').Playground} Run */
/**
 * Opens a scenario, and returns what `measure` finds in it.
 *
 * @typedef {<T>(scenario: string, measure: (run: Run) => T) => T} Play
 */

const CACHE = 'target/experiments';
const SOURCES = [new URL(import.meta.url), new URL('../../www/teaching/course/experiments/setups.js', import.meta.url)];

const seeds = (/** @type {number} */ count) => Array.from({ length: count }, (_, at) => at + 1);
/**
 * In milliseconds with one decimal.
 *
 * @param {number} micros
 */
const toMs = (micros) => Math.round(micros / 100) / 10;

/**
 * @param {Play} play
 * @param {setups.TimeoutSetup} setup
 * @returns {import('../../www/teaching/course/experiments/timeouts.js').Elections[]}
 */
function measureElections(play, { ranges, axis }) {
  const limit = axis[axis.length - 1];
  return ranges.map((range) => {
    const runs = seeds(100).map((seed) =>
      play(setups.crashScenario(range, seed, limit), (run) => {
        for (;;) {
          run.tick(limit * 25);
          const { now, leader_periods } = run.metrics();
          const [{ until: crash = now }, next] = leader_periods;
          const time = Math.round(((next?.from ?? now) - crash) / 1000);
          if (time >= limit) return { seed, time: limit, outcome: 2 };
          // n1 has led term 1.
          if (next) return { seed, time, outcome: next.epoch?.number === 2 ? 0 : 1 };
        }
      }),
    );
    runs.sort((a, b) => a.time - b.time);
    const outcomes = runs.map(({ outcome }) => outcome).join('');
    return { times: runs.map(({ time }) => time), outcomes, seed: runs[runs.length / 2 - 1].seed };
  });
}

/**
 * @param {Play} play
 * @returns {string[]}
 */
function measureOutages(play) {
  const succeeds = (/** @type {Run} */ run) =>
    seeds(5).some(() => {
      run.tick(setups.WRITE_TIMEOUT * 200);
      return run.view().clients[0].last?.ok;
    });
  return setups.SIZES.map((size) =>
    Array.from({ length: 2 ** size }, (_, down) => Number(play(setups.outageScenario(size, down), succeeds))).join(''),
  );
}

/** @param {Run} run */
function timeToCommit(run) {
  run.tick(200_000);
  const commit = run.events(0).find(({ kind, values }) => kind === 'entries-committed' && values.last === 2);
  if (!commit) throw new Error('A run of the experiment "latency" did not commit its write.');
  return toMs(commit.at);
}

/** @param {Run} run */
function roundTrips(run) {
  run.tick(200_000);
  const arrivals = run.events(0).filter(({ kind, at }) => kind === 'message-received' && at > 0);
  return setups.FOLLOWERS.map((follower) =>
    arrivals.filter(({ who, values }) => [who, values.from].includes(`n${follower}`)).map(({ at }) => toMs(at)),
  );
}

/**
 * @param {Play} play
 * @returns {import('../../www/teaching/course/experiments/latency.js').Writes[][]}
 */
const measureWrites = (play) =>
  setups.SLOW_COUNTS.map((count) =>
    setups.SLOW_LATENCIES.map((latency) => ({
      times: seeds(20).map((seed) => play(setups.writeScenario(count, latency, seed), timeToCommit)),
      trips: play(setups.writeScenario(count, latency, 1), roundTrips),
    })),
  );

/** @type {Record<string, (play: Play) => unknown>} */
const MEASURE = {
  timeouts: (play) => measureElections(play, setups.TIMEOUTS),
  'short-timeouts': (play) => measureElections(play, setups.SHORT_TIMEOUTS),
  'cluster-size': measureOutages,
  latency: measureWrites,
};

/**
 * The results of an experiment. They take seconds, so they are kept until the simulation or the experiment changes.
 *
 * @param {string} name
 * @param {string} wasm the package of the workers, `fast_bg.wasm`
 */
export async function loadResults(name, wasm) {
  const inputs = await Promise.all([wasm, ...SOURCES].map((path) => readFile(path)));
  return cached(`${CACHE}/${name}.json`, inputs, () => callInWorker(import.meta.url, 'runExperiment', name, wasm));
}

/**
 * @param {string} name
 * @param {string} wasm
 * @returns {Promise<any>}
 */
export async function runExperiment(name, wasm) {
  const { Playground } = await loadSimulation(wasm);
  return MEASURE[name]((scenario, measure) => {
    /** @type {Run} */
    const run = Playground.open_text(scenario, console.warn);
    const result = measure(run);
    const { broken } = run.view();
    run.free();
    if (broken.length > 0) throw new Error(`This run of the experiment "${name}" breaks ${broken}:\n${scenario}`);
    return result;
  });
}

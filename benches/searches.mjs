// The speed and memory of `explore` and `swarm`, compared with an older build of the program.
//
//   node benches/searches.mjs PROGRAM OLDER_PROGRAM [--large]
//
// The two programs take turns, and each figure is the median of five runs, or of as many as the variable RUNS says.
// `--large` adds one exploration of ten million states, without a peer.
import assert from 'node:assert/strict';
import { measure, median } from './measure.mjs';
import { IS_SMOKE } from './smoke.mjs';

const [ours, older, flag] = process.argv.slice(2);
if (!older || ![undefined, '--large'].includes(flag)) {
  console.error('usage: node benches/searches.mjs PROGRAM OLDER_PROGRAM [--large]');
  process.exit(2);
}
const RUNS = Number(process.env.RUNS ?? (IS_SMOKE ? 1 : 5));
const EXPLORE = `explore --set num_nodes=3 --terms ${IS_SMOKE ? 1 : 2} --requests 1 --log 2`;
const MAX_STATES = IS_SMOKE ? 1000 : 10_000_000;
const LARGE = `explore --set num_nodes=3 --terms 3 --requests 2 --log 2 --crashes 1 --max-states ${MAX_STATES}`;
const SWARM = `swarm --seeds 1..${IS_SMOKE ? 4 : 301}`;

/**
 * @param {string} program
 * @param {string} command
 */
async function run(program, command) {
  // The large search stops at --max-states, for which releases up to 0.1.7 exit with 0.
  const statuses = command.startsWith(LARGE) ? [0, 2] : [0];
  const costs = await measure(program, [...command.split(' '), '--json'], statuses, { stdout: 'pipe', interval: 50 });
  const result = JSON.parse(costs.output);
  // Newer builds report their exact peak; older ones report less.
  return { ...costs, result, megabytes: Math.max(costs.megabytes * 2 ** 20, result.bytes ?? 0) / 1e6 };
}

/** @typedef {Awaited<ReturnType<typeof run>>} Run */

/**
 * Runs all commands with both programs in turn.
 *
 * @param {string[]} commands
 */
async function takeTurns(commands) {
  /** @type {Run[][][]} by command and program */
  const runs = commands.map(() => [[], []]);
  for (let round = 0; round < RUNS; round += 1) {
    for (const [place, command] of commands.entries()) {
      for (const [side, program] of [ours, older].entries()) runs[place][side].push(await run(program, command));
    }
  }
  return runs;
}

/**
 * Prints a figure of both programs, and returns it.
 *
 * @param {string} name
 * @param {Run[][]} runs
 * @param {(run: Run) => number} of
 */
function compare(name, runs, of) {
  const [own, peer] = runs.map((side) => median(side.map(of)));
  console.log(`${name}: ours ${own.toFixed(0)}, older ${peer.toFixed(0)}, ratio ${(own / peer).toFixed(2)}`);
  return [own, peer];
}

const [one, two] = await takeTurns([`${EXPLORE} --threads 1`, `${EXPLORE} --threads 2`]);
const counts = [one, two]
  .flat(2)
  .map(({ result: { status, states, moves, depth } }) => ({ status, states, moves, depth }));
for (const count of counts) assert.deepEqual(count, counts[0], 'all runs find the same states');
console.log(`${EXPLORE}: ${counts[0].states} states and ${counts[0].moves} moves in all runs`);
const [single, double] = [one, two].map((runs, place) => {
  const threads = ['one thread', 'two threads'][place];
  compare(`${threads}, peak MB`, runs, (run) => run.megabytes);
  return compare(`${threads}, moves per second`, runs, (run) => run.result.moves / run.seconds);
});
console.log(
  `two threads to one: ours ${(double[0] / single[0]).toFixed(2)}, older ${(double[1] / single[1]).toFixed(2)}`,
);

const [swarm] = await takeTurns([SWARM]);
compare(`${SWARM}, steps per processor second`, swarm, (run) => run.result.steps / run.processorSeconds);

if (flag) {
  const { result, seconds, megabytes } = await run(ours, LARGE);
  console.log(`${LARGE}: ${result.states} states take ${seconds.toFixed(1)} s and ${megabytes.toFixed(0)} MB`);
}

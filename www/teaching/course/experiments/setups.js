// The settings of the experiments, and each of their runs as a scenario file. The build measures these scenarios, and a
// figure links to them. Times are in milliseconds.

/**
 * The shortest and the longest election timeout.
 *
 * @typedef {[number, number]} Range
 */

/** @typedef {{ ranges: Range[], axis: number[] }} TimeoutSetup a run is given up at the end of the axis */

/** The upper plot of Figure 16 in the paper. @type {TimeoutSetup} */
export const TIMEOUTS = {
  ranges: [150, 151, 155, 160, 165, 175, 200, 250, 300].map((longest) => [150, longest]),
  axis: [50, 100, 300, 1000, 3000, 10000],
};
/** Its lower plot, continued to timeouts that are too short. @type {TimeoutSetup} */
export const SHORT_TIMEOUTS = {
  ranges: [2, 3, 4, 8, 12, 25, 50, 150].map((shortest) => [shortest, 2 * shortest]),
  axis: [3, 10, 30, 100, 300],
};

export const SIZES = [1, 2, 3, 4, 5, 6, 7, 8, 9];
export const WRITE_TIMEOUT = 5000;

export const NEAR_LATENCY = 10;
export const SLOW_LATENCIES = [20, 30, 40, 50, 60, 70, 80];
export const SLOW_COUNTS = [0, 1, 2, 3, 4];
export const FOLLOWERS = [2, 3, 4, 5];

/**
 * @param {number} size
 * @param {number} seed
 * @param {string} settings
 * @param {string[]} script
 */
const scenario = (size, seed, settings, script) =>
  `seed = ${seed}\nnum_nodes = ${size}\nnum_clients = 1\n${settings}\nscript = '''\n${script.join('\n')}\n'''\n`;

const atStart = (/** @type {string} */ step) => `at 0ms ${step}`;
const ELECT_N1 = ['timeout n1', 'settle'];

/**
 * As in §9.3, a heartbeat restarts all timers together, and the leader crashes before the next one. The paper gives
 * only the sum of a round trip and a disk write, so these times are fitted to its median at 150–155 ms.
 *
 * @param {Range} range
 * @param {number} seed
 * @param {number} duration after the crash
 */
export function crashScenario([shortest, longest], seed, duration) {
  const heartbeat = shortest / 2;
  // Multiples of the golden ratio spread the crashes evenly over the interval.
  const crash = Math.floor(((seed * 0.618034) % 1) * heartbeat * 1000);
  const settings = `timer_limits = false
election = "${shortest}ms..${longest}ms"
heartbeat = "${heartbeat}ms"
network.latency = "100us..200us"`;
  // The disks slow down only now, because no time passes in the first election.
  const start = [...ELECT_N1, 'disk all 2ms..3ms', 'timeout n1 heartbeat'].map(atStart);
  return scenario(5, seed, settings, [...start, `at ${crash}us crash n1`, `at ${crash + duration * 1000}us`]);
}

/**
 * @param {number} size
 * @param {number} down a bit for each server, the lowest for n1
 */
export function outageScenario(size, down) {
  const crashes = SIZES.filter((server) => (down >> (server - 1)) & 1).map((server) => `crash n${server}`);
  return scenario(size, 1, '', [...[...crashes, 'put c1 x 1'].map(atStart), `at ${WRITE_TIMEOUT}ms`]);
}

/**
 * @param {number} follower its number
 * @param {number} slowCount
 */
export const isSlow = (follower, slowCount) => follower > 5 - slowCount;

/**
 * The write reaches the leader at time 0, and no timer runs out.
 *
 * @param {number} slowCount
 * @param {number} latency
 * @param {number} seed
 */
export function writeScenario(slowCount, latency, seed) {
  const links = FOLLOWERS.map((follower) => {
    const mean = isSlow(follower, slowCount) ? latency : NEAR_LATENCY;
    return `latency n1--n${follower} ${mean * 900}us..${mean * 1100}us`;
  });
  const steps = [...ELECT_N1, ...links, 'put c1 x 1 to n1', 'deliver c1->n1'].map(atStart);
  return scenario(5, seed, 'election = "1s..2s"\nheartbeat = "500ms"', [...steps, 'at 200ms']);
}

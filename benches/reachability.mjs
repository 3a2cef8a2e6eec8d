// How long the dialog "Type logs" takes in Chromium to read and judge logs of the size that exams use, and how many of
// them stay undecided.
//
//   node benches/reachability.mjs [folder of the built page] [number of clusters]
//
// The logs are random paths in a random tree, so they obey Log Matching and only elections can rule them out. The peer
// is the limit that the project has set for the 99th percentile.
import { chromium } from '@playwright/test';
import { browsers, openPage } from '../tools/shared/browsers.js';
import { staticServer } from '../tools/shared/serve.mjs';
import { IS_SMOKE } from './smoke.mjs';

const LIMIT = 100;
const COUNT = IS_SMOKE ? 20 : Number(process.argv[3] ?? 100_000);
const CLUSTER_SIZES = [3, 4, 5, 5, 5, 7, 7];
const MAX_TERM = 8;
const MAX_ENTRIES = 12;

let state = 1;
/**
 * A random number from a fixed seed (Park and Miller's generator).
 *
 * @param {number} bound
 */
function below(bound) {
  state = (state * 48_271) % 2_147_483_647;
  return state % bound;
}

/** @type {<T>(items: T[]) => T} */
const pick = (items) => items[below(items.length)];

/** Each leader extends an earlier log, often a recent one. Half of the servers have the whole log of some leader. */
function drawLogs() {
  /** @type {number[][]} */
  const prefixes = [[]];
  /** @type {number[][]} */
  const leaderLogs = [];
  const lastTerm = 2 + below(MAX_TERM - 1);
  for (let term = 1; term <= lastTerm; term++) {
    const hasLeader = term === lastTerm || below(5) > 0;
    if (!hasLeader) continue;
    let log = pick(below(2) === 0 ? prefixes.slice(-4) : prefixes);
    for (let left = 1 + below(3); left > 0 && log.length < MAX_ENTRIES; left--) {
      log = [...log, term];
      prefixes.push(log);
    }
    leaderLogs.push(log);
  }
  const drawLine = (/** @type {number} */ at) =>
    `n${at + 1}: ${pick(below(2) === 0 ? leaderLogs : prefixes).join(' ')}`;
  return Array.from({ length: pick(CLUSTER_SIZES) }, (_, at) => drawLine(at)).join('\n');
}

/**
 * Runs in the page.
 *
 * @param {string[]} texts
 * @returns {{ verdict: string, time: number }[]}
 */
function measure(texts) {
  const { wasm } = /** @type {any} */ (window).raftPlayground.session;
  return texts.map((text) => {
    const began = performance.now();
    const { verdict } = wasm.read_logs(text);
    return { verdict, time: performance.now() - began };
  });
}

const server = staticServer(process.argv[2] ?? 'dist');
await new Promise((done) => server.listen(0, '127.0.0.1', () => done(undefined)));
const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
const { channel, launchOptions } = browsers.chromium;
const browser = await chromium.launch({ channel, ...launchOptions });
try {
  const page = await openPage(browser);
  await page.goto(`http://127.0.0.1:${port}/?speed=1/1000`);
  await page.waitForSelector('html[data-ready]');
  const results = await page.evaluate(measure, Array.from({ length: COUNT }, drawLogs));
  if (results.some(({ verdict }) => !verdict)) throw new Error('Some of the logs were rejected.');

  const times = results.map(({ time }) => time).sort((a, b) => a - b);
  const percentile = (/** @type {number} */ share) => times[Math.ceil(share * COUNT) - 1];
  const p99 = percentile(0.99);
  console.log(`bench reachability_p99_wasm ms ours=${p99.toFixed(1)} peer=${LIMIT} ratio=${(p99 / LIMIT).toFixed(2)}`);
  console.log(`  ${COUNT} clusters; median ${percentile(0.5).toFixed(1)} ms; slowest ${percentile(1).toFixed(0)} ms`);
  for (const name of ['reachable', 'unreachable', 'undecided'])
    console.log(`  ${name}: ${results.filter(({ verdict }) => verdict === name).length}`);
} finally {
  await browser.close();
  server.close();
}

// What time travel costs in a browser: the memory for one hour of virtual time, and the time of a seek.
//
//   node benches/seek.mjs [folder of the built page] [chromium | firefox]
//
// benches/travel.rs measures the same natively. The peers are the limits that the project has set for time travel. A
// seek goes to a random event of the hour and reads its view. The memory is the growth of the wasm memory, which never
// shrinks.
import { chromium, firefox } from '@playwright/test';
import { browsers, openPage } from '../tools/shared/browsers.js';
import { staticServer } from '../tools/shared/serve.mjs';
import { IS_SMOKE } from './smoke.mjs';

const SECONDS = IS_SMOKE ? 10 : 3600;
const SEEKS = IS_SMOKE ? 2 : 1000;

const server = staticServer(process.argv[2] ?? 'dist');
await new Promise((done) => server.listen(0, '127.0.0.1', () => done(undefined)));
const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
const name = process.argv[3] === 'firefox' ? 'firefox' : 'chromium';
const { channel, launchOptions } = browsers[name];
const browser = await { chromium, firefox }[name].launch({ channel, ...launchOptions });
try {
  for (const [kind, traffic, maxMegabytes] of /** @type {const} */ ([
    ['idle', false, 1],
    ['busy', true, 64],
  ])) {
    const page = await openPage(browser);
    await page.goto(`http://127.0.0.1:${port}/?speed=1/1000`);
    await page.waitForSelector('html[data-ready]');
    const { megabytes, times, events } = await page.evaluate(measure, { traffic, seconds: SECONDS, seeks: SEEKS });
    times.sort((a, b) => a - b);
    const at = (/** @type {number} */ share) => times[Math.min(times.length - 1, Math.floor(times.length * share))];
    report(`history_${kind}_wasm MB`, megabytes, maxMegabytes);
    report(`seek_${kind}_wasm ms`, at(0.99), 16);
    console.log(`  ${events} events; median seek ${at(0.5).toFixed(2)} ms, longest ${at(1).toFixed(2)} ms`);
    await page.close();
  }
} finally {
  await browser.close();
  server.close();
}

/**
 * @param {string} metric
 * @param {number} ours
 * @param {number} peer
 */
function report(metric, ours, peer) {
  console.log(`bench ${metric} ours=${ours.toFixed(2)} peer=${peer} ratio=${(ours / peer).toFixed(2)}`);
}

/**
 * Runs in the page.
 *
 * @param {{ traffic: boolean, seconds: number, seeks: number }} options
 */
function measure({ traffic, seconds, seeks }) {
  const { session } = /** @type {any} */ (window).raftPlayground;
  const { Playground, memory } = session.wasm;
  session.close();
  const readMemory = () => memory.buffer.byteLength;
  const run = new Playground({ seed: 1, traffic });
  const travel = (/** @type {string} */ goal, /** @type {number} */ value) => {
    run.start_seek(goal, value);
    while (run.continue_seek(100_000) === undefined);
  };
  travel('until', 1_000_000);
  const before = readMemory();
  travel('until', seconds * 1_000_000);
  const megabytes = (readMemory() - before) / 1e6;
  const events = run.view().steps;
  const times = [];
  // Multiples of the golden ratio spread evenly, and are the same in each run.
  for (let i = 0, position = 0; i < seeks; i += 1, position = (position + 0.6180339887) % 1) {
    const began = performance.now();
    travel('steps', Math.floor(position * events));
    run.view();
    times.push(performance.now() - began);
  }
  return { megabytes, times, events };
}

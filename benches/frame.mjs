// How long the page's script takes for one frame, with 9 nodes and at least 200 messages in flight.
//
//   node benches/frame.mjs [folder of the built page]
//
// It measures a real run in Chromium. Slow links keep many messages in flight. There are three kinds of frames:
//
//   draw   between two events: only messages and timer arcs move
//   view   with an event: the simulation, the new view, the SVG and all panels
//   stage  on the stage, while a scene with these messages plays
//
// Style and layout of the browser are not included. The peer is one frame at 60 Hz, 16.7 ms. Prints
// `bench NAME ms ours=N peer=16.7 ratio=X` for the median and the 95th percentile.
import { chromium } from '@playwright/test';
import { browsers, openPage } from '../tools/shared/browsers.js';
import { staticServer } from '../tools/shared/serve.mjs';
import { fillNetwork } from './fill-network.mjs';
import { IS_SMOKE } from './smoke.mjs';

const BUDGET = 1000 / 60;
const FRAMES = IS_SMOKE ? 5 : 300;
const MIN_IN_FLIGHT = 200;
const QUERY = '?nodes=9&clients=9&seed=1&traffic=on&speed=1/1000';

const server = staticServer(process.argv[2] ?? 'dist');
await new Promise((done) => server.listen(0, '127.0.0.1', () => done(undefined)));
const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
const browser = await chromium.launch(browsers.chromium.launchOptions);
try {
  const page = await openPage(browser, { viewport: { width: 1280, height: 720 } });
  await page.goto(`http://127.0.0.1:${port}/${QUERY}`);
  await page.waitForSelector('html[data-ready]');
  await page.evaluate(fillNetwork, MIN_IN_FLIGHT * 1.15);
  const { inFlight, draw, view } = await page.evaluate(measure, FRAMES);
  if (inFlight < MIN_IN_FLIGHT) throw new Error(`Only ${inFlight} of ${MIN_IN_FLIGHT} messages were in flight.`);
  console.error(`${FRAMES} frames each, at least ${inFlight} messages in flight`);
  report('draw', draw);
  report('view', view);
  // As many as a view contains. The stage leaves out heartbeats, and in such a crowd each message that would cover
  // another.
  await page.evaluate(fillNetwork, 300);
  await page.keyboard.press('w');
  const messages = page.locator('.stage-figure .message');
  await messages.first().waitFor({ state: 'attached' });
  console.error(`the stage shows ${await messages.count()} messages`);
  report('stage', await page.evaluate(measureStage, FRAMES));
} finally {
  await browser.close();
  server.close();
}

/**
 * @param {string} kind
 * @param {number[]} times in milliseconds
 */
function report(kind, times) {
  const sorted = times.sort((a, b) => a - b);
  for (const [suffix, share] of /** @type {const} */ ([
    ['', 0.5],
    ['_p95', 0.95],
  ])) {
    const ours = sorted[Math.floor(sorted.length * share)];
    const name = `frame_9_nodes_200_messages_${kind}${suffix}`;
    console.log(
      `bench ${name} ms ours=${ours.toFixed(2)} peer=${BUDGET.toFixed(1)} ratio=${(ours / BUDGET).toFixed(3)}`,
    );
  }
}

/**
 * Runs in the page. It measures the callbacks of `requestAnimationFrame`, and sets the clock itself.
 *
 * @param {number} frames
 */
async function measure(frames) {
  const { session, player } = /** @type {any} */ (window).raftPlayground;
  const countInFlight = () => session.view.messages.filter((/** @type {any} */ { lost }) => lost === undefined).length;

  let spent = 0;
  const requestFrame = window.requestAnimationFrame.bind(window);
  window.requestAnimationFrame = (callback) =>
    requestFrame((wall) => {
      const start = performance.now();
      callback(wall);
      spent += performance.now() - start;
    });
  const nextFrame = () => new Promise((done) => requestFrame(() => setTimeout(done)));
  for (let i = 0; i < 5; i += 1) await nextFrame();

  /** @type {Record<'draw' | 'view', number[]>} */
  const times = { draw: [], view: [] };
  let inFlight = countInFlight();
  for (let i = 0; i < 3 * frames && (times.draw.length < frames || times.view.length < frames); i += 1) {
    // Every second frame has an event. The others end half way before the next event.
    const hasEvent = i % 2 === 0;
    const { due, now } = session.view;
    player.clock.now = hasEvent ? due : Math.max(player.now, now + (due - now) / 2);
    player.clock.isPlaying = true;
    const before = session.view;
    spent = 0;
    await nextFrame();
    const kind = session.view === before ? 'draw' : 'view';
    inFlight = Math.min(inFlight, countInFlight());
    if (times[kind].length < frames) times[kind].push(spent);
  }
  return { inFlight, ...times };
}

/**
 * Runs in the page, and plays the next scene for at most this many frames, because a busy cluster never comes to rest.
 *
 * @param {number} frames
 * @returns {Promise<number[]>}
 */
async function measureStage(frames) {
  /** @type {number[]} */
  const times = [];
  const requestFrame = window.requestAnimationFrame.bind(window);
  window.requestAnimationFrame = (callback) =>
    requestFrame((wall) => {
      const start = performance.now();
      callback(wall);
      times.push(performance.now() - start);
    });
  /** @type {HTMLElement} */ (document.querySelector('[data-do="next"]')).click();
  while (times.length === 0) await new Promise((done) => setTimeout(done, 50));
  while (times.length < frames) {
    const seen = times.length;
    await new Promise((done) => setTimeout(done, 500));
    const isSceneOver = times.length === seen;
    if (isSceneOver) break;
  }
  return times.slice(0, frames);
}

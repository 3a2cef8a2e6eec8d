// How long the page's script takes for one frame of the Lab with the space-time diagram, in a busy run of one hour.
//
//   node benches/diagram.mjs [folder of the built page] [minutes]
//
// It measures a real run in Chromium, with five nodes and three clients. There are three kinds of frames:
//
//   play    the run plays at the first speed, and the diagram scrolls
//   scroll  the reader scrolls into the past, 20 pixels in each frame
//   jump    after a jump to a random time, until the diagram has read all that it shows
//
// Style and layout of the browser are not included. The peer is one frame at 60 Hz, 16.7 ms. Prints
// `bench NAME ms ours=N peer=16.7 ratio=X` for the median and the 95th percentile.
import { chromium } from '@playwright/test';
import { browsers, openPage } from '../tools/shared/browsers.js';
import { staticServer } from '../tools/shared/serve.mjs';
import { IS_SMOKE } from './smoke.mjs';

const BUDGET = 1000 / 60;
const COUNTS = IS_SMOKE ? { frames: 5, jumps: 1 } : { frames: 200, jumps: 20 };
const [folder = 'dist', minutes = IS_SMOKE ? '0.1' : '60'] = process.argv.slice(2);

const server = staticServer(folder);
await new Promise((done) => server.listen(0, '127.0.0.1', () => done(undefined)));
const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
const browser = await chromium.launch(browsers.chromium.launchOptions);
try {
  const page = await openPage(browser, { viewport: { width: 1280, height: 720 } });
  await page.goto(`http://127.0.0.1:${port}/?seed=1&traffic=on&speed=1/20`);
  await page.waitForSelector('html[data-ready]');
  await page.getByRole('button', { name: 'Diagram', exact: true }).click();
  await page.waitForSelector('.diagram-figure .bar', { state: 'attached' });
  const { events, ...kinds } = await page.evaluate(measure, { end: Number(minutes) * 60e6, ...COUNTS });
  console.error(`${minutes} minutes, ${events} events`);
  for (const [kind, times] of Object.entries(kinds)) {
    times.sort((a, b) => a - b);
    for (const [suffix, share] of Object.entries({ '': 0.5, _p95: 0.95 })) {
      const ours = times[Math.floor(times.length * share)];
      const values = `ours=${ours.toFixed(2)} peer=${BUDGET.toFixed(1)} ratio=${(ours / BUDGET).toFixed(3)}`;
      console.log(`bench diagram_${kind}${suffix} ms ${values}`);
    }
  }
} finally {
  await browser.close();
  server.close();
}

/**
 * Runs in the page. It measures the callbacks of `requestAnimationFrame`.
 *
 * @param {{ end: number, frames: number, jumps: number }} options
 */
async function measure({ end, frames, jumps }) {
  const { session, player, stage } = /** @type {any} */ (window).raftPlayground;
  const { app } = stage.scenes;
  await app.seekTime(end);
  const events = session.view.steps;
  let spent = 0;
  const requestFrame = window.requestAnimationFrame.bind(window);
  window.requestAnimationFrame = (callback) =>
    requestFrame((wall) => {
      const start = performance.now();
      callback(wall);
      spent += performance.now() - start;
    });
  /**
   * The times of the frames in which something was drawn.
   *
   * @param {number} count
   * @param {() => void} [act] before each
   */
  const time = async (count, act) => {
    const times = [];
    for (let i = 0; i < count; i += 1) {
      spent = 0;
      act?.();
      await new Promise((done) => requestFrame(() => setTimeout(done)));
      if (spent > 0) times.push(spent);
    }
    return times;
  };
  const jump = [];
  // Multiples of the golden ratio spread evenly, and are the same in each run.
  for (let i = 1; i <= jumps; i += 1) {
    await app.seekTime(end * ((i * 0.6180339887) % 1));
    jump.push(...(await time(12)));
  }
  const figure = document.querySelector('.diagram-figure');
  const scroll = await time(frames, () => figure?.dispatchEvent(new WheelEvent('wheel', { deltaX: -20 })));
  player.toggle();
  app.update();
  await time(12);
  return { events, play: await time(frames), scroll, jump };
}

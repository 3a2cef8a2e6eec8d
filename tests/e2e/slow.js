// Makes parts of the page late on purpose, to expose races. Try every new test in these three ways:
//
//   SLOW=files playwright test -c tests share --project=chromium
//   SLOW=frames,messages,simulation playwright test -c tests share --project=chromium
//   SLOW=user playwright test -c tests share --project=chromium
//
// Use an idle computer, because load slows down the test as well and hides the race.
//
// One delay can hide another one. For example, a slow user gives the page time to catch up.

import { createHash } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';

const PARTS = {
  /** Each file takes one to three seconds, so files also arrive in another order. */
  files: (context) =>
    context.route(/^http/, async (route) => {
      const [byte] = createHash('sha256').update(new URL(route.request().url()).pathname).digest();
      // The service worker loads dozens of files, a few at a time.
      if (!route.request().serviceWorker()) await sleep(1000 + 8 * byte);
      await route.fallback();
    }),

  /** Four frames per second: the document is behind the state. */
  frames: (context) =>
    context.addInitScript(() => {
      const waiting = new Map();
      const request = requestAnimationFrame;
      let count = 0;
      window.requestAnimationFrame = (callback) => (waiting.set((count += 1), callback), count);
      window.cancelAnimationFrame = (id) => waiting.delete(id);
      setInterval(() => {
        for (const [id, callback] of waiting) request((time) => waiting.delete(id) && callback(time));
      }, 250);
    }),

  /** Workers and other windows get each message after half a second. */
  messages: (context) =>
    context.addInitScript(() => {
      const later = setTimeout;
      for (const { prototype } of [Worker, BroadcastChannel]) {
        const { postMessage } = prototype;
        prototype.postMessage = function (message) {
          later(postMessage.bind(this), 500, structuredClone(message));
        };
      }
      // Messages that are on their way still arrive.
      const { close } = BroadcastChannel.prototype;
      BroadcastChannel.prototype.close = function () {
        later(close.bind(this), 500);
      };
    }),

  /** Each time slice ends as early as it can, and the next one waits: even a short travel takes several. */
  simulation: (context) =>
    context.addInitScript(() => {
      const [now, later] = [performance.now.bind(performance), setTimeout];
      let lost = 0;
      performance.now = () => now() + (lost += 30);
      const { postMessage } = MessagePort.prototype;
      MessagePort.prototype.postMessage = function (message) {
        later(postMessage.bind(this), 20, message);
      };
    }),

  /** The cluster plays on while the test waits; see `slowMo`. */
  user: () => {},
};

const chosen = process.env.SLOW?.split(',').filter(Boolean) ?? [];
const unknown = chosen.find((name) => !Object.hasOwn(PARTS, name));
if (unknown) throw new Error(`SLOW has no part "${unknown}". Choose from: ${Object.keys(PARTS).join(', ')}.`);

/** How long Playwright waits after each action, in milliseconds. */
export const slowMo = chosen.includes('user') ? 700 : 0;

/** Slows down parts of the pages that open from now on: by default, those in the variable SLOW. */
export async function slowDown(context, parts = chosen) {
  for (const name of parts) await PARTS[name](context);
}

/** Holds back files. */
export async function holdFiles(page, pattern) {
  let release = () => {};
  const released = new Promise((done) => (release = () => done(undefined)));
  await page.route(pattern, (route) => released.then(() => route.fallback()));
  return release;
}

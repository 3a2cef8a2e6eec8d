// Links from attackers: the page never freezes, and no script in them runs.
//
//   HOSTILE=500 npx playwright test -c tests hostile --project=chromium
//
// tries that many texts from www/test/hostile.js. FIRST is the number of the first one.

import { MAX_BYTES } from '../../www/core/session/share-link.js';
import { encodeLink } from '../../www/core/session/share-link.js';
import { INJECTED, hostileText } from '../../www/test/hostile.js';
import { shippedScenarios } from '../../www/test/shipped-scenarios.js';
import { expect, test } from './fixtures.js';
import { openPaused, readSession, readView } from './page.js';

const COUNT = Number(process.env.HOSTILE ?? 6);
const FIRST = Number(process.env.FIRST ?? 0);
/**
 * The longest time without a response, in milliseconds. It is below 50 on an idle computer, but tests run on busy ones.
 */
const MAX_BLOCKED = 10_000;

const scenarios = shippedScenarios.map(({ text }) => text);

test('links from attackers neither freeze the page nor run scripts', { tag: '@firefox' }, async ({ page }) => {
  test.setTimeout(180_000 + COUNT * 5000);
  await openPaused(page);
  page.on('dialog', (dialog) => {
    throw new Error(`a link has opened a dialog: ${dialog.message()}`);
  });
  const longest = { millis: 0, number: -1 };
  for (let number = FIRST; number < FIRST + COUNT; number += 1) {
    // A longer text does not fit into a link.
    const text = hostileText(number, scenarios).slice(0, MAX_BYTES / 4);
    const fragment = await encodeLink(text);
    const millis = await page.evaluate(async (hash) => {
      const { session } = window.raftPlayground;
      const { runId, onLongRun } = session;
      let longRun;
      session.onLongRun = (run) => {
        longRun = run;
        onLongRun(run);
      };
      let [last, longestGap] = [performance.now(), 0];
      // The same link again would change nothing.
      if (location.hash === hash) return 0;
      location.hash = hash;
      // The link opens, or gets an error. If it takes long, it is cancelled.
      const isDone = () =>
        session.failure || session.runId !== runId || document.querySelector('#share-open-error .error')?.textContent;
      for (let after = 0, began = last; after < 12;) {
        await new Promise((done) => setTimeout(done));
        const now = performance.now();
        [longestGap, last] = [Math.max(longestGap, now - last), now];
        if (isDone() || longRun?.hasEnded) after += 1;
        else if (now - began > 600) longRun?.cancel();
      }
      session.onLongRun = onLongRun;
      for (const dialog of document.querySelectorAll('dialog[open]')) dialog.close();
      return longestGap;
    }, fragment);
    // The `close` event comes later and clears the error, which by then could be that of the next link.
    await expect(page.locator('.share-dialog')).toHaveCount(0);
    expect(await readSession(page, 'failure'), `text ${number}`).toBeUndefined();
    if (millis > longest.millis) Object.assign(longest, { millis, number });
    expect(await page.evaluate((name) => name in window, INJECTED), `text ${number} ran a script`).toBe(false);
  }
  console.log(`${COUNT} links; text ${longest.number} blocked the page longest, ${longest.millis.toFixed(0)} ms`);
  expect(longest.millis, `text ${longest.number}`).toBeLessThan(MAX_BLOCKED);
  expect(await readView(page, 'nodes')).not.toHaveLength(0);
});

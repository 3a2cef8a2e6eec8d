// How long the path of the front page takes at normal speed, on the phone of slow-phone.mjs, and whether any of its
// steps waits for a download.
//
//   node benches/hints.mjs [folder of the built page]
//
// The visitor reads each hint for two seconds, and then follows it. The peers are the three minutes that the path may
// take, and the latency of one request: a click that is answered sooner can't have waited for a request of its own.
import { setTimeout as sleep } from 'node:timers/promises';
import { visit } from '../tools/shared/visit.mjs';
import { compressingServer, openPhone } from './slow-phone.mjs';
import { IS_SMOKE } from './smoke.mjs';

const READING_MS = IS_SMOKE ? 0 : 2000;
const GOAL_SECONDS = 180;
const LATENCY_SECONDS = 0.56;
const HINT = '.stage .callout rect, .hint-bubble[data-side] span, .front .offers button';

/**
 * Runs in the page: clicks a hint, and resolves with the seconds until the caption has changed.
 *
 * @param {Element} hint
 * @returns {Promise<number>}
 */
async function follow(hint) {
  const readCaption = () => document.querySelector('.sentence')?.textContent;
  const before = readCaption();
  const start = performance.now();
  hint.dispatchEvent(new MouseEvent('click', { bubbles: true }));
  while (readCaption() === before) await new Promise(requestAnimationFrame);
  return (performance.now() - start) / 1000;
}

/**
 * @param {string} name
 * @param {number} seconds
 * @param {number} peer
 */
const report = (name, seconds, peer) =>
  console.log(`bench ${name} s ours=${seconds.toFixed(2)} peer=${peer} ratio=${(seconds / peer).toFixed(2)}`);

await visit(compressingServer(process.argv[2] ?? 'dist'), async (browser, url) => {
  const page = await openPhone(browser, { isSlow: !IS_SMOKE });
  page.setDefaultTimeout(GOAL_SECONDS * 1000);
  const readClock = () => page.evaluate(() => performance.now() / 1000);
  await page.goto(url, { waitUntil: 'commit' });
  if (IS_SMOKE) {
    await page.waitForSelector('[data-ready]');
    await page.evaluate('raftPlayground.stage.speed = 20');
  }

  const hint = page.locator(HINT).filter({ visible: true }).first();
  const responses = [];
  let challengeAt;
  while (challengeAt === undefined) {
    await hint.waitFor();
    if (await page.locator('.challenge-headline').isVisible()) challengeAt = await readClock();
    await sleep(READING_MS);
    responses.push(await hint.evaluate(follow));
  }
  await page.waitForSelector('.stage-page .offers button');

  report('path_to_challenge', challengeAt, GOAL_SECONDS);
  report('path_to_lost_write', await readClock(), GOAL_SECONDS);
  report('path_slowest_click', Math.max(...responses), LATENCY_SECONDS);
});

// How Break it's search with random faults uses the cores, in Chromium.
//
//   node benches/cores.mjs [folder of the built page]
//
// Counts the simulated events that the page reports within some seconds of real time. The peer is the same page if the
// browser claims to have one core. Both take turns, and the medians are compared.
import { openPage } from '../tools/shared/browsers.js';
import { staticServer } from '../tools/shared/serve.mjs';
import { visit } from '../tools/shared/visit.mjs';
import { IS_SMOKE } from './smoke.mjs';

const ROUNDS = IS_SMOKE ? 1 : 3;
const MILLISECONDS = IS_SMOKE ? 100 : 3000;

/**
 * @param {import('@playwright/test').Browser} browser
 * @param {string} url
 * @param {boolean} hasOneCore
 */
async function measure(browser, url, hasOneCore) {
  const page = await openPage(browser);
  if (hasOneCore) await page.addInitScript(() => Object.defineProperty(navigator, 'hardwareConcurrency', { value: 1 }));
  await page.goto(`${url}?view=break`);
  await page.waitForSelector('html[data-ready]');
  await page.evaluate(() => /** @type {any} */ (window).raftPlayground.stage.playback.stopAfterScene());
  await page.getByRole('button', { name: 'Search', exact: true }).click();
  const readLater = async (before = 0) => {
    await page.waitForTimeout(MILLISECONDS);
    // On a busy computer, the workers may not have reported anything new yet.
    const hasNotText = `, ${before.toLocaleString('en')} steps`;
    const text = await page.locator('.phase', { hasText: 'steps', hasNotText }).innerText();
    return { events: Number(/([\d,]+) steps/.exec(text)?.[1].replaceAll(',', '')), at: performance.now() };
  };
  // By the first reading, the workers have started and V8 has compiled the important functions.
  const first = await readLater();
  const second = await readLater(first.events);
  await page.close();
  return Math.round(((second.events - first.events) * 1000) / (second.at - first.at));
}

await visit(staticServer(process.argv[2] ?? 'dist'), async (browser, url) => {
  /** @type {number[][]} */
  const rates = [[], []];
  for (let round = 0; round < ROUNDS; round += 1) {
    for (const [index, each] of rates.entries()) each.push(await measure(browser, url, index === 1));
  }
  const [ours, peer] = rates.map((each) => each.sort((a, b) => a - b)[Math.floor(ROUNDS / 2)]);
  console.log(`bench swarm_page_cores events/s ours=${ours} peer=${peer} ratio=${(ours / peer).toFixed(2)}`);
});

// What figures cost the document that contains them: bytes, requests, and the work of the main thread until they are
// visible, until a live cluster runs, and while they play.
//
//   node benches/embed.mjs [folder of the built page]
//
// The work is processor time, so other programs do not change it much. An empty document's share is subtracted. Each
// number is the median of several documents.
import { gzipSync } from 'node:zlib';
import { openPage } from '../tools/shared/browsers.js';
import { staticServer } from '../tools/shared/serve.mjs';
import { visit } from '../tools/shared/visit.mjs';
import { IS_SMOKE } from './smoke.mjs';

const FIGURE = '<raft-playground scenario="figure_8_overwritten" scene="3" controls="full"></raft-playground>';
const ROUNDS = IS_SMOKE ? 1 : 5;
const PLAYED_SECONDS = IS_SMOKE ? 0.1 : 3;
const COUNTS = IS_SMOKE ? [1] : [1, 5];

/** @param {number[]} values */
const median = (values) => values.sort((a, b) => a - b)[Math.floor(values.length / 2)];

/**
 * @param {import('@playwright/test').Browser} browser
 * @param {string} url
 * @param {number} count of figures in one document
 */
async function measure(browser, url, count) {
  const page = await openPage(browser, { viewport: { width: 1600, height: 1500 } });
  /** @type {Promise<number>[]} */
  const sizes = [];
  let isVisible = false;
  page.on('response', (response) => {
    if (!isVisible && !response.url().endsWith('.html'))
      sizes.push(response.body().then((body) => gzipSync(body).length));
  });
  const script =
    count > 0 ? '<script type="module" src="/raft-playground.js"></script>' : '<p class="sentence">n1 appends</p>';
  const body = `<!doctype html><link rel="icon" href="data:," />
    <style>raft-playground { width: 32rem; height: 18rem }</style>${FIGURE.repeat(count)}${script}`;
  await page.route('**/document.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Performance.enable', { timeDomain: 'threadTicks' });
  /** Milliseconds of the main thread so far, without those of this measurement. */
  const readWork = async () => {
    const { metrics } = await devtools.send('Performance.getMetrics');
    const read = (/** @type {string} */ name) => metrics.find((metric) => metric.name === name)?.value ?? 0;
    return 1000 * (read('TaskDuration') - read('DevToolsCommandDuration'));
  };
  await page.goto(`${url}document.html`);
  const sentences = page.locator('.sentence').getByText('n1 appends');
  for (let i = 0; i < Math.max(1, count); i += 1) await sentences.nth(i).waitFor();
  const visible = await readWork();
  isVisible = true;
  const bytes = (await Promise.all(sizes)).reduce((sum, size) => sum + size, 0);
  const requests = sizes.length;
  await page.evaluate(() => {
    for (const figure of document.querySelectorAll('raft-playground')) /** @type {any} */ (figure).play();
  });
  const start = await readWork();
  await page.waitForTimeout(1000 * PLAYED_SECONDS);
  const playing = ((await readWork()) - start) / PLAYED_SECONDS;
  const beforeLive = await readWork();
  if (count > 0) {
    await page.getByRole('button', { name: 'Try it yourself' }).first().click();
    await page.waitForFunction(() => /** @type {any} */ (document.querySelector('raft-playground')).session);
  }
  const live = (await readWork()) - beforeLive;
  await page.close();
  return { requests, bytes, visible, playing, live };
}

/** @param {Parameters<typeof measure>} what */
async function measureOften(...what) {
  /** @type {Awaited<ReturnType<typeof measure>>[]} */
  const rounds = [];
  for (let i = 0; i < ROUNDS; i += 1) rounds.push(await measure(...what));
  const names = /** @type {(keyof typeof rounds[0])[]} */ (Object.keys(rounds[0]));
  return Object.fromEntries(names.map((name) => [name, median(rounds.map((round) => round[name]))]));
}

await visit(staticServer(process.argv[2] ?? 'dist'), async (browser, url) => {
  const empty = await measureOften(browser, url, 0);
  for (const count of COUNTS) {
    const { requests, bytes, visible, playing, live } = await measureOften(browser, url, count);
    console.log(
      `figures: ${count}, ${requests} requests, ${(bytes / 1000).toFixed(0)} KB with gzip; main thread: ` +
        `${(visible - empty.visible).toFixed(0)} ms until they are visible, ${playing.toFixed(0)} ms per second while they play, ` +
        `${live.toFixed(0)} ms from "Try it yourself" until the cluster runs`,
    );
  }
});

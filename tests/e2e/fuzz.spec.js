// Break it with random faults: a rule is switched off, and the stage plays a run up to the guarantee that breaks
// without it.

import { expect, expectAccessible, test } from './fixtures.js';
import {
  button,
  copyLink,
  goToPlace,
  openPage,
  readSession,
  readView,
  ruleSwitch,
  waitForSceneEnd,
  waitUntilReady,
} from './page.js';

test.use({ contextOptions: { reducedMotion: 'reduce' }, viewport: { width: 1280, height: 720 } });

const LONG = { timeout: 60_000 };
const UP_TO_DATE = 'Vote only for an up-to-date log';

const strip = (page) => page.getByRole('region', { name: 'Search' });
const verdict = (page) => page.locator('.broken-guarantee');
const position = (page) => page.locator('.stage-page .bar-position');
const goToEnd = (page) => page.locator('.scene-track > *').last().click();

/** On a slow computer the recorded run would come first. Its request stays open, so it never does. */
const withholdRecordedRuns = (page) => page.route('**/scenarios/bug/*', () => {});

/** Keeps the workers from starting, until the returned function is called. */
async function holdSearch(page) {
  await page.addInitScript(() => {
    const { postMessage } = Worker.prototype;
    const released = new Promise((done) => (window.releaseSearch = done));
    Worker.prototype.postMessage = function (message) {
      released.then(() => postMessage.call(this, message));
    };
  });
  return () => page.evaluate(() => window.releaseSearch());
}

test(
  'a found run plays up to its broken guarantee, and a link has all its scenes',
  { tag: '@firefox' },
  async ({ page, context }) => {
    await withholdRecordedRuns(page);
    await openPage(page, '?view=break');
    await ruleSwitch(page, UP_TO_DATE).uncheck();
    await expect(page).toHaveURL(/view=break&bug=skip_up_to_date$/);
    await expect(strip(page)).toContainText(/Found in run \d+\s+Shrunk from [\d,]+ to \d+ steps/, LONG);
    await expect(page).toHaveTitle(/^Without “Vote only for an up-to-date log”/);
    await page.locator('.scene-track > *').nth(-2).click();
    await button(page, 'Play').click();
    await expect(verdict(page)).toHaveText('“Leader completeness” is broken', LONG);
    await expect(button(page, 'Play'), 'it stops there').toBeVisible(LONG);
    await expect(page.getByText('Raft guarantees that all later leaders have every committed entry.')).toBeInViewport({
      ratio: 1,
    });
    await button(page, 'Show the code').click();
    await expect(page.locator('.switched-rule code')).toHaveCount(2);
    await expectAccessible(page);

    await waitForSceneEnd(page);
    const [hash, last] = [await readView(page, 'hash'), await position(page).textContent()];
    const other = await context.newPage();
    await other.goto(await copyLink(page));
    await waitUntilReady(other);
    await expect(verdict(other)).toBeVisible();
    await expect(ruleSwitch(other, UP_TO_DATE)).not.toBeChecked();
    await expect(position(other)).toHaveText(last);
    await expect.poll(() => readView(other, 'hash')).toBe(hash);
    await other.locator('.scene-track > *').first().click();
    await expect(position(other)).toHaveText(/^1 of/);
    await other.reload();
    await expect(position(other)).toHaveText(last.replace(/^\d+/, '1'));
    expect(other.workers(), 'neither a link nor a reload searches').toEqual([]);
  },
);

test('a slow search plays the recorded run, and then offers its own', async ({ page }) => {
  const release = await holdSearch(page);
  await openPage(page, '?view=break&bug=ignore_voted_for');
  await expect(strip(page)).toContainText(/a recorded run\.\s*Searching for another run/);
  await page.locator('.scene-track > *').first().click();
  const recorded = await readSession(page, 'runId');
  await release();
  await expect(button(page, 'Play it')).toBeVisible(LONG);
  expect(await readSession(page, 'runId')).toBe(recorded);
  await expect(strip(page), 'the number would be that of another run').not.toContainText('in run');
  await button(page, 'Play it').press('Enter');
  await expect(strip(page)).not.toContainText('recorded');
  await expect(strip(page)).toBeFocused();
  await expect.poll(() => readSession(page, 'runId')).not.toBe(recorded);

  // This rule belongs to another protocol, which the address does not name.
  await openPage(page, '?view=break&bug=apply_rejected_put');
  await goToEnd(page);
  await expect(verdict(page)).toHaveText('“Same outcomes” is broken');
  await release();
  await expect(button(page, 'Play it')).toBeVisible(LONG);
  await expect(verdict(page), 'a find does not replace the verdict that is being read').toBeVisible();
});

test('a recorded run keeps its label after a reload and in a link', async ({ page }) => {
  await holdSearch(page);
  await openPage(page, '?view=break&bug=ignore_voted_for');
  await expect(strip(page)).toContainText('a recorded run');
  await goToEnd(page);
  await page.evaluate(() => (navigator.clipboard.writeText = async (text) => void (window.copied = text)));
  await button(page, 'Share').click();
  await page.getByRole('menuitem', { name: 'Copy link to this scene' }).click();
  const link = await (await page.waitForFunction(() => window.copied)).jsonValue();
  await page.reload();
  await expect(strip(page)).toHaveText(/a recorded run\.\s*One rule is off/);
  await page.goto('/stories/');
  await page.goto(link);
  await expect(strip(page)).toHaveText(/a recorded run\.\s*One rule is off/);
});

test('the keyboard arrives at the rules, and stays on a switch', async ({ page }) => {
  await holdSearch(page);
  await openPage(page, '?view=break');
  await expect(page.getByRole('heading', { name: 'Switch off a rule' })).toBeFocused();
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(strip(page)).toContainText('a recorded run');
  await expect(page.getByRole('switch', { checked: false })).toBeFocused();
});

test('switching on, switching another rule and leaving the view end the workers', async ({ page }) => {
  await holdSearch(page);
  await openPage(page, '?view=break&bug=nothing');
  await expect(strip(page)).toContainText('Unknown bug “nothing”');
  const countWorkers = () => page.workers().length;
  await ruleSwitch(page, UP_TO_DATE).uncheck();
  await expect.poll(countWorkers).toBe(1);
  const [first] = page.workers();
  await ruleSwitch(page, 'Vote only once in a term').uncheck();
  await expect(ruleSwitch(page, UP_TO_DATE)).toBeChecked();
  await expect.poll(() => page.workers().map((worker) => worker === first)).toEqual([false]);
  await ruleSwitch(page, 'Vote only once in a term').check();
  await expect.poll(countWorkers).toBe(0);
  await expect.poll(() => readSession(page, 'activeBugs')).toEqual([]);
  await expect(page).toHaveURL(/view=break$/);
  await ruleSwitch(page, UP_TO_DATE).uncheck();
  await expect.poll(countWorkers).toBe(1);
  await goToPlace(page, 'Lab');
  await expect.poll(countWorkers).toBe(0);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  for (const [width, height] of [
    [390, 844],
    [360, 640],
    [320, 568],
  ]) {
    test(`the first screen of ${width}×${height} shows the cluster and the first rule`, async ({ page }) => {
      await page.setViewportSize({ width, height });
      await openPage(page, '?view=break');
      await expect(page.locator('.stage-figure')).toBeInViewport({ ratio: 1 });
      await expect(page.locator('.action-bar:visible')).toBeInViewport({ ratio: 1 });
      await expect(page.getByRole('heading', { name: 'Switch off a rule' })).toBeInViewport({ ratio: 1 });
      await expect(ruleSwitch(page, 'Vote only once in a term')).toBeInViewport({ ratio: 1 });
    });
  }

  test('a switch brings the stage into view', async ({ page }) => {
    await holdSearch(page);
    await openPage(page, '?view=break');
    await button(page, /^All \d+ rules$/).tap();
    await ruleSwitch(page, 'Remember a promise after a crash').tap();
    await expect(page.locator('.scene-track')).toBeInViewport();
    await goToEnd(page);
    for (const part of ['.break-strip', '.broken-guarantee', '.guarantee-note'])
      await expect(page.locator(part)).toBeInViewport({ ratio: 1 });
  });
});

test('the search of correct Raft can stop and resume', async ({ page }) => {
  await openPage(page, '?view=break');
  await page.getByText('Search options and statistics').click();
  await page.getByLabel('First run').fill('-1');
  await button(page, 'Search').click();
  await expect(strip(page).getByRole('alert')).toContainText('First run must be');
  await page.getByLabel('First run').fill('100');
  await button(page, 'Search').click();
  const readCount = async () => Number(/([\d,]+) runs/.exec(await strip(page).textContent())?.[1].replaceAll(',', ''));
  await expect.poll(readCount, { ...LONG, intervals: [100] }).toBeGreaterThan(2);
  await button(page, 'Stop').click();
  await expect(strip(page)).toContainText('Stopped: no failure');
  const before = await readCount();
  await button(page, 'Resume').click();
  await expect.poll(readCount, { ...LONG, intervals: [100] }).toBeGreaterThan(before);
});

test('several workers find the same runs as one, and only they load the fast package', async ({ context }) => {
  const search = async (cores) => {
    const page = await context.newPage();
    const loaded = [];
    page.on('request', (request) => loaded.push(request.url()));
    await page.addInitScript((value) => Object.defineProperty(navigator, 'hardwareConcurrency', { value }), cores);
    await openPage(page, '?view=break');
    await page.getByText('Search options and statistics').click();
    await page.getByLabel('Switch off several rules at once').check();
    expect(loaded.filter((url) => url.includes('/fast'))).toEqual([]);
    await ruleSwitch(page, 'Need more than half of the votes').uncheck();
    await ruleSwitch(page, 'Vote only once in a term').uncheck();
    const next = button(page, 'Find another run');
    const results = [];
    for (let count = 0; count < 3; count += 1) {
      if (count > 0) await next.click();
      await expect(next).toBeVisible(LONG);
      results.push(await strip(page).innerText());
    }
    await expect.poll(() => page.workers().length).toBe(cores);
    await expect.poll(() => readSession(page, 'activeBugs')).toEqual(['ignore_voted_for', 'half_quorum']);
    await page.close();
    return results;
  };
  const results = await search(1);
  expect(new Set(results).size).toBe(3);
  expect(await search(3)).toEqual(results);
});

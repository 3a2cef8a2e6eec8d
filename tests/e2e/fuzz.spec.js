// "Find bugs" with random faults: the page finds a run that breaks a guarantee, shrinks it, and opens it as a scenario.

import { expect, expectAccessible, test } from './fixtures.js';
import {
  button,
  copyLink,
  openBug,
  openPaused,
  openTab,
  playUntilViolation,
  readView,
  waitUntilReady,
} from './page.js';

/** Searches with a bug, and opens what is found. */
async function findRun(page, bug) {
  await (await openBug(page, bug)).getByRole('button', { name: 'Find a violation' }).click();
  const result = page.getByRole('region', { name: 'Result' });
  await expect(result).toContainText('election safety breaks');
  const open = result.getByRole('button', { name: 'Open this run' });
  await expect(open).toBeEnabled();
  return { result, open };
}

test('a link to a found run shows the same violation', { tag: '@firefox' }, async ({ page, context }) => {
  await openPaused(page, 'nodes=3');
  const { open } = await findRun(page, 'half_quorum');
  await expectAccessible(page, { include: '.panel-find' });
  await open.click();
  await expect(page.getByRole('tab', { name: 'Scenario', exact: true })).toHaveAttribute('aria-selected', 'true');
  await page.keyboard.press('Escape');
  await playUntilViolation(page, 'election-safety');
  const [hash, broken] = [await readView(page, 'hash'), await readView(page, 'broken')];
  const link = await copyLink(page);
  const other = await context.newPage();
  await other.goto(link);
  await waitUntilReady(other);
  await expect.poll(() => readView(other, 'broken')).toEqual(broken);
  expect(await readView(other, 'hash')).toBe(hash);
});

test('a bug that random faults seldom show is found by exploring', async ({ page }) => {
  await openPaused(page, 'nodes=3');
  const { result, open } = await findRun(page, 'term_and_vote_apart');
  await expect(result).toContainText('in one of all schedules');
  await open.click();
  await expect(page.getByRole('tab', { name: 'Scenario', exact: true })).toHaveAttribute('aria-selected', 'true');
  await playUntilViolation(page, 'election-safety');
});

test('the search can stop and resume', async ({ page }) => {
  await openPaused(page);
  await openTab(page, 'Find bugs');
  const start = button(page, 'Start');
  await page.getByLabel('First seed').fill('-1');
  await start.click();
  await expect(page.getByRole('alert').filter({ hasText: 'First seed must be' })).toBeVisible();
  await page.getByLabel('First seed').fill('100');
  await start.click();
  const readCount = async () =>
    Number((await page.locator('.cluster-count').textContent())?.replaceAll(',', '') ?? 'none');
  await expect.poll(readCount, { intervals: [100] }).toBeGreaterThan(2);
  await page.getByRole('button', { name: 'Stop' }).click();
  await expect(page.getByText('No violation found so far.')).toBeVisible();
  await expectAccessible(page, { include: '.panel-find' });
  const before = await readCount();
  await page.getByRole('button', { name: 'Resume' }).click();
  await expect.poll(readCount, { intervals: [100] }).toBeGreaterThan(before);
  await page.getByRole('button', { name: 'Stop' }).click();
  await expect(start).toBeEnabled();
});

test('several workers find the same runs as one, and only they load the fast package', async ({ context }) => {
  const search = async (cores) => {
    const page = await context.newPage();
    const loaded = [];
    page.on('request', (request) => loaded.push(request.url()));
    await page.addInitScript((value) => Object.defineProperty(navigator, 'hardwareConcurrency', { value }), cores);
    await openPaused(page, 'bug=half_quorum+ignore_voted_for');
    await openTab(page, 'Find bugs');
    expect(loaded.filter((url) => url.includes('/fast'))).toEqual([]);
    await button(page, 'Start').click();
    const next = button(page, 'Find another one');
    const results = [];
    for (let count = 0; count < 3; count += 1) {
      if (count > 0) await next.click();
      await expect(next).toBeEnabled();
      results.push(await page.getByRole('region', { name: 'Result' }).innerText());
    }
    await expect.poll(() => page.workers().length).toBe(cores);
    await page.close();
    return results;
  };
  const results = await search(1);
  expect(new Set(results).size).toBe(3);
  expect(await search(3)).toEqual(results);
});

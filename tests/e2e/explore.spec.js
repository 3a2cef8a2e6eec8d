// Exploring all schedules in the background: in Break it, whose stage plays what is found, and in the Lab, where that
// is a branch.

import { expect, expectAccessible, test } from './fixtures.js';
import { button, openPage, openPaused, openSection, playUntilViolation, readView, ruleSwitch } from './page.js';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const LONG = { timeout: 120_000 };
const UP_TO_DATE = 'Vote only for an up-to-date log';

const progress = (page) => page.locator('.search-progress:visible');
const chooseMethod = (page, label) => page.getByRole('combobox', { name: 'How to search' }).selectOption({ label });
const readStateCount = async (page) =>
  Number(/([\d,]+) state/.exec(await progress(page).textContent())?.[1].replaceAll(',', '') ?? 0);

async function setBounds(page, bounds) {
  for (const [name, value] of Object.entries(bounds)) await page.locator(`.bounds [name="${name}"]`).fill(value);
}

test('Break it explores from the moment of the Lab, and plays on from there', async ({ page }) => {
  await openPaused(page, 'seed=7&nodes=3', 900);
  await openSection(page, 'Guarantees');
  await button(page, 'Log matching: explore from here').click();
  await expect(page).toHaveURL(/view=break/);
  await expect(page.getByLabel('Guarantee to test')).toHaveValue('log-matching');
  await ruleSwitch(page, UP_TO_DATE).uncheck();
  await expect(progress(page)).toContainText(/Found a schedule of \d+ steps/, LONG);
  await page.locator('.scene-track > *').last().click();
  await expect(page.locator('.broken-guarantee')).toHaveText('“Leader completeness” is broken');
  expect(await readView(page, 'seed')).toBe('7');
  expect(await readView(page, 'now')).toBeGreaterThanOrEqual(900_000);
});

test('in the Lab, what exploring finds opens as a branch', async ({ page }) => {
  await openPaused(page, 'seed=7&nodes=3&panels=all', 900);
  const bugs = await openSection(page, 'Injected bugs');
  await ruleSwitch(page, UP_TO_DATE).uncheck();
  await button(bugs, 'Explore from here').click();
  await expect(page.getByLabel('Guarantee to test')).toHaveValue('leader-completeness');
  const start = [await readView(page, 'steps'), await readView(page, 'hash')];
  const open = button(page, 'Open as a branch');
  await expect(open).toBeVisible(LONG);
  await expectAccessible(page, { include: '.break-panel' });
  await open.click();

  await expect(page.getByRole('button', { name: /Play the next line/ })).toBeFocused();
  expect([await readView(page, 'steps'), await readView(page, 'hash')]).toEqual(start);
  expect((await readView(page, 'timeline')).branches).toBe(2);
  await playUntilViolation(page, 'leader-completeness', 'Enter');

  // The second click shows the same branch.
  await openSection(page, 'Find bugs');
  await open.click();
  await expect.poll(() => readView(page, 'steps')).toBe(start[0]);
  expect((await readView(page, 'timeline')).branches).toBe(2);
});

test('a guarantee leads to the form, and without bugs all states within its bounds are correct', async ({ page }) => {
  await openPaused(page, 'seed=7&nodes=3&panels=all', 900);
  await openSection(page, 'Guarantees');
  await button(page, 'Log matching: explore from here').click();
  await expect(button(page, 'Search')).toBeFocused();
  const guarantee = page.getByLabel('Guarantee to test');
  await expect(guarantee).toHaveValue('log-matching');
  await guarantee.selectOption({ index: 0 });
  await setBounds(page, { requests: '0', slots: '1', may: 'eat n1' });
  await button(page, 'Search').click();
  await expect(progress(page).getByRole('alert')).toContainText('eat');
  await setBounds(page, { may: '' });
  await button(page, 'Search').click();
  await expect(progress(page)).toContainText(/No failure in all [\d,]+ states/, LONG);
  expect(await readStateCount(page)).toBeGreaterThan(50);
  await expect(button(page, 'Open as a branch')).toBeHidden();
});

test('exploring a new cluster can stop and resume, and stops at the limit of states', async ({ page }) => {
  await openPage(page, '?view=break');
  await chooseMethod(page, 'Explore a new cluster');
  await page.getByText('Search options and statistics').click();
  await setBounds(page, { epochs: '3', slots: '4', crashes: '1' });
  // The smallest limit in the list would take seconds.
  const limit = page.locator('.bounds [name="states"]');
  await limit.evaluate((select) => select.add(new Option('2,000', '2000')));
  await limit.selectOption('2000');
  await button(page, 'Search').click();
  await expect(progress(page)).toContainText('At the limit', LONG);
  await expectAccessible(page, { include: '.break' });
  await button(page, 'Continue up to 4,000').click();
  await expect(button(page, 'Continue up to 8,000')).toBeVisible(LONG);
  expect(await readStateCount(page)).toBeGreaterThan(3000);

  await limit.selectOption('4000000');
  await button(page, 'Search').click();
  await button(page, 'Stop').click();
  await expect(progress(page)).toContainText('Stopped');
  const before = await readStateCount(page);
  await button(page, 'Resume').click();
  await expect.poll(() => readStateCount(page), { ...LONG, intervals: [100] }).toBeGreaterThan(before);
});

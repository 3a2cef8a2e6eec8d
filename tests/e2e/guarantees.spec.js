// A violation pauses the clock at the event that caused it. Ring, logs and the panel "Guarantees" show what contradicts.

import { expect, expectAccessible, test } from './fixtures.js';
import {
  findInRing,
  openPage,
  openScenarioText,
  openTab,
  playButton,
  playUntilViolation,
  readView,
  waitFrames,
} from './page.js';

/** Two halves of a cluster elect a leader each, because the bug accepts half of the votes. */
const TWO_LEADERS = `num_nodes = 4
bug = "half_quorum"
script = '''
partition n1 n2 | n3 n4
timeout n1
timeout n3
'''
`;

/** n2 becomes leader although it lacks a committed entry, because the bug allows votes for it. */
const MISSING_ENTRY = `num_nodes = 3
num_clients = 1
bug = "skip_up_to_date"
script = '''
timeout n1 election
deliver n1->n2 RequestVote
deliver n2->n1 RequestVoteReply
deliver n1->n3 AppendEntries
deliver n3->n1 AppendEntriesReply
timeout n2 election
settle
'''
`;

/** @param {import('@playwright/test').Page} page */
async function playTwoLeaders(page) {
  await openScenarioText(page, TWO_LEADERS);
  await playButton(page, 'Play').click();
  await expect.poll(() => readView(page, 'broken')).toContain('election-safety');
  await expect(playButton(page, 'Play')).toBeVisible();
}

test('a violation pauses the clock, and the page shows which nodes contradict each other', async ({ page }) => {
  await openPage(page, '?speed=1');
  await playTwoLeaders(page);
  const violation = await readView(page, 'violation');
  const { since } = await readView(page, 'timeline');
  expect([since, await readView(page, 'now')], 'no event follows').toEqual([violation.at, violation.at]);
  expect(violation.claims.map((/** @type {any} */ { node }) => node).sort()).toEqual(['n1', 'n3']);
  const steps = await readView(page, 'steps');
  await waitFrames(page, 5);
  expect(await readView(page, 'steps')).toBe(steps);

  await expect(page.locator('.caption.violation')).toContainText('Violation: election safety');
  await expect(page.locator('.ring .contradiction-mark')).toHaveCount(2);
  for (const id of ['n1', 'n3']) {
    await expect(findInRing(page, new RegExp(`^${id}, .*; contradiction: `))).toBeVisible();
  }
  await expect(page.locator('.logs .name.contradiction')).toHaveText(['n1', 'n3']);
  await expectAccessible(page);
  await page.keyboard.press('ArrowLeft');
  await expect(page.locator('.contradiction, .contradiction-mark')).toHaveCount(0);
});

for (const [theme, width] of /** @type {const} */ ([
  ['light', 1280],
  ['dark', 360],
])) {
  test(`the logs mark contradicting entries, ${theme} at ${width} pixels`, async ({ page }) => {
    await page.setViewportSize({ width, height: 740 });
    await openPage(page, `?speed=1&theme=${theme}`);
    await openScenarioText(page, MISSING_ENTRY);
    await playUntilViolation(page, 'leader-completeness');
    // The script line `settle` continues after the violation, but the page does not.
    const { steps } = await readView(page, 'violation');
    expect(await readView(page, 'steps')).toBe(steps);
    const cells = page.locator('.logs td.contradiction');
    await expect(cells).toHaveCount(3);
    await expect(page.locator('.logs tr').filter({ has: page.locator('td.contradiction') })).toHaveText([
      /n1/,
      /n2/,
      /n3/,
    ]);
    const slot = page.locator('.logs tr').filter({ hasText: 'n2' }).locator('td.contradiction .slot');
    await expect(slot).toHaveAttribute('title', /, contradiction: /);
    await expectAccessible(page);
  });
}

test('the panel lists all guarantees, and leads to the moment of a violation', async ({ page }) => {
  await openPage(page, '?speed=1');
  const panel = await openTab(page, 'Guarantees');
  const count = await panel.locator('li').count();
  expect(count).toBeGreaterThan(5);
  await expect(panel.getByRole('status')).toHaveText(`All ${count} guarantees hold.`);
  await expect(panel.locator('li .state')).toHaveText(Array(count).fill('holds'));
  const readChecks = async () => (await panel.locator('li').allInnerTexts()).join().match(/checked [\d,]+ times?/g);
  const before = await readChecks();
  await expect.poll(readChecks).not.toEqual(before);

  await playTwoLeaders(page);
  const steps = await readView(page, 'steps');
  await openTab(page, 'Guarantees');
  const broken = panel.locator('li.broken').first();
  await expect(broken).toContainText('Election safety');
  await expect(broken).toContainText('This is the moment.');
  await expect(broken.getByRole('row')).toHaveCount(3);
  await expectAccessible(page, { include: '.tabs' });
  for (let i = 0; i < 5; i += 1) await page.locator('[data-command="next-event"]').click();
  expect(await readView(page, 'steps')).toBeGreaterThan(steps);
  await broken.getByRole('button', { name: /^Go to / }).click();
  await expect.poll(() => readView(page, 'steps')).toBe(steps);
  await expect(broken).toContainText('This is the moment.');
  await page.locator('[data-command="previous-event"]').click();
  await expect(panel.getByRole('status')).toHaveText(/^All \d+ guarantees hold\.$/);
});

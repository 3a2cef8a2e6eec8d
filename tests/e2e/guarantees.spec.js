// A violation pauses the clock at the event that caused it. Ring, logs and the panel "Guarantees" show what
// contradicts.

import { expect, expectAccessible, test } from './fixtures.js';
import {
  button,
  findInRing,
  openPaused,
  openScenarioText,
  openSection,
  playButton,
  playUntilViolation,
  readView,
  runFor,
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

test('a violation pauses the clock, and caption, ring, logs and panel show what contradicts', async ({ page }) => {
  await openPaused(page);
  const panel = await openSection(page, 'Guarantees');
  await expect(panel.locator('li').nth(5)).toBeAttached();
  const count = await panel.locator('li').count();
  await expect(panel.getByRole('status')).toHaveText(`All ${count} guarantees hold.`);
  await expect(panel.locator('li .state')).toHaveText(Array(count).fill('holds'));
  const readChecks = async () => (await panel.locator('li').allInnerTexts()).join().match(/checked [\d,]+ times?/g);
  const before = await readChecks();
  await runFor(page);
  await expect.poll(readChecks).not.toEqual(before);

  await openScenarioText(page, TWO_LEADERS);
  await playButton(page, 'Play').click();
  await expect.poll(() => readView(page, 'broken')).toContain('election-safety');
  await expect(playButton(page, 'Play')).toBeVisible();
  const violation = await readView(page, 'violation');
  const { since } = await readView(page, 'timeline');
  expect([since, await readView(page, 'now')], 'no event follows').toEqual([violation.at, violation.at]);
  expect(violation.claims.map(({ node }) => node).sort()).toEqual(['n1', 'n3']);
  const steps = await readView(page, 'steps');
  await waitFrames(page, 5);
  expect(await readView(page, 'steps')).toBe(steps);

  const alert = page.getByRole('alert').filter({ hasText: 'Election safety:' });
  await expect(alert).toContainText(`A guarantee is broken: ${violation.text}`);
  await expect(alert.getByRole('link')).toHaveAttribute('href', 'https://raft.github.io/raft.pdf');
  await expect(page.locator('.ring circle.broken')).toHaveCount(2);
  for (const id of ['n1', 'n3']) {
    await expect(findInRing(page, new RegExp(`^${id}, .*; contradiction: `))).toBeVisible();
  }
  await expect(page.locator('.logs .name.contradiction')).toHaveText(['n1', 'n3']);
  await openSection(page, 'Guarantees');
  const broken = panel.locator('li.broken').first();
  await expect(broken).toContainText('Election safety');
  await expect(broken).toContainText('This is the moment.');
  await expect(broken.getByRole('row')).toHaveCount(3);
  await expectAccessible(page);

  await runFor(page, 100);
  await expect(broken).not.toContainText('This is the moment.');
  await expect(alert).toBeVisible();
  await broken.getByRole('button', { name: /^Go to / }).click();
  await expect.poll(() => readView(page, 'steps')).toBe(steps);
  await expect(broken).toContainText('This is the moment.');
  await button(page, 'Previous event').click();
  await expect(panel.getByRole('status')).toHaveText(/^All \d+ guarantees hold\.$/);
  await expect(page.locator('.contradiction, .contradiction-mark')).toHaveCount(0);
});

test('the logs mark contradicting entries, also dark on a phone', async ({ page }) => {
  await openPaused(page);
  await openScenarioText(page, MISSING_ENTRY);
  await playUntilViolation(page, 'leader-completeness');
  // The script line `settle` continues after the violation, but the page does not.
  expect(await readView(page, 'steps')).toBe((await readView(page, 'violation')).steps);
  const cells = page.locator('td.contradiction');
  await expect(cells).toHaveCount(3);
  const rows = page.locator('.logs tr').filter({ has: cells });
  await expect(rows).toHaveText([/n1/, /n2/, /n3/]);
  await expect(rows.nth(1).locator('td.contradiction .slot')).toHaveAttribute('title', /, contradiction: /);
  await expectAccessible(page, { include: '.panel-log' });
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.setViewportSize({ width: 360, height: 740 });
  await expectAccessible(page);
});

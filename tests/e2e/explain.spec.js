// "Why?": an answer with the events that led to it.

import { expect, expectAccessible, test } from './fixtures.js';
import { button, findInRing, openPage, openPaused, openScenarioText, openTab, readView } from './page.js';

const FIRST_REASON = '.explanation:not(.is-pending) .reasons li >> nth=0';

test('an explanation lists its causes, and a click goes to their moments', async ({ page }) => {
  const leader = await openPaused(page);
  await button(page.locator('.servers'), leader).click();
  await button(page, 'Why?').click();
  const reason = page.locator(FIRST_REASON);
  await expect(reason).toContainText(leader);
  const text = await reason.innerText();
  await expect(page.locator('.explanation cite a').first()).toHaveAttribute('href', /raft\.pdf/);
  await expectAccessible(page, { include: '.explanation' });

  // Events and timeline highlight the causes.
  await openTab(page, 'Events');
  await expect(page.locator('.events .cause').first()).toBeVisible();
  await openTab(page, 'Why?');
  await expect.poll(() => page.locator('.track circle.cause').count()).toBeGreaterThan(1);

  const before = await readView(page, 'steps');
  const firstCause = page.locator('.causes li').first();
  await firstCause.getByRole('button').press('Enter');
  await expect(firstCause).toHaveAttribute('aria-current', 'true');
  expect(await readView(page, 'steps')).toBeLessThan(before);
  await expect(reason).toHaveText(text);
  await page.getByRole('button', { name: 'Go there' }).click();
  await expect.poll(() => readView(page, 'steps')).toBe(before);
});

test('stepping marks the answer as outdated, and keeps the layout and the focus', async ({ page }) => {
  await openPaused(page);
  await openTab(page, 'Why?');
  const panel = page.locator('.explanation');
  const marks = page.locator('.track circle.cause');
  const cause = panel.locator('.causes button').first();
  await cause.focus();
  await expect(marks).not.toHaveCount(0);
  const { height } = await panel.boundingBox();

  // The pause never ends while it is held, however slow this computer is.
  await page.evaluate(() => {
    const { setTimeout } = window;
    window.isHeld = true;
    window.setTimeout = (run, pause) => setTimeout(run, window.isHeld && pause >= 500 ? 1e9 : pause);
  });
  // The Lab's keys don't step while this button has the focus, and a click would take it away.
  await page.evaluate(() => window.raftPlayground.player.nextEvent());
  await expect(panel.getByRole('status')).toContainText('Outdated. New answer coming…');
  await expect(marks).toHaveCount(0);
  await expect(cause).toBeFocused();
  expect((await panel.boundingBox()).height).toBeCloseTo(height);
  await expectAccessible(page, { include: '.explanation' });

  // Nothing has led to the start, so its answer lacks the focused button.
  await page.evaluate(() => {
    window.isHeld = false;
    return window.raftPlayground.player.travel((session) => session.seekStep(0));
  });
  await expect(panel.locator('.moment')).toContainText('event 0:');
  await expect(page.locator('.panel-causes')).toBeFocused();
});

test('a click on an entry explains it, and selecting something else ends the highlights', async ({ page }) => {
  const leader = await openPaused(page);
  await page.locator('.logs .slot').first().click();
  const reason = page.locator(FIRST_REASON);
  await expect(reason).toContainText('Entry 1 is committed');
  const index = page.getByRole('spinbutton', { name: 'Entry' });
  await index.fill('77');
  await index.press('Enter');
  await expect(reason).toContainText('77');
  await page.getByRole('combobox', { name: 'Question' }).selectOption({ label: `Why does ${leader} lead?` });
  await expect(reason).toContainText(leader);
  await openTab(page, 'Events');
  await expect(page.locator('.events .cause').first()).toBeVisible();
  await findInRing(page, leader === 'n2' ? /^n3,/ : /^n2,/).click();
  await page.keyboard.press('Escape');
  await expect(page.locator('.events .cause')).toHaveCount(0);
});

test('"Show me" plays a future on a new branch, Escape stops it, and a button leads back', async ({ page }) => {
  await openPaused(page);
  await openScenarioText(page, 'num_nodes = 3\n[given.n1]\nlog = "1"\n[given.n2]\nlog = "2"');
  await expect.poll(() => readView(page, 'last_slot')).toBe(1);
  const hash = await readView(page, 'hash');
  await page.locator('.logs .slot').first().click();
  const panel = page.locator('.explanation');
  const reason = panel.locator('li', { hasText: 'can still be overwritten' });
  // Only the test lets time pass, so Escape comes in time on any computer.
  await page.evaluate(() => {
    const { setTimeout } = window;
    window.isHeld = true;
    window.setTimeout = (run, pause) => setTimeout(run, window.isHeld && pause >= 200 ? 1e9 : 0);
  });
  await button(reason, 'Show me').press('Enter');
  await expect(panel.locator('.future')).toContainText('“n2 overwrites entry 1”, step 0 of');
  await expect(page.locator('.sentence')).toHaveText('Watch n1’s entry 1 from term 1.');
  await expect(page.locator('.stage .pointer-frame')).toBeVisible();
  await expect(button(reason, 'Stop')).toBeFocused();
  await expectAccessible(page, { include: '.explanation' });
  await page.keyboard.press('Escape');
  await expect(button(reason, 'Show me')).toBeFocused();

  await page.evaluate(() => (window.isHeld = false));
  await page.keyboard.press('Enter');
  await expect(panel.locator('.future')).toContainText(/step (\d+) of \1\./);
  expect((await readView(page, 'nodes'))[0].node.slots[0].epoch.number).toBe(2);
  await expect(page.locator('.sentence')).toContainText('is replaced by n2’s');
  await button(panel, 'Back to my branch').click();
  await expect(page.locator('.stage .pointer-frame')).toHaveCount(0);
  await expect(panel.locator('.future')).toHaveCount(0);
  expect([await readView(page, 'hash'), await readView(page, 'timeline')]).toMatchObject([
    hash,
    { branch: 1, branches: 2 },
  ]);
});

test('"Show me" plays an experiment of the stage in the Lab, and the causes lead back to the run', async ({ page }) => {
  await openPage(page, '?story=any_log_wins&scene=99');
  await button(page, 'Why?').click();
  const cause = page.locator('.stage-side .reasons li', { hasText: 'Show me' }).first();
  await expect(cause.locator('code')).toHaveText('skip_up_to_date');
  await expectAccessible(page, { include: '.stage-side' });
  const hash = await readView(page, 'hash');
  await page.evaluate(() => {
    const { setTimeout } = window;
    window.setTimeout = (run, pause) => setTimeout(run, Math.min(pause, 50));
  });
  await button(cause, 'Show me').press('Enter');

  const panel = page.locator('.explanation');
  await expect(panel.locator('.future')).toContainText(/Replay without: The bug .*step ([1-9]\d*) of \1\./);
  await expect(button(panel, 'Show me').first()).toBeFocused();
  await expect(page.locator('.lab')).toHaveAttribute('data-picture', 'columns');
  expect(await readView(page, 'violation')).toBeUndefined();
  await expect(panel).not.toContainText('`');
  await expectAccessible(page, { include: '.explanation' });
  await button(panel, 'Back to my branch').click();
  await expect.poll(() => readView(page, 'hash')).toBe(hash);

  // The moment of the answer is not on the branch of the experiment.
  await button(panel, 'Show me').first().click();
  await expect(panel.locator('.future')).toContainText(/step ([1-9]\d*) of \1\./);
  await expect(button(panel, 'Stop')).toHaveCount(0);
  await button(panel, 'Go there').click();
  await expect.poll(() => readView(page, 'hash')).toBe(hash);
});

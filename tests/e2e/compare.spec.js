import { expect, expectAccessible, test } from './fixtures.js';
import { openPaused, openSection, playButton, press, runFor } from './page.js';

/** The titles of the compared clusters. */
const columnTitles = (page) => page.locator('.column-title');

test('a comparison runs up to three protocols with one clock, and the address keeps it', async ({ page }) => {
  await openPaused(page, 'traffic=on&seed=3');
  const form = await openSection(page, 'Cluster');
  await form.getByLabel('Compare with').selectOption('single_server');
  await expect(playButton(page, 'Pause')).toBeVisible();
  // With reduced motion, it waits for the first action.
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await form.getByLabel('And with').selectOption('two_phase_commit');
  await expect(page).toHaveURL(/beside=single_server%2Ctwo_phase_commit/);
  await expect(columnTitles(page).locator('strong')).toHaveText(['Raft', 'Single server', 'Two-phase commit']);
  await expect(playButton(page, 'Play')).toBeVisible();
  await page.locator('.lab-bar [data-do="write"]').click();
  await playButton(page, 'Pause').click();
  await runFor(page, 1000);
  await expect(columnTitles(page).nth(1)).toContainText(/[1-9]\d* answers/);
  await expect(page.locator('.action-bar:visible')).toHaveCount(1);
  await press(page, 'g');
  await page.getByRole('textbox', { name: 'Time or event' }).fill('0 ms');
  await press(page, 'Enter');
  for (const at of [0, 1, 2]) await expect(columnTitles(page).nth(at)).toContainText(/\b0 answers/);
  await press(page, 's');
  await expectAccessible(page, { include: '.cluster' });
});

test('a fault of the leader hits the leader of each protocol, and so do its repair and its undo', async ({ page }) => {
  const leader = await openPaused(page, 'seed=1&beside=multi_paxos,single_server');
  await expect(page.locator('.panel-stores h3')).toHaveText(['Raft', 'Multi-Paxos', 'Single server']);
  await expect(page.locator('table.servers')).toHaveCount(3);
  await expect(columnTitles(page)).toHaveCount(3);
  const crashed = page.locator('.column').getByRole('button', { name: /, crashed/ });
  const expectCrashed = async () => {
    await expect(crashed).toHaveCount(3);
    for (const [at, name] of [leader, 'leader 1', 'server'].entries()) {
      await expect(crashed.nth(at)).toHaveAccessibleName(new RegExp(`^${name}\\b`));
    }
  };
  await page.locator('.lab-bar [data-do="crash"]').click();
  await expectCrashed();
  await expect(page.getByRole('button', { name: 'No server runs: restart it' })).toBeVisible();
  await expect(page.locator('.column').nth(1).locator('.epoch').first()).toHaveText(/1\.1$/);
  await press(page, leader.slice(1), 'x');
  await expect(crashed).toHaveCount(0);
  await press(page, 'u');
  await expectCrashed();
  await press(page, 'u');
  await expect(crashed).toHaveCount(0);
  await press(page, '2', 'x');
  await expect(page.locator('.column').nth(2).locator('.feedback')).toContainText(
    'none of its servers has the role of n2',
  );
});

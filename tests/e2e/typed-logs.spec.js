// The dialog "Type logs", and the two questions about its state. www/test/pasted-logs.js has the formats.
import { expect, expectAccessible, test } from './fixtures.js';
import {
  barButton,
  button,
  chooseInBar,
  copyLink,
  goToPlace,
  openPage,
  openSection,
  readSession,
  readView,
  ruleSwitch,
} from './page.js';

const LOGS = 'n1: 1 1 2 2 5\nn2: 1 1 4\nn3: 1 1 2 2\nn4: 1 1 2\nn5: 1';

test('typed logs start a paused run that can be asked about and shared', async ({ page }) => {
  await openPage(page, '?story=election');
  await chooseInBar(page, 'Type logs…');
  const dialog = page.getByRole('dialog', { name: 'Type logs' });
  const field = dialog.getByRole('textbox');
  await field.fill('S1 1,1\nS2 1,<b>');
  await button(dialog, 'Start').click();
  await expect(dialog.getByText('Error in line 2: <b> is not a term')).toBeVisible();
  await expect(field).toBeFocused();
  await expectAccessible(page, { include: '.logs-dialog' });

  await field.fill('1 / 2 / 3');
  await expect(dialog).toContainText('nobody could have won term 3');
  await expect(button(dialog, 'How could this happen?')).toBeHidden();

  await field.fill(LOGS);
  await expect(dialog).toContainText('n2, n3, n4 and n5 start in term 5');
  await expect(dialog.getByRole('group', { name: 'Read as 5 servers' }).getByRole('row').nth(2)).toHaveText('n2 114');
  await field.press('Control+Enter');
  await expect(page.locator('.sentence')).toHaveText(/start with these logs/);
  expect(await readView(page, 'steps')).toBe(0);

  const link = await copyLink(page);
  await barButton(page, 'play').click();
  await expect.poll(() => readView(page, 'steps')).toBeGreaterThan(0);

  await page.goto('about:blank');
  await openPage(page, link.replace(/^[^?#]*/, ''));
  await expect(page.locator('.stage-message')).toContainText('start in term 5');
  await button(page, 'Why?').click();
  const question = page.getByRole('combobox', { name: 'Question' });
  const answer = page.locator('.reasons li').first();
  await question.selectOption({ label: 'Who can become leader?' });
  await expect(answer).toContainText('n1, n2 and n3');
  await question.selectOption('entry 1');
  await expect(answer).toContainText('it is safe');
  await page.getByRole('combobox', { name: 'of server' }).selectOption('n2');
  await page.getByRole('spinbutton', { name: 'Entry' }).fill('3');
  await page.keyboard.press('Enter');
  await expect(answer).toContainText(/n2.s entry 3.*not safe/);
  await page.evaluate(() => {
    const { setTimeout } = window;
    window.setTimeout = (run, pause) => setTimeout(run, Math.min(pause, 50));
  });
  await button(page, 'Show me').first().click();
  await expect(page.locator('.explanation .future')).toContainText('overwrites entry 3');
  await expect(page.locator('.lab')).toHaveAttribute('data-picture', 'columns');
  await button(page, 'Back to my branch').click();
  await expect.poll(() => readView(page, 'steps')).toBe(0);

  await button(await openSection(page, 'Cluster'), 'Type logs…').click();
  await expect(field).toHaveValue(LOGS);
  await button(dialog, 'How could this happen?').click();
  await expect(page.locator('.sentence')).toHaveText(/All logs start empty/);
  await chooseInBar(page, 'Type logs…');
  await expect(field).toHaveValue(LOGS);
});

test('Break it switches a rule off on typed logs, and offers them again after a search elsewhere', async ({ page }) => {
  await openPage(page, '?story=election');
  await chooseInBar(page, 'Type logs…');
  await page.getByRole('dialog').getByRole('textbox').fill('1 1 2 / 1 1 2 / 1');
  await page.keyboard.press('Control+Enter');
  await expect(page.locator('.sentence')).toHaveText(/start with these logs/);
  await goToPlace(page, 'Break it');
  await expect(page.getByText('The switches act on your logs.')).toBeVisible();

  await ruleSwitch(page, 'Vote only for an up-to-date log').uncheck();
  expect([await readSession(page, 'activeBugs'), await readView(page, 'last_slot')]).toEqual([['skip_up_to_date'], 3]);

  await page.getByRole('combobox', { name: 'How to search' }).selectOption('Random faults');
  await expect(page.getByText('This search starts without your logs.')).toBeVisible();
  await ruleSwitch(page, 'Vote only for an up-to-date log').check();
  await button(page, 'Back to your logs').click();
  await expect(page.locator('.sentence')).toHaveText(/start with these logs/);
  expect(await readView(page, 'last_slot')).toBe(3);
});

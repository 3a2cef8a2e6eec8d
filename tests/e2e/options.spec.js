// Options that change while the cluster runs, and admin commands: leadership, members, snapshots.

import { expect, expectAccessible, test } from './fixtures.js';
import {
  clientRow,
  findInRing,
  findAdminCommand,
  sendAdminCommand,
  openNodeMenu,
  openOption,
  openPage,
  openTab,
  pause,
  playButton,
  readLeaders,
  readNode,
  readSession,
  readView,
  sendRequest,
  waitForLeader,
} from './page.js';

/** @typedef {import('@playwright/test').Page} Page */

/** How a node takes part: `plain`, `passive` or `absent`. @param {Page} page @param {string} id */
const readMark = async (page, id) => (await readNode(page, id)).mark;

/** @param {Page} page @param {string} id */
const logRow = (page, id) => page.locator('.logs tbody tr').filter({ hasText: id });

/** The scenario of the current run. @param {Page} page @returns {Promise<string>} */
const readScript = (page) => page.evaluate(() => /** @type {any} */ (window).raftPlayground.session.script());

/**
 * Chooses the membership of a node.
 *
 * @param {Page} page
 * @param {string} id
 * @param {number} membership 0 is a full member, 1 a passive member, 2 no member
 */
async function chooseMembership(page, id, membership) {
  const { membership_labels: labels } = await readSession(page, 'vocabulary');
  await page.getByRole('radio', { name: `${id} ${labels[membership]}`, exact: true }).check();
}

test('an option can change while the cluster runs, and be undone', async ({ page }) => {
  await openPage(page, '?speed=1/5');
  await waitForLeader(page);
  await page.keyboard.press('k');
  await expect(page.locator('.option-groups button').first()).toBeFocused();
  const preVote = await openOption(page, 'pre_vote');
  await expect(preVote).toHaveAttribute('aria-checked', 'false');
  await preVote.press('Enter');
  await expect(preVote).toHaveAttribute('aria-checked', 'true');
  await expect(page.locator('.option.changed')).toHaveCount(1);
  await expectAccessible(page, { include: '.tabs' });
  await page.keyboard.press('Escape');
  await page.keyboard.press('u');
  await expect(preVote).toHaveAttribute('aria-checked', 'false');
});

test('a wrong value has an error next to its field', { tag: '@firefox' }, async ({ page }) => {
  await openPage(page, '?speed=1/1000');
  const field = await openOption(page, 'window');
  const error = page.locator('.option .error').filter({ hasText: /./ });
  await field.fill('0');
  await field.press('Enter');
  await expect(error).toHaveCount(1);
  await expect(field).toHaveAttribute('aria-invalid', 'true');
  await expect(field).toHaveValue('0');
  await field.fill('3');
  await field.press('Enter');
  await expect(page.locator('.option.changed')).toHaveCount(1);
  await expect(error).toHaveCount(0);
});

test('a preset changes many options in one step', async ({ page }) => {
  await openPage(page, '?speed=1/1000');
  const reads = await openOption(page, 'reads');
  await expect(reads).toHaveValue('log');
  const preset = page.locator('.presets').getByRole('button', { name: 'practice' });
  await preset.click();
  await expect(preset).toHaveAttribute('aria-pressed', 'true');
  await expect(reads).toHaveValue('index');
  expect(await readScript(page)).toContain('set preset practice');
});

test('leadership can be transferred to another node', async ({ page }) => {
  await openPage(page, '?speed=1/5');
  const first = await waitForLeader(page);
  const other = first === 'n2' ? 'n3' : 'n2';
  await sendAdminCommand(page, other, 'transfer');
  await expect.poll(() => readLeaders(page)).toEqual([other]);
});

test('an impossible order has a reason, and a refused order has an error', async ({ page }) => {
  await openPage(page, '?speed=1/5');
  const first = await waitForLeader(page);
  await pause(page);
  await openNodeMenu(page, first);
  await expect(await findAdminCommand(page, 'campaign')).toContainText(`not possible: ${first} leads`);
  await page.keyboard.press('Escape');
  await page.evaluate(() => {
    const { session } = /** @type {any} */ (window).raftPlayground;
    session.runUntil(session.view.now + 100_000);
  });
  // The second change must wait for the first one.
  const [one, other] = ['n1', 'n2', 'n3', 'n4', 'n5'].filter((id) => id !== first);
  await sendAdminCommand(page, one, 'remove');
  await sendAdminCommand(page, other, 'remove');
  await expect(page.locator('.inspector [role=alert]')).not.toBeEmpty();
});

test('a new node becomes a learner and then a voter', async ({ page }) => {
  await openPage(page, '?speed=1/2');
  const first = await waitForLeader(page);
  await sendRequest(page, 'put', 'a', 'val_1');
  await expect(clientRow(page, 'c1')).toContainText('put a val_1 → OK');
  await openNodeMenu(page, first);
  await page.getByRole('menuitem', { name: 'Start a new node, n6' }).click();
  await expect(findInRing(page, /^n6,/)).toBeVisible();
  expect(await readMark(page, 'n6')).toBe('absent');
  await sendAdminCommand(page, 'n6', 'learn');
  await expect.poll(() => readMark(page, 'n6')).toBe('passive');
  await expect(logRow(page, 'n6').locator('.role-note')).toBeVisible();
  await expect.poll(async () => (await readNode(page, 'n6')).applied).toBeGreaterThan(1);

  // From five members to three, one of them new. The change stops half way, so that both sets are visible.
  await page.keyboard.press('Escape');
  await page.keyboard.press('j');
  const removed = ['n1', 'n2', 'n3', 'n4', 'n5'].filter((id) => id !== first).slice(0, 3);
  await chooseMembership(page, 'n6', 0);
  for (const id of removed) await chooseMembership(page, id, 2);
  await page.getByLabel('Stop half way').check();
  await page.getByRole('button', { name: 'Change all at once' }).click();
  const legend = page.locator('.member-set-legend');
  await expect(legend).toContainText('before: 3 of 5');
  await expect(legend).toContainText('after: 2 of 3');
  await expect(page.locator('.member-set')).toHaveCount(2);
  await expect(page.getByText('Change in progress:')).toBeVisible();
  await expectAccessible(page, { include: '.tabs' });

  const end = page.locator('.panel-rules button.primary');
  // The change must be committed before it can end.
  await expect(async () => {
    if (await page.getByText('Change in progress:').isVisible()) await end.click({ timeout: 10_000 });
    await expect(page.locator('.member-set')).toHaveCount(0, { timeout: 500 });
  }).toPass();
  await expect.poll(() => readMark(page, 'n6')).toBe('plain');
  await expect.poll(() => readMark(page, removed[0])).toBe('absent');
});

test('members can change one at a time', async ({ page }) => {
  await openPage(page, '?speed=1/2');
  const first = await waitForLeader(page);
  const [one, other] = ['n5', 'n4', 'n3'].filter((id) => id !== first);
  await page.keyboard.press('j');
  await chooseMembership(page, one, 2);
  await chooseMembership(page, other, 1);
  const panel = page.locator('.panel-rules');
  await expect(panel).toContainText(`One at a time: learn ${other}, then remove ${one}.`);
  const next = page.getByRole('button', { name: 'Change one node' });
  await next.click();
  await expect.poll(() => readMark(page, other)).toBe('passive');
  await expect(panel).toContainText(`One at a time: remove ${one}.`);
  // Until the first change is committed, the second one is refused.
  await expect(async () => {
    if (await next.isEnabled()) await next.click({ timeout: 10_000 });
    await expect(next).toBeDisabled({ timeout: 1_000 });
  }).toPass();
  await expect.poll(() => readMark(page, one)).toBe('absent');
});

test('a snapshot replaces entries, and the leader sends it to a node that lags behind', async ({ page }) => {
  await openPage(page, '?speed=1/2');
  const first = await waitForLeader(page);
  const late = first === 'n5' ? 'n4' : 'n5';
  await openNodeMenu(page, late);
  await page.getByRole('menuitem', { name: 'Crash', exact: true }).click();
  for (const [i, key] of ['a', 'b', 'c'].entries()) {
    await sendRequest(page, 'put', key, `val_${i}`);
    await expect(clientRow(page, 'c1')).toContainText(`put ${key} val_${i} → OK`);
  }
  await sendAdminCommand(page, first, 'compact');
  await expect(logRow(page, first).locator('.snapshot')).toContainText(/1–[45]/);
  // Small parts make the transfer visible.
  const partSize = await openOption(page, 'chunk');
  await partSize.fill('8');
  await partSize.press('Enter');
  await page.keyboard.press('Escape');
  await pause(page);
  await openNodeMenu(page, late);
  await page.getByRole('menuitem', { name: 'Restart' }).click();
  await findInRing(page, new RegExp(`^${first},`)).click();
  const transfer = page.locator('.peers tr').filter({ hasText: late }).locator('progress');
  await expect(async () => {
    await page.keyboard.press('ArrowRight');
    await expect(transfer).toBeVisible({ timeout: 50 });
  }).toPass({ intervals: [10] });
  await playButton(page, 'Play').click();
  await expect(logRow(page, late).locator('.snapshot')).toBeVisible();
  await expect(transfer).toHaveCount(0);
});

test('a get can use a read method that writes no entry', async ({ page }) => {
  await openPage(page, '?speed=1/2');
  await waitForLeader(page);
  await sendRequest(page, 'put', 'a', 'val_1');
  await expect(clientRow(page, 'c1')).toContainText('put a val_1 → OK');
  const before = await readView(page, 'last_slot');
  await page.getByLabel('Operation').selectOption('get');
  await page.getByLabel('key', { exact: true }).fill('a');
  await page.locator('.request [name="by"]').selectOption('index');
  await page.getByRole('button', { name: 'Send', exact: true }).click();
  await expect(clientRow(page, 'c1')).toContainText('get a → "val_1"');
  expect(await readView(page, 'last_slot')).toBe(before);
  expect(await readScript(page)).toContain('get c1 a by index');
});

test('a node can crash while it writes to a slow disk', async ({ page }) => {
  await openPage(page, '?speed=1/20');
  const first = await waitForLeader(page);
  await openNodeMenu(page, first);
  await page.getByRole('menuitem', { name: 'Set disk speed…' }).click();
  const form = page.locator('.action-form');
  await form.locator('[name="value"]').fill('5s..5s');
  await form.getByRole('button', { name: 'Set disk speed' }).click();
  await sendRequest(page, 'put', 'a', 'val_1');
  await expect(page.locator('.ring .disk').first()).toBeVisible();
  await expect(page.locator('.logs .unflushed').first()).toBeVisible();
  await openNodeMenu(page, first);
  await page.getByRole('menuitem', { name: 'Crash during a write' }).click();
  await expect(findInRing(page, new RegExp(`^${first}, crashed`))).toBeVisible();
});

test('options fit into 360 pixels, and a protocol without options says so', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 800 });
  await openPage(page, '?speed=1/1000');
  const checkQuorum = await openOption(page, 'check_quorum');
  const overflow = await page.locator('.options').evaluate((host) => host.scrollWidth - host.clientWidth);
  expect(overflow).toBeLessThanOrEqual(0);
  await checkQuorum.click();
  await expect(checkQuorum).toHaveAttribute('aria-checked', 'true');
  await openPage(page, '?protocol=single_server');
  const panel = await openTab(page, 'Options');
  await expect(panel).toContainText('has no options');
});

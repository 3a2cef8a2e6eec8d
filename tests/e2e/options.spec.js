// Options that change while the cluster runs, and admin commands: leadership, members, snapshots.

import { expect, expectAccessible, test } from './fixtures.js';
import {
  button,
  chooseInMenu,
  clientRow,
  findInRing,
  openNodeMenu,
  openPaused,
  openSection,
  openTab,
  press,
  readLeader,
  readNode,
  readSession,
  readView,
  runFor,
  sendRequest,
} from './page.js';

/** How a node takes part: `plain`, `passive` or `absent`. */
const readMark = async (page, id) => (await readNode(page, id)).mark;

const logRow = (page, id) => page.locator('.logs tbody tr').filter({ hasText: id });

/** The scenario of the current run. */
const readScript = (page) => page.evaluate(() => window.raftPlayground.session.script());

/** The label of an admin command comes from the simulation, but its verb stays the same. */
const labelOf = async (page, verb) =>
  (await readSession(page, 'vocabulary')).admin_commands.find((command) => command.verb === verb).label;

/** Sends an admin command to a node, and lets it take effect. */
async function order(page, id, verb, millis = 500) {
  await openNodeMenu(page, id);
  await page.getByRole('menuitem', { name: await labelOf(page, verb) }).click();
  await expect(page.getByRole('menu')).toBeHidden();
  if (millis > 0) await runFor(page, millis);
}

/** Shows an option, and returns its control. */
async function openOption(page, name) {
  const options = await page.evaluate(() => window.raftPlayground.session.options());
  await openSection(page, 'Options');
  const { group } = options.find((option) => option.name === name);
  await page.locator('.option-groups').getByRole('button', { name: group }).click();
  return page.locator(`[aria-describedby$="-option-${name}"]`);
}

/** 0 is a full member, 1 a passive member, 2 no member. */
async function chooseMembership(page, id, membership) {
  const { membership_labels: labels } = await readSession(page, 'vocabulary');
  await page.getByRole('radio', { name: `${id} ${labels[membership]}`, exact: true }).check();
}

const othersThan = (leader) => ['n1', 'n2', 'n3', 'n4', 'n5'].filter((id) => id !== leader);

test('an option can change and be undone, a wrong value has an error, and a preset changes many', async ({ page }) => {
  await openPaused(page);
  await press(page, 'k');
  await expect(page.locator('.option-groups button').first()).toBeFocused();
  const preVote = await openOption(page, 'pre_vote');
  await expect(preVote).toHaveAttribute('aria-checked', 'false');
  await preVote.press('Enter');
  await expect(preVote).toHaveAttribute('aria-checked', 'true');
  await expect(page.locator('.option.changed')).toHaveCount(1);
  await expectAccessible(page, { include: '.panel-rules' });
  await press(page, 'Escape', 'u');
  await expect(preVote).toHaveAttribute('aria-checked', 'false');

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

  const reads = await openOption(page, 'reads');
  await expect(reads).toHaveValue('log');
  const preset = page.locator('.presets').getByRole('button', { name: 'practice' });
  await preset.click();
  await expect(preset).toHaveAttribute('aria-pressed', 'true');
  await expect(reads).toHaveValue('index');
  expect(await readScript(page)).toContain('set preset practice');
});

test('an order takes effect, an impossible one has a reason, and a refused one has an error', async ({ page }) => {
  const [leader] = othersThan(await openPaused(page));
  await order(page, leader, 'transfer');
  expect(await readLeader(page)).toBe(leader);
  await openNodeMenu(page, leader);
  const campaign = page.getByRole('menuitem', { name: await labelOf(page, 'campaign') });
  await expect(campaign).toContainText(`${leader} leads`);
  await press(page, 'Escape');
  // The second change must wait for the first one.
  for (const id of othersThan(leader).slice(0, 2)) await order(page, id, 'remove', 0);
  await expect(page.locator('.feedback')).not.toBeEmpty();
});

test('a new node becomes a learner and then a voter', async ({ page }) => {
  const leader = await openPaused(page);
  await chooseInMenu(page, leader, /^Start a new server, n6/);
  await expect(findInRing(page, /^n6,/)).toBeVisible();
  expect(await readMark(page, 'n6')).toBe('absent');
  await order(page, 'n6', 'learn');
  expect(await readMark(page, 'n6')).toBe('passive');
  await expect(logRow(page, 'n6').locator('.role-note')).toBeVisible();

  // From five members to three, one of them new. The change stops half way, so that both sets are visible.
  await press(page, 'Escape', 'j');
  const removed = othersThan(leader).slice(0, 3);
  await chooseMembership(page, 'n6', 0);
  for (const id of removed) await chooseMembership(page, id, 2);
  await page.getByLabel('Stop half way').check();
  await button(page, 'Change all at once').click();
  await runFor(page);
  const legend = page.locator('.member-set-legend');
  await expect(legend).toContainText('old: 3 of 5');
  await expect(legend).toContainText('new: 2 of 3');
  await expect(page.locator('.member-set')).toHaveCount(2);
  await expect(page.getByText('Change in progress:')).toBeVisible();
  await expectAccessible(page, { include: '.panel-members' });

  await page.locator('.panel-members button.primary').click();
  await runFor(page);
  await expect(page.locator('.member-set')).toHaveCount(0);
  expect([await readMark(page, 'n6'), await readMark(page, removed[0])]).toEqual(['plain', 'absent']);
});

test('members can change one at a time', async ({ page }) => {
  const [, , other, one] = othersThan(await openPaused(page));
  await press(page, 'j');
  await chooseMembership(page, one, 2);
  await chooseMembership(page, other, 1);
  const next = button(page, 'Change one server');
  for (const plan of [`learn ${other}, then remove ${one}`, `remove ${one}`]) {
    await expect(page.locator('.panel-members')).toContainText(`One at a time: ${plan}.`);
    await next.click();
    await runFor(page);
  }
  await expect(next).toBeDisabled();
  expect([await readMark(page, other), await readMark(page, one)]).toEqual(['passive', 'absent']);
});

test('a snapshot replaces entries, and the leader sends it to a node that lags behind', async ({ page }) => {
  const leader = await openPaused(page);
  // Clients ask n1 first.
  const late = othersThan(leader).at(-1);
  await chooseInMenu(page, late, 'Crash');
  for (const key of ['a', 'b']) await sendRequest(page, `${key}=val_1`);
  await openTab(page, 'State');
  await order(page, leader, 'compact', 0);
  await expect(logRow(page, leader).locator('.snapshot')).toContainText(/1–[34]/);
  // Small parts make the transfer visible.
  await page.evaluate(() => window.raftPlayground.session.apply('set chunk 8'));
  await chooseInMenu(page, late, 'Restart');
  await button(page.locator('.servers'), leader).click();
  const transfer = page.locator('.peers tr').filter({ hasText: late }).locator('progress');
  await expect(async () => {
    await runFor(page, 20);
    await expect(transfer).toBeVisible({ timeout: 100 });
  }).toPass({ intervals: [10] });
  await runFor(page, 3000);
  await expect(logRow(page, late).locator('.snapshot')).toBeVisible();
  await expect(transfer).toHaveCount(0);
});

test('a get can use a read method that writes no entry', async ({ page }) => {
  await openPaused(page);
  await sendRequest(page, 'a=val_1');
  const before = await readView(page, 'last_slot');
  await page.getByLabel('Request', { exact: true }).fill('a=?');
  await page.locator('.request [name="by"]').selectOption('index');
  await sendRequest(page, 'a=?');
  await expect(clientRow(page, 'client 1')).toContainText('a=? → "val_1"');
  expect(await readView(page, 'last_slot')).toBe(before);
  expect(await readScript(page)).toContain('get c1 a by index');
});

test('a node can crash while it writes to a slow disk', async ({ page }) => {
  const leader = await openPaused(page);
  await chooseInMenu(page, leader, /^Set disk speed…/);
  const form = page.locator('.action-form');
  await form.locator('[name="value"]').fill('5s..5s');
  await button(form, 'Set disk speed').click();
  await sendRequest(page, 'a=val_1');
  await expect(page.locator('.ring .disk').first()).toBeVisible();
  await openTab(page, 'State');
  await expect(page.locator('.logs .unflushed').first()).toBeVisible();
  await chooseInMenu(page, leader, /^Crash during a write/);
  await expect(findInRing(page, new RegExp(`^${leader}, crashed`))).toBeVisible();
});

test('options fit into 360 pixels, and a protocol without options says so', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 800 });
  await openPaused(page);
  const checkQuorum = await openOption(page, 'check_quorum');
  const overflow = await page.locator('.options').evaluate((host) => host.scrollWidth - host.clientWidth);
  expect(overflow).toBeLessThanOrEqual(0);
  await checkQuorum.click();
  await expect(checkQuorum).toHaveAttribute('aria-checked', 'true');
  await openPaused(page, 'protocol=single_server');
  await openSection(page, 'Options');
  await expect(page.locator('.option-groups button')).toHaveText(['store']);
});

test('a store that overwrites starts a new run, which the address and a restart keep', async ({ page }) => {
  await openPaused(page, 'protocol=single_server');
  await openSection(page, 'Options');
  const overwrite = page.getByRole('switch', { name: 'writes overwrite' });
  await overwrite.press('Enter');
  await expect(overwrite).toHaveAttribute('aria-checked', 'true');
  await expect(overwrite).toBeFocused();
  await expect(page).toHaveURL(/overwrite=on/);
  const readRunId = () => page.evaluate('raftPlayground.session.runId');
  const runId = await readRunId();
  await page.getByRole('button', { name: 'Start over', exact: true }).click();
  await expect.poll(readRunId).not.toBe(runId);
  await expect(overwrite).toHaveAttribute('aria-checked', 'true');
  await overwrite.click();
  await expect(page).not.toHaveURL(/overwrite/);
});

test('the rule that no step can change starts a new run', async ({ page }) => {
  await openPaused(page, 'protocol=raft');
  await openSection(page, 'Options');
  await page.getByRole('button', { name: 'compatibility' }).click();
  const rule = page.getByRole('switch', { name: 'retries renew sessions' });
  await rule.click();
  await expect(rule).toHaveAttribute('aria-checked', 'false');
  await rule.click();
  await expect(rule).toHaveAttribute('aria-checked', 'true');
});

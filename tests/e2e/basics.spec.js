// The basic story: a leader is elected, a client writes a key, the leader crashes, and the value is still there. Once
// with the mouse and once with the keyboard.

import { DEFAULT_SPEED } from '../../www/app/clock.js';
import { expect, test } from './fixtures.js';
import {
  clientRow,
  findInRing,
  openPage,
  openTab,
  playButton,
  protocolSelect,
  readLeaders,
  readProtocol,
  readView,
  sendRequest,
  waitForLeader,
} from './page.js';

test('a leader is visible two seconds after the page has opened', { tag: '@firefox' }, async ({ page }) => {
  await openPage(page);
  // Measured in virtual time, so that a slow computer does not fail the test.
  const waited = await page.evaluate(async () => {
    const { session } = /** @type {any} */ (window).raftPlayground;
    const start = session.view.now;
    const leads = (/** @type {any} */ card) => card.up && card.node.mark === 'crown';
    while (!session.view.nodes.some(leads)) await new Promise(requestAnimationFrame);
    return (session.view.now - start) / 1_000_000;
  });
  expect(waited / DEFAULT_SPEED).toBeLessThan(2);
  const [leader] = await readLeaders(page);
  await expect(findInRing(page, new RegExp(`^${leader}, leader`))).toBeVisible();
  await expect(page.locator('.caption')).toContainText(leader);
});

test('a value survives the crash of the leader', { tag: '@firefox' }, async ({ page }) => {
  await openPage(page, '?speed=1/2');
  const first = await waitForLeader(page);

  await sendRequest(page, 'put', 'a', 'val_1');
  await expect(clientRow(page, 'c1')).toContainText('put a val_1 → OK');
  await openTab(page, 'Stores');
  await expect(page.locator('.stores tbody tr')).toHaveCount(5);
  await expect(page.locator('.stores tbody td').filter({ hasText: /^\s*val_1\s*$/ })).toHaveCount(5);
  await sendRequest(page, 'get', 'a');
  await expect(clientRow(page, 'c1')).toContainText('get a → "val_1"');

  await findInRing(page, new RegExp(`^${first}\\b`)).click({ button: 'right' });
  await page.getByRole('menuitem', { name: 'Crash', exact: true }).click();
  await expect(findInRing(page, new RegExp(`^${first}, crashed`))).toBeVisible();
  const second = await waitForLeader(page, first);
  expect(second).not.toBe(first);

  await sendRequest(page, 'put', 'b', 'val_2');
  await expect(clientRow(page, 'c1')).toContainText('put b val_2 → OK');
  await sendRequest(page, 'get', 'a');
  await expect(clientRow(page, 'c1')).toContainText('get a → "val_1"');

  // The number of a node selects it, and X restarts it.
  await page.locator('.caption-host').click();
  await page.keyboard.press('Escape');
  await page.keyboard.press(first.slice(1));
  await page.keyboard.press('x');
  await expect(findInRing(page, new RegExp(`^${first}, (?!crashed)`))).toBeVisible();
  await openTab(page, 'Stores');
  await expect(page.locator('.stores tbody tr').filter({ hasText: first })).toContainText('val_2');
});

test('the same works without a mouse', async ({ page }) => {
  await openPage(page, '?speed=1/2');
  const first = await waitForLeader(page);

  await page.keyboard.press('c');
  await expect(page.getByLabel('key', { exact: true })).toBeFocused();
  await page.keyboard.type('k');
  await page.keyboard.press('Tab');
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.type('v1');
  await page.keyboard.press('Enter');
  await expect(clientRow(page, 'c1')).toContainText('put k v1 → OK');
  await page.keyboard.press('Escape');

  // The leader's number selects it, Enter opens its menu, and the first entry has the focus.
  await page.keyboard.press(first.slice(1));
  await page.keyboard.press('Enter');
  await expect(page.getByRole('menu')).toBeVisible();
  await expect(playButton(page, 'Play')).toBeVisible();
  await expect(page.getByRole('menuitem', { name: 'Crash', exact: true })).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('menu')).toBeHidden();
  await expect(playButton(page, 'Pause')).toBeVisible();
  await waitForLeader(page, first);

  // R restarts the leader. The next leader has a higher epoch.
  const highestEpoch = async () =>
    Math.max(...(await readView(page, 'nodes')).map((/** @type {any} */ card) => card.node.epoch.number));
  const before = await highestEpoch();
  await page.keyboard.press('Escape');
  await page.keyboard.press('r');
  await expect.poll(highestEpoch).toBeGreaterThan(before);
  await waitForLeader(page);
  await page.keyboard.press('h');
  await expect.poll(async () => (await readView(page, 'nodes')).every((/** @type {any} */ card) => card.up)).toBe(true);

  // P opens the form that cuts nodes off: Space chooses, Enter cuts. H heals.
  await page.keyboard.press('p');
  await expect(page.locator('.panel-network :focus')).toBeVisible();
  await page.keyboard.press('Space');
  await page.keyboard.press('Enter');
  await expect.poll(async () => (await readView(page, 'nodes'))[0].isolated).toBe(true);
  await page.keyboard.press('Escape');
  await page.keyboard.press('h');
  await expect.poll(async () => (await readView(page, 'links')).length).toBe(0);
});

test('each protocol answers a request', async ({ page }) => {
  await openPage(page, '?speed=1');
  const select = protocolSelect(page);
  const names = await select.locator('option').allTextContents();
  expect(names.length).toBeGreaterThan(1);
  for (const name of names) {
    await select.selectOption({ label: name });
    await expect.poll(() => readProtocol(page)).toBe(await select.inputValue());
    await sendRequest(page, 'put', 'a', 'val_1');
    await expect(clientRow(page, 'c1'), name).toContainText('put a val_1 → OK');
  }
});

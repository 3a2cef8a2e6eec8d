// The basic story: a leader is elected, a client writes a key, the leader crashes, and the value is still there. Once
// with the mouse and once with the keyboard.

import { expect, test } from './fixtures.js';
import {
  chooseInMenu,
  clientRow,
  findInRing,
  openPage,
  openPaused,
  openSection,
  press,
  readLeader,
  readNode,
  readView,
  runFor,
  sendRequest,
} from './page.js';

test('a value survives the crash of the leader', { tag: '@firefox' }, async ({ page }) => {
  await openPage(page, '?speed=1/5');
  await expect(findInRing(page, /^n\d, leader/)).toBeVisible();
  const first = await readLeader(page);
  await expect(page.locator('.caption')).toContainText(first);
  await runFor(page);

  await sendRequest(page, 'a=val_1');
  await expect(clientRow(page, 'client 1')).toContainText('a=val_1 → OK');
  await openSection(page, 'Servers');
  await expect(page.locator('.servers .store').filter({ hasText: /^a=val_1$/ })).toHaveCount(5);

  await chooseInMenu(page, first, 'Crash');
  await expect(findInRing(page, new RegExp(`^${first}, crashed`))).toBeVisible();
  await sendRequest(page, 'b=val_2');
  await sendRequest(page, 'a=?');
  await runFor(page, 3000);
  // Client 1 was still waiting for a new leader, so the form chose the next client.
  await expect(clientRow(page, 'client 2')).toContainText('a=? → "val_1"');

  await chooseInMenu(page, first, 'Restart');
  await runFor(page);
  await openSection(page, 'Servers');
  await expect(page.locator('.servers tbody tr').filter({ hasText: first })).toContainText('val_2');
});

test('the same works without a mouse', async ({ page }) => {
  const first = await openPaused(page);
  await press(page, 'c');
  await expect(page.getByLabel('Request', { exact: true })).toBeFocused();
  await press(page, 'k', '=', 'v', '1', 'Enter');
  await runFor(page);
  await expect(clientRow(page, 'client 1')).toContainText('k=v1 → OK');

  // The leader's number selects it, Enter opens its menu, and the first entry has the focus.
  await press(page, 'Escape', first.slice(1), 'Enter');
  await expect(page.getByRole('menuitem', { name: 'Crash', exact: true })).toBeFocused();
  await press(page, 'Enter');
  await expect(page.getByRole('menu')).toBeHidden();
  await runFor(page, 1000);

  // R restarts the leader, and H all crashed nodes. The next leader has a higher epoch.
  const readEpoch = async () => (await readNode(page, await readLeader(page))).epoch.number;
  const before = await readEpoch();
  await press(page, 'Escape', 'r', 'h');
  await runFor(page, 1000);
  expect(await readEpoch()).toBeGreaterThan(before);
  expect((await readView(page, 'nodes')).filter((card) => !card.up)).toEqual([]);

  // P opens the form that cuts nodes off: Space chooses, Enter cuts. H heals.
  await press(page, 'p');
  await expect(page.locator('.panel-network :focus')).toBeVisible();
  await press(page, 'Space', 'Enter');
  await expect.poll(async () => (await readView(page, 'nodes'))[0].isolated).toBe(true);
  await press(page, 'Escape', 'h');
  expect(await readView(page, 'links')).toEqual([]);
});

// One wasm package runs all protocols.

import { expect, test } from './fixtures.js';
import {
  clientRow,
  openPage,
  openPaused,
  openTab,
  press,
  protocolSelect,
  readProtocol,
  readSession,
  runFor,
  sendRequest,
  waitFrames,
} from './page.js';

test('each protocol answers, and no second package loads', async ({ page }) => {
  const loaded = [];
  page.on('request', (request) => {
    const name = new URL(request.url()).pathname.slice(1);
    if (name.endsWith('.wasm')) loaded.push(name);
  });
  await openPaused(page);
  const select = await protocolSelect(page);
  const names = await select.locator('option').evaluateAll((options) => options.map(({ value }) => value));
  expect(names.length).toBeGreaterThan(2);
  for (const name of names.reverse()) {
    await openTab(page, 'Setup');
    await select.selectOption(name);
    await expect.poll(() => readProtocol(page)).toBe(name);
    await expect(select).toHaveValue(name);
    await sendRequest(page, `a=${name}`);
    await runFor(page, 3000);
    await expect(clientRow(page, 'client 1')).toContainText(`a=${name} → OK`);
  }
  expect(loaded).toEqual(['raft_bg.wasm']);
});

test('a page that cannot load the simulation shows an error, and opens after a reload', async ({
  page,
  pageErrors,
}) => {
  pageErrors.allow(/Failed to load resource|raft_bg/);
  await page.route('**/raft_bg.wasm', (route) => route.abort());
  await page.goto('/?protocol=multi_paxos');
  await expect(page.locator('.failure')).toContainText('The cluster could not be loaded:');
  await page.unroute('**/raft_bg.wasm');
  await page.reload();
  await expect.poll(() => readProtocol(page)).toBe('multi_paxos');
});

test('the stage shows the copies of a store without a log', async ({ page }) => {
  await openPage(page, '?story=diverge_and_converge&scene=6');
  await expect(page.locator('.stage .store')).toHaveCount(3);
  expect((await page.locator('.stage .store').allTextContents()).sort()).toEqual(['x=2@2.1', 'x=3@2.2', 'x=3@2.2']);
});

test('a protocol chosen with arrow keys starts with Enter', { tag: '@firefox' }, async ({ page }) => {
  await openPaused(page);
  const before = await readSession(page, 'runId');
  await (await protocolSelect(page)).press('ArrowDown');
  await waitFrames(page, 3);
  expect(await readSession(page, 'runId')).toBe(before);
  await press(page, 'Enter');
  await expect.poll(() => readSession(page, 'runId')).toBe(before + 1);
  expect(await readProtocol(page)).not.toBe('raft');
});

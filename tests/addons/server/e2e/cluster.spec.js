// The page of `raft-playground cluster`, with real processes.

import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { test as base, expect, expectAccessible } from '../../../e2e/fixtures.js';
import { PROGRAM } from '../../room/e2e/room-server.js';

const SITE = fileURLToPath(new URL('../../../../dist', import.meta.url));
const SECRET = '0123456789abcdef';
const headers = { authorization: `Bearer ${SECRET}` };

const test = base.extend({
  /** Starts `cluster` with these arguments, and gives the address of its page. */
  // eslint-disable-next-line no-empty-pattern
  start: async ({}, use) => {
    const children = [];
    await use(async (...args) => {
      const env = { ...process.env, RAFT_PLAYGROUND_SECRET: SECRET };
      const options = { env, stdio: ['ignore', 'pipe', 'inherit'], timeout: 600_000 };
      const child = spawn(PROGRAM, ['cluster', '--port', '0', '--site', SITE, ...args], options);
      children.push(child);
      for await (const line of createInterface({ input: child.stdout })) {
        if (line.startsWith('Watch at ')) return (child.stdout.resume(), line.slice('Watch at '.length));
      }
      throw new Error('The cluster has printed no address.');
    });
    for (const child of children) child.kill();
  },
});

test('the hall sees a new leader after the process of the old one is killed', async ({ page, start, pageErrors }) => {
  pageErrors.allow(/nodes\.json/);
  const url = await start();
  const [sentence, rows] = [page.locator('.sentence'), page.locator('.in-words tbody tr')];
  const leader = rows.filter({ has: page.getByRole('cell', { name: /^leader/ }) }).locator('th');
  const { nodes } = await (await fetch(new URL('nodes.json', url), { headers })).json();
  const late = await (await fetch(`http://${nodes[0].address}/v1/watch?after=1`, { headers })).json();
  expect(late.has_gaps, 'steps from before the record began are missing').toBe(true);
  // A busy machine has elections of its own, so the test looks only at states that last, and need not wait for each
  // scene.
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.addInitScript(() => {
    const now = performance.now.bind(performance);
    performance.now = () => 8 * now();
  });
  await page.goto(url.split('#')[0]);
  await expect(sentence).toContainText('This cluster has a secret');
  await page.goto(url);
  await expect(page.getByRole('heading', { name: 'Real cluster' })).toBeVisible();

  await expect(async () => {
    const [, address, body] = /'(.*?)' -d '(.*)'/.exec(await page.locator('footer code').textContent());
    expect((await fetch(`http://${address}`, { method: 'PUT', headers, body: body.replace('7', '<b>7</b>') })).ok).toBe(
      true,
    );
  }).toPass();
  await expect(page.locator('.nodes li')).toContainText(Array(3).fill('store: x=<b>7</b>'));

  const id = await leader.last().textContent();
  const item = page.locator('.nodes li', { hasText: `${id}:` });
  process.kill(Number(/process (\d+)/.exec(await item.textContent())[1]), 'SIGKILL');
  await expect(item).toHaveText(/not running.*last known state/);
  await expect(page.locator('.stage-figure')).toContainText('not running');
  await expect(sentence).toHaveText(new RegExp(`^(?!${id})n\\d leads term`));
  await expect(leader).toHaveText([new RegExp(`^(?!${id})`)]);
  await expect(page.locator('main')).not.toContainText(/crashed|paused/);
  await expectAccessible(page);

  // The tab is hidden when the page next looks. It asks nothing then, and afterwards begins anew, without times.
  const hideOnce = () =>
    void Object.defineProperty(document, 'hidden', { configurable: true, get: () => delete document.hidden });
  await Promise.all([page.waitForRequest(/nodes\.json\??$/), page.evaluate(hideOnce)]);

  await page.route(/nodes\.json/, (route) => route.abort());
  await expect(sentence).toContainText('The cluster command is not responding');
  await expect(page.locator('.stage')).toBeHidden();
  await page.unroute(/nodes\.json/);
  await expect(item).toHaveText(/not running.*state not known/);

  const other = nodes.find((node) => node.id !== id);
  await page.goto(await start('--watch', `n9=${other.address}`));
  await expect(sentence).toHaveText(`n9 cannot be watched: ${other.id} is listening at its address.`);
});

test('without the program, the page says what it needs', async ({ page, pageErrors }) => {
  pageErrors.allow(/nodes\.json/);
  await Promise.all([page.waitForResponse(/nodes\.json/), page.goto('cluster/')]);
  await expect(page.locator('.sentence')).toContainText('run “raft-playground cluster”');
  await expect(page.locator('main header')).toBeHidden();
});

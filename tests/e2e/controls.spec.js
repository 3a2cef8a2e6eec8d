// Play, single events, speed, the form in the header, errors, and what happens after a panic.

import { expect, expectAccessible, test } from './fixtures.js';
import {
  findInRing,
  openPage,
  openTab,
  pause,
  playButton,
  readView,
  timeline,
  waitForLeader,
  waitFrames,
} from './page.js';

const SETTINGS_ERROR = '#settings-error';

test('"Next event" is one event, and time stands still after it', { tag: '@firefox' }, async ({ page }) => {
  await openPage(page);
  await pause(page);
  const before = await readView(page, 'steps');
  await page.getByRole('button', { name: 'Next event' }).click();
  expect(await readView(page, 'steps')).toBe(before + 1);
  await page.keyboard.press('s');
  expect(await readView(page, 'steps')).toBe(before + 2);
  await page.keyboard.press('Escape');
  await page.keyboard.press('ArrowRight');
  expect(await readView(page, 'steps')).toBe(before + 3);
  await waitFrames(page, 2);
  const time = await page.locator('.time').textContent();
  await waitFrames(page, 10);
  expect(await page.locator('.time').textContent()).toBe(time);
  expect(await readView(page, 'steps')).toBe(before + 3);
});

test('arrow keys in the ring select nodes', async ({ page }) => {
  await openPage(page);
  await pause(page);
  const before = await readView(page, 'steps');
  await page.keyboard.press('1');
  await page.keyboard.press('ArrowRight');
  await expect(page.locator('.inspector h2')).toHaveText('n2');
  expect(await readView(page, 'steps')).toBe(before);
});

test('the same seed gives the same run', async ({ page }) => {
  /** @type {string[]} */
  const hashes = [];
  for (let run = 0; run < 2; run += 1) {
    await openPage(page, '?seed=42');
    await pause(page);
    // The page has played for an unknown time. Now it starts again.
    await page.getByRole('button', { name: 'Restart' }).click();
    for (let step = 0; step < 60; step += 1) await page.keyboard.press('s');
    expect(await readView(page, 'steps')).toBe(60);
    hashes.push(await readView(page, 'hash'));
  }
  expect(hashes[0]).toBe(hashes[1]);
});

test('keys and a slider change the speed from 1/1000 to 10', async ({ page }) => {
  await openPage(page);
  const speed = page.getByRole('slider', { name: /Speed/ });
  await expect(speed).toHaveAttribute('aria-valuetext', '1/20 of real time');
  await page.keyboard.press(']');
  await expect(speed).toHaveAttribute('aria-valuetext', '1/10 of real time');
  for (let i = 0; i < 9; i += 1) await page.keyboard.press(']');
  await expect(speed).toHaveAttribute('aria-valuetext', '10 × real time');
  await speed.focus();
  await page.keyboard.press('Home');
  await expect(speed).toHaveAttribute('aria-valuetext', '1/1000 of real time');
});

test('a wrong seed or size is an error, and the cluster continues', async ({ page }) => {
  await openPage(page, '?speed=1');
  await waitForLeader(page);
  const seed = page.getByLabel('Seed', { exact: true });
  const nodes = page.getByLabel('nodes', { exact: true });
  const error = page.locator(SETTINGS_ERROR);
  for (const text of ['banana', '99999999999999999999999']) {
    await seed.fill(text);
    await seed.press('Enter');
    await expect(error).toContainText(/seed/i);
  }
  await waitForLeader(page);
  await seed.fill('7');
  await nodes.fill('12');
  await seed.press('Enter');
  await expect(error).toContainText('1 to 9');
  expect(await readView(page, 'nodes')).toHaveLength(5);
  await nodes.fill('9');
  await seed.press('Enter');
  await expect(error).toBeEmpty();
  expect(await readView(page, 'nodes')).toHaveLength(9);
  expect(await readView(page, 'seed')).toBe('7');
  await expect(page).toHaveURL(/seed=7/);
});

test('a URL with wrong values opens with the defaults and an error', async ({ page }) => {
  await openPage(page, '?seed=banana&nodes=77&protocol=zab');
  await expect(page.locator(SETTINGS_ERROR)).toContainText('“banana”');
  await expect(page.locator(SETTINGS_ERROR)).toContainText('“zab” is not a protocol');
  expect(await readView(page, 'nodes')).toHaveLength(5);
});

test('after an error a form keeps what the user has typed', async ({ page }) => {
  await openPage(page);
  await page.keyboard.press('c');
  const key = page.getByLabel('key', { exact: true });
  await key.fill('two words');
  await page.getByRole('button', { name: 'Send', exact: true }).click();
  await expect(page.locator('.request [role=alert]')).toContainText('two words');
  await expect(key).toHaveValue('two words');
  const panel = await openTab(page, 'Network');
  const latency = panel.locator('[name="latency"]');
  await latency.fill('soon');
  await page.getByRole('button', { name: 'Apply to all links' }).click();
  await expect(panel.getByRole('alert').last()).toContainText('soon');
  await expect(latency).toHaveValue('soon');
  await latency.fill('30ms..40ms');
  await page.getByRole('button', { name: 'Apply to all links' }).click();
  await expect.poll(async () => (await readView(page, 'network')).latency).toBe('30ms..40ms');
});

test('after a panic there is a report, and the cluster can start again', { tag: '@firefox' }, async ({ page }) => {
  await openPage(page, '?seed=7&speed=1');
  await page.keyboard.press('2');
  await page.keyboard.press('x');
  await expect.poll(async () => (await readView(page, 'nodes'))[1].up).toBe(false);
  await page.evaluate(() => {
    const { prototype } = /** @type {any} */ (window).raftPlayground.wasm.coreClass();
    const { start_seek: original } = prototype;
    prototype.start_seek = () => {
      prototype.start_seek = original;
      throw new WebAssembly.RuntimeError('unreachable');
    };
  });
  await expect(page.getByRole('alertdialog')).toContainText('has stopped');
  const report = page.getByLabel('Seed and steps');
  for (const part of [/unreachable/, /seed=7/, /crash n2/]) await expect(report).toHaveValue(part);
  await page.getByRole('button', { name: 'Start again' }).click();
  await expect(page.getByRole('alertdialog')).toBeHidden();
  await waitForLeader(page);
});

test('a violation pauses time and is read aloud', async ({ page }) => {
  await openPage(page, '?seed=7&speed=1');
  await waitForLeader(page);
  await page.evaluate(() => {
    const { prototype } = /** @type {any} */ (window).raftPlayground.wasm.coreClass();
    const { view } = prototype;
    const violation = {
      invariant: 'election-safety',
      sentence: 'At most one leader can be elected in a given term.',
      section: 'Raft §5.2',
      text: 'n1 and n3 both lead in term 2',
      claims: [
        { node: 'n3', value: 'leads term 2' },
        { node: 'n1', value: 'leads term 2' },
        { node: 'n2', slot: 1, value: 'nothing' },
      ],
      at: 1,
    };
    prototype.view = function (/** @type {number | undefined} */ from) {
      return { ...view.call(this, from), violation };
    };
  });
  const alert = page.getByRole('alert').filter({ hasText: 'Violation:' });
  await expect(alert).toContainText('n1 and n3 both lead in term 2');
  await expect(alert.getByRole('link')).toHaveAttribute('href', 'https://raft.github.io/raft.pdf');
  await expect(page.locator('.ring .contradiction-mark')).toHaveCount(3);
  await expect(findInRing(page, /^n3.*; contradiction: leads term 2$/)).toBeVisible();
  await expect(page.locator('.logs .name.contradiction')).toHaveText(['n1', 'n2', 'n3']);
  await expect(page.locator('.logs td.contradiction')).toHaveCount(1);
  await expect(playButton(page, 'Play')).toBeVisible();
  await expectAccessible(page);
  await page.keyboard.press(' ');
  await expect(playButton(page, 'Pause')).toBeVisible();
  await expect(alert).toBeVisible();
});

test('the list of events follows its end until the user scrolls up', { tag: '@firefox' }, async ({ page }) => {
  await openPage(page, '?traffic=on');
  await pause(page);
  const list = page.getByRole('list', { name: 'Events' });
  const distanceToEnd = () => list.evaluate((ol) => Math.round(ol.scrollHeight - ol.scrollTop - ol.clientHeight));
  // In some frames many events happen: the list grows before the browser reports that it has scrolled.
  await page.evaluate(async () => {
    const { session } = /** @type {any} */ (window).raftPlayground;
    for (let i = 0; i < 40; i += 1) {
      for (let events = i % 8; events >= 0; events -= 1) session.travel('event');
      await new Promise(requestAnimationFrame);
    }
  });
  await expect.poll(distanceToEnd).toBeLessThan(3);

  await openTab(page, 'Clients');
  await openTab(page, 'Events');
  await expect.poll(distanceToEnd).toBeLessThan(3);

  await page.keyboard.press('Escape');
  await list.evaluate((ol) => ol.scrollBy(0, -90));
  await waitFrames(page, 3);
  const top = await list.evaluate((ol) => ol.scrollTop);
  for (let i = 0; i < 20; i += 1) await page.keyboard.press('s');
  await waitFrames(page, 3);
  expect(await list.evaluate((ol) => ol.scrollTop)).toBe(top);
  await list.evaluate((ol) => ol.scrollTo(0, ol.scrollHeight));
  await waitFrames(page, 3);
  for (let i = 0; i < 20; i += 1) await page.keyboard.press('s');
  await expect.poll(distanceToEnd).toBeLessThan(3);
});

test('a long run does not fill the page with elements', async ({ page }) => {
  await openPage(page, '?traffic=on&speed=10');
  const countElements = () => page.evaluate(() => document.querySelectorAll('*').length);
  const readEventCount = () => readView(page, 'event_count');
  await expect.poll(readEventCount).toBeGreaterThan(1_000);
  await expect(timeline(page)).toBeVisible();
  await waitFrames(page, 10);
  const [elements, events] = [await countElements(), await readEventCount()];
  await expect.poll(readEventCount).toBeGreaterThan(2 * events);
  expect(await countElements()).toBeLessThan(elements + 400);
});

test('the form suggests another key after each write', async ({ page }) => {
  await openPage(page, '?speed=1');
  await waitForLeader(page);
  await page.keyboard.press('c');
  const key = page.getByLabel('key', { exact: true });
  const first = await key.inputValue();
  await page.getByRole('button', { name: 'Send', exact: true }).click();
  await expect.poll(async () => (await readView(page, 'clients'))[0].last?.text).toContain(`put ${first} `);
  await expect(key).not.toHaveValue(first);
});

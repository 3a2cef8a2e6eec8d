// Play, single events, speed, the form that starts a cluster, errors, and what happens after a panic.

import { expect, test } from './fixtures.js';
import {
  button,
  clientRow,
  findInRing,
  openPage,
  openPaused,
  openSection,
  openTab,
  playButton,
  press,
  readMoment,
  readView,
  runFor,
  timeline,
  waitFrames,
} from './page.js';

test('a step pauses time, and keys and a list change the speed from 1/1000 to 10', async ({ page }) => {
  await openPage(page, '?view=lab&picture=ring');
  await press(page, 's');
  await expect(playButton(page, 'Play')).toBeVisible();
  const readTime = async () => [await page.locator('.time').textContent(), await readView(page, 'steps')];
  const time = await readTime();
  await waitFrames(page, 10);
  expect(await readTime()).toEqual(time);

  const list = page.locator('.lab-bar').getByRole('combobox', { name: 'Speed' });
  const speed = list.locator('option:checked');
  await expect(speed).toHaveText('1/20 real time');
  await press(page, ']');
  await expect(speed).toHaveText('1/10 real time');
  await press(page, ...']'.repeat(9));
  await expect(speed).toHaveText('10× real time');
  await list.selectOption({ index: 0 });
  expect(await page.evaluate(() => window.raftPlayground.player.clock.speed)).toBe(1 / 1000);
});

test('wrong settings in the URL or in the form are errors, and "Start over" repeats a run', async ({ page }) => {
  await openPaused(page, 'seed=banana&nodes=77&protocol=zab');
  await expect(page.locator('.lab-top .error')).toContainText('“banana”');
  await expect(page.locator('.lab-top .error')).toContainText('Unknown protocol “zab”');
  const form = await openSection(page, 'Cluster');
  const [seed, nodes] = ['Seed', 'Servers'].map((label) => form.getByLabel(label, { exact: true }));
  const error = form.getByRole('alert');
  expect(await readView(page, 'nodes')).toHaveLength(5);
  const moment = await readMoment(page);
  await button(form, 'Start over').click();
  await expect.poll(() => readView(page, 'steps')).toBe(0);
  await runFor(page, 500 - (await readView(page, 'now')) / 1000);
  expect(await readMoment(page)).toEqual(moment);

  for (const [seedText, nodesText, sentence] of [
    ['banana', '5', /seed/i],
    ['7', '12', '1 to 9'],
    ['9'.repeat(23), '5', /seed/i],
  ]) {
    await seed.fill(seedText);
    await nodes.fill(nodesText);
    await seed.press('Enter');
    await expect(error).toContainText(sentence);
  }
  expect(await readMoment(page)).toEqual(moment);
  await seed.fill('7');
  await nodes.fill('9');
  await seed.press('Enter');
  await expect(error).toBeEmpty();
  expect(await readView(page, 'nodes')).toHaveLength(9);
  expect(await readView(page, 'seed')).toBe('7');
  await expect(page).toHaveURL(/seed=7/);
});

test('the request form replaces only its own suggestions and what has been sent', async ({ page }) => {
  await openPaused(page);
  await page.keyboard.press('c');
  const field = page.getByLabel('Request', { exact: true });
  await expect(field).toBeFocused();
  const suggestion = await field.inputValue();
  await field.fill(suggestion);
  await button(page, 'Send').click();
  await expect(field).toHaveValue(suggestion);

  const chooseForClient = async (item) => {
    await page
      .locator('.lab')
      .getByRole('button', { name: /^client 1\b/i })
      .press('Enter');
    await page.getByRole('menuitem', { name: item, exact: true }).click();
  };
  await field.fill('color=red');
  for (const [item, request] of [
    ['Write…', 'color=red'],
    ['Delete…', 'delete color'],
    ['Read…', 'color=?'],
    ['Write…', 'color=red'],
  ]) {
    await chooseForClient(item);
    await expect(field).toBeFocused();
    await expect(field).toHaveValue(request);
  }
  await field.press('Enter');
  await chooseForClient('Write…');
  await expect(field).toHaveValue(/^\w=\d+$/);
});

test('a form suggests another key after a write, and keeps what was typed after an error', async ({ page }) => {
  await openPaused(page);
  await page.keyboard.press('c');
  const key = page.getByLabel('Request', { exact: true });
  await expect(key).toBeFocused();
  const first = await key.inputValue();
  await button(page, 'Send').click();
  await runFor(page);
  await expect(clientRow(page, 'client 1')).toContainText(`${first} → OK`);
  await expect(key).not.toHaveValue(first);
  await key.fill('two words=1');
  await button(page, 'Send').click();
  await expect(page.locator('.request [role=alert]')).toContainText('two words');
  await expect(key).toHaveValue('two words=1');
  const panel = await openSection(page, 'Network');
  const latency = panel.locator('[name="latency"]');
  await latency.fill('soon');
  await page.getByRole('button', { name: 'Apply to all links' }).click();
  await expect(panel.getByRole('alert').last()).toContainText('soon');
  await expect(latency).toHaveValue('soon');
  await latency.fill('30ms..40ms');
  await page.getByRole('button', { name: 'Apply to all links' }).click();
  await expect.poll(async () => (await readView(page, 'network')).latency).toBe('30ms..40ms');
});

test('after a panic there is a report, and the cluster can start again', async ({ page, pageErrors }) => {
  pageErrors.allow(/capacity overflow/);
  await openPage(page, '?seed=7&speed=1');
  await press(page, '2', 'x');
  await expect.poll(async () => (await readView(page, 'nodes'))[1].up).toBe(false);
  await page.evaluate(() => {
    const { Playground } = window.raftPlayground.session.wasm;
    const { prototype } = Playground;
    const { start_seek: original } = prototype;
    prototype.start_seek = () => {
      prototype.start_seek = original;
      // A real panic: no `Vec` can hold a list of this length.
      const { from } = Array;
      Array.from = () => {
        Array.from = from;
        return { length: 2 ** 30, 0: [] };
      };
      Playground.open([]);
    };
  });
  await expect(page.getByRole('alertdialog')).toContainText('has stopped');
  const report = page.getByLabel('Settings and steps');
  for (const part of [/capacity overflow/, /seed=7/, /crash n2/]) await expect(report).toHaveValue(part);
  await page.getByRole('button', { name: 'Start again' }).click();
  await expect(page.getByRole('alertdialog')).toBeHidden();
  await expect(findInRing(page, /^n\d, leader/)).toBeVisible();
});

test('the list of events follows its end until the user scrolls up', { tag: '@firefox' }, async ({ page }) => {
  await openPaused(page, 'traffic=on', 0);
  const list = (await openSection(page, 'List')).getByRole('list', { name: 'Events' });
  const distanceToEnd = () => list.evaluate((ol) => Math.round(ol.scrollHeight - ol.scrollTop - ol.clientHeight));
  // In some frames many events happen: the list grows before the browser reports that it has scrolled.
  const playFrames = (count) =>
    page.evaluate(async (frames) => {
      for (let i = 0; i < frames; i += 1) {
        for (let events = i % 8; events >= 0; events -= 1) window.raftPlayground.session.travel('event');
        await new Promise(requestAnimationFrame);
      }
    }, count);
  await playFrames(24);
  await expect.poll(distanceToEnd).toBeLessThan(3);

  await openTab(page, 'Clients');
  await openTab(page, 'Events');
  await expect.poll(distanceToEnd).toBeLessThan(3);

  await page.keyboard.press('Escape');
  await list.evaluate((ol) => ol.scrollBy(0, -90));
  await waitFrames(page, 3);
  const row = await list.evaluateHandle((ol) => ol.lastElementChild);
  const { y } = await row.boundingBox();
  await playFrames(8);
  await waitFrames(page, 3);
  expect(await distanceToEnd()).toBeGreaterThan(100);
  expect((await row.boundingBox()).y).toBeCloseTo(y, -1);
  await list.evaluate((ol) => ol.scrollTo(0, ol.scrollHeight));
  await waitFrames(page, 3);
  await playFrames(8);
  await expect.poll(distanceToEnd).toBeLessThan(3);
});

test('a long run does not fill the page with elements', async ({ page }) => {
  await openPaused(page, 'traffic=on&tab=events', 5000);
  await expect(timeline(page)).toBeVisible();
  const playAndCount = () =>
    page.evaluate(async () => {
      const { session, player } = window.raftPlayground;
      for (let i = 0; i < 10; i += 1) {
        await player.travel(() => session.seekTime(player.now + 500_000));
        for (let frame = 0; frame < 3; frame += 1) await new Promise(requestAnimationFrame);
      }
      return document.querySelectorAll('*').length;
    });
  const elements = await playAndCount();
  expect(await readView(page, 'event_count')).toBeGreaterThan(1000);
  await runFor(page, 5000);
  expect(await playAndCount()).toBeLessThan(elements + 400);
});

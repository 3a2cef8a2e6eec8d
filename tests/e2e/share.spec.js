// Links and files bring back the same moment, and a reload loses nothing.

import { readFileSync } from 'node:fs';
import { encodeLink } from '../../www/core/session/share-link.js';
import { expect, expectAccessible, test } from './fixtures.js';
import {
  copyLink,
  openPaused,
  openShareDialog,
  playButton,
  press,
  readMoment,
  readView,
  runFor,
  waitFrames,
  waitUntilReady,
} from './page.js';

/** A run with a leader that has restarted, paused. */
async function openRun(page) {
  const leader = await openPaused(page, 'seed=5');
  await press(page, 'r', 'Shift+ArrowRight');
  return leader;
}

test('a link opens the same moment, paused', { tag: '@firefox' }, async ({ page, context }) => {
  await openRun(page);
  const moment = await readMoment(page);
  const link = await copyLink(page);
  expect(link.length).toBeLessThan(2000);
  const other = await context.newPage();
  await other.goto(`${link}).`);
  await waitUntilReady(other);
  await expect.poll(() => readMoment(other)).toEqual(moment);
  await expect(playButton(other, 'Play')).toBeVisible();
  await waitFrames(other, 5);
  expect(await readMoment(other)).toEqual(moment);
  const notice = other.locator('.lab-top .error');
  await expect(notice).toHaveText('');

  // Links of older versions have no hash.
  const oldLink = await encodeLink('seed = 5\ntraffic = false\nopens_at = "0ms#0"\n');
  await other.evaluate((hash) => void (location.hash = hash), oldLink);
  await expect(notice).toContainText('saved by an older version');
});

test('a long travel shows its progress and can be cancelled', async ({ page }) => {
  await openPaused(page);
  const moment = await readMoment(page);
  const link = await encodeLink('seed = 9\nopens_at = "3600s"\ntraffic = true\n');
  await page.evaluate((hash) => void (location.hash = hash), link);
  const dialog = page.getByRole('dialog', { name: 'Simulating…' });
  await expect(dialog.getByRole('progressbar')).toBeVisible();
  await dialog.getByRole('button', { name: 'Cancel' }).click();
  await expect(page.getByRole('dialog')).toBeHidden();
  expect(await readMoment(page)).toEqual(moment);

  await page.evaluate(() => void window.raftPlayground.session.seekTime(3600e6));
  await dialog.getByRole('button', { name: 'Cancel' }).click();
  await expect(page.getByRole('dialog')).toBeHidden();
  expect(await readMoment(page)).toEqual(moment);
  expect((await readView(page, 'timeline')).live).toBe(true);
});

test('damaged and newer links have different errors, and the page opens', async ({ page }) => {
  const link = `/?speed=1/1000${await encodeLink('seed = 5\ntraffic = false\n')}`;
  for (const [wrongLink, error] of [
    [link.slice(0, -9), /damaged/],
    [link.replace('#v1.', '#v7.'), /newer/],
  ]) {
    await page.goto('about:blank');
    await page.goto(wrongLink);
    const dialog = page.getByRole('dialog', { name: 'Share and open' });
    await expect(dialog.getByRole('alert')).toContainText(error);
    expect(await readView(page, 'nodes')).toHaveLength(5);
  }
});

test(
  'a run can be saved as a file, and opened with a button or by dropping it',
  { tag: '@firefox' },
  async ({ page, browserName }) => {
    await openRun(page);
    const moment = await readMoment(page);
    const dialog = await openShareDialog(page);
    await expectAccessible(page, { include: 'dialog[open]' });
    const text = await dialog.locator('[name="script"]').inputValue();
    expect(text).toContain('crash n');
    const save = dialog.getByRole('button', { name: 'Save as file' });
    if (browserName === 'chromium') {
      const [download] = await Promise.all([page.waitForEvent('download'), save.click()]);
      expect(download.suggestedFilename()).toMatch(/\.toml$/);
      const [scenario, session] = readFileSync(await download.path(), 'utf8').split('\n# Session: ');
      expect([scenario, JSON.parse(session).format]).toEqual([text, 2]);
    } else {
      // Firefox does not report downloads to the test.
      await save.click();
    }
    await expect(dialog).toContainText(/Saved as .*\.toml, with all versions/);
    await page.keyboard.press('Escape');

    await expect(dialog).toBeHidden();
    await runFor(page);
    const secondDialog = await openShareDialog(page);
    const [chooser] = await Promise.all([
      page.waitForEvent('filechooser'),
      secondDialog.getByRole('button', { name: 'Open a file…' }).click(),
    ]);
    await chooser.setFiles({ name: 'run.toml', mimeType: 'text/plain', buffer: Buffer.from(text) });
    await expect(secondDialog).toBeHidden();
    expect(await readMoment(page)).toEqual(moment);

    await runFor(page);
    await page.evaluate((content) => {
      const data = new DataTransfer();
      data.items.add(new File([content], 'run.toml', { type: 'text/plain' }));
      const send = (type) =>
        document.body.dispatchEvent(new DragEvent(type, { dataTransfer: data, bubbles: true, cancelable: true }));
      send('dragenter');
      send('dragover');
      send('drop');
    }, text);
    await expect.poll(() => readMoment(page)).toEqual(moment);
  },
);

test(
  'a reload keeps the run with its branches, and a damaged copy is not lost',
  { tag: '@firefox' },
  async ({ page }) => {
    const leader = await openRun(page);
    await press(page, 'Shift+ArrowLeft', 'Shift+ArrowLeft');
    await page.keyboard.press(leader === 'n1' ? '2' : '1');
    await page.keyboard.press('z');
    expect((await readView(page, 'timeline')).branches).toBe(2);
    const moment = await readMoment(page);
    await page.reload();
    await waitUntilReady(page);
    await expect.poll(() => readMoment(page)).toEqual(moment);
    await expect.poll(async () => (await readView(page, 'timeline')).branches).toBe(2);

    await page.evaluate(() => {
      addEventListener('pagehide', () => localStorage.setItem('raft-playground.work', '{"format":1,"sa'));
    });
    await page.reload();
    await expect(page.locator('.lab-top .error')).toContainText('still in this browser’s storage');
    const backups = await page.evaluate(() =>
      Object.keys(localStorage).filter((key) => key.startsWith('raft-playground.work.aside')),
    );
    expect(backups).toHaveLength(1);
  },
);

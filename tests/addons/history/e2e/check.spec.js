// The dialog "Check a history". tests/addons/history/unit/history-file.test.js has the files and the windows.

import { readFileSync } from 'node:fs';
import { expect, expectAccessible, test } from '../../../e2e/fixtures.js';
import { openPaused, readSession } from '../../../e2e/page.js';

const event = (process, type, f, value) => `{:process ${process}, :type :${type}, :f :${f}, :value ${value}}\n`;
const request = (process, f, value) =>
  event(process, 'invoke', f, f === 'read' ? 'nil' : value) + event(process, 'ok', f, value);
const STALE_READ =
  request(1, 'write', '"<b>old"') +
  request(1, 'write', 2) +
  request(2, 'read', 2).repeat(200) +
  request(3, 'read', '"<b>old"');

test('a dropped history is judged, drawn and saved, and stays on the device', async ({ page, context }) => {
  await openPaused(page);
  const runId = await readSession(page, 'runId');
  const sent = [];
  context.on('request', (each) => sent.push(each));
  await page.evaluate((text) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], 'stale.edn'));
    document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
  }, STALE_READ);
  const dialog = page.getByRole('dialog', { name: 'Check a history' });
  await expect(dialog.locator('.judgement')).toContainText('Not linearizable');
  const bars = dialog.locator('.bar.contradiction');
  await expect(bars.last()).toContainText('read → "<b>old"');
  for (const bar of await bars.all()) await expect(bar).toBeInViewport({ ratio: 0.9 });
  await expect(dialog.locator('.request-lines')).toContainText('lines 405 and 406');
  await expectAccessible(page, { include: 'dialog[open]' });

  const save = async (type) => {
    const [download] = await Promise.all([page.waitForEvent('download'), dialog.getByText(`Save as ${type}`).click()]);
    return readFileSync(await download.path(), 'latin1');
  };
  const picture = await save('SVG');
  expect(picture).toContain('stale.edn: not linearizable');
  expect(picture).toContain('&lt;b&gt;old');
  expect(picture).not.toMatch(/class=|var\(/);
  expect((await save('PNG')).slice(1, 4)).toBe('PNG');

  const fetched = sent.filter((each) => each.url().startsWith('http'));
  expect(fetched.some((each) => each.url().endsWith('.wasm'))).toBe(true);
  for (const each of fetched) expect(`${each.method()} ${each.url()}`).toMatch(/^GET [^?]+\.(js|css|wasm)$/);
  await page.keyboard.press('Escape');
  expect(await readSession(page, 'runId')).toBe(runId);
});

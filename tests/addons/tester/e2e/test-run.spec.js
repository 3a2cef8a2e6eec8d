// The page that plays a saved run of `raft-playground test`. src/addons/tester/checker/show/tests.rs has the scenes and
// the damaged files.

import { readFileSync } from 'node:fs';
import { expect, expectAccessible, test } from '../../../e2e/fixtures.js';
import { openPaused } from '../../../e2e/page.js';

const SAVED = readFileSync(new URL('../saved-run-1/run.json', import.meta.url), 'utf8');

const LATE_APPEND = readFileSync(new URL('../saved-run-2/run.json', import.meta.url), 'utf8');

const drop = (page, text) =>
  page.evaluate((content) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([content], 'run.json'));
    document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
  }, text);

test('a dropped run opens at its finding, and Next plays the proof', { tag: '@firefox' }, async ({ page }) => {
  const [{ text: finding, messages }] = JSON.parse(SAVED).findings;
  await openPaused(page);
  await drop(page, SAVED.replace('"output":[', '"output":["<b>printed</b>",'));
  await page.waitForURL(/test\.html/);
  const [sentence, side] = [page.locator('.sentence'), page.locator('.stage-side')];
  const open = (name) => side.getByRole('button', { name, exact: true }).click();
  await expect(sentence).toHaveText(finding);
  await expect(page.getByText('inferred from the messages')).toBeVisible();
  await expect(side.getByRole('group', { name: 'output' })).toContainText('<b>printed</b>');
  await expect(side.locator('summary:visible')).toHaveCount(messages.length);
  for (const link of await side.getByRole('link').all()) {
    await expect(await page.request.get(await link.evaluate(({ href }) => href))).toBeOK();
  }
  await expectAccessible(page);

  await page.keyboard.press('ArrowRight');
  await expect(sentence).toContainText('It begins earlier');
  await side.locator('[aria-current] summary').click();
  await expect(side.locator('[aria-current] pre')).toContainText('"type": "append_entries"');
  await open('Rules');
  await expect(side.locator('.rules-open .is-lit')).toContainText('On disk');

  await open('Diagram');
  await expect(side.locator('.diagram-sentence')).toContainText('receives AppendEntries');
  await side.getByRole('slider').press('Home');
  await expect(sentence).toHaveText('The test starts n1, n2 and n3.');
  await side.getByLabel('Whole run').check();
  await page.getByRole('button', { name: 'Next' }).click();
  await expect(sentence).toContainText('for its vote in term 1');

  await page.reload();
  await expect(sentence).toHaveText(finding);
  await drop(page, SAVED.slice(0, 2000));
  await expect(page.getByRole('alert')).toContainText('“run.json” is damaged');
});

test('a late message is listed where it arrives, and stays in sight at the end of its scene', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/test.html');
  await page.getByLabel('A saved run').setInputFiles({
    name: 'run.json',
    mimeType: 'application/json',
    buffer: Buffer.from(LATE_APPEND),
  });
  const evidence = page.locator('.messages:visible li');
  await expect(evidence).toHaveText([/entries 2 to 3/, /accepts/, /entry 2\.\s+Late: it was sent at/, /its vote/]);

  await page.locator('.scene-track > *').nth(-2).click();
  await expect(page.locator('.sentence')).toContainText('late: a newer one has overtaken it');
  await expect(evidence.nth(2)).toHaveAttribute('aria-current', 'step');
  await expect(page.locator('.stage .message.ended')).toContainText('entry 2');
  await expect(page.locator('.stage').getByText('arrived late')).toBeInViewport({ ratio: 1 });
  await expectAccessible(page);
});

// Each way into the page reads files as people type and save them. www/test/typed-files.test.js has all spellings.
import { expect, test } from './fixtures.js';
import { openDocument, openPage, openSection, readSession } from './page.js';

/** @param {Buffer} bytes */
const drop = (page, bytes) =>
  page.evaluate(
    (numbers) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([new Uint8Array(numbers)], 'mine.toml'));
      document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
    },
    [...bytes],
  );

test('a dropped scenario and a dropped lecture open, and say what looks like a mistake', async ({ page }) => {
  await openPage(page, '?view=stage');
  await drop(page, Buffer.from(`script = '''\r\nSay “Für S1.”\r\nput c1 a "v1"\r\n'''`));
  await expect(page.getByText('Line 3: the quotation marks are treated as part of the value')).toBeVisible();
  expect((await readSession(page, 'scenario')).lines[0]).toBe('say "Für S1."');

  await drop(page, Buffer.from('\ufefftitle = “Mine”\n  [[part]]\n  scenario = "election"\n  notes = {}', 'utf16le'));
  await expect(page.getByLabel('Story').getByRole('heading', { name: 'Mine' })).toBeVisible();
  await expect(page.getByText('Did you mean note?').locator('code')).toHaveText(['notes', 'note']);
});

test('the fields of the Lab say what looks like a mistake', async ({ page }) => {
  await openPage(page, '?view=lab&picture=ring');
  await page.keyboard.press('c');
  await page.getByLabel('Request', { exact: true }).fill('<b>x>=1');
  await page.keyboard.press('Enter');
  await expect(page.getByText('is read as the request').locator('code').first()).toHaveText('<b>x>=1');

  await openSection(page, 'Network');
  await page.locator('input[name=latency]').fill('10,20ms');
  await page.keyboard.press('Enter');
  await expect(page.getByText('means exactly 10.2ms').locator('code').first()).toHaveText('10,20ms');
});

test('a misspelt story gets a suggestion', async ({ page, pageErrors }) => {
  pageErrors.allow(/elektion\.toml/);
  await openPage(page, '?view=stage&story=elektion');
  await expect(page.getByText('Did you mean election?').locator('code')).toHaveText('election');
});

test('an element reads its file in the same way', async ({ page }) => {
  const body = Buffer.from(`\ufeffscript = '''\nSay “Für S1.”\nCrash S1 # why\n'''`, 'utf16le');
  await page.route('**/mine.toml', (route) => route.fulfill({ body }));
  await openDocument(page, '<raft-playground src="mine.toml"></raft-playground>');
  await expect(page.locator('.sentence')).toHaveText('Für S1.');
});

test('of a very long script, the panel shows the lines near the next one', async ({ page }) => {
  await openPage(page, '?view=lab&picture=ring');
  await drop(page, Buffer.from(`script = '''\n${'heal\n'.repeat(10_001)}'''`));
  await expect.poll(async () => (await readSession(page, 'scenario')).lines.length).toBe(10_001);
  await openSection(page, 'Script');
  await expect(page.getByRole('list', { name: 'Script' }).getByRole('listitem')).toHaveCount(100);
});

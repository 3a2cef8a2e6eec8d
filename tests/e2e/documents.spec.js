// Figures in documents that make it hard for them: from another server, in a sandbox, with a strict policy.

import { expect, test } from './fixtures.js';
import { openDocument } from './page.js';

const POLICY =
  "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; style-src 'self'; connect-src 'self'; img-src 'self'";
const FIGURE = '<raft-playground scenario="partition" scene="3" controls="full"></raft-playground>';

const figure = (page) => page.locator('raft-playground').first();
const sentence = (page) => figure(page).locator('.sentence');

test('a figure from another server works, and so does its background worker', async ({ page, baseURL }) => {
  const other = baseURL?.replace('127.0.0.1', 'localhost');
  await page.route(`${other}**`, async (route) => {
    const url = route.request().url().replace('localhost', '127.0.0.1');
    await route.fulfill({ response: await route.fetch({ url }) });
  });
  await openDocument(
    page,
    `<raft-playground nodes="3" traffic="on" speed="1" panels="history"></raft-playground><script type="module" src="${other}raft-playground.js"></script>`,
  );
  await figure(page).getByRole('button', { name: /^n3/ }).waitFor();
  await expect(figure(page).locator('.history')).toContainText(/number \d+ in the order/);
});

test('a page that forbids WebAssembly learns what to change', { tag: '@firefox' }, async ({ page, pageErrors }) => {
  pageErrors.allow(/Security|WebAssembly|wasm/i);
  await openDocument(page, FIGURE, { 'content-security-policy': POLICY.replace(" 'wasm-unsafe-eval'", '') });
  await figure(page).getByRole('button', { name: 'Try it yourself' }).click();
  await expect(figure(page).getByRole('status')).toContainText("Add 'wasm-unsafe-eval' to script-src");
  // The figure still works.
  await figure(page).getByRole('button', { name: 'Next' }).click();
  await expect(sentence(page)).toContainText('A client sends y=3,');
});

test('a figure works in a sandboxed frame', { tag: '@firefox' }, async ({ page }) => {
  await openDocument(
    page,
    '<iframe sandbox="allow-scripts" src="/frame.html?scenario=partition&scene=3&controls=full" width="640" height="360"></iframe>',
  );
  const frame = page.frameLocator('iframe');
  await expect(frame.locator('.sentence')).toContainText('The network splits,');
  await frame.getByRole('button', { name: 'Try it yourself' }).click();
  // Only the recording has this button.
  await expect(frame.getByRole('button', { name: 'Try it yourself' })).toBeHidden();
  await frame.getByRole('button', { name: 'Next' }).click();
  await expect(frame.locator('.sentence')).toContainText('A client sends y=3,');
});

test('a frame that cannot load its scripts says why', async ({ page, pageErrors }) => {
  pageErrors.allow(/CORS|Cross-Origin|Failed to load|ERR_FAILED/i);
  await page.route('**/frame.js', (route) => route.abort());
  await openDocument(page, '<iframe sandbox="allow-scripts" src="/frame.html" width="640" height="360"></iframe>');
  await expect(page.frameLocator('iframe').locator('body')).toContainText('Access-Control-Allow-Origin');
});

// Figures in documents that make it hard for them: from another server, in a sandbox, with a strict policy.

import { expect, test } from './fixtures.js';
import { listenTo, openDocument } from './page.js';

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

test('a link shows its scene past all questions, also if a tool has made its URL absolute', async ({
  page,
  baseURL,
}) => {
  await openDocument(
    page,
    `<a href="${baseURL}document.html#überholt" data-scene="11">Here</a> <a href="other.html#überholt" data-scene="2">There</a>
    <raft-playground id="überholt" scenario="figure_8_overwritten" questions></raft-playground>`,
  );
  await page.getByRole('link', { name: 'Here', exact: true }).click();
  await expect(figure(page).locator('.bar-time')).toContainText('11 of 12');
  await page.route('**/other.html', (route) => route.fulfill({ contentType: 'text/html', body: '' }));
  await page.getByRole('link', { name: 'There' }).click();
  await expect(page).toHaveURL(/other\.html/);
});

test('a scenario that Markdown has cut at a blank line says what to do', async ({ page }) => {
  await openDocument(
    page,
    `<p><raft-playground>\nscript = '''\ntimeout n1</p>\n<p>crash n1\n'''\n</raft-playground></p>`,
  );
  await expect(figure(page).getByRole('alert')).toContainText(/ended it at a blank line.*<pre hidden>/);
});

test('ask() opens a question in a figure that has yet to load, and refuses a scene without one', async ({ page }) => {
  await openDocument(
    page,
    '<raft-playground scenario="figure_8_overwritten" questions style="margin-top: 5000px"></raft-playground>',
  );
  const refusals = await listenTo(page, 'refused');
  await figure(page).evaluate((element) => element.ask(8));
  await expect(figure(page).getByRole('button', { name: 'Yes' })).toBeFocused();
  await figure(page).evaluate((element) => element.ask(1));
  expect(await refusals()).toEqual(['This story has no question after scene “1”.']);
});

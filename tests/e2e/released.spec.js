// The pages and scripts of each release in tests/released/ still work. www/test/released.test.js has the rest.

import { readFileSync } from 'node:fs';
import { findMissing, listMembers, releasedFiles } from '../../tools/public-names.mjs';
import { expect, test } from './fixtures.js';
import { waitUntilReady } from './page.js';

test('no member of the element or of window.raftPlayground is gone, and old scripts for the console run', async ({
  page,
}) => {
  await page.goto('/');
  await waitUntilReady(page);
  const kinds = ['element', 'page', 'session', 'player', 'engine'];
  expect(findMissing(kinds, await page.evaluate(listMembers))).toEqual([]);
  for (const { path } of releasedFiles('console.js')) await page.evaluate(readFileSync(path, 'utf8'));
});

for (const { release, path } of releasedFiles('element.html')) {
  test(`a page with the element of ${release} works`, async ({ page }) => {
    await page.route('**/embedding.html', (route) => route.fulfill({ path }));
    await page.goto('/embedding.html');
    // An event that never comes must fail soon, like any other wait.
    await page.waitForFunction(() => /** @type {any} */ (window).finished);
  });
}

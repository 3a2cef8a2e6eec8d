// All tests run under the Content-Security-Policy of tools/shared/csp.mjs, and fail if it refuses something. These are
// about the policy.

import { policyFor } from '../../tools/shared/csp.mjs';
import { expect, test } from './fixtures.js';

const isError = (message) => message.type() === 'error';

test(
  'the policy refuses styles within a page, and the browser reports it as an error',
  { tag: '@firefox' },
  async ({ page, pageErrors, browserName }) => {
    pageErrors.allow(/Content.Security.Policy/);
    await page.goto('/frame.html');
    const report =
      browserName === 'firefox' ? page.context().waitForEvent('weberror') : page.waitForEvent('console', isError);
    await page.evaluate(() => document.body.setAttribute('style', 'color: red'));
    await report;
    expect(await page.evaluate(() => document.body.style.color)).toBe('');
  },
);

test('an element works in a page with a strict policy', { tag: '@firefox' }, async ({ page }) => {
  await page.route('**/strict.html', (route) =>
    route.fulfill({
      contentType: 'text/html',
      headers: { 'content-security-policy': policyFor('strict.html') },
      body: `<!doctype html><html lang="en"><title>Notes</title>
        <raft-playground scenario="partition" scene="2" controls="full"></raft-playground>
        <raft-playground nodes="3" speed="1" panels="log,events,history,plots"></raft-playground>
        <script type="module" src="/raft-playground.js"></script>`,
    }),
  );
  await page.goto('/strict.html');
  const [figure, lab] = [page.locator('raft-playground').first(), page.locator('raft-playground').last()];
  await expect(figure.locator('.sentence')).toContainText('A client stores x=1,');
  await figure.getByRole('button', { name: 'Try it yourself' }).click();
  for (const name of ['Clients', 'Events']) await lab.getByRole('tab', { name }).click();
  await expect(lab.locator('.plot-swatch').first()).toHaveAttribute('style', /--swatch: var\(--plot-0\)/);
});

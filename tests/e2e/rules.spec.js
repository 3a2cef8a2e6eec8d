// "Why?" on the stage, and the rules in a figure and in the Lab. www/test/rules.test.js and causes.test.js check what
// they say.

import { expect, expectAccessible, test } from './fixtures.js';
import { openDocument, openPage } from './page.js';
import { skipUnlessTranslated } from './translated.js';

const lit = (page) => page.locator('.rules [aria-current="step"]');

test('the stage lights the rule of each step, and the panel stands still while a scene moves', async ({ page }) => {
  await openPage(page, '?view=stage&story=log_repair&scene=4');
  await page.getByRole('button', { name: 'Why?', exact: true }).click();
  await page.getByRole('button', { name: 'Rules', exact: true }).click();
  await expect(lit(page)).toContainText('log[2].term 2 ≠ 3 ⇒ success = false');
  await expect(page.locator('.rules li.is-checked')).toHaveText([/term 4 = currentTerm 4/]);
  await expectAccessible(page, { include: '.stage-side' });
  await page.locator('.action-bar [data-do="next"]').click();
  await expect(lit(page)).toContainText('nextIndex[n3] 3 → 2');
  await expect(page.locator('.rules')).not.toHaveClass(/is-running/);

  // Until the end of the next scene, the open section and the places of its rules stay.
  const layouts = await page.locator('.rules').evaluateHandle((panel) => {
    const seen = new Set();
    const places = () => [...panel.querySelectorAll('li, button')].map((part) => part.getBoundingClientRect().top);
    const observer = new MutationObserver(() => panel.matches('.is-running') && seen.add(places().join()));
    observer.observe(panel, { subtree: true, attributes: true });
    return seen;
  });
  await page.locator('.action-bar [data-do="next"]').click();
  await expect(lit(page)).toContainText('commitIndex 0 → 3');
  expect(await layouts.evaluate((seen) => seen.size)).toBe(1);
});

test('the causes follow the scene and lead to their events, and the last rule stays lit', async ({ page }) => {
  await openPage(page, '?story=figure_8_overwritten&scene=4');
  const why = page.getByRole('button', { name: 'Why?', exact: true });
  await why.click();
  const verdict = page.locator('.explanation:not(.is-pending) .reasons li').first();
  await expect(verdict).toContainText('y=2 from term 2, is not committed');
  await expectAccessible(page, { include: '.stage-side' });
  // A crash fires no rule.
  await expect(lit(page)).toContainText('Append the entries that I lack');
  await page.locator('.action-bar [data-do="next"]').click();
  await expect(verdict).toContainText('n5 leads term 3');
  await page.locator('[data-key^="entry n3 1"]').click();
  await expect(verdict).toContainText('Entry 1 is committed');
  await page.locator('.causes li', { hasText: 'n1 appends x=1' }).getByRole('button').click();
  await expect(page.locator('.sentence')).toContainText('A client stores x=1');
  await expect(verdict).toContainText('Entry 1 is committed');
  await why.press('Escape');
  await expect(page.locator('.stage-side')).toHaveCount(0);
  await expect(why).toBeFocused();

  // The Lab has the same panel, so it must not show twice.
  await why.click();
  await page.locator('[data-place="lab"]').first().click();
  await expect(page.getByRole('tabpanel').locator('.reasons').first()).toBeVisible();
  await expect(page.locator('.stage-side')).toHaveCount(0);
});

test('a phone shows the lit rule whole, although it is among the longest', async ({ page }) => {
  skipUnlessTranslated('de', 'page', 'stage', 'why', 'rules');
  await page.setViewportSize({ width: 390, height: 844 });
  await openPage(page, '?story=partition&scene=6&lang=de');
  await page.getByRole('button', { name: 'Warum?', exact: true }).click();
  await page.getByRole('button', { name: 'Regeln', exact: true }).click();
  await expect(lit(page)).toBeInViewport({ ratio: 0.99 });
});

test('a figure has the rules in its language without the simulation, and keeps its ratio', async ({ page }) => {
  skipUnlessTranslated('de', 'stage', 'rules');
  await page.setViewportSize({ width: 900, height: 900 });
  const requests = [];
  page.on('request', (request) => requests.push(request.url()));
  await openDocument(page, '<raft-playground scenario="log_repair" scene="4" lang="de" rules></raft-playground>');
  await expect(lit(page)).toContainText('Ich lehne ab');
  expect(requests.filter((url) => url.endsWith('.wasm'))).toEqual([]);
  await page.getByRole('button', { name: 'Regeln schließen' }).click();
  await page.getByRole('button', { name: 'Regeln', exact: true }).click();
  await expect(lit(page)).toBeVisible();
  await page.locator('raft-playground').evaluate((element) => element.removeAttribute('rules'));
  await expect(page.locator('.rules')).toBeHidden();
  const { width, height } = await page.locator('raft-playground').boundingBox();
  expect(width / height).toBeCloseTo(16 / 9);
  // The buttons stand in one row, although the window is not wider than high.
  expect((await page.locator('.stage-controls').boundingBox()).height).toBeLessThan(height / 8);
});

test('the Lab lights the rule of the last event, and none for another protocol', async ({ page }) => {
  await openDocument(page, '<raft-playground nodes="3" speed="1/1000" panels="figure-2"></raft-playground>');
  await page.getByRole('button', { name: 'Next event' }).click();
  await expect(lit(page)).toContainText('become a candidate');
  await page.locator('raft-playground').evaluate((element) => {
    element.removeAttribute('nodes');
    element.setAttribute('protocol', 'multi_paxos');
  });
  await expect(page.locator('.rules')).toContainText('another protocol');
  await expect(lit(page)).toBeHidden();
});

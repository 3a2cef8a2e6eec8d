// The search field in a browser. www/test/search.test.js has what it finds, and scenarios.spec.js its use on Stories.

import { expect, expectAccessible, test } from './fixtures.js';
import { skipUnlessLessonTranslated, skipUnlessTranslated } from './translated.js';

test('the search loads when it is used, and works with keys alone', async ({ page }) => {
  const requests = [];
  page.on('request', (request) => requests.push(request.url()));
  await page.goto('/docs/embedding/mdbook.html');
  expect(requests.filter((url) => /engine|\.json/.test(url))).toEqual([]);
  const field = page.getByRole('combobox', { name: 'Search' });
  const selected = page.getByRole('option', { selected: true });

  await page.keyboard.type('/<zzzzqq>');
  await expect(page.getByRole('search')).toContainText('Nothing found for “<zzzzqq>”.');
  await page.keyboard.press('Escape');
  await expect(field).toHaveValue('');

  await page.keyboard.type('/What is a term');
  await expect(selected).toContainText('Glossary term A term is a period');
  await expectAccessible(page);
  await page.keyboard.press('ArrowDown');
  await expect(selected).toContainText('Lesson Numbering the elections');
  await expect(field).toHaveAttribute('aria-activedescendant', await selected.getAttribute('id'));
  await page.keyboard.press('Enter');
  await expect(page.getByRole('heading', { name: 'Numbering the elections' })).toBeInViewport();
});

test('in a lesson, the reader keeps their place, and a result on the same page closes the list', async ({ page }) => {
  await skipUnlessLessonTranslated('de', 'election');
  skipUnlessTranslated('de', 'search');
  await page.goto('/learn/de/election.html');
  const field = page.getByRole('combobox', { name: 'Suchen' });
  const next = page.locator('a.next');
  await next.focus();
  await page.keyboard.type('/Wahl');
  await expect(page.getByRole('option').first()).toBeInViewport();
  await page.keyboard.press('Escape');
  await expect(field).toHaveAttribute('aria-expanded', 'false');
  await expect(next).toBeFocused();
  await expect(next).toBeInViewport();

  await page.keyboard.type('/Wahl');
  await page.getByRole('option', { name: /Um Stimmen bitten/ }).click();
  await expect(page.getByRole('heading', { name: 'Um Stimmen bitten' })).toBeInViewport();
  await expect(page.getByRole('listbox')).toBeHidden();
});

// The translation: what learners see is German, and their progress counts in both languages.

import { expect, expectAccessible, test } from './fixtures.js';
import { skipQuestions } from './folds.js';
import { openPage, waitUntilReady } from './page.js';
import { CAPTIONS, isTranslated, skipUnlessLessonTranslated, skipUnlessTranslated } from './translated.js';

const sentence = (page) => page.locator('.sentence');

test('a German lesson answers in German, and counts in the English list, too', async ({ page }) => {
  await skipUnlessLessonTranslated('de', 'majority');
  skipUnlessTranslated('de', 'course', 'stories', 'scene-table', 'protocol-words');
  await page.goto('/learn/de/majority.html');
  await skipQuestions(page);
  const question = page.locator('fieldset[data-question]').first();
  await question.locator('[data-is-right=true]').click();
  await expect(question.getByRole('status')).toContainText('Richtig. ');

  const figure = page.locator('raft-playground').first();
  await figure.scrollIntoViewIfNeeded();
  // The picture in the figure has the German sentence of its first scene.
  await expect(figure.locator('.sentence')).toHaveText(await figure.locator('img').getAttribute('alt'));
  await expect(figure.getByRole('table')).toContainText('Amtszeit');

  await page.getByRole('link', { name: 'English' }).click();
  await expect(page).toHaveURL(/\/learn\/majority\.html$/);
  await expect(page.locator('html')).toHaveAttribute('lang', 'en');
  await page.goto('/learn/');
  await expect(page.locator('[data-lesson=majority]')).toContainText('1 of');
});

test('an exercise is the same in both languages', async ({ page }) => {
  skipUnlessTranslated('de', 'course', 'exercises', 'names');
  await page.goto('/learn/de/practice.html?kind=who-can-win&level=2&seed=7');
  await page.getByRole('checkbox', { name: 'n1' }).check();
  await page.getByRole('button', { name: 'Prüfen' }).click();
  await expect(page.getByText('Nein. n1 und n3 stimmen für n1, aber nötig sind 3.')).toBeVisible();
  await page.getByRole('link', { name: 'English' }).click();
  await expect(page).toHaveURL(/\/learn\/practice\.html\?format=1&kind=who-can-win&level=2&seed=7$/);
});

test('?lang=de shows a German stage, also for what the user does', async ({ page }) => {
  skipUnlessTranslated('de', ...CAPTIONS, 'page', 'stage', 'stories');
  await openPage(page, '?lang=de&view=stage&story=election');
  await expect(page.locator('html')).toHaveAttribute('lang', 'de');
  await expect(sentence(page)).toContainText('Fünf Server');
  await expect(page.getByRole('link', { name: 'Lernen' })).toHaveAttribute('href', './learn/de/');
  await expectAccessible(page);

  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page, '?lang=de&story=election&scene=100');
  await page.getByRole('button', { name: 'Leader-Absturz' }).click();
  await expect(sentence(page)).toContainText('ist Leader mit 4 von 5 Servern');
});

test.describe('in a German browser', () => {
  test.use({ locale: 'de-CH' });
  test('the first visit is German, unless the address says otherwise', async ({ page }) => {
    await page.goto('/');
    await waitUntilReady(page);
    await expect(page.locator('html')).toHaveAttribute('lang', 'de');
    if (isTranslated('de', 'front-page', 'page', 'site', 'stories')) {
      await expect(page.getByText('Wie sich fünf Server')).toBeVisible();
      await expect(page.locator('.callout')).toContainText('Der Leader stürzt ab');
    }
    await openPage(page, '?lang=en');
    await expect(page.getByText('How five servers')).toBeVisible();
  });
});

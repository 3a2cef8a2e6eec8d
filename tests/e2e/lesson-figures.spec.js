// The text of a lesson and its figures work together. The tests find their places in the text, so that it can change.

import { readFileSync, readdirSync } from 'node:fs';
import { filesOfLesson, lessonSizes } from '../../tools/lessons/lesson-sizes.mjs';
import { expect, expectAccessible, test } from './fixtures.js';
import { skipQuestions } from './folds.js';
import { skipUnlessLessonTranslated, skipUnlessTranslated } from './translated.js';

test.beforeEach(({ page }) => page.emulateMedia({ reducedMotion: 'reduce' }));

/** A card, and later a link to a scene. */
const CARD_AND_LINK = /data-asks.*data-scene/s;

/** Opens the first passage of the course that names servers, and has a link which passes a question. */
async function openPassage(page) {
  const read = (file) => readFileSync(`dist/learn/${file}`, 'utf8');
  const [file, id] = readdirSync('dist/learn')
    .filter((each) => each.endsWith('.html'))
    .flatMap((each) =>
      read(each)
        .split('<div class="passage')
        .filter((html) => CARD_AND_LINK.test(html) && html.split('<span class="name').length > 6)
        .map((html) => [each, /id="(figure-\d+)"/.exec(html)[1]]),
    )[0];
  await page.goto(`/learn/${file}`);
  await skipQuestions(page);
  const passage = page.locator('.passage', { has: page.locator(`#${id}`) });
  const link = passage.locator('[data-scene]').last();
  const name = passage.locator('span.name[tabindex]').last();
  const card = passage.locator('.question-card').first();
  return { passage, link, name, card, figure: passage.locator('raft-playground') };
}

test('names light up and have their color, and a link shows its scene', { tag: '@firefox' }, async ({ page }) => {
  const { passage, link, name, figure } = await openPassage(page);
  const readProgress = () => page.evaluate(() => localStorage['raft-playground.lessons']);
  const progress = await readProgress();
  await link.click();
  await expect(link).toHaveAttribute('aria-current', 'true');
  await expect(figure.locator('.quiz')).toHaveCount(0);
  await expect(figure).toBeInViewport({ ratio: 0.9 });
  expect(await readProgress()).toBe(progress);

  const head = figure.locator(`[data-key="node ${await name.textContent()}"]`);
  await name.hover();
  await expect(head).toHaveAttribute('data-lit');
  // In Firefox the scene moves, and the server may have yet to reach its term.
  await expect(async () => {
    const [epoch] = /epoch-\w+/.exec(await head.getAttribute('class'));
    expect(await name.getAttribute('class')).toBe(`name ${epoch}`);
  }).toPass({ timeout: 60_000 });
  await page.mouse.move(0, 0);
  await expect(figure.locator('[data-lit]')).toHaveCount(0);

  // One stop of the Tab key, and then the arrows.
  await passage.locator('.name[tabindex="0"]').focus();
  await page.keyboard.press('ArrowRight');
  await expect(passage.locator('.name[tabindex="-1"]').first()).toBeFocused();
  await expect(passage.locator('.name:focus')).toHaveRole('button');
  await name.focus();
  await expect(head).toHaveAttribute('data-lit');
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 740 }, hasTouch: true });
  test('a tap brings the figure to the text, which stays where it is', async ({ page }) => {
    const { name, figure } = await openPassage(page);
    await name.evaluate((element) => element.scrollIntoView());
    await expect(figure).not.toBeInViewport({ ratio: 0.8 });
    const before = await name.boundingBox();
    await name.tap();
    await expect(figure).toBeInViewport({ ratio: 0.99 });
    await expect(figure.locator('.head[data-lit]')).toHaveCount(1);
    expect(await name.boundingBox()).toEqual(before);
    await expectAccessible(page, { include: '.passage:has(.docked)' });
    await page.getByRole('button', { name: 'Close the figure' }).tap();
    await expect(figure).not.toBeInViewport();
  });

  test('a card brings its question to the text, and then shows the outcome', async ({ page }) => {
    const { card, figure } = await openPassage(page);
    // Another test waits for the scenes before a question.
    await figure.evaluate((element, scene) => element.goTo(scene), await card.getAttribute('data-asks'));
    await card.evaluate((element) => element.scrollIntoView());
    await card.getByRole('button').press('Enter');
    await expect(figure).toBeInViewport({ ratio: 0.99 });
    await expect(figure.locator('.sentence')).toHaveText(await card.locator('strong').textContent());
    await expect(figure.locator('.quiz button').first()).toBeFocused();
    await expect(card.locator('[data-outcome]')).toHaveCount(0);
    await page.keyboard.press('Space');
    await figure.getByRole('button', { name: 'Check' }).press('Enter');
    const verdict = await figure.locator('.verdict').textContent();
    await expect(card).toContainText(verdict.startsWith('Right.') ? 'You got it right.' : 'not quite right.');
    await page.keyboard.press('Escape');
    await expect(card.getByRole('button')).toBeFocused();
  });
});

test('a card plays each scene up to its question, and even a wrong answer unfolds the text for good', async ({
  page,
}) => {
  await page.goto('/learn/a-write.html');
  const passage = page.locator('.passage:has([scenario=replication])');
  const figure = passage.locator('raft-playground');
  const [first, second] = await passage.locator('.question-card button').all();
  const text = passage.locator('.fold .fold > p').first();
  await expect(second).toBeHidden();
  await passage.getByRole('button', { name: 'Skip the question' }).first().click();
  await expect(figure.locator('.sentence')).not.toBeEmpty();
  await expectAccessible(page, { include: '.passage:has([scenario=replication])' });
  const scenes = await figure.evaluateHandle((element) => {
    const numbers = [];
    element.addEventListener('scene', ({ detail }) => numbers.push(detail.number));
    return numbers;
  });
  await second.click();
  await figure.locator('.quiz button:focus').waitFor();
  expect(await scenes.jsonValue()).toEqual([2, 3, 4]);
  await expect(text).toBeHidden();
  for (const name of ['No', 'Check']) await figure.getByRole('button', { name, exact: true }).click();
  await expect(passage.locator('[data-outcome=wrong]')).toBeVisible();
  await expect(text).toBeVisible();

  // A figure that is past the question goes straight back to it.
  await first.click();
  await expect(figure.locator('.quiz button').first()).toBeFocused();
  expect(await scenes.jsonValue()).toEqual([2, 3, 4, 5, 3]);
  await page.goto('/learn/');
  await page.goto('/learn/a-write.html#what-a-write-costs');
  await expect(text).toBeVisible();
  await expect(passage.locator('[data-outcome]')).toHaveText(['Answered, but not quite right.']);
  await expect(page.locator('#what-a-write-costs')).toBeInViewport();
});

test('folded text shows after a choice, a link or a match, and without JavaScript', async ({ page, browser }) => {
  const textOf = (heading) => page.locator(`.fold[data-heading="${heading}"] > p`).last();
  await page.goto('/learn/one-server.html#just-make-copies');
  await expect(textOf('just-make-copies')).toBeVisible();
  for (const [heading, reveal] of Object.entries({
    'what-can-go-wrong': () => page.locator('#question-2 button').first().click(),
    'what-a-crash-costs': () => page.goto('/learn/one-server.html#what-a-crash-costs'),
    // The browser reveals a text fragment as it does a match of find in page.
    'agreeing-on-an-order': () => page.goto('/learn/one-server.html#:~:text=our%20little%20store'),
  })) {
    await expect(textOf(heading)).toBeHidden();
    await reveal();
    await expect(textOf(heading)).toBeVisible();
  }
  await expect(page.locator('.fold-notice:visible')).toHaveCount(0);

  const plain = await browser.newPage({ javaScriptEnabled: false });
  await plain.goto('/learn/one-server.html');
  await expect(plain.locator('.fold .fold > p').first()).toBeVisible();
  await expect(plain.locator('.fold-notice:visible')).toHaveCount(0);
  await plain.close();
});

test('a lesson opens on a figure that plays up to its first question, unless the reader prefers reduced motion', async ({
  page,
}) => {
  const opener = page.locator('.opener raft-playground');
  const button = (name) => opener.getByRole('button', { name, exact: true });
  for (const size of [
    { width: 390, height: 740 },
    { width: 1280, height: 720 },
  ]) {
    await page.setViewportSize(size);
    await page.goto('/learn/a-write.html');
    await expect(opener).toBeInViewport({ ratio: 0.8 });
    await expect(button('Play')).toBeVisible();
  }
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.reload();
  await expect(button('Pause')).toBeVisible();
  const last = await opener.evaluate(
    (figure) =>
      new Promise((done) => {
        figure.addEventListener(
          'scene',
          ({ detail }) => String(detail.number) === figure.dataset.last && done(detail.sentence),
        );
      }),
  );
  await expect(button('Play')).toBeVisible();
  await expect(opener.locator('.sentence')).toHaveText(last);
});

test('a lesson ends with a link that switches its rule off', async ({ page }) => {
  await skipUnlessLessonTranslated('de', 'figure-8');
  skipUnlessTranslated('de', 'break-it');
  await page.goto('/learn/de/figure-8.html');
  const link = page.locator('.switches li a').first();
  const name = await link.textContent();
  await link.click();
  await expect(page.getByRole('switch', { name })).not.toBeChecked();
});

test('the largest lesson loads only the files that tools/sizes.mjs counts', async ({ page }) => {
  const [[lesson]] = lessonSizes('dist');
  const loaded = new Set();
  page.on('request', (request) => loaded.add(new URL(request.url()).pathname.slice(1)));
  await page.goto(`/${lesson}`);
  await skipQuestions(page);
  for (const figure of await page.locator('raft-playground').all()) {
    await figure.scrollIntoViewIfNeeded();
    await expect(figure.locator('.in-words')).toBeAttached();
    await figure.evaluate((element) => (element.removeAttribute('questions'), element.step(20)));
  }
  await page.locator('nav.end').scrollIntoViewIfNeeded();
  expect([...loaded].sort()).toEqual([...filesOfLesson('dist', lesson).keys()].sort());
});

test('a figure that cannot load shows its picture', async ({ page, pageErrors }) => {
  pageErrors.allow(/Failed to load/);
  await page.route('**/view-*.js', (route) => route.abort());
  const { figure } = await openPassage(page);
  await figure.scrollIntoViewIfNeeded();
  await expect(figure.getByRole('img')).toBeVisible();
});

// A story ends by offering the next one and its lesson, and so does the front page after an election.

import { expect, test } from './fixtures.js';
import { goToPlace, waitUntilReady } from './page.js';
import { isTranslated } from './translated.js';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const offers = (page) => page.locator('.offers a');
const inBar = (page, name) => page.locator(`.stage-page > .stage-controls [data-do="${name}"]`);

for (const [device, viewport] of [
  ['a laptop', { width: 1280, height: 720 }],
  ['a phone', { width: 390, height: 844 }],
]) {
  test(`on ${device}, a recording ends with offers that cover nothing, and Back removes them`, async ({ page }) => {
    await page.setViewportSize(viewport);
    // The simulation never arrives.
    await page.route('**/raft_bg.wasm', () => {});
    await page.goto('/?story=election&scene=5&lang=de', { waitUntil: 'domcontentloaded' });
    await expect(page.locator('.bar-position')).toHaveText(isTranslated('de', 'stage') ? '5 von 6' : /5.*6/);
    const before = await inBar(page, 'back').boundingBox();
    await inBar(page, 'next').click();
    await expect(offers(page)).toHaveCount(2);
    if (isTranslated('de', 'site')) await expect(offers(page)).toHaveText([/^Nächste Geschichte/, /^Lektion 3/]);
    await expect(offers(page).first()).toHaveAttribute('href', '?story=higher_term&lang=de');
    expect(await inBar(page, 'back').boundingBox()).toEqual(before);
    const sentence = await page.locator('.sentence').boundingBox();
    const row = await page.locator('.offers nav').boundingBox();
    const crownTop = async () => (await page.locator('.head.crown').boundingBox()).y;
    expect(row.y).toBeGreaterThanOrEqual(sentence.y + sentence.height - 1);
    await expect.poll(crownTop).toBeGreaterThan(row.y + row.height);

    await page.locator('.stage-page > .stage-controls button').last().focus();
    await page.keyboard.press('Tab');
    await expect(offers(page).first()).toBeFocused();
    await page.keyboard.press('ArrowLeft');
    await expect(offers(page)).toHaveCount(0);
    await expect(inBar(page, 'play')).toBeFocused();
  });
}

test('the offers go with an action and stay out of the Lab', async ({ page }) => {
  await page.goto('/?story=election&scene=6');
  await waitUntilReady(page);
  await expect(offers(page)).toHaveCount(2);
  await goToPlace(page, 'Lab');
  await expect(page.locator('html')).toHaveAttribute('data-view', 'lab');
  await expect(offers(page)).toHaveCount(0);
  await page.keyboard.press('w');
  await expect(offers(page)).toHaveCount(2);
  await inBar(page, 'crash').click();
  await expect(offers(page)).toHaveCount(0);
});

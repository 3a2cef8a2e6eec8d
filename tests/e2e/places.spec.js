// One site: each place has the header, an address and a title, and Back returns to it as it was left.

import { expect, test } from './fixtures.js';
import { button, chooseInBar, goToPlace, openPage, readView, waitForSceneEnd, waitUntilReady } from './page.js';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const position = (page) => page.locator('.stage-page .bar-position');

/** Waits for the page that Back leads to, since the one that it leaves is ready, too. */
async function goBack(page, title) {
  await page.goBack({ waitUntil: 'commit' });
  await expect(page).toHaveTitle(title);
  await waitUntilReady(page);
}

/** Keeps what the page copies. The returned function copies a link with Share. */
async function listenToCopies(page) {
  await page.addInitScript(() => (navigator.clipboard.writeText = async (text) => void (window.copied = text)));
  return async () => {
    await button(page, 'Share').click();
    await page.getByRole('menuitem', { name: 'Copy link to this scene' }).click();
    await expect(page.getByText('Link copied')).toBeVisible();
    return page.evaluate(() => window.copied);
  };
}

for (const [device, viewport, hasTouch] of [
  ['a laptop', { width: 1280, height: 720 }, false],
  ['a phone', { width: 390, height: 844 }, true],
]) {
  test.describe(`on ${device}`, () => {
    test.use({ viewport, hasTouch });
    test('the header leads from the front page to each place, and Back returns', async ({ page }) => {
      await openPage(page);
      for (const [name, address, title] of [
        ['Learn', '/learn/', /^Learn/],
        ['Stories', '/stories/', /^Stories/],
        ['Teach', '/teach/', /^Teach/],
        ['Lab', '/?view=lab', /Lab · Raft Playground$/],
        ['Break it', '/?view=break', /Break it · Raft Playground$/],
        ['Docs', '/docs/', /^Doc/],
      ]) {
        await goToPlace(page, name);
        await expect(page).toHaveTitle(title);
        expect(page.url()).toContain(address);
        await expect(page.locator('.site-header:visible > nav [aria-current]')).toHaveText(name);
        expect(await page.evaluate(() => document.documentElement.scrollWidth), name).toBeLessThanOrEqual(
          viewport.width,
        );
        await goBack(page, 'Raft Playground');
        await expect(page.locator('.callout:visible')).toContainText('the leader to crash it');
      }
    });
  });
}

test('a scene has an address, and Back skips scenes but not views', { tag: '@firefox' }, async ({ page, baseURL }) => {
  const copyLink = await listenToCopies(page);
  await page.goto('/stories/');
  await page.locator('a[href*="story=partition"]').first().click();
  await waitUntilReady(page);
  await expect(page).toHaveTitle('Network partition: two leaders · Raft Playground');
  for (const scene of [2, 3]) {
    await button(page, 'Next').click();
    await expect(page).toHaveURL(new RegExp(`story=partition&scene=${scene}$`));
  }
  expect(await copyLink()).toBe(`${baseURL}?story=partition&format=1&scene=3`);
  await waitForSceneEnd(page);
  const hash = await readView(page, 'hash');

  await goToPlace(page, 'Lab');
  await expect(page).toHaveURL(/story=partition&scene=3&view=lab/);
  await button(page, 'Crash the leader').click();
  await expect.poll(() => readView(page, 'hash')).not.toBe(hash);
  await goBack(page, 'Network partition: two leaders · Raft Playground');
  await expect(position(page)).toHaveText('3 of 9');
  await expect.poll(() => readView(page, 'hash')).toBe(hash);

  await page.goForward({ waitUntil: 'commit' });
  await expect(page).toHaveTitle(/Lab/);
  await waitUntilReady(page);
  expect((await readView(page, 'nodes'))[1].up, 'the Lab has kept its own run').toBe(false);
  await goBack(page, 'Network partition: two leaders · Raft Playground');
  await page.goBack({ waitUntil: 'commit' });
  await expect(page).toHaveURL(/stories\/$/);
  // Playwright can mix up two navigations that overlap in Firefox.
  await page.waitForFunction(() => document.title.startsWith('Stories') && document.readyState === 'complete');

  await openPage(page, '?story=partition&scene=3&view=lab');
  await expect.poll(() => readView(page, 'hash')).toBe(hash);
});

test('Share takes the session back into a scene that moves, from where it follows to the end', async ({ page }) => {
  const copyLink = await listenToCopies(page);
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await openPage(page, '?story=partition&scene=2');
  const start = await readView(page, 'steps');
  // So slow that the scene stays at its start.
  await page.evaluate(() => (window.raftPlayground.stage.speed = 1e-6));
  await button(page, 'Next').click();
  await expect(position(page)).toHaveText('3 of 9');
  const end = await readView(page, 'steps');
  expect(end).toBeGreaterThan(start);

  expect(await copyLink()).toMatch(/scene=3$/);
  expect(await readView(page, 'steps')).toBe(start);
  await page.evaluate(() => (window.raftPlayground.stage.speed = 4));
  await waitForSceneEnd(page);
  expect(await readView(page, 'steps')).toBe(end);
});

test('Next goes on while a scene still moves, whereas a key first shows its end', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await openPage(page, '?story=partition&scene=1');
  // So slow that no scene ends by itself.
  await page.evaluate(() => (window.raftPlayground.stage.speed = 0.001));
  const isMoving = () => page.evaluate(() => window.raftPlayground.stage.isMoving);
  for (const scene of [2, 3]) {
    await button(page, 'Next').click();
    await expect(position(page)).toHaveText(`${scene} of 9`);
    expect(await isMoving()).toBe(true);
  }
  await page.keyboard.press('PageDown');
  await expect.poll(isMoving).toBe(false);
  await expect(position(page)).toHaveText('3 of 9');
});

test('the bare address stays the front page, and offers the saved run', async ({ page }) => {
  const copyLink = await listenToCopies(page);
  // Earlier releases opened the Lab for this.
  await page.addInitScript(() => localStorage.setItem('raft-playground.view', 'lab'));
  await openPage(page);
  const resume = page.getByRole('link', { name: 'Resume your last run' });
  await expect(page.getByRole('heading', { name: /^Raft: how five servers/ })).toBeVisible();
  await expect(resume).toBeHidden();
  await button(page, 'Split the network').click();
  const link = await copyLink();
  const isSplit = async () => (await readView(page, 'links')).some(({ cut }) => cut);

  await openPage(page, '?utm_source=chat');
  expect(await isSplit()).toBe(false);
  await resume.first().click();
  await page.waitForURL(/view=stage/);
  await waitUntilReady(page);
  await expect.poll(isSplit).toBe(true);

  await openPage(page, link.slice(link.indexOf('?')));
  await expect(button(page, 'Heal the network')).toBeVisible();
});

test('the recorder and the check of a history are places, too', async ({ page }) => {
  await openPage(page, '?story=election');
  await chooseInBar(page, 'Record a story');
  await expect(page).toHaveTitle('Record a story · Raft Playground');
  await expect(page).toHaveURL(/record=1/);
  await goBack(page, /^Leader election/);
  await expect(position(page)).toHaveText('1 of 6');

  await openPage(page, '?check');
  await expect(page).toHaveTitle('Check a history · Raft Playground');
  await page.getByRole('dialog').press('Escape');
  await expect(page).not.toHaveURL(/check/);
});

test('while presenting, header and side buttons recede, and nothing moves', async ({ page }) => {
  await openPage(page, '?lecture=ten_minutes');
  await page.keyboard.press('PageDown');
  const [header, server] = [page.locator('.site-header:visible'), page.locator('.stage .head').first()];
  await expect(header).toHaveCSS('opacity', '0');
  await expect(page.locator('.bar-actions')).toHaveCSS('opacity', '0');
  await expect(page.locator('.lecture-part')).toBeVisible();
  const box = await server.boundingBox();
  await header.getByRole('link').first().focus();
  await expect(header).toHaveCSS('opacity', '1');
  expect(await server.boundingBox()).toEqual(box);
});

test('an address with an unknown view, scene or story says so', async ({ page, pageErrors }) => {
  pageErrors.allow(/electon\.toml/);
  for (const [query, sentence] of [
    ['?view=labb', 'Unknown view “labb”. Choose one of stage, lab, break.'],
    ['?story=election&scene=99', 'This story has no such scene, so its last scene is shown.'],
    ['?story=electon', /no story named “electon”\. Did you mean election\?/],
  ]) {
    await openPage(page, query);
    await expect(page.getByRole('status')).toContainText(sentence);
  }
});

test('the key I leads from the stage to the comparison of protocols', async ({ page }) => {
  await openPage(page, '?story=election');
  await page.keyboard.press('i');
  await expect(page.getByRole('tab', { name: 'Setup' })).toHaveAttribute('aria-selected', 'true');
});

test('Teach has the buttons that start a lecture on its first screen', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto('/teach/');
  await expect(page.getByRole('link', { name: 'Start the lecture' }).first()).toBeInViewport({ ratio: 1 });
});

test('Escape in the panel of "Why?" closes it, and its button has the focus again', async ({ page }) => {
  await openPage(page, '?story=election');
  await button(page, 'Why?').press('Enter');
  await button(page, 'Causes').press('Escape');
  await expect(page.locator('.stage-side')).toHaveCount(0);
  await expect(button(page, 'Why?')).toBeFocused();
});

test('on a phone, a message lies above the servers, and so covers no entry', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openPage(page, '?story=partition&scene=6');
  await page.locator('[data-key^="entry n2 1"]').click();
  const message = await page.locator('.stage-message').boundingBox();
  const server = await page.locator('.stage .head').first().boundingBox();
  expect(message.y + message.height).toBeLessThan(server.y);
});

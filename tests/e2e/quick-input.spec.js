// Input that follows Back while its scene is still loading. www/test/lazy-frames.test.js covers the queue without
// a DOM.

import { expect, test } from './fixtures.js';
import { barButton, openPage, openTab } from './page.js';

/** Presses Back, whose scene doesn't appear until the returned function is called. */
async function goBackSlowly(page) {
  await page.evaluate(() => {
    const { scenes } = window.raftPlayground.stage;
    const prepareFrames = scenes.prepareFrames.bind(scenes);
    const released = new Promise((resolve) => (window.releaseFrames = resolve));
    scenes.prepareFrames = () => released.then(prepareFrames);
  });
  await barButton(page, 'back').click();
  return () => page.evaluate(() => window.releaseFrames());
}

const readSceneEnd = (page, number) => page.evaluate((at) => window.raftPlayground.stage.scenes.all[at].to, number - 1);

async function waitForAction(page) {
  const scene = await page.waitForFunction(() =>
    window.raftPlayground.stage.scenes.all.find(({ place }) => place === 0),
  );
  return scene.jsonValue();
}

test('keys and clicks take effect in order, and a held key counts once', async ({ page }) => {
  await openPage(page, '?story=election&scene=6');
  const step = await readSceneEnd(page, 3);
  const release = await goBackSlowly(page);

  await barButton(page, 'back').click();
  // This shortcut works only if the button has given back the focus.
  for (let i = 0; i < 5; i += 1) await page.keyboard.down(',');
  await page.keyboard.up(',');
  await barButton(page, 'write').click();
  await release();

  expect((await waitForAction(page)).from).toBe(step);
});

test('a form opens right away, and later sends what it contained when it was submitted', async ({ page }) => {
  await openPage(page, '?story=election&scene=6');
  const step = await readSceneEnd(page, 5);
  await page.keyboard.press('w');
  await expect(page.getByRole('tab', { name: 'Clients' })).toBeVisible();
  const release = await goBackSlowly(page);

  await page.keyboard.press('c');
  const field = page.getByRole('textbox', { name: 'Request' });
  await expect(field).toBeFocused();
  await page.keyboard.type('x=1\n2');
  await release();

  expect(await waitForAction(page)).toMatchObject({ from: step, sentence: expect.stringContaining('x=1.') });
  await expect(field).toHaveValue('x=12');
});

test('a waiting key survives a click in a field, and text for a waiting dialog is no shortcut', async ({ page }) => {
  await openPage(page, '?story=election&scene=6');
  await page.keyboard.press('w');
  await openTab(page, 'Clients');
  const release = await goBackSlowly(page);

  await page.keyboard.type(',g1s');
  await page.getByRole('textbox', { name: 'Request' }).click();
  await release();

  await expect(page.getByRole('dialog', { name: 'Go to' })).toBeVisible();
  expect(await page.evaluate(() => window.raftPlayground.stage.scenes.number)).toBe(4);
});

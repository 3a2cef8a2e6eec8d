// Stopping time: Pause freezes the picture, and an action applies at the moment on screen.

import { expect, test } from './fixtures.js';
import { barButton, copyLink, openDocument, openPage, readView, waitFrames, waitUntilReady } from './page.js';
import { holdFiles } from './slow.js';
import { USERS } from './users.js';

const copies = (page) => page.locator('.stage-figure .message.entry[role="button"]');
const readPicture = async (page) => (await page.locator('.stage-figure').innerHTML()).split('><');
const readStep = (page) => page.evaluate(() => window.raftPlayground.stage.frame.step);

/**
 * Pauses in the first frame in which an element is in the figure. From outside the page, a busy computer would be late.
 */
const pauseWhenShown = (page, selector) =>
  page.locator('.stage-page').evaluate(async (root, wanted) => {
    while (!root.querySelector(wanted)) await new Promise(requestAnimationFrame);
    root.querySelector('.action-bar [data-do="play"]').click();
  }, `.stage-figure ${selector}`);

const setSpeed = (page, speed) => page.evaluate((factor) => void (window.raftPlayground.stage.speed = factor), speed);

async function expectFrozen(page) {
  await expect(barButton(page, 'play')).toHaveAccessibleName('Play');
  const picture = await readPicture(page);
  await waitFrames(page, 20);
  expect(await readPicture(page)).toEqual(picture);
}

/** Opens the front page after two rounds of heartbeats. Their number decides whose election timer runs out first. */
async function openAfterTwoRounds(page) {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
  await page.evaluate(() => window.raftPlayground.stage.navigation.next());
  await setSpeed(page, 4);
  await page.emulateMedia({ reducedMotion: 'no-preference' });
}

/** Writes a value, pauses while it is in flight, drops all copies but one, and crashes the leader. */
async function loseAllCopiesBut(page, press, keeper) {
  // The copies stay in flight until the test has pressed Pause, however busy the computer is.
  const slowed = page.evaluate(async () => {
    while (!document.querySelector('.stage-figure .message.entry')) await new Promise(requestAnimationFrame);
    window.raftPlayground.stage.speed = 0;
  });
  await press(page, barButton(page, 'write'));
  await slowed;
  await press(page, barButton(page, 'play'));
  await setSpeed(page, 4);
  await expect(copies(page)).toHaveCount(4);
  await expectFrozen(page);

  for (const left of [3, 2, 1]) {
    const others = copies(page).and(page.locator(`:not([aria-label*="${keeper}"])`));
    await press(page, others.first());
    await expect(page.getByRole('menu')).toContainText('a=4');
    await press(page, page.getByRole('menuitem', { name: /^Drop/ }));
    await expect(copies(page)).toHaveCount(left);
  }
  await press(page, page.locator('.stage-figure .head.crown'));
  await press(page, page.getByRole('menuitem', { name: /^Crash/ }));
  await expect(page.locator('.sentence')).toContainText('n3 crashes');
  await page.waitForFunction(() => !window.raftPlayground.stage.isMoving);
  await expectFrozen(page);
  await expect(copies(page), 'a paused stage stays paused').toHaveCount(1);
}

/** Presses Play, and waits for the last consequence. */
async function playToCalm(page, press) {
  // From here on, scenes have no motion, and their sentences no time to be read.
  await page.evaluate(() => {
    const now = performance.now.bind(performance);
    performance.now = () => 10 * now();
  });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await press(page, barButton(page, 'play'));
  await page.waitForFunction(() => window.raftPlayground.stage.isSettled);
}

const OUTCOMES = {
  survives: { keeper: 'n5', epoch: 1, words: /a=4 survived: n5 had it and won/ },
  'is lost, and comes back only as the client’s retry': {
    keeper: 'n2',
    epoch: 2,
    words: /a=4 is the client’s retry. The entry from term 1 was lost: n5 won without it/,
  },
};

for (const [user, { press, options = {} }] of Object.entries(USERS)) {
  test.describe(`with ${user}`, () => {
    test.use(options);
    for (const [outcome, { keeper, epoch, words }] of Object.entries(OUTCOMES)) {
      test(`an entry with one copy left ${outcome}`, async ({ page }) => {
        await openAfterTwoRounds(page);
        await loseAllCopiesBut(page, press, keeper);
        await playToCalm(page, press);
        await expect(page.locator('.sentence')).toContainText(words);
        const leader = (await readView(page, 'nodes')).find(({ up, node }) => up && node.mark === 'crown');
        expect(leader.node.slots[3]).toMatchObject({ index: 4, epoch: { number: epoch }, committed: true });
      });
    }
  });
}

test('a story moves by events while paused, Share has an action in mid-scene, and Undo brings the story back', async ({
  page,
  context,
}) => {
  await openPage(page, '?story=election&scene=2');
  const paused = pauseWhenShown(page, '.message.yes');
  await barButton(page, 'next').click();
  await paused;
  await expectFrozen(page);
  const [sentence, step] = [await page.locator('.sentence').innerText(), await readStep(page)];
  expect(await readView(page, 'steps')).toBe(step);

  await barButton(page, 'event-forward').click();
  await expect.poll(() => readStep(page)).toBe(step + 1);
  await page.keyboard.press('<');
  await expect.poll(() => readStep(page)).toBe(step);

  await page.locator('.stage-figure .head.seeking').click();
  await page.getByRole('menuitem', { name: /^Crash/ }).click();
  await expect.poll(() => readStep(page)).toBe(step + 1);
  const other = await context.newPage();
  await other.goto(await copyLink(page));
  await waitUntilReady(other);
  expect(await readView(other, 'hash')).toBe(await readView(page, 'hash'));
  await expect(barButton(other, 'event-forward'), 'it opens paused').toBeVisible();
  await other.close();

  await page.keyboard.press('u');
  await expect(page.locator('.sentence')).toHaveText(sentence);
  expect(await readStep(page)).toBe(step);
  await page.evaluate(() => window.raftPlayground.stage.navigation.step(3));
  await expect(page.locator('.bar-position')).toHaveText('6 of 6');
});

test('a link from a pause inside a scene opens that story at the same event', async ({ page }) => {
  await openPage(page, '?story=election&scene=2');
  await page.keyboard.press('>');
  await expect(page.locator('.bar-position')).toHaveText('3 of 6');
  await page.evaluate(() => (navigator.clipboard.writeText = async (text) => void (window.copied = text)));
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByRole('menuitem', { name: 'Copy link' }).click();
  const link = await (await page.waitForFunction(() => window.copied)).jsonValue();
  expect(link).toMatch(/scene=3&event=2$/);
  await page.goto(link);
  await waitUntilReady(page);
  await expect(page.locator('.bar-position')).toHaveText('3 of 6');
  expect([await readStep(page), await readView(page, 'steps')]).toEqual([2, 2]);
  await expectFrozen(page);
});

test('an open menu holds the picture, and the scene goes on when it closes', async ({ page }) => {
  await openPage(page, '?story=election&scene=2');
  const opened = page.locator('.stage-figure').evaluate(async (figure) => {
    while (!figure.querySelector('.message.yes')) await new Promise(requestAnimationFrame);
    figure.querySelector('.head').dispatchEvent(new MouseEvent('click', { bubbles: true }));
  });
  await barButton(page, 'next').click();
  await opened;
  await expect(page.getByRole('menu')).toBeVisible();
  const picture = await readPicture(page);
  await waitFrames(page, 20);
  expect(await readPicture(page)).toEqual(picture);
  await page.keyboard.press('Escape');
  await page.waitForFunction(() => !window.raftPlayground.stage.isMoving);
});

test('a script that seeks and plays, in either order, is not paused by its own seek', async ({ page }) => {
  await openPage(page, '?story=election&scene=4');
  const isPaused = await page.evaluate(async () => {
    const { stage, session } = window.raftPlayground;
    await session.seekStep(2);
    stage.playback.play();
    await stage.whenReady();
    const wasPaused = stage.playState.isPaused;
    stage.playback.stopAfterScene();
    await stage.whenReady();
    stage.playback.play();
    await session.seekStep(1);
    await stage.whenReady();
    return wasPaused || stage.playState.isPaused;
  });
  expect(isPaused).toBe(false);
  await expect.poll(() => readStep(page)).toBeGreaterThan(2);
});

test('with reduced motion, a step to the next event does not pass the end of its scene', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page, '?story=election&scene=4');
  const steps = await page.evaluate(async () => {
    const { stage } = window.raftPlayground;
    const shown = [];
    stage.watch(({ frame }) => shown.push(frame.step));
    await stage.navigation.stepEvent(1);
    return shown;
  });
  expect(Math.max(...steps)).toBe(await readStep(page));
  expect(await readStep(page)).toBeGreaterThan(steps[0]);
});

test('quick steps to the next event all count, also at the end of a scene', async ({ page }) => {
  await openPage(page, '?story=election&scene=2');
  const steps = await page.evaluate(async () => {
    const { stage } = window.raftPlayground;
    const shown = [];
    while (shown.length < 4) shown.push(await stage.navigation.stepEvent(1).then(() => stage.frame.step));
    return shown;
  });
  expect(steps).toEqual([2, 3, 4, 5]);
});

test('on the untouched front page, the caption of an event takes the place of the headline', async ({ page }) => {
  await page.goto('/');
  await waitUntilReady(page);
  await page.keyboard.press('>');
  await expect(page.locator('.sentence')).toContainText('heartbeat');
  await expect(page.locator('.sentence')).toBeVisible();
});

test('a recording freezes without the simulation, and the live run takes over at that step', async ({ page }) => {
  const release = await holdFiles(page, '**/*.wasm');
  await page.goto('/', { waitUntil: 'commit' });
  await pauseWhenShown(page, '.message.ping');
  await expectFrozen(page);
  const heartbeats = await page.locator('.stage-figure .message.ping').count();
  await barButton(page, 'crash').click();
  release();
  await waitUntilReady(page);
  await expect(page.locator('.sentence')).toContainText('n3 crashes');
  expect(await readView(page, 'messages')).toHaveLength(heartbeats);
  await expect(barButton(page, 'play')).toHaveAccessibleName('Play');
});

test('a figure freezes, and "Try it yourself" goes on from there', async ({ page }) => {
  await openDocument(page, '<raft-playground scenario="election" scene="2" controls="full"></raft-playground>');
  const paused = pauseWhenShown(page, '.message.yes');
  await barButton(page, 'next').click();
  await paused;
  await expectFrozen(page);
  await barButton(page, 'try').click();
  await expect(page.locator('.stage-figure .message.yes[role="button"]')).toHaveCount(1);
  await expectFrozen(page);
});

test('both windows of a lecture freeze and act at the same event, also after a reload', async ({ page, context }) => {
  await openPage(page, '?view=stage&lecture=ten_minutes');
  const opened = context.waitForEvent('page');
  await page.keyboard.press('Shift+P');
  const presenter = await opened;
  await waitUntilReady(presenter);
  await page.evaluate(() => window.raftPlayground.stage.navigation.step(1));
  const paused = pauseWhenShown(page, '.message.request');
  await page.evaluate(() => window.raftPlayground.stage.navigation.step(1));
  await paused;
  const readMoment = (window) =>
    window.evaluate(() => {
      const { stage, session } = globalThis.raftPlayground;
      return [stage.playState.isPaused, stage.frame.step, session.view.hash];
    });
  const frozen = await readMoment(page);
  await expect.poll(() => readMoment(presenter)).toEqual(frozen);
  await expect(presenter.locator('.presenter').getByRole('button', { name: /^Play/ })).toBeVisible();

  // An answer to the audience leaves the picture where it is, also for a window that replays it.
  await page.evaluate(() => window.raftPlayground.stage.sequence.showAnswer());
  await presenter.reload();
  await waitUntilReady(presenter);
  await expect.poll(() => readMoment(presenter)).toEqual(frozen);

  await page.locator('.stage-figure .head').first().click();
  await page.getByRole('menuitem', { name: /^Crash/ }).click();
  await expect.poll(() => readStep(page)).toBe(frozen[1] + 1);
  const changed = await readMoment(page);
  await expect.poll(() => readMoment(presenter)).toEqual(changed);

  await presenter.close();
  await page.reload();
  await waitUntilReady(page);
  await expect.poll(() => readMoment(page)).toEqual(changed);
});

// Real reloads, Back and the way back from a replaced run. www/test/restore.test.js tries far more without a browser.

import { inlineElement } from '../../www/core/model/inline-element.js';
import { expect, expectAccessible, test } from './fixtures.js';
import {
  barButton,
  button,
  chooseInBar,
  copyLink,
  openDocument,
  openPage,
  openPaused,
  openScenarioText,
  openSection,
  openShareDialog,
  press,
  readMoment,
  readView,
  runFor,
  waitUntilReady,
} from './page.js';

/** What the user sees of the session, once the stage shows all that has happened. */
const readPage = (page) =>
  page.evaluate(async () => {
    const { session, player, stage } = window.raftPlayground;
    await stage.whenReady();
    const onStage = stage.isVisible && {
      scene: stage.scenes.number,
      caption: stage.sentence,
      position: stage.position,
      isPaused: stage.playState.isPaused,
    };
    const hashes = player.allSessions.map(({ view }) => view.hash);
    return { hashes, branches: session.branches(), undo: session.view.timeline.undo, onStage };
  });

async function expectSameAfterReload(page) {
  const readSpeeds = () => page.evaluate('[raftPlayground.stage.speed, raftPlayground.player.clock.speed]');
  const before = await readPage(page);
  const speeds = await readSpeeds();
  await page.reload();
  await waitUntilReady(page);
  await expect.poll(() => readPage(page)).toEqual(before);
  expect(await readSpeeds()).toEqual(speeds);
}

/** Back loads the page again. */
async function loadBy(page, action) {
  await Promise.all([page.waitForEvent('load'), action()]);
  await waitUntilReady(page);
}

const dropMessage = (page) =>
  page.evaluate(() => {
    const { stage } = window.raftPlayground;
    stage.whenLive(({ app }) => app.apply('caption', `drop ${app.session.view.messages.at(-1).id}`));
  });

test('a story keeps its paused moment, an action and its Undo', { tag: '@firefox' }, async ({ page }) => {
  await openPage(page, '?story=partition&scene=6&event=51');
  await press(page, ']');
  await expectSameAfterReload(page);
  await expect(page).toHaveURL(/scene=6&event=51/);

  await dropMessage(page);
  await expect(barButton(page, 'undo')).toBeEnabled();
  await page.reload();
  await waitUntilReady(page);
  await barButton(page, 'undo').click();
  await expect(page.locator('.stage-controls')).toContainText('6 of 9');
  await expectSameAfterReload(page);
  await expect(page.locator('.stage-controls')).toContainText('6 of 9');
  expect(await copyLink(page)).toMatch(/\/\?story=partition&format=1&scene=6&event=51$/);
});

test('a rewound comparison keeps its future and its other cluster', { tag: '@firefox' }, async ({ page }) => {
  await openPaused(page, 'seed=1&beside=multi_paxos');
  await barButton(page, 'crash').click();
  await runFor(page);
  await runFor(page, -700);
  await press(page, '[');
  await expectSameAfterReload(page);
  await expect(page.locator('.column-title')).toHaveCount(2);
  await barButton(page, 'write').click();
  await expect.poll(async () => (await readView(page, 'timeline')).branches).toBe(2);

  // A later visit begins on another page.
  const before = await readPage(page);
  await openPage(page, '?show=sessions');
  await expect(page.locator('.column-title:visible')).toHaveCount(2);
  expect(await readPage(page)).toEqual(before);

  await (await openSection(page, 'Cluster')).getByLabel('Compare with').selectOption('');
  await expect(page.locator('.column-title')).toHaveCount(0);
  await button(page.locator('.notice'), 'Undo').click();
  await expect.poll(() => readPage(page)).toEqual(before);
});

test('Back leads to work that the front page, Break it or a lecture has replaced', async ({ page }) => {
  const expectBackToWork = async (replace) => {
    await barButton(page, 'write').click();
    await expect(barButton(page, 'undo')).toBeEnabled();
    const { undo } = await readPage(page);
    await replace();
    await loadBy(page, () => page.goBack());
    expect((await readPage(page)).undo).toBe(undo);
  };
  const waitForNotice = () => expect(page.locator('.notice')).toBeVisible();

  await openPage(page);
  await expectBackToWork(() => chooseInBar(page, 'Start over').then(waitForNotice));

  await openPage(page, '?view=break&mode=hand');
  await page.getByRole('switch', { name: 'Vote only for an up-to-date log' }).click();
  await page.reload();
  await waitUntilReady(page);
  const mode = page.locator('.break-side select').last();
  await expect(mode).toHaveValue('hand');
  await expectBackToWork(async () => {
    await mode.selectOption('fuzz');
    await page.getByRole('switch', { checked: true }).first().click();
    await waitForNotice();
  });

  await openPage(page, '?story=election&scene=5');
  await expectBackToWork(async () => {
    await openScenarioText(page, 'title = "Mine"\n[[part]]\nscenario = "partition"');
    await expect(page.locator('html')).toHaveAttribute('data-lecture');
  });
});

test('an unchanged story has a short link in the ring, too', async ({ page }) => {
  await openPage(page, '?view=lab&picture=ring&story=election');
  await press(page, 'ArrowRight', 'ArrowRight', 'ArrowRight');
  const moment = await readMoment(page);
  const link = await copyLink(page);
  expect(link).toMatch(/story=election&format=1&time=\d+&event=\d+$/);
  await page.goto(link);
  await waitUntilReady(page);
  expect(await readMoment(page)).toEqual(moment);
});

test('a new size, a file and Start over can all be undone, and an empty file replaces nothing', async ({ page }) => {
  await openPaused(page, 'seed=5');
  await press(page, 'r');
  const work = await readPage(page);
  const notice = page.locator('.notice');
  const undo = async (click) => {
    await click();
    await expect.poll(() => readPage(page)).toEqual(work);
    await expect(notice).toBeHidden();
  };
  const chooseFile = async (name, text) => {
    const dialog = await openShareDialog(page);
    await dialog.locator('[type="file"]').setInputFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });
    return dialog;
  };

  const form = await openSection(page, 'Cluster');
  await form.getByLabel('Servers').fill('3');
  await button(form, 'Start over').click();
  await expect(notice).toContainText('has replaced your previous one');
  await expectAccessible(page, { include: '.notices' });
  await undo(() => button(notice, 'Undo').click());

  await chooseFile('other.toml', 'num_nodes = 2');
  await expect(notice).toBeVisible();
  await undo(() => barButton(page, 'undo').click());

  await expect((await chooseFile('empty.toml', '')).getByRole('alert')).toContainText('“empty.toml”: There is nothing');
  await press(page, 'Escape');
  await chooseInBar(page, 'Start over');
  await expect(notice).toBeVisible();
  await page.reload();
  await waitUntilReady(page);
  await undo(() => loadBy(page, () => barButton(page, 'undo').click()));
});

test('Break it keeps its verdict and its count of lost writes', async ({ page }) => {
  await openPage(page, '?view=break&story=any_log_wins&scene=99');
  await expect(page.locator('.write-count [data-lost]')).toBeVisible();

  await openPage(page, '?view=break&bug=skip_up_to_date');
  await page.waitForFunction(() => window.raftPlayground.stage.scenes.all.some(({ verdict }) => verdict));
  await page.evaluate(async () => {
    const { stage } = window.raftPlayground;
    stage.playback.pauseNow();
    await stage.navigation.goTo(stage.scenes.total);
  });
  const guarantee = await page.locator('.broken-guarantee').textContent();
  await expectSameAfterReload(page);
  await expect(page.locator('.broken-guarantee')).toHaveText(guarantee);
});

test('a figure of a changed story has a caption about the change', async ({ page }) => {
  await openPage(page, '?story=election&scene=3');
  await barButton(page, 'write').click();
  await expect(barButton(page, 'undo')).toBeEnabled();
  const { text, lastCaption } = await page.evaluate(() => {
    const { session } = window.raftPlayground;
    return { text: session.script(), lastCaption: session.outline.scenes[2].sentence };
  });
  await openDocument(page, inlineElement(text));
  const caption = page.locator('raft-playground .sentence');
  await expect(caption).not.toBeEmpty();
  await expect(caption).not.toHaveText(lastCaption);
});

test('a full storage is reported once, and the run stays', async ({ page }) => {
  await page.addInitScript(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException('full', 'QuotaExceededError');
    };
  });
  await openPaused(page);
  await press(page, 'r');
  const notice = page.locator('.notice');
  await expect(notice).toContainText('Browser storage is full');
  await button(notice, 'Close this message').click();
  await press(page, '1', 'x');
  await page.evaluate(() => dispatchEvent(new Event('pagehide')));
  await expect(notice).toBeHidden();
  expect((await readView(page, 'timeline')).undo).toBe('crash n1');
});
